//! A group of tasks that a port or pool cancels and awaits when it stops.

use std::future::Future;

use tokio::task::AbortHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Tasks that end together. Dropping the last clone does not stop them; call [`TaskGroup::stop`].
#[derive(Clone, Debug, Default)]
pub(crate) struct TaskGroup {
    tracker: TaskTracker,
    stop: CancellationToken,
}

impl TaskGroup {
    /// Runs `task` until it ends or the group is stopped.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let stop = self.stop.clone();
        self.tracker.spawn(async move {
            stop.run_until_cancelled(task).await;
        });
    }

    /// Spawns a task that the caller must abort through its handle: `stop` waits for it, but does not cancel
    /// it.
    pub(crate) fn spawn_abortable(&self, task: impl Future<Output = ()> + Send + 'static) -> AbortHandle {
        self.tracker.spawn(task).abort_handle()
    }

    /// Awaits `wait`, or returns `None` if the group is canceled first.
    pub(crate) async fn until_canceled<T>(&self, wait: impl Future<Output = T>) -> Option<T> {
        self.stop.run_until_cancelled(wait).await
    }

    /// A subgroup that is canceled with this group, and can also be canceled alone.
    pub(crate) fn child(&self) -> Self {
        Self { tracker: self.tracker.clone(), stop: self.stop.child_token() }
    }

    pub(crate) fn is_canceled(&self) -> bool {
        self.stop.is_cancelled()
    }

    /// Cancels all tasks without waiting.
    pub(crate) fn cancel(&self) {
        self.stop.cancel();
    }

    /// Cancels all tasks and waits for them.
    pub(crate) async fn stop(&self) {
        self.stop.cancel();
        self.tracker.close();
        self.tracker.wait().await;
    }
}
