//! A store wrapper that defines only the calls that it changes.

use bytes::Bytes;

use super::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, Rows, Slice, SwapOutcome, Table, WriteError,
    WriteRejection,
};

/// [`Rows::read`], [`Rows::read_all_replicas`] or [`Rows::read_committed`].
pub type ReadMethod = fn(&dyn Rows, Slice) -> BoxFuture<Result<Page, ReadError>>;

/// A wrapper that implements [`Rows`] by forwarding to [`Self::inner`], except for the `on_` methods that it
/// overrides. Encryption implements [`Rows`] itself, so that a new method cannot bypass it by default.
pub trait RowsLayer: Send + Sync + 'static {
    fn inner(&self) -> &dyn Rows;

    fn on_input_rejection(&self) -> Option<WriteRejection> {
        self.inner().input_rejection()
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        self.inner().write(batch)
    }

    /// Handles all three kinds of read, so that none bypasses the layer. `read` is the one that was called.
    fn on_read(&self, slice: Slice, read: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        read(self.inner(), slice)
    }

    fn on_check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.inner().check_fence(key)
    }

    fn on_fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.inner().fence(key)
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.inner().compare_and_set(table, key, expected, value)
    }
}

impl<L: RowsLayer> Rows for L {
    fn input_rejection(&self) -> Option<WriteRejection> {
        self.on_input_rejection()
    }

    fn is_encrypted(&self) -> bool {
        self.inner().is_encrypted()
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        self.on_write(batch)
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.on_read(slice, |rows, slice| rows.read(slice))
    }

    fn read_all_replicas(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.on_read(slice, |rows, slice| rows.read_all_replicas(slice))
    }

    fn read_committed(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.on_read(slice, |rows, slice| rows.read_committed(slice))
    }

    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.on_check_fence(key)
    }

    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.on_fence(key)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.on_compare_and_set(table, key, expected, value)
    }
}
