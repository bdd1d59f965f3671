//! The process settings: addresses, store, secrets and logging. The settings come from `holdfast.toml`, the
//! environment and flags, and a later source overrides an earlier one. The contact center configuration is
//! separate, and is kept in the store.

mod addresses;
mod admin;
mod cassandra;
mod encryption;
mod environment;
mod export;
mod files;
mod finding;
mod keys;
mod layers;
mod role;
mod search;
#[cfg(test)]
mod tests;
mod units;
mod validate;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;

pub use addresses::{AddressList, Networks, Origins};
pub use admin::Admin;
pub use cassandra::Cassandra;
pub use encryption::{Encryption, Vault};
pub use environment::{NON_SETTING_VARIABLES, UnknownVariable, unknown_variables};
pub use export::{Export, StorageLocation};
pub use files::{Files, FilesLocation};
pub use finding::{Finding, Findings, KeyLines, Origin};
pub use keys::{KEYS, SettingKey, reference_table};
pub use layers::{DEFAULT_FILE, Flags, Sources, load};
pub use role::Role;
pub use search::Search;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
pub use units::{ByteSize, Millis};

/// All process settings.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Settings {
    /// This process's name and role.
    pub node: Node,
    /// Where conversations are kept.
    pub store: Store,
    /// The four listeners.
    pub listen: Listen,
    /// The rate limits for anonymous sessions.
    pub create: CreationLimits,
    /// The log level and format.
    pub log: Log,
    /// The settings for exporting traces.
    pub traces: Traces,
    /// The timing of a graceful shutdown.
    pub stop: ShutdownTiming,
    /// The cluster that this node belongs to.
    pub cluster: Cluster,
    /// Storage for uploaded files.
    #[serde(default)]
    pub files: Files,
    /// The location of the contact center configuration's secrets.
    #[serde(default)]
    pub secrets: Secrets,
    /// Defaults for the `[messaging]` table of the contact center configuration.
    #[serde(default)]
    pub messaging: Messaging,
    /// The admin console.
    #[serde(default)]
    pub admin: Admin,
    /// This node's search index.
    #[serde(default)]
    pub search: Search,
    /// Encryption at rest.
    #[serde(default)]
    pub encryption: Encryption,
    /// The location of the nightly export.
    #[serde(default)]
    pub export: Export,
    /// The key of the export's bucket, from `export.key_file` or `HOLDFAST_EXPORT__KEY`. Never printed.
    #[serde(skip)]
    pub export_key: Option<SecretString>,
    /// The location of the decision log.
    #[serde(default)]
    pub decision_log: Export,
    /// The key of the decision log's bucket, from `decision_log.key_file` or `HOLDFAST_DECISION_LOG__KEY`.
    /// Never printed.
    #[serde(skip)]
    pub decision_log_key: Option<SecretString>,
    /// The key of the file bucket, from `files.key_file` or `HOLDFAST_FILES__KEY`. Never printed.
    #[serde(skip)]
    pub files_key: Option<SecretString>,
    /// The cluster's secret, from `cluster.secret_file` or `HOLDFAST_CLUSTER__SECRET`. Never printed.
    #[serde(skip)]
    pub secret: Option<SecretString>,
    /// The secret that authenticates edges, from `cluster.edge_secret_file` or
    /// `HOLDFAST_CLUSTER__EDGE_SECRET`. Never printed.
    #[serde(skip)]
    pub edge_secret: Option<SecretString>,
    /// The password for Cassandra, from `store.cassandra.password_file` or
    /// `HOLDFAST_STORE__CASSANDRA__PASSWORD`. Never printed.
    #[serde(skip)]
    pub cassandra_password: Option<SecretString>,
}

/// The location of the contact center configuration's secrets.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Secrets {
    /// The directory in which `file:NAME` references are resolved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directory: Option<PathBuf>,
}

/// Defaults for the `[messaging]` table of the contact center configuration.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Messaging {
    /// The URL at which providers and customers reach the public listener.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub public_url: Option<String>,
}

impl Settings {
    /// This process's site; `None` unless the cluster spans sites.
    pub(super) fn site(&self) -> Option<&str> {
        self.cluster.round_trip.map(|_| self.node.zone.as_str())
    }

    /// The round-trip time between sites; `None` unless the cluster spans sites.
    pub(super) fn round_trip(&self) -> Option<std::time::Duration> {
        self.cluster.round_trip.map(Millis::duration)
    }

