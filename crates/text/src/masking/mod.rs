//! Masks what a contact center must not store: card numbers, IBANs, national IDs, email addresses, phone
//! numbers and matches of custom patterns. Masking has no side effects, and takes time linear in the length
//! of the text. Text that no rule matches is preserved byte for byte.
//!
//! | module | purpose |
//! |---|---|
//! | `fold`, `escapes` | normalize Unicode digits and separators; decode escapes and Markdown |
//! | `json` | mask the keys and values of a JSON text without breaking its syntax |
//! | `numbers`, `labels` | split a text into groups of digits; read the label before a number |
//! | `builtin` | cards and their security codes, IBANs, phone numbers, national IDs |
//! | `patterns` | custom patterns and email addresses |
//! | `continued` | what completes a number or a card of an earlier message |
//! | `files` | mask a text file in place |

mod builtin;
mod continued;
mod escapes;
mod files;
mod fold;
mod json;
mod labels;
mod numbers;
mod patterns;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

use builtin::national::{self, IdFormat};
use builtin::{card, iban, phone, security_code};
pub use continued::{EarlierMessages, has_masked_card, may_continue};
use escapes::Interpretation;
use fold::Folded;
pub use json::is_json;
use numbers::Scan;
pub use patterns::{BadPattern, Pattern};

const MASK_CHAR: char = '*';
const CARD_VISIBLE_DIGITS: usize = 4;
/// No built-in rule matches a number with fewer digits, except for a security code.
const NUMBER_DIGITS_MIN: usize = 5;
const CODE_DIGITS_MIN: usize = 3;

/// The rules that apply if a service's configuration names no rules.
pub const DEFAULT_RULES: [&str; 2] = ["card", "iban"];

#[derive(Clone, Debug)]
enum Rule {
    Card,
    Iban,
    Email,
    Phone,
    National(&'static IdFormat),
    Custom(patterns::CompiledPattern),
}

#[derive(Clone, Debug)]
struct NamedRule {
    name: String,
    rule: Rule,
    /// Whether staff in the conversation may briefly see the unmasked match.
    is_revealable: bool,
}

/// The masking rules of a service.
#[derive(Clone, Debug, Default)]
pub struct Masks {
    rules: Vec<NamedRule>,
}

/// Equal masks have the same rules, and therefore mask any text identically.
impl PartialEq for Masks {
    fn eq(&self, other: &Self) -> bool {
        let is_same = |(a, b): (&NamedRule, &NamedRule)| match (&a.rule, &b.rule) {
            (Rule::Custom(a), Rule::Custom(b)) => a == b,
            _ => a.name == b.name,
        };
        self.rules.len() == other.rules.len() && self.rules.iter().zip(&other.rules).all(is_same)
    }
}

impl Eq for Masks {}

/// The result of masking a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Masked<'a> {
    pub text: Cow<'a, str>,
    /// For each match, in text order, the index of the rule that matched.
    pub matched_rules: Vec<usize>,
    /// The text that staff in the conversation may briefly see. `None` if it would be the same as `text`.
    pub revealable_text: Option<String>,
}

impl<'a> Masked<'a> {
    const fn unchanged(text: &'a str) -> Self {
        Self { text: Cow::Borrowed(text), matched_rules: Vec::new(), revealable_text: None }
    }
}

/// Keeps the keys of one map distinct even if their masked forms are equal.
#[derive(Debug, Default)]
pub struct DistinctKeys {
    assigned: BTreeMap<String, String>,
    uses: BTreeMap<String, usize>,
}

impl DistinctKeys {
    /// The masked key, followed by `~2`, `~3` and so on if another key had the same masked form.
    pub fn distinct(&mut self, original: &str, masked: String) -> String {
        let assign = || {
            let uses = self.uses.entry(masked.clone()).or_default();
            *uses += 1;
            if *uses == 1 { masked } else { format!("{masked}~{uses}") }
        };
        self.assigned.entry(original.to_owned()).or_insert_with(assign).clone()
    }
}

#[derive(Clone, Debug)]
enum MaskStyle {
    /// Stars replace the match's letters and digits, except for the last `visible_digits` digits.
    Stars {
        visible_digits: usize,
    },
    Replacement(String),
    /// The rule defines an exception: the matched text stays unchanged, even if other rules match it too.
    Keep,
}

