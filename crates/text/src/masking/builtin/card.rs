//! Finds payment card numbers. One number in ten passes the Luhn check, so the card network, the digit
//! grouping and the surrounding text must also fit. The more common the network, the less other evidence is
//! required.

use std::ops::{Range, RangeInclusive};

use super::security_code::is_expiry;
use crate::masking::labels::Label;
use crate::masking::numbers::{Gap, Scan, has_lengths};

const DIGITS_MIN: usize = 12;
const DIGITS_MAX: usize = 19;

/// Groupings that cards are printed in, besides groups of four.
const PRINTED_GROUPINGS: [&[usize]; 5] = [&[4, 6, 5], &[4, 6, 4], &[4, 5, 6], &[4, 3, 3, 3], &[6, 13]];

pub(in crate::masking) fn find(scan: Scan<'_>) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut digits = Vec::new();
    let mut first = 0;
    let mut follows_card = false;
    while first < scan.pieces.len() {
        let last = best_last_piece(scan, first, follows_card, &mut digits);
        found.extend(last.map(|last| scan.byte_range(first, last)));
        (first, follows_card) = (last.unwrap_or(first) + 1, last.is_some());
    }
    found
}

/// The last piece of the card number that starts at `first`. Among several candidates, one from a known
/// network wins over one from a merely possible network. Ties go to the longer number, because masking it
/// leaves fewer digits readable.
fn best_last_piece(scan: Scan<'_>, first: usize, follows_card: bool, digits: &mut Vec<u8>) -> Option<usize> {
    digits.clear();
    let mut best = None;
    for last in first..scan.pieces.len() {
        let more = scan.digits(last);
        if more.is_empty()
            || digits.len() + more.len() > DIGITS_MAX
            || (last > first && scan.gap_before(last) == Gap::Text)
        {
            break;
        }
        digits.extend_from_slice(more.as_bytes());
        if digits.len() < DIGITS_MIN {
            continue;
        }
        let candidate = Candidate { scan, first, last, follows_card, digits, network: classify(digits) };
        if candidate.is_card() {
            best = best.max(Some((candidate.network >= NetworkClass::Regional, last)));
        }
    }
    best.map(|(_, last)| last)
}

/// The pieces `first..=last`, read as one number.
struct Candidate<'a> {
    scan: Scan<'a>,
    first: usize,
    last: usize,
    follows_card: bool,
    digits: &'a [u8],
    network: NetworkClass,
}

