//! Applies edits to the values of a version, and then to its text.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeMap;

use holdfast_base::limits::CONFIG_PROBLEMS_MAX;
use holdfast_config::center::{Center, Origin, ParsedConfig, Problem};
use holdfast_text::normalize::did_you_mean;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::changes::Delta;
use crate::document::Document;
use crate::flow::FlowText;
use crate::redact::{redact_comments, restore_secrets, splice};
use crate::schema::{SchemaNode, SectionKind, entry_path, sections};
use crate::snapshot::{Snapshot, parse_config};
use crate::values::{self, ConfigTable, read_key};

/// The deepest nesting of a key and of a value. No key of the schema comes near it.
const DEPTH_MAX: usize = 12;
/// The longest list in a value. Comparing two lists takes quadratic time.
const LIST_ITEMS_MAX: usize = 2_000;
const UNMATCHED_PLACEHOLDER_ERROR: &str =
    "contains the placeholder `(hidden)`, which matches no stored value; type the whole value";

/// A change of one entry. It has no `Debug`, because its values may be secrets.
#[derive(Clone, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ConfigEdit)]
pub struct Edit {
    /// Such as `queue`.
    pub section: String,
    /// Empty for a single table, such as `mail`.
    #[serde(default)]
    pub name: String,
    /// Adds a named entry, which must not exist. Otherwise it must exist.
    #[serde(default)]
    pub create: bool,
    /// New values by TOML key, such as `timers.leave_after`.
    #[serde(default)]
    #[schema(value_type = ConfigTable)]
    pub set: Map<String, Value>,
    /// TOML keys that return to their defaults.
    #[serde(default)]
    pub unset: Vec<String>,
    /// Removes the entry.
    #[serde(default)]
    pub delete: bool,
    /// All steps of a flow. If `set` has `steps`, they replace these and take over their comments.
    pub toml: Option<String>,
    /// An agent's new password, which the server hashes into `password_hash`.
    #[serde(skip_serializing_if = "always_skip")]
    pub password: Option<String>,
}

/// `skip_serializing` would also remove a field from the OpenAPI document.
const fn always_skip<T>(_: &T) -> bool {
    true
}

/// An error or a warning.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigFinding)]
pub struct Finding {
    /// The full key, such as `queue.shop.limit`; empty if it concerns the whole configuration.
    pub path: String,
    pub message: String,
    /// The index of the edit whose entry it concerns.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub edit: Option<usize>,
    /// The key below that entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub key: Option<String>,
    /// The line in that edit's `toml`, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub line: Option<usize>,
}

impl Finding {
    pub(crate) fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), ..Self::default() }
    }

    fn at(key: &str, message: &str) -> Self {
        Self { key: Some(key.to_owned()), ..Self::new(message) }
    }
}

impl Edit {
    pub(crate) fn path(&self) -> Vec<String> {
        entry_path(&self.section, &self.name)
    }

    /// Whether applying it after another admin's change of the same entry would undo that change.
    pub(crate) fn collides_with(&self, delta: &Delta<'_>) -> bool {
        let overlaps = |key: &str, value: Option<&Value>| {
            read_key(key).is_some_and(|key| {
                let agrees = key == delta.key && value == delta.to;
                !agrees && (key.starts_with(&delta.key) || delta.key.starts_with(&key))
            })
        };
        self.delete
            || delta.key.is_empty() && !(self.name.is_empty() && delta.from.is_none())
            || self.password.is_some() && delta.key == ["password_hash"]
            || self.set.iter().any(|(key, value)| overlaps(key, Some(value)))
            || self.unset.iter().any(|key| overlaps(key, None))
    }

    fn check(&self, exists: bool) -> Result<(), String> {
        let Some(kind) = SectionKind::for_section(&self.section) else {
            return Err(format!(
                "there is no such section{}",
                did_you_mean(&self.section, sections().map(|(name, _)| name))
            ));
        };
        let has_keys = !self.set.is_empty() || !self.unset.is_empty();
        let has_other_keys = self.set.keys().any(|key| key != "steps") || !self.unset.is_empty();
        let is_single = kind == SectionKind::Single;
        let is_flow = kind == SectionKind::Flows;
        let rules = [
            (is_single && !self.name.is_empty(), "is a single table, which has no `name`"),
            (!is_single && self.name.is_empty(), "requires a `name`"),
            (
                self.delete && (self.create || has_keys || self.toml.is_some()),
                "`delete` cannot be combined with other changes",
            ),
            (self.password.is_some(), "only an agent has a `password`"),
            (!is_flow && self.toml.is_some(), "only a flow is edited with `toml`; use `set` and `unset`"),
            (
                is_flow && !self.delete && (has_other_keys || self.toml.is_none()),
                "a flow is edited only with `toml`",
            ),
            (!is_single && self.create && exists, "already exists; choose another name"),
            (!is_single && !self.create && !exists, "does not exist"),
        ];
        rules.into_iter().find(|(is_broken, _)| *is_broken).map_or(Ok(()), |(_, rule)| Err(rule.to_owned()))
    }
}

