//! A Kubernetes node, which can be powered off, disconnected or frozen. Its disk is kept until the cluster is
//! removed.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::process::State;
use holdfast_testkit::wait::{now, pause};

use super::machine::{Machine, TEARDOWN_TIMEOUT};
use super::place::{node_address, node_name, pod_cidr, state_dir};
use super::{SCRIPTS_DIR, network};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Node(pub u8);

impl Node {
    /// The node with this number. Fails if the cluster has no such node.
    pub fn existing(number: u8) -> anyhow::Result<Self> {
        let node = Self(number);
        ensure!(node.disk().is_dir(), "there is no node {number}: `cargo xtask k8s status` lists the nodes");
        Ok(node)
    }

    pub fn all() -> Vec<Self> {
        (1..=9).map(Self).filter(|node| node.disk().is_dir()).collect()
    }

    pub fn machine(self) -> Machine {
        Machine(node_name(self.0))
    }

    fn disk(self) -> PathBuf {
        state_dir().join("nodes").join(node_name(self.0))
    }

    pub fn write_config(self) -> anyhow::Result<()> {
        let settings = self.disk().join("settings");
        std::fs::create_dir_all(&settings)?;
        for (file, text) in super::CONFIG_TEMPLATES {
            std::fs::write(settings.join(file), render_template(text, self.0))?;
        }
        std::fs::write(settings.join("address"), node_address(self.0))?;
        Ok(())
    }

    pub fn power_on(self) -> anyhow::Result<()> {
        let machine = self.machine();
        let enter = state_dir().join(SCRIPTS_DIR).join("enter.sh");
        let mut command = machine.command_in_network(&enter.to_string_lossy());
        machine.start(command.arg(state_dir()).arg(state_dir().join("bin")).arg(&machine.0))
    }

    pub fn power_off(self) -> anyhow::Result<()> {
        // A frozen process does not exit until it is thawed.
        self.machine().kill(|| self.thaw())?;
        // Remove the node's cgroups, as a reboot would. Otherwise the restarted kubelet would spend three
        // seconds on each stale cgroup.
        let end = format!("/holdfast-{}", self.machine().0);
        let groups = cgroup_paths();
        groups
            .lines()
            .filter(|group| group.ends_with(&end))
            .try_for_each(|group| remove_cgroup(Path::new(group)))
    }

    pub fn freeze(self) -> anyhow::Result<()> {
        ensure!(self.machine().is_running(), "node {} is not running", self.0);
        self.set_freezer_state("FROZEN")
    }

    pub fn thaw(self) -> anyhow::Result<()> {
        self.set_freezer_state("THAWED")
    }

    fn set_freezer_state(self, state: &str) -> anyhow::Result<()> {
        let Some(group) = self.freezer_cgroup() else { return Ok(()) };
        std::fs::write(group.join("freezer.state"), state)
            .with_context(|| format!("{} cannot be set", group.display()))
    }

    fn freezer_cgroup(self) -> Option<PathBuf> {
        find_freezer_cgroup(&cgroup_paths(), &self.machine().0)
            .map(PathBuf::from)
            .filter(|group| group.is_dir())
    }

    pub fn disconnect(self) -> anyhow::Result<()> {
        network::set_link(self.0, false)
    }

    pub fn reconnect(self) -> anyhow::Result<()> {
        network::set_link(self.0, true)
    }

    pub fn is_awake(self) -> bool {
        self.machine().init_process().is_some_and(|first| first.state() != State::Gone) && !self.is_frozen()
    }

    fn is_frozen(self) -> bool {
        let state =
            self.freezer_cgroup().and_then(|group| std::fs::read_to_string(group.join("freezer.state")).ok());
        state.is_some_and(|state| state.trim() != "THAWED")
    }

    pub fn status_line(self) -> String {
        let state = match (self.machine().is_running(), self.is_frozen()) {
            (false, _) => "is powered off",
            (true, true) => "is frozen",
            (true, false) => "runs",
        };
        let cable = if network::is_up(self.0) { "" } else { ", disconnected from the network" };
        format!("node {} {state}{cable}", self.0)
    }
}

/// The cgroup paths of all nodes, one per line.
fn cgroup_paths() -> String {
    std::fs::read_to_string(state_dir().join("cgroups")).unwrap_or_default()
}

/// Removes a cgroup and its descendants. All processes in these cgroups must have exited.
fn remove_cgroup(group: &Path) -> anyhow::Result<()> {
    let Ok(inner) = std::fs::read_dir(group) else { return Ok(()) };
    let folders = inner.filter_map(Result::ok).map(|entry| entry.path()).filter(|path| path.is_dir());
    folders.collect::<Vec<_>>().iter().try_for_each(|group| remove_cgroup(group))?;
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

fn find_freezer_cgroup<'a>(groups: &'a str, node: &str) -> Option<&'a str> {
    let end = format!("/holdfast-{node}");
    groups.lines().find(|group| group.contains("/freezer/") && group.ends_with(&end))
}

fn render_template(text: &str, node: u8) -> String {
    text.replace("%STATE%", &state_dir().to_string_lossy())
        .replace("%NODE%", &node_name(node))
        .replace("%PODS%", &pod_cidr(node))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_placeholder_is_replaced() {
        for (file, text) in crate::k8s::cluster::CONFIG_TEMPLATES {
            let text = render_template(text, 2);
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
        assert_eq!(find_freezer_cgroup(groups, "n2"), Some("/sys/fs/cgroup/freezer/holdfast-n2"));
        assert_eq!(find_freezer_cgroup(groups, "n3"), None);
    }
}
