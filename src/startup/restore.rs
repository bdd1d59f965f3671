//! Opens the decision log, and finishes a restore before the node serves clients.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Weak};
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_api::ApiState;
use holdfast_api::policy::contact_log::ContactLog;
use holdfast_api::policy::files::{replay_removal, withhold_unidentified};
use holdfast_api::policy::replay_suppression;
use holdfast_api::routes::staff::replay_redaction;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::{Class, Event, Outcome};
use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_decision_log::{
    Backlog, ContactChange, Decision, DecisionLog, LogLocation, LoggedTable, StoreLog,
};
use holdfast_domain::contact::EntryId;
use holdfast_domain::session::event::{
    Actor, ChannelEvent, ChannelEventKind, RemoveDeliveryTarget, TargetRemoval,
};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_files::FileCopy;
use holdfast_files::backend::{BucketSettings, open_bucket_with, open_directory};
use holdfast_integrations::Outbound;
use holdfast_privacy::api::ErasureStatus;
use holdfast_privacy::{ContactAdditions, Privacy, PrivacyError};
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::{BoxFuture, Principal, RequestError, StaffRouter};
use holdfast_store::rows::Rows;
use holdfast_store::status::{RestorePhase, StatusCell, StoreStatus};
use rustix::fs::Access;

use super::{replica, unprepared, upgrade};
use crate::lifecycle::Lifecycle;
use crate::settings::{Settings, StorageLocation, StoreKind};

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(60);
/// A log entry is written after this many heartbeats even if the cluster is idle, so that a bucket's
/// lifecycle rule never empties the log.
const HEARTBEATS_PER_ENTRY: u64 = 360;
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long the replay job sleeps while it is idle, and after a failure.
const REPLAY_POLL_INTERVAL: Duration = Duration::from_secs(2);
const CONCURRENT_ERASURES: usize = 100;
/// After this many polls, the restore stops waiting for a failing request. An admin must resolve it, which
/// requires the API to be available.
const FAILING_POLLS_MAX: u32 = 600;

/// Whether each node keeps a full copy of the log. Only a bucket or an absolute path can be shared.
pub(crate) fn is_replicated(settings: &Settings) -> bool {
    let is_local = match settings.decision_log.location() {
        None => true,
        Some(StorageLocation::Directory(path)) => {
            path.is_relative() || settings.decision_log.replicated == Some(true)
        }
        Some(StorageLocation::Bucket { .. }) => false,
    };
    settings.store.kind == StoreKind::Cassandra && is_local
}

/// Fails unless this user can write to the log's directory, or create it.
pub(crate) fn check_writable(directory: &Path) -> anyhow::Result<()> {
    let existing = directory.ancestors().find(|path| path.exists()).unwrap_or(directory);
    let access = rustix::fs::access(existing, Access::WRITE_OK | Access::EXEC_OK);
    access.map_err(std::io::Error::from).with_context(|| unwritable_message(directory))
}

fn unwritable_message(directory: &Path) -> String {
    format!(
        "cannot write the decision log to {}; create or mount that directory for the node's user, or set \
         decision_log.url (docs/runbook/backup.md#the-decision-log)",
        directory.display()
    )
}

/// Like [`open_location`], but does not create a missing directory, which may be an unmounted network share.
pub(crate) fn existing_location(settings: &Settings) -> anyhow::Result<Option<LogLocation>> {
    let is_missing =
        matches!(settings.decision_log_location(), StorageLocation::Directory(path) if !path.is_dir());
    (!is_missing).then(|| open_location(settings)).transpose()
}

/// Opens the decision log's location. Creates a missing directory, but does not contact a bucket.
pub(crate) fn open_location(settings: &Settings) -> anyhow::Result<LogLocation> {
    Ok(match settings.decision_log_location() {
        StorageLocation::Directory(path) => {
            LogLocation::new(open_directory(&path).with_context(|| unwritable_message(&path))?.0, "")
        }
        StorageLocation::Bucket { name, prefix } => {
            let endpoint = settings.decision_log.endpoint.clone();
            let region = settings.decision_log.region.clone();
            let bucket = BucketSettings {
                name: name.to_owned(),
                endpoint,
                region,
                access_key: settings.decision_log_bucket_key(),
            };
            let open = |checksum| {
                open_bucket_with(&bucket, checksum).context("cannot use the bucket of decision_log.url")
            };
            LogLocation::new(open(None)?, prefix).with_checksum_fallback(open(Some("sha256"))?)
        }
    })
}

