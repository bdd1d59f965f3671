//! `[rule.NAME]`: what happens automatically when a customer writes, or a conversation waits in the inbox.

use std::collections::BTreeMap;
use std::fmt;

use holdfast_base::limits;
use holdfast_base::types::AgentId;
use holdfast_base::types::synthetic::is_test_service;
use holdfast_text::normalize::fold_name;
use holdfast_text::phrases::Phrases;

use super::flow::formats::is_userdata_key;
use super::service::asynchronous::PARK_FOR_MAX_MS;
use crate::center::reader::formats::{
    Choice, Duration, Flag, Integer, List, Localized, MINUTE_MS, Map, Reference, Scalar, TITLE, Text,
    Verbatim, named, sorted,
};
use crate::center::reader::{ExportedValue, Format, Input, Section, Shape, Table};
use crate::center::templates::{
    SPEAKS_FUNCTION, TemplateKind, check_rule_condition, check_text, literal_arguments,
};
use crate::center::values::TranslatedText;

/// The rules that may apply to one service.
pub const RULES_PER_SERVICE_MAX: usize = 100;
const LIST_ENTRIES_MAX: usize = 100;
const MENTIONS_MAX: usize = 16;
const TRIGGERS: &[(&str, Trigger)] = &[
    ("message", Trigger::Message),
    ("entered", Trigger::EnteredInbox),
    ("unattended", Trigger::Unattended),
    ("overdue", Trigger::Overdue),
];
const ASSIGNMENTS: &[(&str, AssigneeCondition)] = &[
    ("any", AssigneeCondition::Any),
    ("unassigned", AssigneeCondition::Unassigned),
    ("assigned", AssigneeCondition::Assigned),
];
const SENDERS: &[(&str, SenderKind)] =
    &[("any", SenderKind::Any), ("machine", SenderKind::Machine), ("person", SenderKind::Person)];

/// When a rule runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Trigger {
    /// A customer wrote.
    #[default]
    Message,
    EnteredInbox,
    /// Its assignee has not replied within half of the reply target, or has gone away.
    Unattended,
    /// The reply target has passed.
    Overdue,
}

/// A condition on the assignee in the inbox.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AssigneeCondition {
    #[default]
    Any,
    Unassigned,
    Assigned,
}

/// A condition on who wrote the latest email.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SenderKind {
    #[default]
    Any,
    Machine,
    Person,
}

/// A rule. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Rule {
    /// Display name, which the conversation shows when the rule acts. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
    /// When it runs: a customer writes, the conversation enters the inbox, its assignee leaves it unattended,
    /// or its reply is overdue.
    #[key(Choice(TRIGGERS), name = "when", required)]
    pub trigger: Trigger,
    /// Rules run from the lowest number to the highest, and then by name.
    #[key(Integer(0..=100_000), default = 100)]
    pub order: u32,
    /// Switches the rule off. A backtest still counts its matches.
    #[key(Flag)]
    pub disabled: bool,
    /// The services in which it runs. By default all.
    #[key(List(Reference("service")))]
    pub services: Vec<String>,
    /// The message or the subject must have one of these phrases. Quotes and signatures do not count.
    #[key(List(TITLE).refine(check_length))]
    pub words: Vec<String>,
    /// The email must come from one of these addresses or domains. A domain includes its subdomains.
    #[key(List(Text(320).refine(sender_pattern)).refine(check_length))]
    pub from: Vec<String>,
    /// The email's sender must be authenticated, or the customer must have a signed identity.
    #[key(Flag)]
    pub verified: bool,
    /// The conversation must be on one of these channels. By default any, or a web chat.
    #[key(List(Reference("channel")))]
    pub channels: Vec<String>,
    /// The customer must have one of these languages; `fr` includes `fr-FR`. With this condition, `queue` also
    /// routes a live chat that no agent has yet.
    #[key(List(Text(20).refine(language_tag)).refine(check_length), level = 7)]
    pub languages: Vec<String>,
    /// The conversation must have one of these tags.
    #[key(List(Reference("tag")))]
    pub has_tags: Vec<String>,
    /// The conversation must have none of these tags.
    #[key(List(Reference("tag")))]
    pub lacks_tags: Vec<String>,
    /// Whether the conversation must have an assignee in the inbox.
    #[key(Choice(ASSIGNMENTS))]
    pub assignment: AssigneeCondition,
    /// Who must have written. Only an email newsletter or a no-reply notice counts as a machine.
    #[key(Choice(SENDERS))]
    pub sender: SenderKind,
    /// A further condition, such as `not open('office')`.
    #[key(Text(limits::SERVICE_TEXT_BYTES).refine(checked_condition), name = "if")]
    pub condition: Option<String>,
    /// Tags to add.
    #[key(List(Reference("tag")))]
    pub add_tags: Vec<String>,
    /// Tags to remove.
    #[key(List(Reference("tag")))]
    pub remove_tags: Vec<String>,
    /// Sets userdata from templates (`"staff.tier" = "gold"`). An empty value removes the key.
    #[key(Map(Scalar(limits::SERVICE_TEXT_BYTES).refine(check_userdata)))]
    pub set: BTreeMap<String, String>,
    /// An internal note, as a template.
    #[key(Text(limits::SERVICE_TEXT_BYTES).refine(refine_template))]
    pub note: Option<String>,
    /// The colleagues whom the note notifies. The default note is the rule's title.
    #[key(List(AgentNameFormat).refine(sorted))]
    pub mention: Vec<AgentId>,
    /// Shares conversations among these agents. Each gets about the same number, and none while away.
    #[key(List(AgentNameFormat).refine(sorted).refine(check_length))]
    pub assign: Vec<AgentId>,
    /// Moves the conversation to the team of this queue.
    #[key(Reference("queue"))]
    pub queue: Option<String>,
    /// An automatic reply, as a template. It is sent once in a conversation, and never to a machine.
    #[key(Localized(limits::SERVICE_TEXT_BYTES).refine(refine_templates))]
    pub say: Option<TranslatedText>,
    /// Snoozes the conversation for this long.
    #[key(Duration(MINUTE_MS..=PARK_FOR_MAX_MS))]
    pub snooze: Option<u64>,
    /// Closes the conversation without a reply or a follow-up. It requires `from`, or a machine as `sender`.
    #[key(Flag)]
    pub dismiss: bool,
}

