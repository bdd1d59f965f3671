//! Encrypts the stored parts of an incomplete SMS. The cipher and its keys are part of the storage format.

use holdfast_encryption::cipher::SingleUseCipher;
use holdfast_store::contacts::Hasher;

/// The cipher of one row.
pub(super) fn part_cipher(hasher: &Hasher, channel: &str, row: &[u8]) -> SingleUseCipher {
    SingleUseCipher::new(hasher.hash("sms part key", &[channel.as_bytes(), row]))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Computed with the crypto module of Node.js.
    const STORED: &[u8] = b"\xd4\x11\xb0\xf9\x83\x29\x47\xf9\x66\x58\xb0\xfb\x57\x5f\x5b\xb9\x23\x73";

    #[test]
    fn the_cipher_of_a_stored_part_never_changes() {
        let cipher = |channel, row| part_cipher(&Hasher::new(&[7; 32]), channel, row);
        assert_eq!(cipher("sms", b"row").encrypt(b"Hi"), STORED);
        assert_eq!(cipher("sms", b"row").decrypt(STORED).unwrap(), b"Hi");
        assert_eq!(cipher("other", b"row").decrypt(STORED), None);
        assert_eq!(cipher("sms", b"new").decrypt(STORED), None);
    }
}
