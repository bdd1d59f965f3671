//! The live board: queues, agents and open conversations, filtered by the caller's units and roles.

use std::collections::BTreeMap;
use std::time::Duration;

use axum::response::Response;

use super::statistics::today::DayFigures;
use crate::ApiState;
use crate::center::{Agent, Center};
use crate::json::enums::SessionState;
use crate::json::responses::Shown;
use crate::json::responses::board::{AgentRow, AgentRowState, Board, More, OpenRow, QueueRow, WaitingRow};
use crate::json::time::Moment;
use crate::policy::{Caller, Permission, Rights};
use crate::resource::{Routes, handlers};
use crate::session::event::Actor;
use crate::shard::api::overview::{AgentOverview, Overview, Seen, SessionOverview};
use crate::shard::api::queues::QueueStatus;
use crate::shard::api::{Principal, StaffRouter};
use crate::types::AgentId;

/// Maximum number of agents on a board. Those who are signed in come first.
const AGENTS_MAX: usize = 1_000;
/// An older overview is refreshed before it is returned.
const MAX_AGE_MS: u64 = 1_500;
/// How long a request waits for that refresh.
const REFRESH_TIMEOUT: Duration = Duration::from_secs(3);

pub(super) fn routes() -> Routes {
    handlers![show]
}

/// Get queues, agents and active conversations
///
/// Supervisors see everything in their units. Agents see the figures of their queues, themselves and their
/// own conversations. To receive changes on the staff socket, send `{"op":"follow","what":"board"}`.
#[utoipa::path(get, path = "/v1/board", tag = "board", responses((status = 200, body = Board)))]
async fn show(caller: Caller) -> Response {
    caller.board().await
}

/// The overview of all nodes, which is refreshed first if it is old.
pub(crate) async fn recent_overview(shared: &ApiState, router: &dyn StaffRouter) -> Seen {
    let mut seen = router.overview();
    let is_stale = shared.runtime.now().since(seen.borrow_and_update().at) > MAX_AGE_MS;
    if is_stale {
        tokio::select! {
            _ = seen.changed() => {}
            () = shared.runtime.sleep(REFRESH_TIMEOUT) => {}
        }
    }
    seen.borrow().clone()
}

/// The board that `who` may see. `queues` has the matchmaker's figures, which are used while a node does not
/// report.
#[must_use]
pub fn board<'a>(
    center: &'a Center,
    who: &'a Principal,
    seen: &'a Seen,
    queues: &BTreeMap<String, QueueStatus>,
    today: Option<&'a DayFigures>,
) -> Board<'a> {
    let (all, view) = (&*seen.overview, View { center, who });
    let (waiting, open): (Vec<_>, Vec<_>) =
        all.sessions.iter().filter(|line| view.sees(line)).partition(|line| line.waits.is_some());
    let (agents, omitted) = view.agents(all);
    let total = |count: fn(&crate::shard::api::overview::Totals) -> u32| -> u32 {
        let units = all.units.iter().filter(|(unit, _)| view.supervises() && who.units.contains(unit));
        units.map(|(_, totals)| count(totals)).sum()
    };
    let omitted_rows =
        |total: u32, shown: usize| total.saturating_sub(u32::try_from(shown).unwrap_or(u32::MAX));
    Board {
        at: Moment(seen.at),
        queues: view.queues(all, queues),
        more: More {
            waiting: omitted_rows(total(|totals| totals.waiting), waiting.len()),
            agents: omitted,
            open: omitted_rows(total(|totals| totals.open), open.len()),
        },
        waiting: waiting.into_iter().map(waiting_row).collect(),
        agents,
        open: open.into_iter().map(open_row).collect(),
        partial: !all.silent.is_empty(),
        follow_ups: None,
        unattended: None,
        today: today.map(|figures| figures.json(center, who)),
    }
}

fn waiting_row(line: &SessionOverview) -> WaitingRow<'_> {
    WaitingRow {
        session: Shown(line.id),
        queue: line.queue.as_deref(),
        service: &line.service,
        channel: line.channel.as_deref(),
        nick: line.nick.as_deref(),
        since: Moment(line.waits.unwrap_or(line.since)),
        overdue: line.overdue.map(Into::into),
    }
}

fn open_row(line: &SessionOverview) -> OpenRow<'_> {
    OpenRow {
        session: Shown(line.id),
        service: &line.service,
        channel: line.channel.as_deref(),
        queue: line.queue.as_deref(),
        agent: line.agent.as_ref().map(|agent| agent.0.as_str()),
        nick: line.nick.as_deref(),
        since: Moment(line.since),
        state: if line.is_offline { SessionState::Offline } else { SessionState::Online },
        overdue: line.overdue.map(Into::into),
    }
}

/// Filters the overview for one caller.
struct View<'a> {
    center: &'a Center,
    who: &'a Principal,
}

