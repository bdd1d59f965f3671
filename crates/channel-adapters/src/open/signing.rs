//! The three signature schemes of the open channel, each used in both directions.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::signature::{constant_time_eq, from_base64, from_hex, hex, hmac_sha1, hmac_sha256, is_recent};
use crate::{InvalidSignature, RawRequest, Secret, Time};

/// How requests are signed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SignatureScheme {
    /// Standard Webhooks.
    Standard,
    /// `X-Hub-Signature-256`.
    GenesysCloud,
    /// `X-Hub-Signature`.
    Nexus,
}

impl SignatureScheme {
    pub(super) fn verify(
        self,
        secrets: &[Secret],
        now: Time,
        request: &RawRequest,
    ) -> Result<(), InvalidSignature> {
        let header = |name: &str| request.header(name).ok_or(InvalidSignature);
        let given = header(self.header_name())?;
        let (signed_prefix, tags): (String, Vec<Vec<u8>>) = match self {
            Self::Standard => {
                let timestamp = header("webhook-timestamp")?;
                if !timestamp.parse().is_ok_and(|seconds| is_recent(seconds, now)) {
                    return Err(InvalidSignature);
                }
                let tags = given.split(' ').filter_map(|entry| from_base64(entry.strip_prefix("v1,")?));
                (format!("{}.{timestamp}.", header("webhook-id")?), tags.collect())
            }
            Self::GenesysCloud | Self::Nexus => {
                let tag = given.strip_prefix(self.prefix()).unwrap_or(given);
                (String::new(), from_hex(tag).into_iter().chain(from_base64(tag)).collect())
            }
        };
        let mut expected = secrets.iter().map(|secret| self.mac(secret, &signed_prefix, &request.body));
        let is_valid = expected.any(|expected| tags.iter().any(|tag| constant_time_eq(tag, &expected)));
        is_valid.then_some(()).ok_or(InvalidSignature)
    }

    /// The headers that identify and sign a body. Only Standard Webhooks has room for a second signature.
    pub(super) fn headers(
        self,
        secrets: &[Secret],
        id: &str,
        now: Time,
        body: &[u8],
    ) -> Vec<(String, String)> {
        let mut headers = vec![("webhook-id".to_owned(), id.to_owned())];
        let (signed_prefix, count) = match self {
            Self::Standard => {
                headers.push(("webhook-timestamp".to_owned(), now.seconds().to_string()));
                (format!("{id}.{}.", now.seconds()), secrets.len())
            }
            Self::GenesysCloud | Self::Nexus => (String::new(), 1),
        };
        let encode = |tag: Vec<u8>| if self == Self::Nexus { hex(&tag) } else { STANDARD.encode(tag) };
        let sign = |secret| format!("{}{}", self.prefix(), encode(self.mac(secret, &signed_prefix, body)));
        let signatures: Vec<String> = secrets.iter().take(count).map(sign).collect();
        headers.push((self.header_name().to_owned(), signatures.join(" ")));
        headers
    }

    const fn header_name(self) -> &'static str {
        match self {
            Self::Standard => "webhook-signature",
            Self::GenesysCloud => "x-hub-signature-256",
            Self::Nexus => "x-hub-signature",
        }
    }

    const fn prefix(self) -> &'static str {
        match self {
            Self::Standard => "v1,",
            Self::GenesysCloud => "sha256=",
            Self::Nexus => "sha1=",
        }
    }

    fn mac(self, secret: &Secret, signed_prefix: &str, body: &[u8]) -> Vec<u8> {
        let text = secret.expose();
        match self {
            Self::Standard => {
                let key = text.strip_prefix("whsec_").and_then(from_base64);
                hmac_sha256(
                    key.as_deref().unwrap_or(text.as_bytes()),
                    &[signed_prefix.as_bytes(), body].concat(),
                )
            }
            Self::GenesysCloud => hmac_sha256(text.as_bytes(), body),
            Self::Nexus => hmac_sha1(text.as_bytes(), body),
        }
    }
}
