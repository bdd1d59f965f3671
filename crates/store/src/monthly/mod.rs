//! The monthly lists in `record_index`. An entry's key is its inverted time and its subject, so a list is
//! ordered newest first.
//!
//! A busy list continues in one *bucket* partition per quarter hour. The month's partition
//! then holds a *pointer* row for each bucket. An entry may be in the month's partition, in its bucket or in
//! both, so writers need not agree on which lists are busy.
//!
//! | Row | Partition | Clustering key |
//! |---|---|---|
//! | Entry | List, month | Inverted time, subject |
//! | Pointer | List, month | Inverted last millisecond of the quarter hour |
//! | Entry in a bucket | List, month, 0, the pointer's key | Inverted time, subject |

#[cfg(test)]
mod tests;
mod writer;

use bytes::Bytes;
use futures_util::future::try_join_all;
pub use writer::{BUSY_WRITES_PER_DAY, ListWriter, TRACKED_LISTS_MAX};

use crate::rows::{Mutation, ReadError, Row, Rows, Slice, Table};

/// The time span of one bucket, in milliseconds. Part of the storage format.
pub const BUCKET_SPAN_MS: u64 = 900_000;

const BUCKETS_PER_PAGE: usize = 16;

/// A pointer's key. It sorts before the entries of its quarter hour, and after all newer ones.
type BucketPointer = [u8; 8];

/// The pointer for the quarter hour that contains `key`, which is an entry's key or any other list position.
fn bucket_pointer(key: &[u8]) -> BucketPointer {
    let inverted: BucketPointer = std::array::from_fn(|at| key.get(at).copied().unwrap_or(0));
    let time = !u64::from_be_bytes(inverted);
    (!(time - time % BUCKET_SPAN_MS).saturating_add(BUCKET_SPAN_MS - 1)).to_be_bytes()
}

fn bucket_partition(month: &[u8], pointer: BucketPointer) -> Bytes {
    [month, &[0], &pointer].concat().into()
}

fn key_after(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

/// One page of a month.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListPage {
    /// The entries, newest first. This may be empty even if more pages follow.
    pub rows: Vec<Row>,
    /// The key at which the next page starts; `None` at the end of the range.
    pub next_key: Option<Bytes>,
}

impl ListPage {
    /// Merges in a page of another partition. Both pages must start at the same key. If either page has a
    /// `next` key, the result ends before the lowest such key, because entries from there on may be missing.
    pub fn merge(&mut self, other: Self) {
        self.next_key = self.next_key.take().into_iter().chain(other.next_key).min();
        self.rows.extend(other.rows);
        self.rows.retain(|row| self.next_key.as_ref().is_none_or(|next| row.clustering < *next));
        self.rows.sort_by(|one, other| one.clustering.cmp(&other.clustering));
        self.rows.dedup_by(|one, other| one.clustering == other.clustering);
    }
}

/// Reads a forward slice of a month's partition together with its buckets.
pub async fn read(rows: &dyn Rows, month: Slice) -> Result<ListPage, ReadError> {
    let mut page = read_partition(rows, month.clone()).await?;
    // If the slice starts within a quarter hour, that quarter hour's pointer sorts before the slice and was
    // not read.
    let first = Some(bucket_pointer(&month.from)).filter(|first| first[..] < month.from[..]);
    let listed = page.rows.iter().filter_map(|row| BucketPointer::try_from(&row.clustering[..]).ok());
    let pointers: Vec<BucketPointer> = first.into_iter().chain(listed).collect();
    page.rows.retain(|row| row.clustering.len() > size_of::<BucketPointer>());
    let to = page.next_key.clone().or_else(|| month.to.clone());
    page.merge(read_buckets(rows, Slice { to, ..month.clone() }, &pointers).await?);
    if let Some(excess) = page.rows.get(month.limit) {
        page.next_key = Some(excess.clustering.clone());
        page.rows.truncate(month.limit);
    }
    Ok(page)
}

