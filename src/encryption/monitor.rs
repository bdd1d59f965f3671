//! Proves that a running node could restart, by unwrapping the data key again at an interval.

use std::sync::{Arc, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{Either, select};
use holdfast_encryption::keys::ROW_KEY;
use holdfast_runtime::{Runtime, oneshot};
use holdfast_store::rows::Rows;

use super::{row_slice, row_value, unlock};
use crate::settings::Encryption;

/// A check that takes longer counts as failed until it ends. Reading a file on a network volume can hang.
const CHECK_TIMEOUT: Duration = Duration::from_secs(60);

/// Runs until the store is dropped. `key_row` is the row that the node started with.
pub(super) async fn run(
    settings: Encryption,
    store: Weak<dyn Rows>,
    mut key_row: Bytes,
    runtime: Arc<dyn Runtime>,
) {
    let mut failure = None;
    loop {
        runtime.sleep(settings.check_interval()).await;
        let Some(read) = store.upgrade().map(|store| store.read(row_slice(ROW_KEY))) else { return };
        // A command may have changed the keys. During an outage of the store, the last known row is used.
        if let Ok(Some(current)) = row_value(read.await) {
            key_row = current;
        }
        let (done, checked) = oneshot::channel();
        let settings = settings.clone();
        let key_row = key_row.clone();
        runtime.spawn_blocking(Box::new(move || drop(done.send(check(&settings, key_row)))));
        let result = match select(checked, runtime.sleep(CHECK_TIMEOUT)).await {
            Either::Left((result, _)) => result,
            Either::Right(((), checked)) => {
                report_check(&mut failure, Some(format!("the check has not ended within {CHECK_TIMEOUT:?}")));
                checked.await
            }
        };
        report_check(&mut failure, result.unwrap_or_else(|_| Err("the check was aborted".to_owned())).err());
    }
}

/// Blocks, because it reads the key, the token and the root certificates from files.
fn check(settings: &Encryption, key_row: Bytes) -> Result<(), String> {
    let executor = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let executor = executor.map_err(|error| format!("cannot start the check: {error}"))?;
    executor.block_on(unlock(settings, None, Some(key_row))).map(drop).map_err(|error| error.to_string())
}

/// Sets the metric, and logs changes.
fn report_check(previous: &mut Option<String>, failure: Option<String>) {
    holdfast_metrics::restore().encryption_key_failing.set(i64::from(failure.is_some()));
    if failure == *previous {
        return;
    }
    match &failure {
        Some(error) => {
            tracing::error!(%error, "the encryption key is unusable, so this node could not restart")
        }
        None => tracing::info!("the encryption key is usable again"),
    }
    *previous = failure;
}
