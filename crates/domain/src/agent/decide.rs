//! Decides the events for an input to an `AgentDay`, the state of one agent's working day. Deciding does not
//! change that state.

use holdfast_base::limits;
use holdfast_base::types::{Alert, MessageId, ReservationId, Seq, Time};
use holdfast_config::center::Center;

use super::day::{AgentDay, CarriedOver, PastReservation};
use super::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput, HeldReservation, ReleaseReason, Stage};
use super::presence::DevicePresence;
use super::rejection::AgentRejection;
use super::reserve::Requester;
use crate::session::event::ReservationCommand;
use crate::session::input::{FromAgent, ReservationReply};

/// The result of an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentDecision {
    /// Events to append, in order. The worker assigns their seq and time.
    pub drafts: Vec<AgentDraft>,
    /// The response, which is sent once the drafts and all earlier events are published.
    pub receipt: AgentReceipt,
}

/// An event that has no seq or time yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentDraft {
    /// The request's id. Only the request's first event carries the id.
    pub request_id: Option<MessageId>,
    pub kind: AgentEventKind,
}

/// The response to an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentReceipt {
    /// The input has been applied, or was a duplicate of an applied input.
    Done,
    /// Tells the matchmaker that the reservation is held.
    Reserved,
    SessionResponse(FromAgent),
}

pub(super) type Decided = Result<(Vec<AgentEventKind>, AgentReceipt), AgentRejection>;

impl AgentDay {
    /// The first event of a day. It carries over the previous day's remaining reservations and external work
    /// (work in another system, such as a phone call).
    #[must_use]
    pub fn open_event(
        &self,
        CarriedOver { reservations: held, external_work: work }: CarriedOver,
    ) -> AgentEventKind {
        AgentEventKind::Opened { agent: self.state.agent.clone(), held, work }
    }

    /// The events that start the next day after `self` has ended: `Opened`, a `SignedIn` for each device that
    /// is still signed in, and the agent's `State`.
    #[must_use]
    pub fn next_day_events(&self) -> Vec<AgentEventKind> {
        let mut events = vec![self.open_event(self.carried_over())];
        let sign_in = |(device, details): (&String, &super::day::Device)| AgentEventKind::SignedIn {
            device: device.clone(),
            capacity: details.capacity,
            queues: details.queues.clone(),
        };
        // The latest sign-in determines the capacity and queues, so repeat the sign-ins in their original
        // order.
        let mut devices: Vec<_> = self.state.devices.iter().collect();
        devices.sort_by_key(|(_, details)| details.since);
        events.extend(devices.into_iter().map(sign_in));
        if !self.state.devices.is_empty() && (self.state.ready || self.state.reason.is_some()) {
            events.push(AgentEventKind::State {
                ready: self.state.ready,
                reason: self.state.reason.clone(),
                changed_by: None,
            });
        }
        events
    }

    /// Decides the events for `input`. The time of the decision is `now` or the time of the last event,
    /// whichever is later.
    ///
    /// Before its `Opened` event, a day knows of no reservations and only responds to sessions' commands. If
    /// the previous day ended with reservations, the caller must first carry them over with
    /// [`Self::open_event`]. A day that has ended accepts only `Clock`.
    ///
    /// # Errors
    /// The input is rejected, and causes no events.
    pub fn decide(
        &self,
        presence: &mut DevicePresence,
        input: &AgentInput,
        center: &Center,
        now: Time,
    ) -> Result<AgentDecision, AgentRejection> {
        let now = now.max(self.last_event_at());
        let id = match input {
            AgentInput::Request { id, .. } => Some(id.clone()),
            AgentInput::Reserve { .. }
            | AgentInput::SessionCommand { .. }
            | AgentInput::Invite { .. }
            | AgentInput::Alert(_)
            | AgentInput::SessionReply { .. }
            | AgentInput::Clock => None,
        };
        let (mut what, receipt) = self.handle_input(presence, input, center, now)?;
        self.end_if_over(&mut what, now);
        let mut id = id;
        let drafts = what.into_iter().map(|what| AgentDraft { request_id: id.take(), kind: what }).collect();
        Ok(AgentDecision { drafts, receipt })
    }

