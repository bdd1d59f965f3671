//! Splits UTF-8 text into records. The `csv` crate does not count empty rows, accepts a quotation mark that is
//! never closed, and does not bound a record; row numbers and errors need all three.

use std::io::BufRead;

use crate::SheetError;

/// The most bytes of one record. A record of a database export can hold a whole transcript.
const RECORD_BYTES_MAX: usize = 32 << 20;
/// The last column that may have a value.
pub(crate) const COLUMNS_MAX: usize = 1_000;

/// One row of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The row that a spreadsheet shows it in, counted from 1.
    pub row: u32,
    /// The line of the file on which it starts. Line breaks within cells count.
    pub line: u32,
    /// Without quotes, and without the blank cells at the end. Line breaks are line feeds.
    pub cells: Vec<String>,
    /// Whether text follows a closing quotation mark, so that the cells may be split wrongly.
    pub has_stray_quote: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// The cell has only spaces so far.
    Start,
    Unquoted,
    Quoted,
    /// After a quotation mark within quotes, which either closes them or is doubled.
    AfterQuote,
    /// After the closing quotation mark and a space.
    Closed,
}

/// Every record, including empty ones. It ends after an error.
pub(crate) struct Records<B> {
    text: B,
    separator: u8,
    row_count: u32,
    line_count: u32,
    follows_return: bool,
    has_ended: bool,
    /// The cells of the last record, including blank ones.
    pub last_row_width: usize,
}

struct PartialRecord {
    record: Record,
    cell: Vec<u8>,
    column: usize,
    state: State,
    bytes: usize,
}

impl<B: BufRead> Records<B> {
    /// `line_count` precede the text without being rows.
    pub(crate) const fn new(text: B, separator: u8, line_count: u32) -> Self {
        Self {
            text,
            separator,
            row_count: 0,
            line_count,
            follows_return: false,
            has_ended: false,
            last_row_width: 0,
        }
    }

    fn read(&mut self) -> Result<Option<Record>, SheetError> {
        self.row_count = self.row_count.saturating_add(1);
        let record =
            Record { row: self.row_count, line: self.line_count.saturating_add(1), ..Record::default() };
        let mut partial =
            PartialRecord { record, cell: Vec::new(), column: 0, state: State::Start, bytes: 0 };
        loop {
            let buffer = self.text.fill_buf()?;
            if buffer.is_empty() {
                self.last_row_width = partial.column + 1;
                return partial.end_of_file();
            }
            let mut used = 0;
            let mut is_complete = false;
            while used < buffer.len() && !is_complete {
                let byte = buffer[used];
                used += 1;
                if std::mem::replace(&mut self.follows_return, byte == b'\r') && byte == b'\n' {
                    continue;
                }
                let byte = if byte == b'\r' { b'\n' } else { byte };
                self.line_count = self.line_count.saturating_add(u32::from(byte == b'\n'));
                is_complete = partial.push(byte, self.separator)?;
            }
            self.text.consume(used);
            if is_complete {
                self.last_row_width = partial.column;
                return Ok(Some(partial.record));
            }
        }
    }
}

impl<B: BufRead> Iterator for Records<B> {
    type Item = Result<Record, SheetError>;

    fn next(&mut self) -> Option<Self::Item> {
        let next = if self.has_ended { None } else { self.read().transpose() };
        self.has_ended = !matches!(next, Some(Ok(_)));
        next
    }
}

impl PartialRecord {
    /// Adds a byte, and returns whether it ends the record.
    fn push(&mut self, byte: u8, separator: u8) -> Result<bool, SheetError> {
        self.bytes += 1;
        if self.bytes > RECORD_BYTES_MAX {
            return Err(SheetError::RowTooLarge { row: self.record.row, limit: RECORD_BYTES_MAX });
        }
        if self.state != State::Quoted && (byte == separator || byte == b'\n') {
            self.end_cell()?;
            return Ok(byte == b'\n');
        }
        let (state, is_kept) = match (self.state, byte) {
            (State::Start, b'"') => {
                self.cell.clear();
                (State::Quoted, false)
            }
            (State::Start, b' ') => (State::Start, true),
            (State::Quoted, b'"') => (State::AfterQuote, false),
            (State::Quoted, _) | (State::AfterQuote, b'"') => (State::Quoted, true),
            // Some programs pad a file with zero bytes or end it with Ctrl-Z.
            (State::AfterQuote | State::Closed, b' ' | b'\t' | 0 | 0x1a) => (State::Closed, false),
            (State::AfterQuote | State::Closed, _) => {
                self.record.has_stray_quote = true;
                (State::Unquoted, true)
            }
            (State::Start | State::Unquoted, _) => (State::Unquoted, true),
        };
        self.state = state;
        if is_kept {
            self.cell.push(byte);
        }
        Ok(false)
    }

    fn end_cell(&mut self) -> Result<(), SheetError> {
        let cell = String::from_utf8_lossy(&self.cell);
        if !cell.chars().all(crate::cell::is_padding) {
            if self.column >= COLUMNS_MAX {
                return Err(SheetError::TooManyColumns { row: self.record.row, limit: COLUMNS_MAX });
            }
            self.record.cells.resize(self.column, String::new());
            self.record.cells.push(cell.into_owned());
        }
        self.cell.clear();
        (self.column, self.state) = (self.column + 1, State::Start);
        Ok(())
    }

    fn end_of_file(mut self) -> Result<Option<Record>, SheetError> {
        if self.state == State::Quoted {
            return Err(SheetError::UnclosedQuote { row: self.record.row });
        }
        self.end_cell()?;
        Ok((self.bytes > 0).then_some(self.record))
    }
}
