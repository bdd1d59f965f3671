//! The workload from which profile-guided optimization learns. A process writes its counters when it exits, so
//! these benchmarks stop their nodes instead of killing them.

use std::path::Path;

use anyhow::{Context as _, ensure};
use clap::Parser as _;

use super::{BINARY_OVERRIDE, Benchmark, measure};

/// Code that none of these runs is optimized for size.
const BENCHMARKS: [&str; 3] = [
    "conversations --servers 1 --warm-up 0 --rounds 1 --each 25 --think 100",
    "sends --rounds 1 --seconds 15 --no-postgres",
    "reports --conversations 5000",
];

/// Runs the benchmarks with an instrumented binary. Their speed limits do not apply to it.
pub fn run(binary: &Path) -> anyhow::Result<()> {
    ensure!(BINARY_OVERRIDE.get_or_init(|| binary.to_owned()) == binary, "another binary is being measured");
    for benchmark in BENCHMARKS {
        eprintln!("--- bench {benchmark}");
        measure(&parse(benchmark)?).with_context(|| format!("bench {benchmark} failed"))?;
    }
    Ok(())
}

fn parse(benchmark: &str) -> Result<Benchmark, clap::Error> {
    Benchmark::try_parse_from(std::iter::once("bench").chain(benchmark.split(' ')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_training_uses_existing_benchmarks_and_options() {
        let parsed = BENCHMARKS.map(|benchmark| parse(benchmark).unwrap());
        assert!(matches!(parsed, [Benchmark::Conversations(_), Benchmark::Sends(_), Benchmark::Reports(_)]));
    }
}
