//! The actions of flow steps, and the keys of each. Durations are milliseconds.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::limits;
use holdfast_text::normalize::fold_name;

use super::formats::{check_template, email_text, is_userdata_key, localized_template, template};
use crate::center::reader::formats::{
    Choice, Duration, List, MINUTE_MS, Map, Reference, SECOND_MS, Scalar, TITLE, Text, Verbatim,
};
use crate::center::reader::{ExportedValue, Format, Input, Requirement, Section, Shape, Table};
use crate::center::sections::routing::queue::{
    OVERFLOW_FORMAT, Overflow, PREFER_FOR_FORMAT, RELAX_EVERY_FORMAT, check_overflow,
};
use crate::center::sections::routing::skill::{SKILL_LEVEL_MAX, required_skills};
use crate::center::sections::service::timers::Timers;
use crate::center::templates::is_template;
use crate::center::values::{TranslatedText, format_duration_ms, parse_duration_ms};

/// The key that selects each action, which is also the name of its variant.
pub(super) const ACTION_KEYS: [&str; 9] =
    ["say", "set", "ask", "queue", "bot", "call", "mail", "wait", "close"];
const CHOICES_MAX: usize = 20;
const TIMER_FORMAT: Duration = Duration(SECOND_MS..=limits::CONFIG_DURATION_MAX_MS);

/// What a step does.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(select = select_action)]
pub enum StepAction {
    /// A step without an action only jumps to `next`.
    Pass,
    /// Sends a message, a link, or both.
    Say(Say),
    /// Sets userdata, the outcome, idle timers or tags.
    Set(Set),
    /// Asks the customer a question, and waits for the answer.
    Ask(Ask),
    /// Waits for an agent, and pauses while one is in the chat.
    Queue(QueueStep),
    /// Lets a bot talk with the customer.
    #[key(Reference("bot"), required)]
    Bot(String),
    /// Calls a webhook, and waits for its response.
    Call(Call),
    /// Sends the transcript by email. It requires the `[mail]` table.
    Mail(Mail),
    /// Waits for a duration or, after the chat, for the end of the agent's `wrap-up`.
    #[key(WaitFormat, required, default = WaitFor::Millis(SECOND_MS))]
    Wait(WaitFor),
    /// Sends this message and closes the chat.
    #[key(localized_template(), required)]
    Close(TranslatedText),
}

impl StepAction {
    /// Whether the step ends as soon as it starts.
    #[must_use]
    pub const fn is_instant(&self) -> bool {
        matches!(self, Self::Pass | Self::Say(_) | Self::Set(_) | Self::Close(_))
    }

    pub(super) const fn can_time_out(&self) -> bool {
        !self.is_instant() && !matches!(self, Self::Wait(_))
    }
}

fn select_action(table: &mut Table<'_>) -> &'static str {
    let mut present = ACTION_KEYS.into_iter().filter(|action| match *action {
        "say" => table.has("say") || table.has("url"),
        "set" => ["set", "add_tags", "remove_tags"].iter().any(|key| table.has(key)),
        // In a `queue` step, `bot` is an option.
        "bot" => table.has("bot") && !table.has("queue"),
        action => table.has(action),
    });
    let action = present.next().unwrap_or("pass");
    let other = present.next();
    if let Some(other) = other {
        table.input_at(other).error(format!("cannot be combined with `{action}`: a step has one action"));
    }
    action
}

/// A `say` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Say {
    /// The message, as a template.
    #[key(localized_template(), name = "say")]
    pub text: TranslatedText,
    /// Who sees it. `staff` hides it from the customer.
    #[key(Choice(&[("all", false), ("staff", true)]), name = "to")]
    pub to_staff: bool,
    /// A link to share, as a template.
    #[key(template())]
    pub url: Option<String>,
}

/// A `set` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Set {
    /// Sets userdata (`"system.tier" = "gold"`; an empty value removes the key), `disposition`, or this
    /// chat's `idle_alert_after` and `idle_close_after`.
    #[key(SetFormat, name = "set", always)]
    pub values: SetValues,
    /// Tags to add.
    #[key(List(Reference("tag")))]
    pub add_tags: Vec<String>,
    /// Tags to remove.
    #[key(List(Reference("tag")))]
    pub remove_tags: Vec<String>,
    /// What is tagged. `contact` has an effect only if the customer is verified or recognized.
    #[key(Choice(&[("conversation", false), ("contact", true)]), name = "of")]
    pub of_contact: bool,
}

