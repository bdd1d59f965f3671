//! The configured key, which wraps and unwraps a data key.

use std::io::Read as _;
use std::path::Path;

use holdfast_encryption::keys::{Key, KeyRow, WrappedKey};
use holdfast_text::encoding;
use secrecy::zeroize::Zeroizing;

use super::KeyError;
use super::vault::TransitKey;
use crate::settings::Encryption;

const SECRET_FILE_BYTES_MAX: u64 = 16 * 1024;

/// A key that is kept outside the store.
pub(crate) enum KeySource {
    File(Key),
    Vault(TransitKey),
}

impl KeySource {
    /// `None` if encryption is off.
    pub fn from_settings(settings: &Encryption) -> Result<Option<Self>, KeyError> {
        match &settings.key_file {
            Some(file) => {
                read_key_file(file).map(|key| Some(Self::File(key))).map_err(KeyError::SettingsMismatch)
            }
            None => {
                let role = settings.vault_role.clone();
                Ok(settings.vault.clone().map(|vault| Self::Vault(TransitKey { vault, role })))
            }
        }
    }

    fn name(&self) -> String {
        match self {
            Self::File(key) => format!("file:{}", key.fingerprint()),
            Self::Vault(transit) => transit.name(),
        }
    }

    /// Makes a copy of the data key.
    pub async fn wrap(&self, data_key: &Key) -> Result<WrappedKey, KeyError> {
        match self {
            Self::File(key) => Ok(WrappedKey { name: self.name(), wrapped: key.wrap_key(data_key) }),
            Self::Vault(transit) => transit.wrap(data_key).await,
        }
    }

    /// The data key, and the name of the newest copy that this key unwraps.
    pub(super) async fn unlock(&self, row: &KeyRow) -> Result<(Key, String), KeyError> {
        let name = self.name();
        let mut reason = String::new();
        for copy in row.copies.iter().rev() {
            let unwrapped = match self {
                Self::File(key) => key.unwrap_key(&copy.wrapped),
                Self::Vault(transit) if copy.name.starts_with("vault:") => {
                    match transit.unwrap_key(&copy.wrapped).await {
                        Err(KeyError::SettingsMismatch(rejection)) => {
                            reason = format!(" ({rejection})");
                            None
                        }
                        other => Some(other?),
                    }
                }
                Self::Vault(_) => None,
            };
            if let Some(data_key) = unwrapped {
                return Ok((data_key, copy.name.clone()));
            }
        }
        Err(KeyError::SettingsMismatch(format!(
            "the key {name} does not open this encrypted store{reason}; use one of its keys: {}",
            row.names()
        )))
    }
}

/// The error names the file and the format, and never shows the content.
pub(crate) fn read_key_file(path: &Path) -> Result<Key, String> {
    let parse = |text: Zeroizing<String>| {
        Key::from_base64(text.trim()).ok_or_else(|| format!("{} is not a key", path.display()))
    };
    let expected = "it must contain 32 random bytes in Base64, as from `openssl rand -base64 32`";
    read_secret(path).and_then(parse).map_err(|problem| format!("{problem}; {expected}"))
}

pub(super) fn read_secret(path: &Path) -> Result<Zeroizing<String>, String> {
    let mut bytes = Zeroizing::new(Vec::new());
    let read =
        std::fs::File::open(path).and_then(|file| file.take(SECRET_FILE_BYTES_MAX).read_to_end(&mut bytes));
    read.map_err(|error| format!("{} cannot be read: {error}", path.display()))?;
    encoding::decode(&bytes).map(Zeroizing::new).map_err(|_| format!("{} is not text", path.display()))
}
