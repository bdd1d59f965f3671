//! Intercepts writes, fences or fence checks, so that a trace can break a rule underneath production code.

use std::sync::Arc;

use holdfast_store::rows::{Batch, BoxFuture, FenceKey, FenceState, ReadError, Rows, RowsLayer, WriteError};

type WriteHook = Box<dyn Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync>;

pub struct InterceptedRows {
    rows: Arc<dyn Rows>,
    writing: WriteHook,
    fenced: Option<Result<(), WriteError>>,
    fence_state: Option<FenceState>,
}

impl InterceptedRows {
    pub fn with_write_hook(
        rows: Arc<dyn Rows>,
        writing: impl Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync + 'static,
    ) -> Self {
        Self { writing: Box::new(writing), ..Self::straight(rows) }
    }

    pub fn dropping_fences(rows: Arc<dyn Rows>, answer: Result<(), WriteError>) -> Self {
        Self { fenced: Some(answer), ..Self::straight(rows) }
    }

    /// Reports every fence check as clean, without reading.
    pub fn ignoring_fences(rows: Arc<dyn Rows>) -> Self {
        Self { fence_state: Some(FenceState::Clean), ..Self::straight(rows) }
    }

    fn straight(rows: Arc<dyn Rows>) -> Self {
        Self { rows, writing: Box::new(|rows, batch| rows.write(batch)), fenced: None, fence_state: None }
    }
}

impl RowsLayer for InterceptedRows {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        (self.writing)(&self.rows, batch)
    }

    fn on_check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        match self.fence_state {
            Some(answer) => Box::pin(async move { Ok(answer) }),
            None => self.rows.check_fence(of),
        }
    }

    fn on_fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        match self.fenced.clone() {
            Some(answer) => Box::pin(async { answer }),
            None => self.rows.fence(of),
        }
    }
}
