//! One cluster, Cassandra and load, shared by the scenarios with equal requirements.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{
    self, Cluster as Servers, ClusterLayout, Compilers, Settings, VARIABLE, Version,
};
use holdfast_testkit::cluster::control::{Cluster, Guard};
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::store::Store;

use super::address::Haproxy;
use super::cut::Cuts;
use super::observe::cpu_pressure::{CpuPressure, Sampler};
use super::observe::history::History;
use super::observe::logs;
use super::observe::timeline::Timeline;
use super::play::{LoadProcess, People};
use super::report::analysis::RoundAnalysis;
use super::scenario::{Scenario, Setup};
use super::scene::clock::{micros, unix};
use super::scene::round::Round;
use super::scene::side::Side;
use super::scene::{Scene, crowd, growth};
use super::{Takeover, folder, silent};
use crate::load::center;

/// The last octet of the address of the first Cassandra server that a drill starts.
const FIRST: u8 = 171;
/// With a warm-up of at least this length, Cassandra uses both JIT compilers.
const LONG: Duration = Duration::from_secs(60);
/// The number of Cassandra servers in the zone scenarios, which lose one.
const ZONES: u8 = 3;
/// The keyspace name is derived from this.
const NAME: &str = "drill";

/// Scenarios that can run on the same setup.
#[derive(Debug)]
pub struct Testbed {
    /// The setup that they need.
    pub setup: Setup,
    /// In the order in which they were requested.
    pub scenarios: Vec<Scenario>,
}

/// The results of a stage.
pub struct Results {
    /// The analysis of each round.
    pub analyses: Vec<RoundAnalysis>,
    /// What the load run's clients recorded.
    pub history: History,
    /// The number of Cassandra servers.
    pub servers: u8,
    /// Whether the load run's verdict was ok, and its text. `None` for the `silent` scenario, which has no
    /// load run.
    pub verdict: Option<(bool, String)>,
    /// The side traffic that was skipped, and why.
    pub skipped: Vec<String>,
    /// The explanation of each round with a long pause.
    pub slow_rounds: Vec<String>,
    /// The error that aborted the stage.
    pub broken: Option<anyhow::Error>,
}

impl Testbed {
    /// Groups scenarios by the setup that they need.
    pub fn all(scenarios: &[Scenario]) -> Vec<Self> {
        let mut setups: Vec<Setup> = scenarios.iter().map(|scenario| scenario.setup()).collect();
        setups.sort_unstable();
        setups.dedup();
        let of = |setup| scenarios.iter().copied().filter(move |scenario| scenario.setup() == setup);
        setups.into_iter().map(|setup| Self { setup, scenarios: of(setup).collect() }).collect()
    }

    /// The directory for its logs and results.
    pub fn folder(&self) -> PathBuf {
        folder().join(self.setup.name())
    }

    /// Runs all rounds of its scenarios.
    pub fn play(&self, args: &Takeover, binary: &Path, next: Option<&Path>) -> anyhow::Result<Results> {
        let folder = self.folder();
        std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
        let least = if self.setup == Setup::Zone { ZONES } else { args.cassandra };
        // Dropping `servers` kills them. That happens after the nodes have been dropped.
        let (store, servers) = store(least, Duration::from_secs(args.warm_up))?;
        store.prepare(binary, true)?;
        let people = &self.people(&args.people);
        let mut plan = self.plan(args, (binary.to_owned(), store))?;
        plan.apart = matches!(self.setup, Setup::Cuts | Setup::Address);
        let cuts = plan.apart.then(|| Cuts::begin(&plan)).transpose()?;
        let history = folder.join("history.jsonl");
        if self.setup == Setup::Silence {
            let (guard, key) = self.settle(plan, people, "")?;
            return Ok(silence(args, &guard.0, &key));
        }
        if self.setup == Setup::Load {
            let (guard, _) = self.settle(plan, people, "")?;
            return Ok(load(args, &guard.0, people, &history));
        }
        let side = Side::start(&args.program.simulator()?, binary, &folder)?;
        let tables = (self.setup == Setup::Crowd).then(|| crowd::configuration(binary, args.desks));
        let tables = side.configuration.clone() + &tables.transpose()?.unwrap_or_default();
        let (guard, key) = self.settle(plan, people, &tables)?;
        let servers = servers.as_deref().cloned();
        ensure!(
            servers.is_some() || self.setup != Setup::Zone,
            "this scenario kills Cassandra servers, so it must start its own: unset {VARIABLE}"
        );
        let one = self.setup == Setup::Address;
        let address = one.then(|| Haproxy::open(&guard.0.plan, &folder)).transpose()?;
        let play = LoadProcess::start(&guard.0, (people, address.as_ref()), &history)?;
        let window = Duration::from_secs(args.window);
        let mut scene = Scene {
            play,
            guard,
            address,
            cuts,
            servers,
            next: next.map(Path::to_owned),
            next_pretends: args.later.is_none(),
            desks: args.desks,
            key,
            window,
            quiet_every: args.quiet_every,
            quiet: None,
        };
        let sampler = Sampler::start();
        let (rounds, broken) = self.rounds(args, &mut scene, &side);
        let pressure = sampler.stop();
        let verdict = Some(scene.play.end()?);
        let entries = logs::read(&scene.guard.0)?;
        let timeline = Timeline::read(&scene.guard.0, scene.servers.as_ref())?;
        drop((scene.address, scene.guard, scene.cuts));
        let mut history = History::read(&history)?;
        if one {
            history.use_delivery_times();
        }
        let analyses =
            rounds.iter().map(|round| RoundAnalysis::of(round, (&history, &entries), &pressure)).collect();
        let explain = |round: &Round| {
            let name = format!("{}, round {}", round.scenario.name(), round.number);
            timeline.explain((&name, round.fault, round.new_terms), &history, &pressure)
        };
        let slow_rounds = rounds.iter().filter_map(explain).collect();
        Ok(Results { slow_rounds, analyses, history, servers: least, verdict, skipped: side.skipped, broken })
    }

