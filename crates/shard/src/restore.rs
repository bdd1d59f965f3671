//! Implements rules B8 and B9, which make a backup consistent even though its tables and servers were copied
//! at different times. The backup contains every write from before its pause, and any subset of the later
//! writes.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_domain::stored;
use holdfast_shard_api::place::shard_of_journal;
use holdfast_store::erasure::Inventory;
use holdfast_store::journal::adopt::{AdoptOutcome, JournalRows, adopt, epoch_of};
use holdfast_store::journal::epoch_start::EpochStart;
use holdfast_store::journal::record::part_key;
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, Unreadable, keys, lists};
use holdfast_store::reading::{self, EndProof, PartitionRows};
use holdfast_store::rows::{Batch, BoxFuture, Mutation, ReadError, Rows, RowsLayer, Table, WriteError};

const CLOCK_SKEW_MS_MAX: u64 = 90_000;
const MUTATIONS_PER_WRITE: usize = 64;

/// Why a journal was not reconciled. It is safe to retry.
#[derive(Debug, thiserror::Error)]
pub enum ReconcileError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// The journal that a partition of `heads` or `journal` belongs to.
pub fn journal_of(table: Table, partition: &[u8]) -> Result<JournalId, Unreadable> {
    let suffix = if table == Table::Journal { size_of::<u32>() } else { 0 };
    keys::parse_journal(&partition[..partition.len().saturating_sub(suffix)])
}

/// Reconciles the journals of a restored store, while no node runs.
pub struct Reconciler<'a> {
    pub rows: &'a dyn Rows,
    pub shards: u16,
    /// When the backup's pause began.
    pub backup_began_at: Time,
    /// The current time. It must not exceed the `timestamp_base` that the restore sets afterwards.
    pub now: Time,
}

struct WatermarkEvent {
    position: (Epoch, Seq),
    watermark: Seq,
    is_recent: bool,
}

