//! The progress of the contact backfill. There is no finding if it has not begun or cannot be read.

use holdfast_cassandra::preflight::Finding;
use holdfast_cassandra::preflight::gather::RowReader;
use holdfast_metrics::table::BACKFILL_REACHED;
use holdfast_store::contacts::{Backfill, keys, rows};
use holdfast_store::rows::Table;

use super::machine::RUNBOOK_PAGE;

/// Reads the stored progress.
pub(super) async fn check_cassandra(reader: RowReader<'_>) -> Option<Finding> {
    let value = reader.read(Table::Contacts, (&keys::BACKFILL_PARTITION[..], &[][..]), None).await.ok()??;
    let progress: Backfill = rows::decode(&value).ok()?;
    Some(if progress.is_finished {
        finding(format!("finished; {} earlier records were read", progress.records_done))
    } else {
        in_progress(i64::try_from(progress.processed_until.0 / 1_000).ok()?)?
    })
}

/// Uses the running node's metrics, because only that node can open the embedded store.
pub(super) fn check_metrics(metrics: &str) -> Option<Finding> {
    let reached =
        metrics.lines().find_map(|line| line.strip_prefix(BACKFILL_REACHED.name)?.trim().parse().ok())?;
    if reached == 0 { Some(finding("no backfill is running".to_owned())) } else { in_progress(reached) }
}

fn in_progress(reached_seconds: i64) -> Option<Finding> {
    let reached = jiff::Timestamp::from_second(reached_seconds).ok()?;
    Some(finding(format!("running; records that began before {reached} are linked to their contacts")))
}

fn finding(message: String) -> Finding {
    Finding::ok("backfill", message).with_runbook_page(RUNBOOK_PAGE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_read_from_the_metrics() {
        let message = |value: &str| {
            let name = BACKFILL_REACHED.name;
            check_metrics(&format!("# TYPE {name} gauge\n{name} {value}\n")).map(|finding| finding.message)
        };
        assert_eq!(message("0").unwrap(), "no backfill is running");
        assert!(message("1767225600").unwrap().contains("before 2026-01-01T00:00:00Z"));
        assert_eq!(check_metrics("holdfast_ready 1\n"), None);
    }
}