/// The values of the key `set`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SetValues {
    /// Templates by userdata key. An empty result removes the key.
    pub data: BTreeMap<String, String>,
    /// A template for the outcome.
    pub disposition: Option<String>,
    /// Overrides the service's timer for this chat.
    pub idle_alert_after: Option<u64>,
    /// Overrides the service's timer for this chat.
    pub idle_close_after: Option<u64>,
}

/// An `ask` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Ask {
    /// The question, as a template.
    #[key(localized_template(), name = "ask", required)]
    pub text: TranslatedText,
    /// Up to 20 answers, shown as buttons. Without them, any text is an answer.
    #[key(List(Verbatim))]
    pub choices: Vec<String>,
    /// The userdata key that stores the answer, such as `customer.topic`.
    #[key(Text(limits::USERDATA_KEY_BYTES).refine(check_save_key))]
    pub save: Option<String>,
    /// The kind of answer, for a question without choices. By default `email` if the answer is saved or used
    /// as an email address.
    #[key(Choice(&[("text", AnswerKind::Text), ("email", AnswerKind::Email)]))]
    pub expect: Option<AnswerKind>,
    /// Sent after an unrecognized answer, as a template. By default the question is repeated.
    #[key(localized_template())]
    pub retry: TranslatedText,
}

/// The kind of answer to a question without choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerKind {
    Text,
    /// A text that contains one email address.
    Email,
}

impl Ask {
    fn validate(&self, table: &mut Table<'_>) {
        let distinct: BTreeSet<_> = self.choices.iter().map(|choice| fold_name(choice)).collect();
        let is_valid =
            |choice: &String| !choice.trim().is_empty() && choice.chars().count() <= limits::TITLE_CHARS_MAX;
        if self.choices.len() > distinct.len().min(CHOICES_MAX) || !self.choices.iter().all(is_valid) {
            table
                .input_at("choices")
                .error(format!("must be at most {CHOICES_MAX} distinct, non-empty strings"));
        }
        if self.expect.is_some() && !self.choices.is_empty() {
            table.input_at("expect").error("cannot be combined with `choices`");
        }
    }
}

fn check_save_key(key: String, input: &mut Input<'_>) -> Option<String> {
    if !is_userdata_key(&key) {
        input.error(format!("must be a userdata key such as \"customer.email\", not \"{key}\""));
    }
    Some(key)
}

/// A `queue` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct QueueStep {
    /// The queue to wait in.
    #[key(Reference("queue"), required)]
    pub queue: String,
    /// Overrides the queue's priority: a number, or a template that yields one.
    #[key(template())]
    pub priority: Option<String>,
    /// The agent who gets the first offer, as a template.
    #[key(template())]
    pub prefer: Option<String>,
    /// A message that is sent at the start of the wait and then repeated, as a template.
    #[key(localized_template())]
    pub announce: TranslatedText,
    /// The interval between announcements.
    #[key(Duration(10 * SECOND_MS..=limits::CONFIG_DURATION_MAX_MS), default = MINUTE_MS, always)]
    pub every: u64,
    /// A bot that talks with the customer until an agent joins.
    #[key(Reference("bot"))]
    pub bot: Option<String>,
    /// Overrides the queue's `skills`. A level may be a template, and 0 means that the skill is not required.
    #[key(required_skills(template().refine(check_skill_level)))]
    pub skills: Option<BTreeMap<String, String>>,
    /// Overrides the queue's `relax_every`.
    #[key(RELAX_EVERY_FORMAT)]
    pub relax_every: Option<u64>,
    /// Overrides the queue's `overflow`.
    #[key(OVERFLOW_FORMAT)]
    pub overflow: Option<Vec<Overflow>>,
    /// Overrides the queue's `prefer_for`.
    #[key(PREFER_FOR_FORMAT)]
    pub prefer_for: Option<u64>,
}

impl QueueStep {
    fn validate(&self, table: &mut Table<'_>) {
        check_overflow(&self.queue, self.overflow.as_deref().unwrap_or_default(), table);
    }
}

fn check_skill_level(level: String, input: &mut Input<'_>) -> Option<String> {
    if is_template(&level) || level.trim().parse().is_ok_and(|level: u8| level <= SKILL_LEVEL_MAX) {
        return Some(level);
    }
    input.invalid(format!("must be a level from 0 to {SKILL_LEVEL_MAX} or a template, not \"{level}\""))
}

