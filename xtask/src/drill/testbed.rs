//! One cluster, Cassandra and load, shared by the scenarios with equal requirements.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{
    self, CONTACT_POINTS_VARIABLE, Cluster as Servers, ClusterLayout, Compilers, Settings, Version,
};
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::store::Store;

use super::address::Haproxy;
use super::cut::Partitioner;
use super::observe::cpu_pressure::{CpuPressure, Sampler};
use super::observe::history::History;
use super::observe::logs;
use super::observe::timeline::Timeline;
use super::play::{LoadOptions, LoadProcess};
use super::report::analysis::RoundAnalysis;
use super::scenario::{Scenario, Setup};
use super::scene::clock::{micros, unix_now};
use super::scene::round::Round;
use super::scene::side::SideTraffic;
use super::scene::{Scene, crowd, growth};
use super::{Takeover, drill_dir, silent};
use crate::load::center;

/// The last octet of the address of the first Cassandra server that a drill starts.
const CASSANDRA_LAST_OCTET: u8 = 171;
/// With a warm-up of at least this length, Cassandra uses both JIT compilers.
const FULL_JIT_WARM_UP_MIN: Duration = Duration::from_secs(60);
/// The number of Cassandra servers in the zone scenarios, which lose one.
const ZONE_SERVERS: u8 = 3;
const KEYSPACE_BASE: &str = "drill";

/// Scenarios that can run on the same setup.
#[derive(Debug)]
pub struct Testbed {
    pub setup: Setup,
    /// In the order in which they were requested.
    pub scenarios: Vec<Scenario>,
}

/// The results of a stage.
pub struct Results {
    pub analyses: Vec<RoundAnalysis>,
    /// What the load run's clients recorded.
    pub history: History,
    pub servers: u8,
    /// Whether the load run's verdict was ok, and its text. `None` for the `silent` scenario, which has no
    /// load run.
    pub verdict: Option<(bool, String)>,
    /// The side traffic that was skipped, and why.
    pub skipped: Vec<String>,
    /// The explanation of each round with a long pause.
    pub slow_rounds: Vec<String>,
    pub abort_error: Option<anyhow::Error>,
}

impl Testbed {
    pub fn group_by_setup(scenarios: &[Scenario]) -> Vec<Self> {
        let mut setups: Vec<Setup> = scenarios.iter().map(|scenario| scenario.setup()).collect();
        setups.sort_unstable();
        setups.dedup();
        let of = |setup| scenarios.iter().copied().filter(move |scenario| scenario.setup() == setup);
        setups.into_iter().map(|setup| Self { setup, scenarios: of(setup).collect() }).collect()
    }

    pub fn output_dir(&self) -> PathBuf {
        drill_dir().join(self.setup.name())
    }

    pub fn run(&self, args: &Takeover, binary: &Path, next: Option<&Path>) -> anyhow::Result<Results> {
        let folder = self.output_dir();
        std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
        let server_count = if self.setup == Setup::Zone { ZONE_SERVERS } else { args.cassandra };
        // Dropping `servers` kills them. That happens after the nodes have been dropped.
        let (store, servers) = ensure_store(server_count, Duration::from_secs(args.warm_up))?;
        store.apply_schema(binary, true)?;
        let options = &self.adjusted_load(&args.people);
        let mut plan = self.plan(args, (binary.to_owned(), store))?;
        plan.has_own_group_ids = matches!(self.setup, Setup::Partitionable | Setup::Balanced);
        let partitioner = plan.has_own_group_ids.then(|| Partitioner::install(&plan)).transpose()?;
        let history = folder.join("history.jsonl");
        if self.setup == Setup::IdleClients {
            let (guard, key) = self.start_with_tables(plan, options, "")?;
            return Ok(run_silent_rounds(args, &guard.0, &key));
        }
        if self.setup == Setup::FullRate {
            let (guard, _) = self.start_with_tables(plan, options, "")?;
            return Ok(run_load_rounds(args, &guard.0, options, &history));
        }
        let side = SideTraffic::start(&args.program.simulator_path()?, binary, &folder)?;
        let tables = (self.setup == Setup::Crowd).then(|| crowd::configuration(binary, args.desks));
        let tables = side.configuration.clone() + &tables.transpose()?.unwrap_or_default();
        let (guard, key) = self.start_with_tables(plan, options, &tables)?;
        let servers = servers.as_deref().cloned();
        ensure!(
            servers.is_some() || self.setup != Setup::Zone,
            "this scenario kills Cassandra servers, so it must start its own: unset {CONTACT_POINTS_VARIABLE}"
        );
        let is_balanced = self.setup == Setup::Balanced;
        let balancer = is_balanced.then(|| Haproxy::start(&guard.0.plan, &folder)).transpose()?;
        let load = LoadProcess::start(&guard.0, options, balancer.as_ref(), &history)?;
        let window = Duration::from_secs(args.window);
        let mut scene = Scene {
            load,
            guard,
            balancer,
            partitioner,
            servers,
            next_binary: next.map(Path::to_owned),
            is_next_simulated: args.later.is_none(),
            crowd_desks: args.desks,
            admin_key: key,
            window,
            rounds_per_baseline: args.quiet_every,
            baseline: None,
        };
        let sampler = Sampler::start();
        let (rounds, abort_error) = self.run_rounds(args, &mut scene, &side);
        let pressure = sampler.stop();
        let verdict = Some(scene.load.finish()?);
        let entries = logs::read(&scene.guard.0)?;
        let timeline = Timeline::read(&scene.guard.0, scene.servers.as_ref())?;
        drop((scene.balancer, scene.guard, scene.partitioner));
        let mut history = History::read(&history)?;
        if is_balanced {
            history.use_delivery_times();
        }
        let analyses =
            rounds.iter().map(|round| RoundAnalysis::of(round, &history, &entries, &pressure)).collect();
        let explain = |round: &Round| {
            let name = format!("{}, round {}", round.scenario.name(), round.number);
            timeline.explain(&name, round.fault_window, round.new_terms, &history, &pressure)
        };
        let slow_rounds = rounds.iter().filter_map(explain).collect();
        let skipped = side.skipped;
        Ok(Results { slow_rounds, analyses, history, servers: server_count, verdict, skipped, abort_error })
    }