impl Rule {
    /// Whether it runs in this service.
    #[must_use]
    pub fn covers(&self, service: &str, unit: &str) -> bool {
        (self.services.is_empty() && !is_test_service(service, unit))
            || self.services.iter().any(|own| own == service)
    }

    /// How many of its effects work only in the inbox.
    #[must_use]
    pub fn inbox_effect_count(&self) -> usize {
        let effects = [
            self.note.is_some() || !self.mention.is_empty(),
            self.queue.is_some() || !self.assign.is_empty(),
            self.say.is_some(),
            self.snooze.is_some(),
            self.dismiss,
        ];
        effects.into_iter().filter(|is_set| *is_set).count()
    }

    /// Whether it reacts to a late reply, and so may take the conversation from its assignee.
    #[must_use]
    pub const fn escalates(&self) -> bool {
        matches!(self.trigger, Trigger::Unattended | Trigger::Overdue)
    }

    fn validate(&self, table: &mut Table<'_>) {
        let has_labels = !(self.add_tags.is_empty() && self.remove_tags.is_empty() && self.set.is_empty());
        let is_routed = self.queue.is_some() || !self.assign.is_empty();
        let mistakes = [
            (
                "when",
                !has_labels && self.inbox_effect_count() == 0,
                "the rule has no effect: choose an action, such as `assign`, `mention`, `add_tags` or `say`",
            ),
            (
                "words",
                !self.words.is_empty() && self.trigger != Trigger::Message,
                "works only in a rule that runs when the customer writes",
            ),
            (
                "remove_tags",
                self.remove_tags.iter().any(|tag| self.add_tags.contains(tag)),
                "must not have a tag of `add_tags`",
            ),
            ("mention", self.mention.len() > MENTIONS_MAX, "must have at most 16 agents"),
            ("queue", self.queue.is_some() && !self.assign.is_empty(), "cannot be combined with `assign`"),
            (
                "snooze",
                self.snooze.is_some() && self.escalates(),
                "cannot be used when a reply is late, because it would hide the conversation",
            ),
            (
                "dismiss",
                self.dismiss && self.trigger != Trigger::EnteredInbox,
                "works only in a rule that runs when the conversation enters the inbox",
            ),
            (
                "dismiss",
                self.dismiss && self.from.is_empty() && self.sender != SenderKind::Machine,
                "requires `from`, or a machine as `sender`, so that it cannot close customers' questions",
            ),
            (
                "dismiss",
                self.dismiss && (is_routed || self.say.is_some() || self.snooze.is_some()),
                "cannot be combined with `assign`, `queue`, `say` or `snooze`",
            ),
        ];
        for (key, _, message) in mistakes.into_iter().filter(|(_, is_made, _)| *is_made) {
            table.input_at(key).error(message);
        }
    }
}

fn check_length<T>(entries: Vec<T>, input: &mut Input<'_>) -> Option<Vec<T>> {
    if entries.len() > LIST_ENTRIES_MAX {
        input.error(format!("must have at most {LIST_ENTRIES_MAX} entries, not {}", entries.len()));
    }
    Some(entries)
}

/// Received addresses are compared in lower case, with their domain in ASCII.
fn sender_pattern(text: String, input: &mut Input<'_>) -> Option<String> {
    let pattern = fold_name(&text).trim_start_matches('@').to_owned();
    let (name, domain) = pattern.rsplit_once('@').unwrap_or(("", pattern.as_str()));
    let is_label =
        |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    if !domain.contains('.') || !domain.split('.').all(is_label) || name.contains([' ', '<', ',', '*']) {
        input.error(
            "must be an address such as \"news@example.com\" or a domain such as \"example.com\"; write an \
             international domain in its xn-- form",
        );
    }
    Some(pattern)
}

