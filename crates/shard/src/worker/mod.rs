//! The task that runs one shard. It passes inputs to the state machines of the shard's journals, stores their
//! events, and performs their effects once the events behind them are published. It takes no locks, gets time
//! and tasks only from [`holdfast_runtime::Runtime`], and knows no wire format.
//!
//! | Module | Purpose |
//! |---|---|
//! | `journal` | A journal in memory, and its life cycle |
//! | `open` | Reads, adopts and claims journals (rules 5 to 8) |
//! | `requests`, `append` | Turn an input into events, and events into a write |
//! | `publish` | Acknowledges and delivers events that are stored and checked |
//! | `read` | Streams, pages and summaries |
//! | `effects` | Requests to the matchmaker, other journals and external systems |
//! | `timers`, `center` | Deadlines; configuration changes |
//! | `dormant`, `archive` | Unload a journal, with a wake-up or as a record; erase it |
//! | `workers`, `stop`, `maintenance` | Start and stop the workers of an incarnation, and the maintenance jobs |

mod append;
mod archive;
mod center;
mod dormant;
mod effects;
mod journal;
mod maintenance;
mod open;
mod publish;
mod read;
mod requests;
mod stop;
mod timers;
mod wait_metrics;
pub mod workers;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::future::Future;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, StreamExt};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::OutboundId;
use holdfast_domain::session::event::{CallOutcome, ContactIdentified, Event};
use holdfast_history::reading::OpenedJournal;
use holdfast_runtime::{Backoff, SteadyClock, mpsc, oneshot};
use holdfast_shard_api::RequestError;
use holdfast_shard_api::messages::{ToMatchmaker, ToSession, WorkerMessage};
use holdfast_shard_api::outbound::OutboundResult;
use holdfast_store::journal::Epoch;
use holdfast_store::journal::lists::{ActiveList, ListClock};
use holdfast_store::reading::ActiveRows;
use holdfast_store::rows::{Batch, BoxFuture, Mutation, ReadError, WriteError};

use self::journal::{JournalState, Journals, PendingInput};
use self::publish::Replacement;
use crate::fence::FenceChecks;
use crate::services::NodeServices;
use crate::services::recovery::{PendingRecovery, RecoveryPermit};

/// What all workers of an incarnation share.
#[derive(Clone)]
pub struct WorkerServices {
    pub node_services: NodeServices,
    pub fence_checks: FenceChecks,
}

impl std::ops::Deref for WorkerServices {
    type Target = NodeServices;

    fn deref(&self) -> &NodeServices {
        &self.node_services
    }
}

/// Identifies a journal within its shard. All days of an agent have the same key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum JournalKey {
    Session(SessionId),
    Agent(AgentId),
}

impl JournalKey {
    fn of(id: &JournalId) -> Self {
        match id {
            JournalId::Session(id) => Self::Session(*id),
            JournalId::Agent(agent, _) => Self::Agent(agent.clone()),
        }
    }
}

const QUEUE_FULL_ERROR: RequestError = RequestError::Busy { retry_ms: limits::RESEND_INTERVAL_MS };

/// Counts a request that is rejected because too much work is waiting, and returns its error.
fn shed_request(reason: &'static str) -> RequestError {
    holdfast_metrics::count_shed(reason);
    QUEUE_FULL_ERROR
}

/// The result of an operation that the worker started.
enum Completion {
    /// A journal was read. The `JournalId` is set if it came from the active list.
    Opened(JournalKey, Option<JournalId>, Result<OpenedJournal, ReadError>),
    /// An earlier day of an agent was read, while the current one is loaded.
    EarlierDayRead(JournalId, Result<OpenedJournal, ReadError>),
    Written(JournalKey, u64, Result<(), WriteError>),
    RetryWrite(JournalKey, u64),
    /// A clean fence check covers the requests up to this number.
    FenceChecked(u64),
    /// The incarnation is fenced.
    Fenced,
    CenterChanged,
    /// The time to wait for in-flight writes is over.
    StopTimedOut,
    DrainTimedOut,
    ActiveListRead(Result<ActiveRows, ReadError>),
    /// The next journal of the active list may be opened.
    ListedPermit(Option<RecoveryPermit>),
    /// A queued journal may be read.
    QueuedPermit(JournalKey, Option<RecoveryPermit>),
    Relisted(open::Relisting, Result<(), WriteError>),
    WakeupPage(Result<dormant::WakeupPage, ReadError>),
    /// The next journal whose wake-up has fired may be loaded.
    WakePermit(Option<tokio::sync::OwnedSemaphorePermit>),
    WakePermitExpired(JournalKey),
    Dormancy(JournalKey, dormant::DormancyStep),
    Archived(JournalId, Option<Time>),
    Imported(JournalKey),
    Amendment(archive::AmendmentStep),
    Erasure(Box<archive::ErasureStep>),
    Downloaded(JournalKey, Seq),
    OutboundEnded(JournalKey, OutboundId, OutboundResult),
    /// The request of the action with this proposal ended.
    ActionEnded(JournalKey, Seq, CallOutcome, String),
    DeliveryEnded(JournalKey, Box<effects::delivery::FinishedAttempt>),
    /// A request to the contact directory ended, with or without a result.
    Identified(JournalKey, Option<ContactIdentified>),