/// Wraps the store so that its decisions are logged, and returns it together with the log. Fails if the store
/// is a backup on which `holdfast store restore` has not run, or needs `holdfast store upgrade`.
pub(super) async fn with_decision_log(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    lifecycle: &Lifecycle,
) -> anyhow::Result<(Arc<dyn Rows>, DecisionLog)> {
    let checked = unprepared::check_at_start(settings, &**runtime, &*rows, lifecycle).await;
    if let Ok(Some(found)) = checked {
        return Err(found.into());
    }
    if let StorageLocation::Directory(directory) = settings.decision_log_location() {
        check_writable(&directory)?;
    }
    let is_default = settings.decision_log.location().is_none();
    let log = DecisionLog::new(open_location(settings)?, is_default, rows, runtime.clone());
    if let Err(error) = checked {
        tracing::warn!(%error, "cannot compare the store with the decision log; retrying in the background");
        unprepared::check_later(settings, runtime, &log);
    }
    upgrade::at_start(settings.store.kind, &log, &**runtime).await?;
    let rows: Arc<dyn Rows> = Arc::new(log.clone());
    Ok((rows, log))
}

pub(super) fn start_log_and_replay(
    settings: &Settings,
    log: DecisionLog,
    shared: &Arc<ApiState>,
    router: &Arc<dyn StaffRouter>,
    outbound: &Outbound,
) {
    outbound.follow_restores(router.journals().status());
    outbound.set_decision_log(&log);
    shared.decisions.get_or_init(|| log.clone());
    let job = ReplayJob {
        is_replicated: is_replicated(settings),
        log: log.open_for_router(router),
        shared: Arc::downgrade(shared),
        router: Arc::downgrade(router),
    };
    if job.is_replicated {
        log.start_replicating();
        let copying = replica::run(log.clone(), job.log.clone(), job.router.clone(), shared.runtime.clone());
        shared.runtime.spawn(Box::pin(copying));
    }
    router.register_job(Arc::new(job));
    let node = settings.node.name.clone();
    router.register_job(Arc::new(HeartbeatJob { log, node, runtime: shared.runtime.clone() }));
}

#[derive(Clone)]
struct HeartbeatJob {
    log: DecisionLog,
    node: String,
    runtime: Arc<dyn Runtime>,
}

impl MaintenanceJob for HeartbeatJob {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let Self { log, node, runtime } = self.clone();
        Box::pin(async move {
            let entry = Decision::Started { node, traces: Vec::new() };
            for beat in 1..u64::MAX {
                runtime.sleep(HEARTBEAT_INTERVAL).await;
                if let Err(error) = log.update_last_served().await {
                    tracing::warn!(%error, "cannot record that the store is in use");
                }
                if beat % HEARTBEATS_PER_ENTRY == 0 {
                    log.record(&entry).await;
                }
            }
        })
    }
}

pub(super) async fn wait_for_replay(
    node: &str,
    status: StatusCell,
    log: DecisionLog,
    runtime: &dyn Runtime,
    lifecycle: &Lifecycle,
) {
    let scraped = status.clone();
    holdfast_metrics::before_scrape(move || copy_metrics(&scraped.get()));
    while status.get().phase == RestorePhase::Replaying {
        lifecycle.set_waiting_for(Some("replaying the decision log after a restore".into()));
        runtime.sleep(POLL_INTERVAL).await;
    }
    lifecycle.set_waiting_for(None);
    if status.get().is_held() {
        tracing::warn!("after a restore, deliveries and retention wait for `holdfast store release`");
    }
    log.record(&Decision::Started { node: node.to_owned(), traces: Vec::new() }).await;
}

