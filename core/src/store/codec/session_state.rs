//! A session's checkpoint as stored bytes: its whole state at one published `seq`. Read by every later release, like the
//! events; a field that an older release did not write is read as what it meant then.

use super::content::{get_question, put_question};
use super::fields::{DecodeError, Fields, Writer};
use super::session_words as words;
use crate::session::{
    BotAt, Ended, Entry, FlowAt, IdleTimes, Offer, OwnStep, Past, Phase, Present, QueueEntry, RoutingState,
    Session, SharedFile, Tally, Work,
};
use crate::types::{AgentId, PartyId, ReservationId, Seq, SessionId, Time};

const VERSION: u8 = 1;

/// Writes the state at the end of `out`.
pub fn encode_session(session: &Session, out: &mut Vec<u8>) {
    Writer::row(VERSION, out, |row| {
        row.u128(1, u128::from_be_bytes(session.id.0));
        row.u64(2, session.seq.0);
        row.u64(3, session.last_at.0);
        row.u64(4, phase_code(session.phase));
        if let Some(birth) = &session.birth {
            row.nested(5, |row| words::put_birth(row, birth));
        }
        row.u64(6, session.born_at.0);
        row.u64(7, session.next_party.into());
        row.rows(8, session.present.iter(), put_present);
        row.rows(9, session.past.iter(), put_past);
        row.flag(10, session.customer_seen);
        row.texts(11, &session.data);
        row.nested(12, |row| put_line(row, &session.line));
        if let Some(at) = &session.flow {
            row.nested(13, |row| put_flow(row, at));
        }
        row.u64(14, words::then_code(session.after_leave));
        row.u64(15, session.last_talk.0);
        put_time(row, 16, session.idle_closes);
        if let Some(closed) = session.closed {
            row.u64(17, closed.at.0);
            row.u64(18, words::close_code(closed.why));
        }
        if let Some((at, seq)) = session.stopped {
            row.u64(19, at.0);
            row.u64(20, seq.0);
        }
        row.list(21, session.tally.agents.iter().map(|agent| agent.0.as_str()));
        if let Some(code) = &session.tally.disposition {
            row.str(22, code);
        }
        row.u64(23, session.tally.messages);
        if let Some(question) = &session.question {
            row.nested(26, |row| put_question(row, question));
        }
        row.rows(28, session.files.iter(), put_file);
        put_millis(row, 30, session.idle.alert_after);
        put_millis(row, 31, session.idle.close_after);
        if let Some(own) = session.flow.as_ref().and_then(|at| at.own.as_ref()) {
            row.nested(32, |row| put_own(row, own));
        }
        row.flag(33, session.idle.alerted_twice);
    });
}

/// Reads a state.
///
/// # Errors
/// Bytes of a later release, or damaged ones.
pub fn decode_session(bytes: &[u8]) -> Result<Session, DecodeError> {
    let row = Fields::read(VERSION, bytes)?;
    Ok(Session {
        id: SessionId(row.u128(1)?.to_be_bytes()),
        seq: Seq(row.u64(2)?),
        last_at: Time(row.u64(3)?),
        phase: row.code(4, phase_of)?,
        birth: row.opt_nested(5)?.map(|row| words::get_birth(&row)).transpose()?.map(Box::new),
        born_at: Time(row.u64(6)?),
        next_party: row.u32(7)?,
        present: row.rows(8)?.iter().map(get_present).collect::<Result<_, _>>()?,
        past: row.rows(9)?.iter().map(get_past).collect::<Result<_, _>>()?,
        customer_seen: row.flag(10)?,
        data: row.texts(11)?,
        line: get_line(&row.nested(12)?)?,
        flow: match row.opt_nested(13)? {
            Some(at) => {
                let own = row.opt_nested(32)?.map(|own| get_own(&own)).transpose()?;
                Some(FlowAt { own: own.map(Box::new), ..get_flow(&at)? })
            }
            None => None,
        },
        after_leave: row.code(14, words::then_of)?,
        last_talk: Time(row.u64(15)?),
        idle_closes: row.opt_u64(16)?.map(Time),
        closed: match row.opt_u64(17)? {
            Some(at) => Some(Ended { at: Time(at), why: row.code(18, words::close_of)? }),
            None => None,
        },
        stopped: match row.opt_u64(19)? {
            Some(at) => Some((Time(at), Seq(row.u64(20)?))),
            None => None,
        },
        question: row.opt_nested(26)?.map(|row| get_question(&row)).transpose()?.map(Box::new),
        tally: Tally {
            agents: row.list(21)?.into_iter().map(AgentId).collect(),
            disposition: row.opt_str(22)?,
            messages: row.u64(23)?,
        },
        files: row.rows(28)?.iter().map(get_file).collect::<Result<_, _>>()?,
        idle: IdleTimes {
            alert_after: row.opt_u64(30)?,
            close_after: row.opt_u64(31)?,
            alerted_twice: row.flag(33)?,
        },
    })
}

