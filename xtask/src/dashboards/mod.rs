//! `cargo xtask dashboards`: generates the Grafana dashboards and the Prometheus SLO rules. The files are
//! stored in the Helm chart, but also work without Helm.

mod boards;
mod faults;
mod known;
pub mod live;
mod panel;
mod promtool;
mod query;
mod slo;
#[cfg(test)]
mod tests;

use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

pub use promtool::{PROMTOOL, check_rules as test_rules};

/// Generate the Grafana dashboards and the Prometheus SLO rules, and test them on a real cluster.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Dashboards are generated from xtask/src/dashboards/boards. SLO rules are generated from
xtask/src/dashboards/slo.rs. Edit the other alerts directly in helm/holdfast/rules/alerts.yaml.

Examples:
  cargo xtask dashboards write
  cargo xtask dashboards rules"
)]
pub struct Args {
    #[command(subcommand)]
    what: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Regenerate the dashboard and SLO files
    Write,
    /// Check all rules and run their tests with promtool
    Rules,
    /// Run every panel's query against a real cluster, after a load test that kills one node
    Live(live::Args),
    /// Inject seven faults into a real cluster, and check which alert each fault triggers first; takes 45
    /// minutes
    Alerts(faults::Args),
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    match &args.what {
        Action::Write => write(),
        Action::Rules => promtool::check_rules(),
        Action::Live(args) => live::run(args),
        Action::Alerts(args) => faults::run(args),
    }
}

fn rules_dir() -> PathBuf {
    step::repo_root().join("helm/holdfast/rules")
}

/// The path and content of every generated file.
fn generated_files() -> Vec<(PathBuf, String)> {
    let folder = step::repo_root().join("helm/holdfast/dashboards");
    let boards = boards::ALL
        .iter()
        .map(|board| (folder.join(board.file_name()), format!("{:#}\n", board.to_grafana_json())));
    boards.chain([(rules_dir().join("objectives.yaml"), slo::rule_file_text())]).collect()
}

fn write() -> anyhow::Result<()> {
    for (file, text) in generated_files() {
        std::fs::write(&file, text).with_context(|| format!("cannot write {}", file.display()))?;
        println!("{}", file.display());
    }
    let errors = known::unknown_metric_errors()?;
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    Ok(())
}
