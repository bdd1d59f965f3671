//! Adapts the Raft cluster to the shards' ownership interface. A proposal that times out is reported as
//! unknown.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_cluster::detector::Detector;
use holdfast_cluster::ownership::{Answer, Command};
use holdfast_cluster::{Cluster, ProposeError, View};
use holdfast_runtime::watch;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown};

use super::watching::has_quorum;

/// Implements [`OwnershipLog`] with Raft.
pub(super) struct RaftOwnershipLog {
    cluster: Cluster,
    detector: Arc<Detector>,
}

impl RaftOwnershipLog {
    pub(super) fn new(cluster: Cluster, detector: Arc<Detector>) -> Self {
        Self { cluster, detector }
    }
}

impl OwnershipLog for RaftOwnershipLog {
    fn view(&self) -> Arc<View> {
        self.cluster.map()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.cluster.changed()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Answer, ProposalUnknown>> {
        let cluster = self.cluster.clone();
        Box::pin(async move {
            let joins = matches!(command, Command::Join(_));
            match cluster.propose(command, Duration::from_millis(limits::PROPOSE_WITHIN)).await {
                Ok(answer) => Ok(answer),
                // A rejected command leaves the map unchanged. A rejected join is an error, so that the node
                // retries.
                Err(ProposeError::Rejected(_)) if !joins => Ok(Answer::Unchanged),
                Err(error) => Err(ProposalUnknown(error.to_string())),
            }
        })
    }

    fn is_alone(&self) -> bool {
        !has_quorum(&self.cluster, &self.detector.verdicts().borrow())
    }

    fn loss_percent(&self) -> u32 {
        self.detector.loss_percent()
    }
}
