//! `cargo xtask`: the entry point for all development tasks.

mod bench;
mod binaries;
mod cassandra;
mod cluster;
mod corpus;
mod dashboards;
mod demo;
mod drill;
mod k8s;
mod load;
mod machine;
mod providers;
mod release;
mod report;
mod test;

use clap::Parser;

const EXAMPLES: &str = "\
Examples:
  cargo xtask demo                         # run a demo contact center
  cargo xtask test                         # run the tests that CI runs
  cargo xtask cluster up                   # start three nodes on Cassandra
  cargo xtask drill takeover --rounds 3    # measure failover pauses
  cargo xtask bench sends                  # measure throughput and p99 latency";

/// Development tasks for Holdfast.
#[derive(Debug, Parser)]
#[command(name = "cargo xtask", arg_required_else_help = true, after_help = EXAMPLES)]
enum Task {
    /// Build Holdfast, start one node with demo agents, and print its URLs.
    Demo(demo::Args),
    /// Simulate messaging providers, push services and a webhook consumer on loopback.
    Providers(providers::Args),
    /// Run the tests that CI runs: unit, property, repository checks, end-to-end, browser and Cassandra.
    Test(test::Args),
    /// Build the web pages (type check, lint, tests, size limits) into web/dist, which is committed.
    Web(test::web::Args),
    /// Download and convert the conversation corpus for load tests.
    Corpus(corpus::Args),
    /// Run a load test with simulated customers and agents, and verify what they received.
    Load(load::Args),
    /// Run a benchmark: throughput, latency or memory.
    Bench(bench::Args),
    /// Check the history of a load test again.
    Check(load::check::Args),
    /// Render the Helm chart in every configuration with Helm 3 and 4, and validate the output.
    Chart(test::chart::Args),
    /// Manage local Apache Cassandra servers and inject faults.
    Cassandra(cassandra::Args),
    /// Manage a local Holdfast cluster and inject faults.
    Cluster(cluster::Args),
    /// Run failover drills under load and measure the pauses.
    Drill(drill::Args),
    /// Inject random faults into a cluster under load and verify every conversation.
    Nemesis(drill::nemesis::Args),
    /// Run weeks of mixed traffic, faults and maintenance on a fast clock, and check for ageing.
    Soak(drill::soak::Args),
    /// Run deterministic cluster simulations with fault injection.
    Sim(test::sim::Args),
    /// Fuzz the parsers of stored rows, frames, request bodies and configuration.
    Fuzz(test::fuzz::Args),
    /// Run all long-running verification suites; takes hours.
    Prove(test::prove::Args),
    /// Generate and test the Grafana dashboards and Prometheus rules.
    Dashboards(dashboards::Args),
    /// Manage a local Kubernetes cluster and inject faults.
    K8s(k8s::Args),
    /// Check, build and publish a release.
    Release(release::Args),
}

fn main() -> anyhow::Result<()> {
    match Task::parse() {
        Task::Demo(args) => demo::run(&args),
        Task::Providers(args) => providers::run(&args),
        Task::Test(args) => test::run(&args),
        Task::Web(args) => test::web::run(&args),
        Task::Corpus(args) => corpus::run(&args),
        Task::Load(args) => load::run(&args),
        Task::Bench(args) => bench::run(&args),
        Task::Check(args) => load::check::run(&args),
        Task::Chart(args) => test::chart::run(&args),
        Task::Cassandra(args) => cassandra::run(&args),
        Task::Cluster(args) => cluster::run(&args),
        Task::Drill(args) => drill::run(&args),
        Task::Nemesis(args) => drill::nemesis::run(&args),
        Task::Soak(args) => drill::soak::run(&args),
        Task::Sim(args) => test::sim::run(&args),
        Task::Fuzz(args) => test::fuzz::run(&args),
        Task::Prove(args) => test::prove::run(&args),
        Task::Dashboards(args) => dashboards::run(&args),
        Task::K8s(args) => k8s::run(&args),
        Task::Release(args) => release::run(&args),
    }
}

#[cfg(test)]
#[path = "../../tests/tidy/documents/shell.rs"]
mod shell;

#[cfg(test)]
mod tests {
    use std::path::{Path, PathBuf};

    use clap::CommandFactory as _;
    use holdfast_testkit::step;

    use super::*;

    #[test]
    fn the_command_line_definition_is_valid() {
        Task::command().debug_assert();
    }

    /// The Markdown files below a folder, apart from build output and installed packages.
    fn markdown_files(folder: &Path) -> Vec<PathBuf> {
        let mut found = Vec::new();
        for entry in std::fs::read_dir(folder).unwrap().map(Result::unwrap) {
            let path = entry.path();
            let is_ours = !["target", "node_modules", ".git"].iter().any(|name| path.ends_with(name));
            if entry.file_type().unwrap().is_dir() && is_ours {
                found.extend(markdown_files(&path));
            } else if path.extension().is_some_and(|extension| extension == "md") {
                found.push(path);
            }
        }
        found
    }

    #[test]
    fn every_command_in_the_documents_parses() {
        let program = ["cargo", "xtask"];
        let refused = |name: &str, text: &str| shell::parse_errors::<Task>(&program, (name, text));
        let paths = markdown_files(&step::repo_root());
        assert!(paths.len() > 10, "too few documents: {paths:?}");
        let code = |path: &Path| shell::code_blocks(&std::fs::read_to_string(path).unwrap());
        let mut findings: Vec<_> =
            paths.iter().flat_map(|path| refused(&path.to_string_lossy(), &code(path))).collect();
        findings.extend(shell::help_example_errors::<Task>(&program, &Task::command()));
        assert!(findings.is_empty(), "{}", findings.join("\n"));
        assert_eq!(refused("here", "cargo xtask nemesis --minits 3").len(), 1);
    }
}
