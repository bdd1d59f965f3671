//! Rule 16: the record of an archived journal, and its index rows. Part boundaries depend only on the events,
//! so every writer produces the same bytes. Part 0 is written last, and marks the record as complete.

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, Time};
use minicbor::{Decoder, Encoder};

use super::{Unreadable, decode_fields, keys, strip_version};
use crate::rows::{Mutation, Table};

/// The size limit of a part. A single larger event gets a part of its own.
pub const PART_BYTES_MAX: usize = 1 << 20;

const VERSION: u8 = 1;

/// Part 0, whose presence shows that the record is complete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordHead {
    /// How many parts with events follow.
    pub part_count: u32,
    pub last_seq: Seq,
    /// The final state: the session's state or, for an agent, the reservations that carry over to the next
    /// working day.
    pub state: Vec<u8>,
}

/// Builds a record's parts incrementally, so that only one is in memory at a time.
#[derive(Debug, Default)]
pub struct PartBuilder {
    events: Vec<(Seq, Bytes)>,
    bytes: usize,
    closed_parts: u32,
}

impl PartBuilder {
    /// Adds the next event. If it does not fit, returns the write of the completed part.
    pub fn push(&mut self, id: &JournalId, seq: Seq, body: Bytes) -> Option<Mutation> {
        let grown = self.bytes + body.len() + 16;
        let full = (!self.events.is_empty() && grown > PART_BYTES_MAX).then(|| self.close(id)).flatten();
        self.bytes += body.len() + 16;
        self.events.push((seq, body));
        full
    }

    /// Closes the last part; `None` when it would be empty.
    pub fn close(&mut self, id: &JournalId) -> Option<Mutation> {
        if self.events.is_empty() {
            return None;
        }
        let value = encode_part(&self.events);
        self.events.clear();
        self.bytes = 0;
        self.closed_parts += 1;
        Some(put(id, self.closed_parts, value))
    }

    /// How many parts were closed.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.closed_parts
    }
}

/// The value of a part with these events.
#[must_use]
pub fn encode_part(events: &[(Seq, Bytes)]) -> Vec<u8> {
    let mut value = Vec::with_capacity(events.iter().map(|(_, body)| body.len() + 16).sum::<usize>() + 16);
    value.push(VERSION);
    let mut to = Encoder::new(&mut value);
    to.array(events.len() as u64 * 2).expect("writing to a Vec cannot fail");
    for (seq, body) in events {
        to.u64(seq.0).and_then(|e| e.bytes(body)).expect("writing to a Vec cannot fail");
    }
    value
}

/// Adds or replaces a part of a complete record. With `stamp` (rule 20), this write overrides those of an
/// archiver and of every earlier owner.
#[must_use]
pub fn rewrite_part(id: &JournalId, part: u32, events: &[(Seq, Bytes)], stamp: i64) -> Mutation {
    stamped(put(id, part, encode_part(events)), stamp)
}

/// Stores a part that [`PartBuilder`] has built on another node. With `stamp` (rule 20), this write overrides
/// those of earlier import attempts.
#[must_use]
pub fn import_part(id: &JournalId, part: u32, value: Bytes, stamp: i64) -> Mutation {
    stamped(put(id, part, value.into()), stamp)
}

fn stamped(mut write: Mutation, stamp: i64) -> Mutation {
    if let Mutation::Put { timestamp, .. } = &mut write {
        *timestamp = stamp;
    }
    write
}

impl RecordHead {
    /// Replaces a stored part 0, like [`rewrite_part`].
    #[must_use]
    pub fn rewrite(&self, id: &JournalId, stamp: i64) -> Mutation {
        stamped(self.put(id), stamp)
    }

    /// Part 0.
    #[must_use]
    pub fn put(&self, id: &JournalId) -> Mutation {
        let mut value = vec![VERSION];
        Encoder::new(&mut value)
            .map(3)
            .and_then(|e| {
                e.u8(0)?.u32(self.part_count)?.u8(1)?.u64(self.last_seq.0)?.u8(2)?.bytes(&self.state)
            })
            .expect("writing to a Vec cannot fail");
        put(id, 0, value)
    }

