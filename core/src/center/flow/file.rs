//! Reads and writes the steps of custom flows: one `[[flow.NAME]]` table for each step. Never runs a flow.

use std::collections::{BTreeMap, BTreeSet};

use super::steps::{Ask, Call, Expect, Mail, Pause, QueueStep, Say, Set, Step, StepAction};
use super::templates::{Variables, check_condition, check_text};
use crate::center::Label;
use crate::center::export::{Entry, duration, label, list, pairs, text};
use crate::center::fields::{Fields, SourceLocation};
use crate::center::refer::{Kind, Reference};
use crate::center::service::timers::{read_idle, write_idle};
use crate::center::values::{is_name, no_name, read_duration, write_duration};
use crate::limits;

/// Steps of one flow.
pub(in crate::center) const STEPS_MAX: usize = 500;
/// Choices of one question.
const CHOICES_MAX: usize = 20;
/// How often those who wait are told something, unless the step says otherwise.
const EVERY: u64 = 60_000;
/// The least time between two announcements.
const EVERY_LEAST: u64 = 10_000;

const EXPECT: [(&str, Expect); 2] = [("text", Expect::Text), ("email", Expect::Email)];

/// The keys that say what a step does, and those of one thing.
const VERBS: [(&str, &[&str]); 9] = [
    ("say", &["say", "url"]),
    ("set", &["set"]),
    ("ask", &["ask"]),
    ("queue", &["queue"]),
    ("bot", &["bot"]),
    ("call", &["call"]),
    ("mail", &["mail"]),
    ("wait", &["wait"]),
    ("close", &["close"]),
];

/// A step with the place where it stands.
pub(in crate::center) struct Placed {
    pub(in crate::center) step: Step,
    pub(in crate::center) at: SourceLocation,
}

/// Reads one step.
pub(in crate::center) fn step(fields: &mut Fields<'_, '_, '_>, references: &mut Vec<Reference>) -> Step {
    let name = fields.needed("step", limits::TITLE_MAX).map(|(name, _)| name).unwrap_or_default();
    if !name.is_empty() && !is_name(&name) {
        fields.note("step", no_name(&name, is_name));
    }
    if name == "woken" {
        fields.note("step", "`woken` is a reserved name");
    }
    let condition = fields.text("if", limits::SAID_MAX).map(|(text, place)| {
        if let Err(error) = check_condition(&text, fields.template_budget()) {
            fields.reject_if_new(&place, format!("must be a condition such as \"open('office')\": {error}"));
        }
        text
    });
    let on = fields.pairs("on", limits::TITLE_MAX);
    let on = on.into_iter().map(|(result, step, _)| (result, step)).collect();
    let next = fields.text("next", limits::TITLE_MAX).map(|(name, _)| name);
    let does = VERBS.iter().filter(|(_, keys)| keys.iter().any(|key| fields.has(key)));
    // A bot may talk with those who wait in line.
    let does: Vec<_> = does.filter(|(verb, _)| *verb != "bot" || !fields.has("queue")).collect();
    if let [(one, _), (other, _), ..] = does.as_slice() {
        fields.note(other, format!("cannot be combined with `{one}`: a step has one action"));
    }
    let verb = match does.first().map(|(verb, _)| *verb) {
        Some("say") => say(fields),
        Some("set") => set(fields),
        Some("ask") => ask(fields),
        Some("queue") => queue(fields, references),
        Some("bot") => StepAction::Bot(reference(fields, "bot", Kind::Bot, references).unwrap_or_default()),
        Some("call") => call(fields, references),
        Some("mail") => mail(fields, references),
        Some("wait") => wait(fields),
        Some("close") => StepAction::Close(template(fields, "close")),
        _ => {
            if next.is_none() {
                let verbs: Vec<_> = VERBS.iter().map(|(verb, _)| *verb).collect();
                fields
                    .note("step", format!("has no action: expected one of {}, or `next`", verbs.join(", ")));
            }
            StepAction::Pass
        }
    };
    let waits = !verb.is_instant() && !matches!(verb, StepAction::Wait(_));
    let within = if waits && fields.has("within") {
        Some(fields.duration("within", 1_000..=limits::CONFIG_DURATION_MAX, 0))
    } else {
        None
    };
    Step { name, condition, verb, within, on, next }
}

fn say(fields: &mut Fields<'_, '_, '_>) -> StepAction {
    let to = fields.choice("to", &[("all", false), ("staff", true)]);
    let url = one(fields, "url");
    StepAction::Say(Say { text: template(fields, "say"), to_staff: to.unwrap_or_default(), url })
}

