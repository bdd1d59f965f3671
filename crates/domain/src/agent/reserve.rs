//! Grants reservations: for the matchmaker's proposals, for invitations to a consult, and for pulls. This is
//! the only place where capacity is granted (promise P9). A known reservation id gets its original result.

use holdfast_base::limits;
use holdfast_base::types::{
    AgentId, ConsultInvitation, ReservationId, ReservationPurpose, ReservationTerms, SessionId, Time,
};

use super::day::AgentDay;
use super::decide::{AgentReceipt, Decided};
use super::event::{AgentEventKind, HeldReservation, Pull, Stage};
use super::rejection::AgentRejection;
use crate::session::input::FromAgent;

/// How long a pull's reservation waits for the session to assign the conversation, in milliseconds.
pub const PULL_TIMEOUT_MS: u64 = 10_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Requester {
    /// The agent must be ready and serve the queue.
    Matchmaker,
    /// The agent was named and only has to be signed in. They may exceed their capacity by `extra_capacity`.
    ByName { extra_capacity: u32 },
}

impl Pull {
    /// The id of this pull's reservation, which is the same in every retry.
    #[must_use]
    pub fn reservation_id(&self, agent: &AgentId) -> ReservationId {
        let name = format!("pull\0{}\0{}\0{}", agent.0, self.session, self.request_id.0);
        ReservationId(xxhash_rust::xxh3::xxh3_128(name.as_bytes()))
    }
}

impl AgentDay {
    pub(super) fn reserve(
        &self,
        id: ReservationId,
        new: HeldReservation,
        requester: Requester,
        now: Time,
    ) -> Decided {
        if let Some(known) = self.state.reservations.get(&id) {
            let same = known.held.session == new.session;
            return if same {
                Ok((Vec::new(), AgentReceipt::Reserved))
            } else {
                Err(AgentRejection::Conflict)
            };
        }
        if self.past_reservation(id).is_some() {
            return Err(AgentRejection::Over);
        }
        self.check_reservation(&new, requester, now)?;
        let HeldReservation { session, queue, offer_deadline: deadline, terms, .. } = new;
        let reserved = AgentEventKind::Reserved { reservation: id, session, queue, deadline, terms };
        Ok((vec![reserved], AgentReceipt::Reserved))
    }

    fn check_reservation(
        &self,
        new: &HeldReservation,
        requester: Requester,
        now: Time,
    ) -> Result<(), AgentRejection> {
        if new.offer_deadline <= now || new.offer_deadline.since(now) > limits::OFFER_TIMEOUT_MAX_MS {
            return Err(AgentRejection::BadDeadline);
        }
        if self.state.devices.is_empty() {
            return Err(AgentRejection::NotSignedIn);
        }
        let extra = match requester {
            Requester::ByName { extra_capacity } => extra_capacity,
            Requester::Matchmaker if !self.state.ready || !self.state.queues.contains(&new.queue) => {
                return Err(AgentRejection::NotReady);
            }
            Requester::Matchmaker if new.terms.weight > 0 && self.is_cooling_down(now) => {
                return Err(AgentRejection::NotReady);
            }
            Requester::Matchmaker => 0,
        };
        self.load().check_held_fits(self.state.capacity.saturating_add(extra), new)?;
        if requester == Requester::Matchmaker && self.is_duplicate_proposal(new) {
            return Err(AgentRejection::Conflict);
        }
        Ok(())
    }

    /// An evicted matchmaker and its successor may both propose the same request.
    fn is_duplicate_proposal(&self, new: &HeldReservation) -> bool {
        self.state.reservations.values().map(|known| &known.held).any(|held| {
            (held.session, held.terms.purpose) == (new.session, new.terms.purpose)
                && held.stage != Stage::Engaged
        })
    }

    /// The session learns of the reservation through [`AgentDay::effects`], and of a rejection at once.
    pub(super) fn invite(&self, session: SessionId, invitation: &ConsultInvitation, now: Time) -> Decided {
        let ConsultInvitation { reservation, ref queue, deadline, weight, consult_seq } = *invitation;
        let terms = ReservationTerms::new(weight, ReservationPurpose::Consult(consult_seq));
        let held = HeldReservation {
            session,
            queue: queue.clone(),
            offer_deadline: deadline,
            stage: Stage::Reserved,
            terms,
        };
        match self.reserve(reservation, held, Requester::ByName { extra_capacity: 0 }, now) {
            Ok((events, _)) => Ok((events, AgentReceipt::Done)),
            Err(_) => {
                let rejected = FromAgent::GaveUp { reservation, agent: self.state.agent.clone() };
                Ok((Vec::new(), AgentReceipt::SessionResponse(rejected)))
            }
        }
    }

    pub(super) fn pull(&self, pull: &Pull, now: Time) -> Decided {
        let held = HeldReservation {
            session: pull.session,
            queue: pull.queue.clone(),
            offer_deadline: now.plus(PULL_TIMEOUT_MS),
            stage: Stage::Reserved,
            terms: ReservationTerms::new(pull.weight, ReservationPurpose::Pull),
        };
        let requester =
            Requester::ByName { extra_capacity: pull.overload_allowance.saturating_mul(pull.weight) };
        self.reserve(pull.reservation_id(&self.state.agent), held, requester, now)
    }
}
