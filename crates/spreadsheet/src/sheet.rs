//! Reads a whole file of agents, contacts or standard responses.

use std::collections::BTreeMap;

use serde::Serialize;
use utoipa::ToSchema;

use crate::cell::{self, clean, shorten};
use crate::fields::without_remark;
use crate::{
    Cause, Encoding, Kind, NotData, Reader, Record, Row, RowProblem, SheetError, Worksheet, addresses,
    is_workbook,
};

/// The largest file.
pub const FILE_BYTES_MAX: usize = 10 << 20;
/// The most rows of data.
pub const ROWS_MAX: usize = 50_000;
/// The most values in mapped columns. Each takes far more memory than its two bytes in the file.
const VALUES_MAX: usize = 1_000_000;
/// Values that are shown to confirm the encoding.
const SAMPLES_MAX: usize = 5;

/// What the admin has chosen in place of the detection.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// A byte order mark takes precedence.
    pub encoding: Option<Encoding>,
    /// The country whose code page is the most likely.
    pub country: Option<String>,
    /// Fields by column letter. An empty field ignores the column.
    pub columns: BTreeMap<String, String>,
}

/// A column that has a header or a value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ImportColumn)]
pub struct SheetColumn {
    /// As in a spreadsheet: `A` to `Z`, then `AA`.
    pub letter: String,
    pub header: String,
    /// The field that it fills; absent if the column is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub field: Option<String>,
    /// The start of its first value.
    pub sample: String,
}

impl SheetColumn {
    /// Whether its header names a person's own email address.
    #[must_use]
    pub fn is_email(&self) -> bool {
        let key = cell::header_key(without_remark(&self.header));
        addresses::address_family(key.trim_start_matches("agent")) == Some("email.")
    }
}

/// A file that has been read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    pub encoding: Encoding,
    /// Whether the file is not Unicode and no encoding was chosen, so that somebody should check the samples.
    pub is_encoding_guessed: bool,
    /// Values with characters outside ASCII.
    pub encoding_samples: Vec<String>,
    pub separator: char,
    pub header_row: u32,
    pub columns: Vec<SheetColumn>,
    /// Why the columns must be mapped differently. There are no rows until they are.
    pub mapping_error: Option<String>,
    pub rows: Vec<Row>,
    /// The sheet that was read, if the file is a workbook.
    pub sheet_name: Option<String>,
    /// All visible sheets of a workbook.
    pub sheet_names: Vec<String>,
    pub warning: Option<String>,
}

/// Reads a CSV file, or the sheet of a workbook whose header fits best.
pub fn read(file: &[u8], kind: Kind, options: &Options) -> Result<Sheet, SheetError> {
    read_sheet(file, kind, options, None)
}

/// Like [`read`], but reads the `sheet_name` sheet if the file is a workbook.
pub fn read_sheet(
    file: &[u8],
    kind: Kind,
    options: &Options,
    sheet_name: Option<&str>,
) -> Result<Sheet, SheetError> {
    if file.len() > FILE_BYTES_MAX {
        return Err(SheetError::TooLarge(FILE_BYTES_MAX));
    }
    if !is_workbook(file) {
        return read_csv(file, kind, options);
    }
    let Worksheet { name, sheet_names: names, mut csv, lacks_formula_results: lacks_results } =
        Worksheet::read(file, sheet_name, |titles| kind.header_score(titles))?;
    let warning = lacks_results.then(|| SheetError::MissingResults.to_string());
    csv.insert_str(0, "\u{feff}sep=,\n");
    Ok(Sheet {
        sheet_name: Some(name),
        sheet_names: names,
        warning,
        ..read_csv(csv.as_bytes(), kind, options)?
    })
}

fn read_csv(file: &[u8], kind: Kind, options: &Options) -> Result<Sheet, SheetError> {
    let encoding = Encoding::detect(file, options.encoding, options.country.as_deref())?;
    let reader = Reader::new(file, encoding, |titles| kind.header_score(titles))?;
    let header = reader.header().clone();
    let mut sheet = Sheet {
        encoding,
        is_encoding_guessed: options.encoding.is_none() && !encoding.is_unicode(),
        encoding_samples: Vec::new(),
        separator: char::from(reader.separator()),
        header_row: header.row,
        columns: map_columns(kind, &header.cells, options)?,
        mapping_error: None,
        rows: Vec::new(),
        sheet_name: None,
        sheet_names: Vec::new(),
        warning: None,
    };
    sheet.mapping_error = mapping_error(kind, &sheet.columns, header.row);
    let mut values = 0;
    for (count, record) in reader.enumerate() {
        let mut record = record?;
        if count >= ROWS_MAX {
            return Err(SheetError::TooManyRows(ROWS_MAX));
        }
        record.cells.iter_mut().filter(|cell| !cell.is_empty()).for_each(|cell| *cell = clean(cell));
        sheet.take_samples(&record.cells);
        if sheet.mapping_error.is_none() {
            let row = sheet.build_row(kind, &record);
            values += row.values.len();
            sheet.rows.push(row);
        }
        if values > VALUES_MAX {
            return Err(SheetError::TooManyValues(VALUES_MAX));
        }
    }
    sheet.columns.retain(|column| !column.header.is_empty() || !column.sample.is_empty());
    Ok(sheet)
}

