//! Spreadsheets, JSON and JSON Lines as lists of records. Articles and evaluation questions share it.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader};

use holdfast_spreadsheet::{Encoding, NotData, Reader, Worksheet, clean, header_key, is_workbook, shorten};
use serde_json::Value;

use super::SkipReason;
use super::pages::PageInfo;
use crate::audience::{Purpose, Verdict};

const FILE_ENTRIES_MAX: usize = 20_000;
/// The most values in a JSON file. Each takes far more memory than its two bytes in the file.
const JSON_VALUES_MAX: usize = 1_000_000;
const OBJECTS_MAX: usize = 100_000;

/// The lines above a table's header that are read as its titles.
const CAPTIONS_MAX: usize = 5;
/// The other sheets of a workbook that are searched for entries. Any further one is assumed to have some.
const SHEETS_MAX: usize = 8;

/// For each field its name, followed by its other names.
pub(crate) type Columns = [&'static str];

#[derive(Default)]
pub(crate) struct ParsedFile {
    /// Objects, each with its place in the file.
    pub entries: Vec<(String, Result<Value, SkipReason>)>,
    pub is_table: bool,
    /// The code page of a table that is not Unicode.
    pub guessed_encoding: Option<Encoding>,
    /// Set if the file is one page of an API's list.
    pub page: Option<PageInfo>,
    /// Why else the entries are only a part of their source.
    pub partial_reason: Option<&'static str>,
    /// The name of the worksheet, and the lines above the header.
    pub captions: Vec<String>,
    /// The entries that look like no data, by their place, with a message.
    pub non_data_entries: BTreeMap<String, (NotData, String)>,
}

/// Reads a file. A table must have the first `required` columns.
pub(crate) fn read(
    path: &str,
    bytes: &[u8],
    columns: &Columns,
    required: usize,
) -> Result<ParsedFile, SkipReason> {
    let is_json = path.rsplit('.').next().is_some_and(|ending| ending.to_ascii_lowercase().contains("json"));
    let file =
        if is_json { read_json(&decode(bytes, None)?)? } else { read_table(bytes, columns, required)? };
    match file.entries.len() {
        0 if file.page.is_none() => Err(SkipReason::Empty),
        0..=FILE_ENTRIES_MAX => Ok(file),
        _ => Err(SkipReason::Malformed(format!("the file has more than {FILE_ENTRIES_MAX} entries"))),
    }
}

/// Text by its byte order mark, else as UTF-8, else in the `declared` encoding. It never guesses.
pub(crate) fn decode(bytes: &[u8], declared: Option<Encoding>) -> Result<String, SkipReason> {
    let text = match (Encoding::from_bom(bytes), std::str::from_utf8(bytes)) {
        (None, Ok(text)) => text.to_owned(),
        (marked, _) => {
            std::io::read_to_string(marked.or(declared).ok_or(SkipReason::Encoding)?.decode(bytes))?
        }
    };
    let text = text.trim_start_matches('\u{feff}').trim_end_matches(['\0', '\u{1a}']);
    if text.contains('\0') {
        Err(SkipReason::Encoding)
    } else {
        Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
    }
}

fn read_json(text: &str) -> Result<ParsedFile, SkipReason> {
    if text.matches(',').count() > JSON_VALUES_MAX || text.matches(['{', '[']).count() > OBJECTS_MAX {
        return Err(SkipReason::Malformed("the file has too many JSON values; split it".to_owned()));
    }
    let mut file = ParsedFile::default();
    let is_object = |line: &str| line.starts_with('{') && line.trim_end().ends_with('}');
    match serde_json::from_str::<Value>(text) {
        Ok(mut whole) => {
            let is_wrapper = |key: &&str| match &whole[*key] {
                Value::Array(list) => list.first().map_or(whole.get("title").is_none(), Value::is_object),
                other => other.is_object(),
            };
            let key = ["articles", "data", "article"].into_iter().find(is_wrapper);
            if key == Some("article") || key.is_some() && whole.get("end_time").is_some() {
                file.partial_reason =
                    Some("it holds one article or recent changes; save the list of all articles");
            }
            let content = match key {
                Some(key) => whole[key].take(),
                None => whole.take(),
            };
            let list = if let Value::Array(list) = content { list } else { vec![content] };
            file.page = PageInfo::from_envelope(&whole, &list);
            let numbered = list.into_iter().zip(1..=FILE_ENTRIES_MAX + 1);
            file.entries.extend(numbered.map(|(entry, number)| (format!("entry {number}"), Ok(entry))));
        }
        Err(error) if !text.trim().is_empty() && !text.trim_start().lines().any(is_object) => {
            return Err(error.into());
        }
        Err(_) => {
            let lines =
                text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()).take(FILE_ENTRIES_MAX + 1);
            let parse = |line| serde_json::from_str(line).map_err(SkipReason::from);
            file.entries.extend(lines.map(|(line, number)| (format!("line {number}"), parse(line))));
        }
    }
    Ok(file)
}

