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

use super::admin::admin;
use super::trail::{self, AuditTrail};
use super::{AdminBackend, Ops, Problem};
use crate::logs::audit;

/// The operations on a cluster that are available to admins.
pub trait ClusterAdmin: Send + Sync + 'static {
    /// The cluster's status, as this node sees it.
    fn report(&self) -> Report;

    /// Reads from the store as a test, and then returns the report. The read reveals a store outage even if
    /// the store's circuit breaker has not opened yet.
    fn probe(&self) -> BoxFuture<Report> {
        Box::pin(std::future::ready(self.report()))
    }

    /// Performs an operation on a node, and returns whether the cluster changed.
    fn act(&self, act: Act, node: &str) -> BoxFuture<Result<bool, OperationError>>;
}

/// An operation on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// Makes the node a Raft voter.
    Promote,
    /// Makes the node hand over its shards and accept no new ones.
    Drain,
    /// Lets the node accept shards again, as a new incarnation.
    Undrain,
    /// Removes a permanently stopped node.
    Remove,
}

impl Act {
    /// The operation's name in the route and on the command line.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Promote => "promote",
            Self::Drain => "drain",
            Self::Undrain => "undrain",
            Self::Remove => "remove",
        }
    }

    /// The action in the audit line.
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
    NotNow(String),
    /// The outcome is unknown.
    #[error("{0}; the change may still take effect: check the status, then retry")]
    Unknown(String),
}

/// The request body of an operation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Whom {
    node: String,
}

/// The response to an operation.
#[derive(Debug, Serialize)]
struct Acted {
    node: String,
    /// `done`, or `unchanged` if the node was already in the requested state.
    outcome: &'static str,
}

pub(super) fn routes() -> Router<Ops> {
    let all = [Act::Promote, Act::Drain, Act::Undrain, Act::Remove];
    let router = page::routes().route("/cluster.json", get(status));
    all.into_iter().fold(router, |router, what| {
        let handler = move |ops, trail, headers, body| act(what, ops, trail, headers, body);
        router.route(&format!("/cluster/{}", what.word()), post(handler))
    })
}

async fn status(State(ops): State<Ops>, uri: Uri, headers: HeaderMap) -> Result<Json<Report>, Problem> {
    let (inside, _) = admin(&ops, &headers, "look at the cluster")?;
    let cluster = cluster_admin(inside)?;
    let probes = uri.query().is_some_and(|query| query.split('&').any(|pair| pair == "probe=true"));
    Ok(Json(if probes { cluster.probe().await } else { cluster.report() }))
}

async fn act(
    what: Act,
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: String,
) -> Result<Json<Acted>, Problem> {
    let (inside, person) = admin(&ops, &headers, what.audit_action())?;
    let cluster = cluster_admin(inside)?;
    let whom: Whom = serde_json::from_str(&body).map_err(|error| {
        let detail = format!("the body must name a node, such as {{\"node\":\"n1\"}}: {error}");
        Problem::new(StatusCode::BAD_REQUEST, "malformed", detail)
    })?;
    let done = cluster.act(what, &whom.node).await;
    let outcome = match &done {
        Ok(_) => "done",
        Err(OperationError::Unknown(_)) => "unknown",
        Err(_) => "refused",
    };
    audit(&person.name, what.audit_action(), &whom.node, outcome);
    let done = done.map_err(|error| problem(&error));
    let event =
        trail.event(&person, "cluster_change").object(format!("node:{}", whom.node)).detail(what.word());
    trail.record(Class::Change, &event, trail::outcome(&done));
    let changed = done?;
    Ok(Json(Acted { node: whom.node, outcome: if changed { "done" } else { "unchanged" } }))
}

fn cluster_admin(inside: &AdminBackend) -> Result<&Arc<dyn ClusterAdmin>, Problem> {
    inside.cluster.as_ref().ok_or_else(|| {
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
        OperationError::NotNow(_) => Problem::new(StatusCode::CONFLICT, "not_now", detail),
        OperationError::Unknown(_) => {
            Problem::new(StatusCode::SERVICE_UNAVAILABLE, "unknown", detail).retry(1)
        }
    }
}
