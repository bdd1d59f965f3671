//! One value of a file, with its location. Problems are recorded and reading continues, so that all of them
//! are reported at once.

use std::borrow::Cow;
use std::fmt::Display;
use std::ops::Range;

use holdfast_base::limits;
use holdfast_text::normalize::single_line;
use toml::de::DeValue;

use super::findings::Findings;
use super::problem::{Origin, SourceLocation};
use super::references::Requirement;
use super::written::toml_string;
use crate::center::level::FLOOR;

/// A text with an index of its lines, so that locating a value does not scan it.
pub struct SourceFile<'a> {
    name: &'a str,
    text: &'a str,
    line_ends: Vec<usize>,
}

impl<'a> SourceFile<'a> {
    /// Indexes the text.
    pub fn new(name: &'a str, text: &'a str) -> Self {
        Self { name, text, line_ends: text.match_indices('\n').map(|(offset, _)| offset).collect() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Position {
    Key,
    /// An entry of a list or map.
    Entry,
    /// A single string that stands for a list of one.
    LoneString,
}

/// A value to read, and the means to report on it.
pub struct Input<'a> {
    pub findings: &'a mut Findings,
    pub value: &'a DeValue<'a>,
    /// The last part of the path: a key, or the name of a table or map entry.
    pub name: &'a str,
    /// The innermost declared key in the path.
    pub(super) key: &'static str,
    /// The declared keys above that one, such as `service.timers`.
    pub(super) scope: &'a str,
    pub(super) path: Cow<'a, str>,
    pub(super) span: Range<usize>,
    pub(super) position: Position,
    file: &'a SourceFile<'a>,
}

pub(super) fn join_path(path: &str, name: &str) -> String {
    if path.is_empty() { name.to_owned() } else { [path, name].join(".") }
}

impl<'a> Input<'a> {
    /// The top-level table of a file.
    pub fn root(findings: &'a mut Findings, file: &'a SourceFile<'a>, value: &'a DeValue<'a>) -> Self {
        let path = Cow::Borrowed("");
        let position = Position::Key;
        Self { findings, value, name: "", key: "", scope: "", path, span: 0..0, position, file }
    }

    pub(super) fn reborrow(&mut self) -> Input<'_> {
        Input { findings: self.findings, path: Cow::Borrowed(&self.path), span: self.span.clone(), ..*self }
    }

    pub(super) fn child<'b>(
        &'b mut self,
        name: &'b str,
        value: &'b DeValue<'b>,
        span: Range<usize>,
    ) -> Input<'b> {
        let path = Cow::Owned(join_path(&self.path, name));
        Input { name, value, path, span, position: Position::Entry, ..self.reborrow() }
    }

    /// The file, line and full key of the value.
    pub fn location(&self) -> SourceLocation {
        let line = 1 + self.file.line_ends.partition_point(|end| *end < self.span.start);
        SourceLocation { file: self.file.name.to_owned(), line, key: self.path.to_string() }
    }

    /// Rejects the configuration, even a stored one. For a stricter rule, use [`Self::reject_if_new`].
    pub fn error(&mut self, message: impl Into<String>) {
        let problem = self.location().problem(message);
        self.findings.errors.push(problem);
    }

    /// Reports a value that works but should be changed.
    pub fn warn(&mut self, message: impl Into<String>) {
        let problem = self.location().problem(message);
        self.findings.warnings.push(problem);
    }

    /// Rejects a value that an earlier release accepted. A stored configuration gets a warning and still
    /// loads, so the code that uses the value must fail safely.
    pub fn reject_if_new(&mut self, message: impl Into<String>) {
        match self.findings.origin {
            Origin::New => self.error(message),
            Origin::Stored => self.warn(message),
        }
    }

    /// Reports an error, and returns no value.
    pub fn invalid<T>(&mut self, message: impl Into<String>) -> Option<T> {
        self.error(message);
        None
    }

    /// Reports a value of the wrong type, and returns no value.
    pub fn wrong_type<T>(&mut self, expected: impl Display) -> Option<T> {
        let found = self.value.type_str();
        let article = if found.starts_with(['a', 'e', 'i', 'o', 'u']) { "an" } else { "a" };
        self.invalid(format!("must be {expected}, not {article} {found}"))
    }

    /// Marks a value that releases below `level` would reject or misread.
    pub fn require_level(&mut self, level: u32) {
        if level > self.findings.highest_level_key.as_ref().map_or(FLOOR, |(highest, _)| *highest) {
            self.findings.highest_level_key = Some((level, self.path.to_string()));
        }
    }

    /// Requires something of another section, which may be in another file.
    pub fn require(&mut self, requirement: Requirement) {
        let location = self.location();
        self.findings.references.requirements.push((requirement, location));
    }

    /// Gives the canonical form of an alternative spelling. It is stored instead, for earlier releases.
    pub fn replace_with(&mut self, toml: String) {
        let toml = if self.position == Position::LoneString { format!("[{toml}]") } else { toml };
        self.findings.replacements.insert(self.span.start, (self.span.end, toml));
    }

    /// The start of the value as it was written, for messages. Not for secrets.
    pub fn excerpt(&self) -> String {
        let written = single_line(self.file.text.get(self.span.clone()).unwrap_or_default()).into_owned();
        let short: String = written.chars().take(48).collect();
        if short.len() < written.len() { format!("{short}…") } else { written }
    }

    /// The value as a string; any other type is an error.
    pub fn string(&mut self) -> Option<&'a str> {
        self.value.as_str().or_else(|| self.wrong_type("a string"))
    }

    /// Reads a list of strings, and omits the invalid ones. Dates count as strings, and a single string as a
    /// list of one.
    pub fn list<T>(&mut self, mut read: impl FnMut(&mut Input<'_>) -> Option<T>) -> Vec<T> {
        let entries = match self.value {
            DeValue::String(single) if !single.contains(',') => {
                let mut entry = Input { position: Position::LoneString, ..self.reborrow() };
                entry.replace_with(toml_string(single));
                return read(&mut entry).into_iter().collect();
            }
            DeValue::Array(entries) if entries.len() <= limits::CONFIG_LIST_MAX => Some(entries),
            DeValue::Array(_) => {
                self.invalid(format!("must have at most {} entries", limits::CONFIG_LIST_MAX))
            }
            _ => self.wrong_type("a list of strings, such as [\"one\", \"two\"]"),
        };
        let strings = entries.into_iter().flatten().filter_map(|entry| match entry.get_ref() {
            DeValue::String(text) => Some((DeValue::String(Cow::Borrowed(text)), entry.span())),
            DeValue::Datetime(date) => Some((DeValue::String(date.to_string().into()), entry.span())),
            value => {
                Input { value, span: entry.span(), ..self.reborrow() }.wrong_type("a string in each entry")
            }
        });
        let strings: Vec<_> = strings.collect();
        let read = |(value, span)| {
            read(&mut Input { value: &value, span, position: Position::Entry, ..self.reborrow() })
        };
        strings.into_iter().filter_map(read).collect()
    }
}
