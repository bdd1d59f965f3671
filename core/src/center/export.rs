//! A configuration as entries with keys and values, the one form that `export` writes and `diff` compares. Never parses.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::file::{AT_CLOSING, MONITORING, PASSWORDS, ROLES};
use super::flow::file as flow;
use super::integrations;
use super::secret::REFERENCE;
use super::service::files::SCAN;
use super::service::gms::REPEATS;
use super::service::masks::LIVE;
use super::service::timers::write_idle;
use super::sign_in::{EMAIL_VERIFIED, EmailVerified};
use super::values::{write_duration, write_open, write_size};
use super::{
    Agent, ApiKey, AtClosing, Center, FIELD_KINDS, Files, FormField, Gms, Group, Hours, Label, Monitoring,
    Pattern, Queue, Rate, Secret, Service, SignIn, StaffRole, Texts, Timers, Unit,
};

/// A value as it is written, and whether people may be shown it.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Written {
    pub(super) toml: String,
    pub(super) secret: bool,
}

/// Keys with values, in the order in which they are written.
pub(super) type Entry = Vec<(&'static str, Written)>;

/// The first line of an export.
const HEADER: &str = "# Holdfast export. Passwords and API keys are hashed. Other secrets are plain text or file: references.\n";
/// The first line that release 0.2.0 wrote, which is false.
const OLD_HEADER: &str = "# Holdfast contact center, as exported. Passwords and keys are hashes.\n";

/// A stored text, with the header of an earlier release replaced.
#[must_use]
pub fn with_current_header(text: &str) -> String {
    text.strip_prefix(OLD_HEADER).map_or_else(|| text.to_owned(), |rest| format!("{HEADER}{rest}"))
}

/// The whole as TOML, always the same text for the same configuration; parsed again it is the same configuration (its version
/// apart, which is not written).
#[must_use]
pub fn export(center: &Center) -> String {
    let mut text = String::from(HEADER);
    for ((kind, name), entry) in entries(center) {
        if kind == FLOW {
            continue;
        }
        let _ = match kind {
            GMS | MAIL => write!(text, "\n[{}]\n", KINDS[kind]),
            // The name of a group is a path of two.
            GROUP => write!(text, "\n[{}.{name}]\n", KINDS[kind]),
            _ => write!(text, "\n[{}.{}]\n", KINDS[kind], quoted(&name)),
        };
        for (key, value) in entry {
            let _ = writeln!(text, "{key} = {}", value.toml);
        }
    }
    for (name, flow) in &center.flows {
        for step in &flow.steps {
            let _ = write!(text, "\n[[flow.{}]]\n", quoted(name));
            for (key, value) in flow::written(step) {
                let _ = writeln!(text, "{key} = {}", value.toml);
            }
        }
    }
    text
}

/// In the order in which they are written.
pub(super) const KINDS: [&str; 14] = [
    "unit", "hours", "queue", "service", "agent", "key", "sign_in", "sign_in", "gms", "flow", "bot",
    "webhook", "mail", "mask",
];
/// The place of a provider's groups among them.
const GROUP: usize = 7;
/// The place of a table without a name.
const GMS: usize = 8;
/// The place of flows, and of their steps by `FLOW.STEP`.
const FLOW: usize = 9;
/// The place of the mail server, which has no name.
const MAIL: usize = 12;

/// Everything, by kind and name.
pub(super) fn entries(center: &Center) -> BTreeMap<(usize, String), Entry> {
    let units = center.units.iter().map(|(name, unit)| ((0, name.clone()), of_unit(unit)));
    let hours = center.hours.iter().map(|(name, hours)| ((1, name.clone()), of_hours(hours)));
    let queues = center.queues.iter().map(|(name, queue)| ((2, name.clone()), of_queue(queue)));
    let services = center.services.iter().map(|(name, service)| ((3, name.clone()), of_service(service)));
    let agents = center.agents.iter().map(|(id, agent)| ((4, id.0.clone()), of_agent(agent)));
    let keys = center.keys.iter().map(|(name, key)| ((5, name.clone()), of_key(key)));
    let ways = center.sign_in.iter().map(|(name, way)| ((6, name.clone()), of_sign_in(way)));
    let groups = center.sign_in.iter().flat_map(|(name, way)| {
        let path = move |group: &String| format!("{}.group.{}", quoted(name), quoted(group));
        way.group.iter().map(move |(group, may)| ((GROUP, path(group)), of_group(may)))
    });
    let gms = center.gms.iter().map(|gms| ((GMS, String::new()), of_gms(gms)));
    let flows = center.flows.iter().flat_map(|(name, flow)| {
        let order: Vec<String> = flow.steps.iter().map(|step| step.name.clone()).collect();
        let steps =
            flow.steps.iter().map(move |step| ((FLOW, format!("{name}.{}", step.name)), flow::written(step)));
        steps.chain([((FLOW, name.clone()), vec![("order", list(&order))])])
    });
    let bots = center.bots.iter().map(|(name, bot)| ((10, name.clone()), integrations::of_bot(bot)));
    let webhooks =
        center.webhooks.iter().map(|(name, to)| ((11, name.clone()), integrations::of_webhook(to)));
    let mail = center.mail.iter().map(|mail| ((MAIL, String::new()), integrations::of_mail(mail)));
    let all = units.chain(hours).chain(queues).chain(services).chain(agents).chain(keys);
    let masks = center.masks.iter().map(|(name, mask)| ((13, name.clone()), of_mask(mask)));
    let all = all.chain(ways).chain(groups).chain(gms).chain(flows).chain(bots);
    all.chain(webhooks).chain(mail).chain(masks).collect()
}

fn of_hours(hours: &Hours) -> Entry {
    let open: Vec<_> = hours.open.iter().map(|range| write_open(*range)).collect();
    vec![("zone", text(&hours.zone)), ("open", list(&open)), ("closed", list(&hours.closed))]
}

/// What the release before does not know is written only when it is used: an export without it is read by both.
fn of_unit(unit: &Unit) -> Entry {
    let mut entry = vec![("title", text(&unit.title))];
    if !unit.reasons.is_empty() {
        entry.push(("reasons", list(&unit.reasons)));
    }
    if unit.monitoring != Monitoring::default() {
        entry.push(("monitoring", text(word(&MONITORING, unit.monitoring))));
    }
    entry
}

fn of_queue(queue: &Queue) -> Entry {
    let mut entry = vec![("unit", text(&queue.unit))];
    entry.extend(queue.title.iter().map(|title| ("title", text(title))));
    entry.extend([
        ("offer_timeout", duration(queue.offer_timeout)),
        ("limit", plain(queue.limit)),
        ("priority", plain(queue.priority)),
    ]);
    entry
}

fn of_service(service: &Service) -> Entry {
    let mut entry = vec![("unit", text(&service.unit)), ("queue", text(&service.queue))];
    entry.extend(service.title.iter().map(|title| ("title", text(title))));
    if !service.fields.is_empty() {
        entry.push(("fields", form(&service.fields)));
    }
    entry.extend(service.greeting.iter().map(|greeting| ("greeting", label(greeting))));
    entry.extend(service.hours.iter().map(|hours| ("hours", text(hours))));
    entry.extend(service.flow.iter().map(|flow| ("flow", text(flow))));
    let at_closing =
        AT_CLOSING.iter().filter(|(_, what)| *what == service.at_closing && *what != AtClosing::default());
    entry.extend(at_closing.map(|(word, _)| ("at_closing", text(word))));
    entry.push(("dispositions", list(&service.dispositions)));
    entry.extend(service.masks.iter().map(|names| ("masks", list(names))));
    entry.extend(service.bot_masks.iter().map(|names| ("bot_masks", list(names))));
    entry.push(("anonymous", plain(service.anonymous)));
    entry.extend(service.identity_key.iter().map(|key| ("identity_key", secret(key))));
    entry.extend(of_timers(&service.timers));
    entry.extend(service.timers.idle_alert2_after.map(|after| ("timers.idle_alert2_after", duration(after))));
    entry.extend(of_texts(&service.texts));
    entry.extend(of_rate(&service.rate));
    entry.extend(service.files.iter().flat_map(of_files));
    if let Some(old) = &service.gms {
        entry.extend([("gms.upstream", text(&old.url)), ("gms.share", plain(old.share))]);
    }
    entry
}

/// All of them, also those that are as usual: a later release with other defaults must not change what was exported.
fn of_timers(timers: &Timers) -> Entry {
    vec![
        ("timers.absent_after", duration(timers.absent_after)),
        ("timers.leave_after", duration(timers.leave_after)),
        ("timers.longest_wait", duration(timers.longest_wait)),
        ("timers.idle_alert_after", text(&write_idle(timers.idle_alert_after))),
        ("timers.idle_close_after", duration(timers.idle_close_after)),
        ("timers.wrap_up_max", duration(timers.wrap_up_max)),
        ("timers.post_max", duration(timers.post_max)),
    ]
}

/// The first release does not know the last two: they are left out while they are as usual, so that it can read what was exported.
fn of_texts(texts: &Texts) -> Entry {
    let usual = Texts::default();
    let mut entry = vec![
        ("texts.closed", label(&texts.closed)),
        ("texts.full", label(&texts.full)),
        ("texts.nobody", label(&texts.nobody)),
        ("texts.waited", label(&texts.waited)),
        ("texts.idle", label(&texts.idle)),
    ];
    let later =
        [("texts.again", &texts.again, usual.again), ("texts.closing", &texts.closing, usual.closing)];
    entry
        .extend(later.into_iter().filter(|(_, is, usual)| *is != usual).map(|(key, is, _)| (key, label(is))));
    entry
}

fn of_rate(rate: &Rate) -> Entry {
    vec![("limits.events_per_second", plain(rate.events_per_second)), ("limits.burst", plain(rate.burst))]
}

fn of_files(files: &Files) -> Entry {
    let mut entry = vec![
        ("files.count", plain(files.count)),
        ("files.largest", text(&write_size(files.largest))),
        ("files.together", text(&write_size(files.together))),
        ("files.types", list(&files.types)),
        ("files.with_agent", plain(files.with_agent)),
    ];
    entry.extend(files.scan.map(|scan| ("files.scan", text(word(&SCAN, scan)))));
    entry.extend(files.keep.map(|keep| ("files.keep", duration(keep))));
    entry
}

fn of_agent(agent: &Agent) -> Entry {
    let mut entry = vec![
        ("nick", text(&agent.nick)),
        ("units", list(&agent.units)),
        ("roles", if agent.is_bot { list(&["bot".to_owned()]) } else { roles(&agent.roles) }),
        ("queues", list(&agent.queues)),
        ("capacity", plain(agent.capacity)),
    ];
    if !agent.password.is_empty() {
        entry.push(("password_hash", hash(&agent.password)));
    }
    entry
}

fn of_sign_in(way: &SignIn) -> Entry {
    let mut entry = vec![("issuer", text(&way.issuer)), ("client", text(&way.client))];
    entry.extend(way.title.iter().map(|title| ("title", text(title))));
    entry.extend(way.secret.iter().map(|known| ("secret", secret(known))));
    entry.extend([
        ("name", text(&way.name)),
        ("groups", text(&way.groups)),
        ("scope", text(&way.scope)),
        ("passwords", text(word(&PASSWORDS, way.passwords))),
    ]);
    if way.email_verified != EmailVerified::default() {
        entry.push(("email_verified", text(word(&EMAIL_VERIFIED, way.email_verified))));
    }
    entry
}

fn of_gms(gms: &Gms) -> Entry {
    let mut entry = vec![("prefix", text(&gms.prefix))];
    entry.extend(gms.later.iter().map(|service| ("async", text(service))));
    entry.push(("repeats", text(word(&REPEATS, gms.repeats))));
    if !gms.services.is_empty() {
        let pairs: Vec<_> = gms
            .services
            .iter()
            .map(|(theirs, ours)| format!("{} = {}", quoted(theirs), string(ours)))
            .collect();
        entry.push(("service", written(format!("{{ {} }}", pairs.join(", ")))));
    }
    entry
}

fn of_group(group: &Group) -> Entry {
    vec![
        ("units", list(&group.units)),
        ("roles", roles(&group.roles)),
        ("queues", list(&group.queues)),
        ("capacity", plain(group.capacity)),
    ]
}

fn of_mask(mask: &Pattern) -> Entry {
    let mut entry = Vec::new();
    if !mask.pattern.is_empty() {
        entry.push(("pattern", text(&mask.pattern)));
    }
    entry.extend(mask.replace.iter().map(|word| ("replace", text(word))));
    if mask.keep {
        entry.push(("keep", plain(true)));
    }
    if mask.live {
        entry.push(("live", text(word(&LIVE, true))));
    }
    entry
}

fn of_key(key: &ApiKey) -> Entry {
    vec![("key_sha256", hash(&key.hash)), ("roles", roles(&key.roles)), ("units", list(&key.units))]
}

fn form(fields: &[FormField]) -> Written {
    let of = |field: &FormField| {
        let mut keys =
            vec![format!("name = {}", string(&field.name)), format!("label = {}", labelled(&field.label))];
        keys.push(format!("kind = {}", string(word(&FIELD_KINDS, field.kind))));
        keys.push(format!("required = {}", field.required));
        if !field.choices.is_empty() {
            keys.push(format!("choices = {}", list(&field.choices).toml));
        }
        format!("{{ {} }}", keys.join(", "))
    };
    written(format!("[{}]", fields.iter().map(of).collect::<Vec<_>>().join(", ")))
}

pub(super) fn label(label: &Label) -> Written {
    written(labelled(label))
}

/// Keys of people's own with texts.
pub(super) fn pairs(pairs: &BTreeMap<String, String>) -> Written {
    let pairs: Vec<_> =
        pairs.iter().map(|(key, value)| format!("{} = {}", quoted(key), string(value))).collect();
    written(format!("{{ {} }}", pairs.join(", ")))
}

fn labelled(label: &Label) -> String {
    if let (Some(text), 1) = (label.0.get(""), label.0.len()) {
        return string(text);
    }
    let texts: Vec<_> =
        label.0.iter().map(|(language, text)| format!("{} = {}", quoted(language), string(text))).collect();
    format!("{{ {} }}", texts.join(", "))
}

/// The word for a value of a closed list.
fn word<T: Copy + PartialEq>(words: &[(&'static str, T)], value: T) -> &'static str {
    words.iter().find(|(_, known)| *known == value).map_or("", |(word, _)| word)
}

/// A key. In quotes it is always one line, whatever a value would be written as.
pub(super) fn quoted(name: &str) -> String {
    let bare = name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_') && !name.is_empty();
    if bare {
        return name.to_owned();
    }
    let mut key = String::from("\"");
    for letter in name.chars() {
        match letter {
            '"' | '\\' => key.extend(['\\', letter]),
            _ if letter.is_control() => {
                let _ = write!(key, "\\u{:04X}", u32::from(letter));
            }
            _ => key.push(letter),
        }
    }
    key.push('"');
    key
}

pub(super) fn string(text: &str) -> String {
    toml::Value::String(text.to_owned()).to_string()
}

const fn written(toml: String) -> Written {
    Written { toml, secret: false }
}

pub(super) fn text(value: &str) -> Written {
    written(string(value))
}

fn hash(value: &str) -> Written {
    Written { toml: string(value), secret: true }
}

/// A diff shows a reference, and hides a literal value.
pub(super) fn secret(value: &Secret) -> Written {
    secret_if(value, true)
}

/// The same, but a literal value is hidden only if it is confidential.
pub(super) fn secret_if(value: &Secret, is_confidential: bool) -> Written {
    match value.file() {
        Some(name) => text(&format!("{REFERENCE}{name}")),
        None => Written { toml: string(value), secret: is_confidential },
    }
}

pub(super) fn plain(value: impl ToString) -> Written {
    written(value.to_string())
}

pub(super) fn duration(millis: u64) -> Written {
    text(&write_duration(millis))
}

pub(super) fn list(values: &[String]) -> Written {
    let values: Vec<_> = values.iter().map(|value| string(value)).collect();
    written(format!("[{}]", values.join(", ")))
}

fn roles(roles: &[StaffRole]) -> Written {
    let names: Vec<_> = ROLES.iter().filter(|(_, role)| roles.contains(role)).collect();
    list(&names.into_iter().map(|(name, _)| (*name).to_owned()).collect::<Vec<_>>())
}