fn map_columns(kind: Kind, titles: &[String], options: &Options) -> Result<Vec<SheetColumn>, SheetError> {
    let column = |(index, (title, field)): (usize, (&String, Option<String>))| SheetColumn {
        letter: column_letter(index),
        header: shorten(title),
        // A chosen column takes its field from a detected one.
        field: field.filter(|field| !options.columns.values().any(|chosen| chosen == field)),
        sample: String::new(),
    };
    let mut columns: Vec<SheetColumn> =
        titles.iter().zip(kind.map_headers(titles)).enumerate().map(column).collect();
    for (letter, field) in &options.columns {
        let column = columns.iter_mut().find(|column| column.letter.eq_ignore_ascii_case(letter));
        let column = column.ok_or_else(|| SheetError::UnknownColumn(shorten(letter)))?;
        if !field.is_empty() && kind.format(field).is_none() {
            let expected = kind.field_names().map(|name| name.replace('.', ".NAME")).collect::<Vec<_>>();
            return Err(SheetError::UnknownField { field: shorten(field), expected: expected.join(", ") });
        }
        column.field = Some(field.clone()).filter(|field| !field.is_empty());
    }
    Ok(columns)
}

fn column_letter(index: usize) -> String {
    let last = ('A'..='Z').nth(index % 26).unwrap_or('A');
    if index < 26 { last.to_string() } else { format!("{}{last}", column_letter(index / 26 - 1)) }
}

fn mapping_error(kind: Kind, columns: &[SheetColumn], header_row: u32) -> Option<String> {
    let mut letters = BTreeMap::new();
    for column in columns {
        if let Some(field) = column.field.as_deref()
            && let Some(first) = letters.insert(field, &column.letter)
        {
            return Some(format!(
                "columns {first} and {} are both `{field}`; ignore one of them",
                column.letter
            ));
        }
    }
    let keys: Vec<&str> = kind.key_fields().collect();
    (!letters.keys().any(|field| kind.is_key(field))).then(|| {
        let keys = keys.join("` or `");
        format!(
            "the header (row {header_row}) has no column `{keys}`; add a header row, or map a column to it"
        )
    })
}

impl Sheet {
    fn take_samples(&mut self, cells: &[String]) {
        for (column, cell) in
            self.columns.iter_mut().zip(cells).filter(|(column, _)| column.sample.is_empty())
        {
            column.sample = shorten(cell);
        }
        if self.encoding_samples.len() < SAMPLES_MAX
            && let Some(sample) = cells.iter().find(|cell| !cell.is_ascii()).map(|cell| shorten(cell))
            && !self.encoding_samples.contains(&sample)
        {
            self.encoding_samples.push(sample);
        }
    }

    fn build_row(&self, kind: Kind, record: &Record) -> Row {
        let cells = self.columns.iter().zip(&record.cells).filter(|(_, cell)| !cell.is_empty());
        let values = cells.filter_map(|(column, cell)| Some((column.field.clone()?, cell.clone())));
        let mut row = Row::new(kind, record.row, values);
        if let Some(problem) = self.layout_problem(kind, record) {
            // It explains whatever else is wrong with the values.
            row.problems = vec![problem];
        }
        row
    }

    fn layout_problem(&self, kind: Kind, record: &Record) -> Option<RowProblem> {
        if record.has_stray_quote {
            return Some(RowProblem::new(None, Cause::StrayQuote, ""));
        }
        if let Some((index, cell)) =
            record.cells.iter().enumerate().skip(self.columns.len()).find(|(_, cell)| !cell.is_empty())
        {
            let problem = RowProblem::new(None, Cause::ExtraCells, cell);
            return Some(RowProblem { column: Some(column_letter(index)), ..problem });
        }
        let (_, first) = NotData::classify(&record.cells, self.columns.len(), kind == Kind::Responses)?;
        Some(RowProblem::new(None, Cause::NotData, first))
    }
}
