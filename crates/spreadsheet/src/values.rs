//! The normal form of a row's values. Normalizing a normalized value changes nothing.

use std::collections::BTreeMap;

use icu_normalizer::ComposingNormalizer;

use crate::cell::{self, header_key, tidy};
use crate::fields::Format;
use crate::{Cause, Kind, RowProblem};

const YES: [&str; 12] = ["true", "yes", "y", "x", "1", "wahr", "ja", "j", "vrai", "oui", "verdadero", "si"];
const NO: [&str; 9] = ["false", "no", "n", "0", "falsch", "nein", "faux", "non", "falso"];
/// What database exports and people write for a missing identifier.
const MISSING: [&str; 7] = ["null", "\\n", "n/a", "na", "nan", "none", "-"];
/// Errors that one row lists.
const PROBLEMS_MAX: usize = 8;

/// One row of data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The row that a spreadsheet shows it in.
    pub number: u32,
    /// By field, without empty ones. Lists are written `a, b`, skills `german:3`, and booleans `true` or `false`.
    pub values: BTreeMap<String, String>,
    pub problems: Vec<RowProblem>,
}

impl Row {
    /// Normalizes values by field. A value that has a problem stays as it is.
    #[must_use]
    pub fn new(kind: Kind, number: u32, values: impl IntoIterator<Item = (String, String)>) -> Self {
        let mut row = Self { number, values: BTreeMap::new(), problems: Vec::new() };
        for (field, value) in values {
            let (value, format) = (tidy(&value), kind.format(&field));
            let is_missing = MISSING.iter().any(|word| value.eq_ignore_ascii_case(word));
            if value.is_empty() || (is_missing && kind == Kind::Contacts && format == Some(Format::Key)) {
                continue;
            }
            let Some(format) = format else {
                row.reject(RowProblem::new(None, Cause::UnknownName, &field));
                continue;
            };
            let normal = normalize(format, &value).unwrap_or_else(|cause| {
                row.reject(RowProblem::new(Some(&field), cause, &value));
                value
            });
            row.values.extend((!normal.is_empty()).then_some((field, normal)));
        }
        if !kind.keys().any(|key| row.values.contains_key(key)) {
            let keys = kind.keys().collect::<Vec<_>>();
            let mut problem =
                RowProblem::new(keys.first().copied().filter(|_| keys.len() == 1), Cause::Required, "");
            problem.message = format!("a value for {} is required", keys.join(" or "));
            row.reject(problem);
        }
        row
    }

    /// Adds a problem.
    pub fn reject(&mut self, problem: RowProblem) {
        if self.problems.len() < PROBLEMS_MAX {
            self.problems.push(problem);
        }
    }

    /// Whether it has no problem.
    #[must_use]
    pub const fn is_valid(&self) -> bool {
        self.problems.is_empty()
    }

    /// The value of a field, unless it is empty.
    #[must_use]
    pub fn get(&self, field: &str) -> Option<&str> {
        self.values.get(field).map(String::as_str)
    }

    /// The entries of a list.
    #[must_use]
    pub fn list(&self, field: &str) -> Option<Vec<String>> {
        Some(self.get(field)?.split(", ").map(str::to_owned).collect())
    }

    /// The values of a family such as `text.`, by suffix.
    pub fn family<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.values
            .iter()
            .filter_map(move |(field, value)| Some((field.strip_prefix(prefix)?, value.as_str())))
    }
}

fn normalize(format: Format, value: &str) -> Result<String, Cause> {
    if cell::is_formula_error(value) {
        return Err(Cause::FormulaError);
    }
    if cell::is_garbled(value) {
        return Err(Cause::WrongEncoding);
    }
    match format {
        Format::Key if cell::is_scientific(value) => Err(Cause::ScientificNotation),
        Format::Key if cell::without_zero_fraction(value).is_some() => Err(Cause::DecimalNumber),
        Format::Key if value.contains('\n') => Err(Cause::LineBreak),
        Format::Person if value.contains('?') => Err(Cause::LostCharacters),
        Format::Key | Format::Person | Format::Line => {
            Ok(value.split_whitespace().collect::<Vec<_>>().join(" "))
        }
        Format::Text => Ok(value.to_owned()),
        Format::List => Ok(join(entries(value))),
        Format::Roles => Ok(join(entries(value).map(role))),
        Format::Skills => skills(value),
        Format::Number => number(value).map(|number| number.to_string()),
        Format::Boolean => boolean(value).map(|is_set| is_set.to_string()),
    }
}

/// Names in the configuration are lower case and have no spaces.
fn entries(list: &str) -> impl Iterator<Item = String> {
    let entries = list.split(|c: char| matches!(c, ',' | ';' | '|') || cell::is_padding(c));
    entries.filter(|entry| !entry.is_empty()).map(|entry| tidy(&entry.to_lowercase()))
}

/// Without duplicates, in the order of first appearance.
fn join(entries: impl Iterator<Item = String>) -> String {
    let mut seen = std::collections::BTreeSet::new();
    entries.filter(|entry| seen.insert(entry.clone())).collect::<Vec<_>>().join(", ")
}

fn role(word: String) -> String {
    match word.as_str() {
        "administrator" => "admin".to_owned(),
        _ => word,
    }
}

/// `german:3, billing = 2`. Every skill needs a level.
fn skills(list: &str) -> Result<String, Cause> {
    let tight = list.split([':', '=']).map(str::trim).collect::<Vec<_>>().join(":");
    let skill = |entry: String| {
        let (name, level) =
            entry.split_once(':').filter(|(name, _)| !name.is_empty()).ok_or(Cause::NotASkill)?;
        Ok(format!("{name}:{}", number(level).map_err(|_| Cause::NotASkill)?))
    };
    let skills: Vec<String> = entries(&tight).map(skill).collect::<Result<_, Cause>>()?;
    Ok(join(skills.into_iter()))
}

fn number(text: &str) -> Result<u32, Cause> {
    let text = ComposingNormalizer::new_nfkc().normalize(text);
    if cell::is_scientific(&text) {
        let value: f64 = text.replace(',', ".").parse().map_err(|_| Cause::NotANumber)?;
        return value.to_string().parse().map_err(|_| Cause::NotANumber);
    }
    let unsigned = text.strip_prefix('+').unwrap_or(&text);
    let digits = cell::without_zero_fraction(unsigned).unwrap_or(unsigned);
    digits.parse().ok().filter(|_| cell::is_digits(digits)).ok_or(Cause::NotANumber)
}

fn boolean(text: &str) -> Result<bool, Cause> {
    let word = number(text).map_or_else(|_| header_key(text), |number| number.to_string());
    if YES.contains(&word.as_str()) || matches!(text, "✓" | "✔") {
        Ok(true)
    } else if NO.contains(&word.as_str()) || text == "-" {
        Ok(false)
    } else {
        Err(Cause::NotABoolean)
    }
}
