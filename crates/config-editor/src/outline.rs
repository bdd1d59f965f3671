//! A TOML text with its values and the positions of its strings. It need not be a valid configuration.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use holdfast_config::center::check_nesting;
use serde_json::Value;
use toml_edit::{Item, TableLike};

use crate::redact::{Scrubber, is_literal_secret, placeholder, redact_comments, splice};
use crate::schema::SchemaNode;
use crate::values::{table_to_json, to_toml};

/// A parsed text, with its secrets.
pub struct ParsedToml {
    /// With line feeds as line endings.
    pub text: String,
    pub values: Value,
    strings: Vec<LocatedString>,
}

struct LocatedString {
    range: Range<usize>,
    value: String,
    secret_path: Option<String>,
}

impl ParsedToml {
    /// The error is a line and a message.
    pub fn parse(text: &str) -> Result<Self, (usize, String)> {
        check_nesting(text)?;
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let document = toml_edit::Document::parse(text.as_str()).map_err(|error| {
            let before = text.bytes().take(error.span().map_or(0, |span| span.start));
            (1 + before.filter(|byte| *byte == b'\n').count(), format!("invalid TOML: {}", error.message()))
        })?;
        let mut locator = Locator::default();
        locator.visit_table(document.as_table(), SchemaNode::at(&[]));
        let values = table_to_json(document.as_table());
        let strings = locator.found;
        Ok(Self { text, values, strings })
    }

    fn secrets(&self) -> impl Iterator<Item = (&str, &str)> {
        self.strings.iter().filter_map(|string| Some((string.secret_path.as_deref()?, string.value.as_str())))
    }

    /// The text without its secrets. Those that `previous` does not have are marked as new, so that a diff
    /// shows their lines.
    pub fn redacted(&self, scrubber: &Scrubber, previous: Option<&Self>) -> String {
        let previous: Option<BTreeSet<_>> = previous.map(|previous| previous.secrets().collect());
        let strings = self.strings.iter().filter_map(|LocatedString { range, value, secret_path }| {
            let shown = match secret_path {
                Some(path) => {
                    let is_new = previous
                        .as_ref()
                        .is_some_and(|known| !known.contains(&(path.as_str(), value.as_str())));
                    placeholder(value, if is_new { ", new" } else { "" })
                }
                None => match scrubber.scrub(value) {
                    Cow::Borrowed(_) => return None,
                    Cow::Owned(scrubbed) => scrubbed,
                },
            };
            Some((range.clone(), to_toml(&shown.into(), SchemaNode::Undeclared)))
        });
        let replacements = strings.chain(redact_comments(&self.text, scrubber));
        splice(&self.text, replacements.map(|(range, text)| (range, text.into())).collect())
    }
}

/// Knows the secrets of all these texts.
pub fn scrubber_for(texts: &[&ParsedToml]) -> Scrubber {
    Scrubber::new(texts.iter().flat_map(|outline| outline.secrets()).map(|(_, secret)| secret))
}

#[derive(Default)]
struct Locator<'a> {
    path: Vec<&'a str>,
    found: Vec<LocatedString>,
}

impl<'a> Locator<'a> {
    fn visit_table(&mut self, table: &'a dyn TableLike, node: SchemaNode) {
        for (key, item) in table.iter() {
            self.path.push(key);
            let node = node.child(key);
            match item {
                Item::None => {}
                Item::Value(value) => self.visit_value(value, node),
                Item::Table(table) => self.visit_table(table, node),
                Item::ArrayOfTables(tables) => tables.iter().for_each(|table| self.visit_table(table, node)),
            }
            self.path.pop();
        }
    }

    fn visit_value(&mut self, value: &'a toml_edit::Value, node: SchemaNode) {
        match value {
            toml_edit::Value::Array(values) => values.iter().for_each(|value| self.visit_value(value, node)),
            toml_edit::Value::InlineTable(table) => self.visit_table(table, node),
            toml_edit::Value::String(text) => {
                let secret_path = is_literal_secret(text.value(), node).then(|| self.path.join("."));
                self.found.extend(value.span().map(|range| LocatedString {
                    range,
                    value: text.value().clone(),
                    secret_path,
                }));
            }
            _ => {}
        }
    }
}
