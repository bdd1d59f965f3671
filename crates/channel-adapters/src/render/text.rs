//! Cuts text to a channel's length limits.

use unicode_segmentation::UnicodeSegmentation;

use crate::LengthUnit;

/// Splits text into pieces of at most `limit`, at a line break or space where possible. Only the white space
/// around a cut is dropped. Blank text has no pieces.
#[must_use]
pub fn split_text(text: &str, limit: usize, unit: LengthUnit) -> Vec<String> {
    let mut pieces = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let end = prefix_end(rest, limit, unit);
        let (piece, after) = rest.split_at(if end == rest.len() { end } else { break_before(rest, end) });
        pieces.push(piece.trim_end().to_owned());
        rest = after.trim_start();
    }
    pieces
}

/// Shortens text to `limit`, ending it with an ellipsis if anything was cut.
#[must_use]
pub fn truncate(text: &str, limit: usize, unit: LengthUnit) -> String {
    if unit.length(text) <= limit {
        return text.to_owned();
    }
    let end = prefix_end(text, limit.saturating_sub(unit.length("…")), unit);
    format!("{}…", text[..end].trim_end())
}

/// Replaces every run of white space with one space.
#[must_use]
pub fn collapse_whitespace(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The end of the longest prefix within `limit`: whole graphemes if one fits, and at least one character.
fn prefix_end(text: &str, limit: usize, unit: LengthUnit) -> usize {
    let fitting = |pieces: &mut dyn Iterator<Item = &str>| -> usize {
        let mut used = 0;
        let fits = |piece: &&str| {
            used += unit.length(piece);
            used <= limit
        };
        pieces.take_while(fits).map(str::len).sum()
    };
    match fitting(&mut text.graphemes(true)) {
        0 => fitting(&mut text.split_inclusive(|_| true)).max(text.chars().next().map_or(0, char::len_utf8)),
        end => end,
    }
}

/// Moves a cut back to a line break in the second half of the piece, or else to the last space, which keeps
/// words and links whole.
fn break_before(text: &str, end: usize) -> usize {
    let piece = &text[..end];
    if text[end..].starts_with('\n') {
        return end;
    }
    let line = piece.rfind('\n').filter(|&at| at >= end / 2);
    let word = || if text[end..].starts_with(' ') { Some(end) } else { piece.rfind([' ', '\n']) };
    line.or_else(word).filter(|&at| at > 0).unwrap_or(end)
}
