//! Reads CSV files and workbooks as programs save them. Pure: it knows neither the configuration nor the store.
//!
//! It has no workspace dependencies. Start at `reader.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `workbook` | Turns a sheet of an `.xlsx` file into CSV, within limits |
//! | `encoding` | Detects the encoding, recognizes other formats, and decodes a stream |
//! | `records` | Splits text into records, and numbers them as a spreadsheet does |
//! | `reader` | Finds the separator and the header; the streaming [`Reader`] for any table |
//! | `not_data` | Recognizes totals, notes and lines among the rows |
//! | `cell` | Removes what a spreadsheet adds to a value, and recognizes what it damages |
//! | `fields`, `values` | The columns of each [`Kind`] of import, and the normal form of their values |
//! | `addresses` | The email and phone columns of address books |
//! | `sheet` | [`read`]: a whole file as columns and normalized rows |

mod addresses;
mod cell;
mod encoding;
mod errors;
mod fields;
mod not_data;
mod reader;
mod records;
mod sheet;
mod values;
mod workbook;

pub use addresses::{ADDRESS_SEPARATOR, split_addresses};
pub use cell::{clean, header_key, is_scientific, is_total_label, shorten};
pub use encoding::Encoding;
pub use errors::{Cause, RowProblem, SheetError};
pub use fields::Kind;
pub use not_data::NotData;
pub use reader::Reader;
pub use records::Record;
pub use sheet::{FILE_BYTES_MAX, Options, ROWS_MAX, Sheet, SheetColumn, read, read_sheet};
pub use values::Row;
pub use workbook::{Worksheet, is_workbook};
