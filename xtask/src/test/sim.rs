//! `cargo xtask sim`: runs the deterministic cluster simulation once per seed. The seed determines the random
//! faults.

use holdfast_testkit::step;

/// Simulate one cluster per seed, with node failures and lost writes, and check every guarantee.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "The same seed gives the same run, event for event. The simulation counts the situations that it is meant to
cover, and fails if any such situation never occurred. Everything runs inside one process.

Examples:
  cargo xtask sim --seeds 10000 --minutes 60
  cargo xtask sim --seed 7           # replay one seed and print its last events
  cargo xtask sim --mutations        # check that protocol bugs are detected"
)]
pub struct Args {
    /// Number of seeds [default: 200, or as many as fit into --minutes]
    #[arg(long, value_name = "N")]
    seeds: Option<u64>,
    /// Start no new seed after this many minutes
    #[arg(long, value_name = "M")]
    minutes: Option<u64>,
    /// The first seed
    #[arg(long, default_value_t = 1, value_name = "SEED")]
    from: u64,
    /// Run only this seed and print its last events
    #[arg(long, conflicts_with_all = ["seeds", "minutes", "from", "mutations"])]
    seed: Option<u64>,
    /// Disable each protocol rule in turn and count the seeds that then fail [default: 20 seeds]
    #[arg(long, conflicts_with_all = ["minutes", "from"])]
    mutations: bool,
    /// Disable only this rule; --mutations prints the names of all rules
    #[arg(long = "break", value_name = "NAME")]
    broken: Option<String>,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let (tests, settings) = args.tests();
    let mut cargo = step::cargo(&[
        "test",
        "--release",
        "-p",
        "holdfast-sim",
        "--test",
        "sim",
        "--",
        "--nocapture",
        "--include-ignored",
    ]);
    cargo.args(tests);
    for (name, value) in settings {
        cargo.env(name, value.to_string());
    }
    cargo.envs(args.broken.as_ref().map(|name| ("HOLDFAST_SIM_BREAK", name)));
    step::run("cluster simulation", &mut cargo)?;
    Ok(())
}

impl Args {
    /// The names of the selected tests, and their environment variables.
    fn tests(&self) -> (&'static [&'static str], Vec<(&'static str, u64)>) {
        if let Some(seed) = self.seed {
            return (&["one_seed_can_be_looked_at"], vec![("HOLDFAST_SIM_SEED", seed)]);
        }
        if self.mutations || self.broken.is_some() {
            let seeds = self.seeds.unwrap_or(20);
            return (&["every_mutation_is_found"], vec![("HOLDFAST_SIM_MUTATED", seeds)]);
        }
        let seeds = self.seeds.unwrap_or(if self.minutes.is_some() { u64::MAX } else { 200 });
        let mut settings = vec![("HOLDFAST_SIM_FROM", self.from), ("HOLDFAST_SIM_SEEDS", seeds)];
        settings.extend(self.minutes.map(|minutes| ("HOLDFAST_SIM_MINUTES", minutes)));
        (&["every_seed_keeps_every_promise", "a_seed_is_reproducible_event_by_event"], settings)
    }
}
