//! Who is on shift, and what they get in one pass. A temporary matchmaker decides that, from only the agents and
//! conversations that can match. Pure.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::limits::PROPOSALS_PER_ROUND;
use holdfast_base::types::routing::{Availability, Requirements, RoutingRequest, Tier};
use holdfast_base::types::{AgentId, ReservationId, Time};
use holdfast_config::center::{Center, Queue};
use holdfast_domain::session::queue_tiers;
use holdfast_history::list_rows::RowKey;
use holdfast_routing::Matchmaker;
use holdfast_shard_api::overview::Overview;

use super::work::{OpenSession, UnitWork};

/// Milliseconds after a sign-out at which an agent's waiting conversations go to colleagues.
const RELEASE_AFTER_MS: u64 = 300_000;

pub(super) struct Assignment {
    pub(super) unit: String,
    pub(super) key: RowKey,
    pub(super) agent: AgentId,
}

#[derive(Clone, Copy, Default)]
struct Attendance {
    last_seen_at: Time,
    /// When the job last gave them a conversation. Agents with the same load take turns by it.
    last_assigned_at: Time,
}

/// What the job knows about the agents.
pub(super) struct Shift {
    /// An agent whom the job has not seen counts as signed out since then.
    started_at: Time,
    overview: Overview,
    attendance: BTreeMap<AgentId, Attendance>,
    available_by_queue: BTreeMap<String, Vec<AgentId>>,
}

/// Open conversations by agent.
type Loads<'a> = BTreeMap<&'a AgentId, u32>;
/// The conversations to assign, by queue.
type Backlogs<'a> = BTreeMap<&'a str, Vec<&'a OpenSession>>;

/// A queue, and those to which it overflows.
fn with_overflow<'a>(name: &'a str, queue: &'a Queue) -> impl Iterator<Item = &'a str> {
    std::iter::once(name).chain(queue.overflow.iter().map(|overflow| overflow.queue.as_str()))
}

/// The queues that keep the customers whom no language rule of their service matches.
fn unknown_language_queues(center: &Center) -> BTreeSet<&String> {
    let mut queues = BTreeSet::new();
    for (name, service) in &center.services {
        let targets: Vec<&String> = (center.rules.all().iter())
            .filter(|(_, rule)| {
                !rule.disabled && !rule.languages.is_empty() && rule.covers(name, &service.unit)
            })
            .filter_map(|(_, rule)| rule.queue.as_ref())
            .collect();
        if !targets.is_empty() && !targets.contains(&&service.queue) {
            queues.insert(&service.queue);
        }
    }
    queues
}

impl Shift {
    pub(super) fn new(started_at: Time) -> Self {
        Self {
            started_at,
            overview: Overview::default(),
            attendance: BTreeMap::new(),
            available_by_queue: BTreeMap::new(),
        }
    }

    pub(super) fn update(&mut self, overview: Overview, center: &Center, now: Time) {
        self.attendance.retain(|agent, _| center.agents.contains_key(agent));
        for entry in overview.agents.iter().filter(|entry| entry.is_signed_in) {
            self.attendance.entry(entry.agent.clone()).or_default().last_seen_at = now;
        }
        self.available_by_queue = overview.available_by_queue(center, now);
        self.overview = overview;
        self.staff_empty_queues(center);
    }

    /// The unit's other assigning queues serve one without an overflow if it has no members, or if it takes the
    /// unknown languages and nobody in it is Available.
    fn staff_empty_queues(&mut self, center: &Center) {
        let assigning = || center.queues.iter().filter(|(_, queue)| queue.assign_up_to > 0);
        let mut empty: BTreeMap<_, _> = assigning()
            .filter(|(name, queue)| queue.overflow.is_empty() && !self.available_by_queue.contains_key(*name))
            .collect();
        let of_unknown = unknown_language_queues(center);
        for name in center.agents.values().flat_map(|agent| agent.served_queues().iter()) {
            if !of_unknown.contains(name) {
                empty.remove(name);
            }
        }
        for (name, Queue { unit, .. }) in empty {
            let others = assigning().filter(|(_, other)| other.unit == *unit);
            let agents: BTreeSet<_> = others
                .filter_map(|(other, _)| self.available_by_queue.get(other))
                .flatten()
                .cloned()
                .collect();
            if !agents.is_empty() {
                self.available_by_queue.insert(name.clone(), agents.into_iter().collect());
            }
        }
    }

    /// The units in which a queue assigns and has an Available agent.
    pub(super) fn staffed_units(&self, center: &Center) -> BTreeSet<String> {
        let staffed = center.queues.iter().filter(|(name, queue)| {
            queue.assign_up_to > 0
                && with_overflow(name, queue).any(|name| self.available_by_queue.contains_key(name))
        });
        staffed.map(|(_, queue)| queue.unit.clone()).collect()
    }

    /// Whether an assignee is absent, or has been signed out for [`RELEASE_AFTER_MS`].
    pub(super) fn has_departed(&self, agent: &AgentId, unit: &str, center: &Center, now: Time) -> bool {
        let seen = self.attendance.get(agent).map_or(self.started_at, |known| known.last_seen_at);
        now.since(seen) >= RELEASE_AFTER_MS && !self.overview.is_silent_about(agent)
            || !center.is_at_work(agent, unit, now)
    }