fn header_score(titles: &[String], columns: &Columns) -> usize {
    titles.iter().filter(|title| field_for_title(title, columns).is_some()).count()
}

fn read_workbook(bytes: &[u8], columns: &Columns, required: usize) -> Result<ParsedFile, SkipReason> {
    let sheet = |name: Option<&str>| Worksheet::read(bytes, name, |titles| header_score(titles, columns));
    let rows = |csv: String| read_table(format!("\u{feff}sep=,\n{csv}").as_bytes(), columns, required);
    let best = sheet(None)?;
    let has_entries =
        |name: &str| sheet(Some(name)).is_ok_and(|it| rows(it.csv).is_ok_and(|it| !it.entries.is_empty()));
    let mut others = best.sheet_names.iter().filter(|name| **name != best.name).enumerate();
    let has_more = others.any(|(at, name)| at >= SHEETS_MAX || has_entries(name));
    let name = shorten(&best.name);
    let mut file = rows(best.into_complete_csv()?)?;
    file.partial_reason =
        has_more.then_some("only one of its sheets was read; save each sheet as a separate file");
    file.captions.push(name);
    Ok(file)
}

fn read_table(bytes: &[u8], columns: &Columns, required: usize) -> Result<ParsedFile, SkipReason> {
    if is_workbook(bytes) {
        return read_workbook(bytes, columns, required);
    }
    let encoding = Encoding::detect(bytes, None, Encoding::DEFAULT_COUNTRY)?;
    let mut reader = Reader::new(bytes, encoding, |titles| header_score(titles, columns))?;
    let header = reader.header().cells.clone();
    if let Some(missing) = columns[..required]
        .iter()
        .find(|it| header.iter().all(|title| field_for_title(title, &[it]).is_none()))
    {
        return Err(SkipReason::Malformed(format!("the header has no column `{}`", field_name(missing))));
    }
    let is_known: Vec<bool> = header.iter().map(|title| field_for_title(title, columns).is_some()).collect();
    let purpose = |(title, is_known): (&String, &bool)| {
        if *is_known { Purpose::Unrelated } else { Purpose::from_name(title) }
    };
    let purposes: Vec<_> = header.iter().zip(&is_known).map(purpose).collect();
    let above = CAPTIONS_MAX.min((reader.header().line as usize).saturating_sub(1));
    let lines = BufReader::new(encoding.decode(bytes)).lines().map_while(Result::ok).take(above);
    let captions = lines.map(|line| shorten(line.split('\r').next().unwrap_or_default())).collect();
    let guessed = (!encoding.is_unicode()).then_some(encoding);
    let mut file =
        ParsedFile { is_table: true, guessed_encoding: guessed, captions, ..ParsedFile::default() };
    while file.entries.len() <= FILE_ENTRIES_MAX
        && let Some(record) = reader.next().transpose()?
    {
        let location = format!("row {}", record.row);
        // Separators after a lone text show that it is a row whose other cells are empty.
        let is_row = |kind, text: &str| {
            reader.last_row_width() > 1
                && (kind == NotData::Note || !text.is_ascii() || text.contains(['?', '!']))
        };
        if let Some((kind, text)) =
            NotData::classify(&record.cells, header.len(), true).filter(|(kind, text)| !is_row(*kind, text))
        {
            file.non_data_entries.insert(location.clone(), (kind, NotData::message(&shorten(text))));
        }
        let entry = if record.has_stray_quote || record.cells.len() > header.len() {
            Err(SkipReason::Malformed(
                "the cells do not fit the header; check the row's quotation marks".to_owned(),
            ))
        } else if record.cells.iter().any(|cell| cell.contains('\u{fffd}')) {
            Err(SkipReason::Encoding)
        } else {
            let cells = header.iter().zip(&record.cells).zip(&is_known).filter(|(_, is_known)| **is_known);
            // Of the other cells, only the one that decides the audience is kept, which bounds the memory.
            let verdicts = purposes.iter().zip(&record.cells).map(|(purpose, cell)| purpose.verdict(cell));
            let decisive =
                verdicts.zip(header.iter().zip(&record.cells)).filter(|it| it.0 > Verdict::Unspecified).max();
            let cells = cells.map(|(pair, _)| pair).chain(decisive.map(|(_, pair)| pair));
            Ok(cells.map(|(title, cell)| (shorten(title), clean(cell))).collect())
        };
        file.entries.push((location, entry));
    }
    Ok(file)
}

