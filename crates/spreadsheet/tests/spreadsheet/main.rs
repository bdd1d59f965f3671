//! Tests of `holdfast-spreadsheet`, through its public interface.

mod address_books;
mod layout;
mod properties;
mod values;
mod workbooks;

use holdfast_spreadsheet::{Cause, Kind, Options, Sheet, read};

#[track_caller]
fn sheet(kind: Kind, file: impl AsRef<[u8]>) -> Sheet {
    read(file.as_ref(), kind, &Options::default()).expect("the file is readable")
}

/// Each row as `field=value|…`, or as its first problem.
fn describe_rows(sheet: &Sheet) -> Vec<String> {
    let row = |row: &holdfast_spreadsheet::Row| match row.problems.first() {
        Some(problem) => format!("{:?}", problem.cause),
        None => {
            row.values.iter().map(|(field, value)| format!("{field}={value}")).collect::<Vec<_>>().join("|")
        }
    };
    sheet.rows.iter().map(row).collect()
}

/// The causes in a file with one row.
fn causes(kind: Kind, file: impl AsRef<[u8]>) -> Vec<Cause> {
    sheet(kind, file).rows.iter().flat_map(|row| &row.problems).map(|problem| problem.cause).collect()
}

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}
