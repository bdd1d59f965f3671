//! What one process needs to start: addresses, store, secrets, logs. Read from `holdfast.toml`, then the environment,
//! then flags; the later wins. What the contact center is lives in the store and never here.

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

use secrecy::SecretString;
use serde::{Deserialize, Serialize};

pub use addresses::{AddressList, Networks, Origins};
pub use admin::Admin;
pub use cassandra::Cassandra;
pub use encryption::{Encryption, Vault};
pub use environment::{OTHERS, UnknownVariable, unknown_variables};
pub use export::{Export, ExportAt};
pub use files::{Files, FilesAt};
pub use finding::{Finding, Findings, Lines, Origin};
pub use keys::{KEYS, Key, table};
pub use layers::{DEFAULT_FILE, Flags, Sources, load};
pub use role::Role;
pub use search::Search;
pub use units::{ByteSize, Millis};

/// Everything that a process needs to start.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Settings {
    /// Who this process is.
    pub node: Node,
    /// Where conversations are kept.
    pub store: Store,
    /// The four listeners.
    pub listen: Listen,
    /// How many sessions strangers may create.
    pub create: Create,
    /// What is logged, and how.
    pub log: Log,
    /// Where traces go, if anywhere.
    pub traces: Traces,
    /// How the process ends.
    pub stop: Stop,
    /// The cluster that this node belongs to.
    pub cluster: Cluster,
    /// Where files lie that people send each other.
    #[serde(default)]
    pub files: Files,
    /// Where the secrets of the contact center configuration are.
    #[serde(default)]
    pub secrets: Secrets,
    /// The default of `[messaging]` in the contact center configuration.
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
    /// The key of its bucket, from `export.key_file` or `HOLDFAST_EXPORT__KEY`. Never printed.
    #[serde(skip)]
    pub export_key: Option<SecretString>,
    /// The location of the decision log.
    #[serde(default)]
    pub decision_log: Export,
    /// The key of its bucket, from `decision_log.key_file` or `HOLDFAST_DECISION_LOG__KEY`. Never printed.
    #[serde(skip)]
    pub decision_log_key: Option<SecretString>,
    /// The key of the file bucket, from `files.key_file` or `HOLDFAST_FILES__KEY`. Never printed.
    #[serde(skip)]
    pub files_key: Option<SecretString>,
    /// The cluster's secret, from `cluster.secret_file` or `HOLDFAST_CLUSTER__SECRET`. Never printed.
    #[serde(skip)]
    pub secret: Option<SecretString>,
    /// The secret of edges, from `cluster.edge_secret_file` or `HOLDFAST_CLUSTER__EDGE_SECRET`. Never printed.
    #[serde(skip)]
    pub edge_secret: Option<SecretString>,
    /// The password for Cassandra, from `store.cassandra.password_file` or `HOLDFAST_STORE__CASSANDRA__PASSWORD`. Never
    /// printed.
    #[serde(skip)]
    pub cassandra_password: Option<SecretString>,
}

/// Where the secrets of the contact center configuration are.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Secrets {
    /// The directory in which `file:NAME` references are resolved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directory: Option<PathBuf>,
}

/// The default of `[messaging]` in the contact center configuration.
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

    /// The settings that complete the contact center configuration.
    #[must_use]
    pub fn local(&self) -> crate::shard::LocalSettings {
        crate::shard::LocalSettings {
            secret_directory: self.secrets.directory.clone(),
            public_url: self.messaging.public_url.as_ref().map(|url| url.trim_end_matches('/').to_owned()),
        }
    }
}

/// Who this process is.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Node {
    /// Shown in logs and to peers.
    pub name: String,
    /// Node or edge.
    #[serde(default)]
    pub role: Role,
    /// Threads that run tasks; 0 takes one for each core.
    pub threads: usize,
    /// The failure domain that it stands in.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub zone: String,
    /// Whether admins may drill it.
    #[serde(default = "yes")]
    pub drills: bool,
}

const fn yes() -> bool {
    true
}

/// Where conversations are kept.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Store {
    /// Which store.
    pub kind: StoreKind,
    /// Directory of the embedded store, and of `addresses.json`.
    pub directory: PathBuf,
    /// Memory for pages of the embedded store.
    pub cache: ByteSize,
    /// Free space below which new messages are refused before anything is written.
    pub reserve: ByteSize,
    /// Apache Cassandra.
    pub cassandra: Cassandra,
}

/// Which store keeps the conversations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum StoreKind {
    /// Files of this process, for one node.
    Embedded,
    /// Apache Cassandra, which outlives every node.
    Cassandra,
}

/// The four listeners. Each serves only its own routes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Listen {
    /// The host of listeners that have no explicit address.
    pub host: IpAddr,
    /// Proxies that may say whom they speak for.
    #[serde(default, skip_serializing_if = "Networks::is_empty")]
    pub proxies: Networks,
    /// Whether large boards share a bandwidth.
    #[serde(default)]
    pub pace_boards: bool,
    /// Customers and channels.
    pub public: ListenerConfig,
    /// Agents and supervisors.
    pub staff: ListenerConfig,
    /// Metrics, probes, administration.
    pub ops: ListenerConfig,
    /// Node to node.
    pub peer: ListenerConfig,
}

