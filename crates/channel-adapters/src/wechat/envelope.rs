//! Verifies and decrypts webhooks. Plaintext mode is rejected, because its signature does not cover the body.

use aws_lc_rs::cipher::{AES_256, DecryptingKey, DecryptionContext, UnboundCipherKey};
use aws_lc_rs::digest;

use super::{WeChat, xml};
use crate::signature::{constant_time_eq, from_base64, hex, is_recent};
use crate::{InvalidSignature, RawRequest, Secret, Time};

/// WeChat pads to this length, although an AES block has 16 bytes.
const PADDING_BLOCK_BYTES: usize = 32;
const RANDOM_PREFIX_BYTES: usize = 16;

pub(super) fn challenge_response(
    account: &WeChat,
    now: Time,
    request: &RawRequest,
) -> Result<String, InvalidSignature> {
    verify(account, now, request, "signature", "")?;
    request.parameter("echostr").ok_or(InvalidSignature)
}

/// The decrypted message. One that no key decrypts is rejected, so that it is not acknowledged and lost.
pub(super) fn verify_and_decrypt(
    account: &WeChat,
    now: Time,
    request: &RawRequest,
) -> Result<Vec<u8>, InvalidSignature> {
    let envelope = xml::Fields::parse(&request.body).ok_or(InvalidSignature)?;
    let encrypted = envelope.get("Encrypt").ok_or(InvalidSignature)?;
    verify(account, now, request, "msg_signature", encrypted)?;
    let encrypted = from_base64(encrypted).ok_or(InvalidSignature)?;
    account.aes_keys.iter().find_map(|key| decrypt(key, &account.app_id, &encrypted)).ok_or(InvalidSignature)
}

fn verify(
    account: &WeChat,
    now: Time,
    request: &RawRequest,
    signature_parameter: &str,
    encrypted: &str,
) -> Result<(), InvalidSignature> {
    let parameter =
        |signature_parameter: &str| request.parameter(signature_parameter).ok_or(InvalidSignature);
    let timestamp = parameter("timestamp")?;
    let nonce = parameter("nonce")?;
    let mut parts = [account.signing_token.expose(), &timestamp, &nonce, encrypted];
    parts.sort_unstable();
    let expected = hex(digest::digest(&digest::SHA1_FOR_LEGACY_USE_ONLY, parts.concat().as_bytes()).as_ref());
    let is_valid = constant_time_eq(expected.as_bytes(), parameter(signature_parameter)?.as_bytes())
        && timestamp.parse().is_ok_and(|seconds| is_recent(seconds, now));
    is_valid.then_some(()).ok_or(InvalidSignature)
}

/// AES-256-CBC over random bytes, the message's length, the message and the app id.
fn decrypt(key: &Secret, app_id: &str, encrypted: &[u8]) -> Option<Vec<u8>> {
    let key = from_base64(key.expose())?;
    let iv: [u8; 16] = *key.first_chunk()?;
    let cipher = DecryptingKey::cbc(UnboundCipherKey::new(&AES_256, &key).ok()?).ok()?;
    let mut buffer = encrypted.to_vec();
    let padded = cipher.decrypt(&mut buffer, DecryptionContext::Iv128(iv.into())).ok()?;
    let padding =
        Some(usize::from(*padded.last()?)).filter(|length| (1..=PADDING_BLOCK_BYTES).contains(length))?;
    let plain = padded.get(RANDOM_PREFIX_BYTES..padded.len().checked_sub(padding)?)?;
    let (length, rest) = plain.split_first_chunk()?;
    let (message, recipient) = rest.split_at_checked(u32::from_be_bytes(*length).try_into().ok()?)?;
    (recipient == app_id.as_bytes()).then(|| message.to_vec())
}
