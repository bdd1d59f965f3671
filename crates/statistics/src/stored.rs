//! The summary row: a journal's totals, and what they were derived from. Its partition key is `s` and the
//! journal.

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_shard_api::background::SourceError;
use holdfast_store::changes::ChangeState;
use holdfast_store::journal::keys;
use holdfast_store::rows::{Mutation, Rows, Table};

use crate::aggregate::Summary;
use crate::reports::encoding::{DecodeError, Reader, put_bytes, put_integer};
use crate::reports::{Day, Quarter};
use crate::rows::Range;

const VERSION: u8 = 1;

/// It is stored only after all interval rows that it lists.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredSummary {
    pub summary: Summary,
    /// The last event that is counted.
    pub seq: Seq,
    /// `Open`, `Archived` or `Erased`.
    pub state: ChangeState,
    pub definition_version: u32,
    /// The configuration version that supplied what the journal's own version lacks.
    pub fallback_config_version: u64,
    /// The time up to which an agent's open day is counted; 0 for a conversation.
    pub counted_until: Time,
    pub stamp: i64,
    /// The hash of each interval row that is not empty.
    pub interval_hashes: BTreeMap<Quarter, u64>,
}

impl StoredSummary {
    /// The write of this row.
    #[must_use]
    pub fn mutation(&self, journal: &JournalId) -> Mutation {
        Mutation::Put {
            table: Table::Statistics,
            partition: partition(journal),
            clustering: Bytes::new(),
            value: self.encode().into(),
            timestamp: self.stamp,
        }
    }

    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut value = vec![VERSION, self.state.code()];
        let definition = self.definition_version.into();
        let count = self.interval_hashes.len() as u64;
        for number in [
            self.seq.0,
            definition,
            self.fallback_config_version,
            self.counted_until.0,
            self.stamp.cast_unsigned(),
            count,
        ] {
            put_integer(&mut value, number);
        }
        for (quarter, hash) in &self.interval_hashes {
            put_integer(&mut value, quarter.0.into());
            put_integer(&mut value, *hash);
        }
        put_bytes(&mut value, &self.summary.encode());
        value
    }

    pub(crate) fn decode(value: &[u8]) -> Result<Self, DecodeError> {
        let mut row = Reader::versioned(value, VERSION)?;
        let state = ChangeState::from_code(row.byte()?).ok_or(DecodeError("unknown journal state"))?;
        let seq = Seq(row.integer()?);
        let definition = read_u32(&mut row)?;
        let config = row.integer()?;
        let until = Time(row.integer()?);
        let stamp = row.integer()?.cast_signed();
        let mut hashes = BTreeMap::new();
        for _ in 0..row.integer()? {
            hashes.insert(Quarter(read_u32(&mut row)?), row.integer()?);
        }
        let summary =
            Summary::decode(row.bytes()?).map_err(|_| DecodeError("a summary's totals are damaged"))?;
        Ok(Self {
            summary,
            seq,
            state,
            definition_version: definition,
            fallback_config_version: config,
            counted_until: until,
            stamp,
            interval_hashes: hashes,
        })
    }

    /// The day of the first interval row.
    pub(crate) fn first_day(&self) -> Option<Day> {
        self.interval_hashes.first_key_value().map(|(quarter, _)| quarter.day())
    }
}

/// A journal's summary; `None` until the maintenance task has processed the journal.
pub async fn read_summary(
    rows: &dyn Rows,
    journal: &JournalId,
) -> Result<Option<StoredSummary>, SourceError> {
    let row =
        Range { partition: partition(journal), from: Bytes::new(), to: None }.read_all(rows).await?.pop();
    let decoded = row.map(|row| StoredSummary::decode(&row.value)).transpose();
    decoded.map_err(|error| SourceError::Unreadable(error.to_string()))
}

fn partition(journal: &JournalId) -> Bytes {
    [&b"s"[..], &keys::journal(journal)].concat().into()
}

pub(crate) fn interval_hash(row: &[u8]) -> u64 {
    xxhash_rust::xxh3::xxh3_64(row)
}

pub(crate) fn read_u32(row: &mut Reader<'_>) -> Result<u32, DecodeError> {
    u32::try_from(row.integer()?).map_err(|_| DecodeError("an integer is out of range"))
}
