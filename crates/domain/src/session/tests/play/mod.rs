//! The test harness: takes the place of a shard worker, runs a script against one session, and prints the
//! events.
//!
//! Each line of a script is `WHEN WHO VERB REST`. WHEN is `m:ss` or `h:mm:ss` since the start, or a delay
//! such as `+30s` or `+5ms`. Before a line runs, each timer that is due fires at its deadline. WHO is
//! `customer`, the agent `eve`, the agent `adam`, the supervisor `sam`, the integration `crm`, `system` or
//! `clock`. A `clock` line only advances the time.
//!
//! The special line `WHEN journals answer` simulates the agents' journals: they confirm all of the session's
//! pending reservation commands.

mod render;

use std::collections::BTreeMap;
use std::fmt::Write as _;

use holdfast_base::types::*;
use holdfast_config::center::{self, Center, Queue, Service, StaffRole, Texts, Timers};
use holdfast_text::masking::Masks;

use self::render::format_time;
pub use self::render::render;
pub use crate::samples::session_init;
use crate::session::event::*;
use crate::session::input::*;
use crate::session::*;

/// A session with its configuration, queue state and clock.
pub struct Harness {
    pub session: Session,
    pub presence: Presence,
    pub service: Service,
    pub queue: Queue,
    pub center: Center,
    pub masks: Masks,
    pub is_open: bool,
    pub closed_at: Time,
    pub restored_at: Option<Time>,
    pub is_staffed: bool,
    pub others_waiting: u32,
    pub events: Vec<Event>,
    pub now: Time,
    /// The number of setup events. Transcripts omit these events.
    setup_events: usize,
    /// A log of the outputs other than events: rejections, replies to agents' journals, and typing.
    pub output: String,
    customer: Option<PartyId>,
    request_count: u64,
    reservation_count: u128,
}

const START_MS: u64 = 1_000_000;

pub fn default_service() -> Service {
    Service {
        unit: "main".into(),
        queue: "support".into(),
        greeting: None,
        hours: None,
        at_closing: holdfast_config::center::AtClosing::default(),
        dispositions: vec!["solved".into(), "spam".into()],
        anonymous: true,
        timers: Timers::default(),
        texts: Texts::default(),
        rate: holdfast_config::center::Rate::default(),
        identity_key: None,
        typing_preview: true,
        ..Service::default()
    }
}

/// The configuration that tests start with: live chats that are offered, and end without a rating.
pub fn default_center(service: &Service, queue: &Queue) -> Center {
    let off = Some(false);
    let switches =
        center::FeatureKeys { leave_message: off, ask_rating: off, inbox: off, ..Default::default() };
    let mut center = Center { version: 7, service_defaults: Some(switches), ..Center::default() };
    center.services.insert("chat".into(), service.clone());
    center.queues.insert("support".into(), queue.clone());
    center.queues.insert("billing".into(), Queue { priority: 5, ..queue.clone() });
    for (name, role, queues) in [
        ("eve", StaffRole::Agent, vec!["support"]),
        ("adam", StaffRole::Agent, vec!["support", "billing"]),
        ("sam", StaffRole::Supervisor, vec![]),
    ] {
        let agent = center::Agent {
            nick: name.to_uppercase(),
            units: vec!["main".into()],
            roles: vec![role],
            queues: queues.into_iter().map(str::to_owned).collect(),
            capacity: 3,
            ..center::Agent::default()
        };
        center.agents.insert(AgentId(name.into()), agent);
    }
    center
}

pub enum StartState {
    NotCreated,
    Waiting,
    /// A customer (party 1) is chatting with the agent `eve` (party 2). The agent's journal has confirmed the
    /// assignment.
    Served,
}

/// Runs `script` from the state `start`, and compares the new events and the other output with `expected`.
#[track_caller]
pub fn check(start: StartState, script: &str, expected: &str) {
    let mut play = Harness::at(start);
    play.script(script).assert(expected);
}

