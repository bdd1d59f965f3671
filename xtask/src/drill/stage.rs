//! A cluster with a Cassandra and people of its own, for all scenarios that want the same. Never judges what they noticed.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{
    self, Cluster as Servers, ClusterLayout, Compilers, Settings, VARIABLE, Version,
};
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::cluster::whole::{Cluster, Guard};

use super::address::Address;
use super::cut::Cuts;
use super::observe::cpu_pressure::{CpuPressure, Sampler};
use super::observe::history::History;
use super::observe::logs;
use super::observe::timeline::Timeline;
use super::play::{People, Play};
use super::report::analysis::RoundAnalysis;
use super::scenario::{Ground, Scenario};
use super::scene::clock::{micros, unix};
use super::scene::round::Round;
use super::scene::side::Side;
use super::scene::{Scene, crowd, growth};
use super::{Takeover, folder, silent};
use crate::load::center;

/// The last number of the first address of a drill's own servers of Cassandra.
const FIRST: u8 = 171;
/// From here on, servers of Cassandra are worth starting with both compilers.
const LONG: Duration = Duration::from_secs(60);
/// Servers of Cassandra of which one fails with a zone.
const ZONES: u8 = 3;
/// What its keyspace is named after.
const NAME: &str = "drill";

/// Scenarios that want the same.
#[derive(Debug)]
pub struct Stage {
    /// What they want.
    pub ground: Ground,
    /// They, in the order that they were asked for.
    pub scenarios: Vec<Scenario>,
}

/// What was seen on a stage.
pub struct Played {
    /// What was noticed of each round.
    pub analyses: Vec<RoundAnalysis>,
    /// What people wrote down.
    pub history: History,
    /// Servers of Cassandra.
    pub servers: u8,
    /// Whether the verdict of the load was ok, and its words; nothing where nobody sends.
    pub verdict: Option<(bool, String)>,
    /// The side traffic that was skipped, and why.
    pub skipped: Vec<String>,
    /// The explanation of each round with a long pause.
    pub slow_rounds: Vec<String>,
    /// What ended it early.
    pub broken: Option<anyhow::Error>,
}

impl Stage {
    /// Scenarios by what they want.
    pub fn all(scenarios: &[Scenario]) -> Vec<Self> {
        let mut grounds: Vec<Ground> = scenarios.iter().map(|scenario| scenario.ground()).collect();
        grounds.sort_unstable();
        grounds.dedup();
        let of = |ground| scenarios.iter().copied().filter(move |scenario| scenario.ground() == ground);
        grounds.into_iter().map(|ground| Self { ground, scenarios: of(ground).collect() }).collect()
    }

    /// Where its files lie.
    pub fn folder(&self) -> PathBuf {
        folder().join(self.ground.name())
    }

    /// Plays all rounds of all of its scenarios.
    pub fn play(&self, args: &Takeover, (binary, next): (&Path, Option<&Path>)) -> anyhow::Result<Played> {
        let folder = self.folder();
        std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
        let least = if self.ground == Ground::Zone { ZONES } else { args.cassandra };
        // Killed when this value goes, after the nodes.
        let (store, servers) = store(least, Duration::from_secs(args.warm_up))?;
        store.prepare(binary, true)?;
        let people = &self.people(&args.people);
        let mut plan = self.plan(args, (binary.to_owned(), store))?;
        plan.apart = matches!(self.ground, Ground::Cuts | Ground::Address);
        let cuts = plan.apart.then(|| Cuts::begin(&plan)).transpose()?;
        let history = folder.join("history.jsonl");
        if self.ground == Ground::Silence {
            let (guard, key) = self.settle(plan, people, "")?;
            return Ok(silence(args, (&guard.0, &key)));
        }
        if self.ground == Ground::Load {
            let (guard, _) = self.settle(plan, people, "")?;
            return Ok(load(args, &guard.0, (people, &history)));
        }
        let side = Side::start(&args.program.simulator()?, binary, &folder)?;
        let tables = (self.ground == Ground::Crowd).then(|| crowd::configuration(binary, args.desks));
        let tables = side.configuration.clone() + &tables.transpose()?.unwrap_or_default();
        let (guard, key) = self.settle(plan, people, &tables)?;
        let servers = servers.as_deref().cloned();
        ensure!(
            servers.is_some() || self.ground != Ground::Zone,
            "this scenario kills Cassandra servers, so it must start its own: unset {VARIABLE}"
        );
        let one = self.ground == Ground::Address;
        let address = one.then(|| Address::open(&guard.0.plan, &folder)).transpose()?;
        let play = Play::start(&guard.0, (people, address.as_ref()), &history)?;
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
        Ok(Played { slow_rounds, analyses, history, servers: least, verdict, skipped: side.skipped, broken })
    }

