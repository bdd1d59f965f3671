//! The bytes of files that people send each other. They lie in a directory, in a bucket or in the store of conversations, each copy under a key
//! that was drawn for it, and never pass the owner of a session: only the event that names a copy does. Never decides who may send or have
//! one.
//!
//! | module | what it does |
//! |---|---|
//! | [`backend`] | the storage that `files.url` selects |
//! | `parts` | files in the store of conversations |
//! | [`retrying_store`] | retries writes to that store until the outcome is known |
//! | [`ledger`] | which copies are still to be looked after |
//! | [`sweep`] | deletes copies that nobody names, and those whose time is over |
//! | [`library`] | files of standard responses |
//! | [`slots`] | bounds the uploads in progress |
//! | [`kind`] | the true type of a file |
//! | [`scanner`] | asks clamd whether a file is harmful |

pub mod backend;
pub mod kind;
pub mod ledger;
pub mod library;
mod parts;
pub mod retrying_store;
pub mod scanner;
pub mod slots;
pub mod sweep;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;

use crate::limits;
use crate::runtime::Runtime;
use crate::types::SessionId;
use backend::{BackendWriter, FileBackend};
use ledger::Ledger;
use scanner::Scanner;
use slots::Slots;

/// One copy of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileCopy {
    /// In whose conversation.
    pub session: SessionId,
    /// What was drawn for it.
    pub key: u128,
}

/// Why a file store did not do what it was asked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FilesError {
    /// It does not answer, or not as it should.
    #[error("the file store is unavailable: {0}")]
    Away(String),
    /// It is below its reserve of free space.
    #[error("the store is full")]
    Full,
    /// It has no such file.
    #[error("the file does not exist")]
    Gone,
}

/// What a process has to do with files.
#[derive(Clone)]
pub struct Files {
    pub backend: FileBackend,
    /// What is still to be looked after.
    pub ledger: Ledger,
    /// Who looks for what is harmful.
    pub scanner: Option<Scanner>,
    /// The uploads in progress.
    pub slots: Slots,
    runtime: Arc<dyn Runtime>,
}

impl Files {
    /// Files stored in `backend`.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        backend: FileBackend,
        ledger: Ledger,
        scanner: Option<Scanner>,
    ) -> Self {
        Self { backend, ledger, scanner, runtime, slots: Slots::default() }
    }

    /// Begins a copy. It is noted first, so that it is found should this process end.
    ///
    /// # Errors
    /// The store or the file store gives no certain answer.
    pub async fn begin(&self, session: SessionId) -> Result<Upload, FilesError> {
        let copy = FileCopy { session, key: self.runtime.random() };
        let noted = self.note(copy).await?;
        Ok(Upload { writer: self.backend.write(copy), copy, noted, files: self.clone() })
    }

    /// Notes that a copy is to be looked after, whatever becomes of this process.
    ///
    /// # Errors
    /// The store gives no certain answer.
    pub async fn note(&self, copy: FileCopy) -> Result<ledger::Noted, FilesError> {
        self.within(self.ledger.begin(copy, self.runtime.now())).await
    }

    /// A part of a copy, from one byte to another (exclusive).
    pub fn read(
        &self,
        copy: FileCopy,
        (from, to): (u64, u64),
    ) -> BoxStream<'static, Result<Bytes, FilesError>> {
        self.backend.read(copy, from..to)
    }

    /// Whether a copy is there.
    ///
    /// # Errors
    /// The file store does not answer.
    pub async fn has(&self, copy: FileCopy) -> Result<bool, FilesError> {
        self.within(self.backend.has(copy)).await
    }

    /// Deletes a copy; one that is not there is deleted.
    ///
    /// # Errors
    /// The file store does not answer: it may be there still.
    pub async fn delete(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.within(self.backend.delete(copy)).await
    }

    async fn within<T>(&self, work: impl Future<Output = Result<T, FilesError>>) -> Result<T, FilesError> {
        tokio::select! {
            done = work => done,
            () = self.runtime.sleep(Duration::from_millis(limits::FILES_WITHIN)) => {
                Err(FilesError::Away("the request timed out".into()))
            }
        }
    }
}

/// A copy that is being written.
pub struct Upload {
    /// Which.
    pub copy: FileCopy,
    writer: BackendWriter,
    noted: ledger::Noted,
    files: Files,
}

impl Upload {
    /// Writes on.
    ///
    /// # Errors
    /// The file store does not take it.
    pub async fn write(&mut self, bytes: Bytes) -> Result<(), FilesError> {
        self.files.within(self.writer.write(bytes)).await
    }

    /// Ends it: from now on the copy can be read.
    ///
    /// # Errors
    /// The file store does not take it.
    pub async fn finish(&mut self) -> Result<(), FilesError> {
        self.files.within(self.writer.finish()).await
    }

    /// Somebody names the copy: it stays, for as long as the service keeps files. What fails here is done by the next sweep.
    pub async fn keep(self, keep: Option<u64>) {
        let _ = self.files.ledger.settle(&self.noted, keep).await;
    }

    /// Nobody names the copy, and nobody ever will. What fails here is done by the next sweep.
    pub async fn discard(mut self) {
        self.writer.abort().await;
        if self.files.delete(self.copy).await.is_ok() {
            let _ = self.files.ledger.forget(&self.noted).await;
        }
    }
}
