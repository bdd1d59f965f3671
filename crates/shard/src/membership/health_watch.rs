//! Compares this node's delays with those of its peers, and carries out what [`Health`] decides. A slow node
//! drains and sends its clients elsewhere. It returns by ending its incarnation, because a drain is final.
//!
//! [`Health`]: crate::services::health::Health

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use holdfast_ownership::{Command, Incarnation, Map, NodeName, Reason, State};
use holdfast_shard_api::health::HealthReport;
use holdfast_shard_api::nodes::{Method, Peers, Timeout};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::wire::PeerResponse;
use tokio::sync::Notify;

use super::sites::{Isolation, IsolationCause};
use crate::services::NodeServices;
use crate::services::health::{OUTLIER_LOSS_PERCENT_MIN, Peer, ServingState};

/// The timeout of a request for a report. It spans a stall of the node that asks.
const REPORT_TIMEOUT: Duration = Duration::from_secs(2);
/// A slow node that still has shards after this time evicts itself.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(4);

/// Watches how this node's speed compares with that of its peers.
#[derive(Clone)]
pub struct HealthWatch {
    pub(super) services: NodeServices,
    pub(super) ownership_log: Arc<dyn OwnershipLog>,
    pub(super) peers: Arc<dyn Peers>,
    pub(super) name: NodeName,
}

impl HealthWatch {
    /// The reports of this node and of the active nodes that respond, by name.
    pub async fn reports(&self) -> BTreeMap<String, HealthReport> {
        let peers = self.fetch_peer_reports(&self.ownership_log.view().map.clone()).await;
        let reports = peers.into_iter().filter_map(|(name, peer)| Some((name, peer.report?)));
        reports.chain([(self.name.0.clone(), self.services.health_report())]).collect()
    }

    async fn fetch_peer_reports(&self, map: &Map) -> Vec<(String, Peer)> {
        let mut calls = Vec::new();
        for (name, node) in map.nodes().iter().filter(|(name, _)| **name != self.name) {
            let Some(state) = map.state(node.incarnation).filter(|state| state.can_own_shards()) else {
                continue;
            };
            let name = name.0.clone();
            let call = self.peers.call(&name, Method::Call, Request::Health.encode(), REPORT_TIMEOUT);
            calls.push(async move {
                let answer = call.await.ok().and_then(|answer| PeerResponse::decode(&answer).ok()?.0.ok());
                let report = answer.and_then(|response| response.into_health().ok());
                (name, Peer { is_up: state == State::Up, report })
            });
        }
        join_all(calls).await
    }

    /// Compares now and after each probe, until the future is dropped.
    pub(super) async fn run(&self, me: Incarnation, probed: &Notify, isolation: &Isolation) {
        let mut withdrawn_at = None;
        loop {
            match self.compare(me).await {
                ServingState::Serving => {
                    isolation.set(IsolationCause::Slow, false);
                }
                ServingState::WithdrawalAnnounced => continue,
                ServingState::Withdrawn => {
                    let since = *withdrawn_at.get_or_insert_with(|| self.withdraw(isolation));
                    self.drain(me, since).await;
                }
                ServingState::Returning => self.evict_self(me).await,
            }
            probed.notified().await;
        }
    }

    async fn compare(&self, me: Incarnation) -> ServingState {
        let loss_percent = self.ownership_log.loss_percent();
        self.services.health.lock().record_loss(loss_percent);
        let own = self.services.health_report();
        holdfast_metrics::health().store_delay.set(own.store_ms.into());
        holdfast_metrics::health().stall_delay.set(own.stall_ms.into());
        let map = self.ownership_log.view().map.clone();
        let slow_threshold = Timeout::SlowThreshold.duration(&*self.peers);
        // A node that an operator or a shutdown drains must not return by itself.
        let is_eligible = map.state(me) == Some(State::Up) || self.services.health.lock().is_withdrawn();
        let needs_peers =
            self.services.health.lock().needs_peer_reports(slow_threshold, self.services.uptime());
        let peers = if is_eligible && needs_peers { self.fetch_peer_reports(&map).await } else { Vec::new() };
        let peers: Vec<Peer> = peers.into_iter().map(|(_, peer)| peer).collect();
        self.services.health.lock().compare_with_peers(&peers, slow_threshold, self.services.uptime())
    }

    /// Returns the current time.
    fn withdraw(&self, isolation: &Isolation) -> Duration {
        let own = self.services.health_report();
        let why = match own {
            HealthReport { is_flapping: true, .. } => "flapping",
            HealthReport { loss_percent: OUTLIER_LOSS_PERCENT_MIN.., .. } => "packet loss",
            _ => "slow",
        };
        tracing::warn!(
            why,
            millis = own.delay_ms(),
            "this node is slower than its peers; giving up its shards"
        );
        isolation.set(IsolationCause::Slow, true);
        self.services.uptime()
    }

    /// A proposal that fails is repeated after the next probe.
    async fn drain(&self, me: Incarnation, since: Duration) {
        let map = self.ownership_log.view().map.clone();
        if map.state(me) == Some(State::Up) {
            let _ = self.ownership_log.propose(Command::Drain { incarnation: me }).await;
        } else if self.services.uptime() > since + DRAIN_TIMEOUT && map.owned_by(me).next().is_some() {
            self.evict_self(me).await;
        }
    }

    async fn evict_self(&self, incarnation: Incarnation) {
        let _ = self.ownership_log.propose(Command::Evict { incarnation, reason: Reason::GaveUp }).await;
    }
}
