//! Opens the decision log, and finishes a restore before the node serves clients.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use holdfast_api::ApiState;
use holdfast_api::files::repeat_removal;
use holdfast_api::policy::contact_log::ContactLog;
use holdfast_api::staff::repeat_redaction;
use holdfast_audit::{Class, Event, Outcome};
use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_conversation::contact::EntryId;
use holdfast_conversation::session::event::{
    Actor, ChannelEvent, ChannelEventKind, RemoveDeliveryTarget, TargetRemoval,
};
use holdfast_conversation::session::input::{Act, ActRequest};
use holdfast_outbound::decisions::{
    Backlog, ContactChange, Decision, DecisionLog, Location, LoggedTable, REPLICATION_LEVEL, StoreLog,
};
use holdfast_outbound::files::FileCopy;
use holdfast_outbound::files::backend::{Bucket, open_bucket_with, open_directory};
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_outbound::outbound::Outbound;
use holdfast_privacy::api::ErasureStatus;
use holdfast_privacy::{ContactAdditions, Privacy, PrivacyError};
use holdfast_shard_api::api::background::{Lease, MaintenanceJob};
use holdfast_shard_api::api::{Principal, RequestError, StaffRouter, Wait};
use holdfast_store::metrics;
use holdfast_store::runtime::Runtime;
use holdfast_store::store::rows::Rows;
use holdfast_store::store::status::{Phase, StatusCell, StoreStatus};

use super::{replica, unprepared};
use crate::node::config::{ExportAt, Settings, StoreKind};
use crate::node::lifecycle::Lifecycle;

const HEARTBEAT: Duration = Duration::from_secs(60);
/// A log entry is written after this many heartbeats even if the cluster is idle, so that a bucket's
/// lifecycle rule never empties the log.
const HEARTBEATS_PER_ENTRY: u64 = 360;
const POLL: Duration = Duration::from_millis(100);
/// How long the replay job sleeps while it is idle, and after a failure.
const PAUSE: Duration = Duration::from_secs(2);
/// The number of erasure requests that are replayed concurrently.
const WINDOW: usize = 100;
/// After this many polls, the restore stops waiting for a failing request. An admin must resolve it, which
/// requires the API to be available.
const FAILING_POLLS: u32 = 600;

/// The warning for a cluster whose decision log has a relative path.
pub(in crate::node) const NOT_SHARED: &str = "decision_log.url is a relative path, so each node logs to its own \
     disk; copy the entries of all nodes into one shared directory or bucket, and set its full path or URL";

fn is_relative(settings: &Settings) -> bool {
    matches!(settings.decision_log.at(), Some(ExportAt::Directory(path)) if path.is_relative())
}

/// The warning for a replicated decision log on an older store.
pub(in crate::node) const NOT_REPLICATED: &str =
    "decision_log.replicated requires storage level 6; below it, each node has only its own entries";

/// Whether each node keeps a full copy of the log.
pub(in crate::node) fn is_replicated(settings: &Settings) -> bool {
    settings.store.kind == StoreKind::Cassandra && settings.decision_log.replicated == Some(true)
}

/// Whether [`NOT_SHARED`] applies.
pub(in crate::node) fn is_per_node(settings: &Settings) -> bool {
    settings.store.kind == StoreKind::Cassandra && is_relative(settings) && !is_replicated(settings)
}

/// Returns an error if the decision log's directory has an absolute path and does not exist, for example
/// because a network share is not mounted.
pub(in crate::node) fn missing_directory(settings: &Settings) -> Option<anyhow::Error> {
    let Some(ExportAt::Directory(path)) = settings.decision_log.at() else { return None };
    (path.is_absolute() && !path.exists()).then(|| {
        anyhow!("the decision log {} does not exist; mount it, or pass --without-log", path.display())
    })
}