    fn adjusted_load(&self, requested: &LoadOptions) -> LoadOptions {
        let mut options = requested.clone();
        if self.setup == Setup::Crowd {
            options.sessions = requested.crowd;
            // A socket watches at most 256 conversations.
            options.agents = requested.agents.max(requested.crowd.div_ceil(250));
            options.talkers = requested.talkers.or(Some(requested.crowd.div_ceil(20)));
        }
        if self.setup == Setup::FullRate {
            options.rate = requested.full_rate;
        }
        options
    }

    /// The completed rounds, and the error that prevented the others, if any.
    fn run_rounds(
        &self,
        args: &Takeover,
        scene: &mut Scene,
        side: &SideTraffic,
    ) -> (Vec<Round>, Option<anyhow::Error>) {
        let mut rounds = Vec::new();
        let mut all = || -> anyhow::Result<()> {
            let options = self.adjusted_load(&args.people);
            let talkers = options.talkers.unwrap_or(options.sessions);
            if self.setup == Setup::Crowd {
                scene.load.wait_for_connections(&scene.guard.0, f64::from(options.sessions))?;
            }
            scene.load.wait_for_acks(&scene.guard.0, f64::from(talkers) * 2.0)?;
            eprintln!("--- warm up for {} s", args.warm_up);
            scene.load.wait(Duration::from_secs(args.warm_up))?;
            for scenario in &self.scenarios {
                let name = scenario.name();
                for number in 1..=args.practice {
                    eprintln!("--- {name}, warm-up round {number} of {}", args.practice);
                    scene
                        .run_round(*scenario, number, side)
                        .with_context(|| format!("{name}, practice {number}"))?;
                }
                for number in 1..=args.rounds {
                    eprintln!("--- {name}, round {number} of {}", args.rounds);
                    let round = scene.run_round(*scenario, number, side);
                    let round = round.with_context(|| format!("{name}, round {number}"))?;
                    let took = (round.settled_at - round.fault_window.from) as f64 / 1e6;
                    eprintln!("    settled {took:.1} s after the fault");
                    rounds.push(round);
                }
            }
            Ok(())
        };
        let abort_error = all().err();
        (rounds, abort_error)
    }

    fn plan(&self, args: &Takeover, program: (PathBuf, Store)) -> anyhow::Result<Plan> {
        let needed = self.scenarios.iter().map(|scenario| scenario.nodes_min()).max().unwrap_or(3);
        let nodes = args.nodes.unwrap_or(needed.max(3));
        ensure!(nodes >= needed, "these scenarios need {needed} nodes");
        let mut plan = plan_cluster(self.output_dir().join("cluster"), program, nodes)?;
        let pace = args.write_pace.map(|ms| ("HOLDFAST_STORE__CASSANDRA__WRITE_PACE_MS", ms.to_string()));
        plan.env_vars.extend(pace);
        Ok(plan)
    }

    fn start_with_tables(
        &self,
        plan: Plan,
        options: &LoadOptions,
        tables: &str,
    ) -> anyhow::Result<(KillGuard, String)> {
        let file = plan.folder.with_file_name("center.toml");
        match self.setup {
            Setup::IdleClients => silent::write_center(&plan.binary, &file)?,
            _ => center::write(&plan.binary, &file, options.sessions, options.agents)?,
        }
        std::fs::write(&file, std::fs::read_to_string(&file)? + tables)?;
        start_cluster(plan, &file)
    }
}

/// Plans a new cluster in `home`, after removing any cluster that an earlier drill left there.
pub fn plan_cluster(home: PathBuf, program: (PathBuf, Store), nodes: u8) -> anyhow::Result<Plan> {
    if let Some(leftover) = Plan::load(&home)? {
        // The earlier drill was killed before it could clean up.
        let leftover = Cluster::from_plan(leftover, true);
        leftover.kill_all()?;
        leftover.erase()?;
    }
    Plan::allocate(home, program, nodes)
}

