//! `[webhook.NAME]`: an endpoint that flows call.

use super::credentials::{check_signing_secret, endpoint};
use crate::center::reader::Section;
use crate::center::reader::formats::secret;
use crate::center::values::Secret;
use crate::limits;

/// An endpoint that flows call.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Webhook {
    /// The URL that receives the calls.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// What signs the calls.
    #[key(flatten)]
    pub secrets: SigningSecrets,
}

/// Standard Webhooks secrets.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct SigningSecrets {
    /// Signs every request: `whsec_` followed by 24 to 64 random bytes in Base64.
    #[key(secret(limits::TITLE_MAX, check_signing_secret), name = "secret", required)]
    pub current: Secret,
    /// The old secret during a rotation. Requests then carry both signatures.
    #[key(secret(limits::TITLE_MAX, check_signing_secret), name = "previous_secret")]
    pub previous: Option<Secret>,
}
