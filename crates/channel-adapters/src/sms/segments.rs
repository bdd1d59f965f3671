//! How a text divides into the segments that carriers transmit and bill.

use unicode_segmentation::UnicodeSegmentation;

use super::Encoding;

/// The units that fit into a single segment, and into each segment of a message with the six-byte
/// concatenation header.
const fn segment_capacities(encoding: Encoding) -> (usize, usize) {
    match encoding {
        Encoding::Gsm7 => (160, 153),
        Encoding::Ucs2 => (70, 67),
    }
}

/// Splits a text into segments, all of which use [`Encoding::for_text`] the whole text. An escape sequence or a
/// surrogate pair is never split, and a grapheme only if it is longer than a segment.
#[must_use]
pub fn segments(text: &str) -> Vec<&str> {
    segments_in(text, Encoding::for_text(text))
}

/// Like [`segments`], in an encoding that the caller has chosen.
#[must_use]
pub fn segments_in(text: &str, encoding: Encoding) -> Vec<&str> {
    let (single, concatenated) = segment_capacities(encoding);
    if encoding.unit_count(text) <= single {
        return vec![text];
    }
    let pieces = text.graphemes(true).flat_map(|grapheme| {
        let is_oversized = encoding.unit_count(grapheme) > concatenated;
        grapheme.split_inclusive(move |_: char| is_oversized)
    });
    let mut segments = Vec::new();
    let mut start = 0;
    let mut end = 0;
    let mut used = 0;
    for piece in pieces {
        let units = encoding.unit_count(piece);
        if used + units > concatenated {
            segments.push(&text[start..end]);
            (start, used) = (end, 0);
        }
        end += piece.len();
        used += units;
    }
    segments.push(&text[start..]);
    segments
}

/// The number of segments that a text is billed as, without normalizing it.
#[must_use]
pub fn segment_count(text: &str) -> usize {
    segments(text).len()
}
