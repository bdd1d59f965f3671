//! `holdfast store`: maintenance of a stopped node's embedded store.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use indicatif::{HumanBytes, ProgressBar, ProgressStyle};

use crate::node::cli::Wrong;
use crate::node::config::{Sources, StoreKind, load};
use crate::node::exit::Exit;
use crate::store::rows::embedded::{self, CompactError, Compacted, Options};

/// Subcommands of `store`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Rewrite the embedded store's files so that they contain no deleted data. Stop the node first.
    Compact(Compact),
}

/// Options of `store compact`.
#[derive(Debug, Args)]
#[command(after_help = "\
Example:
  holdfast store compact --data /var/lib/holdfast

It needs free space for a second copy of the live rows. If it is interrupted, the store keeps all its rows;
run it again.")]
pub struct Compact {
    /// Process configuration [default: holdfast.toml, if it exists]
    #[arg(long, value_name = "FILE", env = "HOLDFAST_CONFIG")]
    config: Option<PathBuf>,
    /// Data directory [store.directory]
    #[arg(long, value_name = "DIR")]
    data: Option<String>,
}

/// Runs a subcommand.
pub fn run(command: Command) -> anyhow::Result<Exit> {
    let Command::Compact(Compact { config, data }) = command;
    let flags = data.map(|data| ("store.directory", data)).into_iter().collect();
    let settings = load(&Sources::of_process(config, flags))
        .map_err(|findings| Wrong(format!("invalid configuration\n{findings}")))?;
    if settings.store.kind == StoreKind::Cassandra {
        return Err(Wrong("store.kind is cassandra; compact it with `nodetool compact`".into()).into());
    }
    let mut options = Options::new(&settings.store.directory);
    options.cache_bytes = usize::try_from(settings.store.cache.0)?;
    let bar = ProgressBar::no_length().with_style(ProgressStyle::with_template("{bar:30} {pos}/{len} rows")?);
    let result = embedded::compact(options, &mut |copied, total| {
        bar.set_length(total);
        bar.set_position(copied);
    });
    bar.finish_and_clear();
    let Compacted { rows, bytes_before, bytes_after } = match result {
        Err(error @ CompactError::NoStore(_)) => return Err(Wrong(error.to_string()).into()),
        other => other?,
    };
    let (before, after) = (HumanBytes(bytes_before), HumanBytes(bytes_after));
    println!("Compacted the store: {rows} rows, {before} before and {after} now.");
    Ok(Exit::Stopped)
}
