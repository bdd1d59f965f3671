//! Starts an edge's router, which finds owners in the view that the edge receives from the nodes. It uses no
//! store.

use std::sync::Arc;

use holdfast_runtime::Runtime;
use holdfast_shard_api::SessionRouter;
use holdfast_shard_api::nodes::Peers;

use crate::router::edge::EdgeView;
use crate::router::{ClusterRouter, OwnerSearch};
use crate::services::local::{LocalShards, NoRemoteShards};

/// Creates an edge's router for a cluster with the given number of shards.
#[must_use]
pub fn start_edge(
    runtime: Arc<dyn Runtime>,
    shards: u16,
    edge_view: &Arc<EdgeView>,
    peers: Arc<dyn Peers>,
) -> Arc<dyn SessionRouter> {
    let local_shards = LocalShards::new(shards, Arc::new(NoRemoteShards));
    let search = OwnerSearch::new((runtime, local_shards), Arc::new(edge_view.clone()), peers);
    Arc::new(ClusterRouter::with_search(search, edge_view.clone()))
}
