//! Reads the configuration from TOML text: every mistake with file, line, key and what is allowed. Several files are one
//! configuration. Never opens a file; passwords and API keys come as hashes only.

use std::collections::BTreeMap;

use toml::de::DeTable;

use super::fields::{Fields, Reading, SourceLocation};
use super::flow::file::{self as flow, Placed};
use super::flow::steps::Flow;
use super::form::form;
use super::integrations;
use super::problem::{Origin, Problem};
use super::refer::{self, Kind, Reference};
use super::service::files::files;
use super::service::gms;
use super::service::hours::hours;
use super::service::{self, masks, texts, timers};
use super::sign_in::{EMAIL_VERIFIED, is_sign_in_name};
use super::values::{is_agent, is_name, no_name, syntax};
use super::{
    Agent, ApiKey, AtClosing, Center, Group, Monitoring, Passwords, Queue, Rate, Service, SignIn, StaffRole,
    Unit,
};
use crate::limits;
use crate::types::AgentId;

/// One file.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// As problems should name it.
    pub name: &'a str,
    /// Its text.
    pub text: &'a str,
}

/// A valid configuration.
#[derive(Clone, Default)]
pub struct Parsed {
    /// Its value, as version 0.
    pub center: Center,
    /// The text of each file with lenient values in their canonical form, which earlier releases require.
    pub texts: Vec<String>,
    /// What works but should be changed, at most [`limits::PROBLEMS_MAX`].
    pub warnings: Vec<Problem>,
    /// The first key that a level-2 release would reject or misread.
    pub(super) level_3_key: Option<String>,
}

/// The words for roles.
pub(super) const ROLES: [(&str, StaffRole); 3] =
    [("agent", StaffRole::Agent), ("supervisor", StaffRole::Supervisor), ("admin", StaffRole::Admin)];

/// The words for who learns of silent monitoring.
pub(super) const MONITORING: [(&str, Monitoring); 2] =
    [("silent", Monitoring::Silent), ("shown", Monitoring::Shown)];

/// The words for what becomes of those in line at closing time.
pub(super) const AT_CLOSING: [(&str, AtClosing); 2] =
    [("serve", AtClosing::Serve), ("close", AtClosing::Close)];

/// The words for who may use a password.
pub(super) const PASSWORDS: [(&str, Passwords); 2] = [("all", Passwords::All), ("admins", Passwords::Admins)];

/// Reads all files as one configuration, version 0.
///
/// # Errors
/// All mistakes found, in the order of the files and lines, at most [`limits::PROBLEMS_MAX`].
pub fn parse(sources: &[Source<'_>]) -> Result<Center, Vec<Problem>> {
    read(sources, Origin::New).map(|parsed| parsed.center)
}

/// As [`parse`], with the canonical texts and the warnings.
///
/// # Errors
/// As [`parse`].
pub fn read(sources: &[Source<'_>], origin: Origin) -> Result<Parsed, Vec<Problem>> {
    let mut all = Whole::default();
    let (mut problems, mut parsed) = (Vec::new(), Parsed::default());
    for source in sources {
        let reading = one(source, origin, &mut all);
        parsed.texts.push(reading.plain());
        parsed.warnings.extend(reading.warnings);
        parsed.level_3_key = parsed.level_3_key.or(reading.level_3_key);
        problems.extend(reading.problems);
    }
    for (name, steps) in all.flows {
        problems.extend(super::flow::check::errors(&steps));
        parsed.warnings.extend(super::flow::check::warnings(&steps, &all.center));
        let steps = steps.into_iter().map(|placed| placed.step).collect();
        all.center.flows.insert(name, Flow { steps });
    }
    problems.extend(refer::check(&all.center, &all.references));
    if problems.is_empty() {
        parsed.warnings.truncate(limits::PROBLEMS_MAX);
        return Ok(Parsed { center: all.center, ..parsed });
    }
    let order: BTreeMap<_, _> =
        sources.iter().enumerate().map(|(index, source)| (source.name, index)).collect();
    problems.sort_by_key(|problem| (order.get(problem.file.as_str()).copied(), problem.line));
    problems.truncate(limits::PROBLEMS_MAX);
    Err(problems)
}

/// What all files have come to.
#[derive(Default)]
struct Whole {
    center: Center,
    references: Vec<Reference>,
    /// Where each table was first seen.
    seen: BTreeMap<String, SourceLocation>,
    /// The steps of each flow, as they stand in the files.
    flows: BTreeMap<String, Vec<Placed>>,
}

fn one<'a>(source: &Source<'a>, origin: Origin, all: &mut Whole) -> Reading<'a> {
    let mut reading = Reading::new(source.name, source.text, origin);
    if source.text.len() > limits::CONFIG_FILE_MAX {
        let place = reading.place(0..0, String::new());
        reading.note(&place, format!("the file is larger than {} bytes", limits::CONFIG_FILE_MAX));
        return reading;
    }
    if let Err((line, message)) = super::check_nesting(source.text) {
        let place = SourceLocation { line, ..reading.place(0..0, String::new()) };
        reading.note(&place, message);
        return reading;
    }
    let (table, errors) = DeTable::parse_recoverable(source.text);
    if errors.is_empty() {
        let mut fields = Fields::new(&mut reading, table.get_ref(), String::new(), 0..0);
        all.file(&mut fields);
        fields.finish();
    }
    for (line, message) in syntax::explain(source.text, &errors) {
        let place = SourceLocation { line, ..reading.place(0..0, String::new()) };
        reading.note(&place, message);
    }
    reading
}

