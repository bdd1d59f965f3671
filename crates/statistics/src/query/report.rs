//! Sums a selection by dimension value and local interval.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use holdfast_store::rows::Rows;

use super::reading::{RangePages, Rollup, RollupReader};
use super::{INTERVAL_ROWS_MAX, QueryError, REPORT_ROWS_MAX, Selection};
use crate::reports::local::{Interval, Intervals, Period, Step};
use crate::reports::{Day, Dimension, IntervalRow, Vector};
use crate::rows::{Resolution, entry_or_default, intervals};

/// The sums for one dimension value in one interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportRow {
    /// `None` if the report is not grouped.
    pub id: Option<String>,
    pub interval: Interval,
    pub vector: Vector,
}

/// The sums from which a report's metrics are computed.
#[derive(Clone, Debug)]
pub struct Report {
    pub period: Period,
    pub step: Option<Step>,
    pub group_by: Option<Dimension>,
    /// Sorted by id and time. A grouped report omits empty rows; any other has a row for every interval.
    pub rows: Vec<ReportRow>,
    /// Everything in the rows, counted once.
    pub total: Vector,
}

/// Computes a report.
pub async fn report(
    rows: &dyn Rows,
    selection: &Selection,
    period: &Period,
    step: Option<Step>,
) -> Result<Report, QueryError> {
    let intervals = Intervals::new(period, step);
    let mut sums =
        Sums { selection, intervals: &intervals, groups: BTreeMap::new(), row_count: 0, total: None };
    if selection.group_by.is_some_and(Dimension::is_multivalued) {
        sums.total = Some(Vector::default());
    }
    if selection.group_by.is_none() {
        (0..intervals.all().len()).try_for_each(|position| sums.row("", position).map(drop))?;
    }
    let mut reader = RollupReader::new(rows, selection);
    if reader.source.is_exact {
        let days = day_resolutions(period, &intervals);
        let dimension = reader.source.dimension;
        reader.visit(&days, &mut |rollup| sums.add_rollup(dimension, rollup)).await?;
    } else {
        sums.scan(rows, &mut reader, period).await?;
    }
    let (rows, total) = sums.finish().await;
    Ok(Report { period: period.clone(), step, group_by: selection.group_by, rows, total })
}

/// The sums of a period for each value of a dimension, and within it for each of these units.
pub async fn totals_by_unit(
    rows: &dyn Rows,
    dimension: Dimension,
    units: BTreeSet<String>,
    period: &Period,
) -> Result<BTreeMap<String, BTreeMap<String, Vector>>, QueryError> {
    let selection = Selection { units, group_by: Some(dimension), ..Selection::default() };
    let intervals = Intervals::new(period, None);
    let mut totals = BTreeMap::<String, BTreeMap<String, Vector>>::new();
    let mut add = |rollup: Rollup<'_>| {
        let total = entry_or_default(entry_or_default(&mut totals, rollup.value), rollup.unit);
        for (_, encoded) in vectors_by_interval(&rollup, &intervals) {
            total.merge_encoded(encoded)?;
        }
        Ok(())
    };
    RollupReader::new(rows, &selection).visit(&day_resolutions(period, &intervals), &mut add).await?;
    Ok(totals)
}

/// The UTC days of a period. The daily rollup is enough for a day that lies within one interval.
fn day_resolutions(period: &Period, intervals: &Intervals) -> Vec<(Day, Resolution)> {
    let resolution =
        |day| intervals.position_of_day(day).map_or(Resolution::QuarterHour, |_| Resolution::Daily);
    period.days().map(|day| (day, resolution(day))).collect()
}

/// A rollup's encoded vectors within the period, each with the position of its interval.
fn vectors_by_interval<'a>(
    rollup: &'a Rollup<'_>,
    intervals: &'a Intervals,
) -> impl Iterator<Item = (usize, &'a [u8])> {
    rollup.vectors.iter().filter_map(|&(index, encoded)| {
        let position = match rollup.resolution {
            Resolution::QuarterHour => intervals.position(rollup.day.quarter(index)),
            Resolution::Daily => intervals.position_of_day(rollup.day),
        };
        Some((position?, encoded))
    })
}