    IdSearch(requests::IdSearchResult),
    EarlierEventsRead(JournalKey, Result<Vec<Arc<Event>>, ReadError>),
    LinksChecked(Box<requests::links::CheckedLinks>),
    ChannelSearch(Box<requests::channel::ChannelSearch>),
    /// The record's head has been stored, and reflects the events up to this seq.
    HeadStored(JournalKey, Seq),
    /// The write of a change row ended. The seq is set if the write was confirmed in time.
    ChangeRowEnded(JournalId, Option<Seq>),
    Nothing,
}

/// Why a worker ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitReason {
    /// It was stopped, or its inbox was closed.
    Stopped,
    /// A later owner exists.
    Evicted,
    /// The epoch's counter for list timestamps (rule 20) is nearly exhausted, so the shard needs a new epoch.
    EpochExhausted,
}

/// The worker of one shard.
pub struct Worker {
    services: WorkerServices,
    shard: u16,
    epoch: Epoch,
    steady_clock: SteadyClock,
    /// What `steady` showed when the current work began. A message needs the time a dozen times.
    now: Time,
    /// Milliseconds by which the wall clock is ahead of `steady`, because it was adjusted.
    clock_offset: i64,
    /// The configuration that has been applied to all open journals.
    center: Arc<Center>,
    inbox: mpsc::Receiver<WorkerMessage>,

    completions: FuturesUnordered<BoxFuture<Completion>>,
    timers: BTreeSet<(Time, JournalKey)>,
    sleep: Option<(Time, BoxFuture<()>)>,
    stamps: ListClock,
    last_ticket: u64,
    maybe_publishable: BTreeSet<JournalKey>,
    /// New list rows whose predecessors may be deleted after a clean fence check.
    replacements: Vec<Replacement>,
    /// Work that waits for a clean fence check, with the number of the first check that can release it.
    awaiting_check: VecDeque<(u64, publish::AwaitingCheck)>,
    active_list: ActiveList,
    /// Journals on the active list that are not opened yet after a takeover.
    unopened_journals: Vec<(JournalId, PendingRecovery)>,
    /// Whether the next journal in `unopened_journals` is waiting for a recovery permit.
    is_awaiting_permit: bool,
    opening_count: usize,
    has_read_list: bool,
    recovery_waiters: Vec<oneshot::Sender<()>>,
    next_wakeup_at: Option<Time>,
    /// Where the next read of wake-ups starts; `None` before the first.
    wakeup_cursor: Option<bytes::Bytes>,
    /// The wake-up mark: no remaining wake-up is due before this time. `None` until the mark is known.
    wake_mark: Option<Time>,
    has_stored_wake_mark: bool,
    /// Wake-ups deleted since the last mark.
    wakeups_deleted: usize,
    /// Wake-ups that fired and are not deleted yet, by journal.
    fired_wakeups: BTreeMap<JournalKey, Vec<Time>>,
    woken: dormant::WokenJournals,
    absences: BTreeMap<JournalKey, dormant::DormantAbsence>,
    /// The value of `matchmaker_moves()` when this worker last resent its effects.
    matchmaker_moves: u64,
    /// Whether anything was acknowledged in this epoch.
    has_acknowledged: bool,
    is_evicted: bool,
    stopping: Option<oneshot::Sender<()>>,
    has_stop_timed_out: bool,
    /// Whether the stop still waits for running deliveries.
    is_draining: bool,
    pending_gauges: effects::delivery::PendingGauges,
    background_writes: archive::BackgroundWrites,
    running_erasures: BTreeSet<JournalId>,
}

enum Work {
    Messages(Vec<WorkerMessage>),
    Completions(Vec<Completion>),
    Clock,
    Closed,
}

