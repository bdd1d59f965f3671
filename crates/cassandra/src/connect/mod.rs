//! Creates a driver session from [`Options`], in a single attempt. [`reconnect`] retries.

use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use scylla::client::execution_profile::ExecutionProfile;
use scylla::client::session::Session;
use scylla::client::session_builder::SessionBuilder;
use scylla::client::{Compression, PoolSize};
use scylla::errors::NewSessionError;
use scylla::policies::load_balancing::{DefaultPolicy, LoadBalancingPolicy};
use scylla::statement::{Consistency, SerialConsistency};
use secrecy::ExposeSecret;

use crate::options::Options;
use crate::stats::Stats;

pub(super) mod circuit;
pub(super) mod fault;
pub mod listener;
pub mod policy;
pub(super) mod reconnect;
pub(super) mod slow_servers;
pub(super) mod tls;

/// Why a session could not be created.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    #[error("{0}")]
    InvalidOptions(String),
    /// A TLS file is unreadable or invalid.
    #[error("{name}: {detail}")]
    Tls {
        /// The file.
        name: String,
        /// What is wrong with it.
        detail: String,
    },
    /// No server responded, or the cluster rejected the connection.
    #[error("cannot connect to Cassandra at {contact_points}: {source}")]
    Driver {
        contact_points: String,
        /// The driver's error.
        source: Box<NewSessionError>,
    },
    #[error("no Cassandra server is in datacenter `{configured}`; the cluster has {found:?}")]
    EmptyDatacenter {
        configured: String,
        /// The cluster's datacenters.
        found: Vec<String>,
    },
    #[error("{0}")]
    SchemaMismatch(String),
    #[error("connected, but no quorum responds: {0}")]
    NoQuorum(String),
}

/// The keepalive timeout of maintenance sessions. It leaves time to retry the request at another server.
const MAINTENANCE_KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(10);

/// Opens a session for maintenance, such as schema changes, with a long timeout and no speculative execution.
///
/// # Errors
/// If the options are invalid, or no server responds.
pub async fn maintenance_session(options: &Options) -> Result<Session, ConnectError> {
    let options = Options {
        request_timeout: Duration::from_millis(limits::CASSANDRA_SCHEMA_CHANGE_TIMEOUT_MS),
        connections_per_node: 1,
        ..options.clone()
    };
    let stats = Arc::new(Stats::default());
    let profile = execution_profile(&options, &stats).speculative_execution_policy(None).build();
    // Use a long keepalive timeout to tolerate GC pauses, because there may be no other server to fail over
    // to.
    open_session(&options, profile, MAINTENANCE_KEEPALIVE_TIMEOUT).await
}

pub(super) async fn store_session(options: &Options, stats: &Arc<Stats>) -> Result<Session, ConnectError> {
    let keepalive_timeout = Duration::from_millis(limits::CASSANDRA_KEEPALIVE_MS);
    open_session(options, execution_profile(options, stats).build(), keepalive_timeout).await
}

/// A connection is closed when a keepalive request gets no response within `keepalive_timeout`.
async fn open_session(
    options: &Options,
    profile: ExecutionProfile,
    keepalive_timeout: Duration,
) -> Result<Session, ConnectError> {
    if !options.is_keyspace_unquoted() {
        let name = &options.keyspace;
        return Err(ConnectError::InvalidOptions(format!(
            "invalid keyspace name `{name}`: use at most 48 lowercase letters, digits and _, starting with \
             a letter"
        )));
    }
    let session = builder(options, profile)?.keepalive_timeout(keepalive_timeout).build().await;
    let session = session.map_err(|source| ConnectError::Driver {
        contact_points: options.contact_points.join(", "),
        source: Box::new(source),
    })?;
    check_datacenter(&session, &options.datacenter)?;
    Ok(session)
}

fn builder(options: &Options, profile: ExecutionProfile) -> Result<SessionBuilder, ConnectError> {
    let connections = NonZeroUsize::new(options.connections_per_node).unwrap_or(NonZeroUsize::MIN);
    let mut builder = SessionBuilder::new()
        .known_nodes(&options.contact_points)
        .pool_size(PoolSize::PerHost(connections))
        .disallow_shard_aware_port(true)
        .connection_timeout(Duration::from_millis(limits::CASSANDRA_CONNECT_TIMEOUT_MS))
        .keepalive_interval(Duration::from_millis(limits::CASSANDRA_KEEPALIVE_MS))
        .compression(options.compress.then_some(Compression::Lz4))
        .keyspaces_to_fetch([&options.keyspace])
        .fetch_full_schema_metadata(false)
        .default_execution_profile_handle(profile.into_handle());
    if let Some(credentials) = &options.credentials {
        builder = builder.user(&credentials.user, credentials.password.expose_secret());
    }
    if let Some(tls) = &options.tls {
        builder = builder.tls_context(Some(tls::client_config(tls)?));
    }
    Ok(builder)
}

/// The settings of every request. All use a quorum of the local datacenter.
fn execution_profile(
    options: &Options,
    stats: &Arc<Stats>,
) -> scylla::client::execution_profile::ExecutionProfileBuilder {
    let speculation = policy::Speculation::new(options.speculate_after, stats.clone());
    let servers =
        slow_servers::SlowServersLast { policy: balancing_policy(options, true), stats: stats.clone() };
    ExecutionProfile::builder()
        .consistency(Consistency::LocalQuorum)
        .serial_consistency(Some(SerialConsistency::LocalSerial))
        .request_timeout(Some(options.request_timeout))
        .retry_policy(Arc::new(policy::Retry::new(stats.clone())))
        .speculative_execution_policy(Some(Arc::new(speculation)))
        .load_balancing_policy(Arc::new(servers))
}

/// Prefers the replicas in the configured rack, then the other replicas, then the rest of the datacenter.
/// Compare-and-set does not shuffle the replicas, which reduces Paxos contention.
pub(super) fn balancing_policy(options: &Options, shuffle: bool) -> Arc<dyn LoadBalancingPolicy> {
    let (builder, datacenter) = (DefaultPolicy::builder(), options.datacenter.clone());
    let builder = match options.rack.clone() {
        Some(rack) => builder.prefer_datacenter_and_rack(datacenter, rack),
        None => builder.prefer_datacenter(datacenter),
    };
    builder.token_aware(true).permit_dc_failover(false).enable_shuffling_replicas(shuffle).build()
}

/// Checks that the datacenter has a server. Otherwise the driver could not route any request.
fn check_datacenter(session: &Session, configured: &str) -> Result<(), ConnectError> {
    let state = session.get_cluster_state();
    let mut found: Vec<String> =
        state.get_nodes_info().iter().filter_map(|node| node.datacenter.clone()).collect();
    found.sort();
    found.dedup();
    if found.iter().any(|name| name == configured) {
        return Ok(());
    }
    Err(ConnectError::EmptyDatacenter { configured: configured.to_owned(), found })
}
