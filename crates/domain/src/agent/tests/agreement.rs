//! Property tests of one agent and three sessions. The network loses, duplicates and reorders messages, and
//! the agent's journal may restart at any time. The agent's capacity must never be exceeded. Once the network
//! recovers, the agent's journal and the sessions must agree, and all capacity must eventually be released.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use super::chat::Chat;
use super::*;
use crate::agent::event::Stage;

const CAPACITY: u32 = 2;

#[derive(Clone, Debug)]
enum Step {
    Deliver(u8),
    Duplicate(u8),
    Lose(u8),
    PumpAgent,
    PumpSessions,
    Propose(u8),
    ProposeOld(u8),
    Accept(u8),
    Decline(u8),
    Conclude(u8),
    Seek(u8, bool),
    LoseSession(u8),
    Wait(u64),
    SignIn,
    SignOut,
    Ready(bool),
    Busy(u32),
    Restart,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        14 => any::<u8>().prop_map(Step::Deliver),
        2 => any::<u8>().prop_map(Step::Duplicate),
        1 => any::<u8>().prop_map(Step::Lose),
        4 => Just(Step::PumpAgent),
        3 => Just(Step::PumpSessions),
        3 => (0..3_u8).prop_map(Step::Propose),
        1 => any::<u8>().prop_map(Step::ProposeOld),
        4 => (0..3_u8).prop_map(Step::Accept),
        1 => (0..3_u8).prop_map(Step::Decline),
        2 => (0..3_u8).prop_map(Step::Conclude),
        3 => (0..3_u8, any::<bool>()).prop_map(|(session, seeks)| Step::Seek(session, seeks)),
        1 => (0..3_u8).prop_map(Step::LoseSession),
        2 => prop_oneof![12 => Just(1_000), 4 => Just(20_000), 1 => Just(70_000), 1 => Just(90_000_000)]
            .prop_map(Step::Wait),
        2 => Just(Step::SignIn),
        1 => Just(Step::SignOut),
        1 => any::<bool>().prop_map(Step::Ready),
        1 => (1..3_u32).prop_map(Step::Busy),
        1 => Just(Step::Restart),
    ]
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ReservationState {
    Offered { deadline: Time },
    Assigned,
    Over,
}

pub(super) trait SessionSide {
    fn new(index: u8, forgets: bool) -> Self;
    fn set_seeking(&mut self, seeks: bool);
    /// Simulates the loss of the session from the store, if the implementation supports that fault.
    fn simulate_loss(&mut self) {}
    fn accept(&mut self, now: Time);
    /// Ends the assignment if `assigned` is true, and the offer otherwise.
    fn finish(&mut self, assigned: bool, now: Time);
    fn tick(&mut self, now: Time);
    fn receive(&mut self, message: &FromAgent, now: Time) -> ReservationReply;
    /// The current reservation, and whether the agent has accepted it.
    fn current_reservation(&self) -> Option<(u128, bool)>;
    fn outbox(&self) -> Vec<(u128, ReservationCommand)>;
    fn uses_only_held_reservations(&self) -> bool;
}

/// A minimal implementation of the session's side. If `forgets` is true, the stub keeps no record of denied
/// or finished reservations.
#[derive(Default)]
struct StubSession {
    reservations: BTreeMap<u128, ReservationState>,
    denied: BTreeSet<u128>,
    outbox: BTreeSet<(u128, ReservationCommand)>,
    rejects_reservations: bool,
    forgets_reservations: bool,
}

impl StubSession {
    fn end(&mut self, id: u128) {
        self.reservations.insert(id, ReservationState::Over);
        // `Release` replaces a pending `Engage`.
        self.outbox.remove(&(id, ReservationCommand::Engage));
        self.outbox.insert((id, ReservationCommand::Release));
    }

    fn deny(&mut self, id: u128) -> ReservationReply {
        if !self.forgets_reservations {
            self.denied.insert(id);
        }
        ReservationReply::Denied
    }
}

impl SessionSide for StubSession {
    fn new(_: u8, forgets: bool) -> Self {
        Self { forgets_reservations: forgets, ..Self::default() }
    }

    fn set_seeking(&mut self, seeks: bool) {
        self.rejects_reservations = !seeks;
    }

