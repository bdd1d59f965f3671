//! Encodes text as the segments of a message, and decodes it by its data coding.

use holdfast_channel_adapters::sms::{self, Encoding};

const DEFAULT_ALPHABET: u8 = 0x00;
const UCS2: u8 = 0x08;

/// What an SMS center means by data coding 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alphabet {
    /// GSM-7, one septet per byte.
    Gsm,
    /// ISO 8859-1, which the SMS center converts to GSM-7.
    Latin1,
}

/// The content of one `submit_sm`.
#[derive(Clone, PartialEq, Eq)]
pub struct Segment {
    pub data_coding: u8,
    /// Whether `bytes` start with a user data header.
    pub has_header: bool,
    pub bytes: Vec<u8>,
}

/// The text must fit into 255 segments, which the adapter's length limit ensures.
pub(crate) fn encode(text: &str, alphabet: Alphabet, reference: u8) -> Vec<Segment> {
    let text = sms::normalize(text);
    let (encoding, data_coding) = match encode_default(&text, alphabet) {
        Some(_) => (Encoding::Gsm7, DEFAULT_ALPHABET),
        None => (Encoding::Ucs2, UCS2),
    };
    let pieces = sms::segments_in(&text, encoding);
    let total = u8::try_from(pieces.len()).unwrap_or(u8::MAX);
    let segment = |(number, piece): (u8, &str)| {
        let mut bytes = if total > 1 { vec![5, 0, 3, reference, total, number] } else { Vec::new() };
        bytes.extend(match encoding {
            Encoding::Gsm7 => encode_default(piece, alphabet).unwrap_or_default(),
            Encoding::Ucs2 => sms::encode_ucs2(piece),
        });
        Segment { data_coding, has_header: total > 1, bytes }
    };
    (1..=total).zip(pieces).map(segment).collect()
}

/// `None` unless every character reaches the phone unchanged. The radio link always carries GSM-7.
fn encode_default(text: &str, alphabet: Alphabet) -> Option<Vec<u8>> {
    let septets = sms::encode_gsm7(text)?;
    match alphabet {
        Alphabet::Gsm => Some(septets),
        Alphabet::Latin1 => text.chars().map(|character| u8::try_from(character).ok()).collect(),
    }
}

/// `None` for binary data and unknown character sets. Codings from 0x10 are those of 3GPP TS 23.038, which add
/// a message class or a waiting indicator.
pub(crate) fn decode(bytes: &[u8], data_coding: u8, alphabet: Alphabet) -> Option<String> {
    let latin1 = || bytes.iter().copied().map(char::from).collect();
    match data_coding {
        DEFAULT_ALPHABET | 0x10..=0x13 | 0xC0..=0xDF | 0xF0..=0xF3 => Some(match alphabet {
            Alphabet::Gsm => sms::decode_gsm7(bytes),
            Alphabet::Latin1 => latin1(),
        }),
        0x01 | 0x03 => Some(latin1()),
        UCS2 | 0x18..=0x1B | 0xE0..=0xEF => Some(sms::decode_ucs2(bytes)),
        _ => None,
    }
}