/// New values for a text.
pub(crate) struct Draft<'a> {
    base: &'a Snapshot,
    pub values: Value,
    /// Flows that are replaced with their comments, by name.
    replaced_flows: BTreeMap<String, String>,
}

pub(crate) struct EditedText {
    pub text: String,
    /// By flow: its first line in the text, and the number of blank lines that were cut above it.
    pub flow_lines: BTreeMap<String, (usize, usize)>,
    parsed: OnceCell<Result<ParsedConfig, Vec<Problem>>>,
}

impl EditedText {
    /// Its configuration, if it is valid at least as a stored version.
    pub fn center(&self) -> Option<Cow<'_, Center>> {
        match self.parsed.get_or_init(|| parse_config(&self.text, Origin::New)) {
            Ok(parsed) => Some(Cow::Borrowed(&parsed.center)),
            Err(_) => Some(Cow::Owned(parse_config(&self.text, Origin::Stored).ok()?.center)),
        }
    }

    /// Parses it as a new version, unless [`Self::center`] has done so.
    pub fn take_parsed(&mut self) -> Result<ParsedConfig, Vec<Problem>> {
        self.parsed.take().unwrap_or_else(|| parse_config(&self.text, Origin::New))
    }
}

impl<'a> Draft<'a> {
    /// Starts with the values of `base`.
    pub fn new(base: &'a Snapshot) -> Self {
        Self { base, values: base.toml.values.clone(), replaced_flows: BTreeMap::new() }
    }

    /// Applies edits in order, and reports each one that is malformed.
    pub fn apply(&mut self, edits: &[Edit]) -> Result<(), Vec<Finding>> {
        let errors = edits.iter().enumerate().filter_map(|(index, edit)| {
            let error = self.apply_one(edit).err()?;
            let path = edit.path().into_iter().chain(error.key.clone()).filter(|part| !part.is_empty());
            Some(Finding { path: path.collect::<Vec<_>>().join("."), edit: Some(index), ..error })
        });
        let errors: Vec<_> = errors.take(CONFIG_PROBLEMS_MAX).collect();
        if errors.is_empty() { Ok(()) } else { Err(errors) }
    }

    fn apply_one(&mut self, edit: &Edit) -> Result<(), Finding> {
        let entry = edit.path();
        let exists = values::get(&self.values, &entry).is_some();
        edit.check(exists).map_err(Finding::new)?;
        if edit.delete {
            self.put(&entry, None);
            return Ok(());
        }
        if let Some(text) = &edit.toml {
            let flow = FlowText::merge(&edit.name, text, edit.set.get("steps"))?;
            let (text, steps) = self.read_flow(&entry, &flow)?;
            self.put_flow(&entry, text, steps);
            return Ok(());
        }
        if !exists {
            self.put(&entry, Some(Value::Object(Map::new())));
        }
        let path = |key: &str| {
            let parts = read_key(key).filter(|parts| parts.len() <= DEPTH_MAX);
            let parts =
                parts.ok_or_else(|| Finding::at(key, "must be a TOML key, such as timers.leave_after"))?;
            Ok::<_, Finding>([entry.clone(), parts].concat())
        };
        for key in &edit.unset {
            self.put(&path(key)?, None);
        }
        for (key, value) in &edit.set {
            check_value(value, 0).map_err(|reason| Finding::at(key, &reason))?;
            let path = path(key)?;
            let mut value = value.clone();
            let stored = values::get(&self.base.toml.values, &path);
            if !restore_secrets(&mut value, stored, SchemaNode::at(&path), &self.base.scrubber) {
                return Err(Finding::at(key, UNMATCHED_PLACEHOLDER_ERROR));
            }
            self.put(&path, Some(value));
        }
        Ok(())
    }

    /// Sets or removes an entry or a key.
    pub fn put(&mut self, path: &[String], value: Option<Value>) {
        if let [section, name] = path
            && SectionKind::for_section(section) == Some(SectionKind::Flows)
        {
            self.replaced_flows.remove(name);
        }
        match value {
            Some(value) => values::set(&mut self.values, path, value),
            None => values::unset(&mut self.values, path, entry_path(&path[0], "").len()),
        }
    }

