//! Lets the nodes of a cluster notice changes of the tables `config` and `privacy` without polling them
//! directly, because each read of those tables takes a Paxos round (protocol rules V1 to V4).
//!
//! Each partition of those tables is hashed to a *topic*, and each topic has a revision row. A writer
//! *announces* a change by raising the revision before its compare-and-set, so other nodes notice the change
//! even if the writer crashes right after it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_runtime::Runtime;
use parking_lot::Mutex;
use xxhash_rust::xxh3::xxh3_64;

use crate::journal::keys::parse_number;
use crate::reading;
use crate::rows::{Batch, BoxFuture, Mutation, ReadError, Rows, RowsLayer, SwapOutcome, Table, WriteError};

/// The partition of `config` that changes at each sign-out. Its rows are buckets with a one-byte key.
pub const REVOCATIONS_PARTITION: Bytes = Bytes::from_static(b"revocations");

/// The partition of all revision rows, in `record_index`.
const PARTITION: Bytes = Bytes::from_static(b"revisions");
/// The number of topics to which partitions are hashed. Part of the storage format.
const TOPIC_COUNT: u64 = 64;
const FIRST_BUCKET_TOPIC: Topic = 64;

/// The longest expected delay between an announcement and the change itself.
const CHANGE_DELAY_MAX: Duration = Duration::from_secs(10);
/// How often a watched partition is read even if no change was announced.
const RELOAD_INTERVAL: Duration = Duration::from_secs(60);
const POLL_VALID_FOR: Duration = Duration::from_secs(2);

type Topic = u8;

/// `None` if changes of this table are not announced.
fn topic(table: Table, partition: &[u8]) -> Option<Topic> {
    matches!(table, Table::Config | Table::Privacy).then(|| (xxh3_64(partition) % TOPIC_COUNT) as Topic)
}

/// What a node knows about the revisions. Times are monotonic.
#[derive(Default)]
struct State {
    revisions: BTreeMap<Topic, u64>,
    changed_at: BTreeMap<Topic, Duration>,
    /// The time of the first successful poll. A change that was announced before it may still be on its way.
    first_poll_at: Option<Duration>,
    /// The last poll, if it succeeded.
    last_poll_at: Option<Duration>,
    unannounced_topics: BTreeSet<Topic>,
}

/// A store that announces its compare-and-set operations, and follows the announcements of other nodes.
#[derive(Clone)]
pub struct Revisions {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    state: Arc<Mutex<State>>,
}

impl Revisions {
    /// Wraps the store of a cluster's node.
    pub fn new(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>) -> Self {
        Self { rows, runtime, state: Arc::default() }
    }

    /// Watches partitions of `config` or `privacy`.
    pub fn watch(&self, table: Table, partitions: &[&[u8]]) -> Watch {
        let topics: Option<Vec<Topic>> = partitions.iter().map(|partition| topic(table, partition)).collect();
        Watch { source: topics.map(|topics| (self.clone(), topics)), ..Watch::default() }
    }

    /// Watches [`REVOCATIONS_PARTITION`], but defers reloading until no more changes are expected. Until then, the
    /// caller reads the buckets that [`Self::changing_buckets`] returns.
    pub fn watch_revocations(&self) -> Watch {
        let topics =
            (FIRST_BUCKET_TOPIC..=Topic::MAX).chain(topic(Table::Config, &REVOCATIONS_PARTITION)).collect();
        Watch { source: Some((self.clone(), topics)), is_deferred: true, ..Watch::default() }
    }

    /// Reads the revisions. After a failure, every watch reads its partitions itself.
    pub async fn poll(&self) {
        let unannounced = std::mem::take(&mut self.state.lock().unannounced_topics);
        for topic in unannounced {
            self.announce_late(topic).await;
        }
        let found = self.read_revisions().await.ok();
        let (now, mut state) = (self.monotonic_now(), self.state.lock());
        state.last_poll_at = found.is_some().then_some(now);
        state.first_poll_at = state.first_poll_at.or(state.last_poll_at);
        for (topic, revision) in found.unwrap_or_default() {
            if state.revisions.insert(topic, revision) != Some(revision) {
                state.changed_at.insert(topic, now);
            }
        }
    }

