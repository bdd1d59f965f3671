//! Workbins and follow-up lists: the rows that a head needs, and pages of the conversations whose heads agree
//! with their rows. Desks poll these lists, so the callers on a node share first pages and counts.

mod backlog;
mod copy;
mod hints;
mod open_rows;
mod unit_lists;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use futures_util::future::{try_join, try_join_all};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::limits;
use holdfast_base::types::{SessionId, Time, WorkbinEntry};
use holdfast_domain::session::{FollowUp, Head, Rejection};
use holdfast_runtime::Runtime;
use holdfast_shard_api::backlog::UnitBacklog;
use holdfast_shard_api::parking::{COUNTED_FOLLOW_UPS_MAX, ListCounts, ListFilter, Paging, UnitList};
use holdfast_shard_api::{RecordPage, RequestError};
use holdfast_store::contacts::ContactReader;
use holdfast_store::rows::{Mutation, ReadError, Rows};
use parking_lot::Mutex;

pub use self::hints::HintRow;
pub use self::open_rows::{CheckedRow, OpenRow, OpenRows, Placement};
use crate::list_rows::{List, ListedRows, PartitionCache, RowKey, RowQuery, delete_outdated, lowest_keys};
use crate::recent_reads::RecentReads;

/// A workbin is read from this many milliseconds in the past. Older entries have woken, and only their
/// tombstones remain.
const LOOK_BACK_MS: u64 = 2 * 3_600_000;
const CONCURRENT_HEAD_READS: usize = 64;
/// Milliseconds for which a first page is shared.
pub const PAGE_CACHE_MS: u64 = 1_000;
const COUNT_CACHE_MS: u64 = 5_000;
const NO_UNDATED_ROWS_CACHE_MS: u64 = 60_000;

pub(super) const BAD_CURSOR: Rejection = Rejection::Malformed {
    field: "cursor",
    requirement: "is invalid: use the value returned with the previous page",
};

/// Rows in order, each with its head if that agrees.
type RowsWithHeads = Vec<(RowKey, Option<Head>)>;

fn workbin_row(session: SessionId, entry: &WorkbinEntry) -> (List, RowKey) {
    (List::Workbin(entry.workbin.clone()), RowKey { at: entry.due, session, seq: entry.seq })
}

fn follow_up_row(head: &Head, entry: &FollowUp) -> (List, RowKey) {
    (
        List::FollowUps(head.unit.clone()),
        RowKey { at: entry.waiting_since, session: head.id, seq: entry.listed_seq },
    )
}

/// The key after which a page starts, and its size.
fn page_bounds(paging: &Paging) -> Result<(Option<RowKey>, usize), Rejection> {
    let cursor = paging.cursor.as_deref().map(|cursor| RowKey::from_cursor(cursor).ok_or(BAD_CURSOR));
    Ok((cursor.transpose()?, paging.limit.clamp(1, limits::RECORDS_PER_PAGE)))
}

/// A head's keys in a list. An assignee who is also mentioned has two.
fn keys_in(list: &List, head: &Head) -> Vec<RowKey> {
    let rows = HintRow::for_head(head).into_iter().map(|hint| (hint.list, hint.key)).chain(row_of(head));
    rows.filter(|(other, _)| other == list).map(|(_, key)| key).collect()
}

/// The row that a head needs in a workbin or follow-up list.
fn row_of(head: &Head) -> Option<(List, RowKey)> {
    let parked = head.parking.as_ref().and_then(|parking| parking.workbin_entry());
    let follow_up = || head.open_follow_up().map(|entry| follow_up_row(head, entry));
    parked.map(|entry| workbin_row(head.id, &entry)).or_else(follow_up)
}

/// The writes that store a session's current entry, and delete the one that it replaces.
#[must_use]
pub fn workbin_rows(
    session: SessionId,
    before: Option<&WorkbinEntry>,
    current: Option<&WorkbinEntry>,
    now: Time,
) -> Vec<Mutation> {
    let row = |entry| workbin_row(session, entry);
    let puts = current.map(row).map(|(list, key)| list.put(key, now)).unwrap_or_default();
    let replaced = before.filter(|before| Some(*before) != current).map(row);
    puts.into_iter().chain(replaced.map(|(list, key)| list.delete(key, true))).collect()
}

