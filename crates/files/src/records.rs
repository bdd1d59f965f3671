//! Tells an export or import of records which files exist.

use holdfast_base::types::SessionId;
use holdfast_import_export::server::{FileStore, RecordsError};
use holdfast_shard_api::BoxFuture;

use crate::{FileCopy, Files};

impl FileStore for Files {
    fn exists(&self, session: SessionId, key: u128) -> BoxFuture<Result<bool, RecordsError>> {
        let files = self.clone();
        Box::pin(async move {
            let found = Files::exists(&files, FileCopy { session, key }).await;
            found.map_err(|error| RecordsError::Unavailable(error.to_string()))
        })
    }

    fn max_file_size(&self) -> u64 {
        self.backend.max_file_size()
    }
}
