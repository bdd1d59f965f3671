//! Encrypts the secret of an authenticator app with `accounts.encryption_key`. The signing keys would not protect
//! it, because they are in the same store. The cipher and its key derivation are part of the storage format.

use std::sync::Arc;

use aws_lc_rs::hmac;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use holdfast_encryption::cipher::NonceCipher;
use holdfast_runtime::Runtime;

/// Precedes the Base64 of the nonce and the ciphertext. An unencrypted secret has no colon.
const ENCRYPTED_PREFIX: &str = "aes:";

/// The cipher of one account.
pub struct SecretCipher<'a> {
    center: Arc<Center>,
    agent: &'a AgentId,
    runtime: &'a dyn Runtime,
}

impl<'a> SecretCipher<'a> {
    /// With the keys of this configuration.
    pub fn new(center: Arc<Center>, agent: &'a AgentId, runtime: &'a dyn Runtime) -> Self {
        Self { center, agent, runtime }
    }

    /// The stored form of a secret. It is unencrypted only if no key is configured.
    pub fn encrypt(&self, secret: &str) -> Result<String, Problem> {
        let [Some(key), _] = self.current_and_previous_key() else { return Ok(secret.to_owned()) };
        self.encrypt_with(key, secret).ok_or_else(|| self.unavailable())
    }

    /// The secret in Base32.
    pub fn decrypt(&self, stored: &str) -> Result<String, Problem> {
        let Some(encoded) = stored.strip_prefix(ENCRYPTED_PREFIX) else { return Ok(stored.to_owned()) };
        self.current_and_previous_key()
            .into_iter()
            .flatten()
            .find_map(|key| self.decrypt_with(key, encoded))
            .ok_or_else(|| self.unavailable())
    }

    fn current_and_previous_key(&self) -> [Option<&str>; 2] {
        let Some(rules) = &self.center.accounts else { return [None, None] };
        [rules.encryption_key.as_deref(), rules.previous_encryption_key.as_deref()]
    }

    /// A key is empty while its file is unavailable.
    fn account_cipher(&self, key: &str) -> Option<NonceCipher> {
        if key.is_empty() {
            return None;
        }
        let label = format!("holdfast authenticator {}", self.agent.0);
        let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key.as_bytes()), label.as_bytes());
        derived.as_ref().first_chunk().map(NonceCipher::aes_256)
    }

    fn encrypt_with(&self, key: &str, secret: &str) -> Option<String> {
        let stored = self.account_cipher(key)?.encrypt(self.runtime.random(), secret.as_bytes());
        Some(format!("{ENCRYPTED_PREFIX}{}", STANDARD.encode(stored)))
    }

    fn decrypt_with(&self, key: &str, encoded: &str) -> Option<String> {
        String::from_utf8(self.account_cipher(key)?.decrypt(&STANDARD.decode(encoded).ok()?)?).ok()
    }

    fn unavailable(&self) -> Problem {
        tracing::error!(
            agent = self.agent.0,
            "accounts.encryption_key is unavailable or does not fit this account"
        );
        let detail =
            "The encryption key for authenticator apps is missing. Use a recovery code, or ask an admin.";
        Problem::field(Code::Internal, "code", detail)
    }
}
