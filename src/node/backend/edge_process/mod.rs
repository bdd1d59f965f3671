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
use holdfast_core::shard::router::edge::EdgeView;
use holdfast_core::shard::start_edge;
use holdfast_shard_api::api::Wait;
use holdfast_store::metrics;
use holdfast_store::runtime::Runtime;
use secrecy::ExposeSecret as _;

use self::listening::Subscriptions;
use super::super::assembly::{Build, Built, Peering};
use super::super::config::Settings;
use super::super::lifecycle::Lifecycle;
use super::super::listeners::Mutual;
use super::cluster::figures;
use super::cluster::peers::LinkedPeers;
use super::{audit, part, strangers};

/// Builds an edge.
pub(super) struct Outside;

impl Build for Outside {
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        (life, peer): (Lifecycle, Peering),
    ) -> Wait<anyhow::Result<Built>> {
        let settings = settings.clone();
        Box::pin(async move { start(&settings, runtime, (&life, peer.tls)).await })
    }
}

/// Waits until the edge has received enough cluster state to serve.
async fn start(
    settings: &Settings,
    runtime: Arc<dyn Runtime>,
    (life, tls): (&Lifecycle, Option<Arc<Mutual>>),
) -> anyhow::Result<Built> {
    let secret = settings.edge_secret.as_ref().context("an edge requires a secret")?.expose_secret();
    let identity = Identity::of_edge(&settings.cluster.name, &settings.node.name, secret.as_bytes())?;
    let counters = Arc::<LinkCounters>::default();
    let dialer = Dialer::new(identity, tls.as_deref().map(Mutual::outward), counters.clone());
    // Link state changes are ignored, because a node's stream of cluster updates shows whether it is
    // reachable.
    let links = Links::new(dialer.clone(), Arc::new(|_, _| {}));
    let heard = EdgeView::start(runtime.clone());
    let listening =
        Subscriptions::new((runtime.clone(), life.clone()), heard.clone(), (dialer, links.clone()));
    listening.start(settings.cluster.join.0.clone());
    let shards = heard.ready().await;
    life.wait_for(None);
    tracing::info!(shards, count = heard.count(), "the edge connected to its cluster");

    let peers = LinkedPeers::new(links.clone(), settings.round_trip());
    let router = start_edge(runtime.clone(), shards, (&heard, Arc::new(peers)));
    let key = heard.key().borrow().context("the cluster has not sent the customer token key")?;
    let signer = Signer::of_customers(&key).rotating(heard.status(), runtime.clone());
    let (audit, strangers) = (Arc::new(audit), strangers(settings));
    let shared = ApiState::new((router, signer), runtime.clone(), audit, strangers, None);
    shared.file_relay.get_or_init(|| Box::new(files::Tunnels::new(links.clone(), runtime.clone())));
    shared.watch_isolation(heard.isolated());
    runtime.spawn(Box::pin(renew(shared.clone(), heard.clone())));
    let (counted, kept) = (heard.clone(), links.clone());
    metrics::before_scrape(move || {
        figures::wires(&kept, &counters);
        figures::heard(&counted);
    });
    Ok(Built {
        public: holdfast_api::public(shared.clone()),
        within: None,
        check: Arc::new(move || ready(&heard)),
        part: part(shared.clone()),
        drain: Box::new(move || Box::pin(async move { shared.close().await })),
        close: Box::new(move || Box::pin(async move { links.stop().await })),
    })
}

/// Applies changes of the customer token key.
async fn renew(shared: Arc<ApiState>, heard: Arc<EdgeView>) {
    let mut key = heard.key();
    while key.changed().await.is_ok() {
        let known = *key.borrow_and_update();
        known.iter().for_each(|key| shared.signer.renew(key));
    }
}

/// An edge is ready while it can reach a node that serves customers.
fn ready(heard: &EdgeView) -> Result<(), String> {
    if *heard.isolated().borrow() {
        return Err("no node is reachable; the edge becomes ready when one responds".into());
    }
    Ok(())
}