impl Whole {
    fn file(&mut self, fields: &mut Fields<'_, '_, '_>) {
        fields.each("unit", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                self.center.units.insert(name.to_owned(), unit(fields));
            }
        });
        fields.each("service", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                let service = self.service(fields);
                self.center.services.insert(name.to_owned(), service);
            }
        });
        fields.each("queue", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                let queue = self.queue(fields);
                self.center.queues.insert(name.to_owned(), queue);
            }
        });
        fields.each("agent", |name, place, fields| {
            if self.is_new(name, &place, fields, is_sign_in_name) {
                if !is_agent(name) {
                    fields.require_level_3(&place);
                }
                let agent = self.agent(fields);
                self.center.agents.insert(AgentId(name.to_owned()), agent);
            }
        });
        fields.each("hours", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                self.center.hours.insert(name.to_owned(), hours(fields));
            }
        });
        fields.each("sign_in", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                let way = self.sign_in(fields);
                self.center.sign_in.insert(name.to_owned(), way);
            }
        });
        if let Some((gms, named)) = fields.table("gms", gms::gms) {
            if self.center.gms.replace(gms).is_some() {
                fields.note("gms", "is already defined in another file");
            }
            self.refer_all(Kind::Service, named);
        }
        fields.each("mask", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                self.center.masks.insert(name.to_owned(), masks::pattern(name, fields));
                self.references.push(Reference { kind: Kind::OwnMask, name: name.to_owned(), place });
            }
        });
        fields.each("key", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                let key = self.key(fields);
                self.center.keys.insert(name.to_owned(), key);
            }
        });
        fields.each("bot", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                self.center.bots.insert(name.to_owned(), integrations::bot(fields, name));
            }
        });
        fields.each("webhook", |name, place, fields| {
            if self.is_new(name, &place, fields, is_name) {
                self.center.webhooks.insert(name.to_owned(), integrations::webhook(fields));
            }
        });
        if let Some(mail) = fields.table("mail", integrations::mail) {
            self.center.mail = Some(mail);
        }
        fields.lists("flow", flow::STEPS_MAX, |name, place, fields| self.step(name, &place, fields));
    }

    /// One step of a flow; all of them stand in one file.
    fn step(&mut self, name: &str, place: &SourceLocation, fields: &mut Fields<'_, '_, '_>) {
        let first = self.seen.get(&place.key);
        let is_known = first.is_some_and(|first| (&first.file, first.line) == (&place.file, place.line));
        if !is_known && !self.is_new(name, place, fields, is_name) {
            return;
        }
        let at = fields.here();
        let step = flow::step(fields, &mut self.references);
        self.flows.entry(name.to_owned()).or_default().push(Placed { step, at });
    }

    /// Whether the name is well formed and not taken; the table of one that is not is left unread.
    fn is_new(
        &mut self,
        name: &str,
        place: &SourceLocation,
        fields: &mut Fields<'_, '_, '_>,
        allowed: fn(&str) -> bool,
    ) -> bool {
        if !allowed(name) {
            fields.skip(place, no_name(name, allowed));
            return false;
        }
        if let Some(first) = self.seen.get(&place.key) {
            let message = format!("is already defined in {} line {}", first.file, first.line);
            fields.skip(place, message);
            return false;
        }
        self.seen.insert(place.key.clone(), place.clone());
        true
    }

    fn refer(&mut self, kind: Kind, found: Option<(String, SourceLocation)>) -> Option<String> {
        let (name, place) = found?;
        self.references.push(Reference { kind, name: name.clone(), place });
        Some(name)
    }

    fn refer_all(&mut self, kind: Kind, found: Vec<(String, SourceLocation)>) -> Vec<String> {
        found.into_iter().filter_map(|one| self.refer(kind, Some(one))).collect()
    }

    fn service(&mut self, fields: &mut Fields<'_, '_, '_>) -> Service {
        let (unit, queue) = (fields.needed_name("unit"), fields.needed_name("queue"));
        let (hours, flow) = (fields.name("hours"), fields.name("flow"));
        Service {
            title: title(fields),
            unit: self.refer(Kind::Unit, unit).unwrap_or_default(),
            queue: self.refer(Kind::Queue, queue).unwrap_or_default(),
            greeting: texts::read_one(fields, "greeting"),
            hours: self.refer(Kind::Hours, hours),
            flow: self.refer(Kind::Flow, flow),
            at_closing: fields.choice("at_closing", &AT_CLOSING).unwrap_or_default(),
            dispositions: codes(fields, "dispositions"),
            masks: masks::named(fields, "masks").map(|names| self.refer_all(Kind::Mask, names)),
            bot_masks: masks::named(fields, "bot_masks").map(|names| self.refer_all(Kind::Mask, names)),
            anonymous: fields.flag("anonymous", true),
            timers: fields.table("timers", timers::read).unwrap_or_default(),
            texts: fields.table("texts", texts::read).unwrap_or_default(),
            rate: fields.table("limits", rate).unwrap_or_default(),
            identity_key: service::identity_key(fields),
            fields: form(fields),
            files: fields.table("files", files),
            gms: fields.table("gms", gms::upstream).flatten(),
        }
    }

    fn queue(&mut self, fields: &mut Fields<'_, '_, '_>) -> Queue {
        let unit = fields.needed_name("unit");
        let limit = fields.number("limit", 1..=i64::from(limits::QUEUE_LIMIT_MAX), 1_000);
        let priority = fields.number("priority", -1_000_000..=1_000_000, 0);
        Queue {
            title: title(fields),
            unit: self.refer(Kind::Unit, unit).unwrap_or_default(),
            offer_timeout: fields.duration("offer_timeout", 1_000..=limits::OFFER_TIMEOUT_MAX, 30_000),
            limit: u32::try_from(limit).unwrap_or_default(),
            priority: i32::try_from(priority).unwrap_or_default(),
        }
    }

    fn agent(&mut self, fields: &mut Fields<'_, '_, '_>) -> Agent {
        let (units, queues) = (fields.names("units"), fields.names("queues"));
        if units.is_empty() {
            fields.note("units", "must list at least one unit; the first is the home unit");
        }
        let most = limits::AGENT_QUEUES_MAX;
        if queues.len() > most {
            fields.note("queues", format!("must list at most {most} queues"));
        }
        let capacity = fields.number("capacity", 0..=i64::from(limits::AGENT_CAPACITY_MAX), 1);
        let (roles, is_bot) = agent_roles(fields);
        Agent {
            nick: fields.needed("nick", limits::TITLE_MAX).unwrap_or_default_text(),
            units: self.refer_all(Kind::Unit, units),
            roles,
            is_bot,
            queues: self.refer_all(Kind::Queue, queues),
            capacity: u32::try_from(capacity).unwrap_or_default(),
            password: self.password(fields),
        }
    }

    fn password(&mut self, fields: &mut Fields<'_, '_, '_>) -> String {
        if let Some(place) = fields.absent("password_hash") {
            self.references.push(Reference { kind: Kind::Password, name: String::new(), place });
            return String::new();
        }
        password(fields)
    }

    fn sign_in(&mut self, fields: &mut Fields<'_, '_, '_>) -> SignIn {
        let issuer = fields.needed("issuer", limits::SAID_MAX).unwrap_or_default_text();
        if !issuer.is_empty() && !is_provider(&issuer) {
            fields
                .note("issuer", "must be the provider's https:// URL; http:// is allowed only for localhost");
        }
        let usual = |found: Option<(String, SourceLocation)>, usual: &str| {
            found.map_or_else(|| usual.to_owned(), |(text, _)| text)
        };
        let mut way = SignIn {
            title: title(fields),
            issuer,
            client: fields.needed("client", limits::SAID_MAX).unwrap_or_default_text(),
            secret: fields.secret("secret", limits::SAID_MAX, |_| Ok(())).map(|(secret, _)| secret),
            name: usual(fields.text("name", limits::TITLE_MAX), "email"),
            groups: usual(fields.text("groups", limits::TITLE_MAX), "groups"),
            scope: usual(fields.text("scope", limits::SAID_MAX), "openid profile email"),
            passwords: fields.choice("passwords", &PASSWORDS).unwrap_or_default(),
            email_verified: fields.choice("email_verified", &EMAIL_VERIFIED).unwrap_or_default(),
            group: BTreeMap::new(),
        };
        fields.each("group", |name, _, fields| {
            let (units, queues) = (fields.names("units"), fields.names("queues"));
            if units.is_empty() {
                fields.note("units", "must list at least one unit; the first is the home unit");
            }
            let capacity = fields.number("capacity", 0..=i64::from(limits::AGENT_CAPACITY_MAX), 1);
            let group = Group {
                units: self.refer_all(Kind::Unit, units),
                roles: roles(fields),
                queues: self.refer_all(Kind::Queue, queues),
                capacity: u32::try_from(capacity).unwrap_or_default(),
            };
            way.group.insert(name.to_owned(), group);
        });
        way
    }

    fn key(&mut self, fields: &mut Fields<'_, '_, '_>) -> ApiKey {
        let units = fields.names("units");
        let hash = fields.needed("key_sha256", limits::TITLE_MAX).unwrap_or_default_text();
        let hexadecimal = hash.len() == 64 && hash.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        if !hash.is_empty() && !hexadecimal {
            fields.note("key_sha256", "must be the SHA-256 of the key as 64 lowercase hexadecimal digits");
        }
        ApiKey { hash, roles: roles(fields), units: self.refer_all(Kind::Unit, units) }
    }
}

