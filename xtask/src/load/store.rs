//! The store of a load test's node: the embedded store or Cassandra. The test starts its own Cassandra
//! servers unless an existing cluster is configured.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use clap::ValueEnum;
use holdfast_testkit::cassandra::{Cluster, ClusterLayout, KillGuard, Settings, Version, contact_points};

/// The last octet of the first server's address. A manually started cluster uses other addresses.
const CASSANDRA_LAST_OCTET: u8 = 151;
const KEYSPACE: &str = "holdfast_load";
const SERVERS: u8 = 3;

/// The store that the node uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Kind {
    /// The embedded store.
    Embedded,
    /// Three temporary Apache Cassandra servers.
    Cassandra,
}

/// The store of a run. Its servers are stopped on drop.
pub struct Store {
    /// The Cassandra servers, if the run started any.
    pub cluster: Option<KillGuard>,
    settings: Vec<(&'static str, String)>,
}

impl Store {
    /// Starts the servers if necessary, and applies the schema.
    pub fn start(kind: Kind, holdfast: &Path) -> anyhow::Result<Self> {
        let nothing = Self { cluster: None, settings: Vec::new() };
        match (kind, contact_points()) {
            (Kind::Embedded, _) => Ok(nothing),
            (Kind::Cassandra, Some(points)) => {
                eprintln!("--- using the existing Cassandra: {points}");
                let datacenter = std::env::var("HOLDFAST_CASSANDRA_DATACENTER");
                Self::on_cassandra(None, points, datacenter.unwrap_or_else(|_| "datacenter1".to_owned()))
                    .with_schema(holdfast)
            }
            (Kind::Cassandra, None) => {
                eprintln!("--- start {SERVERS} servers of Apache Cassandra");
                let cluster = Cluster::start_guarded(
                    ClusterLayout { first_octet: CASSANDRA_LAST_OCTET },
                    Settings::with_nodes(SERVERS, Version::V5_0),
                )?;
                let points = cluster.contact_points();
                Self::on_cassandra(Some(cluster), points, "datacenter1".to_owned()).with_schema(holdfast)
            }
        }
    }

    fn on_cassandra(cluster: Option<KillGuard>, points: String, datacenter: String) -> Self {
        let settings = vec![
            ("HOLDFAST_STORE__KIND", "cassandra".to_owned()),
            ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", points),
            ("HOLDFAST_STORE__CASSANDRA__DATACENTER", datacenter),
            ("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true".to_owned()),
            ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", KEYSPACE.to_owned()),
        ];
        Self { cluster, settings }
    }

    fn with_schema(self, holdfast: &Path) -> anyhow::Result<Self> {
        let datacenter = &self.settings[2].1;
        let replication = format!("{datacenter}:{SERVERS}");
        let mut schema = Command::new(holdfast);
        schema.args(["schema", "apply", "--replication", &replication]).envs(self.settings.clone());
        let done = schema.status().context("holdfast schema apply cannot be run")?;
        ensure!(done.success(), "cannot apply the schema");
        Ok(self)
    }

    pub fn configure(&self, serve: &mut Command) {
        serve.envs(self.settings.clone());
    }
}