struct Hit {
    range: Range<usize>,
    interpretation: Interpretation,
    style: MaskStyle,
    rule: usize,
}

/// Decodes percent encoding and backslash escapes. Yields each decoded character with its byte range in
/// `text`.
pub fn decoded_characters(text: &str) -> impl Iterator<Item = (Range<usize>, char)> {
    Interpretation::Decoded.characters(text)
}

/// Whether a built-in rule has this name.
#[must_use]
pub fn is_builtin(name: &str) -> bool {
    builtin_rule(name).is_some()
}

/// The names of all built-in rules.
pub fn builtin_names() -> impl Iterator<Item = &'static str> {
    ["card", "iban", "email", "phone"]
        .into_iter()
        .chain(national::ID_FORMATS.iter().map(|national| national.name))
}

fn builtin_rule(name: &str) -> Option<Rule> {
    match name {
        "card" => Some(Rule::Card),
        "iban" => Some(Rule::Iban),
        "email" => Some(Rule::Email),
        "phone" => Some(Rule::Phone),
        _ => national::ID_FORMATS.iter().find(|national| national.name == name).map(Rule::National),
    }
}

impl Masks {
    /// The rules with these names; `custom_pattern` looks up custom patterns. Unknown names and invalid
    /// patterns are ignored, because the configuration has already been [checked](Pattern::check).
    #[must_use]
    pub fn new<'p>(
        names: impl IntoIterator<Item = &'p str>,
        custom_pattern: impl Fn(&str) -> Option<&'p Pattern>,
    ) -> Self {
        let named = |name: &'p str| {
            let custom_pattern = custom_pattern(name);
            let compiled = || {
                custom_pattern
                    .and_then(|custom_pattern| patterns::CompiledPattern::new(custom_pattern).ok())
                    .map(Rule::Custom)
            };
            let rule = builtin_rule(name).or_else(compiled)?;
            Some(NamedRule {
                name: name.to_owned(),
                rule,
                is_revealable: custom_pattern.is_some_and(|custom_pattern| custom_pattern.live),
            })
        };
        Self { rules: names.into_iter().filter_map(named).collect() }
    }

    /// Whether there are no rules.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.rules.is_empty()
    }

    /// The name of a rule. `rule` is an index from [`Masked::matched_rules`].
    #[must_use]
    pub fn rule_name(&self, rule: usize) -> &str {
        self.rules.get(rule).map_or("", |rule| &rule.name)
    }

    /// The text with every match masked. JSON stays valid.
    #[must_use]
    pub fn mask<'a>(&self, text: &'a str) -> Masked<'a> {
        self.mask_nested(text, "", 0)
    }

    /// Like [`Self::mask`], for the value of a key-value pair. A key such as `card_number` helps to identify
    /// the value.
    #[must_use]
    pub fn mask_value<'a>(&self, key: &str, text: &'a str) -> Masked<'a> {
        self.mask_nested(text, key, 0)
    }

    fn mask_nested<'a>(&self, text: &'a str, key: &str, depth: usize) -> Masked<'a> {
        if !self.may_match(text, key) {
            return Masked::unchanged(text);
        }
        if depth < json::NESTING_MAX
            && let Some(tokens) = json::tokens(text)
        {
            return self.mask_json(text, &tokens, depth);
        }
        self.mask_hits(text, &self.merged_hits(text, key))
    }

    /// A check without allocations, which most texts fail.
    fn may_match(&self, text: &str, key: &str) -> bool {
        let has_number = || match count_digits(text) {
            NUMBER_DIGITS_MIN.. => true,
            CODE_DIGITS_MIN.. => security_code::mentions_code(text) || security_code::mentions_code(key),
            _ => false,
        };
        !self.rules.is_empty()
            && (self.has_custom() || has_number() || text.contains(['@', '\u{ff20}', '%', '\\']))
    }

    fn mask_hits<'a>(&self, text: &'a str, hits: &[Hit]) -> Masked<'a> {
        if hits.is_empty() {
            return Masked::unchanged(text);
        }
        let is_revealable = |hit: &&Hit| self.rules[hit.rule].is_revealable;
        let revealable = hits.iter().any(|hit| is_revealable(&hit));
        let revealable = revealable.then(|| apply_hits(text, hits.iter().filter(|hit| !is_revealable(hit))));
        let shown = apply_hits(text, hits.iter());
        Masked {
            text: Cow::Owned(shown),
            matched_rules: hits.iter().map(|hit| hit.rule).collect(),
            revealable_text: revealable,
        }
    }

    /// Masks a typing preview. The rules cannot recognize an incomplete number, so every digit is masked. The
    /// exception is a service that has no rule for numbers.
    #[must_use]
    pub fn mask_preview<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let shown = self.mask(text).text;
        let numbers = self.rules.iter().any(|named| !matches!(named.rule, Rule::Email));
        if !numbers || !shown.chars().any(|c| fold::digit_value(c).is_some()) {
            return shown;
        }
        Cow::Owned(
            shown.chars().map(|c| if fold::digit_value(c).is_some() { MASK_CHAR } else { c }).collect(),
        )
    }

    /// The byte ranges that the rules match, in order. The text is not parsed as JSON.
    #[must_use]
    pub fn matches(&self, text: &str) -> Vec<Range<usize>> {
        self.merged_hits(text, "").into_iter().map(|hit| hit.range).collect()
    }

    fn merged_hits(&self, text: &str, key: &str) -> Vec<Hit> {
        self.merged_hits_with(text, key, Vec::new())
    }

    fn merged_hits_with(&self, text: &str, key: &str, found: Vec<Hit>) -> Vec<Hit> {
        let mut hits = self.hits(text, Interpretation::Literal, key);
        if escapes::has_escapes(text) {
            hits.extend(self.hits(text, Interpretation::Decoded, key));
        }
        if escapes::has_markup(text) {
            // The target of a link within a match is masked too, because it may hold another match.
            let formatted = self.hits(text, Interpretation::Formatted, key).into_iter();
            hits.extend(formatted.map(|hit| Hit { interpretation: Interpretation::Literal, ..hit }));
        }
        hits.extend(found);
        merge_hits(hits, |rule| self.rules[rule].is_revealable)
    }

    fn has_custom(&self) -> bool {
        self.rules.iter().any(|named| matches!(named.rule, Rule::Custom(_)))
    }

    fn hits(&self, text: &str, interpretation: Interpretation, key: &str) -> Vec<Hit> {
        let folded = Folded::new(text, interpretation);
        let pieces = numbers::split_pieces(&folded.text);
        let scan = Scan { text: &folded.text, pieces: &pieces, field_name: key };
        let mut hits = Vec::new();
        for (at, NamedRule { rule, .. }) in self.rules.iter().enumerate() {
            let hit =
                |range, style| Hit { range: folded.original_range(range), interpretation, style, rule: at };
            let found = rule.find(scan);
            let is_card = matches!(rule, Rule::Card);
            let codes = is_card.then(|| security_code::find(scan, found.first().map(|card| card.end)));
            // The last group of a card number may look like a code.
            let is_apart = |code: &&Range<usize>| {
                found
                    .get(found.partition_point(|card| card.end < code.end))
                    .is_none_or(|card| card.start > code.start)
            };
            hits.extend(found.iter().map(|range| hit(range, rule.style())));
            let codes = codes.iter().flatten().filter(is_apart);
            hits.extend(codes.map(|range| hit(range, MaskStyle::Stars { visible_digits: 0 })));
        }
        hits
    }
}

