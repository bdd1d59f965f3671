//! Lists of records: index rows by month, newest first, and the heads they point to. A projection: it may lag by a moment
//! and never decides who may read a transcript.

use bytes::Bytes;
use futures_util::future::try_join_all;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use jiff::Timestamp;
use jiff::civil::Date;

use crate::limits;
use crate::session::event::Actor;
use crate::session::{Head, RecordState, Undelivered};
use crate::shard::api::{Principal, RecordPage, RecordQuery};
use crate::store::contacts::{ContactReader, Hasher};
use crate::store::erasure::ERASED;
use crate::store::journal::record::{self, index_key, index_partition, parse_index_key};
use crate::store::monthly::{self, ListPage};
use crate::store::rows::{Mutation, ReadError, Row, Rows, Slice, Table};
use crate::text::normalize::fold;
use crate::types::{JournalId, SessionId, Time};

/// The first month of every list. Imported records that are older are listed in it, under their true time.
const FIRST_MONTH: Date = jiff::civil::date(2020, 1, 1);

/// The start of that month.
pub const FIRST_RECORD: Time = Time(1_577_836_800_000);

/// The number of heads that a list reads at once.
const CONCURRENT_HEADS: usize = 16;

/// The indexes under which a record is found. From level 3 on, attributes are hashed.
#[must_use]
pub fn index_names(head: &Head, hasher: Option<&Hasher>) -> Vec<String> {
    let mut names = vec!["all".to_owned(), format!("service:{}", head.service)];
    names.extend(head.agents.iter().map(|agent| format!("agent:{}", agent.0)));
    names.extend(head.contact.iter().map(|(key, value)| match hasher {
        Some(hasher) => hasher.record_list(key, value),
        None => clear_list(key, value),
    }));
    names
}

/// An erasure's deletes of the rows that list a record under its attributes, hashed and in clear text.
pub async fn erase_attribute_rows(
    rows: &dyn Rows,
    head: &Head,
    hasher: &Hasher,
) -> Result<Vec<Mutation>, ReadError> {
    let (month, entry) = (month(head.started), index_key(head.started, &JournalId::Session(head.id)));
    let mut reads = Vec::new();
    for (key, value) in &head.contact {
        let hashed = index_partition(&hasher.record_list(key, value), &month);
        let clear = index_partition(&clear_list(key, value), &month);
        reads.push(monthly::deletes(rows, (hashed, Some(clear)), entry.clone(), ERASED));
    }
    Ok(try_join_all(reads).await?.concat())
}

/// The index of the records with a failed delivery to a channel or webhook.
fn undelivered_list(name: &str) -> String {
    format!("undelivered:{name}")
}

/// A later failure has a higher timestamp than the delete that follows a replay of an earlier one.
fn failure_timestamp(failure: &Undelivered) -> i64 {
    i64::try_from(failure.recorded.0.saturating_mul(2)).unwrap_or(i64::MAX - 1)
}

/// The rows that list a record under the destinations to which a delivery has failed.
pub fn undelivered_rows(head: &Head) -> impl Iterator<Item = Mutation> {
    head.undelivered.iter().map(move |failure| {
        let (list, id) = (undelivered_list(&failure.name), JournalId::Session(head.id));
        record::index(&list, &month(head.started), head.started, &id, failure_timestamp(failure))
    })
}

/// The deletes of such a row; none if no delivery to this destination has failed.
pub async fn clear_undelivered(rows: &dyn Rows, head: &Head, name: &str) -> Result<Vec<Mutation>, ReadError> {
    let Some(failure) = head.undelivered.iter().find(|failure| failure.name == name) else {
        return Ok(Vec::new());
    };
    let list = index_partition(&undelivered_list(name), &month(head.started));
    let entry = index_key(head.started, &JournalId::Session(head.id));
    let timestamp = failure_timestamp(failure) + 1;
    if head.state == RecordState::Closed {
        return monthly::deletes(rows, (list, None), entry, timestamp).await;
    }
    // Every later head lists the failure again.
    Ok(monthly::lasting_deletes(list, &entry, timestamp))
}

/// The index of an attribute value below level 3.
#[must_use]
pub fn clear_list(key: &str, value: &str) -> String {
    format!("contact:{key}={value}")
}

/// The start of the month after that of `at`, in UTC.
#[must_use]
pub fn next_month(at: Time) -> Time {
    const DAY: u64 = 86_400_000;
    let date = date(at);
    let days_left = (date.days_in_month() - date.day() + 1).unsigned_abs();
    Time(at.0 - at.0 % DAY).plus(DAY * u64::from(days_left))
}

/// The month in which a record of this time is listed, `YYYY-MM`, UTC.
#[must_use]
pub fn month(at: Time) -> String {
    date(at.max(FIRST_RECORD)).strftime("%Y-%m").to_string()
}

