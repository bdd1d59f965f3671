//! The matchmaker, which decides which agent is offered which request. Session owners register requests and
//! agents' owners announce availability, and both repeat this after a takeover, so nothing here is stored. A
//! proposal grants nothing until the agent's journal holds its reservation. No I/O, clock or randomness.
//!
//! It imports the layers `base` and `config`. Start at [`Matchmaker`]: `matching.rs` and `eligibility.rs`
//! choose the agent, and `explain.rs` gives the reasons.

mod agents;
mod eligibility;
mod estimates;
mod explain;
mod matching;
mod proposals;
mod ranking;
mod request;
#[cfg(test)]
mod tests;
mod wait_queue;

use std::collections::BTreeSet;
use std::sync::Arc;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;

pub use self::explain::WaitReport;
pub use self::proposals::Proposal;
pub use self::request::Unconfigured;

use holdfast_base::limits::{REJECTED_PROPOSAL_PAUSE_MS, REQUEST_AVOIDED_AGENTS_MAX, ROUTING_REQUESTS_MAX};
use holdfast_base::types::routing::{Availability, RoutingRequest, RoutingRequestId};
use holdfast_base::types::{AgentId, ReservationId, SessionId, Time};
use holdfast_config::center::Center;

use self::agents::Roster;
use self::estimates::AnswerRates;
use self::proposals::Proposals;
use self::request::WaitingRequest;
use self::wait_queue::WaitQueues;

/// The matchmaker. The same calls with the same times give the same proposals.
#[derive(Clone, Debug)]
pub struct Matchmaker {
    center: Arc<Center>,
    /// Whether it ranks as with `routing.balance_load`, whatever that is set to.
    always_balances_load: bool,
    queues: WaitQueues,
    roster: Roster,
    proposals: Proposals,
    rates: AnswerRates,
    /// The time of the last call of `make_matches`, if it stopped at its limit.
    truncated_at: Option<Time>,
    /// Everything that was ignored under the active configuration.
    ignored: BTreeSet<Unconfigured>,
    /// The part of `ignored` that `take_ignored` has not returned yet.
    newly_ignored: Vec<Unconfigured>,
}

impl Matchmaker {
    /// A matchmaker without requests and agents.
    #[must_use]
    pub fn new(center: Arc<Center>) -> Self {
        Self {
            center,
            always_balances_load: false,
            queues: WaitQueues::default(),
            roster: Roster::default(),
            proposals: Proposals::default(),
            rates: AnswerRates::default(),
            truncated_at: None,
            ignored: BTreeSet::new(),
            newly_ignored: Vec::new(),
        }
    }

    /// The same matchmaker, which prefers the lowest share of capacity in use under any configuration.
    #[must_use]
    pub fn with_load_balancing(self) -> Self {
        Self { always_balances_load: true, ..self }
    }

    fn balances_load(&self) -> bool {
        self.always_balances_load || self.center.balances_load()
    }

    /// Applies a configuration to all agents and waiting requests. Passing the active one costs nothing.
    pub fn configure(&mut self, center: Arc<Center>, now: Time) {
        if Arc::ptr_eq(&self.center, &center) {
            return;
        }
        let before = std::mem::replace(&mut self.center, center);
        self.roster.configure(&self.center);
        if before.routing == self.center.routing
            && before.balances_load() == self.center.balances_load()
            && before.units.keys().eq(self.center.units.keys())
            && before.skills.keys().eq(self.center.skills.keys())
            && before.queues.keys().eq(self.center.queues.keys())
        {
            return;
        }
        self.ignored.clear();
        self.rates.retain(|queue| self.center.queues.contains_key(queue));
        for mut waiting in self.queues.take_all() {
            waiting.configure(&self.center);
            self.insert(waiting, now);
        }
    }

    /// Adds a request, or replaces the one with the same [`RoutingRequestId`]. Repeating it changes nothing. Returns
    /// false if the matchmaker is full.
    pub fn register(&mut self, session: SessionId, mut request: RoutingRequest, now: Time) -> bool {
        let id = RoutingRequestId { session, consult_seq: request.consult_seq };
        request.avoided_agents.truncate(REQUEST_AVOIDED_AGENTS_MAX);
        if self.queues.renew(id, &request, now) {
            return true;
        }
        let replaced = self.remove(id, now);
        if self.queues.len() >= ROUTING_REQUESTS_MAX {
            return false;
        }
        if replaced.is_none() && id.consult_seq.is_none() && !request.avoided_agents.is_empty() {
            self.rates.retract(&request.queue, session);
        }
        // A change of `avoided_agents` means that an offer has ended. Its withdrawal may be lost, or was
        // never sent because the offer and its end were published together.
        let proposal = replaced
            .filter(|it| it.request.avoided_agents == request.avoided_agents)
            .and_then(|it| it.proposal);
        let mut waiting = WaitingRequest::new(id, request, &self.center, now);
        waiting.proposal = proposal;
        self.insert(waiting, now);
        true
    }

