//! `cargo xtask fuzz`: runs libFuzzer on every parser of external input. A crashing input is saved as a test
//! case, which fails until the bug is fixed.

mod corpus;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::step;

/// The memory limit per fuzzer process, and the timeout per input in seconds.
const RESOURCE_LIMIT_FLAGS: [&str; 2] = ["-rss_limit_mb=2048", "-timeout=5"];
/// The maximum input length. Inputs of this length are enough to trigger typical parsing bugs.
const INPUT_LENGTH_FLAG: &str = "-max_len=16384";
/// The compiler flags for branch coverage and comparison tracing. No sanitizer is enabled, because safe Rust
/// has none of the memory errors that sanitizers detect.
const COVERAGE_FLAGS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
                       -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
                       -Cllvm-args=-sanitizer-coverage-trace-compares -Ccodegen-units=1 --cfg fuzzing";

/// Fuzz every parser of external input: rows, frames, bodies and configuration.
#[derive(Debug, clap::Args)]
#[command(after_help = "Each target runs on one core. Its seeds are the stored rows of every release and the
corpus in target/fuzz. A crashing input is saved in tests/fuzz/kept, and `cargo test --test fuzz` fails until
the bug is fixed. The first build takes several minutes and needs a C++ compiler.

Examples:
  cargo xtask fuzz --seconds 60
  cargo xtask fuzz session-replay peer-calls
  cargo xtask fuzz --seconds 1 --keep")]
pub struct Args {
    /// Fuzz targets [default: all]
    #[arg(value_name = "READER")]
    readers: Vec<String>,
    /// Seconds per target
    #[arg(long, default_value_t = 600, value_name = "SECONDS")]
    seconds: u32,
    /// Write the minimized corpus to tests/fuzz/corpus; later runs start from that corpus, and CI replays it
    #[arg(long)]
    keep: bool,
}

fn work_dir() -> PathBuf {
    step::target_dir().join("fuzz")
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let engine = build()?;
    let known = target_names(&engine)?;
    if let Some(unknown) = args.readers.iter().find(|name| !known.contains(name)) {
        bail!("unknown target {unknown}; available: {}", known.join(" "));
    }
    let wanted = if args.readers.is_empty() { known } else { args.readers.clone() };
    let seeds = corpus::write_seeds()?;
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    eprintln!("--- {} targets, {} s each, {cores} in parallel", wanted.len(), args.seconds);
    let next = Mutex::new(wanted.iter());
    let failures = Mutex::new(Vec::new());
    println!("{:<16} {:>12} {:>9} {:>8}", "target", "tried", "branches", "inputs");
    std::thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                while let Some(name) = next_target(&next) {
                    match fuzz_target(&engine, name, &seeds, args.seconds) {
                        Ok(line) => println!("{name:<16} {line}"),
                        Err(error) => record_failure(&failures, format!("{name}: {error:#}")),
                    }
                }
            });
        }
    });
    let failures = failures.into_inner().unwrap_or_default();
    ensure!(failures.is_empty(), "{} targets failed:\n{}", failures.len(), failures.join("\n"));
    if args.keep { wanted.iter().try_for_each(|name| corpus::minimize(&engine, name)) } else { Ok(()) }
}

fn next_target<'n>(next: &Mutex<std::slice::Iter<'n, String>>) -> Option<&'n String> {
    next.lock().ok()?.next()
}

fn record_failure(failures: &Mutex<Vec<String>>, message: String) {
    eprintln!("{message}");
    if let Ok(mut failures) = failures.lock() {
        failures.push(message);
    }
}

fn build() -> anyhow::Result<PathBuf> {
    let engine = step::repo_root().join("tests/fuzz/engine");
    // Use the workspace's dependency versions. Cargo adds the fuzzer's own dependencies to the copied lock
    // file.
    std::fs::copy(step::repo_root().join("Cargo.lock"), engine.join("Cargo.lock"))?;
    let version = Command::new("rustc").arg("-vV").output().context("cannot run rustc")?;
    let version = String::from_utf8_lossy(&version.stdout).into_owned();
    let host = version
        .lines()
        .find_map(|line| line.strip_prefix("host: "))
        .context("rustc did not report its host")?;
    // An explicit `--target` keeps build scripts from being instrumented. Instrumented build scripts would
    // fail to link, because they would need the fuzzer's runtime.
    let mut cargo = step::cargo(&["build", "--release", "--target", host, "--manifest-path"]);
    cargo.arg(engine.join("Cargo.toml")).arg("--target-dir").arg(work_dir()).env("RUSTFLAGS", COVERAGE_FLAGS);
    step::run("build the fuzzer", &mut cargo)?;
    Ok(work_dir().join(host).join("release/holdfast-fuzz"))
}

