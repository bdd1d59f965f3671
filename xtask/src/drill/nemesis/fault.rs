//! The faults of the nemesis (the random fault injector). Before each new fault, the nemesis undoes the
//! previous fault and waits until every node is running again.

use std::fmt;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::http::Client;
use serde_json::json;

use crate::drill::cut::{CutTarget, Partitioner};
use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::UnixMicros;
use crate::drill::play::LoadProcess;
use crate::drill::scene::clock::unix_now;

/// The range of a fault's duration in milliseconds. The shortest faults end before the cluster detects them.
const DURATION_RANGE_MS: (u64, u64) = (300, 7_000);
const CLOCK_JUMP_MS_MAX: u64 = 20_000;
/// The number of attempts to wait for a stable cluster. A node may legitimately exit after a fault, so each
/// attempt first restarts the nodes that have exited.
const SETTLE_ATTEMPTS: u32 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    Kill,
    /// SIGSTOP of a node, then SIGCONT.
    Freeze,
    CutPeers,
    /// A node receives nothing from the other nodes, but can still send to them.
    CutInbound,
    CutStore,
    KillStoreServer,
    /// A node's clock jumps, and is later set back to the correct time.
    ClockJump,
}

impl Fault {
    /// Returns all faults that apply. `has_many_servers` says whether the store has several Cassandra
    /// servers, as `KillStoreServer` requires.
    pub fn applicable(has_many_servers: bool) -> Vec<Self> {
        let all = [
            Self::Kill,
            Self::Freeze,
            Self::CutPeers,
            Self::CutInbound,
            Self::CutStore,
            Self::KillStoreServer,
            Self::ClockJump,
        ];
        all.into_iter().filter(|fault| has_many_servers || *fault != Self::KillStoreServer).collect()
    }

    /// The fault's name in the ledger and in the coverage table.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kill => "kill",
            Self::Freeze => "stop",
            Self::CutPeers => "cut-peers",
            Self::CutInbound => "one-way",
            Self::CutStore => "cut-store",
            Self::KillStoreServer => "store-node",
            Self::ClockJump => "clock-jump",
        }
    }
}

#[derive(Debug, Clone)]
pub struct Injection {
    pub fault: Fault,
    /// The number of the node or the Cassandra server.
    pub victim: u8,
    pub started_at: UnixMicros,
    pub ended_at: UnixMicros,
    pub owners_before: Owners,
}

impl fmt::Display for Injection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lasted = (self.ended_at - self.started_at) as f64 / 1e6;
        write!(f, "{} of {} for {lasted:.1} s", self.fault.name(), self.victim)
    }
}

/// A seeded random number generator (splitmix64).
pub struct Rng(pub u64);

impl Rng {
    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// A number in `from..to`.
    pub fn between(&mut self, (from, to): (u64, u64)) -> u64 {
        from + self.next_u64() % (to - from).max(1)
    }

    /// A Fisher-Yates shuffle.
    pub fn shuffled<T>(&mut self, mut all: Vec<T>) -> Vec<T> {
        for index in (1..all.len()).rev() {
            all.swap(index, self.between((0, index as u64 + 1)) as usize);
        }
        all
    }
}

/// A cluster under load.
pub struct Nemesis<'a> {
    pub cluster: &'a Cluster,
    pub partitioner: Partitioner,
    /// The Cassandra servers. `None` if no server may be killed.
    pub servers: Option<Servers>,
    pub admin_key: String,
    pub load: LoadProcess,
    pub rng: Rng,
}

