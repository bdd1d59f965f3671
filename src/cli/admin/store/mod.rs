//! `holdfast store`: upgrades, restores, copies, verification, keys and compaction.

mod abandoned;
mod backup;
mod copy;
mod encryption;
mod restore;
mod upgrade;
mod verify;

use std::path::PathBuf;

use anyhow::ensure;
use clap::{Args, Subcommand};
use holdfast_cassandra::{connect, schema};
use holdfast_store::rows::embedded::{self, CompactError, Compacted, Options};
use indicatif::{HumanBytes, ProgressBar, ProgressStyle};
use serde_json::{Value, json};

use crate::cli::remote::{NodeClient, block_on};
use crate::cli::schema::open_store;
use crate::cli::{Remote, UsageError};
use crate::encryption::{OpenStore, open};
use crate::exit::Exit;
use crate::settings::{Settings, Sources, StoreKind, load};
use crate::startup::cassandra::options;

const STORE_PATH: &str = "/v1/admin/store";

/// Subcommands of `store`.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Rewrite the embedded store's files so that they contain no deleted data. Stop the node first.
    Compact(Compact),
    /// Begin and end a backup with Medusa or another snapshot tool.
    #[command(subcommand)]
    Backup(backup::Backup),
    /// Prepare a restored backup, so that it undoes no erasure, opt-out or revocation. Stop all nodes first.
    Restore(restore::Restore),
    /// Migrate the store of an earlier release. Stop all nodes first.
    Upgrade(upgrade::UpgradeStore),
    /// Copy a stopped store with its files: to a cluster, or into an encrypted store.
    Copy(copy::CopyStore),
    /// List, add and remove the keys of an encrypted store.
    Encryption(encryption::Encryption),
    /// Have a running node read every conversation. Exits with 1 if any is damaged or incompletely erased.
    Verify {
        /// Delete what remains of erased conversations
        #[arg(long)]
        repair: bool,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
    /// Resume deliveries and retention after a restore.
    Release(Remote),
    /// Show the storage level, and the state of restores, backups and signing keys.
    Status(Remote),
    /// Replace the keys that sign tokens and links.
    RotateKeys {
        /// How long existing tokens stay valid; 0s invalidates them now [default: 31d]
        #[arg(long, value_name = "DURATION")]
        overlap: Option<String>,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
    /// Record that a backup or a Cassandra repair has succeeded, for the alerts on their age.
    Record {
        /// What has succeeded
        #[arg(value_parser = ["backup", "repair"])]
        task: String,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
}

/// Options of `store compact`.
#[derive(Debug, Args)]
#[command(after_help = "\
Example:
  holdfast store compact --data /var/lib/holdfast

It needs free space for a second copy of the live rows. If it is interrupted, the store keeps all its rows;
run it again.")]
pub struct Compact {
    #[command(flatten)]
    local: LocalOptions,
}

/// The settings of a command that opens the store itself.
#[derive(Debug, Args)]
struct LocalOptions {
    /// Process configuration [default: holdfast.toml, if it exists]
    #[arg(long, value_name = "FILE", env = "HOLDFAST_CONFIG", global = true)]
    config: Option<PathBuf>,
    /// Data directory [store.directory]
    #[arg(long, value_name = "DIR", global = true)]
    data: Option<String>,
}

impl LocalOptions {
    fn settings(&self) -> Result<Settings, UsageError> {
        let flags = self.data.clone().map(|data| ("store.directory", data)).into_iter().collect();
        load(&Sources::with_process_env(self.config.clone(), flags))
            .map_err(|findings| UsageError(format!("invalid configuration\n{findings}")))
    }
}

async fn with_store(
    settings: &Settings,
    work: impl AsyncFnOnce(OpenStore) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    match settings.store.kind {
        StoreKind::Embedded => {
            let directory = &settings.store.directory;
            ensure!(
                directory.is_dir(),
                "{} does not exist; put the store or its backup there first",
                directory.display()
            );
            let rows = embedded::open(Options::new(directory))?;
            let result = match open(&settings.encryption, rows.clone()).await {
                Ok(opened) => work(opened).await,
                Err(error) => Err(error.into()),
            };
            rows.close();
            result
        }
        StoreKind::Cassandra => {
            let options = options(settings);
            let schema =
                schema::status(&connect::maintenance_session(&options).await?, &options.keyspace).await?;
            ensure!(schema.is_usable(), "keyspace {}: {schema}", options.keyspace);
            work(open_store(settings).await?).await
        }
    }
}

/// Runs a subcommand.
pub fn run(command: Command) -> anyhow::Result<Exit> {
    match command {
        Command::Compact(Compact { local }) => compact(&local.settings()?),
        Command::Backup(backup) => block_on(backup.run()),
        Command::Restore(restore) => block_on(restore.run()),
        Command::Upgrade(upgrade) => block_on(upgrade.run()),
        Command::Copy(copy) => block_on(copy.run()),
        Command::Encryption(command) => block_on(command.run()),
        Command::Verify { repair, node } => block_on(verify::run(&node, repair)),
        Command::Status(node) => block_on(async {
            Ok(print_status(&NodeClient::from_options(&node)?.get::<Value>(STORE_PATH, &[]).await?))
        }),
        Command::Release(node) => post_action(&node, "release", &json!({})),
        Command::RotateKeys { overlap, node } => {
            post_action(&node, "key-rotations", &json!({"overlap": overlap}))
        }
        Command::Record { task, node } => post_action(&node, "maintenance", &json!({"task": task})),
    }
}

fn post_action(node: &Remote, action: &str, body: &Value) -> anyhow::Result<Exit> {
    block_on(async {
        Ok(print_status(
            &NodeClient::from_options(node)?.post::<Value>(&format!("{STORE_PATH}/{action}"), body).await?,
        ))
    })
}

fn print_status(status: &Value) -> Exit {
    let time = |field: &str| status[field].as_str().unwrap_or("none").to_owned();
    let held = "held until `holdfast store release`";
    println!("Storage level:            {}", status["level"]);
    println!("Deliveries and retention: {}", if status["held"] == true { held } else { "running" });
    println!("Decision log:             {}", if status["decision_log"] == true { "on" } else { "off" });
    println!("Last restore:             {}", time("restored_at"));
    println!("Last recorded backup:     {}", time("backed_up_at"));
    println!("Last recorded repair:     {}", time("repaired_at"));
    println!("End of key overlap:       {}", time("overlap_ends_at"));
    println!("Encryption at rest:       {}", if status["encrypted"] == true { "on" } else { "off" });
    println!("End of backup pause:      {}", time("backup_pause_ends_at"));
    Exit::Success
}

fn compact(settings: &Settings) -> anyhow::Result<Exit> {
    if settings.store.kind == StoreKind::Cassandra {
        return Err(UsageError("store.kind is cassandra; compact it with `nodetool compact`".into()).into());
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
        Err(error @ CompactError::NoStore(_)) => return Err(UsageError(error.to_string()).into()),
        other => other?,
    };
    let before = HumanBytes(bytes_before);
    let after = HumanBytes(bytes_after);
    println!("Compacted the store: {rows} rows, {before} before and {after} now.");
    Ok(Exit::Success)
}
