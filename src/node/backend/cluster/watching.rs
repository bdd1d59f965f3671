//! What a member watches: the map, for whom to keep links and beats; the detector, for whom to depose; the link of the
//! leader, for when to hurry an election. Never deposes by itself: it proposes.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use holdfast_cluster::Cluster;
use holdfast_cluster::detector::{Detector, Reason as Suspected, Verdicts};
use holdfast_cluster::link::{Identity, LinkState, Links, Peer, PeerId};
use holdfast_cluster::ownership::{Command, Incarnation, Map, NodeName, Reason, State};
use parking_lot::Mutex;

use super::Wires;
use super::levels::Levels;
use super::sites;
use crate::limits;
use crate::metrics;
use crate::runtime::Runtime;
use crate::shard::takeovers::TakeoverLog;

/// What the links tell, once somebody listens.
#[derive(Default)]
pub(super) struct Observed(OnceLock<Arc<Watching>>);

impl Observed {
    pub(super) fn watched_by(&self, watching: Arc<Watching>) {
        // One member watches its links.
        let _ = self.0.set(watching);
    }

    pub(super) fn changed(&self, peer: &PeerId, state: LinkState) {
        if let Some(watching) = self.0.get() {
            watching.link(peer, state);
        }
    }
}

/// A member's eyes.
pub(super) struct Watching {
    runtime: Arc<dyn Runtime>,
    cluster: Cluster,
    identity: Arc<Identity>,
    links: Arc<Links>,
    detector: Arc<Detector>,
    takeover_log: Arc<TakeoverLog>,
    pub(super) levels: Arc<Levels>,
    has_sites: bool,
    /// Lives whose deposition this node is proposing.
    proposing: Mutex<BTreeSet<u64>>,
}

impl Watching {
    pub(super) fn new(
        (runtime, takeover_log): (&Arc<dyn Runtime>, &Arc<TakeoverLog>),
        cluster: Cluster,
        wires: &Wires,
        has_sites: bool,
    ) -> Arc<Self> {
        Arc::new(Self {
            runtime: runtime.clone(),
            takeover_log: takeover_log.clone(),
            levels: Levels::new(runtime.clone(), cluster.clone()),
            cluster,
            has_sites,
            identity: wires.identity.clone(),
            links: wires.links.clone(),
            detector: wires.detector.clone(),
            proposing: Mutex::default(),
        })
    }

    pub(super) fn start(self: &Arc<Self>) {
        let (map, verdicts) = (self.clone(), self.clone());
        self.runtime.spawn(Box::pin(async move { map.watch_map().await }));
        self.runtime.spawn(Box::pin(async move { verdicts.watch_verdicts().await }));
    }

    async fn watch_map(self: Arc<Self>) {
        let mut changed = self.cluster.changed();
        loop {
            changed.mark_unchanged();
            self.heed(&self.cluster.map().map);
            if changed.changed().await.is_err() {
                return;
            }
        }
    }

    /// Keeps links and beats to everybody who is up.
    fn heed(&self, map: &Map) {
        self.levels.heed(map);
        let owns = |life: &Incarnation| map.state(*life).is_some_and(State::owns);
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
        // Nobody beats to a node that is not up, so it can say of nobody that they are silent.
        self.detector.set_peers(if self.is_up(map) { &peers } else { &[] });
        // A verdict may be older than the map that names its incarnation.
        self.judge(&self.detector.verdicts().borrow().clone());
    }

    fn link(self: &Arc<Self>, peer: &PeerId, state: LinkState) {
        self.detector.link(peer, state);
        let leader = self.cluster.status().leader;
        let (map, me) = (&self.cluster.map().map, self.identity.id());
        // Between sites, a lost connection says more about the network than about the leader.
        let is_lost =
            if self.has_sites { state == LinkState::Refused } else { state != LinkState::Connected };
        if is_lost && is_missed(map, &me, peer, leader.as_ref()) {
            let cluster = self.cluster.clone();
            self.runtime.spawn(Box::pin(async move { cluster.hurry_election().await }));
        }
    }

