//! Recognizes the outage of a whole zone. Evicting all its nodes takes only one token from the eviction
//! rate limiter.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Moment;
use super::subject::WatchedPeer;
use crate::detector::limits;

/// One token covers a whole zone only if all of its nodes had been silent for this long when the token was
/// taken. The nodes' last heartbeats arrive at different times, so when the first node times out, the others
/// have been silent for less time. This duration is therefore shorter than the heartbeat timeout.
const OUTAGE_SILENCE: Duration = limits::HEARTBEAT_INTERVAL.saturating_mul(5);

/// Tracks the zones of other nodes. This node's own zone is excluded: while this node runs, that zone has not
/// failed completely.
#[derive(Debug, Default)]
pub(super) struct Zones {
    by_node: BTreeMap<String, String>,
    /// When a token was last taken for a node of each zone.
    charged_at: BTreeMap<String, Moment>,
}

impl Zones {
    pub(super) fn set(&mut self, own_name: &str, mut by_node: BTreeMap<String, String>) {
        let own_zone = by_node.remove(own_name).unwrap_or_default();
        by_node.retain(|_, zone| !zone.is_empty() && *zone != own_zone);
        self.charged_at.retain(|charged, _| by_node.values().any(|zone| zone == charged));
        self.by_node = by_node;
    }

    fn zone_of(&self, watched: &WatchedPeer) -> Option<&String> {
        self.by_node.get(&*watched.peer.name)
    }

    /// Records that a token was taken for the subject.
    pub(super) fn charge(&mut self, watched: &WatchedPeer, now: Moment) {
        if let Some(zone) = self.zone_of(watched).cloned() {
            self.charged_at.insert(zone, now);
        }
    }

    /// Whether the subject's whole zone is silent, and a token has been taken for this outage.
    pub(super) fn is_outage_charged(&self, watched: &WatchedPeer, all: &BTreeMap<u64, WatchedPeer>) -> bool {
        let Some(zone) = self.zone_of(watched) else { return false };
        let Some(charged_at) = self.charged_at.get(zone) else { return false };
        let mut in_zone = all.values().filter(|other| self.zone_of(other) == Some(zone));
        in_zone.all(|other| other.silent_since() + OUTAGE_SILENCE <= *charged_at)
    }
}