const fn phase_code(phase: Phase) -> u64 {
    match phase {
        Phase::Unborn => 0,
        Phase::Online => 1,
        Phase::Offline => 2,
        Phase::Stopped => 3,
    }
}

const fn phase_of(code: u64) -> Option<Phase> {
    match code {
        0 => Some(Phase::Unborn),
        1 => Some(Phase::Online),
        2 => Some(Phase::Offline),
        3 => Some(Phase::Stopped),
        _ => None,
    }
}

fn put_time(row: &mut Writer<'_>, key: u64, time: Option<Time>) {
    if let Some(time) = time {
        row.u64(key, time.0);
    }
}

fn put_agent(row: &mut Writer<'_>, key: u64, agent: Option<&AgentId>) {
    if let Some(agent) = agent {
        row.str(key, &agent.0);
    }
}

fn put_present(row: &mut Writer<'_>, here: &Present) {
    row.nested(1, |row| words::put_party(row, &here.party));
    row.u64(2, here.since.0);
    put_time(row, 3, here.away);
    row.u64(4, here.read.0);
}

fn get_present(row: &Fields<'_>) -> Result<Present, DecodeError> {
    Ok(Present {
        party: words::get_party(&row.nested(1)?)?,
        since: Time(row.u64(2)?),
        away: row.opt_u64(3)?.map(Time),
        read: Seq(row.u64(4)?),
    })
}

fn put_past(row: &mut Writer<'_>, gone: &Past) {
    row.u64(1, gone.id.0.into());
    row.u64(2, words::role_code(gone.role));
    put_agent(row, 3, gone.agent.as_ref());
    words::put_audience(row, 4, gone.audience);
    if let Some(until) = gone.until {
        row.u64(6, until.0);
    }
}

fn get_past(row: &Fields<'_>) -> Result<Past, DecodeError> {
    Ok(Past {
        id: PartyId(row.u32(1)?),
        role: row.code(2, words::role_of)?,
        agent: row.opt_str(3)?.map(AgentId),
        audience: words::get_audience(row, 4)?,
        until: row.opt_u64(6)?.map(Seq),
    })
}

fn put_file(row: &mut Writer<'_>, file: &SharedFile) {
    row.u64(1, file.seq.0);
    words::put_by(row, 2, &file.by);
    words::put_audience(row, 5, file.audience);
    row.u64(7, file.bytes);
    row.flag(8, file.is_customers);
}

fn get_file(row: &Fields<'_>) -> Result<SharedFile, DecodeError> {
    Ok(SharedFile {
        seq: Seq(row.u64(1)?),
        by: words::get_by(row, 2)?,
        audience: words::get_audience(row, 5)?,
        bytes: row.u64(7)?,
        is_customers: row.flag(8)?,
    })
}

fn put_line(row: &mut Writer<'_>, line: &RoutingState) {
    if let Some(place) = &line.place {
        row.str(1, &place.queue);
        row.i64(2, place.priority.into());
        row.u64(3, place.since.0);
    }
    row.flag(4, line.waiting);
    row.u64(5, line.wait_from.0);
    row.u64(6, line.changed.0);
    put_agent(row, 7, line.prefer.as_ref());
    row.list(8, line.avoid.iter().map(|agent| agent.0.as_str()));
    if let Some(offer) = &line.offer {
        row.u128(9, offer.reservation.0);
        row.str(10, &offer.agent.0);
        row.u64(11, offer.deadline.0);
    }
    if let Some(work) = &line.work {
        row.u128(12, work.reservation.0);
        row.str(13, &work.agent.0);
    }
    row.rows(14, line.outbox.iter(), |row, entry| {
        row.u128(1, entry.reservation.0);
        row.str(2, &entry.agent.0);
        row.u64(3, words::errand_code(entry.errand));
        row.u64(4, entry.seq.0);
    });
    row.rows(15, line.ended.iter(), |row, reservation| row.u128(1, reservation.0));
    row.flag(16, line.sent);
}

