//! The database file and the write-ahead log, and the interface through which tests replace them.
//!
//! A failed sync terminates the process, because the operating system may have discarded any unsynced data.
//! The next start recovers from what is actually on disk.

use std::fmt;
use std::io::{self, Write};
use std::sync::Arc;

use redb::{BackendError, StorageBackend};

use super::OpenError;

pub(super) mod compact;
pub(super) mod database;
pub(super) mod directory;
pub(super) mod space;
pub(super) mod untouched;
pub(super) mod wal;

/// Exit code of a process whose store failed to sync, or turned out to be damaged while running.
pub const EXIT_STORE_FAILED: i32 = 70;

/// The fatal error handler. It terminates the process, except in tests.
pub type FatalHandler = Arc<dyn Fn(&str) + Send + Sync>;

/// The default handler: prints the message and exits with [`EXIT_STORE_FAILED`], without running destructors.
#[must_use]
pub fn default_fatal_handler() -> FatalHandler {
    Arc::new(|message| {
        let _ = writeln!(io::stderr(), "holdfast: fatal store error, exiting: {message}");
        std::process::exit(EXIT_STORE_FAILED);
    })
}

/// Provides the store's two files: a directory, or a simulated disk.
pub trait StoreFiles: fmt::Debug + Send + Sync + 'static {
    /// Opens the database file. For a new store, it is empty or freshly initialized.
    ///
    /// # Errors
    /// The file cannot be opened, or is damaged.
    fn database(&self) -> Result<Box<dyn StorageBackend>, OpenError>;

    /// Opens the log, after the database. It has a fixed size, and initially holds zeros.
    ///
    /// # Errors
    /// The file cannot be opened, or is damaged.
    fn log(&self) -> Result<Box<dyn StorageBackend>, OpenError>;

    /// The free space of the file system.
    ///
    /// # Errors
    /// The file system could not be queried.
    fn free_bytes(&self) -> io::Result<u64>;

    /// The store's name in error messages.
    fn name(&self) -> String;

    /// The disk space that the database occupies.
    ///
    /// # Errors
    /// The file could not be queried.
    fn database_bytes(&self) -> io::Result<u64> {
        Ok(0)
    }

    /// Creates an empty file that can replace the database.
    ///
    /// # Errors
    /// The file cannot be created, or the place is read-only.
    fn create_draft(&self) -> io::Result<Box<dyn StorageBackend>> {
        Err(io::ErrorKind::Unsupported.into())
    }

    /// Makes that file, which is synced, the database, atomically and durably.
    ///
    /// # Errors
    /// It is unknown which of the two is the database.
    fn install_draft(&self) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    /// Removes that file, if it exists.
    ///
    /// # Errors
    /// The directory cannot be written.
    fn remove_draft(&self) -> io::Result<()> {
        Ok(())
    }
}

/// A backend whose failed sync ends the process.
pub(super) struct FailStopBackend {
    pub(super) inner: Box<dyn StorageBackend>,
    pub(super) on_fatal: FatalHandler,
}

impl fmt::Debug for FailStopBackend {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("FailStopBackend").field(&self.inner).finish()
    }
}

impl StorageBackend for FailStopBackend {
    fn len(&self) -> Result<u64, BackendError> {
        self.inner.len()
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        self.inner.read(offset, out)
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.inner.set_len(len)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        self.inner.sync_data().inspect_err(|e| (self.on_fatal)(&format!("sync failed: {e}")))
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        self.inner.write(offset, data)
    }

    fn close(&self) -> Result<(), BackendError> {
        self.inner.close()
    }
}
