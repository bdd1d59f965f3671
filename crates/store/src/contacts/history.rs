//! A contact's history: the conversations and items of all its merged profiles (*members*), newest first.

use std::collections::BTreeMap;
use std::fmt;

use bytes::Bytes;
use futures_util::future::try_join_all;
use holdfast_base::types::{SessionId, Time};
use holdfast_domain::contact::{Contact, EntryId, ExternalItem, Year, limits};
use holdfast_domain::session::Head;

use super::ContactReader;
use super::keys::{self, Subject};
use super::rows::{HistoryValue, decode};
use crate::rows::{ReadError, Table};

/// After examining this many history rows, a request returns a cursor even if its page is not full.
const EXAMINED_ROWS_MAX: usize = 1_000;
const ROWS_PER_READ_MIN: usize = 16;
const CONCURRENT_YEAR_READS: usize = 8;

/// The last entry of a page; the next page begins after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HistoryCursor {
    at: Time,
    subject: Subject,
}

impl HistoryCursor {
    /// Parses the output of `Display`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (at, id) = text.split_once('.')?;
        let conversation = SessionId::parse(id).map(Subject::Conversation);
        let subject = conversation.or_else(|| EntryId::parse(id).map(Subject::Item))?;
        Some(Self { at: Time(at.parse().ok()?), subject })
    }

    fn next_key(self) -> Bytes {
        [&keys::history_entry(self.at, self.subject)[..], &[0]].concat().into()
    }
}

impl fmt::Display for HistoryCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.subject {
            Subject::Conversation(session) => write!(f, "{}.{session}", self.at.0),
            Subject::Item(item) => write!(f, "{}.{item}", self.at.0),
        }
    }
}

/// Selects one page of history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HistoryQuery {
    /// Entries of other units are omitted.
    pub units: Vec<String>,
    /// The page size, 1 to [`limits::HISTORY_ENTRIES_PER_PAGE`].
    pub limit: usize,
    pub cursor: Option<HistoryCursor>,
    pub include_items: bool,
}

impl HistoryQuery {
    fn select(&self, rows: Vec<(HistoryCursor, String)>) -> Vec<HistoryCursor> {
        let is_wanted = |(row, unit): &(HistoryCursor, String)| {
            self.units.contains(unit)
                && (self.include_items || matches!(row.subject, Subject::Conversation(_)))
        };
        rows.into_iter().filter(is_wanted).map(|(row, _)| row).collect()
    }
}

/// One entry of a contact's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryEntry {
    Conversation { head: Box<Head>, verified: bool },
    Item(ExternalItem),
}

impl HistoryEntry {
    /// When the conversation began or the item happened.
    #[must_use]
    pub fn at(&self) -> Time {
        self.cursor().at
    }

    fn cursor(&self) -> HistoryCursor {
        match self {
            Self::Conversation { head, .. } => {
                HistoryCursor { at: head.started_at, subject: Subject::Conversation(head.id) }
            }
            Self::Item(item) => HistoryCursor { at: item.at, subject: Subject::Item(item.id) },
        }
    }
}

/// One page of history, newest first. A page may have fewer entries than requested even if more pages follow.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HistoryPage {
    pub entries: Vec<HistoryEntry>,
    /// `None` on the last page.
    pub cursor: Option<HistoryCursor>,
}

impl ContactReader {
    /// One page of a contact's history.
    pub async fn history(&self, contact: &Contact, query: &HistoryQuery) -> Result<HistoryPage, ReadError> {
        if !contact.survivor().is_stored() {
            return self.derived_history(contact, query).await;
        }
        let limit = query.limit.clamp(1, limits::HISTORY_ENTRIES_PER_PAGE);
        let batch_size = ROWS_PER_READ_MIN.max(limit + 1);
        let mut years = Vec::from_iter(contact.history_years());
        years.retain(|year| query.cursor.is_none_or(|cursor| *year <= Year::containing(cursor.at)));
        let mut entries = Vec::new();
        let mut after = query.cursor;
        let mut examined = 0;
        while !years.is_empty() {
            let older = years.len().saturating_sub(CONCURRENT_YEAR_READS);
            let rows = self.history_rows(contact, &years[older..], after, batch_size).await?;
            if rows.len() < batch_size {
                years.truncate(older);
            }
            examined += rows.len();
            after = rows.last().map(|(cursor, _)| *cursor).or(after);
            let mut wanted = query.select(rows);
            // One entry more than the limit shows whether another page follows.
            while entries.len() <= limit && !wanted.is_empty() {
                let next = wanted.drain(..wanted.len().min(limit + 1 - entries.len()));
                let read = try_join_all(next.map(|cursor| self.entry(contact, cursor))).await?;
                entries.extend(read.into_iter().flatten());
            }
            if entries.len() > limit {
                entries.truncate(limit);
                return Ok(HistoryPage { cursor: entries.last().map(HistoryEntry::cursor), entries });
            }
            if examined >= EXAMINED_ROWS_MAX {
                return Ok(HistoryPage { entries, cursor: after });
            }
        }
        Ok(HistoryPage { entries, cursor: None })
    }

