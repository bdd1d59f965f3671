//! Cluster administration: the status report, and promoting, draining and removing nodes. An operation that
//! would leave a shard without an owner, or remove a running node, is rejected, and the error says why.

mod plan;
mod report;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_cluster::link::{Links, Port};
use holdfast_cluster::ownership::{Command, Incarnation, NodeName, Outcome, Rejection};
use holdfast_cluster::{Cluster, MembershipError, ProposeError};
use holdfast_runtime::Runtime;
use holdfast_shard::generation;
use holdfast_shard::membership::HealthWatch;
use holdfast_shard::takeovers::TakeoverLog;
use holdfast_shard_api::BoxFuture;
use holdfast_store::rows::{self, Rows, WriteRejection};

use super::figures;
use crate::ops::cluster::{ClusterAdmin, Health, NodeOperation, OperationError, Report, Store};

const TIMEOUT: Duration = Duration::from_millis(limits::CLUSTER_CHANGE_TIMEOUT_MS);
const PROBE_TIMEOUT: Duration = Duration::from_secs(2);
const STORE_OUTAGE_RUNBOOK: &str = "docs/runbook/alerts.md#holdfaststoreaway";

#[derive(Clone)]
pub(super) struct RaftAdmin {
    pub cluster_name: String,
    pub keyspace: String,
    pub cluster: Cluster,
    pub links: Arc<Links>,
    pub port: Arc<Port>,
    pub takeover_log: Arc<TakeoverLog>,
    pub health: HealthWatch,
    pub rows: Arc<dyn Rows>,
    pub runtime: Arc<dyn Runtime>,
}

impl ClusterAdmin for RaftAdmin {
    fn report(&self) -> Report {
        let links = self.links.states().into_iter();
        let links = links.map(|(peer, state)| (peer.name.to_string(), figures::state_label(state))).collect();
        let view = report::NodeView {
            node: self.cluster.name(),
            at: self.runtime.now(),
            map: &self.cluster.map().map,
            status: self.cluster.status(),
            connected_edges: self.port.edge_count(),
            links,
        };
        let report = report::build(view, &self.takeover_log.entries());
        Report { cluster: self.cluster_name.clone(), store: Some(self.store_status()), ..report }
    }

    fn probe(&self) -> BoxFuture<Report> {
        let admin = self.clone();
        Box::pin(async move {
            let read = tokio::select! {
                read = generation::read_cluster(&*admin.rows) => read.map_err(|error| error.to_string()),
                () = admin.runtime.sleep(PROBE_TIMEOUT) => Err(format!("no response within {PROBE_TIMEOUT:?}")),
            };
            let mut store = admin.store_status();
            match read {
                Ok(row) => store.replication = row.and_then(|row| row.replication),
                Err(error) => {
                    tracing::debug!(error, "a test read of Cassandra failed");
                    store.error =
                        Some(format!("a test read of Cassandra failed (see {STORE_OUTAGE_RUNBOOK})"));
                }
            }
            let health = admin.health.reports().await;
            let mut report = Report { store: Some(store), ..admin.report() };
            for node in &mut report.nodes {
                node.health = health.get(&node.name).map(|health| Health {
                    store_ms: health.store_ms,
                    stall_ms: health.stall_ms,
                    loss_percent: health.loss_percent,
                    slow: health.is_withdrawing,
                });
            }
            report
        })
    }

    fn change_node(&self, operation: NodeOperation, node: &str) -> BoxFuture<Result<bool, OperationError>> {
        let admin = self.clone();
        let node = NodeName::from(node);
        Box::pin(async move {
            let map = admin.cluster.map().map.clone();
            match operation {
                NodeOperation::Promote => admin.promote(&node).await,
                NodeOperation::Drain => admin.drain(plan::drain(&map, &node)?, &node).await,
                NodeOperation::Undrain => admin.propose_if_needed(plan::undrain(&map, &node)?).await,
                NodeOperation::Remove => admin.remove(&node).await,
            }
        })
    }
}

