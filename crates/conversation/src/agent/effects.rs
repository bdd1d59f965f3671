//! What an agent's day wants of others now, and when it wants to be woken. Level-triggered: the worker compares with what it
//! has done and repeats what is not answered. Never performs anything.

use super::day::{AgentDay, Reservation};
use super::event::Stage;
use super::presence::DevicePresence;
use crate::limits;
use crate::session::input::FromAgent;
use crate::types::routing::Availability;
use crate::types::{Purpose, ReservationId, Seq, SessionId, Time};

/// Something wanted, once what it rests on is published.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingAgentEffect {
    /// The event that must be published first.
    pub after: Seq,
    /// What.
    pub want: AgentEffect,
}

/// What is wanted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentEffect {
    /// The matchmakers of these queues know that the agent is signed in. `free` is 0 while not ready: then nothing is
    /// proposed, but the queue has somebody.
    Announce(Availability),
    /// The matchmakers know that the agent is not signed in.
    Gone,
    /// A session is told or asked until it answers.
    Tell {
        /// Which.
        session: SessionId,
        /// What.
        message: FromAgent,
    },
    /// A session is asked, rarely, whether it still uses what is engaged: a session that was lost must not hold capacity for
    /// ever. Nobody waits for the answer.
    Check {
        /// Which.
        session: SessionId,
        /// The question.
        message: FromAgent,
    },
    /// The day is over: its record is stored and its journal removed; the next day begins if anything is held or signed in.
    SealDay,
}

impl AgentDay {
    /// All that is wanted at `now`: the sessions first, then one `Announce` or `Gone`. A day that has ended wants
    /// `SealDay`, after `Gone` if it ended with a sign-out.
    #[must_use]
    pub fn effects(&self, now: Time) -> Vec<PendingAgentEffect> {
        if self.seq() == Seq(0) {
            return Vec::new();
        }
        let after = self.seq();
        if self.ended().is_some() {
            let gone = self.signed_in().is_empty().then_some(AgentEffect::Gone);
            let wants = gone.into_iter().chain([AgentEffect::SealDay]);
            return wants.map(|want| PendingAgentEffect { after, want }).collect();
        }
        let now = now.max(self.last_at());
        let displaced = self.displaced();
        let tell = |(id, known): (&ReservationId, &Reservation)| {
            self.tell((*id, known), displaced.contains(id), now)
        };
        let mut effects: Vec<_> = self.held().iter().filter_map(tell).collect();
        effects.push(PendingAgentEffect { after, want: self.announce(now) });
        effects
    }

    fn announce(&self, now: Time) -> AgentEffect {
        if self.signed_in().is_empty() {
            return AgentEffect::Gone;
        }
        let (ready, load) = (self.all.ready, self.load());
        let takes_offers = ready && !self.is_cooling_down(now);
        // An open offer sends the agent to the back, but costs them their turn only if they accept it.
        let is_open = |known: &Reservation| known.held.stage != Stage::Engaged && known.held.terms.weight > 0;
        let has_offer = self.held().values().any(is_open);
        AgentEffect::Announce(Availability {
            queues: self.all.queues.clone(),
            ready,
            free: if takes_offers { self.all.capacity.saturating_sub(load.total()) } else { 0 },
            free_consults: if ready { load.free_consults() } else { 0 },
            idle_since: if has_offer { self.last_at() } else { self.all.idle_since },
            load: load.total(),
            capacity: self.all.capacity,
        })
    }

    /// One message per reservation. After the deadline it asks whether the reservation is still used. Before,
    /// it reports the reservation, or that the agent can no longer accept it.
    fn tell(
        &self,
        (reservation, known): (ReservationId, &Reservation),
        is_displaced: bool,
        now: Time,
    ) -> Option<PendingAgentEffect> {
        let held = &known.held;
        let agent = self.all.agent.clone();
        let (queue, deadline) = (held.queue.clone(), held.deadline);
        let overdue = deadline.plus(limits::AGENT_HOLDS_GRACE) <= now;
        let lost_queue = held.terms.purpose == Purpose::Offer && !self.all.queues.contains(&queue);
        let is_dropped = self.signed_in().is_empty() || lost_queue || is_displaced;
        let message = match held.stage {
            Stage::Engaged if self.all.left => {
                let message = FromAgent::Left { reservation, agent };
                return Some(PendingAgentEffect {
                    after: self.seq(),
                    want: AgentEffect::Tell { session: held.session, message },
                });
            }
            Stage::Engaged if overdue => {
                let message = FromAgent::Holds { reservation, agent };
                let want = AgentEffect::Check { session: held.session, message };
                return Some(PendingAgentEffect { after: known.by, want });
            }
            Stage::Engaged => return None,
            Stage::Reserved | Stage::Offered if overdue => FromAgent::Holds { reservation, agent },
            Stage::Reserved | Stage::Offered if held.terms.purpose == Purpose::Pull => return None,
            // The cause is itself an event, which must be published before the session is told.
            Stage::Reserved | Stage::Offered if is_dropped => {
                let want = AgentEffect::Tell {
                    session: held.session,
                    message: FromAgent::GaveUp { reservation, agent },
                };
                return Some(PendingAgentEffect { after: self.seq(), want });
            }
            Stage::Reserved => {
                FromAgent::Reserved { reservation, agent, queue, deadline, terms: held.terms.clone() }
            }
            Stage::Offered => return None,
        };
        Some(PendingAgentEffect {
            after: known.by,
            want: AgentEffect::Tell { session: held.session, message },
        })
    }

    /// When `Clock` or `effects` will have something new to say after `now`; a time that has passed means that `Clock` has.
    #[must_use]
    pub fn next_wake(&self, presence: &DevicePresence, now: Time) -> Option<Time> {
        if !self.is_open() {
            return None;
        }
        let absent = self.signed_in().keys().filter_map(|device| presence.absent_at(device));
        // An overdue question is among the effects already and needs no wake-up.
        let overdue = self.held().values().map(|known| known.held.deadline.plus(limits::AGENT_HOLDS_GRACE));
        let upcoming = overdue.chain(self.all.cooldown_until).filter(|at| *at > now);
        let expiries = self.work().values().map(|work| work.until);
        absent.chain(upcoming).chain(expiries).chain([self.ends_at()]).min()
    }

    /// When the day is over whatever happens.
    pub(super) fn ends_at(&self) -> Time {
        self.all.opened_at.plus(if self.is_empty() {
            limits::AGENT_ABSENT_AFTER
        } else {
            limits::AGENT_DAY_MAX
        })
    }
}
