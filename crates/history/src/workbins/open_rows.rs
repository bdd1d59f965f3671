//! A unit's open conversations as its list's values describe them, for the assignment job.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_shard_api::parking::UnitList;
use holdfast_store::rows::ReadError;

use super::ListReader;
use super::hints::RowLabel;
use crate::list_rows::{List, RowKey, RowQuery};

/// The most rows of one unit that are read, oldest first.
const UNIT_ROWS_MAX: usize = 200_000;

/// Who has an open conversation. Rows with the same value share it.
#[derive(Debug, PartialEq, Eq)]
pub struct Placement {
    /// `None` while a bot has the conversation, or if it was never queued.
    pub queue: Option<String>,
    pub assignee: Option<AgentId>,
    pub priority: i32,
}

/// A row of a unit's open list. Its head may disagree.
#[derive(Clone, Debug)]
pub struct OpenRow {
    pub key: RowKey,
    pub placement: Arc<Placement>,
}

/// What only the head of an inbox conversation tells.
pub struct CheckedRow {
    pub session: SessionId,
    pub service: String,
    pub waits_for_staff: bool,
}

/// The rows of a unit's open list, as they are stored.
pub struct OpenRows(Vec<(RowKey, Bytes)>);

impl OpenRows {
    /// The latest row of each conversation, ordered by id.
    #[must_use]
    pub fn latest_per_session(self) -> Vec<OpenRow> {
        let mut placements = BTreeMap::<Bytes, Arc<Placement>>::new();
        let mut rows = Vec::with_capacity(self.0.len());
        for (key, value) in self.0 {
            let placement = placements.entry(value).or_insert_with_key(|value| {
                let RowLabel { queue, agent, priority, .. } = RowLabel::parse(value);
                Arc::new(Placement { queue: queue.map(str::to_owned), assignee: agent, priority })
            });
            rows.push(OpenRow { key, placement: placement.clone() });
        }
        rows.sort_unstable_by_key(|row| (row.key.session, std::cmp::Reverse(row.key.seq)));
        rows.dedup_by_key(|row| row.key.session);
        rows
    }
}

impl ListReader {
    /// A unit's open list. It reads no heads.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn open_rows(&self, unit: &str) -> Result<OpenRows, ReadError> {
        let list = List::Unit(UnitList::Open, unit.to_owned());
        Ok(OpenRows(
            self.read_by_day(&list, RowQuery::first(self.start_key(&list), UNIT_ROWS_MAX)).await?.rows,
        ))
    }

    /// The conversations of these rows that no bot has. It reads their heads, and deletes outdated rows.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn check_open(&self, unit: &str, keys: Vec<RowKey>) -> Result<Vec<CheckedRow>, ReadError> {
        let found = self.with_verified_heads(&List::Unit(UnitList::Open, unit.to_owned()), keys).await?;
        let checked = found.into_iter().filter_map(|(key, head)| {
            let head = head.filter(|head| !head.is_with_bot())?;
            let is_waiting = head.inbox.as_ref()?.wait.is_some();
            Some(CheckedRow {
                session: key.session,
                service: head.service.clone(),
                waits_for_staff: is_waiting,
            })
        });
        Ok(checked.collect())
    }
}
