//! Secrets: a literal value, or a `file:NAME` reference.

use super::texts::Text;
use crate::center::reader::format::{Format, SecretVisitor};
use crate::center::reader::input::Input;
use crate::center::reader::problem::Problem;
use crate::center::reader::shape::Shape;
use crate::center::reader::written::ExportedValue;
use crate::center::values::{FILE_PREFIX, Secret, SecretValidator, is_secret_file_name};

/// A secret of at most `max_bytes` bytes. `check` applies to a literal value and to the content of a file.
pub fn secret(max_bytes: usize, check: SecretValidator) -> SecretText {
    SecretText { max_bytes, check, warn_if: |_| true, hide_if: |_| true }
}

/// Removes surrounding whitespace, as an argument of [`Format::refine`].
pub fn trim_secret(secret: Secret, _: &mut Input<'_>) -> Option<Secret> {
    Some(secret.trimmed())
}

/// The format that [`secret`] returns.
pub struct SecretText {
    max_bytes: usize,
    check: SecretValidator,
    warn_if: fn(&str) -> bool,
    hide_if: fn(&str) -> bool,
}

impl SecretText {
    /// Warns about a literal value only if it is confidential. A URL, for example, may not be.
    pub const fn warn_if(self, warn_if: fn(&str) -> bool) -> Self {
        Self { warn_if, ..self }
    }

    /// Hides only some literal values in a diff. A reference is always shown.
    pub const fn hide_if(self, hide_if: fn(&str) -> bool) -> Self {
        Self { hide_if, ..self }
    }
}

impl Format for SecretText {
    type Value = Secret;

    fn read(&self, input: &mut Input<'_>) -> Option<Secret> {
        let text = Text(self.max_bytes).read(input)?;
        if let Some(name) = text.strip_prefix(FILE_PREFIX) {
            if is_secret_file_name(name) {
                return Some(Secret::reference(name, self.check));
            }
            input.reject_if_new(
                "must be `file:NAME`, where NAME is a file in secrets.directory: letters, digits, `-`, `_` and \
                 `.`, without a path and without a leading dot",
            );
        } else if text.split_once(':').is_some_and(|(scheme, _)| scheme.trim().eq_ignore_ascii_case("file")) {
            // A mistyped reference must not become a literal secret, which would be easy to guess.
            input.reject_if_new("looks like a reference: write `file:NAME`, in lowercase and without spaces");
        } else if let Err(expected) = (self.check)(&text) {
            input.reject_if_new(expected);
        } else if (self.warn_if)(&text) {
            input.warn(Problem::LITERAL_SECRET_WARNING);
        }
        Some(text.into())
    }

    fn write(&self, secret: &Secret) -> ExportedValue {
        match secret.file_name() {
            Some(name) => ExportedValue::text(&format!("{FILE_PREFIX}{name}")),
            None => ExportedValue::text(secret).hide_if((self.hide_if)(secret)),
        }
    }

    fn shape(&self) -> Shape {
        Shape::Secret(self.max_bytes)
    }

    fn visit_secrets(&self, secret: &mut Secret, visitor: &mut SecretVisitor<'_>) -> bool {
        (visitor.visit)(&visitor.path, secret)
    }
}