impl Candidate<'_> {
    fn is_card(&self) -> bool {
        if self.network == NetworkClass::None || self.is_in_code() {
            false
        } else if self.first == self.last {
            self.is_unbroken_card()
        } else if self.ends_in_other_number() {
            false
        } else if self.has_printed_grouping() {
            self.is_printed_card()
        } else {
            self.is_irregular_card()
        }
    }

    fn is_unbroken_card(&self) -> bool {
        let next = self.last + 1;
        let is_amount = self.scan.text_before(next) == "." && !self.scan.digits(next).is_empty();
        let is_phone = self.digits.len() <= 15 && self.scan.text_before(self.first).ends_with('+');
        let is_other = is_amount || is_phone;
        !self.is_fraction()
            && match self.network {
                NetworkClass::Major => true,
                NetworkClass::Regional => {
                    self.has_label_or_expiry() || (!is_other && self.label() != Label::Reference)
                }
                NetworkClass::Possible => !is_other && self.has_label_or_expiry(),
                NetworkClass::None => false,
            }
    }

    fn is_printed_card(&self) -> bool {
        let scan = self.scan;
        let first = self.first;
        let is_marked = self.pieces_after_gaps().any(|at| scan.gap_before(at) == Gap::ListMark);
        // Two phone numbers (`2612 3456 / 9123 4567`) or two decimals (`4111.1111 1111.1111`).
        let is_pair = self.has_grouping(&[4, 4, 4, 4]) && {
            let outer = scan.text_before(first + 1);
            let middle = scan.text_before(first + 2);
            outer != middle
                && scan.gap_before(first + 2) != Gap::LineBreak
                && (outer == "." || middle.contains('/'))
        };
        let continues = self.left_groups() > 0 || self.right_groups() > 0;
        if is_marked || is_pair {
            let is_grouped = scan.text_before(first + 1).len() == 1 || !self.is_list();
            let is_plain = !is_pair && self.is_uniform() && is_grouped && self.network == NetworkClass::Major;
            return self.is_isolated() && (is_plain || self.has_label_or_expiry());
        }
        match self.network {
            NetworkClass::Major | NetworkClass::Regional if continues => self.is_card_among_groups(),
            NetworkClass::Major | NetworkClass::Regional => true,
            NetworkClass::Possible => {
                let is_usual = (13..=16).contains(&self.digits.len())
                    && self.is_uniform()
                    && self.label() != Label::Reference;
                !continues && self.is_isolated() && (is_usual || self.has_label_or_expiry())
            }
            NetworkClass::None => false,
        }
    }

    /// Whether the groups are separate numbers: references, a sum, or a series such as `4010, 4020, 4035`.
    fn is_list(&self) -> bool {
        let scan = self.scan;
        let ascends = |at: usize| {
            let previous = scan.digits(at - 1);
            let own = scan.digits(at);
            previous < own && previous[..1] == own[..1]
        };
        self.label() == Label::Reference
            || scan.text_before(self.last).contains('+')
            || self.pieces_after_gaps().all(ascends)
    }

    /// Whether a card number appears among further groups of four digits. One extra group may be a PIN, a
    /// year or an amount, and several before the card may be a phone number. A run that starts with 9, or
    /// that continues further, is a tracking number.
    fn is_card_among_groups(&self) -> bool {
        let left = self.left_groups();
        let right = self.right_groups();
        let label = self.label();
        let is_usps = self.scan.digits(self.first - left).starts_with('9');
        let ends_run = self.scan.digits(self.last + 1).is_empty() || self.has_expiry();
        let is_likely = match (left, self.network) {
            (0, _) => right == 1,
            (_, NetworkClass::Major) => ends_run || left + right == 1,
            _ => false,
        };
        (is_likely && !is_usps && label != Label::Reference) || label == Label::Card
    }

    /// Whether this is a card number with unusual grouping: pairs, single digits, a missing or misplaced
    /// space, or a wrapped line.
    fn is_irregular_card(&self) -> bool {
        let scan = self.scan;
        let first = self.first;
        if self.network < NetworkClass::Regional || !self.is_isolated() || self.has_non_card_grouping() {
            return false;
        }
        let separator = |at: usize| scan.text_before(at).trim();
        let mut inline =
            self.pieces_after_gaps().filter(|at| scan.gap_before(*at) != Gap::LineBreak).map(separator);
        let usual = inline.next().unwrap_or_default();
        if !inline.all(|other| other == usual) || !matches!(usual, "" | "-" | "." | "_") {
            return false;
        }
        let lines = self.pieces_after_gaps().filter(|at| scan.gap_before(*at) == Gap::LineBreak).count();
        let size = |at: usize| scan.digits(at).len();
        let is_even = self.pieces_after_gaps().all(|at| size(at) == size(first));
        let is_column = lines == self.last - first && is_even;
        // A range, or a decimal.
        let is_span = self.last == first + 1 && !usual.is_empty();
        let is_tidy = is_even || (first..self.last).all(|at| size(at).is_multiple_of(4));
        let is_plain = lines <= 1 && !is_column && !is_span && usual != ".";
        let is_likely =
            is_plain && (self.network == NetworkClass::Major || (is_tidy && self.digits.len() == 16));
        self.has_label_or_expiry() || (is_likely && self.label() == Label::None)
    }

    /// Whether the grouping is that of an amount, a phone number, a marketplace order or two dates.
    fn has_non_card_grouping(&self) -> bool {
        let scan = self.scan;
        let first = self.first;
        let size = |at: usize| scan.digits(at).len();
        let is_amount = size(first) <= 3 && self.pieces_after_gaps().all(|at| size(at) == 3);
        let is_phone = scan.text_before(first).ends_with('+')
            || [size(first), size(first + 1), size(first + 2)] == [3, 3, 4];
        let is_date = |day: &[u8]| {
            matches!(
                day,
                [b'0'..=b'3', _, b'0' | b'1', _, b'1', b'9', _, _]
                    | [b'0'..=b'3', _, b'0' | b'1', _, b'2', b'0', _, _]
            )
        };
        is_amount || is_phone || self.has_grouping(&[3, 7, 7]) || is_date(&self.digits[..8])
    }

    fn has_printed_grouping(&self) -> bool {
        let size = |at: usize| self.scan.digits(at).len();
        let in_fours = (self.first..self.last).all(|at| size(at) == 4) && size(self.last) <= 4;
        let is_decimal = self.last == self.first + 1 && matches!(self.scan.text_before(self.last), "." | ",");
        in_fours || (!is_decimal && PRINTED_GROUPINGS.iter().any(|form| self.has_grouping(form)))
    }

    /// Whether the last piece is the month of an expiry date, or an amount or a time, after the number.
    fn ends_in_other_number(&self) -> bool {
        let own = self.scan.text_before(self.last);
        let next = self.scan.text_before(self.last + 1);
        let goes_on =
            matches!(next, "/" | "." | "," | ":" | "-") && !self.scan.digits(self.last + 1).is_empty();
        self.scan.digits(self.last).len() <= 2 && goes_on && own != next
    }

    fn has_label_or_expiry(&self) -> bool {
        self.has_expiry() || self.label() == Label::Card
    }

    /// Whether `12/28`, `12/2028`, `exp` or `cvv` follows.
    fn has_expiry(&self) -> bool {
        let scan = self.scan;
        let next = self.last + 1;
        let is_word = ["exp", "expires", "expiry", "cvv", "cvc"]
            .iter()
            .any(|word| scan.piece(next).eq_ignore_ascii_case(word));
        scan.gap_before(next) != Gap::Text && (is_word || is_expiry(scan, next))
    }

    /// How many groups of four continue the grouping on the left, up to two.
    fn left_groups(&self) -> usize {
        let scan = self.scan;
        let separator = self.scan.text_before(self.first + 1);
        let is_group = |at: &usize| {
            let is_year = matches!(scan.text_before(*at), "/" | ".") && scan.text_before(*at) != separator;
            scan.digits(*at).len() == 4 && scan.text_before(at + 1) == separator && !is_year
        };
        if self.follows_card { 0 } else { (0..self.first).rev().take(2).take_while(is_group).count() }
    }

    /// How many groups continue the grouping on the right, up to two. An expiry date, a security code and a
    /// second card do not count.
    fn right_groups(&self) -> usize {
        let scan = self.scan;
        let next = self.last + 1;
        let continues =
            |at: usize| scan.text_before(at) == scan.text_before(self.last) && !scan.digits(at).is_empty();
        let size = |at: usize| if continues(at) { scan.digits(at).len() } else { 0 };
        let is_expiry =
            scan.value(next).is_some_and(|value| matches!((value / 100, value % 100), (1..=12, 20..=49)));
        if size(next) != 4 || (is_expiry && size(next + 1) != 2) {
            return 0;
        }
        let second: Vec<u8> =
            (next..next + 4).flat_map(|at| scan.digits(at).bytes().take(DIGITS_MAX)).collect();
        let lengths = [14, 15, 16].into_iter().filter_map(|length| second.get(..length));
        let is_card = lengths.map(classify).any(|network| network >= NetworkClass::Regional);
        if is_card { 0 } else { 1 + usize::from(matches!(size(next + 1), 2 | 4)) }
    }

    /// Whether no other digits belong to the same run, apart from an expiry date or a security code.
    fn is_isolated(&self) -> bool {
        let scan = self.scan;
        let next = self.last + 1;
        let is_linked = |at: usize| {
            scan.gap_before(at) == Gap::Separator || scan.text_before(at) == scan.text_before(self.last)
        };
        let left = self.first > 0 && !scan.digits(self.first - 1).is_empty() && is_linked(self.first);
        let right = !scan.digits(next).is_empty() && is_linked(next);
        let is_code =
            scan.digits(next).len() == 3 && scan.digits(next + 1).is_empty() && scan.text_before(next) == " ";
        let is_dashed = scan.text_before(next) == "-" && !scan.piece(next).is_empty();
        let follows_date =
            left && scan.text_before(self.first - 1) == "/" && scan.text_before(self.first) != "/";
        (!left || follows_date || self.follows_card)
            && ((!right && !is_dashed) || is_code || self.has_expiry())
    }

    /// Whether the digits are the fractional part of a decimal, and not an item of a list.
    fn is_fraction(&self) -> bool {
        let (scan, Some(whole)) = (self.scan, self.first.checked_sub(1)) else { return false };
        let is_number = (1..=9).contains(&scan.digits(whole).len())
            && scan.gap_before(whole) != Gap::Joined
            && !matches!(scan.text_before(whole), "/" | ".");
        let is_list = scan.text_before(whole) == "," || scan.text_before(self.last + 1) == ",";
        is_number
            && !self.has_expiry()
            && (scan.text_before(self.first) == "." || (scan.text_before(self.first) == "," && !is_list))
    }

    /// Whether the digits are part of a hash or another code that mixes digits and letters.
    fn is_in_code(&self) -> bool {
        let scan = self.scan;
        let next = self.last + 1;
        let is_mixed = |letters: usize, beyond: usize| {
            let letters = scan.piece(letters);
            scan.gap_before(beyond) == Gap::Joined
                && (letters.len() <= 2 || letters.bytes().all(|c| c.is_ascii_hexdigit()))
        };
        let left = scan.gap_before(self.first) == Gap::Joined;
        let right = scan.gap_before(next) == Gap::Joined;
        (left && is_mixed(self.first - 1, self.first - 1))
            || (right && is_mixed(next, next + 1))
            || (left
                && self.network < NetworkClass::Major
                && scan.piece(self.first - 1).len() <= 3
                && !self.has_label_or_expiry())
    }

    fn is_uniform(&self) -> bool {
        self.pieces_after_gaps().all(|at| self.scan.text_before(at) == self.scan.text_before(self.last))
    }

    /// The indexes of all pieces of this number except the first, which are those preceded by an inner gap.
    fn pieces_after_gaps(&self) -> Range<usize> {
        self.first + 1..self.last + 1
    }

    fn has_grouping(&self, form: &[usize]) -> bool {
        has_lengths(&self.scan.pieces[self.first..=self.last], form)
    }

    fn label(&self) -> Label {
        self.scan.label_before(self.first)
    }
}

