//! The live board: who waits, who works, what is open, as far as the caller's units and roles reach. Never counts by itself.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};

use crate::center::{Agent, Center, StaffRole};
use crate::edge::ApiState;
use crate::edge::auth::Staff;
use crate::json::errors::Problem;
use crate::json::responses::Shown;
use crate::json::responses::board::{AgentRow, Board, More, OpenRow, QueueRow, WaitingRow};
use crate::json::time::Moment;
use crate::session::event::Actor;
use crate::shard::api::overview::{AgentLine, Overview, Seen, SessionLine};
use crate::shard::api::queues::QueueNow;
use crate::shard::api::{Principal, StaffRouter};
use crate::types::AgentId;

/// Agents on one board: those who are signed in first.
const AGENTS: usize = 1_000;
/// What was found before that is looked for again, milliseconds.
const FRESH: u64 = 1_500;
/// How long a look may take.
const LOOK: Duration = Duration::from_secs(3);

/// Get queues, agents and active conversations
///
/// Supervisors see everything in their units. Agents see the figures of their queues, themselves and their
/// own conversations. To receive changes on the staff socket, send `{"op":"follow","what":"board"}`.
#[utoipa::path(get, path = "/v1/board", tag = "agents", security(("bearer" = [])),
    responses((status = 200, body = Board)))]
pub async fn show(
    State(shared): State<Arc<ApiState>>,
    Extension(router): Extension<Arc<dyn StaffRouter>>,
    caller: Staff,
) -> Result<Response, Problem> {
    let mut seen = router.overview();
    let is_old = shared.runtime.now().since(seen.borrow_and_update().at) > FRESH;
    if is_old {
        tokio::select! {
            _ = seen.changed() => {}
            () = shared.runtime.sleep(LOOK) => {}
        }
    }
    let (seen, center) = (seen.borrow().clone(), router.center());
    Ok(Json(board(&center, &caller.who, &seen, &router.queues())).into_response())
}

/// The board as one caller may see it. `lines` is what the matchmaker knows of the queues, for what others do not tell.
#[must_use]
pub fn board<'a>(
    center: &'a Center,
    who: &'a Principal,
    seen: &'a Seen,
    lines: &BTreeMap<String, QueueNow>,
) -> Board<'a> {
    let (all, view) = (&*seen.overview, View { center, who });
    let (waiting, open): (Vec<_>, Vec<_>) =
        all.sessions.iter().filter(|line| view.sees(line)).partition(|line| line.waits.is_some());
    let (agents, left) = view.agents(all);
    let total = |count: fn(&crate::shard::api::overview::Totals) -> u32| -> u32 {
        let units = all.units.iter().filter(|(unit, _)| view.supervises() && who.units.contains(unit));
        units.map(|(_, totals)| count(totals)).sum()
    };
    let left_out = |total: u32, shown: usize| total.saturating_sub(u32::try_from(shown).unwrap_or(u32::MAX));
    Board {
        at: Moment(seen.at),
        queues: view.queues(all, lines),
        more: More {
            waiting: left_out(total(|totals| totals.waiting), waiting.len()),
            agents: left,
            open: left_out(total(|totals| totals.open), open.len()),
        },
        waiting: waiting.into_iter().map(waiting_row).collect(),
        agents,
        open: open.into_iter().map(open_row).collect(),
        partial: !all.silent.is_empty(),
    }
}

fn waiting_row(line: &SessionLine) -> WaitingRow<'_> {
    WaitingRow {
        session: Shown(line.id),
        queue: line.queue.as_deref(),
        service: &line.service,
        nick: line.nick.as_deref(),
        since: Moment(line.waits.unwrap_or(line.since)),
    }
}

fn open_row(line: &SessionLine) -> OpenRow<'_> {
    OpenRow {
        session: Shown(line.id),
        service: &line.service,
        queue: line.queue.as_deref(),
        agent: line.agent.as_ref().map(|agent| agent.0.as_str()),
        nick: line.nick.as_deref(),
        since: Moment(line.since),
        state: if line.is_offline { "offline" } else { "online" },
    }
}