    /// Decodes part 0.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: &[u8]) -> Result<Self, Unreadable> {
        let mut proof = Self { part_count: 0, last_seq: Seq(0), state: Vec::new() };
        decode_fields("record", VERSION, value, 0..3, |key, from| {
            match key {
                0 => proof.part_count = from.u32()?,
                1 => proof.last_seq = Seq(from.u64()?),
                2 => proof.state = from.bytes()?.to_vec(),
                _ => return Ok(false),
            }
            Ok(true)
        })?;
        Ok(proof)
    }
}

/// Decodes a part with events.
///
/// # Errors
/// The value is damaged or has a newer version.
pub fn read_part(value: &[u8]) -> Result<Vec<(Seq, Vec<u8>)>, Unreadable> {
    let list = strip_version("record part", VERSION, value)?;
    let events = || -> Result<Vec<(Seq, Vec<u8>)>, minicbor::decode::Error> {
        let mut from = Decoder::new(list);
        let items = from.array()?.filter(|items| items % 2 == 0);
        let items = items.ok_or_else(|| minicbor::decode::Error::message("not a list of pairs"))?;
        (0..items / 2).map(|_| Ok((Seq(from.u64()?), from.bytes()?.to_vec()))).collect()
    };
    events().map_err(|e| Unreadable::new("record part", e))
}

/// Clustering key of a part.
#[must_use]
pub fn part_key(part: u32) -> Bytes {
    part.to_be_bytes().to_vec().into()
}

/// The deletes of a journal's segments and of its `heads` partition (epoch starts and checkpoint). Send them
/// in that order, after the record is stored.
#[must_use]
pub fn delete_journal(id: &JournalId, last: Seq) -> (Vec<Mutation>, Mutation) {
    let segments = (0..=keys::segment(last)).map(|n| Mutation::DeletePartition {
        table: Table::Journal,
        partition: keys::segment_partition(id, n),
    });
    let heads = Mutation::DeletePartition { table: Table::Heads, partition: keys::journal(id).into() };
    (segments.collect(), heads)
}

/// Writes a record's head, which must reflect only published events (rule 18).
#[must_use]
pub fn put_head(id: &JournalId, value: Vec<u8>, timestamp: i64) -> Mutation {
    Mutation::Put {
        table: Table::RecordHeads,
        partition: keys::journal(id).into(),
        clustering: Bytes::new(),
        value: value.into(),
        timestamp,
    }
}

/// Adds a record to a monthly list, which is ordered newest first.
#[must_use]
pub fn put_index_row(name: &str, month: &str, started: Time, id: &JournalId, timestamp: i64) -> Mutation {
    Mutation::Put {
        table: Table::RecordIndex,
        partition: index_partition(name, month),
        clustering: index_key(started, id),
        value: Bytes::from_static(&[1]),
        timestamp,
    }
}

/// Partition of one index and month (`YYYY-MM`).
#[must_use]
pub fn index_partition(name: &str, month: &str) -> Bytes {
    format!("{name}\u{0}{month}").into_bytes().into()
}

/// Clustering key of an index row: newest first.
#[must_use]
pub fn index_key(started: Time, id: &JournalId) -> Bytes {
    [&(u64::MAX - started.0).to_be_bytes()[..], &keys::journal(id)].concat().into()
}

/// Reverses [`index_key`].
///
/// # Errors
/// The key is malformed.
pub fn parse_index_key(key: &[u8]) -> Result<(Time, JournalId), Unreadable> {
    let (inverted, id) = keys::parse_wakeup(key)?;
    Ok((Time(u64::MAX - inverted.0), id))
}

fn put(id: &JournalId, part: u32, value: Vec<u8>) -> Mutation {
    Mutation::Put {
        table: Table::Records,
        partition: keys::journal(id).into(),
        clustering: part_key(part),
        value: value.into(),
        timestamp: super::claim::IMMUTABLE_TIMESTAMP,
    }
}
