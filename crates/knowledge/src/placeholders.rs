//! Keeps personal values from a translating model. Masking would destroy them, so they are replaced by numbered
//! placeholders and restored afterwards.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Captures, Regex};

static PLACEHOLDER: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"\{\{ *([0-9]+) *\}\}").expect("the tests compile the pattern"));

/// A text with placeholders, and the values that they stand for.
pub struct TextWithPlaceholders {
    pub text: String,
    values: Vec<String>,
}

impl TextWithPlaceholders {
    /// Replaces these ranges, and whatever already looks like a placeholder.
    #[must_use]
    pub fn new(original: &str, mut ranges: Vec<Range<usize>>) -> Self {
        ranges.extend(PLACEHOLDER.find_iter(original).map(|found| found.range()));
        ranges.sort_by_key(|range| range.start);
        let mut text = String::new();
        let mut values = Vec::new();
        let mut done = 0;
        for range in ranges {
            let start = range.start.max(done);
            if start < range.end {
                values.push(original[start..range.end].to_owned());
                text += &format!("{}{{{{{}}}}}", &original[done..start], values.len());
                done = range.end;
            }
        }
        Self { text: text + &original[done..], values }
    }

    /// Puts the values into a translation; `None` unless it has each placeholder exactly once, and no other.
    #[must_use]
    pub fn restore(&self, translated: &str) -> Option<String> {
        let mut unused = self.values.iter().map(Some).collect::<Vec<_>>();
        let mut is_valid = true;
        let restored = PLACEHOLDER.replace_all(translated, |found: &Captures<'_>| {
            let value =
                found[1].parse::<usize>().ok().and_then(|it| unused.get_mut(it.checked_sub(1)?)?.take());
            is_valid &= value.is_some();
            value.cloned().unwrap_or_default()
        });
        (is_valid && unused.iter().all(Option::is_none)).then(|| restored.into_owned())
    }
}