impl Nemesis<'_> {
    /// Whether the fault may be injected now. A Cassandra server is killed only while all servers are up.
    pub fn allows(&self, fault: Fault) -> bool {
        fault != Fault::KillStoreServer || self.servers.as_ref().is_some_and(Servers::is_healthy)
    }

    /// Waits for the cluster to settle, injects the fault, and undoes the fault after a random time.
    pub fn inject(&mut self, fault: Fault) -> anyhow::Result<Injection> {
        self.restart_and_wait()?;
        let node = self.cluster.plan.nodes.first().context("the cluster has no nodes")?;
        let owners = Owners::fetch(node.ops(), &self.admin_key)?;
        let victim = u8::try_from(self.rng.between((1, 4)))?;
        let duration = Duration::from_millis(self.rng.between(DURATION_RANGE_MS));
        let from = unix_now();
        self.begin(fault, victim)?;
        let waited = self.load.wait(duration);
        // Undo the fault even if the load run has failed.
        self.undo(fault, victim)?;
        waited?;
        Ok(Injection { fault, victim, started_at: from, ended_at: unix_now(), owners_before: owners })
    }

    fn begin(&mut self, fault: Fault, victim: u8) -> anyhow::Result<()> {
        let cut = |from: CutTarget| self.partitioner.cut(&self.cluster.plan, victim, &[from]);
        match fault {
            Fault::Kill => self.cluster.node(victim)?.kill(),
            Fault::Freeze => self.cluster.node(victim)?.pause(),
            Fault::CutPeers => cut(CutTarget::Peers),
            Fault::CutInbound => cut(CutTarget::PeersInbound),
            Fault::CutStore => cut(CutTarget::Store),
            Fault::KillStoreServer => self.servers()?.kill(victim),
            Fault::ClockJump => {
                let ahead = i64::try_from(self.rng.between((0, 2 * CLOCK_JUMP_MS_MAX)))?
                    - i64::try_from(CLOCK_JUMP_MS_MAX)?;
                self.set_clock(victim, ahead)
            }
        }
    }

    fn undo(&self, fault: Fault, victim: u8) -> anyhow::Result<()> {
        match fault {
            Fault::Kill | Fault::Freeze => self.cluster.start_all(),
            Fault::CutPeers | Fault::CutInbound | Fault::CutStore => self.partitioner.heal(),
            // The server needs a minute or more to start, so the next faults hit a store with one server
            // down.
            Fault::KillStoreServer => self.servers()?.start(&[victim]),
            Fault::ClockJump => self.set_clock(victim, 0),
        }
    }

    fn servers(&self) -> anyhow::Result<&Servers> {
        self.servers.as_ref().context("no Cassandra server can be killed")
    }

    /// Sets the node's clock offset. The offset expires after the maximum duration of a fault.
    fn set_clock(&self, victim: u8, ahead_ms: i64) -> anyhow::Result<()> {
        let clock =
            json!({ "drill": "nemesis", "harm": { "clock": { "ahead_ms": ahead_ms } }, "for_ms": DURATION_RANGE_MS.1 })
                .to_string();
        let ops = Client::new(self.cluster.node(victim)?.slot.ops());
        let response = ops.send("POST", "/v1/drill", Some(&self.admin_key), Some(&clock))?;
        ensure!(
            response.status == 204,
            "cannot set node {victim}'s clock: {} {}",
            response.status,
            response.body
        );
        Ok(())
    }

    /// Restarts nodes that have exited, as a process supervisor would, and waits until the cluster is ready.
    fn restart_and_wait(&self) -> anyhow::Result<()> {
        for _ in 1..SETTLE_ATTEMPTS {
            self.cluster.start_all()?;
            if ready::wait_until_serving(self.cluster).is_ok() {
                return Ok(());
            }
        }
        self.cluster.start_all()?;
        ready::wait_until_serving(self.cluster).map(|_| ())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_determines_the_order_of_all_faults() {
        let order = |seed| Rng(seed).shuffled(Fault::applicable(true));
        assert_eq!(order(7), order(7));
        assert!((1..9).any(|seed| order(seed) != order(7)));
        let mut sorted = order(3);
        sorted.sort_unstable();
        assert_eq!(sorted, Fault::applicable(true));
        assert_eq!(Fault::applicable(false).len(), 6);
    }
}