    /// The assignments of one pass. Queues with the same limit share a matchmaker, and the lowest limit goes
    /// first, because the others would fill its agents.
    pub(super) fn plan(
        &mut self,
        units: &BTreeMap<String, UnitWork>,
        center: &Arc<Center>,
        now: Time,
    ) -> Vec<Assignment> {
        let mut by_limit = BTreeMap::<u32, Backlogs<'_>>::new();
        for (unit, work) in units {
            for item in work.items() {
                let Some(queue) = item.queue_to_assign(unit, self, center, now) else { continue };
                let limit = center.queues[queue].assign_up_to;
                by_limit.entry(limit).or_default().entry(queue).or_default().push(item);
            }
        }
        if by_limit.is_empty() {
            return Vec::new();
        }
        let mut loads = Loads::new();
        for agent in units.values().flat_map(UnitWork::items).filter_map(OpenSession::holder) {
            *loads.entry(agent).or_default() += 1;
        }
        let mut assignments = Vec::<Assignment>::new();
        for (limit, backlogs) in by_limit {
            let matched = self.match_backlogs(backlogs, limit, &loads, center, now);
            for assignment in matched.into_iter().take(PROPOSALS_PER_ROUND - assignments.len()) {
                if let Some(entry) = self.overview.agent(&assignment.agent) {
                    *loads.entry(&entry.agent).or_default() += 1;
                }
                assignments.push(assignment);
            }
        }
        for assignment in &assignments {
            self.attendance.entry(assignment.agent.clone()).or_default().last_assigned_at = now;
        }
        assignments
    }

    /// A queue's Available agents of this unit who are below the limit, the next in turn first.
    fn agents_below_limit(
        &self,
        queue: &str,
        unit: &str,
        limit: u32,
        loads: &Loads<'_>,
        center: &Center,
    ) -> Vec<(u32, Time, &AgentId)> {
        let team = self.available_by_queue.get(queue).into_iter().flatten();
        let mut agents: Vec<_> = (team.map(|agent| (loads.get(agent).copied().unwrap_or(0), agent)))
            .filter(|(load, agent)| *load < limit && center.is_team_member(agent, unit))
            .map(|(load, agent)| {
                (load, self.attendance.get(agent).map_or(Time(0), |it| it.last_assigned_at), agent)
            })
            .collect();
        agents.sort_unstable();
        agents
    }

    fn match_backlogs(
        &self,
        backlogs: Backlogs<'_>,
        limit: u32,
        loads: &Loads<'_>,
        center: &Arc<Center>,
        now: Time,
    ) -> Vec<Assignment> {
        let mut matchmaker = Matchmaker::new(center.clone()).with_load_balancing();
        let mut agents = BTreeMap::<&AgentId, Availability>::new();
        let mut requests = BTreeMap::new();
        for (name, items) in backlogs {
            let (queue, tiers) = (&center.queues[name], queue_tiers(center, name));
            // Without skills, a pass cannot reach more agents than it makes assignments.
            let max_agents = if tiers.iter().all(|tier| tier.min_skills.is_empty()) {
                PROPOSALS_PER_ROUND
            } else {
                usize::MAX
            };
            let mut free_slots = 0;
            for served in with_overflow(name, queue) {
                let team = self.agents_below_limit(served, &queue.unit, limit, loads, center);
                for (used_capacity, idle_since, agent) in team.into_iter().take(max_agents) {
                    let (free_capacity, none) = (limit - used_capacity, Availability::default());
                    let new = Availability {
                        is_ready: true,
                        free_capacity,
                        idle_since,
                        used_capacity,
                        capacity: limit,
                        ..none
                    };
                    agents.entry(agent).or_insert(new).queues.push(served.to_owned());
                    free_slots += free_capacity as usize;
                }
            }
            for item in shortlist(items, free_slots.min(PROPOSALS_PER_ROUND)) {
                matchmaker.register(item.row.key.session, routing_request(item, name, queue, &tiers), now);
                requests.insert(item.row.key.session, (item.row.key, &queue.unit));
            }
        }
        for (agent, mut availability) in agents {
            availability.queues.sort();
            availability.queues.dedup();
            matchmaker.announce(agent, availability);
        }
        let mut made = 0;
        let proposals = matchmaker.make_matches(now, &mut || {
            made += 1;
            ReservationId(made)
        });
        let assignments = proposals.into_iter().filter_map(|proposal| {
            let (key, unit) = *requests.get(&proposal.session)?;
            Some(Assignment { unit: unit.clone(), key, agent: proposal.agent })
        });
        assignments.collect()
    }
}

/// The conversations of a queue that can get one of `free_slots` places: the most urgent, and the oldest,
/// which have the most agents. One that excludes an agent does not keep the others off the list.
fn shortlist(items: Vec<&OpenSession>, free_slots: usize) -> Vec<&OpenSession> {
    if free_slots == 0 {
        return Vec::new();
    }
    let (mut listed, mut others): (Vec<_>, Vec<_>) =
        items.into_iter().partition(|it| it.returned_by.is_some());
    listed.truncate(PROPOSALS_PER_ROUND);
    if others.len() > free_slots {
        others.select_nth_unstable_by_key(free_slots, |item| item.row.key);
        listed.extend_from_slice(&others[..free_slots]);
        others.select_nth_unstable_by_key(free_slots, |item| (Reverse(item.priority()), item.row.key));
    }
    listed.extend(others.into_iter().take(free_slots));
    listed
}

fn routing_request(item: &OpenSession, name: &str, queue: &Queue, tiers: &[Tier]) -> RoutingRequest {
    let placement = &item.row.placement;
    RoutingRequest {
        queue: name.to_owned(),
        priority: item.priority(),
        waiting_since: item.row.key.at,
        unit: Some(queue.unit.clone()),
        requirements: Requirements { tiers: tiers.to_vec(), ..Requirements::default() },
        excluded_agents: item.returned_by.iter().chain(&placement.assignee).cloned().collect(),
        ..RoutingRequest::default()
    }
}