    /// The buckets of [`REVOCATIONS_PARTITION`] for which a change was announced but may not be stored yet. Returns
    /// `None` if this node cannot tell which buckets are changing.
    pub fn changing_buckets(&self) -> Option<Vec<u8>> {
        let (now, state) = (self.monotonic_now(), self.state.lock());
        let is_recent = |at: &Duration| now < *at + CHANGE_DELAY_MAX;
        state.last_poll_at.and(state.first_poll_at).filter(|at| !is_recent(at))?;
        if state.changed_at.get(&topic(Table::Config, &REVOCATIONS_PARTITION)?).is_some_and(is_recent) {
            return None;
        }
        let changing = state.changed_at.iter().filter(|(_, at)| is_recent(at));
        Some(changing.filter_map(|(topic, _)| topic.checked_sub(FIRST_BUCKET_TOPIC)).collect())
    }

    fn monotonic_now(&self) -> Duration {
        Duration::from_nanos(self.runtime.monotonic_nanos())
    }

    async fn read_revisions(&self) -> Result<BTreeMap<Topic, u64>, ReadError> {
        let rows = reading::partition(&*self.rows, Table::RecordIndex, PARTITION, Bytes::new()).await?;
        Ok(rows.iter().filter_map(|row| Some((*row.clustering.first()?, parse_number(&row.value)))).collect())
    }

    /// Raises a topic's revision, which is also the row's write timestamp. Concurrent writers may store the
    /// same value. That is sufficient, because the value is higher than the revision that each of them read.
    /// The clock is used only to avoid reusing the value of an earlier write that has not finished.
    async fn announce(&self, topic: Topic) -> Result<(), WriteError> {
        let stored = self.read_revisions().await.map_err(|error| WriteError::Unknown(error.0))?;
        let revision = stored.get(&topic).map_or(0, |old| old.saturating_add(1)).max(self.runtime.now().0);
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition: PARTITION,
            clustering: vec![topic].into(),
            value: Bytes::copy_from_slice(&revision.to_be_bytes()),
            timestamp: revision.cast_signed(),
        };
        self.rows.write(Batch { mutations: vec![put] }).await
    }

    /// Announces a change that has already happened. If that is not possible now, the next poll retries.
    async fn announce_late(&self, topic: Topic) {
        if self.announce(topic).await.is_err() {
            self.state.lock().unannounced_topics.insert(topic);
        }
    }

    /// Whether a read that began at `loaded_at` has seen every change of these topics. With `is_deferred`,
    /// the read still counts as current while further changes are expected.
    fn is_current(&self, topics: &[Topic], loaded_at: Duration, is_deferred: bool) -> bool {
        let (now, state) = (self.monotonic_now(), self.state.lock());
        let changed_at = topics.iter().filter_map(|topic| state.changed_at.get(topic).copied()).max();
        let settles_at = changed_at.max(state.first_poll_at).map(|at| at + CHANGE_DELAY_MAX);
        state.last_poll_at.is_some_and(|at| now < at + POLL_VALID_FOR)
            && now < loaded_at + RELOAD_INTERVAL
            && settles_at.is_some_and(|at| loaded_at >= at || (is_deferred && now < at))
    }
}

impl RowsLayer for Revisions {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let Some(topic) = topic(table, &key.0) else {
            return self.rows.compare_and_set(table, key, expected, value);
        };
        let bucket = key.1.first().filter(|_| key.0 == REVOCATIONS_PARTITION);
        let topic = bucket.and_then(|bucket| bucket.checked_add(FIRST_BUCKET_TOPIC)).unwrap_or(topic);
        let this = self.clone();
        Box::pin(async move {
            let began = this.monotonic_now();
            this.announce(topic).await?;
            let result = this.rows.compare_and_set(table, key, expected, value).await;
            let ended = this.monotonic_now();
            this.state.lock().changed_at.insert(topic, ended);
            if ended >= began + CHANGE_DELAY_MAX / 2 {
                this.announce_late(topic).await;
            }
            result
        })
    }
}

/// Tells a polling task when to read its partitions. The default watch always reads.
#[derive(Default)]
pub struct Watch {
    source: Option<(Revisions, Vec<Topic>)>,
    /// When the last successful read began.
    loaded_at: Mutex<Option<Duration>>,
    is_deferred: bool,
}

impl Watch {
    /// Runs `load` if the partitions may have changed since it last succeeded, and otherwise returns `None`.
    pub async fn refresh<T, E>(&self, load: impl Future<Output = Result<T, E>>) -> Result<Option<T>, E> {
        let Some((revisions, topics)) = &self.source else { return load.await.map(Some) };
        let (began, loaded_at) = (revisions.monotonic_now(), *self.loaded_at.lock());
        if loaded_at.is_some_and(|at| revisions.is_current(topics, at, self.is_deferred)) {
            return Ok(None);
        }
        let loaded = load.await?;
        *self.loaded_at.lock() = Some(began);
        Ok(Some(loaded))
    }
}
