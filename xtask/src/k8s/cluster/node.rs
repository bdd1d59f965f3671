//! A Kubernetes node, which can be powered off, disconnected or frozen. Its disk is kept until the cluster is
//! removed.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::process::State;
use holdfast_testkit::wait::{now, pause};

use super::machine::{Machine, TEARDOWN_TIMEOUT};
use super::place::{address, folder, name, pods};
use super::{SCRIPTS, network};

/// A node, identified by its number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Node(pub u8);

impl Node {
    /// The node with this number. Fails if the cluster has no such node.
    pub fn found(number: u8) -> anyhow::Result<Self> {
        let node = Self(number);
        ensure!(node.disk().is_dir(), "there is no node {number}: `cargo xtask k8s status` lists the nodes");
        Ok(node)
    }

    /// All nodes of the existing cluster.
    pub fn all() -> Vec<Self> {
        (1..=9).map(Self).filter(|node| node.disk().is_dir()).collect()
    }

    pub fn machine(self) -> Machine {
        Machine(name(self.0))
    }

    fn disk(self) -> PathBuf {
        folder().join("nodes").join(name(self.0))
    }

    /// Writes the configuration files of the node's programs.
    pub fn prepare(self) -> anyhow::Result<()> {
        let settings = self.disk().join("settings");
        std::fs::create_dir_all(&settings)?;
        for (file, text) in super::SETTINGS {
            std::fs::write(settings.join(file), fill(text, self.0))?;
        }
        std::fs::write(settings.join("address"), address(self.0))?;
        Ok(())
    }

    /// Powers the node on.
    pub fn start(self) -> anyhow::Result<()> {
        let machine = self.machine();
        let enter = folder().join(SCRIPTS).join("enter.sh");
        let mut command = machine.in_network(&enter.to_string_lossy());
        machine.start(command.arg(folder()).arg(folder().join("bin")).arg(&machine.0))
    }

    /// Powers the node off.
    pub fn kill(self) -> anyhow::Result<()> {
        // A frozen process does not exit until it is thawed.
        self.machine().kill(|| self.thaw())?;
        // Remove the node's cgroups, as a reboot would. Otherwise the restarted kubelet would spend three
        // seconds on each stale cgroup.
        let end = format!("/holdfast-{}", self.machine().0);
        let groups = groups();
        groups.lines().filter(|group| group.ends_with(&end)).try_for_each(|group| remove(Path::new(group)))
    }

    /// Freezes all of the node's processes.
    pub fn freeze(self) -> anyhow::Result<()> {
        ensure!(self.machine().runs(), "node {} is not running", self.0);
        self.set("FROZEN")
    }

    /// Resumes the node's processes.
    pub fn thaw(self) -> anyhow::Result<()> {
        self.set("THAWED")
    }

    fn set(self, state: &str) -> anyhow::Result<()> {
        let Some(group) = self.freezer() else { return Ok(()) };
        std::fs::write(group.join("freezer.state"), state)
            .with_context(|| format!("{} cannot be set", group.display()))
    }

    /// The path of the node's freezer cgroup, if it exists.
    fn freezer(self) -> Option<PathBuf> {
        freezer(&groups(), &self.machine().0).map(PathBuf::from).filter(|group| group.is_dir())
    }

    /// Disconnects the node from the network.
    pub fn cut(self) -> anyhow::Result<()> {
        network::set_link(self.0, false)
    }

    /// Reconnects the node to the network.
    pub fn heal(self) -> anyhow::Result<()> {
        network::set_link(self.0, true)
    }

    /// Whether the node is running and not frozen.
    pub fn is_awake(self) -> bool {
        self.machine().first().is_some_and(|first| first.state() != State::Gone) && !self.is_frozen()
    }

    fn is_frozen(self) -> bool {
        let state =
            self.freezer().and_then(|group| std::fs::read_to_string(group.join("freezer.state")).ok());
        state.is_some_and(|state| state.trim() != "THAWED")
    }

    /// Describes the node's state in one line.
    pub fn about(self) -> String {
        let state = match (self.machine().runs(), self.is_frozen()) {
            (false, _) => "is powered off",
            (true, true) => "is frozen",
            (true, false) => "runs",
        };
        let cable = if network::is_up(self.0) { "" } else { ", disconnected from the network" };
        format!("node {} {state}{cable}", self.0)
    }
}

/// The cgroup paths of all nodes, one per line.
fn groups() -> String {
    std::fs::read_to_string(folder().join("cgroups")).unwrap_or_default()
}

/// Removes a cgroup and its descendants. All processes in these cgroups must have exited.
fn remove(group: &Path) -> anyhow::Result<()> {
    let Ok(inner) = std::fs::read_dir(group) else { return Ok(()) };
    let folders = inner.filter_map(Result::ok).map(|entry| entry.path()).filter(|path| path.is_dir());
    folders.collect::<Vec<_>>().iter().try_for_each(|group| remove(group))?;
    let began = now();
    // A cgroup stays busy for a moment after its last process has exited.
    while let Err(error) = std::fs::remove_dir(group) {
        if began.elapsed() > TEARDOWN_TIMEOUT {
            return Err(error).with_context(|| format!("cannot remove {}", group.display()));
        }
        pause(Duration::from_millis(20));
    }
    Ok(())
}

fn freezer<'a>(groups: &'a str, node: &str) -> Option<&'a str> {
    let end = format!("/holdfast-{node}");
    groups.lines().find(|group| group.contains("/freezer/") && group.ends_with(&end))
}

/// Substitutes the node's values in a template.
fn fill(text: &str, node: u8) -> String {
    text.replace("%STATE%", &folder().to_string_lossy())
        .replace("%NODE%", &name(node))
        .replace("%PODS%", &pods(node))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_placeholder_is_replaced() {
        for (file, text) in crate::k8s::cluster::SETTINGS {
            let text = fill(text, 2);
            let left = ["%STATE%", "%NODE%", "%PODS%"].iter().find(|name| text.contains(**name));
            assert_eq!(left, None, "{file}");
            assert!(
                !file.ends_with(".json") || serde_json::from_str::<serde_json::Value>(&text).is_ok(),
                "{file}"
            );
        }
    }

    #[test]
    fn a_node_is_frozen_through_its_own_cgroup() {
        let groups = "/sys/fs/cgroup/cpu/holdfast-n1\n/sys/fs/cgroup/freezer/holdfast-n1\n/sys/fs/cgroup/freezer/holdfast-n2\n";
        assert_eq!(freezer(groups, "n2"), Some("/sys/fs/cgroup/freezer/holdfast-n2"));
        assert_eq!(freezer(groups, "n3"), None);
    }
}
