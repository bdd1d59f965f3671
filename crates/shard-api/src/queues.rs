//! The length and staffing of each queue, which the matchmaker publishes. The values may be stale.

use std::collections::BTreeMap;

use holdfast_base::codec::Row;
use parking_lot::RwLock;

/// One queue, as last reported by the matchmaker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct QueueStatus {
    #[peer(2)]
    pub waiting: u32,
    #[peer(3)]
    pub is_staffed: bool,
    #[peer(160, default)]
    pub free_agents: u32,
    /// The estimated wait in seconds of a conversation that enters it now.
    #[peer(161)]
    pub wait_s: Option<u32>,
}

/// All queues, as last reported by the matchmaker.
#[derive(Debug, Default)]
pub struct QueueStats {
    queues: RwLock<BTreeMap<String, QueueStatus>>,
}

impl holdfast_domain::session::QueueLookup for QueueStats {
    fn length_and_staffing(&self, name: &str) -> (u32, bool) {
        let status = self.queue(name);
        (status.waiting, status.is_staffed)
    }

    fn free_agents_and_wait(&self, name: &str) -> (u32, Option<u32>) {
        let status = self.queue(name);
        (status.free_agents, status.wait_s)
    }
}

impl QueueStats {
    /// One queue.
    #[must_use]
    pub fn queue(&self, name: &str) -> QueueStatus {
        self.queues.read().get(name).copied().unwrap_or_default()
    }

    /// All queues.
    #[must_use]
    pub fn all(&self) -> BTreeMap<String, QueueStatus> {
        self.queues.read().clone()
    }

    /// Replaces all values.
    pub fn set(&self, queues: BTreeMap<String, QueueStatus>) {
        let mut known = self.queues.write();
        if *known != queues {
            *known = queues;
        }
    }
}
