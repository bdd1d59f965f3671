//! `cargo xtask test`: every test that a change must pass, in one command. Reports what it had to skip.

mod background;
mod browser;
mod cassandra;
pub mod chart;
pub mod drill;
pub mod fuzz;
mod kubernetes;
mod part;
pub mod prove;
mod quick;
mod rust;
pub mod sim;
mod summary;
mod tools;
pub mod web;

use std::process::Command;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use self::background::Background;
use self::part::{Group, Part};
use self::summary::Summary;
use crate::dashboards;

/// Run the tests that CI runs: unit, property, repository checks, end-to-end, browser and Cassandra.
#[derive(Debug, clap::Args)]
#[command(after_help = "In minutes, with only Rust:  cargo xtask test --quick\n\
                        One test:  cargo xtask test -- repeated_message\n\
                        Without a browser:  cargo xtask test --skip-browser\n\
                        On Cassandra only:  cargo xtask test --only-cassandra\n\
                        On an existing cluster:  HOLDFAST_CASSANDRA=host:port,... cargo xtask test --only-cassandra")]
pub struct Args {
    /// Run only the quick tests of the core, which need nothing but Rust
    #[arg(long, exclusive = true)]
    quick: bool,
    /// Run one group of the tests; the three groups together are the whole run
    #[arg(long, value_enum, conflicts_with = "only_cassandra")]
    group: Option<Group>,
    /// Skip the tests that need Node.js and Chromium
    #[arg(long)]
    skip_browser: bool,
    /// Skip the tests that start Cassandra servers
    #[arg(long)]
    skip_cassandra: bool,
    /// Also test the chart on a local three-node Kubernetes cluster (about ten minutes)
    #[arg(long)]
    kubernetes: bool,
    /// Run only the tests on Cassandra
    #[arg(long, conflicts_with = "skip_cassandra")]
    only_cassandra: bool,
    /// Also test three Cassandra servers, backup and restore, the runbooks, and Genesys clients, bots and edges
    /// while nodes are killed (about 12 minutes); implied by --only-cassandra and --long
    #[arg(long, conflicts_with = "skip_cassandra")]
    cluster: bool,
    /// Also run the long Cassandra tests (100,000 sessions, 100,000 events, a gigabyte), test Cassandra 4.1 and
    /// TLS, and repeat the single-server tests on three servers
    #[arg(long, conflicts_with = "skip_cassandra")]
    long: bool,
    /// Run only the Rust tests whose name contains this
    #[arg(last = true)]
    filter: Vec<String>,
}

/// Runs every selected part, even after one has failed.
pub fn run(args: &Args) -> anyhow::Result<()> {
    if args.quick {
        return quick::run();
    }
    tools::extend_path()?;
    let filter: Vec<&str> = args.filter.iter().map(String::as_str).collect();
    let mut summary = Summary::default();
    // Only the built tests show which parts a filter needs. Without one, skips are named before the long build.
    if !filter.is_empty() {
        build(args)?;
        ensure!(rust::has_match(targets(args), &filter)?, "no Rust test matches `{}`", filter.join(" "));
    }
    let parts = plan(args, &filter, &mut summary)?;
    if filter.is_empty() {
        build(args)?;
    }
    let mut simulation =
        parts.contains(&Part::Simulation).then(|| rust::start_simulation(&filter)).transpose()?;
    for (number, part) in (1..).zip(&parts) {
        eprintln!("\n=== [{number}/{}] {}", parts.len(), part.name());
        summary.record(part.name(), |summary| run_part(*part, args, &filter, &mut simulation, summary));
    }
    summary.finish()
}

fn targets(args: &Args) -> &'static [&'static str] {
    match args.group.or(args.only_cassandra.then_some(Group::Cassandra)) {
        Some(Group::Cassandra) => &["--test=cassandra"],
        // Any test target of the root package also builds the server.
        Some(Group::Browser) => &["--test=tidy"],
        Some(Group::Rust) | None => &["--tests"],
    }
}

fn build(args: &Args) -> anyhow::Result<()> {
    step::run("build the tests", rust::cargo_test(targets(args)).arg("--no-run")).map(drop)
}

/// Installs missing tools, reports what must be skipped, and returns the parts that can run.
fn plan(args: &Args, filter: &[&str], summary: &mut Summary) -> anyhow::Result<Vec<Part>> {
    let mut parts = Vec::new();
    for part in Part::selected(args) {
        if !filter.is_empty() && !part.is_needed_for(filter)? {
            continue;
        }
        tools::install(part.required_programs())?;
        match part.skip_reason() {
            Some(reason) => summary.skip(format!("{}: {reason}", part.name())),
            None => parts.push(part),
        }
    }
    if parts.contains(&Part::EndToEnd) {
        tools::skipped_end_to_end().into_iter().for_each(|skipped| summary.skip(skipped));
    }
    if args.skip_browser {
        summary.skip("browser tests and unit tests of the pages: --skip-browser".into());
    }
    if args.skip_cassandra {
        summary.skip("tests on Cassandra: --skip-cassandra".into());
    }
    Ok(parts)
}

fn run_part(
    part: Part,
    args: &Args,
    filter: &[&str],
    simulation: &mut Option<Background>,
    summary: &mut Summary,
) -> anyhow::Result<()> {
    let run = |mut command: Command| step::run(part.name(), &mut command).map(drop);
    match part {
        Part::Rust => run(rust::unit_and_other_tests(filter)?).and_then(|()| quick::check()),
        Part::Doctests => run(rust::cargo_test(&["--doc"])),
        Part::Pages => web::run_scripts(&["test"]),
        Part::Rules => dashboards::test_rules(),
        Part::EndToEnd => run(rust::end_to_end(filter)?),
        Part::OpenApi => run(Command::new(step::repo_root().join("tests/openapi/run.sh"))),
        Part::Email => run(Command::new(step::repo_root().join("tests/interop/email/run.sh"))),
        Part::Browser => browser::test(part.name()),
        Part::Chart => chart::test(filter).map(drop),
        Part::Kubernetes => kubernetes::test(summary),
        Part::Cassandra => {
            let cluster = args.cluster || args.only_cassandra || args.long;
            cassandra::run(filter, cassandra::Extras { long: args.long, cluster }, summary)
        }
        Part::Simulation => simulation.take().context("the simulation was not started")?.wait(),
    }
}
