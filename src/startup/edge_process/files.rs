//! Relays an edge's file requests to the nodes in round-robin order, one tunnel per request. A request is
//! never sent twice.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::extract::Request;
use axum::response::Response;
use holdfast_api::policy::files::relay::{FileRelay, RelayError};
use holdfast_base::limits;
use holdfast_cluster::link::{LinkState, Links};
use holdfast_runtime::Runtime;
use holdfast_shard::router::edge::EdgeView;
use holdfast_shard_api::BoxFuture;

use crate::listeners::tunnel;

/// Opens tunnels over the edge's links.
pub(super) struct TunnelOpener {
    links: Arc<Links>,
    view: Arc<EdgeView>,
    runtime: Arc<dyn Runtime>,
    next_index: AtomicUsize,
}

impl TunnelOpener {
    pub(super) fn new(links: Arc<Links>, view: Arc<EdgeView>, runtime: Arc<dyn Runtime>) -> Self {
        Self { links, view, runtime, next_index: AtomicUsize::new(0) }
    }

    /// The nodes in round-robin order, those that accept clients first.
    fn nodes(&self) -> Vec<Arc<str>> {
        let mut nodes = self.links.states();
        let first = self.next_index.fetch_add(1, Ordering::Relaxed) % nodes.len().max(1);
        nodes.rotate_left(first);
        nodes.sort_by_key(|(node, state)| {
            (*state != LinkState::Connected, !self.view.accepts_clients(&node.name))
        });
        nodes.into_iter().map(|(node, _)| node.name).collect()
    }
}

impl FileRelay for TunnelOpener {
    fn send(&self, request: Request) -> BoxFuture<Result<Response, RelayError>> {
        let nodes = self.nodes();
        let links = self.links.clone();
        let runtime = self.runtime.clone();
        Box::pin(async move {
            for node in nodes {
                let Ok(opened) = links.open_tunnel(&node).await else { continue };
                let lost = until_evicted(links, node, runtime.clone());
                return tunnel::send(opened, request, &*runtime, lost)
                    .await
                    .ok_or(RelayError::OutcomeUnknown);
            }
            Err(RelayError::NoNode)
        })
    }
}

/// Completes when the node leaves the map. A frozen node would otherwise keep the tunnel open.
async fn until_evicted(links: Arc<Links>, node: Arc<str>, runtime: Arc<dyn Runtime>) {
    while links.states().iter().any(|(known, _)| known.name == node) {
        runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_TIMEOUT_MS)).await;
    }
}
