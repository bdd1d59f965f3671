//! Groups a batch's mutations by partition.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_store::rows::{Mutation, Table};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct PartitionKey {
    pub table: Table,
    pub partition: Bytes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Put { clustering: Bytes, value: Bytes, timestamp: i64 },
    Delete { clustering: Bytes, timestamp: i64 },
    DeletePartition,
}

/// Changes of one partition that are sent in one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PartitionWrites {
    pub key: PartitionKey,
    pub changes: Vec<Change>,
    /// Bytes of keys and values.
    pub bytes: usize,
}

impl PartitionWrites {
    /// Whether these writes include a claim or a fence, which a takeover may be waiting for. In `heads`,
    /// every row with a non-empty key belongs to a claim.
    pub(super) fn is_claim_or_fence(&self) -> bool {
        let is_keyed =
            |change: &Change| matches!(change, Change::Put { clustering, .. } if !clustering.is_empty());
        matches!(self.key.table, Table::Heads | Table::Fences) && self.changes.iter().any(is_keyed)
    }

    /// Whether an acknowledgement or a response usually waits for these writes. Writes that are not urgent
    /// either archive a journal or are derived from its published events.
    pub(super) fn is_urgent(&self) -> bool {
        match self.key.table {
            Table::Journal | Table::Heads => self.changes != [Change::DeletePartition],
            Table::RecordHeads | Table::Records | Table::RecordIndex | Table::Changes | Table::Statistics => {
                false
            }
            Table::Cluster
            | Table::Fences
            | Table::ActiveSessions
            | Table::Wakeups
            | Table::Config
            | Table::Contacts
            | Table::Workbins
            | Table::ChannelAddresses
            | Table::SmsParts
            | Table::Privacy
            | Table::Audit => true,
        }
    }
}

/// Splits a batch into single-partition groups that each fit in one request. An oversized row gets its own
/// group. Most batches have one to three partitions, so a linear search is the fastest.
pub(crate) fn split_by_partition(mutations: Vec<Mutation>) -> Vec<PartitionWrites> {
    let mut groups: Vec<PartitionWrites> = Vec::with_capacity(1);
    for mutation in mutations {
        let (key, change, bytes) = into_change(mutation);
        let fits = |group: &&mut PartitionWrites| {
            group.key == key
                && group.changes.len() < limits::CASSANDRA_BATCH_ROWS
                && group.bytes + bytes <= limits::CASSANDRA_BATCH_BYTES
        };
        match groups.iter_mut().rev().find(fits) {
            Some(group) => {
                group.changes.push(change);
                group.bytes += bytes;
            }
            None => groups.push(PartitionWrites { key, changes: vec![change], bytes }),
        }
    }
    groups
}

pub(crate) fn batch_bytes(mutations: &[Mutation]) -> usize {
    let weigh = |mutation: &Mutation| match mutation {
        Mutation::Put { partition, clustering, value, .. } => {
            partition.len() + clustering.len() + value.len()
        }
        Mutation::Delete { partition, clustering, .. } => partition.len() + clustering.len(),
        Mutation::DeletePartition { partition, .. } => partition.len(),
    };
    mutations.iter().map(weigh).sum()
}

fn into_change(mutation: Mutation) -> (PartitionKey, Change, usize) {
    let bytes = batch_bytes(std::slice::from_ref(&mutation));
    let (table, partition, change) = match mutation {
        Mutation::Put { table, partition, clustering, value, timestamp } => {
            (table, partition, Change::Put { clustering, value, timestamp })
        }
        Mutation::Delete { table, partition, clustering, timestamp } => {
            (table, partition, Change::Delete { clustering, timestamp })
        }
        Mutation::DeletePartition { table, partition } => (table, partition, Change::DeletePartition),
    };
    (PartitionKey { table, partition }, change, bytes)
}
