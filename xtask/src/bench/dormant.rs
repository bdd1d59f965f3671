//! `bench dormant`: measures how a million dormant sessions affect a node's memory usage and its restart time
//! after SIGKILL.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::http;
use holdfast_testkit::wait::pause;
use serde_json::Value;

use super::server::{Center, Server};
use super::{fill, folder, ids, machine};
use crate::machine::{anonymous_memory, settled_memory};
use crate::report::{Bound, Report};

/// How long the node runs on a newly filled store before the measurements. Two minutes after startup, the
/// search indexer and the statistics task reread the newest conversations. That work would distort the
/// measurements.
const RECHECKS_AFTER: Duration = Duration::from_secs(130);

/// Measure restart time and memory with many dormant sessions.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of dormant sessions
    #[arg(long, default_value_t = 1_000_000)]
    count: u64,
    /// Reuse the store of the previous run
    #[arg(long)]
    again: bool,
}

/// The seconds that a node took to start, and its memory usage in bytes.
struct Usage {
    start: f64,
    memory: f64,
    anonymous: f64,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("dormant");
    let center = if args.again { Center::again("dormant")? } else { Center::write("dormant", 1, 10)? };
    let data = folder().join("dormant");
    let known = if args.again {
        ids(&std::fs::read_to_string(data.with_extension("ids")).context("there is no previous run")?)
    } else {
        fill(&["dormant", &args.count.to_string()], &data, &center.file)?
    };
    machine::note_load(&mut report)?;
    let server = Server::start(&data, &center, false)?;
    if !args.again {
        pause(RECHECKS_AFTER);
    }
    server.wait_until_idle(&center)?;
    server.stop()?;
    let empty = folder().join("dormant-empty");
    Server::start(&empty, &center, true)?.kill()?;
    let without = measure_restart(&empty, &center)?;
    let with = measure_restart(&data, &center)?;
    let server = Server::start(&data, &center, false)?;
    for id in &known {
        verify_session(&server, &center, id)?;
    }
    report.figure("dormant sessions", args.count as f64, "");
    report.figure("sessions verified through the API", known.len() as f64, "");
    report.figure("start after SIGKILL, empty store", without.start, "s");
    report.bounded("start after SIGKILL, with dormant sessions", with.start, "s", Bound::Most(1.0));
    report.figure("memory, empty store", without.memory / 1e6, "MB");
    report.bounded(
        "memory added by dormant sessions",
        (with.memory - without.memory) / 1e6,
        "MB",
        Bound::Most(50.0),
    );
    report.figure("added memory, excluding mapped files", (with.anonymous - without.anonymous) / 1e6, "MB");
    report.figure("store on disk", size(&data)? / 1e6, "MB");
    Ok(report)
}

/// Measures a start that has to recover the store. Before that start, the node is killed twice, each time
/// just after some writes.
fn measure_restart(data: &std::path::Path, center: &Center) -> anyhow::Result<Usage> {
    for _ in 0..2 {
        let server = Server::start(data, center, false)?;
        for number in 0..20 {
            let body = format!("{{\"service\":\"default\",\"text\":\"hello {number}\"}}");
            let response =
                http::Client::new(server.public).send("POST", "/v1/sessions", (None, Some(&body)))?;
            ensure!(response.status == 201, "cannot create a session: {} {}", response.status, response.body);
        }
        server.kill()?;
    }
    let server = Server::start(data, center, false)?;
    let usage = Usage {
        start: server.started_in.as_secs_f64(),
        memory: settled_memory(server.pid())?,
        anonymous: anonymous_memory(server.pid())?,
    };
    server.kill()?;
    Ok(usage)
}

/// Checks that the API returns a dormant session and its events.
fn verify_session(server: &Server, center: &Center, id: &str) -> anyhow::Result<()> {
    let key = Some(center.key.as_str());
    let shown: Value =
        serde_json::from_str(&http::get(server.staff, &format!("/v1/sessions/{id}"), key)?.body)?;
    let page = http::get(server.staff, &format!("/v1/sessions/{id}/events?from=0"), key)?;
    let page: Value = serde_json::from_str(&page.body)?;
    let seq = shown["seq"].as_u64().unwrap_or(0);
    let events = page["events"].as_array().map_or(0, Vec::len);
    ensure!(seq > 5 && events > 5, "session {id}: seq ({seq}) and event count ({events}) must exceed 5");
    Ok(())
}

fn size(data: &std::path::Path) -> anyhow::Result<f64> {
    let mut sum = 0;
    for entry in std::fs::read_dir(data)? {
        sum += entry?.metadata()?.len();
    }
    Ok(sum as f64)
}
