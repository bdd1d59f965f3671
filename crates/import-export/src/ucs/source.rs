//! Streams transcripts from a folder or a CSV export, one at a time.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use holdfast_base::types::AgentId;
use holdfast_spreadsheet::{Encoding, Record, clean};

use super::contact::{CUSTOMER_NUMBER, EMAIL, FIRST_NAME, LAST_NAME, PHONE};
use super::{ConvertError, TranscriptError, xml};
use crate::convert::input_error;
use crate::convert::tables::{self, Rows, find_column, open_table};

/// Headers, as `header_key` writes them.
const TRANSCRIPT_HEADERS: &[&str] = &["structuredtext"];
const PERSON_HEADERS: &[&str] = &["personid", "employeeid"];
/// The optional contact columns, and the userdata keys that they replace.
const CONTACT_HEADERS: [(&[&str], &str); 5] = [
    (&["emailaddress", "email"], EMAIL),
    (&["phonenumber", "phone"], PHONE),
    (&["firstname"], FIRST_NAME),
    (&["lastname"], LAST_NAME),
    (&["customernumber"], CUSTOMER_NUMBER),
];

/// A transcript, and the contact columns of its row.
pub(super) struct SourceTranscript {
    pub xml: String,
    pub contact: BTreeMap<String, String>,
}

pub(super) enum Source {
    Files {
        /// Files and folders, the next one last.
        pending_paths: Vec<PathBuf>,
        encoding: Option<Encoding>,
        ignored_count: u64,
    },
    Table(Box<Table>),
}

pub(super) struct Table {
    name: String,
    rows: Rows,
    transcript_column: usize,
}

fn is_xml(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xml"))
}

/// Reads a table with the columns `personId` and `name`. A row without a name maps nothing.
pub fn read_agents(path: &Path) -> Result<BTreeMap<String, AgentId>, ConvertError> {
    tables::read_agents(path, PERSON_HEADERS, "personId")
}

impl Source {
    pub(super) fn open(path: &Path, encoding: Option<Encoding>) -> Result<Self, ConvertError> {
        let is_folder = fs::metadata(path).map_err(|error| input_error(path, error))?.is_dir();
        if is_folder || is_xml(path) {
            let pending = if is_folder { visible_entries(path) } else { Ok(vec![path.to_owned()]) };
            return Ok(Self::Files {
                pending_paths: pending.map_err(|error| input_error(path, error))?,
                encoding,
                ignored_count: 0,
            });
        }
        let (rows, [transcript]) = open_table(path, encoding, [(TRANSCRIPT_HEADERS, "structured_text")])?;
        Ok(Self::Table(Box::new(Table {
            name: path.display().to_string(),
            rows,
            transcript_column: transcript,
        })))
    }

    pub(super) const fn ignored_file_count(&self) -> u64 {
        match self {
            Self::Files { ignored_count, .. } => *ignored_count,
            Self::Table(_) => 0,
        }
    }
}

impl Iterator for Source {
    /// A transcript's place, and the transcript.
    type Item = (String, Result<SourceTranscript, TranscriptError>);

    fn next(&mut self) -> Option<Self::Item> {
        let (pending, encoding, ignored_count) = match self {
            Self::Files { pending_paths: pending, encoding, ignored_count } => {
                (pending, *encoding, ignored_count)
            }
            Self::Table(table) => return table.next(),
        };
        loop {
            let path = pending.pop()?;
            // Links to folders are not followed, because they can form a cycle.
            if fs::symlink_metadata(&path).is_ok_and(|found| found.is_dir()) {
                match visible_entries(&path) {
                    Ok(entries) => pending.extend(entries),
                    Err(error) => return Some((path.display().to_string(), Err(error.into()))),
                }
            } else if is_xml(&path) {
                return Some((path.display().to_string(), read_file(&path, encoding)));
            } else {
                *ignored_count += 1;
            }
        }
    }
}

/// A folder's entries without the hidden ones, in descending order.
fn visible_entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.file_name().is_some_and(|name| !name.as_encoded_bytes().starts_with(b".")));
    paths.sort_by(|a, b| b.cmp(a));
    Ok(paths)
}

fn read_file(path: &Path, encoding: Option<Encoding>) -> Result<SourceTranscript, TranscriptError> {
    let mut bytes = Vec::new();
    File::open(path)?.take(xml::TRANSCRIPT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(SourceTranscript { xml: xml::decode(&bytes, encoding)?, contact: BTreeMap::new() })
}

impl Table {
    fn next(&mut self) -> Option<(String, Result<SourceTranscript, TranscriptError>)> {
        Some(match self.rows.next()? {
            Ok(record) => (
                format!("{}, row {} (line {})", self.name, record.row, record.line),
                self.transcript_of(record),
            ),
            Err(error) => (format!("{}, all remaining rows", self.name), Err(error.into())),
        })
    }

    /// The cell is text already, so the encoding that its XML declares does not apply.
    fn transcript_of(&self, mut record: Record) -> Result<SourceTranscript, TranscriptError> {
        let titles = &self.rows.header().cells;
        if record.has_stray_quote || record.cells.len() > titles.len() {
            return Err(TranscriptError::Quoting);
        }
        let xml = record.cells.get_mut(self.transcript_column).map(std::mem::take).unwrap_or_default();
        let value = |(headers, key): &(&[&str], &str)| {
            let value = clean(record.cells.get(find_column(titles, headers)?)?);
            (!matches!(value.as_str(), "" | "NULL" | "\\N")).then(|| ((*key).to_owned(), value))
        };
        Ok(SourceTranscript { xml, contact: CONTACT_HEADERS.iter().filter_map(value).collect() })
    }
}
