//! When a cluster is ready: every CQL port answers, all nodes see each other, writes reach what they must reach. Never
//! waits without an end.

use std::net::TcpStream;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use super::cluster::Cluster;
use super::cql::{Client, Consistency};
use crate::process::State;
use crate::wait::{Wait, now, pause};

/// Longest wait: three servers on a busy machine of two cores take a minute.
const PATIENCE: Duration = Duration::from_secs(240);
/// How often progress is shown.
const SHOWN: Duration = Duration::from_secs(10);
/// Between two looks.
const LOOK: Duration = Duration::from_millis(100);

/// What is kept for a server that is away lies in a file after this time: `hints_flush_period`, and as much again.
const KEPT: Duration = Duration::from_secs(2);

/// Where probes write.
const KEYSPACE: &str = "holdfast_probe";

/// Waits until the given nodes serve. If all nodes of the cluster run, each has to reach each; else writes at quorum.
pub fn wait(cluster: &Cluster, nodes: &[u8]) -> anyhow::Result<Duration> {
    let began = now();
    let mut shown = began;
    let mut silent = nodes.to_vec();
    let mut known = false;
    loop {
        silent.retain(|node| {
            let listens = listens(cluster, *node);
            if listens {
                eprintln!("    node {node} listens after {:.1} s", began.elapsed().as_secs_f64());
            }
            !listens
        });
        let Err(trouble) = look(cluster, nodes, &mut known) else { return Ok(began.elapsed()) };
        cluster.alive(nodes)?;
        if began.elapsed() > PATIENCE {
            let folder = cluster.layout.folder();
            bail!("not ready after {PATIENCE:?}: {trouble:#}; the logs are in {}", folder.display());
        }
        if shown.elapsed() > SHOWN {
            shown = now();
            eprintln!("    {:.0} s: {trouble:#}", began.elapsed().as_secs_f64());
        }
        pause(LOOK);
    }
}

/// One look at all nodes, which were ready before.
pub fn is_whole(cluster: &Cluster) -> bool {
    let nodes: Vec<u8> = cluster.nodes().collect();
    look(cluster, &nodes, &mut true).is_ok()
}

/// Waits until no server keeps anything for another one.
pub fn caught_up(cluster: &Cluster) -> anyhow::Result<Duration> {
    let began = now();
    pause(KEPT);
    while let Some(node) = cluster.nodes().find(|node| cluster.server(*node).keeps_hints()) {
        ensure!(began.elapsed() < PATIENCE, "node {node} still has undelivered hints after {PATIENCE:?}");
        pause(LOOK);
    }
    Ok(began.elapsed())
}

fn listens(cluster: &Cluster, node: u8) -> bool {
    TcpStream::connect_timeout(&cluster.layout.cql(node), LOOK).is_ok()
}

/// One look; an error says what is still missing. `known` remembers that the probe's table is there.
fn look(cluster: &Cluster, nodes: &[u8], known: &mut bool) -> anyhow::Result<()> {
    let whole =
        cluster.nodes().all(|node| cluster.server(node).state() == State::Running && !cluster.is_cut(node));
    let looked_at = if whole { cluster.nodes().collect() } else { nodes.to_vec() };
    let reach = if whole { Consistency::All } else { Consistency::Quorum };
    let mut clients = Vec::new();
    for node in looked_at {
        let client = cluster.connect(node).with_context(|| format!("node {node} does not serve yet"))?;
        clients.push((node, client));
    }
    for (node, client) in &mut clients {
        peers(client, cluster.settings.nodes).with_context(|| format!("node {node}"))?;
    }
    if let Some((_, first)) = clients.first_mut().filter(|_| !*known) {
        create(first, cluster.settings.nodes)?;
        *known = true;
    }
    for (node, client) in &mut clients {
        let write = format!("INSERT INTO {KEYSPACE}.probe (node, at) VALUES ({node}, 0)");
        client.run(&write, reach).with_context(|| format!("node {node} does not reach the others yet"))?;
    }
    Ok(())
}

/// Whether a node knows all others, and all have the same schema.
fn peers(client: &mut Client, nodes: u8) -> anyhow::Result<()> {
    let others = agreeing_peers(client)?;
    ensure!(others + 1 == usize::from(nodes), "sees {others} of {} others", nodes - 1);
    Ok(())
}

/// Waits until all servers have applied a schema change.
pub fn wait_for_schema(client: &mut Client) -> anyhow::Result<()> {
    Wait::within(PATIENCE).every(200).retry("schema agreement", || agreeing_peers(client).map(drop))
}

/// The number of a server's peers, which must all have its schema.
fn agreeing_peers(client: &mut Client) -> anyhow::Result<usize> {
    let own = client.run("SELECT schema_version FROM system.local", Consistency::One)?;
    let others = client.run("SELECT schema_version FROM system.peers", Consistency::One)?;
    ensure!(others.iter().all(|other| Some(other) == own.first()), "has not reached schema agreement");
    Ok(others.len())
}

fn create(client: &mut Client, nodes: u8) -> anyhow::Result<()> {
    let there = format!("SELECT table_name FROM system_schema.tables WHERE keyspace_name = '{KEYSPACE}'");
    if !client.run(&there, Consistency::One)?.is_empty() {
        return Ok(());
    }
    let strategy = format!("{{'class': 'NetworkTopologyStrategy', 'datacenter1': {nodes}}}");
    client.run(
        &format!("CREATE KEYSPACE IF NOT EXISTS {KEYSPACE} WITH replication = {strategy}"),
        Consistency::One,
    )?;
    let table = format!("CREATE TABLE IF NOT EXISTS {KEYSPACE}.probe (node int PRIMARY KEY, at bigint)");
    client.run(&table, Consistency::One)?;
    Ok(())
}
