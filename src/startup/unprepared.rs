//! Keeps a node from serving a backup on which `holdfast store restore` has not run.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, anyhow};
use holdfast_decision_log::{DecisionLog, LogLocation, is_store_behind, last_served_at};
use holdfast_runtime::Runtime;
use holdfast_shard::generation;
use holdfast_store::rows::Rows;
use holdfast_store::status::StoreStatus;

use super::restore::{existing_location, is_replicated};
use crate::lifecycle::Lifecycle;
use crate::settings::Settings;

/// How long startup waits for the first comparison of the store with its decision log.
const FIRST_CHECK_TIMEOUT: Duration = Duration::from_secs(5);
const RETRY_TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_DELAY: Duration = Duration::from_secs(2);
/// A store that a node used within this many milliseconds is assumed not to be a backup, because taking and
/// restoring a backup takes longer.
pub(crate) const RECENT_USE_MS: u64 = 5 * 60_000;
const WAITING_MESSAGE: &str = "the store could be a backup, so this node waits until decision_log.url can be read \
     (docs/runbook/backup.md#the-decision-log)";

/// Why the store may be a backup that was not prepared.
#[derive(Debug, thiserror::Error)]
pub(crate) enum UnpreparedReason {
    #[error(
        "the store is older than its decision log, so it was restored from a backup; run `holdfast store \
         restore` before you start a node (docs/runbook/backup.md#restore)"
    )]
    Behind,
    #[error(
        "this store's decision log {0} is missing or empty; mount it, copy it there, or set \
         decision_log.url as before. If it is lost and the store is a backup, run `holdfast store restore \
         --without-log`; erased data and removed staff then return. If the store is current, create the empty \
         file {0}/new to begin a new log \
         (docs/runbook/backup.md#the-decision-log)"
    )]
    LogLost(String),
    #[error(
        "this node's copy of the decision log has entries that the restore lacked; stop all nodes, and run \
         `holdfast store restore` on this machine too (docs/runbook/backup.md#without-shared-storage)"
    )]
    AheadOfRestore,
}

/// Compares the store with its decision log, and returns the reason why the node must not start, if any. An
/// error means that they could not be compared.
pub(crate) async fn check(
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<Option<UnpreparedReason>> {
    check_within(FIRST_CHECK_TIMEOUT, settings, runtime, rows).await
}

/// Runs [`check`], retrying after each error. Returns the error instead if the store needs no log, or if a
/// node used the store within [`RECENT_USE_MS`]. An outage of the log's bucket must not keep a node from restarting
/// or joining a running cluster.
pub(super) async fn check_at_start(
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
    lifecycle: &Lifecycle,
) -> anyhow::Result<Option<UnpreparedReason>> {
    let mut checked = check(settings, runtime, rows).await;
    while let Err(error) = &checked
        && !matches!(may_start_unchecked(runtime, rows).await, Ok(true))
    {
        if lifecycle.waiting_for().as_deref() != Some(WAITING_MESSAGE) {
            tracing::warn!(%error, "{WAITING_MESSAGE}");
            lifecycle.set_waiting_for(Some(WAITING_MESSAGE.into()));
        }
        runtime.sleep(RETRY_DELAY).await;
        checked = check_within(RETRY_TIMEOUT, settings, runtime, rows).await;
    }
    lifecycle.set_waiting_for(None);
    checked
}

async fn may_start_unchecked(runtime: &dyn Runtime, rows: &dyn Rows) -> anyhow::Result<bool> {
    let is_recent =
        last_served_at(rows).await?.is_some_and(|at| at.0.abs_diff(runtime.now().0) < RECENT_USE_MS);
    Ok(is_recent || !needs_log(rows, &StoreStatus::read(rows).await?).await?)
}

async fn check_within(
    timeout: Duration,
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<Option<UnpreparedReason>> {
    let found = compare_within(timeout, settings, runtime, rows).await?;
    Ok(found.filter(|found| prevents_start(settings, found)))
}

/// Whether `reason` prevents this node from starting. It always does, with one exception: the decision log is
/// missing, each node stores its own copy of it, and this node is joining a cluster. The node may then
/// simply have a new disk.
fn prevents_start(settings: &Settings, reason: &UnpreparedReason) -> bool {
    !(matches!(reason, UnpreparedReason::LogLost(_))
        && is_replicated(settings)
        && !settings.cluster.join.is_empty())
}

/// Retries a failed [`check`] in the background, and stops the node if the store turns out to be an
/// unprepared backup. Logging is suspended until the check completes, because a new entry would hide that the
/// store is behind the log.
pub(super) fn check_later(settings: &Settings, runtime: &Arc<dyn Runtime>, log: &DecisionLog) {
    log.set_suspended(true);
    let settings = settings.clone();
    let task_runtime = runtime.clone();
    let log = log.clone();
    runtime.spawn(Box::pin(async move {
        let found = loop {
            task_runtime.sleep(RETRY_DELAY).await;
            match check_within(RETRY_TIMEOUT, &settings, &*task_runtime, &log).await {
                Ok(found) => break found,
                Err(error) => tracing::debug!(%error, "cannot compare the store with the decision log"),
            }
        };
        match found {
            Some(found) => task_runtime.terminate(&found.to_string()),
            None => log.set_suspended(false),
        }
    }));
}

/// Fails unless the log shows that the store is current. The first start on a restored keyspace is a
/// bootstrap, so a bootstrap does not tolerate an unavailable log.
pub(super) async fn check_before_bootstrap(
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<()> {
    if !needs_log(rows, &StoreStatus::read(rows).await?).await? {
        return Ok(());
    }
    let found = compare_within(RETRY_TIMEOUT, settings, runtime, rows).await.context(WAITING_MESSAGE)?;
    found.map_or(Ok(()), |found| Err(found.into()))
}

/// Whether the store must have a decision log: it has used one, and is not on hold after a restore with
/// `--without-log`.
async fn needs_log(rows: &dyn Rows, status: &StoreStatus) -> anyhow::Result<bool> {
    let is_abandoned = status.is_held() && status.restored_at == Some(status.replay_from);
    Ok(!is_abandoned && last_served_at(rows).await?.is_some())
}

async fn compare_within(
    timeout: Duration,
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<Option<UnpreparedReason>> {
    tokio::select! {
        found = compare(settings, rows) => found,
        () = runtime.sleep(timeout) => Err(anyhow!("timed out")),
    }
}

async fn compare(settings: &Settings, rows: &dyn Rows) -> anyhow::Result<Option<UnpreparedReason>> {
    let status = StoreStatus::read(rows).await?;
    let needs_log = needs_log(rows, &status).await?;
    let url = settings.decision_log_location().to_string();
    let Some(cluster) = generation::read_cluster(rows).await? else { return Ok(None) };
    let folder = format!("{}/{}", url.trim_end_matches('/'), LogLocation::store_folder(&cluster.secret));
    let lost = needs_log.then_some(UnpreparedReason::LogLost(folder));
    let Some(location) = existing_location(settings)? else { return Ok(lost) };
    let log = location.store_log(&cluster.secret);
    if !log.exists().await? {
        return Ok(lost);
    }
    if is_replicated(settings) && status.is_held() && log.is_ahead_of_restore(rows, &status).await? {
        return Ok(Some(UnpreparedReason::AheadOfRestore));
    }
    Ok(is_store_behind(&log, rows, &status).await?.then_some(UnpreparedReason::Behind))
}
