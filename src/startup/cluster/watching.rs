//! Reacts to cluster events. It keeps links and heartbeats in line with the map, proposes to evict suspected
//! nodes, and starts an election early when the leader is lost.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use holdfast_base::limits;
use holdfast_cluster::Cluster;
use holdfast_cluster::detector::{Detector, Suspects, SuspicionReason as Suspected};
use holdfast_cluster::link::{Identity, LinkState, Links, Peer, PeerId};
use holdfast_cluster::ownership::{Command, Incarnation, Map, NodeName, Reason, State};
use holdfast_runtime::Runtime;
use holdfast_shard::takeovers::TakeoverLog;
use parking_lot::Mutex;

use super::levels::LevelRaiser;
use super::{PeerNetwork, sites};

/// The storage level from which every member encrypts its peer traffic.
const ENCRYPTED_FROM_LEVEL: u32 = 7;

/// Forwards link state changes to the watcher, which is created after the links.
#[derive(Default)]
pub(super) struct LinkObserver(OnceLock<Arc<ClusterWatcher>>);

impl LinkObserver {
    pub(super) fn set_watcher(&self, watcher: Arc<ClusterWatcher>) {
        // Called once per member.
        let _ = self.0.set(watcher);
    }

    pub(super) fn on_change(&self, peer: &PeerId, state: LinkState) {
        if let Some(watcher) = self.0.get() {
            watcher.on_link_change(peer, state);
        }
    }
}

/// Watches the map, the failure detector and the links.
pub(super) struct ClusterWatcher {
    runtime: Arc<dyn Runtime>,
    cluster: Cluster,
    identity: Arc<Identity>,
    links: Arc<Links>,
    detector: Arc<Detector>,
    takeover_log: Arc<TakeoverLog>,
    pub(super) levels: Arc<LevelRaiser>,
    has_sites: bool,
    /// Incarnations that this node is proposing to evict.
    pending_evictions: Mutex<BTreeSet<u64>>,
}

impl ClusterWatcher {
    pub(super) fn new(
        runtime: &Arc<dyn Runtime>,
        takeover_log: &Arc<TakeoverLog>,
        cluster: Cluster,
        network: &PeerNetwork,
        has_sites: bool,
    ) -> Arc<Self> {
        Arc::new(Self {
            runtime: runtime.clone(),
            takeover_log: takeover_log.clone(),
            levels: LevelRaiser::new(runtime.clone(), cluster.clone()),
            cluster,
            has_sites,
            identity: network.identity.clone(),
            links: network.links.clone(),
            detector: network.detector.clone(),
            pending_evictions: Mutex::default(),
        })
    }

    pub(super) fn start(self: &Arc<Self>) {
        let map = self.clone();
        let suspects = self.clone();
        self.runtime.spawn(Box::pin(async move { map.watch_map().await }));
        self.runtime.spawn(Box::pin(async move { suspects.watch_suspects().await }));
    }

    async fn watch_map(self: Arc<Self>) {
        let mut changed = self.cluster.watch_applied();
        loop {
            changed.mark_unchanged();
            self.on_map_change(&self.cluster.map().map);
            if changed.changed().await.is_err() {
                return;
            }
        }
    }

    /// Maintains links and heartbeats to every active node.
    fn on_map_change(&self, map: &Map) {
        self.levels.on_map_change(map);
        if map.feature_level() >= ENCRYPTED_FROM_LEVEL {
            self.identity.require_encryption();
        }
        let owns = |incarnation: &Incarnation| map.state(*incarnation).is_some_and(State::can_own_shards);
        let own = map.nodes().iter().find(|(name, _)| name.0 == *self.identity.id().name);
        if let Some((_, own)) = own.filter(|(_, own)| owns(&own.incarnation)) {
            self.identity.set_incarnation(own.incarnation.0);
        }
        let others = map.nodes().iter().filter(|(name, _)| name.0 != *self.identity.id().name);
        let up = others.filter(|(_, node)| owns(&node.incarnation));
        let peers: Vec<Peer> =
            up.map(|(name, node)| Peer::new(&name.0, node.incarnation.0, &node.addresses.peer)).collect();
        self.links.set_peers(&peers);
        let zones = map.nodes().iter().map(|(name, node)| (name.0.clone(), node.zone.clone()));
        self.detector.set_zones(zones.collect());
        // An inactive node receives no heartbeats, so it must not suspect its peers.
        self.detector.set_peers(if self.is_up(map) { &peers } else { &[] });
        // A suspicion may have been raised before the map contained its incarnation.
        self.evict_suspects(&self.detector.suspects().borrow().clone());
    }

