//! The commands of the upgrade runbook.

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::node::Node;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::process::State;
use holdfast_testkit::wait::{Wait, now, pause};

use super::NODES;
use crate::drill::scene::snapshots;

/// The sections that raise the storage level to the newest one, which the previous release does not support.
const RAISE_LEVEL_TOML: &str = "\n[contacts]\n\n[reports]\nzone = \"UTC\"\n\n[storage]\nlevel = 7\n";
const RELEASE_TOO_OLD_ERROR: &str = "needs-a-later-release-of-holdfast";
const EXIT_TIMEOUT: Duration = Duration::from_secs(60);

const FAILOVER_WAIT: Wait = Wait::within(Duration::from_secs(60));

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Release {
    Previous,
    Current,
}

pub struct Operator {
    /// Its plan names the binary that was started last.
    cluster: Cluster,
    previous: PathBuf,
    current: PathBuf,
    /// What each node runs, in the order of their numbers.
    releases: [Release; NODES as usize],
    /// What nodes reported before they were stopped.
    earlier_quarantines: Vec<String>,
}

impl Operator {
    pub fn new(cluster: &Cluster, [previous, current]: [PathBuf; 2]) -> Self {
        let releases = [Release::Previous; NODES as usize];
        Self { cluster: cluster.clone(), previous, current, releases, earlier_quarantines: Vec::new() }
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    fn binary(&self, release: Release) -> &PathBuf {
        match release {
            Release::Previous => &self.previous,
            Release::Current => &self.current,
        }
    }

    /// Runs a command against the last node, which is upgraded last. Returns its success and all its output.
    fn try_run(&self, release: Release, arguments: &[&str]) -> anyhow::Result<(bool, String)> {
        let plan = &self.cluster.plan;
        let mut command = Command::new(self.binary(release));
        command.args(arguments).current_dir(&plan.folder).envs(plan.store.env_vars());
        command.env("HOLDFAST_OPS_URL", format!("http://{}", plan.slot(NODES)?.ops()));
        command.env("HOLDFAST_KEY", plan.admin_key.as_ref().context("the cluster has no admin key")?);
        let done =
            command.output().with_context(|| format!("cannot run holdfast {}", arguments.join(" ")))?;
        let output = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
        Ok((done.status.success(), output))
    }

    fn run(&self, release: Release, arguments: &[&str]) -> anyhow::Result<String> {
        let (is_ok, output) = self.try_run(release, arguments)?;
        ensure!(is_ok, "holdfast {} of the {release:?} release failed: {output}", arguments.join(" "));
        Ok(output)
    }

    /// The steps before the first node is replaced.
    pub fn prepare(&self) -> anyhow::Result<()> {
        eprintln!("--- check the configuration and apply the schema with the current release");
        self.run(Release::Current, &["config", "check", &self.cluster.plan.center_file.to_string_lossy()])?;
        self.apply_schema(Release::Current)
    }

    pub fn apply_schema(&self, release: Release) -> anyhow::Result<()> {
        self.run(release, &["schema", "apply"]).map(drop)
    }

    /// Stops a node, starts `release` on its directory, and waits until it has its shards.
    pub fn replace_node(&mut self, number: u8, release: Release) -> anyhow::Result<()> {
        eprintln!("--- node {number}: start the {} release", format!("{release:?}").to_lowercase());
        let node = self.cluster.node(number)?;
        self.earlier_quarantines.extend(quarantine_report(node)?);
        node.terminate()?;
        self.start(number, release)
    }

    /// The Raft leader's number and release.
    pub fn leader(&self) -> anyhow::Result<(u8, Release)> {
        let leader = snapshots(&self.cluster).into_iter().find(|(_, snapshot)| snapshot.is_leader());
        let (number, _) = leader.context("the cluster has no leader")?;
        Ok((number, self.releases[usize::from(number - 1)]))
    }

    /// Kills a node, waits until the others have a leader and all shards, and starts the node again.
    pub fn kill_and_restart(&mut self, number: u8) -> anyhow::Result<()> {
        let node = self.cluster.node(number)?;
        let release = self.releases[usize::from(number - 1)];
        self.earlier_quarantines.extend(quarantine_report(node)?);
        node.kill()?;
        FAILOVER_WAIT.until(&format!("the other nodes to take over from node {number}"), || {
            let others = snapshots(&self.cluster);
            let owned: usize = others.iter().map(|(_, snapshot)| snapshot.owned_shards()).sum();
            Ok((owned == ready::SHARDS && others.iter().any(|(_, snapshot)| snapshot.is_leader()))
                .then_some(()))
        })?;
        self.start(number, release)
    }

    fn start(&mut self, number: u8, release: Release) -> anyhow::Result<()> {
        self.releases[usize::from(number - 1)] = release;
        self.cluster.plan.binary = self.binary(release).clone();
        self.cluster.start(number)?;
        ready::wait_until_settled(&self.cluster)?;
        let status = self.run(release, &["cluster", "status"])?;
        ensure!(status.contains(&format!("n{number} ")), "the status lacks node {number}: {status}");
        Ok(())
    }

    /// The nodes that have, or had when they stopped, a quarantined journal.
    pub fn quarantine_reports(&self) -> anyhow::Result<Vec<String>> {
        let mut found = self.earlier_quarantines.clone();
        for node in self.cluster.nodes() {
            found.extend(quarantine_report(node)?);
        }
        Ok(found)
    }

    /// Applies a configuration that needs the new level, with further tables, through one node.
    fn apply_new_level(&self, number: u8, has_inbox: bool) -> anyhow::Result<(bool, String)> {
        let plan = &self.cluster.plan;
        let file = plan.center_file.with_file_name("center-raised.toml");
        let text = std::fs::read_to_string(&plan.center_file)?;
        std::fs::write(
            &file,
            text.replace("inbox = false", &format!("inbox = {has_inbox}")) + RAISE_LEVEL_TOML,
        )?;
        let url = format!("http://{}", plan.slot(number)?.ops());
        self.try_run(Release::Current, &["apply", &file.to_string_lossy(), "--ops", &url])
    }

    /// While only node 1 is upgraded, it must reject the new level and name the others. Returns what went
    /// wrong.
    pub fn try_early_raise(&self) -> anyhow::Result<Option<String>> {
        let (is_applied, output) = self.apply_new_level(1, false)?;
        let names_old_nodes = (2..=NODES).all(|number| output.contains(&format!("n{number}")));
        Ok((is_applied || !names_old_nodes).then_some(output))
    }

    pub fn raise_level(&self) -> anyhow::Result<()> {
        eprintln!("--- raise the level");
        let (is_applied, output) = self.apply_new_level(1, false)?;
        ensure!(is_applied, "cannot raise the level: {output}");
        Ok(())
    }

    pub fn enable_inbox(&self) -> anyhow::Result<()> {
        eprintln!("--- switch the team inbox on");
        let (is_applied, output) = self.apply_new_level(1, true)?;
        ensure!(is_applied, "cannot switch the inbox on: {output}");
        Ok(())
    }

    /// At the new level the previous release must exit with the documented error, and the node must then return
    /// with the current one. Returns what went wrong.
    pub fn try_late_rollback(&mut self) -> anyhow::Result<Option<String>> {
        eprintln!("--- node {NODES}: the previous release must not start at the new level");
        self.cluster.node(NODES)?.terminate()?;
        self.cluster.plan.binary = self.previous.clone();
        // Otherwise 0.6.0 stops before it reads the level, and advises this setting.
        self.cluster.plan.env_vars.push(("HOLDFAST_DECISION_LOG__URL", String::new()));
        self.cluster.start(NODES)?;
        self.cluster.plan.env_vars.pop();
        let node = self.cluster.node(NODES)?;
        let began = now();
        while node.state() != State::Gone && began.elapsed() < EXIT_TIMEOUT {
            pause(Duration::from_millis(100));
        }
        let has_exited = node.state() == State::Gone;
        let output = node.log_excerpt();
        node.kill()?;
        self.cluster.plan.binary = self.current.clone();
        self.cluster.start(NODES)?;
        ready::wait_until_settled(&self.cluster)?;
        Ok((!has_exited || !output.contains(RELEASE_TOO_OLD_ERROR))
            .then(|| format!("exited: {has_exited}; {output}")))
    }
}

fn quarantine_report(node: Node<'_>) -> anyhow::Result<Option<String>> {
    let count = node.snapshot()?.count("holdfast_sessions_quarantined");
    Ok((count > 0).then(|| format!("{} has {count}", node.slot.name())))
}
