//! `cargo xtask k8s`: a real multi-node Kubernetes cluster in Linux namespaces, for chart tests and drills.
//! The cluster is reachable only from this host. Teardown removes only what was created for the cluster.

mod cluster;
pub mod image;
mod test;
mod tools;

pub use tools::conda;

use std::path::PathBuf;

use cluster::node::Node;

/// Manage a Kubernetes cluster on this machine, and inject faults.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Each node is a set of Linux namespaces with its own containerd, kubelet and kube-proxy; etcd and the control
plane are real. `build` compiles the programs once per machine and version, and caches them in HOLDFAST_CACHE
or the user's cache directory. The build needs Go 1.27. On two cores it takes 20 minutes, or 3 minutes if
micromamba can download Kubernetes.
Requires root, Linux and cgroups v1 or hybrid.

On other systems, run the same chart and tests on kind:
  docker build -t holdfast:dev . && kind create cluster && kind load docker-image holdfast:dev

Examples:
  eval \"$(cargo xtask k8s up)\" && kubectl get nodes
  cargo xtask k8s load            # build the holdfast image and import it into each node
  cargo xtask k8s node freeze 2; sleep 30; cargo xtask k8s node thaw 2
  cargo xtask k8s outside -- curl http://web.default.svc.cluster.local"
)]
pub struct Args {
    #[command(subcommand)]
    what: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Build the missing programs and print their directory
    Build {
        /// Build only these programs, such as kubectl or prometheus
        #[arg(value_name = "PROGRAM")]
        only: Vec<String>,
        /// Build everything from source, even if conda-forge has a prebuilt (older) version
        #[arg(long)]
        sources: bool,
    },
    /// Start a cluster, wait until it is ready, and print the shell commands that select it
    Up {
        /// Number of nodes
        #[arg(default_value_t = 3, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
        nodes: u8,
    },
    /// Stop and delete the cluster
    Down,
    /// Show the status of each node
    Status,
    /// Build a non-root image and print its path
    #[command(subcommand)]
    Image(image::Image),
    /// Import an image into every node
    Load {
        /// A Docker or OCI archive [default: a freshly built holdfast image]
        #[arg(value_name = "IMAGE")]
        archive: Option<PathBuf>,
    },
    /// Start Apache Cassandra in the cluster, wait until Cassandra is ready, and print its contact points
    Cassandra(cluster::store::Store),
    /// Inject or repair a node fault
    #[command(subcommand)]
    Node(NodeAction),
    /// Install the chart and inject infrastructure faults under load
    Test(test::Args),
    /// The last part of `test`, which runs in the cluster network
    #[command(hide = true)]
    CheckProduct(test::product::Args),
    /// Run a local program in the cluster network, where it can reach Services and pods
    Outside {
        /// The program and its arguments
        #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
        command: Vec<String>,
    },
}

#[derive(Debug, clap::Subcommand)]
enum NodeAction {
    /// Power the node off and keep its disk
    Kill(NodeArg),
    /// Freeze all processes and leave connections open
    Freeze(NodeArg),
    /// Resume a frozen node
    Thaw(NodeArg),
    /// Disconnect the node from the network
    Cut(NodeArg),
    /// Reconnect the node
    Heal(NodeArg),
    /// Power the node on
    Start(NodeArg),
}

#[derive(Debug, clap::Args)]
struct NodeArg {
    /// Node number
    #[arg(value_name = "I", value_parser = clap::value_parser!(u8).range(1..=9))]
    node: u8,
}

/// Whether a cluster exists.
pub fn is_running() -> bool {
    !Node::all().is_empty()
}

/// Returns a missing prerequisite for starting a cluster, if any. The Kubernetes programs count as missing if
/// they would first have to be compiled.
pub fn missing_requirement() -> Option<&'static str> {
    let missing_programs =
        || (!tools::are_available("kubernetes")).then_some("micromamba (or a prior `cargo xtask k8s build`)");
    cluster::missing_requirement().or_else(missing_programs)
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    match &args.what {
        Action::Build { only, sources } => {
            println!("{}", tools::ensure(only, *sources)?.display());
            Ok(())
        }
        Action::Up { nodes } => {
            cluster::up(*nodes)?;
            println!("{}", cluster::shell_exports());
            Ok(())
        }
        Action::Down => cluster::down(),
        Action::Status => cluster::print_status(),
        Action::Image(image) => {
            println!("{}", image.build()?.display());
            Ok(())
        }
        Action::Load { archive } => match archive {
            Some(archive) => cluster::import_image(archive),
            None => cluster::import_image(&image::Image::default().build()?),
        },
        Action::Cassandra(store) => {
            println!("{}", store.up()?);
            Ok(())
        }
        Action::Test(args) => test::run(args),
        Action::CheckProduct(args) => test::product::run(args),
        Action::Node(act) => apply_node_action(act),
        Action::Outside { command } => cluster::exec_in_network(command),
    }
}

fn apply_node_action(act: &NodeAction) -> anyhow::Result<()> {
    let on = |arg: &NodeArg, act: fn(Node) -> anyhow::Result<()>| act(Node::existing(arg.node)?);
    match act {
        NodeAction::Kill(arg) => on(arg, Node::power_off),
        NodeAction::Freeze(arg) => on(arg, Node::freeze),
        NodeAction::Thaw(arg) => on(arg, Node::thaw),
        NodeAction::Cut(arg) => on(arg, Node::disconnect),
        NodeAction::Heal(arg) => on(arg, Node::reconnect),
        NodeAction::Start(arg) => on(arg, Node::power_on),
    }
}