    /// Reads a contact's newest `limit` history rows, and returns the conversations that belong to `units`.
    /// Their links are not read, so some of the conversations may belong to another contact by now.
    pub async fn listed_sessions(
        &self,
        contact: &Contact,
        units: &[String],
        limit: usize,
    ) -> Result<Vec<(Time, SessionId)>, ReadError> {
        let mut rows = Vec::new();
        let mut years = contact.history_years();
        while rows.len() < limit
            && let Some(year) = years.pop_last()
        {
            rows.extend(self.history_rows(contact, &[year], None, limit - rows.len()).await?);
        }
        let session = |(row, unit): (HistoryCursor, String)| match row.subject {
            Subject::Conversation(session) => units.contains(&unit).then_some((row.at, session)),
            Subject::Item(_) => None,
        };
        Ok(rows.into_iter().filter_map(session).collect())
    }

    /// The history of a contact that has no stored profile: only the conversation from which it was derived.
    async fn derived_history(
        &self,
        contact: &Contact,
        query: &HistoryQuery,
    ) -> Result<HistoryPage, ReadError> {
        let head = self.head(SessionId(contact.id().0)).await?;
        let head = head.filter(|head| query.cursor.is_none() && query.units.contains(&head.unit));
        let entry = head.map(|head| HistoryEntry::Conversation { head: Box::new(head), verified: false });
        Ok(HistoryPage { entries: entry.into_iter().collect(), cursor: None })
    }

    /// The next `batch_size` history rows of all members in these years, each with its unit.
    async fn history_rows(
        &self,
        contact: &Contact,
        years: &[Year],
        after: Option<HistoryCursor>,
        batch_size: usize,
    ) -> Result<Vec<(HistoryCursor, String)>, ReadError> {
        let from = after.map(HistoryCursor::next_key).unwrap_or_default();
        let mut reads = Vec::new();
        for profile in contact.profiles() {
            for year in years.iter().filter(|year| profile.history_years.contains(year)) {
                reads.push(self.page(
                    Table::Contacts,
                    keys::history(profile.id, *year),
                    from.clone(),
                    batch_size,
                ));
            }
        }
        let mut merged = BTreeMap::new();
        for row in try_join_all(reads).await?.into_iter().flat_map(|page| page.rows) {
            if let Some((at, subject)) = keys::parse_history_entry(&row.clustering) {
                let HistoryValue { unit } = decode(&row.value)?;
                merged.insert(row.clustering, (HistoryCursor { at, subject }, unit));
            }
        }
        Ok(merged.into_values().take(batch_size).collect())
    }

    /// The entry that a history row refers to, if its link or item agrees with the row.
    async fn entry(&self, contact: &Contact, row: HistoryCursor) -> Result<Option<HistoryEntry>, ReadError> {
        Ok(match row.subject {
            Subject::Conversation(session) => {
                let (head, link) = self.head_and_link(session).await?;
                let link = link.filter(|link| contact.profile(link.contact).is_some());
                head.zip(link).map(|(head, link)| HistoryEntry::Conversation {
                    head: Box::new(head),
                    verified: link.verified,
                })
            }
            Subject::Item(id) => {
                let item = self.item(id).await?;
                item.filter(|item| item.at == row.at && contact.profile(item.contact).is_some())
                    .map(HistoryEntry::Item)
            }
        })
    }
}