/// Adds an admin key to the configuration in `file`, starts the cluster, and waits until it has settled.
/// Returns the cluster and the key.
pub fn start_cluster(mut plan: Plan, file: &Path) -> anyhow::Result<(KillGuard, String)> {
    let text = std::fs::read_to_string(file)?;
    let key = key::write_with_admin_key(&plan.binary, text, file)?;
    plan.center_file = std::path::absolute(file)?;
    plan.admin_key = Some(key.clone());
    plan.save()?;
    eprintln!("--- start {} nodes; logs: {}/n*/node.log", plan.nodes.len(), plan.folder.display());
    let guard = KillGuard(Cluster::from_plan(plan, true));
    let took = guard.0.up()?;
    eprintln!("    settled after {:.1} s", took.as_secs_f64());
    Ok((guard, key))
}

/// Injects a fault through a node's drill API.
pub fn inject(
    cluster: &Cluster,
    node: u8,
    fault: &serde_json::Value,
    duration: Duration,
) -> anyhow::Result<()> {
    let body = serde_json::json!({ "drill": KEYSPACE_BASE, "harm": fault, "for_ms": duration.as_millis() })
        .to_string();
    let client = holdfast_testkit::http::Client::new(cluster.plan.slot(node)?.ops());
    let response = client.send("POST", "/v1/drill", cluster.plan.admin_key.as_deref(), Some(&body))?;
    ensure!(response.status == 204, "cannot inject {fault}: {} {}", response.status, response.body);
    Ok(())
}

/// Uses the configured Cassandra cluster if there is one, and otherwise starts servers. They get the
/// optimizing JIT compiler, as in production, if `warm_up`, the time before the first measurement, is long
/// enough for it to pay off.
pub fn ensure_store(servers: u8, warm_up: Duration) -> anyhow::Result<(Store, Option<cassandra::KillGuard>)> {
    if let Some(store) = Store::from_env(KEYSPACE_BASE) {
        return Ok((store, None));
    }
    eprintln!("--- start {servers} server(s) of Apache Cassandra");
    let compilers = if warm_up >= FULL_JIT_WARM_UP_MIN { Compilers::Both } else { Compilers::First };
    let settings = Settings { compilers, ..Settings::with_nodes(servers, Version::V5_0) };
    let guard = Servers::start_guarded(ClusterLayout { first_octet: CASSANDRA_LAST_OCTET }, settings)?;
    Ok((Store::on_servers(guard.contact_points(), servers, KEYSPACE_BASE), Some(guard)))
}

/// Runs the rounds of the `silent` scenario. The warm-up uses the same rounds, because no other load makes
/// Cassandra's JIT compile these code paths.
fn run_silent_rounds(args: &Takeover, cluster: &Cluster, key: &str) -> Results {
    let warm = unix_now() + micros(Duration::from_secs(args.warm_up));
    let (mut analyses, mut cold) = (Vec::new(), 0);
    let mut all = || -> anyhow::Result<()> {
        while unix_now() < warm {
            cold += 1;
            eprintln!("--- warm up for {} s with an uncounted round", args.warm_up);
            silent::run_round(cluster, key, cold)?;
        }
        for number in 1..=args.rounds {
            eprintln!("--- {}, round {number} of {}", Scenario::Silent.name(), args.rounds);
            let round = silent::run_round(cluster, key, number)?;
            analyses.push(RoundAnalysis::of(&round, &History::default(), &[], &CpuPressure::default()));
        }
        Ok(())
    };
    let abort_error = all().err();
    Results {
        analyses,
        history: History::default(),
        servers: args.cassandra,
        verdict: None,
        slow_rounds: Vec::new(),
        skipped: Vec::new(),
        abort_error,
    }
}

/// Runs the rounds of the scenario without a fault. Each has its own verdict, and the first failing one is
/// reported.
fn run_load_rounds(args: &Takeover, cluster: &Cluster, options: &LoadOptions, history: &Path) -> Results {
    let mut analyses = Vec::new();
    let mut verdict = (true, String::new());
    let mut abort_error = None;
    for number in 1..=args.rounds {
        eprintln!("--- {}, round {number} of {}", Scenario::FullLoad.name(), args.rounds);
        match growth::run_round(cluster, number, options, history, Duration::from_secs(args.window)) {
            Ok((round, round_verdict)) => {
                analyses.push(RoundAnalysis::of(&round, &History::default(), &[], &CpuPressure::default()));
                verdict = if verdict.0 { round_verdict } else { verdict };
            }
            Err(error) => {
                abort_error = Some(error);
                break;
            }
        }
    }
    Results {
        analyses,
        history: History::default(),
        servers: args.cassandra,
        verdict: Some(verdict),
        slow_rounds: Vec::new(),
        skipped: Vec::new(),
        abort_error,
    }
}