    fn on_link_change(self: &Arc<Self>, peer: &PeerId, state: LinkState) {
        self.detector.on_link_change(peer, state);
        // Between sites, a lost connection usually indicates a network fault, so only a closed port counts as
        // the loss of the leader.
        let is_lost =
            if self.has_sites { state == LinkState::PortClosed } else { state != LinkState::Connected };
        if is_lost {
            self.elect_if_peer_leads(peer);
        }
    }

    /// Starts an election at once if this peer leads, instead of after its lease and a random timeout.
    fn elect_if_peer_leads(&self, peer: &PeerId) {
        let leader = self.cluster.status().leader;
        if needs_election(&self.cluster.map().map, &self.identity.id(), peer, leader.as_ref()) {
            let cluster = self.cluster.clone();
            self.runtime.spawn(Box::pin(async move { cluster.elect_now().await }));
        }
    }

    async fn watch_suspects(self: Arc<Self>) {
        let mut suspects = self.detector.suspects();
        while suspects.changed().await.is_ok() {
            let found = suspects.borrow_and_update().clone();
            self.evict_suspects(&found);
        }
    }

    /// Whether this node's current incarnation is active.
    fn is_up(&self, map: &Map) -> bool {
        is_active_incarnation(map, &self.identity.id())
    }

    /// Proposes to evict every active suspect.
    ///
    /// An evicted node proposes nothing, because after a pause it would suspect all its peers. Neither does a
    /// node without a majority: its proposals would be committed after the partition heals, when the
    /// suspicions are out of date.
    fn evict_suspects(&self, suspects: &Suspects) {
        let map = self.cluster.map().map.clone();
        if !self.is_up(&map) || !has_quorum(&self.cluster, suspects) {
            return;
        }
        for (incarnation, (peer, suspicion)) in suspects.iter() {
            let up = map.state(Incarnation(*incarnation)).is_some_and(State::can_own_shards);
            if up && self.pending_evictions.lock().insert(*incarnation) {
                self.takeover_log.record_suspicion(Incarnation(*incarnation));
                tracing::warn!(peer = %peer.name, incarnation = *incarnation, why = suspicion.label(), "a node is to be deposed");
                holdfast_metrics::cluster().evictions.with_label_values(&[suspicion.label()]).inc();
                if *suspicion == Suspected::TimedOut && !self.has_sites {
                    self.elect_if_peer_leads(peer);
                }
                self.evict(Incarnation(*incarnation), *suspicion);
            }
        }
        self.pending_evictions.lock().retain(|incarnation| {
            let suspected = suspects.contains_key(incarnation);
            // Record a false alarm only if the node is no longer suspected and has not been evicted.
            if !suspected && map.state(Incarnation(*incarnation)).is_some_and(State::can_own_shards) {
                self.takeover_log.drop_suspicion(Incarnation(*incarnation));
            }
            suspected
        });
    }

    fn evict(&self, incarnation: Incarnation, suspicion: Suspected) {
        let reason = match suspicion {
            Suspected::PortClosed => Reason::PortRefuses,
            Suspected::Unreachable => Reason::Unreachable,
            Suspected::TimedOut | Suspected::NoHeartbeat => Reason::Silent,
        };
        let cluster = self.cluster.clone();
        let runtime = self.runtime.clone();
        let mut suspects = self.detector.suspects();
        let yields = self.has_sites
            && sites::yields_to(incarnation, Incarnation(self.identity.id().incarnation), suspicion);
        self.runtime.spawn(Box::pin(async move {
            if yields {
                sites::wait_unless_leader(&cluster, &*runtime).await;
            }
            let eviction = Command::Evict { incarnation, reason };
            let timeout = Duration::from_millis(limits::RAFT_PROPOSAL_TIMEOUT_MS);
            // Retry while the suspicion lasts, because no proposal can succeed until there is a leader.
            while is_suspected(&cluster, &suspects.borrow_and_update(), incarnation)
                && cluster.map().map.state(incarnation).is_some_and(State::can_own_shards)
            {
                if let Err(error) = cluster.propose(eviction.clone(), timeout).await {
                    tracing::warn!(incarnation = incarnation.0, %error, "could not evict a node yet");
                    runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
                }
            }
        }));
    }
}

fn is_suspected(cluster: &Cluster, suspects: &Suspects, incarnation: Incarnation) -> bool {
    suspects.contains_key(&incarnation.0) && has_quorum(cluster, suspects)
}

/// Whether the voters that this node does not suspect form a majority.
pub(super) fn has_quorum(cluster: &Cluster, suspects: &Suspects) -> bool {
    let lost = suspects.values().map(|(peer, _)| &*peer.name);
    is_majority(&cluster.status().voters, &lost.collect())
}

/// Whether a majority of the voters remains without `lost`.
fn is_majority(voters: &[NodeName], lost: &BTreeSet<&str>) -> bool {
    let left = voters.iter().filter(|voter| !lost.contains(&*voter.0)).count();
    voters.is_empty() || 2 * left > voters.len()
}