fn set(fields: &mut Fields<'_, '_, '_>) -> StepAction {
    let mut set = Set::default();
    for (key, value, place) in fields.pairs("set", limits::SAID_MAX) {
        let time = || read_idle(&key, &value);
        match key.as_str() {
            "disposition" => set.disposition = Some(value.clone()),
            "idle_alert_after" => set.idle_alert_after = time(),
            "idle_close_after" => set.idle_close_after = time(),
            _ if is_data(&key) => drop(set.data.insert(key.clone(), value.clone())),
            _ => {
                fields.refuse(
                    &place,
                    "must be a userdata key such as \"customer.topic\", or one of disposition, \
                     idle_alert_after, idle_close_after"
                        .into(),
                );
            }
        }
        if key.starts_with("idle_") && time().is_none() {
            fields.refuse(
                &place,
                format!("must be a duration of at least 1s, such as \"30m\", not \"{value}\""),
            );
        } else {
            check_template(fields, &place, &value);
        }
    }
    StepAction::Set(set)
}

fn ask(fields: &mut Fields<'_, '_, '_>) -> StepAction {
    let choices: Vec<String> = fields.list("choices").into_iter().map(|(choice, _)| choice).collect();
    let different: BTreeSet<_> = choices.iter().map(|choice| crate::text::normalize::fold(choice)).collect();
    let fits = |choice: &String| !choice.trim().is_empty() && choice.chars().count() <= limits::TITLE_MAX;
    if choices.len() > CHOICES_MAX || different.len() != choices.len() || !choices.iter().all(fits) {
        fields.note("choices", format!("must be at most {CHOICES_MAX} distinct, non-empty strings"));
    }
    let save = fields.text("save", limits::DATA_KEY_BYTES).map(|(key, place)| {
        if !is_data(&key) {
            fields
                .refuse(&place, format!("must be a userdata key such as \"customer.email\", not \"{key}\""));
        }
        key
    });
    let expect = fields.choice("expect", &EXPECT);
    if expect.is_some() && !choices.is_empty() {
        fields.note("expect", "cannot be combined with `choices`");
    }
    let retry = template(fields, "retry");
    StepAction::Ask(Ask { text: template(fields, "ask"), choices, save, expect, retry })
}

fn queue(fields: &mut Fields<'_, '_, '_>, references: &mut Vec<Reference>) -> StepAction {
    let queue = fields.needed_name("queue").map(|(name, place)| {
        references.push(Reference { kind: Kind::Queue, name: name.clone(), place });
        name
    });
    StepAction::Queue(QueueStep {
        queue: queue.unwrap_or_default(),
        priority: one(fields, "priority"),
        prefer: one(fields, "prefer"),
        announce: template(fields, "announce"),
        every: fields.duration("every", EVERY_LEAST..=limits::CONFIG_DURATION_MAX, EVERY),
        bot: reference(fields, "bot", Kind::Bot, references),
    })
}

fn reference(
    fields: &mut Fields<'_, '_, '_>,
    key: &'static str,
    kind: Kind,
    references: &mut Vec<Reference>,
) -> Option<String> {
    let (name, place) = fields.name(key)?;
    references.push(Reference { kind, name: name.clone(), place });
    Some(name)
}

fn call(fields: &mut Fields<'_, '_, '_>, references: &mut Vec<Reference>) -> StepAction {
    let to = reference(fields, "call", Kind::Webhook, references).unwrap_or_default();
    let mut send = BTreeMap::new();
    for (key, text, place) in fields.pairs("send", limits::SAID_MAX) {
        check_template(fields, &place, &text);
        send.insert(key, text);
    }
    let mut keep = BTreeMap::new();
    for (key, path, place) in fields.pairs("keep", limits::TITLE_MAX) {
        if !is_data(&key) {
            fields.refuse(
                &place,
                "must map a userdata key to a path in the response, such as { \"system.tier\" = \"customer.tier\" }"
                    .into(),
            );
        }
        keep.insert(key, path);
    }
    StepAction::Call(Call { to, send, keep })
}

fn mail(fields: &mut Fields<'_, '_, '_>, references: &mut Vec<Reference>) -> StepAction {
    references.push(Reference { kind: Kind::Mail, name: String::new(), place: fields.here() });
    let to = one(fields, "mail").unwrap_or_default();
    StepAction::Mail(Mail {
        to,
        subject: email_template(fields, "subject"),
        text: email_template(fields, "text"),
    })
}

