//! `bench floor`: measures the cost of the journal by comparing a node on Cassandra with a baseline server
//! (the "floor"). The baseline uses the same HTTP stack, client and driver, but runs only one prepared insert
//! per send. The two servers are measured in alternating rounds, so that both see the same machine load.

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{
    Cluster, ClusterLayout, CommitLog, Compilers, KillGuard, Settings, Version,
};
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::{Wait, now};
use holdfast_testkit::{node, ports};
use serde_json::Value;

use super::server::{Center, Server};
use super::{bench_dir, build_helper, existing_file, holdfast_binary};
use crate::machine::{self, cpu_secs, total_cpu_secs};
use crate::report::{Bound, Report, median, paired_ratios};

const START_TIMEOUT: Duration = Duration::from_secs(30);
/// The turns of each server before the first round. Cassandra's JIT compiler needs about three minutes.
const WARM_UP_TURNS: usize = 3;
const WARM_UP_TURN_SECS: u64 = 30;
/// Configuration that effectively disables the session timers. Each round leaves its sessions open. With the
/// default timers, the node would later mark the customers as absent and close the sessions. Those writes
/// would slow Cassandra down during the baseline's rounds.
const NO_TIMERS_TOML: &str = "\n[service.default.timers]\nabsent_after = \"2000h\"\nleave_after = \"3000h\"\n\
                         longest_wait = \"4000h\"\nidle_alert_after = \"4000h\"\n";

/// Compare the cost of a send on a node and on a minimal baseline server. Both use Cassandra.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Rounds for each value of --sessions; the limits apply to the medians of the rounds
    #[arg(long, default_value_t = 5)]
    rounds: usize,
    /// Seconds per round
    #[arg(long, default_value_t = 8)]
    seconds: u64,
    /// Concurrent sessions, each with one send in flight
    #[arg(long, value_delimiter = ',', default_value = "1,10,100,400")]
    sessions: Vec<u64>,
    /// Message size in bytes
    #[arg(long, default_value_t = 100)]
    size: u64,
    /// Number of Cassandra servers
    #[arg(long, default_value_t = 3)]
    nodes: u8,
    /// Use this build of benches/floor, instead of building the program
    #[arg(long, value_name = "FILE")]
    baseline: Option<PathBuf>,
}

#[derive(Default)]
struct Round {
    rate: f64,
    p50: f64,
    p99: f64,
    /// Microseconds of server CPU per send.
    server_cpu_us: f64,
    /// Microseconds of CPU per send: `stores` for the Cassandra servers, and `machine_cpu_us` for the whole
    /// machine.
    store_cpu_us: f64,
    machine_cpu_us: f64,
    fence_checks: f64,
    rows_per_request: f64,
    /// The stored size of keys and values, in bytes per byte of message text.
    stored_bytes_per_byte: f64,
    /// The percentage of a core that the idle node used during a baseline round.
    idle_node_percent: f64,
    /// The round's duration, including the warm-up.
    seconds: f64,
    /// The number of sends, including the warm-up.
    sends: f64,
}

struct Setup {
    program: PathBuf,
    contact_points: String,
    node: Server,
    floor: BaselineServer,
    cluster: KillGuard,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let mut report = Report::new("floor");
    let program = args.baseline.as_deref().map_or_else(|| build_helper("floor"), existing_file)?;
    machine::note_load(&mut report)?;
    let setup = Setup::prepare(program, args.nodes)?;
    // Warm up Cassandra's JIT compiler with the statements of both the node and the baseline.
    for _ in 0..WARM_UP_TURNS {
        setup.run_sends(&setup.node.public_url(), (100, WARM_UP_TURN_SECS, args.size))?;
        setup.run_sends(&setup.floor.url, (100, WARM_UP_TURN_SECS, args.size))?;
    }
    for sessions in &args.sessions {
        measure_concurrency(args, *sessions, &setup, &mut report)?;
    }
    Ok(report)
}

fn measure_concurrency(args: &Args, sessions: u64, setup: &Setup, report: &mut Report) -> anyhow::Result<()> {
    let mut ours = Vec::new();
    let mut floors = Vec::new();
    let mut bare = Vec::new();
    for number in 1..=args.rounds {
        let workload = (sessions, args.seconds, args.size);
        // JIT compilation makes Cassandra faster over time, so the two servers take turns to run first.
        if number % 2 == 1 {
            ours.push(setup.node_round(workload)?);
            floors.push(setup.floor_round(workload)?);
        } else {
            floors.push(setup.floor_round(workload)?);
            ours.push(setup.node_round(workload)?);
        }
        bare.push(setup.measure_driver(sessions, args.seconds.min(4), args.size)?);
        let node = &ours[number - 1];
        let floor = &floors[number - 1];
        report.note(format!(
            "{sessions} sessions, round {number}: node {:.0}/s p50 {:.2} p99 {:.2} ms {:.0} us CPU \
             (Cassandra {:.0}, all {:.0}), {:.0} fence checks/s, {:.1} rows per request; \
             baseline {:.0}/s p50 {:.2} p99 {:.2} ms {:.0} us CPU (Cassandra {:.0}, all {:.0})",
            node.rate,
            node.p50,
            node.p99,
            node.server_cpu_us,
            node.store_cpu_us,
            node.machine_cpu_us,
            node.fence_checks,
            node.rows_per_request,
            floor.rate,
            floor.p50,
            floor.p99,
            floor.server_cpu_us,
            floor.store_cpu_us,
            floor.machine_cpu_us
        ));
    }
    add_figures(report, sessions, &ours, &floors, &bare);
    Ok(())
}

