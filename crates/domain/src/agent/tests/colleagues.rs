//! Two agents' journals and one session agree about pulls, consults and warm transfers, over a network that
//! loses, repeats and reorders. Capacity holds at every step, and all of it returns in the end.

use std::collections::BTreeSet;

use holdfast_base::types::ConsultMode;
use proptest::prelude::*;

use super::*;
use crate::agent::event::{Pull, Stage};
use crate::session::event::{self, Consult, ConsultTarget, PullReservation, TransferTo};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::tests::play::{Harness as SessionPlay, StartState};
use crate::session::{Decision, Effect, Rejection};

const AGENTS: [&str; 2] = ["eve", "adam"];

#[derive(Clone, Debug)]
enum Step {
    /// A message is delivered, repeated or lost.
    Network {
        at: u8,
        delivers: bool,
        removes: bool,
    },
    /// Everything pending is sent and delivered.
    Flush,
    Resend,
    Wait(u64),
    Act(usize, Verb),
}

#[derive(Clone, Copy, Debug)]
enum Verb {
    Pull,
    Invite(ConsultMode),
    Accept,
    Decline,
    Transfer,
    Leave,
}

fn step() -> impl Strategy<Value = Step> {
    let invitations = [Verb::Invite(ConsultMode::Consult), Verb::Invite(ConsultMode::Conference)];
    let verb = prop_oneof![
        3 => Just(Verb::Pull),
        4 => prop::sample::select(invitations.to_vec()),
        5 => Just(Verb::Accept),
        4 => prop::sample::select(vec![Verb::Decline, Verb::Transfer, Verb::Transfer, Verb::Leave]),
    ];
    prop_oneof![
        4 => any::<(u8, bool, bool)>().prop_map(|(at, delivers, removes)| Step::Network { at, delivers, removes }),
        5 => Just(Step::Flush),
        2 => Just(Step::Resend),
        1 => prop::sample::select(vec![1_000, 9_000, 16_000]).prop_map(Step::Wait),
        8 => (0..2_usize, verb).prop_map(|(agent, verb)| Step::Act(agent, verb)),
    ]
}

#[derive(Clone, Debug)]
enum Message {
    ToSession(usize, FromAgent),
    ToAgent(usize, AgentInput),
    /// The third step of a request.
    Request(ActRequest),
}

struct World {
    session: SessionPlay,
    journals: [Harness; 2],
    in_flight: Vec<Message>,
    request_count: u32,
}

fn agent_index(agent: &AgentId) -> usize {
    usize::from(agent.0 == AGENTS[1])
}

