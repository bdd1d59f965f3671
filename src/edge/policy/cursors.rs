//! Encrypts cursors. One names the last row that a page examined, which the caller may not be allowed to see.

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::store::contacts::Hasher;

const CURSOR_BYTES_MAX: usize = 1_024;

fn key(hasher: &Hasher) -> Option<LessSafeKey> {
    UnboundKey::new(&AES_128_GCM, &hasher.hash("cursor key", &[]).to_be_bytes()).ok().map(LessSafeKey::new)
}

/// The nonce is a keyed hash of the cursor, so a page that is read again has the same cursor at every node.
pub(super) fn encrypt(hasher: &Hasher, cursor: &str) -> Option<String> {
    let nonce =
        *hasher.hash("cursor nonce", &[cursor.as_bytes()]).to_be_bytes().first_chunk::<NONCE_LEN>()?;
    let mut bytes = cursor.as_bytes().to_vec();
    key(hasher)?
        .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), Aad::empty(), &mut bytes)
        .ok()?;
    Some(URL_SAFE_NO_PAD.encode([&nonce[..], &bytes[..]].concat()))
}

/// `None` unless the text is a result of [`encrypt`].
pub(super) fn decrypt(hasher: &Hasher, text: &str) -> Option<String> {
    if text.len() > CURSOR_BYTES_MAX {
        return None;
    }
    let (key, mut bytes) = (key(hasher)?, URL_SAFE_NO_PAD.decode(text).ok()?);
    let (nonce, sealed) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
    let cursor = key.open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed).ok()?;
    String::from_utf8(cursor.to_vec()).ok()
}
