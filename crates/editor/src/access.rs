//! Who gains or loses access through a change.

use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, Group, SignIn, StaffRole};
use serde::Serialize;
use utoipa::ToSchema;

/// The admin who makes a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caller {
    Agent(AgentId),
    /// The name of an API key.
    Key(String),
}

impl Caller {
    /// Whether the caller would no longer be an admin. For someone who is an admin through single sign-on,
    /// whether any admin group would lose the role.
    pub(crate) fn loses_access(&self, old: &Center, new: &Center) -> bool {
        let is_admin = |roles: &[StaffRole]| roles.contains(&StaffRole::Admin);
        match self {
            Self::Key(name) => {
                let hash = old.keys.get(name).map(|key| &key.hash);
                new.keys.get(name).is_none_or(|key| !is_admin(&key.roles) || Some(&key.hash) != hash)
            }
            Self::Agent(id) => match new.agents.get(id) {
                Some(agent) => !is_admin(&agent.roles) || agent.disabled,
                None if old.agents.contains_key(id) => true,
                None => old.sign_in.iter().any(|(provider, SignIn { group, .. })| {
                    let stays = |name: &String| {
                        find_group(new, provider, name).is_some_and(|group| is_admin(&group.roles))
                    };
                    group.iter().any(|(name, group)| is_admin(&group.roles) && !stays(name))
                }),
            },
        }
    }
}

fn find_group<'a>(center: &'a Center, provider: &str, name: &str) -> Option<&'a Group> {
    center.sign_in.get(provider)?.group.get(name)
}

/// An agent, key or sign-in provider that returns, or gains a role, a unit or a password.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct RegainedAccess {
    /// `agent`, `key` or `sign_in`.
    pub section: &'static str,
    pub name: String,
    /// Its roles afterwards. For a provider, those of the groups that gain access.
    pub roles: Vec<&'static str>,
}

/// Roles and units.
type Grant<'a> = (&'a [StaffRole], &'a [String]);

fn gains(old: Option<Grant<'_>>, (roles, units): Grant<'_>) -> bool {
    old.is_none_or(|old| {
        roles.iter().any(|role| !old.0.contains(role)) || units.iter().any(|unit| !old.1.contains(unit))
    })
}

pub(crate) fn regained(old: &Center, new: &Center) -> Vec<RegainedAccess> {
    let mut all = Vec::new();
    let mut add = |section, name: &str, roles: &[StaffRole]| {
        let names =
            [(StaffRole::Agent, "agent"), (StaffRole::Supervisor, "supervisor"), (StaffRole::Admin, "admin")];
        let roles =
            names.into_iter().filter(|(role, _)| roles.contains(role)).map(|(_, name)| name).collect();
        all.push(RegainedAccess { section, name: name.to_owned(), roles });
    };
    for (id, agent) in new.agents.iter().filter(|(_, agent)| !agent.disabled) {
        let before =
            old.agents.get(id).filter(|before| !before.password.is_empty() || agent.password.is_empty());
        let before = before.filter(|before| !before.disabled);
        if gains(before.map(|before| (&before.roles[..], &before.units[..])), (&agent.roles, &agent.units)) {
            add("agent", &id.0, &agent.roles);
        }
    }
    for (name, key) in &new.keys {
        if gains(
            old.keys.get(name).map(|before| (&before.roles[..], &before.units[..])),
            (&key.roles, &key.units),
        ) {
            add("key", name, &key.roles);
        }
    }
    for (provider, sign_in) in &new.sign_in {
        let groups = sign_in.group.iter().filter(|(name, group)| {
            let before = find_group(old, provider, name);
            gains(before.map(|before| (&before.roles[..], &before.units[..])), (&group.roles, &group.units))
        });
        let roles: Vec<_> = groups.flat_map(|(_, group)| group.roles.iter().copied()).collect();
        if !roles.is_empty() || !old.sign_in.contains_key(provider) {
            add("sign_in", provider, &roles);
        }
    }
    all
}
