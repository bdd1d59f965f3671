//! Encrypts cursors. One names the last row that a page examined, which the caller may not be allowed to see.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_encryption::cipher::NonceCipher;
use holdfast_store::contacts::Hasher;

const CURSOR_BYTES_MAX: usize = 1_024;

fn cipher(hasher: &Hasher) -> NonceCipher {
    NonceCipher::aes_128(hasher.hash("cursor key", &[]))
}

/// The nonce is a keyed hash of the cursor, so a page that is read again has the same cursor at every node.
pub(super) fn encrypt(hasher: &Hasher, cursor: &str) -> Option<String> {
    let nonce = hasher.hash("cursor nonce", &[cursor.as_bytes()]);
    Some(URL_SAFE_NO_PAD.encode(cipher(hasher).encrypt(nonce, cursor.as_bytes())))
}

/// `None` unless the text is a result of [`encrypt`].
pub(super) fn decrypt(hasher: &Hasher, text: &str) -> Option<String> {
    if text.len() > CURSOR_BYTES_MAX {
        return None;
    }
    String::from_utf8(cipher(hasher).decrypt(&URL_SAFE_NO_PAD.decode(text).ok()?)?).ok()
}
