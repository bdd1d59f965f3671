//! The normal form of a row's values. Normalizing a normalized value changes nothing.

use std::collections::BTreeMap;

use icu_normalizer::ComposingNormalizer;

use crate::cell::{self, header_key, trim_and_compose};
use crate::fields::Format;
use crate::{ADDRESS_SEPARATOR, Cause, Kind, RowProblem};

const TRUE_WORDS: [&str; 12] =
    ["true", "yes", "y", "x", "1", "wahr", "ja", "j", "vrai", "oui", "verdadero", "si"];
const FALSE_WORDS: [&str; 9] = ["false", "no", "n", "0", "falsch", "nein", "faux", "non", "falso"];
/// Bytes of a value, except the text of a response. No field stores as much.
pub(crate) const VALUE_BYTES_MAX: usize = 64 << 10;
/// Roles as other help desks name them, in lower case.
const ROLE_ALIASES: [(&str, &[&str]); 3] = [
    ("admin", &["administrator", "account administrator", "account admin", "account owner", "owner"]),
    ("supervisor", &["team lead", "team leader", "teamleiter", "teamleiterin", "manager"]),
    ("agent", &["support agent", "chat agent", "operator", "staff", "user", "mitarbeiter", "agentin"]),
];
/// Statuses of accounts that are not in use, as header keys.
const INACTIVE_STATUSES: &str = "suspended inactive notactive disabled deactivated deleted blocked locked archived \
    terminated deprovisioned gesperrt inaktiv nichtaktiv deaktiviert geloscht ausgeschieden inactif inactivo";
