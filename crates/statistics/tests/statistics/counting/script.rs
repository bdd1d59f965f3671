//! Runs the session's state machine from a script, and aggregates its events.
//!
//! A script is a list of `SECONDS WHO VERB ARGUMENT`, separated by semicolons. Time counts from the start,
//! and timers fire as it passes. Agents' journals acknowledge at once.

use std::collections::BTreeMap;

use holdfast_base::types::{
    AgentId, Audience, ConsultMode, MessageId, PartyId, ReservationId, ReservationPurpose, ReservationTerms,
    Role, Seq, SessionId, Time,
};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::session::event::{
    Actor, AfterLeave, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, Consult, ConsultTarget,
    Correction, DeliveryOutcome, DeliveryRecorded, Event, EventKind, Notice, Park, Pull, PullReservation,
    SessionInit, StartOnChannel, TagChange, TagScope, TransferTo,
};
use holdfast_domain::session::input::{Act, ActRequest, BotAct, FromAgent, Input};
use holdfast_domain::session::{DecisionContext, Effect, Presence, QueueLookup, Rejection, Session};
use holdfast_statistics::aggregate::{
    Aggregate, CenterVersions, ConversationSummary, Summary, aggregate_session,
};
use holdfast_statistics::reports::{Dimension, Measure, TimeBasis, Vector};
use holdfast_text::masking::Masks;

pub const ID: SessionId = SessionId([7; 16]);
const CUSTOMER: PartyId = PartyId(1);

/// Monday, 2 March 2026, at 10:00 UTC.
pub const START_TIME: Time = Time(1_772_445_600_000);

const BASE: &str = r#"
[service_defaults]
leave_message = false
ask_rating = false
inbox = false
[unit.main]
title = "Main"
reasons = ["lunch"]

[hours.office]
zone = "Europe/Berlin"
open = ["mon-fri 09:00-17:00"]

[queue.support]
unit = "main"
pull = true

[queue.billing]
unit = "main"
service_level = "10s"
short_abandon = "2s"

[bot.robin]
url = "https://bot.example/turn"
secret = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3"

[tag.vip]
[tag.refund]
"#;

/// The configuration with more keys for the service `chat`, which may be followed by more tables.
pub fn center(service: &str) -> Center {
    let accounts = [("eve", "agent"), ("adam", "agent"), ("sam", "agent', 'supervisor"), ("max", "bot")];
    let accounts = accounts.map(|(name, role)| {
        format!(
            "[agent.{name}]\nnick = '{name}'\nunits = ['main']\nroles = ['{role}']\nqueues = ['support']\n\
             password_hash = '$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaA'\n"
        )
    });
    let text =
        format!("{BASE}{}[service.chat]\nunit = 'main'\nqueue = 'support'\n{service}", accounts.concat());
    let center = parse(&[Source { name: "center.toml", text: &text }]).unwrap();
    Center { level: 3, version: 1, ..center }
}

pub fn time(text: &str) -> Time {
    Time(text.parse::<jiff::Timestamp>().unwrap().as_millisecond().try_into().unwrap())
}

/// Runs a script in a service with these keys.
#[track_caller]
pub fn run_script(service: &str, script: &str) -> Figures {
    Chat::new(&center(service), START_TIME).run(script).figures()
}

#[derive(Debug)]
pub struct QueueLengths(pub u32);

impl QueueLookup for QueueLengths {
    fn length_and_staffing(&self, _: &str) -> (u32, bool) {
        (self.0, true)
    }
}

pub struct Chat<'a> {
    center: &'a Center,
    pub init: SessionInit,
    pub backlog: QueueLengths,
    pub session: Session,
    pub events: Vec<Event>,
    presence: Presence,
    masks: Masks,
    start: Time,
    now: Time,
    requests: u64,
    /// The flow's bot, and the event that it answers next.
    bot_turn: (PartyId, Seq),
}

impl<'a> Chat<'a> {
    pub fn new(center: &'a Center, start: Time) -> Self {
        Self {
            center,
            init: SessionInit {
                service: "chat".into(),
                unit: "main".into(),
                config_version: 1,
                contact_attributes: BTreeMap::new(),
                signed_subject: None,
                creator: Actor::System,
                data: BTreeMap::new(),
                reopened: None,
                channel: None,
                has_excerpt: false,
            },
            backlog: QueueLengths(0),
            session: Session::new(ID),
            events: Vec::new(),
            presence: Presence::starting_at(start),
            masks: center.masks_of(&center.services["chat"]),
            start,
            now: start,
            requests: 0,
            bot_turn: (PartyId(0), Seq(0)),
        }
    }

