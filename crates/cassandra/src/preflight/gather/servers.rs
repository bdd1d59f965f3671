//! Queries each server of the configured datacenter for its version, settings and clock. A server that does
//! not respond in time is listed without these details.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use holdfast_runtime::Runtime;
use scylla::client::session::Session;
use scylla::cluster::Node;
use scylla::errors::{DbError, ExecutionError, RequestAttemptError};
use scylla::policies::load_balancing::{NodeIdentifier, SingleTargetLoadBalancingPolicy};
use scylla::statement::{Consistency, Statement};
use scylla::value::CqlTimestamp;

use crate::preflight::facts::{Server, ServerInfo};

const CONCURRENT_QUERIES: usize = 8;
const SERVERS_MAX: usize = 64;
const QUERY_TIMEOUT: Duration = Duration::from_secs(5);

/// The servers of all datacenters, sorted by address.
pub(super) async fn query_all(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    datacenter: &str,
) -> Vec<Server> {
    let state = session.get_cluster_state();
    let nodes = state.get_nodes_info().iter().take(SERVERS_MAX).cloned();
    let queries =
        nodes.map(|node| query_server(session.clone(), runtime.clone(), node, datacenter.to_owned()));
    let mut servers: Vec<Server> = stream::iter(queries).buffer_unordered(CONCURRENT_QUERIES).collect().await;
    servers.sort_by(|a, b| a.address.cmp(&b.address));
    servers
}

async fn query_server(
    session: Arc<Session>,
    runtime: Arc<dyn Runtime>,
    node: Arc<Node>,
    datacenter: String,
) -> Server {
    let location = node.datacenter.clone().unwrap_or_default();
    let info = if location == datacenter { read_info(&session, &runtime, &node).await } else { None };
    Server { address: node.address.ip().to_string(), datacenter: location, info }
}

fn statement_for_node(node: &Arc<Node>, text: &str) -> Statement {
    let mut statement = Statement::new(text);
    let policy = SingleTargetLoadBalancingPolicy::new(NodeIdentifier::Node(node.clone()), None);
    statement.set_load_balancing_policy(Some(policy));
    statement.set_consistency(Consistency::One);
    statement.set_request_timeout(Some(QUERY_TIMEOUT));
    statement
}

async fn read_info(session: &Session, runtime: &Arc<dyn Runtime>, node: &Arc<Node>) -> Option<ServerInfo> {
    let sent = runtime.now().0;
    let text = "SELECT release_version, toTimestamp(now()) FROM system.local";
    let result = session.query_unpaged(statement_for_node(node, text), ()).await.ok()?;
    let received = runtime.now().0;
    let (version, CqlTimestamp(server_time)) =
        result.into_rows_result().ok()?.first_row::<(String, CqlTimestamp)>().ok()?;
    // The server read its clock between these two times.
    let local_time = i64::try_from(sent.midpoint(received)).unwrap_or(i64::MAX);
    Some(ServerInfo {
        version,
        settings: read_settings(session, node).await?,
        clock_ahead_ms: server_time.saturating_sub(local_time),
    })
}

/// The checked settings; empty if this role may not read them, and `None` if the server does not respond.
async fn read_settings(session: &Session, node: &Arc<Node>) -> Option<BTreeMap<String, String>> {
    let text = "SELECT name, value FROM system_views.settings";
    let rows = match session.query_unpaged(statement_for_node(node, text), ()).await {
        Err(ExecutionError::LastAttemptError(RequestAttemptError::DbError(
            DbError::Unauthorized | DbError::Invalid,
            _,
        ))) => return Some(BTreeMap::new()),
        result => result.ok()?.into_rows_result().ok()?,
    };
    let read = rows.rows::<(String, Option<String>)>().ok()?;
    let read = read.filter_map(Result::ok).filter(|(name, _)| is_checked_setting(name));
    Some(read.map(|(name, value)| (name, value.unwrap_or_else(|| "null".into()))).collect())
}

/// Other settings are discarded, because some contain keystore passwords.
fn is_checked_setting(name: &str) -> bool {
    let exact = [
        "batch_size_fail_threshold",
        "commitlog_sync",
        "commitlog_disk_access_mode",
        "hinted_handoff_enabled",
        "max_mutation_size",
        "maximum_timestamp_fail_threshold",
        "minimum_timestamp_fail_threshold",
        "paxos_variant",
        "tombstone_failure_threshold",
        "user_timestamps_enabled",
    ];
    exact.contains(&name)
        || name.starts_with("commitlog_compression")
        || (name.starts_with("transparent_data_encryption_options") && name.ends_with("enabled"))
}
