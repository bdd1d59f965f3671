//! Decodes text files: UTF-8, or UTF-16 with a byte order mark, with any line ending.

use std::fmt;

/// Why a file cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodeError {
    /// The line, counted from 1.
    pub line: usize,
    pub problem: String,
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.problem)
    }
}

impl std::error::Error for DecodeError {}

/// Decodes a file, and converts its line endings to line feeds.
///
/// # Errors
/// For any other encoding, with the line.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    // Concatenated files have further byte order marks.
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace("\n\u{feff}", "\n");
    match text.find(|c| c == '\0' || (is_malformed && c == char::REPLACEMENT_CHARACTER)) {
        Some(at) => Err(DecodeError {
            line: 1 + text[..at].matches('\n').count(),
            problem: "the text is not UTF-8: save the file as UTF-8".to_owned(),
        }),
        None => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CONTENT: &str = "title = \"Köln 👩‍🚀\"\n\n[x]\n";

    fn utf16_bytes(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to_bytes).collect()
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
        ] {
            assert_eq!(decode(&saved).as_deref(), Ok(CONTENT), "{saved:x?}");
        }
        assert_eq!(decode("\u{feff}a\n\u{feff}b\n".as_bytes()).as_deref(), Ok("a\nb\n"), "two files in one");
        assert_eq!(decode(b"").as_deref(), Ok(""));
    }

    #[test]
    fn invalid_unicode_is_reported_with_its_line() {
        let line = |bytes: &[u8]| decode(bytes).unwrap_err().line;
        assert_eq!(line(b"a\r\nb = \"caf\xe9\"\r\n"), 2);
        assert_eq!(line(b"a\rb\r\x80"), 3);
        assert_eq!(line(&[0xff, 0xfe, b'a', 0, b'\n', 0, 0, 0xd8, b'b', 0]), 2);
        assert_eq!(line(&utf16_bytes(CONTENT, u16::to_le_bytes)), 1, "UTF-16 without a byte order mark");
    }
}
