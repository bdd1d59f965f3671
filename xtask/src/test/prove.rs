//! `cargo xtask prove`: everything that tries to break a promise, one after the other, for as long as asked. Never stops at what
//! fails: all is told at the end.

use std::time::Duration;

use anyhow::ensure;

use crate::step;

/// Try to break every promise with everything that there is, for hours.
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
    /// Minutes for each open-ended step
    #[arg(long, default_value_t = 60, value_name = "MINUTES")]
    minutes: u32,
    /// Run once, in 30 to 60 minutes: the full model, 1,000 simulated clusters, the operator drills and random faults
    #[arg(long, conflicts_with = "minutes")]
    short: bool,
}

/// What is run, each with what cargo is told.
fn parts(args: &Args) -> Vec<(&'static str, String)> {
    let model = ("protocol model", "test --release -p holdfast-core --test model".to_owned());
    if args.short {
        return vec![
            model,
            ("cluster simulation", "xtask sim --seeds 1000".to_owned()),
            ("drills as shipped", "xtask drill shipped".to_owned()),
            ("reports and search", "xtask drill reports".to_owned()),
            ("erasure on Cassandra", "xtask drill erasure".to_owned()),
            ("erasure on the embedded store", "xtask drill erasure --embedded".to_owned()),
            // The same row of faults each time: what fails now and then is not believed.
            ("random fault injection", "xtask nemesis --minutes 3 --seed 1 --cassandra 3".to_owned()),
        ];
    }
    let minutes = args.minutes;
    // Readers are many, and what a fuzzer finds it finds soon.
    let seconds = minutes * 10;
    vec![
        model,
        ("cluster simulation", format!("xtask sim --minutes {minutes}")),
        ("protocol mutation tests", "xtask sim --mutations".to_owned()),
        ("fuzzing", format!("xtask fuzz --seconds {seconds}")),
        ("on real Cassandra", "xtask test --only-cassandra --long".to_owned()),
        ("drills as shipped", "xtask drill shipped".to_owned()),
        ("messaging channels", "xtask drill channels".to_owned()),
        ("random fault injection", format!("xtask nemesis --minutes {minutes} --cassandra 3")),
    ]
}

/// Runs them all; fails when any did.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut told = Vec::new();
    for (name, arguments) in parts(args) {
        let ran = step::run(name, &mut step::cargo(&arguments.split(' ').collect::<Vec<_>>()));
        told.push((name, arguments, ran));
    }
    println!();
    for (name, arguments, ran) in &told {
        let minutes = |spent: &Duration| format!("ok, {:.0} min", spent.as_secs_f64() / 60.0);
        let word = ran.as_ref().map_or_else(|_| "FAILED".to_owned(), minutes);
        println!("{name:<34} {word:<14} cargo {arguments}");
    }
    ensure!(told.iter().all(|(_, _, ran)| ran.is_ok()), "some steps failed");
    println!("verdict: ok");
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[test]
    fn every_part_is_a_task() {
        let parts = [false, true].map(|short| parts(&Args { minutes: 3, short }));
        for (name, arguments) in
            parts.iter().flatten().filter(|(_, arguments)| arguments.starts_with("xtask"))
        {
            assert!(crate::Task::try_parse_from(arguments.split(' ')).is_ok(), "{name}");
        }
    }
}
