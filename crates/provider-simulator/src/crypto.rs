//! The encodings, signatures and ciphers that providers use.

use aws_lc_rs::cipher::{AES_256, EncryptingKey, EncryptionContext, UnboundCipherKey};
use aws_lc_rs::{digest, hmac};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde_json::Value;

use crate::http::Request;
use crate::world::now_ms;

pub(crate) const STANDARD_WEBHOOKS_KEY: &[u8] = b"simulated-standard-webhooks-key!";
pub(crate) const CLOCK_TOLERANCE_SECS: u64 = 300;

pub(crate) fn base64(bytes: impl AsRef<[u8]>) -> String {
    STANDARD.encode(bytes)
}

pub(crate) fn from_base64(text: &str) -> Option<Vec<u8>> {
    STANDARD.decode(text).ok()
}

pub(crate) fn base64url(bytes: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

pub(crate) fn from_base64url(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok()
}

pub(crate) fn hex(bytes: impl AsRef<[u8]>) -> String {
    hex::encode(bytes)
}

pub(crate) fn from_hex(text: &str) -> Option<Vec<u8>> {
    hex::decode(text).ok()
}

pub(crate) fn sha1(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    digest::digest(&digest::SHA1_FOR_LEGACY_USE_ONLY, bytes.as_ref()).as_ref().to_vec()
}

pub(crate) fn sha256(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    digest::digest(&digest::SHA256, bytes.as_ref()).as_ref().to_vec()
}

pub(crate) fn hmac_sha1(key: &[u8], bytes: impl AsRef<[u8]>) -> Vec<u8> {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, key), bytes.as_ref()).as_ref().to_vec()
}

pub(crate) fn hmac_sha256(key: &[u8], bytes: impl AsRef<[u8]>) -> Vec<u8> {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), bytes.as_ref()).as_ref().to_vec()
}

/// AES-256-CTR from a zero counter, which also decrypts.
pub(crate) fn aes_ctr(key: &[u8], bytes: &[u8]) -> Option<Vec<u8>> {
    let key = EncryptingKey::ctr(UnboundCipherKey::new(&AES_256, key).ok()?).ok()?;
    let mut bytes = bytes.to_vec();
    key.less_safe_encrypt(&mut bytes, EncryptionContext::Iv128([0u8; 16].into())).ok()?;
    Some(bytes)
}

/// Encrypts whole blocks with AES-256-CBC.
pub(crate) fn aes_cbc(key: &[u8], iv: [u8; 16], mut blocks: Vec<u8>) -> Option<Vec<u8>> {
    let key = EncryptingKey::cbc(UnboundCipherKey::new(&AES_256, key).ok()?).ok()?;
    key.less_safe_encrypt(&mut blocks, EncryptionContext::Iv128(iv.into())).ok()?;
    Some(blocks)
}

/// [`STANDARD_WEBHOOKS_KEY`] as it is configured.
pub(crate) fn standard_secret() -> String {
    format!("whsec_{}", base64(STANDARD_WEBHOOKS_KEY))
}

pub(crate) fn standard_signature(key: &[u8], id: &str, timestamp: &str, body: &[u8]) -> String {
    format!(
        "v1,{}",
        base64(hmac_sha256(key, [id.as_bytes(), b".", timestamp.as_bytes(), b".", body].concat()))
    )
}

pub(crate) fn has_standard_signature(request: &Request) -> bool {
    let id = request.header("webhook-id");
    let timestamp = request.header("webhook-timestamp");
    let expected = standard_signature(STANDARD_WEBHOOKS_KEY, id, timestamp, &request.body);
    is_recent(timestamp.parse().ok(), CLOCK_TOLERANCE_SECS)
        && request.header("webhook-signature").split(' ').any(|signature| signature == expected)
}

/// Whether a time in Unix seconds is within `tolerance_secs` seconds of the clock.
pub(crate) fn is_recent(time: Option<i64>, tolerance_secs: u64) -> bool {
    time.is_some_and(|time| time.abs_diff(now_ms() / 1_000) <= tolerance_secs)
}

/// The header and claims of a JWT, if `verify` accepts its signed bytes and signature.
pub(crate) fn verified_jwt(
    token: &str,
    algorithm: &str,
    verify: impl FnOnce(&[u8], &[u8]) -> bool,
) -> Option<(Value, Value)> {
    let (signed, signature) = token.rsplit_once('.')?;
    let (header, claims) = signed.split_once('.')?;
    let parse = |part: &str| serde_json::from_slice::<Value>(&from_base64url(part)?).ok();
    let header = parse(header)?;
    let claims = parse(claims)?;
    (header["alg"] == algorithm && verify(signed.as_bytes(), &from_base64url(signature)?))
        .then_some((header, claims))
}
