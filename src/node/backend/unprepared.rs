//! Keeps a node from serving a backup on which `holdfast store restore` has not run.

use std::time::Duration;

use anyhow::{Context as _, anyhow};

use super::restore::{is_per_node, location};
use crate::decisions::{Location, has_logged, is_store_behind};
use crate::node::config::{ExportAt, Settings};
use crate::runtime::Runtime;
use crate::shard::generation;
use crate::store::rows::Rows;
use crate::store::status::StoreStatus;

/// How long a node tries to compare the store with the log.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);

/// Fails if the log is newer than the store, or lost. An outage of its bucket must not prevent a restart.
pub(super) async fn check_at_start(
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<()> {
    match timed(runtime, compare(settings, rows)).await {
        // A node that joins with a new disk has no part of such a log.
        Ok(Some(Unprepared::LogLost(_))) if is_per_node(settings) && !settings.cluster.join.is_empty() => {}
        Ok(Some(doubt)) => return Err(doubt.into()),
        Ok(None) => {}
        Err(error) => {
            tracing::warn!(%error, "cannot compare the store with the decision log; starting anyway")
        }
    }
    Ok(())
}

async fn timed<T>(
    runtime: &dyn Runtime,
    check: impl Future<Output = anyhow::Result<T>>,
) -> anyhow::Result<T> {
    tokio::select! {
        checked = check => checked,
        () = runtime.sleep(CHECK_TIMEOUT) => Err(anyhow!("timed out")),
    }
}

/// Fails unless the log shows that the store is current. A restored keyspace is first used by a bootstrap, so
/// this one start does not tolerate an unavailable log.
pub(super) async fn check_before_bootstrap(
    settings: &Settings,
    runtime: &dyn Runtime,
    rows: &dyn Rows,
) -> anyhow::Result<()> {
    if settings.decision_log.at().is_none() || !needs_log(rows, &StoreStatus::read(rows).await?).await? {
        return Ok(());
    }
    let compared = timed(runtime, compare(settings, rows)).await;
    let doubt = compared.context("cannot compare the store with the decision log")?;
    doubt.map_or(Ok(()), |doubt| Err(doubt.into()))
}

/// Whether the store has a log that no restore has just abandoned.
async fn needs_log(rows: &dyn Rows, status: &StoreStatus) -> anyhow::Result<bool> {
    let is_abandoned = status.is_held() && status.restored_at == Some(status.replay_from);
    Ok(!is_abandoned && has_logged(rows).await?)
}

/// Why the store may be a backup that was not prepared.
#[derive(Debug, thiserror::Error)]
enum Unprepared {
    #[error(
        "the store is older than its decision log, so it was restored from a backup; run `holdfast store \
         restore` before you start a node (docs/runbook/backup.md#restore)"
    )]
    Behind,
    #[error(
        "this store's decision log {0} is missing or empty; mount it or copy it there. If it is lost and the \
         store is a backup, run `holdfast store restore --without-log`. If the store is current, create the \
         empty file {0}/new to begin a new log (docs/runbook/backup.md#the-decision-log)"
    )]
    LogLost(String),
}

async fn compare(settings: &Settings, rows: &dyn Rows) -> anyhow::Result<Option<Unprepared>> {
    let (url, is_absent) = match settings.decision_log.at() {
        None => return Ok(None),
        Some(ExportAt::Directory(path)) => {
            let path = settings.decision_log_directory(path);
            (path.display().to_string(), !path.is_dir())
        }
        Some(ExportAt::Bucket { name, prefix }) => (format!("s3://{name}/{prefix}"), false),
    };
    let Some(cluster) = generation::stored(rows).await? else { return Ok(None) };
    let status = StoreStatus::read(rows).await?;
    let folder = format!("{}/{}", url.trim_end_matches('/'), Location::folder_of(&cluster.secret));
    let lost = needs_log(rows, &status).await?.then_some(Unprepared::LogLost(folder));
    // Opening would create the directory of a share that is not mounted.
    let Some(location) = (if is_absent { None } else { location(settings)? }) else { return Ok(lost) };
    let log = location.of_store(&cluster.secret);
    if lost.is_some() && !log.exists().await? {
        return Ok(lost);
    }
    Ok(is_store_behind(&log, rows, &status).await?.then_some(Unprepared::Behind))
}