    #[track_caller]
    pub fn run(&mut self, script: &str) -> &mut Self {
        for line in script.split(';').map(str::trim).filter(|line| !line.is_empty()) {
            if let Err(rejection) = self.run_line(line) {
                panic!("`{line}` was rejected: {rejection}");
            }
        }
        self
    }

    pub fn figures(&self) -> Figures {
        self.figures_with(self.center)
    }

    /// The figures while another configuration is active.
    pub fn figures_with(&self, current: &Center) -> Figures {
        Figures(
            aggregate_session(ID, &self.events, CenterVersions { at_creation: self.center, current })
                .unwrap(),
        )
    }

    pub fn run_line(&mut self, line: &str) -> Result<(), Rejection> {
        let mut words = line.splitn(4, ' ');
        let [seconds, actor, verb, argument] = [(); 4].map(|()| words.next().unwrap_or_default());
        self.advance_to(self.start.plus((seconds.parse::<f64>().unwrap() * 1000.0).round() as u64));
        let agent = AgentId(actor.into());
        let deadline = self.now.plus(30_000);
        match verb {
            "" => {}
            "disconnects" => {
                self.presence.on_disconnected(self.session.party_of(&agent).unwrap_or(CUSTOMER), self.now)
            }
            "reconnects" => self.presence.on_connected(CUSTOMER, self.now),
            "offered" => {
                let queue = Some(argument).filter(|queue| !queue.is_empty()).or(self.session.queue());
                let queue = queue.unwrap_or_default().to_owned();
                let terms = ReservationTerms::default();
                let reservation = self.fresh_reservation();
                self.apply_input(&Input::Agent(FromAgent::Reserved {
                    reservation,
                    agent,
                    queue,
                    deadline,
                    terms,
                }))?;
            }
            "answers" => {
                self.run_line(&format!("{seconds} {actor} offered {argument}"))?;
                self.run_line(&format!("{seconds} {actor} accepts"))?;
            }
            "helps" => {
                let consult = self.session.consults().last().ok_or(Rejection::NoConsult)?.request_seq;
                let queue = "support".to_owned();
                let terms = ReservationTerms::new(0, ReservationPurpose::Consult(consult));
                let reservation = self.fresh_reservation();
                self.apply_input(&Input::Agent(FromAgent::Reserved {
                    reservation,
                    agent,
                    queue,
                    deadline,
                    terms,
                }))?;
                self.request(actor, Act::Accept { reservation })?;
            }
            _ => self.request(actor, self.act(actor, verb, argument))?,
        }
        Ok(())
    }

