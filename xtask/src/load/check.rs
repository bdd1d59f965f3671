//! `cargo xtask check`: verifies the history of an earlier load test.

use std::path::PathBuf;

use crate::cluster::BinaryChoice;

/// Check the history of a load test: every message must appear once, in order and unchanged.
#[derive(Debug, clap::Args)]
#[command(after_help = "The last line of output is the verdict. Exits with 1 unless the verdict is ok.

Example:
  cargo xtask check --expect 10000")]
pub struct Args {
    /// History file [default: the history of the last `cargo xtask load`]
    history: Option<PathBuf>,
    /// Fail unless at least this many messages were acknowledged
    #[arg(long, default_value_t = 1, value_name = "N")]
    expect: u64,
    #[command(flatten)]
    program: BinaryChoice,
}

/// Builds `holdfast`, and replaces this process with `holdfast check`, so that the caller gets the check's
/// exit code.
pub fn run(args: &Args) -> anyhow::Result<()> {
    use std::os::unix::process::CommandExt as _;
    let history = args.history.clone().unwrap_or_else(super::history_file);
    anyhow::ensure!(
        history.exists(),
        "there is no history at {}; run `cargo xtask load` first",
        history.display()
    );
    let mut check = std::process::Command::new(args.program.path()?);
    check.arg("check").arg(history).args(["--expect", &args.expect.to_string()]);
    Err(check.exec().into())
}
