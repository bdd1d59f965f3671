//! CSV for spreadsheets and programs. Text may come from customers, so anything that a spreadsheet would run
//! as a formula gets a leading apostrophe, whichever separator the spreadsheet assumes.

use std::borrow::Cow;
use std::fmt::NumBuffer;

use csv::ByteRecord;
use jiff::Timestamp;

use super::{Cell, Column, TableError};

/// The byte order mark. Without it, spreadsheets show UTF-8 text as `JÃ¼rgen`.
pub const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Separators by name. Spreadsheets expect a semicolon in locales with a decimal comma.
pub const SEPARATORS: [(&str, u8); 3] = [("comma", b','), ("semicolon", b';'), ("tab", b'\t')];

/// How a CSV file is written. The default is commas without a byte order mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CsvOptions {
    pub separator: u8,
    pub has_bom: bool,
}

impl Default for CsvOptions {
    fn default() -> Self {
        Self { separator: b',', has_bom: false }
    }
}

pub(super) struct CsvWriter {
    separator: u8,
    out: Box<csv::Writer<Vec<u8>>>,
    /// Reused for every row.
    record: ByteRecord,
}

impl CsvWriter {
    pub(super) fn new(columns: &[Column], options: CsvOptions) -> Result<Self, TableError> {
        let start = if options.has_bom { BYTE_ORDER_MARK.to_vec() } else { Vec::new() };
        let mut out = Box::new(new_csv_writer(options.separator, start));
        out.write_record(columns.iter().map(|column| escape_formulas(&column.name).into_owned()))?;
        Ok(Self { separator: options.separator, out, record: ByteRecord::new() })
    }

    pub(super) fn push(&mut self, row: Vec<Cell>) -> Result<(), TableError> {
        self.record.clear();
        let mut digits = NumBuffer::new();
        for cell in row {
            self.record.push_field(encode_field(&cell, &mut digits)?.as_bytes());
        }
        Ok(self.out.write_byte_record(&self.record)?)
    }

    pub(super) fn take_bytes(&mut self) -> Result<Vec<u8>, TableError> {
        let written = std::mem::replace(&mut *self.out, new_csv_writer(self.separator, Vec::new()));
        written.into_inner().map_err(|error| csv::Error::from(error.into_error()).into())
    }
}

fn new_csv_writer(separator: u8, start: Vec<u8>) -> csv::Writer<Vec<u8>> {
    csv::WriterBuilder::new().delimiter(separator).from_writer(start)
}

/// Only text is escaped, so a negative number stays a number.
fn encode_field<'a>(cell: &'a Cell, digits: &'a mut NumBuffer<i64>) -> Result<Cow<'a, str>, TableError> {
    Ok(match cell {
        Cell::Null => "".into(),
        Cell::Text(text) => escape_formulas(text),
        Cell::Integer(number) => number.format_into(digits).into(),
        Cell::Real(number) => number.to_string().into(),
        Cell::Boolean(value) => value.to_string().into(),
        Cell::Instant(millis) => format!("{:.3}", Timestamp::from_millisecond(*millis)?).into(),
        Cell::Date(date) => date.to_string().into(),
        Cell::List(names) => escape_formulas(&names.join(" ")).into_owned().into(),
    })
}

/// The text with an apostrophe before each possible formula.
#[must_use]
pub fn escape_formulas(cell: &str) -> Cow<'_, str> {
    let found = formula_starts(cell);
    if found.is_empty() {
        return Cow::Borrowed(cell);
    }
    let mut safe = cell.to_owned();
    found.iter().rev().for_each(|(at, _)| safe.insert(*at, '\''));
    Cow::Owned(safe)
}

/// The positions at which a formula could start: at the beginning, and after any possible separator. East
/// Asian spreadsheets also accept the full-width characters.
#[must_use]
pub fn formula_starts(cell: &str) -> Vec<(usize, char)> {
    let is_separator = |c: char| matches!(c, ',' | ';' | '\t' | '\r' | '\n');
    let is_field_start =
        |at: usize| cell[..at].trim_end_matches([' ', '"']).chars().next_back().is_none_or(is_separator);
    let signs =
        cell.char_indices().filter(|(_, c)| matches!(c, '=' | '+' | '-' | '@' | '＝' | '＋' | '－' | '＠'));
    signs.filter(|(at, _)| is_field_start(*at)).collect()
}
