//! The Kubernetes test cluster. A host has at most one such cluster, and all Git checkouts share it. Teardown
//! deletes only what was created for the cluster.

mod machine;
mod network;
pub mod node;
mod pki;
pub mod place;
pub mod ready;
pub mod store;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::step;
use holdfast_testkit::wait::now;

use super::{image, tools};
use crate::test::chart;
use machine::Machine;
use node::Node;
use place::{API_PORT, kubeconfig, state_dir};

/// The directory for copies of the scripts that start the simulated machines. Copies are needed because the
/// checkout may change while the cluster runs.
const SCRIPTS_DIR: &str = "scripts";

const MACHINE_SCRIPTS: [(&str, &str); 4] = [
    ("control.sh", include_str!("../machine/control.sh")),
    ("enter.sh", include_str!("../machine/enter.sh")),
    ("node.sh", include_str!("../machine/node.sh")),
    ("outside.sh", include_str!("../machine/outside.sh")),
];

const CONFIG_TEMPLATES: [(&str, &str); 4] = [
    ("cni.json", include_str!("../machine/cni.json")),
    ("containerd.toml", include_str!("../machine/containerd.toml")),
    ("kubelet.json", include_str!("../machine/kubelet.json")),
    ("proxy.json", include_str!("../machine/proxy.json")),
];

/// The manifests for DNS and volumes.
const BASE_MANIFESTS: &str = include_str!("../machine/basics.yaml");

/// The `resolv.conf` that lets programs outside the cluster resolve names as pods do.
const RESOLV_CONF: &str = "nameserver 10.96.0.10\nsearch svc.cluster.local cluster.local\noptions ndots:5\n";

/// Directories that are hard-coded in a node's programs. Each node mounts private directories over them.
const MOUNT_POINTS: [&str; 7] = [
    "/var/lib/kubelet",
    "/var/lib/containerd",
    "/var/lib/cni",
    "/var/log/pods",
    "/var/log/containers",
    "/etc/cni/net.d",
    "/opt/cni/bin",
];

pub fn missing_requirement() -> Option<&'static str> {
    let cgroups = Path::new("/sys/fs/cgroup/memory").is_dir();
    let lacks = [(!holdfast_testkit::cassandra::is_root(), "root"), (!cgroups, "cgroups v1")];
    lacks.into_iter().find_map(|(lacks, what)| lacks.then_some(what))
}

fn check_requirements() -> anyhow::Result<()> {
    let Some(missing) = missing_requirement() else { return Ok(()) };
    bail!(
        "a cluster needs {missing}: run `sudo -E env PATH=\"$PATH\" cargo xtask k8s ...`, or use kind on \
         systems with only cgroups v2 (see --help)"
    )
}

/// Starts a cluster if the host has none, and waits until the cluster is ready.
pub fn up(count: u8) -> anyhow::Result<()> {
    check_requirements()?;
    let began = now();
    let existing = Node::all();
    if existing.is_empty() {
        tools::debian::install_missing()?;
        let tools = tools::ensure(&tools::cluster_programs(), false)?;
        eprintln!("--- start a cluster of {count} nodes; logs: {}/log/*.log", state_dir().display());
        prepare(count, &tools)?;
        network::create(count)?;
        start()?;
    } else {
        eprintln!("--- a cluster of {} nodes is running", existing.len());
    }
    ready::wait_for_api(began)?;
    let nodes = Node::all();
    ready::wait_for_nodes(began, &nodes)?;
    let basics = state_dir().join("basics.yaml");
    fs::write(&basics, BASE_MANIFESTS)?;
    let mut apply = ready::kubectl(&["apply", "--filename"]);
    step::run("install DNS and volumes", apply.arg(&basics).stdout(std::process::Stdio::null()))?;
    ready::wait_for_dns(began)
}

/// The shell commands that set `KUBECONFIG` and `PATH` for the cluster.
pub fn shell_exports() -> String {
    let bin = state_dir().join("bin");
    let helm = state_dir().join("helm");
    let path = format!("{}:{}:\"$PATH\"", bin.display(), helm.display());
    format!("export KUBECONFIG={}\nexport PATH={path}", kubeconfig().display())
}

pub fn helm_path(version: u8) -> PathBuf {
    state_dir().join(format!("helm/helm{version}"))
}

/// Writes the machines' scripts, settings, certificates and images.
fn prepare(count: u8, tools: &Path) -> anyhow::Result<()> {
    for inner in ["log", "images", "volumes", SCRIPTS_DIR] {
        fs::create_dir_all(state_dir().join(inner))
            .with_context(|| format!("cannot create {}", state_dir().display()))?;
    }
    std::os::unix::fs::symlink(tools, state_dir().join("bin"))?;
    let helms = chart::ensure_tools()?;
    let helm = state_dir().join("helm");
    fs::create_dir(&helm)?;
    for (name, program) in [("helm", "helm4"), ("helm3", "helm3"), ("helm4", "helm4")] {
        std::os::unix::fs::symlink(helms.join(program), helm.join(name))?;
    }
    for (name, text) in MACHINE_SCRIPTS {
        let script = state_dir().join(SCRIPTS_DIR).join(name);
        fs::write(&script, text)?;
        fs::set_permissions(&script, fs::Permissions::from_mode(0o755))?;
    }
    fs::write(state_dir().join("resolv.conf"), RESOLV_CONF)?;
    fs::write(state_dir().join("places"), MOUNT_POINTS.join("\n") + "\n")?;
    make_mount_points()?;
    pki::generate(count)?;
    image::write_base_images(tools, &state_dir().join("images"))?;
    (1..=count).try_for_each(|node| Node(node).write_config())
}

