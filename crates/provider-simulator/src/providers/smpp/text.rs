//! The text of a short message, as a phone writes and reads it.

pub(super) const GSM: u8 = 0;
pub(super) const UCS2: u8 = 8;
const ESCAPE: u8 = 0x1B;
/// The default alphabet of 3GPP TS 23.038.
const GSM_ALPHABET: &str = "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞ\u{1B}ÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?\
                        ¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà";
/// The characters that follow an escape, and their codes.
const GSM_EXTENSION_CHARS: &str = "\u{C}^{}\\[~]|€";
const EXTENDED_CODES: [u8; 10] = [10, 20, 40, 41, 47, 60, 61, 62, 64, 101];

/// The bytes that fit into one segment, after a header of this length.
pub(super) const fn segment_capacity(data_coding: u8, header_bytes: usize) -> usize {
    let free = 140_usize.saturating_sub(header_bytes);
    if data_coding == GSM { free * 8 / 7 } else { free / 2 * 2 }
}

/// The data coding and the parts. Like some phones, it cuts anywhere, even inside a character. The reference
/// has 8 or 16 bits, by turns.
pub(super) fn split(text: &str, serial: u64) -> (u8, Vec<Vec<u8>>) {
    let septets: Option<Vec<Vec<u8>>> = text.chars().map(septets).collect();
    let (data_coding, bytes) = match septets {
        Some(septets) => (GSM, septets.concat()),
        None => (UCS2, text.encode_utf16().flat_map(u16::to_be_bytes).collect()),
    };
    if bytes.len() <= segment_capacity(data_coding, 0) {
        return (data_coding, vec![bytes]);
    }
    let [.., high, low] = serial.to_be_bytes();
    let start = if serial.is_multiple_of(2) { vec![5, 0, 3, low] } else { vec![6, 8, 4, high, low] };
    let chunks = bytes.chunks(segment_capacity(data_coding, 7));
    let total = u8::try_from(chunks.len()).unwrap_or(u8::MAX);
    let part = |(number, chunk): (u8, &[u8])| [&start[..], &[total, number], chunk].concat();
    (data_coding, (1..=total).zip(chunks).map(part).collect())
}

fn septets(character: char) -> Option<Vec<u8>> {
    let position = |table: &str| table.chars().position(|known| known == character);
    match position(GSM_ALPHABET) {
        Some(code) => Some(vec![code as u8]),
        None => Some(vec![ESCAPE, EXTENDED_CODES[position(GSM_EXTENSION_CHARS)?]]),
    }
}

/// `None` unless the bytes are whole characters.
pub(super) fn decode(data_coding: u8, bytes: &[u8]) -> Option<String> {
    if data_coding == UCS2 {
        let units = bytes.chunks(2).map(|pair| pair.try_into().ok().map(u16::from_be_bytes));
        return String::from_utf16(&units.collect::<Option<Vec<u16>>>()?).ok();
    }
    let mut bytes = bytes.iter();
    let mut text = String::new();
    while let Some(&code) = bytes.next() {
        let character = if code == ESCAPE {
            let code = bytes.next()?;
            GSM_EXTENSION_CHARS.chars().nth(EXTENDED_CODES.iter().position(|known| known == code)?)
        } else {
            GSM_ALPHABET.chars().nth(code.into())
        };
        text.push(character?);
    }
    Some(text)
}
