//! One parsed version, and its entries as pages see them.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use holdfast_base::types::synthetic;
use holdfast_config::center::level::{self, LevelRequirement};
use holdfast_config::center::{self, Center, Origin, ParsedConfig, Problem, Source};
use holdfast_text::matching::search_key;
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::document::Document;
use crate::edit::Finding;
use crate::graph::Graph;
use crate::outline::{ParsedToml, scrubber_for};
use crate::redact::{PLACEHOLDER_PREFIX, Scrubber, redacted_value};
use crate::schema::{SchemaNode, SectionKind, entry_path, sections};
use crate::values::{self, ConfigTable};

/// A valid configuration. What only some requests need is computed on first use.
pub struct Snapshot {
    pub(crate) toml: ParsedToml,
    pub(crate) scrubber: Scrubber,
    pub(crate) warnings: Vec<Problem>,
    center: Center,
    required_level: Option<LevelRequirement>,
    document: OnceLock<Document>,
    /// By section: the name of each entry, and the words by which it is found.
    search_words: OnceLock<BTreeMap<&'static str, Vec<(String, String)>>>,
}

/// A section and its size.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigSection)]
pub struct SectionSummary {
    pub name: &'static str,
    pub kind: SectionKind,
    /// The number of entries.
    pub count: usize,
}

/// An entry without its secrets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigEntry)]
pub struct Entry {
    /// Empty for a single table.
    pub name: String,
    /// The keys that the file sets. A flow has only `steps`.
    #[schema(value_type = ConfigTable)]
    pub values: Value,
}

/// Some entries of a section.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigEntries)]
pub struct EntryPage {
    /// The number of matching entries on all pages.
    pub total: usize,
    /// Sorted by name.
    pub entries: Vec<Entry>,
    /// Continues the list. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub cursor: Option<String>,
    /// The names that a reference may use without a table.
    pub built_in: Vec<&'static str>,
}

/// An entry with its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ConfigEntryDetail)]
pub struct EntryDetail {
    #[serde(flatten)]
    pub entry: Entry,
    /// Its tables with their comments, without secrets.
    pub toml: String,
    /// Only a flow has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub graph: Option<Graph>,
}

pub(crate) fn parse_config(text: &str, origin: Origin) -> Result<ParsedConfig, Vec<Problem>> {
    center::read(&[Source { name: "configuration", text }], origin)
}

impl Snapshot {
    /// Parses a stored version. The empty text is the configuration before the first version.
    ///
    /// # Errors
    /// The first line that this release cannot read. There is no message, since it might quote a secret.
    pub fn parse(text: &str) -> Result<Self, usize> {
        let outline = ParsedToml::parse(text).map_err(|(line, _)| line)?;
        let parsed = parse_config(&outline.text, Origin::Stored);
        Ok(Self::new(outline, parsed.map_err(|errors| errors.first().map_or(1, |error| error.line))?))
    }

    pub(crate) fn new(toml: ParsedToml, parsed: ParsedConfig) -> Self {
        let (required_level, ParsedConfig { center, warnings, .. }) = (level::required(&parsed), parsed);
        let scrubber = scrubber_for(&[&toml]);
        Self {
            toml,
            scrubber,
            warnings,
            center,
            required_level,
            document: OnceLock::new(),
            search_words: OnceLock::new(),
        }
    }

