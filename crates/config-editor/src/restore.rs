//! Returns to earlier values: a rollback, the undoing of one version, and console changes that an applied file
//! overwrote. None of them restores access.

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_base::limits::CONFIG_PROBLEMS_MAX;
use holdfast_base::types::synthetic;
use holdfast_config::center::{self, Agent, Center};
use serde_json::Value;

use crate::changes::{Changes, Delta, deltas};
use crate::edit::{Draft, EditedText, Finding};
use crate::redact::origin_and_path;
use crate::schema::{SchemaNode, entry_path};
use crate::snapshot::Snapshot;
use crate::values::{self, child_path};

const PASSWORD_KEY: &str = "password_hash";
/// Describes the password, and so stays with it.
const TEMPORARY_PASSWORD_KEY: &str = "temporary_password";

/// The text of `old`, with the secrets of `current` under every key that both have.
pub(crate) fn roll_back<'a>(old: &'a Snapshot, current: &Snapshot) -> Draft<'a> {
    let mut draft = Draft::new(old);
    keep_secrets(&mut draft.values, &current.toml.values, SchemaNode::at(&[]));
    draft
}

fn keep_secrets(old: &mut Value, current: &Value, node: SchemaNode) {
    if matches!(node, SchemaNode::Secret) {
        // A URL with another host or path is a different setting, and not a rotated credential.
        let [before, now] = [&*old, current].map(|url| url.as_str().and_then(origin_and_path));
        if before.zip(now).is_none_or(|(before, now)| before == now) {
            old.clone_from(current);
        }
        return;
    }
    let (Some(old), Some(current)) = (old.as_object_mut(), current.as_object()) else { return };
    // The secrets of one kind of bot or channel do not fit another.
    if node.variant_key().is_some_and(|tag| old.get(tag) != current.get(tag)) {
        return;
    }
    if matches!(node.child(PASSWORD_KEY), SchemaNode::Secret)
        && old.contains_key(PASSWORD_KEY)
        && current.contains_key(PASSWORD_KEY)
    {
        old.remove(TEMPORARY_PASSWORD_KEY);
        old.extend(
            current.get(TEMPORARY_PASSWORD_KEY).map(|flag| (TEMPORARY_PASSWORD_KEY.to_owned(), flag.clone())),
        );
    }
    for (key, value) in old {
        if let Some(current) = current.get(key).filter(|current| **current != *value) {
            keep_secrets(value, current, node.child(key));
        }
    }
}

/// `current` without the changes from `before` to `after`, or an error for each that was changed again since.
pub(crate) fn undo<'a>(
    [before, after]: [&Snapshot; 2],
    current: &'a Snapshot,
) -> Result<Draft<'a>, Vec<Finding>> {
    let mut draft = Draft::new(current);
    let mut conflicts = Vec::new();
    for delta in deltas(&after.toml.values, &before.toml.values) {
        let now = values::get(&current.toml.values, &delta.path());
        let has_entry = values::get(&current.toml.values, &entry_path(delta.section, delta.name)).is_some();
        if now == delta.from && (has_entry || delta.key.is_empty()) {
            apply_delta(&mut draft, &delta, before);
        } else if now != delta.to {
            let conflict =
                Finding::new("conflicts with a later change; undo that one first, or edit the value");
            conflicts.push(Finding { path: delta.path().join("."), ..conflict });
        }
    }
    conflicts.truncate(CONFIG_PROBLEMS_MAX);
    if conflicts.is_empty() { Ok(draft) } else { Err(conflicts) }
}

/// Puts back the secrets of `current` that an undo has replaced, and returns a warning for each.
pub(crate) fn withhold_secrets(draft: &mut Draft<'_>, current: &Snapshot) -> Vec<Finding> {
    let undone = draft.values.clone();
    keep_secrets(&mut draft.values, &current.toml.values, SchemaNode::at(&[]));
    let warning =
        Finding::new("is not restored, because it is a replaced secret; enter it again if it is right");
    let kept = deltas(&undone, &draft.values).into_iter();
    kept.map(|delta| Finding { path: delta.path().join("."), ..warning.clone() }).collect()
}

/// Sets the value that a delta leads to. A flow gets the comments that it has in `source`.
fn apply_delta(draft: &mut Draft<'_>, delta: &Delta<'_>, source: &Snapshot) {
    let path = delta.path();
    let flow = delta.to.filter(|steps| delta.key.is_empty() && steps.is_array());
    match flow.and_then(|steps| Some((source.entry_text(&path)?, steps))) {
        Some((text, steps)) => draft.put_flow(&path, text, steps.clone()),
        None => draft.put(&path, delta.to.cloned()),
    }
}

/// Keeps the value of `current` wherever the draft would grant more access, and returns a warning for each.
pub(crate) fn withhold_access(
    draft: &mut Draft<'_>,
    edited: &EditedText,
    current: &Snapshot,
) -> Vec<Finding> {
    // The review reports the errors of an invalid draft.
    let Some(new) = edited.center() else { return Vec::new() };
    let value = |path: &[String]| values::get(&current.toml.values, path);
    let mut warnings = Vec::new();
    for grant in new.grants_beyond(current.center()) {
        let is_whole =
            grant.key.is_empty() || value(&grant.table_path).is_none() && !grant.has_standalone_table();
        let path =
            if is_whole { grant.table_path.clone() } else { child_path(&grant.table_path, &grant.key) };
        if values::get(&draft.values, &path) == value(&path) {
            continue;
        }
        draft.put(&path, value(&path).cloned());
        if !is_whole && grant.key == PASSWORD_KEY {
            let flag = child_path(&grant.table_path, TEMPORARY_PASSWORD_KEY);
            draft.put(&flag, value(&flag).cloned());
        }
        let warning = Finding::new("is not restored, because that would give back access that was revoked");
        warnings.push(Finding { path: path.join("."), ..warning });
    }
    warnings
}

