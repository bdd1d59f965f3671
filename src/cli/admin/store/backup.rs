//! `holdfast store backup`, and the reconciliation of a backup that was taken between its two commands.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::Subcommand;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_cassandra::connect;
use holdfast_runtime::SystemRuntime;
use holdfast_shard::restore::{Reconciler, journal_of};
use holdfast_store::rows::Table;
use holdfast_store::status::PROPAGATION_MS;
use scylla::statement::{Consistency, Statement};
use serde_json::{Value, json};

use super::{STORE_PATH, print_status};
use crate::cli::Remote;
use crate::cli::remote::NodeClient;
use crate::exit::Exit;
use crate::settings::Settings;
use crate::startup::cassandra::options;

/// A table is scanned in this many token ranges, so that no query meets too many tombstones.
pub(super) const TOKEN_RANGE_COUNT: i64 = 256;
const CONCURRENT_JOURNALS: usize = 16;

/// Subcommands of `store backup`.
#[derive(Debug, Subcommand)]
pub enum Backup {
    /// Pause the deletions that would make a snapshot inconsistent. Start the backup when this returns.
    Begin {
        /// When the pause ends by itself, up to 12h
        #[arg(long, value_name = "DURATION", default_value = "2h")]
        expires: String,
        /// The node to ask.
        #[command(flatten)]
        node: Remote,
    },
    /// Record the backup and end the pause. Exits with 1 if the pause has expired.
    End(Remote),
}

impl Backup {
    pub(super) async fn run(self) -> anyhow::Result<Exit> {
        let pause = format!("{STORE_PATH}/backup-pause");
        let status: Value = match self {
            Self::Begin { expires, node } => {
                let status =
                    NodeClient::from_options(&node)?.post(&pause, &json!({"expires": expires})).await?;
                SystemRuntime::start().sleep(Duration::from_millis(PROPAGATION_MS)).await;
                status
            }
            Self::End(node) => {
                let node = NodeClient::from_options(&node)?;
                ensure!(
                    node.get::<Value>(STORE_PATH, &[]).await?["backup_pause_ends_at"].is_string(),
                    "no backup pause is active, so the backup may be inconsistent; repeat it after \
                     `holdfast store backup begin`, with an --expires that outlasts it"
                );
                node.post::<Value>(&format!("{STORE_PATH}/maintenance"), &json!({"task": "backup"})).await?;
                node.post(&pause, &json!({"expires": "0s"})).await?
            }
        };
        Ok(print_status(&status))
    }
}

/// The first and the last token of each range. `count` is a power of two, at least 4.
pub(super) fn token_ranges(count: i64) -> impl Iterator<Item = (i64, i64)> {
    let width = i64::MAX / (count / 2) + 1;
    (-count / 2..count / 2).map(move |range| (range * width, range * width + (width - 1)))
}

/// Reconciles every journal on Cassandra. It scans the tables, because the lists may be incomplete.
pub(super) async fn reconcile(settings: &Settings, reconciler: &Reconciler<'_>) -> anyhow::Result<()> {
    const FAILURE_HINT: &str =
        "cannot reconcile the backup; run this again when every Cassandra server is up";
    let options = options(settings);
    let session = connect::maintenance_session(&options).await?;
    let mut journals = BTreeSet::new();
    for (table, key) in [(Table::Heads, "journal"), (Table::Journal, "segment")] {
        let name = format!("{}.{}", options.keyspace, table.name());
        let text = format!("SELECT DISTINCT {key} FROM {name} WHERE token({key}) >= ? AND token({key}) <= ?");
        let mut query = session.prepare(Statement::new(text)).await.context(FAILURE_HINT)?;
        query.set_consistency(Consistency::All);
        for range in token_ranges(TOKEN_RANGE_COUNT) {
            let pages = session.execute_iter(query.clone(), range).await;
            let mut partitions = pages.context(FAILURE_HINT)?.rows_stream::<(Vec<u8>,)>()?;
            while let Some((partition,)) = partitions.try_next().await.context(FAILURE_HINT)? {
                // No owner reads a partition whose key names no journal.
                journals.extend(journal_of(table, &partition).ok());
            }
        }
    }
    let results =
        stream::iter(&journals).map(|id| reconciler.reconcile(id)).buffer_unordered(CONCURRENT_JOURNALS);
    let torn =
        results.try_collect::<Vec<bool>>().await.context(FAILURE_HINT)?.into_iter().filter(|it| *it).count();
    println!("Journals in the backup: {}; cut back to a consistent state: {torn}", journals.len());
    Ok(())
}
