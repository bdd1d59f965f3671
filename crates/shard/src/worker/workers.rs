//! Starts and stops the workers of one incarnation. The matchmaker and the contact directory start and stop
//! together with the shards that host them.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{Either, join, select};
use holdfast_runtime::{mpsc, oneshot};
use holdfast_shard_api::messages::WorkerMessage;
use holdfast_shard_api::place;
use holdfast_store::journal::Epoch;
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;

use crate::directory::Directory;
use crate::fence::FenceChecks;
use crate::matchmaker::MatchmakerTask;
use crate::services::NodeServices;
use crate::worker::maintenance::{JobStopper, Maintenance};
use crate::worker::{ExitReason, Worker, WorkerServices};

/// A worker has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorkerExit {
    pub shard: u16,
    pub epoch: Epoch,
    /// `None` if the worker panicked and lost its in-memory state.
    pub reason: Option<ExitReason>,
}

/// The workers of one incarnation.
pub struct ShardWorkers {
    services: WorkerServices,
    exit_sender: mpsc::Sender<WorkerExit>,
    job_stopper: Mutex<JobStopper>,
}

impl ShardWorkers {
    /// Creates an empty set of workers, and a channel that reports each worker that ends.
    #[must_use]
    pub fn new(
        services: &NodeServices,
        fence_checks: FenceChecks,
    ) -> (Arc<Self>, mpsc::Receiver<WorkerExit>) {
        let (exit_sender, exits) = mpsc::channel(usize::from(services.local_shards.shard_count()) + 1);
        let worker_services = WorkerServices { node_services: services.clone(), fence_checks };
        (Arc::new(Self { services: worker_services, exit_sender, job_stopper: Mutex::default() }), exits)
    }

    /// Starts the worker of a newly granted shard. It keeps nothing from an earlier epoch.
    pub fn start(&self, shard: u16, epoch: Epoch) {
        let directory = self.run_directory(shard, epoch);
        let inbox = self.services.local_shards.register_worker(shard);
        if shard == place::shard_of_matchmaker(self.services.local_shards.shard_count()) {
            self.start_matchmaker();
        }
        let overviews = self.services.overviews.clone();
        overviews.start_shard(shard, epoch);
        let worker = Box::pin(Worker::new(self.services.clone(), shard, epoch, inbox).run());
        // The directory is dropped when the worker ends, so it never responds after a release (rule 13).
        let worker = AssertUnwindSafe(select(worker, directory).map(|ended| match ended {
            Either::Left((end, _)) => end,
            Either::Right((never, _)) => match never {},
        }));
        let ended = self.exit_sender.clone();
        self.services.runtime.spawn(Box::pin(async move {
            // A worker that panicked has lost its in-memory state, and must never continue in the same epoch.
            let reason = worker.catch_unwind().await.ok();
            overviews.stop_shard(shard, epoch);
            // The receiver is gone if the whole incarnation has ended.
            let _ = ended.send(WorkerExit { shard, epoch, reason }).await;
        }));
    }

    /// Restarts a shard in its next epoch, on a node that owns all shards.
    pub fn restart_in_next_epoch(&self, ended: &WorkerExit) {
        self.start(ended.shard, Epoch::new(ended.epoch.generation(), ended.epoch.counter() + 1));
        self.services.local_shards.notify_owners_changed();
    }

    /// Stops a shard's worker permanently, once it has no writes in flight or `timeout` has passed.
    pub async fn stop(&self, shard: u16, timeout: Duration) {
        if shard == place::shard_of_matchmaker(self.services.local_shards.shard_count()) {
            self.services.local_shards.unregister_matchmaker();
        }
        if shard == place::shard_of_directory(self.services.local_shards.shard_count()) {
            let jobs = self.job_stopper.lock().clone();
            jobs.stop().await;
        }
        let Some(worker) = self.services.local_shards.unregister_worker(shard) else { return };
        let (done, ended) = oneshot::channel();
        // Wait for room in the queue, so that the stop keeps its place after earlier messages.
        if worker.send(WorkerMessage::Stop(done, timeout)).await.is_ok() {
            // A worker that panics has also ended.
            let _ = ended.await;
        }
    }

    /// Ends the incarnation immediately: no more publishing, responses or fence checks.
    pub fn end_incarnation(&self) {
        self.services.fence_checks.end_incarnation();
        self.services.local_shards.unregister_matchmaker();
        for shard in 0..self.services.local_shards.shard_count() {
            drop(self.services.local_shards.unregister_worker(shard));
        }
    }

    /// A future that runs the contact directory and the maintenance jobs if `shard` hosts them. It never
    /// completes.
    fn run_directory(&self, shard: u16, epoch: Epoch) -> BoxFuture<Infallible> {
        let WorkerServices { node_services: services, fence_checks } = &self.services;
        if shard != place::shard_of_directory(services.local_shards.shard_count()) {
            return Box::pin(std::future::pending());
        }
        let directory = Directory::new(services.clone(), fence_checks.clone(), epoch);
        let directory = directory.run(services.local_shards.register_directory());
        let stop = JobStopper::default();
        *self.job_stopper.lock() = stop.clone();
        let maintenance = Maintenance::new(self.services.clone(), shard, epoch, stop).run();
        Box::pin(join(directory, maintenance).map(|(never, _)| never))
    }

    fn start_matchmaker(&self) {
        let inbox = self.services.local_shards.register_matchmaker();
        let known = (self.services.centers.clone(), self.services.queue_stats.clone());
        let matchmaker = MatchmakerTask::new(
            self.services.runtime.clone(),
            self.services.local_shards.clone(),
            known,
            inbox,
        );
        self.services.runtime.spawn(Box::pin(matchmaker.run()));
    }
}
