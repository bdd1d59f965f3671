//! `bench pace`: measures latency while replaying many recorded conversations concurrently, with the original
//! pauses between their messages.

use std::process::Stdio;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::wait::{now, pause};

use super::sends::{after, outcome};
use super::server::{Center, Server};
use super::{folder, machine};
use crate::corpus;
use crate::machine::{cpu, memory};
use crate::report::Report;

const AGENTS: u32 = 50;

/// Run two thousand concurrent conversations at the pace of recorded conversations.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Minutes during which conversations are started
    #[arg(long, default_value_t = 10.0)]
    minutes: f64,
    /// Concurrent conversations
    #[arg(long, default_value_t = 2_000)]
    sessions: u32,
    /// Speed-up factor relative to the recording
    #[arg(long, default_value_t = 1.0)]
    speed: f64,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("pace");
    machine::note_load(&mut report)?;
    let corpus = corpus::ensure(&super::holdfast())?;
    let center = Center::write("pace", AGENTS, args.sessions.div_ceil(AGENTS) + 10)?;
    let server = Server::start(&folder().join("pace"), &center, true)?;
    let empty = memory(server.pid())?;
    let seconds = args.minutes * 60.0;
    let mut load = server.load(AGENTS);
    load.arg("--corpus").arg(corpus).args(["--pace", "recorded", "--speed", &args.speed.to_string()]);
    load.args(["--sessions", &args.sessions.to_string(), "--duration", &seconds.to_string()]);
    load.args(["--conversations", "1000000", "--ramp", &(seconds / 10.0).to_string()]);
    let mut client = load.stdout(Stdio::piped()).spawn().context("holdfast load cannot be run")?;
    // Start measuring after the agents' sign-ins and the ramp-up. The ramp-up takes the first tenth of the
    // run.
    pause(Duration::from_secs_f64(seconds * 0.15));
    let began = now();
    let used = cpu(server.pid())?;
    let in_client = cpu(client.id())?;
    let mut peak = 0.0_f64;
    while began.elapsed().as_secs_f64() < seconds * 0.8 && client.try_wait()?.is_none() {
        peak = peak.max(memory(server.pid())?);
        pause(Duration::from_secs(1));
    }
    let time = began.elapsed().as_secs_f64();
    let used = (cpu(server.pid())? - used) / time;
    let in_client = (cpu(client.id())? - in_client) / time;
    let output = outcome(client)?;
    let latencies = output
        .lines()
        .find(|line| line.starts_with("send to delivery"))
        .context("the output of `holdfast load` has no latencies")?;
    report.note(output.lines().last().unwrap_or_default());
    report.figure("concurrent conversations", f64::from(args.sessions), "");
    report.headline("acknowledged sends", after(&output, "acknowledged sends per second ")?, "1/s");
    report.headline("send to delivery, p50", after(latencies, "p50 ")?, "ms");
    report.headline("send to delivery, p99", after(latencies, "p99 ")?, "ms");
    report.figure("send to delivery, p99.9", after(latencies, "p99.9 ")?, "ms");
    report.figure("server CPU", used * 100.0, "%");
    report.figure("client CPU", in_client * 100.0, "%");
    report.figure("server memory, peak", peak / 1e6, "MB");
    report.figure("server memory per conversation", (peak - empty) / 1e3 / f64::from(args.sessions), "kB");
    Ok(report)
}
