//! Grants reservations: for the matchmaker's proposals, for invitations to a consult, and for pulls. This is
//! the only place where capacity is granted (promise P9). A known reservation id gets its original result.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Invitation, Purpose, ReservationId, SessionId, Terms, Time};

use super::day::AgentDay;
use super::decide::{AgentReceipt, Decided};
use super::event::{AgentEventKind, Held, Pull, Stage};
use super::rejection::AgentRejection;
use crate::session::input::FromAgent;

/// How long a pull's reservation waits for the session to assign the conversation, in milliseconds.
pub const PULL_TIMEOUT: u64 = 10_000;

/// Who asks for a reservation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// The agent must be ready and serve the queue.
    Matchmaker,
    /// The agent was named and only has to be signed in. They may exceed their capacity by `extra`.
    Named { extra: u32 },
}

impl Pull {
    /// The id of this pull's reservation, which is the same in every retry.
    #[must_use]
    pub fn reservation(&self, agent: &AgentId) -> ReservationId {
        let name = format!("pull\0{}\0{}\0{}", agent.0, self.session, self.request.0);
        ReservationId(xxhash_rust::xxh3::xxh3_128(name.as_bytes()))
    }
}

impl AgentDay {
    pub(super) fn reserve(&self, (id, new): (ReservationId, Held), source: Source, now: Time) -> Decided {
        if let Some(known) = self.all.held.get(&id) {
            let same = known.held.session == new.session;
            return if same {
                Ok((Vec::new(), AgentReceipt::Reserved))
            } else {
                Err(AgentRejection::Conflict)
            };
        }
        if self.past(id).is_some() {
            return Err(AgentRejection::Over);
        }
        self.check_reservation(&new, source, now)?;
        let Held { session, queue, deadline, terms, .. } = new;
        let reserved = AgentEventKind::Reserved { reservation: id, session, queue, deadline, terms };
        Ok((vec![reserved], AgentReceipt::Reserved))
    }

    fn check_reservation(&self, new: &Held, source: Source, now: Time) -> Result<(), AgentRejection> {
        if new.deadline <= now || new.deadline.since(now) > limits::OFFER_TIMEOUT_MAX {
            return Err(AgentRejection::BadDeadline);
        }
        if self.all.devices.is_empty() {
            return Err(AgentRejection::NotSignedIn);
        }
        let extra = match source {
            Source::Named { extra } => extra,
            Source::Matchmaker if !self.all.ready || !self.all.queues.contains(&new.queue) => {
                return Err(AgentRejection::NotReady);
            }
            Source::Matchmaker if new.terms.weight > 0 && self.is_cooling_down(now) => {
                return Err(AgentRejection::NotReady);
            }
            Source::Matchmaker => 0,
        };
        self.load().admit_held(self.all.capacity.saturating_add(extra), new)?;
        if source == Source::Matchmaker && self.is_asked_already(new) {
            return Err(AgentRejection::Conflict);
        }
        Ok(())
    }

    /// An evicted matchmaker and its successor may both propose the same request.
    fn is_asked_already(&self, new: &Held) -> bool {
        self.all.held.values().map(|known| &known.held).any(|held| {
            (held.session, held.terms.purpose) == (new.session, new.terms.purpose)
                && held.stage != Stage::Engaged
        })
    }

    /// The session learns of the reservation through [`AgentDay::effects`], and of a rejection at once.
    pub(super) fn invite(&self, session: SessionId, invitation: &Invitation, now: Time) -> Decided {
        let Invitation { reservation, ref queue, deadline, weight, consult } = *invitation;
        let terms = Terms::new(weight, Purpose::Consult(consult));
        let held = Held { session, queue: queue.clone(), deadline, stage: Stage::Reserved, terms };
        match self.reserve((reservation, held), Source::Named { extra: 0 }, now) {
            Ok((events, _)) => Ok((events, AgentReceipt::Done)),
            Err(_) => {
                let rejected = FromAgent::GaveUp { reservation, agent: self.all.agent.clone() };
                Ok((Vec::new(), AgentReceipt::Answer(rejected)))
            }
        }
    }

    pub(super) fn pull(&self, pull: &Pull, now: Time) -> Decided {
        let held = Held {
            session: pull.session,
            queue: pull.queue.clone(),
            deadline: now.plus(PULL_TIMEOUT),
            stage: Stage::Reserved,
            terms: Terms::new(pull.weight, Purpose::Pull),
        };
        let source = Source::Named { extra: pull.allowance.saturating_mul(pull.weight) };
        self.reserve((pull.reservation(&self.all.agent), held), source, now)
    }
}
