//! `cargo xtask k8s`: a real Kubernetes of several nodes on this machine, made of namespaces, for tests of the chart and
//! drills. Stops and removes only what it made, and never listens beyond this machine.

mod cluster;
mod image;
mod test;
mod tools;

pub use tools::conda;

use std::path::PathBuf;

use cluster::node::Node;

/// Build, start and break a real Kubernetes on this machine.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Nodes are namespaces with a containerd, kubelet and kube-proxy of their own; etcd and the control plane are the real ones. \
                  `build` makes the programs once for each machine and version (20 minutes on two cores, or three where micromamba is there \
                  to fetch Kubernetes itself; Go 1.26 is needed) and keeps them in HOLDFAST_CACHE, or in the cache folder of the user. It all needs root, Linux and cgroups of version 1 or \
                  hybrid.\n\nWhere that is not so, and docker and kind are there, the same chart and tests run on kind:\n  docker build \
                  -t holdfast:dev . && kind create cluster && kind load docker-image holdfast:dev\n\nExamples:\n  eval \"$(cargo xtask k8s \
                  up)\" && kubectl get nodes\n  cargo xtask k8s load            # builds the image of holdfast, and gives it to each \
                  node\n  cargo xtask k8s node freeze 2; sleep 30; cargo xtask k8s node thaw 2\n  cargo xtask k8s outside -- curl \
                  http://web.default.svc.cluster.local"
)]
pub struct Args {
    #[command(subcommand)]
    what: What,
}

#[derive(Debug, clap::Subcommand)]
enum What {
    /// Build the programs that are missing, and print the folder that has them all
    Build {
        /// Only these, such as helm or kubeconform
        #[arg(value_name = "PROGRAM")]
        only: Vec<String>,
        /// Build all of them, also those that could be fetched in an older version
        #[arg(long)]
        sources: bool,
    },
    /// Start a cluster, wait until it serves, and print what a shell needs to use it
    Up {
        /// Nodes
        #[arg(default_value_t = 3, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=9))]
        nodes: u8,
    },
    /// Stop the cluster, and remove all of it
    Down,
    /// Say what each node does
    Status,
    /// Make an image that needs no shell and no root, and print where it is
    #[command(subcommand)]
    Image(image::Image),
    /// Give an image to every node
    Load {
        /// A docker or OCI archive [default: the image of holdfast, built now]
        #[arg(value_name = "IMAGE")]
        archive: Option<PathBuf>,
    },
    /// Start Apache Cassandra in the cluster, wait until it serves, and print its contact points
    Cassandra(cluster::store::Store),
    /// Break a node, or mend it
    #[command(subcommand)]
    Node(Break),
    /// Install the chart, and break what it stands on while people chat
    Test(test::Args),
    /// Run a program of this machine beside the nodes, where it reaches Services and pods by address and by name
    Outside {
        /// The program and what it is told
        #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
        command: Vec<String>,
    },
}

#[derive(Debug, clap::Subcommand)]
enum Break {
    /// The power fails; the disk stays
    Kill(Which),
    /// Nothing on it runs any more, and its connections stay
    Freeze(Which),
    /// It goes on
    Thaw(Which),
    /// Its cable is pulled
    Cut(Which),
    /// Its cable is back
    Heal(Which),
    /// The power is back
    Start(Which),
}

#[derive(Debug, clap::Args)]
struct Which {
    /// Number of the node
    #[arg(value_name = "I", value_parser = clap::value_parser!(u8).range(1..=9))]
    node: u8,
}

/// Whether somebody has started a cluster.
pub fn is_there() -> bool {
    !Node::all().is_empty()
}

/// What keeps this machine from having a cluster within minutes.
pub fn missing() -> Option<&'static str> {
    let near =
        || (!tools::are_near("kubernetes")).then_some("micromamba, or what `cargo xtask k8s build` makes,");
    cluster::missing().or_else(near)
}

/// Does it.
pub fn run(args: &Args) -> anyhow::Result<()> {
    match &args.what {
        What::Build { only, sources } => {
            println!("{}", tools::ensure(only, *sources)?.display());
            Ok(())
        }
        What::Up { nodes } => {
            cluster::up(*nodes)?;
            println!("{}", cluster::shell());
            Ok(())
        }
        What::Down => cluster::down(),
        What::Status => cluster::status(),
        What::Image(image) => {
            println!("{}", image.make()?.display());
            Ok(())
        }
        What::Load { archive } => match archive {
            Some(archive) => cluster::load(archive),
            None => cluster::load(&image::Image::default().make()?),
        },
        What::Cassandra(store) => {
            println!("{}", store.up()?);
            Ok(())
        }
        What::Test(args) => test::run(args),
        What::Node(act) => shake(act),
        What::Outside { command } => cluster::outside(command),
    }
}

fn shake(act: &Break) -> anyhow::Result<()> {
    let on = |which: &Which, act: fn(Node) -> anyhow::Result<()>| act(Node::found(which.node)?);
    match act {
        Break::Kill(which) => on(which, Node::kill),
        Break::Freeze(which) => on(which, Node::freeze),
        Break::Thaw(which) => on(which, Node::thaw),
        Break::Cut(which) => on(which, Node::cut),
        Break::Heal(which) => on(which, Node::heal),
        Break::Start(which) => on(which, Node::start),
    }
}
