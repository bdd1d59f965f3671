//! A node for the indexer: a real store for the feed and the lists, journals in memory, and a clock that the
//! test can move.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU32, AtomicU64};
use std::time::Duration;

use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::Event;
use holdfast_history::records::month_key as record_month;
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_search::Request;
use holdfast_search::indexer::{
    DocumentKind, IndexPeers, Indexer, Options, Search, SearchResult, Status, parse_query,
};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Journal, JournalSource, SourceError, SourceResult};
use holdfast_store::changes::{Change, ChangeState, Subject};
use holdfast_store::journal::record;
use holdfast_store::rows::{Batch, Mutation, Rows, embedded};
use parking_lot::Mutex;
use tempfile::TempDir;

use crate::conversation::{Conversation, UNIT};

pub const HOUR_MS: u64 = 3_600_000;
pub const DAY_MS: u64 = 24 * HOUR_MS;
/// 2026-03-10, 12:00 UTC.
pub const START_TIME: Time = Time(1_773_144_000_000);
const SPEEDUP_FACTOR: u32 = 50;

pub struct Clock {
    real: Arc<dyn Runtime>,
    skipped_ms: AtomicU64,
}

impl Runtime for Clock {
    fn now(&self) -> Time {
        START_TIME.plus(self.real.monotonic_nanos() / 1_000_000 + self.skipped_ms.load(Relaxed))
    }

    fn monotonic_nanos(&self) -> u64 {
        self.real.monotonic_nanos() * u64::from(SPEEDUP_FACTOR)
    }

    fn spawn(&self, task: BoxFuture<()>) {
        self.real.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> BoxFuture<()> {
        self.real.sleep(wait / SPEEDUP_FACTOR)
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>) {
        self.real.spawn_blocking(work);
    }

    fn terminate(&self, why: &str) {
        panic!("{why}");
    }

    fn random(&self) -> u128 {
        self.real.random()
    }
}

pub struct Source {
    store: Arc<embedded::Embedded>,
    clock: Arc<Clock>,
    pub version: AtomicU32,
    pub center: Mutex<Center>,
    pub journals: Mutex<BTreeMap<SessionId, Result<Vec<Event>, SourceError>>>,
    read_counts: Mutex<BTreeMap<SessionId, usize>>,
}

impl JournalSource for Source {
    fn rows(&self) -> Arc<dyn Rows> {
        self.store.clone()
    }

    fn runtime(&self) -> Arc<dyn Runtime> {
        self.clock.clone()
    }

    fn center(&self) -> Arc<Center> {
        let mut center = self.center.lock().clone();
        (center.version, center.level) = (self.version.load(Relaxed).into(), 6);
        Arc::new(center)
    }

    fn center_version(&self, _: u64) -> SourceResult<Arc<Center>> {
        Box::pin(std::future::ready(Ok(None)))
    }

    fn agents(&self) -> BoxFuture<Result<BTreeSet<AgentId>, SourceError>> {
        unreachable!("the indexer ignores agents")
    }

    fn session_journal(&self, id: SessionId) -> SourceResult<Journal<Event>> {
        let events = self.journals.lock().get(&id).cloned().transpose();
        *self.read_counts.lock().entry(id).or_default() += 1;
        Box::pin(ready(events.map(|events| events.map(|events| Journal { events, is_archived: false }))))
    }

    fn agent_day(&self, _: AgentId, _: u32) -> SourceResult<Journal<AgentEvent>> {
        unreachable!("the indexer ignores agents")
    }
}

pub struct Node {
    pub source: Arc<Source>,
    pub options: Options,
    indexer: Option<Indexer>,
    _directory: TempDir,
}

impl Node {
    /// A node whose indexer has not started.
    pub fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        let source = Source {
            store: embedded::open(embedded::Options::new(directory.path())).unwrap(),
            clock: Arc::new(Clock { real: SystemRuntime::start(), skipped_ms: AtomicU64::new(0) }),
            version: AtomicU32::new(1),
            journals: Mutex::default(),
            center: Mutex::default(),
            read_counts: Mutex::default(),
        };
        let options = Options {
            directory: directory.path().join("search"),
            max_age: None,
            reserve_bytes: 0,
            secret: [1; 32],
            cipher: None,
        };
        Self { source: Arc::new(source), options, indexer: None, _directory: directory }
    }

