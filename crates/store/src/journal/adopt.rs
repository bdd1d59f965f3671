//! Rule 6: selects the stored rows that make up a journal. The caller must first store the fences, then read
//! these rows, and then read the record (rules 4 and 5).

use std::collections::BTreeMap;

use holdfast_base::types::Seq;

use super::checkpoint::Checkpoint;
use super::epoch_start::{Chain, EpochStart};
use super::row::StoredEvent;
use super::{Epoch, Unreadable};

/// The rows of one journal, from its checkpoint on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JournalRows {
    pub epoch_starts: BTreeMap<Epoch, EpochStart>,
    pub checkpoint: Option<Checkpoint>,
    /// The events after the checkpoint, of all epochs and including ghosts.
    pub rows: BTreeMap<(Epoch, Seq), StoredEvent>,
    /// The first decoding error. If it is set, the other fields are incomplete and must not be adopted.
    pub damage: Option<String>,
}

impl JournalRows {
    /// Returns a decoded value, or records the error if it is the first.
    pub fn ok_or_record_damage<T>(&mut self, found: Result<T, Unreadable>) -> Option<T> {
        found.map_err(|error| self.damage.get_or_insert_with(|| error.to_string()).clone()).ok()
    }
}

/// The events from which a new owner continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Adopted {
    /// The epochs of all adopted events, including those in the checkpoint.
    pub chain: Chain,
    /// The adopted events after the checkpoint, in order.
    pub rows: Vec<(Epoch, Seq, StoredEvent)>,
    pub last_seq: Seq,
    /// Events up to here were published, so every owner adopts them.
    pub watermark: Seq,
    /// Whether this epoch has already claimed the journal. It must not do so again (rule 7).
    pub is_claimed: bool,
}

/// The result of `adopt`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdoptOutcome {
    /// There is no epoch start, so any other rows are ghosts.
    Empty,
    Adopted(Adopted),
    /// A row of a later epoch shows that this owner was evicted.
    Evicted,
    /// A watermark is beyond the end of the chain: the store has lost published events (trace F11).
    Damaged {
        last_seq: Seq,
        watermark: Seq,
    },
}

/// Rule 6: follows the chain of the highest epoch start, then that epoch's own events up to the first gap.
/// `own_epoch` is the reader's epoch.
#[must_use]
pub fn adopt(journal: &JournalRows, own_epoch: Epoch) -> AdoptOutcome {
    if has_later_epoch(journal, own_epoch) {
        return AdoptOutcome::Evicted;
    }
    let Some((&highest, epoch_start)) = journal.epoch_starts.last_key_value() else {
        return AdoptOutcome::Empty;
    };
    let base = journal.checkpoint.as_ref().map_or(Seq(0), |c| c.seq);
    let mut rows = follow_chain(journal, epoch_start, base);
    let mut last_seq = rows.last().map_or(base, |(_, seq, _)| *seq);
    if last_seq >= epoch_start.last_seq() {
        while let Some(stored) = journal.rows.get(&(highest, last_seq.next())) {
            last_seq = last_seq.next();
            rows.push((highest, last_seq, stored.clone()));
        }
    }
    let row_watermark = journal.rows.values().map(|row| row.watermark).max().unwrap_or_default();
    let watermark = row_watermark.max(base).max(epoch_start.watermark);
    if watermark > last_seq {
        return AdoptOutcome::Damaged { last_seq, watermark };
    }
    let is_claimed = highest == own_epoch;
    if !is_claimed {
        // This epoch's own rows are never dropped, because their keys must not be reused for other events
        // (trace F7).
        last_seq = drop_incomplete_decision(&mut rows, watermark).max(base);
    }
    let chain = chain_of(journal, &rows);
    debug_assert!(base == Seq(0) || epoch_of(&chain, base).is_some());
    AdoptOutcome::Adopted(Adopted { chain, rows, last_seq, watermark, is_claimed })
}

/// Drops an incomplete final decision, and returns the last remaining seq. This is safe because only complete
/// decisions are published. Events up to the watermark are always kept.
fn drop_incomplete_decision(rows: &mut Vec<(Epoch, Seq, StoredEvent)>, watermark: Seq) -> Seq {
    while rows.last().is_some_and(|(_, seq, stored)| stored.rows_left > 0 && *seq > watermark) {
        rows.pop();
    }
    rows.last().map_or(Seq(0), |(_, seq, _)| *seq)
}

fn has_later_epoch(journal: &JournalRows, own_epoch: Epoch) -> bool {
    journal.epoch_starts.keys().any(|epoch| *epoch > own_epoch)
        || journal.rows.keys().any(|(epoch, _)| *epoch > own_epoch)
        || journal.checkpoint.as_ref().is_some_and(|c| c.writer_epoch > own_epoch)
}

/// The rows of the epoch start's chain, from the checkpoint to the first gap.
fn follow_chain(
    journal: &JournalRows,
    epoch_start: &EpochStart,
    base: Seq,
) -> Vec<(Epoch, Seq, StoredEvent)> {
    let mut rows = Vec::new();
    let mut at = base;
    for &(epoch, last) in &epoch_start.chain {
        while at < last {
            let Some(stored) = journal.rows.get(&(epoch, at.next())) else {
                return rows;
            };
            at = at.next();
            rows.push((epoch, at, stored.clone()));
        }
    }
    rows
}

/// The checkpoint's chain, extended by `rows`.
fn chain_of(journal: &JournalRows, rows: &[(Epoch, Seq, StoredEvent)]) -> Chain {
    let mut chain = journal.checkpoint.as_ref().map(|c| c.chain.clone()).unwrap_or_default();
    for &(epoch, seq, _) in rows {
        extend(&mut chain, epoch, seq);
    }
    chain
}

/// Appends event `seq`, written in `epoch`, to a chain.
pub fn extend(chain: &mut Chain, epoch: Epoch, seq: Seq) {
    match chain.last_mut() {
        Some((last_epoch, last)) if *last_epoch == epoch => *last = seq,
        _ => chain.push((epoch, seq)),
    }
}

/// The epoch in which event `seq` was written.
#[must_use]
pub fn epoch_of(chain: &Chain, seq: Seq) -> Option<Epoch> {
    chain.iter().find(|(_, last)| seq <= *last).map(|(epoch, _)| *epoch)
}
