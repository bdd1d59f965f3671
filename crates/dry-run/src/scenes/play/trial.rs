//! The console's trial chat. The admin plays the customer, the agent and the external systems, and every
//! request repeats the conversation from its start.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Time};
use holdfast_config::center::{Agent, Center, StaffRole, level};
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, StepState};
use holdfast_domain::session::input::{Act, BotAct};
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_domain::session::{OutboundId, Phase};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::super::scene::Scene;
use super::SceneRunner;

/// A trial accepts no further action once its conversation has this many events.
const EVENTS_MAX: usize = 1_000;
const SILENT_TIMERS_MAX: usize = 16;
const AGENT: &str = "trial-agent";

/// The circumstances of a trial, and what happens in it.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FlowTrialScript {
    /// The service whose settings apply. By default the first that uses the flow, or else the first of all.
    pub service: Option<String>,
    /// The keys of a scene's `begin` line, such as `at`, `customer` and `contact.email`.
    #[serde(default)]
    pub begin: BTreeMap<String, String>,
    /// Whether no agent is signed in for any queue.
    #[serde(default)]
    pub unstaffed: bool,
    #[serde(default)]
    pub actions: Vec<FlowTrialAction>,
}

/// One action in a trial.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FlowTrialAction {
    kind: FlowTrialActionKind,
    /// The message of the customer or the bot.
    text: Option<String>,
    /// The result with which the bot ends its step.
    result: Option<String>,
    /// The userdata that the webhook's response yields.
    values: Option<BTreeMap<String, String>>,
}

/// `say` is a customer's message, and `wait` advances the clock to the next timer. An agent can `accept` and
/// `end` the conversation. `bot` is a bot's turn. A webhook or the mail server can `respond` or `reject`.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum FlowTrialActionKind {
    Say,
    Wait,
    Accept,
    End,
    Bot,
    Respond,
    Reject,
}

/// A trial conversation.
#[derive(Serialize, ToSchema)]
pub struct FlowTrial {
    service: String,
    entries: Vec<FlowTrialEntry>,
    /// The number of actions that were played. The first impossible one ends the trial.
    played: usize,
    /// The actions that can follow.
    possible: Vec<FlowTrialActionKind>,
    /// The userdata keys that the pending webhook call keeps.
    expected_values: Vec<String>,
    /// The templates that failed, each with its step and error.
    template_errors: Vec<String>,
}

/// One line of a trial conversation.
#[derive(Serialize, ToSchema)]
struct FlowTrialEntry {
    kind: FlowTrialEntryKind,
    /// Milliseconds since the start.
    after_ms: u64,
    /// The name of the participant, step or queue.
    name: String,
    /// A message, a link, or the values that were saved.
    text: String,
    choices: Vec<String>,
}

/// A `message` is sent to the customer, and a `note` only to staff. `step` is the start of one of the flow's steps.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum FlowTrialEntryKind {
    Customer,
    Message,
    Note,
    Step,
    Queued,
    Joined,
    Saved,
    Tagged,
    Closed,
}

/// Why a trial cannot start.
#[derive(Debug, thiserror::Error)]
pub enum TrialError {
    #[error("The configuration has no such flow.")]
    NoFlow,
    #[error("A trial requires an existing service.")]
    NoService,
    #[error("The conversation cannot start: {0}.")]
    Begin(String),
}

/// Plays a script as if its service used the flow. `scrub` hides the credentials in a text.
///
/// # Errors
/// The conversation cannot start.
pub fn run(
    mut center: Center,
    flow: &str,
    script: FlowTrialScript,
    scrub: impl Fn(&str) -> String,
) -> Result<FlowTrial, TrialError> {
    let service = prepare_service(&mut center, flow, script.service)?;
    let mut scene = Scene::default();
    scene.begin_pairs.push(("service".to_owned(), service.clone()));
    let unstaffed = center.queues.keys().filter(|_| script.unstaffed);
    scene.begin_pairs.extend(unstaffed.map(|queue| (format!("queue.{queue}"), "nobody".to_owned())));
    scene.begin_pairs.extend(script.begin);
    let mut trial = Trial { runner: SceneRunner::begin(&center, &scene).map_err(TrialError::Begin)?, flow };
    let played = script.actions.into_iter().map_while(|action| trial.act(action).ok()).count();
    let entries = trial.runner.events.iter().filter_map(|event| trial.entry(event));
    Ok(FlowTrial {
        service,
        entries: entries.map(|entry| FlowTrialEntry { text: scrub(&entry.text), ..entry }).collect(),
        played,
        possible: trial.possible_actions(),
        expected_values: trial.expected_values(),
        template_errors: trial.runner.template_errors.iter().map(|error| scrub(error.as_str())).collect(),
    })
}

