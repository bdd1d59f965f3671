//! Writes a configuration as TOML, by way of the flat entries that `diff` also uses.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::reader::{ExportedValue, InlineToml, Keys, Section as _, toml_key};
use super::sections::Center;

const HEADER: &str = "# Holdfast export. Passwords and API keys are hashed. Other secrets are plain text or file: references.\n";

/// The configuration as one file. The text is deterministic, and parses to the same configuration apart from
/// its version and level.
#[must_use]
pub fn export(center: &Center) -> String {
    let mut text = String::from(HEADER);
    let mut write_table = |header: &str, values: &Values| {
        let _ = write!(text, "\n[{header}]\n");
        for (key, value) in values {
            let _ = writeln!(text, "{key} = {}", value.text);
        }
    };
    // The entries of flows are sorted by name, but their steps must be written in order.
    for entry in entries(center).values().filter(|entry| entry.section != "flow") {
        write_table(&entry.header, &entry.values);
    }
    for (name, flow) in &center.flows {
        for step in &flow.steps {
            write_table(&format!("[flow.{}]", toml_key(name)), &flatten(step.keys()).0);
        }
    }
    text
}

/// The exported keys of a table. Those of a nested table are dotted.
pub(super) type Values = Vec<(Cow<'static, str>, InlineToml)>;

/// A table with a header of its own.
pub(super) struct Entry {
    pub(super) section: &'static str,
    /// The path between the brackets.
    pub(super) header: String,
    pub(super) values: Values,
}

/// Identifies an entry, and sorts in the order of an export.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryId {
    section_index: usize,
    is_nested: bool,
    /// The path below the section; empty for a single table such as `[mail]`.
    pub(super) name: String,
}

pub(super) fn entries(center: &Center) -> BTreeMap<EntryId, Entry> {
    let mut entries = BTreeMap::new();
    for (position, (section, written)) in center.keys().into_iter().enumerate() {
        let tables = match written {
            Some(ExportedValue::Tables(tables)) => tables,
            Some(ExportedValue::Table(keys)) => vec![(String::new(), keys)],
            Some(ExportedValue::Value(_)) => unreachable!("every top-level key is a table"),
            None => continue,
        };
        let mut pending: Vec<_> = tables.into_iter().map(|(name, keys)| (false, name, keys)).collect();
        while let Some((is_nested, name, keys)) = pending.pop() {
            let path = if is_nested || name.is_empty() { name.clone() } else { toml_key(&name) };
            let (values, nested) = flatten(keys);
            let below = |tail: String| if path.is_empty() { tail } else { format!("{path}.{tail}") };
            pending.extend(nested.into_iter().map(|(tail, keys)| (true, below(tail), keys)));
            let header = if path.is_empty() { section.to_owned() } else { format!("{section}.{path}") };
            entries.insert(
                EntryId { section_index: position, is_nested, name },
                Entry { section, header, values },
            );
        }
    }
    entries
}

/// Splits a table into its values and its named tables, each with its relative path.
fn flatten(keys: Keys) -> (Values, Vec<(String, Keys)>) {
    let mut values = Values::new();
    let mut tables = Vec::new();
    for (key, written) in keys {
        match written {
            None => {}
            Some(ExportedValue::Tables(named)) => {
                tables.extend(
                    named.into_iter().map(|(name, keys)| (format!("{key}.{}", toml_key(&name)), keys)),
                );
            }
            Some(ExportedValue::Table(nested)) if nested.iter().any(|(_, value)| value.is_some()) => {
                let (nested, named) = flatten(nested);
                values
                    .extend(nested.into_iter().map(|(tail, value)| (format!("{key}.{tail}").into(), value)));
                tables.extend(named.into_iter().map(|(tail, keys)| (format!("{key}.{tail}"), keys)));
            }
            Some(value) => values.push((key.into(), value.into_inline())),
        }
    }
    (values, tables)
}
