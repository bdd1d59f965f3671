//! Opens and checkpoints the redb file, and translates its errors for operators.

use std::io::ErrorKind;
use std::panic::{AssertUnwindSafe, catch_unwind};

use redb::{
    Builder, Database, DatabaseError, Durability, Error, ReadableDatabase, ReadableTable as _,
    StorageBackend, StorageError, TableDefinition, WriteTransaction,
};

use crate::rows::embedded::OpenError;

/// The rows of all tables, in the layout of the `key` module.
pub(in super::super) const ROWS_TABLE: TableDefinition<'_, &'static [u8], &'static [u8]> =
    TableDefinition::new("rows");
/// The file's format version.
const META_TABLE: TableDefinition<'_, &'static str, u32> = TableDefinition::new("meta");
/// The last *lap* (one pass over half of the write-ahead log) that the database includes.
const APPLIED_LAP_TABLE: TableDefinition<'_, &'static str, u64> = TableDefinition::new("log");
const FORMAT_VERSION: u32 = 1;

/// Opens the database, recovering from a crash if necessary. An empty backend becomes a new store.
pub(in super::super) fn open(
    backend: impl StorageBackend,
    name: &str,
    cache_bytes: usize,
) -> Result<Database, OpenError> {
    // After a kill, the page cache may hold commits that are not on disk. Sync them first, or a power failure
    // could undo data that readers have already seen.
    backend.sync_data().map_err(|e| OpenError::io(std::path::Path::new(name), e.into()))?;
    let open = || -> Result<Database, Error> {
        let database = Builder::new().set_cache_size(cache_bytes).create_with_backend(backend)?;
        initialize(&database)?;
        Ok(database)
    };
    // A corrupt page can trigger an assertion in redb, which is reported as damage.
    let database = match catch_unwind(AssertUnwindSafe(open)) {
        Ok(result) => result.map_err(|e| explain_any(name, &e))?,
        Err(_) => return Err(OpenError::damaged(name, "an assertion failed while the file was read")),
    };
    match format_version(&database).map_err(|e| explain_any(name, &e))? {
        Some(FORMAT_VERSION) => Ok(database),
        other => Err(OpenError::UnsupportedFormat {
            name: name.to_owned(),
            found: other.unwrap_or(0),
            known: FORMAT_VERSION,
        }),
    }
}

fn initialize(database: &Database) -> Result<(), Error> {
    if format_version(database)?.is_some() {
        return Ok(());
    }
    let mut txn = database.begin_write()?;
    txn.set_quick_repair(true);
    txn.open_table(ROWS_TABLE)?;
    txn.open_table(APPLIED_LAP_TABLE)?.insert("applied", 0)?;
    txn.open_table(META_TABLE)?.insert("format", FORMAT_VERSION)?;
    txn.commit()?;
    Ok(())
}

fn format_version(database: &Database) -> Result<Option<u32>, Error> {
    let txn = database.begin_read()?;
    let meta = match txn.open_table(META_TABLE) {
        Ok(meta) => meta,
        Err(redb::TableError::TableDoesNotExist(_)) => return Ok(None),
        Err(e) => return Err(e.into()),
    };
    Ok(meta.get("format")?.map(|value| value.value()))
}

/// The last lap of the log that is durable in the database.
pub(in super::super) fn applied_lap(database: &Database) -> Result<u64, Error> {
    let log = database.begin_read()?.open_table(APPLIED_LAP_TABLE)?;
    let applied_lap_number = log.get("applied")?.map(|value| value.value());
    applied_lap_number.ok_or_else(|| Error::Corrupted("the database has no write-ahead log position".into()))
}

/// Commits durably, recording the applied lap and the state that redb needs for fast crash recovery.
pub(in super::super) fn checkpoint(mut txn: WriteTransaction, applied_lap_number: u64) -> Result<(), Error> {
    txn.open_table(APPLIED_LAP_TABLE)?.insert("applied", applied_lap_number)?;
    txn.set_durability(Durability::Immediate)?;
    txn.set_quick_repair(true);
    txn.commit()?;
    Ok(())
}

pub(in super::super) fn explain(name: &str, error: &DatabaseError) -> OpenError {
    match error {
        DatabaseError::Storage(StorageError::Io(e)) => explain_io(name, e),
        DatabaseError::Storage(StorageError::Corrupted(text)) => OpenError::damaged(name, text),
        other => OpenError::damaged(name, &other.to_string()),
    }
}

pub(in super::super) fn explain_any(name: &str, error: &Error) -> OpenError {
    match error {
        Error::Io(e) => explain_io(name, e),
        other => OpenError::damaged(name, &other.to_string()),
    }
}

fn explain_io(name: &str, error: &std::io::Error) -> OpenError {
    match error.kind() {
        ErrorKind::InvalidData | ErrorKind::UnexpectedEof => OpenError::damaged(name, &error.to_string()),
        kind => OpenError::io(std::path::Path::new(name), std::io::Error::new(kind, error.to_string())),
    }
}
