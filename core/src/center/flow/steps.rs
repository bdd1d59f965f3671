//! A flow of one's own, as data: its steps in the order in which they stand in the file, and which one follows which. Never evaluates an
//! expression and never acts.

use std::collections::BTreeMap;

use crate::center::Label;

/// The step at which a flow goes on once the chat is over.
pub const CLOSED: &str = "closed";
/// The result of a question without choices.
pub const ANSWERED: &str = "answered";
/// The result of a question whose answer was not recognized.
pub const OTHER: &str = "other";

/// Userdata names that hold an email address.
const EMAIL_NAMES: [&str; 6] = ["email", "e_mail", "e-mail", "mail", "email_address", "emailaddress"];

/// The steps that a service's conversations go through.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flow {
    /// In the order in which they follow each other, unless a step says otherwise.
    pub steps: Vec<Step>,
}

/// One step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Its name within the flow.
    pub name: String,
    /// An expression; while it does not hold, the step is passed over.
    pub condition: Option<String>,
    /// What it does.
    pub verb: StepAction,
    /// How long it may take, milliseconds.
    pub within: Option<u64>,
    /// Where to go on, by result.
    pub on: BTreeMap<String, String>,
    /// Where to go on after any other result; left out: at the step below.
    pub next: Option<String>,
}

/// What a step does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepAction {
    /// Nothing but to lead on.
    Pass,
    /// Tells those who are here something.
    Say(Say),
    /// Notes something about the conversation.
    Set(Set),
    /// Asks the customer something and waits for the answer.
    Ask(Ask),
    /// Waits for an agent, and rests while one serves.
    Queue(QueueStep),
    /// Lets a bot talk with the customer.
    Bot(String),
    /// Calls a system outside and waits for its answer.
    Call(Call),
    /// Sends what was said by mail.
    Mail(Mail),
    /// Waits.
    Wait(Pause),
    /// Ends the chat.
    Close(Label),
}

/// Something to say.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Say {
    /// A template by language; empty says nothing.
    pub text: Label,
    /// Whether only staff read it.
    pub to_staff: bool,
    /// A page to open, a template.
    pub url: Option<String>,
}

/// Something to note.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Set {
    /// Userdata: templates by key; an empty value removes the key.
    pub data: BTreeMap<String, String>,
    /// How the interaction is filed, a template.
    pub disposition: Option<String>,
    /// Silence until the idle alert in this chat, milliseconds.
    pub idle_alert_after: Option<u64>,
    /// From the alert to the idle close in this chat, milliseconds.
    pub idle_close_after: Option<u64>,
}

/// A question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ask {
    /// A template by language.
    pub text: Label,
    /// What can be chosen; empty takes any words.
    pub choices: Vec<String>,
    /// The userdata that keeps the answer.
    pub save: Option<String>,
    /// The kind of answer; inferred by [`Flow::expects_email`] if absent.
    pub expect: Option<Expect>,
    /// Sent instead of the question after an unrecognized answer, a template by language.
    pub retry: Label,
}

/// The kind of answer to a question without choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// Any text.
    Text,
    /// A text that contains one email address.
    Email,
}

/// A wait for an agent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueStep {
    /// In which queue.
    pub queue: String,
    /// A template of a number, larger is served first; left out: the queue's own.
    pub priority: Option<String>,
    /// A template of the agent who is asked first.
    pub prefer: Option<String>,
    /// Said to those who wait, a template by language.
    pub announce: Label,
    /// How often, milliseconds.
    pub every: u64,
    /// The bot that talks with them until an agent comes.
    pub bot: Option<String>,
}

/// A call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Call {
    /// To which webhook.
    pub to: String,
    /// What is sent: templates by key.
    pub send: BTreeMap<String, String>,
    /// Userdata to keep, each with its place in the answer.
    pub keep: BTreeMap<String, String>,
}

/// A letter, in templates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mail {
    /// To whom.
    pub to: String,
    /// The subject, by language.
    pub subject: Label,
    /// The text above the transcript, by language.
    pub text: Label,
}

/// What a step waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// So many milliseconds.
    For(u64),
    /// Until it is no agent's work any more.
    WrapUp,
}

impl StepAction {
    /// Whether the step is over as soon as it has begun.
    #[must_use]
    pub const fn is_instant(&self) -> bool {
        matches!(self, Self::Pass | Self::Say(_) | Self::Set(_) | Self::Close(_))
    }
}

