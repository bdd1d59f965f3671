//! Opens CSV files and workbooks, and reads the list of agents.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Seek as _};
use std::path::Path;

use holdfast_base::types::AgentId;
use holdfast_config::center::AGENT_NAME_RULE;
use holdfast_spreadsheet::{
    Encoding, FILE_BYTES_MAX, ROWS_MAX, Reader, SheetError, Worksheet, clean, header_key, is_workbook,
    shorten,
};
use holdfast_text::normalize::fold_name;

use super::{ConvertError, input_error};

const NAME_HEADERS: &[&str] = &["name", "username", "signinname", "agent", "benutzername"];

pub(crate) type Rows = Reader<Box<dyn Read>>;

pub(crate) fn find_column(titles: &[String], headers: &[&str]) -> Option<usize> {
    headers.iter().find_map(|header| titles.iter().position(|title| header_key(title) == *header))
}

/// Opens a CSV file or a workbook, and finds the columns that it must have, each given as headers and a name.
pub(crate) fn open_table<const N: usize>(
    path: &Path,
    forced_encoding: Option<Encoding>,
    required: [(&[&str], &str); N],
) -> Result<(Rows, [usize; N]), ConvertError> {
    let score =
        |titles: &[String]| required.iter().filter_map(|(headers, _)| find_column(titles, headers)).count();
    let rows = open_rows(path, forced_encoding, score).map_err(|error| input_error(path, error))?;
    let mut columns = [0; N];
    for (index, (headers, name)) in columns.iter_mut().zip(required) {
        let missing = || input_error(path, format!("the file needs a header row with a column `{name}`"));
        *index = find_column(&rows.header().cells, headers).ok_or_else(missing)?;
    }
    Ok((rows, columns))
}

fn open_rows(
    path: &Path,
    forced_encoding: Option<Encoding>,
    score: impl Fn(&[String]) -> usize,
) -> Result<Rows, SheetError> {
    let mut file = File::open(path)?;
    let mut start = Vec::new();
    (&file).take(FILE_BYTES_MAX as u64 + 1).read_to_end(&mut start)?;
    if !is_workbook(&start) {
        let encoding =
            Encoding::detect(start.as_slice().chain(&file), forced_encoding, Encoding::DEFAULT_COUNTRY)?;
        file.rewind()?;
        return Rows::new(Box::new(file), encoding, score);
    }
    if start.len() > FILE_BYTES_MAX {
        return Err(SheetError::TooLarge(FILE_BYTES_MAX));
    }
    let csv = Worksheet::read(&start, None, &score)?.into_complete_csv()?;
    Rows::new(Box::new(io::Cursor::new(csv)), Encoding::UTF_8, score)
}

/// Reads a table with a column of ids and the column `name`. A row without a name maps nothing.
pub(crate) fn read_agents(
    path: &Path,
    id_headers: &[&str],
    id_title: &str,
) -> Result<BTreeMap<String, AgentId>, ConvertError> {
    let (rows, columns) = open_table(path, None, [(id_headers, id_title), (NAME_HEADERS, "name")])?;
    let mut agents = BTreeMap::new();
    for record in rows {
        let record = record.map_err(|error| input_error(path, error))?;
        let invalid = |problem: String| input_error(path, format!("row {}: {problem}", record.row));
        let [source_id, name] =
            columns.map(|index| record.cells.get(index).map(|cell| clean(cell)).unwrap_or_default());
        let name = AgentId(fold_name(&name));
        if name.0.is_empty() {
            continue;
        }
        if !AGENT_NAME_RULE.allows(&name.0) {
            return Err(invalid(format!("`name` {}", AGENT_NAME_RULE.error_message(&shorten(&name.0)))));
        }
        if source_id.is_empty() || holdfast_spreadsheet::is_scientific(&source_id) {
            return Err(invalid(format!("`{id_title}` must not be empty or in scientific notation")));
        }
        if agents.insert(source_id.clone(), name.clone()).is_some_and(|earlier| earlier != name) {
            return Err(invalid(format!("an earlier row gives `{}` another name", shorten(&source_id))));
        }
        if agents.len() > ROWS_MAX {
            return Err(input_error(path, SheetError::TooManyRows(ROWS_MAX)));
        }
    }
    Ok(agents)
}