/// A `call` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Call {
    /// The webhook to call.
    #[key(Reference("webhook"), name = "call", required)]
    pub to: String,
    /// The values to send, as templates: `{ email = "{{ contact.email }}" }`.
    #[key(Map(template()))]
    pub send: BTreeMap<String, String>,
    /// Userdata to take from the JSON response, each with its path there: `{ "system.tier" = "customer.tier"
    /// }`.
    #[key(Map(Scalar(limits::TITLE_CHARS_MAX).refine(check_response_path)))]
    pub keep: BTreeMap<String, String>,
}

fn check_response_path(path: String, input: &mut Input<'_>) -> Option<String> {
    if !is_userdata_key(input.name) {
        let example = "{ \"system.tier\" = \"customer.tier\" }";
        input.error(format!("must map a userdata key to a path in the response, such as {example}"));
    }
    Some(path)
}

/// A `mail` step.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Mail {
    /// The recipient, as a template such as `{{ contact.email }}`.
    #[key(template(), name = "mail", required)]
    pub to: String,
    /// The subject, as a template.
    #[key(email_text())]
    pub subject: TranslatedText,
    /// The text above the transcript, as a template.
    #[key(email_text())]
    pub text: TranslatedText,
}

impl Mail {
    fn validate(&self, table: &mut Table<'_>) {
        let message = "requires a [mail] table with `smtp` and `from`";
        table.input.require(Requirement::AnyTable { section: "mail", message });
    }
}

/// What a `wait` step waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitFor {
    Millis(u64),
    /// The end of all agents' wrap-up.
    WrapUp,
}

fn read_timer(text: &str) -> Option<u64> {
    parse_duration_ms(text).filter(|millis| TIMER_FORMAT.0.contains(millis))
}

struct WaitFormat;

impl Format for WaitFormat {
    type Value = WaitFor;

    fn read(&self, input: &mut Input<'_>) -> Option<WaitFor> {
        match TITLE.read(input)?.as_str() {
            "wrap-up" => Some(WaitFor::WrapUp),
            text => read_timer(text).map(WaitFor::Millis).or_else(|| {
                input.invalid(format!(
                    "must be a duration of at least 1s, such as \"30s\", or \"wrap-up\", not \"{text}\""
                ))
            }),
        }
    }

    fn write(&self, wait: &WaitFor) -> ExportedValue {
        match wait {
            WaitFor::Millis(millis) => TIMER_FORMAT.write(millis),
            WaitFor::WrapUp => ExportedValue::text("wrap-up"),
        }
    }

    fn shape(&self) -> Shape {
        Shape::OrWord(Box::new(TIMER_FORMAT.shape()), "wrap-up")
    }
}

struct SetFormat;

impl Format for SetFormat {
    type Value = SetValues;

    fn read(&self, input: &mut Input<'_>) -> Option<SetValues> {
        let mut data = Map(Scalar(limits::SERVICE_TEXT_BYTES).refine(check_assignment)).read(input)?;
        let mut timer = |key| data.remove(key).and_then(|text| idle_timer(key, &text));
        let idle_alert_after = timer("idle_alert_after");
        let idle_close_after = timer("idle_close_after");
        Some(SetValues { disposition: data.remove("disposition"), idle_alert_after, idle_close_after, data })
    }

    fn write(&self, set: &SetValues) -> ExportedValue {
        let timer =
            |millis| if millis == Timers::OFF { "off".to_owned() } else { format_duration_ms(millis) };
        let special = [
            ("disposition", set.disposition.clone()),
            ("idle_alert_after", set.idle_alert_after.map(timer)),
            ("idle_close_after", set.idle_close_after.map(timer)),
        ];
        let mut all = set.data.clone();
        all.extend(special.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))));
        Map(Verbatim).write(&all)
    }

    fn shape(&self) -> Shape {
        Map(template()).shape()
    }
}

fn idle_timer(key: &str, text: &str) -> Option<u64> {
    if key == "idle_alert_after" && fold_name(text) == "off" { Some(Timers::OFF) } else { read_timer(text) }
}

fn check_assignment(value: String, input: &mut Input<'_>) -> Option<String> {
    let key = input.name;
    let special = ["disposition", "idle_alert_after", "idle_close_after"];
    if !special.contains(&key) && !is_userdata_key(key) {
        input.error(format!(
            "must be a userdata key such as \"customer.topic\", or one of {}",
            special.join(", ")
        ));
    }
    if key.starts_with("idle_") && idle_timer(key, &value).is_none() {
        input.error(format!("must be a duration of at least 1s, such as \"30m\", not \"{value}\""));
    } else {
        check_template(&value, input);
    }
    Some(value)
}
