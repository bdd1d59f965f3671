//! The live board: queues, agents and open conversations, filtered by the caller's units and roles.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use holdfast_api_types::enums::SessionState;
use holdfast_api_types::frames::BoardPart;
use holdfast_api_types::responses::AsDisplay;
use holdfast_api_types::responses::board::{
    AgentRow, AgentRowState, Board, More, OpenRow, QueueRow, WaitingRow,
};
use holdfast_api_types::time::Moment;
use holdfast_base::types::AgentId;
use holdfast_config::center::{Agent, Center};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::overview::{AgentOverview, Overview, OverviewSnapshot, SessionOverview, UnitTotals};
use holdfast_shard_api::queues::QueueStatus;
use holdfast_shard_api::{Principal, StaffRouter};

use super::today::DayFigures;
use crate::policy::{ApiState, Permission, Rights};

/// Maximum number of agents on a board. Those who are signed in come first.
const AGENTS_MAX: usize = 1_000;
/// An overview older than this is refreshed before it is returned.
const OVERVIEW_AGE_MAX_MS: u64 = 1_500;
/// How long a request waits for that refresh.
const REFRESH_TIMEOUT: Duration = Duration::from_secs(3);

/// The overview of all nodes, which is refreshed first if it is old.
pub(crate) async fn recent_overview(state: &ApiState, router: &dyn StaffRouter) -> OverviewSnapshot {
    let mut snapshot = router.watch_overview();
    let is_stale = state.runtime.now().since(snapshot.borrow_and_update().collected_at) > OVERVIEW_AGE_MAX_MS;
    if is_stale {
        tokio::select! {
            _ = snapshot.changed() => {}
            () = state.runtime.sleep(REFRESH_TIMEOUT) => {}
        }
    }
    snapshot.borrow().clone()
}

/// Data that is derived once from an overview, so that building each board needs only lookups.
#[derive(Default)]
pub(crate) struct OverviewIndex {
    overview: Arc<Overview>,
    /// By queue: the signed-in agents, and those who can take an offer.
    staffing: HashMap<String, (u32, u32)>,
    /// Positions in the overview's sessions, by agent.
    sessions_by_agent: HashMap<AgentId, Vec<usize>>,
    /// The positions of the waiting sessions, by queue.
    waiting_by_queue: HashMap<String, Vec<usize>>,
}

fn can_accept(line: &AgentOverview) -> bool {
    line.is_signed_in && line.is_ready && line.load() < line.capacity
}

impl OverviewIndex {
    pub(crate) fn new(overview: &Arc<Overview>) -> Self {
        let mut index = Self { overview: Arc::clone(overview), ..Self::default() };
        for line in overview.agents.iter().filter(|line| line.is_signed_in) {
            for queue in BTreeSet::from_iter(&line.queues) {
                let (staffed, ready) = index.staffing.entry(queue.clone()).or_default();
                *staffed += 1;
                *ready += u32::from(can_accept(line));
            }
        }
        for (at, line) in overview.sessions.iter().enumerate() {
            if let Some(agent) = &line.agent {
                index.sessions_by_agent.entry(agent.clone()).or_default().push(at);
            }
            if let (Some(queue), Some(_)) = (&line.queue, line.waiting_since) {
                index.waiting_by_queue.entry(queue.clone()).or_default().push(at);
            }
        }
        index
    }

    /// An agent's state and the capacity in use.
    pub(crate) fn agent_status(&self, agent: &AgentId) -> (AgentRowState, u32) {
        let line = self.overview.agent(agent);
        (agent_state(agent, line, &self.overview), line.map_or(0, AgentOverview::load))
    }

    /// How many agents of a queue can take an offer, apart from `caller`.
    pub(crate) fn available_agents(&self, queue: &str, caller: Option<&AgentId>) -> u32 {
        let own = caller.and_then(|agent| self.overview.agent(agent));
        let counts = own.is_some_and(|line| can_accept(line) && line.queues.iter().any(|own| own == queue));
        self.staffing.get(queue).map_or(0, |(_, ready)| ready - u32::from(counts))
    }
}

