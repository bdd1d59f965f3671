//! Tests of `AgentDay`, the state of an agent's working day: the events, responses and effects that each
//! input causes.

mod agreement;
mod capacity;
mod chat;
mod colleagues;
mod pauses;
mod presence;
mod weights;

use std::fmt::Write as _;

use holdfast_base::types::{AgentId, MessageId, ReservationId, ReservationTerms, SessionId, Time};
use holdfast_config::center::Center;

use super::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput};
use super::{AgentDay, AgentEffect, AgentReceipt, DevicePresence};
use crate::session::event::ReservationCommand;
use crate::session::input::{FromAgent, ReservationReply};

/// A minimal worker for one agent. The worker gives each event a seq and a time, and then immediately applies
/// and records the event.
struct Harness {
    day: AgentDay,
    presence: DevicePresence,
    center: Center,
    now: Time,
    events: Vec<AgentEvent>,
    request_count: u32,
}

impl Harness {
    fn with_open_day() -> Self {
        let day = AgentDay::new(AgentId("ann".into()), 1);
        let mut play = Self {
            day,
            presence: DevicePresence::default(),
            center: Center::default(),
            now: Time(0),
            events: Vec::new(),
            request_count: 0,
        };
        play.set_time(0);
        let first = play.day.open_event(Default::default());
        play.write(None, first);
        play
    }

    /// Creates a day in which the agent is signed in to queue `q` on the device `desk`, and is ready.
    fn with_ready_agent(capacity: u32) -> Self {
        let mut play = Self::with_open_day();
        play.sign_in("desk", capacity);
        play.request(AgentAct::SetReady { ready: true, reason: None });
        play
    }

    fn set_time(&mut self, seconds: u64) {
        self.now = Time(1_000_000 + seconds * 1_000);
    }

    fn write(&mut self, id: Option<MessageId>, kind: AgentEventKind) {
        let event = AgentEvent {
            seq: self.day.seq().next(),
            at: self.now.max(self.day.last_event_at()),
            request_id: id,
            kind,
        };
        self.day.apply(&event);
        self.events.push(event);
    }

    /// Applies an input, and describes the resulting events and response.
    fn apply(&mut self, input: &AgentInput) -> String {
        let decision = match self.day.decide(&mut self.presence, input, &self.center, self.now) {
            Ok(decision) => decision,
            Err(rejection) => return format!("refused: {rejection:?}"),
        };
        let mut text = String::new();
        for draft in decision.drafts {
            let _ = write!(text, "{} ", describe_event(&draft.kind));
            self.write(draft.request_id, draft.kind);
        }
        match decision.receipt {
            AgentReceipt::Done => {}
            AgentReceipt::Reserved => text.push_str("-> reserved"),
            AgentReceipt::SessionResponse(FromAgent::CommandDone { command, .. }) => {
                let _ = write!(text, "-> done {command:?}");
            }
            AgentReceipt::SessionResponse(other) => {
                let _ = write!(text, "-> {}", describe_message(&other));
            }
        }
        text.trim_end().to_owned()
    }

    fn request(&mut self, act: AgentAct) -> String {
        self.request_count += 1;
        let id = MessageId(format!("ask-{}", self.request_count));
        self.apply(&AgentInput::Request { id, act })
    }

    fn sign_in(&mut self, device: &str, capacity: u32) -> String {
        self.request(AgentAct::SignIn { device: device.into(), capacity, queues: vec!["q".into()] })
    }

    fn sign_out(&mut self, device: &str) -> String {
        self.request(AgentAct::SignOut { device: device.into() })
    }

    /// Proposes a reservation for a session, with an offer timeout of 30 seconds.
    fn reserve(&mut self, reservation: u128, session: u8) -> String {
        self.propose(reservation, session, ReservationTerms::default())
    }

    fn propose(&mut self, reservation: u128, session: u8, terms: ReservationTerms) -> String {
        let session = SessionId([session; 16]);
        let deadline = self.now.plus(30_000);
        self.apply(&AgentInput::Reserve {
            reservation: ReservationId(reservation),
            session,
            queue: "q".into(),
            deadline,
            terms,
        })
    }

    fn reply(&mut self, reservation: u128, answer: ReservationReply) -> String {
        self.apply(&AgentInput::SessionReply { reservation: ReservationId(reservation), reply: answer })
    }

    fn command(&mut self, reservation: u128, command: ReservationCommand) -> String {
        self.apply(&AgentInput::SessionCommand {
            reservation: ReservationId(reservation),
            command,
            missed: false,
        })
    }

    fn tick(&mut self) -> String {
        self.apply(&AgentInput::Clock)
    }

    fn pending_effects(&self) -> String {
        let wants = self.day.effects(self.now).into_iter().map(|effect| {
            assert!(effect.after_seq <= self.day.seq(), "an effect waits for an event that does not exist");
            match effect.effect {
                AgentEffect::AnnounceSignedIn(holdfast_base::types::routing::Availability {
                    free_capacity,
                    idle_since,
                    ..
                }) => {
                    format!(
                        "announce free {free_capacity} idle since {}",
                        idle_since.since(Time(1_000_000)) / 1_000
                    )
                }
                AgentEffect::AnnounceSignedOut => "gone".into(),
                AgentEffect::NotifySession { message, .. } => describe_message(&message),
                AgentEffect::CheckReservation { message, .. } => {
                    format!("rarely {}", describe_message(&message))
                }
                AgentEffect::ArchiveDay => "seal".into(),
            }
        });
        wants.collect::<Vec<_>>().join(", ")
    }

    fn next_wake_second(&self) -> Option<u64> {
        self.day.next_wake(&self.presence, self.now).map(|at| at.since(Time(1_000_000)) / 1_000)
    }
}

fn describe_event(what: &AgentEventKind) -> String {
    match what {
        AgentEventKind::Opened { .. } => "Opened".into(),
        AgentEventKind::SignedIn { device, .. } => format!("SignedIn({device})"),
        AgentEventKind::SignedOut { device, absent } => {
            format!("SignedOut({device}{})", if *absent { ", absent" } else { "" })
        }
        AgentEventKind::State { ready, .. } => if *ready { "Ready" } else { "NotReady" }.into(),
        AgentEventKind::Reserved { reservation, .. } => format!("Reserved({})", reservation.0),
        AgentEventKind::Offered { reservation } => format!("Offered({})", reservation.0),
        AgentEventKind::Engaged { reservation } => format!("Engaged({})", reservation.0),
        AgentEventKind::BusySet { work, details } => format!("BusySet({work}, {})", details.weight),
        AgentEventKind::BusyEnded { work, expired } => {
            format!("BusyEnded({work}{})", if *expired { ", expired" } else { "" })
        }
        AgentEventKind::Released { reservation, reason, .. } => {
            format!("Released({}, {reason:?})", reservation.0)
        }
        AgentEventKind::Ended { held } => format!("Ended(held {})", held.len()),
        AgentEventKind::Unknown(_) => "Later".into(),
    }
}

fn describe_message(message: &FromAgent) -> String {
    match message {
        FromAgent::Reserved { reservation, .. } => format!("tell reserved {}", reservation.0),
        FromAgent::GaveUp { reservation, .. } => format!("tell gave up {}", reservation.0),
        FromAgent::SignedOut { reservation, .. } => format!("tell left {}", reservation.0),
        FromAgent::CheckHeld { reservation, .. } => format!("ask holds {}", reservation.0),
        FromAgent::Absent { alert_seq, .. } => format!("tell absent {alert_seq}"),
        FromAgent::CommandDone { reservation, .. } => format!("tell done {}", reservation.0),
    }
}
