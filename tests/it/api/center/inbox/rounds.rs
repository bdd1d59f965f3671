//! Counts the consecutive store reads of a request, by completing its reads in rounds.

use std::pin::pin;
use std::sync::Arc;

use holdfast_store::rows::{BoxFuture, Page, ReadError, ReadMethod, Rows, RowsLayer, Slice};
use tokio::sync::{mpsc, oneshot};

const READS_MAX: usize = 2_048;

tokio::task_local! {
    static HELD: mpsc::Sender<BoxFuture<()>>;
}

/// A store that holds the reads of the task in [`count_read_rounds`].
struct LockstepStore(Arc<dyn Rows>);

pub fn lockstep(rows: Arc<dyn Rows>) -> Arc<dyn Rows> {
    Arc::new(LockstepStore(rows))
}

impl RowsLayer for LockstepStore {
    fn inner(&self) -> &dyn Rows {
        &*self.0
    }

    fn on_read(&self, slice: Slice, read: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        let read = read(self.inner(), slice);
        let Ok(held) = HELD.try_with(Clone::clone) else { return read };
        let (sender, result) = oneshot::channel();
        let complete: BoxFuture<()> = Box::pin(async move { drop(sender.send(read.await)) });
        assert!(held.try_send(complete).is_ok(), "too many reads at once");
        Box::pin(async move { result.await.expect("a completed read") })
    }
}

/// The result of a request, and the number of reads in each of its rounds.
pub async fn count_read_rounds<T>(request: impl Future<Output = T>) -> (T, Vec<usize>) {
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