/// The writes that make the follow-up list agree with a head.
#[must_use]
pub fn follow_up_rows(head: &Head, now: Time) -> Vec<Mutation> {
    let Some(entry) = &head.follow_up else { return Vec::new() };
    let (list, key) = follow_up_row(head, entry);
    if entry.is_open { list.put(key, now) } else { vec![list.delete(key, true)] }
}

/// An erasure's deletes of a head's rows, in either layout.
#[must_use]
pub fn erase_rows(head: &Head) -> Vec<Mutation> {
    let follow_up = || head.follow_up.as_ref().map(|entry| follow_up_row(head, entry));
    let mut deletes: Vec<_> =
        HintRow::for_head(head).iter().map(|hint| hint.list.delete(hint.key, true)).collect();
    if let Some((list, key)) = row_of(head).or_else(follow_up) {
        deletes.extend([list.delete(key, false), list.delete(key, true)]);
    }
    deletes.dedup();
    deletes
}

/// What the readers on one node share.
#[derive(Default)]
pub struct ListCache {
    /// By list and number of rows.
    first_pages: RecentReads<(List, usize), Arc<RowsWithHeads>>,
    has_undated: RecentReads<List, bool>,
    counts: RecentReads<List, u32>,
    latest_follow_up_counts: Mutex<BTreeMap<String, u32>>,
    unit_pages: RecentReads<(UnitList, ListFilter, usize), RecordPage>,
    /// By list, and whether it is unused.
    unit_counts: RecentReads<(List, bool), Arc<ListCounts>>,
    latest_unit_counts: Mutex<BTreeMap<List, Arc<ListCounts>>>,
    /// By unit.
    backlogs: RecentReads<String, Arc<UnitBacklog>>,
    /// The number of heads that each unit's latest backlog took.
    backlog_head_counts: Mutex<BTreeMap<String, u64>>,
    partitions: PartitionCache,
    are_workbins_copied: AtomicBool,
}

impl ListCache {
    /// The counts of a unit's list as they were read last.
    pub fn latest_unit_counts(&self, list: UnitList, unit: &str) -> Option<Arc<ListCounts>> {
        self.latest_unit_counts.lock().get(&List::Unit(list, unit.to_owned())).cloned()
    }

    /// Makes the next reader of this list go to the store.
    pub fn invalidate(&self, outdated: &List) {
        self.first_pages.invalidate(|(list, _)| list == outdated);
        self.counts.invalidate(|list| list == outdated);
    }

    /// Makes the next reader of any page go to the store.
    pub fn invalidate_pages(&self) {
        self.first_pages.invalidate(|_| true);
        self.unit_pages.invalidate(|_| true);
    }

    /// The sum of the units' counts as they were read last; `None` until all have been read.
    pub fn latest_follow_up_count(&self, units: &[String]) -> Option<u32> {
        let counts = self.latest_follow_up_counts.lock();
        units.iter().map(|unit| counts.get(unit).copied()).sum()
    }
}

/// Reads lists, and deletes the outdated rows that it finds.
pub struct ListReader {
    pub rows: Arc<dyn Rows>,
    pub heads: ContactReader,
    pub runtime: Arc<dyn Runtime>,
    pub cache: Arc<ListCache>,
}

