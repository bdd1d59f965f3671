//! Pages and counts of the lists that a whole unit shares.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::try_join_all;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::types::{SessionId, WorkbinId};
use holdfast_config::center::Center;
use holdfast_shard_api::parking::{ListCounts, ListFilter, Paging, UnitList};
use holdfast_shard_api::{RecordPage, RequestError};
use holdfast_store::rows::ReadError;

use super::hints::{HintRow, RowLabel};
use super::{CONCURRENT_HEAD_READS, COUNT_CACHE_MS, ListReader, PAGE_CACHE_MS, page_bounds};
use crate::list_rows::{Filter, List, RowKey, RowQuery};

const COUNTED_ROWS_MAX: usize = 25_000;
const CACHE_MS_PER_ROW: u64 = 2;
/// Milliseconds for which a unit without the inbox is known to have no conversations left in it.
const UNUSED_CACHE_MS: u64 = 600_000;

fn is_selected(list_filter: &ListFilter, center: &Center, unit: &str, value: &[u8]) -> bool {
    let RowLabel { is_inbox, queue, agent, .. } = RowLabel::parse(value);
    let is_in_team = |queues: &Vec<String>| {
        center.team_queue(unit, queue, agent.as_ref()).is_none_or(|it| queues.iter().any(|own| own == it))
    };
    let is_private = !is_inbox
        && list_filter.reader.as_ref().zip(agent.as_ref()).is_some_and(|(reader, owner)| {
            reader != owner && center.has_workbin(&WorkbinId::Agent(owner.clone()), unit)
        });
    !is_private
        && (list_filter.queue.is_none() || list_filter.queue.as_deref() == queue)
        && (list_filter.agent.is_none() || list_filter.agent == agent)
        && list_filter.team_queues.as_ref().is_none_or(is_in_team)
}

impl ListReader {
    /// One page of the selected conversations. It may be short although another follows.
    ///
    /// # Errors
    /// The cursor is invalid, or the store does not respond.
    pub async fn unit_page(
        &self,
        center: &Center,
        list: UnitList,
        list_filter: &ListFilter,
        paging: &Paging,
    ) -> Result<RecordPage, RequestError> {
        let (after, limit) = page_bounds(paging)?;
        let read = async {
            if list_filter.is_prioritized {
                return self.prioritized_page(center, list, list_filter, limit).await;
            }
            let mut reads = Vec::new();
            for unit in &list_filter.units {
                reads.push(self.selected_keys(center, list, unit, list_filter, after, limit + 1));
            }
            let (listed, stops): (Vec<_>, Vec<_>) = try_join_all(reads).await?.into_iter().unzip();
            let stopped = stops.into_iter().flatten().min();
            let mut page = self.merge_into_page(listed, &list_filter.units, limit, stopped).await?;
            page.heads.retain(|(_, head)| {
                let hint = HintRow::for_head(head).into_iter().find(|hint| !hint.list.is_personal());
                hint.is_some_and(|hint| is_selected(list_filter, center, &head.unit, &hint.label))
            });
            Ok::<_, ReadError>(page)
        };
        let page = if after.is_some() || list == UnitList::Parked {
            read.await
        } else {
            let age = (self.runtime.monotonic_nanos(), PAGE_CACHE_MS);
            self.cache.unit_pages.get((list, list_filter.clone(), limit), age, read).await
        };
        page.map_err(|_| RequestError::Unknown)
    }

    /// Counting reads every row's value, so it also finds these. They lag as much as the counts do.
    async fn prioritized_page(
        &self,
        center: &Center,
        list: UnitList,
        list_filter: &ListFilter,
        limit: usize,
    ) -> Result<RecordPage, ReadError> {
        let counts =
            try_join_all(list_filter.units.iter().map(|unit| self.unit_counts(center, list, unit))).await?;
        let mut found = Vec::new();
        for (unit, counts) in list_filter.units.iter().zip(&counts) {
            let rows =
                counts.prioritized.iter().filter(|(_, value)| is_selected(list_filter, center, unit, value));
            found.extend(rows.take(limit));
        }
        found.sort_by_cached_key(|(_, value)| Reverse(RowLabel::parse(value).priority));
        let sessions: BTreeSet<SessionId> = found.iter().take(limit).map(|(session, _)| *session).collect();
        let reads: Vec<_> =
            sessions.into_iter().map(|session| self.heads.stored_head_and_link(session)).collect();
        let stored: Vec<_> = stream::iter(reads).buffered(CONCURRENT_HEAD_READS).try_collect().await?;
        let mut heads = Vec::new();
        for head in stored.into_iter().filter_map(|(head, _)| head) {
            let wanted = List::Unit(list, head.unit.clone());
            if let Some(hint) = HintRow::for_head(&head).into_iter().find(|hint| hint.list == wanted)
                && head.priority() > 0
                && list_filter.units.contains(&head.unit)
                && is_selected(list_filter, center, &head.unit, &hint.label)
            {
                heads.push((hint.key, head));
            }
        }
        heads.sort_by_key(|(key, head)| (Reverse(head.priority()), *key));
        Ok(RecordPage {
            heads: heads.into_iter().map(|(_, head)| (head.id, head)).collect(),
            ..RecordPage::default()
        })
    }

