//! An archive is a directory of JSON Lines files with a manifest. `docs/runbook/records.md` describes
//! the format.

pub mod fuzzed;
mod line;
mod manifest;
mod readable;
mod reader;
mod writer;

use std::io;
use std::path::{Path, PathBuf};

pub use manifest::{FileName, Filter, ListedFile, Manifest, Origin};
pub use readable::Render;
pub use reader::{Archive, Damage, Entries, LocatedEntry, read_conversations};
pub(crate) use reader::{read_line, trim_line};
pub use writer::ArchiveWriter;

use crate::conversation::InvalidJournal;

/// Why an archive was not read or written.
#[derive(Debug, thiserror::Error)]
pub enum ArchiveError {
    #[error("cannot {action} {}: {cause}", path.display())]
    Io { action: &'static str, path: PathBuf, cause: io::Error },
    /// The conversation was not written. The writer remains usable.
    #[error(transparent)]
    Invalid(#[from] InvalidJournal),
    #[error("{} is not an archive, because it has no manifest.json", .0.display())]
    NoManifest(PathBuf),
    #[error("the archive in {} is incomplete; finish it with `records export --resume`", .0.display())]
    Incomplete(PathBuf),
    #[error("{} is invalid: {reason}", path.display())]
    Manifest { path: PathBuf, reason: String },
    #[error("{} holds other files or an archive of other data; choose an empty directory", .0.display())]
    NotEmpty(PathBuf),
    #[error(transparent)]
    Damaged(#[from] Damage),
}

pub(crate) fn io_context(action: &'static str, path: &Path) -> impl FnOnce(io::Error) -> ArchiveError {
    move |cause| ArchiveError::Io { action, path: path.to_owned(), cause }
}

pub(crate) fn hex(bytes: &[u8]) -> String {
    hex::encode(bytes)
}
