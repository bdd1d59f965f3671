//! `holdfast store upgrade`: migrates the store of an earlier release while no node is running.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use holdfast_base::limits;
use holdfast_config::center::level::FLOOR;
use holdfast_config_store::centers::Centers;
use holdfast_config_store::secrets::SecretDirectory;
use holdfast_config_store::upgrade::Upgrade;
use holdfast_decision_log::DecisionLog;
use holdfast_domain::session::event::Actor;
use holdfast_history::record_pages::RecordLists;
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_shard::generation;
use holdfast_shard_api::{Principal, RecordQuery};
use holdfast_store::contacts::{ContactReader, Hasher};
use holdfast_store::rows::Rows;
use indicatif::{ProgressBar, ProgressStyle};

use super::{LocalOptions, with_store};
use crate::cli::{UsageError, center};
use crate::encryption::OpenStore;
use crate::exit::Exit;
use crate::settings::{Settings, StoreKind};
use crate::startup::restore::{is_replicated, open_location};
use crate::startup::{unprepared, upgrade};

const DECISION_LOG_TIMEOUT: Duration = Duration::from_secs(30);

/// Options of `store upgrade`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  holdfast store upgrade --data /var/lib/holdfast --dry-run
  holdfast store upgrade --data /var/lib/holdfast --center center.toml
  holdfast store upgrade --config holdfast.toml

Take a backup, stop all nodes, and run it with their settings; on Cassandra, after `holdfast schema apply`. If
it is interrupted, run it again. A store that needs no migration is left unchanged. See
docs/runbook/upgrade.md.")]
pub struct UpgradeStore {
    /// Replace the configuration of release 0.2.0 or earlier, to choose how contacts are linked; repeatable
    #[arg(long, value_name = "FILE")]
    center: Vec<PathBuf>,
    /// Show what the migration would do, and change nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    local: LocalOptions,
}

impl UpgradeStore {
    pub(super) async fn run(self) -> anyhow::Result<Exit> {
        let settings = self.local.settings()?;
        with_store(&settings, async |OpenStore { rows, .. }| self.migrate(&settings, rows).await).await?;
        Ok(Exit::Success)
    }

    async fn migrate(&self, settings: &Settings, rows: Arc<dyn Rows>) -> anyhow::Result<()> {
        let runtime: Arc<dyn Runtime> = SystemRuntime::start();
        let Some(mut upgrade) = Upgrade::find(&*rows).await? else {
            println!("The store needs no migration.");
            return Ok(());
        };
        println!(
            "The store is at level {}, with configuration version {}.",
            upgrade.store_level, upgrade.newest_version
        );
        // A new entry would hide that the store is older than its log.
        if let Some(found) = unprepared::check(settings, &*runtime, &*rows).await? {
            return Err(found.into());
        }
        if !self.center.is_empty() {
            let (_, text) = center::read(&self.center).map_err(|findings| UsageError(findings.join("\n")))?;
            let centers =
                Centers::new(SecretDirectory::new(settings.local_settings().secret_directory, &runtime));
            upgrade.replace_center(&*rows, &*runtime, &centers, &text).await?;
        }
        upgrade.check()?;
        let cluster = generation::read_cluster(&*rows).await?.context("the table `cluster` is empty")?;
        if upgrade.links_contacts() {
            let lists = RecordLists {
                rows: rows.clone(),
                runtime: runtime.clone(),
                contacts: ContactReader::new(rows.clone(), Arc::default(), Hasher::new(&cluster.secret)),
                first_month: Arc::default(),
                filter: None,
            };
            describe_records(&lists, upgrade.last_unmasked_version(&*rows).await?).await?;
        }
        if self.dry_run {
            println!("Dry run: nothing was changed. The migration would raise the level to {FLOOR}.");
            return Ok(());
        }
        if settings.store.kind == StoreKind::Cassandra {
            // A forgotten node would go on writing old rows behind the backfills.
            generation::begin(&*rows, cluster.shard_count, cluster.secret).await?;
            println!("Fenced the previous cluster. Start the nodes without their `raft` directories.");
        }
        commit(upgrade, settings, rows).await
    }
}

/// Commits the migration, and waits for its entries in the decision log.
pub(super) async fn commit(upgrade: Upgrade, settings: &Settings, rows: Arc<dyn Rows>) -> anyhow::Result<()> {
    let runtime: Arc<dyn Runtime> = SystemRuntime::start();
    // As with a default log, only a node marks the store as one that cannot start without it.
    let log = DecisionLog::new(open_location(settings)?, true, rows, runtime.clone());
    if is_replicated(settings) {
        log.start_replicating();
    }
    upgrade::commit(upgrade, &log, &*runtime).await?;
    log.flush_within(DECISION_LOG_TIMEOUT).await;
    println!(
        "The store is at level {FLOOR}. When the nodes run, use `holdfast statistics rebuild --from DAY --to \
         DAY` for the new report figures."
    );
    Ok(())
}

async fn describe_records(lists: &RecordLists, last_unmasked: Option<u64>) -> anyhow::Result<()> {
    let bar = ProgressBar::no_length().with_style(ProgressStyle::with_template("{pos} conversations read")?);
    let system = Principal::from_actor(Actor::System);
    let mut query = RecordQuery { limit: limits::RECORDS_PER_PAGE, ..RecordQuery::default() };
    let (mut all, mut unmasked) = (0, 0);
    loop {
        let page = lists.page(&system, &query).await?;
        all += page.heads.len();
        unmasked += page.heads.iter().filter(|(_, head)| Some(head.config_version) <= last_unmasked).count();
        bar.set_position(all as u64);
        query.cursor = page.cursor;
        if query.cursor.is_none() {
            break;
        }
    }
    bar.finish_and_clear();
    println!("Conversations that the nodes will link to contacts, count and index: {all}");
    println!("  Set `phone_region`, `ignore` and `separate_units` beforehand, with --center.");
    println!(
        "Conversations with unmasked text, whose card numbers and IBANs will not be indexed: {unmasked}"
    );
    Ok(())
}
