//! Normalizes (*folds*) a text for the masking rules. Digits of every script and full-width forms become
//! ASCII, the variants of spaces, dashes and dots are unified, and invisible characters are removed. Each
//! offset in the folded text can be mapped back to the original text, so that masking changes only what a
//! rule matched.

use std::borrow::Cow;
use std::ops::Range;

use super::escapes::Interpretation;

/// The code point of each script's digit zero, in ascending order. The digits 1 to 9 have the next nine code
/// points.
const DIGIT_ZEROS: [u32; 77] = [
    0x30, 0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6, 0xe50,
    0xed0, 0xf20, 0x1040, 0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0, 0x1c40,
    0x1c50, 0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0, 0xff10, 0x104a0, 0x10d30, 0x10d40,
    0x11066, 0x110f0, 0x11136, 0x111d0, 0x112f0, 0x11450, 0x114d0, 0x11650, 0x116c0, 0x116d0, 0x116da,
    0x11730, 0x118e0, 0x11950, 0x11bf0, 0x11c50, 0x11d50, 0x11da0, 0x11de0, 0x11f50, 0x16130, 0x16a60,
    0x16ac0, 0x16b50, 0x16d70, 0x1ccf0, 0x1d7ce, 0x1d7d8, 0x1d7e2, 0x1d7ec, 0x1d7f6, 0x1e140, 0x1e2f0,
    0x1e4f0, 0x1e5f1, 0x1e950, 0x1fbf0,
];

pub(super) fn digit_value(c: char) -> Option<u8> {
    if c.is_ascii() {
        return c.is_ascii_digit().then(|| c as u8 - b'0');
    }
    let code = u32::from(c);
    let zero = DIGIT_ZEROS[DIGIT_ZEROS.partition_point(|zero| *zero <= code) - 1];
    (code < zero + 10).then(|| (code - zero) as u8)
}

/// Letters that people type instead of a dash on Japanese, Korean and Arabic keyboards. These letters also
/// occur in words, so they are not folded.
pub(super) const DASH_LETTERS: [char; 4] = ['\u{30fc}', '\u{ff70}', '\u{3161}', '\u{640}'];

/// The normalized form of a character; `None` if the character is ignored.
pub(super) fn fold_char(c: char) -> Option<char> {
    match c {
        '\u{b}' | '\u{c}' => Some('\n'),
        _ if c.is_ascii() => Some(c),
        // Soft hyphen, joiners, direction marks, variation selectors, the keycap and the byte order mark.
        '\u{ad}'
        | '\u{34f}'
        | '\u{61c}'
        | '\u{180e}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}'
        | '\u{20e3}'
        | '\u{fe00}'..='\u{fe0f}'
        | '\u{feff}' => None,
        '\u{2010}'..='\u{2015}' | '\u{2043}' | '\u{2212}' | '\u{fe58}' | '\u{fe63}' => Some('-'),
        '\u{b7}' | '\u{2022}' | '\u{2024}' | '\u{2027}' | '\u{22c5}' | '\u{30fb}' | '\u{3002}' => Some('.'),
        '\u{85}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        // Full-width forms of ASCII.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0),
        _ if c.is_whitespace() => Some(' '),
        _ => Some(digit_value(c).map_or(c, |value| char::from(b'0' + value))),
    }
}

/// A normalized text, with a mapping back to offsets in the original text.
#[derive(Debug)]
pub(super) struct Folded<'a> {
    pub(super) text: Cow<'a, str>,
    /// For each byte of `text`, the offset and width of its character in the original. Empty if `text` is the
    /// unchanged original.
    original_spans: Vec<(u32, u32)>,
}

impl<'a> Folded<'a> {
    pub(super) fn new(original: &'a str, interpretation: Interpretation) -> Self {
        if interpretation == Interpretation::Literal && original.is_ascii() {
            return Self { text: Cow::Borrowed(original), original_spans: Vec::new() };
        }
        let mut text = String::with_capacity(original.len());
        let mut spans = Vec::with_capacity(original.len());
        for (range, c) in interpretation.characters(original) {
            if let Some(shown) = fold_char(c) {
                text.push(shown);
                spans.resize(text.len(), (range.start as u32, range.len() as u32));
            }
        }
        Self { text: Cow::Owned(text), original_spans: spans }
    }

    pub(super) fn original_range(&self, part: &Range<usize>) -> Range<usize> {
        if self.original_spans.is_empty() {
            return part.clone();
        }
        let ((start, _), (last, width)) =
            (self.original_spans[part.start], self.original_spans[part.end - 1]);
        start as usize..last as usize + width as usize
    }
}
