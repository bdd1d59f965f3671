//! `bench parked`: the memory that parked conversations add to a node, and the time from a customer's message
//! to the offer. The conversations are created and parked through the API.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::http::Client;
use holdfast_testkit::wait::{now, pause};
use serde_json::{Value, json};

use super::calls::{call, in_parallel, text};
use super::folder;
use super::server::{Center, Server};
use crate::load::center::{PASSWORD, PREFIX};
use crate::machine::{self, settled_memory};
use crate::report::{Bound, Report, median};

/// The longest wait for dormancy or for an offer.
const PATIENCE: Duration = Duration::from_secs(300);
/// Statistics read each change again for two minutes, also after a restart.
const FEED_SETTLES: Duration = Duration::from_secs(130);
/// Indexing is off, because its buffer would hide the differences. `bench reports` measures it.
pub const SETTINGS: [(&str, &str); 2] =
    [("HOLDFAST_CREATE__PER_NODE", "0"), ("HOLDFAST_SEARCH__INDEX", "false")];

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of parked conversations
    #[arg(long, default_value_t = 100_000)]
    count: u64,
    /// How many of them are woken by a message
    #[arg(long, default_value_t = 200)]
    wakes: usize,
}

/// A parked conversation and its customer's token.
pub struct Parked {
    path: String,
    token: String,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("parked");
    machine::note_load(&mut report)?;
    let center = center("parked")?;
    let data = folder().join("parked");
    Server::start_with(&data, &center, (true, &SETTINGS))?.kill()?;
    let server = start(&data, &center)?;
    let empty = settled_memory(server.pid())?;
    let parked = fill(&server, &center, args.count)?;
    wait_until_dormant(&server)?;
    wait_for_statistics(&server)?;
    let after_filling = settled_memory(server.pid())?;
    server.kill()?;
    let server = start(&data, &center)?;
    let restarted = settled_memory(server.pid())?;
    report.figure("parked conversations", parked.len() as f64, "");
    report.figure("memory, empty store", empty / 1e6, "MB");
    // This includes the store's cache, and what the allocator keeps from the burst.
    report.headline("memory added, in the process that parked them", (after_filling - empty) / 1e6, "MB");
    report.bounded("memory added, after a restart", (restarted - empty) / 1e6, "MB", Bound::Most(50.0));

    let sample = parked.iter().step_by((parked.len() / args.wakes.max(1)).max(1)).take(args.wakes);
    let mut times = wake_all(&server, &center, sample)?;
    times.sort_unstable_by(f64::total_cmp);
    let p99 = *times.get(times.len() * 99 / 100).context("no conversation was woken")?;
    report.headline("message to offer, median", median(&times), "ms");
    report.bounded("message to offer, p99", p99, "ms", Bound::Most(100.0));
    report.figure("message to offer, maximum", times[times.len() - 1], "ms");
    Ok(report)
}

/// Waits until the statistics of the new conversations are final, so that a restart does not repeat them.
pub fn wait_for_statistics(server: &Server) -> anyhow::Result<()> {
    eprintln!("--- waiting for statistics; this takes at least {FEED_SETTLES:?}");
    let began = now();
    pause(FEED_SETTLES);
    while server.metric("holdfast_statistics_behind_seconds")? > 10.0 {
        ensure!(began.elapsed() < PATIENCE, "statistics are still behind after {PATIENCE:?}");
        pause(Duration::from_secs(1));
    }
    Ok(())
}

pub fn center(name: &str) -> anyhow::Result<Center> {
    let center = Center::write(name, 1, 10)?;
    let mut text = std::fs::read_to_string(&center.file)?;
    write!(
        text,
        "\n[service.parked]\nunit = \"load\"\nqueue = \"load\"\nasync = true\npark_for = \"20d\"\n"
    )?;
    std::fs::write(&center.file, text)?;
    Ok(center)
}

fn start(data: &Path, center: &Center) -> anyhow::Result<Server> {
    Server::start_with(data, center, (false, &SETTINGS))
}

pub fn fill(server: &Server, center: &Center, count: u64) -> anyhow::Result<Vec<Parked>> {
    eprintln!("--- parking {count} conversations");
    let connect = || (Client::new(server.public), Client::new(server.staff));
    in_parallel(count as usize, connect, |(public, staff), _| {
        let body = json!({"service": "parked", "text": "Where is my parcel?"});
        let created = call(public, "/v1/sessions", None, Some(body))?;
        let path = format!("/v1/sessions/{}", text(&created["session"])?);
        let body = json!({"workbin": format!("agent:{PREFIX}1")});
        call(staff, &format!("{path}/park"), Some(&center.key), Some(body))?;
        Ok(Parked { path, token: text(&created["token"])? })
    })
}

fn wait_until_dormant(server: &Server) -> anyhow::Result<()> {
    eprintln!("--- waiting until they are dormant");
    let began = now();
    while server.metric("holdfast_sessions_active")? > 0.0 {
        ensure!(began.elapsed() < PATIENCE, "the conversations are not dormant after {PATIENCE:?}");
        pause(Duration::from_millis(500));
    }
    Ok(())
}

/// The milliseconds from sending each message until its offer to the free agent is published.
fn wake_all<'a>(
    server: &Server,
    center: &Center,
    sample: impl Iterator<Item = &'a Parked>,
) -> anyhow::Result<Vec<f64>> {
    let public = Client::new(server.public);
    let staff = Client::new(server.staff);
    let body = json!({"agent": format!("{PREFIX}1"), "password": PASSWORD});
    let token = text(&call(&staff, "/v1/sign-in", None, Some(body))?["token"])?;
    call(&staff, "/v1/agents/me/state", Some(&token), Some(json!({"state": "ready"})))?;
    let mut times = Vec::new();
    for Parked { path, token: customer } in sample {
        let began = now();
        let sent =
            call(&public, &format!("{path}/messages"), Some(customer), Some(json!({"text": "News?"})))?;
        let events = format!("{path}/events?from={}", sent["seq"]);
        while !has_offer(&call(&staff, &events, Some(&center.key), None)?) {
            ensure!(began.elapsed() < PATIENCE, "{path} was not offered");
            pause(Duration::from_millis(1));
        }
        times.push(began.elapsed().as_secs_f64() * 1e3);
        call(&public, &format!("{path}/close"), Some(customer), Some(json!({})))?;
    }
    Ok(times)
}

fn has_offer(page: &Value) -> bool {
    page["events"].as_array().is_some_and(|events| events.iter().any(|event| event["type"] == "offered"))
}
