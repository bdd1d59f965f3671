//! A session's events as stored bytes. The key of the row holds the `seq`. Field numbers have one meaning for all kinds.

use super::content::{get_rich, put_rich};
use super::fields::{DecodeError, Fields, Writer};
use super::session_words as words;
use crate::session::event::{Entered, Event, EventKind, Notice, StepState, Target, UnknownEvent};
use crate::types::{AgentId, MessageId, PartyId, ReservationId, Seq, Time};

const VERSION: u8 = 1;

const KIND: u64 = 1;
const AT: u64 = 2;
/// Three fields: party, staff, integration.
const BY: u64 = 3;
/// Two fields: kind, party.
const AUDIENCE: u64 = 6;
const ID: u64 = 8;
const PARTY_ROW: u64 = 10;
const PARTY: u64 = 11;
const WHY: u64 = 12;
const THEN: u64 = 13;
const TEXT: u64 = 14;
const NOTICE: u64 = 15;
const NAME: u64 = 16;
const DATA: u64 = 17;
const FILE: u64 = 18;
const BYTES: u64 = 19;
const MIME: u64 = 20;
const READ: u64 = 21;
const SET: u64 = 22;
const REMOVED: u64 = 23;
const STEP: u64 = 24;
const RESULT: u64 = 25;
const QUEUE: u64 = 26;
const PRIORITY: u64 = 27;
const SINCE: u64 = 28;
const RESERVATION: u64 = 29;
const AGENT: u64 = 30;
const DEADLINE: u64 = 31;
const CODE: u64 = 32;
const ERRAND: u64 = 33;
const BIRTH: u64 = 34;
/// In how many places something was hidden, since level 2.
const MASKED: u64 = 35;
/// Three fields: something to answer, an answer, attributes.
const RICH: (u64, u64, u64) = (40, 41, 42);
const OF: u64 = 45;
/// From here on of flows of one's own.
const FLOW: u64 = 50;
const IDLE_ALERT: u64 = 51;
const IDLE_CLOSE: u64 = 52;
const PREFER: u64 = 53;
const REQUEST: u64 = 54;
const BOT: u64 = 55;

/// Writes an event, without its `seq`, at the end of `out`.
pub fn encode_event(event: &Event, out: &mut Vec<u8>) {
    if let EventKind::Unknown(UnknownEvent(row)) = &event.what
        && !row.is_empty()
    {
        return out.extend_from_slice(row);
    }
    Writer::row(VERSION, out, |row| {
        row.u64(KIND, kind(&event.what));
        row.u64(AT, event.at.0);
        words::put_by(row, BY, &event.by);
        words::put_audience(row, AUDIENCE, event.audience);
        if let Some(id) = &event.id {
            row.str(ID, &id.0);
        }
        if event.masked > 0 {
            row.u64(MASKED, event.masked.into());
        }
        put_what(row, &event.what);
    });
}

/// Reads the event that is stored at `seq`. One of a later release is passed over, not refused.
///
/// # Errors
/// Damaged bytes, or a known kind with a value of a later release: what it means cannot be guessed.
pub fn decode_event(seq: Seq, bytes: &[u8]) -> Result<Event, DecodeError> {
    let row = Fields::read(VERSION, bytes)?;
    Ok(Event {
        seq,
        at: Time(row.u64(AT)?),
        by: words::get_by(&row, BY)?,
        audience: words::get_audience(&row, AUDIENCE)?,
        id: row.opt_str(ID)?.map(MessageId),
        masked: if row.opt_u64(MASKED)?.is_some() { row.u32(MASKED)? } else { 0 },
        what: get_what(&row)?.unwrap_or_else(|| EventKind::Unknown(UnknownEvent(bytes.to_vec()))),
    })
}

const fn kind(what: &EventKind) -> u64 {
    match what {
        EventKind::Created(_) => 1,
        EventKind::Joined(_) => 2,
        EventKind::Left { .. } => 3,
        EventKind::Away(_) => 4,
        EventKind::Back(_) => 5,
        EventKind::Message { .. } => 6,
        EventKind::Notice(_) => 7,
        EventKind::Data { .. } => 8,
        EventKind::Step { .. } => 9,
        EventKind::Queued { .. } => 10,
        EventKind::Offered { .. } => 11,
        EventKind::OfferEnded { .. } => 12,
        EventKind::Assigned { .. } => 13,
        EventKind::Concluded { .. } => 14,
        EventKind::Transferred(_) => 15,
        EventKind::Disposition { .. } => 16,
        EventKind::Note { .. } => 17,
        EventKind::IdleAlert { .. } => 18,
        EventKind::Closed { .. } => 19,
        EventKind::Stopped { .. } => 20,
        EventKind::Settled { .. } => 21,
        EventKind::FileGone { .. } => 22,
        // It is written as it was read. No release has this kind, so that one may pretend to be later.
        EventKind::Unknown(_) => 0,
    }
}

