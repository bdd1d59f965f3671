//! Streams transcripts from a folder or a CSV export, one at a time.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read, Seek as _};
use std::path::{Path, PathBuf};

use holdfast_base::text::normalize::fold;
use holdfast_base::types::AgentId;
use holdfast_config::center::AGENT_NAME;
use holdfast_spreadsheet::{
    BYTES_MAX, Encoding, ROWS_MAX, Reader, Record, SheetError, Worksheet, clean, header_key, is_workbook,
    shorten,
};

use super::userdata::{CUSTOMER_NUMBER, EMAIL, FIRST_NAME, LAST_NAME, PHONE};
use super::{ConvertError, TranscriptError, xml};

/// Headers, as `header_key` writes them.
const TRANSCRIPT_HEADERS: &[&str] = &["structuredtext"];
const PERSON_HEADERS: &[&str] = &["personid", "employeeid"];
const NAME_HEADERS: &[&str] = &["name", "username", "signinname", "agent", "benutzername"];
/// The optional contact columns, and the userdata keys that they replace.
const CONTACT_HEADERS: [(&[&str], &str); 5] = [
    (&["emailaddress", "email"], EMAIL),
    (&["phonenumber", "phone"], PHONE),
    (&["firstname"], FIRST_NAME),
    (&["lastname"], LAST_NAME),
    (&["customernumber"], CUSTOMER_NUMBER),
];

type Rows = Reader<Box<dyn Read>>;

/// A transcript, and the contact columns of its row.
pub(super) struct Found {
    pub xml: String,
    pub contact: BTreeMap<String, String>,
}

pub(super) enum Source {
    Files {
        /// Files and folders, the next one last.
        pending: Vec<PathBuf>,
        encoding: Option<Encoding>,
        others: u64,
    },
    Table(Box<Table>),
}

pub(super) struct Table {
    name: String,
    rows: Rows,
    transcript: usize,
}

fn input_error(path: &Path, problem: impl ToString) -> ConvertError {
    ConvertError::Input { path: path.to_owned(), problem: problem.to_string() }
}

fn is_xml(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xml"))
}

fn column(titles: &[String], headers: &[&str]) -> Option<usize> {
    headers.iter().find_map(|header| titles.iter().position(|title| header_key(title) == *header))
}

/// Opens a CSV file or a workbook, and finds the columns that it must have, each given as headers and a name.
fn open_table<const N: usize>(
    path: &Path,
    chosen: Option<Encoding>,
    required: [(&[&str], &str); N],
) -> Result<(Rows, [usize; N]), ConvertError> {
    let score =
        |titles: &[String]| required.iter().filter_map(|(headers, _)| column(titles, headers)).count();
    let rows = open_rows(path, chosen, score).map_err(|error| input_error(path, error))?;
    let mut columns = [0; N];
    for (index, (headers, name)) in columns.iter_mut().zip(required) {
        let missing = || input_error(path, format!("the file needs a header row with a column `{name}`"));
        *index = column(&rows.header().cells, headers).ok_or_else(missing)?;
    }
    Ok((rows, columns))
}

fn open_rows(
    path: &Path,
    chosen: Option<Encoding>,
    score: impl Fn(&[String]) -> usize,
) -> Result<Rows, SheetError> {
    let (mut file, mut start) = (File::open(path)?, Vec::new());
    (&file).take(BYTES_MAX as u64 + 1).read_to_end(&mut start)?;
    if !is_workbook(&start) {
        let encoding = Encoding::detect(start.as_slice().chain(&file), chosen)?;
        file.rewind()?;
        return Rows::new(Box::new(file), encoding, score);
    }
    if start.len() > BYTES_MAX {
        return Err(SheetError::TooLarge(BYTES_MAX));
    }
    let csv = Worksheet::read(&start, None, &score)?.into_complete_csv()?;
    Rows::new(Box::new(io::Cursor::new(csv)), Encoding::UTF_8, score)
}

