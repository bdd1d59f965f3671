//! The waiting requests and their indexes. A request without a proposal in flight is listed under its
//! preferred agent, or else under the class of each open tier.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};
use std::sync::Arc;

use holdfast_base::types::routing::{RoutingRequest, RoutingRequestId, WaitEstimate};
use holdfast_base::types::{AgentId, ReservationId, SessionId, Time};

use super::agents::Roster;
use super::eligibility::{QueueKey, RequestClass};
use super::request::{Rank, WaitingRequest};

/// An ordered set of requests that matching walks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RequestSet {
    /// The requests that prefer this agent.
    Preferring(AgentId),
    Class(Arc<RequestClass>),
}

#[derive(Clone, Debug, Default)]
pub(super) struct WaitQueues {
    /// Boxed, because a request leaves and enters the map at each change.
    requests: BTreeMap<RoutingRequestId, Box<WaitingRequest>>,
    /// The conversations of each queue, with the estimate that their owner was last sent. No consults.
    by_queue: BTreeMap<String, BTreeMap<Rank, Option<WaitEstimate>>>,
    /// Those of them that are left messages or emails.
    messages_by_queue: BTreeMap<String, BTreeSet<Rank>>,
    classes_by_queue: BTreeMap<QueueKey, BTreeMap<Arc<RequestClass>, BTreeSet<Rank>>>,
    /// Also holds the requests whose preference does not apply at present.
    preferring: BTreeMap<AgentId, BTreeSet<Rank>>,
    timers: BTreeSet<(Time, RoutingRequestId)>,
    /// The sources in which a match may have become possible. Matching skips all others.
    pub(super) dirty_sets: BTreeSet<RequestSet>,
}

impl WaitQueues {
    pub(super) fn len(&self) -> usize {
        self.requests.len()
    }

    pub(super) fn get(&self, id: RoutingRequestId) -> Option<&WaitingRequest> {
        self.requests.get(&id).map(Box::as_ref)
    }

    pub(super) fn insert(&mut self, mut waiting: WaitingRequest, roster: &Roster, now: Time) {
        waiting.advance(now);
        if waiting.id().consult_seq.is_none() {
            self.by_queue.entry(waiting.request.queue.clone()).or_default().insert(waiting.rank, None);
            if waiting.request.is_offline_message {
                self.messages_by_queue.entry(waiting.request.queue.clone()).or_default().insert(waiting.rank);
            }
        }
        self.index(Box::new(waiting), roster);
    }

    pub(super) fn remove(&mut self, id: RoutingRequestId) -> Option<WaitingRequest> {
        let waiting = self.unindex(id)?;
        remove_rank(&mut self.messages_by_queue, &waiting.request.queue, waiting.rank);
        if let Some(ranks) = self.by_queue.get_mut(&waiting.request.queue) {
            ranks.remove(&waiting.rank);
            if ranks.is_empty() {
                self.by_queue.remove(&waiting.request.queue);
            }
        }
        Some(*waiting)
    }

    pub(super) fn take_all(&mut self) -> Vec<WaitingRequest> {
        std::mem::take(self).requests.into_values().map(|waiting| *waiting).collect()
    }

    /// Whether exactly this request is registered. If so, it is renewed.
    pub(super) fn renew(&mut self, id: RoutingRequestId, request: &RoutingRequest, now: Time) -> bool {
        let Some(waiting) = self.requests.get_mut(&id).filter(|known| known.request == *request) else {
            return false;
        };
        if let Some(at) = waiting.next_wake() {
            self.timers.remove(&(at, id));
        }
        waiting.renewed_at = now;
        self.timers.extend(waiting.next_wake().map(|at| (at, id)));
        true
    }

    pub(super) fn set_proposal(
        &mut self,
        id: RoutingRequestId,
        proposal: Option<ReservationId>,
        roster: &Roster,
    ) {
        if let Some(mut waiting) = self.unindex(id) {
            waiting.proposal = proposal;
            self.index(waiting, roster);
        }
    }

    /// Fires the timers that are due.
    pub(super) fn advance(&mut self, roster: &Roster, now: Time) {
        while self.next_wake().is_some_and(|at| at <= now) {
            let Some((_, id)) = self.timers.pop_first() else { break };
            // Such a request only gains tiers, so it can stay in the lists that it is in.
            let stays = self.get(id).is_some_and(|it| it.preferred.is_none() && it.expires_at().is_none());
            let due = if stays { self.requests.remove(&id) } else { self.unindex(id) };
            if let Some(mut waiting) = due.filter(|waiting| waiting.expires_at().is_none_or(|at| now < at)) {
                waiting.advance(now);
                self.index(waiting, roster);
            }
        }
    }

    pub(super) fn next_wake(&self) -> Option<Time> {
        self.timers.first().map(|(at, _)| *at)
    }

