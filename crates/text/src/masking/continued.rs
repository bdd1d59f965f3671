//! Finds what is sensitive only because of earlier messages: the rest of a card number or IBAN, and a security
//! code on its own. The earlier messages are read as they are stored, so nothing unmasked is kept for this.

use std::ops::Range;

use super::builtin::security_code;
use super::escapes::Interpretation;
use super::fold::{self, Folded};
use super::labels::Label;
use super::numbers::{self, Gap, Scan, has_lengths};
use super::{
    CARD_VISIBLE_DIGITS, CODE_DIGITS_MIN, Hit, MASK_CHAR, MaskStyle, Masked, Masks, Rule, count_digits,
};

/// The most earlier messages that one number is spread over.
const EARLIER_PARTS_MAX: usize = 4;
/// The bytes on each side of a message boundary that are searched for a number and its label.
const BOUNDARY_WINDOW_BYTES: usize = 96;
/// The digits of the shortest card number or IBAN that is worth a search.
const NUMBER_DIGITS_MIN: usize = 14;
/// A longer rest of a card keeps its last digits, so that even in bold it has fewer stars than an IBAN.
const HIDDEN_REST_DIGITS_MAX: usize = 10;
const IBAN_CHARACTERS_MIN: usize = 15;
/// As in `12 2028`.
const EXPIRY_DIGITS_MAX: usize = 6;
/// A longer reply to a question for the security code is about something else.
const CODE_REPLY_BYTES_MAX: usize = 32;
/// More unmasked short numbers in a row are the answers to a menu or a survey.
const NUMBERS_AFTER_UNSEEN_CARD_MAX: usize = 8;
const REST_GROUPINGS: [&[usize]; 4] = [&[4, 4], &[4, 4, 4], &[4, 4, 3], &[6, 5]];
/// The stars of an unbroken card number of 16 digits.
const UNBROKEN_CARD_STARS: usize = 12;
/// What may surround a number that is a message of its own.
const BARE_PADDING: [char; 3] = [' ', '.', '\n'];

/// The stored messages that precede a new one.
#[derive(Clone, Debug, Default)]
pub struct EarlierMessages<'a> {
    /// Those of the same side, newest first.
    pub same_side: Vec<&'a str>,
    /// The other side's message, if it is the latest.
    pub question: Option<&'a str>,
    /// Whether to mask as after a card number, whatever the messages are.
    pub assumes_card: bool,
    /// Whether there are older events, which could not be read.
    pub is_truncated: bool,
}

/// Whether earlier messages can change how this text is masked.
#[must_use]
pub fn may_continue(text: &str) -> bool {
    text.chars().any(is_digit)
}

fn is_digit(c: char) -> bool {
    fold::digit_value(c).is_some()
}

fn with_scan<T>(text: &str, read: impl FnOnce(Scan<'_>, &Folded<'_>) -> T) -> T {
    let folded = Folded::new(text, Interpretation::Literal);
    read(Scan { text: &folded.text, pieces: &numbers::split_pieces(&folded.text), field_name: "" }, &folded)
}

/// Each run of stars, with the separators in and after it, and the text that follows it.
fn star_runs(mut text: &str) -> impl Iterator<Item = (&str, &str)> {
    std::iter::from_fn(move || {
        let run = &text[text.find(MASK_CHAR)?..];
        text = run.trim_start_matches(|c: char| c.is_whitespace() || "*-–./_".contains(c));
        Some((&run[..run.len() - text.len()], text))
    })
}

fn count_stars(run: &str) -> usize {
    run.matches(MASK_CHAR).count()
}

fn count_final_stars(text: &str) -> usize {
    text.len() - text.trim_end_matches(MASK_CHAR).len()
}

/// Masks another digit of the `card` that ends `shown`, if a typed star makes its 15 digits look like 16.
pub(super) fn keep_card_length_apparent(card: &str, shown: &mut String) {
    let at = shown.trim_end_matches(is_digit).len();
    if count_digits(card) == 15 && count_final_stars(&shown[..at]) == UNBROKEN_CARD_STARS {
        shown.replace_range(at..shown.ceil_char_boundary(at + 1), "*");
    }
}

/// The stars of each masked card number that shows its last digits.
fn masked_cards(text: &str) -> impl Iterator<Item = &str> {
    let is_card = |(run, after): &(&str, &str)| {
        let group = after.chars().take_while(|c| is_digit(*c)).count();
        let groups = after.chars().take_while(|c| is_digit(*c) || matches!(c, ' ' | '-'));
        let visible = CARD_VISIBLE_DIGITS - usize::from(count_final_stars(run) == UNBROKEN_CARD_STARS + 1);
        count_stars(run) >= CARD_VISIBLE_DIGITS
            && group <= CARD_VISIBLE_DIGITS
            && groups.filter(|c| is_digit(*c)).count() >= visible
    };
    star_runs(text).filter(is_card).map(|(run, _)| run)
}

/// Whether a stored text has a masked card number.
#[must_use]
pub fn has_masked_card(text: &str) -> bool {
    masked_cards(text).next().is_some()
}

