//! The store of a local cluster: either an existing Cassandra cluster, or Cassandra servers that this module
//! starts. Only keyspaces with the prefix `holdfast_try_` are ever dropped.

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use crate::cassandra::cql::{Client, ConnectOptions, Consistency};
use crate::cassandra::{
    CONTACT_POINTS_VARIABLE, Cluster, ClusterLayout, Settings, Version, contact_points, ready,
};

/// The last octet of the address of the first Cassandra server that `cluster up` starts.
const FIRST_SERVER_OCTET: u8 = 161;
const KEYSPACE_PREFIX: &str = "holdfast_try_";

/// The store that the nodes of a local cluster use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Store {
    /// The contact points, separated by commas.
    contact_points: String,
    datacenter: String,
    keyspace: String,
    /// The replication factor; 0 for the embedded store.
    replication_factor: u8,
    /// The last octet of the first server's address. `None` unless [`Self::start_servers`] started the
    /// servers. Only such servers are stopped together with the local cluster.
    started_octet: Option<u8>,
}

impl Store {
    /// Describes a keyspace on servers that are already running.
    pub fn on_servers(contact_points: String, servers: u8, name: &str) -> Self {
        let datacenter = std::env::var("HOLDFAST_CASSANDRA_DATACENTER");
        let datacenter = datacenter.unwrap_or_else(|_| "datacenter1".to_owned());
        Self {
            contact_points,
            datacenter,
            keyspace: format!("{KEYSPACE_PREFIX}{name}"),
            replication_factor: servers,
            started_octet: None,
        }
    }

    /// The embedded store, which only a single node can use.
    pub fn embedded() -> Self {
        Self::on_servers(String::new(), 0, "embedded")
    }

    /// Describes a keyspace on the servers that `HOLDFAST_CASSANDRA` lists; `None` if that variable is not
    /// set.
    pub fn from_env(name: &str) -> Option<Self> {
        let points = contact_points()?;
        let servers = u8::try_from(points.split(',').count()).unwrap_or(3).min(3);
        eprintln!("--- using the Cassandra in {CONTACT_POINTS_VARIABLE}: {points}");
        Some(Self::on_servers(points, servers, name))
    }

    /// Starts Cassandra servers, and describes a keyspace on them. The servers run until [`Self::stop`] is
    /// called.
    pub fn start_servers(servers: u8, name: &str) -> anyhow::Result<Self> {
        let layout = ClusterLayout { first_octet: FIRST_SERVER_OCTET };
        eprintln!("--- start {servers} server(s) of Apache Cassandra at {}", layout.ip(1));
        let cluster = Cluster::up(layout, Settings::with_nodes(servers, Version::V5_0), false)?;
        Ok(Self {
            started_octet: Some(FIRST_SERVER_OCTET),
            ..Self::on_servers(cluster.contact_points(), servers, name)
        })
    }

    /// Applies the schema. If `fresh` is true, drops the keyspace first.
    pub fn apply_schema(&self, binary: &Path, fresh: bool) -> anyhow::Result<()> {
        if let Some(first) = self.started_octet {
            // Restart any server that an earlier command stopped, and clear any other injected fault.
            Cluster::find(ClusterLayout { first_octet: first })?.clear_faults()?;
        }
        if fresh {
            self.drop_keyspace()?;
        }
        let replication = format!("{}:{}", self.datacenter, self.replication_factor);
        let mut schema = Command::new(binary);
        schema.args(["schema", "apply", "--replication", &replication]).envs(self.env_vars());
        eprintln!("--- apply the schema");
        let done = schema.output().context("cannot run `holdfast schema apply`")?;
        ensure!(done.status.success(), "cannot apply the schema: {}", String::from_utf8_lossy(&done.stderr));
        Ok(())
    }

    /// Connects to the first contact point.
    pub fn connect(&self) -> anyhow::Result<Client> {
        let point = self.contact_points.split(',').next().unwrap_or_default();
        let address: SocketAddr =
            point.to_socket_addrs()?.next().context("the contact point resolves to no address")?;
        Client::connect(address, ConnectOptions::default())
    }

    /// The names of the tables in the keyspace.
    pub fn tables(&self) -> anyhow::Result<Vec<String>> {
        let list =
            format!("SELECT table_name FROM system_schema.tables WHERE keyspace_name = '{}'", self.keyspace);
        Ok(self.connect()?.run(&list, Consistency::One)?.concat())
    }

    /// The name of the keyspace.
    pub fn keyspace(&self) -> &str {
        &self.keyspace
    }

    /// A table's name, qualified by the keyspace.
    pub fn qualified_table(&self, name: &str) -> String {
        format!("{}.{name}", self.keyspace)
    }

    fn drop_keyspace(&self) -> anyhow::Result<()> {
        ensure!(
            self.keyspace.starts_with(KEYSPACE_PREFIX),
            "the keyspace {} was not created by this tool",
            self.keyspace
        );
        let mut client = self.connect()?;
        let drop = format!("DROP KEYSPACE IF EXISTS {}", self.keyspace);
        client.run(&drop, Consistency::One).context("cannot drop the keyspace of the previous run")?;
        // Deleting the tables can take seconds, and another schema change would time out during that time.
        ready::wait_for_schema(&mut client)
    }

    /// The environment variables that configure a node for this store.
    pub fn env_vars(&self) -> Vec<(&'static str, String)> {
        let cassandra = [
            ("HOLDFAST_STORE__KIND", "cassandra".to_owned()),
            ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", self.contact_points.clone()),
            ("HOLDFAST_STORE__CASSANDRA__DATACENTER", self.datacenter.clone()),
            ("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true".to_owned()),
            ("HOLDFAST_STORE__CASSANDRA__KEYSPACE", self.keyspace.clone()),
        ];
        cassandra
            .into_iter()
            .filter(|_| self.replication_factor > 0)
            .chain(crate::node::test_env_vars())
            .collect()
    }

    /// Stops the servers that were started for this store, and keeps their data.
    pub fn stop(&self) -> anyhow::Result<()> {
        match self.started_octet {
            Some(first) => Cluster::find(ClusterLayout { first_octet: first })?.down(),
            None => Ok(()),
        }
    }

    /// Describes the store in one line, for progress and error messages.
    pub fn describe(&self) -> String {
        format!("Cassandra at {}, keyspace {}", self.contact_points, self.keyspace)
    }

    /// Converts the store's description to JSON, so that later commands can load the description.
    pub fn to_json(&self) -> Value {
        json!({
            "points": self.contact_points, "datacenter": self.datacenter, "keyspace": self.keyspace,
            "servers": self.replication_factor, "started": self.started_octet,
        })
    }

    /// Parses the result of [`Self::to_json`].
    pub fn from_json(value: &Value) -> Option<Self> {
        let text = |name: &str| Some(value[name].as_str()?.to_owned());
        let read_u8 = |name: &str| u8::try_from(value[name].as_u64()?).ok();
        Some(Self {
            contact_points: text("points")?,
            datacenter: text("datacenter")?,
            keyspace: text("keyspace")?,
            replication_factor: read_u8("servers")?,
            started_octet: read_u8("started"),
        })
    }
}
