//! `bench reports`: statistics and search over a year of generated conversations on the embedded store.
//!
//! The backfill runs with search turned off. The index is built after a restart, so the memory that it adds
//! to an idle node without search belongs to indexing, apart from the store's small cache.

mod requests;

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::http;
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use super::bench_dir;
use super::server::Server;
use crate::machine::{self, anonymous_bytes};
use crate::report::{Bound, Report};

/// The history fills this local year: 364 whole days and the day of its end.
const YEAR_QUERY: &str = "from=2025-01-01&to=2025-12-31&zone=Europe/Berlin";
const SAMPLE_ARGS: [&str; 5] =
    ["--sample-data", "--sample-days", "364", "--sample-end", "2025-12-31T22:59:00Z"];

/// The longest wait for generating, backfilling or indexing.
const SETUP_TIMEOUT: Duration = Duration::from_secs(6 * 3600);
const PROGRESS_EVERY: Duration = Duration::from_secs(10);
/// The longest wait for the merges that follow indexing.
const MERGE_TIMEOUT: Duration = Duration::from_secs(300);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of conversations in the year
    #[arg(long, default_value_t = 50_000)]
    conversations: u64,
    /// Reuse the store and statistics of the previous run of this size, and rebuild only the index
    #[arg(long)]
    again: bool,
    /// Also reuse the index, and measure only searches and reports
    #[arg(long, requires = "again")]
    keep_index: bool,
    /// How often each search and report is requested
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
    rounds: u32,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("reports");
    machine::note_load(&mut report)?;
    let data = bench_dir().join(format!("reports-{}", args.conversations));
    let store = Store { index: data.join("search"), data, conversations: args.conversations };
    report.headline("conversations", args.conversations as f64, "in a year");
    if args.again {
        ensure!(store.data.exists(), "there is no previous run with {} conversations", args.conversations);
    } else {
        remove(&store.data)?;
    }
    let node = store.start(false)?;
    let backfill = node.wait_for_backfill(args.conversations)?;
    if !args.again {
        report.headline("generating the history", node.server.startup_time.as_secs_f64(), "s");
        report.headline("backfill of statistics", backfill.as_secs_f64(), "s");
        report.figure("anonymous memory after the backfill", node.memory()? / 1e6, "MB");
    }
    node.server.stop()?;
    if !args.keep_index {
        remove(&store.index)?;
        report.figure("store size", directory_bytes(&store.data) / 1e6, "MB");
        store.build_index(&mut report)?;
    }
    let node = store.start(true)?;
    node.wait_for_index(args.conversations)?;
    report.headline("index size", directory_bytes(&store.index) / 1e6, "MB");
    requests::measure_searches(&node, args.rounds, &mut report)?;
    requests::measure_reports(&node, args.rounds, &mut report)?;
    report.figure("anonymous memory after all requests", node.memory()? / 1e6, "MB");
    node.server.stop()?;
    Ok(report)
}

struct Store {
    data: PathBuf,
    index: PathBuf,
    conversations: u64,
}

impl Store {
    /// Starts a node, which first generates the history if the store is empty.
    fn start(&self, has_index: bool) -> anyhow::Result<Node> {
        eprintln!("--- starting a node {} search", if has_index { "with" } else { "without" });
        let count = self.conversations.to_string();
        let arguments: Vec<&OsStr> =
            SAMPLE_ARGS.into_iter().chain(["--sample-conversations", &count]).map(OsStr::new).collect();
        let settings = [("HOLDFAST_SEARCH__INDEX", if has_index { "true" } else { "false" })];
        let mut progress = Progress::start();
        let waiting =
            || progress.print(|| format!("the store has {:.0} MB", directory_bytes(&self.data) / 1e6));
        let server = Server::launch(&self.data, &arguments, &settings, SETUP_TIMEOUT, waiting)?;
        let token = Api::direct(server.staff, "").sign_in("sue", "holdfast-demo", Some("bench"), None)?;
        Ok(Node { server, token })
    }

    fn build_index(&self, report: &mut Report) -> anyhow::Result<()> {
        let idle = self.start(false)?;
        idle.wait_until_idle()?;
        let baseline = idle.memory()?;
        idle.server.kill()?;

        let began = now();
        let node = self.start(true)?;
        let peak = node.wait_for_index(self.conversations)?;
        report.headline("indexing", began.elapsed().as_secs_f64(), "s");
        let peak = peak.max(node.wait_until_idle()?);
        report.figure("anonymous memory, idle without search", baseline / 1e6, "MB");
        report.figure("anonymous memory, peak while indexing", peak / 1e6, "MB");
        report.bounded(
            "anonymous memory added by indexing",
            (peak - baseline) / 1e6,
            "MB",
            Bound::AtMost(256.0),
        );
        node.server.stop()
    }
}

