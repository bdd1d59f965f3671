//! The decision: the request with the smallest rank that has an eligible agent gets its best agent. After a
//! complete call no request has an eligible agent, so the next call examines only what has changed since.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use holdfast_base::limits;
use holdfast_base::types::routing::RoutingRequestId;
use holdfast_base::types::{AgentId, ReservationId, Time};

use super::agents::Member;
use super::eligibility::QueueKey;
use super::ranking::Ranking;
use super::request::{ActiveTier, WaitingRequest};
use super::wait_queue::RequestSet;
use super::{Matchmaker, Proposal};

/// The outcome of comparing the eligible agents of a request.
pub(super) struct Choice<'a> {
    pub(super) agent: &'a Member,
    /// `None` for the preferred agent.
    pub(super) tier: Option<&'a ActiveTier>,
    pub(super) runner_up: Option<&'a AgentId>,
    pub(super) eligible_count: u32,
}

impl Matchmaker {
    /// Makes all possible matches, up to [`limits::PROPOSALS_PER_ROUND`]; [`Self::next_wake`] then asks for another
    /// call. `generate_id` returns a new reservation id for each.
    pub fn make_matches(
        &mut self,
        now: Time,
        generate_id: &mut dyn FnMut() -> ReservationId,
    ) -> Vec<Proposal> {
        self.fire_timers(now);
        for agent in self.roster.take_changed() {
            self.queues.on_agent_changed(&agent, &self.roster);
        }
        let mut heads: BinaryHeap<_> = (std::mem::take(&mut self.queues.dirty_sets).into_iter())
            .filter_map(|source| Some(Reverse((self.queues.next_in(&source, None)?, source))))
            .collect();
        let mut proposals = Vec::new();
        while proposals.len() < limits::PROPOSALS_PER_ROUND {
            let Some(Reverse((rank, source))) = heads.pop() else { break };
            if !self.has_agent_for(&source) {
                continue;
            }
            if let Some(proposal) = self.propose(rank.2, now, generate_id) {
                self.roster.reserve(&proposal.agent, proposal.weight, now);
                self.queues.set_proposal(rank.2, Some(proposal.reservation), &self.roster);
                self.proposals.insert(proposal.clone(), now);
                proposals.push(proposal);
            }
            heads.extend(self.queues.next_in(&source, Some(rank)).map(|next| Reverse((next, source))));
        }
        self.truncated_at = (!heads.is_empty()).then_some(now);
        self.queues.dirty_sets.extend(heads.into_iter().map(|Reverse((_, source))| source));
        proposals
    }

    /// Whether any request of the source can have an eligible agent.
    fn has_agent_for(&self, source: &RequestSet) -> bool {
        match source {
            RequestSet::Preferring(agent) => {
                self.roster.get(agent).is_some_and(|member| member.availability.is_ready)
            }
            RequestSet::Class(class) => {
                self.roster.candidates(class.queue_key, class.weight).any(|member| class.is_eligible(member))
            }
        }
    }

    fn propose(
        &self,
        id: RoutingRequestId,
        now: Time,
        generate_id: &mut dyn FnMut() -> ReservationId,
    ) -> Option<Proposal> {
        // A request with several open tiers may have been matched through another class.
        let waiting = self.queues.get(id).filter(|waiting| waiting.proposal.is_none())?;
        let choice = self.choose_agent(waiting, now)?;
        let queue = choice.tier.map_or(&waiting.request.queue, |tier| &tier.class.queue);
        Some(Proposal {
            reservation: generate_id(),
            session: id.session,
            consult_seq: id.consult_seq,
            agent: AgentId::clone(&choice.agent.id),
            queue: queue.clone(),
            deadline: now.plus(waiting.offer_timeout_ms(queue, &self.center)),
            weight: waiting.weight(),
            reasons: self.match_reasons(waiting, &choice, now),
        })
    }

    fn choose_agent<'a>(&'a self, waiting: &'a WaitingRequest, now: Time) -> Option<Choice<'a>> {
        if let Some(exclusive) = waiting.exclusive_agent(&self.roster) {
            let agent = self.roster.get(exclusive)?;
            let tier = waiting.eligible_tier(agent, Some(exclusive)).ok()?;
            return Some(Choice { agent, tier, runner_up: None, eligible_count: 1 });
        }
        let mut ranking = Ranking::new(waiting, &self.center, self.balances_load(), now);
        let mut eligible_count = 0;
        self.eligible_agents(waiting).for_each(|(member, tier)| {
            eligible_count += 1;
            ranking.add(member, tier);
        });
        let (agent, tier) = ranking.pop()?;
        let runner_up = ranking.pop().map(|(member, _)| &*member.id);
        Some(Choice { agent, tier: Some(tier), runner_up, eligible_count })
    }

    /// Each eligible agent once, with the first tier that they meet.
    fn eligible_agents<'a>(
        &'a self,
        waiting: &'a WaitingRequest,
    ) -> impl Iterator<Item = (&'a Member, &'a ActiveTier)> {
        waiting.open_queues().flat_map(move |queue| {
            let is_same = move |other: &str| std::ptr::eq(other, queue) || other == queue;
            self.roster.candidates(QueueKey::of(queue), waiting.weight()).filter_map(move |member| {
                let tier = waiting
                    .eligible_tier_with(member, None, |other| is_same(other) || member.serves(other))
                    .ok()??;
                is_same(&tier.class.queue).then_some((member, tier))
            })
        })
    }
}
