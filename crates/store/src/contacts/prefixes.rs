//! The rows that find a profile by the start of a [`SearchKey`]. Everything here is part of the storage format.
//!
//! The partition key is a keyed hash of the shortest searchable prefix. Each longer prefix is hashed too, and
//! contributes one byte to the *path* in the clustering key. A range read therefore finds the same row for
//! any of these prefixes, and the row holds no text.

use std::collections::BTreeSet;

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::codec::Row;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::{KeyKind, Probe, Profile, SearchKey};

use super::keys::{PARTITIONS_PER_NAME, partition};
use super::rows::{VERSION, delete, encode, put};
use super::{ContactReader, Hasher};
use crate::rows::{Mutation, ReadError, Slice, Table};

/// How many characters after the shortest prefix contribute a byte to the path.
const PATH_BYTES: usize = 12;
const ROWS_PER_PARTITION_MAX: usize = 200;
const BACKFILL_PROGRESS_PARTITION: Bytes = Bytes::from_static(b"w");

/// The progress of the backfill, which adds prefix rows for profiles stored below level 4.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct PrefixBackfill {
    #[store(1)]
    pub stamp: u64,
    #[store(2)]
    pub buckets_done: u64,
}

impl PrefixBackfill {
    /// The total number of partitions in the contact list.
    pub const BUCKETS: u64 = 256;

    /// Whether every profile has its rows.
    #[must_use]
    pub const fn is_finished(&self) -> bool {
        self.buckets_done >= Self::BUCKETS
    }

    /// The write that stores the progress, with `stamp` as its timestamp.
    #[must_use]
    pub fn put(&self) -> Mutation {
        put(BACKFILL_PROGRESS_PARTITION, Bytes::new(), encode(self), self.stamp)
    }
}

/// The key of one row.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PrefixRow {
    partition: Bytes,
    /// Three parts: the path, padded with zeros; a bit mask of the path positions at which a word ends; and
    /// the profile's id.
    clustering: Bytes,
}

impl PrefixRow {
    /// Writes the row.
    #[must_use]
    pub fn put(&self, stamp: u64) -> Mutation {
        put(self.partition.clone(), self.clustering.clone(), Bytes::from_static(&[VERSION]), stamp)
    }

    /// Deletes the row.
    #[must_use]
    pub fn delete(&self, stamp: u64) -> Mutation {
        delete(self.partition.clone(), self.clustering.clone(), stamp)
    }
}

struct PrefixLocation {
    shortest_prefix_hash: u128,
    shortest_prefix_chars: usize,
    /// No byte is 0 or 255.
    path: Vec<u8>,
}

impl PrefixLocation {
    fn new(hasher: &Hasher, kind: KeyKind, text: &str) -> Self {
        let purpose = match kind {
            KeyKind::Name => "name prefix",
            KeyKind::Identifier => "identifier prefix",
        };
        let shortest_prefix_chars = kind.prefix_chars_min(text).min(text.chars().count());
        let ends = text.char_indices().map(|(at, _)| at).chain([text.len()]).skip(shortest_prefix_chars);
        let mut hashes = ends.map(|end| hasher.hash(purpose, &[&text.as_bytes()[..end]]));
        let shortest_prefix_hash = hashes.next().expect("the shortest prefix is never longer than the text");
        let path = hashes.take(PATH_BYTES).map(|hash| hash.to_be_bytes()[0].clamp(1, 254)).collect();
        Self { shortest_prefix_hash, shortest_prefix_chars, path }
    }

    fn partition(&self, part: u8) -> Bytes {
        partition(b'x', &(self.shortest_prefix_hash ^ u128::from(part)).to_be_bytes())
    }

    /// The mask bit for a word that ends after `chars` characters. All words that end beyond the path share
    /// the last bit.
    fn end_bit(&self, chars: usize) -> u16 {
        chars.checked_sub(self.shortest_prefix_chars).map_or(0, |length| 1 << length.min(PATH_BYTES))
    }
}

impl Hasher {
    /// The prefix rows of a profile.
    #[must_use]
    pub fn prefix_rows(&self, profile: &Profile) -> BTreeSet<PrefixRow> {
        let row = |key: SearchKey| {
            let mut location = PrefixLocation::new(self, key.kind, &key.text);
            location.path.resize(PATH_BYTES, 0);
            let ends = key.word_ends.iter().fold(0_u16, |bits, end| bits | location.end_bit(*end));
            PrefixRow {
                partition: location.partition(profile.id.0[0] / PARTITIONS_PER_NAME),
                clustering: [&location.path[..], &ends.to_be_bytes(), &profile.id.0].concat().into(),
            }
        };
        SearchKey::for_profile(profile).map(row).collect()
    }
}

pub(super) struct Candidates {
    pub ids: BTreeSet<ContactId>,
    pub is_complete: bool,
}

impl ContactReader {
    /// Reads the progress of the prefix backfill.
    pub async fn prefix_progress(&self) -> Result<PrefixBackfill, ReadError> {
        Ok(self.read_single_row(BACKFILL_PROGRESS_PARTITION).await?.unwrap_or_default())
    }

    pub(super) async fn listed_by_prefix(&self, probe: &Probe) -> Result<Candidates, ReadError> {
        if probe.is_initial() {
            return Ok(Candidates { ids: BTreeSet::new(), is_complete: false });
        }
        let location = PrefixLocation::new(&self.hasher, probe.kind, &probe.text);
        let read = |part: u8| {
            self.rows.read(Slice {
                table: Table::Contacts,
                partition: location.partition(part),
                from: location.path.clone().into(),
                to: Some([&location.path[..], &[u8::MAX]].concat().into()),
                limit: ROWS_PER_PARTITION_MAX,
                bytes_max: holdfast_base::limits::PAGE_BYTES,
                reverse: false,
            })
        };
        let pages = try_join_all((0..PARTITIONS_PER_NAME).map(read)).await?;
        let end = location.end_bit(probe.text.chars().count());
        let ids = pages.iter().flat_map(|page| &page.rows).filter_map(|row| {
            let (ends, id) = row.clustering.get(PATH_BYTES..)?.split_first_chunk::<2>()?;
            let is_match = probe.is_prefix || u16::from_be_bytes(*ends) & end != 0;
            id.try_into().ok().filter(|_| is_match).map(ContactId)
        });
        Ok(Candidates { ids: ids.collect(), is_complete: pages.iter().all(|page| !page.has_more) })
    }
}
