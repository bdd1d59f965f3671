//! `cargo xtask drill actions`: checks promise P15. In each round, a group of conversations with one owner
//! reaches the same step of an action, and that owner fails. The journals are then compared with the
//! receiver's own log. Before that, tools of the official MCP SDKs fail in every way that they can report.

mod order;
mod restore;
mod shop;
mod verdict;

use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::{Wait, pause};

use self::order::{Clients, Kind, Order};
use self::shop::{HoldPoint, RELEASE_SPREAD, Shop};
use super::cut::{CutTarget, Partitioner};
use super::observe::owners::Owners;
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::load::center;
use crate::report::Report;

const NODES: u8 = 3;
/// With the other orders of a round, this stays within the 64 concurrent requests to one bot or receiver.
const ROUND_WRITES_MAX: u32 = 46;
const FAULTS: [Fault; 3] = [Fault::Kill, Fault::Freeze, Fault::Partition];
/// How long a fault lasts after the takeover, so that the new owner acts before the old one returns.
const FAULT_TIME_AFTER_TAKEOVER: Duration = Duration::from_secs(3);
/// The longest wait for a step. A debug build on a busy machine is slow.
const STEP_WAIT: Wait = Wait::within(Duration::from_secs(240));

/// Kill, freeze and partition the owner at every step of an action, and restore a backup with open actions.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "The drill needs root for its partitions, and starts its own Cassandra. It installs the MCP SDKs
with pip and npm. The node logs, and the evidence of a failed run, are in target/drill/actions. Exits with 1 if
a write arrived twice or unapproved, or if a journal disagrees with the receiver's log.

Examples:
  cargo xtask drill actions
  cargo xtask drill actions --writes 150 --debug"
)]
pub struct Args {
    /// The least number of approved writes
    #[arg(long, default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..))]
    writes: u32,
    #[command(flatten)]
    program: BinaryChoice,
}

#[derive(Clone, Copy, Debug)]
enum Fault {
    Kill,
    Freeze,
    /// From the other nodes. It still reaches the store and the receiver.
    Partition,
}

struct Drill<'a> {
    cluster: &'a Cluster,
    partitioner: &'a Partitioner,
    admin_key: &'a str,
    shop: &'a Shop,
    clients: Clients,
    orders: Vec<Order>,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let binary = args.program.path()?;
    let home = drill_dir().join("actions");
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let mut sdks = Command::new(holdfast_testkit::step::repo_root().join("tests/interop/outbound/run.sh"));
    let status = sdks.arg("mcp-failures").env("HOLDFAST_BIN", &binary).status()?;
    ensure!(status.success(), "the check with the official MCP SDKs failed");
    let (store, cassandra) = testbed::ensure_store(1, Duration::ZERO)?;
    let cassandra = cassandra.context("the restore needs a server of its own: unset HOLDFAST_CASSANDRA")?;
    store.apply_schema(&binary, true)?;
    let shop = Shop::start()?;
    let file = home.join("center.toml");
    std::fs::write(&file, shop.configuration(&center::password_hash(&binary)?))?;
    let mut plan = testbed::plan_cluster(home.join("cluster"), (binary, store), NODES)?;
    plan.has_own_group_ids = true;
    let partitioner = Partitioner::install(&plan)?;
    let (guard, key) = testbed::start_cluster(plan, &file)?;
    let clients = Clients::sign_in(&guard.0)?;
    let mut drill = Drill {
        cluster: &guard.0,
        partitioner: &partitioner,
        admin_key: &key,
        shop: &shop,
        clients,
        orders: Vec::new(),
    };

    drill.restore(&cassandra, &home.join("backup")).context("in the restore")?;
    let mut evidence = drill.take_evidence()?;

    let cases: Vec<_> =
        HoldPoint::ALL.into_iter().flat_map(|step| FAULTS.map(|fault| (step, fault))).collect();
    let writes = args.writes.div_ceil(u32::try_from(cases.len())?).min(ROUND_WRITES_MAX);
    let rounds = cases.len().max(usize::try_from(args.writes.div_ceil(writes))?);
    for (round, (step, fault)) in cases.into_iter().cycle().take(rounds).enumerate() {
        // Three faults on three nodes: the offset gives each fault every victim.
        let victim = 1 + u8::try_from((round + round / FAULTS.len()) % usize::from(NODES))?;
        eprintln!("--- round {} of {rounds}: {fault:?} node {victim} at {step:?}", round + 1);
        drill.run_round(writes, step, fault, victim).with_context(|| format!("{fault:?} at {step:?}"))?;
    }
    evidence.extend(drill.take_evidence()?);
    // A request may have arrived late, or again after the restore.
    evidence.iter_mut().for_each(|order| order.requests = shop.requests(order.number));

    let mut report = Report::new("actions");
    report.headline("faults", rounds as f64, "faults");
    verdict::evaluate(&evidence, args.writes, &mut report);
    if report.has_missed_bound() {
        std::fs::write(home.join("evidence.txt"), format!("{evidence:#?}"))?;
    }
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

