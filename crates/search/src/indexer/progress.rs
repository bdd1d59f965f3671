//! The indexer's position. Each commit stores it, so it never runs ahead of the documents.

use holdfast_base::types::Time;
use holdfast_store::changes::{FeedCursor, FeedScan, ListWalk, MonthlyList};
use serde::{Deserialize, Serialize};

const DAY: u64 = 86_400_000;

/// The nightly work starts at 03:00 UTC.
const NIGHTLY_START_MS: u64 = 3 * 3_600_000;

#[derive(Clone, Debug)]
pub(crate) struct Progress {
    pub cursor: FeedCursor,
    pub oldest_indexed: Time,
    pub session_walk: ListWalk,
    pub item_walk: ListWalk,
    /// The nightly rereading of the feed.
    pub reread: FeedScan,
    /// Set after an erasure or a redaction.
    pub purge_at: Option<Time>,
    pub is_purging: bool,
    /// The configured regions when the index was created. After a change, peers rebuild instead of copying it.
    pub phone_regions: Option<Vec<String>>,
}

#[derive(Serialize, Deserialize)]
struct Stored {
    cursor: Vec<u8>,
    oldest: u64,
    conversations: Vec<u8>,
    items: Vec<u8>,
    /// Release 0.6.0 requires a further walk and its time, which never comes.
    recheck: Vec<u8>,
    recheck_at: u64,
    reread: Vec<u8>,
    purge_at: Option<u64>,
    phone_regions: Option<Vec<String>>,
}

impl Progress {
    /// The start of a rebuild.
    pub fn new(now: Time, oldest: Time) -> Self {
        let cursor = FeedCursor::starting_at(now);
        let [session_walk, item_walk] = list_walks(oldest, latest_item_time(now));
        Self {
            cursor,
            oldest_indexed: oldest,
            session_walk,
            item_walk,
            reread: FeedScan::new(cursor.time(), cursor.time()),
            purge_at: None,
            phone_regions: None,
            is_purging: false,
        }
    }

    /// Reverses [`Self::encode`].
    pub fn decode(payload: &str) -> Option<Self> {
        let stored: Stored = serde_json::from_str(payload).ok()?;
        Some(Self {
            cursor: FeedCursor::from_bytes(&stored.cursor).ok()?,
            oldest_indexed: Time(stored.oldest),
            session_walk: ListWalk::from_bytes(&stored.conversations).ok()?,
            item_walk: ListWalk::from_bytes(&stored.items).ok()?,
            reread: FeedScan::resume(&stored.reread, Time(0))?,
            purge_at: stored.purge_at.map(Time),
            phone_regions: stored.phone_regions,
            is_purging: false,
        })
    }

    pub(crate) fn encode(&self) -> serde_json::Result<String> {
        serde_json::to_string(&Stored {
            cursor: self.cursor.to_bytes(),
            oldest: self.oldest_indexed.0,
            conversations: self.session_walk.to_bytes(),
            items: self.item_walk.to_bytes(),
            recheck: self.session_walk.to_bytes(),
            recheck_at: u64::MAX,
            reread: self.reread.position().to_vec(),
            phone_regions: self.phone_regions.clone(),
            // An interrupted purge starts again at once.
            purge_at: if self.is_purging { Some(0) } else { self.purge_at.map(|at| at.0) },
        })
    }

    pub(crate) fn is_rebuilding(&self) -> bool {
        !(self.session_walk.is_finished() && self.item_walk.is_finished())
    }

    /// Moves the age limit. If it moves back, the lists are walked for what is missing.
    pub fn set_oldest(&mut self, oldest: Time, now: Time) {
        if oldest < self.oldest_indexed {
            let newest = if self.is_rebuilding() { latest_item_time(now) } else { self.oldest_indexed };
            [self.session_walk, self.item_walk] = list_walks(oldest, newest);
        }
        self.oldest_indexed = oldest;
    }

    /// The rest of the nightly rereading; `None` if it is done for tonight.
    pub fn pending_reread(&self, now: Time) -> Option<FeedScan> {
        FeedScan::resume(self.reread.position(), last_reread_end(now)).filter(|scan| !scan.is_finished())
    }

    /// Schedules a purge for the next night, unless one is scheduled.
    pub fn schedule_purge(&mut self, now: Time) {
        self.purge_at.get_or_insert(last_reread_end(now).plus(DAY + NIGHTLY_START_MS));
    }
}

/// The age limit, which moves once a day.
pub fn age_cutoff(now: Time, max_age: Option<std::time::Duration>) -> Time {
    let age = max_age.and_then(|age| u64::try_from(age.as_millis()).ok()).unwrap_or(u64::MAX);
    start_of_day(now.0.saturating_sub(age))
}

fn list_walks(oldest: Time, newest: Time) -> [ListWalk; 2] {
    [MonthlyList::Records, MonthlyList::Items].map(|list| ListWalk::between(list, oldest, newest))
}

/// An item's time may be in the future.
const fn latest_item_time(now: Time) -> Time {
    now.plus(2 * DAY)
}

/// The midnight before the last nightly run.
const fn last_reread_end(now: Time) -> Time {
    start_of_day(now.0.saturating_sub(NIGHTLY_START_MS))
}

const fn start_of_day(millis: u64) -> Time {
    Time(millis - millis % DAY)
}
