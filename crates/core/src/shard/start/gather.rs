//! Asks every node how its conversations and agents stand, once a second while somebody looks. Never waits long for one: what is missing is
//! named, and comes with the next question.

use std::time::Duration;

use crate::shard::api::request::Request;
use crate::shard::router::{OwnerSearch, other_overviews};
use crate::shard::services::NodeServices;

/// Between two questions. With the way to the page a change is there within two seconds.
const EVERY: Duration = Duration::from_secs(1);

/// Keeps the overview of a node as long as somebody follows it. `search` leads to the other nodes, where there are any.
pub async fn keep_overview(services: NodeServices, search: Option<OwnerSearch>) {
    loop {
        services.overviews.wanted().await;
        let collect = async {
            let mut all = services.overviews.here();
            if let Some(search) = &search {
                all = all.with(other_overviews(search, &Request::Overview.encode()).await);
            }
            (services.runtime.now(), all.in_order())
        };
        services.overviews.refresh(collect).await;
        services.runtime.sleep(EVERY).await;
    }
}
