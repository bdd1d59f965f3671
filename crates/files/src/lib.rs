//! Storage for uploaded files: a directory, a bucket or the conversation store. A stored file is called a
//! *copy*, and each copy has a random key. The content never passes through a session's owner. The owner
//! stores only the event that refers to the copy. Callers of this crate must check access rights.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`backend`] | the storage that `files.url` selects |
//! | `encrypted` | encryption in a directory or bucket |
//! | `parts` | files in the conversation store |
//! | [`retrying_store`] | retries writes to the conversation store until the outcome is known |
//! | [`ledger`] | the copies that a sweep must check |
//! | [`sweep`] | deletes unreferenced and expired copies |
//! | [`library`] | files of standard responses |
//! | [`transfer`] | copies files to another store |
//! | [`slots`] | limits the number of concurrent uploads |
//! | [`kind`] | detects the media type from the content |
//! | [`scanner`] | scans files for viruses with clamd |

pub mod backend;
mod encrypted;
pub mod kind;
pub mod ledger;
pub mod library;
mod parts;
mod records;
pub mod retrying_store;
pub mod scanner;
pub mod slots;
pub mod sweep;
#[cfg(test)]
mod tests;
pub mod transfer;

use std::sync::Arc;
use std::time::Duration;

use backend::FileBackend;
use bytes::Bytes;
use encrypted::FileWriter;
use futures_util::stream::BoxStream;
use holdfast_base::limits;
use holdfast_base::types::{SessionId, Time};
use holdfast_encryption::files::FileCipher;
use holdfast_runtime::{Runtime, oneshot};
use holdfast_shard_api::background::erasure::Holds;
use ledger::Ledger;
pub use parts::is_file_row;
use scanner::Scanner;
use slots::Slots;

const LEGAL_HOLD_RETRY_MS: u64 = 86_400_000;

/// One copy of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileCopy {
    pub session: SessionId,
    /// The random key that identifies the copy.
    pub key: u128,
}

/// Why an operation on the file store failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FilesError {
    /// The store is unavailable, or its response is invalid.
    #[error("the file store is unavailable: {0}")]
    Unavailable(String),
    /// The store's free space is below its reserve.
    #[error("the store is full")]
    Full,
    #[error("the file does not exist")]
    NotFound,
}

