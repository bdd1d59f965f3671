//! Injects seeded faults: kills, wrong evictions, drains, partitions, clock changes, store errors and lost
//! Raft leaders.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use holdfast_ownership::{Command, Reason, Shard};

use crate::breaks::{ActiveBreak, Break};
use crate::cluster::Cluster;
use crate::net::Node;
use crate::store::fault_rates::FaultRates;
use crate::world::{Rng, World};

/// The largest injected clock offset, in milliseconds. Without this fault, a node's clock is up to three
/// seconds ahead.
const CLOCK_OFFSET_MAX_MS: u64 = 40_000;
const DORMANCY_WAIT_MS: u32 = 30_000;

#[derive(Clone)]
pub struct FaultInjector {
    pub world: World,
    pub rng: Rng,
    pub cluster: Cluster,
    pub breaks: ActiveBreak,
    pub names: Vec<String>,
    pub with_read_repair: bool,
    pub is_stopped: Arc<AtomicBool>,
}

impl FaultInjector {
    /// Injects random faults until `is_stopped` is set.
    pub async fn inject_faults(self) {
        self.set_fault_rates(FaultRates::OCCASIONAL);
        self.cluster.log().set_fault_rates(30, 60);
        self.cluster.net().set_fault_rates(5, 3_000);
        loop {
            self.pause((500, 6_000)).await;
            if self.is_over() {
                return;
            }
            match self.rng.below(15) {
                0..=2 => self.kill(),
                3 => self.evict(),
                4 => self.drain(),
                5 => self.isolate_node(),
                6 => self.cut_store(),
                7 => self.stop_replica(),
                8 => self.raise_fault_rates(),
                9 => self.lose_leader(),
                10 => self.quick_takeovers(),
                11 => self.store_outage(),
                12 => self.evict_during_dormancy(),
                13 => self.step_clock(),
                _ => self.cut_one_way(),
            }
        }
    }

    pub async fn restart_exited(self) {
        loop {
            self.pause((200, 400)).await;
            for name in self.cluster.remove_exited() {
                self.restart_later(name, 200, 2_000);
            }
        }
    }

    fn is_over(&self) -> bool {
        self.is_stopped.load(Ordering::Relaxed)
    }

    async fn pause(&self, (from, to): (u64, u64)) {
        self.world.sleep(Duration::from_millis(self.rng.between(from, to))).await;
    }

    fn set_fault_rates(&self, fault_rates: FaultRates) {
        self.cluster
            .store()
            .set_fault_rates(FaultRates { with_read_repair: self.with_read_repair, ..fault_rates });
    }

    fn pick_victim(&self) -> Option<Node> {
        self.rng.pick(&self.cluster.nodes().live()).cloned()
    }