    fn handle_input(
        &self,
        presence: &mut DevicePresence,
        input: &AgentInput,
        center: &Center,
        now: Time,
    ) -> Decided {
        if self.state.carried_reservations.is_some() && *input != AgentInput::Clock {
            return Err(AgentRejection::Ended);
        }
        match input {
            AgentInput::SessionCommand { reservation, command, missed } => {
                Ok(self.handle_command(*reservation, *command, *missed, center, now))
            }
            AgentInput::Invite { session, invitation } => self.invite(*session, invitation, now),
            AgentInput::Alert(woken) => Ok((Vec::new(), self.handle_alert(woken.alert))),
            AgentInput::Clock => Ok((self.handle_clock(presence, now), AgentReceipt::Done)),
            // `EndBusy` succeeds even if the external work that it names does not exist. So it also succeeds
            // before the day has been opened, when there is no such work.
            AgentInput::Request { act: AgentAct::EndBusy { .. }, .. } if self.state.seq == Seq(0) => {
                Ok((Vec::new(), AgentReceipt::Done))
            }
            AgentInput::Request { .. } | AgentInput::Reserve { .. } | AgentInput::SessionReply { .. }
                if self.state.seq == Seq(0) =>
            {
                Err(AgentRejection::NotOpen)
            }
            AgentInput::Request { act, .. } => self.handle_act(presence, act, now),
            AgentInput::Reserve { reservation, session, queue, deadline, terms } => {
                let session = *session;
                let queue = queue.clone();
                let deadline = *deadline;
                let held = HeldReservation {
                    session,
                    queue,
                    offer_deadline: deadline,
                    stage: Stage::Reserved,
                    terms: terms.clone(),
                };
                self.reserve(*reservation, held, Requester::Matchmaker, now)
            }
            AgentInput::SessionReply { reservation, reply } => {
                Ok((self.on_session_reply(*reservation, *reply), AgentReceipt::Done))
            }
        }
    }

    fn handle_act(&self, presence: &mut DevicePresence, act: &AgentAct, now: Time) -> Decided {
        let what = match act {
            AgentAct::SignIn { device, capacity, queues } => {
                check_name("device", device)?;
                self.check_sign_in(device, *capacity, queues)?;
                presence.on_request(device, now);
                let known = self.state.devices.get(device);
                let same = known.is_some_and(|details| {
                    (details.capacity, &details.queues) == (*capacity, queues)
                        && (self.state.capacity, &self.state.queues) == (*capacity, queues)
                });
                let device = device.clone();
                let queues = queues.clone();
                (!same).then_some(AgentEventKind::SignedIn { device, capacity: *capacity, queues })
            }
            AgentAct::SignOut { device } => {
                let known = self.state.devices.contains_key(device);
                known.then(|| AgentEventKind::SignedOut { device: device.clone(), absent: false })
            }
            AgentAct::SetReady { ready, reason } => self.set_state(*ready, reason.as_deref(), None)?,
            AgentAct::ForceState { ready, reason, by } => {
                self.set_state(*ready, reason.as_deref(), Some(by.clone()))?
            }
            AgentAct::SetBusy { work, weight, ttl_ms } => Some(self.set_busy(work, *weight, *ttl_ms, now)?),
            AgentAct::EndBusy { work } => self.end_busy(work),
            AgentAct::Pull(pull) => return self.pull(pull, now),
        };
        Ok((what.into_iter().collect(), AgentReceipt::Done))
    }

    fn set_state(
        &self,
        ready: bool,
        reason: Option<&str>,
        by: Option<String>,
    ) -> Result<Option<AgentEventKind>, AgentRejection> {
        if let Some(reason) = reason {
            check_name("reason", reason)?;
        }
        if self.state.devices.is_empty() {
            return Err(AgentRejection::NotSignedIn);
        }
        let changed = || AgentEventKind::State { ready, reason: reason.map(str::to_owned), changed_by: by };
        Ok((self.readiness() != (ready, reason)).then(changed))
    }

    fn check_sign_in(&self, device: &str, capacity: u32, queues: &[String]) -> Result<(), AgentRejection> {
        if capacity > limits::AGENT_CAPACITY_MAX {
            return Err(AgentRejection::Malformed {
                field: "capacity",
                requirement: "must have a capacity from 0 to 1000",
            });
        }
        if queues.len() > limits::AGENT_QUEUES_MAX {
            return Err(AgentRejection::Malformed {
                field: "queues",
                requirement: "has more than 256 queues",
            });
        }
        let limit = limits::AGENT_DEVICES_MAX;
        if self.state.devices.len() >= limit && !self.state.devices.contains_key(device) {
            return Err(AgentRejection::TooManyDevices { limit });
        }
        Ok(())
    }

    /// Handles a session's command to engage or release a reservation. See the lower half of the table in
    /// [`crate::agent`].
    fn handle_command(
        &self,
        id: ReservationId,
        command: ReservationCommand,
        missed: bool,
        center: &Center,
        now: Time,
    ) -> (Vec<AgentEventKind>, AgentReceipt) {
        let done = AgentReceipt::SessionResponse(FromAgent::CommandDone { reservation: id, command });
        let active = self.state.reservations.get(&id).map(|known| &known.held);
        let engage = || vec![AgentEventKind::Engaged { reservation: id }];
        let fits = |held: &HeldReservation| {
            !self.state.devices.is_empty() && self.load().check_held_fits(self.state.capacity, held).is_ok()
        };
        match (command, active, self.past_reservation(id)) {
            (ReservationCommand::Engage, Some(held), _) if held.stage == Stage::Engaged => (Vec::new(), done),
            (ReservationCommand::Engage, Some(_), _) => (engage(), done),
            (ReservationCommand::Engage, None, Some(PastReservation::Denied(held))) if fits(held) => {
                (engage(), done)
            }
            (ReservationCommand::Engage, None, Some(_) | None) => {
                let agent = self.state.agent.clone();
                (Vec::new(), AgentReceipt::SessionResponse(FromAgent::GaveUp { reservation: id, agent }))
            }
            (ReservationCommand::Release, Some(held), _)
            | (ReservationCommand::Release, None, Some(PastReservation::Denied(held))) => {
                (self.release(id, held, missed, center, now), done)
            }
            (ReservationCommand::Release, None, Some(PastReservation::Released) | None) => (Vec::new(), done),
        }
    }

