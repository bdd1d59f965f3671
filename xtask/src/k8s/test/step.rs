//! The steps of the test, which run while clients chat. Each step ends when the installation has fully
//! recovered. The steps' limits are in `holdfast_drill_analysis::limits`.

use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use super::machines::{drain, outage};
use super::pods::{self, Pod};
use super::release::{NAMESPACE, RELEASE_NAME, REPORTS_VOLUME_CLAIM, Release};
use crate::drill::play::LoadProcess;
use crate::k8s::cluster::node::Node;
use crate::k8s::cluster::ready::kubectl;

/// The number of Holdfast nodes, except during the scaling steps.
pub const NODES: usize = 3;
/// How long the store hangs. This time exceeds the `for` duration of the expected alerts.
const HANG_TIME: Duration = Duration::from_secs(90);

/// A fault or a maintenance operation that the test performs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Step {
    /// Rolling upgrade to a simulated later release, which adds new kinds of events and messages
    Upgrade,
    /// Roll back to the current release, which then reads the later release's data
    Rollback,
    /// Scale from three nodes to five
    ScaleUp,
    /// Scale back to three nodes
    ScaleDown,
    /// Add two non-voting nodes
    AddLearners,
    /// Remove the non-voting nodes
    RemoveLearners,
    /// Delete a pod
    DeletePod,
    /// Kill the Raft leader
    KillLeader,
    /// Kill the edge with the most customers
    KillEdge,
    /// Freeze a machine, then resume it
    Freeze,
    /// Disconnect a machine from the network, then reconnect it
    Cut,
    /// Power a machine off, then on again
    PowerOff,
    /// Drain a machine, as for maintenance
    Drain,
    /// Replace a voter's volume with an empty volume
    LoseVolume,
    /// Replace the volume of the pod that bootstrapped the cluster
    LoseFirst,
    /// Run the chart's drill and backup Jobs
    Drills,
    /// Freeze Cassandra until alerts fire
    HangStore,
}

impl Step {
    /// Whether the step is planned maintenance. In such a step, the Raft leader transfers its leadership
    /// instead of failing.
    pub fn is_planned(self) -> bool {
        !matches!(
            self,
            Self::KillLeader
                | Self::KillEdge
                | Self::Freeze
                | Self::Cut
                | Self::PowerOff
                | Self::Drills
                | Self::HangStore
        )
    }

    pub fn expected_alerts(self) -> &'static [&'static str] {
        match self {
            // The SLO alerts are not required. A client that waits for the hung store sends no further
            // messages, so there are too few errors to fire those alerts reliably.
            Self::HangStore => &["HoldfastStoreAway", "HoldfastRevocationsStale"],
            _ => &[],
        }
    }

    /// Runs the step, and waits for full recovery.
    pub fn run(self, release: &Release, load: &mut LoadProcess) -> anyhow::Result<()> {
        let scaled = |count: usize| release.upgrade(&[format!("nodes.replicas={count}")]);
        let mut nodes = NODES;
        match self {
            Self::Upgrade => release.upgrade(&["image.tag=next".to_owned()])?,
            Self::Rollback => release.rollback()?,
            Self::ScaleUp => {
                nodes = 5;
                scaled(nodes)?;
            }
            Self::ScaleDown => scaled(nodes)?,
            Self::AddLearners => {
                nodes = 5;
                release.upgrade(&["learners.enabled=true".to_owned()])?;
            }
            Self::RemoveLearners => release.upgrade(&[])?,
            Self::DeletePod => delete("pod", &pods::nodes()?.last().context("no node pod")?.name)?,
            Self::KillLeader => signal(&leader()?, "KILL")?,
            Self::KillEdge => signal(&busiest(pods::edges()?)?, "KILL")?,
            Self::Freeze => outage(load, Node::freeze, Node::thaw)?,
            Self::Cut => outage(load, Node::disconnect, Node::reconnect)?,
            Self::PowerOff => outage(load, Node::power_off, Node::power_on)?,
            Self::Drain => drain()?,
            Self::LoseVolume => lose_volume(release, NODES - 1)?,
            Self::LoseFirst => lose_volume(release, 0)?,
            Self::Drills => run_drill_and_backup(load)?,
            Self::HangStore => hang_store(load)?,
        }
        pods::wait_for_recovery(nodes, &mut || load.ensure_running())?;
        match self {
            Self::Rollback => check_later_events(),
            Self::LoseVolume | Self::LoseFirst => release.check_single_bootstrap(),
            _ => Ok(()),
        }
    }
}

