//! A secret in the configuration: a literal value or a `file:NAME` reference.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Deref;

/// The prefix of a reference.
pub const FILE_PREFIX: &str = "file:";

/// Validates the value of a secret. The error says what is expected and never contains the value.
pub type SecretValidator = fn(&str) -> Result<(), &'static str>;

/// The content of each secret file, or why it cannot be read.
pub type SecretFiles = BTreeMap<String, Result<Secret, String>>;

/// A secret. It dereferences to its value, which is empty for a reference that is not resolved. It has no
/// `Display`, and `Debug` omits the value.
#[derive(Clone, Default)]
pub struct Secret {
    value: String,
    reference: Option<(String, SecretValidator)>,
}

impl Secret {
    pub(in crate::center) fn reference(name: &str, check: SecretValidator) -> Self {
        Self { value: String::new(), reference: Some((name.to_owned(), check)) }
    }

    /// The name of the file, if this is a reference.
    #[must_use]
    pub fn file_name(&self) -> Option<&str> {
        self.reference.as_ref().map(|(name, _)| name.as_str())
    }

    pub(in crate::center) fn trimmed(self) -> Self {
        Self { value: self.value.trim().to_owned(), ..self }
    }

    pub(in crate::center) fn resolve(&mut self, files: &SecretFiles) -> Result<(), String> {
        let Some((name, check)) = &self.reference else { return Ok(()) };
        let value = match files.get(name) {
            Some(Ok(value)) => value,
            Some(Err(reason)) => return Err(format!("the secret file `{name}` {reason}")),
            None => return Err(format!("the secret file `{name}` was not read")),
        };
        check(value)
            .map_err(|reason| format!("the secret file `{name}` is invalid: its content {reason}"))?;
        self.value.clone_from(&value.value);
        Ok(())
    }
}

impl Deref for Secret {
    type Target = str;

    fn deref(&self) -> &str {
        &self.value
    }
}

impl From<String> for Secret {
    fn from(value: String) -> Self {
        Self { value, reference: None }
    }
}

impl From<&str> for Secret {
    fn from(value: &str) -> Self {
        value.to_owned().into()
    }
}

impl PartialEq for Secret {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value && self.file_name() == other.file_name()
    }
}

impl Eq for Secret {}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.file_name() {
            Some(name) => write!(f, "Secret({FILE_PREFIX}{name})"),
            None => f.write_str("Secret(redacted)"),
        }
    }
}

/// Whether `name` is a valid name of a secret file: the characters of a Kubernetes Secret key, so no path
/// separator, and no leading dot, which excludes `..` and the `..data` link of Kubernetes.
#[must_use]
pub fn is_secret_file_name(name: &str) -> bool {
    (1..=253).contains(&name.len())
        && !name.starts_with('.')
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"-_.".contains(&b))
}
