//! Finds phone numbers: international, with a trunk prefix 0 or 8, North American, or labeled as one.
//! Dates, times, decimals, amounts and parts of longer codes are not phone numbers.

use std::ops::Range;

use crate::masking::labels::Label;
use crate::masking::numbers::{Gap, Scan, has_lengths};

const DIGITS_MIN: usize = 7;
/// Digits of a national number with its trunk prefix.
const NATIONAL_DIGITS_MAX: usize = 13;
/// Digits of an international number, by E.164.
const INTERNATIONAL_DIGITS_MAX: usize = 15;

pub(in crate::masking) fn find(scan: Scan<'_>) -> Vec<Range<usize>> {
    let words = digit_words(scan);
    let mut found = Vec::new();
    let mut at = 0;
    let mut follows_phone = false;
    while at < words.len() {
        let is_inside = !follows_phone && at > 0 && continues_grouping(scan, &words[at - 1], &words[at]);
        let taken = if is_inside { None } else { number_word_count(scan, &words[at..]) };
        found.extend(taken.map(|count| scan.byte_range(words[at].start, words[at + count - 1].end - 1)));
        (at, follows_phone) = (at + taken.unwrap_or(1), taken.is_some());
    }
    found
}

/// Runs of digit pieces without whitespace between them, except those that are clearly something else.
fn digit_words(scan: Scan<'_>) -> Vec<Range<usize>> {
    let is_linked = |at: usize| {
        let left = scan.digits(at - 1);
        let right = scan.digits(at);
        !right.is_empty()
            && match scan.text_before(at) {
                "-" | "." | ":" | "_" => true,
                // Between two complete numbers, a slash or a comma makes a list.
                "/" => left.len() < DIGITS_MIN || right.len() < DIGITS_MIN,
                "," => left.len() <= 3 && (right.len() <= 3 || left == "0"),
                _ => false,
            }
    };
    let mut words = Vec::new();
    let mut first = 0;
    while first < scan.pieces.len() {
        if scan.digits(first).is_empty() {
            first += 1;
            continue;
        }
        let word = first..first + 1 + (first + 1..).take_while(|at| is_linked(*at)).count();
        first = word.end;
        if !is_date_or_time(scan, &word) && !is_decimal(scan, &word) && !has_attached_letters(scan, &word) {
            words.push(word);
        }
    }
    words
}

fn is_date_or_time(scan: Scan<'_>, word: &Range<usize>) -> bool {
    let first = word.start;
    let part = |at: usize| if at < word.len() { scan.digits(first + at) } else { "" };
    let is_at_most =
        |at: usize, max: u32| part(at).len() <= 2 && part(at).parse().is_ok_and(|value: u32| value <= max);
    let is_year = |text: &str| text.len() == 4 && (text.starts_with("19") || text.starts_with("20"));
    let day_and_month = (is_at_most(0, 31) && is_at_most(1, 12)) || (is_at_most(0, 12) && is_at_most(1, 31));
    let is_hour = |at: usize| part(at).len() == 4 && part(at) <= "2400" && part(at).ends_with(['0', '5']);
    let is_clock =
        |at: usize| is_at_most(at, 24) && is_at_most(at + 1, 59) && scan.text_before(first + at + 1) == ".";
    let follows_country = first > 0
        && scan.text_before(first - 1).ends_with('+')
        && (1..=3).contains(&scan.digits(first - 1).len());
    if scan.text_before(first).ends_with('+') || follows_country {
        return word.len() == 2 && scan.text_before(first + 1) == ":";
    }
    (first + 1..word.end).any(|at| scan.text_before(at) == ":")
        || (day_and_month && is_year(part(2)))
        || (is_year(part(0)) && is_at_most(1, 12) && is_at_most(2, 31))
        || match word.len() {
            1 => {
                part(0).len() == 8
                    && is_year(&part(0)[4..])
                    && &part(0)[2..4] <= "12"
                    && &part(0)[..2] <= "31"
            }
            2 => {
                (is_at_most(0, 12) && is_year(part(1)) && scan.text_before(first + 1) != "-")
                    || (day_and_month && scan.text_before(first + 1) != "-")
                    || (is_hour(0) && is_hour(1))
                    || is_clock(0)
            }
            3 | 6 => day_and_month && (2..word.len()).all(|at| is_at_most(at, 99)),
            4 => {
                scan.text_before(first + 2) == "-"
                    && scan.text_before(first + 1) != "-"
                    && (0..4).all(|at| is_at_most(at, 59))
            }
            _ => false,
        }
}

/// `0.1234567`, `+52.520008` or `1,234,567.00`, but not `+49.301234567`.
fn is_decimal(scan: Scan<'_>, word: &Range<usize>) -> bool {
    let whole = scan.digits(word.start);
    let fraction = scan.digits(word.start + 1);
    let is_short = !whole.starts_with('0') && fraction.len() <= DIGITS_MIN;
    (word.start + 1..word.end).any(|at| scan.text_before(at) == ",")
        || (word.len() == 2 && scan.text_before(word.start + 1) == "." && (whole == "0" || is_short))
}

