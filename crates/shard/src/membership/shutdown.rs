//! Ends an incarnation that has handed over its shards.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_ownership::{Command, Incarnation, Outcome, Reason, Shard};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_store::rows;

use crate::services::NodeServices;
use crate::worker::workers::ShardWorkers;

/// The last steps of a graceful shutdown.
pub(super) struct Shutdown {
    pub services: NodeServices,
    pub ownership_log: Arc<dyn OwnershipLog>,
    pub me: Incarnation,
    pub workers: Arc<ShardWorkers>,
    /// The shards that no other node could take.
    pub remaining_shards: Vec<Shard>,
}

impl Shutdown {
    /// Stops the remaining workers, evicts this incarnation and stores its fence, so that successors do not
    /// have to store it. Gives up after a timeout.
    pub(super) async fn run_with_timeout(self) {
        let timeout = Duration::from_millis(limits::LEAVE_STEP_TIMEOUT_MS);
        let late = self.services.runtime.sleep(timeout * 2);
        futures_util::future::select(Box::pin(self.run_steps(timeout)), late).await;
    }

    async fn run_steps(&self, timeout: Duration) {
        let incarnation = self.me;
        let ownership_log = &self.ownership_log;
        let fence_key =
            rows::FenceKey { generation: ownership_log.view().map.generation(), number: incarnation.0 };
        futures_util::future::join_all(
            self.remaining_shards.iter().map(|shard| self.workers.stop(shard.0, timeout)),
        )
        .await;
        let eviction = ownership_log.propose(Command::Evict { incarnation, reason: Reason::Stopped }).await;
        if matches!(eviction, Ok(Outcome::Done | Outcome::Unchanged))
            && self.services.rows.fence(fence_key).await.is_ok()
        {
            let _ = ownership_log.propose(Command::Fenced { incarnation }).await;
        }
    }
}
