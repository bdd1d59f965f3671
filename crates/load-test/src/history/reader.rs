//! Streams a history line by line, reusing one buffer.

use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use super::line::{FORMAT_VERSION, Line};
use holdfast_base::limits::HISTORY_LINE_BYTES_MAX;

/// Why a history cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error("cannot read the history: {0}")]
    Io(#[from] std::io::Error),
    #[error("line 1 is not a history header; was this file written by `holdfast load`?")]
    NoHeader,
    #[error(
        "the history has version {0}, this build reads up to {FORMAT_VERSION}: use the release that wrote it"
    )]
    NewerVersion(u32),
    #[error("line {line}: {reason}")]
    MalformedLine {
        /// Number of the line, from 1.
        line: u64,
        /// What is wrong.
        reason: String,
    },
}

/// Passes each line after the header to `on_line`.
///
/// # Errors
/// The file cannot be read, is not a history, or ends within a line.
pub fn read_file(path: &Path, on_line: impl FnMut(Line<'_>) -> Result<(), String>) -> Result<(), ReadError> {
    read(std::fs::File::open(path)?, on_line)
}

/// Like [`read_file`], for any reader.
///
/// # Errors
/// As for [`read_file`]. An error from `on_line` is reported with its line number.
pub fn read(
    input: impl Read,
    mut on_line: impl FnMut(Line<'_>) -> Result<(), String>,
) -> Result<(), ReadError> {
    let mut input = BufReader::with_capacity(1 << 20, input);
    let mut buffer = Vec::new();
    let mut number = 0;
    while next_line(&mut input, &mut buffer, number + 1)? {
        number += 1;
        let parsed = serde_json::from_slice(&buffer);
        match parsed {
            Ok(Line::Header(header)) if number == 1 && header.version <= FORMAT_VERSION => {}
            Ok(Line::Header(header)) if number == 1 => return Err(ReadError::NewerVersion(header.version)),
            _ if number == 1 => return Err(ReadError::NoHeader),
            Ok(line) => on_line(line).map_err(|reason| ReadError::MalformedLine { line: number, reason })?,
            Err(error) => return Err(ReadError::MalformedLine { line: number, reason: error.to_string() }),
        }
    }
    if number == 0 { Err(ReadError::NoHeader) } else { Ok(()) }
}

fn next_line(input: &mut impl BufRead, buffer: &mut Vec<u8>, number: u64) -> Result<bool, ReadError> {
    buffer.clear();
    let read = input.by_ref().take(HISTORY_LINE_BYTES_MAX).read_until(b'\n', buffer)?;
    if read == 0 {
        return Ok(false);
    }
    if buffer.last() != Some(&b'\n') {
        let reason = "incomplete line: the history was truncated while being written".into();
        return Err(ReadError::MalformedLine { line: number, reason });
    }
    Ok(true)
}