    /// The requested load, adjusted for this setup.
    fn people(&self, requested: &People) -> People {
        let mut people = requested.clone();
        if self.setup == Setup::Crowd {
            people.sessions = requested.crowd;
            // A socket watches at most 256 conversations.
            people.agents = requested.agents.max(requested.crowd.div_ceil(250));
            people.talkers = requested.talkers.or(Some(requested.crowd.div_ceil(20)));
        }
        if self.setup == Setup::Load {
            people.rate = requested.full_rate;
        }
        people
    }

    /// The completed rounds, and the error that prevented the others, if any.
    fn rounds(&self, args: &Takeover, scene: &mut Scene, side: &Side) -> (Vec<Round>, Option<anyhow::Error>) {
        let mut rounds = Vec::new();
        let mut all = || -> anyhow::Result<()> {
            let people = self.people(&args.people);
            let talkers = people.talkers.unwrap_or(people.sessions);
            if self.setup == Setup::Crowd {
                scene.play.wait_for_connections(&scene.guard.0, f64::from(people.sessions))?;
            }
            scene.play.acknowledges(&scene.guard.0, f64::from(talkers) * 2.0)?;
            eprintln!("--- warm up for {} s", args.warm_up);
            scene.play.wait(Duration::from_secs(args.warm_up))?;
            for scenario in &self.scenarios {
                let name = scenario.name();
                for number in 1..=args.practice {
                    eprintln!("--- {name}, warm-up round {number} of {}", args.practice);
                    scene
                        .round(*scenario, number, side)
                        .with_context(|| format!("{name}, practice {number}"))?;
                }
                for number in 1..=args.rounds {
                    eprintln!("--- {name}, round {number} of {}", args.rounds);
                    let round = scene.round(*scenario, number, side);
                    let round = round.with_context(|| format!("{name}, round {number}"))?;
                    let took = (round.settled - round.fault.from) as f64 / 1e6;
                    eprintln!("    settled {took:.1} s after the fault");
                    rounds.push(round);
                }
            }
            Ok(())
        };
        let broken = all().err();
        (rounds, broken)
    }

    fn plan(&self, args: &Takeover, program: (PathBuf, Store)) -> anyhow::Result<Plan> {
        let needed = self.scenarios.iter().map(|scenario| scenario.nodes()).max().unwrap_or(3);
        let nodes = args.nodes.unwrap_or(needed.max(3));
        ensure!(nodes >= needed, "these scenarios need {needed} nodes");
        let mut plan = draw(self.folder().join("cluster"), program, nodes)?;
        let pace = args.write_pace.map(|ms| ("HOLDFAST_STORE__CASSANDRA__WRITE_PACE_MS", ms.to_string()));
        plan.variables.extend(pace);
        Ok(plan)
    }

    /// Starts the cluster, with `tables` added to the contact center.
    fn settle(&self, plan: Plan, people: &People, tables: &str) -> anyhow::Result<(Guard, String)> {
        let file = plan.folder.with_file_name("center.toml");
        match self.setup {
            Setup::Silence => silent::center(&plan.binary, &file)?,
            _ => center::write(&plan.binary, &file, (people.sessions, people.agents))?,
        }
        std::fs::write(&file, std::fs::read_to_string(&file)? + tables)?;
        settle(plan, &file)
    }
}

