//! Reads the monthly lists of a service's conversations.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_history::records::{
    FIRST_INDEX_MONTH, month_key as record_month, next_month as next_record_month,
};
use holdfast_store::journal::record::{index_partition, parse_index_key};
use holdfast_store::monthly;
use holdfast_store::rows::{Rows, Slice, Table};

use crate::Result;
use crate::rows::slice;

/// The start of each month that lists conversations up to `newest`, oldest first. The first month also lists
/// all older ones.
pub fn month_starts(newest: Time) -> Vec<Time> {
    let next = |start: &Time| Some(next_record_month(*start)).filter(|next| *next <= newest);
    std::iter::successors(Some(FIRST_INDEX_MONTH), next).collect()
}

/// The unread part of one month's list.
pub struct MonthList(Option<Slice>);

impl MonthList {
    /// The conversations that started at or before `newest` and after `oldest`, in pages of `limit`.
    pub fn new(service: &str, month: Time, (oldest, newest): (Option<Time>, Time), limit: usize) -> Self {
        let key = |at: Time| Bytes::copy_from_slice(&(u64::MAX - at.0).to_be_bytes());
        let partition = index_partition(&format!("service:{service}"), &record_month(month));
        Self(Some(Slice { to: oldest.map(key), ..slice(Table::RecordIndex, partition, key(newest), limit) }))
    }

    /// The next page, which may be empty; `None` after the last.
    pub async fn next_page(&mut self, rows: &dyn Rows) -> Result<Option<Vec<SessionId>>> {
        let Some(slice) = self.0.clone() else { return Ok(None) };
        let page = monthly::read(rows, slice.clone()).await?;
        self.0 = page.next_key.map(|from| Slice { from, ..slice });
        let sessions = page.rows.iter().filter_map(|row| match parse_index_key(&row.clustering) {
            Ok((_, JournalId::Session(session))) => Some(session),
            Ok((_, JournalId::Agent(..))) | Err(_) => None,
        });
        Ok(Some(sessions.collect()))
    }
}
