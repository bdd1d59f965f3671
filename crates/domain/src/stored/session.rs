//! The stored form of a session's events, checkpoint and record head.

use holdfast_base::codec::{Decoded, Field, Keys, Kinds, Row, Store};
use holdfast_base::types::{Seq, SessionId};

use super::{Fields, KIND_KEY, UNKNOWN_KIND, VERSION, Writer, encode, parse};
use crate::session::event::{
    Actor, Event, EventKind, Notice, StepEntry, StepState, TransferTo, UnknownEvent,
};
use crate::session::{Head, IdleTimes, Session};

/// The kind number of [`EventKind::Notice`]. The field `NOTICE_KIND_KEY` says which type of notice it is.
const NOTICE_EVENT_KIND: u64 = 7;
const NOTICE_KIND_KEY: u64 = 15;

/// Appends an event to `out`. Its `seq` is stored in the row's key.
pub fn encode_event(event: &Event, out: &mut Vec<u8>) {
    if let EventKind::Unknown(UnknownEvent(row)) = &event.kind
        && !row.is_empty()
    {
        return out.extend_from_slice(row);
    }
    Writer::row(VERSION, out, |row| {
        row.u64(KIND_KEY, event.kind.kind());
        row.put(2, &event.at);
        row.put(3, &event.by);
        row.put(6, &event.audience);
        row.put(8, &event.request_id);
        row.put(35, &(event.masked_count > 0).then_some(event.masked_count));
        event.kind.write_fields(row);
    });
}

/// Decodes the event that is stored at `seq`. An unknown kind of event or notice is kept as raw bytes.
///
/// # Errors
/// The row is damaged, or an event of a known kind contains an unknown enum value, whose meaning must not be
/// guessed.
pub fn decode_event(seq: Seq, bytes: &[u8]) -> Decoded<Event> {
    let row = parse(bytes)?;
    Ok(Event {
        seq,
        at: row.get(2)?,
        by: row.get(3)?,
        audience: row.get(6)?,
        request_id: row.get(8)?,
        masked_count: row.get_or_default(35)?,
        kind: if is_known(&row)? { row.flatten()? } else { EventKind::Unknown(UnknownEvent(bytes.to_vec())) },
    })
}

fn is_known(row: &Fields<'_>) -> Decoded<bool> {
    Ok(match row.get(KIND_KEY)? {
        UNKNOWN_KIND => false,
        NOTICE_EVENT_KIND => <Notice as Kinds<Store>>::has_kind(row.get(NOTICE_KIND_KEY)?),
        kind => EventKind::has_kind(kind),
    })
}

/// Appends a checkpoint to `out`.
pub fn encode_session(session: &Session, out: &mut Vec<u8>) {
    Writer::row(VERSION, out, |row| {
        row.flatten(session);
        row.put(30, &session.idle_times.alert_after_ms);
        row.put(31, &session.idle_times.close_after_ms);
        if let Some(flow) = &session.flow {
            row.put(32, &flow.custom_step);
        }
        row.put(33, &session.idle_times.has_alerted_twice);
    });
}

/// Decodes a checkpoint.
pub fn decode_session(bytes: &[u8]) -> Decoded<Session> {
    let row = parse(bytes)?;
    let mut session: Session = row.flatten()?;
    session.idle_times = IdleTimes {
        alert_after_ms: row.get(30)?,
        close_after_ms: row.get(31)?,
        has_alerted_twice: row.get(33)?,
    };
    if let Some(flow) = &mut session.flow {
        flow.custom_step = row.get(32)?;
    }
    session.migrate_legacy_waits();
    Ok(session)
}

/// Encodes a record head. The session's id is stored in the row's key.
#[must_use]
pub fn encode_head(head: &Head) -> Vec<u8> {
    encode(|row| row.flatten(head))
}

/// Decodes the record head of session `id`.
pub fn decode_head(id: SessionId, bytes: &[u8]) -> Decoded<Head> {
    Ok(Head { id, ..parse(bytes)?.flatten()? })
}

/// A party, a staff member and an integration each have their own key. If none is present, the actor is the
/// system.
impl Field<Store> for Actor {
    const WIDTH: u64 = 3;

    fn put(&self, row: &mut Writer<'_>, key: u64) {
        match self {
            Self::Party(party) => row.put(key, party),
            Self::Staff(agent) => row.put(key + 1, agent),
            Self::Integration(name) => row.put(key + 2, name),
            Self::System => {}
        }
    }

    fn get(row: &Fields<'_>, key: u64) -> Decoded<Self> {
        match (0..3).find(|offset| row.has(key + offset)) {
            Some(0) => row.get(key).map(Self::Party),
            Some(1) => row.get(key + 1).map(Self::Staff),
            Some(_) => row.get(key + 2).map(Self::Integration),
            None => Ok(Self::System),
        }
    }
}

/// The variant follows from the keys that are present: a result, a flow, or neither.
impl Row<Store> for StepState {
    const KEYS: Keys = Keys::of(&[25]).disjoint_union(StepEntry::KEYS, "key 25 holds a step's result");

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::BuiltInEntered => {}
            Self::CustomEntered(entered) => entered.write(row),
            Self::Done(result) => row.put(25, result),
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(match (row.get(25)?, row.get::<Option<String>>(50)?) {
            (Some(result), _) => Self::Done(result),
            (None, Some(_)) => Self::CustomEntered(Box::new(row.flatten()?)),
            (None, None) => Self::BuiltInEntered,
        })
    }
}

impl Row<Store> for TransferTo {
    const KEYS: Keys = Keys::of(&[24, 26, 30, 64]);

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::Agent(agent) => row.put(30, agent),
            Self::Queue(queue) => row.put(26, queue),
            Self::Step { step, returns_to_agent: returns } => {
                row.put(24, step);
                row.put(64, returns);
            }
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        if let Some(step) = row.get(24)? {
            return Ok(Self::Step { step, returns_to_agent: row.get(64)? });
        }
        if row.has(30) { row.get(30).map(Self::Agent) } else { row.get(26).map(Self::Queue) }
    }
}