struct Sums<'a> {
    selection: &'a Selection,
    intervals: &'a Intervals,
    /// By id and position of the interval.
    groups: BTreeMap<String, BTreeMap<usize, Vector>>,
    row_count: usize,
    /// Kept only if rows overlap. Otherwise it is cheaper to sum the rows at the end.
    total: Option<Vector>,
}

impl Sums<'_> {
    fn row(&mut self, id: &str, position: usize) -> Result<&mut Vector, QueryError> {
        match entry_or_default(&mut self.groups, id).entry(position) {
            Entry::Occupied(row) => Ok(row.into_mut()),
            Entry::Vacant(_) if self.row_count == REPORT_ROWS_MAX => Err(QueryError::TooManyRows),
            Entry::Vacant(row) => {
                self.row_count += 1;
                Ok(row.insert(Vector::default()))
            }
        }
    }

    fn add_rollup(&mut self, dimension: Dimension, rollup: Rollup<'_>) -> Result<(), QueryError> {
        if !self.selection.admits(dimension, rollup.value) {
            return Ok(());
        }
        let id = match self.selection.group_by {
            None => "",
            Some(Dimension::Unit) => rollup.unit,
            Some(_) => rollup.value,
        };
        // The rollup with the empty value is the total over all values, and no row.
        let is_row = !rollup.value.is_empty();
        let is_in_total = !is_row || !self.selection.group_ids.is_empty();
        for (position, encoded) in vectors_by_interval(&rollup, self.intervals) {
            if is_row {
                self.row(id, position)?.merge_encoded(encoded)?;
            }
            if let Some(total) = self.total.as_mut().filter(|_| is_in_total) {
                total.merge_encoded(encoded)?;
            }
        }
        Ok(())
    }

    async fn scan(
        &mut self,
        rows: &dyn Rows,
        reader: &mut RollupReader<'_>,
        period: &Period,
    ) -> Result<(), QueryError> {
        let days: Vec<Day> = period.days().collect();
        let mut ranges = Vec::new();
        for quarter in reader.quarters_where(&days, &|_| true).await? {
            ranges.extend(
                self.intervals
                    .position(quarter)
                    .map(|position| (position, intervals::quarter_range(quarter))),
            );
        }
        let mut pages = RangePages::new(rows, ranges);
        let mut scanned = 0;
        while let Some((position, page)) = pages.next().await? {
            scanned += page.len();
            if scanned > INTERVAL_ROWS_MAX {
                return Err(QueryError::TooManyIntervalRows);
            }
            for row in page {
                self.add_interval_row(position, &IntervalRow::decode(&row.value)?)?;
                tokio::task::consume_budget().await;
            }
        }
        Ok(())
    }

    fn add_interval_row(&mut self, position: usize, row: &IntervalRow) -> Result<(), QueryError> {
        for (dimensions, vector) in row.cells() {
            let ids = self.selection.groups_of(dimensions);
            if let Some(total) = self.total.as_mut().filter(|_| !ids.is_empty()) {
                total.merge(vector);
            }
            for id in ids {
                self.row(id, position)?.merge(vector);
            }
        }
        Ok(())
    }

    async fn finish(self) -> (Vec<ReportRow>, Vector) {
        let mut rows = Vec::with_capacity(self.row_count);
        let mut sum = Vector::default();
        for (id, vectors) in self.groups {
            for (position, vector) in vectors {
                sum.merge(&vector);
                let id = self.selection.group_by.is_some().then(|| id.clone());
                rows.push(ReportRow { id, interval: self.intervals.all()[position], vector });
                tokio::task::consume_budget().await;
            }
        }
        (rows, self.total.unwrap_or(sum))
    }
}
