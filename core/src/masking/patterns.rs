//! What is found by a pattern: one's own rules, and e-mail addresses.

use std::ops::Range;
use std::sync::{Arc, LazyLock};

use regex::{Regex, RegexBuilder};

use super::Cover;

/// Bytes that one pattern may take when it is compiled: what takes more is slow on long texts.
const COMPILED_BYTES: usize = 1 << 20;

/// A rule of one's own, or what is changed of one that there is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pattern {
    /// A regular expression; empty for a rule that there is. Digits of all scripts are read as ASCII digits.
    pub pattern: String,
    /// What stands in its place; `None` hides letters and digits one by one.
    pub replace: Option<String>,
    /// An exception: what it hits is not hidden, whatever other rules say.
    pub keep: bool,
    /// Staff who are in the conversation may see for a quarter of an hour what it hides.
    pub live: bool,
}

impl Pattern {
    /// Whether the pattern can be used.
    ///
    /// # Errors
    /// Why not, in words for whoever wrote it.
    pub fn check(&self) -> Result<(), BadPattern> {
        Compiled::new(self).map(drop)
    }
}

/// Why a pattern cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadPattern(String);

/// A pattern that can be looked for.
#[derive(Clone, Debug)]
pub(super) struct Compiled {
    regex: Arc<Regex>,
    replace: Option<String>,
    keep: bool,
}

impl Compiled {
    pub(super) fn new(pattern: &Pattern) -> Result<Self, BadPattern> {
        let regex =
            RegexBuilder::new(&pattern.pattern).size_limit(COMPILED_BYTES).build().map_err(|error| {
                match error {
                    regex::Error::CompiledTooBig(_) => {
                        BadPattern("it is too large; shorten it or split it into several rules".into())
                    }
                    // The last line says what is wrong; those before repeat the pattern.
                    error => BadPattern(
                        error
                            .to_string()
                            .lines()
                            .last()
                            .unwrap_or_default()
                            .trim_start_matches("error: ")
                            .to_owned(),
                    ),
                }
            })?;
        if regex.is_match("") {
            return Err(BadPattern(
                "it matches the empty string; it must match at least one character".into(),
            ));
        }
        Ok(Self { regex: Arc::new(regex), replace: pattern.replace.clone(), keep: pattern.keep })
    }

    pub(super) fn find(&self, text: &str) -> Vec<Range<usize>> {
        self.regex.find_iter(text).map(|found| found.range()).filter(|place| !place.is_empty()).collect()
    }

    pub(super) fn cover(&self) -> Cover {
        match (&self.replace, self.keep) {
            (_, true) => Cover::Keep,
            (Some(word), false) => Cover::Word(word.clone()),
            (None, false) => Cover::Stars { leaves: 0 },
        }
    }
}

/// Addresses in Latin letters, and in those of any other script. Not in both: Chinese and others write no space before an address.
const ADDRESS: &str = r"(?x)
    (?: [\p{Latin}\p{M}0-9._%+'\-]+ | [[\p{L}\p{M}0-9._%+'\-]&&[^\p{Latin}]]+ )
    @
    (?: (?:[\p{Latin}\p{M}0-9\-]+\.)+ [\p{Latin}0-9\-]*\p{Latin}[\p{Latin}0-9]+
      | (?:[[\p{L}\p{M}0-9\-]&&[^\p{Latin}]]+\.)+ [[\p{L}\p{M}]&&[^\p{Latin}]]{2,} )";

/// All e-mail addresses.
pub(super) fn addresses(text: &str) -> Vec<Range<usize>> {
    static PATTERN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(ADDRESS).ok());
    let pattern = PATTERN.as_ref().filter(|_| text.contains('@'));
    pattern.into_iter().flat_map(|pattern| pattern.find_iter(text)).map(|found| found.range()).collect()
}
