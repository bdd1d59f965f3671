//! Has the embedded store remove deleted rows from its files: for an erasure's certificate, and every week
//! for what redactions and retention have deleted.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use holdfast_base::types::Time;
use holdfast_runtime::Runtime;
use holdfast_store::rows::embedded::Embedded;

use super::embedded::run_blocking;

const REWRITE_INTERVAL_MS: u64 = 7 * 86_400_000;
const CHECK_INTERVAL: Duration = Duration::from_secs(3_600);

#[derive(Clone)]
pub(super) struct Rewriter {
    pub store: Arc<Embedded>,
    pub runtime: Arc<dyn Runtime>,
}

impl Rewriter {
    /// Completes when no file holds a row that was deleted before the call.
    pub(super) async fn rewrite(&self) -> anyhow::Result<()> {
        let began = self.runtime.monotonic_nanos();
        let store = self.store.clone();
        run_blocking(&self.runtime, move || store.rewrite()).await??;
        let millis = (self.runtime.monotonic_nanos() - began) / 1_000_000;
        tracing::info!(millis, "deleted rows are removed from the store's files");
        Ok(())
    }

    /// Each rewrite creates the `database` file anew, so its age counts across restarts.
    pub(super) async fn run_weekly(self, database: PathBuf) {
        let created = database.metadata().and_then(|file| file.created()).ok();
        let created =
            created.and_then(|at| u64::try_from(at.duration_since(UNIX_EPOCH).ok()?.as_millis()).ok());
        let mut last = created.map_or_else(|| self.runtime.now(), Time);
        loop {
            if self.runtime.now().since(last) >= REWRITE_INTERVAL_MS {
                match self.rewrite().await {
                    Ok(()) => last = self.runtime.now(),
                    Err(error) => tracing::warn!(%error, "deleted rows stay in the store's files; retrying"),
                }
            }
            self.runtime.sleep(CHECK_INTERVAL).await;
        }
    }
}
