//! What the contact center is: units, services, queues, agents, hours, keys, as one versioned value. Pure: it is read from
//! text and checked elsewhere in this module, never from a file or the store.

mod diff;
mod export;
mod fields;
mod file;
pub mod flow;
mod form;
pub mod integrations;
pub mod level;
mod level1_compat;
mod problem;
mod refer;
mod secret;
mod service;
pub mod sign_in;
pub mod templates;
#[cfg(test)]
mod tests;
mod values;

pub use diff::{Change, Difference, diff};
pub use export::{export, with_current_header};
pub use file::{Parsed, Source, parse, read};
pub use form::{FIELD_KINDS, FieldKind, FormField, Label};
pub use problem::{Origin, Problem};
pub use secret::{Secret, SecretFiles, is_secret_file_name};
pub use service::files::{FileRefusal, Files, FilesSent, Scan};
pub use service::gms::{Gms, Repeats, Upstream};
pub use service::texts::{ServiceText, Texts};
pub use sign_in::{Group, Passwords, Person, SignIn};
pub use values::{
    nesting::check_nesting, read_duration, read_size, syntax::explain, write_duration, write_size,
};

use std::collections::BTreeMap;

use self::flow::steps::Flow;
use self::integrations::{Bot, Mail, Webhook};
use crate::limits;
use crate::masking::Pattern;
use crate::text::normalize::fold;
use crate::types::AgentId;

/// One version of the configuration. An interaction remembers the version that it began with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Center {
    /// Counts up from 1 with every `holdfast apply`; 0 is the empty configuration.
    pub version: u64,
    /// What all nodes understand of what is stored, see [`level`]; 0 where nothing is configured.
    pub level: u32,
    /// Parts of the company, by name.
    pub units: BTreeMap<String, Unit>,
    /// Named entry points.
    pub services: BTreeMap<String, Service>,
    /// Queues.
    pub queues: BTreeMap<String, Queue>,
    /// Agents and supervisors.
    pub agents: BTreeMap<AgentId, Agent>,
    /// Opening hours.
    pub hours: BTreeMap<String, Hours>,
    /// Patterns of one's own for what is masked, and what is changed of the rules that there are, by name.
    pub masks: BTreeMap<String, Pattern>,
    /// API keys of integrations, by name.
    pub keys: BTreeMap<String, ApiKey>,
    /// Identity providers by which staff may sign in, by name.
    pub sign_in: BTreeMap<String, SignIn>,
    /// The chat API of Genesys Mobile Services, where it is spoken.
    pub gms: Option<Gms>,
    /// Flows of one's own, by name.
    pub flows: BTreeMap<String, Flow>,
    /// Programs that talk with customers, by name.
    pub bots: BTreeMap<String, Bot>,
    /// Systems that flows call, by name.
    pub webhooks: BTreeMap<String, Webhook>,
    /// How letters are sent.
    pub mail: Option<Mail>,
}

impl Center {
    /// The agent whom somebody names: as it is written, or without what people do not mean by a name, such as capitals.
    #[must_use]
    pub fn agent(&self, typed: &str) -> Option<(&AgentId, &Agent)> {
        let exactly = self.agents.get_key_value(&AgentId(typed.to_owned()));
        exactly.or_else(|| self.agents.get_key_value(&AgentId(fold(typed))))
    }
}

/// What a name means among those that there are: the same as it is written, or without what people do not mean by it.
pub fn meant<'a, T>(all: &'a BTreeMap<String, T>, typed: &str) -> Option<(&'a String, &'a T)> {
    all.get_key_value(typed).or_else(|| all.get_key_value(&fold(typed)))
}

/// A part of the company; staff see their units only.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unit {
    /// Shown to people.
    pub title: String,
    /// What its agents choose from when they are not ready; they may say something else.
    pub reasons: Vec<String>,
    /// Whether agents learn that somebody watches a conversation silently.
    pub monitoring: Monitoring,
}

/// Whether agents learn that a supervisor watches silently.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Monitoring {
    /// They do not.
    #[default]
    Silent,
    /// They do, but not who it is.
    Shown,
}