fn language_tag(text: String, input: &mut Input<'_>) -> Option<String> {
    let tag = holdfast_text::language::normalize_tag(&text);
    if tag.is_none() {
        input.error(format!("must be a language code such as \"fr\" or \"pt-BR\", not \"{text}\""));
    }
    tag
}

/// Checks the languages that a condition passes to `speaks`.
pub(super) fn check_languages(condition: &str, input: &mut Input<'_>) {
    for name in literal_arguments(SPEAKS_FUNCTION, condition) {
        input.require_level(7);
        language_tag(name, input);
    }
}

fn checked_condition(text: String, input: &mut Input<'_>) -> Option<String> {
    check_languages(&text, input);
    if let Err(error) = check_rule_condition(&text, &mut input.findings.template_budget) {
        input.reject_if_new(format!("must be a condition such as \"not open('office')\": {error}"));
    }
    Some(text)
}

fn check_template(text: &str, input: &mut Input<'_>) {
    if let Err(error) = check_text(text, TemplateKind::Rule, &mut input.findings.template_budget) {
        input.reject_if_new(error.to_string());
    }
}

fn refine_template(text: String, input: &mut Input<'_>) -> Option<String> {
    check_template(&text, input);
    Some(text)
}

fn refine_templates(label: TranslatedText, input: &mut Input<'_>) -> Option<TranslatedText> {
    label.0.values().for_each(|text| check_template(text, input));
    Some(label)
}

fn check_userdata(text: String, input: &mut Input<'_>) -> Option<String> {
    if !is_userdata_key(input.name) {
        input.error(
            "must be a quoted key that starts with customer., staff. or system., such as \"staff.tier\"",
        );
    }
    refine_template(text, input)
}

/// An agent's name. It needs no table, because single sign-on adds agents.
struct AgentNameFormat;

impl Format for AgentNameFormat {
    type Value = AgentId;

    fn read(&self, input: &mut Input<'_>) -> Option<AgentId> {
        Verbatim.read(input).map(|name| AgentId(fold_name(&name)))
    }

    fn write(&self, agent: &AgentId) -> ExportedValue {
        ExportedValue::text(&agent.0)
    }

    fn shape(&self) -> Shape {
        Shape::Reference("agent")
    }
}

/// All rules in the order in which they run, with an index of their triggers and phrases.
#[derive(Clone, Default)]
pub struct Rules {
    ordered: Vec<(String, Rule)>,
    /// The positions of the rules without `words`.
    rules_without_words: Vec<(Trigger, usize)>,
    /// Grouped by position.
    phrases: Phrases,
}

impl Rules {
    fn new(mut ordered: Vec<(String, Rule)>) -> Self {
        ordered.sort_by(|a, b| (a.1.order, &a.0).cmp(&(b.1.order, &b.0)));
        let mut rules_without_words = Vec::new();
        let mut words = Vec::new();
        for (position, (_, rule)) in ordered.iter().enumerate() {
            rules_without_words.extend(rule.words.is_empty().then_some((rule.trigger, position)));
            words.extend(rule.words.iter().map(|phrase| (position, phrase.as_str())));
        }
        let phrases = Phrases::new(words);
        Self { ordered, rules_without_words, phrases }
    }

    /// The rules with their names.
    #[must_use]
    pub fn all(&self) -> &[(String, Rule)] {
        &self.ordered
    }

    /// The positions, in order, of the rules that have this trigger, and no `words` or one in these texts.
    pub fn candidates<'a>(&self, trigger: Trigger, texts: impl IntoIterator<Item = &'a str>) -> Vec<usize> {
        let mut found = Vec::new();
        if trigger == Trigger::Message {
            texts.into_iter().for_each(|text| self.phrases.add_matching_groups(text, &mut found));
        }
        found.extend(
            self.rules_without_words.iter().filter(|(own, _)| *own == trigger).map(|(_, position)| *position),
        );
        found.sort_unstable();
        found
    }
}

impl PartialEq for Rules {
    fn eq(&self, other: &Self) -> bool {
        self.ordered == other.ordered
    }
}

impl Eq for Rules {}

impl fmt::Debug for Rules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.ordered, f)
    }
}

pub(super) struct RulesFormat;

impl Format for RulesFormat {
    type Value = Rules;

    fn read(&self, input: &mut Input<'_>) -> Option<Rules> {
        named::<String, Rule>().read(input).map(|tables| Rules::new(tables.into_iter().collect()))
    }

    fn write(&self, rules: &Rules) -> ExportedValue {
        ExportedValue::Tables(rules.ordered.iter().map(|(name, rule)| (name.clone(), rule.keys())).collect())
    }

    fn shape(&self) -> Shape {
        named::<String, Rule>().shape()
    }

    fn merge(&self, old: &mut Rules, new: Rules) {
        *old = Rules::new(std::mem::take(&mut old.ordered).into_iter().chain(new.ordered).collect());
    }
}
