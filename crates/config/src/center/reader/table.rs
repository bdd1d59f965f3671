//! One table of a file. Its section takes the keys that it declares, and any other key is an error.

use std::fmt::Display;

use holdfast_text::lookalike::Lookalike;
use holdfast_text::normalize::did_you_mean;
use toml::de::DeTable;

use super::input::{Input, Position, join_path};

/// A table that is being read.
pub struct Table<'a> {
    pub input: Input<'a>,
    /// The selected variant, if the section has variants.
    pub variant: &'static str,
    entries: &'a DeTable<'a>,
    /// The path without names, such as `service.timers`.
    scope: String,
    pub(super) allowed_keys: Vec<&'static str>,
    allows_any_key: bool,
}

impl Table<'_> {
    /// Reads a table with `read`, then reports its unknown keys. `expected` describes it in a type error.
    pub fn read<T>(
        input: &mut Input<'_>,
        expected: impl Display,
        read: impl FnOnce(&mut Table<'_>) -> T,
    ) -> Option<T> {
        let entries = input.value.as_table().or_else(|| input.wrong_type(expected))?;
        let scope = join_path(input.scope, input.key);
        let mut table = Table {
            input: input.reborrow(),
            variant: "",
            entries,
            scope,
            allowed_keys: Vec::new(),
            allows_any_key: false,
        };
        let value = read(&mut table);
        table.report_unknown_keys();
        Some(value)
    }

    /// Reports no unknown keys, because an error has left it unclear which are allowed.
    pub const fn allow_any_key(&mut self) {
        self.allows_any_key = true;
    }

    /// Whether a key is present. Asking does not allow it.
    pub fn has(&self, key: &str) -> bool {
        self.entries.contains_key(key)
    }

    /// Where to report a problem with a key: at its value, or at the table if it is absent.
    pub fn input_at(&mut self, key: &'static str) -> Input<'_> {
        let (value, span) = match self.entries.get(key) {
            Some(value) => (value.get_ref(), value.span()),
            None => (self.input.value, self.input.span.clone()),
        };
        let mut input = self.input.child(key, value, span);
        (input.key, input.scope, input.position) = (key, &self.scope, Position::Key);
        input
    }

    /// Allows a key, and returns its value if it is present.
    pub(super) fn take(&mut self, key: &'static str) -> Option<Input<'_>> {
        self.allowed_keys.push(key);
        self.has(key).then(|| self.input_at(key))
    }

    fn report_unknown_keys(mut self) {
        if self.allows_any_key {
            return;
        }
        self.allowed_keys.sort_unstable();
        for (key, value) in
            self.entries.iter().filter(|(key, _)| !self.allowed_keys.contains(&key.get_ref().as_ref()))
        {
            let hint = match Lookalike::find_in(key.get_ref()) {
                Some(lookalike) => format!("; {lookalike}."),
                None => did_you_mean(key.get_ref(), self.allowed_keys.iter().copied()),
            };
            let period = if hint.is_empty() { "." } else { "" };
            let message = format!("unknown key{hint}{period} Allowed: {}", self.allowed_keys.join(", "));
            self.input.child(key.get_ref(), value.get_ref(), key.span()).error(message);
        }
    }
}
