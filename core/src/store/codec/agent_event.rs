//! An agent's events as stored bytes. The key of the row holds the `seq`. Field numbers have one meaning for all kinds and
//! keep it for ever.

use std::collections::BTreeMap;

use super::fields::{DecodeError, Fields, Writer};
use crate::agent::event::{AgentEvent, AgentEventKind, Held, ReleaseWhy, Stage};
use crate::session::event::UnknownEvent;
use crate::types::{AgentId, MessageId, ReservationId, Seq, SessionId, Time};

const VERSION: u8 = 1;

const KIND: u64 = 1;
const AT: u64 = 2;
const ID: u64 = 3;
const AGENT: u64 = 10;
const HELD: u64 = 11;
const DEVICE: u64 = 12;
const CAPACITY: u64 = 13;
const QUEUES: u64 = 14;
const ABSENT: u64 = 15;
const READY: u64 = 16;
const REASON: u64 = 17;
const RESERVATION: u64 = 18;
const SESSION: u64 = 19;
const QUEUE: u64 = 20;
const DEADLINE: u64 = 21;
const WHY: u64 = 22;

/// Writes an event, without its `seq`, at the end of `out`.
pub fn encode_agent_event(event: &AgentEvent, out: &mut Vec<u8>) {
    if let AgentEventKind::Unknown(UnknownEvent(row)) = &event.what {
        return out.extend_from_slice(row);
    }
    Writer::row(VERSION, out, |row| {
        row.u64(KIND, kind(&event.what));
        row.u64(AT, event.at.0);
        if let Some(id) = &event.id {
            row.str(ID, &id.0);
        }
        put_what(row, &event.what);
    });
}

/// Reads the event that is stored at `seq`. One of a later release is passed over, not refused.
///
/// # Errors
/// Damaged bytes, or a known kind with a value of a later release: what it means cannot be guessed.
pub fn decode_agent_event(seq: Seq, bytes: &[u8]) -> Result<AgentEvent, DecodeError> {
    let row = Fields::read(VERSION, bytes)?;
    Ok(AgentEvent {
        seq,
        at: Time(row.u64(AT)?),
        id: row.opt_str(ID)?.map(MessageId),
        what: get_what(&row)?.unwrap_or_else(|| AgentEventKind::Unknown(UnknownEvent(bytes.to_vec()))),
    })
}

const fn kind(what: &AgentEventKind) -> u64 {
    match what {
        AgentEventKind::Opened { .. } => 1,
        AgentEventKind::SignedIn { .. } => 2,
        AgentEventKind::SignedOut { .. } => 3,
        AgentEventKind::State { .. } => 4,
        AgentEventKind::Reserved { .. } => 5,
        AgentEventKind::Offered { .. } => 6,
        AgentEventKind::Engaged { .. } => 7,
        AgentEventKind::Released { .. } => 8,
        AgentEventKind::Ended { .. } => 9,
        // It is written as it was read.
        AgentEventKind::Unknown(_) => 0,
    }
}

fn put_what(row: &mut Writer<'_>, what: &AgentEventKind) {
    match what {
        AgentEventKind::Opened { agent, held } => {
            row.str(AGENT, &agent.0);
            put_all_held(row, HELD, held);
        }
        AgentEventKind::SignedIn { device, capacity, queues } => {
            row.str(DEVICE, device);
            row.u64(CAPACITY, (*capacity).into());
            row.list(QUEUES, queues.iter().map(String::as_str));
        }
        AgentEventKind::SignedOut { device, absent } => {
            row.str(DEVICE, device);
            row.flag(ABSENT, *absent);
        }
        AgentEventKind::State { ready, reason } => {
            row.flag(READY, *ready);
            if let Some(reason) = reason {
                row.str(REASON, reason);
            }
        }
        AgentEventKind::Reserved { reservation, session, queue, deadline } => {
            row.u128(RESERVATION, reservation.0);
            row.u128(SESSION, u128::from_be_bytes(session.0));
            row.str(QUEUE, queue);
            row.u64(DEADLINE, deadline.0);
        }
        AgentEventKind::Offered { reservation } | AgentEventKind::Engaged { reservation } => {
            row.u128(RESERVATION, reservation.0);
        }
        AgentEventKind::Released { reservation, why } => {
            row.u128(RESERVATION, reservation.0);
            row.u64(WHY, why_code(*why));
        }
        AgentEventKind::Ended { held } => put_all_held(row, HELD, held),
        AgentEventKind::Unknown(_) => {}
    }
}

