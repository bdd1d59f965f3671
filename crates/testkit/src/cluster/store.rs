//! The Cassandra of a cluster: one that is named, or servers of our own. Never drops a keyspace that is not made for
//! clusters like this one.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use crate::cassandra::cql::{Client, ConnectOptions, Consistency};
use crate::cassandra::{Cluster, ClusterLayout, Settings, VARIABLE, Version, named, ready};

/// The last number of the first address of servers that `cluster up` starts.
const FIRST: u8 = 161;
/// All keyspaces of clusters here begin so; only these are ever dropped.
const PREFIX: &str = "holdfast_try_";

/// Where nodes keep their conversations.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Store {
    /// Where its servers listen.
    points: String,
    datacenter: String,
    keyspace: String,
    /// Replicas of each row.
    servers: u8,
    /// The first address of servers that were started for this cluster, and stop with it.
    started: Option<u8>,
}

impl Store {
    /// On servers that run.
    pub fn at(points: String, servers: u8, name: &str) -> Self {
        let datacenter = std::env::var("HOLDFAST_CASSANDRA_DATACENTER");
        let datacenter = datacenter.unwrap_or_else(|_| "datacenter1".to_owned());
        Self { points, datacenter, keyspace: format!("{PREFIX}{name}"), servers, started: None }
    }

    /// The embedded store, which only a single node can use.
    pub fn embedded() -> Self {
        Self::at(String::new(), 0, "embedded")
    }

    /// On servers that somebody names, if somebody does.
    pub fn named(name: &str) -> Option<Self> {
        let points = named()?;
        let servers = u8::try_from(points.split(',').count()).unwrap_or(3).min(3);
        eprintln!("--- using the Cassandra in {VARIABLE}: {points}");
        Some(Self::at(points, servers, name))
    }

    /// On servers of our own, which stay until [`Self::stop`].
    pub fn started(servers: u8, name: &str) -> anyhow::Result<Self> {
        let layout = ClusterLayout { first: FIRST };
        eprintln!("--- start {servers} server(s) of Apache Cassandra at {}", layout.ip(1));
        let cluster = Cluster::up(layout, Settings::of(servers, Version::V5_0), false)?;
        Ok(Self { started: Some(FIRST), ..Self::at(cluster.contact_points(), servers, name) })
    }

    /// Makes the tables; `fresh` drops what is there of this cluster first.
    pub fn prepare(&self, binary: &Path, fresh: bool) -> anyhow::Result<()> {
        if let Some(first) = self.started {
            // Servers of our own may have been stopped since.
            Cluster::found(ClusterLayout { first })?.mend()?;
        }
        if fresh {
            self.drop_keyspace()?;
        }
        let replication = format!("{}:{}", self.datacenter, self.servers);
        let mut schema = Command::new(binary);
        schema.args(["schema", "apply", "--replication", &replication]).envs(self.variables());
        eprintln!("--- apply the schema");
        let done = schema.output().context("holdfast schema apply cannot be run")?;
        ensure!(done.status.success(), "cannot apply the schema: {}", String::from_utf8_lossy(&done.stderr));
        Ok(())
    }

    /// A connection to the first of its servers.
    pub fn connect(&self) -> anyhow::Result<Client> {
        let point = self.points.split(',').next().unwrap_or_default();
        let address: SocketAddr = point.to_socket_addrs()?.next().context("no address")?;
        Client::connect(address, ConnectOptions::default())
    }

    /// The names of the tables in its keyspace.
    pub fn tables(&self) -> anyhow::Result<Vec<String>> {
        let list =
            format!("SELECT table_name FROM system_schema.tables WHERE keyspace_name = '{}'", self.keyspace);
        Ok(self.connect()?.run(&list, Consistency::One)?.concat())
    }

    /// The name of its keyspace.
    pub fn keyspace(&self) -> &str {
        &self.keyspace
    }

    /// The whole name of a table.
    pub fn table(&self, name: &str) -> String {
        format!("{}.{name}", self.keyspace)
    }

    fn drop_keyspace(&self) -> anyhow::Result<()> {
        ensure!(
            self.keyspace.starts_with(PREFIX),
            "the keyspace {} was not created by this tool",
            self.keyspace
        );
        let mut client = self.connect()?;
        let drop = format!("DROP KEYSPACE IF EXISTS {}", self.keyspace);
        client.run(&drop, Consistency::One).context("cannot drop the keyspace of the previous run")?;
        // A server that spends seconds on deleting the tables drops the next schema change as overdue.
        ready::wait_for_schema(&mut client)
    }

    /// What a node is told of it.
    pub fn variables(&self) -> Vec<(&'static str, String)> {
        let cassandra = [
            ("HOLDFAST_STORE__KIND", "cassandra".to_owned()),
            ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", self.points.clone()),
            ("HOLDFAST_STORE__CASSANDRA__DATACENTER", self.datacenter.clone()),
            ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", self.keyspace.clone()),
        ];
        cassandra.into_iter().filter(|_| self.servers > 0).chain(crate::node::test_switches()).collect()
    }

    /// Stops the servers that were started for it; their data stay.
    pub fn stop(&self) -> anyhow::Result<()> {
        match self.started {
            Some(first) => Cluster::found(ClusterLayout { first })?.down(),
            None => Ok(()),
        }
    }

    /// For people.
    pub fn about(&self) -> String {
        format!("Cassandra at {}, keyspace {}", self.points, self.keyspace)
    }

    /// Its stored form.
    pub fn json(&self) -> Value {
        json!({
            "points": self.points, "datacenter": self.datacenter, "keyspace": self.keyspace,
            "servers": self.servers, "started": self.started,
        })
    }

    /// Reads the stored form.
    pub fn of(value: &Value) -> Option<Self> {
        let text = |name: &str| Some(value[name].as_str()?.to_owned());
        let small = |name: &str| u8::try_from(value[name].as_u64()?).ok();
        Some(Self {
            points: text("points")?,
            datacenter: text("datacenter")?,
            keyspace: text("keyspace")?,
            servers: small("servers")?,
            started: small("started"),
        })
    }
}
