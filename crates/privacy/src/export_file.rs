//! The file of `holdfast erasure export`: JSON Lines with a header, then the holds, then the requests. A file
//! is accepted only as a whole, because a lost hold would let a replay delete what it protects.

use serde::{Deserialize, Serialize};

use crate::api::PrivacyRecord;

const FORMAT: &str = "holdfast-erasures";
const VERSION: u32 = 1;

#[derive(Serialize, Deserialize)]
struct Header {
    format: String,
    version: u32,
    holds: usize,
    erasures: usize,
}

impl Header {
    fn of(records: &[PrivacyRecord]) -> Self {
        let holds = records.iter().filter(|record| record.hold.is_some()).count();
        Self { format: FORMAT.to_owned(), version: VERSION, holds, erasures: records.len() - holds }
    }
}

/// Why a file was not read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    #[error("this is not a file of `holdfast erasure export`: its first line must name the format {FORMAT}")]
    NotAnExport,
    #[error("the file has format version {0}, but this release reads only version {VERSION}")]
    UnsupportedVersion(u32),
    #[error("line {line}: {problem}")]
    InvalidLine { line: usize, problem: String },
    #[error("the file is incomplete: its first line announces {expected} {kind}, but it has {found}")]
    Incomplete { kind: &'static str, expected: usize, found: usize },
}

/// The text of a file with these records.
pub fn write(records: &[PrivacyRecord]) -> serde_json::Result<String> {
    let mut text = serde_json::to_string(&Header::of(records))? + "\n";
    for record in records {
        text += &(serde_json::to_string(record)? + "\n");
    }
    Ok(text)
}

/// The validated records of a file, holds first.
pub fn read(text: &str) -> Result<Vec<PrivacyRecord>, FileError> {
    let mut lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let header = lines.next().and_then(|(_, line)| serde_json::from_str::<Header>(line).ok());
    let header = header.filter(|header| header.format == FORMAT).ok_or(FileError::NotAnExport)?;
    if header.version != VERSION {
        return Err(FileError::UnsupportedVersion(header.version));
    }
    let parse = |(line, text)| read_line(text).map_err(|problem| FileError::InvalidLine { line, problem });
    let mut records = lines.map(parse).collect::<Result<Vec<_>, _>>()?;
    let found = Header::of(&records);
    for (kind, expected, found) in
        [("holds", header.holds, found.holds), ("erasure requests", header.erasures, found.erasures)]
    {
        if expected != found {
            return Err(FileError::Incomplete { kind, expected, found });
        }
    }
    records.sort_by_key(|record| record.hold.is_none());
    Ok(records)
}

fn read_line(line: &str) -> Result<PrivacyRecord, String> {
    let record: PrivacyRecord = serde_json::from_str(line)
        .map_err(|error| error.to_string().replace("at line 1 column", "at column"))?;
    record.validate().map_err(|error| error.to_string())?;
    Ok(record)
}
