//! Rewrites a stopped store, and shrinks its database.

use redb::{CompactionMode, Error, ReadableTableMetadata};

use super::directory::DATABASE_FILE;
use crate::rows::embedded::{OpenError, Options, RewriteError, open, reader};

/// The result of [`compact`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Compacted {
    pub rows: u64,
    pub bytes_before: u64,
    pub bytes_after: u64,
}

/// Why a store was not compacted. It still has all its rows.
#[derive(Debug, thiserror::Error)]
pub enum CompactError {
    #[error("{0} contains no embedded store; pass the node's data directory")]
    NoStore(String),
    #[error(transparent)]
    Open(#[from] OpenError),
    #[error("compaction failed, and no row was lost; check the free space and run it again: {0}")]
    Failed(#[from] RewriteError),
}

/// Compacts the store in `options.dir`. `progress` receives the number of rows copied so far and the total.
///
/// # Errors
/// There is no store, another process is using it, or a file cannot be read or written.
pub fn compact(options: Options, progress: &mut dyn FnMut(u64, u64)) -> Result<Compacted, CompactError> {
    let file = options.dir.join(DATABASE_FILE);
    let Ok(before) = file.metadata() else {
        return Err(CompactError::NoStore(options.dir.display().to_string()));
    };
    let store = open(options)?;
    store.replace_files(progress)?;
    let shrink = || -> Result<Compacted, Error> {
        let mut database = store.shared.database.write().take().ok_or(Error::DatabaseClosed)?;
        database.compact(CompactionMode::Balanced)?;
        let rows = reader::snapshot(&database)?.len()?;
        database.close()?;
        Ok(Compacted { rows, bytes_before: before.len(), bytes_after: file.metadata()?.len() })
    };
    Ok(shrink().map_err(RewriteError::from)?)
}
