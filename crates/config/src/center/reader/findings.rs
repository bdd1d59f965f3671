//! What reading yields besides the values, across all files of a configuration.

use std::collections::BTreeMap;

use super::problem::{Origin, Problem, SourceLocation};
use super::references::References;
use crate::center::templates::FuelBudget;

/// Problems, references and other state of one reading.
pub struct Findings {
    pub origin: Origin,
    pub errors: Vec<Problem>,
    pub warnings: Vec<Problem>,
    /// The highest level above the floor that a key requires, and the first such key.
    pub highest_level_key: Option<(u32, String)>,
    pub references: References,
    pub step_locations: BTreeMap<String, Vec<SourceLocation>>,
    /// Bounds the trial runs of all templates in the current file.
    pub template_budget: FuelBudget,
    /// Canonical forms of values in the current file: start offset to end offset and text.
    pub(super) replacements: BTreeMap<usize, (usize, String)>,
}

impl Findings {
    /// Starts a reading.
    pub fn new(origin: Origin) -> Self {
        Self {
            origin,
            errors: Vec::new(),
            warnings: Vec::new(),
            highest_level_key: None,
            references: References::default(),
            step_locations: BTreeMap::new(),
            template_budget: FuelBudget::default(),
            replacements: BTreeMap::new(),
        }
    }

    /// Ends the current file, and returns its text with all values in canonical form.
    pub fn finish_file(&mut self, text: &str) -> String {
        self.template_budget = FuelBudget::default();
        let mut canonical = String::with_capacity(text.len());
        let mut copied = 0;
        for (start, (end, value)) in std::mem::take(&mut self.replacements) {
            canonical.push_str(text.get(copied..start).unwrap_or_default());
            canonical.push_str(&value);
            copied = end;
        }
        canonical + text.get(copied..).unwrap_or_default()
    }
}
