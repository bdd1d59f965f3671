//! Describes what a new configuration does to each account and API key.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_audit::Event;
use holdfast_config::center::{Agent, ApiKey, Center, StaffRole};

/// The action of these entries.
pub const ACCOUNT_CHANGE_ACTION: &str = "account_change";

/// What decides the access of an account or a key.
#[derive(Clone, Copy, Default)]
struct Access<'a> {
    disabled: bool,
    credential: &'a str,
    email: Option<&'a str>,
    roles: &'a [StaffRole],
    is_maintenance: bool,
    units: &'a [String],
}

/// By the object of its entries.
fn access_by_object(center: &Center) -> BTreeMap<String, Access<'_>> {
    let agents = center.agents.iter().map(|(name, Agent { disabled, password, email, roles, units, .. })| {
        let access = Access {
            disabled: *disabled,
            credential: password,
            email: email.as_deref(),
            roles,
            units,
            is_maintenance: false,
        };
        (format!("agent:{}", name.0), access)
    });
    let keys = center.keys.iter().map(|(name, ApiKey { hash, roles, is_maintenance, units })| {
        (
            format!("key:{name}"),
            Access { credential: hash, roles, is_maintenance: *is_maintenance, units, ..Access::default() },
        )
    });
    agents.chain(keys).collect()
}

/// One copy of `event` for each account and key whose access differs, with the difference in words.
#[must_use]
pub fn account_changes(event: &Event, old: &Center, new: &Center) -> Vec<Event> {
    let [old, new] = [old, new].map(access_by_object);
    let objects = BTreeSet::from_iter(old.keys().chain(new.keys())).into_iter();
    let words = objects.map(|it| (it, describe_change(it, old.get(it).copied(), new.get(it).copied())));
    let changed = words.filter(|(_, words)| !words.is_empty());
    changed.map(|(object, words)| event.clone().object(object).detail(words)).collect()
}

fn describe_change(object: &str, old: Option<Access<'_>>, new: Option<Access<'_>>) -> String {
    let credential = if object.starts_with("key:") { "key" } else { "password" };
    let Some(new) = new else { return "deleted".to_owned() };
    let before = old.unwrap_or(Access { credential: new.credential, email: new.email, ..Access::default() });
    let [old_roles, roles] = [before, new].map(|access| {
        let names = access.roles.iter().map(|role| role.name());
        names.chain(access.is_maintenance.then_some("maintenance")).collect::<Vec<_>>()
    });
    let words = [
        old.is_none().then(|| "added".to_owned()),
        (before.disabled != new.disabled)
            .then(|| if new.disabled { "disabled" } else { "enabled" }.to_owned()),
        (before.credential != new.credential).then(|| format!("new {credential}")),
        (before.email != new.email).then(|| "new email address".to_owned()),
        (old_roles != roles).then(|| format!("roles: {}", roles.join(", "))),
        (before.units != new.units).then(|| format!("units: {}", new.units.join(", "))),
    ];
    words.into_iter().flatten().collect::<Vec<_>>().join("; ")
}
