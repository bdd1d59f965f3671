//! Reads many ranges of rows concurrently.

use std::collections::BTreeSet;

use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use holdfast_store::rows::{ReadError, Row, Rows};

use super::selection::{RollupSource, Selection};
use super::{QueryError, ROLLUP_BYTES_MAX};
use crate::reports::{Day, Quarter, Vector};
use crate::rows::{Range, Resolution, keys, rollups};

/// Reads of interval rows in flight for one request.
const CONCURRENT_READS: usize = 16;
/// The same for rollups, whose pages are small. A year has up to 366 ranges for each value.
const CONCURRENT_ROLLUP_READS: usize = 64;
/// With more selected values than this, whole partitions are read instead of one range per value and day.
const VALUE_RANGES_MAX: usize = 4;

type PageResult<T> = Result<(T, Vec<Row>, Option<Range>), ReadError>;

/// The pages of several ranges, in no particular order. Each comes with its range's label.
pub(super) struct RangePages<'a, T> {
    rows: &'a dyn Rows,
    waiting: Vec<(T, Range)>,
    running: FuturesUnordered<BoxFuture<'a, PageResult<T>>>,
    concurrency: usize,
}

impl<'a, T: Copy + Send + 'a> RangePages<'a, T> {
    /// Nothing is read before the first call of [`Self::next`].
    pub fn new(rows: &'a dyn Rows, waiting: Vec<(T, Range)>) -> Self {
        Self { rows, waiting, running: FuturesUnordered::new(), concurrency: CONCURRENT_READS }
    }

    /// The next page that arrives; `None` after the last one.
    pub async fn next(&mut self) -> Result<Option<(T, Vec<Row>)>, ReadError> {
        // Pages may be ready without a wait, and summing them must not hold up the thread's other tasks.
        tokio::task::yield_now().await;
        while self.running.len() < self.concurrency {
            let (Some((label, range)), rows) = (self.waiting.pop(), self.rows) else { break };
            self.running.push(Box::pin(async move {
                range.read_page(rows).await.map(|(page, rest)| (label, page, rest))
            }));
        }
        let Some((label, page, rest)) = self.running.next().await.transpose()? else { return Ok(None) };
        self.waiting.extend(rest.map(|rest| (label, rest)));
        Ok(Some((label, page)))
    }
}

/// A rollup row of an admitted unit and a selected value.
pub(super) struct Rollup<'a> {
    pub resolution: Resolution,
    pub day: Day,
    pub value: &'a str,
    pub unit: &'a str,
    /// Positions in the day, with their encoded vectors.
    pub vectors: Vec<(u8, &'a [u8])>,
}

/// Reads the rollups of one selection, up to [`ROLLUP_BYTES_MAX`].
pub(super) struct RollupReader<'a> {
    rows: &'a dyn Rows,
    selection: &'a Selection,
    pub source: RollupSource<'a>,
    bytes_read: usize,
}

impl<'a> RollupReader<'a> {
    /// Chooses the rollups that cover the selection.
    pub fn new(rows: &'a dyn Rows, selection: &'a Selection) -> Self {
        Self { rows, selection, source: selection.rollup_source(), bytes_read: 0 }
    }

    /// `days` are consecutive and ascending.
    fn ranges(&self, days: &[(Day, Resolution)]) -> Vec<(Resolution, Range)> {
        let dimension = self.source.dimension;
        let mut ranges = Vec::new();
        if let Some(values) = self.source.values.filter(|values| values.len() <= VALUE_RANGES_MAX) {
            for &(day, resolution) in days {
                let range =
                    |value: &String| (resolution, keys::value_range(resolution, dimension, day, value));
                ranges.extend(values.iter().map(range));
            }
            return ranges;
        }
        let partition = |&(day, resolution): &(Day, Resolution)| {
            (resolution, keys::partition_period(resolution, dimension, day))
        };
        for run in days.chunk_by(|one, other| partition(one) == partition(other)) {
            let ((first, resolution), (last, _)) = (run[0], run[run.len() - 1]);
            ranges.extend(
                keys::days_ranges(resolution, dimension, first, last).map(|range| (resolution, range)),
            );
        }
        ranges
    }

    /// Visits the rollups of consecutive days, each at its resolution.
    pub async fn visit(
        &mut self,
        days: &[(Day, Resolution)],
        visit: &mut (dyn FnMut(Rollup<'_>) -> Result<(), QueryError> + Send),
    ) -> Result<(), QueryError> {
        let mut pages = RangePages {
            concurrency: CONCURRENT_ROLLUP_READS,
            ..RangePages::new(self.rows, self.ranges(days))
        };
        while let Some((resolution, page)) = pages.next().await? {
            self.bytes_read += page.iter().map(|row| row.clustering.len() + row.value.len()).sum::<usize>();
            if self.bytes_read > ROLLUP_BYTES_MAX {
                return Err(QueryError::TooManyRollups);
            }
            for row in &page {
                let (day, value, unit) = keys::parse_clustering(&row.clustering)?;
                let is_selected = self.source.values.is_none_or(|values| values.contains(value));
                if is_selected && self.selection.admits_unit(unit) {
                    visit(Rollup { resolution, day, value, unit, vectors: rollups::decode(&row.value)? })?;
                }
            }
        }
        Ok(())
    }

    /// The quarter hours of consecutive days that have a rollup vector which satisfies the condition.
    pub async fn quarters_where(
        &mut self,
        days: &[Day],
        condition: &(dyn Fn(&Vector) -> bool + Sync),
    ) -> Result<BTreeSet<Quarter>, QueryError> {
        let days: Vec<_> = days.iter().map(|day| (*day, Resolution::QuarterHour)).collect();
        let mut found = BTreeSet::new();
        let mut collect = |rollup: Rollup<'_>| {
            for (position, encoded) in rollup.vectors {
                let quarter = rollup.day.quarter(position);
                if !found.contains(&quarter) && condition(&Vector::decode(encoded)?) {
                    found.insert(quarter);
                }
            }
            Ok(())
        };
        self.visit(&days, &mut collect).await?;
        Ok(found)
    }
}
