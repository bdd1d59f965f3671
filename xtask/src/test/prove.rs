//! `cargo xtask prove`: runs, one after another, all tests that check Holdfast's guarantees. The command
//! continues after a failure, and prints all results at the end.

use std::time::Duration;

use anyhow::ensure;
use holdfast_testkit::step;

/// Test every guarantee with all available tools; takes hours.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Runs in order: the protocol model, the cluster simulation, its mutation tests, every fuzz target, the tests on
real Cassandra with protocol traces, every operator drill, and random fault injection. `cargo xtask test` runs a
short version. docs/promises.md lists the evidence for each guarantee.

Examples:
  cargo xtask prove
  cargo xtask prove --minutes 5
  cargo xtask prove --short"
)]
pub struct Args {
    /// Minutes for the simulation and for fault injection; each fuzz target gets a sixth of this time
    #[arg(long, default_value_t = 60, value_name = "MINUTES")]
    minutes: u32,
    /// Run a shorter set (30 to 60 minutes): the model, 1,000 simulations, operator drills and random faults
    #[arg(long, conflicts_with = "minutes")]
    short: bool,
}

/// The name and the Cargo arguments of each step.
fn steps(args: &Args) -> Vec<(&'static str, String)> {
    let model = ("protocol model", "test --release -p holdfast-sim --test model".to_owned());
    if args.short {
        return vec![
            model,
            ("cluster simulation", "xtask sim --seeds 1000".to_owned()),
            ("operator drills", "xtask drill shipped".to_owned()),
            ("reports and search", "xtask drill reports".to_owned()),
            ("erasure on Cassandra", "xtask drill erasure".to_owned()),
            ("erasure on the embedded store", "xtask drill erasure --embedded".to_owned()),
            // A fixed seed, so that a failure is reproducible.
            ("actions", "xtask drill actions".to_owned()),
            ("random fault injection", "xtask nemesis --minutes 3 --seed 1 --cassandra 3".to_owned()),
        ];
    }
    let minutes = args.minutes;
    // There are many fuzz targets, and a fuzzer finds most bugs early. Each target therefore runs for only a
    // sixth of `minutes`.
    let seconds = minutes * 10;
    vec![
        model,
        ("cluster simulation", format!("xtask sim --minutes {minutes}")),
        ("protocol mutation tests", "xtask sim --mutations".to_owned()),
        ("fuzzing", format!("xtask fuzz --seconds {seconds}")),
        ("on real Cassandra", "xtask test --only-cassandra --long".to_owned()),
        ("operator drills", "xtask drill shipped".to_owned()),
        ("messaging channels", "xtask drill channels".to_owned()),
        ("random fault injection", format!("xtask nemesis --minutes {minutes} --cassandra 3")),
    ]
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut results = Vec::new();
    for (name, arguments) in steps(args) {
        let ran = step::run(name, &mut step::cargo(&arguments.split(' ').collect::<Vec<_>>()));
        results.push((name, arguments, ran));
    }
    println!();
    for (name, arguments, ran) in &results {
        let minutes = |spent: &Duration| format!("ok, {:.0} min", spent.as_secs_f64() / 60.0);
        let word = ran.as_ref().map_or_else(|_| "FAILED".to_owned(), minutes);
        println!("{name:<34} {word:<14} cargo {arguments}");
    }
    ensure!(results.iter().all(|(_, _, ran)| ran.is_ok()), "some steps failed");
    println!("verdict: ok");
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[test]
    fn every_xtask_step_parses() {
        let parts = [false, true].map(|short| steps(&Args { minutes: 3, short }));
        for (name, arguments) in
            parts.iter().flatten().filter(|(_, arguments)| arguments.starts_with("xtask"))
        {
            assert!(crate::Task::try_parse_from(arguments.split(' ')).is_ok(), "{name}");
        }
    }
}