    pub fn start(&mut self) {
        self.indexer = Some(Indexer::start(self.options.clone(), self.source.clone()));
    }

    pub fn start_with_peers(&mut self, peers: Arc<dyn IndexPeers>) {
        self.indexer = Some(Indexer::start_with_peers(self.options.clone(), self.source.clone(), peers));
    }

    pub async fn start_and_complete(&mut self) {
        self.start();
        self.wait_until("a complete index", async || self.indexer().status() == Status::Complete).await;
    }

    pub async fn stop(&mut self) {
        self.indexer.take().unwrap().stop().await;
        // The wait in `stop` is shortened like every other.
        let lock = File::open(self.options.directory.join("search.lock")).unwrap();
        self.wait_until("a closed index", async || lock.try_lock().is_ok()).await;
    }

    pub fn indexer(&self) -> &Indexer {
        self.indexer.as_ref().unwrap()
    }

    pub fn now(&self) -> Time {
        self.source.clock.now()
    }

    pub fn advance_clock(&self, millis: u64) {
        self.source.clock.skipped_ms.fetch_add(millis, Relaxed);
    }

    pub fn read_count(&self, conversation: &Conversation) -> usize {
        self.source.read_counts.lock().get(&conversation.id).copied().unwrap_or(0)
    }

    pub async fn write(&self, mutations: impl IntoIterator<Item = Mutation>) {
        self.source.store.write(Batch { mutations: mutations.into_iter().collect() }).await.unwrap();
    }

    /// Stores conversations and lists them, without a change row.
    pub async fn store(&self, conversations: &[Conversation]) {
        self.source.journals.lock().extend(conversations.iter().map(|it| (it.id, Ok(it.events.clone()))));
        let row = |it: &Conversation| {
            record::put_index_row("all", &record_month(it.started), it.started, &JournalId::Session(it.id), 1)
        };
        self.write(conversations.iter().map(row)).await;
    }

    pub fn change(&self, conversation: &Conversation, state: ChangeState) -> Change {
        let subject = Subject::Journal(JournalId::Session(conversation.id));
        Change { seq: conversation.seq(), ..self.change_of(subject, state) }
    }

    pub fn change_of(&self, subject: Subject, state: ChangeState) -> Change {
        Change { at: self.now(), subject, seq: Seq(0), state, unit: UNIT.to_owned() }
    }

    /// Stores a conversation and announces it.
    pub async fn publish(&self, conversation: &Conversation, state: ChangeState) {
        self.store(std::slice::from_ref(conversation)).await;
        self.write([self.change(conversation, state).put()]).await;
    }

    pub async fn search(&self, kind: DocumentKind, typed: &str) -> Option<SearchResult> {
        let query = Some(parse_query(typed, &Center::default()).unwrap());
        let request = Request { query, limit: 100, ..Request::default() };
        self.indexer().search(Search { kind, units: vec![UNIT.to_owned()], request }).await.ok()
    }

    pub async fn wait_for_hits(&self, typed: &str, numbers: &[u128]) {
        let is_found = |found: SearchResult| {
            found.page.hits.iter().map(|hit| u128::from_be_bytes(hit.id)).eq(numbers.to_vec())
        };
        self.wait_until(typed, async || {
            self.search(DocumentKind::Conversation, typed).await.is_some_and(is_found)
        })
        .await;
    }

    pub async fn wait_until(&self, what: &str, condition: impl AsyncFn() -> bool) {
        for _ in 0..3_000 {
            if condition().await {
                return;
            }
            self.source.clock.real.sleep(Duration::from_millis(20)).await;
        }
        panic!("timed out waiting for: {what}");
    }

    /// The names of the index's files, and its last commit.
    pub fn files(&self) -> (BTreeSet<String>, String) {
        let entries = std::fs::read_dir(&self.options.directory).unwrap();
        let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        (names, std::fs::read_to_string(self.options.directory.join("meta.json")).unwrap())
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.source.store.close();
    }
}