/// What happened; `None` when only a later release knows.
fn get_what(row: &Fields<'_>) -> Result<Option<AgentEventKind>, DecodeError> {
    let reservation = || row.u128(RESERVATION).map(ReservationId);
    Ok(Some(match row.u64(KIND)? {
        1 => AgentEventKind::Opened { agent: AgentId(row.str(AGENT)?), held: get_all_held(row, HELD)? },
        2 => AgentEventKind::SignedIn {
            device: row.str(DEVICE)?,
            capacity: row.u32(CAPACITY)?,
            queues: row.list(QUEUES)?,
        },
        3 => AgentEventKind::SignedOut { device: row.str(DEVICE)?, absent: row.flag(ABSENT)? },
        4 => AgentEventKind::State { ready: row.flag(READY)?, reason: row.opt_str(REASON)? },
        5 => AgentEventKind::Reserved {
            reservation: reservation()?,
            session: SessionId(row.u128(SESSION)?.to_be_bytes()),
            queue: row.str(QUEUE)?,
            deadline: Time(row.u64(DEADLINE)?),
        },
        6 => AgentEventKind::Offered { reservation: reservation()? },
        7 => AgentEventKind::Engaged { reservation: reservation()? },
        8 => AgentEventKind::Released { reservation: reservation()?, why: row.code(WHY, why_of)? },
        9 => AgentEventKind::Ended { held: get_all_held(row, HELD)? },
        _ => return Ok(None),
    }))
}

const fn why_code(why: ReleaseWhy) -> u64 {
    match why {
        ReleaseWhy::Session => 0,
        ReleaseWhy::Denied => 1,
    }
}

const fn why_of(code: u64) -> Option<ReleaseWhy> {
    match code {
        0 => Some(ReleaseWhy::Session),
        1 => Some(ReleaseWhy::Denied),
        _ => None,
    }
}

/// Fields 1 to 5 of a row that names a reservation; checkpoints use the numbers behind them.
pub(super) fn put_held(row: &mut Writer<'_>, id: ReservationId, held: &Held) {
    row.u128(1, id.0);
    row.u128(2, u128::from_be_bytes(held.session.0));
    row.str(3, &held.queue);
    row.u64(4, held.deadline.0);
    let stage = match held.stage {
        Stage::Reserved => 0,
        Stage::Offered => 1,
        Stage::Engaged => 2,
    };
    row.u64(5, stage);
}

pub(super) fn get_held(row: &Fields<'_>) -> Result<(ReservationId, Held), DecodeError> {
    let stage = row.code(5, |code| match code {
        0 => Some(Stage::Reserved),
        1 => Some(Stage::Offered),
        2 => Some(Stage::Engaged),
        _ => None,
    })?;
    let session = SessionId(row.u128(2)?.to_be_bytes());
    let held = Held { session, queue: row.str(3)?, deadline: Time(row.u64(4)?), stage };
    Ok((ReservationId(row.u128(1)?), held))
}

pub(super) fn put_all_held(row: &mut Writer<'_>, key: u64, held: &BTreeMap<ReservationId, Held>) {
    row.rows(key, held.iter(), |row, (id, held)| put_held(row, *id, held));
}

pub(super) fn get_all_held(row: &Fields<'_>, key: u64) -> Result<BTreeMap<ReservationId, Held>, DecodeError> {
    row.rows(key)?.iter().map(get_held).collect()
}
