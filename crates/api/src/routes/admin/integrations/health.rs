//! Health by node. Each node stores its own in one row, so that any node can list all.
//! The rows are hints for operators: a lost write is replaced by the next.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use bytes::Bytes;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_integrations::Outbound;
use holdfast_integrations::health::{Health, Kind, Snapshot};
use holdfast_shard_api::background::JournalSource;
use holdfast_store::journal::record::index_partition;
use holdfast_store::reading;
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, Table};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::active_integrations;
use crate::policy::AdminAccess;
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::unavailable;

/// A node writes its row at most once in this time.
const PUBLISH_INTERVAL: Duration = Duration::from_secs(5);
/// Older rows are ignored, because their node may have been removed. In milliseconds.
const ROW_LIFETIME_MS: u64 = 7 * 24 * 3_600_000;

pub(super) fn routes() -> Routes {
    handlers![list_integrations]
}

/// A node's row.
#[derive(Serialize, Deserialize)]
struct NodeHealthRow {
    at: u64,
    integrations: Snapshot,
}

fn partition() -> Bytes {
    index_partition("integration:health", "")
}

/// Stores this node's health whenever it has changed. It never ends.
pub async fn publish(outbound: Arc<Outbound>, source: Arc<dyn JournalSource>, node: String) {
    let runtime = source.runtime();
    let health = outbound.health();
    // The first write replaces the row of the previous process, whose failures may be long over.
    let mut stored = None;
    loop {
        runtime.sleep(PUBLISH_INTERVAL).await;
        let revision = Some(health.revision());
        let center = source.center();
        if revision == stored || active_integrations(&center).is_empty() {
            continue;
        }
        let row = NodeHealthRow { at: runtime.now().0, integrations: health.snapshot() };
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: partition(),
            clustering: node.clone().into(),
            value: serde_json::to_vec(&row).unwrap_or_default().into(),
            timestamp: i64::try_from(row.at).unwrap_or(i64::MAX),
        };
        match source.rows().write(Batch { mutations: vec![put] }).await {
            Ok(()) => stored = revision,
            Err(error) => tracing::debug!(%error, "cannot store the health of integrations; retrying"),
        }
    }
}

async fn read_published(rows: &dyn Rows, now: Time) -> Result<BTreeMap<String, Snapshot>, ReadError> {
    let stored = reading::partition(rows, Table::RecordIndex, partition(), Bytes::new()).await?;
    let nodes = stored.iter().filter_map(|row| {
        let NodeHealthRow { at, integrations } = serde_json::from_slice(&row.value).ok()?;
        let node = String::from_utf8_lossy(&row.clustering).into_owned();
        (now.since(Time(at)) < ROW_LIFETIME_MS).then_some((node, integrations))
    });
    Ok(nodes.collect())
}

/// The configured integrations.
#[derive(Serialize, ToSchema)]
struct IntegrationList {
    /// Ordered by kind and name.
    integrations: Vec<IntegrationHealth>,
}

/// One integration.
#[derive(Serialize, ToSchema)]
struct IntegrationHealth {
    kind: Kind,
    /// The name of its table; `mail` for the mail server.
    name: String,
    status: IntegrationStatus,
    /// The nodes that have used or tested it since they started.
    nodes: Vec<IntegrationOnNode>,
}

/// An integration is `failing` if its latest request on any node failed, and `unused` before the first request.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum IntegrationStatus {
    Ok,
    Failing,
    Unused,
}

/// What one node has seen of an integration.
#[derive(Serialize, ToSchema)]
struct IntegrationOnNode {
    node: String,
    #[schema(required)]
    last_success_at: Option<Moment>,
    #[schema(required)]
    last_error: Option<IntegrationError>,
    /// Whether the node sends no requests for the moment, after repeated failures.
    circuit_open: bool,
}

/// A failed request.
#[derive(Serialize, ToSchema)]
struct IntegrationError {
    at: Moment,
    /// The status and error code, or the network error.
    detail: String,
}

/// List integrations with their health
///
/// The entries of other nodes are up to five seconds old.
#[utoipa::path(get, path = "/v1/admin/integrations", tag = "admin",
    responses((status = 200, body = IntegrationList)))]
async fn list_integrations(
    state: SharedState,
    router: AdminAccess,
) -> Result<Json<IntegrationList>, Problem> {
    let (outbound, log) = state.outbound.get().zip(state.audit_log.get()).ok_or(Code::Closing)?;
    let center = state.center();
    let now = state.runtime.now();
    let mut nodes = read_published(&*router.journals().rows(), now).await.map_err(unavailable)?;
    nodes.insert(log.node().to_owned(), outbound.health().snapshot());
    let describe = |(kind, name): (Kind, &str)| {
        let seen = nodes.iter().filter_map(|(node, all)| Some((node.as_str(), all.get(&kind)?.get(name)?)));
        let status = match seen.clone().map(|(_, health)| health.is_failing).max() {
            None => IntegrationStatus::Unused,
            Some(false) => IntegrationStatus::Ok,
            Some(true) => IntegrationStatus::Failing,
        };
        let nodes = seen.map(|(node, health)| on_node(node, health, now)).collect();
        IntegrationHealth { kind, name: name.to_owned(), status, nodes }
    };
    Ok(Json(IntegrationList {
        integrations: active_integrations(&center).into_iter().map(describe).collect(),
    }))
}

fn on_node(node: &str, health: &Health, now: Time) -> IntegrationOnNode {
    IntegrationOnNode {
        node: node.to_owned(),
        last_success_at: health.last_success.map(|at| Moment(Time(at))),
        last_error: health
            .last_error
            .clone()
            .map(|(at, detail)| IntegrationError { at: Moment(Time(at)), detail }),
        circuit_open: now.0 < health.open_until,
    }
}
