//! Tracks the heartbeats of edges. Silence is counted in ticks instead of time, so that a node that was
//! paused does not mistake its own pause for a failure of the edges.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::limits;
use parking_lot::Mutex;

/// The number of ticks since each edge's last heartbeat.
#[derive(Debug)]
pub(in crate::startup) struct EdgeHeartbeats {
    /// The prefix that the Helm chart gives to the names of edge pods.
    pod_name_prefix: String,
    silent_ticks: Mutex<BTreeMap<Arc<str>, u32>>,
}

impl EdgeHeartbeats {
    pub(super) fn new(cluster: &str) -> Self {
        Self { pod_name_prefix: format!("{cluster}-edge-"), silent_ticks: Mutex::default() }
    }

    /// Records a heartbeat. Edges report their own names, so the name is validated: a compromised edge must
    /// not get unrelated pods removed from their Services.
    pub(in crate::startup) fn record_heartbeat(&self, edge: &Arc<str>) {
        let is_name_char =
            |letter: u8| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == b'-';
        if edge.strip_prefix(&self.pod_name_prefix).is_some_and(|rest| rest.bytes().all(is_name_char)) {
            self.silent_ticks.lock().insert(Arc::clone(edge), 0);
        }
    }

    /// Advances one tick, and returns the edges that have been silent for too long. Returns none if all are
    /// silent: either this node is at fault, or no edge is left to take the traffic.
    pub(super) fn tick_and_find_silent(&self) -> Vec<Arc<str>> {
        let mut edges = self.silent_ticks.lock();
        edges.values_mut().for_each(|silent_ticks| *silent_ticks += 1);
        edges.retain(|_, silent_ticks| *silent_ticks < limits::EDGE_FORGET_AFTER_BEATS);
        let (silent, heard): (Vec<_>, Vec<_>) =
            edges.iter().partition(|(_, silent_ticks)| **silent_ticks >= limits::EDGE_UNREADY_AFTER_BEATS);
        if heard.is_empty() { Vec::new() } else { silent.into_iter().map(|(edge, _)| edge.clone()).collect() }
    }

    /// Stops tracking an edge whose silence has been handled.
    pub(super) fn forget(&self, edge: &str) {
        self.silent_ticks.lock().remove(edge);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tick(edges: &EdgeHeartbeats, times: u32) -> Vec<Arc<str>> {
        (0..times).fold(Vec::new(), |_, _| edges.tick_and_find_silent())
    }

    #[test]
    fn silent_edge_is_reported_until_forgotten() {
        let edges = EdgeHeartbeats::new("blue");
        let [one, other] = ["blue-edge-1", "blue-edge-2"].map(Arc::<str>::from);
        edges.record_heartbeat(&one);
        edges.record_heartbeat(&other);
        assert!(tick(&edges, limits::EDGE_UNREADY_AFTER_BEATS - 1).is_empty());
        edges.record_heartbeat(&other);
        assert!(edges.tick_and_find_silent().iter().eq([&one]));
        assert!(
            edges.tick_and_find_silent().iter().eq([&one]),
            "a silent edge is reported until it is handled"
        );
        edges.forget(&one);
        assert!(edges.tick_and_find_silent().is_empty());
    }

    #[test]
    fn ignores_names_of_unrelated_pods() {
        let edges = EdgeHeartbeats::new("blue");
        for name in ["blue-edge-1", "blue-0", "cassandra-0", "blue-edge-../../x", "green-edge-1"] {
            edges.record_heartbeat(&name.into());
        }
        assert!(edges.silent_ticks.lock().keys().map(|name| &**name).eq(["blue-edge-1"]));
    }

    #[test]
    fn reports_nothing_when_all_edges_are_silent() {
        let edges = EdgeHeartbeats::new("blue");
        let [one, other] = ["blue-edge-1", "blue-edge-2"].map(Arc::<str>::from);
        assert!(edges.tick_and_find_silent().is_empty());
        edges.record_heartbeat(&one);
        edges.record_heartbeat(&other);
        assert!(tick(&edges, limits::EDGE_UNREADY_AFTER_BEATS * 2).is_empty());
        edges.record_heartbeat(&one);
        assert_eq!(edges.tick_and_find_silent(), [other], "another edge can take the traffic");
        tick(&edges, limits::EDGE_FORGET_AFTER_BEATS);
        assert!(edges.silent_ticks.lock().is_empty(), "silent edges are eventually forgotten");
    }
}
