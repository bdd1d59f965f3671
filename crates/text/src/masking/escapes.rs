//! Decodes percent encoding, backslash escapes and Markdown, so that the masking rules see what a reader sees.

use std::ops::Range;

/// How deep an escape may itself be escaped, as in a URL inside a URL (`%2520`).
const NESTING_MAX: usize = 3;
/// The longest emphasis marker. A longer run of stars is a masked value.
const EMPHASIS_BYTES_MAX: usize = 3;
/// What markup stands for: the word joiner, which `fold` removes.
const WORD_JOINER: char = '\u{2060}';

/// One interpretation of a text. It is unknown whether a text is encoded, so the rules try each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Interpretation {
    /// Every character stands for itself.
    Literal,
    /// `%20`, `+`, `\n`, `\u0020` and `&nbsp;` stand for other characters.
    Decoded,
    /// Emphasis markers, backticks, escaping backslashes and the syntax of links are invisible.
    Formatted,
}

impl Interpretation {
    /// The characters of a text, each with the bytes that encode it.
    pub(super) fn characters(self, text: &str) -> impl Iterator<Item = (Range<usize>, char)> {
        let mut at = 0;
        std::iter::from_fn(move || {
            let literal = text[at..].chars().next()?;
            let decoded = match self {
                Self::Literal => None,
                Self::Decoded => decode_escape(text.as_bytes(), at),
                Self::Formatted => markup_width(text.as_bytes(), at).map(|width| (width, WORD_JOINER)),
            };
            let (width, c) = decoded.unwrap_or((literal.len_utf8(), literal));
            at += width;
            Some((at - width..at, c))
        })
    }
}

/// Whether the decoded reading differs from the literal one.
pub(super) fn has_escapes(text: &str) -> bool {
    let may_start = |(_, byte): &(usize, u8)| matches!(byte, b'%' | b'\\' | b'&' | b'+');
    text.bytes().enumerate().filter(may_start).any(|(at, _)| decode_escape(text.as_bytes(), at).is_some())
}

/// Whether the formatted reading differs from the literal one. A bracket alone starts no link.
pub(super) fn has_markup(text: &str) -> bool {
    let may_start = |(_, byte): &(usize, u8)| matches!(byte, b'*' | b'_' | b'~' | b'`' | b']' | b'\\');
    text.bytes().enumerate().filter(may_start).any(|(at, _)| markup_width(text.as_bytes(), at).is_some())
}

/// The width of the markup at this offset. Markers need not be paired, because renderers pair them differently.
fn markup_width(text: &[u8], at: usize) -> Option<usize> {
    match &text[at..] {
        [b'[' | b'`', ..] => Some(1),
        [b'\\', next, ..] => next.is_ascii_punctuation().then_some(1),
        [b']', b'(', target @ ..] => {
            // Stopping at the next link keeps the time linear.
            let end = (0..target.len()).find(|at| matches!(target[*at..], [b')', ..] | [b']', b'(', ..]))?;
            (target[end] == b')').then_some(end + 3)
        }
        rest @ [sign @ (b'*' | b'_' | b'~'), ..] => {
            let width = rest.iter().take(EMPHASIS_BYTES_MAX + 1).take_while(|byte| *byte == sign).count();
            let sides = [*text[..at].last().unwrap_or(&b' '), *rest.get(width).unwrap_or(&b' ')];
            // As in `a_b` and `2 * 3`. Only a star can emphasize part of a word.
            let is_content = width == 1 && *sign != b'*' && sides.iter().all(u8::is_ascii_alphanumeric)
                || sides.iter().all(u8::is_ascii_whitespace);
            (width <= EMPHASIS_BYTES_MAX && sides[0] != *sign && !is_content).then_some(width)
        }
        _ => None,
    }
}

/// The width and meaning of the escape at this offset.
fn decode_escape(text: &[u8], at: usize) -> Option<(usize, char)> {
    let rest = &text[at..];
    match rest[0] {
        b'%' => decode_percent(rest),
        b'\\' => {
            // Each level of JSON inside JSON doubles the backslashes.
            let extra =
                rest[1..].iter().take((1 << NESTING_MAX) - 1).take_while(|byte| **byte == b'\\').count();
            decode_backslash(&rest[extra..]).map(|(width, c)| (extra + width, c))
        }
        b'&' => rest.starts_with(b"&nbsp;").then_some((6, ' ')),
        // After a space, a plus is the sign of an amount or of a phone number.
        b'+' => (at > 0 && !text[at - 1].is_ascii_whitespace()).then_some((1, ' ')),
        _ => None,
    }
}

fn decode_percent(text: &[u8]) -> Option<(usize, char)> {
    let mut bytes = [0; 4];
    let mut at = 0;
    for length in 1..=bytes.len() {
        let (width, byte) = percent_byte(&text[at..])?;
        (bytes[length - 1], at) = (byte, at + width);
        if let Ok(decoded) = std::str::from_utf8(&bytes[..length]) {
            return decoded.chars().next().map(|c| (at, c));
        }
    }
    None
}

fn percent_byte(text: &[u8]) -> Option<(usize, u8)> {
    let digits = text.strip_prefix(b"%")?;
    let pair = |level: usize| parse_hex(digits.get(level * 2..level * 2 + 2)?).map(|byte| byte as u8);
    // Encoders escape punctuation and non-ASCII bytes only: `%2541` is a percent sign followed by 41.
    let is_escape = |byte: u8| !byte.is_ascii_alphanumeric() && (byte >= b' ' || byte.is_ascii_whitespace());
    let is_wrapper = |level: &usize| pair(*level) == Some(b'%') && pair(level + 1).is_some_and(is_escape);
    let level = (0..NESTING_MAX).take_while(is_wrapper).count();
    Some((3 + level * 2, pair(level)?))
}

/// One JSON escape that stands for a line break, a tab, a slash or a code point.
pub(super) fn decode_backslash(text: &[u8]) -> Option<(usize, char)> {
    let unit = |at: usize| parse_hex(text.get(at..at + 6)?.strip_prefix(b"\\u")?);
    match text.get(1)? {
        b'n' => Some((2, '\n')),
        b'r' => Some((2, '\r')),
        b't' => Some((2, '\t')),
        b'/' => Some((2, '/')),
        b'u' => {
            let first = unit(0)?;
            let c = char::decode_utf16([first, unit(6).unwrap_or(0)]).next()?;
            Some(c.map_or((6, char::REPLACEMENT_CHARACTER), |c| (6 * c.len_utf16(), c)))
        }
        _ => None,
    }
}

fn parse_hex(digits: &[u8]) -> Option<u16> {
    digits.iter().try_fold(0, |sum, digit| Some(sum * 16 + char::from(*digit).to_digit(16)? as u16))
}