impl ListReader {
    /// One page of the conversations of `units` in these lists, merged by time.
    ///
    /// # Errors
    /// The cursor is invalid, or the store does not respond.
    pub async fn page(
        &self,
        lists: &[List],
        units: &[String],
        paging: &Paging,
    ) -> Result<RecordPage, RequestError> {
        let (mut after, limit) = page_bounds(paging)?;
        let mut page = RecordPage::default();
        let mut examined = 0;
        loop {
            // One more than fits tells whether another page follows.
            let wanted = limit - page.heads.len() + 1;
            let reads = try_join_all(lists.iter().map(|list| self.rows_after(list, after, wanted)));
            let reads = reads.await.map_err(|_| RequestError::Unknown)?;
            let mut found: Vec<_> = reads.iter().flat_map(|found| found.iter()).collect();
            found.sort_by_key(|(key, _)| *key);
            found.truncate(wanted);
            for (key, head) in &found {
                if page.heads.len() >= limit {
                    return Ok(page);
                }
                (after, page.cursor) = (Some(*key), Some(key.cursor()));
                let head = head.as_ref().filter(|head| units.contains(&head.unit));
                page.heads.extend(head.map(|head| (key.session, head.clone())));
            }
            if found.len() < wanted {
                return Ok(RecordPage { cursor: None, ..page });
            }
            examined += found.len();
            if examined >= limits::RECORDS_SCANNED_MAX {
                return Ok(page);
            }
        }
    }

    /// Like [`Self::page`], for many lists: it reads only the heads of the merged page, shares nothing with
    /// other callers, and does not replace hidden rows.
    ///
    /// # Errors
    /// The cursor is invalid, or the store does not respond.
    pub async fn merged_page(
        &self,
        lists: &[List],
        units: &[String],
        paging: &Paging,
    ) -> Result<RecordPage, RequestError> {
        let (after, limit) = page_bounds(paging)?;
        let reads: Vec<_> =
            lists.iter().map(|list| self.keys(list, self.resume_key(list, after), limit + 1)).collect();
        let listed = try_join_all(reads).await.map_err(|_| RequestError::Unknown)?;
        let listed = lists.iter().cloned().zip(listed).collect();
        self.merge_into_page(listed, units, limit, None).await.map_err(|_| RequestError::Unknown)
    }

    /// The page of the first `limit` keys, up to where a read `stopped`.
    async fn merge_into_page(
        &self,
        listed: Vec<(List, Vec<RowKey>)>,
        units: &[String],
        limit: usize,
        stopped: Option<RowKey>,
    ) -> Result<RecordPage, ReadError> {
        let merged = lowest_keys(listed.iter().flat_map(|(_, keys)| keys).copied().collect(), limit + 1);
        let last = (merged.len() > limit).then(|| merged[limit - 1]).into_iter().chain(stopped).min();
        let mut reads = Vec::new();
        for (list, keys) in &listed {
            let keys = keys.iter().copied().filter(|key| last.is_none_or(|last| *key <= last)).collect();
            reads.push(self.with_verified_heads(list, keys));
        }
        let verified = try_join_all(reads).await?;
        let mine = listed.iter().map(|(list, _)| list).find(|list| matches!(list, List::Mine(_)));
        let mut found = RowsWithHeads::new();
        for ((list, _), mut rows) in listed.iter().zip(verified) {
            // Beside an agent's list, their workbin adds neither snoozed conversations nor duplicates.
            if let Some(mine) = mine.filter(|mine| *mine != list) {
                rows.retain(|(_, head)| {
                    head.as_ref().is_some_and(|it| it.inbox.is_none() && keys_in(mine, it).is_empty())
                });
            }
            found.extend(rows);
        }
        found.sort_by_key(|(key, _)| *key);
        let heads = found.into_iter().filter_map(|(_, head)| head).filter(|head| units.contains(&head.unit));
        Ok(RecordPage {
            heads: heads.map(|head| (head.id, head)).collect(),
            cursor: last.map(RowKey::cursor),
            ..RecordPage::default()
        })
    }

