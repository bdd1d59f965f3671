//! Ways to sign in beside passwords: the company's identity provider, and what whoever is in one of its groups may do here. Never speaks to a provider.

use std::collections::BTreeMap;

use super::{Agent, Center, Secret, StaffRole};
use crate::types::{AgentId, Time};

/// An identity provider that speaks OpenID Connect.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SignIn {
    /// Shown to people.
    pub title: Option<String>,
    /// The provider's address: its description lies below it.
    pub issuer: String,
    /// As whom Holdfast is known there.
    pub client: String,
    /// The client's secret; `None` for a public client.
    pub secret: Option<Secret>,
    /// The claim that is the sign-in name.
    pub name: String,
    /// The claim that lists a person's groups.
    pub groups: String,
    /// What the provider is asked for.
    pub scope: String,
    /// Who may still use a password.
    pub passwords: Passwords,
    /// How the `email_verified` claim is treated.
    pub email_verified: EmailVerified,
    /// What whoever is in a group, and in no file, may do.
    pub group: BTreeMap<String, Group>,
}

/// Who may use a password.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Passwords {
    /// Everybody who has one.
    #[default]
    All,
    /// Admins, for the day on which the provider is away.
    Admins,
}

/// When an email address is accepted as the sign-in name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EmailVerified {
    /// The provider must state that it has verified the address.
    Required,
    /// The provider must not state that it is unverified.
    #[default]
    IfPresent,
    /// Always: for directories in which only admins can set addresses.
    Ignored,
}

/// The values of the key `email_verified`.
pub(super) const EMAIL_VERIFIED: [(&str, EmailVerified); 3] = [
    ("required", EmailVerified::Required),
    ("if_present", EmailVerified::IfPresent),
    ("ignored", EmailVerified::Ignored),
];

/// The identity that an account is bound to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Binding {
    /// The provider's issuer URL, without a trailing slash.
    pub issuer: String,
    /// The `sub` claim.
    pub subject: String,
}

impl Binding {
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
    /// Whose tokens.
    pub agent: AgentId,
    /// On which device; `None` for all.
    pub device: Option<String>,
    /// Sign-ins that end at or before this time are revoked.
    pub cutoff: Time,
}

/// Whether a text can be a sign-in name: what earlier releases accept, and the other characters that are common
/// in email addresses and user principal names.
#[must_use]
pub fn is_sign_in_name(text: &str) -> bool {
    (1..=64).contains(&text.len())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"._-@'+#".contains(&b))
}

/// What a group may do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The units whose sessions and records they see.
    pub units: Vec<String>,
    /// What they may do.
    pub roles: Vec<StaffRole>,
    /// The queues they serve.
    pub queues: Vec<String>,
    /// How many interactions at once.
    pub capacity: u32,
}

/// Somebody who has signed in by a provider and stands in no file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Person {
    /// Shown to customers.
    pub nick: String,
    /// By which way they came.
    pub way: String,
    /// Their groups, as far as they meant something here.
    pub groups: Vec<String>,
}

impl Person {
    /// The agent that the groups make of them; nobody when none of them means anything any more.
    #[must_use]
    pub fn agent(&self, center: &Center) -> Option<Agent> {
        let way = center.sign_in.get(&self.way)?;
        let groups: Vec<&Group> = self.groups.iter().filter_map(|name| way.group.get(name)).collect();
        let all = |of: fn(&Group) -> &Vec<String>| {
            let mut all: Vec<String> = Vec::new();
            for name in groups.iter().flat_map(|group| of(group)) {
                if !all.contains(name) {
                    all.push(name.clone());
                }
            }
            all
        };
        let mut roles: Vec<StaffRole> = groups.iter().flat_map(|group| group.roles.iter().copied()).collect();
        roles.sort_unstable();
        roles.dedup();
        let capacity = groups.iter().map(|group| group.capacity).max()?;
        Some(Agent {
            nick: self.nick.clone(),
            units: all(|group| &group.units),
            roles,
            queues: all(|group| &group.queues),
            capacity,
            password: String::new(),
            is_bot: false,
        })
    }
}

impl Center {
    /// The same with those who are known by their groups. Who stands in a file is as the file says.
    #[must_use]
    pub fn with_people(&self, people: &BTreeMap<AgentId, Person>) -> Self {
        let mut center = self.clone();
        for (name, person) in people {
            if !center.agents.contains_key(name)
                && let Some(agent) = person.agent(self)
            {
                center.agents.insert(name.clone(), agent);
            }
        }
        center
    }

    /// Whether this agent may sign in by password.
    #[must_use]
    pub fn takes_password(&self, agent: &Agent) -> bool {
        let only_admins = self.sign_in.values().any(|way| way.passwords == Passwords::Admins);
        !agent.password.is_empty()
            && (!only_admins || agent.is_bot || agent.roles.contains(&StaffRole::Admin))
    }
}
