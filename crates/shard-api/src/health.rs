//! What a node reports about its own speed, so that its peers can compare themselves with it.

use holdfast_base::codec::Row;

/// A node's delays in the last seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct HealthReport {
    /// The median time of a fence check, in milliseconds.
    #[peer(1)]
    pub store_ms: u32,
    /// The median lateness of a timer, in milliseconds.
    #[peer(2)]
    pub stall_ms: u32,
    /// Whether it has recently hung or been evicted more than once.
    #[peer(3)]
    pub is_flapping: bool,
    /// Whether it has given up its shards because it is slow, or is about to.
    #[peer(4)]
    pub is_withdrawing: bool,
    /// The percentage of its peers' heartbeats that had to be retransmitted.
    #[peer(5, default)]
    pub loss_percent: u32,
}

impl HealthReport {
    /// The delay that this node adds to a store request, in milliseconds.
    #[must_use]
    pub const fn delay_ms(&self) -> u32 {
        self.store_ms.saturating_add(self.stall_ms)
    }
}