/// Checks that the current release has read some of the later release's events. Otherwise the rollback tested
/// nothing.
fn check_later_events() -> anyhow::Result<()> {
    let pods = pods::nodes()?;
    let snapshots = pods.iter().map(Pod::snapshot).collect::<anyhow::Result<Vec<_>>>()?;
    let later: f64 = snapshots.iter().map(|snapshot| snapshot.sum("holdfast_events_later_total", "")).sum();
    eprintln!("    {later} events of the later release were ignored");
    ensure!(later >= 1.0, "no event of the later release was read");
    Ok(())
}

/// Starts the chart's drill and backup manually. Both Jobs must succeed, and the drill's report must still
/// exist after the drill's pod has exited.
fn run_drill_and_backup(load: &mut LoadProcess) -> anyhow::Result<()> {
    let in_namespace = |arguments: &[&str]| kubectl(&[&["--namespace", NAMESPACE], arguments].concat());
    let from = format!("--from=cronjob/{RELEASE_NAME}-drill");
    let job = "job/drill-1";
    step::run("start the drills", &mut in_namespace(&["create", "job", &from, "drill-1"]))?;
    // The logs cannot be followed before the container has started.
    let ready = ["wait", "--for=jsonpath={.status.ready}=1", "--timeout=60s", job];
    step::run("wait for the drills to start", &mut in_namespace(&ready))?;
    let follow = ["logs", "--follow", job];
    let logs = in_namespace(&follow).stderr(Stdio::inherit()).output()?;
    load.ensure_running()?;
    let logs = String::from_utf8_lossy(&logs.stdout);
    eprintln!("{logs}");
    let completion = |job| in_namespace(&["wait", "--for=condition=complete", "--timeout=90s", job]);
    step::run("wait for the drill's Job", &mut completion(job))?;
    let query = format!(
        "jsonpath={{.items[?(@.spec.claimRef.name==\"{REPORTS_VOLUME_CLAIM}\")].spec.hostPath.path}}"
    );
    let volume = String::from_utf8(kubectl(&["get", "pv", "--output", &query]).output()?.stdout)?;
    let mut runs =
        std::fs::read_dir(&volume).with_context(|| format!("cannot read the volume {volume}"))?.flatten();
    ensure!(runs.any(|run| run.path().join("report.html").is_file()), "{volume} has no drill report");
    pods::wait_for_recovery(NODES, &mut || load.ensure_running())?;
    let from = format!("--from=cronjob/{RELEASE_NAME}-backup");
    step::run("start the backup", &mut in_namespace(&["create", "job", &from, "backup-1"]))?;
    step::run("wait for the backup's Job", &mut completion("job/backup-1")).map(drop)
}

pub fn delete(kind: &str, name: &str) -> anyhow::Result<()> {
    let mut delete = kubectl(&["--namespace", NAMESPACE, "delete", kind, name]);
    // Do not wait for the deletion of a volume: Kubernetes keeps a volume until its pod is gone.
    delete.arg(format!("--wait={}", kind == "pod"));
    step::run(&format!("delete the {kind} {name}"), &mut delete).map(drop)
}

/// Simulates a lost disk: the pod restarts on an empty volume, without any help from an operator.
fn lose_volume(release: &Release, pod: usize) -> anyhow::Result<()> {
    release.check_single_bootstrap()?;
    let pod = format!("{RELEASE_NAME}-{pod}");
    delete("pvc", &format!("data-{pod}"))?;
    delete("pod", &pod)
}

fn leader() -> anyhow::Result<Pod> {
    let mut nodes = pods::nodes()?.into_iter();
    nodes
        .find(|pod| pod.snapshot().is_ok_and(|snapshot| snapshot.is_leader()))
        .context("there is no Raft leader")
}

fn busiest(pods: Vec<Pod>) -> anyhow::Result<Pod> {
    pods.into_iter().max_by_key(Pod::public_connections).context("there is no edge")
}

/// Sends a signal to a pod's process. Like the OOM killer, this function bypasses Kubernetes.
fn signal(pod: &Pod, signal: &str) -> anyhow::Result<()> {
    let node = pod.machine.with_context(|| format!("{} is not scheduled on a node", pod.name))?;
    let mut ctr = node.machine().command("ctr")?;
    ctr.args([
        "--namespace",
        "k8s.io",
        "tasks",
        "kill",
        "--signal",
        &format!("SIG{signal}"),
        &pod.container_id,
    ]);
    step::run(&format!("send SIG{signal} to the process of {}", pod.name), &mut ctr).map(drop)
}

fn hang_store(load: &mut LoadProcess) -> anyhow::Result<()> {
    let servers = pods::matching("app=cassandra")?;
    let each = |name| servers.iter().try_for_each(|server| signal(server, name));
    let result = each("STOP").and_then(|()| load.wait(HANG_TIME));
    // Resume Cassandra even after an error, because the next steps need the store.
    each("CONT")?;
    result
}