    fn simulate_loss(&mut self) {
        *self = Self { forgets_reservations: true, ..Self::default() };
    }

    fn accept(&mut self, _: Time) {
        if let Some((id, false)) = self.current_reservation() {
            self.reservations.insert(id, ReservationState::Assigned);
            self.outbox.insert((id, ReservationCommand::Engage));
        }
    }

    fn finish(&mut self, assigned: bool, _: Time) {
        if let Some((id, _)) = self.current_reservation().filter(|(_, is)| *is == assigned) {
            self.end(id);
        }
    }

    fn tick(&mut self, now: Time) {
        let lapsed = |id: &u128| matches!(self.reservations[id], ReservationState::Offered { deadline } if deadline <= now);
        if let Some(id) = self.current_reservation().map(|(id, _)| id).filter(lapsed) {
            self.end(id);
        }
        if self.forgets_reservations {
            // Forget finished reservations, so that a duplicate of an old message looks new.
            let open: BTreeSet<_> = self.outbox.iter().map(|(id, _)| *id).collect();
            self.reservations.retain(|id, used| *used != ReservationState::Over || open.contains(id));
        }
    }

    fn receive(&mut self, message: &FromAgent, now: Time) -> ReservationReply {
        let id = message.reservation().expect("expected a message about a reservation").0;
        let known = self.reservations.get(&id).copied();
        match (message, known) {
            (
                FromAgent::Reserved { .. } | FromAgent::CheckHeld { .. },
                Some(ReservationState::Offered { .. } | ReservationState::Assigned),
            ) => ReservationReply::Held,
            (FromAgent::Reserved { .. }, Some(ReservationState::Over)) => ReservationReply::Denied,
            (FromAgent::CheckHeld { .. }, Some(ReservationState::Over) | None) => ReservationReply::NotHeld,
            (FromAgent::Reserved { deadline, .. }, None) => {
                let fits =
                    !self.rejects_reservations && self.current_reservation().is_none() && now < *deadline;
                if !fits || self.denied.contains(&id) {
                    return self.deny(id);
                }
                self.reservations.insert(id, ReservationState::Offered { deadline: *deadline });
                ReservationReply::Held
            }
            (FromAgent::GaveUp { .. }, None) => self.deny(id),
            // The agent's journal has already confirmed `Engage`, so this `GaveUp` is outdated.
            (FromAgent::GaveUp { .. }, Some(ReservationState::Assigned))
                if !self.outbox.contains(&(id, ReservationCommand::Engage)) =>
            {
                ReservationReply::Held
            }
            (
                FromAgent::GaveUp { .. },
                Some(ReservationState::Offered { .. } | ReservationState::Assigned),
            ) => {
                self.end(id);
                ReservationReply::Acknowledged
            }
            (FromAgent::GaveUp { .. }, Some(ReservationState::Over)) => ReservationReply::Acknowledged,
            (FromAgent::SignedOut { .. }, Some(ReservationState::Assigned)) => {
                self.end(id);
                ReservationReply::Acknowledged
            }
            (FromAgent::SignedOut { .. }, _) => ReservationReply::NotHeld,
            (FromAgent::Absent { .. }, _) => ReservationReply::Acknowledged,
            (FromAgent::CommandDone { command, .. }, _) => {
                self.outbox.remove(&(id, *command));
                ReservationReply::Acknowledged
            }
        }
    }

    fn current_reservation(&self) -> Option<(u128, bool)> {
        let (id, used) = self.reservations.iter().find(|(_, used)| **used != ReservationState::Over)?;
        Some((*id, *used == ReservationState::Assigned))
    }

    fn outbox(&self) -> Vec<(u128, ReservationCommand)> {
        self.outbox.iter().copied().collect()
    }

    fn uses_only_held_reservations(&self) -> bool {
        !self.forgets_reservations
    }
}

#[derive(Clone, Debug)]
enum Message {
    ToSession(usize, FromAgent),
    ToAgent(AgentInput, usize),
}

struct World<S> {
    harness: Harness,
    sessions: [S; 3],
    in_flight: Vec<Message>,
    last_reservation: u128,
}

impl<S: SessionSide> World<S> {
    fn new(forgets: bool) -> Self {
        let sessions = [0, 1, 2].map(|index| S::new(index, forgets));
        Self {
            harness: Harness::with_ready_agent(CAPACITY),
            sessions,
            in_flight: Vec::new(),
            last_reservation: 0,
        }
    }

