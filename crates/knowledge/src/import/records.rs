//! Spreadsheets, JSON and JSON Lines as lists of records. Articles and evaluation questions share it.

use std::collections::BTreeMap;

use holdfast_spreadsheet::{Encoding, Reader, Worksheet, clean, header_key, is_workbook, shorten};
use serde_json::Value;

use super::Cause;

/// The most entries of one file.
const ENTRIES_MAX: usize = 20_000;
/// The most values in a JSON file. Each takes far more memory than its two bytes in the file.
const VALUES_MAX: usize = 1_000_000;
const OBJECTS_MAX: usize = 100_000;

/// For each field its name, followed by its other names.
pub(crate) type Columns = [&'static str];

/// The content of a file.
pub(crate) struct File {
    /// Objects, each with its place in the file.
    pub entries: Vec<(String, Result<Value, Cause>)>,
    pub is_table: bool,
    /// The number of entries on all pages, if the file is one page of an API's list.
    pub total: Option<usize>,
}

/// Reads a file. A table must have the first `required` columns.
pub(crate) fn read(path: &str, bytes: &[u8], columns: &Columns, required: usize) -> Result<File, Cause> {
    let is_json = path.rsplit('.').next().is_some_and(|ending| ending.to_ascii_lowercase().contains("json"));
    let file = if is_json { json(&decode(bytes, None)?)? } else { table(bytes, columns, required)? };
    match file.entries.len() {
        0 => Err(Cause::Empty),
        1..=ENTRIES_MAX => Ok(file),
        _ => Err(Cause::Malformed(format!("the file has more than {ENTRIES_MAX} entries"))),
    }
}

/// Text by its byte order mark, else as UTF-8, else in the `declared` encoding. It never guesses.
pub(crate) fn decode(bytes: &[u8], declared: Option<Encoding>) -> Result<String, Cause> {
    let text = match (Encoding::marked(bytes), std::str::from_utf8(bytes)) {
        (None, Ok(text)) => text.to_owned(),
        (marked, _) => std::io::read_to_string(marked.or(declared).ok_or(Cause::Encoding)?.decode(bytes))?,
    };
    let text = text.trim_start_matches('\u{feff}').trim_end_matches(['\0', '\u{1a}']);
    if text.contains('\0') {
        Err(Cause::Encoding)
    } else {
        Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
    }
}

fn json(text: &str) -> Result<File, Cause> {
    if text.matches(',').count() > VALUES_MAX || text.matches(['{', '[']).count() > OBJECTS_MAX {
        return Err(Cause::Malformed("the file has too many JSON values; split it".to_owned()));
    }
    let mut file = File { entries: Vec::new(), is_table: false, total: None };
    let is_object = |line: &str| line.starts_with('{') && line.trim_end().ends_with('}');
    match serde_json::from_str::<Value>(text) {
        Ok(mut whole) => {
            let total = whole["count"].as_u64().or_else(|| whole["total_count"].as_u64());
            file.total = total.and_then(|total| total.try_into().ok());
            let is_wrapper = |key: &&str| whole[*key][0].is_object() || whole[*key].is_object();
            if let Some(key) = ["articles", "data", "article"].into_iter().find(is_wrapper) {
                whole = whole[key].take();
            }
            let list = if let Value::Array(list) = whole { list } else { vec![whole] };
            let numbered = list.into_iter().zip(1..=ENTRIES_MAX + 1);
            file.entries.extend(numbered.map(|(entry, number)| (format!("entry {number}"), Ok(entry))));
        }
        Err(error) if !text.trim().is_empty() && !text.trim_start().lines().any(is_object) => {
            return Err(error.into());
        }
        Err(_) => {
            let lines =
                text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()).take(ENTRIES_MAX + 1);
            let parse = |line| serde_json::from_str(line).map_err(Cause::from);
            file.entries.extend(lines.map(|(line, number)| (format!("line {number}"), parse(line))));
        }
    }
    Ok(file)
}

