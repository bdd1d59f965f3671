//! The states of a store that stop a starting node: an unprepared backup, and a pending migration. Other
//! findings report a store or log that cannot be read.

use std::time::Duration;

use holdfast_cassandra::preflight::Finding;
use holdfast_config_store::upgrade::Upgrade;
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::Rows;
use holdfast_store::rows::embedded::ReadOnlyStore;

use super::backups;
use crate::cli::schema::open_store;
use crate::encryption::open;
use crate::settings::Settings;
use crate::startup::restore::existing_location;
use crate::startup::{unprepared, upgrade};

const TIMEOUT: Duration = Duration::from_secs(20);

pub(super) async fn check_cassandra(settings: &Settings) -> Vec<Finding> {
    // `doctor` is often given only Cassandra's address, and then knows nothing of the nodes' log.
    let knows_log =
        settings.decision_log.location().is_some() || matches!(existing_location(settings), Ok(Some(_)));
    let check = async { Some(findings(settings, &*open_store(settings).await.ok()?.rows, knows_log).await) };
    let runtime = SystemRuntime::start();
    tokio::select! {
        found = check => found.unwrap_or_default(),
        () = runtime.sleep(TIMEOUT) => Vec::new(),
    }
}

/// There are no findings while a node has locked the store.
pub(super) async fn check_embedded(settings: &Settings) -> Vec<Finding> {
    let Ok(store) = ReadOnlyStore::open(&settings.store.directory) else { return Vec::new() };
    let Ok(opened) = open(&settings.encryption, store.0.clone()).await else { return Vec::new() };
    findings(settings, &*opened.rows, true).await
}

async fn findings(settings: &Settings, rows: &dyn Rows, knows_log: bool) -> Vec<Finding> {
    let mut findings = Vec::new();
    if knows_log && let Ok(Some(found)) = unprepared::check(settings, &*SystemRuntime::start(), rows).await {
        findings.push(
            Finding::refuse("decision_log", found.to_string()).with_runbook_page(backups::RUNBOOK_PAGE),
        );
    }
    if let Ok(Some(found)) = Upgrade::find(rows).await
        && upgrade::needs_manual_upgrade(&found, settings.store.kind)
    {
        let steps = upgrade::upgrade_instructions(found.store_level, settings.store.kind);
        findings.push(Finding::refuse("storage_level", steps).with_runbook_page("docs/runbook/upgrade.md"));
    }
    findings
}
