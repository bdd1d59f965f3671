//! `bench inbound` and `bench dead-webhook`: the latency of signed provider webhooks, and the memory that
//! undeliverable event webhooks add to dormant conversations.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use super::server::{Center, Server};
use super::{folder, parked};
use crate::machine::{self, memory, settled_memory};
use crate::providers::{BINARY, Simulator};
use crate::report::{Bound, Report};

/// Conversations per second while the customers write their first message.
const OPENING_RATE: u32 = 200;
/// The longest wait for dormancy.
const PATIENCE: Duration = Duration::from_secs(900);
/// Retries keep waking a few conversations, so dormancy means that at most this share is in memory.
const ACTIVE_SHARE: f64 = 0.01;

#[derive(Debug, clap::Args)]
pub struct InboundArgs {
    /// Webhooks per second
    #[arg(long, default_value_t = 1_000)]
    rate: u32,
    /// Length of the measurement
    #[arg(long, default_value_t = 30)]
    seconds: u32,
    /// Number of conversations
    #[arg(long, default_value_t = 2_000)]
    customers: u32,
}

#[derive(Debug, clap::Args)]
pub struct DeadArgs {
    /// Number of dormant conversations
    #[arg(long, default_value_t = 100_000)]
    count: u64,
    /// Seconds for which the node with the webhook is down, so that its retries become overdue
    #[arg(long, default_value_t = 120)]
    downtime: u64,
    /// How long memory is sampled after the restart
    #[arg(long, default_value_t = 60)]
    seconds: u32,
}

fn simulator() -> anyhow::Result<Simulator> {
    Simulator::start(&holdfast_testkit::step::target().join("release").join(BINARY), 0, 1)
}

fn extend(center: &Center, tables: &str) -> anyhow::Result<()> {
    Ok(std::fs::write(&center.file, std::fs::read_to_string(&center.file)? + "\n" + tables)?)
}

pub fn inbound(args: &InboundArgs) -> anyhow::Result<Report> {
    let mut report = Report::new("inbound");
    machine::note_load(&mut report)?;
    let simulator = simulator()?;
    let center = Center::write("inbound", 1, 10)?;
    extend(&center, "[service.inbox]\nunit = \"load\"\nqueue = \"load\"\nasync = true\n")?;
    extend(&center, &simulator.text("config?service=inbox", None)?)?;
    let server = Server::start_with(&folder().join("inbound"), &center, (true, &parked::SETTINGS))?;
    simulator.connect([server.public])?;
    // Receipts for greetings would count as stored events.
    simulator.set_fault("whatsapp", "no_receipts", 1.0)?;
    let load = |rate: u32, count: u32| {
        let load = json!({"channel": "whatsapp", "rate": rate, "count": count, "phones": args.customers});
        simulator.json("load", Some(&load))
    };
    let figure = |measured: &Value, name: &str| measured[name].as_f64().context("a figure is missing");

    eprintln!("--- opening {} conversations", args.customers);
    let first = load(OPENING_RATE.min(args.rate), args.customers)?;
    eprintln!("--- posting {} WhatsApp webhooks a second for {} s", args.rate, args.seconds);
    let count = args.rate.saturating_mul(args.seconds);
    let cpu = machine::cpu(server.pid())?;
    let steady = load(args.rate, count)?;
    let cpu = machine::cpu(server.pid())? - cpu;

    let stored = Snapshot::at(server.ops)?.sum("holdfast_channel_inbound_events_total", "outcome=\"stored\"");
    let failed = figure(&first, "failed")? + figure(&steady, "failed")?;
    report.headline(
        "acknowledged webhooks",
        figure(&steady, "acknowledged")? / figure(&steady, "seconds")?,
        "1/s",
    );
    report.headline("latency, median", figure(&steady, "median_ms")?, "ms");
    report.bounded("latency, p99", figure(&steady, "p99_ms")?, "ms", Bound::Most(100.0));
    report.figure("latency, maximum", figure(&steady, "max_ms")?, "ms");
    report.headline("latency of a conversation's first message, p99", figure(&first, "p99_ms")?, "ms");
    report.headline("CPU time of the node per webhook", cpu * 1e6 / f64::from(count), "µs");
    report.bounded("webhooks that were not acknowledged", failed, "", Bound::Most(0.0));
    report.bounded("stored messages", stored, "", Bound::Least(f64::from(args.customers) + f64::from(count)));
    Ok(report)
}

pub fn dead(args: &DeadArgs) -> anyhow::Result<Report> {
    let mut report = Report::new("dead-webhook");
    machine::note_load(&mut report)?;
    let simulator = simulator()?;
    simulator.set_fault("consumer", "server_error", 1.0)?;
    eprintln!("=== without a webhook");
    let without = measure(args, "")?;
    eprintln!("=== with a webhook that responds 503");
    let with = measure(args, &(simulator.text("config/consumer", None)? + "events = [\"message\"]\n"))?;
    let attempts = simulator.json("faults", None)?["faults"][0]["occurred"].as_f64().unwrap_or_default();
    report.figure("dormant conversations", args.count as f64, "");
    report.bounded("requests that the webhook failed", attempts, "", Bound::Least(1.0));
    report.figure("memory without a webhook, after a restart", without.restarted / 1e6, "MB");
    // This includes what the allocator keeps from the burst.
    report.headline(
        "memory added, in the process that created them",
        (with.filled - without.filled) / 1e6,
        "MB",
    );
    let added = (with.restarted - without.restarted) / 1e6;
    report.bounded("memory added, peak after a restart", added, "MB", Bound::Most(50.0));
    report.headline("CPU added by retries, after a restart", (with.cpu - without.cpu) * 100.0, "%");
    Ok(report)
}

struct Usage {
    /// Bytes.
    filled: f64,
    restarted: f64,
    /// Cores.
    cpu: f64,
}

fn measure(args: &DeadArgs, webhook: &str) -> anyhow::Result<Usage> {
    let center = parked::center("dead-webhook")?;
    let data = folder().join("dead-webhook");
    extend(&center, webhook)?;
    let server = Server::start_with(&data, &center, (true, &parked::SETTINGS))?;
    parked::fill(&server, &center, args.count)?;
    wait_until_dormant(&server, args.count)?;
    parked::wait_for_statistics(&server)?;
    let filled = settled_memory(server.pid())?;
    server.kill()?;
    if !webhook.is_empty() {
        eprintln!("--- the node is down for {} s", args.downtime);
        pause(Duration::from_secs(args.downtime));
    }
    let server = Server::start_with(&data, &center, (false, &parked::SETTINGS))?;
    eprintln!("--- restarted; sampling memory for {} s", args.seconds);
    let mut restarted = memory(server.pid())?;
    let cpu = machine::cpu(server.pid())?;
    for _ in 0..args.seconds {
        pause(Duration::from_secs(1));
        restarted = restarted.max(memory(server.pid())?);
    }
    let cpu = (machine::cpu(server.pid())? - cpu) / f64::from(args.seconds.max(1));
    Ok(Usage { filled, restarted, cpu })
}

fn wait_until_dormant(server: &Server, count: u64) -> anyhow::Result<()> {
    let began = now();
    loop {
        let active = server.metric("holdfast_sessions_active")?;
        if active <= count as f64 * ACTIVE_SHARE {
            return Ok(());
        }
        ensure!(began.elapsed() < PATIENCE, "{active} conversations are not dormant after {PATIENCE:?}");
        eprintln!("    {active} conversations are not yet dormant");
        pause(Duration::from_secs(10));
    }
}
