//! `bench center`: measures a node's resource usage per desk (an agent's open web page) as the number of
//! agents grows. The workload and the numbers of queues and supervisors grow in proportion.

mod assignment;
pub mod desks;
mod requests;
mod work;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::ensure;
use holdfast_testkit::api::Customer;
use holdfast_testkit::wait::{now, pause};

use self::desks::{Desks, TEAM_SIZE, supervises};
use self::requests::ReadTrigger;
use self::work::Actor;
use super::calls::in_parallel;
use super::idle::ensure_file_limit;
use super::server::{Center, Server};
use super::{bench_dir, existing_file, holdfast_binary};
use crate::machine;
use crate::report::{Bound, Report, paired_ratios};

/// One in this many agents starts with an open chat and a parked conversation.
const AGENTS_PER_FILLED_DESK: usize = 5;
/// In each `ROUND`, the busy phase starts one chat for every group of this many agents. With 10,000 agents,
/// that rate equals 864,000 chats a day.
const AGENTS_PER_CHAT: usize = 200;
const ROUND: Duration = Duration::from_secs(5);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// The number of agents in each run, in ascending order
    #[arg(long, value_delimiter = ',', default_value = "1000,10000")]
    agents: Vec<usize>,
    /// Seconds per phase. In the quiet phase, one agent changes status each second. The busy phase has chats
    /// and inbox work
    #[arg(long, default_value_t = 20)]
    seconds: u64,
    /// Also measure this binary for comparison. In those runs, the simulated desks behave like the web pages
    /// of the binary's release
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,
    /// Rounds of every run [default: 1, or 3 with --baseline]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    rounds: Option<u32>,
    /// Instead measure what automatic assignment adds, with this many open conversations in the inbox
    #[arg(long, conflicts_with = "baseline")]
    open: Option<usize>,
}

const PER_DESK_FIGURES: [&str; 3] = ["quiet CPU", "busy CPU", "memory"];

/// The [`PER_DESK_FIGURES`] of each round, for one binary and one number of agents.
type Rounds = Vec<[f64; 3]>;

/// Measures one binary with one number of agents.
struct Run<'a> {
    report: &'a mut Report,
    agents: usize,
    round: u32,
    is_baseline: bool,
    phase: Duration,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    ensure!(args.agents.iter().all(|agents| *agents >= TEAM_SIZE), "--agents must be at least {TEAM_SIZE}");
    ensure_file_limit(args.agents.iter().copied().max().unwrap_or(0) + 500)?;
    let mut report = Report::new("center");
    machine::note_load(&mut report)?;
    let baseline = args.baseline.as_deref().map(existing_file).transpose()?;
    let binaries: Vec<_> = [holdfast_binary()].into_iter().chain(baseline).collect();
    let phase = Duration::from_secs(args.seconds);
    let mut results = vec![[Rounds::new(), Rounds::new()]; args.agents.len()];
    for round in 1..=args.rounds.unwrap_or(if args.baseline.is_some() { 3 } else { 1 }) {
        for (&agents, by_binary) in args.agents.iter().zip(&mut results) {
            if let Some(open) = args.open {
                Run { report: &mut report, agents, round, is_baseline: false, phase }
                    .measure_assignment(open)?;
                continue;
            }
            // Neither binary always runs first.
            for at in (0..binaries.len()).map(|turn| (round as usize + turn) % binaries.len()) {
                let mut run = Run { report: &mut report, agents, round, is_baseline: at == 1, phase };
                by_binary[at].push(run.measure_or_note_failure(&binaries[at])?);
            }
        }
    }
    add_ratios(&mut report, &args.agents, &results);
    Ok(report)
}

fn add_ratios(report: &mut Report, sizes: &[usize], results: &[[Rounds; 2]]) {
    for (size, (agents, [ours, baseline])) in sizes.iter().zip(results).enumerate() {
        for (at, name) in PER_DESK_FIGURES.into_iter().enumerate() {
            if size > 0 && !ours.is_empty() {
                let growth = paired_ratios(ours, &results[0][0], |round| round[at]);
                report.ratio(
                    format!("{agents} agents: growth of {name} per desk"),
                    growth,
                    Bound::AtMost(1.5),
                );
            }
            if !baseline.is_empty() {
                let is_limited = name != "memory" && size + 1 == sizes.len();
                let bound = if is_limited { Bound::AtMost(1.0) } else { Bound::None };
                let ratios = paired_ratios(ours, baseline, |round| round[at]);
                report.ratio(format!("{agents} agents: {name} relative to the baseline"), ratios, bound);
            }
        }
    }
}

fn queue_of(desk: usize) -> String {
    format!("team-{}", desk / TEAM_SIZE)
}