fn add_figures(report: &mut Report, sessions: u64, ours: &[Round], floors: &[Round], bare: &[[f64; 3]]) {
    let median_of =
        |rounds: &[Round], of: fn(&Round) -> f64| median(&rounds.iter().map(of).collect::<Vec<_>>());
    let named = |figure: &str| format!("{sessions} sessions: {figure}");
    report.headline(named("acknowledged sends"), median_of(ours, |round| round.rate), "1/s");
    report.figure(named("baseline sends"), median_of(floors, |round| round.rate), "1/s");
    let (rate_bound, latency_bound) = match sessions {
        0..100 => (Bound::None, Bound::AtMost(1.0)),
        100..400 => (Bound::AtLeast(1.0), Bound::None),
        400.. => (Bound::AtLeast(1.3), Bound::None),
    };
    let ratios = paired_ratios(ours, floors, |round| round.rate);
    report.ratio(named("throughput relative to the baseline"), ratios, rate_bound);
    report.headline(named("rows per write request"), median_of(ours, |round| round.rows_per_request), "rows");
    let driver: Vec<_> = bare
        .iter()
        .map(|&[write, check, rate]| Round { rate, p50: 1.3 * (write + check) + 0.5, ..Round::default() })
        .collect();
    let ratios = paired_ratios(ours, &driver, |round| round.rate);
    report.ratio(named("throughput relative to inserts without a server"), ratios, Bound::None);
    let ratios = paired_ratios(ours, &driver, |round| round.p50);
    report.ratio(named("p50 relative to 1.3 x (write + fence check) + 0.5 ms"), ratios, latency_bound);
    let [write, fence_check] =
        [0, 1].map(|at| median(&bare.iter().map(|figures: &[f64; 3]| figures[at]).collect::<Vec<_>>()));
    report.headline(named("acknowledgement, p50"), median_of(ours, |round| round.p50), "ms");
    report.figure(named("acknowledgement, p99"), median_of(ours, |round| round.p99), "ms");
    report.figure(named("baseline acknowledgement, p50"), median_of(floors, |round| round.p50), "ms");
    report.figure(named("bare write, p50"), write, "ms");
    report.figure(named("bare fence check, p50"), fence_check, "ms");
    report.figure(named("server CPU per send"), median_of(ours, |round| round.server_cpu_us), "us");
    report.figure(named("baseline CPU per send"), median_of(floors, |round| round.server_cpu_us), "us");
    report.figure(named("Cassandra CPU per send"), median_of(ours, |round| round.store_cpu_us), "us");
    report.figure(
        named("Cassandra CPU per baseline send"),
        median_of(floors, |round| round.store_cpu_us),
        "us",
    );
    report.figure(
        named("node CPU during baseline rounds"),
        median_of(floors, |round| round.idle_node_percent),
        "%",
    );
    report.figure(named("fence checks"), median_of(ours, |round| round.fence_checks), "1/s");
    report.figure(
        named("stored per byte of text"),
        median_of(ours, |round| round.stored_bytes_per_byte),
        "ratio",
    );
}

impl Setup {
    fn prepare(program: PathBuf, nodes: u8) -> anyhow::Result<Self> {
        let cluster = Cluster::start_guarded(
            ClusterLayout { first_octet: 201 },
            Settings {
                compilers: Compilers::Both,
                commitlog: CommitLog::Group,
                ..Settings::with_nodes(nodes, Version::V5_0)
            },
        )?;
        let contact_points = cluster.contact_points();
        let settings = [
            ("HOLDFAST_STORE__KIND", "cassandra"),
            ("HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS", &*contact_points),
            ("HOLDFAST_STORE__CASSANDRA__DATACENTER", "datacenter1"),
        ];
        let mut schema = Command::new(holdfast_binary());
        schema.args(["schema", "apply", "--replication", &format!("datacenter1:{nodes}")]).envs(settings);
        ensure!(schema.status()?.success(), "the schema cannot be applied");
        let center = Center::write("floor", 1, 10)?;
        std::fs::write(&center.file, std::fs::read_to_string(&center.file)? + NO_TIMERS_TOML)?;
        let node = Server::start_with(&bench_dir().join("floor"), &center, (true, &settings))?;
        let floor = BaselineServer::start(&program, &contact_points)?;
        Ok(Self { program, contact_points, node, floor, cluster })
    }

