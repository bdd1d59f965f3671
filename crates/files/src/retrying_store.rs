//! The conversation store, as the files module uses it: a write is retried with the same bytes until its
//! outcome is known. The caller sets the timeout.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Runtime;
use holdfast_store::rows::{Batch, Mutation, Page, Rows, Slice, WriteError, WriteRejection};

use crate::FilesError;

/// A store whose writes are retried.
#[derive(Clone)]
pub struct RetryingStore {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
}

impl RetryingStore {
    /// Wraps `rows`; `runtime` provides the delay between attempts.
    #[must_use]
    pub fn new(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>) -> Self {
        Self { rows, runtime }
    }

    /// Whether the store's free space is below its reserve.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.rows.input_rejection() == Some(WriteRejection::Full)
    }

    pub(super) async fn write(&self, mutation: Mutation) -> Result<(), FilesError> {
        loop {
            match self.rows.write(Batch { mutations: vec![mutation.clone()] }).await {
                Ok(()) => return Ok(()),
                Err(WriteError::Rejected(WriteRejection::Full)) => return Err(FilesError::Full),
                Err(WriteError::Rejected(WriteRejection::Closing)) => {
                    return Err(FilesError::Unavailable("the store is closing".into()));
                }
                Err(WriteError::Rejected(WriteRejection::Busy) | WriteError::Unknown(_)) => {}
            }
            self.runtime.sleep(Duration::from_millis(limits::FILE_STORE_RETRY_MS)).await;
        }
    }

    pub(super) async fn read(&self, slice: Slice) -> Result<Page, FilesError> {
        self.rows.read(slice).await.map_err(|error| FilesError::Unavailable(error.to_string()))
    }
}
