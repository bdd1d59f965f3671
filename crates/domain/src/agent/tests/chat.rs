//! A real session for the tests in `agreement`. Its customer waits for an agent, and is transferred back to
//! the queue.

use holdfast_base::types::{PartyId, Seq};
use holdfast_config::center::{Agent, Center, Queue, Service, StaffRole, Texts, Timers};

use super::agreement::SessionSide;
use super::*;
use crate::session::event::{Actor, AfterLeave, Event, EventKind, SessionInit, TransferTo};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::{DecisionContext, Effect, Presence, Session};

pub(super) struct Chat {
    session: Session,
    presence: Presence,
    center: Center,
    request_count: u32,
    current: Option<(u128, bool)>,
}

impl Chat {
    fn decide(&mut self, input: &Input, now: Time) -> Option<ReservationReply> {
        let rules = DecisionContext {
            service: &self.center.services["chat"],
            service_queue: &self.center.queues["q"],
            is_service_open: true,
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: 0,
            center: &self.center,
            queues: &(),
            masks: &holdfast_text::masking::Masks::default(),
        };
        let decision = self.session.decide(&mut self.presence, input, &rules, now).ok()?;
        for draft in decision.drafts {
            let event = draft.into_event(self.session.seq().next(), now.max(self.session.last_event_at()));
            self.session.apply(&event);
            self.track_reservation(&event);
        }
        decision.reservation_reply
    }

    fn track_reservation(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Offered { reservation, .. } => self.current = Some((reservation.0, false)),
            EventKind::Assigned { reservation, .. } => self.current = Some((reservation.0, true)),
            EventKind::OfferEnded { reservation, .. } | EventKind::Concluded { reservation, .. } => {
                self.current.take_if(|(id, _)| *id == reservation.0);
            }
            _ => {}
        }
    }

    fn request(&mut self, by: Actor, act: Act, now: Time) {
        self.request_count += 1;
        let id = MessageId(format!("ask-{}", self.request_count));
        self.decide(&Input::Request(ActRequest { by, id, known_seq: None, act }), now);
    }
}

fn ann() -> Actor {
    Actor::Staff(AgentId("ann".into()))
}

fn center() -> Center {
    let service = Service {
        unit: "main".into(),
        queue: "q".into(),
        greeting: None,
        hours: None,
        at_closing: holdfast_config::center::AtClosing::default(),
        dispositions: Vec::new(),
        anonymous: true,
        timers: Timers::default(),
        texts: Texts::default(),
        rate: holdfast_config::center::Rate::default(),
        identity_key: None,
        ..Service::default()
    };
    let agent = Agent {
        nick: "Ann".into(),
        units: vec!["main".into()],
        roles: vec![StaffRole::Agent],
        queues: vec!["q".into()],
        capacity: 2,
        ..Agent::default()
    };
    let queue =
        Queue { unit: "main".into(), offer_timeout: 30_000, limit: 100, priority: 0, ..Queue::default() };
    let mut center = Center { version: 1, ..Center::default() };
    center.services.insert("chat".into(), service);
    center.queues.insert("q".into(), queue);
    center.agents.insert(AgentId("ann".into()), agent);
    center
}

impl SessionSide for Chat {
    fn new(index: u8, _: bool) -> Self {
        let session = Session::new(SessionId([index; 16]));
        let now = Time(1_000_000);
        let presence = Presence::starting_at(now);
        let mut chat = Self { session, presence, center: center(), request_count: 0, current: None };
        let init = SessionInit {
            service: "chat".into(),
            unit: "main".into(),
            config_version: 1,
            contact_attributes: std::collections::BTreeMap::new(),
            signed_subject: None,
            creator: Actor::Party(PartyId(1)),
            data: std::collections::BTreeMap::new(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        let create =
            Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None };
        chat.request(Actor::Party(PartyId(1)), create, now);
        chat.presence.on_connected(PartyId(1), now);
        let seeks = chat.session.effects().iter().any(|effect| matches!(effect.effect, Effect::FindAgent(_)));
        assert!(seeks && chat.session.seq() > Seq(1), "the chat waits for an agent");
        chat
    }

    /// Does nothing, because a real session seeks an agent exactly while it is queued.
    fn set_seeking(&mut self, _: bool) {}

    fn accept(&mut self, now: Time) {
        if let Some((id, false)) = self.current {
            self.request(ann(), Act::Accept { reservation: ReservationId(id) }, now);
        }
    }

    fn finish(&mut self, assigned: bool, now: Time) {
        match self.current {
            Some((id, false)) if !assigned => {
                self.request(ann(), Act::Decline { reservation: ReservationId(id) }, now);
            }
            Some((_, true)) if assigned => {
                self.request(ann(), Act::Transfer { target: TransferTo::Queue("q".into()) }, now);
                if self.current.is_some() {
                    self.request(ann(), Act::Conclude { disposition: None, note: None }, now);
                }
                if self.current.is_some() {
                    self.request(Actor::Party(PartyId(1)), Act::Leave { then: AfterLeave::Close }, now);
                }
            }
            Some(_) | None => {}
        }
    }

    fn tick(&mut self, now: Time) {
        loop {
            let before = self.session.seq();
            self.decide(&Input::Clock, now);
            if self.session.seq() == before {
                return;
            }
        }
    }

    fn receive(&mut self, message: &FromAgent, now: Time) -> ReservationReply {
        self.decide(&Input::Agent(message.clone()), now).expect("every question of a journal has an answer")
    }

    fn current_reservation(&self) -> Option<(u128, bool)> {
        self.current
    }

    fn outbox(&self) -> Vec<(u128, ReservationCommand)> {
        let commands = self.session.effects().into_iter().filter_map(|effect| match effect.effect {
            Effect::ReservationCommand { reservation, command, .. } => Some((reservation.0, command)),
            _ => None,
        });
        commands.collect()
    }

    fn uses_only_held_reservations(&self) -> bool {
        false
    }
}
