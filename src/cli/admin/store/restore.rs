//! `holdfast store restore`: prepares a restored backup while no node is running.

use std::collections::BTreeSet;

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use holdfast_api::auth::token::random_secret;
use holdfast_api_types::time;
use holdfast_base::types::Time;
use holdfast_config_store::upgrade::Upgrade;
use holdfast_config_store::versions::stored_level;
use holdfast_decision_log::{
    Backlog, Decision, LogLocation, LoggedTable, Redaction, StoreLog, delete_receipts_since, last_served_at,
};
use holdfast_integrations::knowledge::drop_lost_articles;
use holdfast_privacy::request_to_repeat;
use holdfast_runtime::SystemRuntime;
use holdfast_shard::generation;
use holdfast_shard::restore::Reconciler;
use holdfast_store::rows::Rows;
use holdfast_store::status::{BackupPause, LostPeriod, StatusCell, StoreStatus};

use super::{LocalOptions, abandoned, backup, upgrade, with_store};
use crate::encryption::OpenStore;
use crate::exit::Exit;
use crate::settings::{Settings, StoreKind};
use crate::startup::restore::{existing_location, is_replicated};

/// The storage levels from which a backup has a decision log, and from which every node has all its entries.
const DECISION_LOG_LEVEL: u32 = 4;
const REPLICATED_LEVEL: u32 = 6;
/// The level from which every node logs the fingerprints of what it removes.
const FINGERPRINTS_LEVEL: u32 = 7;

/// Options of `store restore`.
#[derive(Debug, Args)]
#[command(after_help = "\
Run it with the nodes' settings, after the backup is in place and before any node starts. It writes back what
the decision log has recorded since the backup, signs out all staff, and suspends deliveries and retention until
`holdfast store release`. A store that was in use after those decisions keeps its configuration and accounts.
If it is interrupted, run it again. See docs/runbook/backup.md.")]
pub struct Restore {
    /// When `holdfast-backup` began, so that `verify` does not report later conversations as damaged
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    backup_started: Option<Time>,
    /// Abandon all decisions since the backup: erased data, old passwords and removed keys return
    #[arg(long)]
    without_log: bool,
    /// Use a log that is known to lack entries: the decisions that it lacks are undone
    #[arg(long, conflicts_with = "without_log")]
    incomplete_log: bool,
    #[command(flatten)]
    local: LocalOptions,
}

fn parse_time(text: &str) -> Result<Time, String> {
    time::parse(text.trim()).ok_or_else(|| "expected a time such as 2027-01-31T02:00:00Z".to_owned())
}

impl Restore {
    pub(super) async fn run(self) -> anyhow::Result<Exit> {
        let settings = self.local.settings()?;
        let missing = || {
            let log = settings.decision_log_location();
            format!("the decision log {log} does not exist; mount it, or pass --without-log")
        };
        let location =
            if self.without_log { None } else { Some(existing_location(&settings)?.with_context(missing)?) };
        let prepare = async |OpenStore { rows, .. }: OpenStore| {
            let backup_generation = self.prepare(&settings, &*rows, location).await?;
            if settings.store.kind == StoreKind::Cassandra {
                generation::abandon(&*rows, backup_generation).await?;
                // On the embedded store, the node does it.
                if let Some(found) = Upgrade::find(&*rows).await?.filter(|found| !found.links_contacts()) {
                    upgrade::commit(found, &settings, rows).await?;
                }
            }
            anyhow::Ok(())
        };
        with_store(&settings, prepare).await?;
        if self.without_log {
            eprintln!(
                "warning: erased data, removed staff and old passwords are back. Before you admit users, follow \
                 docs/runbook/backup.md#without-a-decision-log"
            );
        }
        println!(
            "All staff are signed out. Start the nodes, then run `holdfast store verify` and `holdfast store release`."
        );
        Ok(Exit::Success)
    }

    /// Reconciles a backup that was taken during a pause, and returns that pause.
    async fn reconcile(
        &self,
        settings: &Settings,
        rows: &dyn Rows,
        shards: u16,
    ) -> anyhow::Result<Option<BackupPause>> {
        let status = StoreStatus::read(rows).await?;
        let pause = status.active_pause(self.backup_started.unwrap_or_default());
        if settings.store.kind != StoreKind::Cassandra {
            return Ok(pause);
        }
        if let Some(BackupPause { from: began, .. }) = pause {
            backup::reconcile(
                settings,
                &Reconciler { rows, shards, backup_began_at: began, now: SystemRuntime::start().now() },
            )
            .await?;
        } else if self.backup_started.is_none() && !status.is_held() {
            eprintln!(
                "warning: the backup began without `holdfast store backup begin`; it is consistent only if \
                 holdfast-backup took it, or if no node was running"
            );
        }
        Ok(pause)
    }

