//! `cargo xtask dashboards alerts`: breaks a real cluster under a real Prometheus with the shipped rules.
//! The first alert must name each fault, and the action in its runbook entry must clear it.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use holdfast_testkit::cassandra::{Cluster as Servers, ClusterLayout, Settings, Version};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::step;
use holdfast_testkit::wait::{Wait, now, pause};

use super::live::prometheus::Prometheus;
use crate::cluster::BinaryChoice;
use crate::drill::play::{LoadOptions, LoadProcess};
use crate::drill::testbed;
use crate::load::center;

const CASSANDRA_LAST_OCTET: u8 = 186;
const WAIT: Wait = Wait::within(Duration::from_secs(480)).every(2_000);
const OUTAGE_ALERT_SECS_MAX: u64 = 60;
const SLOW_NODE_ALERT_SECS_MAX: u64 = 120;
/// The alerts of a healthy new cluster.
const EXPECTED_ALERTS: [&str; 2] = ["HoldfastWatchdog", "HoldfastBackupMissing"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Fault {
    Disk,
    Edges,
    DecisionLog,
    Learner,
    Voter,
    SlowNode,
    Cassandra,
    Outage,
}

/// The options.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Minutes to watch the healthy cluster first
    #[arg(long, default_value_t = 16, value_name = "MINUTES")]
    healthy: u64,
    /// Faults to inject, in order
    #[arg(long, value_enum, value_delimiter = ',')]
    #[arg(default_value = "disk,edges,decision-log,learner,voter,slow-node,cassandra,outage")]
    fault: Vec<Fault>,
    #[command(flatten)]
    program: BinaryChoice,
}

/// Starts four nodes, two edges, Cassandra and Prometheus, and injects each fault under a light load.
pub fn run(args: &Args) -> Result<()> {
    let binary = args.program.path()?;
    let folder = std::path::absolute(step::target_dir().join("alerts"))?;
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    let decision_log = folder.join("decisions");
    let file = folder.join("center.toml");
    fs::create_dir_all(&decision_log)?;
    let (_mount, disk) = mount_small_disk(&folder.join("disk"))?;
    let servers = Servers::start_guarded(
        ClusterLayout { first_octet: CASSANDRA_LAST_OCTET },
        Settings::with_nodes(1, Version::V5_0),
    )?;
    let store = Store::on_servers(servers.contact_points(), 1, "alerts");
    store.apply_schema(&binary, true)?;
    let load_options = LoadOptions { sessions: 4, rate: 1.0, agents: 1, ..super::live::load_options() };
    center::write(&binary, &file, load_options.sessions, load_options.agents)?;
    let mut plan = testbed::plan_cluster(folder.join("cluster"), (binary, store), 3)?;
    plan.set_edges(2);
    plan.env_vars.push(("HOLDFAST_DECISION_LOG__URL", decision_log.display().to_string()));
    let (mut guard, key) = testbed::start_cluster(plan, &file)?;
    // With the key, the load would poll every node for its shards.
    guard.0.plan.admin_key = None;
    let number = guard.0.plan.add_node()?.number;
    let cluster = &guard.0;
    let learner = guard.0.node(number)?;
    fs::create_dir_all(learner.data_dir())?;
    std::os::unix::fs::symlink(&disk, learner.raft_dir())?;
    cluster.up()?;
    let slots = cluster.plan.nodes.iter().chain(&cluster.plan.edges);
    let targets: Vec<_> = slots.map(|slot| (slot.name(), slot.ops())).collect();
    let prometheus = Prometheus::start(&folder, &targets, 5)?;
    let _load = LoadProcess::start(cluster, &load_options, None, &folder.join("history.jsonl"))?;
    let scene = FaultRig {
        cluster,
        servers: &servers,
        prometheus,
        key,
        decision_log,
        filler_file: disk.join("filler"),
    };
    eprintln!("--- watch the healthy cluster for {} minutes", args.healthy);
    pause(Duration::from_secs(args.healthy * 60));
    let fired = scene.alerts("max_over_time(ALERTS{alertstate=\"firing\"}[1d])")?;
    println!("healthy: unexpected alerts: {fired:?}\n{}", scene.status()?.1);
    let mut is_ok = fired.is_empty();
    for fault in &args.fault {
        is_ok &= scene.is_diagnosed(*fault)?;
    }
    ensure!(is_ok, "an alert was wrong; see above");
    Ok(())
}

/// Mounts a small file system without root, in a namespace that lasts as long as the child's input.
fn mount_small_disk(at: &Path) -> Result<(Child, PathBuf)> {
    fs::create_dir_all(at)?;
    let script = r#"mount -t tmpfs -o size=64m tmpfs "$0" && mkdir -m 700 "$0/raft" && exec cat"#;
    let mut child =
        Command::new("unshare").args(["-Urm", "sh", "-c", script]).arg(at).stdin(Stdio::piped()).spawn()?;
    let path = PathBuf::from(format!("/proc/{}/root{}/raft", child.id(), at.display()));
    WAIT.until("the small disk", || {
        ensure!(child.try_wait()?.is_none(), "cannot mount a tmpfs; user namespaces are required");
        Ok(path.exists().then_some(()))
    })?;
    Ok((child, path))
}

struct FaultRig<'a> {
    cluster: &'a Cluster,
    servers: &'a Servers,
    prometheus: Prometheus,
    key: String,
    decision_log: PathBuf,
    filler_file: PathBuf,
}