/// Whether the stars are of a card of 16 digits, whose security code has three. The groups must fit too,
/// because Markdown adds stars to the 11 of American Express.
fn hides_sixteen_digits(run: &str) -> bool {
    let groups = run.split(|c| c != MASK_CHAR).map(str::len).filter(|stars| *stars > 0);
    groups.clone().eq([4, 4, 4]) || groups.eq([UNBROKEN_CARD_STARS])
}

/// Whether a message leaves a card number the context: an expiry date, or a short number, masked or not.
fn keeps_context(text: &str) -> bool {
    let has_expiry =
        |scan: Scan<'_>, _: &Folded<'_>| (0..scan.pieces.len()).any(|at| security_code::is_expiry(scan, at));
    let is_short_number = || !text.contains(char::is_alphabetic) && count_digits(text) <= EXPIRY_DIGITS_MAX;
    text.len() <= BOUNDARY_WINDOW_BYTES
        && (is_short_number() || text.contains('/') && with_scan(text, has_expiry))
}

/// The ends of the messages in which a number may have begun. Both are newest first. A masked part does not
/// end the number, because a customer who sees the stars may send that part again.
fn number_parts<'a>(messages: &[&'a str]) -> impl Iterator<Item = &'a str> + Clone {
    let readable = messages.iter().copied().filter(|text| !text.ends_with("****") && !has_masked_card(text));
    readable.take(EARLIER_PARTS_MAX).filter_map(up_to_last_digit)
}

fn up_to_last_digit(text: &str) -> Option<&str> {
    let text = text.trim_end_matches(|c| !is_digit(c));
    Some(&text[text.ceil_char_boundary(text.len().saturating_sub(BOUNDARY_WINDOW_BYTES))..])
        .filter(|tail| !tail.is_empty())
}

/// The first number of a text, if it is written like the rest of a card number. A new message needs the
/// groups of a card, because an unbroken number is far more often an order number.
fn card_shaped_rest(scan: Scan<'_>, folded: &Folded<'_>, is_late_edit: bool) -> Option<Range<usize>> {
    let first = scan.pieces.iter().position(|piece| piece.is_digits)?;
    let is_bare = !scan.text.contains(char::is_alphabetic);
    let is_group = |at: &usize| {
        let is_separated = scan.text_before(*at) == " "
            || scan.gap_before(*at) == Gap::Separator && (is_bare || is_late_edit);
        // A shorter group belongs to a date.
        is_separated && scan.digits(*at).len() >= CODE_DIGITS_MIN
    };
    let last = first + (first + 1..scan.pieces.len()).take_while(is_group).count();
    let is_year = |at: usize| ["19", "20"].iter().any(|century| scan.digits(at).starts_with(century));
    let is_rest = match scan.digits(first).len() {
        8 | 12 if first == last => is_late_edit,
        5..12 if scan.pieces.len() == 1 => is_late_edit && is_bare,
        _ => {
            REST_GROUPINGS.iter().any(|form| has_lengths(&scan.pieces[first..=last], form))
                && !(first..=last).all(is_year)
        }
    };
    let is_other_number = scan.text_before(first).ends_with('+')
        || !matches!(scan.label_before(first), Label::Card | Label::None);
    (is_rest && !is_other_number).then(|| folded.original_range(&scan.byte_range(first, last)))
}

