//! Lists the conversations behind a figure, starting with the latest quarter hour.

use std::fmt;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::journal::keys;
use holdfast_store::rows::Rows;

use super::reading::RollupReader;
use super::{INTERVAL_ROWS_MAX, QueryError, Selection};
use crate::reports::local::Period;
use crate::reports::metric::{Figure, FigureSource, Options};
use crate::reports::{Day, IntervalRow, Quarter, Vector};
use crate::rows::{Range, intervals};

/// Quarter hours whose interval rows one request reads. They are read one after another.
const READ_QUARTERS_MAX: usize = 1_000;
/// The most days whose rollups are read at once. A request starts with one day and doubles that.
const WINDOW_DAYS_MAX: usize = 32;

/// The first interval row of the next page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    quarter: Quarter,
    session: SessionId,
}

impl Cursor {
    const fn start_of(quarter: Quarter) -> Self {
        Self { quarter, session: SessionId([0; 16]) }
    }

    /// Parses the output of `Display`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (quarter, session) = text.split_once('.')?;
        Some(Self { quarter: Quarter(quarter.parse().ok()?), session: SessionId::parse(session)? })
    }

    /// The rest of its quarter hour. Agents' journals sort before all conversations.
    fn range(self) -> Range {
        Range {
            from: Bytes::from(keys::journal(&JournalId::Session(self.session))),
            ..intervals::quarter_range(self.quarter)
        }
    }
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.quarter.0, self.session)
    }
}

/// What one conversation adds to a figure, in the quarter hours that a page covers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contribution {
    pub session: SessionId,
    /// The latest of those quarter hours in which it contributes.
    pub latest_quarter: Quarter,
    pub figure: Figure,
}

/// A page of a drill-down. It can be short or empty and still have a cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContributionPage {
    pub contributions: Vec<Contribution>,
    pub cursor: Option<Cursor>,
}

/// A request for the conversations in a figure's numerator or denominator.
#[derive(Clone, Debug)]
pub struct DrillDown {
    pub selection: Selection,
    pub period: Period,
    pub subject: FigureSource,
    pub options: Options,
    /// The most conversations in a page; at least 1.
    pub limit: usize,
}

#[derive(Default)]
struct PartialPage {
    conversations: Vec<(SessionId, Quarter, Vector)>,
    rows_read: usize,
    quarters_read: usize,
}

impl DrillDown {
    /// Reads the first page, or the one at a cursor.
    pub async fn page(
        &self,
        rows: &dyn Rows,
        cursor: Option<Cursor>,
    ) -> Result<ContributionPage, QueryError> {
        let latest = Cursor::start_of(Quarter(self.period.end().0 - 1));
        let first = cursor.filter(|cursor| cursor.quarter <= latest.quarter).unwrap_or(latest);
        let mut found = PartialPage::default();
        let cursor = self.fill(rows, first, &mut found).await?;
        let contribution = |(session, quarter, vector): (SessionId, Quarter, Vector)| Contribution {
            session,
            latest_quarter: quarter,
            figure: self.subject.evaluate(&vector, self.options),
        };
        Ok(ContributionPage {
            contributions: found.conversations.into_iter().map(contribution).collect(),
            cursor,
        })
    }

    fn contributes(&self, vector: &Vector) -> bool {
        !self.subject.evaluate(vector, self.options).is_empty()
    }

    /// Returns where the next page starts.
    async fn fill(
        &self,
        rows: &dyn Rows,
        first: Cursor,
        found: &mut PartialPage,
    ) -> Result<Option<Cursor>, QueryError> {
        let mut reader = RollupReader::new(rows, &self.selection);
        let mut days: Vec<Day> = self.period.days().filter(|day| *day <= first.quarter.day()).collect();
        let mut window_days = 1;
        while let Some(&latest_day) = days.last() {
            let window = days.split_off(days.len().saturating_sub(window_days));
            let has_advanced = latest_day < first.quarter.day();
            let mut quarters = match reader.quarters_where(&window, &|vector| self.contributes(vector)).await
            {
                Err(QueryError::TooManyRollups) if has_advanced => {
                    return Ok(Some(Cursor::start_of(latest_day.quarter(95))));
                }
                result => result?,
            };
            quarters.retain(|quarter| (self.period.start()..=first.quarter).contains(quarter));
            while let Some(quarter) = quarters.pop_last() {
                let start = if quarter == first.quarter { first } else { Cursor::start_of(quarter) };
                if let Some(next) = self.read_quarter(rows, start, found).await? {
                    return Ok(Some(next));
                }
            }
            window_days = WINDOW_DAYS_MAX.min(2 * window_days);
        }
        Ok(None)
    }

    /// Returns a cursor if the page is full or the request has read enough.
    async fn read_quarter(
        &self,
        rows: &dyn Rows,
        start: Cursor,
        found: &mut PartialPage,
    ) -> Result<Option<Cursor>, QueryError> {
        if found.quarters_read == READ_QUARTERS_MAX {
            return Ok(Some(start));
        }
        found.quarters_read += 1;
        let mut rest = Some(start.range());
        while let Some(range) = rest {
            let (page, next) = range.read_page(rows).await?;
            for row in page {
                let JournalId::Session(session) = intervals::parse_journal(&row.clustering)? else {
                    continue;
                };
                let position = Cursor { session, ..start };
                if found.rows_read == INTERVAL_ROWS_MAX || !self.try_add(position, &row.value, found)? {
                    return Ok(Some(position));
                }
                found.rows_read += 1;
                tokio::task::consume_budget().await;
            }
            rest = next;
        }
        Ok(None)
    }

    /// Returns false if the row belongs on the next page.
    fn try_add(&self, position: Cursor, body: &[u8], found: &mut PartialPage) -> Result<bool, QueryError> {
        let mut sum = Vector::default();
        for (dimensions, vector) in IntervalRow::decode(body)?.cells() {
            if !self.selection.groups_of(dimensions).is_empty() {
                sum.merge(vector);
            }
        }
        if !self.contributes(&sum) {
            return Ok(true);
        }
        let listed = &mut found.conversations;
        match listed.iter().position(|(session, ..)| *session == position.session) {
            Some(at) => listed[at].2.merge(&sum),
            None if listed.len() >= self.limit => return Ok(false),
            None => listed.push((position.session, position.quarter, sum)),
        }
        Ok(true)
    }
}
