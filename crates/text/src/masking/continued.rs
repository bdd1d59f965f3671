//! Finds what is sensitive only because of earlier messages: the rest of a card number or IBAN, and a security
//! code on its own. The earlier messages are read as they are stored, so nothing unmasked is kept for this.

use std::ops::Range;

use super::builtin::security_code;
use super::escapes::Interpretation;
use super::fold::{self, Folded};
use super::labels::Label;
use super::numbers::{self, Scan};
use super::{CARD_VISIBLE_DIGITS, Hit, MaskStyle, Masked, Masks, Rule, count_digits};

/// The most earlier messages that one number is spread over.
pub const EARLIER_MESSAGES_MAX: usize = 4;
/// The bytes on each side of a message boundary that are searched for a number and its label.
const BOUNDARY_WINDOW_BYTES: usize = 96;
/// The digits of the shortest card number or IBAN that is worth a search.
const NUMBER_DIGITS_MIN: usize = 14;
/// A longer run of stars is an IBAN.
const CARD_DIGITS_MAX: usize = 19;
/// A longer reply to a question for the security code is about something else.
const CODE_REPLY_BYTES_MAX: usize = 32;

/// The stored messages that precede a new one.
#[derive(Clone, Debug, Default)]
pub struct EarlierMessages<'a> {
    /// Those of the same side, newest first.
    pub same_side: Vec<&'a str>,
    /// The other side's message, if it is the latest.
    pub question: Option<&'a str>,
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
    read(Scan { text: &folded.text, pieces: &numbers::pieces(&folded.text), field_name: "" }, &folded)
}

/// Whether a stored text has a masked card number, or ends with the masked rest of one.
fn has_masked_card(text: &str) -> bool {
    let is_last_group = |(at, _)| {
        let rest: &str = &text[at..];
        let digits = rest.trim_start_matches(['*', ' ', '-', '.']).chars().take_while(|c| is_digit(*c));
        digits.count() == CARD_VISIBLE_DIGITS
    };
    let last_run = text.chars().rev().take_while(|c| matches!(c, '*' | ' ' | '-' | '.'));
    let ends_with_rest = text.ends_with("****") && last_run.filter(|c| *c == '*').count() <= CARD_DIGITS_MAX;
    ends_with_rest || text.match_indices("****").take(BOUNDARY_WINDOW_BYTES).any(is_last_group)
}

fn up_to_last_digit(text: &str) -> Option<&str> {
    let text = text.trim_end_matches(|c| !is_digit(c));
    Some(&text[text.ceil_char_boundary(text.len().saturating_sub(BOUNDARY_WINDOW_BYTES))..])
        .filter(|tail| !tail.is_empty())
}

impl EarlierMessages<'_> {
    /// Whether the sender's last message has a card number, not counting one with its expiry date.
    fn ends_with_card(&self) -> bool {
        let has_expiry = |scan: Scan<'_>, _: &Folded<'_>| {
            (0..scan.pieces.len()).any(|at| security_code::is_expiry(scan, at))
        };
        let is_expiry = |text: &str| {
            text.len() <= BOUNDARY_WINDOW_BYTES && text.contains('/') && with_scan(text, has_expiry)
        };
        let last = self.same_side.iter().find(|text| has_masked_card(text) || !is_expiry(text));
        last.is_some_and(|text| has_masked_card(text))
    }

    fn security_codes(&self, text: &str) -> Vec<Range<usize>> {
        let follows_card = self.ends_with_card();
        let is_asked =
            text.len() <= CODE_REPLY_BYTES_MAX && self.question.is_some_and(security_code::mentions_code);
        if !follows_card && !is_asked {
            return Vec::new();
        }
        with_scan(text, |scan, folded| {
            let mut found = security_code::find(scan, Some(0));
            let is_bare = scan.text.trim_matches([' ', '.', '\n']).bytes().all(|byte| byte.is_ascii_digit());
            let mut numbers = (0..scan.pieces.len()).filter(|at| scan.pieces[*at].is_digits);
            if let (Some(at), None) = (numbers.next(), numbers.next())
                && security_code::is_code_shaped(scan, at)
                && (is_bare || is_asked && scan.label_before(at) != Label::Reference)
            {
                found.push(scan.byte_range(at, at));
            }
            found.iter().map(|place| folded.original_range(place)).collect()
        })
    }
}

impl Masks {
    /// Like [`Self::mask`], for a message that follows others.
    #[must_use]
    pub fn mask_after<'a>(&self, earlier: &EarlierMessages<'_>, text: &'a str) -> Masked<'a> {
        let mut found = Vec::from_iter(self.rest_of_number(earlier, text));
        if let Some(card) = self.rules.iter().position(|named| matches!(named.rule, Rule::Card)) {
            found.extend(earlier.security_codes(text).into_iter().map(|place| whole(place, card)));
        }
        if found.is_empty() {
            self.mask(text)
        } else {
            self.covering(text, &self.merged_with(text, "", found))
        }
    }

    /// Joins the last digits of earlier messages to the first ones of `text`, and finds a number that spans
    /// them. All of its new part is masked, because the earlier parts stay readable.
    fn rest_of_number(&self, earlier: &EarlierMessages<'_>, text: &str) -> Option<Hit> {
        let start = text.find(is_digit)?;
        let new = &text[start..text.floor_char_boundary(start + BOUNDARY_WINDOW_BYTES)];
        let tails = earlier.same_side.iter().take_while(|message| !has_masked_card(message));
        let tails = tails.filter_map(|message| up_to_last_digit(message));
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
                is_account && hit.place.start < tail.len() && hit.place.end > boundary
            };
            if let Some(hit) = self.merged_hits(&joined, "").into_iter().find(spans) {
                return Some(whole(start..start + hit.place.end - boundary, hit.rule));
            }
            later = joined.trim_start_matches(|c| !is_digit(c)).to_owned();
        }
        None
    }
}

const fn whole(place: Range<usize>, rule: usize) -> Hit {
    Hit { place, reading: Interpretation::Literal, cover: MaskStyle::Stars { visible_digits: 0 }, rule }
}