/// The names of the fuzz targets. The fuzzer binary (`engine`) prints the names when no target is selected.
fn target_names(engine: &Path) -> anyhow::Result<Vec<String>> {
    // The engine prints the list by panicking, and libFuzzer then writes a crash file into the working
    // directory. Run in the fuzzer's folder, so that this file does not end up in the repository.
    let mut engine = Command::new(std::path::absolute(engine)?);
    let printed = engine.arg("-runs=1").env("HOLDFAST_FUZZ", "").current_dir(work_dir()).output()?;
    let printed = String::from_utf8_lossy(&printed.stderr).into_owned();
    let names = printed
        .lines()
        .find_map(|line| line.split_once("names one of: "))
        .context("the fuzzer did not list its targets")?;
    Ok(names.1.split_whitespace().map(str::to_owned).collect())
}

/// Fuzzes one target, and returns a line of statistics.
fn fuzz_target(engine: &Path, name: &str, seeds: &Path, seconds: u32) -> anyhow::Result<String> {
    let corpus = corpus::prepare_corpus(name)?;
    let found = work_dir().join("found");
    std::fs::create_dir_all(&found)?;
    let log = work_dir().join(format!("{name}.log"));
    let mut fuzzer = Command::new(engine);
    fuzzer
        .env("HOLDFAST_FUZZ", name)
        .args(RESOURCE_LIMIT_FLAGS)
        .arg(INPUT_LENGTH_FLAG)
        .arg(format!("-max_total_time={seconds}"));
    let artifact = found.join(format!("{name}-"));
    fuzzer.arg(format!("-artifact_prefix={}", artifact.display())).arg(&corpus).arg(seeds);
    let status =
        fuzzer.stdin(Stdio::null()).stdout(Stdio::null()).stderr(std::fs::File::create(&log)?).status()?;
    let printed = std::fs::read_to_string(&log)?;
    if status.success() {
        return Ok(statistics(&printed));
    }
    let input = printed
        .lines()
        .find_map(|line| line.split_once("Test unit written to "))
        .map(|(_, path)| path.trim());
    let Some(input) = input else { bail!("the fuzzer ended with {status}, see {}", log.display()) };
    corpus::save_crash(name, &std::fs::read(input)?)?;
    let reason =
        printed.lines().find(|line| line.contains("panicked at") || line.contains("ERROR: libFuzzer"));
    bail!("{}; kept in tests/fuzz/kept/{name}.hex, see {}", reason.unwrap_or("crashed"), log.display())
}

/// The numbers of runs, covered branches and corpus entries, from libFuzzer's last status line, such as
/// `#1048576 DONE cov: 912 ft: 3021 corp: 402/31Kb`.
fn statistics(printed: &str) -> String {
    let last =
        printed.lines().rfind(|line| line.starts_with('#') && line.contains("cov: ")).unwrap_or_default();
    let after =
        |word: &str| last.split_once(word).and_then(|(_, rest)| rest.split(['/', ' ']).next()).unwrap_or("-");
    format!(
        "{:>12} {:>9} {:>8}",
        after("#").split_whitespace().next().unwrap_or("-"),
        after("cov: "),
        after("corp: ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The fuzzer binary (the engine) is outside the workspace and has its own manifest. CI compiles the fuzz
    /// targets only inside the workspace, so no CI build fails if that manifest lacks a dependency.
    #[test]
    fn the_engine_depends_on_every_crate_that_the_fuzz_targets_use() {
        let folder = step::repo_root().join("tests/fuzz");
        let manifest = std::fs::read_to_string(folder.join("engine/Cargo.toml")).unwrap().replace('-', "_");
        let mut grep = Command::new("grep");
        let used = grep.args(["-rohE", r"\bholdfast_\w+::"]).arg(folder.join("readers")).output().unwrap();
        assert!(used.status.success());
        for path in String::from_utf8(used.stdout).unwrap().lines() {
            assert!(
                manifest.contains(&path.replace("::", " = ")),
                "tests/fuzz/engine/Cargo.toml lacks {path}"
            );
        }
    }

    #[test]
    fn statistics_come_from_the_last_status_line() {
        let printed = "INFO: a\n#2\tINITED cov: 5 ft: 6 corp: 1/1b\n#1048576\tDONE   cov: 912 ft: 3021 corp: 402/31Kb lim: 4096\nDone";
        assert_eq!(statistics(printed).split_whitespace().collect::<Vec<_>>(), ["1048576", "912", "402"]);
    }
}