impl Drill<'_> {
    fn run_round(&mut self, writes: u32, step: HoldPoint, fault: Fault, victim: u8) -> anyhow::Result<()> {
        let others = [
            (Kind::Idempotent, writes.div_ceil(5)),
            (Kind::Failing, 4),
            (Kind::Unconfirmed, 2),
            (Kind::Unapproved, 2),
        ];
        let kinds = [(Kind::Write, writes)].into_iter().chain(others);
        let kinds = kinds.flat_map(|(kind, count)| (0..count).map(move |_| kind));
        let owners = self.owners(victim)?;
        let open =
            |kind| Order::open(&self.clients, self.shop, kind, |shard| owners.owner(shard) == Some(victim));
        let orders = kinds.map(open).collect::<anyhow::Result<Vec<_>>>()?;
        self.shop.hold_at(step);
        std::thread::scope(|scope| {
            let (clients, shop) = (&self.clients, self.shop);
            let run = |order| scope.spawn(move || Order::run(order, clients, shop));
            let threads: Vec<_> = orders.iter().map(run).collect();
            let injected = self.inject(orders.len(), step, fault, victim);
            self.shop.release();
            let mut results =
                threads.into_iter().map(|thread| thread.join().expect("an order does not panic"));
            injected.and(results.try_for_each(|result| result))
        })?;
        self.orders.extend(orders);
        ready::wait_until_settled(self.cluster).map(drop)
    }

    /// Waits until all orders are at the step, and fails their owner as they pass it.
    fn inject(&self, orders: usize, step: HoldPoint, fault: Fault, victim: u8) -> anyhow::Result<()> {
        STEP_WAIT
            .until("all orders to reach the step", || Ok((self.shop.held_count() >= orders).then_some(())))?;
        if step != HoldPoint::Request {
            self.shop.release();
            pause(RELEASE_SPREAD / 2);
        }
        let node = self.cluster.node(victim)?;
        match fault {
            Fault::Kill => node.kill()?,
            Fault::Freeze => node.pause()?,
            Fault::Partition => self.partitioner.cut(&self.cluster.plan, victim, &[CutTarget::Peers])?,
        }
        STEP_WAIT.retry("the takeover", || {
            let owners = self.owners(victim % NODES + 1)?;
            ensure!(
                owners.by_shard().iter().all(|owner| owner.is_some_and(|owner| owner != victim)),
                "not yet"
            );
            Ok(())
        })?;
        pause(FAULT_TIME_AFTER_TAKEOVER);
        self.shop.release();
        self.partitioner.heal()?;
        self.cluster.start_all()
    }

    fn owners(&self, node: u8) -> anyhow::Result<Owners> {
        STEP_WAIT.retry("the owners", || Owners::fetch(self.cluster.plan.slot(node)?.ops(), self.admin_key))
    }

    /// Takes the finished orders, and reads their journals.
    fn take_evidence(&mut self) -> anyhow::Result<Vec<verdict::Evidence>> {
        eprintln!("--- reading {} journals", self.orders.len());
        std::mem::take(&mut self.orders).iter().map(|order| order.evidence(&self.clients)).collect()
    }
}
