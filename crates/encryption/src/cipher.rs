//! Authenticated encryption. Every format of Holdfast's own calls the cipher library through this module.

use aws_lc_rs::aead::{
    AES_128_GCM, AES_256_GCM, AES_256_GCM_SIV, Aad, Algorithm, LessSafeKey, Nonce, UnboundKey,
};
use aws_lc_rs::digest::{SHA256, digest};

/// The length of a nonce.
pub const NONCE_BYTES: usize = 12;
/// The length of the tag that follows a ciphertext.
pub const TAG_BYTES: usize = 16;

/// The library erases the key when it is dropped.
#[derive(Debug)]
struct Aead(LessSafeKey);

impl Aead {
    fn new(algorithm: &'static Algorithm, key: &[u8]) -> Self {
        Self(LessSafeKey::new(UnboundKey::new(algorithm, key).expect("the key's type fixes its length")))
    }

    /// Returns the prefix, the ciphertext and the tag.
    fn encrypt(&self, nonce: [u8; NONCE_BYTES], context: &[u8], prefix: &[u8], plaintext: &[u8]) -> Vec<u8> {
        let mut out = Vec::with_capacity(prefix.len() + plaintext.len() + TAG_BYTES);
        out.extend_from_slice(prefix);
        out.extend_from_slice(plaintext);
        let nonce = Nonce::assume_unique_for_key(nonce);
        let tag = self.0.seal_in_place_separate_tag(nonce, Aad::from(context), &mut out[prefix.len()..]);
        out.extend_from_slice(tag.expect("every value is far below the cipher's limit of 64 GiB").as_ref());
        out
    }

    fn decrypt(&self, nonce: [u8; NONCE_BYTES], context: &[u8], encrypted: &[u8]) -> Option<Vec<u8>> {
        let nonce = Nonce::assume_unique_for_key(nonce);
        let mut out = encrypted.to_vec();
        let length = self.0.open_in_place(nonce, Aad::from(context), &mut out).ok()?.len();
        out.truncate(length);
        Some(out)
    }
}

/// AES-GCM with the nonce stored before the ciphertext. Different values must never share a key and a nonce.
pub struct NonceCipher(Aead);

impl NonceCipher {
    /// AES-128-GCM.
    #[must_use]
    pub fn aes_128(key: u128) -> Self {
        Self(Aead::new(&AES_128_GCM, &key.to_be_bytes()))
    }

    /// AES-256-GCM.
    #[must_use]
    pub fn aes_256(key: &[u8; 32]) -> Self {
        Self(Aead::new(&AES_256_GCM, key))
    }

    /// The nonce is the high 96 bits of `unique`.
    #[must_use]
    pub fn encrypt(&self, unique: u128, plaintext: &[u8]) -> Vec<u8> {
        let nonce = nonce_from(&unique.to_be_bytes());
        self.0.encrypt(nonce, &[], &nonce, plaintext)
    }

    /// `None` if authentication fails.
    #[must_use]
    pub fn decrypt(&self, stored: &[u8]) -> Option<Vec<u8>> {
        let (nonce, encrypted) = stored.split_first_chunk()?;
        self.0.decrypt(*nonce, &[], encrypted)
    }
}

/// AES-128-GCM with a zero nonce, for a key that encrypts only one value.
pub struct SingleUseCipher(Aead);

impl SingleUseCipher {
    /// The key must be derived from the name of a value that never changes.
    #[must_use]
    pub fn new(key: u128) -> Self {
        Self(Aead::new(&AES_128_GCM, &key.to_be_bytes()))
    }

    /// Returns the ciphertext and the tag.
    #[must_use]
    pub fn encrypt(self, plaintext: &[u8]) -> Vec<u8> {
        self.0.encrypt([0; NONCE_BYTES], &[], &[], plaintext)
    }

    /// `None` if authentication fails.
    #[must_use]
    pub fn decrypt(self, stored: &[u8]) -> Option<Vec<u8>> {
        self.0.decrypt([0; NONCE_BYTES], &[], stored)
    }
}

/// AES-256-GCM-SIV with a nonce that is derived from the associated data, the `context`. Values with the same
/// context share a nonce, which reveals only whether they are equal.
#[derive(Debug)]
pub struct DeterministicCipher(Aead);

impl DeterministicCipher {
    /// The key must have no other use.
    #[must_use]
    pub fn new(key: &[u8; 32]) -> Self {
        Self(Aead::new(&AES_256_GCM_SIV, key))
    }

    /// Returns the unauthenticated `prefix`, the ciphertext and the tag.
    #[must_use]
    pub fn encrypt(&self, context: &[u8], prefix: &[u8], plaintext: &[u8]) -> Vec<u8> {
        self.0.encrypt(nonce_from(digest(&SHA256, context).as_ref()), context, prefix, plaintext)
    }

    /// Takes the ciphertext and the tag. `None` if authentication fails.
    #[must_use]
    pub fn decrypt(&self, context: &[u8], encrypted: &[u8]) -> Option<Vec<u8>> {
        self.0.decrypt(nonce_from(digest(&SHA256, context).as_ref()), context, encrypted)
    }
}

fn nonce_from(bytes: &[u8]) -> [u8; NONCE_BYTES] {
    *bytes.first_chunk().expect("the callers pass at least 16 bytes")
}
