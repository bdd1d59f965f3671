//! Raises the cluster's storage level, which determines the data formats that nodes may write. The level can
//! be raised only when all nodes support the new level. Afterward, no node of an older release can join. To
//! keep a rollback possible after an upgrade, the level is raised only when a configuration needs the higher
//! level.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_ownership::{Command, Map, State};
use holdfast_runtime::Runtime;
use holdfast_shard_api::ownership::OwnershipLog;

/// Raises the storage level of a cluster.
#[derive(Clone)]
pub struct Levels {
    runtime: Arc<dyn Runtime>,
    /// `None` on a single node, whose data no other node reads.
    ownership_log: Option<Arc<dyn OwnershipLog>>,
}

/// Why a level cannot be raised yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RaiseError {
    OlderNodes(Vec<String>),
    /// The proposal did not commit in time. A retry is safe.
    Timeout,
}

impl Levels {
    /// Creates the `Levels` of a single node.
    #[must_use]
    pub const fn single(runtime: Arc<dyn Runtime>) -> Self {
        Self { runtime, ownership_log: None }
    }

    /// Creates the `Levels` of a cluster member.
    #[must_use]
    pub const fn clustered(runtime: Arc<dyn Runtime>, ownership_log: Arc<dyn OwnershipLog>) -> Self {
        Self { runtime, ownership_log: Some(ownership_log) }
    }

    /// The number of nodes that are up; at least 1.
    #[must_use]
    pub fn live_node_count(&self) -> u32 {
        let up = self.ownership_log.as_ref().map_or(1, |map| map.view().map.in_state(State::Up).count());
        u32::try_from(up).unwrap_or(u32::MAX).max(1)
    }

    /// Whether every node supports `level`, regardless of whether the cluster has been raised to that level.
    #[must_use]
    pub fn is_supported(&self, level: u32) -> bool {
        self.ownership_log.as_ref().is_none_or(|map| older_nodes(&map.view().map, level).is_empty())
    }

    /// Raises the level, so that no older release can join any more.
    ///
    /// # Errors
    /// A node does not support the level, or the proposal times out. Nodes that are down must support the
    /// level too, because they may come back without having been upgraded.
    pub async fn raise(&self, level: u32) -> Result<(), RaiseError> {
        let Some(map) = &self.ownership_log else { return Ok(()) };
        let raised = Box::pin(raise(&**map, level));
        let timeout = self.runtime.sleep(Duration::from_millis(limits::RAFT_PROPOSAL_TIMEOUT_MS));
        match futures_util::future::select(raised, timeout).await {
            futures_util::future::Either::Left((raised, _)) => raised,
            futures_util::future::Either::Right(_) => Err(RaiseError::Timeout),
        }
    }
}

/// Proposes `level` until the ownership map has reached it. Fails if the map has a node that does not support
/// the level.
async fn raise(map: &dyn OwnershipLog, level: u32) -> Result<(), RaiseError> {
    let mut changed = map.changed();
    loop {
        let seen = map.view();
        if seen.map.feature_level() >= level {
            return Ok(());
        }
        let older = older_nodes(&seen.map, level);
        if !older.is_empty() {
            return Err(RaiseError::OlderNodes(older));
        }
        // Propose only after the first node has joined. Until then, the map has no node whose supported level
        // could be checked.
        if !seen.map.nodes().is_empty() {
            map.propose(Command::SetLevel { level }).await.map_err(|_| RaiseError::Timeout)?;
            if map.view().map.feature_level() >= level {
                return Ok(());
            }
        }
        changed.changed().await.map_err(|_| RaiseError::Timeout)?;
    }
}

fn older_nodes(map: &Map, level: u32) -> Vec<String> {
    map.nodes().iter().filter(|(_, node)| node.level < level).map(|(name, _)| name.0.clone()).collect()
}
