//! The stored form of an agent's events and checkpoint.

use holdfast_base::codec::{Decoded, Field, Kinds, Store};
use holdfast_base::types::Seq;

use super::{Fields, KIND_KEY, UNKNOWN_KIND, VERSION, Writer, parse};
use crate::agent::event::{AgentEvent, AgentEventKind};
use crate::agent::{AgentDay, PastReservation};
use crate::session::event::UnknownEvent;

/// Appends an event to `out`. Its `seq` is stored in the row's key.
pub fn encode_agent_event(event: &AgentEvent, out: &mut Vec<u8>) {
    if let AgentEventKind::Unknown(UnknownEvent(row)) = &event.kind {
        return out.extend_from_slice(row);
    }
    Writer::row(VERSION, out, |row| {
        row.u64(KIND_KEY, event.kind.kind());
        row.put(2, &event.at);
        row.put(3, &event.request_id);
        event.kind.write_fields(row);
    });
}

/// Decodes the event that is stored at `seq`. An unknown kind is kept as raw bytes.
///
/// # Errors
/// The row is damaged, or an event of a known kind contains an unknown enum value, whose meaning must not be
/// guessed.
pub fn decode_agent_event(seq: Seq, bytes: &[u8]) -> Decoded<AgentEvent> {
    let row = parse(bytes)?;
    let at = row.get(2)?;
    let id = row.get(3)?;
    let kind = row.get(KIND_KEY)?;
    let is_known = kind != UNKNOWN_KIND && AgentEventKind::has_kind(kind);
    let what = if is_known { row.flatten()? } else { AgentEventKind::Unknown(UnknownEvent(bytes.to_vec())) };
    Ok(AgentEvent { seq, at, request_id: id, kind: what })
}

/// Appends a checkpoint to `out`.
pub fn encode_agent(day: &AgentDay, out: &mut Vec<u8>) {
    Writer::row(VERSION, out, |row| row.flatten(day.as_checkpoint()));
}

/// Decodes a checkpoint.
pub fn decode_agent(bytes: &[u8]) -> Decoded<AgentDay> {
    parse(bytes)?.flatten().map(AgentDay::from_checkpoint)
}

/// Encodes a past reservation as a list entry. Its fields follow the reservation's id and use fixed keys. A
/// denied reservation is written in full, with a flag. For any other reservation, only the id is written.
impl Field<Store> for PastReservation {
    /// Reserves keys 2 to 180, the range that `Held` uses.
    const WIDTH: u64 = 179;

    fn put(&self, row: &mut Writer<'_>, _: u64) {
        if let Self::Denied(held) = self {
            row.flatten(held);
            row.put(6, &true);
        }
    }

    fn get(row: &Fields<'_>, _: u64) -> Decoded<Self> {
        Ok(if row.get(6)? { Self::Denied(row.flatten()?) } else { Self::Released })
    }
}
