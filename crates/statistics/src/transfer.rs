//! Moves the statistics of an erased journal to another store, where they cannot be derived. An import stores
//! them in one row, whose partition key is `t` and the journal. The maintenance task takes them from there when
//! the journal's erasure is announced, so it remains the only writer of summaries and interval rows.

use std::ops::Range as Interval;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Time};
use holdfast_shard_api::background::SourceError;
use holdfast_store::changes::ChangeState;
use holdfast_store::journal::keys;
use holdfast_store::rows::{Mutation, Rows, Table};

use crate::reports::encoding::{DecodeError, Reader, put_bytes};
use crate::reports::{IntervalRow, Quarter};
use crate::rows::{Range, read_interval};
use crate::stored::{StoredSummary, interval_hash, read_summary};

const VERSION: u8 = 1;
const TRANSFER_BYTES_MAX: usize = 4 << 20;

/// A journal's summary and interval rows.
type Statistics = (StoredSummary, Vec<(Quarter, Bytes)>);

/// The statistics of an erased journal; `None` if it has none.
pub async fn export(rows: &dyn Rows, journal: &JournalId) -> Result<Option<Bytes>, SourceError> {
    let Some(summary) = read_summary(rows, journal).await? else {
        return read_transfer_row(rows, journal).await;
    };
    let mut value = vec![VERSION];
    put_bytes(&mut value, &summary.encode());
    for quarter in summary.interval_hashes.keys() {
        let row = read_interval(rows, *quarter, journal).await?;
        put_bytes(&mut value, &row.unwrap_or_else(|| IntervalRow::default().encode().into()));
    }
    Ok(Some(value.into()))
}

/// Checks exported statistics, which must be within `period`. The row must be stored before the erasure is
/// announced.
pub fn import(journal: &JournalId, value: Bytes, period: &Interval<Time>) -> Result<Mutation, DecodeError> {
    let (_, intervals) = decode(&value)?;
    if !intervals.iter().all(|(quarter, _)| period.contains(&Time(quarter.start_millis()))) {
        return Err(DecodeError("a time is out of range"));
    }
    let partition = partition(journal);
    let clustering = Bytes::new();
    Ok(Mutation::Put { table: Table::Statistics, partition, clustering, value, timestamp: 1 })
}

pub(crate) async fn read_imported(
    rows: &dyn Rows,
    journal: &JournalId,
) -> Result<Option<Statistics>, SourceError> {
    let decoded = read_transfer_row(rows, journal).await?.map(|value| decode(&value)).transpose();
    decoded.map_err(|error| SourceError::Unreadable(error.to_string()))
}

async fn read_transfer_row(rows: &dyn Rows, journal: &JournalId) -> Result<Option<Bytes>, SourceError> {
    let row =
        Range { partition: partition(journal), from: Bytes::new(), to: None }.read_all(rows).await?.pop();
    Ok(row.map(|row| row.value))
}

fn decode(value: &[u8]) -> Result<Statistics, DecodeError> {
    if value.len() > TRANSFER_BYTES_MAX {
        return Err(DecodeError("they are too large"));
    }
    let mut reader = Reader::versioned(value, VERSION)?;
    let mut summary = StoredSummary { state: ChangeState::Erased, ..StoredSummary::decode(reader.bytes()?)? };
    let mut intervals = Vec::new();
    for (quarter, hash) in &mut summary.interval_hashes {
        let row = reader.bytes()?;
        IntervalRow::decode(row)?;
        *hash = interval_hash(row);
        intervals.push((*quarter, Bytes::copy_from_slice(row)));
    }
    Ok((summary, intervals))
}

fn partition(journal: &JournalId) -> Bytes {
    [&b"t"[..], &keys::journal(journal)].concat().into()
}