    /// The number of rows in a unit's follow-up list, up to [`COUNTED_FOLLOW_UPS_MAX`]. It reads no heads.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn count_follow_ups(&self, unit: &str) -> Result<u32, ReadError> {
        let list = List::FollowUps(unit.to_owned());
        let read = async {
            let keys = self.keys(&list, self.start_key(&list), COUNTED_FOLLOW_UPS_MAX as usize).await?;
            let count = u32::try_from(keys.len()).unwrap_or(COUNTED_FOLLOW_UPS_MAX);
            self.cache.latest_follow_up_counts.lock().insert(unit.to_owned(), count);
            Ok(count)
        };
        self.cache.counts.get(list.clone(), (self.runtime.monotonic_nanos(), COUNT_CACHE_MS), read).await
    }

    fn start_key(&self, list: &List) -> RowKey {
        RowKey::first_at(match list {
            List::Workbin(_) | List::Unit(UnitList::Parked, _) => {
                Time(self.runtime.now().0.saturating_sub(LOOK_BACK_MS))
            }
            List::FollowUps(_) | List::Mine(_) | List::Unit(UnitList::Open | UnitList::Unattended, _) => {
                Time(0)
            }
        })
    }

    fn resume_key(&self, list: &List, after: Option<RowKey>) -> RowKey {
        after.map_or(self.start_key(list), |after| after.successor().max(self.start_key(list)))
    }

    async fn rows_after(
        &self,
        list: &List,
        after: Option<RowKey>,
        limit: usize,
    ) -> Result<Arc<RowsWithHeads>, ReadError> {
        let from = self.resume_key(list, after);
        let read =
            async { self.with_verified_heads(list, self.keys(list, from, limit).await?).await.map(Arc::new) };
        if after.is_some() || list.is_personal() {
            return read.await;
        }
        self.cache
            .first_pages
            .get((list.clone(), limit), (self.runtime.monotonic_nanos(), PAGE_CACHE_MS), read)
            .await
    }

    async fn keys(&self, list: &List, from: RowKey, limit: usize) -> Result<Vec<RowKey>, ReadError> {
        let rows = &*self.rows;
        if list.is_personal() {
            return list.read_undated(rows, from, limit).await;
        }
        let by_day = self.read_by_day(list, RowQuery::first(from, limit));
        let (dated, undated) = try_join(by_day, self.undated_keys(list, from, limit)).await?;
        Ok(lowest_keys([dated.keys(), undated].concat(), limit))
    }

    async fn read_by_day(&self, list: &List, wanted: RowQuery<'_>) -> Result<ListedRows, ReadError> {
        list.read_by_day(&*self.rows, wanted, self.runtime.now(), &self.cache.partitions).await
    }

    /// The rows of a group workbin from before level 4.
    async fn undated_keys(&self, list: &List, from: RowKey, limit: usize) -> Result<Vec<RowKey>, ReadError> {
        let rows = &*self.rows;
        let age = (self.runtime.monotonic_nanos(), NO_UNDATED_ROWS_CACHE_MS);
        let probe = async { Ok(!list.read_undated(rows, self.start_key(list), 1).await?.is_empty()) };
        if matches!(list, List::Workbin(_)) && self.cache.has_undated.get(list.clone(), age, probe).await? {
            return list.read_undated(rows, from, limit).await;
        }
        Ok(Vec::new())
    }

    async fn with_verified_heads(&self, list: &List, keys: Vec<RowKey>) -> Result<RowsWithHeads, ReadError> {
        let reads: Vec<_> = keys.iter().map(|key| self.heads.stored_head_and_link(key.session)).collect();
        let stored: Vec<_> = stream::iter(reads).buffered(CONCURRENT_HEAD_READS).try_collect().await?;
        let mut found = Vec::new();
        let mut deletes = Vec::new();
        for (key, (head, _)) in keys.into_iter().zip(stored) {
            let current = head.as_ref().map(|head| keys_in(list, head)).unwrap_or_default();
            // A head that is older than the row may still be on its way.
            if !current.contains(&key) && head.as_ref().is_some_and(|head| head.erased || head.seq > key.seq)
            {
                deletes.extend((!matches!(list, List::Unit(..))).then(|| list.delete(key, false)));
                deletes.extend(list.remove(key, self.runtime.now()));
            }
            found.push((key, head.filter(|_| current.iter().min() == Some(&key))));
        }
        deletes.dedup();
        delete_outdated(&*self.rows, deletes).await;
        Ok(found)
    }
}

#[cfg(test)]
mod tests;