/// Reads one page of the list that a query asks for.
///
/// # Errors
/// When the store gives no answer.
pub async fn list(
    (rows, contacts): (&dyn Rows, &ContactReader),
    who: &Principal,
    query: &RecordQuery,
    now: Time,
) -> Result<RecordPage, ReadError> {
    let mut walk = Walk::begin(query, now);
    if let Some(name) = &query.undelivered {
        walk.indexes = vec![undelivered_list(name)];
    } else if let Some(attribute @ (key, value)) = query.contact.first() {
        walk.linked.extend(query.linked.get(attribute).into_iter().flatten());
        walk.indexes = contacts.record_lists(clear_list(key, value), (key, value)).await?;
    }
    let mut page = RecordPage::default();
    let limit = query.limit.clamp(1, limits::RECORDS_PAGE);
    let mut looked = 0;
    while !walk.ended {
        let ListPage { rows: found, next } = walk.read(rows).await?;
        if found.is_empty() && next.is_some() {
            // Buckets whose entries were deleted take long to read.
            looked += limits::RECORDS_PAGE;
        }
        let entries: Vec<_> = found.iter().filter_map(|row| Some((row, parse_entry(row)?))).collect();
        let reads: Vec<_> = entries.iter().map(|(_, (_, id))| contacts.head(*id)).collect();
        let mut heads = stream::iter(reads).buffered(CONCURRENT_HEADS.min(limit));
        for (row, (started, id)) in entries {
            walk.passed(row);
            looked += 1;
            if query.from.is_some_and(|from| started < from) {
                return Ok(page);
            }
            if let Some(head) = heads.try_next().await?.flatten()
                && matches(query, who, &head)
            {
                page.heads.push((id, head));
            }
            if page.heads.len() >= limit || looked >= limits::RECORDS_LOOKED {
                page.cursor = Some(walk.cursor());
                return Ok(page);
            }
        }
        walk.advance(next);
        if looked >= limits::RECORDS_LOOKED && !walk.ended {
            page.cursor = Some(walk.cursor());
            break;
        }
    }
    Ok(page)
}

/// The start time and the conversation that an index row names.
fn parse_entry(row: &Row) -> Option<(Time, SessionId)> {
    let Ok((started, JournalId::Session(id))) = parse_index_key(&row.clustering) else { return None };
    Some((started, id))
}

/// Whether the caller may list the record and it passes the filters.
#[must_use]
pub fn matches(query: &RecordQuery, who: &Principal, head: &Head) -> bool {
    let in_unit = matches!(who.by, Actor::System) || who.units.contains(&head.unit);
    in_unit
        && query.from.is_none_or(|from| head.started >= from)
        && query.to.is_none_or(|to| head.started < to)
        && query.service.as_ref().is_none_or(|service| *service == head.service)
        && query.agent.as_ref().is_none_or(|agent| head.agents.contains(agent))
        && query.queue.as_ref().is_none_or(|queue| head.queue.as_ref() == Some(queue))
        && query
            .disposition
            .as_ref()
            .is_none_or(|code| head.disposition.as_deref().map(fold) == Some(fold(code)))
        && query.undelivered.as_ref().is_none_or(|name| head.undelivered.iter().any(|own| own.name == *name))
        && (query.states.is_empty() || query.states.contains(&head.state))
        && query.contact.iter().all(|attribute @ (key, value)| {
            head.contact.get(key) == Some(value)
                || query.linked.get(attribute).is_some_and(|linked| linked.contains(&(head.started, head.id)))
        })
}

/// A walk backward through the months of one index.
struct Walk {
    /// One index, or its clear-text and hashed forms while the backfill runs.
    indexes: Vec<String>,
    /// Conversations that are listed as if the index had them.
    linked: Vec<(Time, SessionId)>,
    month: Date,
    last: Date,
    from: Bytes,
    ended: bool,
}

impl Walk {
    fn begin(query: &RecordQuery, now: Time) -> Self {
        let newest = query.to.unwrap_or(Time(u64::MAX)).min(now.plus(86_400_000)).max(FIRST_RECORD);
        let default = months_back(date(now), limits::RECORDS_MONTHS);
        let oldest = query.from.map_or(default, date).max(FIRST_MONTH);
        let start = query
            .to
            .map_or_else(Bytes::new, |to| index_key(Time(to.0), &JournalId::Session(SessionId([0; 16]))));
        let mut walk = Self {
            indexes: vec![best_index(query)],
            linked: Vec::new(),
            month: first(date(newest)),
            last: first(oldest),
            from: start,
            ended: false,
        };
        // A cursor beyond the newest month points at the start of the list.
        let cursor = query.cursor.as_deref().and_then(parse_cursor);
        if let Some((month, from)) = cursor.filter(|(month, _)| *month <= walk.month) {
            walk.month = month;
            walk.from = from;
        }
        walk
    }

