//! Recognizes the rows that people and programs add to a table's data.

use crate::values::VALUE_BYTES_MAX;
use crate::{is_total_label, split_addresses};

/// A row that looks like no data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotData {
    /// One cell without letters or digits, such as a line or a code fence.
    Divider,
    /// One cell of prose.
    Note,
    Total,
}

impl NotData {
    /// The kind of a row and its first value. In a table that `has_texts`, a row with a text can be about a total.
    #[must_use]
    pub fn classify(cells: &[String], column_count: usize, has_texts: bool) -> Option<(Self, &str)> {
        let mut filled = cells.iter().filter(|cell| !cell.is_empty());
        let first = filled.next().filter(|cell| cell.len() <= VALUE_BYTES_MAX)?;
        let is_alone = column_count > 1 && filled.clone().next().is_none();
        let words = first.split(' ').filter(|word| word.contains(char::is_alphabetic)).count();
        let kind = if is_total_label(first)
            && !(has_texts && filled.any(|cell| cell.contains(char::is_alphabetic)))
        {
            Self::Total
        } else if is_alone && (!first.contains(char::is_alphanumeric) || first.starts_with("```")) {
            Self::Divider
        } else if is_alone && (words > 1 || first.contains(": ")) && split_addresses(first).nth(1).is_none() {
            Self::Note
        } else {
            return None;
        };
        Some((kind, first))
    }

    /// Describes the row that starts with this value.
    #[must_use]
    pub fn message(value: &str) -> String {
        format!("`{value}` looks like a total or a note; delete the row or skip it")
    }
}
