//! The id of an uploaded file. It contains the storage key, the content's hash and the scan result, so the
//! event needs no more fields than for an external file, and every release can read it. It grants no access.

use std::fmt;

/// Only an upload may create an id with this prefix.
const UPLOAD_PREFIX: &str = "here-";

/// The id of an uploaded file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileId {
    /// Random for each upload, including a retry.
    pub key: u128,
    pub sha256: [u8; 32],
    /// Whether a virus scanner checked the file and found nothing.
    pub is_scanned: bool,
}

impl FileId {
    /// Whether a text has the prefix of such an id.
    #[must_use]
    pub fn has_upload_prefix(text: &str) -> bool {
        text.trim_start().starts_with(UPLOAD_PREFIX)
    }

    /// The SHA-256 in hexadecimal.
    #[must_use]
    pub fn sha256_hex(&self) -> String {
        hex::encode(self.sha256)
    }

    /// Parses the output of `Display`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.strip_prefix(UPLOAD_PREFIX)?.split('-');
        let key = parts.next()?;
        let hash = parts.next()?;
        let scanned = parts.next()?;
        let is_hex = |text: &str, len| {
            text.len() == len && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
        };
        if !is_hex(key, 32) || !is_hex(hash, 64) || parts.next().is_some() {
            return None;
        }
        let mut sha256 = [0; 32];
        hex::decode_to_slice(hash, &mut sha256).ok()?;
        let scanned = match scanned {
            "scanned" => true,
            "unscanned" => false,
            _ => return None,
        };
        Some(Self { key: u128::from_str_radix(key, 16).ok()?, sha256, is_scanned: scanned })
    }
}

impl fmt::Display for FileId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{UPLOAD_PREFIX}{:032x}-{}", self.key, self.sha256_hex())?;
        f.write_str(if self.is_scanned { "-scanned" } else { "-unscanned" })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_round_trips_and_malformed_ones_are_rejected() {
        for scanned in [true, false] {
            let id = FileId { key: 7 << 100, sha256: [0xa9; 32], is_scanned: scanned };
            let text = id.to_string();
            assert_eq!(FileId::parse(&text), Some(id));
            assert!(FileId::has_upload_prefix(&text));
            for wrong in [&text[1..], &text[..text.len() - 1], &format!("{text}-"), &text.to_uppercase()] {
                assert_eq!(FileId::parse(wrong), None, "{wrong}");
            }
        }
        assert!(!FileId::has_upload_prefix("https://files.example.com/here-1"));
    }
}
