//! An entry of the takeover log. It contains no conversation data.

use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_ownership::{Incarnation, NodeName, Reason};

/// The kind of ownership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TakeoverKind {
    /// An incarnation was evicted, and other nodes took over.
    Takeover,
    /// A running owner released shards to this node.
    HandOver,
}

/// An ownership change, as this node observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TakeoverEntry {
    pub kind: TakeoverKind,
    pub former_owner: NodeName,
    /// The incarnation that lost the shards.
    pub incarnation: Incarnation,
    /// Why that incarnation ended; `None` for a handover.
    pub reason: Option<Reason>,
    /// Whether this node detected the failure before the map showed the eviction.
    pub is_detected_here: bool,
    /// When this node detected the failure, or otherwise when the map showed the change.
    pub began_at: Time,
    pub moved_shards: usize,
    pub gained_shards: usize,
    /// The number of sessions on the active lists of the gained shards.
    pub sessions: usize,
    pub phases: Phases,
}

/// The time from the start to the end of each phase. `None` if the phase has not ended, or does not apply on
/// this node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Phases {
    pub map_updated: Option<Duration>,
    /// All fences for this node's new shards were stored, and their workers started.
    pub fenced: Option<Duration>,
    pub lists_read: Option<Duration>,
    /// The first change in a gained shard was acknowledged. This requires a client request, so it does not
    /// measure the recovery of idle shards.
    pub first_ack: Option<Duration>,
}

impl Phases {
    /// The names and end times of the completed phases, in order.
    pub fn completed(&self) -> impl Iterator<Item = (&'static str, Duration)> {
        let all = [
            ("deposed", self.map_updated),
            ("fenced", self.fenced),
            ("read", self.lists_read),
            ("acknowledged", self.first_ack),
        ];
        all.into_iter().filter_map(|(name, when)| Some((name, when?)))
    }
}