/// How strongly the prefix and length of a number suggest a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NetworkClass {
    None,
    /// A card may have them, but so do many other numbers: 13-digit Visa, UATP, fuel and store cards.
    Possible,
    /// A regional network, or a rare length.
    Regional,
    /// The usual length of a worldwide network.
    Major,
}

/// The first four digits, the lengths, and the class. The first row that matches counts.
const ISSUER_RANGES: [(RangeInclusive<u16>, RangeInclusive<usize>, NetworkClass); 29] = [
    (4000..=4999, 16..=16, NetworkClass::Major),    // Visa
    (5100..=5599, 16..=16, NetworkClass::Major),    // Mastercard
    (2221..=2720, 16..=16, NetworkClass::Major),    // Mastercard
    (3400..=3499, 15..=15, NetworkClass::Major),    // American Express
    (3700..=3799, 15..=15, NetworkClass::Major),    // American Express
    (3528..=3589, 16..=16, NetworkClass::Major),    // JCB, LankaPay
    (6011..=6011, 16..=16, NetworkClass::Major),    // Discover
    (6440..=6599, 16..=16, NetworkClass::Major),    // Discover, Elo, RuPay, Troy, Verve
    (6200..=6299, 16..=16, NetworkClass::Major),    // UnionPay
    (4000..=4999, 19..=19, NetworkClass::Regional), // Visa, V Pay
    (2200..=2205, 16..=19, NetworkClass::Regional), // Mir, Borica, PayPak
    (3000..=3059, 14..=14, NetworkClass::Regional), // Diners Club
    (3095..=3095, 14..=14, NetworkClass::Regional), // Diners Club
    (3600..=3699, 14..=15, NetworkClass::Regional), // Diners Club
    (3800..=3999, 14..=14, NetworkClass::Regional), // Diners Club
    (3000..=3399, 16..=19, NetworkClass::Regional), // Diners Club, JCB, T-Union
    (3500..=3699, 16..=19, NetworkClass::Regional), // JCB, RuPay, Diners Club
    (3800..=3999, 16..=19, NetworkClass::Regional), // Diners Club, Hipercard
    (5000..=5099, 16..=19, NetworkClass::Regional), // Maestro, Elo, Aura, Dankort, Meeza, RuPay, Verve
    (5600..=6999, 16..=19, NetworkClass::Regional), // Maestro, UnionPay, RuPay, Hipercard, Shetab, girocard
    (8100..=8299, 16..=19, NetworkClass::Regional), // UnionPay, RuPay
    (8600..=8600, 16..=16, NetworkClass::Regional), // Uzcard
    (9000..=9999, 16..=16, NetworkClass::Regional), // National schemes: Troy, Humo, Napas, Belkart, Mada
    (9704..=9704, 19..=19, NetworkClass::Regional), // Napas
    (1946..=1946, 16..=19, NetworkClass::Regional), // GPN
    (1000..=1999, 15..=15, NetworkClass::Possible), // UATP, early JCB
    (2131..=2131, 15..=15, NetworkClass::Possible), // Early JCB
    (4000..=6999, 12..=13, NetworkClass::Possible), // Early Visa, short Maestro
    (3000..=9999, 14..=19, NetworkClass::Possible),
];

/// The class of a number of at least four ASCII digits; `None` if its Luhn check digit is wrong.
fn classify(digits: &[u8]) -> NetworkClass {
    let prefix = digits.iter().take(4).fold(0, |sum, digit| sum * 10 + u16::from(digit - b'0'));
    let row = ISSUER_RANGES
        .iter()
        .find(|(prefixes, lengths, _)| prefixes.contains(&prefix) && lengths.contains(&digits.len()));
    row.filter(|_| passes_luhn(digits)).map_or(NetworkClass::None, |(_, _, network)| *network)
}

fn passes_luhn(digits: &[u8]) -> bool {
    let sum = digits.iter().rev().enumerate().fold(0, |sum, (at, digit)| {
        let value = u32::from(digit - b'0') * if at % 2 == 1 { 2 } else { 1 };
        sum + value / 10 + value % 10
    });
    sum % 10 == 0
}