/// Writes the benchmark's configuration, and enables the team inbox if `binary` has that feature.
fn configure(binary: &Path, agents: usize) -> anyhow::Result<Center> {
    let center = Center::write("center", 0, 0)?;
    let mut text = std::fs::read_to_string(&center.file)?;
    text += "[service.chat]\nunit = 'load'\nqueue = 'load'\ntimers = { absent_after = '1h', leave_after = '2h' }\n\
             [service.mail]\nunit = 'load'\nqueue = 'load'\nasync = true\n";
    let with_inbox = format!("{text}inbox = true\n");
    std::fs::write(&center.file, &with_inbox)?;
    if Command::new(binary).args(["config", "check"]).arg(&center.file).output()?.status.success() {
        text = with_inbox;
    }
    for desk in (0..agents).step_by(TEAM_SIZE) {
        writeln!(text, "[queue.{}]\nunit = 'load'\npull = true", queue_of(desk))?;
    }
    text += &desks::configuration(agents, "load", queue_of);
    std::fs::write(&center.file, text)?;
    Ok(center)
}

fn p99(mut values: Vec<f64>) -> f64 {
    values.sort_unstable_by(f64::total_cmp);
    values.get(values.len() * 99 / 100).copied().unwrap_or(f64::NAN)
}

/// Waits for `time`, and returns the average number of CPU cores that the node used meanwhile.
fn measure_cores(server: &Server, time: Duration) -> anyhow::Result<f64> {
    let began = now();
    let before = machine::cpu_secs(server.pid())?;
    pause(time);
    Ok((machine::cpu_secs(server.pid())? - before) / began.elapsed().as_secs_f64())
}

/// Calls `step(0)`, `step(1)` and so on at each `interval`. `due` is the time of the first call. No call
/// starts after `end`. Returns the number of calls that succeeded.
fn run_at_interval(
    desks: &Desks,
    (mut due, interval, end): (Instant, Duration, Instant),
    mut step: impl FnMut(usize) -> anyhow::Result<()>,
) -> usize {
    let mut number = 0;
    let mut succeeded = 0;
    while due.max(now()) < end {
        pause(due.saturating_duration_since(now()));
        succeeded +=
            usize::from(step(number).inspect_err(|error| desks.record_failure(&error.to_string())).is_ok());
        (number, due) = (number + 1, due + interval);
    }
    succeeded
}

