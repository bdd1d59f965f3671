//! `cargo xtask drill overload`: finds the capacity of three nodes, and offers three times as many new
//! conversations while `holdfast load` keeps other chats running. The second surge also loses a node. Before
//! them, one client floods its conversation.

mod visitors;

use std::net::SocketAddr;
use std::ops::Range;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::wait::pause;

use self::visitors::{Visitor, Visits};
use super::observe::history::History;
use super::play::{LoadOptions, LoadProcess};
use super::scene::clock::{micros, unix_now};
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::load::center;
use crate::machine;
use crate::report::{Bound, Report};

/// The concurrent conversations with which the capacity is measured, each for [`WINDOW`].
const CONCURRENCY_STEPS: [usize; 2] = [48, 144];
const VISITORS_MAX: usize = 1_500;
/// The connections of the client that floods.
const FLOOD_CONNECTIONS: usize = 200;
const WINDOW: Duration = Duration::from_secs(4);
const SURGE: Duration = Duration::from_secs(20);
/// The start of a surge, in which the nodes must notice it. Its latency is reported separately.
const SURGE_ONSET: Duration = Duration::from_secs(5);
const RECOVERY: Duration = Duration::from_secs(10);
/// How many completed and rejected visits of a surge are verified.
const VERIFIED_VISITS: usize = 200;

/// Offer three times the capacity, alone and with a node killed.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The offered load, as a multiple of the capacity
    #[arg(long, default_value_t = 3, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=20))]
    times: u8,
    /// Seconds of warm-up
    #[arg(long, default_value_t = 20, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..))]
    warm_up: u64,
    #[command(flatten)]
    program: BinaryChoice,
}

/// One surge and the recovery after it.
struct Surge {
    name: &'static str,
    began: u64,
    visits: Visits,
}

impl Surge {
    fn span(&self, from: Duration, to: Duration) -> Range<u64> {
        self.began + micros(from)..self.began + micros(to)
    }
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let binary = args.program.path()?;
    let folder = drill_dir().join("overload");
    std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
    let mut report = Report::new("overload");
    machine::note_load(&mut report)?;
    let (store, _servers) = testbed::ensure_store(1, Duration::from_secs(args.warm_up))?;
    store.apply_schema(&binary, true)?;
    let options = LoadOptions {
        sessions: 100,
        rate: 50.0,
        agents: 5,
        crowd: 0,
        talkers: None,
        full_rate: 0.0,
        transport: "ws".into(),
    };
    let file = folder.join("center.toml");
    center::write(&binary, &file, options.sessions, options.agents)?;
    std::fs::write(&file, std::fs::read_to_string(&file)? + visitors::CONFIGURATION)?;
    let (guard, _) =
        testbed::start_cluster(testbed::plan_cluster(folder.join("cluster"), (binary, store), 3)?, &file)?;
    let cluster = &guard.0;
    let nodes: Vec<SocketAddr> = cluster.plan.nodes.iter().map(|slot| slot.public()).collect();
    let history = folder.join("history.jsonl");
    let mut load = LoadProcess::start(cluster, &options, None, &history)?;
    load.wait_for_acks(cluster, 4.0 * f64::from(options.sessions))?;
    let healthy = unix_now()..unix_now() + micros(WINDOW);
    load.wait(WINDOW)?;

    let peak = measure_capacity(&nodes, Duration::from_secs(args.warm_up))?;
    report.headline("capacity", peak, "writes/s");
    let memory = peak_memory(cluster)?;
    eprintln!("--- one client floods its conversation for {RECOVERY:?}");
    let flooded = unix_now()..unix_now() + micros(RECOVERY);
    let requests = visitors::flood(&nodes, FLOOD_CONNECTIONS, RECOVERY)?;
    report.headline("flood: requests of one client", requests as f64 / RECOVERY.as_secs_f64(), "/s");
    let rate = f64::from(args.times) * peak / visitors::WRITES_PER_VISIT as f64;
    let surges = [run_surge(cluster, &nodes, rate, false)?, run_surge(cluster, &nodes, rate, true)?];
    let growth = (peak_memory(cluster)? - memory) / 1e6;
    let (is_ok, verdict) = load.finish()?;
    report.note(format!("running chats: {verdict}"));
    report.bounded("running chats: load verdict is ok", f64::from(u8::from(is_ok)), "", Bound::AtLeast(1.0));
    report.bounded("growth of a node's peak memory", growth, "MB", Bound::AtMost(256.0));

    let history = History::read(&history)?;
    let healthy_p99_ms = p99_ms(&history, &healthy);
    report.headline("healthy: p99 of running chats", healthy_p99_ms, "ms");
    report.bounded("flood: p99 of running chats", p99_ms(&history, &flooded), "ms", Bound::AtMost(500.0));
    for surge in &surges {
        add_figures(&mut report, surge, &history, peak, healthy_p99_ms);
        verify(&mut report, surge, &nodes)?;
    }
    report.finish(&folder, true)?;
    Ok(report)
}