impl RaftAdmin {
    fn store_status(&self) -> Store {
        let error = self.rows.input_rejection().map(|rejection| match rejection {
            WriteRejection::Busy => {
                format!("Cassandra is unreachable or overloaded (see {STORE_OUTAGE_RUNBOOK})")
            }
            WriteRejection::Full | WriteRejection::Closing => rejection.to_string(),
        });
        Store { keyspace: self.keyspace.clone(), replication: None, error }
    }

    /// A slow node that already drains will return by itself, so it must not be reported as drained.
    async fn drain(&self, command: Option<Command>, node: &NodeName) -> Result<bool, OperationError> {
        if command.is_none()
            && self.health.reports().await.get(&node.0).is_some_and(|node| node.is_withdrawing)
        {
            let reason =
                "the node is slow, and takes its shards back when it recovers; stop it to keep it out";
            return Err(OperationError::WrongState(reason.into()));
        }
        self.propose_if_needed(command).await
    }

    async fn promote(&self, node: &NodeName) -> Result<bool, OperationError> {
        let status = self.cluster.status();
        if status.voters.contains(node) {
            return Ok(false);
        }
        if !status.learners.contains(node) {
            return Err(OperationError::NoSuchNode);
        }
        membership_result(self.cluster.promote(node, TIMEOUT).await)
    }

    async fn remove(&self, node: &NodeName) -> Result<bool, OperationError> {
        let map = self.cluster.map().map.clone();
        let status = self.cluster.status();
        let is_member = status.voters.contains(node) || status.learners.contains(node);
        let removal = plan::remove(&map, self.cluster.name(), node, is_member)?;
        if let Some(incarnation) = removal.incarnation_to_fence {
            self.fence(map.generation(), incarnation).await?;
        }
        if is_member {
            membership_result(self.cluster.remove(node, TIMEOUT).await)?;
        }
        if removal.remove_from_map {
            self.propose(Command::Forget { node: node.clone() }).await?;
        }
        Ok(true)
    }

    /// Fences an incarnation, so that it can be removed from the ownership map. A takeover normally
    /// stores the fence, but evicting an incarnation without shards causes no takeover.
    async fn fence(&self, generation: u32, incarnation: Incarnation) -> Result<(), OperationError> {
        let key = rows::FenceKey { generation, number: incarnation.0 };
        let stored = self.rows.fence(key).await;
        stored.map_err(|error| {
            OperationError::UnknownOutcome(format!("the outcome of its fence write is unknown: {error}"))
        })?;
        self.propose(Command::Fenced { incarnation }).await.map(drop)
    }

    async fn propose_if_needed(&self, command: Option<Command>) -> Result<bool, OperationError> {
        match command {
            Some(command) => self.propose(command).await,
            None => Ok(false),
        }
    }

    async fn propose(&self, command: Command) -> Result<bool, OperationError> {
        match self.cluster.propose(command, TIMEOUT).await {
            Ok(outcome) => Ok(outcome != Outcome::Unchanged),
            // The map has changed since the plan was made.
            Err(ProposeError::Rejected(Rejection::NotGone)) => {
                Err(wrong_state("the node has rejoined in the meantime"))
            }
            Err(ProposeError::Rejected(rejection)) => Err(wrong_state(&rejection.to_string())),
            Err(error @ (ProposeError::NoLeader | ProposeError::Busy)) => {
                Err(wrong_state(&error.to_string()))
            }
            Err(error @ ProposeError::Unknown) => Err(OperationError::UnknownOutcome(error.to_string())),
        }
    }
}

fn wrong_state(reason: &str) -> OperationError {
    OperationError::WrongState(reason.to_owned())
}

fn membership_result(result: Result<(), MembershipError>) -> Result<bool, OperationError> {
    result.map(|()| true).map_err(|error| match error {
        MembershipError::Rejected(_) | MembershipError::NoLeader => wrong_state(&error.to_string()),
        MembershipError::Unknown => OperationError::UnknownOutcome(error.to_string()),
    })
}
