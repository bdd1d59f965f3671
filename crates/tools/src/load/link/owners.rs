//! Asks the nodes again and again who owns which shard, and notes it in the history. Never judges and never changes anything.

use std::collections::HashSet;
use std::sync::Arc;

use serde::Deserialize;

use super::super::run::Run;
use crate::clock::Clock;
use crate::history::{Line, Owner, Side};
use holdfast_core::limits::LOAD_OWNERS_EVERY;

/// What a node says of its cluster.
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

/// Notes each owner once for each epoch, until the run lets go of it.
pub(in super::super) async fn watch(run: Arc<Run>) {
    let mut log = run.history.actor("operator", Side::Agent);
    let mut known = HashSet::new();
    loop {
        for url in &run.options.ops_urls {
            // A node that is down says nothing, and one that does not know better says what was so.
            for Shard { shard, owner, epoch } in ask(&run, url).await.unwrap_or_default() {
                let (Some(owner), Some(epoch)) = (owner, number(&epoch)) else { continue };
                if known.insert((shard, epoch, owner.clone())) {
                    log.write(&Line::Owner(Owner { g: shard, e: epoch, n: owner.into(), t: run.now() }));
                }
            }
        }
        Clock::sleep(LOAD_OWNERS_EVERY).await;
    }
}

async fn ask(run: &Run, url: &str) -> Option<Vec<Shard>> {
    let key = run.options.ops_key.as_deref().unwrap_or_default();
    let answer = run.http.get(format!("{url}/cluster.json")).bearer_auth(key).send().await.ok()?;
    serde_json::from_str::<Cluster>(&answer.text().await.ok()?).ok().map(|cluster| cluster.shards)
}

/// An epoch as one number: the generation in the upper, the counter in the lower 32 bits.
fn number(epoch: &str) -> Option<u64> {
    let (generation, counter) = epoch.split_once('.')?;
    Some(generation.parse::<u64>().ok()? << 32 | counter.parse::<u64>().ok()?)
}
