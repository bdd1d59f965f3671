//! Faults, the runbooks' responses to them, and the checks that the cluster is quiet in between.

use std::collections::BTreeSet;
use std::ops::Range;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::text;
use holdfast_testkit::cluster::ready;
use serde_json::{Value, json};

use super::clock::{self, real_unix_secs};
use super::measures::{self, counter_total};
use super::schedule::TOMBSTONE_GRACE_DAYS;
use super::servers::FAILING_SERVER;
use super::{SCRAPE_SECONDS, STEP_WAIT, Soak, center, checks, idempotency_key, lock, privacy};
use crate::report::{Bound, Report};

/// How many seconds Prometheus may need to notice a fault. This allows for a scrape and for evaluating a
/// recording rule and the alert.
const DETECTION_SECS_MAX: u64 = 5 * SCRAPE_SECONDS as u64;
/// Additional seconds allowed for an SLO alert, whose long windows are evaluated only every two minutes.
const SLO_ALERT_EXTRA_SECS: u64 = 120;
/// The alert that always fires.
const WATCHDOG_ALERT: &str = "HoldfastWatchdog";
/// Fires until the first backup.
const NO_BACKUP_ALERT: &str = "HoldfastBackupMissing";

/// Injects the faults scheduled for `day`. Node 1 is never killed here, so that a resource leak has weeks to
/// become visible.
pub fn inject(soak: &Soak, day: u32) -> anyhow::Result<()> {
    let schedule = &soak.schedule;
    let cluster = &soak.cluster.0;
    if schedule.outage_days().next() == Some(day) {
        eprintln!("--- kill Cassandra server {FAILING_SERVER}");
        lock(&soak.measures).outage_start_secs = real_unix_secs();
        soak.servers.cluster.kill(FAILING_SERVER)?;
    }
    let loses_volume = schedule.replaces_volume(day);
    if !schedule.is_kill_day(day) && !loses_volume {
        return Ok(());
    }
    let node = cluster.node(2 + (day % 2) as u8)?;
    eprintln!("--- kill {}{}", node.slot.name(), if loses_volume { " and replace its volume" } else { "" });
    as_fault(soak, || {
        node.kill()?;
        if loses_volume {
            std::fs::remove_dir_all(node.data_dir())?;
        }
        STEP_WAIT.retry("the eviction", || {
            (cluster.node(1)?.snapshot()?.nodes_up() == 2).then_some(()).context("three nodes are up")
        })?;
        cluster.start(node.slot.number)?;
        ready::wait_until_settled(cluster).map(drop)
    })
}

/// Waits for the search index on a new volume, whose rebuild would distort the next day's measures.
pub fn finish_recovery(soak: &Soak, day: u32) -> anyhow::Result<()> {
    if !soak.schedule.replaces_volume(day) {
        return Ok(());
    }
    checks::wait_for_history(&soak.cluster.0, &soak.outsider)?;
    if let Some(fault) = lock(&soak.measures).fault_periods.last_mut() {
        fault.end = real_unix_secs() + DETECTION_SECS_MAX;
    }
    Ok(())
}

