//! Checks the change feed. A consumer must learn every journal's final seq, even if it moves between nodes
//! and keeps only its cursor. A journal may leave the active list only when a change row covers its last
//! event.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{JournalId, Seq};
use holdfast_runtime::Runtime as _;
use holdfast_store::changes::{ChangeState, FeedCursor, FeedReader, Subject};
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::keys;
use holdfast_store::journal::record::{RecordHead, part_key};
use holdfast_store::rows::Table;
use parking_lot::Mutex;

use super::Oracle;
use crate::cluster::Cluster;
use crate::net::Node;
use crate::store::Store;

/// The time between two passes of the consumer, and between two checks of the active list.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// The batch size. It is small, so that the reader may still hold unprocessed changes when its node is
/// killed.
const BATCH_SIZE: usize = 8;

#[derive(Default)]
struct ConsumerProgress {
    cursor: Option<FeedCursor>,
    processed: BTreeMap<Subject, (Seq, ChangeState)>,
}

/// A consumer of the feed. Clones share its stored progress.
#[derive(Clone, Default)]
pub struct Consumer(Arc<Mutex<ConsumerProgress>>);

impl Consumer {
    /// Starts a consumer that moves to another node whenever its node dies, and a task that checks the active
    /// list.
    pub fn start(cluster: &Cluster, oracle: &Oracle) -> Self {
        let consumer = Self::default();
        cluster.spawn(consumer.clone().move_between_nodes(cluster.clone(), oracle.clone()));
        let store = cluster.store().clone();
        let oracle = oracle.clone();
        cluster.spawn(async move {
            loop {
                oracle.0.world.sleep(POLL_INTERVAL).await;
                oracle.record_failures(unlisted_too_early(&store));
            }
        });
        consumer
    }

    async fn move_between_nodes(self, cluster: Cluster, oracle: Oracle) {
        loop {
            if let Some(node) = cluster.nodes().live().into_iter().next() {
                node.process.clone().run_inside(self.clone().follow_feed(node)).await;
            }
            oracle.0.world.sleep(POLL_INTERVAL).await;
        }
    }

    /// Reads the feed, using this node's clock, until the node is killed.
    async fn follow_feed(self, node: Node) {
        let cursor = *self.0.lock().cursor.get_or_insert(FeedCursor::starting_at(node.process.now()));
        let mut reader = FeedReader::new(cursor);
        loop {
            let batch = reader.read(&*node.store_link.rows(), node.process.now(), BATCH_SIZE).await.ok();
            let has_more = batch.as_ref().is_some_and(|batch| batch.has_more);
            for change in batch.into_iter().flat_map(|batch| batch.changes) {
                let processed = &mut self.0.lock().processed;
                if change.needs_reread(processed.get(&change.subject).copied()) {
                    processed.insert(change.subject, (change.seq, change.state));
                }
            }
            self.0.lock().cursor = Some(reader.cursor());
            if !has_more {
                node.process.sleep(POLL_INTERVAL).await;
            }
        }
    }

    /// The records whose final seq this consumer has not processed.
    pub fn missed_records(&self, store: &Store) -> Vec<String> {
        let progress = self.0.lock();
        let records = store.table_keys(Table::Records).into_iter().filter(|(_, part)| *part == part_key(0));
        let missed = records.filter_map(|(journal, _)| {
            let id = keys::parse_journal(&journal).expect("a record's key should be a journal id");
            let parts = store.partition_rows(Table::Records, &journal);
            let last = RecordHead::read(&parts[0].1).expect("part 0 should decode").last_seq;
            let processed = progress.processed.get(&Subject::Journal(id.clone()));
            (processed != Some(&(last, ChangeState::Archived)))
                .then(|| format!("feed: {id:?} was archived at {last}, but the consumer has {processed:?}"))
        });
        missed.collect()
    }
}

/// Reports each journal that has left the active list although the change feed has not reached the seq of its
/// checkpoint.
fn unlisted_too_early(store: &Store) -> Vec<String> {
    let rows = store.table_keys(Table::ActiveSessions);
    let listed: BTreeSet<JournalId> =
        rows.iter().filter_map(|(_, row)| Some(keys::parse_active(row).ok()?.1)).collect();
    let mut found = Vec::new();
    for (journal, _) in store.table_keys(Table::Heads).into_iter().filter(|(_, epoch)| epoch.is_empty()) {
        let id = keys::parse_journal(&journal).expect("a checkpoint's key should be a journal id");
        if listed.contains(&id) {
            continue;
        }
        let heads = store.partition_rows(Table::Heads, &journal);
        let seq = Checkpoint::read(&heads[0].1).expect("the checkpoint should decode").seq;
        if announced_seq(store, &journal) < seq {
            found.push(format!("feed: {id:?} left the active list at {seq}, which no change row covers"));
        }
    }
    found
}

/// The highest seq in a journal's change rows, whose keys are the time, the journal, the seq and the state.
fn announced_seq(store: &Store, journal: &[u8]) -> Seq {
    let rows = store.table_keys(Table::Changes);
    let rests = rows.iter().filter_map(|(_, key)| key.get(8..)?.strip_prefix(journal));
    Seq(rests.filter(|rest| rest.len() == 9).map(|rest| keys::parse_number(&rest[..8])).max().unwrap_or(0))
}