impl Worker {
    /// The worker of a shard that was just granted.
    #[must_use]
    pub fn new(
        services: WorkerServices,
        shard: u16,
        epoch: Epoch,
        inbox: mpsc::Receiver<WorkerMessage>,
    ) -> Self {
        let steady = SteadyClock::new(services.runtime.clone());
        Self {
            stamps: ListClock::new(epoch),
            center: services.centers.current(),
            now: steady.now(),
            steady_clock: steady,
            clock_offset: 0,
            matchmaker_moves: services.local_shards.matchmaker_moves(),
            services,
            shard,
            epoch,
            inbox,

            completions: FuturesUnordered::new(),
            timers: BTreeSet::new(),
            sleep: None,
            last_ticket: 0,
            maybe_publishable: BTreeSet::new(),
            replacements: Vec::new(),
            awaiting_check: VecDeque::new(),
            active_list: ActiveList::new(epoch),
            unopened_journals: Vec::new(),
            is_awaiting_permit: false,
            opening_count: 0,
            has_read_list: false,
            recovery_waiters: Vec::new(),
            next_wakeup_at: None,
            wakeup_cursor: None,
            wake_mark: None,
            has_stored_wake_mark: false,
            wakeups_deleted: 0,
            fired_wakeups: BTreeMap::new(),
            woken: Default::default(),
            absences: BTreeMap::new(),
            has_acknowledged: false,
            is_evicted: false,
            stopping: None,
            has_stop_timed_out: false,
            is_draining: false,
            pending_gauges: Default::default(),
            background_writes: Default::default(),
            running_erasures: BTreeSet::new(),
        }
    }

    /// Recovers the shard's active journals and serves until it is stopped or finds itself deposed.
    pub async fn run(self) -> ExitReason {
        // `journals` is dropped after the inbox, so a caller whose pending request is dropped with it cannot
        // retry at this worker.
        let mut journals = Journals::default();
        self.serve(&mut journals).await
    }

    async fn serve(mut self, journals: &mut Journals) -> ExitReason {
        let fenced = self.services.fence_checks.wait_for_fence();
        self.spawn_completion(async move {
            fenced.await;
            Completion::Fenced
        });
        self.watch_center();
        self.begin_list_read(false);
        loop {
            let work = self.next_work().await;
            self.refresh_clocks();
            match work {
                Work::Messages(msgs) => msgs.into_iter().for_each(|msg| self.on_message(journals, msg)),
                Work::Completions(done) => {
                    done.into_iter().for_each(|done| self.on_completion(journals, done))
                }
                Work::Clock => self.fire_timers(journals),
                Work::Closed => break,
            }
            self.check_fences(journals);
            if self.stamps.is_nearly_exhausted() {
                Self::disconnect_followers(journals);
                return ExitReason::EpochExhausted;
            }
            if self.is_evicted || self.is_stopped(journals) {
                break;
            }
        }
        Self::disconnect_followers(journals);
        if let Some(stopping) = self.stopping.take() {
            // The caller may have stopped waiting.
            let _ = stopping.send(());
        }
        if self.is_evicted { ExitReason::Evicted } else { ExitReason::Stopped }
    }

    /// Notifies waiting callers once all journals of the active list are open.
    fn notify_recovered(&mut self) {
        if !self.is_recovering() && self.opening_count == 0 {
            // The caller may have stopped waiting.
            self.recovery_waiters.drain(..).for_each(|reply| reply.send(()).unwrap_or_default());
        }
    }

    fn on_message(&mut self, journals: &mut Journals, msg: WorkerMessage) {
        match msg {
            WorkerMessage::Session(id, message) => {
                if matches!(message, ToSession::Act(..)) {
                    self.services.recovery.record_request();
                }
                self.deliver(journals, JournalKey::Session(id), PendingInput::Session(message));
            }
            WorkerMessage::Agent(id, message) => {
                self.deliver(journals, JournalKey::Agent(id), PendingInput::Agent(message))
            }
            WorkerMessage::Estimates(estimates) => effects::routing::store_estimates(journals, estimates),
            WorkerMessage::OwnersChanged => self.resend_effects(journals),
            WorkerMessage::AwaitRecovery(reply) => {
                self.recovery_waiters.push(reply);
                self.notify_recovered();
            }
            WorkerMessage::Published(query) => self.report_published(journals, query),
            WorkerMessage::Import(message) => self.import(journals, *message),
            WorkerMessage::Erase(order) => self.erase(journals, *order),
            WorkerMessage::RenewEpoch => self.stamps.exhaust(),
            WorkerMessage::Stop(done, timeout) => self.begin_stop(journals, done, timeout),
        }
    }

