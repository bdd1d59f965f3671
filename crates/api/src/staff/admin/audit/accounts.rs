//! Describes what a new configuration does to each account and API key.

use std::collections::BTreeSet;

use holdfast_audit::Event;
use holdfast_config::center::{Agent, ApiKey, Center, StaffRole};

/// The action of these entries.
pub const ACCOUNT_CHANGE: &str = "account_change";

/// What decides the access of an account or a key.
#[derive(Clone, Copy, Default)]
struct Access<'a> {
    disabled: bool,
    credential: &'a str,
    email: Option<&'a str>,
    roles: &'a [StaffRole],
    units: &'a [String],
}

impl<'a> Access<'a> {
    fn of_agent(agent: &'a Agent) -> Self {
        let Agent { disabled, password, email, roles, units, .. } = agent;
        Self { disabled: *disabled, credential: password, email: email.as_deref(), roles, units }
    }

    fn of_key(ApiKey { hash, roles, units }: &'a ApiKey) -> Self {
        Self { credential: hash, roles, units, ..Self::default() }
    }
}

/// One copy of `event` for each account and key whose access differs, with the difference in words.
#[must_use]
pub fn account_changes(event: &Event, old: &Center, new: &Center) -> Vec<Event> {
    let agents =
        old.agents.keys().chain(new.agents.keys()).collect::<BTreeSet<_>>().into_iter().map(|name| {
            let sides = [old, new].map(|center| center.agents.get(name).map(Access::of_agent));
            (format!("agent:{}", name.0), describe(sides, "password"))
        });
    let keys = old.keys.keys().chain(new.keys.keys()).collect::<BTreeSet<_>>().into_iter().map(|name| {
        let sides = [old, new].map(|center| center.keys.get(name).map(Access::of_key));
        (format!("key:{name}"), describe(sides, "key"))
    });
    let changed = agents.chain(keys).filter(|(_, words)| !words.is_empty());
    changed.map(|(object, words)| event.clone().object(object).detail(words)).collect()
}

fn describe([old, new]: [Option<Access<'_>>; 2], credential: &str) -> String {
    let Some(new) = new else { return "deleted".to_owned() };
    let before = old.unwrap_or(Access { credential: new.credential, email: new.email, ..Access::default() });
    let roles: Vec<_> = new.roles.iter().map(|role| role.name()).collect();
    let words = [
        old.is_none().then(|| "added".to_owned()),
        (before.disabled != new.disabled)
            .then(|| if new.disabled { "disabled" } else { "enabled" }.to_owned()),
        (before.credential != new.credential).then(|| format!("new {credential}")),
        (before.email != new.email).then(|| "new email address".to_owned()),
        (before.roles != new.roles).then(|| format!("roles: {}", roles.join(", "))),
        (before.units != new.units).then(|| format!("units: {}", new.units.join(", "))),
    ];
    words.into_iter().flatten().collect::<Vec<_>>().join("; ")
}
