//! Masks the decoded strings, keys and numbers of a JSON text. The result is valid JSON, and everything that
//! no rule matches stays byte for byte, which parsing and serializing the document would not guarantee.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::ops::Range;

use super::escapes::{Interpretation, decode_backslash};
use super::{DistinctKeys, Hit, MaskStyle, Masked, Masks};

/// Levels of JSON inside a JSON string that stay valid. Deeper levels are masked as text.
pub(super) const NESTING_MAX: usize = 3;

/// A string, with its quotes, or a number.
pub(super) struct Token {
    range: Range<usize>,
    is_key: bool,
}

/// Whether a text is a JSON object, array or string.
#[must_use]
pub fn is_json(text: &str) -> bool {
    tokens(text).is_some()
}

/// The strings and numbers of a text that consists of JSON tokens, with punctuation between all values.
pub(super) fn tokens(text: &str) -> Option<Vec<Token>> {
    if !text.trim_ascii_start().starts_with(['{', '[', '"']) {
        return None;
    }
    let bytes = text.as_bytes();
    let mut tokens = Vec::<Token>::new();
    let mut at = 0;
    let mut after_value = false;
    let mut depth = 0_usize;
    while let Some(byte) = bytes.get(at) {
        let start = at;
        at += 1;
        match byte {
            b' ' | b'\t' | b'\r' | b'\n' => {}
            b'{' | b'[' if !after_value => depth += 1,
            b'}' | b']' => (after_value, depth) = (true, depth.checked_sub(1)?),
            b',' if after_value && depth > 0 => after_value = false,
            b':' if after_value && depth > 0 => {
                tokens.last_mut().filter(|key| bytes[key.range.start] == b'"')?.is_key = true;
                after_value = false;
            }
            _ if after_value => return None,
            _ => {
                at = start + value_width(&bytes[start..])?;
                tokens.extend(
                    (!byte.is_ascii_alphabetic()).then_some(Token { range: start..at, is_key: false }),
                );
                after_value = true;
            }
        }
    }
    (depth == 0).then_some(tokens)
}

fn value_width(text: &[u8]) -> Option<usize> {
    if let Some(word) = ["true", "false", "null"].iter().find(|word| text.starts_with(word.as_bytes())) {
        return Some(word.len());
    }
    if text[0] == b'"' {
        let mut at = 1;
        loop {
            match text.get(at)? {
                b'"' => return Some(at + 1),
                b'\\' => at += decode_escape(&text[at..])?.0,
                ..0x20 => return None,
                _ => at += 1,
            }
        }
    }
    let digits = |from: usize| {
        let count = text[from..].iter().take_while(|byte| byte.is_ascii_digit()).count();
        (count > 0).then_some(from + count)
    };
    let mut at = digits(usize::from(text[0] == b'-'))?;
    if text.get(at) == Some(&b'.') {
        at = digits(at + 1)?;
    }
    if matches!(text.get(at), Some(b'e' | b'E')) {
        at = digits(at + 1 + usize::from(matches!(text.get(at + 1), Some(b'+' | b'-'))))?;
    }
    Some(at)
}

fn decode_escape(text: &[u8]) -> Option<(usize, char)> {
    match text.get(1)? {
        b'"' => Some((2, '"')),
        b'\\' => Some((2, '\\')),
        b'b' => Some((2, '\u{8}')),
        b'f' => Some((2, '\u{c}')),
        _ => decode_backslash(text),
    }
}

impl Token {
    fn unquoted_range(&self, text: &str) -> Range<usize> {
        let quote = usize::from(text.as_bytes()[self.range.start] == b'"');
        self.range.start + quote..self.range.end - quote
    }

    fn decode<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let mut rest = &text[self.unquoted_range(text)];
        let mut decoded = String::new();
        while let Some(at) = rest.find('\\') {
            let (width, c) = decode_escape(&rest.as_bytes()[at..]).unwrap_or((1, '\\'));
            decoded.push_str(&rest[..at]);
            decoded.push(c);
            rest = &rest[at + width..];
        }
        if decoded.is_empty() { Cow::Borrowed(rest) } else { Cow::Owned(decoded + rest) }
    }
}

fn push_quoted(out: &mut String, value: &str) {
    out.push('"');
    for c in value.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            c if c.is_control() => {
                // Writing to a string cannot fail.
                let _ = write!(out, "\\u{:04x}", u32::from(c));
            }
            c => out.push(c),
        }
    }
    out.push('"');
}

impl Masks {
    /// Masks each token. A masked number becomes a string.
    pub(super) fn mask_json<'a>(&self, text: &'a str, tokens: &[Token], depth: usize) -> Masked<'a> {
        let spanning = self.spanning_hits(text);
        let mut shown = String::new();
        let mut revealable = String::new();
        let mut hits = Vec::new();
        let mut copied = 0;
        let mut has_revealable = false;
        let mut keys = DistinctKeys::default();
        let mut key = Cow::Borrowed("");
        for token in tokens {
            let value = token.decode(text);
            let content = token.unquoted_range(text);
            let hit = spanning.get(spanning.partition_point(|hit| hit.range.end <= content.start));
            let masked = match hit.filter(|hit| hit.range.start < content.end) {
                Some(hit) if !matches!(hit.style, MaskStyle::Keep) => mask_whole(&value, hit.rule),
                Some(hit) if hit.range.start <= content.start && content.end <= hit.range.end => {
                    Masked::unchanged(&value)
                }
                _ => self.mask_nested(&value, if token.is_key { "" } else { &key }, depth + 1),
            };
            if let Cow::Owned(new) = masked.text {
                let new = if token.is_key { keys.distinct(&value, new) } else { new };
                has_revealable |= masked.revealable_text.is_some();
                for (out, value) in
                    [(&mut shown, &new), (&mut revealable, masked.revealable_text.as_ref().unwrap_or(&new))]
                {
                    out.push_str(&text[copied..token.range.start]);
                    push_quoted(out, value);
                }
                copied = token.range.end;
                hits.extend(masked.matched_rules);
            }
            if token.is_key {
                key = value;
            }
        }
        if hits.is_empty() {
            return Masked::unchanged(text);
        }
        let rest = &text[copied..];
        Masked {
            text: Cow::Owned(shown + rest),
            matched_rules: hits,
            revealable_text: has_revealable.then(|| revealable + rest),
        }
    }

    /// Matches of custom patterns that include JSON syntax, such as `"pin":\d+`, in order and not
    /// overlapping.
    fn spanning_hits(&self, text: &str) -> Vec<Hit> {
        if !self.has_custom() {
            return Vec::new();
        }
        let mut hits = self.hits(text, Interpretation::Literal, "");
        hits.retain(|hit| text[hit.range.clone()].contains('"'));
        hits.sort_by_key(|hit| hit.range.start);
        hits.dedup_by(|hit, earlier| {
            let overlaps = hit.range.start < earlier.range.end;
            if overlaps {
                earlier.range.end = earlier.range.end.max(hit.range.end);
            }
            overlaps
        });
        hits
    }
}

fn mask_whole(value: &str, rule: usize) -> Masked<'static> {
    let mut shown = String::new();
    MaskStyle::Stars { visible_digits: 0 }.write_masked(value, Interpretation::Literal, &mut shown);
    Masked { text: Cow::Owned(shown), matched_rules: vec![rule], revealable_text: None }
}