impl Run<'_> {
    /// Records a figure. The limit `max` is not applied to the baseline binary.
    fn record_figure(&mut self, name: &str, value: f64, unit: &'static str, max: Option<f64>) {
        let binary = if self.is_baseline { "baseline, " } else { "" };
        let name = format!("round {}, {binary}{} agents: {name}", self.round, self.agents);
        eprintln!("    {name}: {value:.2} {unit}");
        let bound = max.filter(|_| !self.is_baseline).map_or(Bound::None, Bound::AtMost);
        self.report.bounded(name, value, unit, bound);
    }

    /// A failure of the baseline is not an error. Its figures are then NaN.
    fn measure_or_note_failure(&mut self, binary: &Path) -> anyhow::Result<[f64; 3]> {
        match self.measure(binary) {
            Err(error) if self.is_baseline => {
                self.report.note(format!("the baseline failed: {error:#}"));
                Ok([f64::NAN; 3])
            }
            result => result,
        }
    }

    /// Returns three values per desk: CPU cores in the quiet phase, CPU cores in the busy phase, and bytes of
    /// added memory.
    fn measure(&mut self, binary: &Path) -> anyhow::Result<[f64; 3]> {
        eprintln!("--- {} with {} agents", binary.display(), self.agents);
        let center = configure(binary, self.agents)?;
        let connections = (self.agents + 500).to_string();
        let settings = [
            ("HOLDFAST_CREATE__PER_NODE", "0"),
            ("HOLDFAST_LISTEN__PACE_BOARDS", "true"),
            ("HOLDFAST_LISTEN__PUBLIC__CONNECTIONS", "500"),
            ("HOLDFAST_LISTEN__STAFF__CONNECTIONS", connections.as_str()),
        ];
        let data = bench_dir().join("center");
        let server = Server::start_binary(binary, data.as_path(), &center, (true, &settings[..]))?;
        machine::settled_resident_bytes(server.pid())?;
        let empty = machine::anonymous_bytes(server.pid())?;
        let node = (&server, center.api_key.as_str());
        let (desks, parked) =
            Desks::start_after(&[server.staff], self.agents, |desks| self.prepare(node, desks))?;
        let quiet = self.run_quiet_phase(node, &desks)?;
        let busy = self.run_busy_phase(node, &desks, &parked)?;
        let memory = machine::anonymous_bytes(server.pid())?;
        let figures = desks.totals();
        self.record_figure("memory without desks", empty / 1e6, "MB", None);
        self.record_figure("memory", memory / 1e6, "MB", None);
        self.record_figure("lost sockets", figures.reconnects as f64, "", Some(0.0));
        self.record_figure("failed requests", figures.failures as f64, "", Some(0.0));
        Ok([quiet, busy, memory - empty].map(|total| total / self.agents as f64))
    }

    /// Creates the initial conversations, and records the figures that are measured without load. Returns the
    /// parked conversations.
    fn prepare(&mut self, (server, key): (&Server, &str), desks: &Desks) -> anyhow::Result<Vec<Customer>> {
        let actor = || Actor::new(server, key, desks);
        let parked = in_parallel(self.agents / AGENTS_PER_FILLED_DESK, actor, |actor, at| {
            actor.fill_desk(at * AGENTS_PER_FILLED_DESK)
        })?;
        in_parallel(self.agents, actor, |actor, desk| actor.set_ready(desk, !supervises(desk)))?;
        for (name, trigger, max) in [
            ("page load", ReadTrigger::PageLoad, None),
            ("reconnect", ReadTrigger::Reconnect, Some(100.0)),
            ("picker", ReadTrigger::OpenPicker, Some(100.0)),
        ] {
            for (whose, desk) in [("an agent's", 0), ("a supervisor's", TEAM_SIZE - 1)] {
                self.record_figure(
                    &format!("{whose} {name}"),
                    desks.downloaded_bytes(desk, trigger)? as f64 / 1e3,
                    "KB",
                    max,
                );
            }
        }
        let listed = actor().list_parked()?;
        let wrong = parked.iter().filter(|it| listed.iter().filter(|id| **id == it.session).count() != 1);
        self.record_figure(
            "parked conversations missing or duplicated in the list",
            wrong.count() as f64,
            "",
            Some(0.0),
        );
        Ok(parked)
    }

    /// Measures one phase after a round of warm-up, and returns the number of CPU cores that the node used.
    fn measure_phase(&mut self, name: &str, server: &Server, desks: &Desks) -> anyhow::Result<f64> {
        pause(ROUND);
        desks.take_delays_ms();
        let before = desks.totals().received_bytes;
        let cores = measure_cores(server, self.phase)?;
        let bytes = (desks.totals().received_bytes - before) as f64;
        let delays = desks.take_delays_ms();
        let seconds = self.phase.as_secs_f64();
        self.record_figure(&format!("{name}, CPU"), cores, "cores", Some(1.0));
        self.record_figure(&format!("{name}, sent to pages"), bytes / 1e6 / seconds, "MB/s", None);
        self.record_figure(&format!("{name}, list reloads"), delays.len() as f64 / seconds, "1/s", None);
        self.record_figure(&format!("{name}, list reload, p99"), p99(delays), "ms", None);
        Ok(cores)
    }

    /// Runs the quiet phase, in which one agent starts or ends a break each second.
    fn run_quiet_phase(&mut self, (server, key): (&Server, &str), desks: &Desks) -> anyhow::Result<f64> {
        let pace = (now(), Duration::from_secs(1), now() + ROUND + self.phase);
        std::thread::scope(|scope| {
            scope.spawn(move || {
                let actor = Actor::new(server, key, desks);
                run_at_interval(desks, pace, |step| actor.set_ready(1, step % 2 == 1))
            });
            self.measure_phase("quiet", server, desks)
        })
    }

    /// Runs the busy phase. Chats go to each team in turn, and every second chat is followed by inbox work.
    fn run_busy_phase(
        &mut self,
        (server, key): (&Server, &str),
        desks: &Desks,
        parked: &[Customer],
    ) -> anyhow::Result<f64> {
        let agents = self.agents;
        let began = now();
        let time = ROUND + self.phase;
        let threads = agents.div_ceil(AGENTS_PER_CHAT);
        let work = &|thread: usize| {
            let actor = Actor::new(server, key, desks);
            let mut sends = Vec::new();
            let pace = (began + ROUND.mul_f64(thread as f64 / threads as f64), ROUND, began + time);
            let chats = run_at_interval(desks, pace, |round| {
                let number = round * threads + thread;
                actor.run_chat(number * TEAM_SIZE % agents, &mut sends)?;
                let at = number % parked.len();
                if number % 2 == 1 {
                    Ok(())
                } else {
                    actor.follow_up(at * AGENTS_PER_FILLED_DESK, &parked[at])
                }
            });
            (chats, sends)
        };
        std::thread::scope(|scope| {
            let running: Vec<_> = (0..threads).map(|thread| scope.spawn(move || work(thread))).collect();
            let cores = self.measure_phase("busy", server, desks);
            let (chats, sends): (Vec<usize>, Vec<Vec<f64>>) =
                running.into_iter().filter_map(|it| it.join().ok()).unzip();
            self.record_figure(
                "busy, chats",
                chats.iter().sum::<usize>() as f64 / time.as_secs_f64(),
                "1/s",
                None,
            );
            self.record_figure("busy, send, p99", p99(sends.concat()), "ms", None);
            cores
        })
    }
}