impl<'a> View<'a> {
    fn supervises(&self) -> bool {
        Rights::at_least(self.who).unit_wide(Permission::SeeAgents)
    }

    fn is_self(&self, agent: &AgentId) -> bool {
        matches!(&self.who.by, Actor::Staff(own) if own == agent)
    }

    fn sees(&self, line: &SessionOverview) -> bool {
        let is_own = line.agent.as_ref().is_some_and(|agent| self.is_self(agent));
        Rights::at_least(self.who).covers(Permission::SeeAgents, &line.unit, is_own || self.may_pull(line))
    }

    /// Whether the conversation waits in a queue from which this agent may pull.
    fn may_pull(&self, line: &SessionOverview) -> bool {
        let (Actor::Staff(agent), Some(queue), Some(_)) = (&self.who.by, &line.queue, line.waits) else {
            return false;
        };
        self.center.allows_pull(agent, queue)
    }

    /// The queues that an agent serves; for other callers, all queues of their units.
    fn queues(&self, all: &'a Overview, queues: &BTreeMap<String, QueueStatus>) -> Vec<QueueRow<'a>> {
        let own = match &self.who.by {
            Actor::Staff(agent) if !self.supervises() => self.center.agents.get(agent),
            _ => None,
        };
        let is_visible = |name: &String, unit: &String| {
            own.map_or_else(|| self.who.units.contains(unit), |agent| agent.queues.contains(name))
        };
        let visible = self.center.queues.iter().filter(|(name, queue)| is_visible(name, &queue.unit));
        let row = |(name, _): (&'a String, _)| {
            let known = all.queues.get(name).copied().unwrap_or_default();
            let (mut staffed, mut ready) = (0_u32, 0);
            for line in all.agents.iter().filter(|line| line.is_here && line.queues.contains(name)) {
                staffed += 1;
                ready += u32::from(line.is_ready && line.load() < line.capacity);
            }
            // The overview is incomplete while a node does not report.
            let fallback = queues.get(name).copied().filter(|_| !all.silent.is_empty()).unwrap_or_default();
            QueueRow {
                queue: name,
                waiting: known.count.max(fallback.waiting),
                longest_since: known.since.map(Moment),
                staffed: staffed.max(fallback.staffed.into()),
                ready,
                wait_s: queues.get(name).and_then(|queue| queue.wait_s),
            }
        };
        visible.map(row).collect()
    }

    /// The visible agents, and how many of them were omitted.
    fn agents(&self, all: &'a Overview) -> (Vec<AgentRow<'a>>, u32) {
        // Every desk gets a board twice a second, so an agent's must not sort all of their colleagues.
        if !self.supervises() {
            let Actor::Staff(own) = &self.who.by else { return (Vec::new(), 0) };
            let line = all.agents.iter().rfind(|line| line.agent == *own);
            return (
                Vec::from_iter(self.center.agents.get_key_value(own).map(|it| agent_row(it, line, all))),
                0,
            );
        }
        let lines: BTreeMap<&AgentId, &AgentOverview> =
            all.agents.iter().map(|line| (&line.agent, line)).collect();
        let is_supervised = |agent: &Agent| agent.units.iter().any(|unit| self.who.units.contains(unit));
        let seen =
            self.center.agents.iter().filter(|(name, agent)| self.is_self(name) || is_supervised(agent));
        let mut rows: Vec<_> =
            seen.map(|(name, agent)| agent_row((name, agent), lines.get(name).copied(), all)).collect();
        rows.sort_by_key(|row| row.state == AgentRowState::SignedOut);
        let omitted = rows.len().saturating_sub(AGENTS_MAX);
        rows.truncate(AGENTS_MAX);
        (rows, u32::try_from(omitted).unwrap_or(u32::MAX))
    }
}

pub(super) fn agent_state(name: &AgentId, line: Option<&AgentOverview>, all: &Overview) -> AgentRowState {
    match line {
        Some(line) if line.is_here && line.is_ready => AgentRowState::Ready,
        Some(line) if line.is_here => AgentRowState::NotReady,
        None if all.is_silent_about(name) => AgentRowState::Unknown,
        Some(_) | None => AgentRowState::SignedOut,
    }
}

fn agent_row<'a>(
    (name, agent): (&'a AgentId, &'a Agent),
    line: Option<&'a AgentOverview>,
    all: &Overview,
) -> AgentRow<'a> {
    AgentRow {
        agent: &name.0,
        nick: &agent.nick,
        state: agent_state(name, line, all),
        reason: line.and_then(|line| line.reason.as_deref()),
        since: line.and_then(|line| line.since).map(Moment),
        capacity: line.map_or(agent.capacity, |line| line.capacity),
        busy: line.map_or(0, |line| line.busy),
        load: line.map_or(0, AgentOverview::load),
        skills: &agent.skills,
    }
}
