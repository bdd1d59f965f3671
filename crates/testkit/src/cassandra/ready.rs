//! Waits until a Cassandra cluster is ready: every CQL port responds, all nodes know each other, and a test
//! write reaches its replicas.

use std::net::TcpStream;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use super::cluster::Cluster;
use super::cql::{Client, Consistency};
use crate::process::State;
use crate::wait::{Wait, now, pause};

/// How long to wait for a cluster. Three servers take a minute to start on a busy machine with two cores.
const READY_TIMEOUT: Duration = Duration::from_secs(240);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The time within which a server writes its pending hints to files: twice `hints_flush_period`.
const HINTS_FLUSH_DELAY: Duration = Duration::from_secs(2);

const PROBE_KEYSPACE: &str = "holdfast_probe";

/// Waits until a test write through each of the given nodes succeeds. If all nodes are running and no link is
/// cut, the write must reach all replicas. Otherwise a quorum is enough.
pub fn wait(cluster: &Cluster, nodes: &[u8]) -> anyhow::Result<Duration> {
    let began = now();
    let mut last_progress = began;
    let mut not_listening = nodes.to_vec();
    let mut has_table = false;
    loop {
        not_listening.retain(|node| {
            let listens = is_listening(cluster, *node);
            if listens {
                eprintln!("    node {node} listens after {:.1} s", began.elapsed().as_secs_f64());
            }
            !listens
        });
        let Err(error) = probe(cluster, nodes, &mut has_table) else { return Ok(began.elapsed()) };
        cluster.check_alive(nodes)?;
        if began.elapsed() > READY_TIMEOUT {
            let folder = cluster.layout.folder();
            bail!("not ready after {READY_TIMEOUT:?}: {error:#}; the logs are in {}", folder.display());
        }
        if last_progress.elapsed() > PROGRESS_INTERVAL {
            last_progress = now();
            eprintln!("    {:.0} s: {error:#}", began.elapsed().as_secs_f64());
        }
        pause(POLL_INTERVAL);
    }
}

/// Probes all nodes once. The cluster must have been ready once before, because only [`wait`] creates the
/// probe's table.
pub fn is_healthy(cluster: &Cluster) -> bool {
    let nodes: Vec<u8> = cluster.nodes().collect();
    probe(cluster, &nodes, &mut true).is_ok()
}

/// Waits until no server has undelivered hints.
pub fn wait_for_hints(cluster: &Cluster) -> anyhow::Result<Duration> {
    let began = now();
    pause(HINTS_FLUSH_DELAY);
    while let Some(node) = cluster.nodes().find(|node| cluster.server(*node).has_pending_hints()) {
        ensure!(
            began.elapsed() < READY_TIMEOUT,
            "node {node} still has undelivered hints after {READY_TIMEOUT:?}"
        );
        pause(POLL_INTERVAL);
    }
    Ok(began.elapsed())
}

fn is_listening(cluster: &Cluster, node: u8) -> bool {
    TcpStream::connect_timeout(&cluster.layout.cql(node), POLL_INTERVAL).is_ok()
}

/// Probes the nodes once. The error says what is still missing. This function sets `has_table` when the
/// probe's table exists, so that later calls do not create the table again.
fn probe(cluster: &Cluster, nodes: &[u8], has_table: &mut bool) -> anyhow::Result<()> {
    let is_healthy =
        cluster.nodes().all(|node| cluster.server(node).state() == State::Running && !cluster.is_cut(node));
    let probed = if is_healthy { cluster.nodes().collect() } else { nodes.to_vec() };
    let consistency = if is_healthy { Consistency::All } else { Consistency::Quorum };
    let mut clients = Vec::new();
    for node in probed {
        let client = cluster.connect(node).with_context(|| format!("node {node} does not serve yet"))?;
        clients.push((node, client));
    }
    for (node, client) in &mut clients {
        check_peers(client, cluster.settings.nodes).with_context(|| format!("node {node}"))?;
    }
    if let Some((_, first)) = clients.first_mut().filter(|_| !*has_table) {
        create_probe_table(first, cluster.settings.nodes)?;
        *has_table = true;
    }
    for (node, client) in &mut clients {
        let write = format!("INSERT INTO {PROBE_KEYSPACE}.probe (node, at) VALUES ({node}, 0)");
        client
            .run(&write, consistency)
            .with_context(|| format!("node {node} does not reach the others yet"))?;
    }
    Ok(())
}

/// Checks that a node knows all other nodes, and that the whole cluster has the same schema.
fn check_peers(client: &mut Client, node_count: u8) -> anyhow::Result<()> {
    let others = agreeing_peers(client)?;
    ensure!(
        others + 1 == usize::from(node_count),
        "the server knows only {others} of its {} peers",
        node_count - 1
    );
    Ok(())
}

/// Waits until all servers have applied a schema change.
pub fn wait_for_schema(client: &mut Client) -> anyhow::Result<()> {
    Wait::within(READY_TIMEOUT).every(200).retry("schema agreement", || agreeing_peers(client).map(drop))
}

/// Counts a server's peers. Fails if any peer has a different schema version than the server.
fn agreeing_peers(client: &mut Client) -> anyhow::Result<usize> {
    let own = client.run("SELECT schema_version FROM system.local", Consistency::One)?;
    let others = client.run("SELECT schema_version FROM system.peers", Consistency::One)?;
    ensure!(
        others.iter().all(|other| Some(other) == own.first()),
        "the servers have different schema versions"
    );
    Ok(others.len())
}

fn create_probe_table(client: &mut Client, node_count: u8) -> anyhow::Result<()> {
    let query =
        format!("SELECT table_name FROM system_schema.tables WHERE keyspace_name = '{PROBE_KEYSPACE}'");
    if !client.run(&query, Consistency::One)?.is_empty() {
        return Ok(());
    }
    let strategy = format!("{{'class': 'NetworkTopologyStrategy', 'datacenter1': {node_count}}}");
    client.run(
        &format!("CREATE KEYSPACE IF NOT EXISTS {PROBE_KEYSPACE} WITH replication = {strategy}"),
        Consistency::One,
    )?;
    let table =
        format!("CREATE TABLE IF NOT EXISTS {PROBE_KEYSPACE}.probe (node int PRIMARY KEY, at bigint)");
    client.run(&table, Consistency::One)?;
    Ok(())
}
