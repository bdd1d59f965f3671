//! Generated history, and maintenance tasks that a test starts, fences and drops.

use std::collections::{BTreeMap, BTreeSet};
use std::future::{pending, ready};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::SeqCst;

use bytes::Bytes;
use futures_util::FutureExt;
use futures_util::future::{AbortHandle, abortable};
use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::Event;
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_sample_data::{Plan, fill_history};
use holdfast_shard::start;
use holdfast_shard_api::background::{
    Journal, JournalSource, Lease, MaintenanceJob, SourceError, SourceResult,
};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_statistics::aggregate::Summary;
use holdfast_statistics::maintenance::{
    CheckCursor, Days, Difference, Finalizer, MaintenanceTask, backlog, request_rebuild,
};
use holdfast_statistics::progress::status;
use holdfast_statistics::reports::{Day, Quarter};
use holdfast_statistics::stored::read_summary;
use holdfast_store::changes::{Change, ChangeState, Subject};
use holdfast_store::journal::lists::ListClock;
use holdfast_store::journal::{Epoch, keys};
use holdfast_store::rows::doubles::MemoryRows;
use holdfast_store::rows::{Rows, Table};
use parking_lot::Mutex;

/// 2026-03-04 at 23:50 UTC.
pub const HISTORY_END: Time = Time(1_772_668_200_000);
pub const CONVERSATIONS: usize = 8;

/// Rows by partition and clustering key.
pub type RowsByKey = BTreeMap<(Bytes, Bytes), Bytes>;

pub fn history_days() -> Days {
    let last = Quarter::containing(HISTORY_END.0).day();
    Days { first: Day(last.0 - 1), last: Day(last.0 + 1) }
}

/// Archived conversations and working days, without any statistics.
pub struct History {
    pub clock: Arc<PausedClock>,
    pub store: Arc<MemoryRows>,
    pub router: Arc<dyn StaffRouter>,
}

impl History {
    pub async fn generate() -> Self {
        let clock = PausedClock::starting_at(HISTORY_END);
        let store = Arc::<MemoryRows>::default();
        let router = start(clock.clone(), store.clone(), 1).await.unwrap().router;
        let plan = Plan::new(CONVERSATIONS as u64, 1, HISTORY_END).unwrap();
        let filled = fill_history(&*store, &*clock, &router.secret(), plan, |_| {}).await.unwrap();
        router.apply_center(0, filled.center_toml).await.unwrap();
        Self { clock, store, router }
    }

    /// A copy of the store for the statistics. Journals are still read from the original.
    pub fn world(&self) -> World {
        let store = self.store.copy();
        let clock = self.clock.clone();
        let journals = self.router.journals();
        World { clock, journals, rows: store.clone(), store, overrides: Arc::default() }
    }
}

/// How a conversation appears instead of its record.
#[derive(Clone, Copy)]
pub enum JournalOverride {
    OpenFirstHalf,
    Unreachable,
    Erased,
}

#[derive(Clone)]
pub struct World {
    pub clock: Arc<PausedClock>,
    pub store: Arc<MemoryRows>,
    /// What a task uses to reach `store`.
    pub rows: Arc<dyn Rows>,
    pub overrides: Arc<Mutex<BTreeMap<SessionId, JournalOverride>>>,
    journals: Arc<dyn JournalSource>,
}

impl JournalSource for World {
    fn rows(&self) -> Arc<dyn Rows> {
        self.rows.clone()
    }

    fn runtime(&self) -> Arc<dyn Runtime> {
        self.clock.clone()
    }

    fn center(&self) -> Arc<Center> {
        self.journals.center()
    }

    fn center_version(&self, version: u64) -> SourceResult<Arc<Center>> {
        self.journals.center_version(version)
    }

    fn agents(&self) -> BoxFuture<Result<BTreeSet<AgentId>, SourceError>> {
        self.journals.agents()
    }

    fn session_journal(&self, id: SessionId) -> SourceResult<Journal<Event>> {
        let (view, read) = (self.overrides.lock().get(&id).copied(), self.journals.session_journal(id));
        Box::pin(async move {
            match (view, read.await?) {
                (None, journal) => Ok(journal),
                (Some(JournalOverride::Unreachable), _) => Err(SourceError::Unavailable("no owner".into())),
                (Some(JournalOverride::Erased), _) | (Some(JournalOverride::OpenFirstHalf), None) => Ok(None),
                (Some(JournalOverride::OpenFirstHalf), Some(Journal { mut events, .. })) => {
                    events.truncate(events.len() / 2);
                    Ok(Some(Journal { events, is_archived: false }))
                }
            }
        })
    }