    /// Runs the steps, lets the network recover, and checks that both sides agree.
    fn run_and_check(steps: &[Step], forgets: bool) {
        let mut world = Self::new(forgets);
        for step in steps {
            world.step(step);
        }
        world.recover_network();
        world.assert_agreement();
        world.take_over();
        let now = world.harness.now;
        world.sessions.iter_mut().for_each(|session| session.finish(true, now));
        world.recover_network();
        world.assert_agreement();
        assert!(world.harness.day.reservations().is_empty(), "capacity was not released");
    }

    fn session(&mut self, index: u8) -> &mut S {
        &mut self.sessions[usize::from(index)]
    }

    fn step(&mut self, step: &Step) {
        match step {
            Step::Deliver(at) => self.deliver_or_drop(*at, true, true),
            Step::Duplicate(at) => self.deliver_or_drop(*at, true, false),
            Step::Lose(at) => self.deliver_or_drop(*at, false, true),
            Step::PumpAgent => self.pump_agent(),
            Step::PumpSessions => self.pump_sessions(),
            Step::Propose(session) => {
                self.last_reservation += 1;
                self.propose(self.last_reservation, *session);
            }
            Step::ProposeOld(old) => {
                let old = u128::from(*old) % (self.last_reservation + 1);
                self.propose(old, u8::try_from(old % 3).unwrap());
            }
            Step::Accept(session) => {
                let now = self.harness.now;
                self.session(*session).accept(now);
            }
            Step::Decline(session) => {
                let now = self.harness.now;
                self.session(*session).finish(false, now);
            }
            Step::Conclude(session) => {
                let now = self.harness.now;
                self.session(*session).finish(true, now);
            }
            Step::Seek(session, seeks) => self.session(*session).set_seeking(*seeks),
            Step::LoseSession(session) => self.session(*session).simulate_loss(),
            Step::Wait(millis) => self.wait(*millis),
            Step::SignIn => {
                if self.harness.day.seq().0 == 0 {
                    let first = self.harness.day.open_event(Default::default());
                    self.harness.write(None, first);
                }
                self.harness.sign_in("desk", CAPACITY);
                self.harness.request(AgentAct::SetReady { ready: true, reason: None });
            }
            Step::SignOut => {
                self.harness.sign_out("desk");
            }
            Step::Ready(ready) => {
                self.harness.request(AgentAct::SetReady { ready: *ready, reason: None });
            }
            Step::Busy(weight) => {
                self.harness.request(AgentAct::SetBusy {
                    work: "call".into(),
                    weight: Some(*weight),
                    ttl_ms: 10_000,
                });
            }
            Step::Restart => self.take_over(),
        }
        self.next_day();
        self.check();
    }

    fn propose(&mut self, id: u128, session: u8) {
        let weight = if session == 2 { 2 } else { 1 };
        self.harness.propose(
            id,
            session,
            ReservationTerms::new(weight, holdfast_base::types::ReservationPurpose::Offer),
        );
    }

    fn wait(&mut self, millis: u64) {
        self.harness.now = self.harness.now.plus(millis);
        self.harness.tick();
        let now = self.harness.now;
        self.sessions.iter_mut().for_each(|session| session.tick(now));
    }

    /// Simulates a takeover. Replaying the events and loading a checkpoint must both restore the previous
    /// owner's state.
    fn take_over(&mut self) {
        let mut replayed = AgentDay::new(self.harness.day.agent().clone(), self.harness.day.day_number());
        self.harness.events.iter().for_each(|event| replayed.apply(event));
        assert_eq!(replayed, self.harness.day, "a replay must restore the state");
        assert_eq!(
            AgentDay::from_checkpoint(self.harness.day.to_checkpoint()),
            self.harness.day,
            "a checkpoint must restore the state"
        );
        self.harness.presence = DevicePresence::for_day(self.harness.now, &replayed);
        self.harness.day = replayed;
    }

