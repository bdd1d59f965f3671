//! Erasure certificates: compact JWS (RFC 7515) signed with Ed25519 (RFC 8037).

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::hmac;
use aws_lc_rs::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::Privacy;
use crate::api::{ErasureCertificate, ErasureKey, ErasureStatus};

/// The most certificates that a request keeps, and the most bytes of a restored one.
pub(crate) const CERTIFICATES_MAX: usize = 8;
pub(crate) const CERTIFICATE_BYTES_MAX: usize = 32 << 10;

/// The label under which the signing key is derived from the store's secret.
const KEY_LABEL: &[u8] = b"holdfast erasure certificate";
const ALGORITHM: &str = "EdDSA";
/// The DER of an Ed25519 public key, before its 32 bytes (RFC 8410).
const SPKI_PREFIX: [u8; 12] = [0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00];

/// What erasure does not remove. Every certificate states it.
pub(crate) const NOT_ERASED_NOTES: [&str; 6] = [
    "Copies in freed disk blocks, and in Cassandra's files until they are compacted",
    "Search index files of nodes that were down or are listed in search_pending, until those nodes catch up",
    "Backups, snapshots, bucket versions and disks of removed nodes, until the operator expires them",
    "Copies that integrations and earlier exports received, until their recipients delete them",
    "Pseudonymous ids, times, statistics, audit entries, and hashes of channel addresses and email content",
    "Mentions of the person in other conversations",
];

/// What also remains if an email channel is configured.
pub(crate) const MAILBOX_NOT_ERASED_NOTE: &str =
    "Emails in the mail server's backups and recovery folders, and in mailboxes that are not connected";

/// The payload of a certificate. It contains no customer's name or address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CertificatePayload {
    /// The id of the erasure request.
    pub request: String,
    pub reference: String,
    pub requested_by: String,
    pub requested_at: String,
    pub issued_at: String,
    pub status: ErasureStatus,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contact_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session: Option<String>,
    /// The number of erased conversations.
    pub conversations: u64,
    pub events: u64,
    pub files: u64,
    pub held_conversations: u64,
    pub excluded_conversations: u64,
    /// Whether a legal hold kept the contact's profile.
    pub contact_held: bool,
    /// The SHA-256 of the ids of the erased and held conversations, sorted, each followed by a line feed.
    pub sessions_sha256: String,
    /// The operator's declaration of how long copies can remain.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub residual_period: Option<String>,
    /// The integrations that may have received the conversations.
    pub integrations: Vec<String>,
    /// The nodes that were up but had not finished rewriting their search index.
    pub search_pending: Vec<String>,
    pub remains: Vec<String>,
}

/// Why a certificate was not verified.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VerifyError {
    #[error("expected an Ed25519 public key in PEM format, or the response of GET /v1/admin/erasure-key")]
    InvalidKey,
    #[error("expected a JWS with three parts, or the response of GET /v1/admin/erasures/ID/certificate")]
    Malformed,
    #[error("the certificate was signed with key {signed_with}, not with the given key {given}")]
    OtherKey { signed_with: String, given: String },
    #[error("the signature is invalid: the certificate was altered or forged")]
    InvalidSignature,
    #[error("the signature is valid, but the content is not an erasure certificate: {0}")]
    NotACertificate(String),
}

impl Privacy {
    /// The public key of this store's certificates.
    #[must_use]
    pub fn public_key(&self) -> ErasureKey {
        let pair = self.key_pair();
        let key = pair.public_key().as_ref();
        let der = STANDARD.encode([&SPKI_PREFIX[..], key].concat());
        ErasureKey {
            kty: "OKP".into(),
            crv: "Ed25519".into(),
            alg: ALGORITHM.into(),
            kid: thumbprint(key),
            x: URL_SAFE_NO_PAD.encode(key),
            pem: format!("-----BEGIN PUBLIC KEY-----\n{der}\n-----END PUBLIC KEY-----\n"),
        }
    }

    pub(crate) fn sign(&self, content: &CertificatePayload) -> String {
        let pair = self.key_pair();
        let header = json!({ "alg": ALGORITHM, "kid": thumbprint(pair.public_key().as_ref()) });
        let payload = serde_json::to_vec(content).expect("a statement has only strings and numbers");
        let signed = [URL_SAFE_NO_PAD.encode(header.to_string()), URL_SAFE_NO_PAD.encode(payload)].join(".");
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(pair.sign(signed.as_bytes())))
    }

    fn key_pair(&self) -> Ed25519KeyPair {
        let seed = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &self.secret), KEY_LABEL);
        Ed25519KeyPair::from_seed_unchecked(seed.as_ref()).expect("any 32 bytes are a seed")
    }
}

/// Adds a certificate unless it is known. Beyond the limit, the first and the latest ones stay.
pub(crate) fn append(certificates: &mut Vec<String>, certificate: &str) {
    if certificates.iter().all(|known| known != certificate) {
        certificates.push(certificate.to_owned());
    }
    if certificates.len() > CERTIFICATES_MAX {
        certificates.remove(1);
    }
}

/// Verifies a certificate, given as a JWS or as the API's response, and returns its statement. Whitespace in
/// a JWS is ignored, because email programs wrap long lines.
pub fn verify(certificate: &str, public_key: &str) -> Result<CertificatePayload, VerifyError> {
    let key = parse_key(public_key).ok_or(VerifyError::InvalidKey)?;
    let jws = match serde_json::from_str::<ErasureCertificate>(certificate) {
        Ok(response) => response.certificate,
        Err(_) => certificate.trim().trim_matches('"').split_whitespace().collect(),
    };
    let parts: Result<Vec<Vec<u8>>, _> = jws.split('.').map(|part| URL_SAFE_NO_PAD.decode(part)).collect();
    let (Ok([header, payload, signature]), Some((signed, _))) = (parts.as_deref(), jws.rsplit_once('.'))
    else {
        return Err(VerifyError::Malformed);
    };
    let header: Value = serde_json::from_slice(header).map_err(|_| VerifyError::Malformed)?;
    if UnparsedPublicKey::new(&ED25519, key).verify(signed.as_bytes(), signature).is_err() {
        let given = thumbprint(&key);
        let other = header["kid"].as_str().filter(|kid| *kid != given && URL_SAFE_NO_PAD.decode(kid).is_ok());
        return Err(other.map_or(VerifyError::InvalidSignature, |kid| VerifyError::OtherKey {
            signed_with: kid.to_owned(),
            given,
        }));
    }
    serde_json::from_slice(payload).map_err(|error| VerifyError::NotACertificate(error.to_string()))
}

fn parse_key(text: &str) -> Option<[u8; 32]> {
    if let Ok(Value::Object(jwk)) = serde_json::from_str(text) {
        return URL_SAFE_NO_PAD.decode(jwk.get("x")?.as_str()?).ok()?.try_into().ok();
    }
    let (_, rest) = text.split_once("-----BEGIN PUBLIC KEY-----")?;
    let (body, _) = rest.split_once("-----END PUBLIC KEY-----")?;
    let der = STANDARD.decode(body.split_whitespace().collect::<String>()).ok()?;
    der.strip_prefix(&SPKI_PREFIX)?.try_into().ok()
}

/// RFC 7638.
fn thumbprint(key: &[u8]) -> String {
    let jwk = format!(r#"{{"crv":"Ed25519","kty":"OKP","x":"{}"}}"#, URL_SAFE_NO_PAD.encode(key));
    URL_SAFE_NO_PAD.encode(digest(&SHA256, jwk.as_bytes()))
}
