//! Starts, resizes and stops a cluster of nodes on this machine. It signals only processes that it started.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};

use super::node::Node;
use super::plan::Plan;
use super::ready;
use crate::process::State;

/// A local cluster of nodes and edges.
#[derive(Debug, Clone)]
pub struct Cluster {
    pub plan: Plan,
    dies_with_thread: bool,
}

impl Cluster {
    /// A cluster with this plan. With `dies_with_thread`, its processes are killed when the thread that
    /// started them ends.
    pub fn from_plan(plan: Plan, dies_with_thread: bool) -> Self {
        Self { plan, dies_with_thread }
    }

    /// The cluster that was last started in a folder, whether or not it is running.
    pub fn find(folder: &Path) -> anyhow::Result<Self> {
        let plan = Plan::load(folder)?.context("there is no cluster: `cargo xtask cluster up`")?;
        Ok(Self::from_plan(plan, false))
    }

    /// The numbers of its nodes.
    pub fn node_numbers(&self) -> Vec<u8> {
        self.plan.nodes.iter().map(|slot| slot.number).collect()
    }

    /// The node with this number.
    pub fn node(&self, number: u8) -> anyhow::Result<Node<'_>> {
        Ok(Node { plan: &self.plan, slot: self.plan.slot(number)? })
    }

    /// All of its nodes.
    pub fn nodes(&self) -> impl Iterator<Item = Node<'_>> {
        self.plan.nodes.iter().map(|slot| Node { plan: &self.plan, slot: *slot })
    }

    /// All of its edges.
    pub fn edges(&self) -> impl Iterator<Item = Node<'_>> {
        self.plan.edges.iter().map(|slot| Node { plan: &self.plan, slot: *slot })
    }

    /// All processes, with the edges first so that they stop before the nodes.
    fn processes(&self) -> impl Iterator<Item = Node<'_>> {
        self.edges().chain(self.nodes())
    }

    /// Whether any of its processes exists.
    pub fn is_running(&self) -> bool {
        self.processes().any(|node| node.state() != State::Gone)
    }

    /// Starts the processes that are not running, and waits until the cluster has settled.
    pub fn up(&self) -> anyhow::Result<Duration> {
        if self.nodes().all(|node| !node.has_joined()) {
            let bootstrapper = self.nodes().next().context("a cluster has a node")?;
            bootstrapper.start(true, self.dies_with_thread)?;
            let took = ready::wait_for_node(self, bootstrapper.slot.number)?;
            eprintln!(
                "    node {} bootstrapped the cluster after {:.1} s",
                bootstrapper.slot.number,
                took.as_secs_f64()
            );
        }
        self.start_all()?;
        let took = ready::wait_until_settled(self)?;
        self.edges().try_for_each(|edge| edge.start(false, self.dies_with_thread))?;
        Ok(took + ready::wait_for_edges(self)?)
    }

    /// Starts the stopped nodes, and resumes the frozen ones.
    pub fn start_all(&self) -> anyhow::Result<()> {
        for node in self.nodes() {
            match node.state() {
                State::Paused => node.resume()?,
                State::Running | State::Gone => node.start(false, self.dies_with_thread)?,
            }
        }
        Ok(())
    }

    /// Starts a node unless it is running.
    pub fn start(&self, number: u8) -> anyhow::Result<()> {
        self.node(number)?.start(false, self.dies_with_thread)
    }

    /// Like [`Self::start`], but the node may bootstrap a new cluster.
    pub fn start_bootstrapper(&self, number: u8) -> anyhow::Result<()> {
        self.node(number)?.start(true, self.dies_with_thread)
    }

    /// Adds a node and starts it, without waiting until it is ready.
    pub fn add_node(&mut self) -> anyhow::Result<u8> {
        let number = self.plan.add_node()?.number;
        // A removed node with the same number may have left data.
        self.node(number)?.erase()?;
        self.plan.save()?;
        self.start(number)?;
        Ok(number)
    }

    /// Stops a node gracefully, so that it hands over its shards, and removes it from the cluster.
    pub fn remove_node(&mut self, number: u8) -> anyhow::Result<()> {
        ensure!(self.plan.nodes.len() > 1, "cannot remove the last node: use `cargo xtask cluster down`");
        let name = self.node(number)?.slot.name();
        self.node(number)?.terminate()?;
        self.plan.remove_node(number);
        self.plan.save()?;
        self.remove_member(&name)
    }

    /// Runs `holdfast cluster remove` for a stopped node.
    fn remove_member(&self, name: &str) -> anyhow::Result<()> {
        let Some(key) = &self.plan.admin_key else {
            eprintln!("    to remove it, run as an admin: holdfast cluster remove {name}");
            return Ok(());
        };
        let remaining = self.plan.nodes.first().context("a cluster has a node")?;
        let mut remove = Command::new(&self.plan.binary);
        remove.args(["cluster", "remove", name]).env("HOLDFAST_KEY", key);
        remove.env("HOLDFAST_OPS_URL", format!("http://{}", remaining.ops()));
        let done = remove.output().context("holdfast cluster remove cannot be run")?;
        ensure!(
            done.status.success(),
            "cannot remove node {name}: {}",
            String::from_utf8_lossy(&done.stderr)
        );
        Ok(())
    }

    /// Stops all processes gracefully, and kills those that time out.
    pub fn stop_all(&self) -> anyhow::Result<()> {
        self.processes().try_for_each(Node::request_stop)?;
        for node in self.processes() {
            if let Err(error) = node.wait_until_stopped() {
                eprintln!("    {error:#}: killing it");
                node.kill()?;
            }
        }
        Ok(())
    }

    /// Kills all processes.
    pub fn kill_all(&self) -> anyhow::Result<()> {
        self.processes().try_for_each(Node::kill)
    }

    /// Removes the files and data of all nodes, including removed ones. All must be stopped.
    pub fn erase(&self) -> anyhow::Result<()> {
        let all = || self.plan.slots().map(|slot| Node { plan: &self.plan, slot });
        ensure!(all().all(|node| node.state() == State::Gone), "nodes are still running");
        all().try_for_each(Node::erase)
    }
}

/// Kills the cluster's processes when it is dropped.
pub struct KillGuard(pub Cluster);

impl Drop for KillGuard {
    fn drop(&mut self) {
        if let Err(error) = self.0.kill_all() {
            eprintln!("!!! the nodes could not be stopped: {error:#}");
        }
    }
}