    /// The selected keys of one unit's list, and where the read stopped.
    async fn selected_keys(
        &self,
        center: &Center,
        list: UnitList,
        unit: &str,
        list_filter: &ListFilter,
        after: Option<RowKey>,
        limit: usize,
    ) -> Result<((List, Vec<RowKey>), Option<RowKey>), ReadError> {
        let list = List::Unit(list, unit.to_owned());
        let matches: Filter<'_> = &|value: &[u8]| is_selected(list_filter, center, unit, value);
        let is_filtered =
            *list_filter != ListFilter { units: list_filter.units.clone(), ..ListFilter::default() };
        let from = self.resume_key(&list, after);
        let filter = is_filtered.then_some(matches);
        let listed = self.read_by_day(&list, RowQuery { from, limit, filter, is_bounded: true }).await?;
        Ok(((list, listed.keys()), listed.stopped_at))
    }

    /// The counts of a unit's list. It reads no heads.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn unit_counts(
        &self,
        center: &Center,
        kind: UnitList,
        unit: &str,
    ) -> Result<Arc<ListCounts>, ReadError> {
        let list = List::Unit(kind, unit.to_owned());
        let latest = self.cache.latest_unit_counts(kind, unit);
        let total = latest.as_ref().map_or(0, |counts| u64::from(counts.total));
        let is_unused = total == 0 && kind != UnitList::Parked && !center.unit_has_inbox(unit);
        let age = if is_unused { UNUSED_CACHE_MS } else { COUNT_CACHE_MS + CACHE_MS_PER_ROW * total };
        let read = async {
            let listed =
                self.read_by_day(&list, RowQuery::first(self.start_key(&list), COUNTED_ROWS_MAX)).await?;
            let counts = Arc::new(count(center, unit, listed.rows));
            if latest.as_ref() != Some(&counts) {
                // Desks reload the list when its count changes.
                self.cache.unit_pages.invalidate(|(other, ..)| *other == kind);
            }
            self.cache.latest_unit_counts.lock().insert(list.clone(), counts.clone());
            Ok(counts)
        };
        self.cache
            .unit_counts
            .get((list.clone(), is_unused), (self.runtime.monotonic_nanos(), age), read)
            .await
    }
}

fn count(center: &Center, unit: &str, rows: Vec<(RowKey, Bytes)>) -> ListCounts {
    let mut counts = ListCounts { is_partial: rows.len() >= COUNTED_ROWS_MAX, ..ListCounts::default() };
    let mut by_label = BTreeMap::<Bytes, Vec<RowKey>>::new();
    for (key, label) in rows {
        by_label.entry(label).or_default().push(key);
    }
    let mut prioritized = Vec::new();
    for (label, keys) in by_label {
        let RowLabel { queue, channel, agent, priority, .. } = RowLabel::parse(&label);
        let count = u32::try_from(keys.len()).unwrap_or(u32::MAX);
        if priority > 0 {
            // A copy, so that it does not keep the store's response in memory.
            let value = Bytes::copy_from_slice(&label);
            prioritized.extend(keys.into_iter().map(|key| (Reverse(priority), key, value.clone())));
        }
        let team = center.team_queue(unit, queue, agent.as_ref());
        counts.total += count;
        *counts.by_team.entry(team.map(str::to_owned)).or_default() += count;
        *counts.by_channel.entry(channel.map(str::to_owned)).or_default() += count;
        *counts.by_agent.entry(agent).or_default() += count;
    }
    prioritized.sort_unstable();
    counts.prioritized = prioritized.into_iter().map(|(_, key, value)| (key.session, value)).collect();
    counts
}
