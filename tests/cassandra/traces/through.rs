//! Intercepts writes, fences or fence checks, so that a trace can break a rule underneath production code.

use std::sync::Arc;

use holdfast_store::rows::{Batch, BoxFuture, FenceKey, FenceState, ReadError, Rows, RowsLayer, WriteError};

type WriteHook = Box<dyn Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync>;

pub struct InterceptedRows {
    rows: Arc<dyn Rows>,
    write_hook: WriteHook,
    fence_result: Option<Result<(), WriteError>>,
    fence_state: Option<FenceState>,
}

impl InterceptedRows {
    pub fn with_write_hook(
        rows: Arc<dyn Rows>,
        write_hook: impl Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync + 'static,
    ) -> Self {
        Self { write_hook: Box::new(write_hook), ..Self::passthrough(rows) }
    }

    pub fn dropping_fences(rows: Arc<dyn Rows>, result: Result<(), WriteError>) -> Self {
        Self { fence_result: Some(result), ..Self::passthrough(rows) }
    }

    /// Reports every fence check as clean, without reading.
    pub fn ignoring_fences(rows: Arc<dyn Rows>) -> Self {
        Self { fence_state: Some(FenceState::Clean), ..Self::passthrough(rows) }
    }

    fn passthrough(rows: Arc<dyn Rows>) -> Self {
        Self {
            rows,
            write_hook: Box::new(|rows, batch| rows.write(batch)),
            fence_result: None,
            fence_state: None,
        }
    }
}

impl RowsLayer for InterceptedRows {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        (self.write_hook)(&self.rows, batch)
    }

    fn on_check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        match self.fence_state {
            Some(result) => Box::pin(async move { Ok(result) }),
            None => self.rows.check_fence(key),
        }
    }

    fn on_fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        match self.fence_result.clone() {
            Some(result) => Box::pin(async { result }),
            None => self.rows.fence(key),
        }
    }
}