    fn next_day(&mut self) {
        if self.harness.day.carried_reservations().is_none() {
            return;
        }
        let begins = self.harness.day.next_day_events();
        let continues = begins.len() > 1 || !self.harness.day.carried_over().is_empty();
        self.harness.day = AgentDay::new(self.harness.day.agent().clone(), self.harness.day.day_number() + 1);
        self.harness.events.clear();
        for what in begins.into_iter().filter(|_| continues) {
            self.harness.write(None, what);
        }
    }

    fn deliver_or_drop(&mut self, at: u8, deliver: bool, remove: bool) {
        if self.in_flight.is_empty() {
            return;
        }
        let at = usize::from(at) % self.in_flight.len();
        let message = self.in_flight[at].clone();
        if remove {
            self.in_flight.remove(at);
        }
        if deliver {
            self.deliver(message);
        }
    }

    fn deliver(&mut self, message: Message) {
        match message {
            Message::ToSession(session, message) => {
                let answer = self.sessions[session].receive(&message, self.harness.now);
                let reservation = message.reservation().expect("expected a message about a reservation");
                self.in_flight
                    .push(Message::ToAgent(AgentInput::SessionReply { reservation, reply: answer }, session));
            }
            Message::ToAgent(input, session) => {
                let receipt = self.harness.day.decide(
                    &mut self.harness.presence,
                    &input,
                    &self.harness.center,
                    self.harness.now,
                );
                self.harness.apply(&input);
                if let Ok(AgentReceipt::SessionResponse(answer)) = receipt.map(|decision| decision.receipt) {
                    self.in_flight.push(Message::ToSession(session, answer));
                }
            }
        }
    }

    fn pump_agent(&mut self) {
        for effect in self.harness.day.effects(self.harness.now) {
            if let AgentEffect::NotifySession { session, message }
            | AgentEffect::CheckReservation { session, message } = effect.effect
            {
                self.in_flight.push(Message::ToSession(usize::from(session.0[0]), message));
            }
        }
    }

    fn pump_sessions(&mut self) {
        for (index, session) in self.sessions.iter().enumerate() {
            for (id, command) in session.outbox() {
                let input =
                    AgentInput::SessionCommand { reservation: ReservationId(id), command, missed: false };
                self.in_flight.push(Message::ToAgent(input, index));
            }
        }
    }

    fn check(&self) {
        let held = self.harness.day.reservations();
        let weights: u32 = held.values().map(|known| known.held.terms.weight).sum();
        assert!(weights <= CAPACITY, "over capacity: {held:?}");
        for session in &self.sessions {
            let Some((id, assigned)) = session.current_reservation() else { continue };
            let settled = assigned && !session.outbox().contains(&(id, ReservationCommand::Engage));
            let backed = held.contains_key(&ReservationId(id));
            assert!(
                backed || !session.uses_only_held_reservations(),
                "the agent's journal must hold the used reservation {id}"
            );
            assert!(backed || !settled, "the agent's journal must hold the confirmed reservation {id}");
        }
    }

    /// Delivers and resends all messages for two minutes, during which no offer is proposed, accepted or
    /// concluded.
    fn recover_network(&mut self) {
        for _ in 0..12 {
            self.wait(10_000);
            self.next_day();
            self.pump_agent();
            self.pump_sessions();
            while !self.in_flight.is_empty() {
                let message = self.in_flight.remove(0);
                self.deliver(message);
                self.next_day();
                self.check();
            }
        }
    }

    fn assert_agreement(&self) {
        let engaged: BTreeSet<_> =
            self.harness.day.reservations().iter().map(|(id, held)| (id.0, held.held.stage)).collect();
        let assigned = self
            .sessions
            .iter()
            .filter_map(S::current_reservation)
            .map(|(id, _)| (id, Stage::Engaged))
            .collect();
        assert_eq!(engaged, assigned, "the two sides disagree");
        assert!(
            self.sessions.iter().all(|session| session.outbox().is_empty()),
            "a command was never confirmed"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(150))]

    #[test]
    fn capacity_is_never_exceeded_and_both_journals_converge(
        steps in prop::collection::vec(step(), 1..100),
        forgets in any::<bool>(),
    ) {
        World::<StubSession>::run_and_check(&steps, forgets);
    }

    #[test]
    fn both_sides_also_agree_with_the_real_session(steps in prop::collection::vec(step(), 1..100)) {
        World::<Chat>::run_and_check(&steps, true);
    }
}