    /// Marks the sources for which a changed agent is eligible, and lists the requests that prefer the agent
    /// again, because the preference may have started or stopped applying.
    pub(super) fn on_agent_changed(&mut self, agent: &AgentId, roster: &Roster) {
        for (_, _, id) in self.preferring.get(agent).cloned().unwrap_or_default() {
            if let Some(waiting) = self.unindex(id) {
                self.index(waiting, roster);
            }
        }
        let Some(member) = roster.get(agent) else { return };
        let classes = member
            .availability
            .queues
            .iter()
            .filter_map(|queue| self.classes_by_queue.get(&QueueKey::of(queue)));
        let admitting = classes.flat_map(BTreeMap::keys).filter(|class| class.is_eligible(member));
        self.dirty_sets.extend(admitting.cloned().map(RequestSet::Class));
    }

    fn index(&mut self, waiting: Box<WaitingRequest>, roster: &Roster) {
        self.timers.extend(waiting.next_wake().map(|at| (at, waiting.id())));
        if waiting.proposal.is_none() {
            self.add_to_sets(&waiting, roster);
        }
        self.requests.insert(waiting.id(), waiting);
    }

    fn add_to_sets(&mut self, waiting: &WaitingRequest, roster: &Roster) {
        if let Some(preferred) = &waiting.preferred {
            self.preferring.entry(preferred.agent.clone()).or_default().insert(waiting.rank);
        }
        if let Some(agent) = waiting.exclusive_agent(roster) {
            self.dirty_sets.insert(RequestSet::Preferring(agent.clone()));
            return;
        }
        for tier in waiting.open_tiers() {
            let classes = self.classes_by_queue.entry(tier.class.queue_key).or_default();
            classes.entry(tier.class.clone()).or_default().insert(waiting.rank);
            self.dirty_sets.insert(RequestSet::Class(tier.class.clone()));
        }
    }

    fn unindex(&mut self, id: RoutingRequestId) -> Option<Box<WaitingRequest>> {
        let waiting = self.requests.remove(&id)?;
        if let Some(at) = waiting.next_wake() {
            self.timers.remove(&(at, id));
        }
        if waiting.proposal.is_some() {
            return Some(waiting);
        }
        if let Some(preferred) = &waiting.preferred {
            remove_rank(&mut self.preferring, &preferred.agent, waiting.rank);
        }
        for tier in waiting.open_tiers() {
            let Some(classes) = self.classes_by_queue.get_mut(&tier.class.queue_key) else { continue };
            remove_rank(classes, &tier.class, waiting.rank);
            if classes.is_empty() {
                self.classes_by_queue.remove(&tier.class.queue_key);
            }
        }
        Some(waiting)
    }

    /// The first request of a source after `after`.
    pub(super) fn next_in(&self, set: &RequestSet, after: Option<Rank>) -> Option<Rank> {
        let ranks = match set {
            RequestSet::Preferring(agent) => self.preferring.get(agent)?,
            RequestSet::Class(class) => self.classes_by_queue.get(&class.queue_key)?.get(class)?,
        };
        after.map_or_else(|| ranks.first(), |after| ranks.range((Excluded(after), Unbounded)).next()).copied()
    }

    /// The number of conversations before this request in its queue. Walks the queue up to it.
    pub(super) fn count_ahead_of(&self, waiting: &WaitingRequest) -> usize {
        self.by_queue.get(&waiting.request.queue).map_or(0, |ranks| ranks.range(..waiting.rank).count())
    }

    pub(super) fn queue_len(&self, queue: &str) -> usize {
        self.by_queue.get(queue).map_or(0, BTreeMap::len)
    }

    pub(super) fn message_count(&self, queue: &str) -> usize {
        self.messages_by_queue.get(queue).map_or(0, BTreeSet::len)
    }

    /// Walks each queue once. Returns the estimates that differ from the last walk's, or all of them.
    pub(super) fn update_estimates<F: Fn(u32) -> WaitEstimate>(
        &mut self,
        include_unchanged: bool,
        estimator: impl Fn(&str) -> F,
    ) -> Vec<(SessionId, WaitEstimate)> {
        let mut changed = Vec::new();
        for (queue, ranks) in &mut self.by_queue {
            let estimate = estimator(queue);
            for (((_, _, id), reported), position) in ranks.iter_mut().zip(1..) {
                let current = estimate(position);
                if reported.replace(current) != Some(current) || include_unchanged {
                    changed.push((id.session, current));
                }
            }
        }
        changed
    }
}

/// Removes a rank from one set, and the set if it is then empty.
fn remove_rank<K: Ord>(sets: &mut BTreeMap<K, BTreeSet<Rank>>, key: &K, rank: Rank) {
    let Some(ranks) = sets.get_mut(key) else { return };
    ranks.remove(&rank);
    if ranks.is_empty() {
        sets.remove(key);
    }
}
