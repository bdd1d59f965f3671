//! What a node knows of conversations and agents, as rows.

use super::super::parts::who::{get_agent, get_session, put_session, put_text, put_texts};
use crate::shard::api::overview::{AgentLine, Overview, SessionLine, Totals, Waiting};
use crate::store::codec::fields::{DecodeError, Fields, Writer};
use crate::types::{AgentId, Time};

const SESSIONS: u64 = 1;
const AGENTS: u64 = 2;
const QUEUES: u64 = 3;
const UNITS: u64 = 4;

/// Writes it; the shards that are missing are known to whoever asks.
pub fn put_overview(row: &mut Writer<'_>, overview: &Overview) {
    row.rows(SESSIONS, overview.sessions.iter(), put_session_line);
    row.rows(AGENTS, overview.agents.iter(), put_agent_line);
    row.rows(QUEUES, overview.queues.iter(), |row, (queue, waiting)| {
        row.str(1, queue);
        row.u64(2, waiting.count.into());
        put_time(row, 3, waiting.since);
    });
    row.rows(UNITS, overview.units.iter(), |row, (unit, totals)| {
        row.str(1, unit);
        row.u64(2, totals.waiting.into());
        row.u64(3, totals.open.into());
    });
}

/// Reads what [`put_overview`] wrote.
///
/// # Errors
/// A damaged row.
pub fn get_overview(row: &Fields<'_>) -> Result<Overview, DecodeError> {
    let queue =
        |row: &Fields<'_>| Ok((row.str(1)?, Waiting { count: row.u32(2)?, since: get_time(row, 3)? }));
    let unit = |row: &Fields<'_>| Ok((row.str(1)?, Totals { waiting: row.u32(2)?, open: row.u32(3)? }));
    Ok(Overview {
        sessions: row.rows(SESSIONS)?.iter().map(get_session_line).collect::<Result<_, _>>()?,
        agents: row.rows(AGENTS)?.iter().map(get_agent_line).collect::<Result<_, _>>()?,
        queues: row.rows(QUEUES)?.iter().map(queue).collect::<Result<_, DecodeError>>()?,
        units: row.rows(UNITS)?.iter().map(unit).collect::<Result<_, DecodeError>>()?,
        silent: Vec::new(),
        shards: 0,
    })
}

fn put_time(row: &mut Writer<'_>, key: u64, time: Option<Time>) {
    if let Some(time) = time {
        row.u64(key, time.0);
    }
}

fn get_time(row: &Fields<'_>, key: u64) -> Result<Option<Time>, DecodeError> {
    Ok(row.opt_u64(key)?.map(Time))
}

fn put_session_line(row: &mut Writer<'_>, line: &SessionLine) {
    put_session(row, 1, line.id);
    row.str(2, &line.unit);
    row.str(3, &line.service);
    put_text(row, 4, line.queue.as_deref());
    put_text(row, 5, line.agent.as_ref().map(|agent| agent.0.as_str()));
    put_text(row, 6, line.nick.as_deref());
    row.u64(7, line.since.0);
    put_time(row, 8, line.waits);
    row.flag(9, line.is_offline);
}

fn get_session_line(row: &Fields<'_>) -> Result<SessionLine, DecodeError> {
    Ok(SessionLine {
        id: get_session(row, 1)?,
        unit: row.str(2)?,
        service: row.str(3)?,
        queue: row.opt_str(4)?,
        agent: row.opt_str(5)?.map(AgentId),
        nick: row.opt_str(6)?,
        since: Time(row.u64(7)?),
        waits: get_time(row, 8)?,
        is_offline: row.flag(9)?,
    })
}

fn put_agent_line(row: &mut Writer<'_>, line: &AgentLine) {
    row.str(1, &line.agent.0);
    row.flag(2, line.is_here);
    row.flag(3, line.is_ready);
    put_text(row, 4, line.reason.as_deref());
    put_time(row, 5, line.since);
    row.u64(6, line.capacity.into());
    row.u64(7, line.busy.into());
    put_texts(row, 8, &line.queues);
}

fn get_agent_line(row: &Fields<'_>) -> Result<AgentLine, DecodeError> {
    Ok(AgentLine {
        agent: get_agent(row, 1)?,
        is_here: row.flag(2)?,
        is_ready: row.flag(3)?,
        reason: row.opt_str(4)?,
        since: get_time(row, 5)?,
        capacity: row.u32(6)?,
        busy: row.u32(7)?,
        queues: row.list(8)?,
    })
}
