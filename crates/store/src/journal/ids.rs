//! Rule 9: a bounded index of recent message ids, for detecting retries.

use std::collections::VecDeque;

use holdfast_base::types::Seq;
use xxhash_rust::xxh3::xxh3_64;

/// The number of recent events whose ids are kept in memory.
pub const RECENT_EVENTS_MAX: usize = 1024;

/// The id hashes of the last [`RECENT_EVENTS_MAX`] events, in 10 KiB. A lookup is a linear scan, which needs a quarter of
/// the memory of a map.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecentIds {
    /// One entry per event up to `last`; 0 for an event without an id.
    hashes: VecDeque<u64>,
    /// The low bits of each hash. Nearly every id is new, and these show that with a quarter of the reading.
    tags: VecDeque<u16>,
    last: Seq,
}

/// The result of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdLookup {
    /// The event at this seq has the same hash. The caller must compare the full id.
    HashMatch(Seq),
    New,
    /// The id may be older than the window. The caller must search the stored chain after this seq.
    OutsideWindow(Seq),
}

/// The hash of an id in the scope of its sender; never 0.
#[must_use]
pub fn hash(sender: &str, id: &str) -> u64 {
    // Most fit on the stack.
    let mut buffer = [0; 96];
    let Some(text) = buffer.get_mut(..sender.len() + 1 + id.len()) else {
        return xxh3_64([sender, "\0", id].concat().as_bytes()).max(1);
    };
    text[..sender.len()].copy_from_slice(sender.as_bytes());
    text[sender.len() + 1..].copy_from_slice(id.as_bytes());
    xxh3_64(text).max(1)
}

impl RecentIds {
    /// Builds the index for a journal that ends at `last`, from the hashes of its last events.
    #[must_use]
    pub fn open(hashes: &[u64], last: Seq) -> Self {
        let mut ids = Self { last: Seq(last.0 - (hashes.len() as u64).min(last.0)), ..Self::default() };
        for hash in hashes {
            ids.push(*hash);
        }
        ids
    }

    /// Adds the next event's hash, or 0 if it has no id.
    pub fn push(&mut self, hash: u64) {
        if self.hashes.len() == RECENT_EVENTS_MAX {
            self.hashes.pop_front();
            self.tags.pop_front();
        }
        self.last = self.last.next();
        self.hashes.push_back(hash);
        self.tags.push_back(hash as u16);
    }

    /// The seq of the oldest event in the window.
    #[must_use]
    pub fn first_seq(&self) -> Seq {
        Seq(self.last.0 + 1 - self.hashes.len() as u64)
    }

    /// Looks an id up. `after` is the last seq that the sender knew when it first sent the message.
    #[must_use]
    pub fn look_up(&self, hash: u64, after: Option<Seq>) -> IdLookup {
        let is_possible = self.tags.contains(&(hash as u16));
        let index = is_possible.then(|| self.hashes.iter().rposition(|known| *known == hash)).flatten();
        match (index, after) {
            (Some(at), _) => IdLookup::HashMatch(Seq(self.first_seq().0 + at as u64)),
            (None, Some(after)) if after.0 + 1 < self.first_seq().0 => IdLookup::OutsideWindow(after),
            (None, _) => IdLookup::New,
        }
    }

    /// The hashes, oldest first, for a checkpoint.
    #[must_use]
    pub fn hashes(&self) -> Vec<u64> {
        self.hashes.iter().copied().collect()
    }
}
