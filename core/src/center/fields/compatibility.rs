//! Findings that concern other releases: warnings, rules that stored configurations predate, and the level that a
//! value requires.

use super::{Fields, SourceLocation};
use crate::center::flow::templates::Budget;

impl Fields<'_, '_, '_> {
    /// Reports a value that works but should be changed.
    pub(in crate::center) fn warn(&mut self, place: &SourceLocation, message: impl Into<String>) {
        self.reading.warnings.push(place.problem(message));
    }

    /// Rejects a value that an earlier release accepted. A stored configuration gets a warning and still loads,
    /// so the code that uses the value must fail safely.
    pub(in crate::center) fn reject_if_new(&mut self, place: &SourceLocation, message: impl Into<String>) {
        self.reading.reject_if_new(place, message);
    }

    /// The location of a key, or of its table if the key is absent. Does not consume the key.
    pub(in crate::center) fn place_of(&self, key: &str) -> SourceLocation {
        let span = self.table.get(key).map_or_else(|| self.span.clone(), |value| value.span());
        self.reading.place(span, self.key(key))
    }

    /// The work left for trial runs of templates.
    pub(in crate::center) const fn template_budget(&mut self) -> &mut Budget {
        &mut self.reading.template_budget
    }

    /// The location of a key whose value is a table. Does not consume the key.
    pub(in crate::center) fn table_place(&self, key: &str) -> Option<SourceLocation> {
        let value = self.table.get(key).filter(|value| value.get_ref().is_table())?;
        Some(self.reading.place(value.span(), self.key(key)))
    }

    /// Marks a value that a level-2 release would reject or misread. New keys are marked automatically.
    pub(in crate::center) fn require_level_3(&mut self, place: &SourceLocation) {
        self.reading.level_3_key.get_or_insert_with(|| place.key.clone());
    }
}