/// The most writes per second that visitors achieve who wait for each other.
fn measure_capacity(nodes: &[SocketAddr], warm_up: Duration) -> anyhow::Result<f64> {
    eprintln!("--- warm up for {warm_up:?}, and find the capacity");
    visitors::run_visitors(nodes, CONCURRENCY_STEPS[0], None, warm_up)?;
    CONCURRENCY_STEPS.into_iter().try_fold(0.0, |peak: f64, connections| {
        let span = unix_now()..unix_now() + micros(WINDOW);
        Ok(peak.max(throughput(&visitors::run_visitors(nodes, connections, None, WINDOW)?, &span)))
    })
}

fn run_surge(cluster: &Cluster, nodes: &[SocketAddr], rate: f64, kills_node: bool) -> anyhow::Result<Surge> {
    let name = if kills_node { "node killed" } else { "alone" };
    eprintln!("--- {name}: {rate:.0} new conversations a second for {SURGE:?}");
    let began = unix_now();
    let visits = std::thread::scope(|scope| {
        let visits = scope.spawn(|| visitors::run_visitors(nodes, VISITORS_MAX, Some(rate), SURGE));
        if kills_node {
            pause(SURGE_ONSET);
            cluster.node(3)?.kill()?;
        }
        visits.join().ok().context("the surge panicked")?
    })?;
    // One more second lets the last sends of the window complete.
    let end = began + micros(SURGE + RECOVERY + WINDOW + Duration::from_secs(1));
    pause(Duration::from_micros(end.saturating_sub(unix_now())));
    Ok(Surge { name, began, visits })
}

fn add_figures(report: &mut Report, surge: &Surge, history: &History, peak: f64, healthy_p99_ms: f64) {
    let Surge { name, visits, .. } = surge;
    let steady = surge.span(SURGE_ONSET, SURGE);
    let arrived = visits.completed_sessions.len() + visits.rejected_keys.len();
    let offered = (arrived * visitors::WRITES_PER_VISIT) as f64 / SURGE.as_secs_f64() / peak;
    report.headline(format!("{name}: offered load"), offered, "x capacity");
    report.headline(format!("{name}: rejected visitors"), visits.rejected_keys.len() as f64, "");
    let share = 100.0 * throughput(visits, &steady) / peak;
    report.bounded(format!("{name}: throughput"), share, "% of peak", Bound::AtLeast(80.0));
    let onset = p99_ms(history, &surge.span(Duration::ZERO, SURGE_ONSET));
    report.headline(format!("{name}: p99 of running chats, first {SURGE_ONSET:?}"), onset, "ms");
    report.bounded(
        format!("{name}: p99 of running chats"),
        p99_ms(history, &steady),
        "ms",
        Bound::AtMost(500.0),
    );
    let after = p99_ms(history, &surge.span(SURGE + RECOVERY, SURGE + RECOVERY + WINDOW));
    let limit = Bound::AtMost((2.0 * healthy_p99_ms).max(100.0));
    report.bounded(format!("{name}: p99 {RECOVERY:?} after the surge"), after, "ms", limit);
}

/// Reads a sample of the conversations, and repeats a sample of the rejected creations.
fn verify(report: &mut Report, surge: &Surge, nodes: &[SocketAddr]) -> anyhow::Result<()> {
    fn sample<T>(all: &[T]) -> impl Iterator<Item = &T> {
        all.iter().step_by(all.len() / VERIFIED_VISITS + 1)
    }
    let mut visitor = Visitor::new(nodes, 0);
    let (mut damaged, mut stored) = (0_u32, 0_u32);
    for conversation in sample(&surge.visits.completed_sessions) {
        damaged += u32::from(!visitor.is_intact(conversation)?);
    }
    for key in sample(&surge.visits.rejected_keys) {
        stored += u32::from(visitor.was_stored(key)?);
    }
    let name = surge.name;
    report.bounded(
        format!("{name}: visitors' transcripts that differ"),
        damaged.into(),
        "",
        Bound::AtMost(0.0),
    );
    report.bounded(format!("{name}: rejected but stored"), stored.into(), "", Bound::AtMost(0.0));
    Ok(())
}

fn throughput(visits: &Visits, span: &Range<u64>) -> f64 {
    visits.ack_times.iter().filter(|at| span.contains(at)).count() as f64 * 1e6
        / (span.end - span.start) as f64
}

/// Of the messages that were due in the span, in milliseconds.
fn p99_ms(history: &History, span: &Range<u64>) -> f64 {
    let due = history.customer_messages.iter().filter(|message| span.contains(&message.scheduled_at));
    let mut pauses: Vec<f64> = due.map(|message| message.pause_ms()).collect();
    pauses.sort_by(f64::total_cmp);
    pauses.get(pauses.len() * 99 / 100).copied().unwrap_or(f64::INFINITY)
}

/// The highest of the nodes that are never killed, in bytes.
fn peak_memory(cluster: &Cluster) -> anyhow::Result<f64> {
    [1, 2].into_iter().try_fold(0.0, |peak: f64, number| {
        let (pid, _) = cluster.node(number)?.pid_and_memory().context("a node has ended")?;
        Ok(peak.max(machine::peak_resident_bytes(pid)?))
    })
}
