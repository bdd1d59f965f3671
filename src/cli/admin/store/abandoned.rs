//! Rule B11: finds the log entries of an abandoned history. They arise when an operator returns to a backup
//! and runs it on a release that has no decision log.

use std::collections::BTreeSet;

use holdfast_api_types::time::Moment;
use holdfast_audit::Filter;
use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_config::center::version::VersionRow;
use holdfast_config::center::{self, Center, Grant, Origin, Source};
use holdfast_config_store::versions;
use holdfast_decision_log::{Backlog, Decision, LoggedTable, RowChange, last_served_at};
use holdfast_runtime::SystemRuntime;
use holdfast_store::changes::{FeedScan, SETTLED_AFTER_MS};
use holdfast_store::journal::keys::parse_number;
use holdfast_store::rows::Rows;
use holdfast_store::status::StoreStatus;

use crate::startup::unprepared::RECENT_USE_MS;

const SEARCH_WINDOW_MS: u64 = 3_600_000;

/// Removes from the backlog what would replace the store's own history, and returns it.
pub(super) async fn split_off_abandoned(
    backlog: &mut Backlog,
    rows: &dyn Rows,
    backup_started: Option<Time>,
) -> anyhow::Result<Backlog> {
    let Some(oldest) = backlog.oldest_at() else { return Ok(Backlog::default()) };
    // A node with a log explains the use until shortly after its last heartbeat.
    let from = last_served_at(rows).await?.map_or(oldest, |at| oldest.max(at.plus(RECENT_USE_MS)));
    // Writes during the backup, or since an earlier run of this restore, belong to the log's history.
    let status = StoreStatus::read(rows).await?;
    let earlier_run = status.lost_periods.iter().find(|lost| lost.to > oldest).map(|lost| lost.from);
    let before = |backup: Time| Time(backup.0.saturating_sub(SETTLED_AFTER_MS));
    let until = earlier_run.or(backup_started.map(before)).unwrap_or_else(|| SystemRuntime::start().now());
    let mut last = last_used_at(rows, backlog, from, until).await?;
    if let Some(pause) = status.active_pause(last.unwrap_or(until)) {
        last = last_used_at(rows, backlog, from, until.min(before(pause.from))).await?;
    }
    match last {
        Some(at) => Ok(backlog.split_abandoned(rows, at).await?),
        None => Ok(Backlog::default()),
    }
}

/// The time of the store's last configuration version, audit entry or change in this period.
async fn last_used_at(
    rows: &dyn Rows,
    backlog: &Backlog,
    from: Time,
    until: Time,
) -> anyhow::Result<Option<Time>> {
    // Such a store records no times, so it may have been in use until now.
    if versions::history(rows, u64::MAX, 1).await?.pop().is_none_or(|newest| newest.row.is_none()) {
        return Ok(Some(until));
    }
    let configured = last_own_version_at(rows, backlog).await?.filter(|at| (from..until).contains(at));
    let mut last = last_audited_at(rows, from, until).await?.max(configured);
    let mut end = until;
    while end > last.unwrap_or(from) {
        let start = from.max(Time(end.0.saturating_sub(SEARCH_WINDOW_MS)));
        let mut scan = FeedScan::new(start, end);
        while !scan.is_finished() {
            last = last.max(scan.next(rows, limits::STORE_PAGE_ROWS).await?.pop().map(|change| change.at));
        }
        end = start;
    }
    Ok(last)
}

/// The time of the newest configuration version that no earlier run of this restore has written back.
async fn last_own_version_at(rows: &dyn Rows, backlog: &Backlog) -> anyhow::Result<Option<Time>> {
    let mut logged = Vec::new();
    for decision in backlog.decisions() {
        if let Decision::RowChanged { change } = decision
            && change.partition == versions::PARTITION
        {
            logged.extend(VersionRow::from_stored(&change.value));
        }
    }
    let mut below = u64::MAX;
    while let Some(found) = versions::history(rows, below, 1).await?.pop() {
        match found.row {
            Some(row) if logged.contains(&row) => below = found.version,
            row => return Ok(row.map(|row| row.time)),
        }
    }
    Ok(None)
}

/// The time of the last audit entry in this period, except those of `store encryption`, which needs no node.
async fn last_audited_at(rows: &dyn Rows, from: Time, until: Time) -> anyhow::Result<Option<Time>> {
    let filter = Filter { from: Some(from), to: Some(until.max(from)), ..Filter::default() };
    let mut cursor = None;
    loop {
        let page = holdfast_audit::query(rows, &filter, cursor, 1).await?;
        let found = page.entries.iter().find(|entry| !entry.action.starts_with("encryption_key"));
        if found.is_some() || page.next.is_none() {
            return Ok(found.map(|entry| entry.at));
        }
        cursor = page.next;
    }
}

/// Prints what the restore has omitted, so that the operator can repeat it.
pub(super) async fn print_omitted(abandoned: &Backlog, rows: &dyn Rows) {
    let (Some(oldest), Some(newest)) = (abandoned.oldest_at(), abandoned.newest_at()) else { return };
    let mut changes = Vec::new();
    for decision in abandoned.decisions() {
        if let Decision::RowChanged { change } = decision {
            changes.push(change);
        }
    }
    eprintln!(
        "warning: the store was in use without the log's entries from {} to {}, so it keeps its own \
         configuration and accounts. The nodes repeat the logged erasures and redactions. Check what was \
         omitted, and repeat what you still need:",
        Moment(oldest),
        Moment(newest)
    );
    for (table, label) in [
        (LoggedTable::Config, "changes of the configuration, passwords, second factors, keys and articles"),
        (LoggedTable::ChannelAddresses, "opt-outs and blocks of addresses that the store has changed too"),
        (LoggedTable::Privacy, "changes of holds and erasure requests that conflict with the store's"),
    ] {
        match changes.iter().filter(|change| change.table == table).count() {
            0 => {}
            count => eprintln!("  {label}: {count}"),
        }
    }
    for path in revoked_access(&changes, rows).await.unwrap_or_default() {
        eprintln!("  {path}: the log revoked this access, but the store grants it");
    }
}

/// The access that the abandoned configuration versions revoked, and that the store still grants. `None` if
/// there is no such version, or a text cannot be read.
async fn revoked_access(changes: &[&RowChange], rows: &dyn Rows) -> Option<BTreeSet<String>> {
    let logged = || changes.iter().filter(|change| change.partition == versions::PARTITION);
    let first = logged().map(|change| parse_number(&change.clustering)).min()?;
    let last =
        VersionRow::from_stored(&logged().max_by_key(|change| parse_number(&change.clustering))?.value)?;
    let partition = versions::text_partition(&last.text_hash);
    let text = changes.iter().find(|change| change.partition == partition)?;
    let abandoned = parse(std::str::from_utf8(&text.value).ok()?)?;
    let beyond = async |version| {
        Some(parse(&versions::text(rows, version, 0).await.ok()??)?.grants_beyond(&abandoned))
    };
    let newest = versions::history(rows, u64::MAX, 1).await.ok()?.pop()?.version;
    let (common, own) = (beyond(first.saturating_sub(1)).await?, beyond(newest).await?);
    Some(common.intersection(&own).map(Grant::path).collect())
}

fn parse(text: &str) -> Option<Center> {
    Some(center::read(&[Source { name: "configuration", text }], Origin::Stored).ok()?.center)
}
