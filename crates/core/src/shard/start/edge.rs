//! Starts the router of an edge: over what it has heard and the nodes that it can reach. Never waits, and never has a store.

use std::sync::Arc;

use crate::runtime::Runtime;
use crate::shard::api::SessionRouter;
use crate::shard::api::nodes::Peers;
use crate::shard::router::edge::EdgeView;
use crate::shard::router::{ClusterRouter, OwnerSearch};
use crate::shard::services::local::{LocalShards, NoRemoteShards};

/// The router of an edge, to the sessions of a cluster with so many shards.
#[must_use]
pub fn start_edge(
    runtime: Arc<dyn Runtime>,
    shards: u16,
    (heard, peers): (&Arc<EdgeView>, Arc<dyn Peers>),
) -> Arc<dyn SessionRouter> {
    let local_shards = LocalShards::open(shards, Arc::new(NoRemoteShards));
    let search = OwnerSearch::new((runtime, local_shards), Arc::new(heard.clone()), peers);
    Arc::new(ClusterRouter::on(search, heard.clone()))
}
