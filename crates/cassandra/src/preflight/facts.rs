//! The observed state of a cluster: the output of [`super::gather`] and the input of [`super::checks`].
//! Contains no conversation data.

use std::collections::BTreeMap;

use holdfast_store::cluster_rows::ClusterRow;

use crate::schema::SchemaStatus;
use crate::schema::keyspace::Keyspace;

/// The cluster that this node is configured to use.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterConfig {
    pub datacenter: String,
    pub keyspace: String,
    pub shards: u16,
    pub contact_points: Vec<String>,
    /// Whether the operator accepts that a power failure can lose acknowledged messages.
    pub allow_unsynced_commitlog: bool,
}

/// Everything that was observed in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Facts {
    pub config: ClusterConfig,
    /// `None` if it could not be read.
    pub schema: Option<SchemaStatus>,
    /// `None` if it does not exist.
    pub keyspace: Option<Keyspace>,
    pub tables: BTreeMap<String, TableOptions>,
    /// The cluster row; `None` if no node has started yet or it could not be read.
    pub cluster: Option<ClusterRow>,
    /// The fences of the newest fenced generation; `None` if there is none or they could not be read.
    pub fences: Option<FenceRows>,
    /// Servers of all datacenters.
    pub servers: Vec<Server>,
    pub read_errors: Vec<String>,
}

/// The table options that are checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableOptions {
    /// `default_time_to_live` in seconds; 0 means no expiry.
    pub ttl_secs: u32,
    pub gc_grace_secs: u32,
    /// `BLOCKING` or `NONE`.
    pub read_repair: String,
    /// The unqualified class name of the compaction strategy.
    pub compaction: String,
}

impl Default for TableOptions {
    /// Cassandra's defaults.
    fn default() -> Self {
        Self {
            ttl_secs: 0,
            gc_grace_secs: 864_000,
            read_repair: "BLOCKING".into(),
            compaction: "SizeTieredCompactionStrategy".into(),
        }
    }
}

/// The state of the rows that fence a whole generation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FenceRows {
    pub generation: u32,
    pub missing_buckets: Vec<u64>,
    pub rows_with_ttl: usize,
}

/// One Cassandra server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Server {
    pub address: String,
    pub datacenter: String,
    /// `None` if it did not respond or is in another datacenter.
    pub info: Option<ServerInfo>,
}

/// What a server reports about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerInfo {
    pub version: String,
    /// The checked settings that this node's role may read.
    pub settings: BTreeMap<String, String>,
    /// How far its clock is ahead of this node's, accurate to about one round trip.
    pub clock_ahead_ms: i64,
}

impl Facts {
    /// The servers in the configured datacenter.
    pub fn local_servers(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().filter(|server| server.datacenter == self.config.datacenter)
    }

    /// The local servers that responded.
    pub fn responding_servers(&self) -> impl Iterator<Item = (&Server, &ServerInfo)> {
        self.local_servers().filter_map(|server| Some((server, server.info.as_ref()?)))
    }

    /// The replication factor in the configured datacenter.
    #[must_use]
    pub fn replication_factor(&self) -> u32 {
        self.keyspace.as_ref().map_or(0, |keyspace| keyspace.replication.factor(&self.config.datacenter))
    }
}
