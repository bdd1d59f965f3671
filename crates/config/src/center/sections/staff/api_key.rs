//! `[key.NAME]`: an API key.

use super::roles::{KeyRoles, StaffRole};
use crate::center::reader::Section;
use crate::center::reader::formats::{List, Reference, TITLE};

/// The access of a program that uses the API.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct ApiKey {
    /// The SHA-256 of the key in lowercase hexadecimal, as `holdfast hash-key` prints it.
    #[key(TITLE.check(check_hash), name = "key_sha256", required, hidden)]
    pub hash: String,
    /// What the key may do. No role includes another. `maintenance` allows only what backups and repairs
    /// need, must be the only role, and needs storage level 7.
    #[key(KeyRoles, required, also = is_maintenance)]
    pub roles: Vec<StaffRole>,
    /// Whether the file gives the role `maintenance`. `roles` is then empty.
    #[key(skip)]
    pub is_maintenance: bool,
    /// The units whose conversations and records the key can access.
    #[key(List(Reference("unit")), always)]
    pub units: Vec<String>,
}

fn check_hash(hash: &str) -> Result<(), &'static str> {
    let valid = matches!(hash.len(), 0 | 64) && hash.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
    if valid { Ok(()) } else { Err("must be the SHA-256 of the key as 64 lowercase hexadecimal digits") }
}
