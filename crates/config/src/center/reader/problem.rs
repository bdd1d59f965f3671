//! Errors and warnings about a configuration file. A message never repeats a value that may be a secret.

use std::fmt;

/// An error or warning.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Problem {
    pub file: String,
    /// The line, counted from 1.
    pub line: usize,
    /// The full key, such as `service.shop.timers.leave_after`; empty for a file that is not TOML.
    pub key: String,
    /// What is wrong and what is expected.
    pub message: String,
}

impl Problem {
    /// The message of a warning that does not apply to an encrypted store.
    pub const LITERAL_SECRET_WARNING: &'static str = "this secret is stored and exported in plain text; put it in a file in \
         secrets.directory and write \"file:NAME\"";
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

/// Where a key or table is written.
#[derive(Clone, Debug)]
pub struct SourceLocation {
    pub file: String,
    pub line: usize,
    pub key: String,
}

impl SourceLocation {
    /// A problem at this location.
    pub fn problem(&self, message: impl Into<String>) -> Problem {
        Problem { file: self.file.clone(), line: self.line, key: self.key.clone(), message: message.into() }
    }
}