    /// The text, with its secrets.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.toml.text
    }

    /// The configuration, with its secrets and without a version or level.
    #[must_use]
    pub const fn center(&self) -> &Center {
        &self.center
    }

    /// A text without the credentials that it may contain.
    #[must_use]
    pub fn scrub(&self, text: &str) -> String {
        self.scrubber.scrub(text).into_owned()
    }

    /// A warning if storing it would raise the storage level above `current`, which cannot be undone.
    #[must_use]
    pub fn level_warning(&self, current: u32) -> Option<Finding> {
        let LevelRequirement { level, cause } =
            self.required_level.as_ref().filter(|required| required.level > current)?;
        Some(Finding::new(format!(
            "{cause} raises the storage level from {current} to {level}; earlier releases of Holdfast can then no \
             longer open the store, which ends rollbacks to them"
        )))
    }

    /// All sections, in the order of the reference.
    #[must_use]
    pub fn sections(&self) -> Vec<SectionSummary> {
        let summary = |(name, kind)| {
            let all = sorted_entries(&self.toml.values, name);
            let count = all.iter().filter(|(entry, _)| !self.is_synthetic(name, entry)).count();
            SectionSummary { name, kind, count }
        };
        sections().map(summary).collect()
    }

    /// Up to `limit` entries after the name `after` that contain every word of `query`. `None` if there is no
    /// such section. An entry for test conversations is found only by its name.
    #[must_use]
    pub fn search(&self, section: &str, query: &str, after: Option<&str>, limit: usize) -> Option<EntryPage> {
        let all = self.search_words.get_or_init(|| self.build_search_words()).get(section)?;
        let (typed, query) = (query, search_key(query));
        let found: Vec<&String> = all
            .iter()
            .filter(|(_, words)| query.split(' ').all(|word| words.contains(word)))
            .filter(|(name, _)| name == typed || !self.is_synthetic(section, name))
            .map(|(name, _)| name)
            .collect();
        let rest = &found[after.map_or(0, |after| found.partition_point(|name| name.as_str() <= after))..];
        let entries: Vec<_> =
            rest.iter().take(limit).filter_map(|name| self.redacted_entry(section, name)).collect();
        let cursor = entries.last().filter(|_| rest.len() > limit).map(|entry| entry.name.clone());
        Some(EntryPage {
            total: found.len(),
            entries,
            cursor,
            built_in: center::built_in_names(section).collect(),
        })
    }

    fn is_synthetic(&self, section: &str, name: &str) -> bool {
        synthetic::is_drill_entry(section, name, self.center().unit_of_entry(section, name))
    }

    fn build_search_words(&self) -> BTreeMap<&'static str, Vec<(String, String)>> {
        let of_entry = |section: &str, (name, value): (&str, &Value)| {
            let mut text = name.to_owned();
            collect_words(
                &redacted_value(value, SchemaNode::at(&entry_path(section, name)), &self.scrubber),
                &mut text,
            );
            (name.to_owned(), search_key(&text))
        };
        let of_section = |section| {
            sorted_entries(&self.toml.values, section)
                .into_iter()
                .map(|entry| of_entry(section, entry))
                .collect()
        };
        sections().map(|(section, _)| (section, of_section(section))).collect()
    }

    fn redacted_entry(&self, section: &str, name: &str) -> Option<Entry> {
        let path = entry_path(section, name);
        let values =
            redacted_value(values::get(&self.toml.values, &path)?, SchemaNode::at(&path), &self.scrubber);
        Some(Entry {
            name: name.to_owned(),
            values: if values.is_array() { json!({ "steps": values }) } else { values },
        })
    }

    /// A named entry.
    #[must_use]
    pub fn entry(&self, section: &str, name: &str) -> Option<EntryDetail> {
        let kind = SectionKind::for_section(section).filter(|kind| *kind != SectionKind::Single)?;
        let toml = ParsedToml::parse(&self.entry_text(&entry_path(section, name))?)
            .ok()?
            .redacted(&self.scrubber, None);
        let graph = self.graph(name).filter(|_| kind == SectionKind::Flows);
        Some(EntryDetail { entry: self.redacted_entry(section, name)?, toml, graph })
    }

    pub(crate) fn graph(&self, flow: &str) -> Option<Graph> {
        Some(Graph::of(self.center.flows.get(flow)?, &self.scrubber))
    }

    /// The tables of an entry, with their secrets. They are generated if the entry has no header of its own.
    pub(crate) fn entry_text(&self, path: &[String]) -> Option<String> {
        let value = values::get(&self.toml.values, path)?;
        self.document.get_or_init(|| Document::parse(self.text())).tables_text(path).or_else(|| {
            let mut document = Document::parse("");
            document.insert(path, value);
            Some(document.into_text())
        })
    }
}

pub(crate) fn sorted_entries<'a>(root: &'a Value, section: &str) -> Vec<(&'a str, &'a Value)> {
    let Some(value) = root.get(section) else { return Vec::new() };
    if SectionKind::for_section(section) == Some(SectionKind::Single) {
        return vec![("", value)];
    }
    let mut entries: Vec<_> =
        value.as_object().into_iter().flatten().map(|(name, entry)| (name.as_str(), entry)).collect();
    entries.sort_by_key(|(name, _)| *name);
    entries
}

/// Appends the strings in a value, and the names of its skills.
fn collect_words(value: &Value, text: &mut String) {
    match value {
        Value::String(words) => text.extend([" ", words.strip_prefix(PLACEHOLDER_PREFIX).unwrap_or(words)]),
        Value::Array(values) => values.iter().for_each(|value| collect_words(value, text)),
        Value::Object(table) => {
            let skills = table.get("skills").and_then(Value::as_object).into_iter().flatten();
            skills.for_each(|(skill, _)| text.extend([" ", skill]));
            table.values().for_each(|value| collect_words(value, text));
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
