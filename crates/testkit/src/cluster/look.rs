//! One look at a node from outside: whether it is ready, and its metrics. Never waits long: a node that was stopped takes
//! connections and says nothing.

use std::net::SocketAddr;

use anyhow::ensure;

use crate::http::{Response, probe};

/// What a node says of itself.
#[derive(Debug, Clone, PartialEq)]
pub struct Look {
    /// Whether it takes traffic.
    pub is_ready: bool,
    page: Vec<(String, f64)>,
}

impl Look {
    /// Looks.
    pub fn at(ops: SocketAddr) -> anyhow::Result<Self> {
        let Response { status, body: page } = probe(ops, "/metrics", None)?;
        ensure!(status == 200, "/metrics: {status}");
        Ok(Self::of(&page, probe(ops, "/readyz", None)?.status == 200))
    }

    /// What somebody else was told by a node: its metrics, and whether it is ready.
    pub fn of(page: &str, is_ready: bool) -> Self {
        Self { is_ready, page: read(page) }
    }

    /// A metric, summed over those of its labels that hold `label`.
    pub fn sum(&self, name: &str, label: &str) -> f64 {
        let of = |line: &str| {
            let (own, labels) = line.split_once('{').unwrap_or((line, ""));
            own == name && labels.contains(label)
        };
        self.page.iter().filter(|(line, _)| of(line)).map(|(_, value)| value).sum()
    }

    /// The same as a count.
    pub fn count(&self, name: &str) -> usize {
        self.sum(name, "").max(0.0) as usize
    }

    /// Whether it leads the agreement on the map.
    pub fn leads(&self) -> bool {
        self.count("holdfast_raft_leads") == 1
    }

    /// Shards whose workers run there.
    pub fn owned(&self) -> usize {
        self.count("holdfast_shards_owned")
    }

    /// Nodes that are up in its map.
    pub fn up(&self) -> usize {
        self.count("holdfast_nodes_up")
    }

    /// Every line of one metric, with its labels.
    pub fn lines<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = (&'a str, f64)> + 'a {
        self.page
            .iter()
            .filter(move |(line, _)| line.starts_with(prefix))
            .map(|(line, value)| (line.as_str(), *value))
    }
}

fn read(page: &str) -> Vec<(String, f64)> {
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
        let look = Look::of(PAGE, true);
        assert!((look.sum("holdfast_links", "connected") - 2.0).abs() < 1e-9);
        assert!((look.sum("holdfast_links", "") - 3.0).abs() < 1e-9);
        assert!(look.leads());
        assert_eq!(look.owned(), 0);
    }
}