/// Reads a table with the columns `personId` and `name`. A row without a name maps nothing.
pub fn read_agents(path: &Path) -> Result<BTreeMap<String, AgentId>, ConvertError> {
    let (rows, columns) = open_table(path, None, [(PERSON_HEADERS, "personId"), (NAME_HEADERS, "name")])?;
    let mut agents = BTreeMap::new();
    for record in rows {
        let record = record.map_err(|error| input_error(path, error))?;
        let invalid = |problem: String| input_error(path, format!("row {}: {problem}", record.row));
        let [person, name] =
            columns.map(|index| record.cells.get(index).map(|cell| clean(cell)).unwrap_or_default());
        let name = AgentId(fold(&name));
        if name.0.is_empty() {
            continue;
        }
        if !AGENT_NAME.allows(&name.0) {
            return Err(invalid(format!("`name` {}", AGENT_NAME.explain(&shorten(&name.0)))));
        }
        if person.is_empty() || holdfast_spreadsheet::is_scientific(&person) {
            return Err(invalid("`personId` must not be empty or in scientific notation".to_owned()));
        }
        if agents.insert(person.clone(), name.clone()).is_some_and(|earlier| earlier != name) {
            return Err(invalid(format!("an earlier row gives `{}` another name", shorten(&person))));
        }
        if agents.len() > ROWS_MAX {
            return Err(input_error(path, SheetError::TooManyRows(ROWS_MAX)));
        }
    }
    Ok(agents)
}

impl Source {
    pub(super) fn open(path: &Path, encoding: Option<Encoding>) -> Result<Self, ConvertError> {
        let is_folder = fs::metadata(path).map_err(|error| input_error(path, error))?.is_dir();
        if is_folder || is_xml(path) {
            let pending = if is_folder { list(path) } else { Ok(vec![path.to_owned()]) };
            return Ok(Self::Files {
                pending: pending.map_err(|error| input_error(path, error))?,
                encoding,
                others: 0,
            });
        }
        let (rows, [transcript]) = open_table(path, encoding, [(TRANSCRIPT_HEADERS, "structured_text")])?;
        Ok(Self::Table(Box::new(Table { name: path.display().to_string(), rows, transcript })))
    }

    /// The files that were ignored so far.
    pub(super) const fn other_files(&self) -> u64 {
        match self {
            Self::Files { others, .. } => *others,
            Self::Table(_) => 0,
        }
    }
}

impl Iterator for Source {
    /// A transcript's place, and the transcript.
    type Item = (String, Result<Found, TranscriptError>);

    fn next(&mut self) -> Option<Self::Item> {
        let (pending, encoding, others) = match self {
            Self::Files { pending, encoding, others } => (pending, *encoding, others),
            Self::Table(table) => return table.next(),
        };
        loop {
            let path = pending.pop()?;
            // Links to folders are not followed, because they can form a cycle.
            if fs::symlink_metadata(&path).is_ok_and(|found| found.is_dir()) {
                match list(&path) {
                    Ok(entries) => pending.extend(entries),
                    Err(error) => return Some((path.display().to_string(), Err(error.into()))),
                }
            } else if is_xml(&path) {
                return Some((path.display().to_string(), read_file(&path, encoding)));
            } else {
                *others += 1;
            }
        }
    }
}

/// A folder's entries without the hidden ones, in descending order.
fn list(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort_by(|a, b| b.cmp(a));
    Ok(paths)
}

fn read_file(path: &Path, encoding: Option<Encoding>) -> Result<Found, TranscriptError> {
    let mut bytes = Vec::new();
    File::open(path)?.take(xml::BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(Found { xml: xml::decode(&bytes, encoding)?, contact: BTreeMap::new() })
}

impl Table {
    fn next(&mut self) -> Option<(String, Result<Found, TranscriptError>)> {
        Some(match self.rows.next()? {
            Ok(record) => {
                (format!("{}, row {} (line {})", self.name, record.row, record.line), self.found(record))
            }
            Err(error) => (format!("{}, all remaining rows", self.name), Err(error.into())),
        })
    }

    /// The cell is text already, so the encoding that its XML declares does not apply.
    fn found(&self, mut record: Record) -> Result<Found, TranscriptError> {
        let titles = &self.rows.header().cells;
        if record.has_stray_quote || record.cells.len() > titles.len() {
            return Err(TranscriptError::Quoting);
        }
        let xml = record.cells.get_mut(self.transcript).map(std::mem::take).unwrap_or_default();
        let value = |(headers, key): &(&[&str], &str)| {
            let value = clean(record.cells.get(column(titles, headers)?)?);
            (!matches!(value.as_str(), "" | "NULL" | "\\N")).then(|| ((*key).to_owned(), value))
        };
        Ok(Found { xml, contact: CONTACT_HEADERS.iter().filter_map(value).collect() })
    }
}
