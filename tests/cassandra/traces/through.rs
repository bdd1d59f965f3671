//! Intercepts writes, fences or fence checks, so that a trace can break a rule underneath production code.

use std::sync::Arc;

use holdfast_store::rows::{Batch, BoxFuture, FenceKey, FenceState, ReadError, Rows, RowsLayer, WriteError};

/// Replaces `Rows::write`.
type Writing = Box<dyn Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync>;

/// A store wrapper that forwards everything it does not intercept.
pub struct Through {
    rows: Arc<dyn Rows>,
    writing: Writing,
    fenced: Option<Result<(), WriteError>>,
    fence_state: Option<FenceState>,
}

impl Through {
    /// Routes writes through `writing`.
    pub fn writing(
        rows: Arc<dyn Rows>,
        writing: impl Fn(&Arc<dyn Rows>, Batch) -> BoxFuture<Result<(), WriteError>> + Send + Sync + 'static,
    ) -> Self {
        Self { writing: Box::new(writing), ..Self::straight(rows) }
    }

    /// Drops fence writes and returns `answer`.
    pub fn unfenced(rows: Arc<dyn Rows>, answer: Result<(), WriteError>) -> Self {
        Self { fenced: Some(answer), ..Self::straight(rows) }
    }

    /// Reports every fence check as clean, without reading.
    pub fn blind(rows: Arc<dyn Rows>) -> Self {
        Self { fence_state: Some(FenceState::Clean), ..Self::straight(rows) }
    }

    fn straight(rows: Arc<dyn Rows>) -> Self {
        Self { rows, writing: Box::new(|rows, batch| rows.write(batch)), fenced: None, fence_state: None }
    }
}

impl RowsLayer for Through {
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
