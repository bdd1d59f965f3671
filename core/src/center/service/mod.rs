//! What a service may say beside its queue, hours and words: of files, of what is masked, and of clients that were written for another server.

pub(super) mod files;
pub(super) mod gms;
pub(super) mod hours;
pub(super) mod masks;
pub(super) mod texts;
pub(super) mod timers;

use super::Secret;
use super::fields::Fields;
use crate::limits;

/// Reads `identity_key`: an HS256 secret, or an ES256 public key, which is not confidential.
pub(super) fn identity_key(fields: &mut Fields<'_, '_, '_>) -> Option<Secret> {
    let check = |key: &str| {
        let expected = "must be a shared secret or a public key in PEM, not a private key";
        if key.contains("PRIVATE KEY-----") { Err(expected) } else { Ok(()) }
    };
    let found = fields.text("identity_key", limits::SAID_MAX)?;
    Some(fields.secret_from(found, check, |key| !key.contains("-----BEGIN")).0)
}
