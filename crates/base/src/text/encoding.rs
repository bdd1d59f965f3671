//! Decodes text files as editors and spreadsheets save them: UTF-8 or UTF-16, with or without a byte order
//! mark, and with any line ending. Other encodings are reported, never guessed.

use std::fmt;

/// Why a file cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// The line, counted from 1.
    pub line: usize,
    pub problem: String,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.problem)
    }
}

impl std::error::Error for Unreadable {}

/// Decodes UTF-8 or UTF-16, and converts line endings to line feeds.
///
/// # Errors
/// For any other encoding, with the line and the probable character.
pub fn text(bytes: &[u8]) -> Result<String, Unreadable> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes)?,
        // These files start with an ASCII character, which has one zero byte in UTF-16.
        [1..=255, 0, ..] => utf16(bytes, u16::from_le_bytes)?,
        [0, 1..=255, ..] => utf16(bytes, u16::from_be_bytes)?,
        _ => std::str::from_utf8(bytes).map_err(|error| not_utf8(bytes, error.valid_up_to()))?.to_owned(),
    };
    Ok(with_line_feeds(text))
}

/// Normalizes line endings and removes byte order marks, including those of concatenated files.
fn with_line_feeds(text: String) -> String {
    let text = if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text };
    if !text.contains('\u{feff}') {
        return text;
    }
    let text = text.replace("\n\u{feff}", "\n");
    text.strip_prefix('\u{feff}').map(ToOwned::to_owned).unwrap_or(text)
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, Unreadable> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let read: String = char::decode_utf16(pairs.iter().map(|pair| unit(*pair)))
        .map(|character| character.unwrap_or(char::REPLACEMENT_CHARACTER))
        .collect();
    let broken = read.find(char::REPLACEMENT_CHARACTER).or((!rest.is_empty()).then_some(read.len()));
    match broken {
        None => Ok(read),
        Some(at) => Err(Unreadable {
            line: line(read.as_bytes(), at),
            problem: "this is UTF-16 with a damaged character: save the file as UTF-8".to_owned(),
        }),
    }
}

/// The error for an invalid UTF-8 byte, with its meaning in Windows-1252.
fn not_utf8(bytes: &[u8], at: usize) -> Unreadable {
    let byte = bytes.get(at).copied().unwrap_or_default();
    let character = windows_1252(byte);
    let is =
        if character.is_control() { String::new() } else { format!("; in Windows-1252 it is {character}") };
    let problem = format!("the byte {byte:02X} is not UTF-8{is}: save the file as UTF-8");
    Unreadable { line: line(bytes, at), problem }
}

fn windows_1252(byte: u8) -> char {
    const HIGH: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    let place = usize::from(byte).checked_sub(0x80);
    place.and_then(|place| HIGH.chars().nth(place)).unwrap_or(char::from(byte))
}

/// The line number of a byte offset. A lone carriage return also ends a line.
fn line(bytes: &[u8], at: usize) -> usize {
    let before = &bytes[..at.min(bytes.len())];
    let ends = before.iter().zip(before.iter().skip(1).chain([&0]));
    1 + ends.filter(|(byte, next)| **byte == b'\n' || (**byte == b'\r' && **next != b'\n')).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CONTENT: &str = "title = \"Köln 👩‍🚀\"\n\n[x]\n";

    fn utf16_bytes(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn every_encoding_and_line_ending_decodes_to_the_same_text() {
        let windows = CONTENT.replace('\n', "\r\n");
        let marked = format!("\u{feff}{windows}");
        for saved in [
            CONTENT.into(),
            windows.clone().into_bytes(),
            CONTENT.replace('\n', "\r").into_bytes(),
            marked.clone().into_bytes(),
            utf16_bytes(&marked, u16::to_le_bytes),
            utf16_bytes(&marked, u16::to_be_bytes),
            utf16_bytes(CONTENT, u16::to_le_bytes),
            utf16_bytes(CONTENT, u16::to_be_bytes),
        ] {
            assert_eq!(text(&saved).as_deref(), Ok(CONTENT), "{saved:x?}");
        }
        assert_eq!(text("\u{feff}a\n\u{feff}b\n".as_bytes()).as_deref(), Ok("a\nb\n"), "two files in one");
        assert_eq!(text(b"").as_deref(), Ok(""));
    }

    #[test]
    fn invalid_unicode_is_reported_with_its_line() {
        let error = |bytes: &[u8]| text(bytes).unwrap_err().to_string();
        assert_eq!(
            error(b"a\r\nb = \"caf\xe9\"\r\n"),
            "line 2: the byte E9 is not UTF-8; in Windows-1252 it is é: save the file as UTF-8"
        );
        assert!(
            error(b"a\rb\r\x80").starts_with("line 3: the byte 80 is not UTF-8; in Windows-1252 it is €")
        );
        assert!(
            error(&[0xff, 0xfe, b'a', 0, b'\n', 0, 0, 0xd8, b'b', 0]).starts_with("line 2: this is UTF-16")
        );
    }
}
