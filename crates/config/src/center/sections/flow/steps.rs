//! `[[flow.NAME]]`: the steps of a custom flow, and which step follows which. Running them is the session's
//! job.

use std::collections::BTreeMap;

use super::actions::ACTION_KEYS;
pub use super::actions::{AnswerKind, Ask, Call, Mail, QueueStep, Say, Set, SetValues, StepAction, WaitFor};
use holdfast_base::limits;

use crate::center::reader::formats::{Duration, Map, SECOND_MS, Scalar, TITLE, Text};
use crate::center::reader::{Format as _, Input, Section, Table};
use crate::center::templates::{check_condition, literal_arguments};
use crate::center::values::TABLE_NAME_RULE;

/// The step at which a flow continues after the chat.
pub const CLOSED_STEP: &str = "closed";
/// The result of a question without choices.
pub const ANSWERED_RESULT: &str = "answered";
/// The result of a question whose answer was not recognized.
pub const OTHER_RESULT: &str = "other";

const EMAIL_USERDATA_NAMES: [&str; 6] =
    ["email", "e_mail", "e-mail", "mail", "email_address", "emailaddress"];

/// A custom flow.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flow {
    /// In the order of the file, which is the default order of execution.
    pub steps: Vec<Step>,
}

/// One step. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Step {
    /// The step's name, unique in its flow. After the chat, the flow continues at the step named `closed`.
    #[key(TITLE.refine(check_step_name), name = "step", required)]
    pub name: String,
    /// Makes the step a target to which agents can transfer a customer, with this label.
    #[key(TITLE)]
    pub title: Option<String>,
    /// A condition such as `open('office')`. If it is false, the step is skipped.
    #[key(Text(limits::SERVICE_TEXT_BYTES).refine(refine_condition), name = "if")]
    pub condition: Option<String>,
    /// What the step does.
    #[key(flatten)]
    pub verb: StepAction,
    /// Time limit of an `ask`, `queue`, `bot`, `call` or `mail` step, which then ends with `timeout`. The
    /// default depends on the action.
    #[key(Duration(SECOND_MS..=limits::CONFIG_DURATION_MAX_MS), when = self.verb.can_time_out())]
    pub within: Option<u64>,
    /// The channel's template that is sent instead of the step's message when the reply window is closed.
    #[key(TITLE)]
    pub template: Option<String>,
    /// The step to continue at, by result: `{ timeout = "bye" }`.
    #[key(Map(Scalar(limits::TITLE_CHARS_MAX)))]
    pub on: BTreeMap<String, String>,
    /// The step to continue at after any other result. By default the step below.
    #[key(TITLE)]
    pub next: Option<String>,
}

fn check_step_name(name: String, input: &mut Input<'_>) -> Option<String> {
    if name == "woken" {
        input.error("`woken` is a reserved name");
    } else if !name.is_empty() && !TABLE_NAME_RULE.allows(&name) {
        input.error(TABLE_NAME_RULE.error_message(&name));
    }
    Some(name)
}

fn refine_condition(text: String, input: &mut Input<'_>) -> Option<String> {
    crate::center::sections::rule::check_languages(&text, input);
    if let Err(error) = check_condition(&text, &mut input.findings.template_budget) {
        input.reject_if_new(format!("must be a condition such as \"open('office')\": {error}"));
    }
    Some(text)
}

impl Step {
    fn validate(&self, table: &mut Table<'_>) {
        if self.verb == StepAction::Pass && self.next.is_none() {
            table
                .input_at("step")
                .error(format!("has no action: expected one of {}, or `next`", ACTION_KEYS.join(", ")));
        }
    }

    /// Whether the step itself says when its wait ends, or what follows then.
    #[must_use]
    pub fn handles_timeout(&self) -> bool {
        self.within.is_some() || self.on.contains_key("timeout")
    }