fn field_name(column: &'static str) -> &'static str {
    column.split(' ').next().unwrap_or(column)
}

/// The field that a title names, and the position of that name among the field's.
fn field_for_title(title: &str, columns: &Columns) -> Option<(&'static str, usize)> {
    let key = header_key(title.split('(').next().unwrap_or(title));
    columns
        .iter()
        .find_map(|column| Some((field_name(column), column.split(' ').position(|known| known == key)?)))
}

/// The known fields of an entry.
pub(crate) struct Record(BTreeMap<&'static str, Value>);

impl Record {
    /// Of two names for one field, the earlier in `columns` is taken.
    pub(crate) fn new(entry: &Value, columns: &Columns) -> Self {
        let all = entry.as_object().into_iter().flatten();
        let mut known: Vec<_> =
            all.filter_map(|(title, value)| Some((field_for_title(title, columns)?, value))).collect();
        known.sort_by_key(|((_, position), _)| std::cmp::Reverse(*position));
        Self(known.into_iter().map(|((name, _), value)| (name, value.clone())).collect())
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Empty if the field is absent.
    pub(crate) fn text(&self, name: &str) -> Result<String, SkipReason> {
        scalar(name, self.0.get(name).unwrap_or(&Value::Null))
    }

    pub(crate) fn list(&self, name: &str, separators: &[char]) -> Result<Vec<String>, SkipReason> {
        let items: Vec<String> = match self.0.get(name) {
            Some(Value::Array(items)) => {
                items.iter().map(|item| scalar(name, item)).collect::<Result<_, _>>()?
            }
            _ => self.text(name)?.split(separators).map(|item| item.trim().to_owned()).collect(),
        };
        Ok(items.into_iter().filter(|item| !item.is_empty()).collect())
    }
}

fn scalar(name: &str, value: &Value) -> Result<String, SkipReason> {
    match value {
        Value::Null => Ok(String::new()),
        Value::String(text) => Ok(text.trim().to_owned()),
        Value::Bool(_) | Value::Number(_) => Ok(value.to_string()),
        Value::Array(_) | Value::Object(_) => Err(SkipReason::Malformed(format!("`{name}` must be a text"))),
    }
}
