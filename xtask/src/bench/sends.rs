//! `bench sends`: durable sends per second, compared in each round with the raw disk and with PostgreSQL.

use std::process::{Child, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};

use super::beside::round::{CpuCost, Round, Sample, Workload};
use super::beside::{fsync, postgres};
use super::server::{Center, Server};
use super::{bench_dir, machine};
use crate::machine::cpu_secs;
use crate::report::{Bound, Report, median, paired_ratios};

/// The number of agents who receive the messages.
const AGENTS: u32 = 10;
/// The node's own count of acknowledged sends.
const SENDS_METRIC: &str = "holdfast_sends_acknowledged_total";

/// Durable sends per second.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Rounds of Holdfast, raw disk and PostgreSQL; the figures are medians
    #[arg(long, default_value_t = 3)]
    rounds: u32,
    /// Seconds of sending per round, at least 5
    #[arg(long, default_value_t = 15, value_parser = clap::value_parser!(u64).range(5..))]
    seconds: u64,
    /// Concurrent sessions
    #[arg(long, default_value_t = 100)]
    sessions: u32,
    /// Sends in flight per customer
    #[arg(long, default_value_t = 1)]
    outstanding: u32,
    /// Message size in bytes
    #[arg(long, default_value_t = 100)]
    size: u32,
    /// Skip PostgreSQL
    #[arg(long)]
    no_postgres: bool,
}

pub struct HoldfastRound {
    /// The figures that other systems have too.
    pub round: Round,
    p999_ms: f64,
    max_ms: f64,
    /// Resident bytes when the sending ends.
    resident_bytes: f64,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("sends");
    machine::note_load(&mut report)?;
    let center = write_center("sends", args.sessions)?;
    let workload = Workload {
        clients: args.sessions,
        message_bytes: args.size,
        duration: Duration::from_secs(args.seconds),
    };
    let with_postgres = !args.no_postgres && postgres::is_installed();
    if !with_postgres {
        report.note("skipping PostgreSQL (apt package postgresql)");
    }
    let mut rounds = Vec::new();
    let mut disk = Vec::new();
    let mut inserts = Vec::new();
    for number in 1..=args.rounds {
        let server = Server::start(&bench_dir().join("sends"), &center, true)?;
        let node = measure(&server, workload, args.outstanding)?;
        server.stop()?;
        let appends = fsync::appends_per_sec(&bench_dir(), Duration::from_secs(3))?;
        let short = Workload { duration: Duration::from_secs(5), ..workload };
        let insert = with_postgres.then(|| postgres::run_round(short, &[])).transpose()?;
        let Round { messages_per_sec: rate, p50_ms: p50, p99_ms: p99, cpu_cost: cost } = node.round;
        report.note(format!(
            "round {number}: {rate:.0} sends/s, p50 {p50:.2} p99 {p99:.2} p99.9 {:.2} ms, \
             {:.1} us CPU per send; disk {appends:.0}/s{}",
            node.p999_ms,
            cost.server_us,
            insert.map(|insert| format!("; PostgreSQL {:.0}/s", insert.messages_per_sec)).unwrap_or_default()
        ));
        disk.push(appends);
        inserts.extend(insert);
        rounds.push(node);
    }
    let median_of = |of: fn(&HoldfastRound) -> f64| median(&rounds.iter().map(of).collect::<Vec<_>>());
    let rate = median_of(|node| node.round.messages_per_sec);
    report.bounded("acknowledged sends", rate, "1/s", Bound::AtLeast(10_000.0));
    report.headline("send to acknowledgement, p50", median_of(|node| node.round.p50_ms), "ms");
    report.bounded(
        "send to acknowledgement, p99",
        median_of(|node| node.round.p99_ms),
        "ms",
        Bound::AtMost(20.0),
    );
    report.figure("send to acknowledgement, p99.9", median_of(|node| node.p999_ms), "ms");
    report.figure("send to acknowledgement, max", median_of(|node| node.max_ms), "ms");
    report.figure("server CPU per send", median_of(|node| node.round.cpu_cost.server_us), "us");
    report.figure("client CPU per send", median_of(|node| node.round.cpu_cost.client_us), "us");
    report.figure(
        "server CPU",
        median_of(|node| node.round.cpu_cost.server_us * node.round.messages_per_sec) / 1e4,
        "%",
    );
    report.figure(
        "client CPU",
        median_of(|node| node.round.cpu_cost.client_us * node.round.messages_per_sec) / 1e4,
        "%",
    );
    report.figure("server memory at the end", median_of(|node| node.resident_bytes) / 1e6, "MB");
    let own: Vec<_> = rounds.iter().map(|node| node.round).collect();
    add_comparisons(&mut report, &own, &disk, &inserts);
    Ok(report)
}

