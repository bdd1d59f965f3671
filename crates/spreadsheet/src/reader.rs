//! Finds a table's separator and header, and streams its rows.

use std::cmp::Reverse;
use std::io::{BufReader, Chain, Cursor, Read};

use crate::cell::clean;
use crate::encoding::Decoded;
use crate::records::Records;
use crate::{Encoding, Record, SheetError};

pub(crate) const HEADER_SEARCH_ROWS: usize = 20;
const HEADER_SEARCH_BYTES: u64 = 256 << 10;
/// In order of preference.
const SEPARATORS: [u8; 4] = *b",;\t|";

type Text<R> = BufReader<Chain<Cursor<Vec<u8>>, Decoded<R>>>;

/// The rows below a table's header, without empty rows and repeated headers. It ends after an error.
pub struct Reader<R> {
    records: Records<Text<R>>,
    header: Record,
    separator: u8,
}

impl<R: Read> Reader<R> {
    /// Reads up to the header: the first of the rows for which `score` is highest, with any separator. `score`
    /// is 0 for cells that are not the header; if no row scores, the one with the most cells is taken.
    pub fn new(
        source: R,
        encoding: Encoding,
        score: impl Fn(&[String]) -> usize,
    ) -> Result<Self, SheetError> {
        let mut rest = encoding.decode(source);
        let mut start = Vec::new();
        rest.by_ref().take(HEADER_SEARCH_BYTES).read_to_end(&mut start)?;
        let declared = take_declared_separator(&mut start);
        let mut candidates = Vec::new();
        for &separator in declared.as_ref().map_or(&SEPARATORS[..], std::slice::from_ref) {
            let records = Records::new(&start[..], separator, 0).map_while(Result::ok);
            for record in records.filter(|record| !record.cells.is_empty()).take(HEADER_SEARCH_ROWS) {
                let score = score(&record.cells);
                let width = record.cells.iter().filter(|cell| !cell.is_empty()).count();
                // A row of data can be wider than its header, so width decides only between separators.
                let rank = (score, if score == 0 { width } else { 0 }, Reverse(record.row), width);
                candidates.push((Reverse(rank), separator, record.row));
            }
        }
        let best = candidates.into_iter().min_by_key(|(rank, ..)| *rank);
        let (separator, row) = best.map_or((b',', 1), |(_, separator, row)| (separator, row));
        let text = BufReader::new(Cursor::new(start).chain(rest));
        let mut records = Records::new(text, separator, u32::from(declared.is_some()));
        let is_header = |record: &Record| record.row >= row && !record.cells.is_empty();
        let header = records.find(|record| record.as_ref().map_or(true, is_header));
        let mut header = header.ok_or(SheetError::Empty)??;
        header.cells = header.cells.iter().map(|cell| clean(cell)).collect();
        Ok(Self { records, header, separator })
    }

    /// The header row, with cleaned cells.
    #[must_use]
    pub const fn header(&self) -> &Record {
        &self.header
    }

    /// The cells of the last row that was read, including the blank ones at its end.
    #[must_use]
    pub const fn last_row_width(&self) -> usize {
        self.records.last_row_width
    }

    /// The declared or detected separator.
    #[must_use]
    pub const fn separator(&self) -> u8 {
        self.separator
    }
}

impl<R: Read> Iterator for Reader<R> {
    type Item = Result<Record, SheetError>;

    fn next(&mut self) -> Option<Self::Item> {
        let header = &self.header.cells;
        let is_header = |cells: &[String]| {
            cells.len() == header.len() && cells.iter().zip(header).all(|(cell, title)| clean(cell) == *title)
        };
        let is_data = |record: &Record| !record.cells.is_empty() && !is_header(&record.cells);
        self.records.find(|record| record.as_ref().map_or(true, is_data))
    }
}

/// Removes a first line such as `sep=;`, which a spreadsheet does not show as a row.
fn take_declared_separator(text: &mut Vec<u8>) -> Option<u8> {
    let end = text.iter().position(|byte| matches!(byte, b'\r' | b'\n'))?;
    let line = text[..end].strip_prefix(b"\"").unwrap_or(&text[..end]);
    let (word, rest) = line.split_at_checked(4)?;
    let separator = *rest.first().filter(|byte| byte.is_ascii_punctuation() || **byte == b'\t')?;
    if !word.eq_ignore_ascii_case(b"sep=") || separator == b'"' {
        return None;
    }
    let length = end + if text[end..].starts_with(b"\r\n") { 2 } else { 1 };
    text.drain(..length);
    Some(separator)
}
