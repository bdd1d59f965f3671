//! The addresses, credentials and timeouts of a Cassandra connection.

use std::path::PathBuf;
use std::time::Duration;

use holdfast_base::limits;
use secrecy::SecretString;

/// How to reach a Cassandra cluster.
#[derive(Clone, Debug)]
pub struct Options {
    /// Initial servers as `host:port`; the others are discovered from them.
    pub contact_points: Vec<String>,
    /// The keyspace: lowercase letters, digits and `_`, starting with a letter.
    pub keyspace: String,
    /// The only datacenter that receives requests. There is no failover to another one, because their quorums
    /// do not overlap.
    pub datacenter: String,
    /// The rack whose replicas are preferred as coordinators.
    pub rack: Option<String>,
    /// `None` if the cluster requires no authentication.
    pub credentials: Option<Credentials>,
    /// `None` for unencrypted connections.
    pub tls: Option<Tls>,
    pub connections_per_node: usize,
    /// Write requests in flight per partition; further writes wait and are batched.
    pub partition_writes_max: usize,
    /// Write requests in flight in total; further writes wait and are batched across partitions.
    pub total_writes_max: usize,
    /// The minimum interval between write requests. Full batches, journal claims and fences are exempt.
    pub min_write_interval: Duration,
    /// After this time a read has failed, and the outcome of a write is unknown.
    pub request_timeout: Duration,
    /// The shortest delay before an idempotent request is also sent to a second server. The delay grows with
    /// the median latency, so that a busy store does not get twice the load.
    pub speculate_after: Duration,
    /// Whether frames are compressed by LZ4.
    pub compress: bool,
}

/// User and password.
#[derive(Clone, Debug)]
pub struct Credentials {
    pub user: String,
    pub password: SecretString,
}

/// How connections are encrypted.
#[derive(Clone, Debug, Default)]
pub struct Tls {
    /// PEM file of the authorities that may sign a server's certificate.
    pub ca_file: PathBuf,
    /// PEM files of the client certificate and its key, if the cluster requires one.
    pub identity: Option<(PathBuf, PathBuf)>,
    /// Whether to skip host name verification; the signature is still verified. Cassandra's certificates
    /// often name hosts, while the driver knows only addresses.
    pub skip_host_name_check: bool,
}

impl Options {
    /// The default options, without TLS or authentication.
    #[must_use]
    pub fn new(contact_points: Vec<String>, keyspace: &str, datacenter: &str) -> Self {
        Self {
            contact_points,
            keyspace: keyspace.to_owned(),
            datacenter: datacenter.to_owned(),
            rack: None,
            credentials: None,
            tls: None,
            connections_per_node: limits::CASSANDRA_CONNECTIONS_PER_NODE,
            partition_writes_max: limits::CASSANDRA_PARTITION_WRITES_MAX,
            total_writes_max: limits::CASSANDRA_CONCURRENT_WRITES,
            min_write_interval: Duration::ZERO,
            request_timeout: Duration::from_millis(limits::CASSANDRA_REQUEST_TIMEOUT_MS),
            speculate_after: Duration::from_millis(limits::CASSANDRA_SPECULATE_MIN_MS),
            compress: false,
        }
    }

    /// Whether the keyspace's name can be used in a statement without quoting.
    #[must_use]
    pub fn is_keyspace_unquoted(&self) -> bool {
        let name = self.keyspace.as_bytes();
        let is_allowed = |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || *byte == b'_';
        (1..=48).contains(&name.len()) && name[0].is_ascii_lowercase() && name.iter().all(is_allowed)
    }
}
