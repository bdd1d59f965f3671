//! The JSON of the routes under `/v1/admin/records`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::entry::{ENTRY_BYTES_MAX, Entry};

/// The most entries of one import request.
pub const BATCH_ENTRIES_MAX: usize = 256;
/// The most bytes of an import request: the largest entry in Base64, after an almost full batch.
pub const BATCH_BODY_BYTES_MAX: usize = ENTRY_BYTES_MAX / 2 * 3;

pub(crate) const FILE_EXPIRED_DETAIL: &str = "it is past `files.keep`";

/// What a run does. A comparison, which is also the dry run of an import, stores nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RecordsAction)]
pub enum Action {
    Export,
    Import,
    Compare,
}

/// Starts a run.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewRecordsRun {
    pub action: Action,
}

/// A run that the audit log has recorded.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct RecordsRun {
    /// The parameter `run` of its requests. It is valid for this caller, for seven days.
    pub run: String,
    /// Identifies the store.
    pub store: String,
}

/// The totals of a run, for the audit log.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RecordsRunEnd {
    pub entries: u64,
    /// Entries that were damaged, rejected or different.
    pub problems: u64,
}

/// One page of a section. It can be empty and still have a cursor.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[schema(as = ArchivePage)]
pub struct ExportPage {
    pub entries: Vec<Exported>,
    /// The number of conversations or working days that were skipped because they have not ended.
    pub open: u64,
    /// What cannot be exported, and why.
    pub problems: Vec<String>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    pub cursor: Option<String>,
}

/// An entry of a page.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = ArchivePageEntry)]
pub struct Exported {
    pub entry: Entry,
    /// For a conversation, its start in milliseconds since 1970; otherwise 0. Conversations come newest first.
    pub started: u64,
}

/// Entries to import or compare.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ArchiveBatch)]
pub struct Batch {
    /// At most 256.
    pub entries: Vec<Entry>,
}

/// The results of a batch.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = ArchiveBatchResults)]
pub struct BatchResults {
    /// One for each entry, in their order.
    pub results: Vec<EntryResult>,
}

/// What the import did with an entry, or would do. `updated`: a newer copy of a contact or link, or a later
/// redaction or erasure. `erased`: this store has erased it. `conflict`: this store has other content under its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ArchiveOutcome)]
pub enum Outcome {
    Added,
    Updated,
    Unchanged,
    Erased,
    Conflict,
    Rejected,
}

/// The result of one entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ArchiveEntryResult)]
pub struct EntryResult {
    pub outcome: Outcome,
    /// The reason for a conflict, rejection or update. Otherwise a line `ID: REASON` for each file of a
    /// converted conversation that has expired or would be rejected. It contains no conversation text.
    pub detail: String,
    /// The ids of a conversation's files that the archive has and the file store lacks.
    pub missing_files: Vec<String>,
    /// Whether this store hides more of a conversation's text than the archive does.
    pub masked: bool,
    /// Whether a conversation is older than its service's `keep`, so that retention will erase it.
    pub past_keep: bool,
}

impl From<Outcome> for EntryResult {
    fn from(outcome: Outcome) -> Self {
        Self { outcome, detail: String::new(), missing_files: Vec::new(), masked: false, past_keep: false }
    }
}

impl Outcome {
    pub(crate) fn with_detail(self, detail: impl ToString) -> EntryResult {
        EntryResult { detail: detail.to_string(), ..self.into() }
    }
}
