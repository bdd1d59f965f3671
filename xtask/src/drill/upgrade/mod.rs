//! `cargo xtask drill upgrade`: follows `docs/runbook/upgrade.md` on a cluster that the previous release has
//! created and filled. Under load it upgrades, rolls back, upgrades again, raises the storage level and
//! switches the team inbox on. While the releases are mixed, it kills a leader of each.

mod backlog;
mod operator;
mod records;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::now;

use super::observe::cpu_pressure::Sampler;
use super::observe::history::History;
use super::observe::logs;
use super::observe::timeline::Timeline;
use super::observe::window::Span;
use super::play::{LoadOptions, LoadProcess};
use super::reports::figures::ReportCheck;
use super::reports::traffic::{self, EndedSession, Tally, Traffic};
use super::reports::{expect_none, search};
use super::scene::clock::{micros, unix_now};
use super::scene::{phases, snapshots};
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::load::center;
use crate::report::{Bound, Report};
use backlog::Backlog;
use operator::{Operator, Release};
use records::Records;

const NODES: u8 = 3;
const LOAD_AGENTS: u32 = 4;
/// The time between the starts of two scripted conversations under load.
const START_INTERVAL: Duration = Duration::from_secs(1);
const PAUSE_AFTER_STEP: Duration = Duration::from_secs(4);

/// A cluster of the previous release is upgraded while people chat.
#[derive(Debug, clap::Args)]
#[command(after_help = "The node logs are in target/drill/upgrade. To use an existing Cassandra, set
HOLDFAST_CASSANDRA=host:port,... Exits with 1 if a request fails, a running node is evicted, a node logs an
error, or a conversation is missing from the inbox, record lists, contacts, reports or search.

Examples:
  cargo xtask drill upgrade --from ../previous/target/release/holdfast
  cargo xtask drill upgrade --from ../previous/target/debug/holdfast --debug --short --sessions 6 --rate 3
  cargo xtask drill upgrade --from holdfast-0.6.0 --binary holdfast-0.7.0 --sessions 200 --rate 100")]
pub struct Args {
    /// The binary of the previous release; a debug build may be too slow for the default load
    #[arg(long, value_name = "FILE")]
    from: PathBuf,
    /// Number of conversations that the previous release stores before the load starts
    #[arg(long, default_value_t = 100, value_name = "N", value_parser = clap::value_parser!(u32).range(10..=10_000))]
    conversations: u32,
    /// Concurrent sessions of `holdfast load`
    #[arg(long, default_value_t = 60, value_name = "N")]
    sessions: u32,
    /// Total sends per second of `holdfast load`
    #[arg(long, default_value_t = 30.0, value_name = "N")]
    rate: f64,
    /// Only upgrade once and kill the leaders; do not roll back or raise the level
    #[arg(long)]
    short: bool,
    #[command(flatten)]
    program: BinaryChoice,
}

impl Args {
    fn load_options(&self) -> LoadOptions {
        let sessions = self.sessions;
        let rate = self.rate;
        let transport = "mixed".to_owned();
        LoadOptions {
            sessions,
            rate,
            transport,
            agents: LOAD_AGENTS,
            crowd: 0,
            talkers: None,
            full_rate: rate,
        }
    }
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    ensure!(args.from.is_file(), "{} is not an executable", args.from.display());
    let previous = std::path::absolute(&args.from)?;
    let current = args.program.path()?;
    let began = now();
    let home = drill_dir().join("upgrade");
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let (store, cassandra) = match Store::from_env("upgrade") {
        Some(store) => (store, None),
        None => testbed::ensure_store(1, Duration::ZERO)?,
    };
    let file = home.join("center.toml");
    let key = write_center(&previous, &file, args.sessions)?;
    let guard = super::reports::start(&home, previous.clone(), store, &file)?;
    let cluster = &guard.0;

    eprintln!("--- the previous release stores {} conversations", args.conversations);
    let history = Traffic::new(&cluster.plan, args.conversations, Duration::ZERO);
    let mut tally = history.run_during(|| Ok(()))?;
    let load_history = home.join("history.jsonl");
    let mut drill = Drill {
        operator: Operator::new(cluster, [previous, current]),
        load: LoadProcess::start(cluster, &args.load_options(), None, &load_history)?,
        records: Records::new(&cluster.plan, &key),
        backlog: Backlog::new(&cluster.plan),
        report: Report::new("upgrade"),
        ended_before_load: history.ended_sessions(),
        restarts: Vec::new(),
        kills: Vec::new(),
        is_short: args.short,
    };
    let sampler = Sampler::start();
    drill.load.wait_for_acks(cluster, f64::from(args.sessions))?;
    let traffic = Traffic::continuous(&cluster.plan, args.conversations, START_INTERVAL);
    tally.add(traffic.run_during(|| drill.follow_runbook(&traffic))?);