/// Creates the nodes' mount points, and records the new directories so that [`down`] can remove them.
fn make_mount_points() -> anyhow::Result<()> {
    let mut made = Vec::new();
    for place in MOUNT_POINTS {
        let above: Vec<_> = Path::new(place).ancestors().filter(|path| !path.exists()).collect();
        for path in above.into_iter().rev() {
            fs::create_dir(path).with_context(|| format!("cannot create {}", path.display()))?;
            made.push(format!("{}\n", path.display()));
        }
    }
    fs::write(state_dir().join("made"), made.concat())?;
    Ok(())
}

fn start() -> anyhow::Result<()> {
    let script = |name: &str| state_dir().join(SCRIPTS_DIR).join(name);
    let control = Machine("control".to_owned());
    let mut command = control.command_in_network("unshare");
    command.args(["--mount", "--pid", "--fork", "--kill-child=KILL"]).arg(script("control.sh"));
    control.start(command.arg(state_dir()).arg(state_dir().join("bin")))?;
    for node in Node::all() {
        node.power_on()?;
    }
    // Forward a loopback port of the host to the API server's Unix socket.
    let mut forwarder = Command::new("setsid");
    forwarder
        .arg("socat")
        .arg(format!("TCP-LISTEN:{API_PORT},bind=127.0.0.1,reuseaddr,fork"))
        .arg("UNIX-CONNECT:api.sock");
    Machine("door".to_owned()).start(forwarder.current_dir(state_dir()))?;
    let outside = Machine("outside".to_owned());
    let mut proxy = outside.command_in_network(&state_dir().join("bin/kube-proxy").to_string_lossy());
    // The `outside` machine runs clients and is not a Kubernetes node. It has no settings, so its kube-proxy
    // uses the first node's settings.
    outside.start(proxy.arg("--config").arg(state_dir().join("nodes/n1/settings/proxy.json")))
}

/// Stops and removes the cluster, even if it was only partly created.
pub fn down() -> anyhow::Result<()> {
    if !state_dir().exists() {
        eprintln!("--- there is no cluster");
        return Ok(());
    }
    check_requirements()?;
    let began = now();
    for machine in ["door", "outside"].map(|name| Machine(name.to_owned())) {
        machine.kill(|| Ok(()))?;
    }
    Node::all().into_iter().try_for_each(Node::power_off)?;
    Machine("control".to_owned()).kill(|| Ok(()))?;
    network::remove()?;
    let lines = |file: &str| fs::read_to_string(state_dir().join(file)).unwrap_or_default();
    for path in lines("made").lines().rev() {
        // If another program has put files in the directory, the removal fails and the directory stays.
        let _ = fs::remove_dir(path);
    }
    fs::remove_dir_all(state_dir()).with_context(|| format!("cannot remove {}", state_dir().display()))?;
    eprintln!("--- removed after {:.1} s", began.elapsed().as_secs_f64());
    Ok(())
}

pub fn print_status() -> anyhow::Result<()> {
    let nodes = Node::all();
    ensure!(!nodes.is_empty(), "there is no cluster; run `cargo xtask k8s up`");
    for node in nodes {
        println!("{}", node.status_line());
    }
    step::run("list the Kubernetes nodes", &mut ready::kubectl(&["get", "nodes", "-o", "wide"])).map(|_| ())
}

/// Imports an image into every running node. Nodes that are powered off import the image when they start.
pub fn import_image(archive: &Path) -> anyhow::Result<()> {
    let nodes = Node::all();
    ensure!(!nodes.is_empty(), "there is no cluster; run `cargo xtask k8s up`");
    let name = archive.file_name().with_context(|| format!("{} is not a file", archive.display()))?;
    let kept = state_dir().join("images").join(name);
    fs::copy(archive, &kept).with_context(|| format!("cannot read {}", archive.display()))?;
    for node in nodes.into_iter().filter(|node| node.machine().is_running()) {
        if !node.is_awake() {
            bail!("node {0} is frozen; run `cargo xtask k8s node thaw {0}` first", node.0);
        }
        let mut import = node.machine().command("ctr")?;
        import.args(["--namespace", "k8s.io", "images", "import"]).arg(&kept);
        step::run(&format!("import into node {}: {}", node.0, archive.display()), &mut import)?;
    }
    Ok(())
}

/// A command that runs in the cluster's network, but not on a node. The command is killed when xtask exits.
pub fn command_in_network(program: &Path) -> anyhow::Result<Command> {
    let outside = Machine("outside".to_owned());
    ensure!(outside.is_running(), "there is no cluster; run `cargo xtask k8s up`");
    let mut run = Command::new("setpriv");
    run.args(["--pdeathsig", "KILL", "nsenter"]);
    run.arg(format!("--net=/run/netns/{}", place::namespace(&outside.0))).args(["unshare", "--mount"]);
    run.arg(state_dir().join(SCRIPTS_DIR).join("outside.sh")).arg(state_dir()).arg(program);
    Ok(run)
}

pub fn exec_in_network(command: &[String]) -> anyhow::Result<()> {
    let (program, arguments) = command.split_first().context("the command is empty")?;
    Err(command_in_network(Path::new(program))?.args(arguments).exec()).context("setpriv cannot be run")
}