    fn act(&self, actor: &str, verb: &str, argument: &str) -> Act {
        let text = argument.to_owned();
        let named = AgentId(argument.into());
        let given = Some(text.clone()).filter(|text| !text.is_empty());
        let reservation =
            self.session.current_offer().map_or(ReservationId(0), |(_, reservation, _)| reservation);
        let consult = |mode| {
            Act::Consult(Consult {
                target: ConsultTarget::Agent(named.clone()),
                mode,
                note: None,
                is_agent_available: true,
            })
        };
        let join = |audience| {
            let role = Role::Supervisor;
            let agent = Some(AgentId(actor.into()));
            Act::Join { role, nick: actor.into(), agent, audience, invitation_holder: None }
        };
        let (party, seq) = self.bot_turn;
        match verb {
            "starts" => Act::Create {
                init: self.init.clone().into(),
                customer_nick: Some("Cleo".into()),
                first_message: given,
            },
            "texts" | "reaches" | "reopens" => self.channel_act(verb, text),
            "says" => Act::message(given.unwrap_or("Hello".into()), Audience::All),
            "whispers" => Act::message(given.unwrap_or("Look at this".into()), Audience::Staff),
            "shares" => {
                let [file_id, name, mime] = ["f1", "bill.pdf", "application/pdf"].map(String::from);
                let notice = Notice::File { file_id, name, bytes: 9, mime, meta: None };
                Act::Notice { notice, audience: Audience::All }
            }
            "rates" => Act::ChangeUserdata { set: [("customer.stars".into(), text)].into(), remove: vec![] },
            "leaves" => {
                Act::Leave { then: if given.is_some() { AfterLeave::Close } else { AfterLeave::Keep } }
            }
            "removes" => Act::RemoveParty { party: CUSTOMER },
            "closes" => Act::Close,
            "accepts" => Act::Accept { reservation },
            "declines" => Act::Decline { reservation },
            "concludes" => Act::Conclude { disposition: given, note: None },
            "discards" => Act::Dismiss { disposition: None, note: None, is_spam: true },
            "transfers" => Act::Transfer { target: TransferTo::Queue(text) },
            "hands" => Act::Transfer { target: TransferTo::Agent(named) },
            "sends" => Act::Transfer { target: TransferTo::Step { step: text, returns_to_agent: false } },
            "pulls" => Act::Pull(Pull { expected_agent: given.map(AgentId), ..Pull::default() }),
            "consults" => consult(ConsultMode::Consult),
            "confers" => consult(ConsultMode::Conference),
            "joins" => join(Audience::All),
            "monitors" => join(Audience::Supervisors),
            "parks" => Act::Park(Park::default()),
            "undoes" => Act::Retract { seq: self.session.paused_parking().expect("a snooze").seq },
            "cancels" => {
                Act::Retract { seq: self.session.next_send().expect("a queued message").message_seq }
            }
            "fails" => {
                let next = self.session.next_send().expect("a queued message");
                let failure = DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Failed);
                Act::RecordDelivery(failure)
            }
            "tags" => {
                Act::ChangeTags(TagChange { scope: TagScope::Conversation, add: vec![text], remove: vec![] })
            }
            "replies" => {
                Act::BotTurn { party, seq, step_result: given, acts: vec![BotAct::SendText("Beep".into())] }
            }
            _ => panic!("unknown verb `{verb}`"),
        }
    }

    /// A customer's message on the channel `partner`, or an agent's first one.
    fn channel_act(&self, verb: &str, text: String) -> Act {
        let name = "partner".to_owned();
        let address = "4711".to_owned();
        let origin = ChannelOrigin { name, address: address.clone(), ..ChannelOrigin::default() };
        let init = Box::new(SessionInit { channel: Some(origin.into()), ..self.init.clone() });
        if verb != "texts" {
            let start = StartOnChannel {
                init,
                customer_nick: "Cleo".into(),
                text,
                rich: None,
                reservation: None,
                is_follow_up: self.init.reopened.is_some(),
                email: None,
            };
            if verb == "reopens" {
                return Act::Correct(Correction::Reopen { start: start.into(), tags: Vec::new() });
            }
            return Act::StartOnChannel(start.into());
        }
        let kind = ChannelEventKind::Message(ChannelMessage { text, ..ChannelMessage::default() });
        let provider_id = format!("p{}", self.requests);
        let init = Some(init);
        let checked = ChannelEvent { is_thread_searched: true, ..ChannelEvent::new("partner", kind) };
        let event = ChannelEvent { reply_address: address, provider_id, init, ..checked };
        Act::ReceiveChannelEvent(event.into())
    }

    fn fresh_reservation(&self) -> ReservationId {
        ReservationId(u128::from(self.session.seq().0) + 1)
    }

    /// Sends an act, and again with a reservation if it needs capacity.
    fn request(&mut self, actor: &str, act: Act) -> Result<(), Rejection> {
        self.requests += 1;
        let by = match actor {
            "customer" => Actor::Party(CUSTOMER),
            "robin" | "phone" => Actor::System,
            agent => Actor::Staff(AgentId(agent.into())),
        };
        let request = ActRequest { by, id: MessageId(format!("m{}", self.requests)), known_seq: None, act };
        match self.apply_input(&Input::Request(request.clone())) {
            Err(Rejection::NeedsCapacity(_)) => {
                let reserved =
                    PullReservation { id: self.fresh_reservation(), deadline: self.now.plus(1_000) };
                let act = request.act.with_capacity(Some(reserved));
                self.apply_input(&Input::Request(ActRequest { act, ..request }))
            }
            result => result,
        }
    }

    fn decision_context<'m>(&self, masks: &'m Masks, backlog: &'m QueueLengths) -> DecisionContext<'m>
    where
        'a: 'm,
    {
        let center = self.center;
        let service = &self.center.services["chat"];
        DecisionContext {
            service,
            service_queue: &center.queues["support"],
            is_service_open: service.hours.as_ref().is_none_or(|name| center.hours[name].is_open(self.now)),
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed: true,
            others_waiting: backlog.0,
            center,
            queues: backlog,
            masks,
        }
    }

    fn advance_to(&mut self, until: Time) {
        while let Some(at) =
            self.session.next_wake(&self.presence, &self.decision_context(&self.masks, &self.backlog))
        {
            if at > until {
                break;
            }
            let before = self.session.seq();
            self.now = self.now.max(at);
            self.apply_input(&Input::Clock).unwrap();
            assert!(self.session.seq() > before, "a timer caused no event");
        }
        self.now = self.now.max(until);
        // The opening hours may have ended.
        self.apply_input(&Input::Clock).unwrap();
    }

    fn apply_input(&mut self, input: &Input) -> Result<(), Rejection> {
        let context = self.decision_context(&self.masks, &self.backlog);
        for draft in self.session.decide(&mut self.presence, input, &context, self.now)?.drafts {
            let event = draft.into_event(self.session.seq().next(), self.now);
            self.session.apply(&event);
            match &event.kind {
                EventKind::Joined(party) if party.role == Role::Bot && party.agent.is_none() => {
                    self.bot_turn = (party.id, event.seq);
                }
                EventKind::Joined(party) => self.presence.on_connected(party.id, self.now),
                EventKind::Message { .. } if event.by == Actor::Party(CUSTOMER) => {
                    self.bot_turn.1 = event.seq
                }
                _ => {}
            }
            self.events.push(event);
        }
        let acknowledgement = self.session.effects().into_iter().find_map(|effect| match effect.effect {
            Effect::ReservationCommand { reservation, command, .. } => {
                Some(FromAgent::CommandDone { reservation, command })
            }
            _ => None,
        });
        acknowledgement.map_or(Ok(()), |done| self.apply_input(&Input::Agent(done)))
    }
}