/// Opens the decision log's configured location. Creates a missing directory, but does not contact a bucket.
pub(in crate::node) fn location(settings: &Settings) -> anyhow::Result<Option<Location>> {
    Ok(match settings.decision_log.at() {
        None => None,
        Some(ExportAt::Directory(path)) => {
            let path = settings.decision_log_directory(path);
            let cannot = || format!("cannot use {} (decision_log.url)", path.display());
            Some(Location::new(open_directory(&path).with_context(cannot)?.0, ""))
        }
        Some(ExportAt::Bucket { name, prefix }) => {
            let endpoint = settings.decision_log.endpoint.clone();
            let region = settings.decision_log.region.clone();
            let bucket =
                Bucket { name: name.to_owned(), endpoint, region, key: settings.decision_log_bucket_key() };
            let open = |checksum| {
                open_bucket_with(&bucket, checksum).context("cannot use the bucket of decision_log.url")
            };
            Some(Location::new(open(None)?, prefix).or_with_checksums(open(Some("sha256"))?))
        }
    })
}

/// Wraps the store so that its decisions are logged, and returns it together with the log. Fails if the store
/// is a backup on which `holdfast store restore` has not run.
pub(super) async fn logged(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    lifecycle: &Lifecycle,
) -> anyhow::Result<(Arc<dyn Rows>, Option<DecisionLog>)> {
    if is_per_node(settings) {
        tracing::warn!("{NOT_SHARED}");
    }
    let checked = unprepared::check_at_start(settings, &**runtime, &*rows, lifecycle).await;
    if let Ok(Some(found)) = checked {
        return Err(found.into());
    }
    let location = match location(settings) {
        Ok(Some(location)) => location,
        Ok(None) => return Ok((rows, None)),
        // `holdfast init` configures a relative path. A node with that setting must start even if only the
        // store's directory is writable.
        Err(error) if is_relative(settings) && !is_replicated(settings) => {
            let error = format!("{error:#}");
            tracing::error!(%error, "starting without a decision log; set decision_log.url to a writable location");
            return Ok((rows, None));
        }
        Err(error) => return Err(error),
    };
    let log = DecisionLog::new(location, rows, runtime.clone());
    if let Err(error) = checked {
        tracing::warn!(%error, "cannot compare the store with the decision log; retrying in the background");
        unprepared::check_later(settings, runtime, &log);
    }
    let rows: Arc<dyn Rows> = Arc::new(log.clone());
    Ok((rows, Some(log)))
}

/// Starts logging, and registers the job that replays the log.
pub(super) fn connect(
    settings: &Settings,
    log: Option<DecisionLog>,
    shared: &Arc<ApiState>,
    router: &Arc<dyn StaffRouter>,
    outbound: &Outbound,
) {
    outbound.follow_restores(router.journals().status());
    let Some(log) = log else { return };
    outbound.log_to(&log);
    shared.decisions.get_or_init(|| log.clone());
    let job = ReplayJob {
        is_replicated: is_replicated(settings),
        log: log.connect(router),
        shared: Arc::downgrade(shared),
        router: Arc::downgrade(router),
    };
    if job.is_replicated {
        log.replicate();
        if router.center().level < REPLICATION_LEVEL {
            tracing::warn!("{NOT_REPLICATED}");
        }
        let copying =
            replica::run((log.clone(), job.log.clone()), job.router.clone(), shared.runtime.clone());
        shared.runtime.spawn(Box::pin(copying));
    }
    router.maintain(Arc::new(job));
    let node = settings.node.name.clone();
    router.maintain(Arc::new(HeartbeatJob { log, node, runtime: shared.runtime.clone() }));
}

#[derive(Clone)]
struct HeartbeatJob {
    log: DecisionLog,
    node: String,
    runtime: Arc<dyn Runtime>,
}