fn copy_metrics(status: &StoreStatus) {
    holdfast_metrics::restore().restore_held.set(status.is_held().into());
    for (task, at) in [("backup", status.backed_up_at), ("repair", status.repaired_at)] {
        let seconds = at.unwrap_or_default().0 / 1_000;
        holdfast_metrics::restore().maintained_at.with_label_values(&[task]).set(seconds.cast_signed());
    }
    for (scenario, verdict) in &status.drills {
        let pause = verdict.pause_ms.map(|millis| Duration::from_millis(millis.into()));
        holdfast_metrics::drills().set(scenario, verdict.passed, pause, verdict.finished_at.0 / 1_000);
    }
}

/// Replays the logged decisions that need a conversation's owner or the contact directory. Every step is
/// idempotent.
#[derive(Clone)]
struct ReplayJob {
    is_replicated: bool,
    log: StoreLog,
    shared: Weak<ApiState>,
    router: Weak<dyn StaffRouter>,
}

impl MaintenanceJob for ReplayJob {
    fn run(&self, _: Arc<dyn Lease>) -> BoxFuture<()> {
        let job = self.clone();
        Box::pin(async move {
            let (Some(shared), Some(router)) = (job.shared.upgrade(), job.router.upgrade()) else { return };
            let replay = Replay { status: router.journals().status(), shared, router };
            loop {
                if replay.status.get().phase == RestorePhase::Replaying
                    && let Err(error) = replay.run(&job.log, job.is_replicated).await
                {
                    tracing::warn!(%error, "the replay of the decision log failed; retrying");
                }
                replay.shared.runtime.sleep(REPLAY_POLL_INTERVAL).await;
            }
        })
    }
}

struct Replay {
    status: StatusCell,
    shared: Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
}

impl Replay {
    async fn run(&self, log: &StoreLog, is_replicated: bool) -> anyhow::Result<()> {
        let rows = self.router.journals().rows();
        if is_replicated {
            log.pull(&*rows, Time(0)).await?;
        }
        let backlog = Backlog::read(log, &*rows, self.status.get().replay_from).await?;
        let privacy = self.shared.privacy(&*self.router);
        privacy.extend_orphaned_holds(&contact_additions(&backlog)).await?;
        let mut requests = BTreeSet::<EntryId>::new();
        for (at, decision) in backlog.dated_decisions() {
            if let Decision::RowChanged { change } = decision
                && change.table == LoggedTable::Privacy
            {
                requests.extend(holdfast_privacy::request_to_repeat(&change.partition, &change.value));
            }
            fail_if_retryable("fingerprints", replay_suppression(&*self.router, decision).await)?;
            fail_if_retryable("a deleted file", withhold_unidentified(&*self.router, decision, at).await)?;
            self.replay_decision(decision).await?;
        }
        let requests = Vec::from_iter(requests);
        for window in requests.chunks(CONCURRENT_ERASURES) {
            self.erase(&privacy, window).await?;
        }
        backlog.store_receipts(&*rows).await?;
        let advance = |status: &mut StoreStatus| {
            if status.phase == RestorePhase::Replaying {
                status.phase = RestorePhase::Held;
            }
        };
        let count = backlog.decisions().len();
        let event = Event::new("system", "restore_replay").detail(format!("{count} decisions"));
        self.shared.audit_entry(Class::Change, &event, Outcome::Done);
        self.status.update(&*rows, self.shared.runtime.now(), advance).await?;
        tracing::info!(count, "replayed the decision log");
        Ok(())
    }