impl FaultRig<'_> {
    /// The names in the result of a query, without the expected ones.
    fn alerts(&self, query: &str) -> Result<BTreeSet<String>> {
        let found = WAIT.retry("Prometheus", || self.prometheus.call_api("query", &[("query", query)]))?;
        let names = found
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|series| series["metric"]["alertname"].as_str());
        Ok(names.filter(|name| !EXPECTED_ALERTS.contains(name)).map(str::to_owned).collect())
    }

    /// Runs a command as an admin of the first node. Returns whether it succeeded, and its output.
    fn run_as_admin(&self, arguments: &[&str]) -> Result<(bool, String)> {
        let mut command = Command::new(&self.cluster.plan.binary);
        command.args(arguments).env("HOLDFAST_KEY", &self.key).stderr(Stdio::inherit());
        command.env("HOLDFAST_OPS_URL", format!("http://{}", self.cluster.plan.slot(1)?.ops()));
        let output = command.output()?;
        Ok((output.status.success(), String::from_utf8(output.stdout)?))
    }

    fn status(&self) -> Result<(bool, String)> {
        self.run_as_admin(&[
            "cluster",
            "status",
            "--prometheus",
            &format!("http://{}", self.prometheus.address),
        ])
    }

    /// Whether the first alert and `cluster status` named the cause.
    fn is_diagnosed(&self, fault: Fault) -> Result<bool> {
        eprintln!("--- fault: {fault:?}");
        let firing = || self.alerts("ALERTS{alertstate=\"firing\"}");
        let before = firing()?;
        let began = now();
        let (alert, detail) = self.inject(fault)?;
        let first =
            WAIT.until("an alert", || Ok(Some(&firing()? - &before).filter(|new| !new.is_empty())))?;
        let seconds = began.elapsed().as_secs();
        let (is_served, status) = self.status()?;
        let is_reported = if fault == Fault::Outage {
            !is_served && seconds <= OUTAGE_ALERT_SECS_MAX
        } else {
            status.contains(alert) && status.contains(&detail) && is_served == (fault != Fault::Cassandra)
        };
        let is_in_time = fault != Fault::SlowNode || seconds <= SLOW_NODE_ALERT_SECS_MAX;
        let is_ok = is_reported && is_in_time && first.iter().all(|name| name == alert);
        self.repair(fault)?;
        WAIT.until("the alert to clear", || Ok((!firing()?.contains(alert)).then_some(())))?;
        ready::wait_until_settled(self.cluster)?;
        let word = if is_ok { "ok" } else { "WRONG" };
        println!("{status}{word}  {fault:?}: {first:?} after {seconds} s; the runbook's action cleared it");
        Ok(is_ok)
    }

    /// Returns the alert that must fire, and a text that the status must contain.
    fn inject(&self, fault: Fault) -> Result<(&'static str, String)> {
        Ok(match fault {
            Fault::Voter | Fault::Learner => {
                let votes = usize::from(fault == Fault::Voter);
                let mut nodes = self.cluster.nodes().skip(1);
                let node = nodes.find(|node| {
                    node.snapshot().is_ok_and(|snapshot| snapshot.count("holdfast_raft_votes") == votes)
                });
                let node = node.context("no node has this role")?;
                node.kill()?;
                ("HoldfastTargetDown", format!("cannot scrape {}", node.slot.name()))
            }
            Fault::SlowNode => {
                let mut cluster = self.cluster.clone();
                cluster.plan.admin_key = Some(self.key.clone());
                let fault = serde_json::json!({ "slow_store": { "by_ms": 300 } });
                testbed::inject(&cluster, 2, &fault, Duration::from_secs(60))?;
                ("HoldfastNodeSlow", "n2 has given up its shards".to_owned())
            }
            Fault::Edges => {
                self.cluster.edges().try_for_each(|edge| edge.kill())?;
                ("HoldfastNoEdgeReady", "Every edge".to_owned())
            }
            Fault::Cassandra => {
                self.servers.kill_all()?;
                ("HoldfastStoreAway", "store: UNAVAILABLE".to_owned())
            }
            Fault::Outage => {
                self.cluster.nodes().try_for_each(|node| node.kill())?;
                ("HoldfastAbsent", String::new())
            }
            Fault::DecisionLog => {
                fs::rename(&self.decision_log, self.decision_log.with_extension("moved"))?;
                fs::write(&self.decision_log, "")?;
                let file = self.decision_log.with_extension("toml");
                fs::write(&file, self.run_as_admin(&["export"])?.1 + "\n[unit.added]\ntitle = \"Added\"\n")?;
                ensure!(
                    self.run_as_admin(&["apply", &file.display().to_string()])?.0,
                    "cannot apply a change"
                );
                ("HoldfastDecisionLogBehind", "unwritten decisions".to_owned())
            }
            Fault::Disk => {
                ensure!(fs::write(&self.filler_file, vec![0_u8; 65 << 20]).is_err(), "the disk did not fill");
                ("HoldfastNodeDiskFull", "log of n4".to_owned())
            }
        })
    }

    /// The action of the alert's runbook entry.
    fn repair(&self, fault: Fault) -> Result<()> {
        match fault {
            Fault::Voter | Fault::Learner | Fault::Edges | Fault::Outage => self.cluster.up().map(drop),
            Fault::SlowNode => Ok(()),
            Fault::Cassandra => self.servers.clear_faults(),
            Fault::DecisionLog => {
                fs::remove_file(&self.decision_log)?;
                Ok(fs::rename(self.decision_log.with_extension("moved"), &self.decision_log)?)
            }
            Fault::Disk => {
                fs::remove_file(&self.filler_file)?;
                self.cluster.node(4)?.terminate()?;
                self.cluster.up().map(drop)
            }
        }
    }
}
