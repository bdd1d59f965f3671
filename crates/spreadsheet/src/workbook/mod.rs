//! Turns a sheet of an `.xlsx` workbook into CSV, so that both formats share every other rule. Cells are
//! streamed: a dense range of a sheet with one distant cell would take gigabytes.

mod package;
mod text;

use std::io::Cursor;

use calamine::{Reader as _, SheetType, SheetVisible, Xlsx, XlsxError};

use crate::SheetError;
use crate::cell::{is_padding, shorten};
use crate::reader::HEADER_SEARCH_ROWS;
use crate::records::{COLUMNS_MAX, Records};

/// The largest sheet as CSV, in which each empty cell before a value takes a byte.
const TEXT_BYTES_MAX: usize = 16 << 20;
/// Sheets in which a header is searched.
const SEARCHED_SHEETS_MAX: usize = 16;

type Workbook<'a> = Xlsx<Cursor<&'a [u8]>>;

/// One sheet of a workbook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worksheet {
    pub name: String,
    /// The names of all visible sheets.
    pub sheet_names: Vec<String>,
    /// Comma-separated, with one record for each row from the first.
    pub csv: String,
    /// Whether the workbook has formulas without results, which are read as empty cells.
    pub lacks_formula_results: bool,
}

/// Whether a file starts like a workbook.
#[must_use]
pub fn is_workbook(start: &[u8]) -> bool {
    start.starts_with(b"PK\x03\x04")
}

impl Worksheet {
    /// Reads the `chosen` sheet, or else the first visible one whose header has the highest `score`.
    pub fn read(
        file: &[u8],
        chosen: Option<&str>,
        score: impl Fn(&[String]) -> usize,
    ) -> Result<Self, SheetError> {
        let package = package::inspect(file)?;
        let mut workbook = Xlsx::new(Cursor::new(file)).map_err(unreadable)?;
        let sheets = workbook.sheets_metadata().iter();
        let names: Vec<String> = sheets
            .filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible)
            .map(|sheet| sheet.name.clone())
            .collect();
        let name = match chosen {
            Some(chosen) => find_sheet(&names, chosen)?,
            None => best_sheet(&mut workbook, &names, score).ok_or(SheetError::UnreadableWorkbook)?,
        };
        let csv = to_csv(&mut workbook, &name, usize::MAX)?;
        Ok(Self { name, sheet_names: names, csv, lacks_formula_results: package.lacks_formula_results })
    }

    /// The text, for a caller that has no preview in which to show a warning.
    pub fn into_complete_csv(self) -> Result<String, SheetError> {
        if self.lacks_formula_results { Err(SheetError::MissingResults) } else { Ok(self.csv) }
    }
}

/// The library's messages can quote cells of any size, and do not help to repair the file.
fn unreadable(_: XlsxError) -> SheetError {
    SheetError::UnreadableWorkbook
}

fn find_sheet(names: &[String], chosen: &str) -> Result<String, SheetError> {
    let found = names.iter().find(|name| name.trim().to_lowercase() == chosen.trim().to_lowercase());
    let unknown = || SheetError::UnknownSheet { name: shorten(chosen), expected: shorten(&names.join(", ")) };
    found.cloned().ok_or_else(unknown)
}

fn best_sheet(
    workbook: &mut Workbook<'_>,
    names: &[String],
    score: impl Fn(&[String]) -> usize,
) -> Option<String> {
    // An empty sheet ranks last. An unreadable one is an error only if no other has a header.
    let rank = |name: &&String| match to_csv(workbook, name, HEADER_SEARCH_ROWS) {
        Ok(start) => {
            let records = Records::new(start.as_bytes(), b',', 0).map_while(Result::ok);
            records.filter(|record| !record.cells.is_empty()).map(|record| score(&record.cells)).max()
        }
        Err(_) => Some(0),
    };
    names.iter().take(SEARCHED_SHEETS_MAX).rev().max_by_key(rank).cloned()
}

/// The sheet, up to `rows_max` rows that have values.
fn to_csv(workbook: &mut Workbook<'_>, name: &str, mut rows_max: usize) -> Result<String, SheetError> {
    let mut cells = workbook.worksheet_cells_reader(name).map_err(unreadable)?;
    let (mut csv, mut last, mut blanks) = (String::new(), None::<(u32, u32)>, 0);
    while let Some((cell, style)) = cells.next_cell_with_style_id().map_err(unreadable)? {
        let format = cells.styles().get(style).and_then(|style| style.number_format.as_ref());
        let value =
            text::cell_text(cell.get_value(), format.map_or("", |format| format.format_code.as_str()));
        // Any number of cells can refer to one long string, so blank ones count too.
        if csv.len() + blanks + value.len() > TEXT_BYTES_MAX {
            return Err(SheetError::SheetTooLarge(TEXT_BYTES_MAX));
        }
        if value.chars().all(is_padding) {
            blanks += value.len();
            continue;
        }
        let (row, column) = cell.get_position();
        if last >= Some((row, column)) {
            return Err(SheetError::UnreadableWorkbook);
        }
        if column as usize >= COLUMNS_MAX {
            return Err(SheetError::TooManyColumns { row: row.saturating_add(1), limit: COLUMNS_MAX });
        }
        let (last_row, mut last_column) = last.unwrap_or_default();
        if last.is_none() || row > last_row {
            let Some(left) = rows_max.checked_sub(1) else { break };
            (rows_max, last_column) = (left, 0);
        }
        csv.push_str(&"\n".repeat((row - last_row) as usize));
        csv.push_str(&",".repeat((column - last_column) as usize));
        csv.extend(["\"", value.replace('"', "\"\"").as_str(), "\""]);
        last = Some((row, column));
    }
    Ok(csv)
}
