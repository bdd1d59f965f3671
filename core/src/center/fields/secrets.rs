//! Keys that hold a secret, as a literal value or as a `file:NAME` reference.

use super::{Fields, SourceLocation};
use crate::center::secret::{Check, REFERENCE, Secret, is_secret_file_name};

impl Fields<'_, '_, '_> {
    /// An optional secret. A literal value has at most `limit` bytes and gets a warning.
    pub(in crate::center) fn secret(
        &mut self,
        key: &'static str,
        limit: usize,
        check: Check,
    ) -> Option<(Secret, SourceLocation)> {
        let found = self.text(key, limit)?;
        Some(self.secret_from(found, check, |_| true))
    }

    /// A required secret.
    pub(in crate::center) fn needed_secret(
        &mut self,
        key: &'static str,
        limit: usize,
        check: Check,
    ) -> Secret {
        let found = self.needed(key, limit);
        found.map(|found| self.secret_from(found, check, |_| true).0).unwrap_or_default()
    }

    /// Interprets a string that was read as a secret. Not every such value is confidential, for example a
    /// URL: `is_confidential` decides whether a literal gets a warning.
    pub(in crate::center) fn secret_from(
        &mut self,
        (text, place): (String, SourceLocation),
        check: Check,
        is_confidential: fn(&str) -> bool,
    ) -> (Secret, SourceLocation) {
        if let Some(name) = text.strip_prefix(REFERENCE) {
            if is_secret_file_name(name) {
                self.require_level_3(&place);
                return (Secret::reference(name, check), place);
            }
            let expected = "must be `file:NAME`, where NAME is a file in secrets.directory: letters, digits, \
                            `-`, `_` and `.`, without a path and without a leading dot";
            self.reject_if_new(&place, expected);
        } else if is_near_reference(&text) {
            self.reject_if_new(
                &place,
                "looks like a reference: write `file:NAME`, in lowercase and without spaces",
            );
        } else if let Err(expected) = check(&text) {
            self.reject_if_new(&place, expected);
        } else if is_confidential(&text) {
            let advice = "this secret is stored and exported in plain text; put it in a file in \
                          secrets.directory and write \"file:NAME\"";
            self.warn(&place, advice);
        }
        (text.into(), place)
    }
}

/// A mistyped reference must not become a literal secret, which would be easy to guess.
fn is_near_reference(text: &str) -> bool {
    text.split_once(':').is_some_and(|(scheme, _)| scheme.trim().eq_ignore_ascii_case("file"))
}
