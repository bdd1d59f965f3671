//! Rules 7 and 14: the claim, an owner's first write to a journal in an epoch. The caller builds it once, and
//! retries the same bytes until they are stored.

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq};

use super::adopt::Adopted;
use super::epoch_start::EpochStart;
use super::row::StoredEvent;
use super::{Epoch, keys};
use crate::rows::{Mutation, Table};

/// The timestamp of immutable rows. Its value is arbitrary, but must be the same in every retry.
pub const IMMUTABLE_TIMESTAMP: i64 = 1;

/// The claim of an existing journal: the epoch start, and copies of the adopted events above the watermark,
/// which may exist on only one replica (trace F4).
#[must_use]
pub fn claim(id: &JournalId, own_epoch: Epoch, adopted: &Adopted) -> Vec<Mutation> {
    let epoch_start = EpochStart { chain: adopted.chain.clone(), watermark: adopted.watermark };
    let tail = adopted.rows.iter().filter(|(_, seq, _)| *seq > adopted.watermark);
    let mut writes = vec![put_epoch_start(id, own_epoch, &epoch_start)];
    writes.extend(tail.map(|(epoch, seq, stored)| put_event(id, *epoch, *seq, stored)));
    writes
}

/// The claim of a new journal: an epoch start with an empty chain, sent together with event 1.
#[must_use]
pub fn first_claim(id: &JournalId, own_epoch: Epoch) -> Mutation {
    put_epoch_start(id, own_epoch, &EpochStart::default())
}

/// The mutation that stores one event.
#[must_use]
pub fn put_event(id: &JournalId, epoch: Epoch, seq: Seq, stored: &StoredEvent) -> Mutation {
    Mutation::Put {
        table: Table::Journal,
        partition: keys::segment_partition(id, keys::segment(seq)),
        clustering: keys::event(epoch, seq),
        value: stored.value.clone(),
        timestamp: IMMUTABLE_TIMESTAMP,
    }
}

fn put_epoch_start(id: &JournalId, own_epoch: Epoch, epoch_start: &EpochStart) -> Mutation {
    Mutation::Put {
        table: Table::Heads,
        partition: Bytes::from(keys::journal(id)),
        clustering: keys::epoch_start(own_epoch),
        value: Bytes::from(epoch_start.to_bytes()),
        timestamp: IMMUTABLE_TIMESTAMP,
    }
}
