//! The consults and conferences of a session, from their request until their end.

use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, ConsultMode, ReservationId, Seq, SessionId, Time};

use crate::session::Session;
use crate::session::event::ConsultTarget;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ConsultState {
    /// Oldest first.
    #[store(1)]
    pub(crate) open: Vec<OpenConsult>,
}

/// A consult or conference that has not ended.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct OpenConsult {
    #[row(1)]
    pub request_seq: Seq,
    #[row(2)]
    pub mode: ConsultMode,
    #[row(3)]
    pub target: ConsultTarget,
    /// Who sent the invitation; `None` for an API key.
    #[row(4)]
    pub inviter: Option<AgentId>,
    /// The agent to whom it is offered, or who accepted it.
    #[row(5)]
    pub colleague: Option<Colleague>,
    #[row(6, default)]
    pub(crate) weight: u32,
    #[row(7, default)]
    pub(crate) priority: i32,
    #[row(8)]
    pub(crate) requested_at: Time,
    /// When the request ends, unless an offer is open.
    #[row(9)]
    pub(crate) deadline: Time,
    #[row(10)]
    pub(crate) changed_seq: Seq,
    /// Agents who declined or missed its offer.
    #[row(11)]
    pub(crate) avoided_agents: Vec<AgentId>,
    /// Whether the session has lost its assigned agent, and has no new one yet.
    #[row(12)]
    pub(crate) is_orphaned: bool,
}

/// An invited agent with their reservation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Colleague {
    #[row(1)]
    pub agent: AgentId,
    #[row(2)]
    pub reservation: ReservationId,
    /// When the offer expires; `None` once it is accepted.
    #[row(3)]
    pub offer_deadline: Option<Time>,
}

impl OpenConsult {
    /// The colleague, if they have accepted.
    #[must_use]
    pub fn accepted_colleague(&self) -> Option<&Colleague> {
        self.colleague.as_ref().filter(|colleague| colleague.offer_deadline.is_none())
    }

    /// The agent whom it concerns; `None` while a queue is searched.
    #[must_use]
    pub fn agent(&self) -> Option<&AgentId> {
        match &self.target {
            ConsultTarget::Agent(agent) => Some(agent),
            ConsultTarget::Queue(_) => self.colleague.as_ref().map(|colleague| &colleague.agent),
        }
    }

    /// The reservation of a named invitation. It is derived, so that every owner requests the same one.
    pub(crate) fn named_reservation(&self, session: SessionId) -> ReservationId {
        const SPREAD: u128 = 0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835;
        ReservationId(u128::from_be_bytes(session.0) ^ u128::from(self.request_seq.0).wrapping_mul(SPREAD))
    }
}

impl Session {
    /// The consults and conferences that have not ended, oldest first.
    #[must_use]
    pub fn consults(&self) -> &[OpenConsult] {
        &self.consults.open
    }

    /// The open consult that the event `seq` requested.
    pub fn find_consult(&self, seq: Seq) -> Option<&OpenConsult> {
        self.consults.open.iter().find(|consult| consult.request_seq == seq)
    }

    pub(crate) fn active_consult(&self, agent: &AgentId) -> Option<&OpenConsult> {
        let is_theirs = |colleague: &Colleague| colleague.agent == *agent;
        self.consults.open.iter().find(|consult| consult.accepted_colleague().is_some_and(is_theirs))
    }

    pub(crate) fn consult_for_reservation(
        &self,
        reservation: ReservationId,
        agent: &AgentId,
    ) -> Option<&OpenConsult> {
        let is_theirs = |known: &Colleague| known.reservation == reservation && known.agent == *agent;
        self.consults.open.iter().find(|consult| consult.colleague.as_ref().is_some_and(is_theirs))
    }

    /// The agents to whom a consult is offered or who take part in one, with their reservations.
    pub fn colleagues(&self) -> impl Iterator<Item = &Colleague> {
        self.consults.open.iter().filter_map(|consult| consult.colleague.as_ref())
    }

    /// The agents who cannot answer a request to a queue, because they are involved already.
    pub(crate) fn involved_agents(&self, consult: &OpenConsult) -> Vec<AgentId> {
        let serving = self.present.iter().filter(|here| here.is_serving());
        let serving = serving.filter_map(|here| here.party.agent.as_ref());
        let invited = self.consults.open.iter().filter_map(OpenConsult::agent);
        let mut agents: Vec<AgentId> = serving.chain(invited).chain(&consult.inviter).cloned().collect();
        agents.sort();
        agents.dedup();
        agents
    }
}