fn table(bytes: &[u8], columns: &Columns, required: usize) -> Result<File, Cause> {
    let score = |titles: &[String]| titles.iter().filter(|title| field(title, columns).is_some()).count();
    if is_workbook(bytes) {
        let csv = Worksheet::read(bytes, None, score)?.into_complete_csv()?;
        return table(format!("\u{feff}sep=,\n{csv}").as_bytes(), columns, required);
    }
    let reader = Reader::new(bytes, Encoding::detect(bytes, None)?, score)?;
    let header = reader.header().cells.clone();
    if let Some(missing) =
        columns[..required].iter().find(|it| header.iter().all(|title| field(title, &[it]).is_none()))
    {
        return Err(Cause::Malformed(format!("the header has no column `{}`", name(missing))));
    }
    let is_known: Vec<bool> = header.iter().map(|title| field(title, columns).is_some()).collect();
    let mut entries = Vec::new();
    for record in reader.take(ENTRIES_MAX + 1) {
        let record = record?;
        let entry = if record.has_stray_quote || record.cells.len() > header.len() {
            Err(Cause::Malformed(
                "the cells do not fit the header; check the row's quotation marks".to_owned(),
            ))
        } else if record.cells.iter().any(|cell| cell.contains('\u{fffd}')) {
            Err(Cause::Encoding)
        } else {
            let cells = header.iter().zip(&record.cells).zip(&is_known).filter(|(_, is_known)| **is_known);
            Ok(cells.map(|((title, cell), _)| (title.clone(), clean(cell))).collect())
        };
        entries.push((format!("row {}", record.row), entry));
    }
    Ok(File { entries, is_table: true, total: None })
}

fn name(column: &'static str) -> &'static str {
    column.split(' ').next().unwrap_or(column)
}

/// The field that a title names, and the position of that name among the field's.
fn field(title: &str, columns: &Columns) -> Option<(&'static str, usize)> {
    let key = header_key(title.split('(').next().unwrap_or(title));
    columns.iter().find_map(|column| Some((name(column), column.split(' ').position(|known| known == key)?)))
}

/// The known fields of an entry.
pub(crate) struct Record(BTreeMap<&'static str, Value>);

impl Record {
    /// Of two names for one field, the earlier in `columns` is taken.
    pub(crate) fn new(entry: &Value, columns: &Columns) -> Self {
        let all = entry.as_object().into_iter().flatten();
        let mut known: Vec<_> =
            all.filter_map(|(title, value)| Some((field(title, columns)?, value))).collect();
        known.sort_by_key(|((_, position), _)| std::cmp::Reverse(*position));
        Self(known.into_iter().map(|((name, _), value)| (name, value.clone())).collect())
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Empty if the field is absent.
    pub(crate) fn text(&self, name: &str) -> Result<String, Cause> {
        scalar(name, self.0.get(name).unwrap_or(&Value::Null))
    }

    pub(crate) fn list(&self, name: &str, separators: &[char]) -> Result<Vec<String>, Cause> {
        let items: Vec<String> = match self.0.get(name) {
            Some(Value::Array(items)) => {
                items.iter().map(|item| scalar(name, item)).collect::<Result<_, _>>()?
            }
            _ => self.text(name)?.split(separators).map(|item| item.trim().to_owned()).collect(),
        };
        Ok(items.into_iter().filter(|item| !item.is_empty()).collect())
    }

    pub(crate) fn flag(&self, name: &str) -> Result<Option<bool>, Cause> {
        match self.text(name)?.to_lowercase().as_str() {
            "" => Ok(None),
            "true" | "yes" | "y" | "1" | "x" | "ja" | "wahr" | "oui" | "vrai" => Ok(Some(true)),
            "false" | "no" | "n" | "0" | "nein" | "falsch" | "non" | "faux" => Ok(Some(false)),
            // Site generators put a date there.
            _ if name == "published" => Ok(None),
            other => Err(Cause::Malformed(format!("`{name}` must be yes or no, not \"{}\"", shorten(other)))),
        }
    }
}

fn scalar(name: &str, value: &Value) -> Result<String, Cause> {
    match value {
        Value::Null => Ok(String::new()),
        Value::String(text) => Ok(text.trim().to_owned()),
        Value::Bool(_) | Value::Number(_) => Ok(value.to_string()),
        Value::Array(_) | Value::Object(_) => Err(Cause::Malformed(format!("`{name}` must be a text"))),
    }
}
