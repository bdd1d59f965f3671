//! `cargo xtask chart`: the tests of the Helm chart, with the tools that they need. Never talks to a Kubernetes.

mod custom;
mod own;
mod tools;

use std::time::Duration;

use crate::step;

/// What tests/chart looks at.
const VARIABLE: &str = "HOLDFAST_CHART_TOOLS";

/// Render the Helm chart in every shape, by Helm 3 and 4, and look at what comes out.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "The first run downloads Helm, kubeconform and the Kubernetes schemas (100 MB, about a minute). Needs Python and Go.

Examples:
  cargo xtask chart -- scaling    # run one test
  cargo xtask chart --tools       # only download the tools"
)]
pub struct Args {
    /// Download missing tools and print their directory, which contains `helm3` and `helm4`
    #[arg(long)]
    tools: bool,
    /// Only tests whose name contains this
    #[arg(last = true)]
    filter: Vec<String>,
}

/// Fetches what is missing, then runs the tests.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let folder = tools()?;
    if args.tools {
        println!("{}", folder.display());
        return Ok(());
    }
    let filter: Vec<&str> = args.filter.iter().map(String::as_str).collect();
    test(&filter).map(drop)
}

/// The folder of both Helms, fetched if they are not there.
pub fn tools() -> anyhow::Result<std::path::PathBuf> {
    tools::ensure()
}

/// What the tests need and this machine lacks.
pub fn missing() -> Option<&'static str> {
    tools::missing()
}

/// Runs the tests; answers how long they took.
pub fn test(filter: &[&str]) -> anyhow::Result<Duration> {
    let folder = tools::ensure()?;
    let mut tests = step::cargo(&[&["test", "--workspace", "--test", "chart", "--"], filter].concat());
    step::run("the chart", tests.env(VARIABLE, folder))
}
