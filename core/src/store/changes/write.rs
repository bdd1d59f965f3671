//! Stores a change so that no consumer can miss it.

use std::time::Duration;

use super::{Change, TIMELY};
use crate::limits;
use crate::runtime::Runtime;
use crate::store::rows::{Batch, Rows};

/// Stores the change with the current time, and returns once the store has confirmed a row within [`TIMELY`]
/// of that row's time. Consumers may already have passed an older row, so it is replaced by a new one.
pub async fn announce(rows: &dyn Rows, runtime: &dyn Runtime, mut change: Change) {
    let mut backoff = limits::REWRITE_AFTER;
    change.at = runtime.now();
    loop {
        let is_stored = rows.write(Batch { mutations: vec![change.put()] }).await.is_ok();
        if !is_stored {
            runtime.sleep(Duration::from_millis(backoff)).await;
            backoff = (backoff * 2).min(limits::REWRITE_MAX);
        }
        let now = runtime.now();
        if now.0.abs_diff(change.at.0) > TIMELY {
            change.at = now;
        } else if is_stored {
            return;
        }
    }
}