    /// The process settings that supplement the contact center configuration.
    #[must_use]
    pub fn local_settings(&self) -> holdfast_shard::LocalSettings {
        holdfast_shard::LocalSettings {
            secret_directory: self.secrets.directory.clone(),
            public_url: self.messaging.public_url.as_ref().map(|url| url.trim_end_matches('/').to_owned()),
        }
    }
}

/// `[node]`: this process's name and role.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Node {
    /// The name that identifies this node in logs and to its peers.
    pub name: String,
    #[serde(default)]
    pub role: Role,
    /// The number of async worker threads; 0 means one per core.
    pub threads: usize,
    /// The node's failure domain, such as a rack.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub zone: String,
    /// Whether admins may inject faults into this node with `holdfast drill`.
    #[serde(default = "yes")]
    pub drills: bool,
}

const fn yes() -> bool {
    true
}

/// `[store]`: where conversations are kept.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Store {
    pub kind: StoreKind,
    /// Directory of the embedded store, and of `addresses.json`.
    pub directory: PathBuf,
    /// The size of the embedded store's page cache.
    pub cache: ByteSize,
    /// The free disk space below which new messages are rejected.
    pub reserve: ByteSize,
    pub cassandra: Cassandra,
}

/// The type of the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum StoreKind {
    /// Local files, for a single node.
    Embedded,
    /// Apache Cassandra, which the nodes of a cluster share.
    Cassandra,
}

/// The four listeners. Each listener serves only its own routes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Listen {
    /// The host of listeners that have no explicit address.
    pub host: IpAddr,
    /// Trusted proxies. The node accepts the client address that such a proxy forwards.
    #[serde(default, skip_serializing_if = "Networks::is_empty")]
    pub proxies: Networks,
    /// Has no effect. It is accepted because existing files have it.
    #[serde(default)]
    pub pace_boards: bool,
    /// The listener for customers and channels.
    pub public: ListenerConfig,
    /// The listener for agents and supervisors.
    pub staff: ListenerConfig,
    /// The listener for metrics, probes and administration.
    pub ops: ListenerConfig,
    /// The listener for other nodes and for edges.
    pub peer: ListenerConfig,
}

/// The settings of one listener.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(expecting = "a table")]
pub struct ListenerConfig {
    /// The address and port. With port 0, the operating system chooses a port, and the node writes that port
    /// to `addresses.json`.
    pub address: SocketAddr,
    /// The maximum number of open connections. Additional connections get a `503` and are closed.
    pub connections: usize,
    /// Certificate chain in PEM. TLS is on when both this field and `tls_key` are set.
    pub tls_certificate: Option<PathBuf>,
    /// Private key in PEM.
    pub tls_key: Option<PathBuf>,
    /// Peer listener only: the CA certificates in PEM for verifying other nodes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tls_ca: Option<PathBuf>,
    /// Peer listener only: the name in every node's certificate. The default is each node's host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tls_name: Option<String>,
    /// Staff listener only: the origins that may show the desk in a frame.
    #[serde(default, skip_serializing_if = "Origins::is_empty")]
    pub frame_ancestors: Origins,
}

/// The settings of mutual TLS between nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerTls {
    /// This node's certificate chain, for both inbound and outbound connections.
    pub certificate: PathBuf,
    pub key: PathBuf,
    pub ca: PathBuf,
    /// The name that other nodes' certificates must have. The default is the other node's host.
    pub expected_name: Option<String>,
}

/// `[create]`: the per-minute limits on new sessions of customers who have no verified identity. 0 means no
/// limit.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CreationLimits {
    /// The limit for each client address.
    pub per_address: u32,
    /// The limit for this node as a whole.
    pub per_node: u32,
}

/// `[log]`: the log level and format.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Log {
    /// A level, or `tracing` filters such as `info,holdfast_shard=debug`.
    pub level: String,
    pub format: LogFormat,
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    /// One JSON object per line.
    Json,
    /// Human-readable text.
    Text,
}

/// `[traces]`: the export of traces.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Traces {
    /// The OTLP/HTTP endpoint, such as `http://collector:4318`. If no endpoint is set, no traces are sent.
    pub endpoint: Option<String>,
    /// The fraction of requests that are traced, from 0 to 1.
    pub ratio: f64,
}

/// `[stop]`: the timing of a graceful shutdown.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ShutdownTiming {
    /// The delay between failing the readiness probe and closing the listeners, so that load balancers can
    /// react.
    pub notice: Millis,
    /// The longest time from the signal to the exit.
    pub deadline: Millis,
}

