//! Polls every node for the state of its conversations and agents, once a second while the overview has a
//! subscriber. A node that does not respond in time is listed as missing, and is polled again in the next
//! round.

use crate::router::{OVERVIEW_CACHED_FOR, OVERVIEW_POLL_INTERVAL, OwnerSearch, all_overviews};
use crate::services::NodeServices;

/// Refreshes this node's overview while it has a subscriber. `search` reaches the other nodes, and is `None`
/// on a single node.
pub async fn poll_overview(services: NodeServices, search: Option<OwnerSearch>) {
    let mut expiries = 0;
    loop {
        services.overviews.wait_for_subscriber().await;
        let collect = async {
            let before = std::mem::replace(&mut expiries, services.overviews.expire_count());
            if before != expiries && search.is_some() {
                // Another node's cache may still hold an erased name.
                services.runtime.sleep(OVERVIEW_CACHED_FOR).await;
            }
            let all = all_overviews(&services, search.as_ref()).await;
            (services.runtime.now(), all)
        };
        services.overviews.refresh(collect).await;
        services.runtime.sleep(OVERVIEW_POLL_INTERVAL).await;
    }
}