/// What is left of a text that was found wrong or missing; the problem is noted, so the value is never used.
trait OrText {
    fn unwrap_or_default_text(self) -> String;
}

impl OrText for Option<(String, SourceLocation)> {
    fn unwrap_or_default_text(self) -> String {
        self.map(|(text, _)| text).unwrap_or_default()
    }
}

/// What a provider says is believed, so it must come from there.
fn is_provider(url: &str) -> bool {
    let here = ["http://127.0.0.1:", "http://localhost:", "http://[::1]:"];
    url.strip_prefix("https://").is_some_and(|rest| !rest.is_empty())
        || here.iter().any(|here| url.starts_with(here))
}

fn roles(fields: &mut Fields<'_, '_, '_>) -> Vec<StaffRole> {
    let roles = fields.choices("roles", &ROLES);
    at_least_one(fields, roles)
}

/// The roles of an agent, and whether it is a bot.
fn agent_roles(fields: &mut Fields<'_, '_, '_>) -> (Vec<StaffRole>, bool) {
    let allowed: Vec<_> =
        ROLES.iter().map(|(word, role)| (*word, Some(*role))).chain([("bot", None)]).collect();
    let named = fields.choices("roles", &allowed);
    let is_bot = named.contains(&None);
    if is_bot && named.iter().any(Option::is_some) {
        fields.note("roles", "cannot combine `bot` with other roles: write roles = [\"bot\"]");
    }
    (at_least_one(fields, named.into_iter().map(|role| role.unwrap_or(StaffRole::Agent)).collect()), is_bot)
}

