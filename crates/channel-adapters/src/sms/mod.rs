//! SMS text: normalization, the GSM-7 and UCS-2 encodings, segments, and opt-out keywords.

mod encoding;
mod keywords;
mod segments;

pub use encoding::{Encoding, decode_gsm7, decode_ucs2, encode_gsm7, encode_ucs2, first_non_gsm7, normalize};
pub use keywords::{Keyword, parse_keyword};
pub use segments::{segment_count, segments, segments_in};
