//! Errors in the process configuration, each with its origin, key and allowed values. Callers must not put a
//! secret into an error.

use std::collections::BTreeMap;
use std::fmt;

use holdfast_config::center::explain_errors;
use toml::de::{DeTable, DeValue};

use super::keys::{KEYS, SettingKey};

/// Where a value came from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    File {
        /// The path as it was given.
        file: String,
        /// The line number, counted from 1.
        line: usize,
    },
    EnvVar(String),
    Flag,
    Default,
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File { file, line } => write!(f, "{file}:{line}"),
            Self::EnvVar(name) => write!(f, "environment {name}"),
            Self::Flag => f.write_str("command line"),
            Self::Default => f.write_str("default"),
        }
    }
}

/// One error in the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub origin: Origin,
    /// The dotted key; empty for an error that concerns no key, such as a syntax error.
    pub key: String,
    pub message: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: ", self.origin)?;
        if !self.key.is_empty() {
            write!(f, "{}: ", self.key)?;
        }
        f.write_str(&self.message)?;
        match SettingKey::find(&self.key) {
            Some(key) => write!(f, " (allowed: {})", key.allowed),
            None => Ok(()),
        }
    }
}

/// All errors, which are displayed one per line.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", .0.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))]
pub struct Findings(pub Vec<Finding>);

/// Maps each key in a TOML text to its line number.
#[derive(Clone, Debug, Default)]
pub struct KeyLines(BTreeMap<String, usize>);

impl KeyLines {
    /// Records the line number of each key in `text`. On failure, returns each syntax error with its line
    /// number.
    pub fn parse(text: &str) -> Result<Self, Vec<(usize, String)>> {
        let (table, errors) = DeTable::parse_recoverable(text);
        if errors.is_empty() {
            let mut lines = BTreeMap::new();
            let line_ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
            walk(&line_ends, "", table.get_ref(), &mut lines);
            return Ok(Self(lines));
        }
        Err(explain_errors(text, &errors))
    }

    /// Returns the line number of a key. If the text lacks the key, returns the line of the nearest enclosing
    /// table.
    #[must_use]
    pub fn line(&self, key: &str) -> usize {
        let mut key = key;
        loop {
            match (self.0.get(key), key.rsplit_once('.')) {
                (Some(line), _) => return *line,
                (None, Some((above, _))) => key = above,
                (None, None) => return 1,
            }
        }
    }

    /// Every key that has no keys below it.
    pub fn leaf_keys(&self) -> impl Iterator<Item = &str> {
        let table = |key: &str| {
            self.0
                .range(format!("{key}.")..)
                .next()
                .is_some_and(|(next, _)| next.strip_prefix(key).is_some_and(|rest| rest.starts_with('.')))
        };
        self.0.keys().map(String::as_str).filter(move |key| !table(key))
    }
}

/// Whether an empty table at `path` is treated as absent. An empty encryption table is an error instead: a
/// node that ignored the table would create an unencrypted store.
pub(super) fn may_be_empty(path: &str) -> bool {
    is_table(path) && !path.starts_with("encryption")
}

/// Whether `path` names a table of settings.
pub(super) fn is_table(path: &str) -> bool {
    KEYS.iter().any(|key| key.path.strip_prefix(path).is_some_and(|rest| rest.starts_with('.')))
}

fn walk(line_ends: &[usize], prefix: &str, table: &DeTable<'_>, lines: &mut BTreeMap<String, usize>) {
    for (key, value) in table {
        let path =
            if prefix.is_empty() { key.get_ref().to_string() } else { format!("{prefix}.{}", key.get_ref()) };
        if let DeValue::Table(inner) = value.get_ref() {
            let count = lines.len();
            walk(line_ends, &path, inner, lines);
            if lines.len() == count && may_be_empty(&path) {
                continue;
            }
        }
        lines.insert(path, 1 + line_ends.partition_point(|end| *end < key.span().start));
    }
}