fn put_what(row: &mut Writer<'_>, what: &EventKind) {
    match what {
        EventKind::Created(birth) => row.nested(BIRTH, |row| words::put_birth(row, birth)),
        EventKind::Joined(party) => row.nested(PARTY_ROW, |row| words::put_party(row, party)),
        EventKind::Left { party, reason, then } => {
            row.u64(PARTY, party.0.into());
            row.u64(WHY, words::left_code(*reason));
            row.u64(THEN, words::then_code(*then));
        }
        EventKind::Away(party) | EventKind::Back(party) => row.u64(PARTY, party.0.into()),
        EventKind::Message { text, rich } => {
            row.str(TEXT, text);
            put_rich(row, RICH, rich.as_deref());
        }
        EventKind::Note { text } => row.str(TEXT, text),
        EventKind::Notice(notice) => put_notice(row, notice),
        EventKind::Data { set, removed } => {
            row.texts(SET, set);
            row.list(REMOVED, removed.iter().map(String::as_str));
        }
        EventKind::Step { step, state } => {
            row.str(STEP, step);
            match state {
                StepState::Begun => {}
                StepState::Done(result) => row.str(RESULT, result),
                StepState::Entered(entered) => put_entered(row, entered),
            }
        }
        EventKind::Disposition { code } => row.str(CODE, code),
        EventKind::IdleAlert { closes_at } => row.u64(DEADLINE, closes_at.0),
        EventKind::FileGone { file, why } => {
            row.u64(OF, file.0);
            row.u64(WHY, words::gone_code(*why));
        }
        EventKind::Unknown(_) => {}
        EventKind::Closed { why } => row.u64(WHY, words::close_code(*why)),
        EventKind::Stopped { why } => row.u64(WHY, words::stop_code(*why)),
        EventKind::Queued { .. }
        | EventKind::Offered { .. }
        | EventKind::OfferEnded { .. }
        | EventKind::Assigned { .. }
        | EventKind::Concluded { .. }
        | EventKind::Transferred(_)
        | EventKind::Settled { .. } => put_line(row, what),
    }
}

fn put_entered(row: &mut Writer<'_>, entered: &Entered) {
    row.str(FLOW, &entered.flow);
    let idle = [(IDLE_ALERT, entered.idle_alert_after), (IDLE_CLOSE, entered.idle_close_after)];
    idle.into_iter()
        .filter_map(|(key, millis)| Some((key, millis?)))
        .for_each(|(key, millis)| row.u64(key, millis));
    if let Some(agent) = &entered.prefer {
        row.str(PREFER, &agent.0);
    }
    row.texts(REQUEST, &entered.request);
    if let Some(bot) = &entered.bot {
        row.str(BOT, bot);
    }
}

fn get_entered(row: &Fields<'_>, flow: String) -> Result<Entered, DecodeError> {
    Ok(Entered {
        flow,
        idle_alert_after: row.opt_u64(IDLE_ALERT)?,
        idle_close_after: row.opt_u64(IDLE_CLOSE)?,
        prefer: row.opt_str(PREFER)?.map(AgentId),
        request: row.texts(REQUEST)?,
        bot: row.opt_str(BOT)?,
    })
}

/// The kinds of the routable side.
fn put_line(row: &mut Writer<'_>, what: &EventKind) {
    match what {
        EventKind::Queued { queue, priority, since } => {
            row.str(QUEUE, queue);
            row.i64(PRIORITY, (*priority).into());
            row.u64(SINCE, since.0);
        }
        EventKind::Offered { reservation, agent, queue, deadline } => {
            row.u128(RESERVATION, reservation.0);
            row.str(AGENT, &agent.0);
            row.str(QUEUE, queue);
            row.u64(DEADLINE, deadline.0);
        }
        EventKind::OfferEnded { reservation, why } => {
            row.u128(RESERVATION, reservation.0);
            row.u64(WHY, words::offer_code(*why));
        }
        EventKind::Assigned { reservation, agent } => {
            row.u128(RESERVATION, reservation.0);
            row.str(AGENT, &agent.0);
        }
        EventKind::Concluded { reservation, agent, why } => {
            row.u128(RESERVATION, reservation.0);
            row.str(AGENT, &agent.0);
            row.u64(WHY, words::conclude_code(*why));
        }
        EventKind::Transferred(Target::Agent(agent)) => row.str(AGENT, &agent.0),
        EventKind::Transferred(Target::Queue(queue)) => row.str(QUEUE, queue),
        EventKind::Settled { reservation, errand } => {
            row.u128(RESERVATION, reservation.0);
            row.u64(ERRAND, words::errand_code(*errand));
        }
        _ => {}
    }
}

