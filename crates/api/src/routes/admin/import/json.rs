//! The bodies and responses of the import routes.

use std::collections::BTreeMap;

use holdfast_spreadsheet::{RowProblem, SheetColumn};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What an import does with a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum ImportStatus {
    New,
    Changed,
    Unchanged,
    Invalid,
}

/// Which agents of an import get a temporary password.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum ImportPasswords {
    /// New agents.
    #[default]
    Temporary,
    /// None; new agents use single sign-on.
    SingleSignOn,
    /// New agents, and listed agents who still have a temporary password.
    Reset,
}

/// A row of the file.
#[derive(Serialize, ToSchema)]
pub(super) struct ImportRow {
    /// Its number in a spreadsheet.
    pub row: u32,
    pub status: ImportStatus,
    /// The normalized values by field, without empty ones.
    pub values: BTreeMap<String, String>,
    /// The fields that differ from the existing entry.
    pub changed: Vec<String>,
    pub problems: Vec<RowProblem>,
}

/// Numbers of rows by status.
#[derive(Default, Serialize, ToSchema)]
pub(super) struct ImportCounts {
    pub new: usize,
    pub changed: usize,
    pub unchanged: usize,
    pub invalid: usize,
}

/// How a file was read, and what importing it would do.
#[derive(Serialize, ToSchema)]
pub(super) struct ImportPreview {
    /// The version of the configuration, or for responses that of the responses. Send it as `If-Match`.
    pub version: u64,
    pub encoding: String,
    /// Whether the file is not Unicode and `encoding` was not given, so that `samples` should be checked.
    pub encoding_guessed: bool,
    /// Up to five values with characters outside ASCII.
    pub samples: Vec<String>,
    pub separator: String,
    /// The sheet that was read; absent unless the file is a workbook.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub sheet: Option<String>,
    /// The visible sheets of a workbook.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub sheets: Vec<String>,
    pub header_row: u32,
    pub columns: Vec<SheetColumn>,
    /// The fields that a column can fill. One that ends in a dot takes a suffix, as in `text.de`.
    pub fields: Vec<&'static str>,
    /// The unit of new agents and contacts whose row names none.
    pub unit: String,
    /// All units.
    pub units: Vec<String>,
    /// Whether a sign-in provider is configured.
    pub single_sign_on: bool,
    /// Why no row can be imported, such as a missing key column.
    pub errors: Vec<String>,
    pub warnings: Vec<String>,
    pub counts: ImportCounts,
    pub rows: Vec<ImportRow>,
}

/// A row of a preview. Its other fields are ignored.
#[derive(Deserialize, ToSchema)]
pub(super) struct ImportValues {
    pub row: u32,
    pub values: BTreeMap<String, String>,
}

/// The rows to import.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ImportRequest {
    /// At most 50,000, or 500 contacts.
    pub rows: Vec<ImportValues>,
    #[serde(default)]
    pub passwords: ImportPasswords,
}

/// A new agent's first password.
#[derive(Serialize, ToSchema)]
pub(super) struct ImportPassword {
    pub name: String,
    pub password: String,
}

/// What an import did.
#[derive(Default, Serialize, ToSchema)]
pub(super) struct ImportResult {
    /// The version that contains the rows; absent for contacts.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub version: Option<u64>,
    /// The rows that are now stored, whether or not they changed anything.
    pub imported: usize,
    /// The contacts that could not be stored. The other rows of the request were.
    pub rejected: Vec<ImportRow>,
    /// Temporary passwords. Only a retry with the same key returns them again.
    pub passwords: Vec<ImportPassword>,
}