/// The settings of one listener.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(expecting = "struct Door")] // The released text of the error for a value that is not a table.
pub struct ListenerConfig {
    /// Address and port; port 0 lets the system choose, see `addresses.json`.
    pub address: SocketAddr,
    /// Connections at once; past that a new one is answered `503` and closed.
    pub connections: usize,
    /// Certificate chain in PEM; TLS is on when this and `tls_key` are set.
    pub tls_certificate: Option<PathBuf>,
    /// Private key in PEM.
    pub tls_key: Option<PathBuf>,
    /// Of the peer listener alone: authorities in PEM whose certificates other nodes must show.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tls_ca: Option<PathBuf>,
    /// Of the peer listener alone: the name that every node's certificate is issued for, where it is not the node's host.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tls_name: Option<String>,
    /// Staff listener only: the origins that may show the desk in a frame.
    #[serde(default, skip_serializing_if = "Origins::is_empty")]
    pub frame_ancestors: Origins,
}

/// What mutual TLS between nodes needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerTls {
    /// Certificate chain that this node shows, in both directions.
    pub certificate: PathBuf,
    /// Its private key.
    pub key: PathBuf,
    /// Authorities that it believes.
    pub ca: PathBuf,
    /// What others' certificates must be issued for; without it the host by which they are reached.
    pub name: Option<String>,
}

/// How many sessions customers without a verified identity may create in a minute; 0 is no bound.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Create {
    /// From one address.
    pub per_address: u32,
    /// On this node.
    pub per_node: u32,
}

/// What is logged, and how.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Log {
    /// Level, or filters as `tracing` knows them: `info,holdfast::shard=debug`.
    pub level: String,
    /// One JSON object a line, or text for people.
    pub format: LogFormat,
}

/// How a log line looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    /// One JSON object a line.
    Json,
    /// Text for people.
    Text,
}

/// Where traces go.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Traces {
    /// OTLP over HTTP, for example `http://collector:4318`; nothing is sent without it.
    pub endpoint: Option<String>,
    /// Share of requests that is traced, 0 to 1.
    pub ratio: f64,
}

/// How the process ends.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Stop {
    /// Between "not ready" and the closing of the listeners, so that load balancers notice first.
    pub notice: Millis,
    /// From the signal to the end at the latest.
    pub deadline: Millis,
}

/// The cluster that this node belongs to.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Cluster {
    /// Name of the cluster; nodes of another one are refused.
    pub name: String,
    /// File that holds the secret which nodes prove to each other.
    pub secret_file: Option<PathBuf>,
    /// File that holds the secret which edges and nodes prove to each other.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edge_secret_file: Option<PathBuf>,
    /// Nodes to join by; without any a new node founds a cluster.
    #[serde(default, skip_serializing_if = "AddressList::is_empty")]
    pub join: AddressList<7083>,
    /// Who founds a cluster.
    #[serde(default)]
    pub found: Found,
    /// How other nodes reach the peer listener, where that is not its own address.
    pub advertise: Option<String>,
    /// Where the host of that address is for as long as this process runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ip: Option<IpAddr>,
    /// How many nodes vote, once there are so many.
    pub voters: usize,
    /// Names of the nodes that vote when they are up; others only in their place.
    #[serde(default, deserialize_with = "addresses::string_list", skip_serializing_if = "Vec::is_empty")]
    pub electorate: Vec<String>,
    /// Whether each node is a pod of Kubernetes, whose API server is told of those that are deposed.
    #[serde(default)]
    pub pods: bool,
    /// The longest round-trip time between two sites. If it is set, each zone is a site.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round_trip: Option<Millis>,
}

/// Which nodes with an empty directory found a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Found {
    /// One that has nobody to join by, each time.
    #[default]
    Alone,
    /// The first of all, whoever that is, once in the incarnation of the store.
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
            cache: ByteSize(crate::limits::STORE_CACHE_BYTES as u64),
            reserve: ByteSize(256 << 20),
            cassandra: Cassandra::default(),
        }
    }
}

impl Default for Listen {
    fn default() -> Self {
        Self::at(Ipv4Addr::LOCALHOST.into())
    }
}

impl Listen {
    /// All listeners on their default ports of `host`.
    #[must_use]
    pub fn at(host: IpAddr) -> Self {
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
            pace_boards: false,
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

    /// TLS between nodes, if it is on.
    #[must_use]
    pub fn peer_tls(&self) -> Option<PeerTls> {
        let ListenerConfig { tls_certificate, tls_key, tls_ca, tls_name, .. } = self.peer.clone();
        Some(PeerTls { certificate: tls_certificate?, key: tls_key?, ca: tls_ca?, name: tls_name })
    }
}

impl Default for Create {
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

impl Default for Stop {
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
            found: Found::default(),
            advertise: None,
            ip: None,
            voters: 3,
            electorate: Vec::new(),
            pods: false,
            round_trip: None,
        }
    }
}
