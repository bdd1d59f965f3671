//! `cargo xtask drill`: starts a cluster, and injects faults while clients chat. `holdfast load` verifies the
//! messages. The crate `drill-analysis` evaluates pauses and failures, both here and in `holdfast drill`.

mod actions;
mod address;
mod channels;
mod cut;
mod erasure;
pub mod nemesis;
pub mod observe;
mod overload;
pub mod play;
mod records;
pub mod report;
mod reports;
mod scenario;
pub mod scene;
mod server;
mod silent;
mod site;
pub mod soak;
pub mod testbed;
mod upgrade;

use std::path::PathBuf;

use anyhow::Context as _;
use clap::ValueEnum as _;
use holdfast_testkit::step;

use crate::cluster::BinaryChoice;
use crate::machine;
use crate::report::{Bound, Report};
use play::LoadOptions;
use report::{chart, figures, table};
use scenario::Scenario;
use testbed::{Results, Testbed};

/// Inject faults into a cluster under load, and measure the effect on clients.
#[derive(Debug, clap::Args)]
pub struct Args {
    #[command(subcommand)]
    what: Drill,
}

#[derive(Debug, clap::Subcommand)]
enum Drill {
    /// Measure failover pauses while nodes are killed, frozen, restarted, added and removed
    Takeover(Takeover),
    /// Offer three times the capacity while chats are running, alone and with a node killed
    Overload(overload::Args),
    /// Simulate three sites with network latency, and fail, isolate and restore each site; needs root
    Site(site::Args),
    /// Verify messaging channels and event webhooks while nodes are killed and providers misbehave
    Channels(channels::Args),
    /// Verify that no action runs twice or unapproved while its owner fails, or after a restore; needs root
    Actions(actions::Args),
    /// Kill nodes during conversations, then verify reports, exports and search
    Reports(reports::Args),
    /// Erase a contact while nodes are killed, then search every store, index and export for the contact's
    /// data
    Erasure(erasure::Args),
    /// Move generated history from the embedded store to Cassandra, and compare the two stores
    Move(records::Args),
    /// Upgrade from the previous release under load, roll back, upgrade again and raise the storage level
    Upgrade(upgrade::Args),
    /// Run `holdfast drill` as an operator would
    Shipped(crate::test::drill::Args),
}

/// Kill, freeze, restart, add and remove nodes, and measure the pauses.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "A pause is the time from a message's intended send time to its acknowledgement. Each session contributes its
longest pause in the measurement window.

All figures are in takeover.json and rounds.json in target/drill. Each cluster setup has a subdirectory with
a chart (takeover.svg), the history and the node logs. To use an existing Cassandra, set
HOLDFAST_CASSANDRA=host:port,... Exits with 1 if a measurement exceeds its limit, or if the check of the
recorded history finds a violation, such as a lost or duplicated message.

During each fault, every node also owns a bot flow, a parked chat and a channel conversation. All three are
verified afterwards. The channel check needs the provider simulator in the same directory as the --binary
file. Without the simulator, the drill skips that check and notes the omission in the summary.

Examples:
  cargo xtask drill takeover
  cargo xtask drill takeover --scenario rolling,add-remove --rounds 3
  cargo xtask drill takeover --all --rounds 2 --verbose
  cargo xtask drill takeover --rounds 3 --warm-up 5 --debug"
)]
pub struct Takeover {
    /// Scenarios to run
    #[arg(long, value_enum, value_delimiter = ',', value_name = "SCENARIO")]
    #[arg(default_values = ["kill-follower", "kill-leader", "stop"])]
    scenario: Vec<Scenario>,
    /// Run every scenario
    #[arg(long, conflicts_with = "scenario")]
    all: bool,
    /// Rounds per scenario
    #[arg(long, default_value_t = 20, value_name = "N")]
    rounds: u32,
    /// Number of nodes [default: as many as the scenarios need]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=8))]
    nodes: Option<u8>,
    /// Number of Cassandra servers
    #[arg(long, default_value_t = 1, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=3))]
    cassandra: u8,
    /// Seconds of warm-up. With three Cassandra servers on two cores, JIT compilation takes two to three
    /// minutes
    #[arg(long, default_value_t = 180, value_name = "SECONDS")]
    warm_up: u64,
    /// Unmeasured rounds per scenario, to warm up Cassandra's JIT for failovers. The scenario `silent` always
    /// includes a warm-up
    #[arg(long, default_value_t = 0, value_name = "N")]
    practice: u32,
    /// Length in seconds of the measurement windows before and after a fault
    #[arg(long, default_value_t = 10, value_name = "SECONDS")]
    window: u64,
    /// In every Nth round, also measure the pauses before the fault, as a baseline
    #[arg(long, default_value_t = 5, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    quiet_every: u32,
    /// For `upgrade`: the binary to which the nodes are upgraded [default: a build that simulates a later
    /// release]
    #[arg(long, value_name = "FILE")]
    later: Option<PathBuf>,
    /// For `crowd`: the number of simulated agents who sign in and send the same requests as the agent UI
    #[arg(long, default_value_t = 0, value_name = "N")]
    desks: usize,
    /// The value of the nodes' setting `store.cassandra.write_pace_ms`
    #[arg(long, value_name = "MS")]
    write_pace: Option<u8>,
    /// Print every round and figure, not only the summary
    #[arg(long)]
    verbose: bool,
    #[command(flatten)]
    people: LoadOptions,
    #[command(flatten)]
    program: BinaryChoice,
}

