//! Starts a single node on the embedded store.

use std::sync::Arc;

use anyhow::Context as _;
use holdfast_base::limits;
use holdfast_integrations::Outbound;
use holdfast_runtime::Runtime;
use holdfast_shard::fence::CheckPace;
use holdfast_store::rows::BoxFuture;
use holdfast_store::rows::embedded::{self, Embedded, Options};

use super::rewrite::Rewriter;
use super::{RunningShards, figures, restore};
use crate::encryption::{OpenStore, key_row_file, open_for_node};
use crate::lifecycle::Lifecycle;
use crate::ops::drill::store::FaultyStore;
use crate::settings::Settings;

/// Opens the store and starts all shards.
pub(super) async fn start(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    lifecycle: &Lifecycle,
) -> anyhow::Result<RunningShards> {
    let mut options = Options::new(&settings.store.directory);
    options.cache_bytes = usize::try_from(settings.store.cache.0)?;
    options.reserve_bytes = settings.store.reserve.0;
    let store = open(runtime, options).await?;
    let OpenStore { rows, keys } = open_for_node(settings, store.clone(), runtime, lifecycle).await?;
    let directory = settings.store.directory.clone();
    if let Err(error) = key_row_file::write(&directory, keys.as_ref().map(|keys| &keys.key_row_bytes)) {
        tracing::warn!(%error, "cannot copy the key row, so `holdfast doctor` cannot compare a key with it");
    }
    let rows = FaultyStore::wrap_if_enabled(rows, runtime.clone(), settings.node.drills);
    let (rows, decisions) = restore::with_decision_log(settings, runtime, rows, lifecycle).await?;
    let outbound = Arc::new(Outbound::new(runtime.clone(), holdfast_api::auth::links::sign));
    let shard_options = holdfast_shard::Options {
        shards: limits::DEFAULT_SHARD_COUNT,
        fence_check_pace: CheckPace::default(),
    };
    let shards = holdfast_shard::start_with(
        runtime.clone(),
        rows.clone(),
        shard_options,
        outbound.clone(),
        settings.local_settings(),
    );
    let shards = shards.await.context("cannot start the shards")?;
    let rewriter = Rewriter { store: store.clone(), runtime: runtime.clone() };
    runtime.spawn(Box::pin(rewriter.clone().run_weekly(directory.join("store.redb"))));
    let runtime = runtime.clone();
    let router = shards.router.clone();
    let stop = Box::new(move |deadline| -> BoxFuture<()> { Box::pin(shards.stop(deadline)) });
    Ok(RunningShards {
        router,
        outbound,
        rows,
        keys,
        decisions,
        rewriter: Some(rewriter),
        cluster: None,
        isolated: None,
        relay: None,
        stop,
        close: Box::new(move || {
            key_row_file::remove(&directory);
            close(runtime, store)
        }),
    })
}

/// Opens the store on a blocking thread, because crash recovery can take a while.
async fn open(runtime: &Arc<dyn Runtime>, options: Options) -> anyhow::Result<Arc<Embedded>> {
    let opened = run_blocking(runtime, move || embedded::open(options)).await?;
    let store = opened?;
    let stats = store.stats();
    holdfast_metrics::before_scrape(move || figures::record_embedded(&stats));
    Ok(store)
}

pub(super) async fn run_blocking<T: Send + 'static>(
    runtime: &Arc<dyn Runtime>,
    work: impl FnOnce() -> T + Send + 'static,
) -> anyhow::Result<T> {
    let (done, result) = holdfast_runtime::oneshot::channel();
    runtime.spawn_blocking(Box::new(move || {
        // The caller may have been canceled.
        let _ = done.send(work());
    }));
    result.await.context("the operation was canceled")
}

fn close(runtime: Arc<dyn Runtime>, store: Arc<Embedded>) -> BoxFuture<()> {
    Box::pin(async move {
        if let Err(error) = run_blocking(&runtime, move || store.close()).await {
            tracing::error!(error = %error, "the store was not closed cleanly; the next start will recover it");
        }
    })
}