    /// The people who come.
    fn people(&self, asked: &People) -> People {
        let mut people = asked.clone();
        if self.ground == Ground::Crowd {
            people.sessions = asked.crowd;
            // A socket watches at most 256 conversations.
            people.agents = asked.agents.max(asked.crowd.div_ceil(250));
            people.talkers = asked.talkers.or(Some(asked.crowd.div_ceil(20)));
        }
        if self.ground == Ground::Load {
            people.rate = asked.full_rate;
        }
        people
    }

    /// All rounds that could be done, and what ended them early.
    fn rounds(&self, args: &Takeover, scene: &mut Scene, side: &Side) -> (Vec<Round>, Option<anyhow::Error>) {
        let mut rounds = Vec::new();
        let mut all = || -> anyhow::Result<()> {
            let people = self.people(&args.people);
            let talkers = people.talkers.unwrap_or(people.sessions);
            if self.ground == Ground::Crowd {
                scene.play.gathers(&scene.guard.0, f64::from(people.sessions))?;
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
        match self.ground {
            Ground::Silence => silent::center(&plan.binary, &file)?,
            _ => center::write(&plan.binary, &file, (people.sessions, people.agents))?,
        }
        std::fs::write(&file, std::fs::read_to_string(&file)? + tables)?;
        settle(plan, &file)
    }
}

/// A cluster on paper, in a folder where nothing of an earlier drill is left.
pub fn draw(home: PathBuf, program: (PathBuf, Store), nodes: u8) -> anyhow::Result<Plan> {
    if let Some(left) = Plan::kept(&home)? {
        // Of a drill that was killed.
        let left = Cluster::of(left, true);
        left.kill_all()?;
        left.erase()?;
    }
    Plan::draw(home, program, nodes)
}

/// Starts a cluster with the contact center in `file` and waits until it has settled; it, and the key of its admin, which the
/// file gets, too.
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

/// A Cassandra that is named, or servers of the drill's own, as quick as an operator's where there is time `until` the first
/// figure to get there.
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

/// All rounds in which nobody sends. The warm-up is made of the same, for nothing else makes a server of Cassandra quick at it.
fn silence(args: &Takeover, (cluster, key): (&Cluster, &str)) -> Played {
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
    Played {
        analyses,
        history: History::default(),
        servers: args.cassandra,
        verdict: None,
        slow_rounds: Vec::new(),
        skipped: Vec::new(),
        broken,
    }
}

/// All rounds in which nobody is hurt; each ends with a verdict of its own, and the first that is not ok is told.
fn load(args: &Takeover, cluster: &Cluster, (people, history): (&People, &Path)) -> Played {
    let (mut analyses, mut verdict, mut broken) = (Vec::new(), (true, String::new()), None);
    for number in 1..=args.rounds {
        eprintln!("--- {}, round {number} of {}", Scenario::FullLoad.name(), args.rounds);
        match growth::round((cluster, number), (people, history), Duration::from_secs(args.window)) {
            Ok((round, said)) => {
                analyses.push(RoundAnalysis::of(&round, (&History::default(), &[]), &CpuPressure::default()));
                verdict = if verdict.0 { said } else { verdict };
            }
            Err(error) => {
                broken = Some(error);
                break;
            }
        }
    }
    Played {
        analyses,
        history: History::default(),
        servers: args.cassandra,
        verdict: Some(verdict),
        slow_rounds: Vec::new(),
        skipped: Vec::new(),
        broken,
    }
}
