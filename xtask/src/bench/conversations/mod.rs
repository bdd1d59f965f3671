//! Whole conversations on three nodes and Cassandra: start, routing, ten messages, wrap-up, archive, statistics
//! and search index. Each round has a new keyspace and cluster, and the two releases take turns.

mod client;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{anyhow, ensure};
use holdfast_testkit::api::Api;
use holdfast_testkit::cassandra::{self, ClusterLayout, Compilers, Settings, Version};
use holdfast_testkit::cluster::control::KillGuard;
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::http;
use holdfast_testkit::wait::{Wait, now};

use self::client::Client;
use super::{bench_dir, existing_file, holdfast_binary};
use crate::drill::testbed;
use crate::load::center;
use crate::machine::{self, cpu_secs};
use crate::report::{Bound, Report, median, paired_ratios};

/// The required conversations per CPU second, relative to the baseline.
const SPEEDUP_MIN: f64 = 1.0;
/// The most store requests per conversation on six nodes, relative to three.
const REQUEST_GROWTH_MAX: f64 = 1.2;
/// The most statements for one conversation, without fence checks.
const STATEMENTS_PER_SESSION_MAX: f64 = 120.0;
/// The wait for the statistics and the indexes.
const CATCH_UP_WAIT: Wait = Wait::within(Duration::from_secs(300)).every(500);

/// Whole conversations per CPU second.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The binary of the release to compare with
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,
    /// Instead compare the store requests per conversation on six nodes with those on three
    #[arg(long, conflicts_with = "baseline")]
    six_nodes: bool,
    /// Rounds for each release; the medians are checked
    #[arg(long, default_value_t = 3)]
    rounds: usize,
    /// Uncounted rounds that warm up Cassandra
    #[arg(long, default_value_t = 1)]
    warm_up: usize,
    /// Concurrent conversations
    #[arg(long, default_value_t = 60)]
    clients: usize,
    /// Conversations of each client in a round
    #[arg(long, default_value_t = 10)]
    each: usize,
    /// Milliseconds before each of a conversation's 13 steps
    #[arg(long, default_value_t = 300)]
    think: u64,
    /// Cassandra servers
    #[arg(long, default_value_t = 3)]
    servers: u8,
}

/// What is counted, and its unit. The first two are summed for the result.
const FIGURES: [(&str, &str); 5] = [
    ("node CPU", "ms"),
    ("Cassandra CPU", "ms"),
    ("statements", "count"),
    ("requests", "count"),
    ("fence checks", "count"),
];

/// The values of [`FIGURES`].
type Figures = [f64; 5];

pub fn run(args: &Args) -> anyhow::Result<Report> {
    ensure!(
        args.rounds > 0 && args.clients > 0 && args.each > 0,
        "--rounds, --clients and --each must be positive"
    );
    let mut report = Report::new("conversations");
    let mut releases = vec![("this build", holdfast_binary(), 3, Vec::new())];
    if let Some(baseline) = &args.baseline {
        releases.push(("baseline", existing_file(baseline)?, 3, Vec::new()));
    } else if args.six_nodes {
        releases.push(("six nodes", holdfast_binary(), 6, Vec::new()));
    }
    machine::note_load(&mut report)?;
    let settings =
        Settings { compilers: Compilers::Both, ..Settings::with_nodes(args.servers, Version::V5_0) };
    let servers = cassandra::Cluster::start_guarded(ClusterLayout { first_octet: 201 }, settings)?;
    for _ in 0..args.warm_up {
        run_round(args, &holdfast_binary(), 3, &servers)?;
    }
    for number in 0..args.rounds {
        // Cassandra speeds up as its JIT compiles, so neither release always runs second.
        for turn in 0..releases.len() {
            let at = (number + turn) % releases.len();
            let (name, binary, node_count, rounds) = &mut releases[at];
            let figures = run_round(args, binary, *node_count, &servers)?;
            let [nodes, store, statements, ..] = figures;
            report.note(format!(
                "{name}: {nodes:.1} ms on the nodes, {store:.1} ms on Cassandra, {statements:.0} statements"
            ));
            rounds.push(figures);
        }
    }
    for (index, (name, _, _, rounds)) in releases.iter().enumerate() {
        for (at, (figure, unit)) in FIGURES.into_iter().enumerate() {
            let value = median(&rounds.iter().map(|figures| figures[at]).collect::<Vec<_>>());
            let bound = if figure == "statements" && index == 0 {
                Bound::AtMost(STATEMENTS_PER_SESSION_MAX)
            } else {
                Bound::None
            };
            report.bounded(format!("{name}: {figure} per conversation"), value, unit, bound);
        }
        let rate = median(&rounds.iter().map(conversations_per_cpu_sec).collect::<Vec<_>>());
        report.headline(format!("{name}: conversations per CPU second"), rate, "1/s");
    }
    match &releases[..] {
        [(.., three), (.., six)] if args.six_nodes => {
            let ratios = paired_ratios(six, three, |[.., requests, checks]| requests + checks);
            let bound = Bound::AtMost(REQUEST_GROWTH_MAX);
            report.ratio("requests and fence checks, six nodes relative to three", ratios, bound);
        }
        [(.., ours), (.., baseline)] => {
            let ratios = paired_ratios(ours, baseline, conversations_per_cpu_sec);
            report.ratio("relative to the baseline", ratios, Bound::AtLeast(SPEEDUP_MIN));
        }
        _ => {}
    }
    Ok(report)
}

