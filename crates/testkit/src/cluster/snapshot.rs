//! Reads a node's readiness and metrics from its ops listener. Timeouts are short, because a frozen node
//! accepts connections but never responds.

use std::net::SocketAddr;

use anyhow::ensure;

use crate::http::{Response, probe};

/// A snapshot of a node's readiness and metrics.
#[derive(Debug, Clone, PartialEq)]
pub struct Snapshot {
    pub is_ready: bool,
    metrics: Vec<(String, f64)>,
}

impl Snapshot {
    /// Queries the node with this ops address.
    pub fn fetch(ops: SocketAddr) -> anyhow::Result<Self> {
        let Response { status, body: page } = probe(ops, "/metrics", None)?;
        ensure!(status == 200, "/metrics: {status}");
        Ok(Self::from_metrics(&page, probe(ops, "/readyz", None)?.status == 200))
    }

    /// Builds a snapshot from a metrics page that the caller has fetched.
    pub fn from_metrics(page: &str, is_ready: bool) -> Self {
        Self { is_ready, metrics: parse_metrics(page) }
    }

    /// The sum of a metric's series whose labels contain the text `label`.
    pub fn sum(&self, name: &str, label: &str) -> f64 {
        let is_selected = |line: &str| {
            let (metric, labels) = line.split_once('{').unwrap_or((line, ""));
            metric == name && labels.contains(label)
        };
        self.metrics.iter().filter(|(line, _)| is_selected(line)).map(|(_, value)| value).sum()
    }

    /// The sum of all series of a metric, as an integer.
    pub fn count(&self, name: &str) -> usize {
        self.sum(name, "").max(0.0) as usize
    }

    /// Whether it is the Raft leader.
    pub fn is_leader(&self) -> bool {
        self.count("holdfast_raft_leads") == 1
    }

    /// The number of shards that it serves.
    pub fn owned_shards(&self) -> usize {
        self.count("holdfast_shards_owned")
    }

    /// The number of nodes that are up in its ownership map.
    pub fn nodes_up(&self) -> usize {
        self.count("holdfast_nodes_up")
    }

    /// The name, labels and value of every series that starts with `prefix`.
    pub fn series<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = (&'a str, f64)> + 'a {
        self.metrics
            .iter()
            .filter(move |(line, _)| line.starts_with(prefix))
            .map(|(line, value)| (line.as_str(), *value))
    }
}

fn parse_metrics(page: &str) -> Vec<(String, f64)> {
    let lines = page.lines().filter(|line| !line.starts_with('#'));
    lines
        .filter_map(|line| line.rsplit_once(' '))
        .filter_map(|(name, value)| Some((name.to_owned(), value.parse().ok()?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "# HELP holdfast_links Links.\nholdfast_links{state=\"connected\"} 2\nholdfast_links{state=\"refused\"} 1\n\
                        holdfast_raft_leads 1\nholdfast_raft_leads_odd 7\n";

    #[test]
    fn metrics_are_summed_by_name_and_label() {
        let snapshot = Snapshot::from_metrics(PAGE, true);
        assert!((snapshot.sum("holdfast_links", "connected") - 2.0).abs() < 1e-9);
        assert!((snapshot.sum("holdfast_links", "") - 3.0).abs() < 1e-9);
        assert!(snapshot.is_leader());
        assert_eq!(snapshot.owned_shards(), 0);
    }
}