    /// Removes a request, because it was offered or is no longer needed.
    pub fn withdraw(&mut self, id: RoutingRequestId, now: Time) {
        let Some(waiting) = self.remove(id, now) else { return };
        if waiting.proposal.is_some() && id.consult_seq.is_none() {
            let queue = &waiting.request.queue;
            if waiting.request.is_offline_message || self.waiting_messages(queue) > 0 {
                self.rates.forget_stale(queue, now);
            }
            self.rates.record_answer(queue, id.session, now);
        }
    }

    fn insert(&mut self, waiting: WaitingRequest, now: Time) {
        let ignored = waiting.ignored(&self.center).filter(|name| self.ignored.insert(name.clone()));
        self.newly_ignored.extend(ignored);
        let queue = &waiting.request.queue;
        if waiting.id().consult_seq.is_none() && self.center.queues.contains_key(queue) {
            self.rates.start_clock(queue, now);
        }
        self.queues.insert(waiting, &self.roster, now);
    }

    fn remove(&mut self, id: RoutingRequestId, now: Time) -> Option<WaitingRequest> {
        let waiting = self.queues.remove(id)?;
        if self.waiting_count(&waiting.request.queue) == 0 {
            self.rates.stop_clock(&waiting.request.queue, now);
        }
        Some(waiting)
    }

    /// Records what a signed-in agent can take. The announcement includes the reservations that the agent's
    /// journal has confirmed, so they stop counting separately.
    pub fn announce(&mut self, agent: &AgentId, availability: Availability) {
        for weight in self.proposals.mark_announced(agent) {
            self.roster.release(agent, weight);
        }
        self.roster.announce(agent, availability, &self.center);
    }

    /// Records that an agent signed out.
    pub fn on_signed_out(&mut self, agent: &AgentId) {
        self.roster.sign_out(agent);
    }

    /// The proposals without a reply from the agent's journal. Sending one again is harmless.
    pub fn unanswered_proposals(&self) -> impl Iterator<Item = &Proposal> {
        self.proposals.unconfirmed()
    }

    /// The agent's journal stored the reservation. It counts against their capacity until they next announce.
    pub fn on_reserved(&mut self, reservation: ReservationId) {
        self.proposals.confirm(reservation);
    }

    /// The agent's journal rejected the reservation. The request waits again, and the agent is paused briefly.
    pub fn on_denied(&mut self, reservation: ReservationId, now: Time) {
        if let Some(agent) = self.end_proposal(reservation) {
            self.roster.pause(&agent, now.plus(REJECTED_PROPOSAL_PAUSE_MS));
        }
    }

    /// Frees the capacity of a proposal and reopens its request. Returns its agent.
    fn end_proposal(&mut self, reservation: ReservationId) -> Option<AgentId> {
        let (proposal, is_counted) = self.proposals.remove(reservation)?;
        if is_counted {
            self.roster.release(&proposal.agent, proposal.weight);
        }
        let id = proposal.request_id();
        if self.queues.get(id).is_some_and(|waiting| waiting.proposal == Some(reservation)) {
            self.queues.set_proposal(id, None, &self.roster);
        }
        Some(proposal.agent)
    }

    fn fire_timers(&mut self, now: Time) {
        while let Some(reservation) = self.proposals.pop_expired(now) {
            self.end_proposal(reservation);
        }
        self.roster.end_pauses(now);
        self.queues.advance(&self.roster, now);
    }

    /// When to call [`Self::make_matches`] if nothing else happens. A time in the past means immediately.
    #[must_use]
    pub fn next_wake(&self) -> Option<Time> {
        let timers = [self.proposals.next_expiry(), self.roster.next_resume(), self.queues.next_wake()];
        self.truncated_at.or_else(|| timers.into_iter().flatten().min())
    }

    /// The number of conversations in a queue, including those with a proposal in flight.
    #[must_use]
    pub fn waiting_count(&self, queue: &str) -> u32 {
        saturating_u32(self.queues.queue_len(queue))
    }

    /// The part of [`Self::waiting_count`] that is left messages and emails.
    #[must_use]
    pub fn waiting_messages(&self, queue: &str) -> u32 {
        saturating_u32(self.queues.message_count(queue))
    }

    /// Whether an agent of the queue is signed in.
    #[must_use]
    pub fn is_staffed(&self, queue: &str) -> bool {
        self.roster.signed_in(queue).next().is_some()
    }

    /// The number of the queue's agents who have free capacity.
    #[must_use]
    pub fn free_agents(&self, queue: &str) -> u32 {
        saturating_u32(self.roster.free_count(queue))
    }

    /// The removed skills and queues that requests have named since the last call, once per configuration.
    pub fn take_ignored(&mut self) -> Vec<Unconfigured> {
        std::mem::take(&mut self.newly_ignored)
    }
}

fn saturating_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
