//! Whether a change locks its author out.

use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, Group, SignIn, StaffRole};

/// The admin who makes a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Caller {
    Agent(AgentId),
    /// The name of an API key.
    ApiKey(String),
}

impl Caller {
    /// Whether the caller would no longer be an admin. For someone who is an admin through single sign-on,
    /// whether any admin group would lose the role.
    pub(crate) fn loses_access(&self, old: &Center, new: &Center) -> bool {
        let is_admin = |roles: &[StaffRole]| roles.contains(&StaffRole::Admin);
        match self {
            Self::ApiKey(name) => {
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
