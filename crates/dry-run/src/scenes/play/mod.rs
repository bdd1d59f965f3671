//! Runs a scene (a scripted test conversation) against the real conversation state machine and configuration,
//! on a simulated clock. The scene supplies the behavior of agents and queues. This module performs no I/O.

mod agents;
mod contact;
mod email;
pub mod trial;

use std::collections::{BTreeMap, BTreeSet};

use holdfast_api_types::enums::{ConsultEndJson, DeadlineKindJson, UnparkReasonJson};
use holdfast_base::types::{Audience, MessageId, PartyId, Role, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{
    Actor, CloseReason, Event, EventKind, InboxReason, LeaveReason, Notice, SessionInit, StepState, TagScope,
};
use holdfast_domain::session::input::{Act, ActRequest, BotAct, FromAgent, Input};
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_domain::session::{DecisionContext, Effect, OutboundId, Phase, Presence, QueueLookup, Session};
use holdfast_text::masking::Masks;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;

use self::contact::Contact;
use self::email::Sender;
use super::scene::{Line, LineContent as Written, Scene, escape_breaks, format_time, unescape_breaks};

/// The maximum number of timer wake-ups between two lines of a scene. The limit stops a flow that loops
/// forever.
const WAKES_MAX: usize = 10_000;

/// A line of output, with its time in milliseconds since the start of the scene.
pub type OutputLine = (u64, String);

/// The result of running a scene.
pub struct SceneResult {
    /// The scene's lines, with the observed output in place of the expected output.
    pub lines: Vec<Line>,
    /// The flow steps that the conversation entered, as pairs of flow name and step name.
    pub entered_steps: BTreeSet<(String, String)>,
}

/// The simulated queues: for each queue, the number of waiting customers and whether any agent is signed in.
#[derive(Debug, Default)]
struct SimulatedQueues(BTreeMap<String, (u32, bool)>);

impl QueueLookup for SimulatedQueues {
    fn length_and_staffing(&self, name: &str) -> (u32, bool) {
        self.0.get(name).copied().unwrap_or((0, true))
    }
}

struct SceneRunner<'a> {
    center: &'a Center,
    service: String,
    session: Session,
    presence: Presence,
    queues: SimulatedQueues,
    masks: Masks,
    started_at: Time,
    now: Time,
    last_id: u32,
    nicks: BTreeMap<PartyId, String>,
    output: Vec<OutputLine>,
    entered_steps: BTreeSet<(String, String)>,
    /// The last outbound request that was added to the output.
    last_outbound: Option<OutboundId>,
    contact: Contact,
    email_sender: Option<Sender>,
    events: Vec<Event>,
    template_errors: BTreeSet<String>,
}

/// Runs a scene to its last line.
///
/// # Errors
/// A line cannot be performed. The error message starts with the line number.
pub fn run_scene(center: &Center, scene: &Scene) -> Result<SceneResult, String> {
    let at_line = |number: usize| move |why: String| format!("{number}: {why}");
    let mut play = SceneRunner::begin(center, scene).map_err(at_line(scene.title_line_number))?;
    let mut lines = Vec::new();
    for line in &scene.lines {
        match (&line.content, line.at_ms) {
            (Written::Action(what), Some(at)) => {
                if play.started_at.plus(at) > play.now && !play.is_bot_response(what) {
                    play.skip_bot_turns().map_err(at_line(line.number))?;
                }
                play.advance_to(at);
                play.flush_output(&mut lines, line.number);
                lines.push(line.clone());
                play.run_action(what).map_err(at_line(line.number))?;
            }
            (Written::Output(_), Some(at)) => {
                if play.started_at.plus(at) > play.now {
                    play.skip_bot_turns().map_err(at_line(line.number))?;
                }
                play.advance_to(at);
            }
            _ => {}
        }
    }
    let last = scene.lines.last().map_or(scene.title_line_number, |line| line.number);
    play.flush_output(&mut lines, last);
    Ok(SceneResult { lines, entered_steps: play.entered_steps })
}