    fn on_completion(&mut self, journals: &mut Journals, done: Completion) {
        match done {
            Completion::Opened(key, listed, result) => {
                self.on_opened(journals, key.clone(), listed, result);
                self.release_unneeded_wake_permit(journals, &key);
            }
            Completion::EarlierDayRead(id, result) => self.on_earlier_day(id, result),
            Completion::Written(key, ticket, result) => self.on_written(journals, key, ticket, result),
            Completion::RetryWrite(key, ticket) => self.retry_write(journals, &key, ticket),
            Completion::FenceChecked(clean) => self.on_fence_checked(journals, clean),
            Completion::Fenced => self.on_fenced(),
            Completion::CenterChanged => self.on_center_changed(journals),
            Completion::StopTimedOut => self.has_stop_timed_out = true,
            Completion::DrainTimedOut => self.is_draining = false,
            Completion::DeliveryEnded(key, finished) => self.on_delivery_finished(journals, &key, *finished),
            Completion::ActiveListRead(result) => self.on_active_list(journals, result),
            Completion::ListedPermit(permit) => self.on_listed_permit(journals, permit),
            Completion::QueuedPermit(key, permit) => {
                if let Some(JournalState::Queued(_)) = journals.get(&key) {
                    self.load(journals, key, None, permit);
                }
            }
            Completion::Relisted(relisting, result) => self.on_relisted(relisting, result),
            Completion::WakeupPage(result) => self.on_wakeups(journals, result),
            Completion::WakePermit(permit) => self.on_wake_permit(journals, permit),
            Completion::WakePermitExpired(key) => self.woken.release(&key),
            Completion::Dormancy(key, step) => self.on_dormancy_step(journals, key, step),
            Completion::Downloaded(key, attachment) => Self::on_downloaded(journals, &key, attachment),
            Completion::Imported(key) => self.resume_inputs(journals, key),
            Completion::Amendment(step) => self.on_amendment_step(journals, step),
            Completion::Archived(id, deletion) => self.on_archiver_done(journals, &id, deletion),
            Completion::Erasure(step) => self.on_erasure_step(journals, *step),
            Completion::OutboundEnded(key, outbound, response) => {
                self.on_outbound_response(journals, key, outbound, response)
            }
            Completion::ActionEnded(key, proposal, call, result) => {
                self.on_action_finished(journals, &key, proposal, call, result)
            }
            Completion::Identified(key, result) => self.on_identified(journals, key, result),
            Completion::ChannelSearch(search) => self.on_channel_search(journals, *search),
            Completion::EarlierEventsRead(key, read) => self.on_earlier_events(journals, key, read),
            Completion::LinksChecked(checked) => self.on_links_checked(journals, *checked),
            Completion::IdSearch(search) => self.on_id_search(journals, search),
            Completion::HeadStored(key, written) => self.on_head_stored(journals, &key, written),
            Completion::ChangeRowEnded(id, confirmed) => self.on_change_row(journals, &id, confirmed),
            Completion::Nothing => {}
        }
    }

    /// Completions go first because they free capacity, then messages, then timers.
    fn next_work(&mut self) -> impl Future<Output = Work> + '_ {
        self.set_sleep();
        std::future::poll_fn(|cx| {
            let mut done = Vec::new();
            while let (true, Poll::Ready(Some(next))) =
                (done.len() < limits::SHARD_MESSAGES_PER_TURN, self.completions.poll_next_unpin(cx))
            {
                done.push(next);
            }
            if !done.is_empty() {
                return Poll::Ready(Work::Completions(done));
            }
            if let Poll::Ready(work) = self.poll_inbox(cx) {
                return Poll::Ready(work);
            }
            match self.sleep.as_mut().map(|(_, sleep)| sleep.as_mut().poll(cx)) {
                Some(Poll::Ready(())) => {
                    self.sleep = None;
                    Poll::Ready(Work::Clock)
                }
                _ => Poll::Pending,
            }
        })
    }

    fn poll_inbox(&mut self, cx: &mut Context<'_>) -> Poll<Work> {
        if self.stopping.is_some() {
            // Queued messages are left for the next owner.
            return Poll::Pending;
        }
        let mut msgs = Vec::new();
        match self.inbox.poll_recv_many(cx, &mut msgs, limits::SHARD_MESSAGES_PER_TURN) {
            Poll::Ready(0) => Poll::Ready(Work::Closed),
            Poll::Ready(_) => Poll::Ready(Work::Messages(msgs)),
            Poll::Pending => Poll::Pending,
        }
    }

    fn next_ticket(&mut self) -> u64 {
        self.last_ticket += 1;
        self.last_ticket
    }

    /// Runs a future concurrently, and handles its result in the worker's loop.
    fn spawn_completion(&mut self, future: impl Future<Output = Completion> + Send + 'static) {
        self.completions.push(Box::pin(future));
    }

    fn write_best_effort(&mut self, mutations: Vec<Mutation>) {
        let write = self.services.rows.write(Batch { mutations });
        self.spawn_completion(async move {
            let _ = write.await;
            Completion::Nothing
        });
    }

    fn notify_matchmaker(&self, message: ToMatchmaker) -> bool {
        self.services.local_shards.notify_matchmaker(message)
    }
}

/// The delay before the next attempt of a write or read that has failed `tries` times.
fn backoff(tries: u32) -> Duration {
    Backoff::STORE.delay(tries)
}
