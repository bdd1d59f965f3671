//! Starts and stops a cluster of real Cassandra servers on loopback addresses, and injects faults into
//! individual servers. This module sends signals only to servers that it started. Here, a "node" is a
//! Cassandra server.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use super::cql::{Client, ConnectOptions};
use super::cut::{self, Cut};
use super::external::CONTACT_POINTS_VARIABLE;
use super::server::Server;
use super::settings::{ClusterLayout, Settings, write};
use super::{ready, tls};
use crate::process::State;

/// The user and password of a cluster that requires authentication.
pub const CREDENTIALS: (&str, &str) = ("cassandra", "cassandra");

/// A handle to a cluster. The cluster's state is kept in files, so a later command can find the cluster
/// again.
#[derive(Debug, Clone)]
pub struct Cluster {
    pub layout: ClusterLayout,
    pub settings: Settings,
    dies_with_thread: bool,
}

impl Cluster {
    /// Starts the servers that are not running, and waits until the cluster is ready. The data of the
    /// previous run is kept, unless `fresh` is set or the settings are incompatible.
    pub fn up(layout: ClusterLayout, settings: Settings, fresh: bool) -> anyhow::Result<Self> {
        let cluster = Self { layout, settings, dies_with_thread: false };
        if cluster.test_marker_file().exists() {
            std::fs::remove_file(cluster.test_marker_file())?;
        }
        cluster.launch(fresh)
    }

    /// Starts an empty cluster for this process. Dropping the returned guard kills the cluster's servers.
    pub fn start_guarded(layout: ClusterLayout, settings: Settings) -> anyhow::Result<KillGuard> {
        // Kill the servers that an aborted test run left behind. A cluster that was started by hand has no
        // marker file and is not killed. If such a cluster is running, `prepare_folder` fails.
        if let Some(previous) = Self::load(layout)?.filter(|previous| previous.test_marker_file().exists()) {
            previous.kill_all()?;
        }
        let cluster = Self { layout, settings, dies_with_thread: true };
        cluster.prepare_folder(true)?;
        std::fs::create_dir_all(layout.folder())?;
        write(&cluster.test_marker_file(), "")?;
        let guard = KillGuard(cluster);
        guard.0.clone().launch(false)?;
        Ok(guard)
    }

    /// The cluster that was last started with this layout, whether or not it is running.
    pub fn find(layout: ClusterLayout) -> anyhow::Result<Self> {
        let found = Self::load(layout)?;
        found.with_context(|| format!("there is no cluster at {}: `cargo xtask cassandra up`", layout.ip(1)))
    }

    fn load(layout: ClusterLayout) -> anyhow::Result<Option<Self>> {
        Ok(layout.load_settings()?.map(|settings| Self { layout, settings, dies_with_thread: false }))
    }

    /// The file that marks a cluster as belonging to a test run, rather than started by hand.
    fn test_marker_file(&self) -> PathBuf {
        self.layout.folder().join("of-a-run")
    }

    fn launch(self, fresh: bool) -> anyhow::Result<Self> {
        self.prepare_folder(fresh)?;
        self.layout.save_settings(&self.settings)?;
        self.clear_faults()?;
        Ok(self)
    }

    /// Clears every fault, starts the stopped servers, and waits until all servers reach each other.
    pub fn clear_faults(&self) -> anyhow::Result<()> {
        let nodes: Vec<u8> = self.nodes().collect();
        for node in &nodes {
            self.heal(*node)?;
            if self.server(*node).state() == State::Paused {
                self.resume(*node)?;
            }
        }
        self.start_and_wait(&nodes).map(|_| ())
    }

    /// Erases a stopped cluster's data if `fresh` is set or the data is incompatible with the new settings. A
    /// running cluster is never erased. For such a cluster, this method fails if the settings differ or
    /// `fresh` is set.
    fn prepare_folder(&self, fresh: bool) -> anyhow::Result<()> {
        let Some(previous) = Self::load(self.layout)? else { return Ok(()) };
        let is_running = previous.nodes().any(|node| previous.server(node).state() != State::Gone);
        if is_running {
            ensure!(
                previous.settings == self.settings && !fresh,
                "a cluster is already running with {}: run `cargo xtask cassandra down` first",
                previous.settings.flags()
            );
            return Ok(());
        }
        if fresh || !previous.settings.can_reuse_data_of(&self.settings) {
            previous.erase()?;
        }
        Ok(())
    }

    /// The numbers of the cluster's nodes, starting at 1.
    pub fn nodes(&self) -> std::ops::RangeInclusive<u8> {
        1..=self.settings.nodes
    }

    /// The server with the number `node`.
    pub fn server(&self, node: u8) -> Server {
        Server { layout: self.layout, node }
    }

    /// The environment variables with which tests and Holdfast nodes use this cluster. The last variable
    /// holds the contact points.
    pub fn env_vars(&self) -> anyhow::Result<Vec<(&'static str, String)>> {
        let mut variables = vec![
            ("HOLDFAST_CASSANDRA_XTASK", std::env::current_exe()?.display().to_string()),
            ("HOLDFAST_CASSANDRA_FIRST", self.layout.first_octet.to_string()),
        ];
        if self.settings.auth {
            variables.push(("HOLDFAST_CASSANDRA_USER", CREDENTIALS.0.to_owned()));
            variables.push(("HOLDFAST_CASSANDRA_PASSWORD", CREDENTIALS.1.to_owned()));
        }
        if self.settings.tls {
            let certificate = std::path::absolute(tls::certificate(self.layout))?;
            variables.push(("HOLDFAST_CASSANDRA_CA", certificate.display().to_string()));
        }
        variables.push((CONTACT_POINTS_VARIABLE, self.contact_points()));
        Ok(variables)
    }