/// Runs an operation during which elections, evictions and alerts are expected.
fn as_fault(soak: &Soak, fault: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<()> {
    check_elections(soak)?;
    let began = real_unix_secs();
    fault()?;
    lock(&soak.measures).fault_periods.push(began..real_unix_secs() + DETECTION_SECS_MAX);
    reset_election_baseline(soak)
}

pub fn reset_election_baseline(soak: &Soak) -> anyhow::Result<()> {
    let term = measures::scrape(soak)?.iter().map(|node| node.count("holdfast_raft_term")).max();
    let term = term.filter(|term| *term > 0).context("no node reports a Raft term")?;
    let evictions = counter_total(soak, "holdfast_depositions_total", "") as usize;
    lock(&soak.measures).term_and_evictions = (term, evictions);
    Ok(())
}

pub fn check_elections(soak: &Soak) -> anyhow::Result<()> {
    let before = lock(&soak.measures).term_and_evictions;
    reset_election_baseline(soak)?;
    let after = lock(&soak.measures).term_and_evictions;
    let change = (before != after).then(|| format!("term and evictions went from {before:?} to {after:?}"));
    soak.record_check("no election or eviction without a fault", checks::ensure_empty(change.as_slice()));
    Ok(())
}

/// The condition of every alert that fired must have begun during a fault.
pub fn check_alerts(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    // The value is the time at which the condition began.
    let query = r#"ALERTS_FOR_STATE and ignoring (alertstate) ALERTS{alertstate="firing"}"#;
    let (from, to, step) = (soak.clock.real_start_secs as f64, real_unix_secs() as f64, 2 * SCRAPE_SECONDS);
    let alerts = STEP_WAIT.retry("Prometheus", || soak.prometheus.query_range(query, from, to, step))?;
    let (faults, mut all, mut unexplained) =
        (&lock(&soak.measures).fault_periods, BTreeSet::new(), Vec::new());
    for (labels, points) in &alerts {
        all.insert(text(&labels["alertname"]));
        let is_explained = points.iter().all(|(_, began)| explains(faults, labels, *began as u64));
        let is_expected = labels["alertname"] == WATCHDOG_ALERT || labels["alertname"] == NO_BACKUP_ALERT;
        unexplained.extend((!is_explained && !is_expected).then(|| labels.to_string()));
    }
    ensure!(all.remove(WATCHDOG_ALERT), "{WATCHDOG_ALERT} did not fire, so the rules were not evaluated");
    report.note(format!("alerts that fired: {all:?}"));
    checks::ensure_empty(&unexplained)
}

fn explains(faults: &[Range<u64>], alert_labels: &Value, began: u64) -> bool {
    let delay = if alert_labels["slo"].is_string() { SLO_ALERT_EXTRA_SECS } else { 0 };
    faults.iter().any(|fault| (fault.start..fault.end + delay).contains(&began))
}

/// The steps of "Erased data" in `docs/runbook/cassandra.md`.
pub fn repair(soak: &Soak) -> anyhow::Result<()> {
    eprintln!("--- repair, flush and compact");
    soak.servers.repair()?;
    soak.servers.nodetool_on_each(&["flush"])?;
    soak.servers.nodetool_on_each(&["compact", "--split-output"])?;
    soak.run_as_admin(&["store", "record", "repair"]).map(drop)
}

/// Restarts the server with its old data, which can bring deleted rows back.
pub fn end_outage(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    let began = lock(&soak.measures).outage_start_secs;
    let days = (real_unix_secs() - began) as f64 / soak.schedule.day_length.as_secs_f64();
    let is_long = soak.schedule.outage_days().len() > TOMBSTONE_GRACE_DAYS as usize;
    let bound = if is_long { Bound::AtLeast(TOMBSTONE_GRACE_DAYS.into()) } else { Bound::None };
    report.bounded("outage of a Cassandra server", days, "days", bound);
    eprintln!("--- purge expired tombstones, and restart Cassandra server {FAILING_SERVER}");
    soak.servers.nodetool_on_each(&["compact"])?;
    soak.servers.cluster.start_and_wait(&[FAILING_SERVER])?;
    repair(soak)?;
    let expired = privacy::expired_day(soak);
    soak.record_check("retention", privacy::verify_gone(soak, |day, _| day <= expired));
    soak.record_check("erasure", privacy::verify_erased(soak));
    soak.record_check("holdfast store verify", soak.run_as_admin(&["store", "verify", "--repair"]));
    lock(&soak.measures).fault_periods.push(began..real_unix_secs() + DETECTION_SECS_MAX);
    Ok(())
}

/// Follows `docs/runbook/backup.md`. The restore must lose a chat that began after the backup, but must keep
/// an erasure and a key rotation that also happened after the backup.
pub fn back_up_and_restore(soak: &Soak) -> anyhow::Result<()> {
    let cluster = &soak.cluster.0;
    let day = soak.clock.day();
    let name = format!("backup-{day}");
    let date = soak.clock.date(day)?;
    eprintln!("--- back up");
    // Use the simulated time, because the backup's `started` file holds Cassandra's real time.
    let started = clock::format_time(soak.clock.now(), "+%FT%TZ")?;
    soak.servers.back_up(&name)?;
    soak.run_as_admin(&["store", "record", "backup"])?;
    privacy::erase(soak)?;
    center::change_config(soak)?;
    let lost = soak
        .public
        .create_session(&json!({"service": "web", "nick": "Kim"}), Some(&idempotency_key(&name)))?;
    as_fault(soak, || {
        eprintln!("--- lose all nodes and the keyspace, and restore");
        cluster.kill_all()?;
        cluster.nodes().try_for_each(|node| std::fs::remove_dir_all(node.data_dir()))?;
        soak.servers.create_schema(&cluster.plan.binary, soak.schedule.day_length)?;
        soak.servers.import_backup(&name)?;
        soak.run_as_admin(&["store", "restore", "--backup-started", &started])?;
        cluster.up()?;
        soak.record_check("holdfast store verify", soak.run_as_admin(&["store", "verify", "--repair"]));
        soak.run_as_admin(&["store", "release"])?;
        soak.run_as_admin(&["statistics", "rebuild", "--from", &date, "--to", &date])?;
        checks::wait_for_history(cluster, &soak.outsider)
    })?;
    let (status, _) = soak.supervisor.request(&format!("/v1/sessions/{}", lost.session), None)?;
    ensure!(status == 404, "a chat from after the backup gets {status}, not 404");
    soak.record_check("erasure after a restore", privacy::verify_erased(soak));
    checks::check_after_shift(soak);
    soak.record_check("retention", privacy::run_retention_pass(soak));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_objectives_alert_may_begin_two_minutes_after_a_fault() {
        let explained =
            |labels| [99, 150, 183, 280].map(|began| explains(&[0..10, 100..160], &labels, began));
        assert_eq!(explained(json!({"slo": "takeover"})), [true, true, true, false]);
        assert_eq!(explained(json!({})), [false, true, false, false]);
    }
}
