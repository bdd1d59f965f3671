//! Sends requests to a slow Cassandra server last. Speculative execution alone would delay every request that
//! it coordinates. The driver's latency awareness cannot help, because it measures no abandoned request.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::RwLock;
use scylla::cluster::{ClusterState, NodeRef};
use scylla::policies::load_balancing::{FallbackPlan, LoadBalancingPolicy, RoutingInfo};
use scylla::routing::Shard;
use tokio::time::Instant;

use crate::stats::Stats;

/// Requests that are overtaken this close together are one incident, such as a GC pause.
const INCIDENT_WINDOW: Duration = Duration::from_millis(200);
/// This many incidents make a server slow, if each follows the last within [`FORGOTTEN_AFTER`].
const INCIDENTS_UNTIL_SLOW: u32 = 3;
const FORGOTTEN_AFTER: Duration = Duration::from_secs(3);
const AVOIDED_FOR: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug)]
struct Incidents {
    count: u32,
    last: Instant,
}

impl Incidents {
    fn is_slow(self, now: Instant) -> bool {
        self.count >= INCIDENTS_UNTIL_SLOW && now < self.last + AVOIDED_FOR
    }
}

/// The servers whose requests were recently answered sooner by a second server.
#[derive(Debug, Default)]
pub struct SlowServers(RwLock<BTreeMap<SocketAddr, Incidents>>);

impl SlowServers {
    pub(crate) fn record_overtaken(&self, server: SocketAddr, now: Instant) {
        let mut servers = self.0.write();
        servers.retain(|_, incidents| incidents.is_slow(now) || now < incidents.last + FORGOTTEN_AFTER);
        let incidents = servers.entry(server).or_insert(Incidents { count: 1, last: now });
        if now >= incidents.last + INCIDENT_WINDOW {
            *incidents = Incidents { count: incidents.count.saturating_add(1), last: now };
        }
    }

    pub(crate) fn is_slow(&self, server: SocketAddr, now: Instant) -> bool {
        self.0.read().get(&server).is_some_and(|incidents| incidents.is_slow(now))
    }
}

/// Keeps the order of another policy, but moves slow servers to its end.
#[derive(Debug)]
pub(super) struct SlowServersLast {
    pub(super) policy: Arc<dyn LoadBalancingPolicy>,
    pub(super) stats: Arc<Stats>,
}

impl SlowServersLast {
    fn is_slow(&self, server: NodeRef<'_>) -> bool {
        let address = SocketAddr::new(server.address.ip(), server.address.port());
        self.stats.slow_servers.is_slow(address, Instant::now())
    }
}

impl LoadBalancingPolicy for SlowServersLast {
    fn pick<'a>(
        &'a self,
        request: &'a RoutingInfo,
        cluster: &'a ClusterState,
    ) -> Option<(NodeRef<'a>, Option<Shard>)> {
        self.policy.pick(request, cluster).filter(|(server, _)| !self.is_slow(server))
    }

    fn fallback<'a>(&'a self, request: &'a RoutingInfo, cluster: &'a ClusterState) -> FallbackPlan<'a> {
        let mut plan: Vec<_> = self.policy.fallback(request, cluster).collect();
        plan.sort_by_cached_key(|(server, _)| (!server.is_connected(), self.is_slow(server)));
        Box::new(plan.into_iter())
    }

    fn name(&self) -> String {
        "SlowServersLast".to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_repeated_incidents_make_a_server_slow_and_only_for_a_minute() {
        let (server, other) = (([10, 0, 0, 1], 9042).into(), ([10, 0, 0, 2], 9042).into());
        let start = Instant::now();
        let at = |millis| start + Duration::from_millis(millis);
        let servers = SlowServers::default();
        for millis in [0, 50, 100, 150, 5_000, 10_000, 10_500] {
            servers.record_overtaken(server, at(millis));
            assert!(!servers.is_slow(server, at(millis)), "{millis}");
        }
        servers.record_overtaken(server, at(11_000));
        servers.record_overtaken(other, at(30_000));
        assert!(servers.is_slow(server, at(70_000)) && !servers.is_slow(other, at(30_000)));
        assert!(!servers.is_slow(server, at(71_000)));
    }
}
