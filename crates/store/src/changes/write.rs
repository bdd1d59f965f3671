//! Stores a change so that no consumer can miss it.

use holdfast_runtime::{Backoff, Runtime};

use super::{CONFIRM_WITHIN_MS, Change};
use crate::rows::{Batch, Rows};

/// Writes the change once, with the current time. Returns whether the store confirmed the row within
/// [`CONFIRM_WITHIN_MS`]; otherwise consumers may already have read beyond the row's time, and the caller must write a
/// new row.
pub async fn try_announce(rows: &dyn Rows, runtime: &dyn Runtime, change: Change) -> bool {
    let change = Change { at: runtime.now(), ..change };
    let is_stored = rows.write(Batch { mutations: vec![change.put()] }).await.is_ok();
    is_stored && runtime.now().0.abs_diff(change.at.0) <= CONFIRM_WITHIN_MS
}

/// Writes the change until a row is confirmed in time.
pub async fn announce(rows: &dyn Rows, runtime: &dyn Runtime, change: Change) {
    let mut backoff = Backoff::STORE;
    while !try_announce(rows, runtime, change.clone()).await {
        runtime.sleep(backoff.next_delay()).await;
    }
}
