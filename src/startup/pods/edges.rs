//! Tracks the heartbeats of edges. Silence is counted in ticks instead of time, so that a node that was
//! paused does not mistake its own pause for a failure of the edges.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::limits;
use parking_lot::Mutex;

/// The number of ticks since each edge's last heartbeat.
#[derive(Debug)]
pub(in crate::startup) struct Edges {
    /// The prefix that the Helm chart gives to the names of edge pods.
    prefix: String,
    silent_ticks: Mutex<BTreeMap<Arc<str>, u32>>,
}

impl Edges {
    pub(super) fn of(cluster: &str) -> Self {
        Self { prefix: format!("{cluster}-edge-"), silent_ticks: Mutex::default() }
    }

    /// Records a heartbeat. Edges report their own names, so the name is validated: a compromised edge must
    /// not get unrelated pods removed from their Services.
    pub(in crate::startup) fn record_contact(&self, edge: &Arc<str>) {
        let is_name_char =
            |letter: u8| letter.is_ascii_lowercase() || letter.is_ascii_digit() || letter == b'-';
        if edge.strip_prefix(&self.prefix).is_some_and(|rest| rest.bytes().all(is_name_char)) {
            self.silent_ticks.lock().insert(Arc::clone(edge), 0);
        }
    }

    /// Advances one tick, and returns the edges that have been silent for too long. Returns none if all are
    /// silent: either this node is at fault, or no edge is left to take the traffic.
    pub(super) fn silent(&self) -> Vec<Arc<str>> {
        let mut edges = self.silent_ticks.lock();
        edges.values_mut().for_each(|silent_ticks| *silent_ticks += 1);
        edges.retain(|_, silent_ticks| *silent_ticks < limits::EDGE_FORGOTTEN);
        let (silent, heard): (Vec<_>, Vec<_>) =
            edges.iter().partition(|(_, silent_ticks)| **silent_ticks >= limits::EDGE_GONE);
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

    fn tick(edges: &Edges, times: u32) -> Vec<Arc<str>> {
        (0..times).fold(Vec::new(), |_, _| edges.silent())
    }

    #[test]
    fn silent_edge_is_reported_until_forgotten() {
        let edges = Edges::of("blue");
        let [one, other] = ["blue-edge-1", "blue-edge-2"].map(Arc::<str>::from);
        edges.record_contact(&one);
        edges.record_contact(&other);
        assert!(tick(&edges, limits::EDGE_GONE - 1).is_empty());
        edges.record_contact(&other);
        assert!(edges.silent().iter().eq([&one]));
        assert!(edges.silent().iter().eq([&one]), "a silent edge is reported until it is handled");
        edges.forget(&one);
        assert!(edges.silent().is_empty());
    }

    #[test]
    fn ignores_names_of_unrelated_pods() {
        let edges = Edges::of("blue");
        for name in ["blue-edge-1", "blue-0", "cassandra-0", "blue-edge-../../x", "green-edge-1"] {
            edges.record_contact(&name.into());
        }
        assert!(edges.silent_ticks.lock().keys().map(|name| &**name).eq(["blue-edge-1"]));
    }

    #[test]
    fn reports_nothing_when_all_edges_are_silent() {
        let edges = Edges::of("blue");
        let [one, other] = ["blue-edge-1", "blue-edge-2"].map(Arc::<str>::from);
        assert!(edges.silent().is_empty());
        edges.record_contact(&one);
        edges.record_contact(&other);
        assert!(tick(&edges, limits::EDGE_GONE * 2).is_empty());
        edges.record_contact(&one);
        assert_eq!(edges.silent(), [other], "another edge can take the traffic");
        tick(&edges, limits::EDGE_FORGOTTEN);
        assert!(edges.silent_ticks.lock().is_empty(), "silent edges are eventually forgotten");
    }
}