/// The file store of a process, with its ledger, scanner and upload slots.
#[derive(Clone)]
pub struct Files {
    pub backend: FileBackend,
    /// The copies that a sweep must check.
    pub ledger: Ledger,
    pub scanner: Option<Scanner>,
    pub upload_slots: Slots,
    cipher: Option<FileCipher>,
    holds: Arc<dyn Holds>,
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
        holds: Arc<dyn Holds>,
    ) -> Self {
        Self { backend, ledger, scanner, holds, runtime, upload_slots: Slots::default(), cipher: None }
    }

    /// Starts writing a new copy. The copy is recorded in the ledger first, so that a sweep can find the copy
    /// after a crash.
    ///
    /// # Errors
    /// The conversation store or the file store does not confirm the write.
    pub async fn begin_upload(&self, session: SessionId) -> Result<Upload, FilesError> {
        self.begin_copy(FileCopy { session, key: self.runtime.random() }).await
    }

    /// Starts writing a new copy under a given key. Imports need this because their events already contain
    /// keys.
    ///
    /// # Errors
    /// The conversation store or the file store does not respond.
    pub async fn begin_copy(&self, copy: FileCopy) -> Result<Upload, FilesError> {
        let entry = self.add_to_ledger(copy).await?;
        Ok(Upload { writer: self.writer(copy), copy, entry, files: self.clone() })
    }

    /// Records a copy in the ledger, so that a sweep checks the copy even if this process crashes.
    ///
    /// # Errors
    /// The conversation store does not confirm the write.
    pub async fn add_to_ledger(&self, copy: FileCopy) -> Result<ledger::LedgerEntry, FilesError> {
        self.with_timeout(self.ledger.begin(copy, self.runtime.now())).await
    }

    /// Reads a byte range of a copy. The end is exclusive.
    pub fn read(&self, copy: FileCopy, from: u64, to: u64) -> BoxStream<'static, Result<Bytes, FilesError>> {
        encrypted::reader(&self.backend, self.cipher.as_ref(), copy, from..to)
    }

    /// Overwrites private links in a chunk of a file. An example is the link with which a customer resumes
    /// their conversation. The search runs on another thread to avoid delaying chats.
    ///
    /// # Errors
    /// The thread that does the work has failed.
    pub async fn without_links(&self, mut content: Vec<u8>) -> Result<Vec<u8>, FilesError> {
        let (done, result) = oneshot::channel();
        self.runtime.spawn_blocking(Box::new(move || {
            holdfast_mail::credentials::overwrite_stored_links(&mut content);
            drop(done.send(content));
        }));
        result.await.map_err(|_| FilesError::Unavailable("the search for private links has failed".into()))
    }

    /// Whether a copy exists.
    ///
    /// # Errors
    /// The file store does not respond.
    pub async fn exists(&self, copy: FileCopy) -> Result<bool, FilesError> {
        self.with_timeout(self.backend.has(copy)).await
    }

    /// Whether a copy may be served: it exists and is not hidden (see [`Self::delete_or_hide`]).
    ///
    /// # Errors
    /// The conversation store or the file store does not respond.
    pub async fn is_available(&self, copy: FileCopy) -> Result<bool, FilesError> {
        let (is_there, is_hidden) =
            tokio::try_join!(self.exists(copy), self.with_timeout(self.ledger.is_hidden(copy)))?;
        Ok(is_there && !is_hidden)
    }

    /// Deletes a copy that has expired, was removed from its conversation, or is not referenced by any event.
    /// Under a legal hold the copy is hidden instead, and a sweep retries the deletion a day after `now`.
    ///
    /// # Errors
    /// The holds cannot be read, or a store does not respond. The copy then stays in the ledger, so
    /// a later sweep retries the deletion.
    pub async fn delete_or_hide(&self, entry: &ledger::LedgerEntry, now: Time) -> Result<(), FilesError> {
        let is_held = self.holds.is_held(entry.copy.session).await;
        if is_held
            .map_err(|error| FilesError::Unavailable(format!("the legal holds cannot be read: {error}")))?
        {
            return self.with_timeout(self.ledger.hide(entry, now.plus(LEGAL_HOLD_RETRY_MS))).await;
        }
        self.erase(entry.copy).await?;
        self.ledger.remove(entry).await
    }

    /// Deletes a copy, even if it is hidden. The caller must first check that no legal hold applies.
    ///
    /// # Errors
    /// A store does not respond, so the copy may still exist.
    pub async fn erase(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.delete(copy).await?;
        self.with_timeout(self.ledger.remove_hidden_marker(copy)).await
    }

    async fn delete(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.with_timeout(self.backend.delete(copy)).await
    }

    async fn with_timeout<T>(
        &self,
        work: impl Future<Output = Result<T, FilesError>>,
    ) -> Result<T, FilesError> {
        tokio::select! {
            done = work => done,
            () = self.runtime.sleep(Duration::from_millis(limits::FILE_STORE_TIMEOUT_MS)) => {
                Err(FilesError::Unavailable("the request timed out".into()))
            }
        }
    }
}

/// A copy that is being written.
pub struct Upload {
    pub copy: FileCopy,
    writer: FileWriter,
    entry: ledger::LedgerEntry,
    files: Files,
}

impl Upload {
    /// Appends bytes to the copy.
    ///
    /// # Errors
    /// The write to the file store fails.
    pub async fn write(&mut self, bytes: Bytes) -> Result<(), FilesError> {
        self.files.with_timeout(self.writer.write(bytes)).await
    }

    /// Completes the copy and makes it readable.
    ///
    /// # Errors
    /// The write to the file store fails.
    pub async fn finish(&mut self) -> Result<(), FilesError> {
        self.files.with_timeout(self.writer.finish()).await
    }

    /// Keeps the copy. Call this once an event refers to the copy. `retention_ms` is the service's optional
    /// retention period, in milliseconds. If updating the ledger fails, a later sweep repeats the update.
    pub async fn keep(self, retention_ms: Option<u64>) {
        let _ = self.files.ledger.mark_referenced(&self.entry, retention_ms).await;
    }

    /// Keeps an imported copy until it expires. A copy that has already expired is passed to
    /// [`Files::delete_or_hide`].
    pub async fn keep_until(self, expires: Option<Time>) -> Result<(), FilesError> {
        if expires.is_some_and(|expires| expires <= self.entry.at) {
            return self.files.delete_or_hide(&self.entry, self.entry.at).await;
        }
        self.files
            .ledger
            .mark_referenced(&self.entry, expires.map(|expires| expires.since(self.entry.at)))
            .await
    }

    /// Deletes a copy that no event will ever refer to. If the deletion fails, a later sweep deletes the
    /// copy.
    pub async fn discard(mut self) {
        self.writer.abort().await;
        if self.files.delete(self.copy).await.is_ok() {
            let _ = self.files.ledger.remove(&self.entry).await;
        }
    }
}
