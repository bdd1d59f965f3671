//! Masks what a contact center must not store: card numbers, IBANs, national IDs, email addresses, phone
//! numbers and matches of custom patterns. Pure and linear in the text. What no rule matches stays byte for
//! byte.
//!
//! | module | purpose |
//! |---|---|
//! | `fold`, `escapes` | read any script, percent encoding and backslash escapes |
//! | `json` | mask the values and keys of JSON and keep it valid |
//! | `numbers`, `labels` | split a text into groups of digits; read the words before them |
//! | `builtin` | cards, IBANs, phone numbers, national IDs |
//! | `own` | custom patterns and email addresses |
//!
//! A number that is spread over several messages is not found.

mod builtin;
mod escapes;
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

use builtin::national::{self, National};
use builtin::{card, iban, phone};
use escapes::Reading;
use fold::Folded;
pub use json::is_json;
use numbers::Scan;
pub use patterns::{BadPattern, Pattern};

/// What stands for a character that is hidden.
const HIDDEN: char = '*';
/// Digits of a card that stay readable.
const CARD_LEAVES: usize = 4;
/// Fewer digits than this are no number that a rule knows.
const FEWEST_DIGITS: usize = 5;

/// The rules that a service has when its configuration names none.
pub const DEFAULT: [&str; 2] = ["card", "iban"];

/// One rule.
#[derive(Clone, Debug)]
enum Rule {
    Card,
    Iban,
    Email,
    Phone,
    National(&'static National),
    Own(patterns::Compiled),
}

/// A rule by its name.
#[derive(Clone, Debug)]
struct Named {
    name: String,
    rule: Rule,
    /// Whether staff who are in the conversation may see for a while what it hides.
    live: bool,
}

/// What a service hides.
#[derive(Clone, Debug, Default)]
pub struct Masks {
    rules: Vec<Named>,
}

/// A text in which everything is hidden that the rules hit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Masked<'a> {
    /// The text.
    pub text: Cow<'a, str>,
    /// For each place that was hidden the position of its rule among the service's, in order of the text.
    pub hits: Vec<usize>,
    /// What staff in the conversation may see of it for a while, if that is more.
    pub live: Option<String>,
}

impl<'a> Masked<'a> {
    const fn unchanged(text: &'a str) -> Self {
        Self { text: Cow::Borrowed(text), hits: Vec::new(), live: None }
    }
}

/// Keeps the keys of one map distinct when masking would make them equal.
#[derive(Debug, Default)]
pub struct Keys {
    assigned: BTreeMap<String, String>,
    uses: BTreeMap<String, usize>,
}

impl Keys {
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

/// How a hit is hidden.
#[derive(Clone, Debug)]
enum Cover {
    /// Letters and digits, all but so many of the last digits.
    Stars { leaves: usize },
    /// All of it, by a word.
    Word(String),
    /// Not at all, whatever other rules say.
    Keep,
}

/// What a rule matched, in the original text.
struct Hit {
    place: Range<usize>,
    reading: Reading,
    cover: Cover,
    rule: usize,
}

/// The characters that a text with percent encoding or backslash escapes stands for, each with its bytes.
#[doc(hidden)]
pub fn decoded_characters(text: &str) -> impl Iterator<Item = (Range<usize>, char)> {
    Reading::Decoded.characters(text)
}

/// Whether there is a rule of this name without one's own pattern.
#[must_use]
pub fn is_known(name: &str) -> bool {
    known(name).is_some()
}

/// The names of all rules that need no pattern.
pub fn known_names() -> impl Iterator<Item = &'static str> {
    ["card", "iban", "email", "phone"].into_iter().chain(national::ALL.iter().map(|national| national.name))
}

fn known(name: &str) -> Option<Rule> {
    match name {
        "card" => Some(Rule::Card),
        "iban" => Some(Rule::Iban),
        "email" => Some(Rule::Email),
        "phone" => Some(Rule::Phone),
        _ => national::ALL.iter().find(|national| national.name == name).map(Rule::National),
    }
}

