//! What can be wrong with a file, and with one of its rows.

use serde::Serialize;
use utoipa::ToSchema;

use crate::SheetColumn;
use crate::cell::shorten;

/// Why a file cannot be read, or read any further.
#[derive(Debug, thiserror::Error)]
pub enum SheetError {
    #[error("the file is empty; expected a header row and at least one row of data")]
    Empty,
    #[error("the file is {0}, not CSV; open it in the spreadsheet program and save it as \"CSV UTF-8\"")]
    NotCsv(&'static str),
    #[error("the file is larger than {} MiB; split it", .0 >> 20)]
    TooLarge(usize),
    #[error("the file has more than {0} rows of data; split it")]
    TooManyRows(usize),
    #[error("the file has more than {0} values; split it, or ignore some columns")]
    TooManyValues(usize),
    #[error("row {row} has more than {limit} columns")]
    TooManyColumns { row: u32, limit: usize },
    #[error("row {row} is larger than {} MiB; check it for a quotation mark that is not closed", limit >> 20)]
    RowTooLarge { row: u32, limit: usize },
    #[error(
        "row {row} opens a quotation mark that is never closed; write \"\" for one within a quoted value"
    )]
    UnclosedQuote { row: u32 },
    #[error("unknown encoding `{0}`; expected a name such as utf-8, windows-1250 or shift_jis")]
    UnknownEncoding(String),
    #[error("the file has no column `{0}`")]
    UnknownColumn(String),
    #[error("unknown field `{field}`; expected one of {expected}")]
    UnknownField { field: String, expected: String },
    #[error("the file is a vCard; export the address book as CSV")]
    VCard,
    #[error("the workbook has formulas without results; open it in a spreadsheet program and save it")]
    MissingResults,
    #[error(
        "the file is damaged, or is a ZIP archive or a workbook of another format (.ods, .numbers, .xlsb); \
         save it as .xlsx or \"CSV UTF-8\""
    )]
    UnreadableWorkbook,
    #[error("the workbook is larger than {} MiB when unpacked; save the sheet as \"CSV UTF-8\"", .0 >> 20)]
    UnpackedTooLarge(u64),
    #[error("the workbook has more than {limit} {what}; save the sheet as \"CSV UTF-8\"")]
    WorkbookTooComplex { what: &'static str, limit: usize },
    #[error("the sheet has more than {} MiB of text and empty cells; split it, or delete columns", .0 >> 20)]
    SheetTooLarge(usize),
    #[error("the workbook has no sheet `{name}`; expected one of {expected}")]
    UnknownSheet { name: String, expected: String },
    #[error("cannot read the file: {0}")]
    Io(#[from] std::io::Error),
}

/// Why a row cannot be imported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ImportCause)]
pub enum Cause {
    Required,
    ScientificNotation,
    DecimalNumber,
    FormulaError,
    WrongEncoding,
    LostCharacters,
    NotANumber,
    NotABoolean,
    NotASkill,
    LineBreak,
    ExtraCells,
    StrayQuote,
    NotData,
    Duplicate,
    SeveralContacts,
    UnknownName,
    Invalid,
}

/// One error in a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ImportProblem)]
pub struct RowProblem {
    /// The field, unless the error is about the whole row.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub field: Option<String>,
    /// The letter of the field's column, if the file has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub column: Option<String>,
    pub cause: Cause,
    /// The start of the value; for `duplicate`, the number of the other row.
    pub value: String,
    /// What is wrong and what is expected, in English.
    pub message: String,
}

impl RowProblem {
    /// A problem with the usual message of its cause.
    #[must_use]
    pub fn new(field: Option<&str>, cause: Cause, value: &str) -> Self {
        let value = shorten(value);
        let message = default_message(cause, &value);
        Self { field: field.map(shorten), column: None, cause, value, message }
    }

    /// A value that a rule of the server rejects, in the words of that rule.
    #[must_use]
    pub fn invalid(field: Option<&str>, value: &str, message: String) -> Self {
        Self { message, ..Self::new(field, Cause::Invalid, value) }
    }

    /// Adds the letter of its field's column.
    pub fn set_column(&mut self, columns: &[SheetColumn]) {
        if let Some(column) =
            columns.iter().find(|column| column.field.is_some() && column.field == self.field)
        {
            self.column = Some(column.letter.clone());
        }
    }
}

fn default_message(cause: Cause, value: &str) -> String {
    match cause {
        Cause::Required => "a value is required".to_owned(),
        Cause::ScientificNotation => format!(
            "`{value}` is in scientific notation, so digits are lost; format the column as text and enter it again"
        ),
        Cause::DecimalNumber => format!("`{value}` was saved as a decimal number; format the column as text"),
        Cause::FormulaError => format!("`{value}` is a spreadsheet error, not a value"),
        Cause::WrongEncoding => {
            format!(
                "`{value}` looks wrongly decoded; select another encoding, or save the file as \"CSV UTF-8\""
            )
        }
        Cause::LostCharacters => {
            format!("`{value}` has lost characters to question marks; save the original as \"CSV UTF-8\"")
        }
        Cause::NotANumber => format!("must be a whole number without thousands separators, not `{value}`"),
        Cause::NotABoolean => format!("must be yes or no, not `{value}`"),
        Cause::NotASkill => {
            format!("must list skills with levels, such as `german:3, billing:1`, not `{value}`")
        }
        Cause::LineBreak => format!("`{value}` must be on one line"),
        Cause::ExtraCells => {
            format!(
                "`{value}` is in a column without a header; put values that contain the separator in quotes"
            )
        }
        Cause::StrayQuote => {
            "text follows a closing quotation mark; write \"\" for one within a quoted value".to_owned()
        }
        Cause::NotData => crate::NotData::message(value),
        Cause::Duplicate => format!("row {value} has the same key"),
        Cause::SeveralContacts => {
            "the identifiers belong to more than one contact; merge those, or correct the row".to_owned()
        }
        Cause::UnknownName => format!("`{value}` is not defined"),
        Cause::Invalid => format!("`{value}` is invalid"),
    }
}
