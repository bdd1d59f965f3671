//! What the three kinds of import share: rows with their effect, and the checks of keys and references.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use holdfast_api_types::errors::{Code, Problem};
use holdfast_spreadsheet::{Cause, Row, RowProblem, SheetColumn};
use holdfast_text::normalize::nearest;

use super::json::{ImportCounts, ImportRow, ImportStatus};

/// Rows with unknown names that get a suggestion. Each compares the name with all defined ones.
const HINTS_MAX: usize = 200;

/// Different warnings of one preview, and the rows that each names.
const WARNINGS_MAX: usize = 50;
const WARNED_ROWS_MAX: usize = 10;

pub(super) struct PlannedRow {
    pub row: Row,
    pub is_new: bool,
    pub changed_fields: Vec<String>,
}

impl PlannedRow {
    pub(super) const fn new(row: Row) -> Self {
        Self { row, is_new: false, changed_fields: Vec::new() }
    }

    pub(super) const fn status(&self) -> ImportStatus {
        match (self.row.is_valid(), self.is_new, self.changed_fields.is_empty()) {
            (false, ..) => ImportStatus::Invalid,
            (true, true, _) => ImportStatus::New,
            (true, false, false) => ImportStatus::Changed,
            (true, false, true) => ImportStatus::Unchanged,
        }
    }

    pub(super) const fn is_write(&self) -> bool {
        matches!(self.status(), ImportStatus::New | ImportStatus::Changed)
    }

    /// Rejects the value of a field, or without a field the row.
    pub(super) fn reject(&mut self, field: Option<&str>, message: String) {
        let value = field.and_then(|field| self.row.get(field)).unwrap_or_default();
        self.row.add_problem(RowProblem::invalid(field, value, message));
    }

    pub(super) fn into_json(self, columns: &[SheetColumn]) -> ImportRow {
        let status = self.status();
        let Row { number, values, mut problems } = self.row;
        problems.iter_mut().for_each(|problem| problem.set_column(columns));
        ImportRow { row: number, status, values, changed: self.changed_fields, problems }
    }
}

/// The rows of an import, and what concerns all of them.
#[derive(Default)]
pub(super) struct Plan {
    pub version: u64,
    pub rows: Vec<PlannedRow>,
    pub errors: Vec<String>,
    pub warnings: Vec<String>,
}

impl Plan {
    pub(super) fn counts(&self) -> ImportCounts {
        let count = |status| self.rows.iter().filter(|planned| planned.status() == status).count();
        ImportCounts {
            new: count(ImportStatus::New),
            changed: count(ImportStatus::Changed),
            unchanged: count(ImportStatus::Unchanged),
            invalid: count(ImportStatus::Invalid),
        }
    }

    /// Rejects a request that has an error or an invalid row.
    pub(super) fn require_valid(&self) -> Result<(), Problem> {
        let of_row = self.rows.iter().find_map(|PlannedRow { row, .. }| {
            let problem = row.problems.first()?;
            let field = problem.field.as_ref().map(|field| format!(", `{field}`")).unwrap_or_default();
            Some(format!("row {}{field}: {}", row.number, problem.message))
        });
        match of_row.as_ref().or(self.errors.first()) {
            Some(reason) => {
                Err(Problem::field(Code::Malformed, "rows", format!("Nothing was imported: {reason}.")))
            }
            None => Ok(()),
        }
    }

    /// For the audit log.
    pub(super) fn summary(&self) -> String {
        let ImportCounts { new, changed, unchanged, .. } = self.counts();
        format!("{new} new, {changed} changed, {unchanged} unchanged")
    }
}

/// Warnings, each with the rows that it concerns.
#[derive(Default)]
pub(super) struct Warnings {
    rows: BTreeMap<String, BTreeSet<u32>>,
    omitted: usize,
}

impl Warnings {
    pub(super) fn add(&mut self, row: u32, message: String) {
        if self.rows.len() < WARNINGS_MAX || self.rows.contains_key(&message) {
            self.rows.entry(message).or_default().insert(row);
        } else {
            self.omitted += 1;
        }
    }

    pub(super) fn finish(self) -> Vec<String> {
        let describe = |(message, rows): (String, BTreeSet<u32>)| {
            let first = rows.iter().take(WARNED_ROWS_MAX).map(u32::to_string).collect::<Vec<_>>().join(", ");
            match rows.len() {
                1 => format!("row {first}: {message}"),
                2..=WARNED_ROWS_MAX => format!("rows {first}: {message}"),
                count => format!("rows {first} and {} more: {message}", count - WARNED_ROWS_MAX),
            }
        };
        let omitted = (self.omitted > 0).then(|| format!("further warnings: {}", self.omitted));
        self.rows.into_iter().map(describe).chain(omitted).collect()
    }
}

/// Rejects two rows that describe the same entry. Neither wins, because nothing says which is right.
pub(super) fn reject_pair(rows: &mut [PlannedRow], field: Option<&str>, pair: [usize; 2]) {
    for [own, other] in [pair, [pair[1], pair[0]]] {
        let other = rows[other].row.number.to_string();
        if rows[own].row.problems.iter().all(|problem| problem.cause != Cause::Duplicate) {
            rows[own].row.add_problem(RowProblem::new(field, Cause::Duplicate, &other));
        }
    }
}

/// Rejects the rows whose `name` has the same key as another's.
pub(super) fn reject_duplicate_names(rows: &mut [PlannedRow]) {
    let mut first = HashMap::new();
    for index in 0..rows.len() {
        let Some(name) = rows[index].row.get("name").map(holdfast_text::normalize::fold_name) else {
            continue;
        };
        let earlier = *first.entry(name).or_insert(index);
        if earlier != index {
            reject_pair(rows, Some("name"), [earlier, index]);
        }
    }
}

#[derive(Default)]
pub(super) struct ReferenceChecker {
    hint_count: usize,
}

impl ReferenceChecker {
    /// `noun` says what `defined` holds, such as `queue`.
    pub(super) fn check<T>(
        &mut self,
        row: &mut Row,
        field: &str,
        noun: &str,
        name: &str,
        defined: &BTreeMap<String, T>,
    ) {
        if defined.contains_key(name) {
            return;
        }
        let mut problem = RowProblem::new(Some(field), Cause::UnknownName, name);
        self.hint_count += 1;
        let meant = (self.hint_count <= HINTS_MAX)
            .then(|| nearest(name, defined.keys().map(String::as_str)))
            .flatten();
        let advice =
            meant.map_or_else(|| "add it first".to_owned(), |meant| format!("did you mean `{meant}`?"));
        problem.message = format!("unknown {noun} `{}`; {advice}", problem.value);
        row.add_problem(problem);
    }
}
