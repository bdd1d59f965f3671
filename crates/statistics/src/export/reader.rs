//! Scans the interval rows of a period in time order. A closed conversation is found by its totals, which
//! are in the quarter hour of its close, and its summary supplies the rest.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use futures_util::future::try_join_all;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use holdfast_base::types::JournalId;
use holdfast_base::types::synthetic::{CANARY_NAME, DRILL_NAME};
use holdfast_store::rows::{Row, Rows};

use super::datasets::{ClosedSession, IntervalEntry};
use super::{Dataset, ExportError};
use crate::aggregate::Summary;
use crate::reports::local::Period;
use crate::reports::table::{Cell, TableWriter};
use crate::reports::{Dimensions, IntervalRow, Quarter};
use crate::rows::Range;
use crate::rows::intervals::{parse_journal, quarter_range};
use crate::stored::read_summary;

const READ_AHEAD_QUARTERS: u32 = 16;
/// Interval rows that one call converts, and so summaries that are read at the same time.
const CONCURRENT_JOURNALS: usize = 128;

/// The unconverted part of a quarter hour.
struct Page {
    quarter: Quarter,
    rows: VecDeque<Row>,
    unread_range: Option<Range>,
}

impl Page {
    async fn read(rows: &dyn Rows, quarter: Quarter, range: Range) -> Result<Self, ExportError> {
        let (found, unread_range) = range.read_page(rows).await?;
        Ok(Self { quarter, rows: found.into(), unread_range })
    }
}

/// Reads one dataset for one period.
pub struct DatasetReader {
    rows: Arc<dyn Rows>,
    dataset: Dataset,
    period: Period,
    units: Option<BTreeSet<String>>,
    /// The first quarter hour that has no page yet.
    next_unread: Quarter,
    pages: VecDeque<Page>,
}

impl DatasetReader {
    /// Only the rows of `units` are read; `None` reads those of all units, except a drill's.
    #[must_use]
    pub fn new(
        rows: Arc<dyn Rows>,
        dataset: Dataset,
        period: Period,
        units: Option<BTreeSet<String>>,
    ) -> Self {
        Self { rows, dataset, next_unread: period.start(), period, units, pages: VecDeque::new() }
    }

    /// Passes the next rows, which may be none, to a writer of [`Dataset::columns`]. Returns `false` at the end.
    pub async fn write_next_rows(&mut self, writer: &mut TableWriter) -> Result<bool, ExportError> {
        if self.pages.is_empty() {
            let end = Quarter((self.next_unread.0 + READ_AHEAD_QUARTERS).min(self.period.end().0));
            let quarters = (self.next_unread.0..end.0).map(Quarter);
            let reads: Vec<_> =
                quarters.map(|quarter| Page::read(&*self.rows, quarter, quarter_range(quarter))).collect();
            (self.pages, self.next_unread) = (try_join_all(reads).await?.into(), end);
        }
        if self.pages.is_empty() {
            return Ok(false);
        }
        let mut journals = Vec::new();
        while journals.len() < CONCURRENT_JOURNALS
            && let Some(page) = self.pages.front_mut()
        {
            if let Some(row) = page.rows.pop_front() {
                journals.push((page.quarter, row));
            } else if let Some(rest) = page.unread_range.take() {
                *page = Page::read(&*self.rows, page.quarter, rest).await?;
            } else {
                self.pages.pop_front();
            }
        }
        let conversions: Vec<_> =
            journals.into_iter().map(|(quarter, row)| self.convert(quarter, row)).collect();
        // Writing each row at once reuses its memory while the processor has it cached.
        let mut converted = stream::iter(conversions).buffered(CONCURRENT_JOURNALS);
        while let Some(rows) = converted.try_next().await? {
            rows.into_iter().try_for_each(|row| writer.push(row))?;
        }
        // Converting a large page needs no read, and would otherwise keep the thread for long.
        tokio::task::yield_now().await;
        Ok(true)
    }

    async fn convert(&self, quarter: Quarter, row: Row) -> Result<Vec<Vec<Cell>>, ExportError> {
        let journal = parse_journal(&row.clustering)?;
        let interval = IntervalRow::decode(&row.value)?;
        let session = match journal {
            JournalId::Session(session) => Some(session),
            JournalId::Agent(..) => None,
        };
        // A conversation's totals repeat its other vectors, so `intervals` omits them and can simply be summed.
        let wants_totals = self.dataset != Dataset::Intervals;
        let entries: Vec<_> = interval
            .cells()
            .filter(|(dimensions, _)| dimensions.is_conversation_total() == wants_totals)
            .filter(|(dimensions, _)| is_exported(dimensions, self.units.as_ref()))
            .map(|(dimensions, vector)| IntervalEntry {
                zone: self.period.zone(),
                quarter,
                session,
                dimensions,
                vector,
            })
            .collect();
        let Some(&totals) = entries.first().filter(|_| wants_totals) else {
            return Ok(entries.iter().map(IntervalEntry::row).collect());
        };
        // A pass stores the summary after the interval rows. Until then the conversation is not exported.
        let stored = read_summary(&*self.rows, &journal).await?.map(|stored| stored.summary);
        let Some(Summary::Conversation(summary)) = stored else { return Ok(Vec::new()) };
        // The totals of an open conversation are stored at its start, and it may have closed since they were read.
        let closure = summary.closed.filter(|closure| Quarter::containing(closure.at.0) == quarter);
        let closed = closure.map(|closure| ClosedSession { totals, summary: &summary, closure });
        Ok(closed.map_or_else(Vec::new, |closed| self.dataset.rows(&closed)))
    }
}

fn is_exported(dimensions: &Dimensions, units: Option<&BTreeSet<String>>) -> bool {
    let Dimensions { unit, service, .. } = dimensions;
    // The rows of an agent's states have no service.
    let is_drill = unit == DRILL_NAME && service.as_ref().is_none_or(|service| service == DRILL_NAME);
    unit != CANARY_NAME && units.map_or(!is_drill, |units| units.contains(unit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drill_is_exported_only_if_its_unit_is_named() {
        let named = BTreeSet::from(["drill".to_owned(), "shop".to_owned()]);
        for (unit, service, expected) in [
            ("drill", Some("drill"), false),
            ("drill", None, false),
            ("drill", Some("inbox"), true),
            ("shop", Some("drill"), true),
        ] {
            let dimensions = Dimensions {
                unit: unit.to_owned(),
                service: service.map(str::to_owned),
                ..Dimensions::default()
            };
            assert_eq!(is_exported(&dimensions, None), expected, "{unit} {service:?}");
            assert!(is_exported(&dimensions, Some(&named)));
        }
    }
}