/// What one caller may see.
struct View<'a> {
    center: &'a Center,
    who: &'a Principal,
}

impl<'a> View<'a> {
    fn supervises(&self) -> bool {
        self.who.roles.contains(&StaffRole::Supervisor)
    }

    fn is_self(&self, agent: &AgentId) -> bool {
        matches!(&self.who.by, Actor::Staff(own) if own == agent)
    }

    fn sees(&self, line: &SessionLine) -> bool {
        let is_own = line.agent.as_ref().is_some_and(|agent| self.is_self(agent));
        self.who.units.contains(&line.unit) && (self.supervises() || is_own)
    }

    /// Queues of the units that one supervises, or those that one serves.
    fn queues(&self, all: &'a Overview, lines: &BTreeMap<String, QueueNow>) -> Vec<QueueRow<'a>> {
        let own = match &self.who.by {
            Actor::Staff(agent) if !self.supervises() => self.center.agents.get(agent),
            _ => None,
        };
        let mine = |name: &String, unit: &String| {
            own.map_or_else(|| self.who.units.contains(unit), |agent| agent.queues.contains(name))
        };
        let queues = self.center.queues.iter().filter(|(name, queue)| mine(name, &queue.unit));
        let row = |(name, _): (&'a String, _)| {
            let known = all.queues.get(name).copied().unwrap_or_default();
            let staff = || all.agents.iter().filter(|line| line.is_here && line.queues.contains(name));
            let ready = staff().filter(|line| line.is_ready && line.busy < line.capacity).count();
            // Where a node does not tell, the matchmaker knows more.
            let line = lines.get(name).copied().filter(|_| !all.silent.is_empty()).unwrap_or_default();
            QueueRow {
                queue: name,
                waiting: known.count.max(line.waiting),
                longest_since: known.since.map(Moment),
                staffed: u32::try_from(staff().count()).unwrap_or(u32::MAX).max(line.staffed.into()),
                ready: u32::try_from(ready).unwrap_or(u32::MAX),
            }
        };
        queues.map(row).collect()
    }

    /// Those whom the caller may see, and how many were left out.
    fn agents(&self, all: &'a Overview) -> (Vec<AgentRow<'a>>, u32) {
        let lines: BTreeMap<&AgentId, &AgentLine> =
            all.agents.iter().map(|line| (&line.agent, line)).collect();
        let theirs =
            |agent: &Agent| self.supervises() && agent.units.iter().any(|unit| self.who.units.contains(unit));
        let seen = self.center.agents.iter().filter(|(name, agent)| self.is_self(name) || theirs(agent));
        let mut rows: Vec<_> =
            seen.map(|(name, agent)| agent_row((name, agent), lines.get(name).copied(), all)).collect();
        rows.sort_by_key(|row| row.state == "signed_out");
        let left = rows.len().saturating_sub(AGENTS);
        rows.truncate(AGENTS);
        (rows, u32::try_from(left).unwrap_or(u32::MAX))
    }
}

fn agent_row<'a>(
    (name, agent): (&'a AgentId, &'a Agent),
    line: Option<&'a AgentLine>,
    all: &Overview,
) -> AgentRow<'a> {
    let state = match line {
        Some(line) if line.is_here && line.is_ready => "ready",
        Some(line) if line.is_here => "not_ready",
        None if all.is_silent_about(name) => "unknown",
        Some(_) | None => "signed_out",
    };
    AgentRow {
        agent: &name.0,
        nick: &agent.nick,
        state,
        reason: line.and_then(|line| line.reason.as_deref()),
        since: line.and_then(|line| line.since).map(Moment),
        capacity: line.map_or(agent.capacity, |line| line.capacity),
        busy: line.map_or(0, |line| line.busy),
    }
}