impl Masks {
    /// The rules of these names; `own` finds one's own patterns. What is neither, or no pattern that can be used, is passed over: the
    /// configuration was [checked](Pattern::check).
    #[must_use]
    pub fn new<'p>(
        names: impl IntoIterator<Item = &'p str>,
        own: impl Fn(&str) -> Option<&'p Pattern>,
    ) -> Self {
        let named = |name: &'p str| {
            let own = own(name);
            let compiled = || own.and_then(|own| patterns::Compiled::new(own).ok()).map(Rule::Own);
            let rule = known(name).or_else(compiled)?;
            Some(Named { name: name.to_owned(), rule, live: own.is_some_and(|own| own.live) })
        };
        Self { rules: names.into_iter().filter_map(named).collect() }
    }

    /// Whether nothing is hidden.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.rules.is_empty()
    }

    /// Whether both have the same rules, and so store any text alike.
    #[doc(hidden)]
    pub fn is_same(&self, other: &Self) -> bool {
        let is_same = |(a, b): (&Named, &Named)| match (&a.rule, &b.rule) {
            (Rule::Own(a), Rule::Own(b)) => a == b,
            _ => a.name == b.name,
        };
        self.rules.len() == other.rules.len() && self.rules.iter().zip(&other.rules).all(is_same)
    }

    /// The name of a rule that hit.
    #[must_use]
    pub fn name(&self, rule: usize) -> &str {
        self.rules.get(rule).map_or("", |rule| &rule.name)
    }

    /// The text with every match masked. JSON stays valid.
    #[must_use]
    pub fn hide<'a>(&self, text: &'a str) -> Masked<'a> {
        self.hide_nested(text, "", 0)
    }

    /// Like [`Self::hide`], for a value whose key may say what it is, such as `card_number`.
    #[must_use]
    pub fn hide_value<'a>(&self, key: &str, text: &'a str) -> Masked<'a> {
        self.hide_nested(text, key, 0)
    }

    fn hide_nested<'a>(&self, text: &'a str, key: &str, depth: usize) -> Masked<'a> {
        let may_match = || may_hold_a_number(text) || text.contains(['@', '\u{ff20}', '%', '\\']);
        if self.rules.is_empty() || !(self.has_own() || may_match()) {
            return Masked::unchanged(text);
        }
        if depth < json::NESTING
            && let Some(tokens) = json::tokens(text)
        {
            return self.hide_json(text, &tokens, depth);
        }
        let hits = self.joined_hits(text, key);
        if hits.is_empty() {
            return Masked::unchanged(text);
        }
        let is_live = |hit: &&Hit| self.rules[hit.rule].live;
        let live = hits.iter().any(|hit| is_live(&hit));
        let live = live.then(|| covered(text, hits.iter().filter(|hit| !is_live(hit))));
        let shown = covered(text, hits.iter());
        Masked { text: Cow::Owned(shown), hits: hits.iter().map(|hit| hit.rule).collect(), live }
    }

    /// What is being typed. Half a number is not yet one, so no digit is shown where a rule may look for numbers.
    #[must_use]
    pub fn hide_unfinished<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let shown = self.hide(text).text;
        let numbers = self.rules.iter().any(|named| !matches!(named.rule, Rule::Email));
        if !numbers || !shown.chars().any(|c| fold::digit(c).is_some()) {
            return shown;
        }
        Cow::Owned(shown.chars().map(|c| if fold::digit(c).is_some() { HIDDEN } else { c }).collect())
    }

    /// Where the rules match a text that is not JSON, in order.
    #[must_use]
    pub fn matches(&self, text: &str) -> Vec<Range<usize>> {
        self.joined_hits(text, "").into_iter().map(|hit| hit.place).collect()
    }

    fn joined_hits(&self, text: &str, key: &str) -> Vec<Hit> {
        let mut hits = self.hits(text, Reading::Literal, key);
        if escapes::has_escapes(text) {
            hits.extend(self.hits(text, Reading::Decoded, key));
        }
        joined(hits, |rule| self.rules[rule].live)
    }

    fn has_own(&self) -> bool {
        self.rules.iter().any(|named| matches!(named.rule, Rule::Own(_)))
    }

    fn hits(&self, text: &str, reading: Reading, key: &str) -> Vec<Hit> {
        let folded = Folded::new(text, reading);
        let pieces = numbers::pieces(&folded.text);
        let scan = Scan { text: &folded.text, pieces: &pieces, key };
        let mut hits = Vec::new();
        for (at, Named { rule, .. }) in self.rules.iter().enumerate() {
            let hit = |place| Hit { place: folded.original(&place), reading, cover: rule.cover(), rule: at };
            hits.extend(rule.find(scan).into_iter().map(hit));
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
            Self::National(one) => {
                numbers::find((scan.text, scan.pieces), one.made, one.length..one.length + 1, one.is_it)
            }
            Self::Email => patterns::addresses(scan.text),
            Self::Own(pattern) => pattern.find(scan.text),
        }
    }

    fn cover(&self) -> Cover {
        match self {
            Self::Card => Cover::Stars { leaves: CARD_LEAVES },
            Self::Own(pattern) => pattern.cover(),
            Self::Iban | Self::Email | Self::Phone | Self::National(_) => Cover::Stars { leaves: 0 },
        }
    }
}

