//! Runs the maintenance jobs while this node owns the contact directory's shard. Each job has its own task, so
//! that its computing does not delay the shard's worker.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::select;
use holdfast_runtime::{Runtime, watch};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_store::journal::Epoch;
use holdfast_store::journal::lists::ListClock;
use parking_lot::Mutex;

use super::WorkerServices;

const PANIC_RESTART_DELAY: Duration = Duration::from_secs(30);

/// The jobs of one epoch. Dropping it tells them to stop.
pub(super) struct Maintenance {
    services: WorkerServices,
    lease: Arc<dyn Lease>,
    stop: JobStopper,
}

/// Stops the jobs of one epoch. Each running job holds a receiver.
#[derive(Clone, Default)]
pub(super) struct JobStopper(watch::Sender<bool>);

impl JobStopper {
    /// Completes when every job has been dropped.
    pub(super) async fn stop(self) {
        self.0.send_replace(true);
        self.0.closed().await;
    }
}

impl Maintenance {
    pub(super) fn new(services: WorkerServices, shard: u16, epoch: Epoch, stop: JobStopper) -> Self {
        let lease =
            EpochLease { services: services.clone(), shard, stamps: Mutex::new(ListClock::new(epoch)) };
        Self { services, lease: Arc::new(lease), stop }
    }

    /// Starts every job that is registered now or later.
    pub(super) async fn run(self) -> Infallible {
        let mut registered = self.services.maintenance_jobs.subscribe();
        let mut started = 0;
        loop {
            let jobs = registered.borrow_and_update().clone();
            jobs.iter().skip(started).for_each(|job| self.start(job.clone()));
            started = jobs.len();
            if registered.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    fn start(&self, job: Arc<dyn MaintenanceJob>) {
        let lease = self.lease.clone();
        let runtime = self.services.runtime.clone();
        let mut stop = self.stop.0.subscribe();
        self.services.runtime.spawn(Box::pin(async move {
            let stopped = stop.wait_for(|is_stopped| *is_stopped).map(drop);
            select(pin!(stopped), pin!(supervise(&*job, &lease, &*runtime))).await;
        }));
    }
}

impl Drop for Maintenance {
    fn drop(&mut self) {
        self.stop.0.send_replace(true);
    }
}

async fn supervise(job: &dyn MaintenanceJob, lease: &Arc<dyn Lease>, runtime: &dyn Runtime) {
    while AssertUnwindSafe(async { job.run(lease.clone()).await }).catch_unwind().await.is_err() {
        tracing::error!("a maintenance job panicked; restarting it");
        runtime.sleep(PANIC_RESTART_DELAY).await;
    }
}

/// Jobs write to other tables than the worker, so they have their own counter.
struct EpochLease {
    services: WorkerServices,
    shard: u16,
    stamps: Mutex<ListClock>,
}

impl Lease for EpochLease {
    fn stamp(&self) -> BoxFuture<i64> {
        let mut stamps = self.stamps.lock();
        if !stamps.is_nearly_exhausted() {
            return Box::pin(std::future::ready(stamps.next_stamp()));
        }
        let renewal = self.services.local_shards.renew_epoch(self.shard);
        Box::pin(renewal.then(|()| std::future::pending()))
    }

    fn confirm(&self) -> BoxFuture<()> {
        let checks = self.services.fence_checks.clone();
        Box::pin(self.services.overload.yield_to_sessions().then(move |()| checks.confirm()))
    }
}