impl Harness {
    pub fn new() -> Self {
        let service = default_service();
        let queue =
            Queue { unit: "main".into(), offer_timeout: 20_000, limit: 100, priority: 0, ..Queue::default() };
        let center = default_center(&service, &queue);
        let session = Session::new(SessionId([7; 16]));
        Self {
            presence: Presence::starting_at(Time(START_MS)),
            session,
            service,
            queue,
            center,
            masks: Masks::default(),
            is_open: true,
            closed_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: 0,
            events: Vec::new(),
            now: Time(START_MS),
            setup_events: 0,
            output: String::new(),
            customer: None,
            request_count: 0,
            reservation_count: 0,
        }
    }

    pub fn at(start: StartState) -> Self {
        let mut play = Self::new();
        match start {
            StartState::NotCreated => {}
            StartState::Waiting => {
                play.script("0:00 customer creates hi");
            }
            StartState::Served => {
                play.script(
                    "0:00 customer creates hi
                 0:01 eve reserved
                 0:02 eve accepts
                 0:02 journals answer",
                );
            }
        }
        play.output.clear();
        play.setup_events = play.events.len();
        play
    }

    #[track_caller]
    pub fn assert(&self, expected: &str) {
        let tidy = |text: &str| {
            text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
        };
        let actual = tidy(&(self.transcript() + &self.output));
        let wanted = tidy(expected);
        assert!(actual == wanted, "--- actual\n{actual}\n--- expected\n{wanted}");
    }

