//! The differences between two configurations. A secret is reported as changed, but never shown.

use std::collections::BTreeSet;
use std::fmt;

use super::export::{Values, entries};
use super::reader::InlineToml;
use super::sections::Center;

/// One difference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The table or key, such as `queue.shop` or `queue.shop.limit`.
    pub path: String,
    pub kind: Difference,
}

/// A kind of change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    Added,
    Removed,
    /// A key has another value. Values are TOML, and `None` if the key is not set.
    Changed {
        from: Option<String>,
        to: Option<String>,
    },
    SecretChanged,
}

impl Change {
    /// What the operator should know before applying it.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        let name = self.path.strip_prefix("channel.").filter(|_| self.kind == Difference::Removed)?;
        Some(format!(
            "removing or renaming the channel `{name}` fails its pending messages and disconnects its \
             conversations, opt-outs and blocks; to change only what staff see, set `title`"
        ))
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = &self.path;
        match &self.kind {
            Difference::Added => write!(f, "+ {path}"),
            Difference::Removed => write!(f, "- {path}"),
            Difference::SecretChanged => write!(f, "~ {path}: changed (not shown)"),
            Difference::Changed { from, to } => {
                let show = |value: &Option<String>| value.clone().unwrap_or_else(|| "(not set)".into());
                write!(f, "~ {path}: {} -> {}", show(from), show(to))
            }
        }
    }
}

/// The changes from `old` to `new`, by section and name. Their versions and levels are ignored.
#[must_use]
pub fn diff(old: &Center, new: &Center) -> Vec<Change> {
    // Agents are most of a large configuration, and comparing them is faster than exporting them.
    let [old, new] = [(old, new), (new, old)].map(|(center, other)| {
        let mut center = center.clone();
        center.agents.retain(|name, agent| other.agents.get(name) != Some(&*agent));
        entries(&center)
    });
    let mut changes = Vec::new();
    for id in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        let path = |section: &str| format!("{section}.{}", id.name).trim_end_matches('.').to_owned();
        match (old.get(id), new.get(id)) {
            (Some(old), Some(new)) => {
                changes.extend(changed_keys(&path(old.section), &old.values, &new.values))
            }
            (None, Some(new)) => changes.push(Change { path: path(new.section), kind: Difference::Added }),
            (Some(old), None) => changes.push(Change { path: path(old.section), kind: Difference::Removed }),
            (None, None) => {}
        }
    }
    changes
}

/// The changes from `active` to `new` that touch what was changed between `start` and `active`.
#[must_use]
pub fn discarded_changes(start: &Center, active: &Center, new: &Center) -> Vec<Change> {
    fn path_prefixes(path: &str) -> impl Iterator<Item = &str> {
        path.match_indices('.').map(|(at, _)| &path[..at]).chain([path])
    }
    let earlier_changes = diff(start, active);
    let paths: BTreeSet<&str> = earlier_changes.iter().map(|change| change.path.as_str()).collect();
    let tables: BTreeSet<&str> = paths.iter().flat_map(|path| path_prefixes(path)).collect();
    let mut changes = diff(active, new);
    changes.retain(|change| {
        tables.contains(change.path.as_str()) || path_prefixes(&change.path).any(|path| paths.contains(path))
    });
    changes
}

fn changed_keys(path: &str, old: &Values, new: &Values) -> Vec<Change> {
    let added = new.iter().filter(|(key, _)| find(old, key).is_none());
    let changes = old.iter().chain(added).filter_map(|(key, _)| {
        let from = find(old, key);
        let to = find(new, key);
        (from != to).then(|| Change { path: format!("{path}.{key}"), kind: difference(from, to) })
    });
    changes.collect()
}

fn find<'a>(values: &'a Values, key: &str) -> Option<&'a InlineToml> {
    values.iter().find(|(known, _)| known == key).map(|(_, value)| value)
}

fn difference(from: Option<&InlineToml>, to: Option<&InlineToml>) -> Difference {
    if from.into_iter().chain(to).any(|value| value.is_hidden) {
        return Difference::SecretChanged;
    }
    Difference::Changed { from: from.map(|value| value.text.clone()), to: to.map(|value| value.text.clone()) }
}
