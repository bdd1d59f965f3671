//! The store as a node sees it during a drill: slow, silent or full. Between drills every request goes through as it is. Never
//! changes what is asked of the store, nor what it answers.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;

use crate::limits::DRILL_SILENCE_MS;
use crate::runtime::Runtime;
use crate::store::rows::{
    Batch, FenceKey, FenceState, Page, Pending, ReadError, Refused, Rows, Slice, Swap, Table, WriteError,
};

/// What is wrong with it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// Every request begins so much later.
    Slow(Duration),
    /// Nothing is answered; what is asked meanwhile does not arrive.
    Silent,
    /// Nothing new is taken.
    Full,
}

/// What is wrong now, and until when by the runtime's ticks. One process has one store.
static TROUBLE: (Mutex<Trouble>, AtomicU64) = (Mutex::new(Trouble::Silent), AtomicU64::new(0));

/// What a request is told that was not answered.
const SILENT: &str = "timeout: a drill is blocking the store";

/// Something is wrong with the store from now on, for a while.
pub fn trouble(runtime: &dyn Runtime, trouble: Trouble, within: Duration) {
    *TROUBLE.0.lock() = trouble;
    let within = u64::try_from(within.as_nanos()).unwrap_or(u64::MAX);
    TROUBLE.1.store(runtime.monotonic().saturating_add(within), Ordering::Release);
}

/// All is well again.
pub fn end() {
    TROUBLE.1.store(0, Ordering::Release);
}

/// A store that drills can trouble.
pub struct FaultyStore {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
}

impl FaultyStore {
    /// Wraps `rows` if `drills` (`node.drills`) is true, and otherwise returns it unchanged.
    #[must_use]
    pub fn around(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>, drills: bool) -> Arc<dyn Rows> {
        if drills { Arc::new(Self { rows, runtime }) } else { rows }
    }

    fn now(&self) -> Option<Trouble> {
        let is_over = self.runtime.monotonic() >= TROUBLE.1.load(Ordering::Acquire);
        if is_over { None } else { Some(*TROUBLE.0.lock()) }
    }

    fn ask<T: Send + 'static, E: From<Silence> + Send + 'static>(
        &self,
        ask: impl FnOnce(&dyn Rows) -> Pending<Result<T, E>> + Send + 'static,
    ) -> Pending<Result<T, E>> {
        match self.now() {
            None | Some(Trouble::Full) => ask(self.rows.as_ref()),
            Some(Trouble::Slow(by)) => {
                let (rows, slowly) = (self.rows.clone(), self.runtime.sleep(by));
                Box::pin(async move {
                    slowly.await;
                    ask(rows.as_ref()).await
                })
            }
            Some(Trouble::Silent) => {
                let silence = self.runtime.sleep(Duration::from_millis(DRILL_SILENCE_MS));
                Box::pin(async move {
                    silence.await;
                    Err(Silence.into())
                })
            }
        }
    }
}

/// No answer came.
struct Silence;

impl From<Silence> for WriteError {
    fn from(_: Silence) -> Self {
        Self::Unknown(SILENT.to_owned())
    }
}

impl From<Silence> for ReadError {
    fn from(_: Silence) -> Self {
        Self(SILENT.to_owned())
    }
}

impl Rows for FaultyStore {
    fn is_encrypted(&self) -> bool {
        self.rows.is_encrypted()
    }

    fn admits(&self) -> Option<Refused> {
        match self.now() {
            Some(Trouble::Full) => Some(Refused::Full),
            _ => self.rows.admits(),
        }
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        self.ask(|rows| rows.write(batch))
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.ask(|rows| rows.read(slice))
    }

    fn read_all_replicas(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.ask(|rows| rows.read_all_replicas(slice))
    }

    fn read_committed(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.ask(|rows| rows.read_committed(slice))
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        self.ask(move |rows| rows.check_fence(of))
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
        self.ask(move |rows| rows.fence(of))
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        self.ask(move |rows| rows.compare_and_set(table, key, expected, value))
    }
}
