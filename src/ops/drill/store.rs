//! A store wrapper through which a drill makes the store slow, unresponsive or full. Without an active fault,
//! the wrapper forwards every request unchanged.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits::DRILL_STORE_TIMEOUT_MS;
use holdfast_runtime::Runtime;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, ReadMethod, Rows, RowsLayer, Slice, SwapOutcome,
    Table, WriteError, WriteRejection,
};
use parking_lot::Mutex;

/// A simulated fault of the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreFault {
    Slow(Duration),
    /// Requests time out without reaching the store.
    Unresponsive,
    /// New input is rejected as if the disk were full.
    Full,
}

/// The latest fault. It is global, because a process has only one store.
static FAULT: Mutex<StoreFault> = Mutex::new(StoreFault::Unresponsive);
/// When `FAULT` expires, in monotonic nanoseconds.
static FAULT_EXPIRES_AT_NANOS: AtomicU64 = AtomicU64::new(0);

const TIMEOUT_MESSAGE: &str = "timeout: a drill is blocking the store";

/// Activates a fault for the duration `duration`.
pub fn inject(runtime: &dyn Runtime, fault: StoreFault, duration: Duration) {
    *FAULT.lock() = fault;
    let duration = u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX);
    FAULT_EXPIRES_AT_NANOS.store(runtime.monotonic_nanos().saturating_add(duration), Ordering::Release);
}

/// Clears the fault.
pub fn clear() {
    FAULT_EXPIRES_AT_NANOS.store(0, Ordering::Release);
}

/// A store into which drills can inject faults.
pub struct FaultyStore {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
}

impl FaultyStore {
    /// Wraps `rows` if `drills_enabled` (`node.drills`) is true. Otherwise, returns `rows` unchanged.
    #[must_use]
    pub fn wrap_if_enabled(
        rows: Arc<dyn Rows>,
        runtime: Arc<dyn Runtime>,
        drills_enabled: bool,
    ) -> Arc<dyn Rows> {
        if drills_enabled { Arc::new(Self { rows, runtime }) } else { rows }
    }

    fn active_fault(&self) -> Option<StoreFault> {
        let is_over = self.runtime.monotonic_nanos() >= FAULT_EXPIRES_AT_NANOS.load(Ordering::Acquire);
        if is_over { None } else { Some(*FAULT.lock()) }
    }

    fn forward<T: Send + 'static, E: From<SimulatedTimeout> + Send + 'static>(
        &self,
        request: impl FnOnce(&dyn Rows) -> BoxFuture<Result<T, E>> + Send + 'static,
    ) -> BoxFuture<Result<T, E>> {
        match self.active_fault() {
            None | Some(StoreFault::Full) => request(self.rows.as_ref()),
            Some(StoreFault::Slow(by)) => {
                let rows = self.rows.clone();
                let delay = self.runtime.sleep(by);
                Box::pin(async move {
                    delay.await;
                    request(rows.as_ref()).await
                })
            }
            Some(StoreFault::Unresponsive) => {
                let silence = self.runtime.sleep(Duration::from_millis(DRILL_STORE_TIMEOUT_MS));
                Box::pin(async move {
                    silence.await;
                    Err(SimulatedTimeout.into())
                })
            }
        }
    }
}

struct SimulatedTimeout;

impl From<SimulatedTimeout> for WriteError {
    fn from(_: SimulatedTimeout) -> Self {
        Self::Unknown(TIMEOUT_MESSAGE.to_owned())
    }
}

impl From<SimulatedTimeout> for ReadError {
    fn from(_: SimulatedTimeout) -> Self {
        Self(TIMEOUT_MESSAGE.to_owned())
    }
}

impl RowsLayer for FaultyStore {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_input_rejection(&self) -> Option<WriteRejection> {
        match self.active_fault() {
            Some(StoreFault::Full) => Some(WriteRejection::Full),
            _ => self.rows.input_rejection(),
        }
    }

    fn on_write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        self.forward(|rows| rows.write(batch))
    }

    fn on_read(&self, slice: Slice, read: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        self.forward(move |rows| read(rows, slice))
    }

    fn on_check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.forward(move |rows| rows.check_fence(key))
    }

    fn on_fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.forward(move |rows| rows.fence(key))
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.forward(move |rows| rows.compare_and_set(table, key, expected, value))
    }
}
