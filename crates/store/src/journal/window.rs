//! Rules 8, 9 and 11: tracks a journal's unpublished events, and decides which may be published. It is
//! separate from the state machine, so it survives a panic there (trace F7).

use std::collections::VecDeque;

use holdfast_base::types::Seq;

/// A journal accepts no further input while it has this many unpublished events.
pub const UNPUBLISHED_EVENTS_MAX: usize = 32;

/// A journal accepts no further input while it has this many unpublished bytes.
pub const UNPUBLISHED_BYTES_MAX: usize = 256 * 1024;

/// The in-flight part of one journal in one epoch.
#[derive(Clone, Debug, Default)]
pub struct PublishWindow {
    published: Seq,
    unpublished: VecDeque<Slot>,
    bytes: usize,
    claim: WriteProgress,
    listing: WriteProgress,
}

#[derive(Clone, Copy, Debug)]
struct Slot {
    bytes: usize,
    is_stored: bool,
    ends_decision: bool,
    /// The event was adopted, so an earlier owner may have published it.
    is_adopted: bool,
}

/// The progress of a write that must be stored before anything is published.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WriteProgress {
    #[default]
    Missing,
    /// Sent, outcome not known.
    Sent,
    Stored,
}

impl PublishWindow {
    /// The window of a journal that was adopted up to `last`, and is known to be published up to `watermark`.
    /// `is_claimed` means that this owner claimed and unloaded the journal earlier in this epoch, so all of
    /// its events are published.
    #[must_use]
    pub fn open(watermark: Seq, last: Seq, is_claimed: bool) -> Self {
        if is_claimed {
            return Self { published: last, claim: WriteProgress::Stored, ..Self::default() };
        }
        let slots = usize::try_from(last.0 - watermark.0).unwrap_or(usize::MAX);
        let found = Slot { bytes: 0, is_stored: false, ends_decision: true, is_adopted: true };
        let adopted = std::iter::repeat_n(found, slots).collect();
        Self { published: watermark, unpublished: adopted, ..Self::default() }
    }

    /// The last published seq.
    #[must_use]
    pub fn published(&self) -> Seq {
        self.published
    }

    /// The last seq, published or not.
    #[must_use]
    pub fn last_seq(&self) -> Seq {
        Seq(self.published.0 + self.unpublished.len() as u64)
    }

    /// Whether a former owner may have published more than this one has.
    #[must_use]
    pub fn is_behind(&self) -> bool {
        self.unpublished.front().is_some_and(|slot| slot.is_adopted)
    }

    /// Whether another input is allowed. One input may exceed the limits, so that a large one cannot get
    /// stuck.
    #[must_use]
    pub fn has_capacity(&self) -> bool {
        self.unpublished.len() < UNPUBLISHED_EVENTS_MAX && self.bytes < UNPUBLISHED_BYTES_MAX
    }

    /// Whether everything is published and no write is in flight, so that the journal may be unloaded.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.unpublished.is_empty()
            && self.claim != WriteProgress::Sent
            && self.listing != WriteProgress::Sent
    }

    /// The progress of the claim.
    #[must_use]
    pub fn claim_progress(&self) -> WriteProgress {
        self.claim
    }

    /// The progress of this epoch's active-list row.
    #[must_use]
    pub fn listing_progress(&self) -> WriteProgress {
        self.listing
    }

    /// Records that the claim was sent.
    pub fn mark_claim_sent(&mut self) {
        self.claim = WriteProgress::Sent;
    }

    /// Records that the whole claim is stored, including the adopted rows up to `adopted_last`.
    pub fn mark_claim_stored(&mut self, adopted_last: Seq) {
        self.claim = WriteProgress::Stored;
        self.mark_stored(self.published.next(), adopted_last);
    }

    /// Records that this epoch's active-list row was sent.
    pub fn mark_listing_sent(&mut self) {
        self.listing = WriteProgress::Sent;
    }

    /// Records that this epoch's active-list row is stored.
    pub fn mark_listing_stored(&mut self) {
        self.listing = WriteProgress::Stored;
    }

    /// Records that the active-list row is being deleted. Publishing then requires a new one (rule 20).
    pub fn mark_unlisted(&mut self) {
        self.listing = WriteProgress::Missing;
    }

    /// Adds a new event, and returns its seq. `ends_decision` marks the last event of a decision.
    pub fn push(&mut self, bytes: usize, ends_decision: bool) -> Seq {
        self.bytes += bytes;
        self.unpublished.push_back(Slot { bytes, is_stored: false, ends_decision, is_adopted: false });
        self.last_seq()
    }

    /// Records that the events from `first` to `last` are stored.
    pub fn mark_stored(&mut self, first: Seq, last: Seq) {
        for seq in first.0..=last.0 {
            let index = seq.checked_sub(self.published.0 + 1).and_then(|n| usize::try_from(n).ok());
            if let Some(slot) = index.and_then(|n| self.unpublished.get_mut(n)) {
                slot.is_stored = true;
            }
        }
    }

    /// The last seq that a fence check would cover if it began *now*, or `None` if it would cover nothing
    /// new.
    #[must_use]
    pub fn publishable(&self) -> Option<Seq> {
        publishable(
            self.claim,
            self.listing,
            self.published,
            self.unpublished.iter().map(|slot| (slot.is_stored, slot.ends_decision)),
        )
    }

    /// Publishes up to `upto`. The caller must have a clean fence check that began when `upto` was
    /// publishable.
    pub fn publish(&mut self, upto: Seq) {
        while self.published < upto {
            let Some(slot) = self.unpublished.pop_front() else { return };
            self.bytes -= slot.bytes;
            self.published = self.published.next();
        }
    }
}

/// Rule 11: the last seq that may be published. It must end a decision, and all events up to it must be
/// stored. The claim and the active-list row must be stored too. `events` yields `(is stored, ends its
/// decision)` for each unpublished event.
#[must_use]
pub fn publishable(
    claim: WriteProgress,
    listing: WriteProgress,
    published: Seq,
    events: impl Iterator<Item = (bool, bool)>,
) -> Option<Seq> {
    if claim != WriteProgress::Stored || listing != WriteProgress::Stored {
        return None;
    }
    let ready = events.take_while(|(stored, _)| *stored).zip(1..);
    ready.filter(|((_, ends_decision), _)| *ends_decision).last().map(|(_, count)| Seq(published.0 + count))
}
