//! Measures the operations that `docs/runbook/store-costs.md` lists, on a store that the soak test has filled
//! with history.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::wait::{now, pause};

use super::chat::ERASED_CANARY;
use super::day::{Job, run_jobs};
use super::desks::Desks;
use super::measures::{StoreUsage, record};
use super::scripts::TEN_MESSAGES;
use super::trends::Measure;
use super::{Soak, checks, lock};
use crate::report::{Bound, Report};

/// The minimum number of requests per measurement: two for each node. The lowest result is recorded.
const PROBES_MIN: usize = 6;
/// The maximum number of requests per measurement. A busy machine inflates the number of round trips, so the
/// measurement continues while the result exceeds the limit or an earlier day's result.
const PROBES_MAX: usize = 30;
/// How long to wait before counting the statements of an idle cluster. For ten seconds after a sign-out,
/// nodes read the configuration through Paxos. Those reads would inflate the count.
const SETTLE_TIME: Duration = Duration::from_secs(12);
const MINUTE: Duration = Duration::from_secs(60);
const CONVERSATIONS: u32 = 50;

/// Records how many sequential round trips to the store a request needs. Covers each request that has a
/// budget for round trips.
pub fn measure_round_trips(soak: &Soak) -> anyhow::Result<()> {
    let day = soak.clock.day();
    // The budget for a history page assumes that no records are filtered out. The server filters out the
    // records of units that the caller cannot access, so use the one API key that can access all units.
    let manager = soak.supervisor.with_key(lock(&soak.ledger).rotated_key.as_deref().unwrap_or_default());
    let ended = lock(&soak.ledger).ended_by_day.get(&day).cloned().unwrap_or_default();
    let archived =
        ended.iter().find(|chat| chat.canary != ERASED_CANARY).context("no conversation ended today")?;
    let from = soak.clock.date(i64::from(day) - 364)?;
    let to = soak.clock.date(day)?;
    for (measure, client, path) in [
        (Measure::HistoryPage, &manager, "/v1/records".to_owned()),
        (Measure::Transcript, &soak.supervisor, archived.transcript_path()),
        (
            Measure::YearReport,
            &soak.outsider,
            format!("/v1/statistics?from={from}&to={to}&step=day&metrics=started"),
        ),
    ] {
        let limit = if let Bound::AtMost(limit) = measure.daily_limit() { limit } else { f64::MAX };
        let earlier = lock(&soak.measures).series.get(&measure).cloned().unwrap_or_default();
        let expected = earlier.into_values().fold(limit, f64::min);
        let mut fewest = f64::MAX;
        for probe in 1..=PROBES_MAX {
            fewest = fewest.min(soak.servers.proxy.count_round_trips(|| client.get(&path))? as f64);
            if probe >= PROBES_MIN && fewest <= expected {
                break;
            }
        }
        record(soak, day, measure, fewest);
    }
    Ok(())
}

/// Counts the Cassandra statements that run in an idle minute, and the statements that a ten-message
/// conversation adds.
pub fn count_statements(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    eprintln!("--- count the statements of an idle minute and of {CONVERSATIONS} conversations");
    pause(SETTLE_TIME);
    let before = StoreUsage::read(soak)?;
    pause(MINUTE);
    let after = StoreUsage::read(soak)?;
    let idle = after.statements - before.statements;
    let paxos = after.paxos - before.paxos;
    ensure!(idle > 0.0 && paxos > 0.0, "the statements of the idle minute were not counted");
    let all = idle + after.fence_checks - before.fence_checks;
    report.bounded("idle minute", all, "stmts", Bound::AtMost(1_700.0));
    report.bounded("idle minute, with Paxos", paxos, "stmts", Bound::AtMost(30.0));
    let each = Desks::run_signed_in(soak, 1, |desks| {
        let began = now();
        let before = StoreUsage::read(soak)?;
        let jobs = (0..CONVERSATIONS).map(|_| Job::Start(TEN_MESSAGES)).collect();
        run_jobs(soak, desks, jobs, Duration::ZERO, || Ok(()))?;
        checks::check_background_work(soak);
        let added = StoreUsage::read(soak)?.statements - before.statements;
        Ok((added - idle * began.elapsed().div_duration_f64(MINUTE)) / f64::from(CONVERSATIONS))
    })?;
    report.bounded("ten-message conversation", each, "stmts", Bound::AtMost(120.0));
    Ok(())
}
