//! Splits a text into *pieces* (runs of digits or letters) and classifies the gaps between them. A masking
//! rule matches a sequence of whole adjacent pieces, never a part of a piece.

use std::ops::Range;

use super::fold::DASH_LETTERS;
use super::labels::Label;

/// A run of digits, or of Latin letters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Piece {
    pub(super) range: Range<usize>,
    pub(super) is_digits: bool,
    pub(super) gap_before: Gap,
}

/// What separates a piece from the previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gap {
    Joined,
    /// A space, dash, dot or slash, or a few of them.
    Separator,
    LineBreak,
    /// Punctuation that usually separates list items, such as a comma. Only the rule for card numbers matches
    /// across such a gap.
    ListMark,
    /// Anything else, or the start of the text.
    Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CharacterSet {
    /// Only digits. The number may be directly adjacent to letters.
    Digits,
    Alphanumeric,
}

/// The maximum number of bytes between two groups of one number, whitespace included.
const GAP_BYTES_MAX: usize = 12;
/// The maximum number of punctuation characters between two groups, as in `1111---1111`.
const GAP_PUNCTUATION_MAX: usize = 3;

/// All pieces of a text that the `fold` module has normalized.
pub(super) fn split_pieces(text: &str) -> Vec<Piece> {
    let bytes = text.as_bytes();
    let mut found: Vec<Piece> = Vec::new();
    let mut at = 0;
    while let Some(start) = bytes[at..].iter().position(u8::is_ascii_alphanumeric).map(|n| at + n) {
        let is_digits = bytes[start].is_ascii_digit();
        let alike = |byte: &u8| byte.is_ascii_alphanumeric() && byte.is_ascii_digit() == is_digits;
        at = start + bytes[start..].iter().take_while(|byte| alike(byte)).count();
        let gap_before = found.last().map_or(Gap::Text, |last| classify_gap(&text[last.range.end..start]));
        found.push(Piece { range: start..at, is_digits, gap_before });
    }
    found
}

fn classify_gap(text: &str) -> Gap {
    let between = text.as_bytes();
    let symbol = text.trim_matches(' ');
    if between.len() > GAP_BYTES_MAX {
        return Gap::Text;
    }
    let punctuation = || between.iter().filter(|byte| !byte.is_ascii_whitespace());
    match between {
        [] => Gap::Joined,
        _ if symbol.strip_prefix(DASH_LETTERS) == Some("") => Gap::Separator,
        // The ideographic and the Arabic comma.
        _ if matches!(symbol, "\u{3001}" | "\u{60c}") => Gap::ListMark,
        _ if punctuation().count() > GAP_PUNCTUATION_MAX => Gap::Text,
        _ if !punctuation().all(|byte| b"-./_()".contains(byte)) => {
            if punctuation().all(|byte| b",;:*|~+\\".contains(byte)) { Gap::ListMark } else { Gap::Text }
        }
        _ if between.iter().any(|byte| matches!(byte, b'\n' | b'\r')) => Gap::LineBreak,
        _ => Gap::Separator,
    }
}

/// A folded text with its pieces, which are addressed by index.
#[derive(Clone, Copy)]
pub(super) struct Scan<'a> {
    pub(super) text: &'a str,
    pub(super) pieces: &'a [Piece],
    /// The name of the field that holds the text. Like a label in the text, this name can indicate the kind
    /// of number.
    pub(super) field_name: &'a str,
}

impl<'a> Scan<'a> {
    /// The text of a piece; empty if `at` is out of range.
    pub(super) fn piece(&self, at: usize) -> &'a str {
        self.pieces.get(at).map_or("", |piece| &self.text[piece.range.clone()])
    }

    /// The digits of a piece; empty if the piece consists of letters or `at` is out of range.
    pub(super) fn digits(&self, at: usize) -> &'a str {
        if self.pieces.get(at).is_some_and(|piece| piece.is_digits) { self.piece(at) } else { "" }
    }

    /// The numeric value of a piece, if the piece is a number that fits in a `u32`.
    pub(super) fn value(&self, at: usize) -> Option<u32> {
        self.digits(at).parse().ok()
    }

    pub(super) fn gap_before(&self, at: usize) -> Gap {
        self.pieces.get(at).map_or(Gap::Text, |piece| piece.gap_before)
    }

    /// The text between a piece and the previous piece; empty if `at` is out of range.
    pub(super) fn text_before(&self, at: usize) -> &'a str {
        let from = at.checked_sub(1).and_then(|at| self.pieces.get(at)).map_or(0, |piece| piece.range.end);
        self.pieces.get(at).map_or("", |piece| &self.text[from..piece.range.start])
    }

    pub(super) fn byte_range(&self, first: usize, last: usize) -> Range<usize> {
        self.pieces[first].range.start..self.pieces[last].range.end
    }

    pub(super) fn label_before(&self, at: usize) -> Label {
        match Label::nearest_at_end(&self.text[..self.pieces[at].range.start]) {
            Label::None if at == 0 => Label::nearest_at_end(self.field_name),
            label => label,
        }
    }
}

pub(super) fn has_lengths(pieces: &[Piece], lengths: &[usize]) -> bool {
    pieces.iter().map(|piece| piece.range.len()).eq(lengths.iter().copied())
}

/// Finds the byte ranges of all valid numbers whose length is in `lengths`. `is_valid` receives a candidate's
/// digits and uppercased letters, and the pieces that the candidate consists of. If several numbers start at
/// the same piece, the longest wins.
pub(super) fn find(
    text: &str,
    pieces: &[Piece],
    charset: CharacterSet,
    lengths: Range<usize>,
    is_valid: impl Fn(&[u8], &[Piece]) -> bool,
) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut first = 0;
    let mut characters = Vec::with_capacity(lengths.end);
    while first < pieces.len() {
        let end = longest_number_end(text, &pieces[first..], charset, &lengths, &is_valid, &mut characters);
        if let Some(end) = end {
            found.push(pieces[first].range.start..pieces[first + end].range.end);
        }
        first += end.unwrap_or(0) + 1;
    }
    found
}

/// The index of the last piece of the longest number that starts at `pieces[0]`.
fn longest_number_end(
    text: &str,
    pieces: &[Piece],
    charset: CharacterSet,
    lengths: &Range<usize>,
    is_valid: impl Fn(&[u8], &[Piece]) -> bool,
    characters: &mut Vec<u8>,
) -> Option<usize> {
    if charset == CharacterSet::Alphanumeric && pieces[0].gap_before == Gap::Joined {
        return None;
    }
    characters.clear();
    let mut last = None;
    for (at, piece) in pieces.iter().enumerate() {
        let is_adjacent = at == 0 || !matches!(piece.gap_before, Gap::Text | Gap::ListMark);
        let fits = characters.len() + piece.range.len() < lengths.end;
        if !is_adjacent || !fits || (charset == CharacterSet::Digits && !piece.is_digits) {
            break;
        }
        characters.extend(text.as_bytes()[piece.range.clone()].iter().map(u8::to_ascii_uppercase));
        let ends = charset == CharacterSet::Digits
            || pieces.get(at + 1).is_none_or(|next| next.gap_before != Gap::Joined);
        if ends && lengths.contains(&characters.len()) && is_valid(characters, &pieces[..=at]) {
            last = Some(at);
        }
    }
    last
}