/// The cluster that this node belongs to.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Cluster {
    /// The cluster's name. Nodes with another cluster name are rejected.
    pub name: String,
    /// The file with the secret by which nodes authenticate each other.
    pub secret_file: Option<PathBuf>,
    /// The file with the secret by which edges and nodes authenticate each other.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edge_secret_file: Option<PathBuf>,
    /// The seed addresses. If the list is empty, a new node bootstraps a cluster.
    #[serde(default, skip_serializing_if = "AddressList::is_empty")]
    pub join: AddressList<7083>,
    /// Which node may bootstrap a cluster.
    #[serde(default)]
    pub found: BootstrapPolicy,
    /// The address at which other nodes reach the peer listener. The default is the listen address.
    pub advertise: Option<String>,
    /// The current IP address of the advertised host, so that peers need not wait for DNS. The host must keep
    /// this address while the process runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ip: Option<IpAddr>,
    /// The number of Raft voters, once the cluster has that many nodes.
    pub voters: usize,
    /// The names of the preferred voters. Another node becomes a voter only to replace a preferred voter that
    /// is down.
    #[serde(default, deserialize_with = "addresses::string_list", skip_serializing_if = "Vec::is_empty")]
    pub electorate: Vec<String>,
    /// Whether the nodes are Kubernetes pods. The pod of an evicted node is then marked as not ready.
    #[serde(default)]
    pub pods: bool,
    /// The longest round-trip time between two sites. If this time is set, each zone is a site.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round_trip: Option<Millis>,
}

/// Which node with an empty directory may bootstrap a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum BootstrapPolicy {
    /// A node without seed addresses bootstraps a cluster whenever its directory is empty.
    #[default]
    Alone,
    /// Only one bootstrap is allowed in the lifetime of the store. If several nodes compete, one succeeds.
    Once,
}

impl Default for Node {
    fn default() -> Self {
        Self { name: "holdfast".into(), role: Role::Node, threads: 0, zone: String::new(), drills: true }
    }
}

impl Default for Store {
    fn default() -> Self {
        Self {
            kind: StoreKind::Embedded,
            directory: "holdfast-data".into(),
            cache: ByteSize(holdfast_base::limits::STORE_CACHE_BYTES as u64),
            reserve: ByteSize(256 << 20),
            cassandra: Cassandra::default(),
        }
    }
}

impl Default for Listen {
    fn default() -> Self {
        Self::on_host(Ipv4Addr::LOCALHOST.into())
    }
}

impl Listen {
    /// All listeners on their default ports of `host`.
    #[must_use]
    pub fn on_host(host: IpAddr) -> Self {
        let listener = |port, connections| ListenerConfig {
            address: SocketAddr::from((host, port)),
            connections,
            tls_certificate: None,
            tls_key: None,
            tls_ca: None,
            tls_name: None,
            frame_ancestors: Origins::default(),
        };
        Self {
            host,
            proxies: Networks::default(),
            pace_boards: true,
            public: listener(7080, 20_000),
            staff: listener(7081, 5_000),
            ops: listener(7082, 200),
            peer: listener(7083, 200),
        }
    }

    /// The listeners with their names.
    #[must_use]
    pub fn all(&self) -> [(&'static str, &ListenerConfig); 4] {
        [("public", &self.public), ("staff", &self.staff), ("ops", &self.ops), ("peer", &self.peer)]
    }

    /// The certificates for TLS between nodes; `None` if its key is derived from the secret.
    #[must_use]
    pub fn peer_tls(&self) -> Option<PeerTls> {
        let ListenerConfig { tls_certificate, tls_key, tls_ca, tls_name, .. } = self.peer.clone();
        Some(PeerTls { certificate: tls_certificate?, key: tls_key?, ca: tls_ca?, expected_name: tls_name })
    }
}

impl Default for CreationLimits {
    fn default() -> Self {
        Self { per_address: 600, per_node: 120_000 }
    }
}

impl Default for Log {
    fn default() -> Self {
        Self { level: "info".into(), format: LogFormat::Json }
    }
}

impl Default for Traces {
    fn default() -> Self {
        Self { endpoint: None, ratio: 0.01 }
    }
}

impl Default for ShutdownTiming {
    fn default() -> Self {
        Self { notice: Millis(0), deadline: Millis(30_000) }
    }
}

impl Default for Cluster {
    fn default() -> Self {
        Self {
            name: "holdfast".into(),
            secret_file: None,
            edge_secret_file: None,
            join: AddressList::default(),
            found: BootstrapPolicy::default(),
            advertise: None,
            ip: None,
            voters: 3,
            electorate: Vec::new(),
            pods: false,
            round_trip: None,
        }
    }
}
