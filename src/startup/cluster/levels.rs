//! The Raft leader raises the storage level of a new ownership map to the level recorded in the store. This
//! keeps older releases from joining, even after a restore or a new bootstrap. The level rises further only
//! when a configuration requires it (`config-store/src/levels.rs`).

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;

use holdfast_base::limits;
use holdfast_cluster::Cluster;
use holdfast_cluster::ownership::{Command, Map};
use holdfast_runtime::Runtime;

pub(super) struct LevelRaiser {
    runtime: Arc<dyn Runtime>,
    cluster: Cluster,
    is_proposing: AtomicBool,
    /// The store's level when this node started.
    store_level: AtomicU32,
}

impl LevelRaiser {
    pub(super) fn new(runtime: Arc<dyn Runtime>, cluster: Cluster) -> Arc<Self> {
        Arc::new(Self {
            runtime,
            cluster,
            is_proposing: AtomicBool::new(false),
            store_level: AtomicU32::new(FIRST),
        })
    }

    /// Sets the level of the store, which is known once the configuration has been read.
    pub(super) fn set_store_level(self: &Arc<Self>, level: u32) {
        self.store_level.fetch_max(level, Ordering::AcqRel);
        self.on_map_change(&self.cluster.map().map);
    }

    fn due_level(&self, map: &Map) -> Option<u32> {
        target_level(map, self.store_level.load(Ordering::Acquire))
    }

    /// Called on every map change. Becoming leader also counts as a map change, because a new leader appends
    /// a log entry.
    pub(super) fn on_map_change(self: &Arc<Self>, map: &Map) {
        if self.due_level(map).is_some()
            && self.cluster.status().is_leader
            && !self.is_proposing.swap(true, Ordering::AcqRel)
        {
            let levels = self.clone();
            self.runtime.spawn(Box::pin(async move {
                levels.raise().await;
                levels.is_proposing.store(false, Ordering::Release);
            }));
        }
    }

    /// Retries the proposal while it is needed and this node is the leader.
    async fn raise(&self) {
        let timeout = Duration::from_millis(limits::RAFT_PROPOSAL_TIMEOUT_MS);
        while let Some(level) =
            self.due_level(&self.cluster.map().map).filter(|_| self.cluster.status().is_leader)
        {
            match self.cluster.propose(Command::SetLevel { level }, timeout).await {
                Ok(_) => {
                    tracing::info!(map_level = level, "set the cluster's initial storage level")
                }
                Err(error) => {
                    tracing::warn!(map_level = level, %error, "could not raise the storage level yet");
                    self.runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
                }
            }
        }
    }
}

/// The minimum level of a map that has nodes.
const FIRST: u32 = 1;

/// The level to raise the map to: the store's level, capped at the highest level that all nodes support.
/// Returns `None` if the map has already reached it.
fn target_level(map: &Map, stored: u32) -> Option<u32> {
    let supported = map.nodes().values().map(|node| node.level).min()?;
    Some(supported.min(stored)).filter(|level| *level > map.feature_level())
}

#[cfg(test)]
mod tests {
    use super::super::super::maps::IndexedMap;
    use super::*;

    #[test]
    fn only_the_first_level_is_raised_automatically() {
        assert_eq!(target_level(&Map::default(), 1), None);
        let mut story = IndexedMap::bootstrapped();
        story.join("old", 1);
        story.join("new", 2);
        assert_eq!(target_level(&story.map, 1), Some(1));
        assert_eq!(target_level(&story.map, 2), Some(1));
        story.commit(&Command::SetLevel { level: 1 });
        story.join("old", 2);
        assert_eq!(target_level(&story.map, 1), None, "the level stays at 1 although all nodes support 2");
    }
}