/// A named entry point.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Service {
    /// Shown to people; the name where there is none.
    pub title: Option<String>,
    /// The unit it belongs to.
    pub unit: String,
    /// Where its interactions wait.
    pub queue: String,
    /// Said by the flow at the start; `None` says nothing.
    pub greeting: Option<Label>,
    /// Opening hours by name; `None` is always open.
    pub hours: Option<String>,
    /// Its flow by name; `None` is the one that every service has.
    pub flow: Option<String>,
    /// What becomes of those who wait in line when it closes.
    pub at_closing: AtClosing,
    /// Codes that an interaction may be filed under; empty allows any.
    pub dispositions: Vec<String>,
    /// The rules by which words are masked, see [`crate::masking`]; `None` are those that are usual.
    pub masks: Option<Vec<String>>,
    /// The same for what bots are told, beyond those.
    pub bot_masks: Option<Vec<String>>,
    /// Whether anonymous customers may create sessions here.
    pub anonymous: bool,
    /// What ends what, and when.
    pub timers: Timers,
    /// What the flow tells the customer.
    pub texts: Texts,
    /// How fast each party may write.
    pub rate: Rate,
    /// Key that verifies signed identities (HS256 secret or ES256 public key in PEM); `None` refuses identities.
    pub identity_key: Option<Secret>,
    /// What customers are asked before a conversation.
    pub fields: Vec<FormField>,
    /// Which files may be sent. Where it is left out, the usual ones, and programs may name files that lie elsewhere.
    pub files: Option<Files>,
    /// The old server beside this one, for clients of Genesys Mobile Services.
    pub gms: Option<Upstream>,
}

/// What becomes of those who wait in line when a service closes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AtClosing {
    /// They are told, and served as long as agents are there.
    #[default]
    Serve,
    /// They are told that it is closed, and the chat is closed.
    Close,
}

/// Durations of a service, milliseconds. `docs/reference/endings.md` has one row for each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timers {
    /// A party that is not seen for this long is shown away.
    pub absent_after: u64,
    /// A party that is not seen for this long has left. Larger than `absent_after`.
    pub leave_after: u64,
    /// Longest wait for an agent; then the flow says so and closes.
    pub longest_wait: u64,
    /// Silence until the idle alert, or [`Timers::OFF`].
    pub idle_alert_after: u64,
    /// From the first alert to a second one, where there is one.
    pub idle_alert2_after: Option<u64>,
    /// From the last alert to the idle close.
    pub idle_close_after: u64,
    /// Wrap-up of an agent after the close: then the assignment is concluded without them.
    pub wrap_up_max: u64,
    /// From the close to `stopped` at the latest.
    pub post_max: u64,
}

impl Timers {
    /// An `idle_alert_after` that never passes: `"off"` in the file.
    pub const OFF: u64 = u64::MAX;
}

impl Default for Timers {
    fn default() -> Self {
        Self {
            absent_after: 20_000,
            leave_after: 300_000,
            longest_wait: 1_800_000,
            idle_alert_after: 600_000,
            idle_alert2_after: None,
            idle_close_after: 120_000,
            wrap_up_max: 600_000,
            post_max: 86_400_000,
        }
    }
}

/// How fast one customer or member of staff may write in one session; `limits` in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// Events per second in the long run; 0 is no limit.
    pub events_per_second: u32,
    /// Events at once; 0 is no limit.
    pub burst: u32,
}

impl Default for Rate {
    fn default() -> Self {
        Self { events_per_second: limits::PARTY_EVENTS_PER_SECOND, burst: limits::PARTY_EVENTS_BURST }
    }
}

/// Where interactions wait for agents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Queue {
    /// Shown to people; the name where there is none.
    pub title: Option<String>,
    /// The unit it belongs to.
    pub unit: String,
    /// How long an agent has to answer an offer, milliseconds.
    pub offer_timeout: u64,
    /// How many may wait; past that new ones are told so and closed.
    pub limit: u32,
    /// Larger is served first.
    pub priority: i32,
}

/// An agent or supervisor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Agent {
    /// Shown to customers.
    pub nick: String,
    /// The units whose sessions and records they see; the first is their home.
    pub units: Vec<String>,
    /// What they may do.
    pub roles: Vec<StaffRole>,
    /// Whether it is a program: the role `bot` in the file, which may do what agents may.
    pub is_bot: bool,
    /// The queues they serve.
    pub queues: Vec<String>,
    /// How many interactions at once.
    pub capacity: u32,
    /// argon2id hash in PHC form; empty for whoever signs in by an identity provider alone.
    pub password: String,
}

impl Agent {
    /// The queues from which they are offered customers: none without the role agent.
    #[must_use]
    pub fn serves(&self) -> &[String] {
        if self.roles.contains(&StaffRole::Agent) { &self.queues } else { &[] }
    }
}

/// What a person or program may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StaffRole {
    /// Serve customers.
    Agent,
    /// Watch, coach, take over, read records.
    Supervisor,
    /// Change the configuration, drain, drill.
    Admin,
}

/// Weekly opening hours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hours {
    /// IANA time zone.
    pub zone: String,
    /// Day 1 (Monday) to 7, minutes of the day from and to (exclusive).
    pub open: Vec<(u8, u16, u16)>,
    /// Dates (`YYYY-MM-DD`) that are closed all day.
    pub closed: Vec<String>,
}

/// A program that uses the API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiKey {
    /// SHA-256 of the key, hexadecimal.
    pub hash: String,
    /// What it may do.
    pub roles: Vec<StaffRole>,
    /// The units it sees.
    pub units: Vec<String>,
}