    let Drill { mut operator, load, mut records, mut report, ended_before_load, restarts, kills, .. } = drill;
    let pressure = sampler.stop();
    let load = check_load(load, &load_history, &kills, &mut report)?;
    let timeline = Timeline::read(operator.cluster(), cassandra.as_deref())?;
    for (name, span, new_terms) in &restarts {
        if let Some(text) = timeline.explain(name, *span, *new_terms, &load, &pressure) {
            report.note(text);
        }
    }
    expect_none(
        &mut report,
        "failed scripted requests",
        &[history.retried_errors(), traffic.retried_errors()].concat(),
    );
    let all = [ended_before_load, traffic.ended_sessions()].concat();
    report.headline("scripted conversations", all.len() as f64, "conversations");
    records.check("at the end", &all, Release::Current, &mut report)?;
    records.check_contacts(&all, &mut report)?;
    check_reports(operator.cluster(), &key, &tally, &mut report)?;
    records.check_agents(&all, &tally, &mut report)?;
    expect_none(&mut report, "failed reads", &records.retried_errors());
    search::expect_complete(operator.cluster(), &key, u32::try_from(all.len())?, &mut report);
    check_nodes(&operator, &kills, &mut report)?;
    if !args.short {
        expect_none(
            &mut report,
            "previous release at the new level",
            operator.try_late_rollback()?.as_slice(),
        );
    }
    report.headline("duration", began.elapsed().as_secs_f64(), "s");
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

/// Returns an API key that sees the scripted conversations, but not those of `holdfast load`.
fn write_center(binary: &Path, file: &Path, sessions: u32) -> anyhow::Result<String> {
    center::write(binary, file, sessions, LOAD_AGENTS)?;
    let (key, key_hash) = key::generate(binary)?;
    let hash = center::password_hash(binary)?;
    let mut config = Config::with_agents("drill", &hash);
    traffic::configure(config.unit("Drill").key("drill", &["supervisor", "admin"], &key_hash));
    std::fs::write(file, std::fs::read_to_string(file)? + &config.text() + &backlog::configuration(&hash))?;
    Ok(key)
}

/// The part of the drill that runs under load.
struct Drill {
    operator: Operator,
    load: LoadProcess,
    records: Records,
    backlog: Backlog,
    report: Report,
    ended_before_load: Vec<EndedSession>,
    /// The name, time span and new Raft terms of each node's replacement.
    restarts: Vec<(String, Span, usize)>,
    kills: Vec<Kill>,
    is_short: bool,
}

/// A node that the others were right to evict during `span`.
struct Kill {
    node: String,
    span: Span,
}

impl Drill {
    fn follow_runbook(&mut self, traffic: &Traffic) -> anyhow::Result<()> {
        self.check("before the upgrade", Release::Previous, traffic)?;
        self.operator.prepare()?;
        self.replace(1, Release::Current)?;
        self.kill_leader(Release::Previous)?;
        if !self.is_short {
            expect_none(
                &mut self.report,
                "the new level beside old nodes",
                self.operator.try_early_raise()?.as_slice(),
            );
        }
        self.replace(2, Release::Current)?;
        self.kill_leader(Release::Current)?;
        self.replace(NODES, Release::Current)?;
        self.check("after the upgrade", Release::Current, traffic)?;
        if self.is_short {
            return Ok(());
        }

        (1..=NODES).rev().try_for_each(|number| self.replace(number, Release::Previous))?;
        // A rollback of the chart runs the schema job of the previous release.
        self.operator.apply_schema(Release::Previous)?;
        self.check("after the rollback", Release::Previous, traffic)?;

        self.operator.prepare()?;
        (1..=NODES).try_for_each(|number| self.replace(number, Release::Current))?;
        self.check("after the second upgrade", Release::Current, traffic)?;

        self.operator.raise_level()?;
        self.check("at the new level", Release::Current, traffic)?;

        self.operator.enable_inbox()?;
        self.load.wait(PAUSE_AFTER_STEP)?;
        self.backlog.check(&mut self.report)
    }