/// Whether `me` is its node's latest incarnation, and is active.
fn is_active_incarnation(map: &Map, me: &PeerId) -> bool {
    let own = map.nodes().iter().find(|(name, _)| name.0 == *me.name);
    own.is_some_and(|(_, own)| own.incarnation.0 == me.incarnation)
        && map.state(Incarnation(me.incarnation)).is_some_and(State::can_own_shards)
}

/// Whether a lost link should trigger an immediate election. It does only if the peer is the leader and is
/// active. Losing the link to an inactive peer is expected, because this node closes such links. A leader
/// that stops cleanly transfers its leadership, so no election is needed.
///
/// A node that is leaving starts no election, because a healthy leader closes the link to it. The link may
/// close before the node learns that it has left, so a node counts as leaving as soon as it starts draining.
fn needs_election(map: &Map, me: &PeerId, peer: &PeerId, leader: Option<&NodeName>) -> bool {
    let is_staying = map.state(Incarnation(me.incarnation)) == Some(State::Up);
    let is_up = map.state(Incarnation(peer.incarnation)).is_some_and(State::can_own_shards);
    is_staying && is_up && leader.is_some_and(|leader| leader.0 == *peer.name)
}

/// Transfers Raft leadership, so that the other nodes need not wait for an election timeout.
pub(super) async fn hand_over_leadership(cluster: &Cluster) {
    if let Err(error) =
        cluster.hand_over_leadership(Duration::from_millis(limits::LEAVE_STEP_TIMEOUT_MS)).await
    {
        tracing::warn!(%error, "could not transfer Raft leadership; the other nodes will hold an election");
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::maps::IndexedMap;
    use super::*;

    #[test]
    fn majority_counts_only_reachable_voters() {
        let voters = ["a", "b", "c"].map(NodeName::from);
        assert!(is_majority(&voters, &BTreeSet::from(["b"])));
        assert!(!is_majority(&voters, &BTreeSet::from(["b", "c"])));
        assert!(
            is_majority(&voters, &BTreeSet::from(["x", "y", "z"])),
            "non-voters do not affect the majority"
        );
        assert!(is_majority(&[], &BTreeSet::from(["b"])));
    }

    #[test]
    fn only_unexpected_loss_of_leader_triggers_election() {
        let mut story = IndexedMap::bootstrapped();
        let incarnation = story.join("a", 1);
        let a = PeerId::new("a", incarnation.0);
        let leader = NodeName::from("a");
        let me = PeerId::new("c", story.join("c", 1).0);
        assert!(needs_election(&story.map, &me, &a, Some(&leader)), "losing the leader triggers an election");
        assert!(!needs_election(&story.map, &me, &a, Some(&NodeName::from("b"))));
        assert!(!needs_election(&story.map, &me, &a, None));
        story.commit(&Command::Evict { incarnation, reason: Reason::Stopped });
        assert!(
            !needs_election(&story.map, &me, &a, Some(&leader)),
            "a leader that stops cleanly transfers its leadership, so no election is needed"
        );
    }

    #[test]
    fn a_follower_that_is_leaving_starts_no_election() {
        let mut story = IndexedMap::bootstrapped();
        let leader = PeerId::new("a", story.join("a", 1).0);
        let name = NodeName::from("a");
        let incarnation = story.join("b", 1);
        let me = PeerId::new("b", incarnation.0);
        assert!(needs_election(&story.map, &me, &leader, Some(&name)));
        story.commit(&Command::Drain { incarnation });
        assert!(
            !needs_election(&story.map, &me, &leader, Some(&name)),
            "a draining node must not start an election"
        );
        story.commit(&Command::Evict { incarnation, reason: Reason::Stopped });
        assert!(!needs_election(&story.map, &me, &leader, Some(&name)), "a departed node starts no election");
    }

    #[test]
    fn ended_incarnation_cannot_evict() {
        let mut story = IndexedMap::bootstrapped();
        let incarnation = story.join("a", 1);
        let first = PeerId::new("a", incarnation.0);
        assert!(is_active_incarnation(&story.map, &first));
        assert!(
            !is_active_incarnation(&story.map, &PeerId::new("a", 0)),
            "a node is inactive until it joins"
        );
        story.commit(&Command::Drain { incarnation });
        assert!(is_active_incarnation(&story.map, &first), "a draining node is still active");
        story.commit(&Command::Evict { incarnation, reason: Reason::Silent });
        assert!(!is_active_incarnation(&story.map, &first), "an evicted node is not active");
        let second = PeerId::new("a", story.join("a", 1).0);
        assert!(is_active_incarnation(&story.map, &second) && !is_active_incarnation(&story.map, &first));
    }
}
