//! Resumable iteration over the monthly lists of all records and all contact items, newest first.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_domain::contact::EntryId;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::scan::key_after;
use super::{DAY_MS, Subject};
use crate::journal::Unreadable;
use crate::journal::record::index_partition;
use crate::monthly;
use crate::rows::{Mutation, ReadError, Rows, Slice, Table};

/// The start of January 2020, the first month of each list. Older entries are listed in that month.
const FIRST_MONTH: Time = Time(1_577_836_800_000);

const VERSION: u8 = 1;

/// A list in `record_index`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MonthlyList {
    /// All conversations, ordered by start time, including open and dormant ones.
    Records,
    /// All contact items by their time.
    Items,
}

impl MonthlyList {
    /// Returns the partition for entries with the time `at`, and the start of that partition's month.
    fn month_partition(self, at: Time) -> (Bytes, Time) {
        let at = at.max(FIRST_MONTH);
        let instant = i64::try_from(at.0).ok().and_then(|millis| Timestamp::from_millisecond(millis).ok());
        let date = instant.unwrap_or(Timestamp::MAX).to_zoned_datetime(TimeZone::UTC).date();
        let name = match self {
            Self::Records => "all",
            Self::Items => "items",
        };
        let start = at.0 - at.0 % DAY_MS - DAY_MS * u64::from(date.day().unsigned_abs() - 1);
        (index_partition(name, &date.strftime("%Y-%m").to_string()), Time(start))
    }
}

/// An entry of a list. Its subject may have been erased, or its write may never have completed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListEntry {
    /// When the conversation started or the item happened.
    pub at: Time,
    pub subject: Subject,
}

/// The row that lists an item.
#[must_use]
pub fn list_item(id: EntryId, at: Time) -> Mutation {
    Mutation::Put {
        table: Table::RecordIndex,
        partition: MonthlyList::Items.month_partition(at).0,
        clustering: [&time_key(at)[..], &Subject::Item(id).key()].concat().into(),
        value: Bytes::from_static(&[VERSION]),
        timestamp: 1,
    }
}

/// The key at which the entries with this time begin. Newer entries sort before it.
fn time_key(at: Time) -> Bytes {
    Bytes::copy_from_slice(&(u64::MAX - at.0).to_be_bytes())
}

fn time_of(key: &[u8]) -> Option<Time> {
    key.first_chunk().map(|inverted| Time(u64::MAX - u64::from_be_bytes(*inverted)))
}

/// A walk of one list, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListWalk {
    list: MonthlyList,
    oldest: Time,
    /// The first clustering key that has not been read; empty once the walk is finished.
    next_key: Bytes,
}

impl ListWalk {
    /// The entries from `newest` back to `oldest`, both inclusive.
    #[must_use]
    pub fn between(list: MonthlyList, oldest: Time, newest: Time) -> Self {
        Self { list, oldest, next_key: if newest < oldest { Bytes::new() } else { time_key(newest) } }
    }

    /// The whole list. It starts two days ahead, because an item's time may be in the future.
    #[must_use]
    pub fn all(list: MonthlyList, now: Time) -> Self {
        Self::between(list, Time(0), now.plus(2 * DAY_MS))
    }

    /// The time that the walk has reached, or `None` once it is finished. All newer entries have been
    /// returned.
    #[must_use]
    pub fn reached_time(&self) -> Option<Time> {
        time_of(&self.next_key)
    }

    /// Whether every entry has been returned.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.next_key.is_empty()
    }

    /// The next `limit` entries, or fewer if that finishes the walk. After an error the position is unchanged.
    pub async fn next(&mut self, rows: &dyn Rows, limit: usize) -> Result<Vec<ListEntry>, ReadError> {
        let mut from = self.next_key.clone();
        let mut found = Vec::new();
        while let Some(at) = time_of(&from).filter(|_| found.len() < limit) {
            let (partition, start) = self.list.month_partition(at);
            let slice = Slice {
                table: Table::RecordIndex,
                partition,
                from,
                to: self.oldest.0.checked_sub(1).map(|before| time_key(Time(before))),
                limit: (limit - found.len()).min(limits::STORE_PAGE_ROWS),
                bytes_max: limits::STORE_PAGE_BYTES,
                reverse: false,
            };
            let page = monthly::read(rows, slice).await?;
            from = match page.next_key {
                Some(next) => next,
                None if start <= self.oldest.max(FIRST_MONTH) => Bytes::new(),
                None => time_key(start.shifted(-1)),
            };
            found.extend(page.rows.iter().filter_map(|row| {
                let subject = Subject::parse(row.clustering.get(8..)?).ok()?;
                Some(ListEntry { at: time_of(&row.clustering)?, subject })
            }));
        }
        self.next_key = from;
        Ok(found)
    }

    /// Rewinds the walk so that it resumes just after `entry`, which [`Self::next`] must have returned.
    pub fn resume_after(&mut self, entry: &ListEntry) {
        self.next_key = key_after(&[&time_key(entry.at)[..], &entry.subject.key()].concat());
    }

    /// The stored form.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let list = match self.list {
            MonthlyList::Records => b'r',
            MonthlyList::Items => b'i',
        };
        [&[VERSION, list][..], &self.oldest.0.to_be_bytes(), &self.next_key].concat()
    }

    /// Reverses [`Self::to_bytes`].
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Unreadable> {
        let invalid = || Unreadable::new("list position", "unknown version, list or length");
        let (list, rest) = match bytes {
            [VERSION, b'r', rest @ ..] => (MonthlyList::Records, rest),
            [VERSION, b'i', rest @ ..] => (MonthlyList::Items, rest),
            _ => return Err(invalid()),
        };
        let parts = rest.split_first_chunk().filter(|(_, from)| from.is_empty() || from.len() >= 8);
        let (oldest, from) = parts.ok_or_else(invalid)?;
        Ok(Self { list, oldest: Time(u64::from_be_bytes(*oldest)), next_key: Bytes::copy_from_slice(from) })
    }
}
