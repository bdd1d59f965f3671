//! Reports the nodes, voters and shards of each zone. In a cluster that spans sites, it also measures the
//! round-trip times, and decides which side stays in the cluster when the link between two sites fails.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_cluster::Cluster;
use holdfast_cluster::detector::SuspicionReason;
use holdfast_cluster::link::{CallError, Links};
use holdfast_cluster::ownership::{Incarnation, Map, Node, State};
use holdfast_runtime::Runtime;

use super::peers::PING_CALL;

const PROBE_INTERVAL: Duration = Duration::from_millis(500);
const PROBE_TIMEOUT: Duration = Duration::from_secs(1);
/// Only the fastest of this many probes counts, because a busy node does not indicate a slow link.
const PROBES_PER_SAMPLE: usize = 10;
/// The shortest time between two warnings about a slow link.
const WARNING_INTERVAL: Duration = Duration::from_secs(600);
/// When a link is cut, the younger incarnation waits this long so that the older one can evict it first.
const EVICTION_DELAY: Duration = Duration::from_secs(2);
/// How often a node that is delaying an eviction checks whether it has become the leader.
const LEADER_POLL_INTERVAL: Duration = Duration::from_millis(20);

pub(super) fn start(
    runtime: &Arc<dyn Runtime>,
    cluster: &Cluster,
    links: &Arc<Links>,
    round_trip: Option<Duration>,
) {
    let scraped = cluster.clone();
    holdfast_metrics::before_scrape(move || report_zones(&scraped));
    if let Some(limit) = round_trip {
        let prober = Prober { runtime: runtime.clone(), cluster: cluster.clone(), links: links.clone() };
        runtime.spawn(Box::pin(prober.run(limit)));
    }
}

/// Whether this node delays the eviction of a suspect. When a link is cut, both ends suspect each other and
/// both reach a quorum through the third site. If neither waited, each would evict the other.
pub(super) fn yields_to(suspect: Incarnation, me: Incarnation, reason: SuspicionReason) -> bool {
    reason != SuspicionReason::PortClosed && suspect < me
}

/// Waits for [`EVICTION_DELAY`], or until this node is the leader. The leader never waits, so it can evict a
/// failed node or site immediately.
pub(super) async fn wait_unless_leader(cluster: &Cluster, runtime: &dyn Runtime) {
    for _ in 0..EVICTION_DELAY.as_millis() / LEADER_POLL_INTERVAL.as_millis() {
        if cluster.status().is_leader {
            return;
        }
        runtime.sleep(LEADER_POLL_INTERVAL).await;
    }
}

fn is_active(map: &Map, node: &Node) -> bool {
    map.state(node.incarnation).is_some_and(State::can_own_shards)
}

fn report_zones(cluster: &Cluster) {
    let map = cluster.map().map.clone();
    let voters = cluster.status().voters;
    let gauges = holdfast_metrics::sites();
    let mut zones = BTreeMap::<&str, [usize; 3]>::new();
    for (name, node) in map.nodes().iter().filter(|(_, node)| !node.zone.is_empty()) {
        let [up, votes, shards] = zones.entry(node.zone.as_str()).or_default();
        *up += usize::from(is_active(&map, node));
        *votes += usize::from(voters.contains(name));
        *shards += map.owned_by(node.incarnation).count();
    }
    for (index, gauge) in [&gauges.nodes_up, &gauges.voters, &gauges.shards].into_iter().enumerate() {
        gauge.reset();
        for (zone, counts) in &zones {
            gauge.with_label_values(&[*zone]).set(i64::try_from(counts[index]).unwrap_or(i64::MAX));
        }
    }
}

fn micros(duration: Duration) -> i64 {
    i64::try_from(duration.as_micros()).unwrap_or(i64::MAX)
}

struct Prober {
    runtime: Arc<dyn Runtime>,
    cluster: Cluster,
    links: Arc<Links>,
}

impl Prober {
    async fn run(self, limit: Duration) {
        let gauges = holdfast_metrics::sites();
        let mut next_warning = Duration::ZERO;
        gauges.round_trip_limit.set(micros(limit));
        loop {
            let fastest = self.measure_round_trips().await;
            gauges.round_trip.reset();
            for (zone, time) in &fastest {
                gauges.round_trip.with_label_values(&[zone.as_str()]).set(micros(*time));
            }
            let longest = fastest.into_values().max().unwrap_or_default();
            let now = Duration::from_nanos(self.runtime.monotonic_nanos());
            if longest > limit && now >= next_warning {
                next_warning = now + WARNING_INTERVAL;
                tracing::warn!(
                    millis = longest.as_millis(),
                    "the round-trip time to another site exceeds cluster.round_trip"
                );
            }
        }
    }

    /// The round-trip time to each site that responds.
    async fn measure_round_trips(&self) -> BTreeMap<String, Duration> {
        let mut fastest = BTreeMap::<String, Duration>::new();
        for _ in 0..PROBES_PER_SAMPLE {
            self.runtime.sleep(PROBE_INTERVAL).await;
            for (zone, time) in self.probe_all().await {
                let known = fastest.entry(zone).or_insert(time);
                *known = time.min(*known);
            }
        }
        fastest
    }

    async fn probe_all(&self) -> Vec<(String, Duration)> {
        let map = self.cluster.map().map.clone();
        let mut probes = Vec::new();
        for (name, node) in map.nodes() {
            if name != self.cluster.name() && is_active(&map, node) {
                probes.push(self.probe(name.0.clone(), node.zone.clone()));
            }
        }
        let sent = probes.len();
        let responses: Vec<_> = join_all(probes).await.into_iter().flatten().collect();
        // If this node is the leader, has been evicted and reaches only some nodes, it transfers leadership.
        // Otherwise, the unreachable nodes would never receive their shard assignments. This node cannot
        // resolve that by evicting them, because an evicted node is not allowed to evict others.
        if (1..sent).contains(&responses.len()) && self.is_evicted() {
            super::watching::hand_over_leadership(&self.cluster).await;
        }
        responses
    }

    fn is_evicted(&self) -> bool {
        let map = self.cluster.map().map.clone();
        map.nodes().get(self.cluster.name()).is_some_and(|node| !is_active(&map, node))
    }

    async fn probe(&self, node: String, zone: String) -> Option<(String, Duration)> {
        let sent = self.runtime.monotonic_nanos();
        match self.links.call(&node, PING_CALL, Bytes::new(), PROBE_TIMEOUT).await {
            Ok(_) | Err(CallError::Rejected(_)) => {
                Some((zone, Duration::from_nanos(self.runtime.monotonic_nanos().saturating_sub(sent))))
            }
            Err(CallError::NotSent(_) | CallError::Unknown(_)) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_younger_end_of_a_cut_link_yields() {
        let older = Incarnation(3);
        let younger = Incarnation(8);
        for reason in [SuspicionReason::TimedOut, SuspicionReason::NoHeartbeat, SuspicionReason::Unreachable]
        {
            assert!(yields_to(older, younger, reason) && !yields_to(younger, older, reason));
        }
        assert!(
            !yields_to(older, younger, SuspicionReason::PortClosed),
            "a dead process is evicted without delay"
        );
    }
}
