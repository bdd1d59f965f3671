//! Writes and reads interval rows. [`crate::reports::IntervalRow`] defines their body.

use bytes::Bytes;
use holdfast_base::types::JournalId;
use holdfast_store::journal::keys;
use holdfast_store::rows::{Mutation, ReadError, Rows, Table};

use super::{Range, key_after};
use crate::reports::Quarter;

pub(crate) fn quarter_range(quarter: Quarter) -> Range {
    Range { partition: [&b"i"[..], &quarter.0.to_be_bytes()].concat().into(), from: Bytes::new(), to: None }
}

/// Stores an encoded interval row. To empty one, store the encoding of `IntervalRow::default()`.
#[must_use]
pub fn interval_mutation(quarter: Quarter, journal: &JournalId, encoded: Bytes, timestamp: i64) -> Mutation {
    Mutation::Put {
        table: Table::Statistics,
        partition: quarter_range(quarter).partition,
        clustering: keys::journal(journal).into(),
        value: encoded,
        timestamp,
    }
}

/// One journal's encoded interval row.
pub async fn read_interval(
    rows: &dyn Rows,
    quarter: Quarter,
    journal: &JournalId,
) -> Result<Option<Bytes>, ReadError> {
    let key = keys::journal(journal);
    let range = Range { to: Some(key_after(&key)), from: key.into(), ..quarter_range(quarter) };
    Ok(range.read_all(rows).await?.pop().map(|row| row.value))
}

/// The encoded interval rows of a quarter hour, including emptied ones. Agents' journals come first.
pub async fn read_intervals(rows: &dyn Rows, quarter: Quarter) -> Result<Vec<(JournalId, Bytes)>, ReadError> {
    let found = quarter_range(quarter).read_all(rows).await?.into_iter();
    found.map(|row| Ok((parse_journal(&row.clustering)?, row.value))).collect()
}

pub(crate) fn parse_journal(clustering: &[u8]) -> Result<JournalId, ReadError> {
    keys::parse_journal(clustering).map_err(|error| ReadError(error.to_string()))
}