    fn in_background<F: Future<Output = ()> + Send + 'static>(&self, task: impl FnOnce(Self) -> F) {
        let injector = Self { rng: self.rng.fork(), ..self.clone() };
        self.cluster.spawn(task(injector));
    }

    fn restart_later(&self, name: String, from: u64, to: u64) {
        self.in_background(|faults| async move {
            faults.pause((from, to)).await;
            faults.cluster.start(&name).await;
        });
    }

    /// Kills a process, which may restart before it is evicted.
    fn kill(&self) {
        let Some(node) = self.pick_victim() else { return };
        self.cluster.kill(&node.name);
        if self.rng.per_mille(800) {
            self.evict_later(node.name.clone(), 10, 1_500);
        }
        self.restart_later(node.name, 100, 9_000);
    }

    fn evict_later(&self, name: String, from: u64, to: u64) {
        let incarnation = self.cluster.log().incarnation_of(&name);
        self.in_background(|faults| async move {
            faults.pause((from, to)).await;
            if faults.cluster.log().incarnation_of(&name) == incarnation {
                faults.cluster.evict(&name, Reason::Silent);
            }
        });
    }

    fn evict(&self) {
        let Some(node) = self.pick_victim() else { return };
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
        let Some(node) = self.pick_victim() else { return };
        self.in_background(|faults| async move {
            faults.cluster.drain(&node.name).await;
            faults.restart_later(node.name, 100, 2_000);
        });
    }

    /// Isolates a node from its peers and the log, but not from the store.
    fn isolate_node(&self) {
        let Some(node) = self.pick_victim() else { return };
        self.world.trace_line(&format!("{} is cut off", node.name));
        self.set_links_blocked(&node.name, true);
        node.log_client.set_partitioned(true);
        self.evict_later(node.name.clone(), 200, 1_500);
        self.in_background(|faults| async move {
            faults.pause((500, 8_000)).await;
            node.log_client.set_partitioned(false);
            faults.set_links_blocked(&node.name, false);
        });
    }

    fn set_links_blocked(&self, name: &str, is_blocked: bool) {
        for other in self.names.iter().filter(|other| *other != name) {
            self.cluster.net().set_blocked(name, other, is_blocked);
            self.cluster.net().set_blocked(other, name, is_blocked);
        }
    }

    fn cut_one_way(&self) {
        let (Some(from), Some(to)) = (self.rng.pick(&self.names), self.rng.pick(&self.names)) else {
            return;
        };
        let from = from.clone();
        let to = to.clone();
        self.cluster.net().set_blocked(&from, &to, true);
        self.in_background(|faults| async move {
            faults.pause((500, 6_000)).await;
            faults.cluster.net().set_blocked(&from, &to, false);
        });
    }

    /// Withholds the store's responses from a node, and sometimes evicts it.
    fn cut_store(&self) {
        let Some(node) = self.pick_victim() else { return };
        self.world.trace_line(&format!("{} receives no responses from the store", node.name));
        node.store_link.set_partitioned(true);
        if self.rng.per_mille(500) {
            self.evict_later(node.name.clone(), 100, 1_500);
        }
        self.in_background(|faults| async move {
            faults.pause((200, 6_000)).await;
            node.store_link.set_partitioned(false);
        });
    }

    /// Makes the store unavailable, occasionally for longer than a session stays dormant.
    fn store_outage(&self) {
        let long = self.rng.per_mille(60);
        if long {
            self.cluster.coverage().count("the store was silent for more than a minute");
        }
        self.world.trace_line("the store is silent");
        self.cluster.set_store_outage(true);
        self.in_background(move |faults| async move {
            faults.pause(if long { (62_000, 90_000) } else { (200, 3_000) }).await;
            faults.cluster.set_store_outage(false);
        });
    }

    /// Steps a node's clock forward or back, and usually corrects it later.
    fn step_clock(&self) {
        let Some(node) = self.pick_victim() else { return };
        let ahead = self.rng.below(CLOCK_OFFSET_MAX_MS);
        self.world.trace_line(&format!("the clock of {} is set to {ahead} ms", node.name));
        self.cluster.coverage().count("a clock was set");
        node.process.set_clock_offset(ahead);
        self.in_background(|faults| async move {
            faults.pause((500, 20_000)).await;
            node.process.set_clock_offset(faults.rng.below(3_000));
        });
    }

    fn stop_replica(&self) {
        let at = self.rng.index(crate::store::REPLICAS);
        if !self.cluster.store().set_replica_down(at, true) {
            return;
        }
        self.in_background(|faults| async move {
            faults.pause((300, 8_000)).await;
            faults.cluster.store().set_replica_down(at, false);
        });
    }

    fn raise_fault_rates(&self) {
        self.set_fault_rates(FaultRates::FREQUENT);
        self.in_background(|faults| async move {
            faults.pause((300, 4_000)).await;
            if !faults.is_over() {
                faults.set_fault_rates(FaultRates::OCCASIONAL);
            }
        });
    }

    fn lose_leader(&self) {
        self.cluster.log().lose_leader(Duration::from_millis(self.rng.between(200, 4_000)));
    }

    /// Waits until a session is becoming dormant, then evicts all nodes and cuts them off from the store. The
    /// next owner finds both the session's active-list row and its wake-up.
    fn evict_during_dormancy(&self) {
        self.in_background(|faults| async move {
            for _ in 0..DORMANCY_WAIT_MS {
                if faults.is_over() {
                    return;
                }
                if faults.cluster.store().with_witness(|witness| witness.is_any_going_dormant()) {
                    return faults.evict_all().await;
                }
                faults.world.sleep(Duration::from_millis(1)).await;
            }
        });
    }

    async fn evict_all(&self) {
        let nodes = self.cluster.nodes().live();
        for node in &nodes {
            node.store_link.set_partitioned(true);
            self.cluster.evict(&node.name, Reason::Silent);
        }
        self.pause((20, 500)).await;
        nodes.iter().for_each(|node| node.store_link.set_partitioned(false));
    }

    /// Evicts a random node, and sometimes kills it too.
    fn evict_random(&self) {
        let Some(node) = self.pick_victim() else { return };
        if self.rng.per_mille(300) && self.cluster.nodes().live().len() > 1 {
            self.cluster.kill(&node.name);
            self.restart_later(node.name.clone(), 500, 4_000);
        }
        self.cluster.evict(&node.name, Reason::Silent);
    }

    /// Evicts several owners in a row, each before its takeover is complete.
    fn quick_takeovers(&self) {
        self.set_fault_rates(FaultRates::FREQUENT);
        self.in_background(|faults| async move {
            for _ in 0..faults.rng.between(2, 5) {
                if faults.is_over() {
                    return;
                }
                faults.evict_random();
                faults.pause((5, 700)).await;
            }
            if !faults.is_over() {
                faults.set_fault_rates(FaultRates::OCCASIONAL);
            }
        });
    }
}
