//! Connects an edge to a node in the same process.

use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::response::Response;
use holdfast_api::policy::files::relay::{FileRelay, RelayError};
use holdfast_shard_api::BoxFuture;
use parking_lot::Mutex;
use tower::ServiceExt as _;

/// The routes that a node serves to edges, or none while no node is reachable.
pub struct Tunnel(pub Arc<Mutex<Option<Router>>>);

impl FileRelay for Tunnel {
    fn send(&self, mut request: Request) -> BoxFuture<Result<Response, RelayError>> {
        // A connection does not carry the edge's routing state.
        request.extensions_mut().clear();
        let node = self.0.lock().clone();
        Box::pin(async move {
            node.ok_or(RelayError::NoNode)?.oneshot(request).await.map_err(|never| match never {})
        })
    }
}
