//! Text files as editors, Windows and spreadsheets save them: with a byte order mark, in UTF-16, with line ends of their own. What they
//! hold comes out the same. Never opens a file, and never guesses an encoding: what is not Unicode is named.

use std::fmt;

/// Why bytes are no text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// The line, counted from 1.
    pub line: usize,
    /// What is wrong with it.
    pub problem: String,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.problem)
    }
}

impl std::error::Error for Unreadable {}

/// The text of a file: UTF-8 or UTF-16, its lines ended by line feeds.
///
/// # Errors
/// When it is neither, with the line and what it probably is.
pub fn text(bytes: &[u8]) -> Result<String, Unreadable> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes)?,
        // Every file that is read here begins with a plain character, of which UTF-16 shows half.
        [1..=255, 0, ..] => utf16(bytes, u16::from_le_bytes)?,
        [0, 1..=255, ..] => utf16(bytes, u16::from_be_bytes)?,
        _ => std::str::from_utf8(bytes).map_err(|error| foreign(bytes, error.valid_up_to()))?.to_owned(),
    };
    Ok(with_line_feeds(text))
}

/// Takes marks away, also those of files that were put together, and gives lines the one end.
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
        .map(|letter| letter.unwrap_or(char::REPLACEMENT_CHARACTER))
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

/// Names the letter that Windows-1252 has for a byte that UTF-8 does not know there.
fn foreign(bytes: &[u8], at: usize) -> Unreadable {
    let byte = bytes.get(at).copied().unwrap_or_default();
    let letter = windows_1252(byte);
    let is = if letter.is_control() { String::new() } else { format!("; in Windows-1252 it is {letter}") };
    let problem = format!("the byte {byte:02X} is not UTF-8{is}: save the file as UTF-8");
    Unreadable { line: line(bytes, at), problem }
}

fn windows_1252(byte: u8) -> char {
    const HIGH: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    let place = usize::from(byte).checked_sub(0x80);
    place.and_then(|place| HIGH.chars().nth(place)).unwrap_or(char::from(byte))
}

/// The line of a place; a carriage return alone ends one, too.
fn line(bytes: &[u8], at: usize) -> usize {
    let before = &bytes[..at.min(bytes.len())];
    let ends = before.iter().zip(before.iter().skip(1).chain([&0]));
    1 + ends.filter(|(byte, next)| **byte == b'\n' || (**byte == b'\r' && **next != b'\n')).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    const HELD: &str = "title = \"Köln 👩‍🚀\"\n\n[x]\n";

    fn wide(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn it_is_the_same_however_it_was_saved() {
        let windows = HELD.replace('\n', "\r\n");
        let marked = format!("\u{feff}{windows}");
        for saved in [
            HELD.into(),
            windows.clone().into_bytes(),
            HELD.replace('\n', "\r").into_bytes(),
            marked.clone().into_bytes(),
            wide(&marked, u16::to_le_bytes),
            wide(&marked, u16::to_be_bytes),
            wide(HELD, u16::to_le_bytes),
            wide(HELD, u16::to_be_bytes),
        ] {
            assert_eq!(text(&saved).as_deref(), Ok(HELD), "{saved:x?}");
        }
        assert_eq!(text("\u{feff}a\n\u{feff}b\n".as_bytes()).as_deref(), Ok("a\nb\n"), "two files in one");
        assert_eq!(text(b"").as_deref(), Ok(""));
    }

    #[test]
    fn what_is_not_unicode_is_named_with_its_line() {
        let told = |bytes: &[u8]| text(bytes).unwrap_err().to_string();
        assert_eq!(
            told(b"a\r\nb = \"caf\xe9\"\r\n"),
            "line 2: the byte E9 is not UTF-8; in Windows-1252 it is é: save the file as UTF-8"
        );
        assert!(told(b"a\rb\r\x80").starts_with("line 3: the byte 80 is not UTF-8; in Windows-1252 it is €"));
        assert!(
            told(&[0xff, 0xfe, b'a', 0, b'\n', 0, 0, 0xd8, b'b', 0]).starts_with("line 2: this is UTF-16")
        );
    }
}