impl Reconciler<'_> {
    /// Truncates a journal to its last complete decision, and schedules a wake-up so that its owner loads it.
    /// Returns whether the journal was inconsistent. Damage that is older than the backup is left for
    /// `store verify` to report.
    pub async fn reconcile(&self, id: &JournalId) -> Result<bool, ReconcileError> {
        let (mut writes, exists) = match self.plan(id).await {
            Err(error) if error.is_damage() => return Ok(false),
            planned => planned?,
        };
        let was_torn = !writes.is_empty();
        writes.extend(exists.then(|| lists::put_wakeup(shard_of_journal(id, self.shards), self.now, id, 1)));
        for chunk in writes.chunks(MUTATIONS_PER_WRITE) {
            self.rows.write(Batch { mutations: chunk.to_vec() }).await?;
        }
        Ok(was_torn)
    }

    /// The corrections, and whether an owner can load the journal after them.
    async fn plan(&self, id: &JournalId) -> Result<(Vec<Mutation>, bool), ReadError> {
        // Read all replicas first. Otherwise a row that is on only one replica could appear after the plan is
        // made.
        Inventory::read_all_replicas(self.rows, id).await?;
        let delete = |table, clustering| self.delete(table, keys::journal(id).into(), clustering);
        let mut writes = match reading::end_proof(self.rows, id).await? {
            None => Vec::new(),
            Some(EndProof::Record(head)) if !self.has_parts(id, head.part_count).await? => {
                vec![delete(Table::Records, part_key(0))]
            }
            Some(EndProof::Record(_) | EndProof::Erased(_)) => return Ok((Vec::new(), true)),
        };
        let mut read = reading::heads(self.rows, id).await?;
        let checkpoint = read.checkpoint.take();
        let starts = read.epoch_starts.clone();
        read.epoch_starts.values_mut().for_each(|start| start.watermark = Seq(0));
        let mut watermarks = self.read_events(id, &mut read).await?;
        let (chain, last) = match adopt(&read, Epoch(u64::MAX)) {
            AdoptOutcome::Adopted(adopted) => (adopted.chain, adopted.last_seq),
            AdoptOutcome::Empty | AdoptOutcome::Evicted | AdoptOutcome::Damaged { .. } => {
                (Vec::new(), Seq(0))
            }
        };
        watermarks.retain(|promise| promise.watermark > last || last == Seq(0));
        let ahead = checkpoint.filter(|it| epoch_of(&it.chain, it.seq) != epoch_of(&chain, it.seq));
        if read.damage.is_some()
            || watermarks.iter().any(|promise| !promise.is_recent)
            || ahead.as_ref().is_some_and(|it| !self.is_recent(state_time(id, &it.state)))
        {
            return Ok((Vec::new(), false));
        }
        writes.extend(ahead.map(|_| delete(Table::Heads, Bytes::new())));
        for WatermarkEvent { position: (epoch, seq), .. } in watermarks {
            let partition = keys::segment_partition(id, keys::segment(seq));
            writes.push(self.delete(Table::Journal, partition, keys::event(epoch, seq)));
        }
        for (epoch, start) in starts {
            let table = Table::Heads;
            let clustering = keys::epoch_start(epoch);
            if last == Seq(0) {
                writes.push(delete(table, clustering));
            } else if start.watermark > last {
                let value = EpochStart { watermark: last, ..start }.to_bytes().into();
                let partition = keys::journal(id).into();
                let timestamp = self.now.0.cast_signed();
                writes.push(Mutation::Put { table, partition, clustering, value, timestamp });
            }
        }
        Ok((writes, last > Seq(0)))
    }

    async fn has_parts(&self, id: &JournalId, count: u32) -> Result<bool, ReadError> {
        let mut parts = PartitionRows::new(self.rows, Table::Records, keys::journal(id).into(), part_key(1));
        for part in 1..=count {
            if parts.next().await?.is_none_or(|row| row.clustering != part_key(part)) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Adds all events to `read` without their contents and watermarks, and returns the watermarks.
    async fn read_events(
        &self,
        id: &JournalId,
        read: &mut JournalRows,
    ) -> Result<Vec<WatermarkEvent>, ReadError> {
        let mut watermarks = Vec::new();
        for segment in 0..u32::MAX {
            let partition = keys::segment_partition(id, segment);
            let known = watermarks.len();
            let mut rows = PartitionRows::new(self.rows, Table::Journal, partition, Bytes::new());
            while let Some(row) = rows.next().await? {
                let Some(position) = read.ok_or_record_damage(keys::parse_event(&row.clustering)) else {
                    continue;
                };
                let Some(stored) = read.ok_or_record_damage(StoredEvent::read(row.value)) else { continue };
                let is_recent = self.is_recent(event_time(id, position.1, &stored.body));
                watermarks.push(WatermarkEvent { position, watermark: stored.watermark, is_recent });
                read.rows.insert(position, StoredEvent::new(Seq(0), stored.rows_left, &[]));
            }
            if watermarks.len() == known {
                break;
            }
        }
        Ok(watermarks)
    }

    fn is_recent(&self, at: Option<Time>) -> bool {
        at.is_some_and(|at| at.plus(CLOCK_SKEW_MS_MAX) >= self.backup_began_at)
    }

    fn delete(&self, table: Table, partition: Bytes, clustering: Bytes) -> Mutation {
        Mutation::Delete { table, partition, clustering, timestamp: self.now.0.cast_signed() }
    }
}

fn event_time(id: &JournalId, seq: Seq, body: &[u8]) -> Option<Time> {
    match id {
        JournalId::Session(_) => stored::decode_event(seq, body).ok().map(|event| event.at),
        JournalId::Agent(..) => stored::decode_agent_event(seq, body).ok().map(|event| event.at),
    }
}

fn state_time(id: &JournalId, state: &[u8]) -> Option<Time> {
    match id {
        JournalId::Session(_) => stored::decode_session(state).ok().map(|session| session.last_event_at()),
        JournalId::Agent(..) => stored::decode_agent(state).ok().map(|day| day.last_event_at()),
    }
}

/// Rule B9: a store wrapper that raises the write timestamps of checkpoints, record parts and list rows, so
/// that they override the rows written for events that the restore lost.
pub(crate) struct RebasedStore {
    pub rows: Arc<dyn Rows>,
    pub base: Time,
}

impl RowsLayer for RebasedStore {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_write(&self, mut batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        for mutation in &mut batch.mutations {
            // Larger timestamps encode an epoch or a time, and so increase without this adjustment.
            if let Mutation::Put { table, timestamp, .. } | Mutation::Delete { table, timestamp, .. } =
                mutation
                && matches!(*table, Table::Heads | Table::Records | Table::Workbins)
                && u32::try_from(*timestamp).is_ok()
            {
                *timestamp += self.base.0.cast_signed();
            }
        }
        self.rows.write(batch)
    }
}
