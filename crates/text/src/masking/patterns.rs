//! Masking by regular expression: custom rules and email addresses.

use std::ops::Range;
use std::sync::{Arc, LazyLock};

use regex::{Regex, RegexBuilder};

use super::MaskStyle;

/// The size limit of a compiled pattern. Larger ones are slow on long texts.
const COMPILED_BYTES_MAX: usize = 1 << 20;

/// A custom rule, or changes to a built-in one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pattern {
    /// A regular expression; empty for a built-in rule. Digits of all scripts are read as ASCII digits.
    pub pattern: String,
    /// The replacement; `None` masks each letter and digit.
    pub replace: Option<String>,
    /// An exception: its matches are not masked, whatever other rules find.
    pub keep: bool,
    /// Staff in the conversation may see the original for 15 minutes.
    pub live: bool,
}

impl Pattern {
    /// Whether the pattern can be used.
    ///
    /// # Errors
    /// A description of the problem for the rule's author.
    pub fn check(&self) -> Result<(), BadPattern> {
        CompiledPattern::new(self).map(drop)
    }
}

/// Why a pattern cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadPattern(String);

#[derive(Clone, Debug)]
pub(super) struct CompiledPattern {
    regex: Arc<Regex>,
    replace: Option<String>,
    keep: bool,
}

impl PartialEq for CompiledPattern {
    fn eq(&self, other: &Self) -> bool {
        (self.regex.as_str(), &self.replace, self.keep) == (other.regex.as_str(), &other.replace, other.keep)
    }
}

impl CompiledPattern {
    pub(super) fn new(pattern: &Pattern) -> Result<Self, BadPattern> {
        let regex =
            RegexBuilder::new(&pattern.pattern).size_limit(COMPILED_BYTES_MAX).build().map_err(|error| {
                match error {
                    regex::Error::CompiledTooBig(_) => {
                        BadPattern("it is too large; shorten it or split it into several rules".into())
                    }
                    // The last line describes the error; the earlier ones repeat the pattern.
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
        self.regex.find_iter(text).map(|found| found.range()).filter(|range| !range.is_empty()).collect()
    }

    pub(super) fn style(&self) -> MaskStyle {
        match (&self.replace, self.keep) {
            (_, true) => MaskStyle::Keep,
            (Some(replacement), false) => MaskStyle::Replacement(replacement.clone()),
            (None, false) => MaskStyle::Stars { visible_digits: 0 },
        }
    }
}

/// Matches an email address. Each part is either all Latin or all non-Latin, because Chinese and some other
/// languages put no space between the surrounding text and an address.
const EMAIL_PATTERN: &str = r"(?x)
    (?: [\p{Latin}\p{M}0-9._%+'\-]+ | [[\p{L}\p{M}0-9._%+'\-]&&[^\p{Latin}]]+ )
    @
    (?: (?:[\p{Latin}\p{M}0-9\-]+\.)+ [\p{Latin}0-9\-]*\p{Latin}[\p{Latin}0-9]+
      | (?:[[\p{L}\p{M}0-9\-]&&[^\p{Latin}]]+\.)+ [[\p{L}\p{M}]&&[^\p{Latin}]]{2,} )";

pub(super) fn find_emails(text: &str) -> Vec<Range<usize>> {
    static PATTERN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(EMAIL_PATTERN).ok());
    let pattern = if text.contains('@') { PATTERN.as_ref() } else { None };
    pattern.into_iter().flat_map(|pattern| pattern.find_iter(text)).map(|found| found.range()).collect()
}