    /// Handles an alert without adding an event. The worker passes the alert to the agent's connections.
    fn handle_alert(&self, alert: Alert) -> AgentReceipt {
        if self.state.devices.is_empty() {
            return AgentReceipt::SessionResponse(FromAgent::Absent {
                agent: self.state.agent.clone(),
                alert_seq: alert.seq,
            });
        }
        AgentReceipt::Done
    }

    /// Handles a session's reply. See the upper half of the table in [`crate::agent`]. `Acknowledged` frees
    /// no capacity. To give up a reservation, the session sends a separate release command.
    fn on_session_reply(&self, id: ReservationId, answer: ReservationReply) -> Vec<AgentEventKind> {
        let Some(known) = self.state.reservations.get(&id) else { return Vec::new() };
        match (answer, known.held.stage) {
            (ReservationReply::Held, Stage::Reserved) => vec![AgentEventKind::Offered { reservation: id }],
            (ReservationReply::Denied, Stage::Reserved | Stage::Offered) | (ReservationReply::NotHeld, _) => {
                vec![AgentEventKind::released(id, ReleaseReason::Denied)]
            }
            (ReservationReply::Held, Stage::Offered | Stage::Engaged)
            | (ReservationReply::Denied, Stage::Engaged)
            | (ReservationReply::Acknowledged, _) => Vec::new(),
        }
    }

    fn handle_clock(&self, presence: &mut DevicePresence, now: Time) -> Vec<AgentEventKind> {
        presence.drop_unused_devices(self);
        if !self.is_open() {
            return Vec::new();
        }
        let devices = self.state.devices.keys();
        let absent = devices.filter(|device| presence.absent_at(device).is_some_and(|at| at <= now));
        let signed_out =
            absent.map(|device| AgentEventKind::SignedOut { device: device.clone(), absent: true });
        signed_out.chain(self.expire_busy(now)).collect()
    }

    /// Ends the day when no device is signed in and the agent has no reservations or external work. Every day
    /// ends after 24 hours at the latest. If no sign-in follows the `Opened` event, the day ends after a
    /// shorter timeout.
    fn end_if_over(&self, events: &mut Vec<AgentEventKind>, now: Time) {
        if !self.is_open() {
            return;
        }
        let due = self.ends_at() <= now;
        let frees = |events: &AgentEventKind| {
            matches!(
                events,
                AgentEventKind::SignedOut { .. }
                    | AgentEventKind::Released { .. }
                    | AgentEventKind::BusyEnded { .. }
            )
        };
        let fills = |events: &AgentEventKind| matches!(events, AgentEventKind::SignedIn { .. });
        if events.iter().any(fills) || !(due || events.iter().any(frees)) {
            return;
        }
        let after = self.with_events(events, now);
        if due || after.is_empty() {
            let held = after
                .state
                .reservations
                .into_iter()
                .map(|(id, known)| (id, known.held.without_reasons()))
                .collect();
            events.push(AgentEventKind::Ended { held });
        }
    }

    /// Whether no device is signed in and the agent has no reservations or external work.
    pub(super) fn is_empty(&self) -> bool {
        self.state.devices.is_empty()
            && self.state.reservations.is_empty()
            && self.state.external_work.is_empty()
    }

    fn with_events(&self, what: &[AgentEventKind], now: Time) -> Self {
        let mut day = self.clone();
        for what in what {
            let event = AgentEvent { seq: day.seq().next(), at: now, request_id: None, kind: what.clone() };
            day.apply(&event);
        }
        day
    }

    pub(super) fn past_reservation(&self, id: ReservationId) -> Option<&PastReservation> {
        self.state.past_reservations.iter().rev().find(|(past, _)| *past == id).map(|(_, past)| past)
    }
}

pub(super) fn check_name(field: &'static str, text: &str) -> Result<(), AgentRejection> {
    let length = text.chars().count();
    if length == 0 || length > limits::AGENT_LABEL_CHARS_MAX || text.chars().any(char::is_control) {
        return Err(AgentRejection::Malformed {
            field,
            requirement: "must be one line of 1 to 64 characters",
        });
    }
    Ok(())
}
