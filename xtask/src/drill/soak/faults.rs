//! Faults, the runbooks' responses to them, and the checks that the cluster is quiet in between.

use std::collections::BTreeSet;
use std::ops::Range;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::text;
use holdfast_testkit::cluster::ready;
use serde_json::{Value, json};

use super::clock::{self, real_time};
use super::measures::{self, total};
use super::schedule::GRACE_DAYS;
use super::servers::FAILING;
use super::{SCRAPE_SECONDS, STEP, Soak, center, checks, idempotency_key, lock, privacy};
use crate::report::{Bound, Report};

/// How many seconds Prometheus may need to notice a fault. This allows for a scrape and for evaluating a
/// recording rule and the alert.
const NOTICED_WITHIN: u64 = 5 * SCRAPE_SECONDS as u64;
/// Additional seconds allowed for an SLO alert, whose long windows are evaluated only every two minutes.
const OBJECTIVE_DELAY: u64 = 120;
/// The alert that always fires.
const WATCHDOG: &str = "HoldfastWatchdog";
/// Fires until the first backup.
const NO_BACKUP: &str = "HoldfastBackupMissing";

/// Injects the faults scheduled for `day`. Node 1 is never killed here, so that a resource leak has weeks to
/// become visible.
pub fn inject(soak: &Soak, day: u32) -> anyhow::Result<()> {
    let schedule = &soak.schedule;
    let cluster = &soak.cluster.0;
    if schedule.outage().next() == Some(day) {
        eprintln!("--- kill Cassandra server {FAILING}");
        lock(&soak.measures).outage_began = real_time();
        soak.servers.cluster.kill(FAILING)?;
    }
    let loses_volume = schedule.replaces_volume(day);
    if !schedule.kills(day) && !loses_volume {
        return Ok(());
    }
    let node = cluster.node(2 + (day % 2) as u8)?;
    eprintln!("--- kill {}{}", node.slot.name(), if loses_volume { " and replace its volume" } else { "" });
    as_fault(soak, || {
        node.kill()?;
        if loses_volume {
            std::fs::remove_dir_all(node.data())?;
        }
        STEP.retry("the eviction", || {
            (cluster.node(1)?.snapshot()?.up() == 2).then_some(()).context("three nodes are up")
        })?;
        cluster.start(node.slot.number)?;
        ready::wait(cluster).map(drop)
    })
}

/// Waits for the search index on a new volume, whose rebuild would distort the next day's measures.
pub fn finish_recovery(soak: &Soak, day: u32) -> anyhow::Result<()> {
    if !soak.schedule.replaces_volume(day) {
        return Ok(());
    }
    checks::wait_for_history(&soak.cluster.0, &soak.outsider)?;
    if let Some(fault) = lock(&soak.measures).faults.last_mut() {
        fault.end = real_time() + NOTICED_WITHIN;
    }
    Ok(())
}

