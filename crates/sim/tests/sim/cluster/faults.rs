//! Injects seeded faults: kills, wrong evictions, drains, partitions, clock changes, store errors and lost
//! Raft leaders.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use holdfast_ownership::{Command, Reason, Shard};

use crate::breaks::{Break, Breaks};
use crate::cluster::Cluster;
use crate::net::Node;
use crate::store::fault_rates::FaultRates;
use crate::world::{Rng, World};

/// The largest injected clock offset, in milliseconds. Without this fault, a node's clock is up to three
/// seconds ahead.
const SET: u64 = 40_000;
/// How long to wait, in milliseconds, for any session to start becoming dormant.
const PATIENCE: u32 = 30_000;

/// The fault injector.
#[derive(Clone)]
pub struct Faults {
    pub world: World,
    pub rng: Rng,
    pub cluster: Cluster,
    pub breaks: Breaks,
    pub names: Vec<String>,
    /// Whether a read repairs replicas, in this run.
    pub repairs: bool,
    pub over: Arc<AtomicBool>,
}

impl Faults {
    /// Injects random faults until `over` is set.
    pub async fn inject_faults(self) {
        self.fault_rates(FaultRates::ROUGH);
        self.cluster.log().fault_rates((30, 60));
        self.cluster.net().fault_rates((5, 3_000));
        loop {
            self.pause((500, 6_000)).await;
            if self.is_over() {
                return;
            }
            match self.rng.below(15) {
                0..=2 => self.kill(),
                3 => self.evict(),
                4 => self.drain(),
                5 => self.cut_off(),
                6 => self.cut_store(),
                7 => self.replica(),
                8 => self.storm(),
                9 => self.leader(),
                10 => self.quick_takeovers(),
                11 => self.silence(),
                12 => self.evict_during_dormancy(),
                13 => self.set_clock(),
                _ => self.one_way(),
            }
        }
    }

    /// Restarts processes that have exited by themselves.
    pub async fn restart_exited(self) {
        loop {
            self.pause((200, 400)).await;
            for name in self.cluster.remove_exited() {
                self.restart_later(name, 200, 2_000);
            }
        }
    }

    fn is_over(&self) -> bool {
        self.over.load(Ordering::Relaxed)
    }

    async fn pause(&self, (from, to): (u64, u64)) {
        self.world.sleep(Duration::from_millis(self.rng.between(from, to))).await;
    }

    fn fault_rates(&self, fault_rates: FaultRates) {
        self.cluster.store().fault_rates(FaultRates { repairs: self.repairs, ..fault_rates });
    }

    fn victim(&self) -> Option<Node> {
        self.rng.pick(&self.cluster.nodes().living()).cloned()
    }