    fn replace(&mut self, number: u8, release: Release) -> anyhow::Result<()> {
        let term = |operator: &Operator| phases::highest_term(&snapshots(operator.cluster()));
        let before = term(&self.operator);
        let from = unix_now();
        self.operator.replace_node(number, release)?;
        let name = format!("restart {} (n{number})", self.restarts.len() + 1);
        self.restarts.push((
            name,
            Span { from, to: unix_now() },
            term(&self.operator).saturating_sub(before),
        ));
        // Otherwise the next node to stop would have more than its share of the clients, and this one none.
        self.load.rebalance_clients()
    }

    /// Two nodes must run `release`. The survivors then differ, and need each other's vote.
    fn kill_leader(&mut self, release: Release) -> anyhow::Result<()> {
        let (first, its_release) = self.operator.leader()?;
        if its_release != release {
            // A node that stops hands over its leadership.
            self.replace(first, its_release)?;
        }
        let (number, its_release) = self.operator.leader()?;
        ensure!(its_release == release, "node {number} leads, but does not run the {release:?} release");
        eprintln!("--- node {number}: kill the leader, which runs the {release:?} release");
        let term = |operator: &Operator| phases::highest_term(&snapshots(operator.cluster()));
        let before = term(&self.operator);
        let from = unix_now();
        self.operator.kill_and_restart(number)?;
        let node = format!("n{number}");
        let span = Span { from, to: unix_now() };
        let new_terms = term(&self.operator).saturating_sub(before);
        self.report
            .note(format!("killed the leader {node} of the {release:?} release: {new_terms} new Raft terms"));
        self.restarts.push((format!("kill ({node})"), span, new_terms));
        self.kills.push(Kill { node, span });
        self.load.rebalance_clients()
    }

    /// Adds to the backlog, and checks all conversations that have ended, while all nodes run `release`.
    fn check(&mut self, phase: &str, release: Release, traffic: &Traffic) -> anyhow::Result<()> {
        self.load.wait(PAUSE_AFTER_STEP)?;
        self.backlog.grow()?;
        ensure!(!traffic.is_over(), "a scripted conversation failed");
        let all = [self.ended_before_load.clone(), traffic.ended_sessions()].concat();
        self.records.check(phase, &all, release, &mut self.report)
    }
}

fn check_load(
    load_process: LoadProcess,
    history: &Path,
    kills: &[Kill],
    report: &mut Report,
) -> anyhow::Result<History> {
    let (is_ok, verdict) = load_process.finish()?;
    report.note(verdict);
    report.bounded("load verdict is ok", f64::from(u8::from(is_ok)), "", Bound::AtLeast(1.0));
    let history = History::read(history)?;
    report.headline("messages of the load", history.customer_messages.len() as f64, "messages");
    // A killed node cannot answer the requests that it has just received. Clients retry them.
    let near_kills: Vec<Span> = kills
        .iter()
        .map(|kill| Span { from: kill.span.from - micros(PAUSE_AFTER_STEP), to: kill.span.to })
        .collect();
    let failed: Vec<_> = history
        .failures
        .iter()
        .filter(|failure| {
            failure.reason != "no answer" || !near_kills.iter().any(|span| span.contains(failure.at))
        })
        .map(|failure| format!("{failure:?}"))
        .collect();
    expect_none(report, "failed requests of the load", &failed);
    Ok(history)
}

fn check_reports(cluster: &Cluster, key: &str, tally: &Tally, report: &mut Report) -> anyhow::Result<()> {
    let plan = &cluster.plan;
    ReportCheck { plan, staff: &Api::staff(plan, key), key, tally }.evaluate(report)
}

fn check_nodes(operator: &Operator, kills: &[Kill], report: &mut Report) -> anyhow::Result<()> {
    expect_none(report, "quarantined journals", &operator.quarantine_reports()?);
    let evictions: Vec<_> = logs::read(operator.cluster())?
        .into_iter()
        .filter(|entry| entry.message == logs::EVICTION_PROPOSED_LOG)
        .filter(|entry| {
            !kills.iter().any(|kill| kill.node == entry.evicted_peer && kill.span.contains(entry.at))
        })
        .map(|entry| format!("n{} proposed to evict {}: {}", entry.node, entry.evicted_peer, entry.reason))
        .collect();
    expect_none(report, "evictions", &evictions);
    let mut errors = Vec::new();
    for node in operator.cluster().nodes() {
        let log = String::from_utf8_lossy(&std::fs::read(node.log_path())?).into_owned();
        let lines =
            log.lines().filter(|line| line.contains("\"level\":\"ERROR\"") || line.contains("panicked"));
        errors.extend(lines.map(|line| format!("{}: {line}", node.slot.name())));
    }
    expect_none(report, "errors in the logs", &errors);
    Ok(())
}
