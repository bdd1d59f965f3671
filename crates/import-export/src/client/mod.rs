//! The command line's side of export and import. It streams between an archive and a node, so its memory does
//! not depend on the size of the archive.

mod export;
mod import;

use std::path::Path;

pub use export::{ExportReport, export};
use holdfast_base::types::SessionId;
use holdfast_base::types::file::FileId;
pub use import::{ImportReport, Purpose, import};

use crate::api::{Batch, EntryResult, ExportPage};
use crate::archive::{ArchiveError, Filter};
use crate::entry::Section;

/// Why an export or import stopped.
#[derive(Debug, thiserror::Error)]
pub enum TransferError {
    #[error(transparent)]
    Archive(#[from] ArchiveError),
    #[error("{0}")]
    Node(String),
}

/// The routes of a node, within one run. An implementation retries failures that may be temporary.
pub trait Node {
    fn export_page(
        &self,
        section: Section,
        filter: &Filter,
        cursor: Option<&str>,
    ) -> impl Future<Output = Result<ExportPage, TransferError>>;

    /// One result for each entry.
    fn import(&self, batch: &Batch) -> impl Future<Output = Result<Vec<EntryResult>, TransferError>>;

    /// Saves an uploaded file durably. Returns false if it has been deleted.
    fn download(
        &self,
        file: (SessionId, FileId),
        to: &Path,
    ) -> impl Future<Output = Result<bool, TransferError>>;

    /// Stores the bytes of a file that a record names. Returns the reason if the node rejects them.
    fn upload(
        &self,
        file: (SessionId, FileId),
        from: &Path,
    ) -> impl Future<Output = Result<Option<String>, TransferError>>;
}

/// Receives progress, and problems that do not stop the transfer.
pub trait Observer {
    /// This many more entries of a file are done.
    fn advance(&self, file: &str, entries: u64);

    fn report_problem(&self, line: &str);
}