/// A running node, with a supervisor's token.
struct Node {
    server: Server,
    token: String,
}

impl Node {
    fn get(&self, path: &str) -> anyhow::Result<Value> {
        Ok(serde_json::from_str(&http::get(self.server.staff, path, Some(&self.token))?.body)?)
    }

    fn memory(&self) -> anyhow::Result<f64> {
        anonymous_bytes(self.server.pid())
    }

    /// Waits for a second, and returns the most anonymous memory seen.
    fn sample_peak_memory(&self) -> anyhow::Result<f64> {
        (0..20).try_fold(0.0, |peak: f64, _| {
            pause(Duration::from_millis(50));
            Ok(peak.max(self.memory()?))
        })
    }

    fn wait_for_backfill(&self, conversations: u64) -> anyhow::Result<Duration> {
        let mut progress = Progress::start();
        while self.server.is_backfilling(&self.token)? {
            ensure!(
                progress.began.elapsed() < SETUP_TIMEOUT,
                "the backfill has not finished after {SETUP_TIMEOUT:?}"
            );
            let counted =
                || self.closed_count().map_or_else(|error| error.to_string(), |count| count.to_string());
            progress.print(|| format!("counted {} of {conversations}", counted()));
            pause(Duration::from_millis(500));
        }
        let elapsed = progress.began.elapsed();
        let closed = self.closed_count()?;
        ensure!(closed == conversations, "the year's report has {closed} of {conversations} conversations");
        Ok(elapsed)
    }

    fn closed_count(&self) -> anyhow::Result<u64> {
        let report = self.get(&format!("/v1/statistics?{YEAR_QUERY}&metrics=closed"))?;
        report["total"]["metrics"]["closed"].as_u64().context("the report has no total")
    }

    /// Waits until all conversations are found, and returns the most anonymous memory seen.
    fn wait_for_index(&self, conversations: u64) -> anyhow::Result<f64> {
        let mut progress = Progress::start();
        let mut peak = 0.0_f64;
        loop {
            peak = peak.max(self.sample_peak_memory()?);
            let found = match self.get("/v1/records?data.system.sample=yes&limit=1") {
                Ok(page) if page["complete_from"].is_null() && page["total"] == conversations => {
                    return Ok(peak);
                }
                Ok(page) => page["total"].to_string(),
                Err(error) if error.to_string().contains("search_unavailable") => "none".to_owned(),
                Err(error) => return Err(error),
            };
            ensure!(
                progress.began.elapsed() < SETUP_TIMEOUT,
                "the index is incomplete after {SETUP_TIMEOUT:?}"
            );
            progress
                .print(|| format!("indexed {found} of {conversations}; peak memory {:.0} MB", peak / 1e6));
        }
    }

    /// Waits until the node uses less than a tenth of a core, and returns the most anonymous memory seen.
    fn wait_until_idle(&self) -> anyhow::Result<f64> {
        let began = now();
        let mut peak = 0.0_f64;
        loop {
            if self.server.is_idle_during(|| self.sample_peak_memory().map(|seen| peak = peak.max(seen)))? {
                return Ok(peak);
            }
            ensure!(began.elapsed() < MERGE_TIMEOUT, "the node is still busy after {MERGE_TIMEOUT:?}");
        }
    }
}

struct Progress {
    began: Instant,
    printed_at: Instant,
}

impl Progress {
    fn start() -> Self {
        Self { began: now(), printed_at: now() }
    }

    fn print(&mut self, state: impl FnOnce() -> String) {
        if self.printed_at.elapsed() >= PROGRESS_EVERY {
            eprintln!("{:>6} s  {}", self.began.elapsed().as_secs(), state());
            self.printed_at = now();
        }
    }
}

fn remove(directory: &Path) -> anyhow::Result<()> {
    if directory.exists() {
        std::fs::remove_dir_all(directory)
            .with_context(|| format!("cannot remove {}", directory.display()))?;
    }
    Ok(())
}

/// The bytes of all files below a directory. Files that the node deletes meanwhile are skipped.
fn directory_bytes(directory: &Path) -> f64 {
    let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
    let bytes = entries.filter_map(|entry| {
        let metadata = entry.metadata().ok()?;
        Some(if metadata.is_dir() { directory_bytes(&entry.path()) } else { metadata.len() as f64 })
    });
    bytes.sum()
}