fn get_line(row: &Fields<'_>) -> Result<RoutingState, DecodeError> {
    Ok(RoutingState {
        place: match row.opt_str(1)? {
            Some(queue) => Some(QueueEntry { queue, priority: row.i32(2)?, since: Time(row.u64(3)?) }),
            None => None,
        },
        waiting: row.flag(4)?,
        wait_from: Time(row.u64(5)?),
        changed: Seq(row.u64(6)?),
        prefer: row.opt_str(7)?.map(AgentId),
        avoid: row.list(8)?.into_iter().map(AgentId).collect(),
        offer: match row.opt_str(10)? {
            Some(agent) => Some(Offer {
                reservation: ReservationId(row.u128(9)?),
                agent: AgentId(agent),
                deadline: Time(row.u64(11)?),
            }),
            None => None,
        },
        work: match row.opt_str(13)? {
            Some(agent) => Some(Work { reservation: ReservationId(row.u128(12)?), agent: AgentId(agent) }),
            None => None,
        },
        outbox: row.rows(14)?.iter().map(get_entry).collect::<Result<_, _>>()?,
        ended: row
            .rows(15)?
            .iter()
            .map(|row| Ok(ReservationId(row.u128(1)?)))
            .collect::<Result<_, DecodeError>>()?,
        sent: row.flag(16)?,
    })
}

fn get_entry(row: &Fields<'_>) -> Result<Entry, DecodeError> {
    Ok(Entry {
        reservation: ReservationId(row.u128(1)?),
        agent: AgentId(row.str(2)?),
        errand: row.code(3, words::errand_of)?,
        seq: Seq(row.u64(4)?),
    })
}

fn put_millis(row: &mut Writer<'_>, key: u64, millis: Option<u64>) {
    if let Some(millis) = millis {
        row.u64(key, millis);
    }
}

fn put_own(row: &mut Writer<'_>, own: &OwnStep) {
    row.str(1, &own.flow);
    row.u64(2, own.seq.0);
    row.u64(3, own.since.0);
    if !own.result.is_empty() {
        row.str(4, &own.result);
    }
    row.str(5, &own.nick);
    row.texts(6, &own.request);
    if let Some(bot) = &own.bot {
        row.str(7, &bot.name);
        row.u64(8, bot.party.0.into());
        row.rows(9, bot.turns.iter(), |row, turn| row.u64(1, turn.0));
        row.u64(10, bot.since.0);
    }
    if own.repeats > 0 {
        row.u64(11, own.repeats.into());
    }
}

fn get_own(row: &Fields<'_>) -> Result<OwnStep, DecodeError> {
    let (seq, since) = (Seq(row.u64(2)?), Time(row.u64(3)?));
    let (result, nick) = (row.opt_str(4)?.unwrap_or_default(), row.str(5)?);
    let bot = match row.opt_str(7)? {
        Some(name) => {
            let turns = row.rows(9)?.iter().map(|row| row.u64(1).map(Seq)).collect::<Result<_, _>>()?;
            Some(BotAt { name, party: PartyId(row.u32(8)?), turns, since: Time(row.u64(10)?) })
        }
        None => None,
    };
    let request = row.texts(6)?;
    let repeats = row.opt_u64(11)?.map_or(Ok(0), |_| row.u32(11))?;
    Ok(OwnStep { flow: row.str(1)?, seq, since, result, nick, request, bot, repeats })
}

fn put_flow(row: &mut Writer<'_>, at: &FlowAt) {
    row.str(1, &at.step);
    row.flag(2, at.begun);
    row.flag(3, at.said);
    put_time(row, 4, Some(at.said_at).filter(|at| *at > Time(0)));
}

fn get_flow(row: &Fields<'_>) -> Result<FlowAt, DecodeError> {
    let said_at = Time(row.opt_u64(4)?.unwrap_or_default());
    Ok(FlowAt { step: row.str(1)?, begun: row.flag(2)?, said: row.flag(3)?, said_at, own: None })
}