/// Whether letters are attached, other than a label before the number or an extension after it.
fn has_attached_letters(scan: Scan<'_>, word: &Range<usize>) -> bool {
    let is_attached =
        |at: usize| scan.gap_before(at) == Gap::Joined || matches!(scan.text_before(at), "-" | "_");
    let left = word.start > 0
        && is_attached(word.start)
        && Label::nearest_at_end(scan.piece(word.start - 1)) != Label::Phone;
    let is_extension =
        ["x", "ext"].iter().any(|word_after| scan.piece(word.end).eq_ignore_ascii_case(word_after));
    let has_more_digits = is_attached(word.end + 1) && !scan.digits(word.end + 1).is_empty();
    let right =
        is_attached(word.end) && !is_extension && (has_more_digits || scan.piece(word.end).len() <= 2);
    left || right || scan.text_before(word.start).ends_with(['#', '$', '€', '£'])
}

/// Whether a word is one more group of a tracking number (fours) or of an amount (threes).
fn continues_grouping(scan: Scan<'_>, before: &Range<usize>, word: &Range<usize>) -> bool {
    let size = |at: usize| scan.digits(at).len();
    let is_adjacent = before.end == word.start && before.len() == 1 && scan.text_before(word.start) == " ";
    let left = size(before.start);
    let own = size(word.start);
    let next = size(word.start + 1);
    is_adjacent
        && ((left == 4 && own == 4 && next <= 4)
            || (left <= 3 && own == 3 && next == 3 && size(word.start + 2) <= 3))
}

/// The number of words in the phone number that starts at `words[0]`; `None` if no phone number starts there.
fn number_word_count(scan: Scan<'_>, words: &[Range<usize>]) -> Option<usize> {
    let first = words[0].start;
    let has_plus = scan.text_before(first).trim_end_matches([' ', '(']).ends_with('+')
        && !scan.digits(first).starts_with('0');
    let max_digits = match scan.digits(first).as_bytes() {
        [b'0', b'0', ..] | [b'0', b'1', b'1'] => INTERNATIONAL_DIGITS_MAX + 2,
        _ if has_plus => INTERNATIONAL_DIGITS_MAX,
        _ => NATIONAL_DIGITS_MAX,
    };
    let mut digits = 0;
    let mut best = None;
    let mut label = None;
    for (at, word) in words.iter().enumerate() {
        if at > 0 && (words[at - 1].end != word.start || scan.gap_before(word.start) != Gap::Separator) {
            break;
        }
        digits += word.clone().map(|piece| scan.digits(piece).len()).sum::<usize>();
        if digits > max_digits {
            let in_fours = digits == 16 && (first..word.end).all(|piece| scan.digits(piece).len() == 4);
            best = best.filter(|_| !in_fours);
            break;
        }
        if digits >= DIGITS_MIN {
            let label = *label.get_or_insert_with(|| scan.label_before(first));
            // If two phone numbers are adjacent, prefer to end the first one where the second one's leading 0
            // begins.
            let next = scan.digits(word.end);
            let is_boundary = next.is_empty() || scan.gap_before(word.end) != Gap::Separator;
            let rank = (is_boundary, next.starts_with('0') && digits >= 10, at + 1);
            best = best.max((has_plus || is_national(scan, first..word.end, label)).then_some(rank));
        }
    }
    best.map(|(_, _, count)| count)
}

fn is_national(scan: Scan<'_>, number: Range<usize>, label: Label) -> bool {
    let start = scan.digits(number.start);
    let pieces = &scan.pieces[number.clone()];
    let has_grouping = |form: &[usize]| has_lengths(pieces, form);
    let is_date = has_grouping(&[2, 2, 4]) && matches!(scan.value(number.end - 1), Some(1900..=2099));
    let is_zip = has_grouping(&[5, 4]) && scan.text_before(number.start + 1) == "-";
    let has_prefix = start.starts_with('0') && !start.starts_with("000") && !is_zip;
    let is_american = has_grouping(&[3, 3, 4]) || (has_grouping(&[1, 3, 3, 4]) && start == "1");
    // Russia, Kazakhstan and Belarus dial 8 first, which is left out before an area code in parentheses.
    let has_prefix_8 = (start == "8"
        && (has_grouping(&[1, 3, 3, 2, 2])
            || has_grouping(&[1, 4, 2, 2, 2])
            || has_grouping(&[1, 3, 3, 4])
            || has_grouping(&[1, 3, 7])))
        || (has_grouping(&[11]) && start.starts_with("89"))
        || (has_grouping(&[3, 3, 2, 2]) && scan.text_before(number.start + 1).starts_with(')'));
    match label {
        Label::Phone => !is_date,
        Label::Reference => false,
        Label::Card | Label::None => !is_date && (has_prefix || has_prefix_8 || is_american),
    }
}
