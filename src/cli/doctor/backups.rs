//! Whether a backup could be restored safely: the decision log, and the age of the last backup and repair.

use std::path::Path;
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_cassandra::preflight::Finding;
use holdfast_cassandra::preflight::gather::RowReader;
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::Table;
use holdfast_store::status::{self, StoreStatus};

use crate::settings::{Settings, StorageLocation};
use crate::startup::restore::{check_writable, existing_location};

pub(super) const RUNBOOK_PAGE: &str = "docs/runbook/backup.md";
const LIST_TIMEOUT: Duration = Duration::from_secs(5);
const HOUR_MS: u64 = 3_600_000;
/// The defaults of the alerts, in hours.
const BACKUP_AGE_HOURS_MAX: u64 = 48;
const REPAIR_AGE_HOURS_MAX: u64 = 8 * 24;

pub(super) async fn check_decision_log(settings: &Settings, test_write: bool) -> Finding {
    // Elsewhere than beside a node's data, such as in a job, the directories say nothing about the nodes.
    let has_data = ["store.redb", "raft"].iter().any(|name| settings.store.directory.join(name).exists());
    if let StorageLocation::Directory(directory) = settings.decision_log_location()
        && let (true, Err(error)) = (has_data, check_writable(&directory))
    {
        return Finding::refuse("decision_log", format!("{error:#}")).with_runbook_page(RUNBOOK_PAGE);
    }
    let finding = match check_log(settings, test_write).await {
        Ok(()) => Finding::ok("decision_log", "it is outside the store and has entries"),
        Err(problem) => Finding::warn("decision_log", problem),
    };
    finding.with_runbook_page(RUNBOOK_PAGE)
}

async fn check_log(settings: &Settings, test_write: bool) -> Result<(), String> {
    let empty = "it has no entries yet; running nodes write them";
    let resolved =
        |path: &Path| path.canonicalize().or_else(|_| std::path::absolute(path)).unwrap_or_default();
    let at = settings.decision_log_location();
    if matches!(&at, StorageLocation::Directory(path) if resolved(path).starts_with(resolved(&settings.store.directory)))
    {
        return Err("it is inside store.directory, which a restore replaces".into());
    }
    let location = existing_location(settings)
        .map_err(|error| format!("{error:#}"))?
        .ok_or_else(|| format!("{at} does not exist; a starting node must be able to create it"))?;
    let runtime = SystemRuntime::start();
    let check = async {
        if test_write {
            location.test_write().await.map_err(|error| format!("a test write failed: {error}"))?;
        }
        location.folders().await.map_err(|error| error.to_string())
    };
    let folders = tokio::select! {
        folders = check => folders?,
        () = runtime.sleep(LIST_TIMEOUT) => return Err("its location does not respond".into()),
    };
    if folders.is_empty() { Err(empty.into()) } else { Ok(()) }
}

/// There are no findings if the store cannot be read, which other checks report.
pub(super) async fn check_cassandra(reader: RowReader<'_>) -> Vec<Finding> {
    let Some(status) = read_status(reader).await else { return Vec::new() };
    let now = SystemRuntime::start().now();
    let mut findings = vec![
        check_age("backup_age", "backup", status.backed_up_at, now, BACKUP_AGE_HOURS_MAX),
        check_age("repair_age", "repair", status.repaired_at, now, REPAIR_AGE_HOURS_MAX),
    ];
    if status.is_held() {
        findings.push(Finding::warn("restore", "deliveries and retention wait for `holdfast store release`"));
    }
    findings.into_iter().map(|finding| finding.with_runbook_page(RUNBOOK_PAGE)).collect()
}

async fn read_status(reader: RowReader<'_>) -> Option<StoreStatus> {
    match reader.read(Table::Config, (status::PARTITION, &[][..]), None).await.ok()? {
        Some(value) => StoreStatus::from_bytes(&value).ok(),
        None => Some(StoreStatus::default()),
    }
}

fn check_age(code: &'static str, task: &str, at: Option<Time>, now: Time, max_hours: u64) -> Finding {
    let Some(hours) = at.map(|at| now.since(at) / HOUR_MS) else {
        return Finding::warn(
            code,
            format!("no {task} is recorded; run `holdfast store record {task}` after each"),
        );
    };
    let message = format!("the last {task} was recorded {hours} h ago");
    if hours < max_hours { Finding::ok(code, message) } else { Finding::warn(code, message) }
}
