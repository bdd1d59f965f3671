//! Rule 9, bounded memory: which message ids the last events carried. Never decides what a repeat gets.

use std::collections::VecDeque;

use xxhash_rust::xxh3::xxh3_64;

use crate::types::Seq;

/// How many events back an id is known without reading.
pub const WINDOW: usize = 1024;

/// The hashes of the ids of the last [`WINDOW`] events: 8 KiB. A fence check-up reads all of them, which costs less than a tenth of
/// a microsecond more than a map would, and a fifth of its memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ids {
    /// One place per event, 0 for an event without id; the last belongs to `last`.
    hashes: VecDeque<u64>,
    last: Seq,
}

/// What the window knows of an id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IdLookup {
    /// An event with this hash is at this seq: compare the id itself before answering.
    Perhaps(Seq),
    /// No event carried it.
    New,
    /// The sender's `after` lies before the window: read the rows above it, along the chain, first.
    Before(Seq),
}

/// The hash of an id in the scope of its sender; never 0.
#[must_use]
pub fn hash(sender: &str, id: &str) -> u64 {
    let text = [sender, "\0", id].concat();
    xxh3_64(text.as_bytes()).max(1)
}

impl Ids {
    /// The window of a journal that ends at `last`, from the hashes of its last events.
    #[must_use]
    pub fn open(hashes: &[u64], last: Seq) -> Self {
        let mut ids = Self { last: Seq(last.0 - (hashes.len() as u64).min(last.0)), ..Self::default() };
        for hash in hashes {
            ids.push(*hash);
        }
        ids
    }

    /// Notes the next event; 0 for one without id.
    pub fn push(&mut self, hash: u64) {
        if self.hashes.len() == WINDOW {
            self.hashes.pop_front();
        }
        self.last = self.last.next();
        self.hashes.push_back(hash);
    }

    /// The seq of the oldest event in the window.
    #[must_use]
    pub fn first(&self) -> Seq {
        Seq(self.last.0 + 1 - self.hashes.len() as u64)
    }

    /// Looks an id up. `after` is the last seq that the sender knew when it first sent it.
    #[must_use]
    pub fn look_up(&self, hash: u64, after: Option<Seq>) -> IdLookup {
        let (early, late) = self.hashes.as_slices();
        // Nearly every id is new, and `contains` compares several hashes at a time.
        let find = |hashes: &[u64]| {
            hashes.contains(&hash).then(|| hashes.iter().rposition(|known| *known == hash)).flatten()
        };
        let place = find(late).map(|at| at + early.len()).or_else(|| find(early));
        match (place, after) {
            (Some(at), _) => IdLookup::Perhaps(Seq(self.first().0 + at as u64)),
            (None, Some(after)) if after.0 + 1 < self.first().0 => IdLookup::Before(after),
            (None, _) => IdLookup::New,
        }
    }

    /// The hashes, oldest first, for a checkpoint.
    #[must_use]
    pub fn hashes(&self) -> Vec<u64> {
        self.hashes.iter().copied().collect()
    }
}
