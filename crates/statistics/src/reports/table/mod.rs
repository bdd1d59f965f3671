//! A typed table that is written row by row as CSV or Parquet.

pub mod csv;
mod parquet;

use jiff::civil::Date;

use self::csv::{CsvOptions, CsvWriter};
use self::parquet::ParquetWriter;

/// The type of a column. Every column may also hold [`Cell::Null`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Text,
    Integer,
    Real,
    Boolean,
    Instant,
    Date,
    List,
}

/// A named, typed column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    pub name: String,
    pub kind: Kind,
}

impl Column {
    /// A column of one type.
    #[must_use]
    pub fn new(name: impl Into<String>, kind: Kind) -> Self {
        Self { name: name.into(), kind }
    }
}

/// One value of a row.
#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    Null,
    Text(String),
    Integer(i64),
    Real(f64),
    Boolean(bool),
    /// Milliseconds since 1970, in UTC.
    Instant(i64),
    Date(Date),
    /// Names without spaces. CSV joins them with spaces; Parquet has a list type.
    List(Vec<String>),
}

impl Cell {
    fn fits(&self, kind: Kind) -> bool {
        match self {
            Self::Null => true,
            Self::Text(_) => kind == Kind::Text,
            Self::Integer(_) => kind == Kind::Integer,
            Self::Real(_) => kind == Kind::Real,
            Self::Boolean(_) => kind == Kind::Boolean,
            Self::Instant(_) => kind == Kind::Instant,
            Self::Date(_) => kind == Kind::Date,
            Self::List(_) => kind == Kind::List,
        }
    }
}

impl From<&str> for Cell {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Cell {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<i64> for Cell {
    fn from(number: i64) -> Self {
        Self::Integer(number)
    }
}

/// Parquet's integers are signed, so values above `i64::MAX` saturate.
impl From<u64> for Cell {
    fn from(number: u64) -> Self {
        Self::Integer(i64::try_from(number).unwrap_or(i64::MAX))
    }
}

impl From<f64> for Cell {
    fn from(number: f64) -> Self {
        Self::Real(number)
    }
}

impl<T: Into<Cell>> From<Option<T>> for Cell {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, Into::into)
    }
}

/// A file format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Csv(CsvOptions),
    Parquet,
}

impl Format {
    /// The media type of a file.
    #[must_use]
    pub fn content_type(self) -> &'static str {
        match self {
            Self::Csv(_) => "text/csv; charset=utf-8",
            Self::Parquet => "application/vnd.apache.parquet",
        }
    }

    /// The extension of a file name, without the dot.
    #[must_use]
    pub fn extension(self) -> &'static str {
        match self {
            Self::Csv(_) => "csv",
            Self::Parquet => "parquet",
        }
    }
}

/// Why a table was not written.
#[derive(Debug, thiserror::Error)]
pub enum TableError {
    #[error("a row has {found} cells, but the table has {expected} columns")]
    Width { expected: usize, found: usize },
    #[error("the column `{}` expects a value of type {:?}", .0.name, .0.kind)]
    Type(Column),
    #[error("a time is outside the years -9999 to 9999: {0}")]
    Time(#[from] jiff::Error),
    #[error("cannot write CSV: {0}")]
    Csv(#[from] ::csv::Error),
    #[error("cannot write Parquet: {0}")]
    Parquet(#[from] ::parquet::errors::ParquetError),
}

enum Encoder {
    Csv(CsvWriter),
    Parquet(Box<ParquetWriter>),
}

/// Writes one file. The file is everything that [`take_bytes`](Self::take_bytes) returns, followed by the result of
/// [`finish`](Self::finish).
pub struct TableWriter {
    columns: Vec<Column>,
    encoder: Encoder,
}

impl TableWriter {
    /// Starts a file with its header.
    pub fn new(columns: Vec<Column>, format: Format) -> Result<Self, TableError> {
        let encoder = match format {
            Format::Csv(options) => Encoder::Csv(CsvWriter::new(&columns, options)?),
            Format::Parquet => Encoder::Parquet(Box::new(ParquetWriter::new(&columns)?)),
        };
        Ok(Self { columns, encoder })
    }

    /// Adds a row. A row of the wrong width or types is rejected as a whole.
    pub fn push(&mut self, row: Vec<Cell>) -> Result<(), TableError> {
        if row.len() != self.columns.len() {
            return Err(TableError::Width { expected: self.columns.len(), found: row.len() });
        }
        if let Some((column, _)) =
            self.columns.iter().zip(&row).find(|(column, cell)| !cell.fits(column.kind))
        {
            return Err(TableError::Type(column.clone()));
        }
        match &mut self.encoder {
            Encoder::Csv(writer) => writer.push(row),
            Encoder::Parquet(writer) => writer.push(row),
        }
    }

    /// Removes the bytes that are ready. Parquet has none until a row group is full.
    pub fn take_bytes(&mut self) -> Result<Vec<u8>, TableError> {
        match &mut self.encoder {
            Encoder::Csv(writer) => writer.take_bytes(),
            Encoder::Parquet(writer) => Ok(writer.take_bytes()),
        }
    }

    /// Ends the file and returns its remaining bytes.
    pub fn finish(self) -> Result<Vec<u8>, TableError> {
        match self.encoder {
            Encoder::Csv(mut writer) => writer.take_bytes(),
            Encoder::Parquet(writer) => writer.finish(),
        }
    }
}

/// A whole table as one file.
pub fn write_table(
    columns: Vec<Column>,
    rows: impl IntoIterator<Item = Vec<Cell>>,
    format: Format,
) -> Result<Vec<u8>, TableError> {
    let mut writer = TableWriter::new(columns, format)?;
    rows.into_iter().try_for_each(|row| writer.push(row))?;
    writer.finish()
}