/// Gives the service the flow and an agent, and returns its name.
fn prepare_service(center: &mut Center, flow: &str, service: Option<String>) -> Result<String, TrialError> {
    if !center.flows.contains_key(flow) {
        return Err(TrialError::NoFlow);
    }
    let first = center.services.iter().min_by_key(|(_, service)| service.flow.as_deref() != Some(flow));
    let name = service.or(first.map(|(name, _)| name.clone())).ok_or(TrialError::NoService)?;
    center.services.get_mut(&name).ok_or(TrialError::NoService)?.flow = Some(flow.to_owned());
    let agent = Agent {
        nick: "Alex".to_owned(),
        units: center.units.keys().cloned().collect(),
        roles: vec![StaffRole::Agent],
        ..Agent::default()
    };
    center.agents.insert(AgentId(AGENT.to_owned()), agent);
    center.level = level::NEWEST;
    Ok(name)
}

struct Trial<'a> {
    runner: SceneRunner<'a>,
    flow: &'a str,
}

impl Trial<'_> {
    fn possible_actions(&self) -> Vec<FlowTrialActionKind> {
        use FlowTrialActionKind as Kind;
        let session = &self.runner.session;
        let open = self.runner.pending_outbound();
        let is_calling = matches!(open, Some(OutboundId::Step(_)));
        let all = [
            (Kind::Say, session.phase() == Phase::Online || session.is_asking(self.runner.center)),
            (Kind::Accept, session.queue().is_some()),
            (Kind::End, session.assignment().is_some()),
            (Kind::Bot, matches!(open, Some(OutboundId::Turn(..)))),
            (Kind::Respond, is_calling),
            (Kind::Reject, is_calling),
            (Kind::Wait, session.phase() != Phase::Stopped && self.next_timer().is_some()),
        ];
        let has_room = self.runner.events.len() < EVENTS_MAX;
        all.into_iter().filter_map(|(kind, is_possible)| (is_possible && has_room).then_some(kind)).collect()
    }

    fn act(&mut self, action: FlowTrialAction) -> Result<(), String> {
        use FlowTrialActionKind as Kind;
        let FlowTrialAction { kind, text, result, values } = action;
        let impossible = || "the action is not possible now".to_owned();
        if !self.possible_actions().contains(&kind) {
            return Err(impossible());
        }
        match (kind, self.runner.pending_outbound()) {
            (Kind::Say, _) => {
                let customer = Actor::Party(self.customer().ok_or_else(impossible)?);
                self.runner.skip_bot_turns()?;
                self.runner.submit(customer, Act::message(text.unwrap_or_default(), Audience::All))
            }
            (Kind::Wait, _) => self.wait(),
            (Kind::Accept, _) => self.runner.run_agent_command(AgentId(AGENT.to_owned()), "accepts", ""),
            (Kind::End, _) => self.close_and_conclude(),
            (Kind::Bot, Some(OutboundId::Turn(party, seq))) => {
                let acts = text.into_iter().map(BotAct::SendText).collect();
                self.runner.submit(Actor::System, Act::BotTurn { party, seq, acts, step_result: result })
            }
            (Kind::Respond | Kind::Reject, Some(OutboundId::Step(seq))) => {
                let result = if kind == Kind::Respond { "ok" } else { "refused" };
                let keep = values.into_iter().flatten().collect();
                self.runner.submit(
                    Actor::System,
                    Act::StepResponse { step_seq: seq, result: result.to_owned(), userdata: keep },
                )
            }
            (Kind::Bot | Kind::Respond | Kind::Reject, _) => Err(impossible()),
        }
    }

    fn close_and_conclude(&mut self) -> Result<(), String> {
        let play = &mut self.runner;
        let agent = AgentId(AGENT.to_owned());
        if play.session.phase() == Phase::Online {
            play.run_agent_command(agent.clone(), "closes", "")?;
        }
        if play.session.assignment().is_none() {
            return Ok(());
        }
        let disposition = play.decision_context().service.dispositions.first().cloned().unwrap_or_default();
        play.run_agent_command(agent, "concludes", &disposition)
    }

    fn next_timer(&self) -> Option<Time> {
        self.runner.session.next_wake(&self.runner.presence, &self.runner.decision_context())
    }

    fn wait(&mut self) -> Result<(), String> {
        self.runner.skip_bot_turns()?;
        let known = self.runner.events.len();
        for _ in 0..SILENT_TIMERS_MAX {
            let is_silent = self.runner.events[known..].iter().all(|event| self.entry(event).is_none());
            let Some(at) = self.next_timer().filter(|_| is_silent) else { break };
            let until = at.since(self.runner.started_at);
            self.runner.advance_to(until);
        }
        Ok(())
    }

    fn customer(&self) -> Option<PartyId> {
        self.runner.events.iter().find_map(|event| match &event.kind {
            EventKind::Joined(party) if party.role == Role::Customer => Some(party.id),
            _ => None,
        })
    }

    fn expected_values(&self) -> Vec<String> {
        let play = &self.runner;
        match play
            .pending_outbound()
            .and_then(|id| play.session.outbound_request(id, &play.decision_context(), play.now))
        {
            Some((OutboundRequest::WebhookCall { response_paths: keep, .. }, _)) => {
                keep.into_keys().collect()
            }
            _ => Vec::new(),
        }
    }

    fn entry(&self, event: &Event) -> Option<FlowTrialEntry> {
        use FlowTrialEntryKind as Kind;
        let entry = |kind: Kind, name: &str, text: &str| FlowTrialEntry {
            kind,
            after_ms: event.at.since(self.runner.started_at),
            name: name.to_owned(),
            text: text.to_owned(),
            choices: Vec::new(),
        };
        let party = if let Actor::Party(party) = &event.by { Some(*party) } else { None };
        let nick = party.and_then(|party| self.runner.nicks.get(&party)).map_or("", String::as_str);
        let sent = if event.audience == Audience::All { Kind::Message } else { Kind::Note };
        Some(match &event.kind {
            EventKind::Message { text, .. } if party == self.customer() => entry(Kind::Customer, nick, text),
            EventKind::Message { text, rich, .. } => {
                let choices: Vec<String> = match rich.as_deref() {
                    Some(RichPart::Content(content)) => {
                        content.items.iter().map(|it| it.title.clone()).collect()
                    }
                    _ => Vec::new(),
                };
                // The text repeats the choices for clients without buttons.
                let question = text.strip_suffix(choices.join("\n").as_str()).unwrap_or(text).trim_end();
                FlowTrialEntry { choices, ..entry(sent, nick, question) }
            }
            EventKind::Notice(Notice::Url(url)) => entry(sent, nick, url),
            EventKind::Step { step, state: StepState::CustomEntered(entered) }
                if entered.flow == self.flow =>
            {
                entry(Kind::Step, step, "")
            }
            EventKind::Queued { queue, .. } => entry(Kind::Queued, queue, ""),
            EventKind::Joined(party) if matches!(party.role, Role::Agent | Role::Bot) => {
                entry(Kind::Joined, &party.nick, "")
            }
            EventKind::UserdataChanged { set, .. }
                if set.keys().any(|key| key != holdfast_domain::session::DEFERRAL_KEY) =>
            {
                entry(Kind::Saved, "", &set.values().map(String::as_str).collect::<Vec<_>>().join(", "))
            }
            EventKind::TagsChanged(change) if !change.add.is_empty() => {
                entry(Kind::Tagged, "", &change.add.join(", "))
            }
            EventKind::Closed { .. } => entry(Kind::Closed, "", ""),
            _ => return None,
        })
    }
}