/// An aggregate, with ways to check it.
pub struct Figures(pub Aggregate);

impl Figures {
    pub fn summary(&self) -> &ConversationSummary {
        let Summary::Conversation(summary) = &self.0.summary else { panic!("not a conversation") };
        summary
    }

    pub fn outcome(&self) -> &'static str {
        self.summary().closed.unwrap().outcome.name()
    }

    /// What a report shows for one value of a dimension.
    pub fn for_value(&self, dimension: Dimension, value: &str) -> Vector {
        let mut sum = Vector::default();
        for (dimensions, vector) in self.0.intervals.values().flat_map(|row| row.cells()) {
            let has_value = dimensions.values(dimension).iter().any(|own| own == value);
            if has_value && dimensions.is_conversation_total() == dimension.is_multivalued() {
                sum.merge(vector);
            }
        }
        sum
    }

    pub fn total(&self) -> Vector {
        self.for_value(Dimension::Unit, "main")
    }

    #[track_caller]
    pub fn expect(&self, expected: &str) -> &Self {
        self.expect_of(Dimension::Unit, "main", expected)
    }

    #[track_caller]
    pub fn expect_of(&self, dimension: Dimension, value: &str, expected: &str) -> &Self {
        assert_measures(&self.for_value(dimension, value), TimeBasis::Clock, expected);
        self
    }

    /// Each engagement as `kind name chat+wrap-up result`, in seconds.
    pub fn engagements(&self) -> Vec<String> {
        let lines = self.summary().engagements.iter().map(|it| {
            let chat = it.chat_time / 1000;
            let wrap_up = it.wrap_up_time / 1000;
            format!("{} {} {chat}+{wrap_up} {}", it.kind.name(), it.name, it.result.as_deref().unwrap_or("-"))
        });
        lines.collect()
    }
}

/// Checks a list of `measure=value` and `measure.label=value`. Durations omit `_ms`, and are in seconds.
#[track_caller]
pub fn assert_measures(vector: &Vector, basis: TimeBasis, expected: &str) {
    let actual = |item: &str| {
        let key = item.split_once('=').unwrap().0;
        let (name, label) = key.split_once('.').map_or((key, None), |(name, label)| (name, Some(label)));
        let is_it = |measure: &&Measure| measure.name().trim_end_matches("_ms") == name;
        let measure = *Measure::ALL.iter().find(is_it).unwrap_or_else(|| panic!("unknown measure `{name}`"));
        let value = match label {
            Some(label) => {
                vector.labeled(measure).find(|(own, _)| *own == label).map_or(0, |(_, value)| value)
            }
            None => vector.get(measure, basis),
        };
        format!("{key}={}", value as f64 / if measure.name() == name { 1.0 } else { 1000.0 })
    };
    let expected: Vec<&str> = expected.split_whitespace().collect();
    let actual: Vec<String> = expected.iter().map(|item| actual(item)).collect();
    assert_eq!(actual.join(" "), expected.join(" "));
}