fn add_comparisons(report: &mut Report, own: &[Round], disk: &[f64], inserts: &[Round]) {
    let sends: Vec<_> = own.iter().map(|round| round.messages_per_sec).collect();
    report.figure("raw disk: grouped appends with fdatasync", median(disk), "1/s");
    report.ratio("sends per grouped append", paired_ratios(&sends, disk, |rate| *rate), Bound::None);
    if !inserts.is_empty() {
        let (rates, waits): (Vec<_>, Vec<_>) =
            inserts.iter().map(|insert| (insert.messages_per_sec, insert.p50_ms)).unzip();
        report.figure("PostgreSQL: single inserts", median(&rates), "1/s");
        report.figure("PostgreSQL: latency, p50", median(&waits), "ms");
        report.ratio("sends per PostgreSQL insert", paired_ratios(&sends, &rates, |rate| *rate), Bound::None);
    }
}

/// Writes a configuration whose agents can take all sessions.
pub fn write_center(name: &str, sessions: u32) -> anyhow::Result<Center> {
    Center::write(name, AGENTS, sessions.div_ceil(AGENTS) + 5)
}

/// Runs `holdfast load`, which also reads every transcript back and checks it.
pub fn measure(server: &Server, workload: Workload, outstanding: u32) -> anyhow::Result<HoldfastRound> {
    let Workload { clients, message_bytes: size, duration: time } = workload;
    let mut load = server.load_command(AGENTS);
    load.args(["--synthetic", "--size", &size.to_string(), "--sessions", &clients.to_string()]);
    load.args(["--duration", &time.as_secs().to_string(), "--outstanding", &outstanding.to_string()]);
    let log = bench_dir().join("load.log");
    load.stdout(Stdio::piped()).stderr(std::fs::File::create(&log)?);
    let mut client = load.spawn().context("holdfast load cannot be run")?;
    let sample = || {
        Ok(Sample {
            messages: server.metric(SENDS_METRIC)?,
            server_cpu_secs: cpu_secs(server.pid())?,
            client_cpu_secs: cpu_secs(client.id())?,
        })
    };
    let watched =
        CpuCost::measure(time, sample).and_then(|cost| Ok((cost, machine::resident_bytes(server.pid())?)));
    if watched.is_err() {
        client.kill()?;
    }
    let printed = checked_output(client);
    let see_log = || format!("see {}", log.display());
    let (cost, memory) = watched.with_context(see_log)?;
    let printed = printed.with_context(see_log)?;
    let rate = number_after(&printed, "acknowledged sends per second ")?;
    let line =
        printed.lines().find(|line| line.starts_with("send to acknowledgement")).context("no latencies")?;
    let round = Round {
        messages_per_sec: rate,
        p50_ms: number_after(line, "p50 ")?,
        p99_ms: number_after(line, "p99 ")?,
        cpu_cost: cost,
    };
    Ok(HoldfastRound {
        round,
        p999_ms: number_after(line, "p99.9 ")?,
        max_ms: number_after(line, "max ")?,
        resident_bytes: memory,
    })
}

/// The output of the load run. Fails unless its verdict is ok.
pub fn checked_output(client: Child) -> anyhow::Result<String> {
    let output = client.wait_with_output()?;
    let stdout = String::from_utf8(output.stdout)?;
    let verdict = stdout.lines().last().unwrap_or_default().to_owned();
    ensure!(output.status.success(), "the load run failed: {verdict}");
    Ok(stdout)
}

pub fn number_after(text: &str, label: &str) -> anyhow::Result<f64> {
    let (_, rest) =
        text.split_once(label).with_context(|| format!("no {label:?} in the output of the load run"))?;
    let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
    Ok(rest[..end].parse()?)
}