/// One template, which may be empty, or one per language, which level 2 does not know.
fn email_template(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Label {
    if let Some(place) = fields.table_place(key) {
        fields.require_level_3(&place);
        return template(fields, key);
    }
    let text = one(fields, key).filter(|text| !text.is_empty());
    Label(text.map(|text| (String::new(), text)).into_iter().collect())
}

fn wait(fields: &mut Fields<'_, '_, '_>) -> StepAction {
    let Some((written, place)) = fields.text("wait", limits::TITLE_MAX) else { return StepAction::Pass };
    if written == "wrap-up" {
        return StepAction::Wait(Pause::WrapUp);
    }
    let range = 1_000..=limits::CONFIG_DURATION_MAX;
    let Some(millis) = read_duration(&written).filter(|millis| range.contains(millis)) else {
        let expected = "must be a duration of at least 1s, such as \"30s\", or \"wrap-up\"";
        fields.refuse(&place, format!("{expected}, not \"{written}\""));
        return StepAction::Pass;
    };
    StepAction::Wait(Pause::For(millis))
}

/// A template, or one for each language.
fn template(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Label {
    let label = Label(if fields.has(key) { fields.words(key, limits::SAID_MAX) } else { BTreeMap::new() });
    let place = fields.place_of(key);
    label.0.values().for_each(|text| check_template(fields, &place, text));
    label
}

/// One template for all languages.
fn one(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Option<String> {
    let (text, place) = fields.written(key, limits::SAID_MAX)?;
    check_template(fields, &place, &text);
    Some(text)
}

/// A stored flow with an invalid template still loads. The template then fails safely when it runs.
fn check_template(fields: &mut Fields<'_, '_, '_>, place: &SourceLocation, text: &str) {
    if let Err(error) = check_text(text, Variables::Flow, fields.template_budget()) {
        fields.reject_if_new(place, error.to_string());
    }
}

/// Whether a key belongs to one of the name spaces of userdata.
fn is_data(key: &str) -> bool {
    let spaces = ["customer", "staff", "system"];
    key.split_once('.').is_some_and(|(space, name)| spaces.contains(&space) && !name.is_empty())
}

/// A step as it is written.
pub(in crate::center) fn written(step: &Step) -> Entry {
    let mut entry = vec![("step", text(&step.name))];
    entry.extend(step.condition.iter().map(|condition| ("if", text(condition))));
    match &step.verb {
        StepAction::Pass => {}
        StepAction::Say(say) => {
            entry.extend(words("say", &say.text));
            entry.extend(say.to_staff.then(|| ("to", text("staff"))));
            entry.extend(say.url.iter().map(|url| ("url", text(url))));
        }
        StepAction::Set(set) => {
            let mut keys = set.data.clone();
            let mut put = |key: &str, value: Option<String>| {
                value.map(|value| keys.insert(key.to_owned(), value));
            };
            put("disposition", set.disposition.clone());
            put("idle_alert_after", set.idle_alert_after.map(write_idle));
            put("idle_close_after", set.idle_close_after.map(write_duration));
            entry.push(("set", pairs(&keys)));
        }
        StepAction::Ask(ask) => {
            entry.extend(words("ask", &ask.text));
            entry.extend((!ask.choices.is_empty()).then(|| ("choices", list(&ask.choices))));
            entry.extend(ask.save.iter().map(|key| ("save", text(key))));
            let expect = EXPECT.iter().filter(|(_, expect)| Some(*expect) == ask.expect);
            entry.extend(expect.map(|(word, _)| ("expect", text(word))));
            entry.extend(words("retry", &ask.retry));
        }
        StepAction::Queue(line) => {
            entry.push(("queue", text(&line.queue)));
            entry.extend(line.priority.iter().map(|priority| ("priority", text(priority))));
            entry.extend(line.prefer.iter().map(|agent| ("prefer", text(agent))));
            entry.extend(words("announce", &line.announce));
            entry.push(("every", duration(line.every)));
            entry.extend(line.bot.iter().map(|bot| ("bot", text(bot))));
        }
        StepAction::Bot(bot) => entry.push(("bot", text(bot))),
        StepAction::Call(call) => {
            entry.push(("call", text(&call.to)));
            entry.extend((!call.send.is_empty()).then(|| ("send", pairs(&call.send))));
            entry.extend((!call.keep.is_empty()).then(|| ("keep", pairs(&call.keep))));
        }
        StepAction::Mail(mail) => {
            entry.extend((!mail.to.is_empty()).then(|| ("mail", text(&mail.to))));
            entry.extend(words("subject", &mail.subject));
            entry.extend(words("text", &mail.text));
        }
        StepAction::Wait(Pause::WrapUp) => entry.push(("wait", text("wrap-up"))),
        StepAction::Wait(Pause::For(millis)) => entry.push(("wait", duration(*millis))),
        StepAction::Close(said) => entry.extend(words("close", said)),
    }
    entry.extend(step.within.map(|millis| ("within", duration(millis))));
    entry.extend((!step.on.is_empty()).then(|| ("on", pairs(&step.on))));
    entry.extend(step.next.iter().map(|next| ("next", text(next))));
    entry
}

fn words(key: &'static str, said: &Label) -> Option<(&'static str, crate::center::export::Written)> {
    (!said.0.is_empty()).then(|| (key, label(said)))
}