impl Cover {
    fn put(&self, hit: &str, reading: Reading, shown: &mut String) {
        let leaves = match self {
            Self::Word(word) => return shown.push_str(word),
            Self::Keep => return shown.push_str(hit),
            Self::Stars { leaves } => *leaves,
        };
        let mut digits_left = reading.characters(hit).filter(|(_, c)| fold::digit(*c).is_some()).count();
        for (place, c) in reading.characters(hit) {
            let is_digit = fold::digit(c).is_some();
            let stays = if is_digit {
                digits_left <= leaves
            } else {
                !c.is_alphanumeric() || fold::DASH_LETTERS.contains(&c)
            };
            digits_left -= usize::from(is_digit);
            if stays { shown.push_str(&hit[place]) } else { shown.push(HIDDEN) }
        }
    }
}

/// The text with these places hidden.
fn covered<'h>(text: &str, hits: impl Iterator<Item = &'h Hit>) -> String {
    let mut shown = String::with_capacity(text.len());
    let mut upto = 0;
    for hit in hits {
        shown.push_str(&text[upto..hit.place.start]);
        hit.cover.put(&text[hit.place.clone()], hit.reading, &mut shown);
        upto = hit.place.end;
    }
    shown.push_str(&text[upto..]);
    shown
}

/// Hits in the order of the text, none over another: what an exception touches is not hidden, and hits that overlap are one.
fn joined(mut hits: Vec<Hit>, live: impl Fn(usize) -> bool) -> Vec<Hit> {
    let meet = |a: &Range<usize>, b: &Range<usize>| a.start < b.end && b.start < a.end;
    // Of two matches at one place, the decoded one keeps the escapes intact.
    hits.sort_by_key(|hit| (hit.place.start, hit.rule, hit.reading == Reading::Literal));
    let mut kept: Vec<Range<usize>> = Vec::new();
    for hit in hits.iter().filter(|hit| matches!(hit.cover, Cover::Keep)) {
        // Ends never decrease, so that the list can be searched.
        let end = kept.last().map_or(0, |last| last.end).max(hit.place.end);
        kept.push(hit.place.start..end);
    }
    hits.retain(|hit| {
        let nearest = kept.get(kept.partition_point(|place| place.end <= hit.place.start));
        !nearest.is_some_and(|place| meet(place, &hit.place))
    });
    let mut apart: Vec<Hit> = Vec::new();
    for hit in hits {
        match apart.last_mut().filter(|last| meet(&last.place, &hit.place)) {
            Some(last) if last.place.end < hit.place.end => {
                last.place.end = hit.place.end;
                last.cover = Cover::Stars { leaves: 0 };
                last.rule = if live(last.rule) { hit.rule } else { last.rule };
            }
            // What one of them hides for good is not shown to staff either.
            Some(last) => last.rule = if live(last.rule) { hit.rule } else { last.rule },
            None => apart.push(hit),
        }
    }
    apart
}

/// Whether there are enough digits for any rule, after one pass over the bytes of a text without foreign ones.
fn may_hold_a_number(text: &str) -> bool {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    digits >= FEWEST_DIGITS
        || (!text.is_ascii() && text.chars().filter(|c| fold::digit(*c).is_some()).count() >= FEWEST_DIGITS)
}