    /// Continues at this key, or else in the month before.
    fn advance(&mut self, next: Option<Bytes>) {
        if next.is_none() {
            self.ended = self.month <= self.last;
            self.month = months_back(self.month, 1);
        }
        self.from = next.unwrap_or_default();
    }

    /// The next rows of this month, from all indexes in one order.
    async fn read(&self, rows: &dyn Rows) -> Result<ListPage, ReadError> {
        let linked = self.linked.iter().filter(|(at, _)| first(date((*at).max(FIRST_RECORD))) == self.month);
        let keys = linked.map(|(at, session)| index_key(*at, &JournalId::Session(*session)));
        let row = |clustering| Row { clustering, value: Bytes::new() };
        let mut found =
            ListPage { rows: keys.filter(|key| *key >= self.from).map(row).collect(), next: None };
        for index in &self.indexes {
            let slice = Slice {
                table: Table::RecordIndex,
                partition: index_partition(index, &self.month.strftime("%Y-%m").to_string()),
                from: self.from.clone(),
                to: None,
                limit: limits::RECORDS_PAGE,
                bytes: limits::PAGE_BYTES,
                reverse: false,
            };
            found.merge(monthly::read(rows, slice).await?);
        }
        Ok(found)
    }

    fn passed(&mut self, row: &Row) {
        self.from = [&row.clustering[..], &[0]].concat().into();
    }

    fn cursor(&self) -> String {
        let hex: String = self.from.iter().map(|byte| format!("{byte:02x}")).collect();
        format!("{}.{hex}", self.month.strftime("%Y-%m"))
    }
}

/// The index with the fewest rows for this query.
fn best_index(query: &RecordQuery) -> String {
    match (query.contact.first(), &query.agent, &query.service) {
        (Some((key, value)), _, _) => clear_list(key, value),
        (None, Some(agent), _) => format!("agent:{}", agent.0),
        (None, None, Some(service)) => format!("service:{service}"),
        (None, None, None) => "all".to_owned(),
    }
}

/// Whether a page could end so.
#[must_use]
pub fn is_cursor(text: &str) -> bool {
    parse_cursor(text).is_some()
}

fn parse_cursor(text: &str) -> Option<(Date, Bytes)> {
    let (month, hex) = text.split_once('.')?;
    let month = Date::strptime("%Y-%m-%d", format!("{month}-01")).ok()?;
    if hex.len() % 2 != 0 || !hex.is_ascii() || hex.len() > 512 {
        return None;
    }
    let bytes: Option<Vec<u8>> =
        (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).ok()).collect();
    Some((month, bytes?.into()))
}

fn date(at: Time) -> Date {
    let millis = i64::try_from(at.0).unwrap_or(i64::MAX).min(253_402_300_799_000);
    let at = Timestamp::from_millisecond(millis).unwrap_or(Timestamp::UNIX_EPOCH);
    at.to_zoned(jiff::tz::TimeZone::UTC).date()
}

fn first(date: Date) -> Date {
    date.first_of_month()
}

fn months_back(date: Date, months: usize) -> Date {
    let months = i32::try_from(months).unwrap_or(i32::MAX);
    first(date).checked_sub(jiff::Span::new().months(months)).unwrap_or(first(date))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_follow_each_other_from_the_first() {
        let starts = std::iter::successors(Some(FIRST_RECORD), |at| Some(next_month(at.plus(1_234_567_890))));
        for (at, back) in starts.take(30).zip((0..30).rev()) {
            assert_eq!(date(at), months_back(jiff::civil::date(2022, 6, 1), back));
            assert_eq!(month(at) == month(at.moved(-1)), at == FIRST_RECORD);
        }
        assert_eq!(date(FIRST_RECORD), FIRST_MONTH);
    }

    #[test]
    fn no_query_walks_more_months_than_the_default() {
        let now = Time(1_798_000_000_000);
        let months = |query: &RecordQuery| {
            let Walk { month, last, .. } = Walk::begin(query, now);
            (i32::from(month.year()) - i32::from(last.year())) * 12 + i32::from(month.month() - last.month())
        };
        let default = months(&RecordQuery::default());
        for cursor in [None, Some("9999-12.00"), Some("0001-01.")] {
            for (from, to) in [(None, None), (Some(0), None), (Some(0), Some(253_000_000_000_000))] {
                let (from, to, cursor) = (from.map(Time), to.map(Time), cursor.map(str::to_owned));
                let query = RecordQuery { from, to, cursor, ..RecordQuery::default() };
                assert!(months(&query) <= default, "{query:?}");
            }
        }
        let resumed = RecordQuery { cursor: Some("2026-03.00".into()), ..RecordQuery::default() };
        assert_eq!(Walk::begin(&resumed, now).cursor(), "2026-03.00");
    }
}
