//! The membership rules of a cluster that spans sites. They affect availability only: fences keep the data
//! safe whatever is decided here. Only isolation and a short probation apply without
//! [`Peers::round_trip`].

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use holdfast_ownership::{Incarnation, Join, Map, Reason, State};
use holdfast_runtime::watch;
use holdfast_shard_api::nodes::{Method, Peers, Timeout};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_shard_api::request::Request;
use holdfast_store::rows::FenceKey;
use parking_lot::Mutex;

use super::store_probe::StoreProbe;
use crate::services::NodeServices;

/// The number of shards that a node hands over concurrently. Each takes about eight round trips, so handing
/// them over one by one could exceed the stop deadline.
pub(super) const PARALLEL_HANDOVERS: usize = 8;
/// How long a node must stay up after a network failure before shards are rebalanced to it.
pub(super) const PROBATION: Duration = Duration::from_secs(60);
/// The same within one site. It gives a node that is still sick the time to withdraw again.
pub(super) const LOCAL_PROBATION: Duration = Duration::from_secs(1);
pub(super) const PARTITION_CHECK_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Clone, Copy)]
pub(super) enum IsolationCause {
    /// It was evicted and cannot rejoin.
    Evicted,
    /// It reaches neither the store nor another site, so it cannot find out whether it was evicted.
    Minority,
    /// It is much slower than its peers, or it alone cannot reach the store.
    Slow,
}

/// Publishes whether any [`IsolationCause`] applies.
#[derive(Default)]
pub(super) struct Isolation {
    causes: Mutex<[bool; 3]>,
    published: watch::Sender<bool>,
}

impl Isolation {
    pub(super) fn subscribe(&self) -> watch::Receiver<bool> {
        self.published.subscribe()
    }

    /// Records whether `cause` applies, and returns whether that is a change.
    pub(super) fn set(&self, cause: IsolationCause, applies: bool) -> bool {
        let mut causes = self.causes.lock();
        let has_changed = std::mem::replace(&mut causes[cause as usize], applies) != applies;
        if has_changed {
            holdfast_metrics::health().is_withdrawn.set(causes[IsolationCause::Slow as usize].into());
            let is_isolated = causes.contains(&true);
            holdfast_metrics::sites().is_isolated.set(i64::from(is_isolated));
            self.published.send_replace(is_isolated);
        }
        has_changed
    }
}

#[derive(Clone)]
pub(super) struct PeerReachability {
    pub services: NodeServices,
    pub ownership_log: Arc<dyn OwnershipLog>,
    pub peers: Arc<dyn Peers>,
    pub me: Join,
}

impl PeerReachability {
    /// Whether some active nodes respond and others do not. If this node rejoined now, it and the unreachable
    /// nodes would evict each other again. Returns false if no node responds, because they may all be dead,
    /// and this node must then join to replace them.
    pub(super) async fn is_partial(&self) -> bool {
        let responses = self.call_all(self.active_nodes(None)).await;
        responses.contains(&true) && responses.contains(&false)
    }

    /// Keeps [`IsolationCause::Minority`] up to date, until the future is dropped.
    pub(super) async fn watch_for_minority(self, isolation: Arc<Isolation>) {
        loop {
            self.services.runtime.sleep(PARTITION_CHECK_INTERVAL).await;
            let is_minority = self.is_minority().await;
            if isolation.set(IsolationCause::Minority, is_minority) && is_minority {
                tracing::warn!("neither the store nor another site responds; sending clients to other sites");
            }
        }
    }

    async fn is_minority(&self) -> bool {
        let store = StoreProbe {
            runtime: self.services.runtime.clone(),
            rows: self.services.rows.clone(),
            peers: self.peers.clone(),
            // Only the response matters, so any key will do.
            fence_key: FenceKey { generation: 0, number: 0 },
            other_nodes: Vec::new(),
        };
        if store.responds_in_time().await {
            return false;
        }
        let responses = self.call_all(self.active_nodes(Some(&self.me.zone))).await;
        !responses.is_empty() && !responses.contains(&true)
    }

    fn active_nodes(&self, except_zone: Option<&str>) -> Vec<String> {
        let map = self.ownership_log.view().map.clone();
        let active = map.nodes().iter().filter(|(name, node)| {
            **name != self.me.node
                && except_zone != Some(node.zone.as_str())
                && map.state(node.incarnation).is_some_and(State::can_own_shards)
        });
        active.map(|(name, _)| name.0.clone()).collect()
    }

    /// Whether each node responds, even if only to report that its own store timed out.
    async fn call_all(&self, nodes: Vec<String>) -> Vec<bool> {
        let timeout = Timeout::StoreProbe.duration(&*self.peers) * 2;
        let mut calls = Vec::new();
        for node in &nodes {
            calls.push(self.peers.call(node, Method::Call, Request::ProbeStore.encode(), timeout));
        }
        join_all(calls).await.iter().map(Result::is_ok).collect()
    }
}

/// The incarnations that joined after a network failure, and when the probation of each ends.
/// Rebalancing to them is delayed; otherwise, a flapping link would interrupt a third of all conversations
/// each time it fails.
#[derive(Default)]
pub(super) struct Probation(BTreeMap<Incarnation, Duration>);

impl Probation {
    pub(super) fn observe(&mut self, map: &Map, ends_at: Duration) {
        self.0.retain(|incarnation, _| map.state(*incarnation) == Some(State::Up));
        for incarnation in map.in_state(State::Up).filter(|it| follows_network_failure(map, *it)) {
            self.0.entry(incarnation).or_insert(ends_at);
        }
    }

    pub(super) fn is_over(&self, incarnation: Incarnation, now: Duration) -> bool {
        self.0.get(&incarnation).is_none_or(|ends_at| now >= *ends_at)
    }
}

fn follows_network_failure(map: &Map, incarnation: Incarnation) -> bool {
    let Some(current) = map.incarnations().get(&incarnation) else { return false };
    let previous = map.incarnations().range(..incarnation).rfind(|(_, info)| info.node == current.node);
    match previous.and_then(|(_, info)| info.ended) {
        Some(Reason::Silent | Reason::Unreachable | Reason::GaveUp) => true,
        Some(Reason::PortRefuses | Reason::Rejoined | Reason::Stopped | Reason::Operator) | None => false,
    }
}