impl Step {
    /// Its condition and all its templates.
    pub fn templates(&self) -> impl Iterator<Item = &String> {
        let templates: Vec<&String> = match &self.verb {
            StepAction::Pass | StepAction::Bot(_) | StepAction::Wait(_) => Vec::new(),
            StepAction::Say(say) => say.text.0.values().chain(&say.url).collect(),
            StepAction::Set(set) => set.data.values().chain(&set.disposition).collect(),
            StepAction::Ask(ask) => ask.text.0.values().chain(ask.retry.0.values()).collect(),
            StepAction::Queue(line) => {
                line.announce.0.values().chain(&line.priority).chain(&line.prefer).collect()
            }
            StepAction::Call(call) => call.send.values().collect(),
            StepAction::Mail(mail) => {
                mail.subject.0.values().chain(mail.text.0.values()).chain([&mail.to]).collect()
            }
            StepAction::Close(text) => text.0.values().collect(),
        };
        self.condition.iter().chain(templates)
    }
}

impl Flow {
    /// Whether a question asks for an email address: it says so, or it saves the answer under a name such as
    /// `email`, or a `mail` step sends to the answer.
    #[must_use]
    pub fn expects_email(&self, ask: &Ask) -> bool {
        let is_address = |key: &String| {
            let name = key.split_once('.').map_or("", |(_, name)| name).to_ascii_lowercase();
            let sends_to_it =
                |step: &Step| matches!(&step.verb, StepAction::Mail(mail) if is_variable(&mail.to, key));
            EMAIL_NAMES.contains(&name.as_str()) || self.steps.iter().any(sends_to_it)
        };
        match ask.expect {
            Some(expect) => expect == Expect::Email,
            None => ask.choices.is_empty() && ask.save.as_ref().is_some_and(is_address),
        }
    }

    /// Whether a question has nowhere to go with an unrecognized answer, and so asks again.
    #[must_use]
    pub fn requires_answer(&self, step: &Step) -> bool {
        let StepAction::Ask(ask) = &step.verb else { return false };
        let all_branch =
            || step.next.is_none() && ask.choices.iter().all(|choice| step.on.contains_key(choice));
        !step.on.contains_key(OTHER)
            && if ask.choices.is_empty() { self.expects_email(ask) } else { all_branch() }
    }

    /// Whether a question ended without an answer, and [`Self::after`] would act as if one had been given.
    #[must_use]
    pub fn is_unanswered(&self, place: usize, result: &str) -> bool {
        let Some(step) = self.steps.get(place).filter(|step| self.requires_answer(step)) else {
            return false;
        };
        let falls_into_branch = !step.on.contains_key(result) && self.branches(step).contains(&(place + 1));
        result == OTHER || falls_into_branch
    }

    /// The first step that the branches of all choices lead to; `None` if they never meet.
    #[must_use]
    pub fn after_branches(&self, place: usize) -> Option<usize> {
        let branches = self.branches(self.steps.get(place)?);
        let Some(first) = branches.first() else { return self.after(place, OTHER) };
        let path = |start: usize| {
            std::iter::successors(Some(start), |place| self.after(*place, "")).take(self.steps.len())
        };
        let paths: Vec<Vec<usize>> = branches.iter().map(|start| path(*start).collect()).collect();
        path(*first).find(|place| paths.iter().all(|path| path.contains(place)))
    }

    /// The steps that the choices of a question jump to.
    fn branches(&self, step: &Step) -> Vec<usize> {
        let StepAction::Ask(ask) = &step.verb else { return Vec::new() };
        ask.choices.iter().filter_map(|choice| self.find(step.on.get(choice)?)).collect()
    }

    /// The place of a step.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.name == name)
    }

    /// Whether a step belongs to what follows the chat.
    #[must_use]
    pub fn is_after(&self, place: usize) -> bool {
        self.find(CLOSED).is_some_and(|closed| place >= closed)
    }

    /// Where it goes on when a step has ended with a result; `None` at the end.
    #[must_use]
    pub fn after(&self, place: usize, result: &str) -> Option<usize> {
        let step = self.steps.get(place)?;
        match step.on.get(result).or(step.next.as_ref()) {
            Some(name) => self.find(name),
            None => Some(place + 1).filter(|next| *next < self.steps.len()),
        }
    }

    /// The step in which a conversation rests that an agent has taken at another one: the next queue below, else the last above.
    #[must_use]
    pub fn rest(&self, place: usize) -> Option<usize> {
        let is_queue =
            |place: &usize| matches!(self.steps[*place].verb, StepAction::Queue(_)) && !self.is_after(*place);
        let below = place.min(self.steps.len())..self.steps.len();
        below.into_iter().find(is_queue).or_else(|| (0..place.min(self.steps.len())).rev().find(is_queue))
    }
}

/// Whether a template is just this variable, perhaps with filters or alternatives: `{{ a | lower or b }}`.
fn is_variable(template: &str, variable: &str) -> bool {
    let inner = template.trim().strip_prefix("{{").and_then(|rest| rest.strip_suffix("}}"));
    let mut alternatives = inner.unwrap_or_default().split(" or ");
    alternatives.any(|one| one.split('|').next().is_some_and(|name| name.trim() == variable))
}