fn put_notice(row: &mut Writer<'_>, notice: &Notice) {
    match notice {
        Notice::Url(url) => {
            row.u64(NOTICE, 1);
            row.str(DATA, url);
        }
        Notice::Custom { name, data } => {
            row.u64(NOTICE, 2);
            row.str(NAME, name);
            row.str(DATA, data);
        }
        Notice::File { file, name, bytes, mime } => {
            row.u64(NOTICE, 3);
            row.str(FILE, file);
            row.str(NAME, name);
            row.u64(BYTES, *bytes);
            row.str(MIME, mime);
        }
        Notice::Nick(nick) => {
            row.u64(NOTICE, 4);
            row.str(NAME, nick);
        }
        Notice::Read(seq) => {
            row.u64(NOTICE, 5);
            row.u64(READ, seq.0);
        }
    }
}

/// What happened; `None` when only a later release knows.
fn get_what(row: &Fields<'_>) -> Result<Option<EventKind>, DecodeError> {
    let party = || row.u32(PARTY).map(PartyId);
    Ok(Some(match row.u64(KIND)? {
        1 => EventKind::Created(words::get_birth(&row.nested(BIRTH)?)?),
        2 => EventKind::Joined(words::get_party(&row.nested(PARTY_ROW)?)?),
        3 => {
            let (reason, then) = (row.code(WHY, words::left_of)?, row.code(THEN, words::then_of)?);
            EventKind::Left { party: party()?, reason, then }
        }
        4 => EventKind::Away(party()?),
        5 => EventKind::Back(party()?),
        6 => EventKind::Message { text: row.str(TEXT)?, rich: get_rich(row, RICH)? },
        7 => return Ok(get_notice(row)?.map(EventKind::Notice)),
        8 => EventKind::Data { set: row.texts(SET)?, removed: row.list(REMOVED)? },
        9 => {
            let state = match (row.opt_str(RESULT)?, row.opt_str(FLOW)?) {
                (Some(result), _) => StepState::Done(result),
                (None, Some(flow)) => StepState::Entered(Box::new(get_entered(row, flow)?)),
                (None, None) => StepState::Begun,
            };
            EventKind::Step { step: row.str(STEP)?, state }
        }
        16 => EventKind::Disposition { code: row.str(CODE)? },
        17 => EventKind::Note { text: row.str(TEXT)? },
        18 => EventKind::IdleAlert { closes_at: Time(row.u64(DEADLINE)?) },
        19 => EventKind::Closed { why: row.code(WHY, words::close_of)? },
        20 => EventKind::Stopped { why: row.code(WHY, words::stop_of)? },
        22 => EventKind::FileGone { file: Seq(row.u64(OF)?), why: row.code(WHY, words::gone_of)? },
        line => return get_line(row, line),
    }))
}

fn get_line(row: &Fields<'_>, kind: u64) -> Result<Option<EventKind>, DecodeError> {
    let reservation = || row.u128(RESERVATION).map(ReservationId);
    let agent = || row.str(AGENT).map(AgentId);
    Ok(Some(match kind {
        10 => {
            let (priority, since) = (row.i32(PRIORITY)?, Time(row.u64(SINCE)?));
            EventKind::Queued { queue: row.str(QUEUE)?, priority, since }
        }
        11 => {
            let (queue, deadline) = (row.str(QUEUE)?, Time(row.u64(DEADLINE)?));
            EventKind::Offered { reservation: reservation()?, agent: agent()?, queue, deadline }
        }
        12 => EventKind::OfferEnded { reservation: reservation()?, why: row.code(WHY, words::offer_of)? },
        13 => EventKind::Assigned { reservation: reservation()?, agent: agent()? },
        14 => {
            let why = row.code(WHY, words::conclude_of)?;
            EventKind::Concluded { reservation: reservation()?, agent: agent()?, why }
        }
        15 => match row.opt_str(AGENT)? {
            Some(agent) => EventKind::Transferred(Target::Agent(AgentId(agent))),
            None => EventKind::Transferred(Target::Queue(row.str(QUEUE)?)),
        },
        21 => EventKind::Settled { reservation: reservation()?, errand: row.code(ERRAND, words::errand_of)? },
        _ => return Ok(None),
    }))
}

fn get_notice(row: &Fields<'_>) -> Result<Option<Notice>, DecodeError> {
    Ok(Some(match row.u64(NOTICE)? {
        1 => Notice::Url(row.str(DATA)?),
        2 => Notice::Custom { name: row.str(NAME)?, data: row.str(DATA)? },
        3 => {
            let (file, name) = (row.str(FILE)?, row.str(NAME)?);
            Notice::File { file, name, bytes: row.u64(BYTES)?, mime: row.str(MIME)? }
        }
        4 => Notice::Nick(row.str(NAME)?),
        5 => Notice::Read(Seq(row.u64(READ)?)),
        _ => return Ok(None),
    }))
}
