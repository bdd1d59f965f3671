//! `[sign_in.NAME]`: an OpenID Connect provider, and the access that its groups grant.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Time};

use super::agent::{Agent, CAPACITY_FORMAT, UNITS_FORMAT};
use super::roles::{StaffRole, roles};
use crate::center::reader::Section;
use crate::center::reader::formats::{Choice, List, Reference, TITLE, Text, named, secret};
use crate::center::sections::routing::skill::{SkillLevels, skill_levels};
use crate::center::values::{AGENT_NAME_RULE, Secret};

/// An OpenID Connect provider.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct SignIn {
    /// The issuer URL, exactly as the provider's discovery document states it.
    #[key(Text(limits::SERVICE_TEXT_BYTES).check(check_issuer), required)]
    pub issuer: String,
    /// The client ID.
    #[key(Text(limits::SERVICE_TEXT_BYTES), required)]
    pub client: String,
    /// The label of the sign-in button. By default the name of the table.
    #[key(TITLE, group = Basics, order = 1)]
    pub title: Option<String>,
    /// The client secret. Omit it for a public client.
    ///
    /// If it is unavailable, the code exchange fails. Removing the provider would lift `passwords =
    /// "admins"`.
    #[key(secret(limits::SERVICE_TEXT_BYTES, |_| Ok(())), empty_if_unavailable, group = Basics)]
    pub secret: Option<Secret>,
    /// The claim that holds the sign-in name.
    #[key(TITLE, default = "email", always)]
    pub name: String,
    /// The claim that lists a user's groups. A path such as `realm_access.roles` also works.
    #[key(TITLE, default = "groups", always)]
    pub groups: String,
    /// The requested scopes, separated by spaces.
    #[key(Text(limits::SERVICE_TEXT_BYTES), default = "openid profile email", always)]
    pub scope: String,
    /// Who may still sign in with a password. `admins` restricts it to admins and bots.
    #[key(Choice(&[("all", PasswordAccess::All), ("admins", PasswordAccess::Admins)]), always)]
    pub passwords: PasswordAccess,
    /// Which email addresses are trusted as names: `required` only verified ones, `if_present` all but those
    /// marked as unverified, `ignored` all.
    #[key(Choice(&EMAIL_VERIFIED))]
    pub email_verified: EmailVerification,
    /// The access of users who have no `[agent.NAME]` table, by their group at the provider. Several groups
    /// add up.
    #[key(named::<String, Group>().with_name_rule(None), group = Basics)]
    pub group: BTreeMap<String, Group>,
}

/// The access that one group grants.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Group {
    /// The units whose conversations the members see. The first is their home unit.
    #[key(UNITS_FORMAT, required)]
    pub units: Vec<String>,
    /// What the members may do. No role includes another.
    #[key(roles(), required)]
    pub roles: Vec<StaffRole>,
    /// The queues that the members serve.
    #[key(List(Reference("queue")), always)]
    pub queues: Vec<String>,
    /// Concurrent chats of each member. The highest value of a user's groups applies.
    #[key(CAPACITY_FORMAT, default = 1, always)]
    pub capacity: u32,
    /// The members' skills, each with a level from 1 to 5. The highest level of a user's groups applies.
    #[key(skill_levels())]
    pub skills: SkillLevels,
}

/// Who may use a password.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PasswordAccess {
    #[default]
    All,
    /// Only admins, for when the provider is unavailable.
    Admins,
}

/// When an email address is accepted as the sign-in name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EmailVerification {
    /// The provider must state that it has verified the address.
    #[default]
    Required,
    /// The provider must not state that it is unverified.
    IfPresent,
    /// Always: for directories in which only admins can set addresses.
    Ignored,
}

const EMAIL_VERIFIED: [(&str, EmailVerification); 3] = [
    ("required", EmailVerification::Required),
    ("if_present", EmailVerification::IfPresent),
    ("ignored", EmailVerification::Ignored),
];

/// The identity that an account is bound to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdentityBinding {
    /// The provider's issuer URL, without a trailing slash.
    pub issuer: String,
    /// The `sub` claim.
    pub subject: String,
}

impl IdentityBinding {
    /// The identity of a provider's user.
    #[must_use]
    pub fn new(provider: &SignIn, subject: &str) -> Self {
        Self { issuer: provider.issuer.trim_end_matches('/').to_owned(), subject: subject.to_owned() }
    }

    /// Whether this is an identity of that provider.
    #[must_use]
    pub fn is_from(&self, provider: &SignIn) -> bool {
        self.issuer == provider.issuer.trim_end_matches('/')
    }
}

/// Revokes the tokens of an agent's sign-ins. A sign-in is identified by the time at which it ends, which the
/// tokens of all releases carry and renewals keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revocation {
    pub agent: AgentId,
    /// On which device; `None` for all.
    pub device: Option<String>,
    /// Sign-ins that end at or before this time are revoked.
    pub cutoff: Time,
}

/// Whether a text is a valid agent name.
#[must_use]
pub fn is_sign_in_name(text: &str) -> bool {
    AGENT_NAME_RULE.allows(text)
}

/// The provider's claims are trusted, so the connection must be.
fn check_issuer(url: &str) -> Result<(), &'static str> {
    let local = ["http://127.0.0.1:", "http://localhost:", "http://[::1]:"];
    let valid = url.is_empty()
        || url.strip_prefix("https://").is_some_and(|rest| !rest.is_empty())
        || local.iter().any(|local| url.starts_with(local));
    if valid {
        Ok(())
    } else {
        Err("must be the provider's https:// URL; http:// is allowed only for localhost")
    }
}

/// A user who signed in through a provider and has no `[agent.NAME]` table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SsoUser {
    /// The name that customers see.
    pub nick: String,
    pub provider: String,
    /// Those of the user's groups that were configured at the sign-in.
    pub groups: Vec<String>,
}

impl SignIn {
    /// Combines the access of a user's groups; `None` if none of them is configured.
    pub(in crate::center) fn agent_for(&self, user: &SsoUser) -> Option<Agent> {
        let groups: Vec<&Group> = user.groups.iter().filter_map(|name| self.group.get(name)).collect();
        let capacity = groups.iter().map(|group| group.capacity).max()?;
        let mut agent = Agent { nick: user.nick.clone(), capacity, ..Agent::default() };
        for group in groups {
            add_missing(&mut agent.units, &group.units);
            add_missing(&mut agent.roles, &group.roles);
            add_missing(&mut agent.queues, &group.queues);
            for (skill, level) in &group.skills {
                let highest = agent.skills.entry(skill.clone()).or_default();
                *highest = (*highest).max(*level);
            }
        }
        agent.roles.sort_unstable();
        Some(agent)
    }
}

fn add_missing<T: Clone + PartialEq>(all: &mut Vec<T>, more: &[T]) {
    for entry in more {
        if !all.contains(entry) {
            all.push(entry.clone());
        }
    }
}
