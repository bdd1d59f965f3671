//! Collects the overviews of the other nodes.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;

use super::OwnerSearch;
use crate::api::nodes::{Method, Owner};
use crate::api::overview::Overview;
use crate::wire::Answer;

/// How long a response may take.
const WITHIN: Duration = Duration::from_millis(700);

/// Sends the request to every other node, and names the shards of those that do not respond.
pub async fn other_overviews(search: &OwnerSearch, request: &Bytes) -> Overview {
    let ask = |node: Arc<str>| async move {
        let answer = search.peers.call(&node, Method::Call, request.clone(), WITHIN).await;
        let answer = answer.ok().and_then(|answer| Answer::decode(&answer).ok()?.0.ok());
        answer.and_then(|response| response.into_overview().ok()).ok_or(node)
    };
    let (mut all, mut silent) = (Overview::default(), BTreeSet::new());
    for answer in join_all(search.owners.others().into_iter().map(ask)).await {
        match answer {
            Ok(overview) => all = all.with(overview),
            // One of an earlier release does not know the question.
            Err(node) => {
                silent.insert(node);
            }
        }
    }
    let is_silent = |shard: &u16| match search.owners.owner(*shard) {
        Owner::Here(_) => !search.local_shards.is_here(*shard),
        Owner::There(node, _) => silent.contains(&node),
        Owner::Nobody => true,
    };
    all.shards = search.local_shards.count();
    all.silent = (0..search.local_shards.count()).filter(is_silent).collect();
    all
}