    /// The CQL addresses of the servers, separated by commas.
    pub fn contact_points(&self) -> String {
        self.nodes().map(|node| self.layout.cql(node).to_string()).collect::<Vec<_>>().join(",")
    }

    /// Fails unless the cluster has all of these nodes.
    pub fn require_nodes(&self, nodes: &[u8]) -> anyhow::Result<()> {
        match nodes.iter().find(|node| !self.nodes().contains(node)) {
            Some(node) => bail!("there is no node {node}: expected 1 to {}", self.settings.nodes),
            None => Ok(()),
        }
    }

    /// Starts any of `nodes` that are not running, and waits until they are ready.
    pub fn start_and_wait(&self, nodes: &[u8]) -> anyhow::Result<Duration> {
        self.start(nodes)?;
        ready::wait(self, nodes)
    }

    /// Like [`Self::start_and_wait`], but does not wait.
    pub fn start(&self, nodes: &[u8]) -> anyhow::Result<()> {
        nodes.iter().try_for_each(|node| self.server(*node).check_ports_free())?;
        nodes.iter().try_for_each(|node| self.server(*node).start(&self.settings, self.dies_with_thread))
    }

    /// Whether all nodes currently serve requests and reach each other. The cluster must have been ready once
    /// before, because the first readiness check creates the table for the test writes.
    pub fn is_healthy(&self) -> bool {
        ready::is_healthy(self)
    }

    /// Waits until the servers have delivered all hints (the writes that a node missed while it was down).
    /// Until then, hinted handoff and read repair slow the cluster down.
    pub fn wait_for_hints(&self) -> anyhow::Result<Duration> {
        ready::wait_for_hints(self)
    }

    /// Fails if one of these nodes has exited. The error includes the end of that node's log.
    pub fn check_alive(&self, nodes: &[u8]) -> anyhow::Result<()> {
        match nodes.iter().map(|node| self.server(*node)).find(|server| server.state() == State::Gone) {
            Some(gone) => {
                bail!("node {} exited; {}:\n{}", gone.node, gone.log_path().display(), gone.log_excerpt())
            }
            None => Ok(()),
        }
    }

    /// Sends SIGKILL to a node, and waits until its process is gone.
    pub fn kill(&self, node: u8) -> anyhow::Result<()> {
        self.server(node).kill()
    }

    /// Kills all nodes.
    pub fn kill_all(&self) -> anyhow::Result<()> {
        self.nodes().try_for_each(|node| self.kill(node))
    }

    /// Freezes a node with SIGSTOP. Its connections stay open, but it does not respond.
    pub fn pause(&self, node: u8) -> anyhow::Result<()> {
        self.server(node).pause()
    }

    /// Resumes a frozen node with SIGCONT.
    pub fn resume(&self, node: u8) -> anyhow::Result<()> {
        self.server(node).resume()
    }

    /// Cuts the node's network links that the argument `cut` selects.
    pub fn cut(&self, node: u8, cut: &Cut) -> anyhow::Result<()> {
        cut.apply(self.layout, node, self.settings.nodes)
    }

    /// Restores the links of a node.
    pub fn heal(&self, node: u8) -> anyhow::Result<()> {
        cut::heal(self.layout, node)
    }

    /// Whether any network link of a node is cut.
    pub fn is_cut(&self, node: u8) -> bool {
        cut::is_cut(self.layout, node)
    }

    /// Stops all nodes gracefully.
    pub fn down(&self) -> anyhow::Result<()> {
        for node in self.nodes() {
            self.heal(node)?;
            self.server(node).request_stop()?;
        }
        self.nodes().try_for_each(|node| self.server(node).wait_until_stopped())
    }

    /// Removes the cluster's files and data. The cluster must be stopped.
    pub fn erase(&self) -> anyhow::Result<()> {
        let folder = self.layout.folder();
        std::fs::remove_dir_all(&folder).with_context(|| format!("cannot remove {}", folder.display()))
    }

    /// A connection to one node.
    pub fn connect(&self, node: u8) -> anyhow::Result<Client> {
        let certificate = tls::certificate(self.layout);
        let options = ConnectOptions {
            credentials: self.settings.auth.then_some(CREDENTIALS),
            certificate: self.settings.tls.then_some(certificate.as_path()),
        };
        Client::connect(self.layout.cql(node), options)
    }
}

/// A guard whose `Drop` kills the cluster's servers.
pub struct KillGuard(Cluster);

impl std::ops::Deref for KillGuard {
    type Target = Cluster;

    fn deref(&self) -> &Cluster {
        &self.0
    }
}

impl Drop for KillGuard {
    fn drop(&mut self) {
        let stopped = self.0.nodes().try_for_each(|node| self.0.heal(node)).and_then(|()| self.0.kill_all());
        if let Err(error) = stopped {
            eprintln!("!!! the servers could not be stopped: {error:#}");
        }
    }
}