/// Keeps each table without which an agent's groups could grant more access, and returns a warning for each.
/// The table is disabled, because the draft takes its access away. It loses its password, and what is no
/// longer defined.
pub(crate) fn withhold_group_access(
    draft: &mut Draft<'_>,
    edited: &EditedText,
    current: &Snapshot,
) -> Vec<Finding> {
    let active = current.center();
    if active.sign_in.is_empty() {
        return Vec::new();
    }
    let Some(new) = edited.center() else { return Vec::new() };
    let mut warnings = Vec::new();
    for (name, agent) in active.agents.iter().filter(|(name, _)| !new.agents.contains_key(*name)) {
        if active.is_drill_agent(&name.0) || !may_gain_from_groups(&name.0, agent, &new) {
            continue;
        }
        let path = entry_path("agent", &name.0);
        draft.put(&path, values::get(&current.toml.values, &path).cloned());
        draft.put(&child_path(&path, "disabled"), Some(Value::from(true)));
        draft.put(&child_path(&path, PASSWORD_KEY), None);
        draft.put(&child_path(&path, TEMPORARY_PASSWORD_KEY), None);
        for (key, section, names) in [("units", "unit", &agent.units), ("queues", "queue", &agent.queues)] {
            let mut defined = names.clone();
            defined.retain(|entry| values::get(&draft.values, &entry_path(section, entry)).is_some());
            if defined.len() < names.len() {
                draft.put(&child_path(&path, key), Some(Value::from(defined)));
            }
        }
        for skill in agent.skills.keys().filter(|skill| !new.skills.contains_key(*skill)) {
            draft.put(&child_path(&child_path(&path, "skills"), skill), None);
        }
        let warning = Finding::new(
            "is disabled instead of deleted, because the user's single sign-on groups may grant more access; \
             to let the groups decide, delete it",
        );
        warnings.push(Finding { path: path.join("."), ..warning });
    }
    warnings
}

/// Only the provider knows a user's current groups, so every group counts.
fn may_gain_from_groups(name: &str, agent: &Agent, center: &Center) -> bool {
    let may_be_sso_user = agent.password.is_empty()
        || name.contains('@')
        || center.sign_in.values().any(|provider| provider.name != "email");
    let mut groups = center.sign_in.values().flat_map(|provider| provider.group.values());
    may_be_sso_user
        && !agent.is_bot
        && groups.any(|group| {
            group.roles.iter().any(|role| !agent.roles.contains(role))
                || group.units.iter().any(|unit| !agent.units.contains(unit))
        })
}

/// Consecutive console versions, and the applied file that followed them.
#[derive(Clone)]
pub struct ConsoleOverwrite {
    pub before_console: Arc<Snapshot>,
    pub last_console: Arc<Snapshot>,
    pub applied_file: Arc<Snapshot>,
}

impl ConsoleOverwrite {
    /// The console's changes that the file lacks.
    #[must_use]
    pub fn lost_changes(&self) -> Changes {
        Changes::of(self.lost_deltas(), &[&self.before_console.toml, &self.last_console.toml])
    }

    fn lost_deltas(&self) -> Vec<Delta<'_>> {
        // The file may spell a value differently, or omit a default, so the parsed versions must differ too.
        let differences = center::diff(self.last_console.center(), self.applied_file.center());
        let mut changed = BTreeSet::new();
        for path in differences.iter().map(|change| change.path.replace('"', "")) {
            changed.extend(path.match_indices('.').map(|(at, _)| path[..at].to_owned()));
            changed.insert(path);
        }
        let mut lost = deltas(&self.before_console.toml.values, &self.last_console.toml.values);
        lost.retain(|delta| {
            let versions = [&self.last_console, &self.before_console];
            let unit =
                versions.into_iter().find_map(|it| it.center().unit_of_entry(delta.section, delta.name));
            values::get(&self.applied_file.toml.values, &delta.path()) != delta.to
                && !synthetic::is_drill_entry(delta.section, delta.name, unit)
                && changed.contains(&entry_path(delta.section, delta.name).join("."))
        });
        lost
    }

    /// The lost changes on top of `current`, and a warning for each whose entry no longer exists.
    pub(crate) fn reapply<'a>(&self, current: &'a Snapshot) -> (Draft<'a>, Vec<Finding>) {
        let mut draft = Draft::new(current);
        let mut skipped = Vec::new();
        for delta in self.lost_deltas() {
            let path = delta.path();
            if !delta.key.is_empty()
                && values::get(&draft.values, &entry_path(delta.section, delta.name)).is_none()
            {
                let warning = Finding::new("is not restored, because its entry no longer exists");
                skipped.push(Finding { path: path.join("."), ..warning });
                continue;
            }
            apply_delta(&mut draft, &delta, &self.last_console);
        }
        (draft, skipped)
    }
}
