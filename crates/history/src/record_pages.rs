//! Reads one page of a record list: its entries month by month, newest first, and then their heads.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::{try_join, try_join_all};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::limits;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_runtime::Runtime;
use holdfast_shard_api::background::RecordFilter;
use holdfast_shard_api::{Principal, RecordPage, RecordQuery};
use holdfast_store::contacts::ContactReader;
use holdfast_store::journal::record::{index_key, index_partition, parse_index_key};
use holdfast_store::monthly::{self, ListPage};
use holdfast_store::rows::{ReadError, Row, Rows, Slice, Table};
use jiff::civil::Date;

use crate::first_month::FirstMonth;
use crate::records::{FIRST_INDEX_MONTH, clear_text_index_name, matches, undelivered_index_name, utc_date};

/// The heads that are read at once. A page of the default size takes one round trip.
const CONCURRENT_HEAD_READS: usize = 64;
/// The months that are read first. The older ones are read together, and only if these are not enough.
const RECENT_MONTHS: usize = 2;
/// The entries that a short page examines for each record that it should return.
const EXAMINED_PER_RECORD: usize = 10;

/// The sources of record lists.
pub struct RecordLists {
    pub rows: Arc<dyn Rows>,
    pub runtime: Arc<dyn Runtime>,
    pub contacts: ContactReader,
    pub first_month: Arc<FirstMonth>,
    pub filter: Option<Arc<dyn RecordFilter>>,
}

impl RecordLists {
    /// Reads the page that a query asks for.
    pub async fn page(&self, principal: &Principal, query: &RecordQuery) -> Result<RecordPage, ReadError> {
        let list = self.smallest_list(query).await?;
        let mut walk = ListCursor::begin(query, self.runtime.now());
        let limit = query.limit.clamp(1, limits::RECORDS_PER_PAGE);
        let is_filtered = query.queue.is_some() || query.disposition.is_some() || !query.states.is_empty();
        // Erased records keep their list entries, so read extra entries to fill the page without another list
        // read.
        let mut wanted =
            if is_filtered { limits::RECORDS_PER_PAGE } else { limits::RECORDS_PER_PAGE.min(2 * limit) };
        let mut page = RecordPage::default();
        let mut examined = 0;
        while !walk.is_finished() {
            if examined >= limits::RECORDS_SCANNED_MAX {
                page.cursor = Some(format_cursor(walk.month, &walk.first_unread_key));
                break;
            }
            let mut entries = self.next_entries(&list, &mut walk, wanted).await?;
            // Buckets whose entries were deleted take long to read.
            examined += if entries.is_empty() { limits::RECORDS_PER_PAGE } else { entries.len() };
            let excluded = match self.filter.as_ref().filter(|_| is_filtered) {
                Some(filter) => {
                    let listed: Vec<_> = entries.iter().map(|entry| (entry.started_at, entry.id)).collect();
                    filter.excluded(query, &listed).await
                }
                None => BTreeSet::new(),
            };
            entries.retain(|entry| !excluded.contains(&entry.id));
            for round in entries.chunks(CONCURRENT_HEAD_READS) {
                if let Some(last) = self.fill_page(&mut page, limit, round, principal, query).await? {
                    page.cursor = Some(format_cursor(last.month, &last.next_key()));
                    return Ok(page);
                }
            }
            wanted = limits::RECORDS_PER_PAGE;
        }
        Ok(page)
    }