    /// Writes back the logged rows, and returns the entries that it omitted and the logged status.
    async fn write_back(
        &self,
        settings: &Settings,
        rows: &dyn Rows,
        log: &StoreLog,
        pause: Option<BackupPause>,
        replay_from: Time,
    ) -> anyhow::Result<(Backlog, Option<StoreStatus>)> {
        if !log.exists().await? || log.days().await?.is_empty() {
            bail!(
                "the decision log has no entry of this store; check decision_log.url, or pass --without-log"
            );
        }
        if is_replicated(settings) {
            let is_complete = stored_level(rows).await? >= REPLICATED_LEVEL;
            ensure!(
                is_complete || self.incomplete_log,
                "below storage level 6, each node has only its own log entries; merge them, and pass --incomplete-log"
            );
            log.pull(rows, Time(0)).await?;
        }
        if replay_from > Time(0) {
            eprintln!(
                "warning: a restore with --without-log abandoned the entries before {}; to apply them, put that \
                 restore's backup in place again first",
                time::Moment(replay_from)
            );
        }
        if last_served_at(rows).await?.is_none() {
            eprintln!(
                "warning: the backup is from a store that could run without a decision log. If a node of \
                 0.6.0 or earlier ran without one since, its erasures, redactions, opt-outs and credential \
                 changes are undone; see docs/runbook/upgrade.md#before-the-level-is-raised"
            );
        }
        if let Some(pause) = pause {
            delete_receipts_since(log, rows, pause, SystemRuntime::start().now()).await?;
        }
        let mut backlog = Backlog::read(log, rows, replay_from).await?;
        ensure!(
            self.incomplete_log || backlog.unlogged_count() == 0,
            "the log lacks {} entries from before the backup, and may lack later ones; if nodes wrote to other \
             locations, copy their entries here, or else pass --incomplete-log",
            backlog.unlogged_count()
        );
        warn_of_missing_fingerprints(&backlog, rows).await;
        let (count, newest) = (backlog.decisions().len(), backlog.newest_at());
        let abandoned = abandoned::split_off_abandoned(&mut backlog, rows, self.backup_started).await?;
        print_summary(count, newest, backlog.restore_rows(rows).await?);
        abandoned::print_omitted(&abandoned, rows).await;
        if is_replicated(settings) {
            log.push(rows, true).await?;
        }
        stored_level(rows).await.context(
            "the log's newest configuration cannot be read; put the backup in place again, and run this \
             command with the complete log or with --without-log",
        )?;
        Ok((abandoned, backlog.logged_status()?))
    }

    /// Returns the backup's generation.
    async fn prepare(
        &self,
        settings: &Settings,
        rows: &dyn Rows,
        location: Option<LogLocation>,
    ) -> anyhow::Result<u32> {
        let cluster =
            generation::read_cluster(rows).await?.context("the store is empty; load the backup first")?;
        if location.is_none() && stored_level(rows).await? < DECISION_LOG_LEVEL {
            bail!("the backup is below storage level 4; see docs/runbook/backup.md#without-a-decision-log");
        }
        let pause = self.reconcile(settings, rows, cluster.shard_count).await?;
        let replay_from = StoreStatus::read(rows).await?.replay_from;
        let (abandoned, logged_status) = match &location {
            Some(location) => {
                self.write_back(settings, rows, &location.store_log(&cluster.secret), pause, replay_from)
                    .await?
            }
            None => (Backlog::default(), None),
        };
        let now = SystemRuntime::start().now();
        let has_log = location.is_some();
        match drop_lost_articles(rows, now.0).await {
            Ok(0) => {}
            Ok(count) => {
                eprintln!("warning: articles that the log lacks were removed: {count}; import them again")
            }
            Err(error) => eprintln!("warning: cannot check the articles: {error}"),
        }
        let lost = LostPeriod {
            from: self.backup_started.or(pause.map(|pause| pause.from)).unwrap_or(now),
            to: now,
        };
        let begin = move |status: &mut StoreStatus| {
            if let Some(logged) = &logged_status {
                status.clone_from(logged);
            }
            // The logged status may be from a restore that abandoned entries.
            status.replay_from = replay_from;
            status.begin_restore(random_secret(), lost, has_log);
            status.timestamp_base = Some(now);
        };
        StatusCell::default().update(rows, now, begin).await?;
        // Last, because a node would take these receipts for a finished restore.
        abandoned.store_receipts(rows).await?;
        Ok(cluster.fenced_below)
    }
}

/// Must precede the write-back, which may raise the level.
async fn warn_of_missing_fingerprints(backlog: &Backlog, rows: &dyn Rows) {
    let logs_all = stored_level(rows).await.is_ok_and(|level| level >= FINGERPRINTS_LEVEL);
    let (mut sessions, mut requests) = (BTreeSet::new(), BTreeSet::new());
    for decision in backlog.decisions() {
        if let Decision::Redacted { redaction: Redaction { session, thread: None, .. } }
        | Decision::FileRemoved { session, thread: None, .. } = decision
        {
            sessions.insert(session.to_string());
        } else if let Decision::RowChanged { change } = decision
            && change.table == LoggedTable::Privacy
            && !logs_all
        {
            requests.extend(request_to_repeat(&change.partition, &change.value).map(|id| id.to_string()));
        }
    }
    for (ids, subject) in [
        (sessions, "it redacted text or deleted files in"),
        (requests, "it may have run the erasure requests"),
    ] {
        if !ids.is_empty() {
            eprintln!(
                "warning: release 0.6.0 logs no fingerprints, so emails that are read again can bring back \
                 removed text (docs/runbook/upgrade.md#before-the-level-is-raised); {subject}: {}",
                Vec::from_iter(ids).join(", ")
            );
        }
    }
}

fn print_summary(count: usize, newest: Option<Time>, written: usize) {
    println!("Log entries since the backup: {count}; rows written back: {written}");
    if let Some(newest) = newest {
        println!("Newest entry: {}", time::Moment(newest));
    } else {
        eprintln!(
            "warning: the log has nothing newer than the backup; check that it is not an outdated copy"
        );
    }
}
