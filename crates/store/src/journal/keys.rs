//! The partition and clustering keys of the journal's tables. Numbers are big-endian, so byte order is
//! numeric order.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};

use super::lists::ListPosition;
use super::{Epoch, Unreadable};

/// Events per partition. This keeps a partition under 100 MB with the largest events, and lets an owner load
/// a journal from its checkpoint by reading one or two segments.
pub const EVENTS_PER_SEGMENT: u64 = 1024;

const _: () =
    assert!(EVENTS_PER_SEGMENT * limits::EVENT_BYTES as u64 <= 100_000_000, "a segment must fit in 100 MB");

/// The segment that contains `seq`.
#[must_use]
pub const fn segment(seq: Seq) -> u32 {
    (seq.0 / EVENTS_PER_SEGMENT) as u32
}

/// A journal's key. For a session, it is `s` followed by the id. For an agent, it is `a` followed by the
/// working day's number and the agent's name.
#[must_use]
pub fn journal(id: &JournalId) -> Vec<u8> {
    match id {
        JournalId::Session(SessionId(bytes)) => [b"s", &bytes[..]].concat(),
        JournalId::Agent(AgentId(name), run) => [b"a", &run.to_be_bytes()[..], name.as_bytes()].concat(),
    }
}

/// Reverses [`journal`].
///
/// # Errors
/// The key is malformed.
pub fn parse_journal(key: &[u8]) -> Result<JournalId, Unreadable> {
    let bad = || Unreadable::new("journal key", "not a session or agent");
    match key {
        [b's', id @ ..] => Ok(JournalId::Session(SessionId(id.try_into().map_err(|_| bad())?))),
        [b'a', rest @ ..] if rest.len() > 4 => {
            let (run, name) = rest.split_at(4);
            let name = std::str::from_utf8(name).map_err(|_| bad())?;
            let run = u32::from_be_bytes(run.try_into().map_err(|_| bad())?);
            Ok(JournalId::Agent(AgentId(name.to_owned()), run))
        }
        _ => Err(bad()),
    }
}

/// Partition of one segment of a journal.
#[must_use]
pub fn segment_partition(id: &JournalId, segment: u32) -> Bytes {
    [&journal(id)[..], &segment.to_be_bytes()].concat().into()
}

/// Clustering key of an event.
#[must_use]
pub fn event(epoch: Epoch, seq: Seq) -> Bytes {
    [epoch.0.to_be_bytes(), seq.0.to_be_bytes()].concat().into()
}

/// Reverses [`event`].
///
/// # Errors
/// The key is malformed.
pub fn parse_event(key: &[u8]) -> Result<(Epoch, Seq), Unreadable> {
    match key.split_at_checked(8) {
        Some((epoch, seq)) if seq.len() == 8 => Ok((Epoch(parse_number(epoch)), Seq(parse_number(seq)))),
        _ => Err(Unreadable::new("event key", "not 16 bytes")),
    }
}

/// Clustering key of an epoch start. The checkpoint shares the partition, under the empty key.
#[must_use]
pub fn epoch_start(epoch: Epoch) -> Bytes {
    epoch.0.to_be_bytes().to_vec().into()
}

/// Partition of a shard's lists.
#[must_use]
pub fn shard(shard: u16) -> Bytes {
    shard.to_be_bytes().to_vec().into()
}

/// The clustering key prefix of an active-list position.
#[must_use]
pub fn position(position: ListPosition) -> Bytes {
    [&position.epoch.0.to_be_bytes()[..], &position.counter.to_be_bytes()].concat().into()
}

/// Reverses [`position`].
///
/// # Errors
/// The key is malformed.
pub fn parse_position(key: &[u8]) -> Result<ListPosition, Unreadable> {
    let bad = || Unreadable::new("place", "not 12 bytes");
    let (epoch, counter) = key.split_at_checked(8).ok_or_else(bad)?;
    let counter = u32::from_be_bytes(counter.try_into().map_err(|_| bad())?);
    Ok(ListPosition { epoch: Epoch(parse_number(epoch)), counter })
}

/// Clustering key of an active-list row. The empty key, which sorts first, is reserved for the list's *mark*:
/// the row that tells readers where to start.
#[must_use]
pub fn active(at: ListPosition, id: &JournalId) -> Bytes {
    [&position(at)[..], &journal(id)].concat().into()
}

/// Reverses [`active`].
///
/// # Errors
/// The key is malformed.
pub fn parse_active(key: &[u8]) -> Result<(ListPosition, JournalId), Unreadable> {
    let (position, id) =
        key.split_at_checked(12).ok_or_else(|| Unreadable::new("active row", "too short"))?;
    Ok((parse_position(position)?, parse_journal(id)?))
}

/// Clustering key of a wake-up. As in the active list, the empty key is reserved for the mark.
#[must_use]
pub fn wakeup(due: Time, id: &JournalId) -> Bytes {
    [&due.0.to_be_bytes()[..], &journal(id)].concat().into()
}

/// Reverses [`wakeup`].
///
/// # Errors
/// The key is malformed.
pub fn parse_wakeup(key: &[u8]) -> Result<(Time, JournalId), Unreadable> {
    let (due, id) = key.split_at_checked(8).ok_or_else(|| Unreadable::new("wake-up key", "too short"))?;
    Ok((Time(parse_number(due)), parse_journal(id)?))
}

/// The time at the start of a wake-up's key, or of a position in that list.
#[must_use]
pub fn wakeup_time(key: &Bytes) -> Time {
    Time(parse_number(&key[..key.len().min(8)]))
}

/// Decodes a big-endian number of up to eight bytes.
#[must_use]
pub fn parse_number(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |sum, byte| (sum << 8) | u64::from(*byte))
}
