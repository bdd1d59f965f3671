//! `[agent.NAME]`: an agent, supervisor or admin.

use holdfast_base::limits;
use holdfast_base::types::Time;

use super::accounts::check_email;
use super::roles::{AgentRoles, StaffRole};
use crate::center::reader::formats::{Flag, Integer, List, NonEmpty, Reference, TITLE, Text};
use crate::center::reader::{Requirement, Section, Table};
use crate::center::sections::messaging::{check_day_or_time, parse_day_or_time};
use crate::center::sections::routing::skill::{SkillLevels, skill_levels};

pub(super) const UNITS_FORMAT: NonEmpty<Reference> =
    NonEmpty(List(Reference("unit")), "must list at least one unit; the first is the home unit");
pub(super) const CAPACITY_FORMAT: Integer<u32> = Integer(0..=limits::AGENT_CAPACITY_MAX);

/// An agent, supervisor or admin.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Agent {
    /// The name that customers see.
    #[key(TITLE, required)]
    pub nick: String,
    /// Where invitations and password resets are sent. By default the sign-in name, if that is an address.
    #[key(Text(254).check(check_email), group = Basics)]
    pub email: Option<String>,
    /// Whether the agent gets emails about new work. By default, the setting for all accounts applies.
    #[key(Flag)]
    pub notify: Option<bool>,
    /// The units whose conversations and records the agent sees. The first is the home unit.
    #[key(UNITS_FORMAT, required)]
    pub units: Vec<String>,
    /// What the agent may do. No role includes another. `bot` marks a program that serves customers, and
    /// cannot be combined with others.
    #[key(AgentRoles, required, also = is_bot)]
    pub roles: Vec<StaffRole>,
    /// Whether the file gives the role `bot`. `roles` then holds [`StaffRole::Agent`].
    #[key(skip)]
    pub is_bot: bool,
    /// The queues that the agent serves.
    #[key(List(Reference("queue")), always, group = Basics)]
    pub queues: Vec<String>,
    /// Number of concurrent chats, each counted with the `weight` of its service. With 0 the agent receives no offers.
    #[key(CAPACITY_FORMAT, default = 1, always, group = Basics)]
    pub capacity: u32,
    /// The agent's skills, each with a level from 1 to 5: `{ contracts = 4 }`.
    #[key(skill_levels(), group = Basics)]
    pub skills: SkillLevels,
    /// Conversations that the agent may resume from their own folder beyond their capacity.
    #[key(Integer(0..=limits::RESUME_ALLOWANCE_MAX), default = 1)]
    pub resume_allowance: u32,
    /// The output of `holdfast hash-password`. Required unless a `[sign_in.NAME]` provider is configured.
    ///
    /// Empty if it is not set.
    #[key(Text(512).check(check_hash), name = "password_hash", hidden, group = Basics)]
    pub password: String,
    /// Whether `password_hash` is a temporary password, which the agent must change before doing anything else.
    #[key(Flag)]
    pub temporary_password: bool,
    /// The day or time of the agent's return, such as `"2027-03-01"` (UTC) or `"2027-03-01T09:00:00+01:00"`.
    /// Until then, colleagues see their waiting work at once.
    #[key(TITLE.check(check_day_or_time), group = Basics)]
    pub away_until: Option<String>,
    /// Signs the agent out and rejects further sign-ins. Colleagues see at once what waits for them in the inbox.
    #[key(Flag, group = Basics)]
    pub disabled: bool,
    /// The hash of the password that the agent chose in place of the configured one. It is not in the file.
    #[key(skip)]
    pub own_password: Option<String>,
}

impl Agent {
    fn validate(&self, table: &mut Table<'_>) {
        if self.queues.len() > limits::AGENT_QUEUES_MAX {
            table.input_at("queues").error(format!("must list at most {} queues", limits::AGENT_QUEUES_MAX));
        }
        if !table.has("password_hash") {
            table
                .input_at("password_hash")
                .require(Requirement::AnyTable { section: "sign_in", message: "is missing" });
        }
    }

    /// The hash that a sign-in must match; empty without a password.
    #[must_use]
    pub fn effective_password_hash(&self) -> &str {
        self.own_password.as_deref().unwrap_or(&self.password)
    }

    /// Whether the agent's password is still the temporary one.
    #[must_use]
    pub const fn must_change_password(&self) -> bool {
        self.temporary_password && self.own_password.is_none()
    }

    /// The time that `away_until` names, which may be in the past.
    #[must_use]
    pub fn returns_at(&self) -> Option<Time> {
        parse_day_or_time(self.away_until.as_deref()?)
    }

    /// The queues from which the agent is offered customers: none without the role `agent`, or if disabled.
    #[must_use]
    pub fn served_queues(&self) -> &[String] {
        if self.roles.contains(&StaffRole::Agent) && !self.disabled { &self.queues } else { &[] }
    }
}

fn check_hash(hash: &str) -> Result<(), &'static str> {
    let expected = "must be an argon2id hash in PHC format (`$argon2id$v=19$m=…`), not a password; generate one \
                    with `holdfast hash-password`";
    let valid = hash.starts_with("$argon2id$v=19$") && hash.split('$').count() == 6;
    if valid || hash.is_empty() { Ok(()) } else { Err(expected) }
}
