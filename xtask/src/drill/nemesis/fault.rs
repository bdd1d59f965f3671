//! What can happen to a cluster, one thing at a time. Each ends before the next one begins, and whoever fell is up again.

use std::fmt;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::whole::Cluster;
use holdfast_testkit::http::Client;
use serde_json::json;

use crate::drill::cut::{Cuts, From};
use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::UnixMicros;
use crate::drill::play::Play;
use crate::drill::scene::clock::unix;

/// How long a fault lasts, milliseconds: some are over before anybody has noticed.
const LASTS: (u64, u64) = (300, 7_000);
/// How far a clock jumps, either way, milliseconds.
const JUMPS: u64 = 20_000;
/// How often a cluster is given the time to settle: a node may give up, as it should, and is started again.
const SETTLES: u32 = 5;

/// What can happen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// SIGKILL of a node.
    Kill,
    /// SIGSTOP of a node, then SIGCONT.
    Stop,
    /// A node is cut off from the other nodes.
    CutPeers,
    /// What the other nodes say does not reach one; what it says reaches them.
    OneWay,
    /// A node is cut off from Cassandra.
    CutStore,
    /// SIGKILL of a server of Cassandra.
    StoreNode,
    /// The clock of a node jumps, and back.
    ClockJump,
}

impl Fault {
    /// Every one, or every one that a single server of Cassandra outlives.
    pub fn all(servers: bool) -> Vec<Self> {
        let all = [
            Self::Kill,
            Self::Stop,
            Self::CutPeers,
            Self::OneWay,
            Self::CutStore,
            Self::StoreNode,
            Self::ClockJump,
        ];
        all.into_iter().filter(|fault| servers || *fault != Self::StoreNode).collect()
    }

    /// Its name in ledger and table.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kill => "kill",
            Self::Stop => "stop",
            Self::CutPeers => "cut-peers",
            Self::OneWay => "one-way",
            Self::CutStore => "cut-store",
            Self::StoreNode => "store-node",
            Self::ClockJump => "clock-jump",
        }
    }
}

/// What happened.
#[derive(Debug, Clone)]
pub struct Struck {
    /// What.
    pub fault: Fault,
    /// The node, or the server of Cassandra.
    pub victim: u8,
    /// From when.
    pub from: UnixMicros,
    /// Until when it was undone.
    pub to: UnixMicros,
    /// Who owned what before.
    pub owners: Owners,
}

impl fmt::Display for Struck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lasted = (self.to - self.from) as f64 / 1e6;
        write!(f, "{} of {} for {lasted:.1} s", self.fault.name(), self.victim)
    }
}

/// Chance that a seed repeats (splitmix64).
pub struct Dice(pub u64);

impl Dice {
    fn roll(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// From the first to before the second.
    pub fn between(&mut self, (from, to): (u64, u64)) -> u64 {
        from + self.roll() % (to - from).max(1)
    }

    /// In another order.
    pub fn shuffled<T>(&mut self, mut all: Vec<T>) -> Vec<T> {
        for index in (1..all.len()).rev() {
            all.swap(index, self.between((0, index as u64 + 1)) as usize);
        }
        all
    }
}

/// A cluster with people on it.
pub struct Scene<'a> {
    pub cluster: &'a Cluster,
    pub cuts: Cuts,
    /// Servers of Cassandra that may be killed.
    pub servers: Option<Servers>,
    /// The key of an admin.
    pub key: String,
    pub play: Play,
    pub dice: Dice,
}

impl Scene<'_> {
    /// Whether it may happen now: while one server of Cassandra comes back, the others are needed.
    pub fn allows(&self, fault: Fault) -> bool {
        fault != Fault::StoreNode || self.servers.as_ref().is_some_and(Servers::is_whole)
    }

    /// Lets it happen, undoes it, and waits until all is well.
    pub fn strike(&mut self, fault: Fault) -> anyhow::Result<Struck> {
        self.settle()?;
        let asked = self.cluster.plan.nodes.first().context("a cluster has a node")?;
        let owners = Owners::fetch(asked.ops(), &self.key)?;
        let victim = u8::try_from(self.dice.between((1, 4)))?;
        let lasts = Duration::from_millis(self.dice.between(LASTS));
        let from = unix();
        self.begin(fault, victim)?;
        let waited = self.play.wait(lasts);
        // Whatever went wrong, nothing is left as it was broken.
        self.undo(fault, victim)?;
        waited?;
        Ok(Struck { fault, victim, from, to: unix(), owners })
    }

    fn begin(&mut self, fault: Fault, victim: u8) -> anyhow::Result<()> {
        let cut = |from: From| self.cuts.cut(&self.cluster.plan, victim, &[from]);
        match fault {
            Fault::Kill => self.cluster.node(victim)?.kill(),
            Fault::Stop => self.cluster.node(victim)?.stop(),
            Fault::CutPeers => cut(From::Peers),
            Fault::OneWay => cut(From::PeersWord),
            Fault::CutStore => cut(From::Store),
            Fault::StoreNode => self.servers()?.kill(victim),
            Fault::ClockJump => {
                let ahead = i64::try_from(self.dice.between((0, 2 * JUMPS)))? - i64::try_from(JUMPS)?;
                self.set_clock(victim, ahead)
            }
        }
    }

    fn undo(&self, fault: Fault, victim: u8) -> anyhow::Result<()> {
        match fault {
            Fault::Kill | Fault::Stop => self.cluster.start_all(),
            Fault::CutPeers | Fault::OneWay | Fault::CutStore => self.cuts.heal(),
            // It takes a minute or more to come back; what happens to nodes meanwhile meets a store that lacks a server.
            Fault::StoreNode => self.servers()?.start(&[victim]),
            Fault::ClockJump => self.set_clock(victim, 0),
        }
    }

    fn servers(&self) -> anyhow::Result<&Servers> {
        self.servers.as_ref().context("no Cassandra server can be killed")
    }

    /// It would end by itself.
    fn set_clock(&self, victim: u8, ahead_ms: i64) -> anyhow::Result<()> {
        let clock =
            json!({ "drill": "nemesis", "harm": { "clock": { "ahead_ms": ahead_ms } }, "for_ms": LASTS.1 })
                .to_string();
        let ops = Client::new(self.cluster.node(victim)?.slot.ops());
        let answer = ops.send("POST", "/v1/drill", (Some(&self.key), Some(&clock)))?;
        ensure!(answer.status == 204, "the clock of node {victim}: {} {}", answer.status, answer.body);
        Ok(())
    }

    /// Whoever gave up is started again, as a supervisor of processes does.
    fn settle(&self) -> anyhow::Result<()> {
        for _ in 1..SETTLES {
            self.cluster.start_all()?;
            if ready::at_work(self.cluster).is_ok() {
                return Ok(());
            }
        }
        self.cluster.start_all()?;
        ready::at_work(self.cluster).map(|_| ())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_gives_the_same_row_again_and_leaves_nothing_out() {
        let row = |seed| Dice(seed).shuffled(Fault::all(true));
        assert_eq!(row(7), row(7));
        assert!((1..9).any(|seed| row(seed) != row(7)));
        let mut sorted = row(3);
        sorted.sort_unstable();
        assert_eq!(sorted, Fault::all(true));
        assert_eq!(Fault::all(false).len(), 6);
    }
}