fn conversations_per_cpu_sec([nodes, store, ..]: &Figures) -> f64 {
    1e3 / (nodes + store)
}

/// The cost of one conversation, including the nodes' polling in the meantime.
fn run_round(
    args: &Args,
    binary: &Path,
    node_count: u8,
    servers: &cassandra::Cluster,
) -> anyhow::Result<Figures> {
    let nodes = Nodes::start(args, binary, node_count, servers)?;
    let slots = nodes.cluster.0.plan.nodes.iter().cycle().take(args.clients).enumerate();
    let mut clients =
        slots.map(|(number, slot)| Client::sign_in(number, *slot)).collect::<Result<Vec<_>, _>>()?;
    let count = args.clients * args.each;
    let think = Duration::from_millis(args.think);
    let before = nodes.counters(servers)?;
    let began = now();
    std::thread::scope(|scope| {
        let mut threads = Vec::new();
        for client in &mut clients {
            threads.push(scope.spawn(move || client.run(args.each, think)));
        }
        threads.into_iter().try_for_each(|thread| thread.join().map_err(|_| anyhow!("a client panicked"))?)
    })?;
    nodes.wait_until_caught_up(count as u64)?;
    let after = nodes.counters(servers)?;
    eprintln!("    {count} conversations in {:.0} s", began.elapsed().as_secs_f64());
    nodes.cluster.0.stop_all()?;
    Ok(std::array::from_fn(|at| (after[at] - before[at]) / count as f64))
}

struct Nodes {
    cluster: KillGuard,
    /// A supervisor's API key.
    api_key: String,
}

impl Nodes {
    fn start(args: &Args, binary: &Path, count: u8, servers: &cassandra::Cluster) -> anyhow::Result<Self> {
        let store = Store::on_servers(servers.contact_points(), args.servers, "conversations");
        store.apply_schema(binary, true)?;
        let plan =
            testbed::plan_cluster(bench_dir().join("conversations"), (binary.to_owned(), store), count)?;
        let (key, key_hash) = key::generate(binary)?;
        let file = bench_dir().join("conversations.toml");
        std::fs::write(
            &file,
            client::center_config(args.clients, &center::password_hash(binary)?, &key_hash),
        )?;
        Ok(Self { cluster: testbed::start_cluster(plan, &file)?.0, api_key: key })
    }

    fn counters(&self, servers: &cassandra::Cluster) -> anyhow::Result<Figures> {
        let mut node_cpu = 0.0;
        let mut statements = 0.0;
        let mut requests = 0.0;
        let mut checks = 0.0;
        for node in self.cluster.0.nodes() {
            let metrics = node.snapshot()?;
            let sent =
                |kind: &str| metrics.sum("holdfast_cassandra_requests_total", &format!("kind=\"{kind}\""));
            node_cpu += cpu_secs(node.pid_and_memory().ok_or_else(|| anyhow!("a node has exited"))?.0)?;
            statements += sent("read") + sent("claim") + metrics.sum("holdfast_cassandra_rows_total", "");
            requests += sent("read") + sent("claim") + sent("write");
            checks += sent("look");
        }
        let processes = servers.nodes().filter_map(|node| servers.server(node).pid_and_memory());
        let store_cpu = processes.map(|(pid, _)| cpu_secs(pid)).sum::<anyhow::Result<f64>>()?;
        Ok([node_cpu * 1e3, store_cpu * 1e3, statements, requests, checks])
    }

    /// Waits until every node's index and the statistics have all conversations.
    fn wait_until_caught_up(&self, count: u64) -> anyhow::Result<()> {
        for slot in &self.cluster.0.plan.nodes {
            let staff = Api::retrying_busy(http::Client::new(slot.staff()), &self.api_key);
            let found = CATCH_UP_WAIT.retry("the search index", || {
                let found = staff.get("/v1/records?channel=web&state=closed&limit=1")?;
                ensure!(found["total"] == count, "{} of {count} are indexed", found["total"]);
                Ok(found)
            })?;
            let year = found["records"][0]["started"].as_str().and_then(|time| time.get(..4));
            let year = year.ok_or_else(|| anyhow!("a record has no start time"))?;
            CATCH_UP_WAIT.retry("the statistics", || {
                let report = staff
                    .get(&format!("/v1/statistics?from={year}-01-01&to={year}-12-31&metrics=handled"))?;
                let handled = &report["total"]["metrics"]["handled"];
                ensure!(*handled == count, "{handled} of {count} are counted");
                Ok(())
            })?;
        }
        Ok(())
    }
}
