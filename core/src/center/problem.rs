//! What is wrong with a configuration file, said so that it can be mended without reading the manual. Never repeats a value
//! that may be a secret.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

use super::flow::templates::Budget;
use crate::limits;

/// One mistake.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Problem {
    /// The file, as the caller named it.
    pub file: String,
    /// The line, counted from 1.
    pub line: usize,
    /// The full key, such as `service.shop.timers.leave_after`; empty for a file that is not TOML.
    pub key: String,
    /// What is wrong and what is allowed.
    pub message: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: ", self.file, self.line)?;
        if !self.key.is_empty() {
            write!(f, "{}: ", self.key)?;
        }
        f.write_str(&self.message)
    }
}

/// Where a configuration comes from, which decides how strictly it is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It is about to be applied.
    New,
    /// It is in the store. An earlier release may have accepted a value that this one rejects, and the store
    /// must still open.
    Stored,
}

/// A place in a file.
#[derive(Clone, Debug)]
pub(super) struct SourceLocation {
    pub(super) file: String,
    pub(super) line: usize,
    pub(super) key: String,
    /// The bytes of the value.
    pub(super) span: Range<usize>,
    /// It stands alone where a list of such values belongs.
    pub(super) alone: bool,
}

impl SourceLocation {
    pub(super) fn problem(&self, message: impl Into<String>) -> Problem {
        Problem { file: self.file.clone(), line: self.line, key: self.key.clone(), message: message.into() }
    }
}

/// What one file has come to so far.
pub(super) struct Reading<'a> {
    pub(super) file: &'a str,
    pub(super) text: &'a str,
    origin: Origin,
    /// The offset of every line feed.
    line_ends: Vec<usize>,
    pub(super) problems: Vec<Problem>,
    pub(super) warnings: Vec<Problem>,
    /// Bounds the trial runs of all templates in the file.
    pub(super) template_budget: Budget,
    /// The first key that a level-2 release would reject or misread.
    pub(super) level_3_key: Option<String>,
    /// What to write in the place of values so that every release reads them: by where they begin, with where they end.
    pub(super) plain: BTreeMap<usize, (usize, String)>,
}

impl<'a> Reading<'a> {
    pub(super) fn new(file: &'a str, text: &'a str, origin: Origin) -> Self {
        // A larger file is rejected unread.
        let indexed = text.bytes().take(limits::CONFIG_FILE_MAX).enumerate();
        Self {
            file,
            text,
            origin,
            line_ends: indexed.filter(|(_, byte)| *byte == b'\n').map(|(offset, _)| offset).collect(),
            problems: Vec::new(),
            warnings: Vec::new(),
            template_budget: Budget::default(),
            level_3_key: None,
            plain: BTreeMap::new(),
        }
    }

    pub(super) fn place(&self, span: Range<usize>, key: String) -> SourceLocation {
        let line = 1 + self.line_ends.partition_point(|end| *end < span.start);
        SourceLocation { file: self.file.to_owned(), line, key, span, alone: false }
    }

    /// The text with plain values.
    pub(super) fn plain(&self) -> String {
        let (mut text, mut copied) = (String::with_capacity(self.text.len()), 0);
        for (begin, (end, value)) in &self.plain {
            text.push_str(self.text.get(copied..*begin).unwrap_or_default());
            text.push_str(value);
            copied = *end;
        }
        text + self.text.get(copied..).unwrap_or_default()
    }

    pub(super) fn note(&mut self, place: &SourceLocation, message: impl Into<String>) {
        self.problems.push(place.problem(message));
    }

    /// An error in a new configuration, a warning in a stored one.
    pub(super) fn reject_if_new(&mut self, place: &SourceLocation, message: impl Into<String>) {
        match self.origin {
            Origin::New => self.problems.push(place.problem(message)),
            Origin::Stored => self.warnings.push(place.problem(message)),
        }
    }
}
