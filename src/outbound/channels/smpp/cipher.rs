//! Encrypts the stored parts of an incomplete SMS. The cipher and its keys are part of the storage format.

use aws_lc_rs::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};

use crate::store::contacts::Hasher;

/// Each cipher key encrypts one value.
const NONCE: [u8; 12] = [0; 12];

/// The cipher of one row.
pub(super) struct RowCipher(LessSafeKey);

impl RowCipher {
    pub(super) fn new(hasher: &Hasher, channel: &str, row: &[u8]) -> Option<Self> {
        let key = hasher.hash("sms part key", &[channel.as_bytes(), row]).to_be_bytes();
        Some(Self(LessSafeKey::new(UnboundKey::new(&AES_128_GCM, &key).ok()?)))
    }

    pub(super) fn encrypt(self, mut value: Vec<u8>) -> Option<Vec<u8>> {
        let nonce = Nonce::assume_unique_for_key(NONCE);
        self.0.seal_in_place_append_tag(nonce, Aad::empty(), &mut value).ok()?;
        Some(value)
    }

    pub(super) fn decrypt(self, mut value: Vec<u8>) -> Option<Vec<u8>> {
        let nonce = Nonce::assume_unique_for_key(NONCE);
        Some(self.0.open_in_place(nonce, Aad::empty(), &mut value).ok()?.to_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Computed with the crypto module of Node.js.
    const STORED: &[u8] = b"\xd4\x11\xb0\xf9\x83\x29\x47\xf9\x66\x58\xb0\xfb\x57\x5f\x5b\xb9\x23\x73";

    #[test]
    fn the_cipher_of_a_stored_part_never_changes() {
        let cipher = |channel, row| RowCipher::new(&Hasher::new(&[7; 32]), channel, row).unwrap();
        assert_eq!(cipher("sms", b"row").encrypt(b"Hi".into()).unwrap(), STORED);
        assert_eq!(cipher("sms", b"row").decrypt(STORED.into()).unwrap(), b"Hi");
        assert_eq!(cipher("other", b"row").decrypt(STORED.into()), None);
        assert_eq!(cipher("sms", b"new").decrypt(STORED.into()), None);
    }
}
