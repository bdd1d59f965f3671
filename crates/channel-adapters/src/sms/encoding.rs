//! The default alphabet of 3GPP TS 23.038 (GSM-7), one septet per byte, and UCS-2, which phones read as
//! big-endian UTF-16.

use icu_normalizer::ComposingNormalizerBorrowed;

/// The septet that selects the extension table for the next one.
const ESCAPE: u8 = 0x1B;

/// The default alphabet by septet. The entry of [`ESCAPE`] is not a character of the alphabet.
#[rustfmt::skip]
const DEFAULT_ALPHABET: [char; 128] = [
    '@', '£', '$', '¥', 'è', 'é', 'ù', 'ì', 'ò', 'Ç', '\n', 'Ø', 'ø', '\r', 'Å', 'å',
    'Δ', '_', 'Φ', 'Γ', 'Λ', 'Ω', 'Π', 'Ψ', 'Σ', 'Θ', 'Ξ', '\u{1B}', 'Æ', 'æ', 'ß', 'É',
    ' ', '!', '"', '#', '¤', '%', '&', '\'', '(', ')', '*', '+', ',', '-', '.', '/',
    '0', '1', '2', '3', '4', '5', '6', '7', '8', '9', ':', ';', '<', '=', '>', '?',
    '¡', 'A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I', 'J', 'K', 'L', 'M', 'N', 'O',
    'P', 'Q', 'R', 'S', 'T', 'U', 'V', 'W', 'X', 'Y', 'Z', 'Ä', 'Ö', 'Ñ', 'Ü', '§',
    '¿', 'a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l', 'm', 'n', 'o',
    'p', 'q', 'r', 's', 't', 'u', 'v', 'w', 'x', 'y', 'z', 'ä', 'ö', 'ñ', 'ü', 'à',
];

#[rustfmt::skip]
const EXTENSION_TABLE: [(u8, char); 10] = [
    (0x0A, '\u{0C}'), (0x14, '^'), (0x28, '{'), (0x29, '}'), (0x2F, '\\'),
    (0x3C, '['), (0x3D, '~'), (0x3E, ']'), (0x40, '|'), (0x65, '€'),
];

/// The encoding of a whole message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    Gsm7,
    Ucs2,
}

impl Encoding {
    /// GSM-7 if it can represent every character of the text.
    #[must_use]
    pub fn for_text(text: &str) -> Self {
        if first_non_gsm7(text).is_none() { Self::Gsm7 } else { Self::Ucs2 }
    }

    /// The length of a text in septets or UTF-16 code units.
    pub(super) fn unit_count(self, text: &str) -> usize {
        match self {
            Self::Gsm7 => text.chars().map(|c| if extension_septet(c).is_some() { 2 } else { 1 }).sum(),
            Self::Ucs2 => text.encode_utf16().count(),
        }
    }
}

/// Normalizes to NFC. An accent typed as a combining character would otherwise force UCS-2.
#[must_use]
pub fn normalize(text: &str) -> String {
    ComposingNormalizerBorrowed::new_nfc().normalize(text).into_owned()
}

/// The first character that forces UCS-2.
#[must_use]
pub fn first_non_gsm7(text: &str) -> Option<char> {
    text.chars().find(|&c| basic_septet(c).is_none() && extension_septet(c).is_none())
}

/// Encodes as unpacked septets; `None` if a character is not in the alphabet.
#[must_use]
pub fn encode_gsm7(text: &str) -> Option<Vec<u8>> {
    let mut septets = Vec::with_capacity(text.len());
    for c in text.chars() {
        match basic_septet(c) {
            Some(septet) => septets.push(septet),
            None => septets.extend([ESCAPE, extension_septet(c)?]),
        }
    }
    Some(septets)
}

/// Decodes unpacked septets. As the standard requires, an unknown extension reads as the default alphabet's
/// character, and an escape without one as a space. A byte above 127 becomes U+FFFD.
#[must_use]
pub fn decode_gsm7(septets: &[u8]) -> String {
    let plain = |septet: u8| {
        DEFAULT_ALPHABET.get(usize::from(septet)).copied().unwrap_or(char::REPLACEMENT_CHARACTER)
    };
    let mut septets = septets.iter().copied();
    let mut text = String::new();
    while let Some(septet) = septets.next() {
        if septet != ESCAPE {
            text.push(plain(septet));
            continue;
        }
        text.push(match septets.next() {
            None | Some(ESCAPE) => ' ',
            Some(next) => {
                EXTENSION_TABLE.iter().find(|entry| entry.0 == next).map_or(plain(next), |entry| entry.1)
            }
        });
    }
    text
}

/// Encodes as big-endian UTF-16.
#[must_use]
pub fn encode_ucs2(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_be_bytes).collect()
}

/// Decodes big-endian UTF-16. An unpaired surrogate or a trailing odd byte becomes U+FFFD, so join the parts
/// of a message before decoding.
#[must_use]
pub fn decode_ucs2(bytes: &[u8]) -> String {
    let unit = |pair: &[u8]| pair.try_into().map_or(0xFFFD, u16::from_be_bytes);
    String::from_utf16_lossy(&bytes.chunks(2).map(unit).collect::<Vec<_>>())
}

fn basic_septet(c: char) -> Option<u8> {
    (0..)
        .zip(DEFAULT_ALPHABET)
        .find(|&(septet, known)| known == c && septet != ESCAPE)
        .map(|(septet, _)| septet)
}

fn extension_septet(c: char) -> Option<u8> {
    EXTENSION_TABLE.iter().find(|entry| entry.1 == c).map(|entry| entry.0)
}