impl MaintenanceJob for HeartbeatJob {
    fn run(&self, _: Arc<dyn Lease>) -> Wait<()> {
        let Self { log, node, runtime } = self.clone();
        Box::pin(async move {
            let entry = Decision::Started { node };
            for beat in 1..u64::MAX {
                runtime.sleep(HEARTBEAT).await;
                if let Err(error) = log.note_serving().await {
                    tracing::warn!(%error, "cannot record that the store is in use");
                }
                if beat % HEARTBEATS_PER_ENTRY == 0 {
                    log.record(&entry).await;
                }
            }
        })
    }
}

/// Completes when no logged decision is left to replay.
pub(super) async fn finish(
    node: &str,
    (status, log): (StatusCell, Option<DecisionLog>),
    runtime: &dyn Runtime,
    lifecycle: &Lifecycle,
) -> anyhow::Result<()> {
    let scraped = status.clone();
    metrics::before_scrape(move || copy_metrics(&scraped.get()));
    while status.get().phase == Phase::Replaying {
        if log.is_none() {
            bail!("a restore is waiting for its decisions to be replayed; set decision_log.url");
        }
        lifecycle.wait_for(Some("replaying the decision log after a restore".into()));
        runtime.sleep(POLL).await;
    }
    lifecycle.wait_for(None);
    if status.get().is_held() {
        tracing::warn!("after a restore, deliveries and retention wait for `holdfast store release`");
    }
    match log {
        Some(log) if log.is_active() => log.record(&Decision::Started { node: node.to_owned() }).await,
        Some(_) => tracing::warn!("the decision log is not written until the store has level 4"),
        None => {}
    }
    Ok(())
}