    async fn watch_verdicts(self: Arc<Self>) {
        let mut verdicts = self.detector.verdicts();
        while verdicts.changed().await.is_ok() {
            let found = verdicts.borrow_and_update().clone();
            self.judge(&found);
        }
    }

    /// Whether this node is up itself, in the incarnation that it introduces itself by.
    fn is_up(&self, map: &Map) -> bool {
        has_a_say(map, &self.identity.id())
    }

    /// Proposes to depose everybody who is named and still up. A node that was deposed itself has no say: a node that stood
    /// still hears nobody when it wakes, and would take everybody with it. Nor has one that hears no majority: what it says would be
    /// carried nowhere now, and there when it is heard again, and nothing of it is true.
    fn judge(&self, verdicts: &Verdicts) {
        let map = self.cluster.map().map.clone();
        if !self.is_up(&map) || !hears_majority(&self.cluster, verdicts) {
            return;
        }
        for (life, (peer, why)) in verdicts.iter() {
            let up = map.state(Incarnation(*life)).is_some_and(State::owns);
            if up && self.proposing.lock().insert(*life) {
                self.takeover_log.found(Incarnation(*life));
                tracing::warn!(peer = %peer.name, incarnation = *life, why = why.word(), "a node is to be deposed");
                metrics::cluster().depositions.with_label_values(&[why.word()]).inc();
                self.depose(Incarnation(*life), *why);
            }
        }
        self.proposing.lock().retain(|life| {
            let suspected = verdicts.contains_key(life);
            // One that the map has deposed meanwhile was suspected rightly.
            if !suspected && map.state(Incarnation(*life)).is_some_and(State::owns) {
                self.takeover_log.withdrawn(Incarnation(*life));
            }
            suspected
        });
    }

    fn depose(&self, incarnation: Incarnation, why: Suspected) {
        let reason = match why {
            Suspected::PortClosed => Reason::PortRefuses,
            Suspected::Unreachable => Reason::Unreachable,
            Suspected::Silent | Suspected::NeverHeard => Reason::Silent,
        };
        let (cluster, runtime) = (self.cluster.clone(), self.runtime.clone());
        let mut verdicts = self.detector.verdicts();
        let yields =
            self.has_sites && sites::yields_to(incarnation, Incarnation(self.identity.id().incarnation), why);
        self.runtime.spawn(Box::pin(async move {
            if yields {
                sites::wait_unless_leader(&cluster, &*runtime).await;
            }
            let depose = Command::Depose { incarnation, reason };
            let within = Duration::from_millis(limits::PROPOSE_WITHIN);
            // Again for as long as it is suspected: without a leader nobody else can say it either.
            while is_suspected(&cluster, &verdicts.borrow_and_update(), incarnation)
                && cluster.map().map.state(incarnation).is_some_and(State::owns)
            {
                if let Err(error) = cluster.propose(depose.clone(), within).await {
                    tracing::warn!(incarnation = incarnation.0, %error, "could not evict a node yet");
                    runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
                }
            }
        }));
    }
}

fn is_suspected(cluster: &Cluster, verdicts: &Verdicts, life: Incarnation) -> bool {
    verdicts.contains_key(&life.0) && hears_majority(cluster, verdicts)
}

/// Whether a majority of those who vote is left without those whom this node does not hear.
pub(super) fn hears_majority(cluster: &Cluster, verdicts: &Verdicts) -> bool {
    let lost = verdicts.values().map(|(peer, _)| &*peer.name);
    is_majority(&cluster.status().voters, &lost.collect())
}

/// Whether more than half of those who vote are left without the lost ones.
fn is_majority(voters: &[NodeName], lost: &BTreeSet<&str>) -> bool {
    let left = voters.iter().filter(|voter| !lost.contains(&*voter.0)).count();
    voters.is_empty() || 2 * left > voters.len()
}

/// Whether an incarnation is the newest of its node, and not over.
fn has_a_say(map: &Map, me: &PeerId) -> bool {
    let own = map.nodes().iter().find(|(name, _)| name.0 == *me.name);
    own.is_some_and(|(_, own)| own.incarnation.0 == me.incarnation)
        && map.state(Incarnation(me.incarnation)).is_some_and(State::owns)
}

