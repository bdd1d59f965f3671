//! Sets of keyed hashes in the table `channel_addresses`. Each member is the clustering key of a row.

use bytes::Bytes;
use holdfast_store::erasure::ERASURE_TIMESTAMP;
use holdfast_store::reading;
use holdfast_store::rows::{Mutation, ReadError, Rows, Table};

pub(super) struct HashedSet(Bytes);

impl HashedSet {
    /// The set of this kind that belongs to `id`.
    pub fn new(kind: &str, id: [u8; 16]) -> Self {
        Self([kind.as_bytes(), &id].concat().into())
    }

    /// Adds a member; repeating it changes nothing.
    pub fn insert(&self, member: impl Into<Bytes>) -> Mutation {
        let (partition, clustering, value) = (self.0.clone(), member.into(), Bytes::from_static(&[1]));
        Mutation::Put { table: Table::ChannelAddresses, partition, clustering, value, timestamp: 1 }
    }

    /// The member can never be inserted again.
    pub fn erase(&self, member: impl Into<Bytes>) -> Mutation {
        let (partition, clustering) = (self.0.clone(), member.into());
        Mutation::Delete {
            table: Table::ChannelAddresses,
            partition,
            clustering,
            timestamp: ERASURE_TIMESTAMP,
        }
    }

    /// Reads the whole set.
    pub async fn members(&self, rows: &dyn Rows) -> Result<Vec<Bytes>, ReadError> {
        let stored = reading::partition(rows, Table::ChannelAddresses, self.0.clone(), Bytes::new()).await?;
        Ok(stored.into_iter().map(|row| row.clustering).collect())
    }
}
