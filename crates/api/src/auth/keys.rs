//! API keys of integrations. The server stores only each key's SHA-256 hash, and compares hashes in constant
//! time.

use aws_lc_rs::{constant_time, digest};
use holdfast_config::center::{ApiKey, Center};

/// The prefix of every API key.
pub const PREFIX: &str = holdfast_mail::credentials::API_KEY_PREFIX;

/// The name and rights of the key, if it is configured.
#[must_use]
pub fn find<'a>(center: &'a Center, key: &str) -> Option<(&'a str, &'a ApiKey)> {
    let hash = hex(digest::digest(&digest::SHA256, key.as_bytes()).as_ref());
    center
        .keys
        .iter()
        .filter(|(_, known)| {
            constant_time::verify_slices_are_equal(
                known.hash.to_ascii_lowercase().as_bytes(),
                hash.as_bytes(),
            )
            .is_ok()
        })
        .map(|(name, known)| (name.as_str(), known))
        .next()
}

/// Encodes bytes as lowercase hexadecimal.
#[must_use]
pub fn hex(bytes: &[u8]) -> String {
    hex::encode(bytes)
}