impl Rule {
    fn find(&self, scan: Scan<'_>) -> Vec<Range<usize>> {
        match self {
            Self::Card => card::find(scan),
            Self::Iban => iban::find(scan),
            Self::Phone => phone::find(scan),
            Self::National(format) => numbers::find(
                scan.text,
                scan.pieces,
                format.charset,
                format.length..format.length + 1,
                format.is_valid,
            ),
            Self::Email => patterns::find_emails(scan.text),
            Self::Custom(pattern) => pattern.find(scan.text),
        }
    }

    fn style(&self) -> MaskStyle {
        match self {
            Self::Card => MaskStyle::Stars { visible_digits: CARD_VISIBLE_DIGITS },
            Self::Custom(pattern) => pattern.style(),
            Self::Iban | Self::Email | Self::Phone | Self::National(_) => {
                MaskStyle::Stars { visible_digits: 0 }
            }
        }
    }
}

impl MaskStyle {
    fn write_masked(&self, hit: &str, interpretation: Interpretation, shown: &mut String) {
        let visible_digits = match self {
            Self::Replacement(word) => return shown.push_str(word),
            Self::Keep => return shown.push_str(hit),
            Self::Stars { visible_digits } => *visible_digits,
        };
        for (range, is_hidden) in chars_to_star(hit, interpretation, visible_digits) {
            if is_hidden { shown.push(MASK_CHAR) } else { shown.push_str(&hit[range]) }
        }
    }
}