fn at_least_one(fields: &mut Fields<'_, '_, '_>, mut roles: Vec<StaffRole>) -> Vec<StaffRole> {
    if roles.is_empty() {
        fields.note("roles", "must list at least one of agent, supervisor, admin");
    }
    roles.sort_unstable();
    roles.dedup();
    roles
}

fn unit(fields: &mut Fields<'_, '_, '_>) -> Unit {
    Unit {
        title: fields.needed("title", limits::TITLE_MAX).unwrap_or_default_text(),
        reasons: codes(fields, "reasons"),
        monitoring: fields.choice("monitoring", &MONITORING).unwrap_or_default(),
    }
}

fn title(fields: &mut Fields<'_, '_, '_>) -> Option<String> {
    fields.text("title", limits::TITLE_MAX).map(|(text, _)| text)
}

fn codes(fields: &mut Fields<'_, '_, '_>, key: &'static str) -> Vec<String> {
    let mut codes = Vec::new();
    for (code, place) in fields.list(key) {
        let fits = (1..=64).contains(&code.chars().count()) && !code.chars().any(char::is_control);
        if fits && !codes.contains(&code) {
            codes.push(code);
        } else {
            fields.refuse(&place, "must be distinct codes of 1 to 64 characters".into());
        }
    }
    codes
}

fn password(fields: &mut Fields<'_, '_, '_>) -> String {
    let hash = fields.needed("password_hash", 512).unwrap_or_default_text();
    let parts = hash.split('$').count();
    let fits = hash.starts_with("$argon2id$v=19$") && parts == 6;
    if !hash.is_empty() && !fits {
        fields.note(
            "password_hash",
            "must be an argon2id hash in PHC format (`$argon2id$v=19$m=…`), not a password; generate one with `holdfast hash-password`",
        );
    }
    hash
}

fn rate(fields: &mut Fields<'_, '_, '_>) -> Rate {
    let usual = Rate::default();
    let mut read = |key, otherwise: u32| {
        let number = fields.number(key, 0..=i64::from(limits::RATE_MAX), i64::from(otherwise));
        u32::try_from(number).unwrap_or(otherwise)
    };
    Rate {
        events_per_second: read("events_per_second", usual.events_per_second),
        burst: read("burst", usual.burst),
    }
}
