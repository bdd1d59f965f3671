//! Computes what the worker must do for an `AgentDay` (the state of one agent's working day), and when the
//! worker must next check that state. Effects are derived from the state: the worker compares them with the
//! effects that it has already performed, and repeats any effect that got no response.

use holdfast_base::limits;
use holdfast_base::types::routing::Availability;
use holdfast_base::types::{ReservationId, ReservationPurpose, Seq, SessionId, Time};

use super::day::{AgentDay, Reservation};
use super::event::Stage;
use super::presence::DevicePresence;
use crate::session::input::FromAgent;

/// An effect that must wait until an event is published.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingAgentEffect {
    /// The event that must be published first.
    pub after_seq: Seq,
    pub effect: AgentEffect,
}

/// An action that the worker must perform for an `AgentDay`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentEffect {
    /// Tell the matchmaker that the agent is signed in. While the agent is not ready, `free_capacity` is 0,
    /// so the matchmaker proposes no customers. The agent's queues still count as staffed.
    AnnounceSignedIn(Availability),
    AnnounceSignedOut,
    /// Send a message to a session until the session responds.
    NotifySession {
        session: SessionId,
        message: FromAgent,
    },
    /// After the agent has accepted an offer, occasionally ask the session whether the reservation is still
    /// needed. Otherwise a lost session could hold the agent's capacity forever. Nothing waits for the
    /// response.
    CheckReservation {
        session: SessionId,
        message: FromAgent,
    },
    /// Archive the `AgentDay` that has ended, and remove its journal. If the agent still has a reservation or
    /// a signed-in device, start the journal of the next day.
    ArchiveDay,
}

impl AgentDay {
    /// All pending effects at `now`: the messages to sessions, and then one `AnnounceSignedIn` or `AnnounceSignedOut`. A day that
    /// has ended returns `ArchiveDay` instead. If no device is signed in, `AnnounceSignedOut` precedes `ArchiveDay`.
    #[must_use]
    pub fn effects(&self, now: Time) -> Vec<PendingAgentEffect> {
        if self.seq() == Seq(0) {
            return Vec::new();
        }
        let after_seq = self.seq();
        if self.carried_reservations().is_some() {
            let gone = self.devices().is_empty().then_some(AgentEffect::AnnounceSignedOut);
            let wants = gone.into_iter().chain([AgentEffect::ArchiveDay]);
            return wants.map(|effect| PendingAgentEffect { after_seq, effect }).collect();
        }
        let now = now.max(self.last_event_at());
        let displaced = self.displaced_offers();
        let notification = |(id, known): (&ReservationId, &Reservation)| {
            self.notification(*id, known, displaced.contains(id), now)
        };
        let mut effects: Vec<_> = self.reservations().iter().filter_map(notification).collect();
        effects.push(PendingAgentEffect { after_seq, effect: self.announcement(now) });
        effects
    }

    fn announcement(&self, now: Time) -> AgentEffect {
        if self.devices().is_empty() {
            return AgentEffect::AnnounceSignedOut;
        }
        let is_ready = self.state.ready;
        let load = self.load();
        let takes_offers = is_ready && !self.is_cooling_down(now);
        // The matchmaker prefers agents who have been idle longer. While an offer is open, `idle_since` is
        // the time of the last event, so that this agent ranks last. If the agent declines or misses the
        // offer, the earlier `idle_since` applies again.
        let is_open = |known: &Reservation| known.held.stage != Stage::Engaged && known.held.terms.weight > 0;
        let has_offer = self.reservations().values().any(is_open);
        AgentEffect::AnnounceSignedIn(Availability {
            queues: self.state.queues.clone(),
            is_ready,
            free_capacity: if takes_offers { self.state.capacity.saturating_sub(load.total()) } else { 0 },
            free_consults: if is_ready { load.weightless_consults_left() } else { 0 },
            idle_since: if has_offer { self.last_event_at() } else { self.state.idle_since },
            used_capacity: load.total(),
            capacity: self.state.capacity,
        })
    }

    /// The message to send to a reservation's session, if any. Before the deadline, the message either
    /// announces the reservation or withdraws it. After the deadline, the message asks whether the session
    /// still uses the reservation.
    fn notification(
        &self,
        reservation: ReservationId,
        known: &Reservation,
        is_displaced: bool,
        now: Time,
    ) -> Option<PendingAgentEffect> {
        let held = &known.held;
        let agent = self.state.agent.clone();
        let queue = held.queue.clone();
        let deadline = held.offer_deadline;
        let overdue = deadline.plus(limits::RESERVATION_GRACE_MS) <= now;
        let lost_queue =
            held.terms.purpose == ReservationPurpose::Offer && !self.state.queues.contains(&queue);
        let is_dropped = self.devices().is_empty() || lost_queue || is_displaced;
        let message = match held.stage {
            Stage::Engaged if self.state.has_signed_out => {
                let message = FromAgent::SignedOut { reservation, agent };
                return Some(PendingAgentEffect {
                    after_seq: self.seq(),
                    effect: AgentEffect::NotifySession { session: held.session, message },
                });
            }
            Stage::Engaged if overdue => {
                let message = FromAgent::CheckHeld { reservation, agent };
                let effect = AgentEffect::CheckReservation { session: held.session, message };
                return Some(PendingAgentEffect { after_seq: known.stage_seq, effect });
            }
            Stage::Engaged => return None,
            Stage::Reserved | Stage::Offered if overdue => FromAgent::CheckHeld { reservation, agent },
            Stage::Reserved | Stage::Offered if held.terms.purpose == ReservationPurpose::Pull => {
                return None;
            }
            // The reservation was dropped because of an event, such as a sign-out. That event must be
            // published before the session is notified.
            Stage::Reserved | Stage::Offered if is_dropped => {
                let effect = AgentEffect::NotifySession {
                    session: held.session,
                    message: FromAgent::GaveUp { reservation, agent },
                };
                return Some(PendingAgentEffect { after_seq: self.seq(), effect });
            }
            Stage::Reserved => {
                FromAgent::Reserved { reservation, agent, queue, deadline, terms: held.terms.clone() }
            }
            Stage::Offered => return None,
        };
        Some(PendingAgentEffect {
            after_seq: known.stage_seq,
            effect: AgentEffect::NotifySession { session: held.session, message },
        })
    }

    /// The next time at which a `Clock` input would cause an event, or at which the result of `effects` would
    /// change. A time in the past means that `Clock` is due now.
    #[must_use]
    pub fn next_wake(&self, presence: &DevicePresence, now: Time) -> Option<Time> {
        if !self.is_open() {
            return None;
        }
        let absent = self.devices().keys().filter_map(|device| presence.absent_at(device));
        // Wake up when a reservation becomes overdue. A reservation that is already overdue needs no wake-up,
        // because `effects` already returns a message for it.
        let overdue = self
            .reservations()
            .values()
            .map(|known| known.held.offer_deadline.plus(limits::RESERVATION_GRACE_MS));
        let upcoming = overdue.chain(self.state.cooldown_until).filter(|at| *at > now);
        let expiries = self.external_work().values().map(|work| work.expires_at);
        absent.chain(upcoming).chain(expiries).chain([self.ends_at()]).min()
    }

    pub(super) fn ends_at(&self) -> Time {
        self.state.opened_at.plus(if self.is_empty() {
            limits::AGENT_ABSENT_AFTER_MS
        } else {
            limits::AGENT_DAY_MAX_MS
        })
    }
}
