//! Keys, and the row that holds the wrapped copies of a store's data key.

use aws_lc_rs::hkdf::{HKDF_SHA256, Salt};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use secrecy::zeroize::Zeroizing;
use secrecy::{ExposeSecret as _, SecretBox, SecretString};

use crate::cipher::DeterministicCipher;

/// The partition and clustering key of the [`KeyRow`] in the table `cluster`.
pub const ROW_KEY: (&[u8], &[u8]) = (b"encryption", b"");
/// The most copies of a data key.
pub const KEY_COPIES_MAX: usize = 4;

const VERSION: u8 = 1;
const WRAPPING_PURPOSE: &str = "holdfast key wrapping";

/// 256 secret bits: a store's data key, or the content of a key file. Only keys derived from it encrypt.
#[derive(Debug)]
pub struct Key(SecretBox<[u8; 32]>);

impl Key {
    /// A key from the system's random number generator.
    #[must_use]
    pub fn generate() -> Self {
        Self(SecretBox::init_with_mut(|key: &mut [u8; 32]| {
            aws_lc_rs::rand::fill(key).expect("the library aborts if the system has no randomness");
        }))
    }

    /// `None` unless there are 32 bytes.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let copy = |key: &mut [u8; 32]| key.copy_from_slice(bytes);
        (bytes.len() == 32).then(|| Self(SecretBox::init_with_mut(copy)))
    }

    /// `None` unless the text is 32 bytes in Base64.
    #[must_use]
    pub fn from_base64(text: &str) -> Option<Self> {
        Self::from_bytes(&Zeroizing::new(STANDARD.decode(text).ok()?))
    }

    /// The form in a key file and in a request to Vault.
    #[must_use]
    pub fn to_base64(&self) -> SecretString {
        STANDARD.encode(self.0.expose_secret()).into()
    }

    /// Identifies the key without revealing it.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        let derived = self.derive("holdfast key name");
        format!("{:016x}", u64::from_be_bytes(std::array::from_fn(|index| derived[index])))
    }

    /// Encrypts a data key.
    #[must_use]
    pub fn wrap_key(&self, data_key: &Self) -> Bytes {
        self.cipher(WRAPPING_PURPOSE).encrypt(&[], &[], data_key.0.expose_secret()).into()
    }

    /// Reverses [`Self::wrap_key`]; `None` if another key has wrapped it.
    #[must_use]
    pub fn unwrap_key(&self, wrapped: &[u8]) -> Option<Self> {
        Self::from_bytes(&Zeroizing::new(self.cipher(WRAPPING_PURPOSE).decrypt(&[], wrapped)?))
    }

    /// The cipher of the search index, if this is the store's data key.
    #[must_use]
    pub fn index_cipher(&self) -> DeterministicCipher {
        self.cipher("holdfast search index")
    }

    pub(crate) fn cipher(&self, purpose: &str) -> DeterministicCipher {
        DeterministicCipher::new(&self.derive(purpose))
    }

    fn derive(&self, purpose: &str) -> Zeroizing<[u8; 32]> {
        let mut derived = Zeroizing::new([0; 32]);
        let info = [purpose.as_bytes()];
        let extracted = Salt::new(HKDF_SHA256, &[]).extract(self.0.expose_secret());
        let filled = extracted.expand(&info, HKDF_SHA256).and_then(|output| output.fill(&mut derived[..]));
        filled.expect("the output has the length of the hash");
        derived
    }
}

/// The data key, encrypted by a key that is kept outside the store.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct WrappedKey {
    /// `file:FINGERPRINT` or `vault:MOUNT/KEY:ID`.
    #[store(1)]
    pub name: String,
    #[store(2)]
    pub wrapped: Bytes,
}

/// The copies of the data key, oldest first. The row is changed only by compare-and-set.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct KeyRow {
    #[store(1)]
    pub copies: Vec<WrappedKey>,
}

impl KeyRow {
    /// The stored form.
    #[must_use]
    pub fn to_bytes(&self) -> Bytes {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out.into()
    }

    /// Reads the stored form.
    ///
    /// # Errors
    /// The bytes are damaged, or from a newer release.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }

    /// The names of the copies, for a message.
    #[must_use]
    pub fn names(&self) -> String {
        self.copies.iter().map(|copy| copy.name.as_str()).collect::<Vec<_>>().join(", ")
    }
}