    /// `text` must define these steps and nothing else.
    pub fn put_flow(&mut self, path: &[String], text: String, steps: Value) {
        self.put(path, Some(steps));
        self.replaced_flows.insert(path[1].clone(), text);
    }

    /// The text of a flow with its hidden parts restored, and its steps.
    fn read_flow(&self, path: &[String], flow: &FlowText) -> Result<(String, Value), Finding> {
        let mut document = Document::parse(&flow.toml);
        let sent = &flow.steps;
        let mut steps = sent.clone();
        let scrubber = &self.base.scrubber;
        if !restore_secrets(
            &mut steps,
            values::get(&self.base.toml.values, path),
            SchemaNode::at(path),
            scrubber,
        ) {
            return Err(Finding::new(UNMATCHED_PLACEHOLDER_ERROR));
        }
        document.assign(path, sent, &steps);
        let (text, stored) = (document.into_text(), self.base.entry_text(path).unwrap_or_default());
        let mut hidden = redact_comments(&stored, scrubber);
        hidden.retain(|(range, shown)| stored[range.clone()] != *shown);
        let comments = redact_comments(&text, scrubber).into_iter().filter_map(|(range, _)| {
            let index = hidden.iter().position(|(_, shown)| text[range.clone()] == *shown)?;
            Some((range, stored[hidden.remove(index).0].into()))
        });
        Ok((splice(&text, comments.collect()), steps))
    }

    /// Writes the values that differ into the text of the base version.
    pub fn write(&self) -> EditedText {
        let mut document = Document::parse(self.base.text());
        let mut old = Cow::Borrowed(&self.base.toml.values);
        let mut inserted = Vec::new();
        for (name, text) in &self.replaced_flows {
            let path = entry_path("flow", name);
            let (text, trimmed_lines) = attach_comments(text);
            let is_unchanged = document.tables_text(&path).is_some_and(|stored| stored == text);
            if is_unchanged || document.replace_tables(&path, text.clone()) {
                values::set(
                    old.to_mut(),
                    &path,
                    values::get(&self.values, &path).cloned().unwrap_or_default(),
                );
                inserted.push((name.clone(), text, trimmed_lines));
            }
        }
        document.assign(&[], &old, &self.values);
        let text = document.into_text();
        let lines = inserted.into_iter().filter_map(|(name, flow, trimmed_lines)| {
            Some((name, (1 + text[..text.find(&flow)?].matches('\n').count(), trimmed_lines)))
        });
        EditedText { flow_lines: lines.collect(), text, parsed: OnceCell::new() }
    }
}

/// Fills the blank lines that separate a flow's first and last comments from its steps, so that they remain
/// part of it. Also returns the number of blank lines that it cut at the start.
fn attach_comments(text: &str) -> (String, usize) {
    let trimmed_lines = text.lines().take_while(|line| line.trim().is_empty()).count();
    let mut lines: Vec<&str> = text.trim_end().lines().skip(trimmed_lines).collect();
    let is_outside = |line: &&mut &str| line.trim().is_empty() || line.trim_start().starts_with('#');
    // The last lines may be inside a multi-line string, which a line that starts with `#` can end.
    let is_after = |line: &&mut &str| is_outside(line) && !line.contains("\"\"\"") && !line.contains("'''");
    let fill = |line: &mut &str| *line = if line.trim().is_empty() { "#" } else { *line };
    lines.iter_mut().take_while(is_outside).for_each(fill);
    lines.iter_mut().rev().take_while(is_after).for_each(fill);
    (lines.join("\n") + "\n", trimmed_lines)
}

pub(crate) fn check_value(value: &Value, depth: usize) -> Result<(), String> {
    match value {
        _ if depth > DEPTH_MAX => Err(format!("must be nested at most {DEPTH_MAX} levels deep")),
        Value::Null => Err("must not be or contain null; use `unset` to remove a key".to_owned()),
        Value::Number(number) if number.is_u64() && !number.is_i64() => Err("is too large".to_owned()),
        Value::Array(values) if values.len() > LIST_ITEMS_MAX => {
            Err(format!("must have at most {LIST_ITEMS_MAX} entries"))
        }
        Value::Array(values) => values.iter().try_for_each(|value| check_value(value, depth + 1)),
        Value::Object(table) => table.values().try_for_each(|value| check_value(value, depth + 1)),
        Value::Bool(_) | Value::Number(_) | Value::String(_) => Ok(()),
    }
}
