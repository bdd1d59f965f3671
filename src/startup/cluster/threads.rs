//! A dedicated thread for Raft. When a node fails, thousands of its clients reconnect to the others at once,
//! and reassigning its shards must not queue behind them.

use std::io;
use std::sync::Arc;

use holdfast_runtime::Runtime;
use tokio::runtime::{Builder, Handle, Runtime as Threads};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

#[derive(Debug)]
pub(super) struct RaftThread {
    handle: Handle,
    shutdown: CancellationToken,
}

/// Shuts the runtime down on drop, without waiting for its tasks.
struct RuntimeGuard(Option<Threads>);

impl Drop for RuntimeGuard {
    fn drop(&mut self) {
        self.0.take().into_iter().for_each(Threads::shutdown_background);
    }
}

impl RaftThread {
    /// Starts the thread. A task of `runtime` owns it, so that it does not outlive the node.
    pub(super) fn start(runtime: &dyn Runtime) -> io::Result<Arc<Self>> {
        let threads =
            Builder::new_multi_thread().worker_threads(1).enable_all().thread_name("agreement").build()?;
        let handle = threads.handle().clone();
        let shutdown = CancellationToken::new();
        let owned = RuntimeGuard(Some(threads));
        let ended = shutdown.clone();
        runtime.spawn(Box::pin(async move {
            ended.cancelled().await;
            drop(owned);
        }));
        Ok(Arc::new(Self { handle, shutdown }))
    }

    /// Runs `work` on the thread and propagates its panic. Dropping the future aborts it.
    pub(super) async fn run<T: Send + 'static>(&self, work: impl Future<Output = T> + Send + 'static) -> T {
        match AbortOnDropHandle::new(self.handle.spawn(work)).await {
            Ok(done) => done,
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            // The node is shutting down, and the caller will be dropped with it.
            Err(_) => std::future::pending().await,
        }
    }

    /// Stops the thread and drops its remaining tasks.
    pub(super) fn stop(&self) {
        self.shutdown.cancel();
    }
}