    /// Its condition and all its templates.
    pub fn templates(&self) -> impl Iterator<Item = &String> {
        let templates: Vec<&String> = match &self.verb {
            StepAction::Pass | StepAction::Bot(_) | StepAction::Wait(_) => Vec::new(),
            StepAction::Say(say) => say.text.0.values().chain(&say.url).collect(),
            StepAction::Set(set) => set.values.data.values().chain(&set.values.disposition).collect(),
            StepAction::Ask(ask) => ask.text.0.values().chain(ask.retry.0.values()).collect(),
            StepAction::Queue(queue) => {
                let levels = queue.skills.iter().flat_map(BTreeMap::values);
                queue.announce.0.values().chain(&queue.priority).chain(&queue.prefer).chain(levels).collect()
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
            EMAIL_USERDATA_NAMES.contains(&name.as_str()) || self.steps.iter().any(sends_to_it)
        };
        match ask.expect {
            Some(expect) => expect == AnswerKind::Email,
            None => ask.choices.is_empty() && ask.save.as_ref().is_some_and(is_address),
        }
    }

    /// Whether a question has nowhere to go with an unrecognized answer, and so asks again.
    #[must_use]
    pub fn requires_answer(&self, step: &Step) -> bool {
        let StepAction::Ask(ask) = &step.verb else { return false };
        let all_branch =
            || step.next.is_none() && ask.choices.iter().all(|choice| step.on.contains_key(choice));
        !step.on.contains_key(OTHER_RESULT)
            && if ask.choices.is_empty() { self.expects_email(ask) } else { all_branch() }
    }

    /// Whether a question ended without an answer, and [`Self::next_step`] would act as if one had been given.
    #[must_use]
    pub fn is_unanswered(&self, index: usize, result: &str) -> bool {
        let Some(step) = self.steps.get(index).filter(|step| self.requires_answer(step)) else {
            return false;
        };
        let falls_into_branch =
            !step.on.contains_key(result) && self.branch_targets(step).contains(&(index + 1));
        result == OTHER_RESULT || falls_into_branch
    }

    /// The first step that the branches of all choices lead to; `None` if they never meet.
    #[must_use]
    pub fn merge_step(&self, index: usize) -> Option<usize> {
        let branches = self.branch_targets(self.steps.get(index)?);
        let Some(first) = branches.first() else { return self.next_step(index, OTHER_RESULT) };
        let path = |start: usize| {
            std::iter::successors(Some(start), |index| self.next_step(*index, "")).take(self.steps.len())
        };
        let paths: Vec<Vec<usize>> = branches.iter().map(|start| path(*start).collect()).collect();
        path(*first).find(|index| paths.iter().all(|path| path.contains(index)))
    }

    fn branch_targets(&self, step: &Step) -> Vec<usize> {
        let StepAction::Ask(ask) = &step.verb else { return Vec::new() };
        ask.choices.iter().filter_map(|choice| self.step_index(step.on.get(choice)?)).collect()
    }

    /// The index of a step.
    #[must_use]
    pub fn step_index(&self, name: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.name == name)
    }

    /// Whether a step runs after the chat.
    #[must_use]
    pub fn is_after_chat(&self, index: usize) -> bool {
        self.step_index(CLOSED_STEP).is_some_and(|closed| index >= closed)
    }

    /// The steps that run after the chat.
    #[must_use]
    pub fn steps_after_chat(&self) -> &[Step] {
        self.step_index(CLOSED_STEP).map_or(&[], |closed| &self.steps[closed..])
    }

    /// Whether a step after the chat waits for staff or for time to pass.
    #[must_use]
    pub fn waits_after_chat(&self) -> bool {
        self.steps_after_chat()
            .iter()
            .any(|step| matches!(step.verb, StepAction::Wait(_) | StepAction::Queue(_)))
    }

    /// Whether a condition before the end of the chat uses `open(…)` with these opening hours.
    #[must_use]
    pub fn checks_hours(&self, hours: &str) -> bool {
        let during_chat = self.steps.iter().take_while(|step| step.name != CLOSED_STEP);
        let mut conditions = during_chat.filter_map(|step| step.condition.as_ref());
        conditions.any(|condition| literal_arguments("open", condition).iter().any(|name| *name == hours))
    }

    /// The next step after one has ended with a result; `None` at the end of the flow.
    #[must_use]
    pub fn next_step(&self, index: usize, result: &str) -> Option<usize> {
        let step = self.steps.get(index)?;
        match step.on.get(result).or(step.next.as_ref()) {
            Some(name) => self.step_index(name),
            None => Some(index + 1).filter(|next| *next < self.steps.len()),
        }
    }

    /// The step that a conversation moves to when an agent joins during another one: the next `queue` step
    /// below, or else the last one above.
    #[must_use]
    pub fn step_on_agent_join(&self, index: usize) -> Option<usize> {
        let is_queue = |index: &usize| {
            matches!(self.steps[*index].verb, StepAction::Queue(_)) && !self.is_after_chat(*index)
        };
        let below = index.min(self.steps.len())..self.steps.len();
        below.into_iter().find(is_queue).or_else(|| (0..index.min(self.steps.len())).rev().find(is_queue))
    }
}

/// Whether a template is just this variable, perhaps with filters or alternatives: `{{ a | lower or b }}`.
fn is_variable(template: &str, variable: &str) -> bool {
    let inner = template.trim().strip_prefix("{{").and_then(|rest| rest.strip_suffix("}}"));
    let mut alternatives = inner.unwrap_or_default().split(" or ");
    alternatives.any(|alternative| alternative.split('|').next().is_some_and(|name| name.trim() == variable))
}
