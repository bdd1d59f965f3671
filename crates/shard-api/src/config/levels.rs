//! Raises what all nodes of the cluster understand. What an older release cannot read is written only when none is left, and from then on
//! none can join: so the level is raised when a configuration needs it, not before, and an upgrade can be taken back until then.

use std::sync::Arc;
use std::time::Duration;

use holdfast_ownership::{Command, Map, State};

use crate::api::ownership::OwnershipLog;
use crate::limits;
use crate::runtime::Runtime;

/// Raises the level of a cluster.
#[derive(Clone)]
pub struct Levels {
    runtime: Arc<dyn Runtime>,
    /// `None` is a single node: nobody else reads what it writes.
    map: Option<Arc<dyn OwnershipLog>>,
}

/// Why a level is not raised yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TooEarly {
    /// These nodes are of an older release.
    Older(Vec<String>),
    /// The cluster did not agree in time; trying it again does no harm.
    Unknown,
}

impl Levels {
    /// Of a single node.
    #[must_use]
    pub const fn single(runtime: Arc<dyn Runtime>) -> Self {
        Self { runtime, map: None }
    }

    /// Of a cluster.
    #[must_use]
    pub const fn of(runtime: Arc<dyn Runtime>, map: Arc<dyn OwnershipLog>) -> Self {
        Self { runtime, map: Some(map) }
    }

    /// The number of nodes that are up; at least 1.
    #[must_use]
    pub fn live_nodes(&self) -> u32 {
        let up = self.map.as_ref().map_or(1, |map| map.view().map.in_state(State::Up).count());
        u32::try_from(up).unwrap_or(u32::MAX).max(1)
    }

    /// Whether every node supports a level, whether or not it has been raised.
    #[must_use]
    pub fn is_supported(&self, level: u32) -> bool {
        self.map.as_ref().is_none_or(|map| older(&map.view().map, level).is_empty())
    }

    /// Raises it, so that no older release joins from here on.
    ///
    /// # Errors
    /// When a node does not understand the level, also one that is down, for it may come back as it was; or when the map does not answer.
    pub async fn raise(&self, level: u32) -> Result<(), TooEarly> {
        let Some(map) = &self.map else { return Ok(()) };
        let raised = Box::pin(raise(&**map, level));
        let late = self.runtime.sleep(Duration::from_millis(limits::PROPOSE_WITHIN));
        match futures_util::future::select(raised, late).await {
            futures_util::future::Either::Left((raised, _)) => raised,
            futures_util::future::Either::Right(_) => Err(TooEarly::Unknown),
        }
    }
}

/// Goes on until the map has the level, or somebody stands in the way.
async fn raise(map: &dyn OwnershipLog, level: u32) -> Result<(), TooEarly> {
    let mut changed = map.changed();
    loop {
        let seen = map.view();
        if seen.map.level() >= level {
            return Ok(());
        }
        let older = older(&seen.map, level);
        if !older.is_empty() {
            return Err(TooEarly::Older(older));
        }
        // Before the first node has joined there is nobody to understand anything.
        if !seen.map.nodes().is_empty() {
            map.propose(Command::SetLevel { level }).await.map_err(|_| TooEarly::Unknown)?;
            if map.view().map.level() >= level {
                return Ok(());
            }
        }
        changed.changed().await.map_err(|_| TooEarly::Unknown)?;
    }
}

fn older(map: &Map, level: u32) -> Vec<String> {
    map.nodes().iter().filter(|(_, node)| node.level < level).map(|(name, _)| name.0.clone()).collect()
}
