//! `cargo xtask chart`: runs the tests of the Helm chart, and downloads the tools that the tests use. The
//! tests need no Kubernetes cluster.

mod custom;
mod own;
mod tools;

use std::time::Duration;

use holdfast_testkit::step;

const TOOLS_VARIABLE: &str = "HOLDFAST_CHART_TOOLS";

/// Render the Helm chart in every configuration with Helm 3 and 4, and validate the output.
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
    /// Run only the tests whose name contains this text
    #[arg(last = true)]
    filter: Vec<String>,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let folder = ensure_tools()?;
    if args.tools {
        println!("{}", folder.display());
        return Ok(());
    }
    let filter: Vec<&str> = args.filter.iter().map(String::as_str).collect();
    test(&filter).map(drop)
}

/// Returns the folder that contains Helm 3 and Helm 4. Downloads missing tools first.
pub fn ensure_tools() -> anyhow::Result<std::path::PathBuf> {
    tools::ensure()
}

pub fn missing_program() -> Option<&'static str> {
    tools::missing_program()
}

/// Runs the tests, and returns how long they took.
pub fn test(filter: &[&str]) -> anyhow::Result<Duration> {
    let folder = tools::ensure()?;
    let mut tests = step::cargo(&[&["test", "--workspace", "--test", "chart", "--"], filter].concat());
    step::run("the chart", tests.env(TOOLS_VARIABLE, folder))
}
