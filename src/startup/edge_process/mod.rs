//! An edge process, which has only the public and ops listeners. It has no store, shards or Raft vote. It can
//! sign only customer tokens, with a key that it receives from the nodes and keeps in memory.

mod files;
mod listening;
#[cfg(test)]
pub(super) mod tests;

use std::sync::Arc;

use anyhow::Context as _;
use holdfast_api::ApiState;
use holdfast_api::auth::token::Signer;
use holdfast_cluster::link::{Dialer, Identity, LinkCounters, Links};
use holdfast_runtime::Runtime;
use holdfast_shard::router::edge::EdgeView;
use holdfast_shard::start_edge;
use holdfast_shard_api::BoxFuture;
use secrecy::ExposeSecret as _;

use self::listening::FeedSubscriptions;
use super::cluster::figures;
use super::cluster::peers::LinkedPeers;
use super::{audit, limits_and_proxies, redirect_clients};
use crate::assembly::{BackendBuilder, BuiltBackend, PeerSocket};
use crate::lifecycle::Lifecycle;
use crate::listeners::MutualTls;
use crate::settings::Settings;

pub(super) struct EdgeBuilder;

impl BackendBuilder for EdgeBuilder {
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        (lifecycle, peer): (Lifecycle, PeerSocket),
    ) -> BoxFuture<anyhow::Result<BuiltBackend>> {
        let settings = settings.clone();
        Box::pin(async move { start(&settings, runtime, &lifecycle, peer.tls).await })
    }
}

/// Waits until the edge has received enough cluster state to serve.
async fn start(
    settings: &Settings,
    runtime: Arc<dyn Runtime>,
    lifecycle: &Lifecycle,
    tls: Option<Arc<MutualTls>>,
) -> anyhow::Result<BuiltBackend> {
    let secret = settings.edge_secret.as_ref().context("an edge requires a secret")?.expose_secret();
    let identity = Identity::for_edge(&settings.cluster.name, &settings.node.name, secret.as_bytes())?;
    let counters = Arc::<LinkCounters>::default();
    let dialer = Dialer::new(identity, tls.as_deref().map(MutualTls::outbound), counters.clone());
    // Link state changes are ignored, because a node's stream of cluster updates shows whether it is
    // reachable.
    let links = Links::new(dialer.clone(), Arc::new(|_, _| {}));
    let edge_view = EdgeView::start(runtime.clone());
    let listening =
        FeedSubscriptions::new(runtime.clone(), lifecycle.clone(), edge_view.clone(), dialer, links.clone());
    listening.start(settings.cluster.join.0.clone());
    let shards = edge_view.wait_until_ready().await;
    lifecycle.set_waiting_for(None);
    tracing::info!(shards, count = edge_view.live_node_count(), "the edge connected to its cluster");

    let peers = LinkedPeers::new(links.clone(), settings.round_trip());
    let router = start_edge(runtime.clone(), shards, &edge_view, Arc::new(peers));
    let key = edge_view.token_key().borrow().context("the cluster has not sent the customer token key")?;
    let signer = Signer::for_customers(&key).with_rotation(edge_view.status(), runtime.clone());
    let audit = Arc::new(audit);
    let client_rules = limits_and_proxies(settings);
    let api = ApiState::new(router, signer, runtime.clone(), audit, client_rules, None);
    api.file_relay.get_or_init(|| {
        Box::new(files::TunnelOpener::new(links.clone(), edge_view.clone(), runtime.clone()))
    });
    api.watch_isolation(edge_view.isolated());
    runtime.spawn(Box::pin(follow_token_key(api.clone(), edge_view.clone())));
    let counted = edge_view.clone();
    let kept = links.clone();
    holdfast_metrics::before_scrape(move || {
        figures::record_links(&kept, &counters);
        figures::record_edge(&counted);
    });
    Ok(BuiltBackend {
        public_routes: holdfast_api::public_router(api.clone()),
        internal: None,
        readiness_check: Arc::new(move || check_ready(&edge_view)),
        redirect_clients: redirect_clients(api.clone()),
        drain: Box::new(move || Box::pin(async move { api.drain_sockets().await })),
        close: Box::new(move || Box::pin(async move { links.stop().await })),
    })
}

async fn follow_token_key(api: Arc<ApiState>, edge_view: Arc<EdgeView>) {
    let mut key = edge_view.token_key();
    while key.changed().await.is_ok() {
        let known = *key.borrow_and_update();
        known.iter().for_each(|key| api.signer.set_customer_key(key));
    }
}

/// An edge is ready while it can reach a node that serves customers.
fn check_ready(edge_view: &EdgeView) -> Result<(), String> {
    if *edge_view.isolated().borrow() {
        return Err("no node is reachable; the edge becomes ready when one responds".into());
    }
    Ok(())
}