fn waiting_row(line: &SessionOverview, has_nick: bool) -> WaitingRow<'_> {
    WaitingRow {
        session: AsDisplay(line.id),
        queue: line.queue.as_deref(),
        service: &line.service,
        channel: line.channel.as_deref(),
        nick: line.nick.as_deref().filter(|_| has_nick),
        since: Moment(line.waiting_since.unwrap_or(line.created_at)),
        priority: Some(line.priority).filter(|priority| *priority != 0),
        priority_tag: line.priority_tag.as_deref().filter(|_| has_nick),
        overdue: line.missed_deadline.map(Into::into),
    }
}

fn open_row(line: &SessionOverview, has_nick: bool) -> OpenRow<'_> {
    OpenRow {
        session: AsDisplay(line.id),
        service: &line.service,
        channel: line.channel.as_deref(),
        queue: line.queue.as_deref(),
        agent: line.agent.as_ref().map(|agent| agent.0.as_str()),
        nick: line.nick.as_deref().filter(|_| has_nick),
        since: Moment(line.created_at),
        state: if line.is_wrapping_up { SessionState::Offline } else { SessionState::Online },
        overdue: line.missed_deadline.map(Into::into),
    }
}

pub(crate) struct CallerView<'a> {
    pub center: &'a Center,
    pub principal: &'a Principal,
    /// `None` selects all.
    pub parts: Option<&'a BTreeSet<BoardPart>>,
}

