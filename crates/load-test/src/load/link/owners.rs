//! Polls the nodes for each shard's owner, and records the results in the history.

use std::collections::HashSet;
use std::sync::Arc;

use serde::Deserialize;

use super::super::run::Run;
use crate::clock::Clock;
use crate::history::{Line, Owner, Side};
use holdfast_base::limits::LOAD_OWNERS_POLL_INTERVAL;

/// A node's cluster status.
#[derive(Deserialize)]
struct Cluster {
    shards: Vec<Shard>,
}

/// One shard, as a node sees it.
#[derive(Deserialize)]
struct Shard {
    shard: u32,
    owner: Option<String>,
    /// `generation.counter`.
    epoch: String,
}

/// Records each distinct shard, epoch and owner, until the future is dropped.
pub(in super::super) async fn record_owners(run: Arc<Run>) {
    let mut log = run.history.register_actor("operator", Side::Agent);
    let mut known = HashSet::new();
    loop {
        for url in &run.options.ops_urls {
            // Unreachable nodes are skipped. A stale map is harmless, because owners are compared per epoch.
            for Shard { shard, owner, epoch } in fetch_shards(&run, url).await.unwrap_or_default() {
                let (Some(owner), Some(epoch)) = (owner, epoch_number(&epoch)) else { continue };
                if known.insert((shard, epoch, owner.clone())) {
                    log.write(&Line::Owner(Owner { g: shard, e: epoch, n: owner.into(), t: run.now() }));
                }
            }
        }
        Clock::sleep(LOAD_OWNERS_POLL_INTERVAL).await;
    }
}

async fn fetch_shards(run: &Run, url: &str) -> Option<Vec<Shard>> {
    let key = run.options.ops_key.as_deref().unwrap_or_default();
    let response = run.http.get(format!("{url}/cluster.json")).bearer_auth(key).send().await.ok()?;
    serde_json::from_str::<Cluster>(&response.text().await.ok()?).ok().map(|cluster| cluster.shards)
}

/// An epoch as one number: the generation in the upper 32 bits, and the counter in the lower.
fn epoch_number(epoch: &str) -> Option<u64> {
    let (generation, counter) = epoch.split_once('.')?;
    Some(generation.parse::<u64>().ok()? << 32 | counter.parse::<u64>().ok()?)
}
