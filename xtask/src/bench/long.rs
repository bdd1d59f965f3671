//! `bench long`: measures the time and memory needed to open sessions that have 100,000 events each.

use anyhow::ensure;
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::now;
use serde_json::Value;

use super::server::{Center, Server};
use super::{fill, folder, machine};
use crate::machine::anonymous_memory;
use crate::report::{Bound, Report, median};

/// Settings for precise memory measurements. By default, the allocator releases memory late and uses huge
/// pages. Both behaviors would hide the memory usage of a few sessions.
const EXACT_MEMORY: [(&str, &str); 2] = [("MIMALLOC_PURGE_DELAY", "0"), ("MIMALLOC_ALLOW_THP", "0")];

/// Measure sessions that have many events.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of sessions
    #[arg(long, default_value_t = 48)]
    count: u64,
    /// Events per session
    #[arg(long, default_value_t = 100_000)]
    events: u64,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("long");
    let center = Center::write("long", 1, 10)?;
    let data = folder().join("long");
    let count = args.count.to_string();
    let events = args.events.to_string();
    let known = fill(&["long", &count, &events], &data, &center.file)?;
    machine::note_load(&mut report)?;
    // Build the statistics and the search index in a separate node process. The measured node would otherwise
    // reuse the memory from that work, and the sessions would appear to need less memory.
    Server::backfill(&data, &center)?;
    let server = Server::start_with(&data, &center, (false, &EXACT_MEMORY))?;
    server.wait_until_idle(&center)?;
    let client = Client::new(server.staff);
    let ask = |path: String| -> anyhow::Result<(f64, Value)> {
        let began = now();
        let answer = client.send("GET", &path, (Some(&center.key), None))?;
        ensure!(answer.status == 200, "GET {path}: {} {}", answer.status, answer.body);
        Ok((began.elapsed().as_secs_f64() * 1e3, serde_json::from_str(&answer.body)?))
    };
    let before = anonymous_memory(server.pid())?;
    let mut opened = Vec::new();
    for id in &known {
        let (time, shown) = ask(format!("/v1/sessions/{id}"))?;
        ensure!(
            shown["seq"].as_u64().is_some_and(|seq| seq >= args.events),
            "session {id} has too few events: {shown}"
        );
        opened.push(time);
    }
    let held = (anonymous_memory(server.pid())? - before) / known.len().max(1) as f64 / 1024.0;
    ensure!(
        held > 0.0,
        "the measurement is invalid: memory usage fell while sessions were opened; rerun the benchmark"
    );
    let page = |from: u64| -> anyhow::Result<f64> {
        let times = known.iter().map(|id| Ok(ask(format!("/v1/sessions/{id}/events?from={from}"))?.0));
        Ok(median(&times.collect::<anyhow::Result<Vec<_>>>()?))
    };
    let latest = page(args.events - 50)?;
    let old = page(args.events / 2)?;
    report.figure("events per session", args.events as f64, "");
    report.figure("sessions opened", known.len() as f64, "");
    report.figure("open and summarize, median", median(&opened), "ms");
    report.bounded(
        "open and summarize, max",
        opened.iter().copied().fold(0.0, f64::max),
        "ms",
        Bound::Most(20.0),
    );
    report.bounded("memory per open session, including store pages", held, "KiB", Bound::Most(256.0));
    report.figure("page of the latest events", latest, "ms");
    report.figure("page from the middle", old, "ms");
    Ok(report)
}
