//! Writes and reads interval rows. [`crate::reports::IntervalRow`] defines their body.

use bytes::Bytes;
use holdfast_base::types::JournalId;
use holdfast_store::journal::keys;
use holdfast_store::rows::{Mutation, ReadError, Rows, Table};

use super::{Range, after};
use crate::reports::Quarter;

/// All interval rows of a quarter hour.
pub(crate) fn range(quarter: Quarter) -> Range {
    Range { partition: [&b"i"[..], &quarter.0.to_be_bytes()].concat().into(), from: Bytes::new(), to: None }
}

/// Stores an encoded interval row. To empty one, store the encoding of `IntervalRow::default()`.
#[must_use]
pub fn interval_mutation(quarter: Quarter, journal: &JournalId, encoded: Bytes, timestamp: i64) -> Mutation {
    Mutation::Put {
        table: Table::Statistics,
        partition: range(quarter).partition,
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
    let one = Range { to: Some(after(&key)), from: key.into(), ..range(quarter) };
    Ok(one.all(rows).await?.pop().map(|row| row.value))
}

/// The encoded interval rows of a quarter hour, including emptied ones. Agents' journals come first.
pub async fn read_intervals(rows: &dyn Rows, quarter: Quarter) -> Result<Vec<(JournalId, Bytes)>, ReadError> {
    let found = range(quarter).all(rows).await?.into_iter();
    found.map(|row| Ok((parse_journal(&row.clustering)?, row.value))).collect()
}

pub(crate) fn parse_journal(clustering: &[u8]) -> Result<JournalId, ReadError> {
    keys::parse_journal(clustering).map_err(|error| ReadError(error.to_string()))
}
