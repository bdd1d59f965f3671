//! The differences between two versions, by key.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::diff::Diff;
use crate::outline::{ParsedToml, scrubber_for};
use crate::redact::{Scrubber, redacted_value};
use crate::schema::{SchemaNode, entry_path, sections};
use crate::snapshot::{Snapshot, sorted_entries};
use crate::values::{ConfigValue, child_path, identity, to_toml, write_key};

const CHANGES_MAX: usize = 1_000;

/// Changes by key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigChanges)]
pub struct Changes {
    /// The first 1,000, by section and name.
    pub changes: Vec<Change>,
    /// The number of all changes.
    pub change_count: usize,
}

/// A changed entry or key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigChange)]
pub struct Change {
    pub section: &'static str,
    /// Empty for a single table.
    pub name: String,
    /// The TOML key below the entry, or the name of a flow's step. Absent if the whole entry changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub key: Option<String>,
    pub kind: ChangeKind,
    /// The old value, without secrets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<ConfigValue>)]
    pub from: Option<Value>,
    /// The new value, without secrets.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<ConfigValue>)]
    pub to: Option<Value>,
    /// Whether the key holds a secret, so that `from` and `to` may look the same.
    pub secret: bool,
    /// The change in English.
    pub text: String,
}

/// A kind of change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConfigChangeKind)]
pub enum ChangeKind {
    Added,
    Removed,
    Changed,
}

/// A difference, with its secrets. A list or a flow differs as a whole.
#[derive(Clone)]
pub(crate) struct Delta<'a> {
    pub section: &'static str,
    pub name: &'a str,
    /// Below the entry.
    pub key: Vec<String>,
    pub from: Option<&'a Value>,
    pub to: Option<&'a Value>,
}

pub(crate) fn deltas<'a>(old: &'a Value, new: &'a Value) -> Vec<Delta<'a>> {
    let mut deltas = Vec::new();
    for (section, _) in sections() {
        let [old, new] = [old, new].map(|root| BTreeMap::from_iter(sorted_entries(root, section)));
        for name in old.keys().chain(new.keys()).copied().collect::<BTreeSet<_>>() {
            let from = old.get(name).copied();
            let to = new.get(name).copied();
            Delta { section, name, key: Vec::new(), from, to }.split_by_key(&mut deltas);
        }
    }
    deltas
}

impl<'a> Delta<'a> {
    /// The full path, from the section on.
    pub fn path(&self) -> Vec<String> {
        [entry_path(self.section, self.name), self.key.clone()].concat()
    }

    /// Adds the differences of single keys. An added or removed entry stays whole.
    fn split_by_key(self, deltas: &mut Vec<Self>) {
        if self.from == self.to {
            return;
        }
        let sides = [self.from, self.to];
        let is_table = |side: &Option<&Value>| side.map_or(!self.key.is_empty(), Value::is_object);
        let tables = sides.into_iter().flatten().filter_map(Value::as_object);
        let keys: BTreeSet<&String> = tables.flat_map(|table| table.keys()).collect();
        if keys.is_empty() || !sides.iter().all(is_table) {
            return deltas.push(self);
        }
        for key in keys {
            let [from, to] = sides.map(|side| side?.get(key));
            Self { key: child_path(&self.key, key), from, to, ..self }.split_by_key(deltas);
        }
    }

    /// The steps in which a flow differs. Any other difference, and a new order of steps, stays whole.
    fn split_by_step(self) -> Vec<Self> {
        let (Some(Value::Array(old)), Some(Value::Array(new)), true) =
            (self.from, self.to, self.key.is_empty())
        else {
            return vec![self];
        };
        let names = |steps: &'a [Value]| -> Vec<&'a str> {
            steps.iter().filter_map(|step| identity(step)?.as_str()).collect()
        };
        let find = |steps: &'a [Value], name: &str| {
            steps.iter().find(|step| identity(step).is_some_and(|id| id == name))
        };
        let before = names(old);
        let after = names(new);
        if !before
            .iter()
            .filter(|name| after.contains(name))
            .eq(after.iter().filter(|name| before.contains(name)))
        {
            return vec![self];
        }
        let all = after.iter().chain(before.iter().filter(|name| !after.contains(name)));
        let steps = all.map(|name| Self {
            key: vec![(*name).to_owned()],
            from: find(old, name),
            to: find(new, name),
            ..self
        });
        let changed: Vec<_> = steps.filter(|step| step.from != step.to).collect();
        if changed.is_empty() { vec![self] } else { changed }
    }

    fn describe(&self, scrubber: &Scrubber) -> Change {
        let is_step = self.section == "flow";
        let node = SchemaNode::at(&if is_step { entry_path(self.section, self.name) } else { self.path() });
        let [from, to] =
            [self.from, self.to].map(|side| side.map(|value| redacted_value(value, node, scrubber)));
        let kind = match (&from, &to) {
            (None, _) => ChangeKind::Added,
            (_, None) => ChangeKind::Removed,
            (Some(_), Some(_)) => ChangeKind::Changed,
        };
        let secret = matches!(node, SchemaNode::Secret) || from == to && self.from != self.to;
        let key = (!self.key.is_empty()).then(|| write_key(&self.key));
        let entry = format!("{} {}", self.section, self.name);
        let subject = match &key {
            Some(step) if is_step => format!("step {step} of {entry}"),
            Some(key) => format!("{key} of {}", entry.trim_end()),
            None => entry.trim_end().to_owned(),
        };
        let has_values = key.is_some() && !is_step && !secret;
        let value =
            |side: &Option<Value>| side.as_ref().map(|value| to_toml(value, node)).unwrap_or_default();
        let text = match kind {
            ChangeKind::Added if has_values => format!("Set {subject} to {}", value(&to)),
            ChangeKind::Changed if has_values => {
                format!("Change {subject} from {} to {}", value(&from), value(&to))
            }
            ChangeKind::Added => format!("Add {subject}"),
            ChangeKind::Changed => format!("Change {subject}"),
            ChangeKind::Removed => format!("Remove {subject}"),
        };
        Change { section: self.section, name: self.name.to_owned(), key, kind, from, to, secret, text }
    }
}

impl Changes {
    pub(crate) fn of(deltas: Vec<Delta<'_>>, texts: &[&ParsedToml]) -> Self {
        let scrubber = scrubber_for(texts);
        let deltas: Vec<_> = deltas.into_iter().flat_map(Delta::split_by_step).collect();
        let changes = deltas.iter().take(CHANGES_MAX).map(|delta| delta.describe(&scrubber)).collect();
        Self { changes, change_count: deltas.len() }
    }

    pub(crate) fn between(old: &ParsedToml, new: &ParsedToml) -> Self {
        Self::of(deltas(&old.values, &new.values), &[old, new])
    }
}

impl Snapshot {
    /// The changes from this version to another, by key.
    #[must_use]
    pub fn changes_to(&self, new: &Self) -> Changes {
        Changes::between(&self.toml, &new.toml)
    }

    /// The changes from this version to another, by line.
    #[must_use]
    pub fn diff_to(&self, new: &Self) -> Diff {
        Diff::between(&self.toml, &new.toml)
    }
}
