//! Keeps this node's copy of a replicated decision log complete.

use std::sync::{Arc, Weak};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_decision_log::{DecisionLog, StoreLog};
use holdfast_runtime::Runtime;
use holdfast_shard_api::StaffRouter;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A poll reads the entries of this many milliseconds. Older ones wait for the next full comparison.
const POLL_LOOKBACK_MS: u64 = 10 * 60_000;
/// The polls between two full comparisons. One also follows the start, and each failure.
const POLLS_PER_COMPARISON: u32 = 900;

/// Runs until the router is dropped.
pub(super) async fn run(
    writer: DecisionLog,
    log: StoreLog,
    router: Weak<dyn StaffRouter>,
    runtime: Arc<dyn Runtime>,
) {
    let (mut polls, mut is_failing) = (0, false);
    while router.strong_count() > 0 {
        if writer.is_replicating() {
            let from = if polls == 0 { 0 } else { runtime.now().0.saturating_sub(POLL_LOOKBACK_MS) };
            let mut result = log.pull(&writer, Time(from)).await;
            if polls == 0 {
                result = result.and(log.push(&writer, false).await);
            }
            if let (Err(error), false) = (&result, is_failing) {
                tracing::warn!(%error, "this node's copy of the decision log may be incomplete; retrying");
            }
            is_failing = result.is_err();
            polls = if is_failing { 0 } else { (polls + 1) % POLLS_PER_COMPARISON };
        }
        runtime.sleep(if is_failing { POLL_INTERVAL * 5 } else { POLL_INTERVAL }).await;
    }
}