/// Whether a lost link is the leader's, and a reason to elect another one at once. The link to an incarnation that is over was dropped by
/// ourselves: its node stops, and hands on its office in the same moment.
///
/// A node that is leaving starts no election, because a healthy leader closes the link to it. That can happen
/// before the node learns that it has left, so this applies from the start of its drain.
fn is_missed(map: &Map, me: &PeerId, peer: &PeerId, leader: Option<&NodeName>) -> bool {
    let is_staying = map.state(Incarnation(me.incarnation)) == Some(State::Up);
    let is_up = map.state(Incarnation(peer.incarnation)).is_some_and(State::owns);
    is_staying && is_up && leader.is_some_and(|leader| leader.0 == *peer.name)
}

/// Spares the other nodes an election timeout when the leader stops.
pub(super) async fn hand_over_leadership(cluster: &Cluster) {
    if let Err(error) = cluster.hand_over_leadership(Duration::from_millis(limits::FAREWELL)).await {
        tracing::warn!(%error, "could not transfer Raft leadership; the other nodes will hold an election");
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::maps::Story;
    use super::*;

    #[test]
    fn who_hears_no_majority_has_no_say() {
        let voters = ["a", "b", "c"].map(NodeName::from);
        assert!(is_majority(&voters, &BTreeSet::from(["b"])));
        assert!(!is_majority(&voters, &BTreeSet::from(["b", "c"])));
        assert!(is_majority(&voters, &BTreeSet::from(["x", "y", "z"])), "they only listen");
        assert!(is_majority(&[], &BTreeSet::from(["b"])));
    }

    #[test]
    fn only_a_leader_that_did_not_leave_in_order_is_missed() {
        let mut story = Story::begin();
        let incarnation = story.join("a", 1);
        let (a, leader) = (PeerId::new("a", incarnation.0), NodeName::from("a"));
        let me = PeerId::new("c", story.join("c", 1).0);
        assert!(is_missed(&story.map, &me, &a, Some(&leader)), "its link was lost");
        assert!(!is_missed(&story.map, &me, &a, Some(&NodeName::from("b"))));
        assert!(!is_missed(&story.map, &me, &a, None));
        story.tell(&Command::Depose { incarnation, reason: Reason::Stopped });
        assert!(
            !is_missed(&story.map, &me, &a, Some(&leader)),
            "its link was dropped, and it hands on the lead"
        );
    }

    #[test]
    fn a_follower_that_is_leaving_starts_no_election() {
        let mut story = Story::begin();
        let (leader, name) = (PeerId::new("a", story.join("a", 1).0), NodeName::from("a"));
        let incarnation = story.join("b", 1);
        let me = PeerId::new("b", incarnation.0);
        assert!(is_missed(&story.map, &me, &leader, Some(&name)));
        story.tell(&Command::Drain { incarnation });
        assert!(!is_missed(&story.map, &me, &leader, Some(&name)), "the leader applies its departure first");
        story.tell(&Command::Depose { incarnation, reason: Reason::Stopped });
        assert!(!is_missed(&story.map, &me, &leader, Some(&name)), "it has left");
    }

    #[test]
    fn a_life_that_is_over_deposes_nobody() {
        let mut story = Story::begin();
        let incarnation = story.join("a", 1);
        let first = PeerId::new("a", incarnation.0);
        assert!(has_a_say(&story.map, &first));
        assert!(!has_a_say(&story.map, &PeerId::new("a", 0)), "it has not joined");
        story.tell(&Command::Drain { incarnation });
        assert!(has_a_say(&story.map, &first), "it gives its shards away, and is heard");
        story.tell(&Command::Depose { incarnation, reason: Reason::Silent });
        assert!(!has_a_say(&story.map, &first), "nobody beats to it, so it hears nobody");
        let second = PeerId::new("a", story.join("a", 1).0);
        assert!(has_a_say(&story.map, &second) && !has_a_say(&story.map, &first));
    }
}