    fn run_helper(&self, words: &[&str]) -> anyhow::Result<Value> {
        let output = Command::new(&self.program).args(words).stderr(Stdio::inherit()).output()?;
        ensure!(output.status.success(), "the baseline server failed: {words:?}");
        Ok(serde_json::from_slice(&output.stdout)?)
    }

    fn run_sends(&self, url: &str, (sessions, seconds, size): (u64, u64, u64)) -> anyhow::Result<Value> {
        let numbers = [sessions, seconds, size].map(|number| number.to_string());
        self.run_helper(&["send", url, &numbers[0], &numbers[1], &numbers[2]])
    }

    /// Measures the Cassandra driver without a server. Returns three values: the median latency of writes
    /// (ms), the median latency of fence checks (ms), and the writes per second.
    fn measure_driver(&self, concurrency: u64, seconds: u64, size: u64) -> anyhow::Result<[f64; 3]> {
        let numbers = [concurrency, seconds, size].map(|number| number.to_string());
        let output =
            self.run_helper(&["bare", &self.contact_points, &numbers[0], &numbers[1], &numbers[2]])?;
        Ok([
            number(&output["write"], "p50")?,
            number(&output["look"], "p50")?,
            number(&output["write"], "rate")?,
        ])
    }

    fn node_round(&self, workload: (u64, u64, u64)) -> anyhow::Result<Round> {
        let before = Snapshot::fetch(self.node.ops)?;
        let mut round = self.run_round(&self.node.public_url(), self.node.pid(), workload)?;
        let after = Snapshot::fetch(self.node.ops)?;
        let added = |name: &str, label: &str| after.sum(name, label) - before.sum(name, label);
        round.fence_checks = added("holdfast_looks_total", "") / round.seconds;
        round.stored_bytes_per_byte =
            added("holdfast_cassandra_bytes_total", "") / (round.sends * workload.2 as f64);
        let requests = added("holdfast_cassandra_requests_total", "kind=\"write\"");
        round.rows_per_request = added("holdfast_cassandra_rows_total", "") / requests;
        Ok(round)
    }

    fn floor_round(&self, workload: (u64, u64, u64)) -> anyhow::Result<Round> {
        let before = cpu_secs(self.node.pid())?;
        let round = self.run_round(&self.floor.url, self.floor.process.id(), workload)?;
        Ok(Round {
            idle_node_percent: (cpu_secs(self.node.pid())? - before) * 100.0 / round.seconds,
            ..round
        })
    }

    /// Runs one round. The caller fills in the figures that come from the node.
    fn run_round(&self, url: &str, pid: u32, workload: (u64, u64, u64)) -> anyhow::Result<Round> {
        let before = self.cpu_secs(pid)?;
        let began = now();
        let output = self.run_sends(url, workload)?;
        let after = self.cpu_secs(pid)?;
        let seconds = began.elapsed().as_secs_f64();
        let rate = number(&output, "rate")?;
        let sends = number(&output, "sends")?;
        let [p50, p99] = [number(&output, "p50")?, number(&output, "p99")?];
        let of = |at: usize| (after[at] - before[at]) * 1e6 / sends.max(1.0);
        let [server_cpu_us, store_cpu_us, machine_cpu_us] = [of(0), of(1), of(2)];
        Ok(Round {
            rate,
            p50,
            p99,
            server_cpu_us,
            store_cpu_us,
            machine_cpu_us,
            seconds,
            sends,
            ..Round::default()
        })
    }

    /// CPU seconds used by the process, by the Cassandra servers and by the whole machine.
    fn cpu_secs(&self, pid: u32) -> anyhow::Result<[f64; 3]> {
        let servers = self.cluster.nodes().filter_map(|node| self.cluster.server(node).pid_and_memory());
        let stores = servers.map(|(server, _)| cpu_secs(server)).sum::<anyhow::Result<f64>>()?;
        Ok([cpu_secs(pid)?, stores, total_cpu_secs()?])
    }
}

fn number(output: &Value, name: &str) -> anyhow::Result<f64> {
    output[name].as_f64().with_context(|| format!("no {name} in {output}"))
}

/// The baseline server. Dropping this value kills the process.
struct BaselineServer {
    process: Child,
    url: String,
}

impl BaselineServer {
    fn start(program: &Path, contact_points: &str) -> anyhow::Result<Self> {
        let public = ports::free_address();
        let ops = ports::free_address();
        let data = bench_dir().join("floor-data");
        let mut command = Command::new(program);
        command.arg("serve").arg(data).args([contact_points, &public.to_string(), &ops.to_string()]);
        let process = node::spawn(&mut command, &bench_dir().join("floor-data.log"))?;
        let floor = Self { process, url: format!("http://{public}") };
        Wait::within(START_TIMEOUT).until("the baseline server", || Ok(node::is_ready(ops).then_some(())))?;
        Ok(floor)
    }
}

impl Drop for BaselineServer {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
