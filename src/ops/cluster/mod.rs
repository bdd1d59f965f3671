//! The admin routes that report the cluster's status and change its nodes. Each change is audited.
//! [`ClusterAdmin`] decides whether a change is allowed.

mod page;
mod report;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::routing::{get, post};
use axum::{Json, Router};
use holdfast_audit::Class;
use holdfast_shard_api::BoxFuture;
pub use report::{Health, Node, Phase, Raft, Report, Shard, Store, Takeover};
use serde::{Deserialize, Serialize};

use super::admin::require_admin;
use super::trail::{self, AuditTrail};
use super::{AdminBackend, Ops, Problem};
use crate::logs::audit;

/// The operations on a cluster that are available to admins.
pub trait ClusterAdmin: Send + Sync + 'static {
    fn report(&self) -> Report;

    /// Reads from the store as a test, and then returns the report. The read reveals a store outage even if
    /// the store's circuit breaker has not opened yet.
    fn probe(&self) -> BoxFuture<Report> {
        Box::pin(std::future::ready(self.report()))
    }

    /// Performs an operation on a node, and returns whether the cluster changed.
    fn change_node(&self, operation: NodeOperation, node: &str) -> BoxFuture<Result<bool, OperationError>>;
}

/// An operation on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeOperation {
    /// Makes the node a Raft voter.
    Promote,
    /// Makes the node hand over its shards and accept no new ones.
    Drain,
    /// Lets the node accept shards again, as a new incarnation.
    Undrain,
    /// Removes a permanently stopped node.
    Remove,
}

impl NodeOperation {
    /// The operation's name in the route and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Promote => "promote",
            Self::Drain => "drain",
            Self::Undrain => "undrain",
            Self::Remove => "remove",
        }
    }

    const fn audit_action(self) -> &'static str {
        match self {
            Self::Promote => "promote a node",
            Self::Drain => "drain a node",
            Self::Undrain => "undrain a node",
            Self::Remove => "remove a node",
        }
    }
}

/// Why an operation on a node failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OperationError {
    #[error("no node has this name")]
    NoSuchNode,
    /// The operation is unsafe or pointless in the cluster's current state.
    #[error("{0}")]
    WrongState(String),
    #[error("{0}; the change may still take effect: check the status, then retry")]
    UnknownOutcome(String),
}

/// The request body of an operation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct OperationRequest {
    node: String,
}

/// The response to an operation.
#[derive(Debug, Serialize)]
struct OperationResponse {
    node: String,
    /// `done`, or `unchanged` if the node was already in the requested state.
    outcome: &'static str,
}

pub(super) fn routes() -> Router<Ops> {
    let all = [NodeOperation::Promote, NodeOperation::Drain, NodeOperation::Undrain, NodeOperation::Remove];
    let router = page::routes().route("/cluster.json", get(status));
    all.into_iter().fold(router, |router, operation| {
        let handler = move |ops, trail, headers, body| act(operation, ops, trail, headers, body);
        router.route(&format!("/cluster/{}", operation.name()), post(handler))
    })
}

async fn status(State(ops): State<Ops>, uri: Uri, headers: HeaderMap) -> Result<Json<Report>, Problem> {
    let (backend, _) = require_admin(&ops, &headers, "look at the cluster")?;
    let cluster = cluster_admin(backend)?;
    let probes = uri.query().is_some_and(|query| query.split('&').any(|pair| pair == "probe=true"));
    Ok(Json(if probes { cluster.probe().await } else { cluster.report() }))
}

async fn act(
    operation: NodeOperation,
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: String,
) -> Result<Json<OperationResponse>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, operation.audit_action())?;
    let cluster = cluster_admin(backend)?;
    let request: OperationRequest = serde_json::from_str(&body).map_err(|error| {
        let detail = format!("the body must name a node, such as {{\"node\":\"n1\"}}: {error}");
        Problem::new(StatusCode::BAD_REQUEST, "malformed", detail)
    })?;
    let done = cluster.change_node(operation, &request.node).await;
    let outcome = match &done {
        Ok(_) => "done",
        Err(OperationError::UnknownOutcome(_)) => "unknown",
        Err(_) => "refused",
    };
    audit(&caller.name, operation.audit_action(), &request.node, outcome);
    let done = done.map_err(|error| problem(&error));
    let event = trail
        .event(&caller, "cluster_change")
        .object(format!("node:{}", request.node))
        .detail(operation.name());
    trail.record(Class::Change, &event, trail::outcome(&done));
    let changed = done?;
    Ok(Json(OperationResponse { node: request.node, outcome: if changed { "done" } else { "unchanged" } }))
}

fn cluster_admin(backend: &AdminBackend) -> Result<&Arc<dyn ClusterAdmin>, Problem> {
    backend.cluster.as_ref().ok_or_else(|| {
        Problem::new(
            StatusCode::CONFLICT,
            "no_cluster",
            "this node uses the embedded store (store.kind = embedded) and is not a cluster member",
        )
    })
}

fn problem(error: &OperationError) -> Problem {
    let detail = error.to_string();
    match error {
        OperationError::NoSuchNode => Problem::new(StatusCode::NOT_FOUND, "no_such_node", detail),
        OperationError::WrongState(_) => Problem::new(StatusCode::CONFLICT, "not_now", detail),
        OperationError::UnknownOutcome(_) => {
            Problem::new(StatusCode::SERVICE_UNAVAILABLE, "unknown", detail).with_retry_after(1)
        }
    }
}