/// The characters of a match, and whether a star replaces each.
fn chars_to_star(
    hit: &str,
    interpretation: Interpretation,
    visible_digits: usize,
) -> impl Iterator<Item = (Range<usize>, bool)> {
    let mut digits_left =
        interpretation.characters(hit).filter(|(_, c)| fold::digit_value(*c).is_some()).count();
    interpretation.characters(hit).map(move |(range, c)| {
        let is_digit = fold::digit_value(c).is_some();
        let is_hidden = if is_digit {
            digits_left > visible_digits
        } else {
            c.is_alphanumeric() && !fold::DASH_LETTERS.contains(&c)
        };
        digits_left -= usize::from(is_digit);
        (range, is_hidden)
    })
}

fn apply_hits<'h>(text: &str, hits: impl Iterator<Item = &'h Hit>) -> String {
    let mut shown = String::with_capacity(text.len());
    let mut upto = 0;
    for hit in hits {
        shown.push_str(&text[upto..hit.range.start]);
        hit.style.write_masked(&text[hit.range.clone()], hit.interpretation, &mut shown);
        if matches!(hit.style, MaskStyle::Stars { visible_digits: CARD_VISIBLE_DIGITS }) {
            continued::keep_card_length_apparent(&text[hit.range.clone()], &mut shown);
        }
        upto = hit.range.end;
    }
    shown.push_str(&text[upto..]);
    shown
}

/// Sorts the matches, drops those that overlap an exception ([`MaskStyle::Keep`]), and merges those that
/// overlap each other.
fn merge_hits(mut hits: Vec<Hit>, is_revealable: impl Fn(usize) -> bool) -> Vec<Hit> {
    let overlap = |a: &Range<usize>, b: &Range<usize>| a.start < b.end && b.start < a.end;
    // If a literal and a decoded match start at the same offset, prefer the decoded match. Masking the
    // decoded match keeps the escapes intact.
    hits.sort_by_key(|hit| (hit.range.start, hit.rule, hit.interpretation == Interpretation::Literal));
    let mut kept: Vec<Range<usize>> = Vec::new();
    for hit in hits.iter().filter(|hit| matches!(hit.style, MaskStyle::Keep)) {
        // Keep the end offsets in ascending order, so that a binary search works on the list.
        let end = kept.last().map_or(0, |last| last.end).max(hit.range.end);
        kept.push(hit.range.start..end);
    }
    hits.retain(|hit| {
        let nearest = kept.get(kept.partition_point(|range| range.end <= hit.range.start));
        !nearest.is_some_and(|range| overlap(range, &hit.range))
    });
    let mut merged: Vec<Hit> = Vec::new();
    for hit in hits {
        match merged.last_mut().filter(|last| overlap(&last.range, &hit.range)) {
            Some(last) if last.range.end < hit.range.end => {
                last.range.end = hit.range.end;
                last.style = MaskStyle::Stars { visible_digits: 0 };
                last.rule = if is_revealable(last.rule) { hit.rule } else { last.rule };
            }
            // Staff may see a merged match unmasked only if all of its rules are `is_revealable`.
            Some(last) => last.rule = if is_revealable(last.rule) { hit.rule } else { last.rule },
            None => merged.push(hit),
        }
    }
    merged
}

fn count_digits(text: &str) -> usize {
    if text.is_ascii() {
        text.bytes().filter(u8::is_ascii_digit).count()
    } else {
        text.chars().filter(|c| fold::digit_value(*c).is_some()).count()
    }
}