/// Reads buckets in rounds. The sizes of the buckets read so far give an estimate of how many more are needed
/// to fill the page.
async fn read_buckets(
    rows: &dyn Rows,
    month: Slice,
    pointers: &[BucketPointer],
) -> Result<ListPage, ReadError> {
    let start = |pointer: BucketPointer| month.from.clone().max(Bytes::copy_from_slice(&pointer));
    let mut found = Vec::<Row>::new();
    let mut done = 0;
    let max_buckets = pointers.len().min(BUCKETS_PER_PAGE);
    while done < max_buckets && found.len() < month.limit {
        let limit = month.limit - found.len();
        let width =
            (limit.saturating_mul(done) / found.len().max(1)).saturating_add(2).min(max_buckets - done);
        let mut reads = Vec::new();
        for &pointer in &pointers[done..done + width] {
            let partition = bucket_partition(&month.partition, pointer);
            let from = start(pointer);
            reads.push(read_partition(rows, Slice { partition, from, limit, ..month.clone() }));
        }
        for page in try_join_all(reads).await? {
            found.extend(page.rows);
            if page.next_key.is_some() {
                return Ok(ListPage { rows: found, next_key: page.next_key });
            }
        }
        done += width;
    }
    Ok(ListPage { rows: found, next_key: pointers.get(done).copied().map(start) })
}

async fn read_partition(rows: &dyn Rows, slice: Slice) -> Result<ListPage, ReadError> {
    if slice.to.as_ref().is_some_and(|to| *to <= slice.from) {
        return Ok(ListPage::default());
    }
    let page = rows.read(slice).await?;
    let next = page.rows.last().filter(|_| page.has_more).map(|last| key_after(&last.clustering));
    Ok(ListPage { rows: page.rows, next_key: next })
}

/// Builds the mutations that delete an entry from its month's partition and from its bucket. `unhashed` is
/// the same list's partition under its older, unhashed key, if there is one.
///
/// If the quarter hour has a bucket, the entry is deleted from a month's partition only if it exists there.
/// Otherwise, a tombstone for every entry of a busy list would make that partition as large as it would be
/// without buckets.
pub async fn deletes(
    rows: &dyn Rows,
    month: Bytes,
    unhashed: Option<Bytes>,
    key: Bytes,
    timestamp: i64,
) -> Result<Vec<Mutation>, ReadError> {
    let has_bucket = exists(rows, &month, &bucket_pointer(&key)).await?;
    let mut partitions = vec![bucket_partition(&month, bucket_pointer(&key))];
    if !has_bucket || exists(rows, &month, &key).await? {
        partitions.push(month);
    }
    // The clear-text list's partition key contains the value being erased, and a tombstone would store that
    // key. Delete from that list only if the entry exists.
    if let Some(unhashed) = unhashed
        && exists(rows, &unhashed, &key).await?
    {
        partitions.push(unhashed);
    }
    let table = Table::RecordIndex;
    let delete = |partition| Mutation::Delete { table, partition, clustering: key.clone(), timestamp };
    Ok(partitions.into_iter().map(delete).collect())
}

/// Builds the deletes for an entry that may be written again with an older timestamp. The next writer may
/// choose either partition, so both get a tombstone.
#[must_use]
pub fn deletes_in_both_partitions(month: Bytes, key: &Bytes, timestamp: i64) -> Vec<Mutation> {
    let table = Table::RecordIndex;
    let delete = |partition| Mutation::Delete { table, partition, clustering: key.clone(), timestamp };
    [bucket_partition(&month, bucket_pointer(key)), month].map(delete).into()
}

async fn exists(rows: &dyn Rows, partition: &Bytes, key: &[u8]) -> Result<bool, ReadError> {
    let slice = Slice {
        table: Table::RecordIndex,
        partition: partition.clone(),
        from: Bytes::copy_from_slice(key),
        to: Some(key_after(key)),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    Ok(!rows.read(slice).await?.rows.is_empty())
}
