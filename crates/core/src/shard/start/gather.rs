//! Asks every node how its conversations and agents stand, once a second while somebody looks. Never waits long for one: what is missing is
//! named, and comes with the next question.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;

use crate::shard::api::nodes::{Method, Owner};
use crate::shard::api::overview::Overview;
use crate::shard::api::request::Request;
use crate::shard::router::OwnerSearch;
use crate::shard::services::NodeServices;
use crate::shard::wire::Answer;

/// Between two questions. With the way to the page a change is there within two seconds.
const EVERY: Duration = Duration::from_secs(1);
/// How long an answer may take.
const WITHIN: Duration = Duration::from_millis(700);

/// Keeps the overview of a node as long as somebody follows it. `search` leads to the other nodes, where there are any.
pub async fn keep_overview(services: NodeServices, search: Option<OwnerSearch>) {
    loop {
        services.overviews.wanted().await;
        let collect = async {
            let mut all = services.overviews.here();
            if let Some(search) = &search {
                all = all.with(elsewhere(search).await);
            }
            (services.runtime.now(), all.in_order())
        };
        services.overviews.refresh(collect).await;
        services.runtime.sleep(EVERY).await;
    }
}

async fn elsewhere(search: &OwnerSearch) -> Overview {
    let ask = |node: Arc<str>| async move {
        let answer = search.peers.call(&node, Method::Call, Request::Overview.encode(), WITHIN).await;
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