impl EarlierMessages<'_> {
    /// Whether older messages cannot change how a new one is masked. Call it after adding each message.
    #[must_use]
    pub fn is_sufficient(&self) -> bool {
        self.same_side.iter().rev().nth(EARLIER_PARTS_MAX).is_some_and(|text| !keeps_context(text))
            && !self.ends_with_masked_group()
    }

    fn ends_with_masked_group(&self) -> bool {
        self.same_side.first().is_some_and(|last| last.trim_matches(BARE_PADDING) == "****")
    }

    /// Whether a card number that is too old to be read would still be the context.
    fn may_follow_unseen_card(&self) -> bool {
        self.is_truncated
            && self.same_side.iter().all(|text| keeps_context(text))
            && (self.same_side.len() <= NUMBERS_AFTER_UNSEEN_CARD_MAX
                || self.same_side.iter().any(|text| text.contains(MASK_CHAR)))
    }

    /// Whether a card number may have begun in a message that is too old to be read.
    fn may_lack_parts(&self) -> bool {
        self.is_truncated
            && self.same_side.len() < EARLIER_PARTS_MAX
            && (self.assumes_card || !self.same_side.iter().any(|text| has_masked_card(text)))
    }

    /// Whether the message at `at` has stars that may complete a card number of the messages before it.
    fn has_rest_of_card(&self, at: usize) -> bool {
        let earlier_digits = || number_parts(&self.same_side[at + 1..]).map(count_digits).sum::<usize>();
        let runs = star_runs(self.same_side[at]).map(|(run, _)| count_stars(run));
        let longest = runs.filter(|stars| (CODE_DIGITS_MIN..IBAN_CHARACTERS_MIN).contains(stars)).max();
        longest.is_some_and(|stars| earlier_digits() >= NUMBER_DIGITS_MIN.saturating_sub(stars).max(1))
    }

    /// Whether the sender has sent only an expiry date and short numbers since a card number.
    fn ends_with_card(&self) -> bool {
        let last = self.same_side.iter().position(|text| !keeps_context(text));
        let mut latest = self.same_side.iter().enumerate().take(last.map_or(usize::MAX, |at| at + 1));
        latest.any(|(at, text)| has_masked_card(text) || self.has_rest_of_card(at))
    }

    /// Whether four digits answer a question about four masked ones, and no card has so long a code. They are
    /// masked the first time, because they may be a PIN, or a group of the card number that is sent again.
    fn repeats_other_number(&self, text: &str) -> bool {
        let has_no_long_code = |(at, text): (usize, &&str)| {
            if has_masked_card(text) {
                masked_cards(text).all(hides_sixteen_digits)
            } else {
                !self.has_rest_of_card(at)
            }
        };
        count_digits(text) == 4
            && self.question.is_some()
            && self.ends_with_masked_group()
            && self.same_side.iter().any(|text| has_masked_card(text))
            && self.same_side.iter().enumerate().all(has_no_long_code)
    }

    fn security_codes(&self, text: &str) -> Vec<Range<usize>> {
        if count_digits(text) < CODE_DIGITS_MIN {
            return Vec::new();
        }
        let follows_card = self.assumes_card
            || self.ends_with_card()
            || self.may_follow_unseen_card() && keeps_context(text);
        let is_asked =
            text.len() <= CODE_REPLY_BYTES_MAX && self.question.is_some_and(security_code::mentions_code);
        if !follows_card && !is_asked {
            return Vec::new();
        }
        with_scan(text, |scan, folded| {
            let mut found = security_code::find(scan, Some(0));
            let is_bare = scan.text.trim_matches(BARE_PADDING).bytes().all(|byte| byte.is_ascii_digit());
            let is_bare_code = is_bare && !self.repeats_other_number(text);
            let mut numbers = (0..scan.pieces.len()).filter(|at| scan.pieces[*at].is_digits);
            if let (Some(at), None) = (numbers.next(), numbers.next())
                && security_code::is_code_shaped(scan, at)
                && (is_bare_code || is_asked && scan.label_before(at) != Label::Reference)
            {
                found.push(scan.byte_range(at, at));
            }
            found.iter().map(|range| folded.original_range(range)).collect()
        })
    }
}

impl Masks {
    /// Like [`Self::mask`], for a message that follows others.
    #[must_use]
    pub fn mask_after<'a>(&self, earlier: &EarlierMessages<'_>, text: &'a str) -> Masked<'a> {
        if !may_continue(text) {
            return self.mask(text);
        }
        let mut found = Vec::from_iter(self.rest_of_number(earlier, text));
        if let Some(card) = self.rules.iter().position(|named| matches!(named.rule, Rule::Card)) {
            // Without the earlier parts, there is no check digit to go by.
            if found.is_empty() && earlier.may_lack_parts() {
                let rest =
                    with_scan(text, |scan, folded| card_shaped_rest(scan, folded, earlier.assumes_card));
                found.extend(rest.map(|range| fully_masked_hit(range, card)));
            }
            found.extend(earlier.security_codes(text).into_iter().map(|range| fully_masked_hit(range, card)));
        }
        if found.is_empty() {
            self.mask(text)
        } else {
            self.mask_hits(text, &self.merged_hits_with(text, "", found))
        }
    }

    /// Joins the last digits of earlier messages to the first ones of `text`, and finds a number that spans
    /// them. A short new part is masked whole, because the earlier parts stay readable.
    fn rest_of_number(&self, earlier: &EarlierMessages<'_>, text: &str) -> Option<Hit> {
        let start = text.find(is_digit)?;
        let new = &text[start..text.floor_char_boundary(start + BOUNDARY_WINDOW_BYTES)];
        let tails = number_parts(&earlier.same_side);
        // Most numbers are too short, and must cost no allocation.
        if tails.clone().chain([new]).map(count_digits).sum::<usize>() < NUMBER_DIGITS_MIN {
            return None;
        }
        let mut later = new.to_owned();
        for tail in tails {
            let joined = format!("{tail} {later}");
            let boundary = joined.len() - new.len();
            let spans = |hit: &Hit| {
                let is_account = matches!(self.rules[hit.rule].rule, Rule::Card | Rule::Iban);
                is_account && hit.range.start < tail.len() && hit.range.end > boundary
            };
            if let Some(hit) = self.merged_hits(&joined, "").into_iter().find(spans) {
                let rest = fully_masked_hit(start..start + hit.range.end - boundary, hit.rule);
                let is_long = count_digits(&text[rest.range.clone()]) > HIDDEN_REST_DIGITS_MAX;
                return Some(if is_long {
                    Hit { style: self.rules[hit.rule].rule.style(), ..rest }
                } else {
                    rest
                });
            }
            later = joined.trim_start_matches(|c| !is_digit(c)).to_owned();
        }
        None
    }
}

const fn fully_masked_hit(range: Range<usize>, rule: usize) -> Hit {
    Hit {
        range,
        interpretation: Interpretation::Literal,
        style: MaskStyle::Stars { visible_digits: 0 },
        rule,
    }
}