impl<'a> SceneRunner<'a> {
    fn begin(center: &'a Center, scene: &Scene) -> Result<Self, String> {
        let service = scene.begin_value("service").ok_or("`begin` requires service=NAME")?;
        let found = center.services.get(service).ok_or_else(|| format!("there is no service `{service}`"))?;
        let zone = found.hours.as_ref().and_then(|hours| center.hours.get(hours)).map(|hours| &hours.zone);
        let zone = zone.and_then(|zone| TimeZone::get(zone).ok()).unwrap_or(TimeZone::UTC);
        let at = scene.begin_value("at").unwrap_or("2026-06-03T12:00");
        let at: DateTime = at.parse().map_err(|_| format!("expected at=2026-12-24T23:10, not `{at}`"))?;
        let at = at.to_zoned_datetime(zone).map_err(|why| why.to_string())?.timestamp().as_millisecond();
        let started_at = Time(at.unsigned_abs());
        let mut play = Self {
            center,
            service: service.to_owned(),
            session: Session::new(SessionId([7; 16])),
            presence: Presence::starting_at(started_at),
            queues: SimulatedQueues::default(),
            masks: center.masks_of(found),
            started_at,
            now: started_at,
            last_id: 0,
            nicks: BTreeMap::new(),
            output: Vec::new(),
            entered_steps: BTreeSet::new(),
            last_outbound: None,
            events: Vec::new(),
            template_errors: BTreeSet::new(),
            contact: Contact::from_begin_line(center, scene)?,
            email_sender: None,
        };
        let under = |space: &str| {
            let of = |(key, value): &(String, String)| {
                let (found, name) = key.split_once('.')?;
                (found == space).then(|| (name.to_owned(), value.clone()))
            };
            scene.begin_pairs.iter().filter_map(of).collect::<BTreeMap<_, _>>()
        };
        for (queue, state) in under("queue") {
            play.set_queue(&queue, &state)?;
        }
        let data = ["customer", "staff", "system"].into_iter().flat_map(|space| {
            under(space).into_iter().map(move |(key, value)| (format!("{space}.{key}"), value))
        });
        let init = SessionInit {
            service: service.to_owned(),
            unit: found.unit.clone(),
            config_version: center.version,
            contact_attributes: under("contact"),
            signed_subject: scene.begin_value("identity").map(str::to_owned),
            creator: Actor::System,
            data: data.collect(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        play.email_sender = Sender::from_begin_line(center, scene, &init)?;
        if play.email_sender.is_none() {
            let customer = Some(scene.begin_value("customer").unwrap_or("Customer").to_owned());
            play.submit(
                Actor::System,
                Act::Create { init: Box::new(init), customer_nick: customer, first_message: None },
            )?;
        }
        Ok(play)
    }

    /// Sets a queue's state: a number of waiting customers, or `nobody` if no agent is signed in.
    fn set_queue(&mut self, queue: &str, state: &str) -> Result<(), String> {
        if !self.center.queues.contains_key(queue) {
            return Err(format!("there is no queue `{queue}`"));
        }
        let now = match state {
            "nobody" => (0, false),
            waiting => (waiting.parse().map_err(|_| format!("expected queue.{queue}=5 or =nobody"))?, true),
        };
        self.queues.0.insert(queue.to_owned(), now);
        Ok(())
    }

    fn decision_context(&self) -> DecisionContext<'_> {
        let service = &self.center.services[&self.service];
        let hours = service.hours.as_ref().and_then(|name| self.center.hours.get(name));
        let (others_waiting, is_staffed) = self.queues.length_and_staffing(&service.queue);
        DecisionContext {
            service,
            service_queue: &self.center.queues[&service.queue],
            is_service_open: hours.is_none_or(|hours| hours.is_open(self.now)),
            hours_ended_at: Time(0),
            restored_at: None,
            is_staffed,
            others_waiting,
            center: self.center,
            queues: &self.queues,
            masks: &self.masks,
        }
    }

    /// Advances the clock, and fires each timer at its deadline.
    fn advance_to(&mut self, until: u64) {
        let until = self.started_at.plus(until);
        for _ in 0..WAKES_MAX {
            let wake = self.session.next_wake(&self.presence, &self.decision_context());
            let Some(at) = wake.filter(|at| *at <= until) else { break };
            self.now = self.now.max(at);
            if self.apply_input(&Input::Clock).is_err() {
                break;
            }
        }
        self.now = self.now.max(until);
    }

    fn submit(&mut self, by: Actor, act: Act) -> Result<(), String> {
        let request = self.request(by, act);
        self.apply_input(&request)
    }

    fn request(&mut self, by: Actor, act: Act) -> Input {
        self.last_id += 1;
        let id = MessageId(format!("scene-{}", self.last_id));
        // The customer of a scene has read the question of an open action.
        let after = self.session.open_action().map(|_| self.session.seq());
        Input::Request(ActRequest { by, id, known_seq: after, act: act.normalized() })
    }

    fn apply_input(&mut self, input: &Input) -> Result<(), String> {
        let mut presence = std::mem::replace(&mut self.presence, Presence::starting_at(self.now));
        let decided = self.session.decide(&mut presence, input, &self.decision_context(), self.now);
        self.presence = presence;
        let decision = decided.map_err(|rejection| rejection.to_string())?;
        let at = self.now.since(self.started_at);
        for failure in &decision.template_failures {
            let error = format!("{}: {}", failure.config_path, failure.error);
            self.template_errors.insert(error.clone());
            self.output.push((at, error));
        }
        for draft in decision.drafts {
            let event =
                draft.into_event(self.session.seq().next(), self.now.max(self.session.last_event_at()));
            self.session.apply(&event);
            self.output_event(&event);
            self.events.push(event);
        }
        self.complete_effects()
    }

    /// Completes the session's pending effects. A scene has no agent state machines, so this method takes
    /// their place and confirms each reservation command immediately.
    fn complete_effects(&mut self) -> Result<(), String> {
        if let Some(covers) = self.session.pending_identification() {
            return self.respond_to_identify(covers);
        }
        if let Some(sent) = self.send_email() {
            return sent;
        }
        for effect in self.session.effects() {
            match effect.effect {
                Effect::ReservationCommand { reservation, command, .. } => {
                    self.apply_input(&Input::Agent(FromAgent::CommandDone { reservation, command }))?;
                }
                Effect::Invite { agent, invitation } => return self.offer_invitation(agent, invitation),
                Effect::Outbound(asked) if self.last_outbound != Some(asked) => {
                    self.last_outbound = Some(asked);
                    self.show_outbound(asked);
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn show_outbound(&mut self, id: OutboundId) {
        let line = match self.session.outbound_request(id, &self.decision_context(), self.now) {
            Some((OutboundRequest::WebhookCall { name, data, .. }, _)) => {
                let data: Vec<_> =
                    data.iter().map(|(key, value)| format!("{key}={}", escape_breaks(value))).collect();
                format!("{name} <- {}", data.join(" "))
            }
            Some((OutboundRequest::TranscriptEmail(email), _)) => {
                format!("mail <- {}: {}", email.to, escape_breaks(&email.subject))
            }
            Some((OutboundRequest::BotTurn(_), _)) | None => return,
        };
        self.output.push((self.now.since(self.started_at), line));
    }

    fn is_bot_response(&self, line: &str) -> bool {
        let speaker = line.split([':', ' ']).next().unwrap_or_default();
        self.center.bots.contains_key(speaker)
    }

    /// Sends an empty response to each pending bot request that the scene does not answer.
    fn skip_bot_turns(&mut self) -> Result<(), String> {
        while let Some(OutboundId::Turn(party, seq)) = self.pending_outbound() {
            self.submit(Actor::System, Act::BotTurn { party, seq, acts: Vec::new(), step_result: None })?;
        }
        Ok(())
    }

    fn pending_outbound(&self) -> Option<OutboundId> {
        self.session.effects().into_iter().find_map(|effect| match effect.effect {
            Effect::Outbound(asked) => Some(asked),
            _ => None,
        })
    }

    /// Applies the response of an external system: `faq: words => result`, `crm answers system.tier=gold` or
    /// `crm refuses`.
    fn respond_externally(&mut self, speaker: &str, rest: &str) -> Result<(), String> {
        let open = self.pending_outbound().ok_or_else(|| format!("no request to `{speaker}` is pending"))?;
        let act = match open {
            OutboundId::Turn(party, seq) => {
                let reply = rest.strip_prefix(':').ok_or("expected `NAME: words => result`")?;
                let (reply, done) = match reply.split_once("=>") {
                    Some((reply, done)) => (reply, Some(done.trim().to_owned())),
                    None => (reply, None),
                };
                let reply = unescape_breaks(reply.trim());
                let acts = if reply.is_empty() { Vec::new() } else { vec![BotAct::SendText(reply)] };
                Act::BotTurn { party, seq, acts, step_result: done }
            }
            OutboundId::Step(seq) => {
                let (verb, values) = rest.trim().split_once(' ').unwrap_or((rest.trim(), ""));
                let result = match verb {
                    "answers" => "ok",
                    "refuses" => "refused",
                    _ => {
                        return Err(format!("expected `{speaker} answers KEY=VALUE` or `{speaker} refuses`"));
                    }
                };
                let keep = super::scene::parse_pairs(values)?.into_iter().collect();
                Act::StepResponse { step_seq: seq, result: result.to_owned(), userdata: keep }
            }
        };
        self.submit(Actor::System, act)
    }

    /// Performs one action: `NICK: words`, `NICK leaves`, or an agent's command.
    fn run_action(&mut self, line: &str) -> Result<(), String> {
        if line.is_empty() {
            return Ok(());
        }
        let name = line.split([':', ' ']).next().unwrap_or_default();
        let center = self.center;
        let is_external =
            center.bots.contains_key(name) || center.webhooks.contains_key(name) || name == "mail";
        if is_external {
            return self.respond_externally(name, &line[name.len()..]);
        }
        if let Some(received) = self.receive_email(line) {
            return received;
        }
        if let Some((speaker, text)) = line.split_once(": ")
            && let Some(by) = self.party_by_nick(speaker)
        {
            return self.submit(by, Act::message(unescape_breaks(text), Audience::All));
        }
        let (speaker, verb) = line.split_once(' ').ok_or("expected `NAME: words` or `NAME verb`")?;
        let (verb, rest) = verb.split_once(' ').unwrap_or((verb, ""));
        if speaker == "queue" {
            return self.set_queue(verb, rest);
        }
        if (speaker, verb) == ("contact", "identified") {
            return self.link_contact(rest);
        }
        if let (Some(by), "leaves") = (self.party_by_nick(speaker), verb) {
            return self.submit(by, Act::Leave { then: holdfast_domain::session::event::AfterLeave::Keep });
        }
        let (agent, _) =
            self.center.agent(speaker).ok_or_else(|| format!("unknown participant `{speaker}`"))?;
        self.run_agent_command(agent.clone(), verb, rest)
    }

    /// A current or former participant, by nickname.
    fn party_by_nick(&self, nick: &str) -> Option<Actor> {
        let found = self.nicks.iter().rev().find(|(_, known)| known.as_str() == nick);
        let (party, _) = found?;
        let agent = self.session.parties().find(|(here, _)| here.id == *party).map(|(here, _)| here);
        let agent = agent.and_then(|here| here.agent.clone());
        Some(agent.map_or(Actor::Party(*party), Actor::Staff))
    }

    /// Adds an event to the output, if participants would notice the event.
    fn output_event(&mut self, event: &Event) {
        let aside = if event.audience == Audience::All { "" } else { " (staff)" };
        let nick = match &event.by {
            Actor::Party(party) => self.nicks.get(party).cloned().unwrap_or_default(),
            Actor::Staff(agent) => agent.0.clone(),
            Actor::Integration(_) | Actor::System => String::new(),
        };
        let given = matches!(&event.by, Actor::Party(party) if self.is_person(*party));
        let line = match &event.kind {
            EventKind::Message { text, .. } if !given => {
                Some(format!("{nick}{aside}: {}", escape_breaks(text)))
            }
            EventKind::Notice(Notice::Url(url)) => Some(format!("{nick}{aside} opens {url}")),
            EventKind::Joined(party) => {
                self.nicks.insert(party.id, party.nick.clone());
                if party.role != Role::Flow {
                    self.presence.on_connected(party.id, self.now);
                }
                let is_news = !matches!(party.role, Role::Flow | Role::Customer);
                is_news.then(|| format!("{} joined{aside}", party.nick))
            }
            EventKind::Left { party, reason, .. }
                if !matches!(reason, LeaveReason::ChatClosed | LeaveReason::Idle) =>
            {
                Some(format!("{} left", self.nicks.get(party).cloned().unwrap_or_default()))
            }
            EventKind::Queued { queue, .. } => Some(format!("queued {queue}")),
            EventKind::UserdataChanged { set, removed } => {
                // A scene shows what the configuration does, and the language is detected without any.
                let set =
                    set.iter().filter(|(key, _)| *key != holdfast_domain::session::language::DETECTED_KEY);
                let set = set.map(|(key, value)| format!("{key}={}", escape_breaks(value)));
                let all: Vec<_> = set.chain(removed.iter().map(|key| format!("{key}="))).collect();
                (!all.is_empty()).then(|| format!("noted {}", all.join(" ")))
            }
            EventKind::Disposition { code } => Some(format!("filed {code}")),
            EventKind::IdleAlert { .. } => Some("idle".to_owned()),
            EventKind::Closed { reason, .. } => Some(format!("closed {}", close_reason_name(*reason))),
            EventKind::Stopped { .. } => Some("over".to_owned()),
            EventKind::Step { step, state: StepState::CustomEntered(entered) } => {
                self.entered_steps.insert((entered.flow.clone(), step.clone()));
                None
            }
            EventKind::Note { text, mentions, .. } if event.by == Actor::System => {
                let mentions: String = mentions.iter().map(|agent| format!(" @{}", agent.0)).collect();
                Some(format!("note{mentions}: {}", escape_breaks(text)))
            }
            EventKind::InboxChanged(it)
                if it.reason == InboxReason::Assigned && event.by == Actor::System =>
            {
                it.assignee.as_ref().map(|agent| format!("assigned {}", agent.0))
            }
            other => self.describe(other),
        };
        let at = self.now.since(self.started_at);
        self.output.extend(line.map(|line| (at, line)));
    }

    /// The output line for an event about tags, deadlines, consultations, parking or rules; `None` for any
    /// other event.
    fn describe(&self, kind: &EventKind) -> Option<String> {
        Some(match kind {
            EventKind::TagsChanged(change) => {
                let added = change.add.iter().map(|tag| format!(" {tag}"));
                let tags: String = added.chain(change.remove.iter().map(|tag| format!(" -{tag}"))).collect();
                let of = if change.scope == TagScope::Contact { "contact " } else { "" };
                format!("{of}tagged{tags}")
            }
            EventKind::ReplyDeadlineMissed(missed) => {
                format!("missed {}", DeadlineKindJson::from(missed.kind).as_str())
            }
            EventKind::ConsultEnded(ended) => {
                format!("consult ended {}", ConsultEndJson::from(ended.reason).as_str())
            }
            EventKind::Parked(parked) => {
                let workbin = parked.workbin.as_ref().map(|workbin| format!(" in {workbin}"));
                format!(
                    "parked{} until {}",
                    workbin.unwrap_or_default(),
                    format_time(parked.due_at.since(self.started_at))
                )
            }
            EventKind::RuleApplied(it) if it.skipped_effects.is_empty() => format!("rule {}", it.rule),
            EventKind::RuleApplied(it) => {
                format!("rule {} skipped {}", it.rule, it.skipped_effects.join(" "))
            }
            EventKind::Unparked(woken) => {
                format!("unparked {}", UnparkReasonJson::from(woken.reason).as_str())
            }
            _ => return None,
        })
    }

    fn is_person(&self, party: PartyId) -> bool {
        let here = self.session.parties().find(|(here, _)| here.id == party);
        let person = |role| matches!(role, Role::Customer | Role::Agent | Role::Supervisor);
        here.map_or(self.session.phase() != Phase::Online, |(here, _)| person(here.role))
    }

    fn flush_output(&mut self, lines: &mut Vec<Line>, number: usize) {
        let seen = std::mem::take(&mut self.output).into_iter();
        lines.extend(seen.map(|(at, what)| Line { number, at_ms: Some(at), content: Written::Output(what) }));
    }
}

const fn close_reason_name(why: CloseReason) -> &'static str {
    match why {
        CloseReason::Requested => "asked",
        CloseReason::AfterLeave => "after_leave",
        CloseReason::NoPartiesLeft => "empty",
        CloseReason::LongestWait => "longest_wait",
        CloseReason::Idle => "idle",
        CloseReason::Flow => "flow",
    }
}
