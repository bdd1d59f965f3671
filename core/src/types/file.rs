//! The id of a file that was uploaded here. It says itself which copy it is, what its bytes hash to and whether a scanner saw them, so the
//! event that names it has no more fields than that of a file which lies elsewhere, and every release reads it. Never says who may have it.

use std::fmt;

/// What an id begins with. Nobody but an upload may name such a file.
const MARK: &str = "here-";

/// The id of an uploaded file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileId {
    /// Drawn for each upload: a repeated one has another.
    pub key: u128,
    /// SHA-256 of the bytes.
    pub sha256: [u8; 32],
    /// Whether a scanner has seen them, and found nothing.
    pub scanned: bool,
}

impl FileId {
    /// Whether a text claims to be such an id.
    #[must_use]
    pub fn is_claimed(text: &str) -> bool {
        text.trim_start().starts_with(MARK)
    }

    /// Reads what `Display` wrote.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.strip_prefix(MARK)?.split('-');
        let (key, hash, scanned) = (parts.next()?, parts.next()?, parts.next()?);
        let is_hex = |text: &str, len| {
            text.len() == len && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
        };
        if !is_hex(key, 32) || !is_hex(hash, 64) || parts.next().is_some() {
            return None;
        }
        let mut sha256 = [0; 32];
        for (at, byte) in sha256.iter_mut().enumerate() {
            *byte = u8::from_str_radix(&hash[2 * at..2 * at + 2], 16).ok()?;
        }
        let scanned = match scanned {
            "scanned" => true,
            "unscanned" => false,
            _ => return None,
        };
        Some(Self { key: u128::from_str_radix(key, 16).ok()?, sha256, scanned })
    }
}

impl fmt::Display for FileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{MARK}{:032x}-", self.key)?;
        for byte in self.sha256 {
            write!(f, "{byte:02x}")?;
        }
        f.write_str(if self.scanned { "-scanned" } else { "-unscanned" })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_says_what_it_is() {
        for scanned in [true, false] {
            let id = FileId { key: 7 << 100, sha256: [0xa9; 32], scanned };
            let text = id.to_string();
            assert_eq!(FileId::parse(&text), Some(id));
            assert!(FileId::is_claimed(&text));
            for wrong in [&text[1..], &text[..text.len() - 1], &format!("{text}-"), &text.to_uppercase()] {
                assert_eq!(FileId::parse(wrong), None, "{wrong}");
            }
        }
        assert!(!FileId::is_claimed("https://files.example.com/here-1"));
    }
}
