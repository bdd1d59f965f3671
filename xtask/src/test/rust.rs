//! Runs Rust test targets with cargo-nextest, or with `cargo test` where it is missing.

use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use serde_json::Value;

use super::background::Background;

pub const NEXTEST: &str = "cargo-nextest";

/// The model checker and the simulation. The latter's tests share their results, so they need one process.
pub const SIMULATION_TARGETS: [&str; 2] = ["--test=model", "--test=sim"];

/// The test targets that have a part of their own. Every other target runs with the unit tests.
const SEPARATE_TARGETS: [&str; 5] = ["it", "cassandra", "chart", "model", "sim"];

/// Always selects the whole workspace: for fewer packages, Cargo rebuilds libraries with other features.
pub fn cargo_test(arguments: &[&str]) -> Command {
    step::cargo(&[&["test", "--workspace", "--no-fail-fast"], arguments].concat())
}

/// The unit tests, and every test target that is not in `SEPARATE_TARGETS`.
pub fn unit_and_other_tests(filter: &[&str]) -> anyhow::Result<Command> {
    let mut command = runner(filter);
    if uses_nextest(filter) {
        // `--lib` and `--bins` would also compile the targets with `test = false`, which have no tests.
        let separate = SEPARATE_TARGETS.map(|name| format!("binary(={name})")).join(" | ");
        command.args(["--tests", "--filterset", &format!("not (kind(test) & ({separate}))")]);
    } else {
        let metadata = stdout_of(&mut step::cargo(&["metadata", "--no-deps", "--format-version=1"]))?;
        command.args(["--lib", "--bins"]).args(general_targets(&serde_json::from_str(&metadata)?)?);
    }
    command.arg("--").args(filter);
    Ok(command)
}

fn general_targets(metadata: &Value) -> anyhow::Result<Vec<String>> {
    let packages = metadata["packages"].as_array().context("cargo metadata lists no packages")?;
    let targets = packages.iter().filter_map(|package| package["targets"].as_array()).flatten();
    let tests = targets.filter(|target| target["kind"][0] == "test");
    let names =
        tests.filter_map(|target| target["name"].as_str()).filter(|name| !SEPARATE_TARGETS.contains(name));
    Ok(names.map(|name| format!("--test={name}")).collect())
}

/// The end-to-end tests. They often wait for a node, so one thread per core would leave the cores partly idle.
pub fn end_to_end(filter: &[&str]) -> anyhow::Result<Command> {
    let threads = (std::thread::available_parallelism()?.get() + 1).to_string();
    let mut command = runner(filter);
    command.args(["--test=it", "--"]).args(filter);
    command.env("NEXTEST_TEST_THREADS", &threads).env("RUST_TEST_THREADS", &threads);
    Ok(command)
}

/// cargo-nextest rejects most options of the standard harness, such as `--nocapture`.
fn uses_nextest(filter: &[&str]) -> bool {
    step::is_installed(NEXTEST) && !filter.iter().any(|word| word.starts_with('-'))
}

fn runner(filter: &[&str]) -> Command {
    if uses_nextest(filter) {
        let mut command = step::cargo(&["nextest", "run", "--workspace", "--no-tests=pass"]);
        if !filter.is_empty() || std::env::var_os("FULL_SWEEPS").is_some() {
            command.arg("--ignore-default-filter");
        }
        command
    } else {
        cargo_test(&[])
    }
}

/// Whether the debug build of these targets has a test that matches the filter.
pub fn has_match(targets: &[&str], filter: &[&str]) -> anyhow::Result<bool> {
    Ok(!list_tests(cargo_test(targets), filter)?.is_empty())
}

pub fn list_tests(mut cargo_test: Command, filter: &[&str]) -> anyhow::Result<Vec<String>> {
    let list = stdout_of(cargo_test.args(["--quiet", "--", "--list"]).args(filter))?;
    Ok(list.lines().filter_map(|line| line.strip_suffix(": test")).map(str::to_owned).collect())
}

/// Starts the model checker and the simulation. The debug build searches small bounds and runs a few seeds;
/// `cargo xtask prove --short` does the rest. A test that is selected by name runs optimized, in full.
pub fn start_simulation(filter: &[&str]) -> anyhow::Result<Background> {
    let mut command = if filter.is_empty() {
        cargo_test(&[])
    } else {
        step::cargo(&["test", "--no-fail-fast", "--release", "-p", "holdfast-sim"])
    };
    Background::start("model and simulation", command.args(SIMULATION_TARGETS).arg("--").args(filter))
}

fn stdout_of(command: &mut Command) -> anyhow::Result<String> {
    let output = command.stderr(Stdio::inherit()).output().context("cannot run cargo")?;
    ensure!(output.status.success(), "{command:?} failed ({})", output.status);
    Ok(String::from_utf8(output.stdout)?)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_new_test_target_runs_without_being_listed() {
        let target = |kind: &str, name: &str| json!({"kind": [kind], "name": name});
        let metadata = json!({"packages": [
            {"targets": [target("test", "sim"), target("bench", "routing")]},
            {"targets": [target("lib", "added"), target("test", "new")]},
        ]});
        assert_eq!(general_targets(&metadata).unwrap(), ["--test=new"]);
    }
}