impl Takeover {
    fn scenarios(&self) -> Vec<Scenario> {
        if self.all { Scenario::value_variants().to_vec() } else { self.scenario.clone() }
    }
}

fn drill_dir() -> PathBuf {
    step::target_dir().join("drill")
}

/// Runs the selected drill, and exits with status 1 if a figure violates its limit.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let report = match &args.what {
        Drill::Takeover(args) => takeover(args)?,
        Drill::Overload(args) => overload::run(args)?,
        Drill::Site(args) => return site::run(args),
        Drill::Channels(args) => channels::run(args)?,
        Drill::Actions(args) => actions::run(args)?,
        Drill::Reports(args) => reports::run(args)?,
        Drill::Erasure(args) => erasure::run(args)?,
        Drill::Move(args) => records::run(args)?,
        Drill::Upgrade(args) => upgrade::run(args)?,
        Drill::Shipped(args) => return crate::test::drill::run(args),
    };
    if report.has_missed_bound() {
        std::process::exit(1);
    }
    Ok(())
}

fn takeover(args: &Takeover) -> anyhow::Result<Report> {
    // Cargo writes the later release and the normal binary to the same path. Build the later release first,
    // so that the normal binary remains at that path.
    let upgrades = args.scenarios().contains(&Scenario::Upgrade);
    let next = match &args.later {
        Some(later) => {
            Some(later.canonicalize().with_context(|| format!("{} is not an executable", later.display()))?)
        }
        None => upgrades.then(|| args.program.build_next_release()).transpose()?,
    };
    let binary = args.program.path()?;
    std::fs::create_dir_all(drill_dir()).context("cannot write to the build directory")?;
    let mut report = Report::new("takeover");
    machine::note_load(&mut report)?;
    let mut all = Vec::new();
    for testbed in Testbed::group_by_setup(&args.scenarios()) {
        let scenarios: Vec<String> = testbed.scenarios.iter().map(|scenario| scenario.name()).collect();
        eprintln!("=== cluster setup \"{}\", for {}", testbed.setup.name(), scenarios.join(", "));
        let results = testbed.run(args, &binary, next.as_deref());
        let results = results.with_context(|| format!("in cluster setup {}", testbed.setup.name()))?;
        add_testbed(&mut report, &testbed, &results)?;
        chart::write(&testbed.output_dir().join("takeover.svg"), &results)?;
        all.push(results);
    }
    if args.verbose {
        print!("{}", table::text(all.iter().flat_map(|results| &results.analyses)));
    }
    report.finish(&drill_dir(), args.verbose)?;
    let rounds = table::json(all.iter().flat_map(|results| &results.analyses));
    std::fs::write(drill_dir().join("rounds.json"), format!("{rounds:#}\n"))?;
    Ok(report)
}

/// Adds the results of one testbed (a cluster setup and its scenarios) to the report.
fn add_testbed(report: &mut Report, testbed: &Testbed, results: &Results) -> anyhow::Result<()> {
    let setup = testbed.setup.name();
    if let Some(error) = &results.abort_error {
        report.note(format!("ABORTED: {setup}: {error:#}"));
    }
    results.slow_rounds.iter().for_each(|timeline| report.note(timeline));
    results.skipped.iter().for_each(|skipped| report.note(format!("{setup}: {skipped}")));
    if let Some((is_ok, verdict)) = &results.verdict {
        report.note(format!("{setup}: {verdict}"));
        let is_ok = f64::from(u8::from(*is_ok));
        report.bounded(format!("{setup}: load verdict is ok"), is_ok, "", Bound::AtLeast(1.0));
    }
    for scenario in &testbed.scenarios {
        let of = results.analyses.iter().filter(|analysis| analysis.round.scenario == *scenario);
        let of: Vec<_> = of.cloned().collect();
        figures::add_scenario(report, *scenario, &of, results.servers)?;
    }
    let is_complete = f64::from(u8::from(results.abort_error.is_none()));
    report.bounded(format!("{setup}: all rounds completed"), is_complete, "", Bound::AtLeast(1.0));
    Ok(())
}
