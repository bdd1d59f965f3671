//! `cargo xtask cluster`: manages a local cluster of Holdfast processes on a real Cassandra. The processes
//! listen only on loopback addresses, and the command never stops a process that another program started.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::cluster::{key, node, ready, snapshot};
use holdfast_testkit::process::State;
use holdfast_testkit::step;

use crate::binaries::{self, Profile};
use crate::providers;

/// The local cluster's name. It determines the names of the cluster's keyspace and directory.
const CLUSTER_NAME: &str = "cluster";

/// Manage a Holdfast cluster on this machine, and inject faults.
#[derive(Debug, clap::Args)]
#[command(after_help = "Each node is a process with its own directory in target/cluster.
A node's ports are chosen at its first start and never change.
`up` starts Cassandra and `down` stops it, unless HOLDFAST_CASSANDRA=host:port,... names an existing cluster.

Examples:
  cargo xtask cluster up
  cargo xtask cluster kill 2 && cargo xtask cluster restart 2
  cargo xtask cluster stop 3; sleep 10; cargo xtask cluster cont 3
  cargo xtask cluster add
  cargo xtask cluster down --erase")]
pub struct Args {
    #[command(subcommand)]
    what: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Start the nodes that are not running, wait until the cluster is stable, and print its URLs
    Up(Up),
    /// Stop all nodes and any Cassandra servers that `up` started; keep the data
    Down {
        /// Also delete the nodes' data; the next `up --fresh` deletes the data in Cassandra
        #[arg(long)]
        erase: bool,
    },
    /// Show the status of each node
    Status,
    /// Send SIGKILL and wait until the process has exited
    Kill(Nodes),
    /// Send SIGSTOP: connections stay open, but nothing responds
    Stop(Nodes),
    /// Send SIGCONT
    Cont(Nodes),
    /// Restart nodes (gracefully, if they are running) and wait until the cluster is stable
    Restart(Nodes),
    /// Add a node and wait until it has its share of the shards
    Add,
    /// Stop nodes gracefully and remove them from the cluster
    Remove(Nodes),
}

#[derive(Debug, clap::Args)]
struct Up {
    /// Number of nodes in a new cluster
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=9))]
    nodes: u8,
    /// Number of Cassandra servers to start
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=3))]
    cassandra: u8,
    /// Discard the data of the previous run
    #[arg(long)]
    fresh: bool,
    /// Use TLS between the nodes of a new cluster, with generated certificates
    #[arg(long)]
    tls: bool,
    /// Number of edges (processes that serve only customers) in a new cluster
    #[arg(long, default_value_t = 0, value_parser = clap::value_parser!(u8).range(0..=4))]
    edges: u8,
    /// Initial contact center configuration [default: the demo]
    #[arg(long, value_name = "FILE")]
    center: Option<PathBuf>,
    #[command(flatten)]
    program: BinaryChoice,
}

/// Selects the binary that the nodes run.
#[derive(Debug, Clone, clap::Args)]
pub struct BinaryChoice {
    /// Use this binary instead of building Holdfast
    #[arg(long, value_name = "FILE", env = "HOLDFAST_BINARY")]
    binary: Option<PathBuf>,
    /// Build without optimizations: quicker to build, slower to run
    #[arg(long)]
    debug: bool,
}

impl BinaryChoice {
    /// The debug build, which tests use.
    pub const DEBUG: Self = Self { binary: None, debug: true };

    /// Returns the path given with `--binary`. Without that option, builds Holdfast.
    pub fn path(&self) -> anyhow::Result<PathBuf> {
        if let Some(binary) = &self.binary {
            ensure!(binary.is_file(), "{} is not an executable", binary.display());
            return Ok(std::path::absolute(binary)?);
        }
        binaries::build("holdfast", self.profile(), &[])
    }

    /// Returns the path of the provider simulator. With `--binary`, the simulator must be in the same
    /// directory as that file. Otherwise, this function builds the simulator.
    pub fn simulator_path(&self) -> anyhow::Result<PathBuf> {
        match &self.binary {
            Some(binary) => Ok(std::path::absolute(binary)?.with_file_name(providers::BINARY)),
            None => providers::build(self.profile()),
        }
    }