const ROW_PROBLEMS_MAX: usize = 16;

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
        for (field, mut value) in values {
            let format = kind.format(&field);
            if value.len() > VALUE_BYTES_MAX && (kind, format) != (Kind::Responses, Some(Format::Text)) {
                let message = format!("is larger than {} KiB", VALUE_BYTES_MAX >> 10);
                row.add_problem(RowProblem::invalid(Some(&field), &value, message));
                // What remains is still too large, in case the client sends the row back.
                value.truncate(value.ceil_char_boundary(VALUE_BYTES_MAX + 1));
                row.values.insert(field, value);
                continue;
            }
            let value = trim_and_compose(&value);
            if value.is_empty() {
                continue;
            }
            let Some(format) = format else {
                row.add_problem(RowProblem::new(None, Cause::UnknownName, &field));
                continue;
            };
            let normal = normalize(format, &value).unwrap_or_else(|cause| {
                row.add_problem(RowProblem::new(Some(&field), cause, &value));
                value
            });
            row.values.extend((!normal.is_empty()).then_some((field, normal)));
        }
        row.require_key(kind);
        row
    }

    /// Adds a problem if no value identifies the row.
    pub fn require_key(&mut self, kind: Kind) {
        if !self.values.keys().any(|field| kind.is_key(field)) {
            let keys = kind.key_fields().collect::<Vec<_>>();
            let mut problem =
                RowProblem::new(keys.first().copied().filter(|_| keys.len() == 1), Cause::Required, "");
            problem.message = format!("a value for {} is required", keys.join(" or "));
            self.add_problem(problem);
        }
    }

    /// The values that have no problem so far, for further checks. `None` if the row as a whole has one.
    #[must_use]
    pub fn valid_part(&self) -> Option<Self> {
        let mut values = self.values.clone();
        for problem in &self.problems {
            values.remove(problem.field.as_ref()?);
        }
        Some(Self { number: self.number, values, problems: Vec::new() })
    }

    /// Adds a problem.
    pub fn add_problem(&mut self, problem: RowProblem) {
        if self.problems.len() < ROW_PROBLEMS_MAX {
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

    /// Whether the row's status says that the account is not in use.
    #[must_use]
    pub fn is_inactive(&self) -> bool {
        let says = |field: &str, inactive: bool| {
            self.get(field).is_some_and(|text| {
                let word = header_key(text);
                (text != "-" && parse_boolean(text) == Ok(inactive))
                    || INACTIVE_STATUSES.split(' ').any(|it| it == word)
            })
        };
        says("status", false) || says("suspended", true)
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
    if format == Format::Hint {
        return Ok(normalize(Format::Line, value).unwrap_or_default());
    }
    if cell::is_formula_error(value) {
        return Err(Cause::FormulaError);
    }
    if cell::is_garbled(value) {
        return Err(Cause::WrongEncoding);
    }
    match format {
        Format::Key if cell::is_scientific(value) => Err(Cause::ScientificNotation),
        Format::Key if cell::without_zero_fraction(value).is_some() => Err(Cause::DecimalNumber),
        Format::Key | Format::Identifier if value.contains('\n') => Err(Cause::LineBreak),
        Format::PersonName if value.contains('?') => Err(Cause::LostCharacters),
        Format::Addresses => {
            Ok(value.replace('\n', ADDRESS_SEPARATOR).split_whitespace().collect::<Vec<_>>().join(" "))
        }
        Format::Key | Format::Identifier | Format::PersonName | Format::Line | Format::Hint => {
            Ok(value.split_whitespace().collect::<Vec<_>>().join(" "))
        }
        Format::Text => Ok(value.to_owned()),
        Format::List => Ok(join_distinct(normalized_entries(value))),
        Format::Roles => Ok(normalize_roles(value)),
        Format::Skills => normalize_skills(value),
        Format::Number => parse_number(value).map(|number| number.to_string()),
        Format::Boolean => parse_boolean(value).map(|is_set| is_set.to_string()),
    }
}

/// Names in the configuration are lower case and have no spaces.
fn normalized_entries(list: &str) -> impl Iterator<Item = String> {
    let entries = list.split(|c: char| matches!(c, ',' | ';' | '|') || cell::is_padding(c));
    entries.filter(|entry| !entry.is_empty()).map(|entry| trim_and_compose(&entry.to_lowercase()))
}

/// Without duplicates, in the order of first appearance.
fn join_distinct(entries: impl Iterator<Item = String>) -> String {
    let mut seen = std::collections::BTreeSet::new();
    entries.filter(|entry| seen.insert(entry.clone())).collect::<Vec<_>>().join(", ")
}

/// A role's name can have several words, and spaces can also separate roles.
fn normalize_roles(list: &str) -> String {
    let role = |name: String| {
        let known = ROLE_ALIASES.iter().find(|(_, names)| names.contains(&name.as_str()));
        known.map_or(name, |(role, _)| (*role).to_owned())
    };
    let phrases = list
        .split([',', ';', '|', '\n'])
        .map(|phrase| normalized_entries(phrase).collect::<Vec<_>>().join(" "));
    join_distinct(normalized_entries(&phrases.map(role).collect::<Vec<_>>().join(" ")).map(role))
}

/// `german:3, billing = 2`. Every skill needs a level.
fn normalize_skills(list: &str) -> Result<String, Cause> {
    let tight = list.split([':', '=']).map(str::trim).collect::<Vec<_>>().join(":");
    let skill = |entry: String| {
        let (name, level) =
            entry.split_once(':').filter(|(name, _)| !name.is_empty()).ok_or(Cause::NotASkill)?;
        Ok(format!("{name}:{}", parse_number(level).map_err(|_| Cause::NotASkill)?))
    };
    let skills: Vec<String> = normalized_entries(&tight).map(skill).collect::<Result<_, Cause>>()?;
    Ok(join_distinct(skills.into_iter()))
}

fn parse_number(text: &str) -> Result<u32, Cause> {
    let text = ComposingNormalizer::new_nfkc().normalize(text);
    if cell::is_scientific(&text) {
        let value: f64 = text.replace(',', ".").parse().map_err(|_| Cause::NotANumber)?;
        return value.to_string().parse().map_err(|_| Cause::NotANumber);
    }
    let unsigned = text.strip_prefix('+').unwrap_or(&text);
    let digits = cell::without_zero_fraction(unsigned).unwrap_or(unsigned);
    digits.parse().ok().filter(|_| cell::is_digits(digits)).ok_or(Cause::NotANumber)
}

fn parse_boolean(text: &str) -> Result<bool, Cause> {
    let word = parse_number(text).map_or_else(|_| header_key(text), |number| number.to_string());
    if TRUE_WORDS.contains(&word.as_str()) || matches!(text, "✓" | "✔") {
        Ok(true)
    } else if FALSE_WORDS.contains(&word.as_str()) || text == "-" {
        Ok(false)
    } else {
        Err(Cause::NotABoolean)
    }
}