    fn agent_day(&self, agent: AgentId, run: u32) -> SourceResult<Journal<AgentEvent>> {
        self.journals.agent_day(agent, run)
    }
}

struct TestLease {
    stamps: Mutex<ListClock>,
    is_fenced: AtomicBool,
}

impl Lease for TestLease {
    fn stamp(&self) -> BoxFuture<i64> {
        Box::pin(ready(self.stamps.lock().next_stamp()))
    }

    fn confirm(&self) -> BoxFuture<()> {
        if self.is_fenced.load(SeqCst) { Box::pin(pending()) } else { Box::pin(ready(())) }
    }
}

/// A running task, which ends when this is dropped.
pub struct RunningTask {
    lease: Arc<TestLease>,
    abort: AbortHandle,
    pub finalizer: Finalizer,
}

impl RunningTask {
    pub fn fence(&self) {
        self.lease.is_fenced.store(true, SeqCst);
    }
}

impl Drop for RunningTask {
    fn drop(&mut self) {
        self.abort.abort();
    }
}

impl World {
    pub fn start(&self, epoch: u32) -> RunningTask {
        let stamps = Mutex::new(ListClock::new(Epoch::new(1, epoch)));
        let lease = Arc::new(TestLease { stamps, is_fenced: AtomicBool::new(false) });
        let job = MaintenanceTask::new(Arc::new(self.clone()));
        let (task, abort) = abortable(job.run(lease.clone()));
        self.clock.spawn(Box::pin(task.map(drop)));
        RunningTask { lease, abort, finalizer: job.finalizer() }
    }

    pub fn archived_journals(&self) -> BTreeSet<JournalId> {
        self.store
            .table(Table::Records)
            .keys()
            .map(|(partition, _)| keys::parse_journal(partition).unwrap())
            .collect()
    }

    pub fn sessions(&self) -> Vec<SessionId> {
        let sessions = self.archived_journals().into_iter().filter_map(|id| match id {
            JournalId::Session(session) => Some(session),
            JournalId::Agent(..) => None,
        });
        sessions.collect()
    }

    /// Stores the change row of a conversation's last event.
    pub async fn announce(&self, id: SessionId, state: ChangeState, at: Time) {
        let seq = Seq(self.journals.session_journal(id).await.unwrap().unwrap().events.len() as u64);
        let subject = Subject::Journal(JournalId::Session(id));
        self.store.apply(Change { at, subject, seq, state, unit: String::new() }.put());
    }

    pub async fn has_passed(&self, at: Time) -> bool {
        status(&*self.store).await.is_ok_and(|status| !status.is_backfilling && status.as_of > Some(at))
    }

    pub async fn catch_up(&self) {
        let now = self.clock.now();
        self.clock.wait_until("the task to catch up", async || self.has_passed(now).await).await;
    }

    /// The interval and rollup rows that are not empty.
    pub fn statistics_rows(&self) -> RowsByKey {
        let rows = self.store.table(Table::Statistics).into_iter().map(|(key, (_, value))| (key, value));
        rows.filter(|((partition, _), value)| b"iqd".contains(&partition[0]) && value.len() > 1).collect()
    }

    pub async fn summaries(&self) -> Vec<Option<(Seq, ChangeState, Summary)>> {
        let mut summaries = Vec::new();
        for id in self.archived_journals() {
            let stored = read_summary(&*self.store, &id).await.unwrap();
            summaries.push(stored.map(|stored| (stored.seq, stored.state, stored.summary)));
        }
        summaries
    }

    pub async fn check(&self, days: Days) -> BTreeSet<Difference> {
        let mut differences = BTreeSet::new();
        let mut next = Some(CheckCursor::new(days));
        while let Some(check) = next {
            let check = CheckCursor::resume(days, &check.to_bytes()).unwrap();
            let page = check.check_page(Arc::new(self.clone())).await.unwrap();
            differences.extend(page.differences);
            next = page.next;
        }
        differences
    }

    pub async fn rebuild(&self, days: Days) {
        request_rebuild(&*self.store, &*self.clock, days).await.unwrap();
        self.clock
            .wait_until("the rebuild", async || backlog(&*self.store).await.unwrap().rebuilds.is_empty())
            .await;
    }
}