    async fn replay_decision(&self, decision: &Decision) -> anyhow::Result<()> {
        let (session, result) = match decision {
            Decision::Started { .. } | Decision::RowChanged { .. } | Decision::Erased { .. } => return Ok(()),
            // Skip conversations that the backup lacks. A request would load an empty journal, which cannot
            // be erased while it is in memory.
            Decision::Unsubscribed { session, .. }
            | Decision::Unsent { session, .. }
            | Decision::FileRemoved { session, .. }
            | Decision::PartyRemoved { session, .. }
            | Decision::ContactChanged { change: ContactChange::Readdressed { session, .. }, .. }
            | Decision::ClosedByBlock { session }
                if self.is_missing(*session).await =>
            {
                return Ok(());
            }
            Decision::ContactChanged { contact, author, change } => {
                let log = ContactLog { state: &self.shared, router: &*self.router, author };
                let result = log.replay(*contact, change).await;
                return fail_if_retryable(&format!("contact {contact}"), result);
            }
            Decision::Redacted { redaction } => {
                (redaction.session, replay_redaction(&self.shared, &self.router, redaction).await)
            }
            Decision::Unsubscribed { session, kind, target } => {
                let reason = TargetRemoval::CustomerRequest;
                let removal = RemoveDeliveryTarget { kind: *kind, id: Some(*target), device: None, reason };
                let act = Act::RemoveDeliveryTarget(removal);
                (*session, self.act(*session, self.shared.random_id(), act).await)
            }
            Decision::Unsent { session, channel, id, target } => {
                let event =
                    ChannelEvent::new(channel, ChannelEventKind::Unsend { message_id: target.clone() });
                let act = Act::ReceiveChannelEvent(Box::new(ChannelEvent {
                    searches_stored_events: true,
                    ..event
                }));
                (*session, self.act(*session, id.clone(), act).await)
            }
            Decision::PartyRemoved { session, party } => (
                *session,
                self.act(*session, self.shared.random_id(), Act::RemoveParty { party: *party }).await,
            ),
            Decision::ClosedByBlock { session } => {
                (*session, self.act(*session, self.shared.random_id(), Act::Close).await)
            }
            Decision::FileRemoved { session, seq, key, .. } => {
                let copy = FileCopy { session: *session, key: *key };
                (
                    *session,
                    replay_removal(&self.shared, Principal::from_actor(Actor::System), copy, *seq).await,
                )
            }
        };
        fail_if_retryable(&format!("conversation {session}"), result)
    }

    async fn is_missing(&self, session: SessionId) -> bool {
        matches!(self.router.journals().scan(session).await, Ok(None))
    }

    async fn act(&self, session: SessionId, id: MessageId, act: Act) -> Result<(), Problem> {
        let request = ActRequest { by: Actor::System, id, known_seq: None, act };
        match self.router.act(Principal::from_actor(Actor::System), session, request).await {
            // A rejection means that the conversation has ended, or does not contain the data to remove.
            Ok(_) | Err(RequestError::Rejected(_)) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    async fn erase(&self, privacy: &Privacy, requests: &[EntryId]) -> Result<(), PrivacyError> {
        let mut started = Vec::new();
        for id in requests {
            if privacy.repeat_erasure(*id).await? {
                started.push(id.to_string());
            }
        }
        let mut failing_polls = 0;
        while let Some(id) = started.last() {
            let erasure = privacy.erasure(id).await?;
            if erasure.status != ErasureStatus::Running {
                started.pop();
            } else if let Some(error) =
                erasure.last_error.as_ref().filter(|_| failing_polls >= FAILING_POLLS_MAX)
            {
                tracing::error!(%error, "a repeated erasure keeps failing; its data is readable until it succeeds");
                started.pop();
            } else {
                failing_polls += u32::from(erasure.last_error.is_some());
                self.shared.runtime.sleep(POLL_INTERVAL).await;
            }
        }
        Ok(())
    }
}

/// What the logged merges and moves added to contacts.
fn contact_additions(backlog: &Backlog) -> ContactAdditions {
    let mut additions = ContactAdditions::default();
    for decision in backlog.decisions() {
        let Decision::ContactChanged { contact, change, .. } = decision else { continue };
        if let ContactChange::Merged { member } = change {
            additions.merges.push([*contact, *member]);
        } else if let ContactChange::Linked { session } = change {
            additions.moved_sessions.insert(*session, *contact);
        }
    }
    additions
}

/// Returns an error only if a retry may succeed, because one damaged conversation must not block the whole
/// restore.
fn fail_if_retryable(subject: &str, result: Result<(), Problem>) -> anyhow::Result<()> {
    let Err(problem) = result else { return Ok(()) };
    let status = problem.code.spec().status;
    let error = format!("{subject}: {}", problem.detail);
    if problem.code != Code::Quarantined && (status >= 500 || status == 429) {
        bail!(error);
    }
    tracing::error!(%error, "a logged decision cannot be repeated");
    Ok(())
}
