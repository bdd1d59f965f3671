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

/// Raises the storage level in the ownership map.
pub(super) struct Levels {
    runtime: Arc<dyn Runtime>,
    cluster: Cluster,
    /// Whether a proposal is in flight.
    raising: AtomicBool,
    /// The store's level when this node started.
    stored: AtomicU32,
}

impl Levels {
    pub(super) fn new(runtime: Arc<dyn Runtime>, cluster: Cluster) -> Arc<Self> {
        Arc::new(Self { runtime, cluster, raising: AtomicBool::new(false), stored: AtomicU32::new(FIRST) })
    }

    /// Sets the level of the store, which is known once the configuration has been read.
    pub(super) fn set_stored(self: &Arc<Self>, level: u32) {
        self.stored.fetch_max(level, Ordering::AcqRel);
        self.on_map_change(&self.cluster.map().map);
    }

    fn due(&self, map: &Map) -> Option<u32> {
        due(map, self.stored.load(Ordering::Acquire))
    }

    /// Called on every map change. Becoming leader also counts as a map change, because a new leader appends
    /// a log entry.
    pub(super) fn on_map_change(self: &Arc<Self>, map: &Map) {
        if self.due(map).is_some()
            && self.cluster.status().leads
            && !self.raising.swap(true, Ordering::AcqRel)
        {
            let levels = self.clone();
            self.runtime.spawn(Box::pin(async move {
                levels.raise().await;
                levels.raising.store(false, Ordering::Release);
            }));
        }
    }

    /// Retries the proposal while it is needed and this node is the leader.
    async fn raise(&self) {
        let within = Duration::from_millis(limits::PROPOSE_WITHIN);
        while let Some(level) = self.due(&self.cluster.map().map).filter(|_| self.cluster.status().leads) {
            match self.cluster.propose(Command::SetLevel { level }, within).await {
                Ok(_) => {
                    tracing::info!(map_level = level, "set the cluster's initial storage level")
                }
                Err(error) => {
                    tracing::warn!(map_level = level, %error, "could not raise the storage level yet");
                    self.runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
                }
            }
        }
    }
}

/// The minimum level of a map that has nodes.
const FIRST: u32 = 1;

/// The level to raise the map to: the store's level, capped at the highest level that all nodes support.
/// Returns `None` if the map has already reached it.
fn due(map: &Map, stored: u32) -> Option<u32> {
    let all = map.nodes().values().map(|node| node.level).min()?;
    Some(all.min(stored)).filter(|level| *level > map.level())
}

#[cfg(test)]
mod tests {
    use super::super::super::maps::IndexedMap;
    use super::*;

    #[test]
    fn only_the_first_level_is_raised_automatically() {
        assert_eq!(due(&Map::default(), 1), None);
        let mut story = IndexedMap::begin();
        story.join("old", 1);
        story.join("new", 2);
        assert_eq!(due(&story.map, 1), Some(1));
        assert_eq!(due(&story.map, 2), Some(1));
        story.commit(&Command::SetLevel { level: 1 });
        story.join("old", 2);
        assert_eq!(due(&story.map, 1), None, "the level stays at 1 although all nodes support 2");
    }
}