impl World {
    fn new() -> Self {
        let mut session = SessionPlay::at(StartState::Waiting);
        session.service.consult_weight = 1;
        session.center.queues.get_mut("support").unwrap().pull = true;
        let journals = AGENTS.map(|name| {
            let mut journal = Harness::with_ready_agent(1);
            journal.day.state.agent = AgentId(name.into());
            journal.presence.on_connected("desk", journal.now);
            journal
        });
        Self { session, journals, in_flight: Vec::new(), request_count: 0 }
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Network { .. } if self.in_flight.is_empty() => {}
            Step::Network { at, delivers, removes } => {
                let at = usize::from(at) % self.in_flight.len();
                let message = if removes { self.in_flight.remove(at) } else { self.in_flight[at].clone() };
                if delivers {
                    self.deliver(message);
                }
            }
            Step::Flush => self.flush(),
            Step::Resend => self.resend(),
            Step::Wait(millis) => {
                self.session.advance_to(self.session.now.plus(millis));
                self.journals.iter_mut().for_each(|journal| journal.now = self.session.now);
            }
            Step::Act(agent, verb) => self.act(agent, verb),
        }
        assert!(self.journals.iter().all(|journal| journal.day.load().total() <= 1), "over capacity");
    }

    fn preview(&self, input: &Input) -> Result<Decision, Rejection> {
        let play = &self.session;
        play.session.decide(&mut play.presence.clone(), input, &play.context(), play.now)
    }

    fn act(&mut self, agent: usize, verb: Verb) {
        let other = AgentId(AGENTS[1 - agent].into());
        let offer =
            self.session.session.colleagues().filter(|known| agent_index(&known.agent) == agent).last();
        let reservation = offer.map_or(ReservationId(0), |known| known.reservation);
        let act = match verb {
            Verb::Pull => Act::Pull(event::Pull::default()),
            Verb::Invite(mode) => Act::Consult(Consult {
                target: ConsultTarget::Agent(other),
                mode,
                note: None,
                is_agent_available: true,
            }),
            Verb::Accept => Act::Accept { reservation },
            Verb::Decline => Act::Decline { reservation },
            Verb::Transfer => Act::Transfer { target: TransferTo::Agent(other) },
            Verb::Leave => Act::Leave { then: event::AfterLeave::Keep },
        };
        self.request_count += 1;
        let id = MessageId(format!("request-{}", self.request_count));
        let request = ActRequest { by: self.session.by(AGENTS[agent]), id: id.clone(), known_seq: None, act };
        let Err(Rejection::NeedsCapacity(demand)) = self.preview(&Input::Request(request.clone())) else {
            return self.deliver(Message::Request(request));
        };
        let session = self.session.session.id();
        let queue = demand.queue;
        let pull = Pull { session, request_id: id, queue, weight: demand.weight, overload_allowance: 0 };
        let id = pull.reservation_id(&demand.agent);
        let journal = &mut self.journals[agent_index(&demand.agent)];
        journal.request(AgentAct::Pull(pull));
        if let Some(known) = journal.day.reservations().get(&id) {
            let act =
                request.act.with_capacity(Some(PullReservation { id, deadline: known.held.offer_deadline }));
            self.in_flight.push(Message::Request(ActRequest { act, ..request }));
        }
    }

    fn deliver(&mut self, message: Message) {
        match message {
            Message::Request(request) if self.session.events.iter().any(|event| request.has_id_of(event)) => {
            }
            Message::Request(request) => self.session.input(&Input::Request(request)),
            Message::ToSession(agent, message) => {
                let reservation = message.reservation().unwrap();
                let input = Input::Agent(message);
                let answer = self.preview(&input).unwrap().reservation_reply.unwrap();
                self.session.input(&input);
                self.in_flight
                    .push(Message::ToAgent(agent, AgentInput::SessionReply { reservation, reply: answer }));
            }
            Message::ToAgent(agent, input) => {
                let journal = &mut self.journals[agent];
                let decided = journal.day.decide(&mut journal.presence, &input, &journal.center, journal.now);
                journal.apply(&input);
                if let Ok(AgentReceipt::SessionResponse(answer)) = decided.map(|decision| decision.receipt) {
                    self.in_flight.push(Message::ToSession(agent, answer));
                }
            }
        }
    }

    fn resend(&mut self) {
        let session = self.session.session.id();
        for effect in self.session.session.effects() {
            let (agent, input) = match effect.effect {
                Effect::ReservationCommand { agent, reservation, command, is_offer_missed: missed } => {
                    (agent, AgentInput::SessionCommand { reservation, command, missed })
                }
                Effect::Invite { agent, invitation } => (agent, AgentInput::Invite { session, invitation }),
                _ => continue,
            };
            self.in_flight.push(Message::ToAgent(agent_index(&agent), input));
        }
        for (agent, journal) in self.journals.iter().enumerate() {
            let messages =
                journal.day.effects(journal.now).into_iter().filter_map(|effect| match effect.effect {
                    AgentEffect::NotifySession { message, .. }
                    | AgentEffect::CheckReservation { message, .. } => Some(message),
                    _ => None,
                });
            self.in_flight.extend(messages.map(|message| Message::ToSession(agent, message)));
        }
    }

    fn flush(&mut self) {
        for _ in 0..2 {
            self.resend();
            while !self.in_flight.is_empty() {
                let message = self.in_flight.remove(0);
                self.deliver(message);
            }
        }
    }

    fn held_after_expiry(&mut self) -> BTreeSet<(ReservationId, Stage)> {
        for _ in 0..4 {
            self.flush();
            self.step(&Step::Wait(15_000));
        }
        self.flush();
        let held = self.journals.iter().flat_map(|journal| journal.day.reservations());
        held.map(|(id, known)| (*id, known.held.stage)).collect()
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(150))]

    #[test]
    fn both_sides_agree_about_pulls_consults_and_warm_transfers(steps in prop::collection::vec(step(), 1..80)) {
        let mut world = World::new();
        steps.iter().for_each(|step| world.step(step));
        let held = world.held_after_expiry();
        let session = &world.session.session;
        let used = session.colleagues().map(|known| known.reservation).chain(session.assignment().map(|it| it.1));
        let used: BTreeSet<_> = used.map(|id| (id, Stage::Engaged)).collect();
        prop_assert_eq!(held, used, "{}", world.session.transcript());
        world.session.script("+0s sam closes\n+0s sam concludes");
        prop_assert_eq!(world.held_after_expiry(), BTreeSet::new(), "capacity did not return");
    }
}