    /// Builds a binary that simulates a later release, and stores it as `holdfast-next` beside the normal
    /// binary.
    pub fn build_next_release(&self) -> anyhow::Result<PathBuf> {
        let built = binaries::build("holdfast", self.profile(), &["--features", "next"])?;
        let next = built.with_file_name("holdfast-next");
        std::fs::rename(built, &next).context("cannot save the binary of the later release")?;
        Ok(next)
    }

    fn profile(&self) -> Profile {
        if self.debug { Profile::Debug } else { Profile::Release }
    }
}

#[derive(Debug, clap::Args)]
struct Nodes {
    /// Node numbers
    #[arg(required = true, value_name = "N")]
    nodes: Vec<u8>,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let found = || Cluster::find(&Plan::default_folder());
    let each = |nodes: &Nodes, act: fn(node::Node<'_>) -> anyhow::Result<()>| {
        let cluster = found()?;
        nodes.nodes.iter().try_for_each(|number| act(cluster.node(*number)?))
    };
    match &args.what {
        Action::Up(args) => up(args),
        Action::Down { erase } => down(*erase),
        Action::Status => status(&found()?),
        Action::Kill(nodes) => each(nodes, |node| node.kill()),
        Action::Stop(nodes) => each(nodes, |node| node.pause()),
        Action::Cont(nodes) => each(nodes, |node| node.resume()),
        Action::Restart(nodes) => {
            each(nodes, |node| node.terminate())?;
            let cluster = found()?;
            nodes.nodes.iter().try_for_each(|number| cluster.start(*number))?;
            settle(&cluster)
        }
        Action::Add => {
            let mut cluster = found()?;
            let number = cluster.add_node()?;
            eprintln!("--- node {number} joins; its log is {}", cluster.node(number)?.log_path().display());
            settle(&cluster)
        }
        Action::Remove(nodes) => {
            let mut cluster = found()?;
            nodes.nodes.iter().try_for_each(|number| cluster.remove_node(*number))?;
            settle(&cluster)
        }
    }
}

fn settle(cluster: &Cluster) -> anyhow::Result<()> {
    let took = ready::wait_until_settled(cluster)?;
    eprintln!("    settled after {:.1} s", took.as_secs_f64());
    Ok(())
}

fn up(args: &Up) -> anyhow::Result<()> {
    let binary = args.program.path()?;
    let previous = Plan::load(&Plan::default_folder())?;
    let plan = match previous {
        Some(mut plan) if !args.fresh => {
            plan.binary = binary;
            plan
        }
        previous => {
            if let Some(previous) = previous {
                let previous = Cluster::from_plan(previous, false);
                ensure!(
                    !previous.is_running(),
                    "a cluster is already running: run `cargo xtask cluster down` first"
                );
                previous.erase()?;
            }
            let store = Store::from_env(CLUSTER_NAME)
                .map_or_else(|| Store::start_servers(args.cassandra, CLUSTER_NAME), Ok)?;
            let mut plan = Plan::allocate(Plan::default_folder(), (binary, store), args.nodes)?;
            plan.has_peer_tls = args.tls;
            plan.set_edges(args.edges);
            set_center(&mut plan, args.center.as_deref())?;
            plan
        }
    };
    plan.save()?;
    plan.store.apply_schema(&plan.binary, args.fresh)?;
    let cluster = Cluster::from_plan(plan, false);
    eprintln!(
        "--- start {} nodes; logs: {}/n*/node.log",
        cluster.node_numbers().len(),
        cluster.plan.folder.display()
    );
    let took = cluster.up()?;
    eprintln!("    settled after {:.1} s: all shards are served", took.as_secs_f64());
    print_urls(&cluster);
    Ok(())
}

