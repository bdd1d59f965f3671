//! Reads a configuration version of level 1. Its text has only the keys that the first release knew, followed by
//! the original text in comments. The comments count only while the part above them is unedited.

use xxhash_rust::xxh3::xxh3_64;

/// Starts the original text, and is followed by the digest of everything above.
const ORIGINAL_MARKER: &str = "# As applied, for releases that know all of it: ";
const ORIGINAL_LINE_PREFIX: &str = "#|";

/// The text as it was applied.
#[must_use]
pub fn original_text(stored: &str) -> String {
    let whole = || {
        let at = stored.find(ORIGINAL_MARKER).filter(|at| *at == 0 || stored.as_bytes()[at - 1] == b'\n')?;
        let (first, rest) = stored.split_at(at);
        let (digest, lines) = rest[ORIGINAL_MARKER.len()..].split_once('\n')?;
        if u64::from_str_radix(digest.trim_end(), 16) != Ok(xxh3_64(first.as_bytes())) {
            return None;
        }
        let lines: Option<Vec<&str>> = lines
            .strip_suffix('\n')?
            .split('\n')
            .map(|line| line.strip_prefix(ORIGINAL_LINE_PREFIX))
            .collect();
        Some(lines?.join("\n"))
    };
    whole().unwrap_or_else(|| stored.to_owned())
}