    pub fn script(&mut self, script: &str) -> &mut Self {
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let mut words = line.splitn(4, ' ');
            let mut word = || words.next().unwrap_or_default().to_owned();
            let when = word();
            let actor = word();
            let verb = word();
            let rest = word();
            self.advance_to(self.parse_time(&when));
            if actor != "clock" {
                self.run_line(&actor, &verb, &rest);
            }
        }
        self
    }

    fn parse_time(&self, when: &str) -> Time {
        if let Some(by) = when.strip_prefix('+') {
            let millis = by.strip_suffix("ms").map(|n| n.parse::<u64>().unwrap());
            return self.now.plus(
                millis.unwrap_or_else(|| by.strip_suffix('s').unwrap().parse::<u64>().unwrap() * 1000),
            );
        }
        let seconds = when.split(':').fold(0, |sum, part| sum * 60 + part.parse::<u64>().unwrap());
        Time(START_MS + seconds * 1000)
    }

    /// Advances the clock, and fires each timer at its deadline.
    pub fn advance_to(&mut self, until: Time) {
        for _ in 0..100 {
            let wake = self.session.next_wake(&self.presence, &self.context());
            let Some(at) = wake.filter(|at| *at <= until) else { break };
            self.now = self.now.max(at);
            let before = self.session.seq();
            self.input(&Input::Clock);
            assert!(self.session.seq() > before, "a wake-up at {at:?} must cause an event");
        }
        self.now = self.now.max(until);
    }

    pub fn context(&self) -> DecisionContext<'_> {
        DecisionContext {
            service: &self.service,
            service_queue: &self.queue,
            is_service_open: self.is_open,
            hours_ended_at: self.closed_at,
            restored_at: self.restored_at,
            is_staffed: self.is_staffed,
            others_waiting: self.others_waiting,
            center: &self.center,
            queues: &(),
            masks: &self.masks,
        }
    }

    pub fn submit(&mut self, by: Actor, act: Act) {
        self.request_count += 1;
        let id = MessageId(format!("m{}", self.request_count));
        // The customer has read the question of an open action.
        let after = self.session.open_action().map(|_| self.session.seq());
        self.input(&Input::Request(ActRequest { by, id, known_seq: after, act }));
    }

    pub fn input(&mut self, input: &Input) {
        let mut presence = std::mem::take(&mut self.presence);
        let decided = self.session.decide(&mut presence, input, &self.context(), self.now);
        self.presence = presence;
        let decision = match decided {
            Ok(decision) => decision,
            Err(rejection) => return self.log(&format!("refused: {rejection}")),
        };
        for draft in decision.drafts {
            let event =
                draft.into_event(self.session.seq().next(), self.now.max(self.session.last_event_at()));
            self.session.apply(&event);
            super::assert_retry_is_recognized(input, &event);
            self.connect_joined_party(&event);
            self.events.push(event);
        }
        for shown in decision.typing_signals {
            self.log(&format!(
                "typing {} {:?} {:?} {:?}",
                shown.party.0, shown.audience, shown.is_typing, shown.preview
            ));
        }
        if let Some(reply) = decision.reservation_reply {
            self.log(&format!("told {reply:?}"));
        }
    }

    /// Simulates a takeover: replays the journal, and forgets which parties are connected.
    pub fn take_over(&mut self) {
        self.session = replay(&self.events);
        self.presence = Presence::starting_at(self.now);
        self.input(&Input::Clock);
    }

    fn log(&mut self, line: &str) {
        let _ = writeln!(self.output, "{} {line}", format_time(self.now));
    }

    /// On a `Joined` event, marks the new party as connected. Only the script can disconnect the party.
    fn connect_joined_party(&mut self, event: &Event) {
        if let EventKind::Joined(party) = &event.kind {
            self.presence.on_connected(party.id, self.now);
            if party.role == Role::Customer {
                self.customer = Some(party.id);
            }
        }
    }

    pub fn by(&self, actor: &str) -> Actor {
        match actor {
            "customer" => Actor::Party(self.customer.unwrap_or(PartyId(1))),
            "crm" => Actor::Integration("crm".into()),
            "system" => Actor::System,
            agent => Actor::Staff(AgentId(agent.into())),
        }
    }

    fn party(&self, actor: &str) -> PartyId {
        match self.by(actor) {
            Actor::Party(party) => party,
            Actor::Staff(agent) => self.session.party_of(&agent).unwrap_or(PartyId(99)),
            Actor::Integration(_) | Actor::System => PartyId(0),
        }
    }

    fn run_line(&mut self, actor: &str, verb: &str, rest: &str) {
        let by = self.by(actor);
        let agent = AgentId(actor.into());
        let reservation = ReservationId(self.reservation_count);
        let (first, second) = rest.split_once(' ').unwrap_or((rest, ""));
        match verb {
            "creates" => {
                let nick = (actor == "customer").then(|| "Ann".to_owned());
                let text = (!rest.is_empty()).then(|| rest.to_owned());
                self.submit(
                    by,
                    Act::Create { init: Box::new(session_init()), customer_nick: nick, first_message: text },
                );
            }
            "invites" => self.join(by, Role::Customer, None, Audience::All),
            "joins" => {
                let audience = audience(first);
                let role = if actor == "sam" { Role::Supervisor } else { Role::Agent };
                self.join(by, role, Some(agent), audience);
            }
            "says" => self.submit(by, Act::message(rest, Audience::All)),
            "tells" => self.submit(by, Act::message(second, audience(first))),
            "whispers" => {
                let audience = Audience::Only(self.party(first));
                self.submit(by, Act::message(second, audience));
            }
            "reads" => {
                let notice = Notice::Read(Seq(rest.parse().unwrap()));
                self.submit(by, Act::Notice { notice, audience: Audience::All });
            }
            "types" => self.submit(by, Act::Typing { is_typing: true, preview: Some(rest.into()) }),
            "sets" => {
                let set = BTreeMap::from_iter([(first.to_owned(), second.to_owned())]);
                self.submit(by, Act::ChangeUserdata { set, remove: Vec::new() });
            }
            "leaves" => {
                let then = match first {
                    "closing" => AfterLeave::Close,
                    "unserved" => AfterLeave::CloseIfNoAgent,
                    _ => AfterLeave::Keep,
                };
                self.submit(by, Act::Leave { then });
            }
            "removes" => {
                let party = self.party(first);
                self.submit(by, Act::RemoveParty { party });
            }
            "closes" => self.submit(by, Act::Close),
            "accepts" => self.submit(by, Act::Accept { reservation }),
            "declines" => self.submit(by, Act::Decline { reservation }),
            "concludes" => {
                let word = |text: &str| (!text.is_empty()).then(|| text.to_owned());
                self.submit(by, Act::Conclude { disposition: word(first), note: word(second) });
            }
            "transfers" => {
                let target = match self.center.agents.contains_key(&AgentId(first.into())) {
                    true => TransferTo::Agent(AgentId(first.into())),
                    false => TransferTo::Queue(first.into()),
                };
                self.submit(by, Act::Transfer { target });
            }
            "notes" => self.submit(by, Act::Note { text: rest.into() }),
            "files" => self.submit(by, Act::Disposition { code: rest.into() }),
            _ if self.run_collaboration_verb(actor, verb, first) => {}
            _ => self.run_environment_verb(actor, verb, first),
        }
    }

    fn join(&mut self, by: Actor, role: Role, agent: Option<AgentId>, audience: Audience) {
        let nick = agent.as_ref().map_or("Ann".to_owned(), |agent| agent.0.to_uppercase());
        self.submit(by, Act::Join { role, nick, agent, audience, invitation_holder: None });
    }

    /// Performs the verbs that are not requests: connection changes, and messages from agents' journals.
    fn run_environment_verb(&mut self, actor: &str, verb: &str, first: &str) {
        let agent = AgentId(actor.into());
        let reservation = ReservationId(self.reservation_count);
        match verb {
            "connects" => self.presence.on_connected(self.party(actor), self.now),
            "disconnects" => self.presence.on_disconnected(self.party(actor), self.now),
            "polls" => self.presence.on_request(self.party(actor), self.now),
            "reserved" => {
                self.reservation_count += 1;
                let queue = if first.is_empty() { "support" } else { first }.to_owned();
                let reservation = ReservationId(self.reservation_count);
                let deadline = self.now.plus(self.queue.offer_timeout);
                self.input(&Input::Agent(FromAgent::Reserved {
                    reservation,
                    agent,
                    queue,
                    deadline,
                    terms: Default::default(),
                }));
            }
            "gives" => self.input(&Input::Agent(FromAgent::GaveUp { reservation, agent })),
            "signs" => self.input(&Input::Agent(FromAgent::SignedOut { reservation, agent })),
            "holds" => self.input(&Input::Agent(FromAgent::CheckHeld { reservation, agent })),
            "answer" => self.confirm_commands(),
            other => panic!("unknown verb in the script: {other}"),
        }
    }

    pub fn confirm_commands(&mut self) {
        for effect in self.session.effects() {
            assert!(effect.after_seq <= self.session.seq());
            if let Effect::ReservationCommand { reservation, command, .. } = effect.effect {
                self.input(&Input::Agent(FromAgent::CommandDone { reservation, command }));
            }
        }
        self.output = self
            .output
            .lines()
            .filter(|line| !line.ends_with("told Acknowledged"))
            .map(|l| format!("{l}\n"))
            .collect();
    }

    /// The events after the setup, for every audience. Flow steps and `CommandAcknowledged` events are omitted.
    pub fn transcript(&self) -> String {
        self.events[self.setup_events..].iter().filter(|event| !is_bookkeeping(event)).map(render).collect()
    }

    pub fn transcript_for(&self, actor: &str) -> String {
        let reader =
            self.session.reader(&self.by(actor), actor == "sam").expect("the reader must have access");
        self.events[self.setup_events..]
            .iter()
            .filter(|event| !is_bookkeeping(event) && reader.may_see(event))
            .map(render)
            .collect()
    }
}

pub fn replay(events: &[Event]) -> Session {
    let mut session = Session::new(SessionId([7; 16]));
    events.iter().for_each(|event| session.apply(event));
    session
}

const fn is_bookkeeping(event: &Event) -> bool {
    matches!(event.kind, EventKind::Step { .. } | EventKind::CommandAcknowledged { .. })
}

fn audience(word: &str) -> Audience {
    match word {
        "staff" => Audience::Staff,
        "supervisors" => Audience::Supervisors,
        _ => Audience::All,
    }
}
