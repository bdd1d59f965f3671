//! `cargo xtask cassandra`: manages real Cassandra servers for development, tests and drills. The servers
//! listen only on loopback addresses, and the command never stops a server that another program started.

use anyhow::Context as _;
use holdfast_testkit::cassandra::cql::Consistency;
use holdfast_testkit::cassandra::{
    Cluster, ClusterLayout, Cut, Settings, Version, ensure_installed, external,
};
use holdfast_testkit::process::State;
use holdfast_testkit::wait::now;

/// Manage local Apache Cassandra servers on loopback addresses, and inject faults.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Servers listen on 127.0.0.1, .2 and .3, port 9042, and are numbered from 1. Java 17, Maven and (for `cut`)
nftables are installed if permissions allow. If HOLDFAST_CASSANDRA=host:port,... names an existing cluster,
`up` checks that cluster and starts nothing.

Examples:
  cargo xtask cassandra up --nodes 1
  cargo xtask cassandra kill 2 && cargo xtask cassandra restart 2
  cargo xtask cassandra cut 3 --one-way out && cargo xtask cassandra heal 3
  cargo xtask cassandra nodetool 1 -- status"
)]
pub struct Args {
    #[command(subcommand)]
    what: Action,
    /// Give the first node the address 127.0.0.K. Clusters with different addresses can run side by side
    #[arg(long, global = true, default_value_t = 1, value_name = "K", env = "HOLDFAST_CASSANDRA_FIRST")]
    #[arg(value_parser = clap::value_parser!(u8).range(1..=250))]
    first: u8,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Start the servers that are not running, wait until quorum writes succeed, and print the contact points
    Up {
        #[command(flatten)]
        settings: Settings,
        /// Discard the data of the previous run
        #[arg(long)]
        fresh: bool,
    },
    /// Download the jars of Cassandra 5.0 if necessary, and print their directory
    Jars,
    /// Stop all nodes and keep their data
    Down {
        /// Also delete the data
        #[arg(long)]
        erase: bool,
    },
    /// Show the status of each node
    Status,
    /// Send SIGKILL and wait until the process has exited
    Kill(Nodes),
    /// Send SIGSTOP
    Pause(Nodes),
    /// Send SIGCONT
    Resume(Nodes),
    /// Start the given nodes again and wait until they are ready
    Restart(Nodes),
    /// Use nftables to cut a node off from the network
    Cut {
        /// Node number
        node: u8,
        #[command(flatten)]
        cut: Cut,
    },
    /// Undo `cut` for the given nodes
    Heal(Nodes),
    /// Undo all faults (heal, resume, restart) and wait until all nodes reach each other
    Mend,
    /// Run Cassandra's own nodetool for a node
    Nodetool {
        /// Node number
        node: u8,
        /// Arguments for nodetool
        #[arg(last = true)]
        arguments: Vec<String>,
    },
}

#[derive(Debug, clap::Args)]
struct Nodes {
    /// Node numbers
    #[arg(required = true, value_name = "N")]
    nodes: Vec<u8>,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let layout = ClusterLayout { first_octet: args.first };
    let found = |nodes: &[u8]| -> anyhow::Result<Cluster> {
        let cluster = Cluster::find(layout)?;
        cluster.require_nodes(nodes)?;
        Ok(cluster)
    };
    let each = |nodes: &Nodes, act: fn(&Cluster, u8) -> anyhow::Result<()>| {
        let cluster = found(&nodes.nodes)?;
        nodes.nodes.iter().try_for_each(|node| act(&cluster, *node))
    };
    match &args.what {
        Action::Up { settings, fresh } => up(layout, settings, *fresh),
        Action::Jars => {
            println!("{}", ensure_installed(Version::V5_0)?.1.display());
            Ok(())
        }
        Action::Down { erase } => down(layout, *erase),
        Action::Status => status(&Cluster::find(layout)?),
        Action::Kill(nodes) => each(nodes, Cluster::kill),
        Action::Pause(nodes) => each(nodes, Cluster::pause),
        Action::Resume(nodes) => each(nodes, Cluster::resume),
        Action::Heal(nodes) => each(nodes, Cluster::heal),
        Action::Restart(nodes) => {
            let took = found(&nodes.nodes)?.start_and_wait(&nodes.nodes)?;
            eprintln!("    ready after {:.1} s", took.as_secs_f64());
            Ok(())
        }
        Action::Mend => Cluster::find(layout)?.clear_faults(),
        Action::Cut { node, cut } => found(&[*node])?.cut(*node, cut),
        Action::Nodetool { node, arguments } => {
            std::process::exit(found(&[*node])?.server(*node).nodetool(arguments)?)
        }
    }
}

fn up(layout: ClusterLayout, settings: &Settings, fresh: bool) -> anyhow::Result<()> {
    if let Some(points) = external::contact_points() {
        eprintln!("--- using the existing cluster in {}", external::CONTACT_POINTS_VARIABLE);
        external::check(&points)?;
        println!("{}={points}", external::CONTACT_POINTS_VARIABLE);
        return Ok(());
    }
    let began = now();
    eprintln!(
        "--- start {} server(s) of Apache Cassandra {}; logs: {}/node-*/out.log",
        settings.nodes,
        settings.version.patch_release(),
        layout.folder().display()
    );
    let cluster = Cluster::up(layout, settings.clone(), fresh)?;
    eprintln!("    ready after {:.1} s: all nodes reach each other", began.elapsed().as_secs_f64());
    // Print the contact points last, so that scripts can find them.
    for (name, value) in cluster.env_vars()? {
        println!("{name}={value}");
    }
    Ok(())
}

fn down(layout: ClusterLayout, erase: bool) -> anyhow::Result<()> {
    let Ok(cluster) = Cluster::find(layout) else {
        eprintln!("--- nothing is running at {}", layout.ip(1));
        return Ok(());
    };
    let began = now();
    cluster.down()?;
    eprintln!("--- stopped after {:.1} s", began.elapsed().as_secs_f64());
    if erase { cluster.erase() } else { Ok(()) }
}

fn status(cluster: &Cluster) -> anyhow::Result<()> {
    println!("{}", cluster.settings.flags());
    for node in cluster.nodes() {
        let server = cluster.server(node);
        let state = match server.state() {
            State::Running => {
                describe_server(cluster, node).unwrap_or_else(|error| format!("is not serving: {error:#}"))
            }
            State::Paused => "is paused".to_owned(),
            State::Gone => "is not running".to_owned(),
        };
        let cut = if cluster.is_cut(node) { ", partitioned" } else { "" };
        let process_info = server.pid_and_memory().filter(|_| server.state() != State::Gone);
        let process_info =
            process_info.map_or(String::new(), |(pid, memory)| format!(", pid {pid}, {memory} MiB"));
        println!(
            "node {node} {} {state}{cut}{process_info}, {}",
            cluster.layout.cql(node),
            server.log_path().display()
        );
    }
    Ok(())
}

fn describe_server(cluster: &Cluster, node: u8) -> anyhow::Result<String> {
    let mut client = cluster.connect(node)?;
    let own = client.run("SELECT release_version FROM system.local", Consistency::One)?;
    let peers = client.run("SELECT peer FROM system.peers", Consistency::One)?;
    let version = own.first().and_then(|row| row.first()).context("the server returned no version")?;
    Ok(format!("is serving, version {version}, {} peers", peers.len()))
}
