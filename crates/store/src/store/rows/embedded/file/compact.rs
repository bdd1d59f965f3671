//! Rewrites a stopped store so that its files hold only live rows. An interruption at any point leaves a
//! complete store: the log is cleared only after the database holds all of the log's changes, and the copy
//! replaces the database by a rename.

use std::path::Path;

use redb::{Database, Durability, Error, ReadableDatabase, ReadableTable, ReadableTableMetadata};

use super::database::{self, ROWS};
use super::directory::{DRAFT, Directory, STORE};
use crate::store::rows::embedded::{OpenError, Options, Shared};

/// The bytes of rows that one transaction copies.
const TRANSACTION_BYTES: usize = 32 << 20;
/// The cache of the new database, in bytes.
const CACHE_BYTES: usize = 64 << 20;

/// The result of [`compact`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Compacted {
    pub rows: u64,
    /// The size of the database file in bytes.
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
    Failed(#[from] Error),
}

/// Compacts the store in `options.dir`. `progress` receives the number of rows copied so far and the total.
///
/// # Errors
/// There is no store, another process is using it, or a file cannot be read or written.
pub fn compact(options: Options, progress: &mut dyn FnMut(u64, u64)) -> Result<Compacted, CompactError> {
    let dir = options.dir.clone();
    let Ok(before) = std::fs::metadata(dir.join(STORE)) else {
        return Err(CompactError::NoStore(dir.display().to_string()));
    };
    // This takes the directory's lock, and moves the log's changes into the database.
    let (shared, mut log) = Shared::open(Box::new(Directory::take(&dir)?), options)?;
    log.clear().map_err(Error::from)?;
    let old = shared.database.write().take().ok_or(Error::DatabaseClosed)?;
    let replaced = replace(&old, &dir, &before, progress);
    if replaced.is_err() {
        // If this fails too, the next start removes the temporary file.
        let _ = std::fs::remove_file(dir.join(DRAFT));
    }
    let bytes_after = std::fs::metadata(dir.join(STORE)).map_err(Error::from)?.len();
    Ok(Compacted { rows: replaced?, bytes_before: before.len(), bytes_after })
}

fn replace(
    old: &Database,
    dir: &Path,
    before: &std::fs::Metadata,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<u64, CompactError> {
    use std::os::unix::fs::{MetadataExt, fchown};

    let (file, mut new) = Directory::draft(dir, CACHE_BYTES)?;
    // Keep the original owner, so that the node can open the file even if root runs the compaction.
    fchown(&file, Some(before.uid()), Some(before.gid())).map_err(Error::from)?;
    file.set_permissions(before.permissions()).map_err(Error::from)?;
    let rows = copy(old, &new, progress)?;
    new.compact().map_err(Error::from)?;
    database::checkpoint(new.begin_write().map_err(Error::from)?, database::applied(old)?)?;
    Directory::install(dir, (file, new))?;
    Ok(rows)
}

fn copy(old: &Database, new: &Database, progress: &mut dyn FnMut(u64, u64)) -> Result<u64, Error> {
    let source = old.begin_read()?.open_table(ROWS)?;
    let total = source.len()?;
    let mut rows = source.iter()?.peekable();
    let mut copied = 0;
    while rows.peek().is_some() {
        let mut transaction = new.begin_write()?;
        transaction.set_durability(Durability::Immediate)?;
        let mut target = transaction.open_table(ROWS)?;
        let mut bytes = 0;
        while bytes < TRANSACTION_BYTES
            && let Some(row) = rows.next()
        {
            let (key, value) = row?;
            target.insert(key.value(), value.value())?;
            bytes += key.value().len() + value.value().len();
            copied += 1;
        }
        drop(target);
        transaction.commit()?;
        progress(copied, total);
    }
    Ok(copied)
}
