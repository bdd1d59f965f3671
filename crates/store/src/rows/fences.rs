//! The keys of [`Table::Fences`], shared by all stores.
//!
//! A fence is the row `(generation, bucket) / number`, where the bucket is `number % 16`. Number 0 fences the
//! whole generation. It is written to every bucket, so a fence check reads both its rows from one partition
//! (rule 10).

use bytes::Bytes;

use super::{FenceKey, Mutation, Table};

/// The number of partitions over which a generation's fences are spread.
pub const PARTITIONS_PER_GENERATION: u64 = 16;

/// Fences are immutable, so their timestamp is constant.
const TIMESTAMP: i64 = 1;

/// The partition of an incarnation's fence.
#[must_use]
pub fn partition(key: FenceKey) -> Bytes {
    bucket_partition(key.generation, key.number % PARTITIONS_PER_GENERATION)
}

/// The clustering key of a fence within its partition; `clustering(0)` is the row of the whole generation.
#[must_use]
pub fn clustering(number: u64) -> Bytes {
    Bytes::copy_from_slice(&number.to_be_bytes())
}

/// The rows that fence an incarnation: one, or one per bucket for number 0.
#[must_use]
pub fn mutations(key: FenceKey) -> Vec<Mutation> {
    let put = |partition| Mutation::Put {
        table: Table::Fences,
        partition,
        clustering: clustering(key.number),
        value: Bytes::new(),
        timestamp: TIMESTAMP,
    };
    if key.number == 0 {
        (0..PARTITIONS_PER_GENERATION).map(|bucket| put(bucket_partition(key.generation, bucket))).collect()
    } else {
        vec![put(partition(key))]
    }
}

/// Decodes a fence's keys, or returns `None` if they are malformed.
#[must_use]
pub fn parse(partition: &[u8], clustering: &[u8]) -> Option<FenceKey> {
    let generation = u32::from_be_bytes(partition.get(..4)?.try_into().ok()?);
    let number = u64::from_be_bytes(clustering.try_into().ok()?);
    (partition.len() == 5).then_some(FenceKey { generation, number })
}

fn bucket_partition(generation: u32, bucket: u64) -> Bytes {
    let mut key = generation.to_be_bytes().to_vec();
    key.push(u8::try_from(bucket).expect("bucket numbers are below 16"));
    key.into()
}
