//! Counts the consecutive store reads of a request, by completing its reads in rounds.

use std::pin::pin;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, Rows, Slice, Swap, Table, WriteError,
    WriteRejection,
};
use tokio::sync::{mpsc, oneshot};

const READS_MAX: usize = 2_048;

tokio::task_local! {
    static HELD: mpsc::Sender<BoxFuture<()>>;
}

/// A store that holds the reads of the task in [`count`].
struct Lockstep(Arc<dyn Rows>);

pub fn lockstep(rows: Arc<dyn Rows>) -> Arc<dyn Rows> {
    Arc::new(Lockstep(rows))
}

impl Rows for Lockstep {
    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let read = self.0.read(slice);
        let Ok(held) = HELD.try_with(Clone::clone) else { return read };
        let (sender, result) = oneshot::channel();
        let complete: BoxFuture<()> = Box::pin(async move { drop(sender.send(read.await)) });
        assert!(held.try_send(complete).is_ok(), "too many reads at once");
        Box::pin(async move { result.await.expect("a completed read") })
    }

    fn admits(&self) -> Option<WriteRejection> {
        self.0.admits()
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        self.0.write(batch)
    }

    fn check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.0.check_fence(of)
    }

    fn fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.0.fence(of)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<Swap, WriteError>> {
        self.0.compare_and_set(table, key, expected, value)
    }
}

/// The result of a request, and the number of reads in each of its rounds.
pub async fn count<T>(request: impl Future<Output = T>) -> (T, Vec<usize>) {
    let (sender, mut held) = mpsc::channel::<BoxFuture<()>>(READS_MAX);
    let mut request = pin!(tokio::task::unconstrained(HELD.scope(sender, request)));
    let mut rounds = Vec::new();
    loop {
        let mut reads = Vec::new();
        tokio::select! {
            biased;
            result = &mut request => return (result, rounds),
            count = held.recv_many(&mut reads, READS_MAX) => rounds.push(count),
        }
        futures_util::future::join_all(reads).await;
    }
}
