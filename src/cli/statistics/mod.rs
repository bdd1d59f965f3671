//! `holdfast statistics`: commands for the figures behind the reports of a running node.

mod export;
mod maintenance;

use clap::Subcommand;

use super::Remote;
use super::remote::block_on;
use crate::exit::Exit;

/// Subcommands of `statistics`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show how current the statistics are, and the progress of the backfill and of rebuilds.
    Status(Remote),
    /// Compare the stored statistics with the journals. Exits with 1 if there are differences.
    #[command(after_help = maintenance::CHECK_HELP)]
    Check(maintenance::Options),
    /// Recompute the statistics of some days from the journals.
    #[command(after_help = maintenance::REBUILD_HELP)]
    Rebuild(maintenance::Options),
    /// Download a dataset as CSV or Parquet.
    #[command(after_help = export::HELP)]
    Export(Box<export::Options>),
}

/// Runs a subcommand of `statistics`.
pub fn run(command: &Command) -> anyhow::Result<Exit> {
    match command {
        Command::Status(node) => block_on(maintenance::status(node)),
        Command::Check(options) => block_on(maintenance::check(options)),
        Command::Rebuild(options) => block_on(maintenance::rebuild(options)),
        Command::Export(options) => block_on(export::run(options)),
    }
}