impl<'a> CallerView<'a> {
    /// The board that the caller may see. `index` must have been built from `seen.overview`. `queues` has the
    /// matchmaker's figures, which are used while a node does not report.
    pub(crate) fn board(
        &self,
        snapshot: &'a OverviewSnapshot,
        index: &OverviewIndex,
        queues: &BTreeMap<String, QueueStatus>,
        today: Option<&'a DayFigures>,
    ) -> Board<'a> {
        let overview = &*snapshot.overview;
        let (waiting, more_waiting) =
            self.sessions(overview, index, BoardPart::Waiting, |totals| totals.waiting);
        let (open, more_open) = self.sessions(overview, index, BoardPart::Open, |totals| totals.open);
        let (agents, omitted) =
            if self.shows(BoardPart::Agents) { self.agents(overview) } else { (Vec::new(), 0) };
        // On a channel, a nickname may be the customer's address.
        let has_nicks = !self.account().is_some_and(|(_, own)| own.is_bot);
        Board {
            at: Moment(snapshot.collected_at),
            queues: if self.shows(BoardPart::Queues) { self.queues(index, queues) } else { Vec::new() },
            more: More { waiting: more_waiting, agents: omitted, open: more_open },
            waiting: waiting.into_iter().map(|line| waiting_row(line, has_nicks)).collect(),
            agents,
            open: open.into_iter().map(|line| open_row(line, has_nicks)).collect(),
            partial: !overview.silent_shards.is_empty(),
            follow_ups: None,
            unattended: None,
            today: today
                .filter(|_| self.shows(BoardPart::Today))
                .map(|it| it.to_json(self.center, self.principal)),
        }
    }

    pub(crate) fn shows(&self, part: BoardPart) -> bool {
        self.parts.is_none_or(|parts| parts.contains(&part))
    }

    /// Whether everyone with the same roles and units sees the same board.
    pub(crate) fn is_shared(&self) -> bool {
        self.supervises() && self.account().is_some_and(|(_, own)| self.is_colleague(own))
    }

    pub(crate) fn account(&self) -> Option<(&'a AgentId, &'a Agent)> {
        self.center.agents.get_key_value(Rights::minimal(self.principal).account()?)
    }

    fn is_colleague(&self, agent: &Agent) -> bool {
        agent.units.iter().any(|unit| self.principal.units.contains(unit))
    }

    fn supervises(&self) -> bool {
        Rights::minimal(self.principal).is_unit_wide(Permission::SeeAgents)
    }

    fn is_self(&self, agent: &AgentId) -> bool {
        matches!(&self.principal.by, Actor::Staff(own) if own == agent)
    }

    /// The visible conversations of a part, and how many the overview omits.
    fn sessions(
        &self,
        overview: &'a Overview,
        index: &OverviewIndex,
        part: BoardPart,
        total: fn(&UnitTotals) -> u32,
    ) -> (Vec<&'a SessionOverview>, u32) {
        if !self.shows(part) {
            return (Vec::new(), 0);
        }
        let is_visible = |line: &&SessionOverview| {
            line.waiting_since.is_some() == (part == BoardPart::Waiting)
                && Rights::minimal(self.principal).covers(Permission::SeeAgents, &line.unit, true)
        };
        if !self.supervises() {
            return (
                self.own_sessions(index)
                    .into_iter()
                    .map(|at| &overview.sessions[at])
                    .filter(is_visible)
                    .collect(),
                0,
            );
        }
        let lines: Vec<_> = overview.sessions.iter().filter(is_visible).collect();
        let units = overview.units.iter().filter(|(unit, _)| self.principal.units.contains(unit));
        let shown = u32::try_from(lines.len()).unwrap_or(u32::MAX);
        (lines, units.map(|(_, totals)| total(totals)).sum::<u32>().saturating_sub(shown))
    }

    /// The positions of the conversations that an agent has or may pull.
    fn own_sessions(&self, index: &OverviewIndex) -> BTreeSet<usize> {
        let Some((name, agent)) = self.account() else { return BTreeSet::new() };
        let pullable = agent.queues.iter().filter_map(|queue| {
            index.waiting_by_queue.get(queue).filter(|_| self.center.allows_pull(name, queue))
        });
        pullable.chain(index.sessions_by_agent.get(name)).flatten().copied().collect()
    }

    /// The queues that an agent serves; for other callers, all queues of their units.
    fn queues(&self, index: &OverviewIndex, queues: &BTreeMap<String, QueueStatus>) -> Vec<QueueRow<'a>> {
        let overview = &*index.overview;
        let configured = &self.center.queues;
        let visible: BTreeSet<&'a String> = match self.account().filter(|_| !self.supervises()) {
            Some((_, agent)) => agent.queues.iter().filter(|name| configured.contains_key(*name)).collect(),
            None => configured
                .iter()
                .filter(|(_, it)| self.principal.units.contains(&it.unit))
                .map(|(name, _)| name)
                .collect(),
        };
        let row = |name: &'a String| {
            let known = overview.queues.get(name).copied().unwrap_or_default();
            let (staffed, ready) = index.staffing.get(name).copied().unwrap_or_default();
            // The overview is incomplete while a node does not report.
            let fallback =
                queues.get(name).copied().filter(|_| !overview.silent_shards.is_empty()).unwrap_or_default();
            QueueRow {
                queue: name,
                waiting: known.count.max(fallback.waiting),
                longest_since: known.longest_wait_since.map(Moment),
                staffed: staffed.max(fallback.is_staffed.into()),
                ready,
                wait_s: queues.get(name).and_then(|queue| queue.wait_s),
            }
        };
        visible.into_iter().map(row).collect()
    }

    /// The visible agents, and how many of them were omitted.
    fn agents(&self, overview: &'a Overview) -> (Vec<AgentRow<'a>>, u32) {
        if !self.supervises() {
            return (Vec::from_iter(self.account().map(|own| agent_row(own, overview))), 0);
        }
        let snapshot =
            self.center.agents.iter().filter(|(name, agent)| self.is_self(name) || self.is_colleague(agent));
        let mut rows: Vec<_> = snapshot.map(|agent| agent_row(agent, overview)).collect();
        rows.sort_by_key(|row| row.state == AgentRowState::SignedOut);
        let omitted = rows.len().saturating_sub(AGENTS_MAX);
        rows.truncate(AGENTS_MAX);
        (rows, u32::try_from(omitted).unwrap_or(u32::MAX))
    }
}

fn agent_state(name: &AgentId, line: Option<&AgentOverview>, overview: &Overview) -> AgentRowState {
    match line {
        Some(line) if line.is_signed_in && line.is_ready => AgentRowState::Ready,
        Some(line) if line.is_signed_in => AgentRowState::NotReady,
        None if overview.is_silent_about(name) => AgentRowState::Unknown,
        Some(_) | None => AgentRowState::SignedOut,
    }
}

fn agent_row<'a>((name, agent): (&'a AgentId, &'a Agent), overview: &'a Overview) -> AgentRow<'a> {
    let line = overview.agent(name);
    AgentRow {
        agent: &name.0,
        nick: &agent.nick,
        state: agent_state(name, line, overview),
        reason: line.and_then(|line| line.reason.as_deref()),
        since: line.and_then(|line| line.state_since).map(Moment),
        capacity: line.map_or(agent.capacity, |line| line.capacity),
        busy: line.map_or(0, |line| line.reservations),
        load: line.map_or(0, AgentOverview::load),
        skills: &agent.skills,
    }
}