fn copy_metrics(status: &StoreStatus) {
    metrics::restore().restore_held.set(status.is_held().into());
    for (task, at) in [("backup", status.backed_up_at), ("repair", status.repaired_at)] {
        let seconds = at.unwrap_or_default().0 / 1_000;
        metrics::restore().maintained_at.with_label_values(&[task]).set(seconds.cast_signed());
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
    fn run(&self, _: Arc<dyn Lease>) -> Wait<()> {
        let job = self.clone();
        Box::pin(async move {
            let (Some(shared), Some(router)) = (job.shared.upgrade(), job.router.upgrade()) else { return };
            let replay = Replay { status: router.journals().status(), shared, router };
            loop {
                if replay.status.get().phase == Phase::Replaying
                    && let Err(error) = replay.run(&job.log, job.is_replicated).await
                {
                    tracing::warn!(%error, "the replay of the decision log failed; retrying");
                }
                replay.shared.runtime.sleep(PAUSE).await;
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
        privacy.extend_orphaned_holds(&additions(&backlog)).await?;
        let mut requests = BTreeSet::<EntryId>::new();
        for decision in backlog.decisions() {
            if let Decision::RowChanged { change } = decision
                && change.table == LoggedTable::Privacy
            {
                requests.extend(holdfast_privacy::request_to_repeat(&change.partition, &change.value));
            }
            self.repeat(decision).await?;
        }
        let requests = Vec::from_iter(requests);
        for window in requests.chunks(WINDOW) {
            self.erase(&privacy, window).await?;
        }
        backlog.store_receipts(&*rows).await?;
        let advance = |status: &mut StoreStatus| {
            if status.phase == Phase::Replaying {
                status.phase = Phase::Held;
            }
        };
        let count = backlog.decisions().len();
        let event = Event::new("system", "restore_replay").detail(format!("{count} decisions"));
        self.shared.audit_entry(Class::Change, &event, Outcome::Done);
        self.status.update(&*rows, self.shared.runtime.now(), advance).await?;
        tracing::info!(count, "replayed the decision log");
        Ok(())
    }

    async fn repeat(&self, decision: &Decision) -> anyhow::Result<()> {
        let (session, result) = match decision {
            Decision::Started { .. } | Decision::RowChanged { .. } => return Ok(()),
            // Skip conversations that the backup lacks. A request would load an empty journal, which cannot
            // be erased while it is in memory.
            Decision::Unsubscribed { session, .. }
            | Decision::Unsent { session, .. }
            | Decision::FileRemoved { session, .. }
            | Decision::PartyRemoved { session, .. }
            | Decision::ClosedByBlock { session }
                if self.lacks(*session).await =>
            {
                return Ok(());
            }
            Decision::ContactChanged { contact, author, change } => {
                let log = ContactLog { shared: &self.shared, router: &*self.router, author };
                let result = log.repeat(*contact, change).await;
                return settle(&format!("contact {contact}"), result);
            }
            Decision::Redacted { redaction } => {
                (redaction.session, repeat_redaction(&self.shared, &self.router, redaction).await)
            }
            Decision::Unsubscribed { session, kind, target } => {
                let why = TargetRemoval::Requested;
                let removal = RemoveDeliveryTarget { kind: *kind, id: Some(*target), device: None, why };
                let act = Act::RemoveDeliveryTarget(removal);
                (*session, self.act(*session, self.shared.draw_id(), act).await)
            }
            Decision::Unsent { session, channel, id, of } => {
                let event = ChannelEvent::new(channel, ChannelEventKind::Unsend { of: of.clone() });
                let act = Act::ReceiveChannelEvent(Box::new(ChannelEvent { search_all: true, ..event }));
                (*session, self.act(*session, id.clone(), act).await)
            }
            Decision::PartyRemoved { session, party } => {
                (*session, self.act(*session, self.shared.draw_id(), Act::Remove { party: *party }).await)
            }
            Decision::ClosedByBlock { session } => {
                (*session, self.act(*session, self.shared.draw_id(), Act::Close).await)
            }
            Decision::FileRemoved { session, seq, key } => {
                let copy = FileCopy { session: *session, key: *key };
                (*session, repeat_removal(&self.shared, system(), copy, *seq).await)
            }
        };
        settle(&format!("conversation {session}"), result)
    }

    async fn lacks(&self, session: SessionId) -> bool {
        matches!(self.router.journals().scan(session).await, Ok(None))
    }

    async fn act(&self, session: SessionId, id: MessageId, act: Act) -> Result<(), Problem> {
        let request = ActRequest { by: Actor::System, id, after: None, act };
        match self.router.ask(system(), session, request).await {
            // A rejection means that the conversation has ended, or does not contain the data to remove.
            Ok(_) | Err(RequestError::Refused(_)) => Ok(()),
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
            } else if let Some(error) = erasure.last_error.as_ref().filter(|_| failing_polls >= FAILING_POLLS)
            {
                tracing::error!(%error, "a repeated erasure keeps failing; its data is readable until it succeeds");
                started.pop();
            } else {
                failing_polls += u32::from(erasure.last_error.is_some());
                self.shared.runtime.sleep(POLL).await;
            }
        }
        Ok(())
    }
}

/// What the logged merges and moves added to contacts.
fn additions(backlog: &Backlog) -> ContactAdditions {
    let mut additions = ContactAdditions::default();
    for decision in backlog.decisions() {
        let Decision::ContactChanged { contact, change, .. } = decision else { continue };
        if let ContactChange::Merged { member } = change {
            additions.merges.push([*contact, *member]);
        } else if let ContactChange::Linked { session } = change {
            additions.moves.insert(*session, *contact);
        }
    }
    additions
}

fn system() -> Principal {
    Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() }
}

/// Returns an error only if a retry may succeed, because one damaged conversation must not block the whole
/// restore.
fn settle(subject: &str, result: Result<(), Problem>) -> anyhow::Result<()> {
    let Err(problem) = result else { return Ok(()) };
    let status = problem.code.spec().status;
    let error = format!("{subject}: {}", problem.detail);
    if problem.code != Code::Quarantined && (status >= 500 || status == 429) {
        bail!(error);
    }
    tracing::error!(%error, "a logged decision cannot be repeated");
    Ok(())
}