    /// Reads the entries' heads in one round trip, and adds the matching ones to the page. Returns the entry
    /// that filled the page, if any.
    async fn fill_page<'a>(
        &self,
        page: &mut RecordPage,
        limit: usize,
        entries: &'a [Entry],
        principal: &Principal,
        query: &RecordQuery,
    ) -> Result<Option<&'a Entry>, ReadError> {
        let reads: Vec<_> = entries.iter().map(|entry| self.contacts.head_and_link(entry.id)).collect();
        let mut heads = stream::iter(reads).buffered(CONCURRENT_HEAD_READS);
        for entry in entries {
            if let Some((Some(head), link)) = heads.try_next().await?
                && matches(query, principal, &head)
            {
                page.heads.push((entry.id, head));
                page.links.insert(entry.id, link);
            }
            if page.heads.len() >= limit {
                return Ok(Some(entry));
            }
        }
        Ok(None)
    }

    /// Like [`Self::page`], but reads the list only once and the heads in at most two rounds, even if the
    /// page is then not full.
    pub async fn short_page(
        &self,
        principal: &Principal,
        query: &RecordQuery,
    ) -> Result<RecordPage, ReadError> {
        let list = self.smallest_list(query).await?;
        let mut walk = ListCursor::begin(query, self.runtime.now());
        let limit = query.limit.clamp(1, limits::RECORDS_PER_PAGE / EXAMINED_PER_RECORD);
        let entries = self.next_entries(&list, &mut walk, limit * EXAMINED_PER_RECORD).await?;
        let (mut page, mut examined, mut width) = (RecordPage::default(), 0, limit);
        for _ in 0..2 {
            let round = &entries[examined..entries.len().min(examined + width)];
            let reads: Vec<_> = round.iter().map(|entry| self.contacts.head(entry.id)).collect();
            for head in try_join_all(reads).await? {
                if page.heads.len() < limit {
                    page.heads.extend(
                        head.filter(|head| matches(query, principal, head)).map(|head| (head.id, head)),
                    );
                    examined += 1;
                }
            }
            // Read twice as many rows as the match rate so far suggests are needed.
            width = 2 * (limit - page.heads.len()) * examined / page.heads.len().max(1);
        }
        page.cursor = match entries[..examined].last().filter(|_| examined < entries.len()) {
            Some(last) => Some(format_cursor(last.month, &last.next_key())),
            None => (!walk.is_finished()).then(|| format_cursor(walk.month, &walk.first_unread_key)),
        };
        Ok(page)
    }

    async fn smallest_list(&self, query: &RecordQuery) -> Result<List, ReadError> {
        let mut linked = Vec::new();
        let names = match (&query.undelivered, query.contact.first(), &query.agent, &query.service) {
            (Some(name), ..) => vec![undelivered_index_name(name)],
            (None, Some(attribute @ (key, value)), ..) => {
                linked.extend(query.linked_matches.get(attribute).into_iter().flatten().copied());
                self.contacts.record_lists(clear_text_index_name(key, value), key, value).await?
            }
            (None, None, Some(agent), _) => vec![format!("agent:{}", agent.0)],
            (None, None, None, Some(service)) => vec![format!("service:{service}")],
            (None, None, None, None) => vec!["all".to_owned()],
        };
        Ok(List { rows: self.rows.clone(), names, extra_entries: linked })
    }

    async fn next_entries(
        &self,
        list: &List,
        walk: &mut ListCursor,
        wanted: usize,
    ) -> Result<Vec<Entry>, ReadError> {
        let mut entries = Vec::new();
        let first = self.first_month.read(&*self.rows, &*self.runtime);
        let (first, needs_more) =
            try_join(first, walk.read(list, RECENT_MONTHS, wanted, &mut entries)).await?;
        walk.oldest_month = walk.oldest_month.max(listing_month(first));
        if needs_more {
            walk.read(list, limits::RECORDS_LOOKBACK_MONTHS, wanted, &mut entries).await?;
        }
        Ok(entries)
    }
}

struct Entry {
    month: Date,
    started_at: Time,
    id: SessionId,
}

impl Entry {
    /// The smallest key that sorts after this entry's key.
    fn next_key(&self) -> Bytes {
        [&index_key(self.started_at, &JournalId::Session(self.id))[..], &[0]].concat().into()
    }
}

struct List {
    rows: Arc<dyn Rows>,
    /// One list, or its clear-text and hashed forms while the backfill runs.
    names: Vec<String>,
    /// Conversations that count as entries although the list lacks them.
    extra_entries: Vec<(Time, SessionId)>,
}

impl List {
    /// Reads a month's rows starting at `from`, and merges the rows from all forms of the list in key order.
    async fn read(&self, month: Date, from: Bytes, limit: usize) -> Result<ListPage, ReadError> {
        let mut found = ListPage::default();
        for &(started, id) in &self.extra_entries {
            let clustering = index_key(started, &JournalId::Session(id));
            if listing_month(started) == month && clustering >= from {
                found.rows.push(Row { clustering, value: Bytes::new() });
            }
        }
        for name in &self.names {
            let slice = Slice {
                table: Table::RecordIndex,
                partition: index_partition(name, &month.strftime("%Y-%m").to_string()),
                from: from.clone(),
                to: None,
                limit,
                bytes_max: limits::PAGE_BYTES,
                reverse: false,
            };
            found.merge(monthly::read(&*self.rows, slice).await?);
        }
        Ok(found)
    }
}

/// A position in a list, which moves backward in time.
struct ListCursor {
    month: Date,
    first_unread_key: Bytes,
    oldest_month: Date,
    oldest_start: Time,
}

impl ListCursor {
    fn begin(query: &RecordQuery, now: Time) -> Self {
        let newest = listing_month(query.to.unwrap_or(Time(u64::MAX)).min(now.plus(86_400_000)));
        let default = months_back(listing_month(now), limits::RECORDS_LOOKBACK_MONTHS)
            .max(listing_month(FIRST_INDEX_MONTH));
        let start =
            query.to.map_or_else(Bytes::new, |to| index_key(to, &JournalId::Session(SessionId([0; 16]))));
        // A cursor beyond the newest month points at the start of the list.
        let cursor = query.cursor.as_deref().and_then(parse_cursor).filter(|(month, _)| *month <= newest);
        let (month, from) = cursor.unwrap_or((newest, start));
        let last = query.from.map_or(default, listing_month).min(month);
        Self {
            month,
            first_unread_key: from,
            oldest_month: last,
            oldest_start: query.from.unwrap_or(Time(0)),
        }
    }