    /// Runs a fault in the background, concurrently with later ones.
    fn in_background<F: Future<Output = ()> + Send + 'static>(&self, what: impl FnOnce(Self) -> F) {
        let mine = Self { rng: self.rng.fork(), ..self.clone() };
        self.cluster.spawn(what(mine));
    }

    fn restart_later(&self, name: String, from: u64, to: u64) {
        self.in_background(|faults| async move {
            faults.pause((from, to)).await;
            faults.cluster.start(&name).await;
        });
    }

    /// Kills a process, which may restart before it is evicted.
    fn kill(&self) {
        let Some(node) = self.victim() else { return };
        self.cluster.kill(&node.name);
        if self.rng.happens(800) {
            self.noticed(node.name.clone(), 10, 1_500);
        }
        self.restart_later(node.name, 100, 9_000);
    }

    fn noticed(&self, name: String, from: u64, to: u64) {
        let incarnation = self.cluster.log().incarnation_of(&name);
        self.in_background(|faults| async move {
            faults.pause((from, to)).await;
            if faults.cluster.log().incarnation_of(&name) == incarnation {
                faults.cluster.evict(&name, Reason::Silent);
            }
        });
    }

    fn evict(&self) {
        let Some(node) = self.victim() else { return };
        if self.breaks.is(Break::MovedAlive) {
            return self.move_alive(&node.name);
        }
        self.cluster.evict(&node.name, Reason::Silent);
    }

    /// Mutation: moves shards away from a live owner without its release (trace F5).
    fn move_alive(&self, name: &str) {
        let Some(by) = self.cluster.log().incarnation_of(name) else { return };
        let owned: Vec<_> = self.cluster.log().map().owned_by(by).collect();
        for (shard, epoch) in owned {
            let _ =
                self.cluster.log().apply(&Command::Release { shard: Shard(shard.0), epoch, by, to: None });
        }
    }

    fn drain(&self) {
        let Some(node) = self.victim() else { return };
        self.in_background(|faults| async move {
            faults.cluster.drain(&node.name).await;
            faults.restart_later(node.name, 100, 2_000);
        });
    }

    /// Isolates a node from its peers and the log, but not from the store.
    fn cut_off(&self) {
        let Some(node) = self.victim() else { return };
        self.world.note(&format!("{} is cut off", node.name));
        self.ways(&node.name, true);
        node.seat.cut(true);
        self.noticed(node.name.clone(), 200, 1_500);
        self.in_background(|faults| async move {
            faults.pause((500, 8_000)).await;
            node.seat.cut(false);
            faults.ways(&node.name, false);
        });
    }

    fn ways(&self, name: &str, off: bool) {
        for other in self.names.iter().filter(|other| *other != name) {
            self.cluster.net().cut(name, other, off);
            self.cluster.net().cut(other, name, off);
        }
    }

    /// Cuts one direction of a link.
    fn one_way(&self) {
        let (Some(from), Some(to)) = (self.rng.pick(&self.names), self.rng.pick(&self.names)) else {
            return;
        };
        let from = from.clone();
        let to = to.clone();
        self.cluster.net().cut(&from, &to, true);
        self.in_background(|faults| async move {
            faults.pause((500, 6_000)).await;
            faults.cluster.net().cut(&from, &to, false);
        });
    }

    /// Withholds the store's responses from a node, and sometimes evicts it.
    fn cut_store(&self) {
        let Some(node) = self.victim() else { return };
        self.world.note(&format!("{} receives no responses from the store", node.name));
        node.port.cut(true);
        if self.rng.happens(500) {
            self.noticed(node.name.clone(), 100, 1_500);
        }
        self.in_background(|faults| async move {
            faults.pause((200, 6_000)).await;
            node.port.cut(false);
        });
    }

    /// Makes the store unavailable, occasionally for longer than a session stays dormant.
    fn silence(&self) {
        let long = self.rng.happens(60);
        if long {
            self.cluster.coverage().see("the store was silent for more than a minute");
        }
        self.world.note("the store is silent");
        self.cluster.silence(true);
        self.in_background(move |faults| async move {
            faults.pause(if long { (62_000, 90_000) } else { (200, 3_000) }).await;
            faults.cluster.silence(false);
        });
    }

    /// Steps a node's clock forward or back, and usually corrects it later.
    fn set_clock(&self) {
        let Some(node) = self.victim() else { return };
        let ahead = self.rng.below(SET);
        self.world.note(&format!("the clock of {} is set to {ahead} ms", node.name));
        self.cluster.coverage().see("a clock was set");
        node.process.set_clock(ahead);
        self.in_background(|faults| async move {
            faults.pause((500, 20_000)).await;
            node.process.set_clock(faults.rng.below(3_000));
        });
    }

    fn replica(&self) {
        let at = self.rng.index(crate::store::REPLICAS);
        if !self.cluster.store().down(at, true) {
            return;
        }
        self.in_background(|faults| async move {
            faults.pause((300, 8_000)).await;
            faults.cluster.store().down(at, false);
        });
    }

    fn storm(&self) {
        self.fault_rates(FaultRates::STORM);
        self.in_background(|faults| async move {
            faults.pause((300, 4_000)).await;
            if !faults.is_over() {
                faults.fault_rates(FaultRates::ROUGH);
            }
        });
    }

    fn leader(&self) {
        self.cluster.log().lose_leader(Duration::from_millis(self.rng.between(200, 4_000)));
    }

    /// Waits until a session is becoming dormant, then evicts all nodes and cuts them off from the store. The
    /// next owner finds both the session's active-list row and its wake-up.
    fn evict_during_dormancy(&self) {
        self.in_background(|faults| async move {
            for _ in 0..PATIENCE {
                if faults.is_over() {
                    return;
                }
                if faults.cluster.store().witness(|witness| witness.is_any_going_dormant()) {
                    return faults.strike().await;
                }
                faults.world.sleep(Duration::from_millis(1)).await;
            }
        });
    }

    async fn strike(&self) {
        let nodes = self.cluster.nodes().living();
        for node in &nodes {
            node.port.cut(true);
            self.cluster.evict(&node.name, Reason::Silent);
        }
        self.pause((20, 500)).await;
        nodes.iter().for_each(|node| node.port.cut(false));
    }

    /// Evicts a random node, and sometimes kills it too.
    fn evict_somebody(&self) {
        let Some(node) = self.victim() else { return };
        if self.rng.happens(300) && self.cluster.nodes().living().len() > 1 {
            self.cluster.kill(&node.name);
            self.restart_later(node.name.clone(), 500, 4_000);
        }
        self.cluster.evict(&node.name, Reason::Silent);
    }

    /// Evicts several owners in a row, each before its takeover is complete.
    fn quick_takeovers(&self) {
        self.fault_rates(FaultRates::STORM);
        self.in_background(|faults| async move {
            for _ in 0..faults.rng.between(2, 5) {
                if faults.is_over() {
                    return;
                }
                faults.evict_somebody();
                faults.pause((5, 700)).await;
            }
            if !faults.is_over() {
                faults.fault_rates(FaultRates::ROUGH);
            }
        });
    }
}
