//! Collects the overviews of the other nodes, and serves this node's.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_shard_api::nodes::{Method, Owner};
use holdfast_shard_api::overview::Overview;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::PeerResponse;
use parking_lot::Mutex;

use super::OwnerSearch;
use crate::services::NodeServices;

const RESPONSE_TIMEOUT: Duration = Duration::from_millis(700);

/// How long an owner reuses its encoded overview.
pub const OVERVIEW_CACHED_FOR: Duration = Duration::from_millis(500);

/// The pause between two polls. A change reaches the browser within two seconds.
pub const OVERVIEW_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// How long another node may show what an owner has changed: a cached response, its poll, a pause and a poll.
pub const OVERVIEW_AGE_MAX: Duration = OVERVIEW_CACHED_FOR
    .saturating_add(OVERVIEW_POLL_INTERVAL)
    .saturating_add(RESPONSE_TIMEOUT.saturating_mul(2));

/// The cached overview response for other nodes, with the time and the expiry count from just before it was
/// computed.
#[derive(Default)]
pub(super) struct EncodedOverview(Mutex<Option<(Duration, u64, Bytes)>>);

impl EncodedOverview {
    pub(super) fn get(&self, services: &NodeServices) -> Bytes {
        let mut cached = self.0.lock();
        let now = Duration::from_nanos(services.runtime.monotonic_nanos());
        let expiries = services.overviews.expire_count();
        cached.take_if(|(at, before, _)| now >= *at + OVERVIEW_CACHED_FOR || *before != expiries);
        let encode = || PeerResponse(Ok(Response::Overview(Box::new(services.overviews.local())))).encode();
        cached.get_or_insert_with(|| (now, expiries, encode())).2.clone()
    }
}

/// The overview of all nodes. `search` is `None` on a single node.
pub async fn all_overviews(services: &NodeServices, search: Option<&OwnerSearch>) -> Overview {
    let here = services.overviews.local();
    let Some(search) = search else { return here };
    here.merged_with(other_overviews(search, &Request::Overview.encode()).await).sorted_and_limited()
}

/// Sends the request to every other node, and names the shards of those that do not respond.
pub async fn other_overviews(search: &OwnerSearch, request: &Bytes) -> Overview {
    let fetch = |node: Arc<str>| async move {
        let answer = search.peers.call(&node, Method::Call, request.clone(), RESPONSE_TIMEOUT).await;
        let answer = answer.ok().and_then(|answer| PeerResponse::decode(&answer).ok()?.0.ok());
        answer.and_then(|response| response.into_overview().ok()).ok_or(node)
    };
    let mut all = Overview::default();
    let mut silent = BTreeSet::new();
    for answer in join_all(search.owners.other_nodes().into_iter().map(fetch)).await {
        match answer {
            Ok(overview) => all = all.merged_with(overview),
            Err(node) => {
                silent.insert(node);
            }
        }
    }
    let is_silent = |shard: &u16| match search.owners.owner(*shard) {
        Owner::Local(_) => !search.local_shards.has_worker(*shard),
        Owner::Remote(node, _) => silent.contains(&node),
        Owner::Nobody => true,
    };
    all.shard_count = search.local_shards.shard_count();
    all.silent_shards = (0..search.local_shards.shard_count()).filter(is_silent).collect();
    all
}
