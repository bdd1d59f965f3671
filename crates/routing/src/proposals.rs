//! The proposals in flight: sent to an agent's journal, and neither rejected nor expired.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::limits;
use holdfast_base::types::routing::{MatchReasons, RoutingRequestId};
use holdfast_base::types::{
    AgentId, ReservationId, ReservationPurpose, ReservationTerms, Seq, SessionId, Time,
};

/// A match. The agent's journal must store its reservation before the agent is offered anything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    pub reservation: ReservationId,
    pub session: SessionId,
    /// The consult that asked; `None` for the conversation's own request.
    pub consult_seq: Option<Seq>,
    pub agent: AgentId,
    /// The queue of the tier that matched.
    pub queue: String,
    pub deadline: Time,
    pub weight: u32,
    pub reasons: MatchReasons,
}

impl Proposal {
    /// The request that it answers.
    #[must_use]
    pub const fn request_id(&self) -> RoutingRequestId {
        RoutingRequestId { session: self.session, consult_seq: self.consult_seq }
    }

    /// The terms of its reservation.
    #[must_use]
    pub fn terms(&self) -> ReservationTerms {
        let purpose = self.consult_seq.map_or(ReservationPurpose::Offer, ReservationPurpose::Consult);
        ReservationTerms { weight: self.weight, purpose, reasons: Some(Box::new(self.reasons.clone())) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Sent,
    /// The agent's journal stored it, but the last announcement may not include it.
    Confirmed,
    /// An announcement has included it, so it no longer counts against the announced capacity.
    Announced,
}

#[derive(Clone, Debug)]
struct InFlight {
    proposal: Proposal,
    expires_at: Time,
    stage: Stage,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Proposals {
    all: BTreeMap<ReservationId, InFlight>,
    by_expiry: BTreeSet<(Time, ReservationId)>,
    confirmed: BTreeMap<AgentId, Vec<ReservationId>>,
}

impl Proposals {
    pub(super) fn insert(&mut self, proposal: Proposal, now: Time) {
        let expires_at = now.plus(limits::PROPOSAL_TIMEOUT_MS);
        self.by_expiry.insert((expires_at, proposal.reservation));
        self.all.insert(proposal.reservation, InFlight { proposal, expires_at, stage: Stage::Sent });
    }

    pub(super) fn confirm(&mut self, reservation: ReservationId) {
        if let Some(known) = self.all.get_mut(&reservation).filter(|known| known.stage == Stage::Sent) {
            known.stage = Stage::Confirmed;
            self.confirmed.entry(known.proposal.agent.clone()).or_default().push(reservation);
        }
    }

    /// Marks the agent's confirmed proposals as announced, and returns their weights.
    pub(super) fn mark_announced(&mut self, agent: &AgentId) -> Vec<u32> {
        let reservations = self.confirmed.remove(agent).unwrap_or_default();
        let uncount = |reservation| {
            let known = self.all.get_mut(&reservation)?;
            known.stage = Stage::Announced;
            Some(known.proposal.weight)
        };
        reservations.into_iter().filter_map(uncount).collect()
    }

    /// Returns the proposal, and whether it still counted against the agent's announced capacity.
    pub(super) fn remove(&mut self, reservation: ReservationId) -> Option<(Proposal, bool)> {
        let InFlight { proposal, expires_at, stage } = self.all.remove(&reservation)?;
        self.by_expiry.remove(&(expires_at, reservation));
        if let Some(confirmed) = self.confirmed.get_mut(&proposal.agent) {
            confirmed.retain(|other| *other != reservation);
            if confirmed.is_empty() {
                self.confirmed.remove(&proposal.agent);
            }
        }
        Some((proposal, stage != Stage::Announced))
    }

    /// Takes the next expiry that is due. The caller removes the proposal.
    pub(super) fn pop_expired(&mut self, now: Time) -> Option<ReservationId> {
        self.next_expiry().filter(|at| *at <= now)?;
        self.by_expiry.pop_first().map(|(_, reservation)| reservation)
    }

    pub(super) fn next_expiry(&self) -> Option<Time> {
        self.by_expiry.first().map(|(at, _)| *at)
    }

    pub(super) fn unconfirmed(&self) -> impl Iterator<Item = &Proposal> {
        self.all.values().filter(|known| known.stage == Stage::Sent).map(|known| &known.proposal)
    }
}
