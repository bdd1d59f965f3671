//! `holdfast cluster`: shows the cluster's status, and promotes, drains and removes nodes. Any running node
//! accepts these requests, and decides whether a change is allowed.

mod alerts;
mod table;
#[cfg(test)]
mod tests;

use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::{Args, Subcommand};
use holdfast_base::limits;

use super::Remote;
use super::remote::{NodeClient, block_on};
use super::schema::{self, KeyspaceOptions};
use crate::exit::Exit;
use crate::ops::cluster::Report;

/// Subcommands of `cluster`.
#[derive(Debug, Subcommand)]
pub enum Cluster {
    /// Show nodes, shards, Raft, the store, recent failovers and alerts. Exits with 1 if a shard has no
    /// owner, there is no leader (no quorum), or the store is unavailable.
    Status(Status),
    /// Make a node a Raft voter. Rarely needed: voters are chosen and replaced automatically.
    Promote(NodeOptions),
    /// Move all shards off a node, for example before maintenance. Waits until the node has no shards.
    Drain(Drain),
    /// Let a drained node accept shards again. The node rejoins the cluster as if it had restarted.
    Undrain(NodeOptions),
    /// Remove a node that is permanently stopped.
    Remove(NodeOptions),
    /// Allow a new bootstrap after all Raft directories were lost. Connects to the store, not to a node.
    #[command(after_help = REFOUND_HELP)]
    Refound {
        /// The lost cluster's generation number. The number is in the logs of the waiting nodes
        #[arg(value_name = "GENERATION")]
        lost: u32,
        /// The store.
        #[command(flatten)]
        at: KeyspaceOptions,
    },
}

const REFOUND_HELP: &str = "\
Nodes with cluster.found = \"once\" bootstrap a cluster only once. If that cluster is lost, they wait for it
indefinitely. This command allows another bootstrap. All conversations are recovered from the store. If a node
of the old cluster still has its Raft directory, start that node instead of running this command.

Example:
  holdfast cluster refound 1";

/// Options of `cluster status`.
#[derive(Debug, Args)]
pub struct Status {
    /// Print the full status as JSON, in the format of /cluster.json
    #[arg(long)]
    pub json: bool,
    /// Also list the alerts that are firing in this Prometheus
    #[arg(long, value_name = "URL", env = "HOLDFAST_PROMETHEUS_URL", hide_env_values = true)]
    pub prometheus: Option<String>,
    /// The node to ask.
    #[command(flatten)]
    pub node: Remote,
}

/// Options of a subcommand that changes one node.
#[derive(Debug, Args)]
pub struct NodeOptions {
    /// Name of the node [node.name]
    #[arg(value_name = "NODE")]
    pub name: String,
    /// The node to ask.
    #[command(flatten)]
    pub node: Remote,
}

/// Options of `cluster drain`.
#[derive(Debug, Args)]
pub struct Drain {
    /// Return immediately instead of waiting until the node has no shards
    #[arg(long)]
    pub no_wait: bool,
    /// Timeout in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 120)]
    pub within: u64,
    /// The node to drain.
    #[command(flatten)]
    pub whom: NodeOptions,
}

/// Runs a subcommand of `cluster`.
pub fn run(command: &Cluster) -> anyhow::Result<Exit> {
    match command {
        Cluster::Status(options) => status(options),
        Cluster::Promote(target) => change_node("promote", target, "is a Raft voter"),
        Cluster::Undrain(target) => change_node("undrain", target, "accepts shards again"),
        Cluster::Remove(target) => change_node("remove", target, "is no longer a member"),
        Cluster::Drain(options) => drain(options),
        Cluster::Refound { lost, at } => block_on(schema::abandon_generation(at.settings()?, *lost)),
    }
}

fn status(options: &Status) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.node)?;
    let firing = options.prometheus.as_deref().map(|url| block_on(alerts::fetch_firing(url)));
    let summary = alerts::render(firing.as_ref());
    let status = block_on(node.get::<serde_json::Value>("/cluster.json", &[("probe", "true")]));
    if firing.as_ref().is_some_and(|firing| status.is_err() || (options.json && firing.is_err())) {
        eprintln!("{summary}");
    }
    let mut status = status?;
    let report = parse_report(&status.to_string())?;
    if let (Some(Ok(firing)), Some(fields)) = (firing, status.as_object_mut()) {
        fields.insert("alerts".to_owned(), firing.into());
    }
    if options.json {
        println!("{status}");
    } else {
        println!("{}\n{summary}", table::render(&report));
    }
    Ok(if is_serving(&report) { Exit::Success } else { Exit::Failed })
}

fn parse_report(text: &str) -> anyhow::Result<Report> {
    serde_json::from_str(text).context("cannot parse the node's response; does it run a different release?")
}

/// Whether there is a leader, every shard has an owner, and the store is available.
fn is_serving(report: &Report) -> bool {
    report.raft.leader.is_some()
        && report.shards.iter().all(|shard| shard.owner.is_some())
        && report.store.as_ref().is_none_or(|store| store.error.is_none())
}

fn change_node(action: &str, target: &NodeOptions, result: &str) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&target.node)?;
    let changed = block_on(node.change_node(action, &target.name))?;
    println!("{} {result}{}", target.name, if changed { "" } else { " (unchanged)" });
    Ok(Exit::Success)
}

fn drain(options: &Drain) -> anyhow::Result<Exit> {
    let node = NodeClient::from_options(&options.whom.node)?;
    let name = &options.whom.name;
    block_on(async {
        node.change_node("drain", name).await?;
        if options.no_wait {
            println!("{name} is handing over its shards");
            return Ok(Exit::Success);
        }
        let within = Duration::from_secs(options.within);
        match tokio::time::timeout(within, wait_until_drained(&node, name)).await {
            Ok(done) => done?,
            Err(_) => {
                bail!("{name} still has shards after {} s; the drain continues", options.within)
            }
        }
        println!("{name} is drained; to undo this, run: holdfast cluster undrain {name}");
        Ok(Exit::Success)
    })
}

/// Polls until the node called `name` has no shards. Prints each change in the number of remaining shards.
async fn wait_until_drained(node: &NodeClient, name: &str) -> anyhow::Result<()> {
    let mut ticks = tokio::time::interval(limits::DRAIN_POLL_INTERVAL);
    let mut last_printed = usize::MAX;
    loop {
        ticks.tick().await;
        let report = parse_report(&node.cluster_report().await?)?;
        let found = report.nodes.iter().find(|found| found.name == name);
        let left = found.with_context(|| format!("{name} is no longer a member"))?.shards;
        if left == 0 {
            return Ok(());
        }
        if left != last_printed {
            eprintln!("{name} has {left} shards left to hand over");
            last_printed = left;
        }
    }
}
