//! The maintenance job, which is the only caller of the operations that erase. It may be dropped at any
//! await; its successor finds everything that it needs in the store.
//!
//! | Module | Purpose |
//! |---|---|
//! | `batch` | Commits what no hold covers, and erases it |
//! | `originals` | Has the mailboxes delete the emails of erased conversations |
//! | `queue` | Chooses the requests to run, and schedules their rechecks |
//! | `request` | Runs one request, checks the result and signs the certificate |
//! | `retention` | Follows the configured periods, and starts and finishes passes |
//! | `pass` | Finds expired conversations, contacts and agents' days |

mod batch;
mod originals;
mod pass;
mod queue;
mod request;
mod retention;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join;
use holdfast_base::types::{JournalId, Time};
use holdfast_runtime::Backoff;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::erasure::Eraser;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use tokio::sync::Mutex;

pub use self::originals::EmailSelector;
use crate::api::{Erasure, RetentionPass};
use crate::{Privacy, PrivacyError};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The longest pause after a failure. The first is one tick.
const RETRY_DELAY_MAX: Duration = Duration::from_secs(60);
/// How often the job waits for the search indexers before it goes on without the slow ones.
const PURGE_ATTEMPTS_MAX: usize = 3;

/// Work of the job that belongs in the audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobEvent {
    /// A request got a certificate.
    Certified(Box<Erasure>),
    PassFinished(RetentionPass),
}

/// What the job needs from the statistics, the mailboxes and the audit log. An error is the cause as text.
pub trait JobPorts: Send + Sync + 'static {
    /// Stores the final statistics of journals. Returns those for which that is done or can never be done.
    fn finalize_statistics(&self, journals: Vec<JournalId>) -> BoxFuture<BTreeSet<JournalId>>;

    fn delete_emails(&self, selector: EmailSelector) -> BoxFuture<Result<(), String>>;

    /// Removes erased rows from the files of an embedded store. Its certificates also wait for the index.
    fn overwrite_erased(&self, _is_index_purged: bool) -> BoxFuture<Result<(), String>> {
        Box::pin(std::future::ready(Ok(())))
    }

    fn audit(&self, event: JobEvent) -> BoxFuture<Result<(), String>>;

    fn expire_audit(&self, before: Time) -> BoxFuture<Result<(), String>>;
}

/// Runs erasure requests and retention. Register it with the router of every node.
pub struct PrivacyJob {
    privacy: Privacy,
    eraser: Arc<dyn Eraser>,
    ports: Arc<dyn JobPorts>,
}

impl PrivacyJob {
    /// A job that works only while it holds a lease.
    #[must_use]
    pub fn new(privacy: Privacy, eraser: Arc<dyn Eraser>, ports: Arc<dyn JobPorts>) -> Self {
        Self { privacy, eraser, ports }
    }
}

impl MaintenanceJob for PrivacyJob {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let privacy = self.privacy.clone();
        let eraser = self.eraser.clone();
        let ports = self.ports.clone();
        let job = Job { privacy, eraser, ports, lease, next_batch_at: Mutex::default() };
        Box::pin(async move {
            join(job.run_requests(), job.run_retention()).await;
        })
    }
}

/// The job during one lease.
struct Job {
    privacy: Privacy,
    eraser: Arc<dyn Eraser>,
    ports: Arc<dyn JobPorts>,
    lease: Arc<dyn Lease>,
    /// When the next batch may begin, by [`Self::uptime`]. The lock is the right to erase.
    next_batch_at: Mutex<Duration>,
}

impl Drop for Job {
    fn drop(&mut self) {
        holdfast_metrics::privacy().erasures_open.set(0);
        holdfast_metrics::privacy().erasures_failing.set(0);
        holdfast_metrics::privacy().erasures_held.set(0);
        holdfast_metrics::privacy().retention_paused.set(0);
    }
}

impl Job {
    fn uptime(&self) -> Duration {
        Duration::from_nanos(self.privacy.source.runtime().monotonic_nanos())
    }

    async fn sleep(&self, duration: Duration) {
        self.privacy.source.runtime().sleep(duration).await;
    }

    /// Has the search indexers drop erased text, and returns the nodes that have not finished.
    async fn purge_search(&self) -> Vec<String> {
        let mut pending = Vec::new();
        for _ in 0..PURGE_ATTEMPTS_MAX {
            pending = self.eraser.purge_search().await.pending_nodes;
            if pending.is_empty() {
                break;
            }
        }
        pending
    }
}

/// When failed work is tried again, by [`Job::uptime`].
#[derive(Clone, Copy, Default)]
struct Retry {
    at: Duration,
    delay: Duration,
    failures: u32,
}

impl Retry {
    /// Doubles the pause. Only a failure that has lasted for about a minute is logged.
    fn after_failure(self, now: Duration, work: &str, error: &PrivacyError) -> Self {
        let delay = Backoff::new(POLL_INTERVAL, RETRY_DELAY_MAX).delay(self.failures);
        if delay == RETRY_DELAY_MAX {
            tracing::warn!(%error, "{work} is delayed; retrying");
        }
        Self { at: now + delay, delay, failures: self.failures.saturating_add(1) }
    }
}
