//! Extracts the text of the compressed RTF in a `winmail.dat`.

use encoding_rs::{Encoding, WINDOWS_1252};

/// Compressed bytes, which expand at most eightfold.
const COMPRESSED_BYTES_MAX: usize = 1 << 20;
const HEADER_BYTES: usize = 16;
const GROUPS_MAX: usize = 256;
const NON_TEXT_GROUPS: [&str; 7] = ["fonttbl", "colortbl", "stylesheet", "info", "pict", "object", "fldinst"];

pattern!(TOKEN = r"\\[a-zA-Z]+(-?[0-9]+)? ?|\\'[0-9a-fA-F]{2}|\\(?s:.)|[{}]|[^\\{}\r\n]+");

#[derive(Clone, Copy)]
struct Group {
    is_hidden: bool,
    /// Characters that follow a Unicode escape for older readers.
    fallback_chars: usize,
}

struct Text {
    units: Vec<u16>,
    undecoded: Vec<u8>,
    encoding: &'static Encoding,
    chars_to_skip: usize,
}

pub(super) fn read(compressed: &[u8], unpacked_bytes: &mut usize) -> Option<String> {
    let length = compressed.len().checked_sub(HEADER_BYTES).filter(|it| *it <= COMPRESSED_BYTES_MAX)?;
    // The library trusts the declared size.
    let size = u32::from_le_bytes(*compressed[4..].first_chunk()?) as usize;
    if size > if compressed[8..].starts_with(b"LZFu") { 9 * length } else { length } {
        return None;
    }
    let rtf = compressed_rtf::decompress_rtf(compressed).ok()?;
    *unpacked_bytes += rtf.len();
    let mut text =
        Text { units: Vec::new(), undecoded: Vec::new(), encoding: WINDOWS_1252, chars_to_skip: 0 };
    let mut group = Group { is_hidden: false, fallback_chars: 1 };
    let mut outer = Vec::new();
    for token in TOKEN.find_iter(&rtf).map(|it| it.as_str()) {
        match (token, token.strip_prefix('\\')) {
            ("{", _) if outer.len() == GROUPS_MAX => return None,
            ("{", _) => outer.push(group),
            ("}", _) => (group, text.chars_to_skip) = (outer.pop().unwrap_or(group), 0),
            _ if group.is_hidden => {}
            (_, Some(control)) => text.apply_control(control.trim_end_matches(' '), &mut group),
            // The library maps each byte to one character.
            (_, None) => token.chars().for_each(|c| text.push(c as u8)),
        }
    }
    text.write("");
    Some(String::from_utf16_lossy(&text.units))
}

impl Text {
    fn apply_control(&mut self, control: &str, group: &mut Group) {
        if let Some(digits) = control.strip_prefix('\'') {
            return self.push(u8::from_str_radix(digits, 16).unwrap_or(b'\''));
        }
        let word = control.trim_end_matches(|c: char| c.is_ascii_digit() || c == '-');
        // Numbers above 32,767 are written as negative ones.
        let number = control[word.len()..].parse::<i32>().unwrap_or(0) as u16;
        match word {
            "ansicpg" => self.encoding = codepage::to_encoding_no_replacement(number).unwrap_or(WINDOWS_1252),
            "uc" => group.fallback_chars = number.into(),
            "u" => {
                self.write("");
                self.units.push(number);
                self.chars_to_skip = group.fallback_chars;
            }
            "par" | "line" | "row" | "\n" | "\r" => self.write("\n"),
            "tab" | "cell" => self.write("\t"),
            "~" => self.write(" "),
            "_" | "endash" | "emdash" | "bullet" => self.write("-"),
            "lquote" | "rquote" => self.write("'"),
            "ldblquote" | "rdblquote" => self.write("\""),
            "\\" | "{" | "}" => self.push(word.as_bytes()[0]),
            _ => group.is_hidden = word == "*" || NON_TEXT_GROUPS.contains(&word),
        }
    }

    fn push(&mut self, byte: u8) {
        self.undecoded.extend((self.chars_to_skip == 0).then_some(byte));
        self.chars_to_skip = self.chars_to_skip.saturating_sub(1);
    }

    fn write(&mut self, text: &str) {
        let bytes = std::mem::take(&mut self.undecoded);
        self.units.extend(self.encoding.decode(&bytes).0.encode_utf16().chain(text.encode_utf16()));
    }
}