/// Plans a new cluster in `home`, after removing any cluster that an earlier drill left there.
pub fn draw(home: PathBuf, program: (PathBuf, Store), nodes: u8) -> anyhow::Result<Plan> {
    if let Some(leftover) = Plan::kept(&home)? {
        // The earlier drill was killed before it could clean up.
        let leftover = Cluster::of(leftover, true);
        leftover.kill_all()?;
        leftover.erase()?;
    }
    Plan::allocate(home, program, nodes)
}

/// Adds an admin key to the configuration in `file`, starts the cluster, and waits until it has settled.
/// Returns the cluster and the key.
pub fn settle(mut plan: Plan, file: &Path) -> anyhow::Result<(Guard, String)> {
    let text = std::fs::read_to_string(file)?;
    let key = key::write(&plan.binary, text, file)?;
    plan.center = std::path::absolute(file)?;
    plan.key = Some(key.clone());
    plan.keep()?;
    eprintln!("--- start {} nodes; logs: {}/n*/node.log", plan.nodes.len(), plan.folder.display());
    let guard = Guard(Cluster::of(plan, true));
    let took = guard.0.up()?;
    eprintln!("    settled after {:.1} s", took.as_secs_f64());
    Ok((guard, key))
}

/// Injects a fault through a node's drill API.
pub fn inject(cluster: &Cluster, node: u8, fault: &serde_json::Value, lasts: Duration) -> anyhow::Result<()> {
    let body = serde_json::json!({ "drill": NAME, "harm": fault, "for_ms": lasts.as_millis() }).to_string();
    let client = holdfast_testkit::http::Client::new(cluster.plan.slot(node)?.ops());
    let response = client.send("POST", "/v1/drill", (cluster.plan.key.as_deref(), Some(&body)))?;
    ensure!(response.status == 204, "cannot inject {fault}: {} {}", response.status, response.body);
    Ok(())
}

/// Uses the configured Cassandra cluster if there is one, and otherwise starts servers. They get the
/// optimizing JIT compiler, as in production, if `until`, the time before the first measurement, is long
/// enough for it to pay off.
pub fn store(servers: u8, until: Duration) -> anyhow::Result<(Store, Option<cassandra::Guard>)> {
    if let Some(store) = Store::named(NAME) {
        return Ok((store, None));
    }
    eprintln!("--- start {servers} server(s) of Apache Cassandra");
    let compilers = if until >= LONG { Compilers::Both } else { Compilers::First };
    let settings = Settings { compilers, ..Settings::of(servers, Version::V5_0) };
    let guard = Servers::ours(ClusterLayout { first: FIRST }, settings)?;
    Ok((Store::at(guard.contact_points(), servers, NAME), Some(guard)))
}

/// Runs the rounds of the `silent` scenario. The warm-up uses the same rounds, because no other load makes
/// Cassandra's JIT compile these code paths.
fn silence(args: &Takeover, cluster: &Cluster, key: &str) -> Results {
    let warm = unix() + micros(Duration::from_secs(args.warm_up));
    let (mut analyses, mut cold) = (Vec::new(), 0);
    let mut all = || -> anyhow::Result<()> {
        while unix() < warm {
            cold += 1;
            eprintln!("--- warm up for {} s with an uncounted round", args.warm_up);
            silent::round(cluster, key, cold)?;
        }
        for number in 1..=args.rounds {
            eprintln!("--- {}, round {number} of {}", Scenario::Silent.name(), args.rounds);
            let round = silent::round(cluster, key, number)?;
            analyses.push(RoundAnalysis::of(&round, (&History::default(), &[]), &CpuPressure::default()));
        }
        Ok(())
    };
    let broken = all().err();
    Results {
        analyses,
        history: History::default(),
        servers: args.cassandra,
        verdict: None,
        slow_rounds: Vec::new(),
        skipped: Vec::new(),
        broken,
    }
}

/// Runs the rounds of the scenario without a fault. Each has its own verdict, and the first failing one is
/// reported.
fn load(args: &Takeover, cluster: &Cluster, people: &People, history: &Path) -> Results {
    let mut analyses = Vec::new();
    let mut verdict = (true, String::new());
    let mut broken = None;
    for number in 1..=args.rounds {
        eprintln!("--- {}, round {number} of {}", Scenario::FullLoad.name(), args.rounds);
        match growth::round((cluster, number), (people, history), Duration::from_secs(args.window)) {
            Ok((round, round_verdict)) => {
                analyses.push(RoundAnalysis::of(&round, (&History::default(), &[]), &CpuPressure::default()));
                verdict = if verdict.0 { round_verdict } else { verdict };
            }
            Err(error) => {
                broken = Some(error);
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
        broken,
    }
}
