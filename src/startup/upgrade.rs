//! Migrates a store of an earlier release before any shard opens, or stops the node.

use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_base::limits;
use holdfast_config::center::level::FLOOR;
use holdfast_config_store::upgrade::{Upgrade, UpgradeError};
use holdfast_decision_log::DecisionLog;
use holdfast_runtime::Runtime;
use holdfast_shard::generation;
use holdfast_store::status::StatusCell;

use crate::settings::StoreKind;

/// What the operator must do before a node starts on a store at this level.
pub(crate) fn upgrade_instructions(level: u32, store: StoreKind) -> String {
    let steps = match store {
        StoreKind::Embedded => "take a backup, and run `holdfast store upgrade`".to_owned(),
        StoreKind::Cassandra => format!(
            "apply `[storage] level = {FLOOR}` while all nodes run the previous release, or stop all nodes and \
             run `holdfast store upgrade`"
        ),
    };
    format!(
        "the store is at level {level}, and this release needs {FLOOR}; {steps} \
         (docs/runbook/upgrade.md#older-stores)"
    )
}

/// Whether a starting node cannot migrate the store by itself. Only a single node can know that no node of an
/// earlier release is running.
pub(crate) fn needs_manual_upgrade(upgrade: &Upgrade, store: StoreKind) -> bool {
    store == StoreKind::Cassandra || upgrade.links_contacts()
}

pub(super) async fn at_start(
    store: StoreKind,
    log: &DecisionLog,
    runtime: &dyn Runtime,
) -> anyhow::Result<()> {
    let found = loop {
        match Upgrade::find(log).await {
            Err(error @ UpgradeError::Unavailable(_)) if store == StoreKind::Cassandra => {
                tracing::warn!(%error, "the store is not ready; retrying");
                runtime.sleep(Duration::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.1)).await;
            }
            found => break found?,
        }
    };
    let Some(upgrade) = found else { return Ok(()) };
    if needs_manual_upgrade(&upgrade, store) {
        bail!(upgrade_instructions(upgrade.store_level, store));
    }
    commit(upgrade, log, runtime).await?;
    tracing::info!(
        "migrated the store of an earlier release; for the new report figures, run \
         `holdfast statistics rebuild --from DAY --to DAY`"
    );
    Ok(())
}

/// Commits through the log, so that a restore of an earlier backup gets the same version.
pub(crate) async fn commit(upgrade: Upgrade, log: &DecisionLog, runtime: &dyn Runtime) -> anyhow::Result<()> {
    let cluster =
        generation::read_cluster(log).await?.context("the table `cluster` is empty; restore all tables")?;
    let status = StatusCell::default();
    status.load(log).await?;
    log.open(&cluster.secret, status);
    Ok(upgrade.commit(log, runtime).await?)
}