    fn is_finished(&self) -> bool {
        self.month < self.oldest_month || self.month < listing_month(FIRST_INDEX_MONTH)
    }

    /// Reads up to `months` months at once, and fills `entries` up to `wanted`. Returns whether all of those
    /// months together had too few.
    async fn read(
        &mut self,
        list: &List,
        months: usize,
        wanted: usize,
        entries: &mut Vec<Entry>,
    ) -> Result<bool, ReadError> {
        let mut reads = Vec::new();
        let mut from = self.first_unread_key.clone();
        while reads.len() < months && months_back(self.month, reads.len()) >= self.oldest_month {
            let month = months_back(self.month, reads.len());
            reads.push(list.read(month, std::mem::take(&mut from), wanted - entries.len()));
        }
        let mut pages = stream::iter(reads).buffered(months);
        while let Some(page) = pages.try_next().await? {
            if !self.take_entries(page, wanted, entries) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Takes entries of the current month, and returns whether the month before it is needed.
    fn take_entries(&mut self, page: ListPage, wanted: usize, entries: &mut Vec<Entry>) -> bool {
        for row in &page.rows {
            let Ok((started_at, JournalId::Session(id))) = parse_index_key(&row.clustering) else { continue };
            if started_at < self.oldest_start {
                self.oldest_month = Date::MAX;
                return false;
            }
            let entry = Entry { month: self.month, started_at, id };
            self.first_unread_key = entry.next_key();
            entries.push(entry);
            if entries.len() >= wanted {
                return false;
            }
        }
        let is_complete = page.next_key.is_none();
        if is_complete {
            self.month = months_back(self.month, 1);
        }
        self.first_unread_key = page.next_key.unwrap_or_default();
        is_complete
    }
}

fn format_cursor(month: Date, from: &[u8]) -> String {
    format!("{}.{}", month.strftime("%Y-%m"), hex::encode(from))
}

/// Whether the text has the form of a record list's cursor.
#[must_use]
pub fn is_cursor(text: &str) -> bool {
    parse_cursor(text).is_some()
}

fn parse_cursor(text: &str) -> Option<(Date, Bytes)> {
    let (month, hex) = text.split_once('.')?;
    let month = Date::strptime("%Y-%m-%d", format!("{month}-01")).ok()?;
    if hex.len() > 512 {
        return None;
    }
    Some((month, hex::decode(hex).ok()?.into()))
}

/// The first day of the month in which a record of this time is listed.
fn listing_month(at: Time) -> Date {
    utc_date(at.max(FIRST_INDEX_MONTH)).first_of_month()
}

fn months_back(month: Date, months: usize) -> Date {
    month.saturating_sub(jiff::Span::new().months(i16::try_from(months).unwrap_or(i16::MAX)))
}

#[cfg(test)]
mod tests {
    use super::super::records::{month_key, next_month};
    use super::*;

    #[test]
    fn months_follow_each_other_from_the_first() {
        let starts =
            std::iter::successors(Some(FIRST_INDEX_MONTH), |at| Some(next_month(at.plus(1_234_567_890))));
        for (at, back) in starts.take(30).zip((0..30).rev()) {
            assert_eq!(utc_date(at), months_back(jiff::civil::date(2022, 6, 1), back));
            assert_eq!(month_key(at) == month_key(at.shifted(-1)), at == FIRST_INDEX_MONTH);
        }
        assert_eq!(utc_date(FIRST_INDEX_MONTH), jiff::civil::date(2020, 1, 1));
    }

    #[test]
    fn no_query_walks_more_months_than_the_default() {
        let now = Time(1_798_000_000_000);
        let months = |query: &RecordQuery| {
            let ListCursor { month, oldest_month: last, .. } = ListCursor::begin(query, now);
            (i32::from(month.year()) - i32::from(last.year())) * 12 + i32::from(month.month() - last.month())
        };
        let default = months(&RecordQuery::default());
        for cursor in [None, Some("9999-12.00"), Some("0001-01.")] {
            for (from, to) in [(None, None), (Some(0), None), (Some(0), Some(253_000_000_000_000))] {
                let from = from.map(Time);
                let to = to.map(Time);
                let cursor = cursor.map(str::to_owned);
                let query = RecordQuery { from, to, cursor, ..RecordQuery::default() };
                assert!(months(&query) <= default, "{query:?}");
            }
        }
        let resumed = RecordQuery { cursor: Some("2026-03.00".into()), ..RecordQuery::default() };
        let walk = ListCursor::begin(&resumed, now);
        assert_eq!(format_cursor(walk.month, &walk.first_unread_key), "2026-03.00");
    }
}
