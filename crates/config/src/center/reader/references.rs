//! References between tables. They are collected while the files are read, and checked after the last one.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_text::masking;
use holdfast_text::normalize::did_you_mean;

use super::problem::{Problem, SourceLocation};

/// What a key needs from another section.
pub enum Requirement {
    NamedTable {
        section: &'static str,
        name: String,
    },
    /// Any table of the section. Without one, `message` is the error.
    AnyTable {
        section: &'static str,
        message: &'static str,
    },
}

/// The top-level tables that are defined, and what keys require of them.
#[derive(Default)]
pub struct References {
    /// By section and name. The name of a single table, such as `[mail]`, is empty.
    definitions: BTreeMap<&'static str, BTreeMap<String, SourceLocation>>,
    pub(super) requirements: Vec<(Requirement, SourceLocation)>,
}

impl References {
    /// Records a table. If it is already defined, returns where.
    pub(super) fn define(
        &mut self,
        section: &'static str,
        name: &str,
        location: SourceLocation,
    ) -> Option<&SourceLocation> {
        let tables = self.definitions.entry(section).or_default();
        if tables.contains_key(name) {
            return tables.get(name);
        }
        tables.insert(name.to_owned(), location);
        None
    }

    /// The tables of a section, sorted by name.
    pub fn tables(&self, section: &str) -> impl Iterator<Item = (&String, &SourceLocation)> {
        self.definitions.get(section).into_iter().flatten()
    }

    /// Whether the name has a table or is built in.
    pub fn is_defined(&self, section: &str, name: &str) -> bool {
        self.definitions.get(section).is_some_and(|tables| tables.contains_key(name))
            || built_in_names(section).any(|known| known == name)
    }

    /// An error for each of the first [`limits::CONFIG_PROBLEMS_MAX`] requirements that are not met. A hint compares
    /// a name with all defined ones, so describing every error would take quadratic time.
    pub fn check(&self) -> Vec<Problem> {
        let is_met = |requirement: &Requirement| match requirement {
            Requirement::NamedTable { section, name } => self.is_defined(section, name),
            Requirement::AnyTable { section, .. } => self.definitions.contains_key(section),
        };
        let mut unmet: Vec<_> =
            self.requirements.iter().filter(|(requirement, _)| !is_met(requirement)).collect();
        unmet.sort_by(|(_, a), (_, b)| (&a.file, a.line).cmp(&(&b.file, b.line)));
        let errors = unmet.into_iter().map(|(requirement, location)| match requirement {
            Requirement::NamedTable { section, name } => {
                location.problem(self.describe_missing(section, name))
            }
            Requirement::AnyTable { message, .. } => location.problem(*message),
        });
        errors.take(limits::CONFIG_PROBLEMS_MAX).collect()
    }

    fn describe_missing(&self, section: &str, name: &str) -> String {
        let mut known_names: Vec<&str> = built_in_names(section).collect();
        known_names.splice(0..0, self.tables(section).map(|(name, _)| name.as_str()));
        let hint = did_you_mean(name, known_names.iter().copied());
        let defined = match known_names.len() {
            0 => format!("none are defined; add a [{section}.{name}] table"),
            1..=10 => format!("defined: {}", known_names.join(", ")),
            _ => format!("defined: {}, …", known_names[..10].join(", ")),
        };
        format!("there is no {section} `{name}`{hint} ({defined})")
    }
}

/// The names that exist without a table.
pub fn built_in_names(section: &str) -> impl Iterator<Item = &'static str> + use<> {
    (section == "mask").then(masking::builtin_names).into_iter().flatten()
}