/// Runs an operation during which elections, evictions and alerts are expected.
fn as_fault(soak: &Soak, fault: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<()> {
    check_elections(soak)?;
    let began = real_time();
    fault()?;
    lock(&soak.measures).faults.push(began..real_time() + NOTICED_WITHIN);
    accept_elections(soak)
}

/// Records the current Raft term and eviction count as the baseline for [`check_elections`].
pub fn accept_elections(soak: &Soak) -> anyhow::Result<()> {
    let term = measures::scrape(soak)?.iter().map(|node| node.count("holdfast_raft_term")).max();
    let term = term.filter(|term| *term > 0).context("no node reports a Raft term")?;
    let evictions = total(soak, "holdfast_depositions_total", "") as usize;
    lock(&soak.measures).term_and_evictions = (term, evictions);
    Ok(())
}

pub fn check_elections(soak: &Soak) -> anyhow::Result<()> {
    let before = lock(&soak.measures).term_and_evictions;
    accept_elections(soak)?;
    let after = lock(&soak.measures).term_and_evictions;
    let change = (before != after).then(|| format!("term and evictions went from {before:?} to {after:?}"));
    soak.check("no election or eviction without a fault", checks::none(change.as_slice()));
    Ok(())
}

/// The condition of every alert that fired must have begun during a fault.
pub fn check_alerts(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    // The value is the time at which the condition began.
    let query = r#"ALERTS_FOR_STATE and ignoring (alertstate) ALERTS{alertstate="firing"}"#;
    let period = (soak.clock.started as f64, real_time() as f64, 2 * SCRAPE_SECONDS);
    let alerts = STEP.retry("Prometheus", || soak.prometheus.range(query, period))?;
    let (faults, mut all, mut unexplained) = (&lock(&soak.measures).faults, BTreeSet::new(), Vec::new());
    for (labels, points) in &alerts {
        all.insert(text(&labels["alertname"]));
        let is_explained = points.iter().all(|(_, began)| explains(faults, labels, *began as u64));
        let is_expected = labels["alertname"] == WATCHDOG || labels["alertname"] == NO_BACKUP;
        unexplained.extend((!is_explained && !is_expected).then(|| labels.to_string()));
    }
    ensure!(all.remove(WATCHDOG), "{WATCHDOG} did not fire, so the rules were not evaluated");
    report.note(format!("alerts that fired: {all:?}"));
    checks::none(&unexplained)
}

fn explains(faults: &[Range<u64>], alert_labels: &Value, began: u64) -> bool {
    let delay = if alert_labels["slo"].is_string() { OBJECTIVE_DELAY } else { 0 };
    faults.iter().any(|fault| (fault.start..fault.end + delay).contains(&began))
}

/// The steps of "Erased data" in `docs/runbook/cassandra.md`.
pub fn repair(soak: &Soak) -> anyhow::Result<()> {
    eprintln!("--- repair, flush and compact");
    soak.servers.repair()?;
    soak.servers.on_each(&["flush"])?;
    soak.servers.on_each(&["compact", "--split-output"])?;
    soak.holdfast(&["store", "record", "repair"]).map(drop)
}

/// Restarts the server with its old data, which can bring deleted rows back.
pub fn end_outage(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    let began = lock(&soak.measures).outage_began;
    let days = (real_time() - began) as f64 / soak.schedule.day.as_secs_f64();
    let is_long = soak.schedule.outage().len() > GRACE_DAYS as usize;
    let bound = if is_long { Bound::Least(GRACE_DAYS.into()) } else { Bound::None };
    report.bounded("outage of a Cassandra server", days, "days", bound);
    eprintln!("--- purge expired tombstones, and restart Cassandra server {FAILING}");
    soak.servers.on_each(&["compact"])?;
    soak.servers.cluster.restart(&[FAILING])?;
    repair(soak)?;
    let expired = privacy::expired_day(soak);
    soak.check("retention", privacy::verify_gone(soak, |day, _| day <= expired));
    soak.check("erasure", privacy::verify_erased(soak));
    soak.check("holdfast store verify", soak.holdfast(&["store", "verify", "--repair"]));
    lock(&soak.measures).faults.push(began..real_time() + NOTICED_WITHIN);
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
    let started = clock::format(soak.clock.now(), "+%FT%TZ")?;
    soak.servers.back_up(&name)?;
    soak.holdfast(&["store", "record", "backup"])?;
    privacy::erase(soak)?;
    center::change(soak)?;
    let lost =
        soak.public.create(&json!({"service": "web", "nick": "Kim"}), Some(&idempotency_key(&name)))?;
    as_fault(soak, || {
        eprintln!("--- lose all nodes and the keyspace, and restore");
        cluster.kill_all()?;
        cluster.nodes().try_for_each(|node| std::fs::remove_dir_all(node.data()))?;
        soak.servers.create_schema(&cluster.plan.binary, soak.schedule.day)?;
        soak.servers.import(&name)?;
        soak.holdfast(&["store", "restore", "--backup-started", &started])?;
        cluster.up()?;
        soak.check("holdfast store verify", soak.holdfast(&["store", "verify", "--repair"]));
        soak.holdfast(&["store", "release"])?;
        soak.holdfast(&["statistics", "rebuild", "--from", &date, "--to", &date])?;
        checks::wait_for_history(cluster, &soak.outsider)
    })?;
    let (status, _) = soak.supervisor.request(&format!("/v1/sessions/{}", lost.session), None)?;
    ensure!(status == 404, "a chat from after the backup gets {status}, not 404");
    soak.check("erasure after a restore", privacy::verify_erased(soak));
    checks::after_shift(soak);
    soak.check("retention", privacy::expire(soak));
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