/// Sets the initial configuration to `file`. Without a file, uses the demo configuration plus a generated API
/// key.
fn set_center(plan: &mut Plan, file: Option<&Path>) -> anyhow::Result<()> {
    if let Some(file) = file {
        plan.center_file = std::path::absolute(file)?;
        return Ok(());
    }
    std::fs::create_dir_all(&plan.folder)?;
    let demo = std::fs::read_to_string(step::repo_root().join("config").join("demo.toml"))
        .context("cannot read config/demo.toml")?;
    plan.center_file = std::path::absolute(plan.folder.join("center.toml"))?;
    plan.admin_key = Some(key::write_with_admin_key(&plan.binary, demo, &plan.center_file)?);
    Ok(())
}

fn print_urls(cluster: &Cluster) {
    println!("{}", cluster.plan.store.describe());
    for slot in &cluster.plan.nodes {
        println!(
            "{}  customers http://{}/?service=support  agents http://{}/  metrics http://{}/metrics",
            slot.name(),
            slot.public(),
            slot.staff(),
            slot.ops()
        );
    }
    for slot in &cluster.plan.edges {
        let name = slot.name();
        let public = slot.public();
        let ops = slot.ops();
        println!("{name}  customers http://{public}/?service=support  metrics http://{ops}/metrics");
    }
    if let (Some(key), Some(slot)) = (&cluster.plan.admin_key, cluster.plan.nodes.first()) {
        println!("agents: ann, ben or sue, password holdfast-demo; any node serves any client");
        println!(
            "operators: HOLDFAST_KEY={key} HOLDFAST_OPS_URL=http://{} holdfast cluster status",
            slot.ops()
        );
    }
}

fn down(erase: bool) -> anyhow::Result<()> {
    let Some(plan) = Plan::load(&Plan::default_folder())? else {
        eprintln!("--- there is no cluster");
        return Ok(());
    };
    let cluster = Cluster::from_plan(plan, false);
    eprintln!(
        "--- stop {} nodes, and any Cassandra servers that were started for them",
        cluster.node_numbers().len()
    );
    cluster.stop_all()?;
    cluster.plan.store.stop()?;
    if erase {
        cluster.erase()?;
    }
    Ok(())
}

fn status(cluster: &Cluster) -> anyhow::Result<()> {
    println!("{}", cluster.plan.store.describe());
    for node in cluster.nodes() {
        let state = match node.state() {
            State::Running => node.snapshot().map_or_else(
                |error| format!("does not respond: {error:#}"),
                |snapshot| describe_node(&snapshot),
            ),
            State::Paused => "is stopped".to_owned(),
            State::Gone => "is not running".to_owned(),
        };
        let process_info =
            node.pid_and_memory().map_or(String::new(), |(pid, memory)| format!(", pid {pid}, {memory} MiB"));
        println!(
            "node {} {} {state}{process_info}, {}",
            node.slot.number,
            node.slot.public(),
            node.log_path().display()
        );
    }
    for edge in cluster.edges() {
        let describe_links = |snapshot: snapshot::Snapshot| {
            format!("connected to {} nodes", snapshot.count("holdfast_edge_nodes_heard"))
        };
        let state = match edge.state() {
            State::Running => {
                edge.snapshot().map_or_else(|error| format!("does not respond: {error:#}"), describe_links)
            }
            State::Paused => "is stopped".to_owned(),
            State::Gone => "is not running".to_owned(),
        };
        println!("edge {} {} {state}, {}", edge.slot.number, edge.slot.public(), edge.log_path().display());
    }
    if cluster.nodes().all(|node| node.state() == State::Gone) {
        println!("the cluster is down; `cargo xtask cluster up` starts it");
        return Ok(());
    }
    match ready::check_settled(cluster) {
        Ok(()) => println!("settled"),
        Err(reason) => println!("not settled: {reason:#}"),
    }
    Ok(())
}

fn describe_node(snapshot: &snapshot::Snapshot) -> String {
    let ready = if snapshot.is_ready { "is ready" } else { "is not ready" };
    let leads = if snapshot.is_leader() { ", is the leader" } else { "" };
    format!("{ready}{leads}, {} shards, knows {} nodes", snapshot.owned_shards(), snapshot.nodes_up())
}
