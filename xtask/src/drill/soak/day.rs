//! The course of a run: each day's shift, its checks and maintenance, and the night in which the clock steps.

use std::sync::Mutex;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::text;
use holdfast_testkit::wait::{now, pause};

use super::chat::Chat;
use super::desks::Desks;
use super::scripts::{BOUNCE, NamedScript, NextDayAction, SCRIPT_MIX, Scripts, TO_ERASE};
use super::{STEP_WAIT, Soak, center, checks, clock, costs, faults, lock, measures, plot, privacy};
use crate::drill::play::{self, LoadProcess};
use crate::report::Report;

const CONCURRENT_SCRIPTS: usize = 16;
/// The part of a day in which conversations start. The rest is for checks and maintenance.
const SHIFT_SHARE_OF_DAY: f64 = 0.6;

pub enum Job {
    Start(NamedScript),
    Resume(NextDayAction, Chat),
}

pub fn run_all(soak: &Soak, report: &mut Report) -> anyhow::Result<()> {
    advance_to_next_day(soak, || faults::reset_election_baseline(soak))?;
    for day in 1..=soak.schedule.days {
        run_day(soak, day, report).with_context(|| format!("on day {day}"))?;
    }
    eprintln!("=== closing day: finish the open conversations");
    let jobs = std::iter::once(Job::Start(TO_ERASE)).chain(take_next_day_jobs(soak)).collect();
    Desks::run_signed_in(soak, soak.schedule.desks, |desks| {
        run_jobs(soak, desks, jobs, Duration::ZERO, || Ok(()))
    })?;
    checks::check_after_shift(soak);
    costs::count_statements(soak, report)?;
    privacy::erase_and_expire(soak);
    checks::final_checks(soak)?;
    faults::repair(soak)?;
    soak.record_check("no erased text in SSTables", privacy::scan_sstables(soak));
    faults::check_elections(soak)?;
    soak.record_check("no alert without a fault", faults::check_alerts(soak, report));
    Ok(())
}

fn run_day(soak: &Soak, day: u32, report: &mut Report) -> anyhow::Result<()> {
    let schedule = &soak.schedule;
    let began = now();
    eprintln!("=== day {day} of {}: {}, {} shift", schedule.days, soak.clock.date(day)?, clock::shift(day));
    let before = measures::StoreUsage::read(soak)?;
    run_shift(soak, day)?;
    faults::finish_recovery(soak, day)?;
    checks::check_background_work(soak);
    // The other checks read more each day, because they try every revoked credential.
    measures::record_day(soak, &before)?;
    checks::check_after_shift(soak);
    if schedule.is_restore_day(day) {
        faults::back_up_and_restore(soak)?;
    } else {
        privacy::erase_and_expire(soak);
    }
    costs::measure_round_trips(soak)?;
    if schedule.outage_days().contains(&day) && !schedule.outage_days().contains(&(day + 1)) {
        faults::end_outage(soak, report)?;
    } else if schedule.is_repair_day(day) {
        faults::repair(soak)?;
    }
    advance_to_next_day(soak, || {
        soak.servers.nodetool_on_each(&["flush"])?;
        measures::record_tables(soak, day)
    })?;
    pause(schedule.day_length.saturating_sub(began.elapsed()));
    faults::check_elections(soak)?;
    let series = &lock(&soak.measures).series;
    eprintln!("    {:.0} s; {}", began.elapsed().as_secs_f64(), plot::format_latest(series));
    plot::write(&soak.home, schedule.days, series)
}

/// Steps the clock to the next day, and runs `work` while the nodes follow.
fn advance_to_next_day(soak: &Soak, work: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<()> {
    let began = now();
    let day = soak.clock.day() + 1;
    soak.clock.set_to_day(day)?;
    work()?;
    pause(clock::CLOCK_ADOPTION_TIME.saturating_sub(began.elapsed()));
    let date = soak.clock.date(day)?;
    STEP_WAIT.retry("the nodes to follow the clock, which needs a dynamically linked binary", || {
        let report = soak.supervisor.get(&format!("/v1/statistics?from={date}&to={date}&metrics=started"))?;
        ensure!(text(&report["as_of"]).starts_with(&date), "reports are as of {}", report["as_of"]);
        Ok(())
    })
}

fn take_next_day_jobs(soak: &Soak) -> impl Iterator<Item = Job> {
    let mut pending = std::mem::take(&mut lock(&soak.ledger).next_day_work);
    pending.sort_by_key(|(action, _)| *action);
    pending.into_iter().map(|(action, chat)| Job::Resume(action, chat))
}

/// The day's conversations, with a configuration change and the day's fault in their midst.
fn run_shift(soak: &Soak, day: u32) -> anyhow::Result<()> {
    let schedule = &soak.schedule;
    let mut resumed = take_next_day_jobs(soak);
    let mut jobs = vec![Job::Start(TO_ERASE), Job::Start(BOUNCE)];
    for kind in SCRIPT_MIX.into_iter().cycle().take(schedule.conversations as usize) {
        jobs.extend(resumed.next().into_iter().chain([Job::Start(kind)]));
    }
    // `holdfast load` adds the streaming transports, and ends with the verdict of `holdfast check`.
    let (mut load, (sessions, agents)) =
        (play::load_command(&soak.cluster.0, None), center::LOAD_SESSIONS_AND_AGENTS);
    load.args(["--synthetic", "--rate", "3", "--transport", "mixed"]);
    load.args(["--sessions", &sessions.to_string(), "--agents-count", &agents.to_string()]);
    let folder = soak.home.join(format!("load/{day}"));
    std::fs::create_dir_all(&folder)?;
    let load = LoadProcess::spawn(load, Vec::new(), &folder.join("history.jsonl"))?;
    let length = schedule.day_length.mul_f64(SHIFT_SHARE_OF_DAY);
    let inject_faults = || {
        pause(length / 4);
        center::change_config(soak)?;
        pause(length / 8);
        faults::inject(soak, day)
    };
    Desks::run_signed_in(soak, schedule.desks, |desks| run_jobs(soak, desks, jobs, length, inject_faults))?;
    let (is_ok, verdict) = load.finish()?;
    soak.record_check("holdfast check", checks::ensure_empty((!is_ok).then_some(verdict).as_slice()));
    Ok(())
}

/// Starts the jobs evenly over `length`. `inject_faults` runs on this thread, because a node dies with the
/// thread that started it.
pub fn run_jobs(
    soak: &Soak,
    desks: &Desks,
    jobs: Vec<Job>,
    length: Duration,
    inject_faults: impl FnOnce() -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let began = now();
    let spacing = length / jobs.len().max(1) as u32;
    let has_failed = AtomicBool::new(false);
    let jobs = Mutex::new((0_u32..).zip(jobs));
    let scripts = Scripts { soak, desks };
    let next = || lock(&jobs).next().filter(|_| !has_failed.load(Relaxed));
    let work = || {
        while let Some((position, job)) = next() {
            pause((spacing * position).saturating_sub(began.elapsed()));
            let (name, result) = match job {
                Job::Start((name, script)) => (name, script(&scripts)),
                Job::Resume(action, chat) => (action.name(), scripts.resume(action, chat)),
            };
            has_failed.fetch_or(result.is_err(), Relaxed);
            soak.record_check(name, result);
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..CONCURRENT_SCRIPTS {
            scope.spawn(work);
        }
        inject_faults().inspect_err(|_| has_failed.store(true, Relaxed))
    })?;
    ensure!(!has_failed.load(Relaxed), "a conversation failed, so the expected totals are unknown");
    Ok(())
}
