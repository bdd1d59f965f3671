//! Resolves the `file:NAME` references of a configuration. The caller reads the files.

use std::collections::{BTreeMap, BTreeSet};

use super::reader::{SecretVisitor, Section as _};
use super::sections::{Center, SuspendedTables};
use super::values::{FILE_PREFIX, Secret, SecretFiles};

impl Center {
    /// The names of all referenced files.
    pub fn secret_files(&mut self) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        self.retain_secrets(|_, secret| {
            names.extend(secret.file_name().map(str::to_owned));
            true
        });
        names
    }

    /// Resolves all references and returns the error for each key that cannot be resolved. Whatever depends
    /// on such a key is disabled.
    pub fn resolve_secrets(&mut self, files: &SecretFiles) -> BTreeMap<String, String> {
        let mut errors = BTreeMap::new();
        let mut suspended =
            SuspendedTables { channels: self.channels.clone(), webhooks: self.webhooks.clone() };
        self.retain_secrets(|key, secret| {
            secret.resolve(files).map_err(|reason| errors.insert(key.to_owned(), reason)).is_ok()
        });
        suspended.channels.retain(|name, _| !self.channels.contains_key(name));
        suspended.webhooks.retain(|name, _| !self.webhooks.contains_key(name));
        self.suspended = suspended;
        errors
    }

    /// For a version stored below level 3: `file:NAME` was a literal value when it was applied, and remains
    /// one.
    pub fn treat_references_as_literals(&mut self) {
        self.retain_secrets(|_, secret| {
            if let Some(name) = secret.file_name() {
                *secret = format!("{FILE_PREFIX}{name}").into();
            }
            true
        });
    }

    /// Visits every secret with its key. If `is_usable` returns false, the top-level table is removed, unless
    /// the key's declaration says otherwise.
    fn retain_secrets(&mut self, mut is_usable: impl FnMut(&str, &mut Secret) -> bool) {
        self.visit_secrets(&mut SecretVisitor::new(&mut is_usable));
    }
}
