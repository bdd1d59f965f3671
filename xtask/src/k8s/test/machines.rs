//! The steps that freeze, disconnect, power off or drain a machine. Each step chooses the machine with the
//! most customers. The machine that runs the only Cassandra server is never chosen.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::pods::{self, Pod};
use super::step::{NODES, delete};
use crate::drill::play::LoadProcess;
use crate::k8s::cluster::node::Node;
use crate::k8s::cluster::ready::kubectl;

/// How long a machine stays unavailable. This time is long enough for Kubernetes to notice the outage.
const OUTAGE_TIME: Duration = Duration::from_secs(20);
/// The minimum number of customers on the victim's edge before the outage. An outage of an unused edge would
/// affect no client.
const VICTIM_CUSTOMERS_MIN: usize = 10;

type NodeAction = fn(Node) -> anyhow::Result<()>;

/// The machine that fails, with the Holdfast node and any edge that run on it.
struct Victim {
    machine: Node,
    node: Pod,
    edge: Option<Pod>,
}

impl Victim {
    fn choose() -> anyhow::Result<Self> {
        let store: Vec<_> =
            pods::matching("app=cassandra")?.into_iter().filter_map(|pod| pod.machine).collect();
        let mut edges = pods::edges()?;
        edges.sort_by_key(|edge| std::cmp::Reverse(edge.public_connections()));
        let beside = pods::nodes()?.into_iter().filter_map(|node| Some((node.machine?, node)));
        let each = beside.filter(|(machine, _)| !store.contains(machine)).map(|(machine, node)| {
            let edge = edges.iter().find(|edge| edge.machine == Some(machine)).cloned();
            Self { machine, node, edge }
        });
        let rank = |victim: &Self| victim.edge.as_ref().map(Pod::public_connections);
        each.max_by_key(rank).context("expected a machine that runs a Holdfast node but no Cassandra")
    }

    /// If the victim's edge has too few customers, moves more customers to that edge by gracefully deleting
    /// the other edges. Earlier steps may have left this edge without customers, because clients that have
    /// reconnected to another edge stay there.
    fn attract_customers(&self, load: &mut LoadProcess) -> anyhow::Result<()> {
        let Some(edge) = self.edge.as_ref().filter(|edge| edge.public_connections() < VICTIM_CUSTOMERS_MIN)
        else {
            return Ok(());
        };
        for other in pods::edges()?.iter().filter(|other| other.name != edge.name) {
            delete("pod", &other.name)?;
        }
        pods::wait_for_customers(edge, VICTIM_CUSTOMERS_MIN, &mut || load.ensure_running())?;
        pods::wait_for_recovery(NODES, &mut || load.ensure_running())
    }
}

/// Makes a machine unavailable for a while, and restores it.
pub fn outage(load: &mut LoadProcess, fail: NodeAction, restore: NodeAction) -> anyhow::Result<()> {
    let victim = Victim::choose()?;
    let also = victim.edge.as_ref().map_or_else(String::new, |edge| format!(" and {}", edge.name));
    eprintln!("--- machine {}, with {}{also}", victim.machine.0, victim.node.name);
    victim.attract_customers(load)?;
    fail(victim.machine)?;
    let mut result = pods::wait_until_unrouted(victim.machine, &mut || load.ensure_running());
    result = result.and_then(|()| pods::wait_for_takeover(&victim.node, &mut || load.ensure_running()));
    result = result.and_then(|()| load.wait(OUTAGE_TIME));
    // Restore the machine even after an error, because the next steps need all machines.
    restore(victim.machine)?;
    result
}

pub fn drain() -> anyhow::Result<()> {
    let Victim { machine, node, .. } = Victim::choose()?;
    let name = machine.machine().0;
    let mut drain =
        kubectl(&["drain", &name, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=180s"]);
    let emptied = step::run(&format!("drain {name}, with {}", node.name), &mut drain);
    let back = step::run(&format!("uncordon {name}"), &mut kubectl(&["uncordon", &name]));
    emptied?;
    back?;
    ensure!(pods::nodes()?.len() == NODES, "a pod is missing after the drain");
    Ok(())
}
