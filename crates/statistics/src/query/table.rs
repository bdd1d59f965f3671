//! A report as a table, for CSV and Parquet.

use std::io::{self, Write};

use super::{QueryError, REPORT_VALUES_MAX, Report, ReportRow};
use crate::reports::Quarter;
use crate::reports::local::{Interval, Step};
use crate::reports::metric::{Breakdown, Columns};
use crate::reports::table::{Cell, Column, Format, Kind, TableWriter};

const ROWS_PER_WRITE: usize = 128;

impl Report {
    /// The labels of a breakdown that get a column: all possible ones if they are fixed, or else those that occur.
    fn labels<'a>(&'a self, breakdown: &Breakdown, columns: &Columns) -> Vec<&'a str> {
        let fixed = breakdown.fixed_labels();
        if !fixed.is_empty() {
            return fixed;
        }
        breakdown.evaluate(&self.total, columns.options).into_iter().map(|(label, _)| label).collect()
    }

    /// Rejects a report whose output would be too large.
    pub fn check_size(&self, columns: &Columns) -> Result<(), QueryError> {
        let labels: usize =
            columns.breakdowns.iter().map(|breakdown| self.labels(breakdown, columns).len()).sum();
        let values = self.rows.len().saturating_mul(columns.metrics.len() + labels);
        if values <= REPORT_VALUES_MAX { Ok(()) } else { Err(QueryError::TooManyValues) }
    }

    /// Writes the rows, without the total. Each label of a breakdown is a column named `BREAKDOWN_LABEL`.
    pub fn write_table(&self, columns: &Columns, format: Format, output: &mut dyn Write) -> io::Result<()> {
        let (header, rows) = self.table(columns);
        let mut writer = TableWriter::new(header, format).map_err(io::Error::other)?;
        for (index, row) in rows.enumerate() {
            writer.push(row).map_err(io::Error::other)?;
            if index % ROWS_PER_WRITE == 0 {
                output.write_all(&writer.take_bytes().map_err(io::Error::other)?)?;
            }
        }
        output.write_all(&writer.finish().map_err(io::Error::other)?)
    }

    fn table(&self, columns: &Columns) -> (Vec<Column>, impl Iterator<Item = Vec<Cell>>) {
        let labels: Vec<_> =
            columns.breakdowns.iter().map(|breakdown| self.labels(breakdown, columns)).collect();
        let mut header = self.key_columns();
        for metric in &columns.metrics {
            let kind = if metric.is_quotient() { Kind::Real } else { Kind::Integer };
            header.push(Column::new(metric.description.name, kind));
        }
        for (breakdown, labels) in columns.breakdowns.iter().zip(&labels) {
            let name = breakdown.description.name;
            header.extend(labels.iter().map(|label| Column::new(format!("{name}_{label}"), Kind::Integer)));
        }
        let cells = move |row: &ReportRow| {
            let mut cells = self.key_cells(row);
            for metric in &columns.metrics {
                let figure = metric.evaluate(&row.vector, columns.options);
                cells.push(if metric.is_quotient() {
                    figure.value().into()
                } else {
                    figure.numerator.into()
                });
            }
            for (breakdown, labels) in columns.breakdowns.iter().zip(&labels) {
                let parts = breakdown.evaluate(&row.vector, columns.options);
                let value = |label: &str| {
                    parts.iter().find(|(each, _)| *each == label).map_or(0, |(_, value)| *value)
                };
                cells.extend(labels.iter().map(|label| Cell::from(value(label))));
            }
            cells
        };
        (header, self.rows.iter().map(cells))
    }

    fn key_columns(&self) -> Vec<Column> {
        let time: &[(&str, Kind)] = match self.step {
            Some(Step::WeekdayHour) => &[("weekday", Kind::Integer), ("hour", Kind::Integer)],
            _ => &[
                ("start", Kind::Instant),
                ("end", Kind::Instant),
                ("local_start", Kind::Text),
                ("local_date", Kind::Date),
            ],
        };
        let of = self.group_by.map(|dimension| (dimension.name(), Kind::Text));
        let all = of.into_iter().chain(time.iter().copied()).chain([("zone", Kind::Text)]);
        all.map(|(name, kind)| Column::new(name, kind)).collect()
    }

    fn key_cells(&self, row: &ReportRow) -> Vec<Cell> {
        let zone = self.period.zone();
        let span = |start: Quarter, end: Quarter| {
            let [from, to] = [start, end].map(|quarter| Cell::Instant(quarter.start_millis().cast_signed()));
            vec![from, to, zone.format(start).into(), Cell::Date(zone.date(start))]
        };
        let time = match row.interval {
            Interval::Whole => span(self.period.start(), self.period.end()),
            Interval::Span { start, end } => span(start, end),
            Interval::WeekdayHour { weekday, hour } => {
                vec![i64::from(weekday).into(), i64::from(hour).into()]
            }
        };
        row.id.clone().map(Cell::Text).into_iter().chain(time).chain([zone.name().into()]).collect()
    }
}
