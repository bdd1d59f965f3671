//! The daily measures, their limits, and how much they may grow with age.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::schedule::Schedule;
use crate::report::{Bound, Report, median};

/// The shortest run whose last week follows the third.
const GROWTH_CHECK_DAYS_MIN: u32 = 28;

/// Each measure's value by day.
pub type Series = BTreeMap<Measure, BTreeMap<u32, f64>>;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Measure {
    Statements,
    StoreCpu,
    Memory,
    Descriptors,
    RaftDirectory,
    QueueTables,
    Sstables,
    HistoryPage,
    Transcript,
    YearReport,
}

impl Measure {
    pub fn name_and_unit(self) -> (&'static str, &'static str) {
        match self {
            Self::Statements => ("statements per conversation", "stmts"),
            Self::StoreCpu => ("a Cassandra server's CPU per conversation", "ms"),
            Self::Memory => ("node memory", "MiB"),
            Self::Descriptors => ("file descriptors", "files"),
            Self::RaftDirectory => ("Raft directory", "KiB"),
            Self::QueueTables => ("queue tables", "KiB"),
            Self::Sstables => ("SSTables per read, p99", "files"),
            Self::HistoryPage => ("page of history", "trips"),
            Self::Transcript => ("archived transcript", "trips"),
            Self::YearReport => ("year's daily report", "trips"),
        }
    }

    pub fn daily_limit(self) -> Bound {
        match self {
            Self::Sstables | Self::HistoryPage => Bound::AtMost(6.0),
            Self::Transcript => Bound::AtMost(3.0),
            Self::YearReport => Bound::AtMost(12.0),
            _ => Bound::None,
        }
    }

    /// The week with which the last one is compared, and the allowed growth in percent.
    fn allowed_growth(self) -> Option<(u32, f64)> {
        match self {
            Self::Statements | Self::HistoryPage | Self::Transcript | Self::YearReport => Some((2, 10.0)),
            Self::StoreCpu | Self::Memory | Self::Descriptors | Self::RaftDirectory => Some((2, 15.0)),
            Self::QueueTables => Some((3, 15.0)),
            Self::Sstables => None,
        }
    }
}

pub fn report(schedule: &Schedule, series: &Series, report: &mut Report) {
    let checks_growth = schedule.days >= GROWTH_CHECK_DAYS_MIN;
    if !checks_growth {
        report.note(format!("SKIPPED the limits on growth, which need {GROWTH_CHECK_DAYS_MIN} days"));
    }
    for (measure, values) in series {
        let (name, unit) = measure.name_and_unit();
        let highest = values.values().copied().fold(0.0, f64::max);
        report.bounded(format!("{name}: highest day"), highest, unit, measure.daily_limit());
        let Some((week, percent)) = measure.allowed_growth().filter(|_| checks_growth) else { continue };
        // A fault distorts a day's costs, but not the size of a table.
        let counts = |day: u32| *measure == Measure::QueueTables || schedule.is_fault_free(day);
        let typical = |days: RangeInclusive<u32>| {
            median(
                &values
                    .range(days)
                    .filter(|(day, _)| counts(**day))
                    .map(|(_, value)| *value)
                    .collect::<Vec<_>>(),
            )
        };
        let early = typical(week * 7 - 6..=week * 7);
        let last = typical(schedule.days - 6..=schedule.days);
        let growth = (last / early - 1.0) * 100.0;
        report.bounded(format!("{name}: growth since week {week}"), growth, "%", Bound::AtMost(percent));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drill::soak::schedule::tests::schedule;

    fn passes(measure: Measure, days: u32, value: fn(f64) -> f64) -> bool {
        let values = (1..=days).map(|day| (day, value(day.into()))).collect();
        let mut result = Report::new("test");
        report(&schedule(&[]), &Series::from([(measure, values)]), &mut result);
        !result.has_missed_bound()
    }

    #[test]
    fn steady_growth_fails_and_a_warm_up_does_not() {
        for measure in [Measure::Memory, Measure::Statements, Measure::QueueTables] {
            assert!(passes(measure, 30, |day| day.min(7.0)));
            assert!(!passes(measure, 30, |day| 30.0 + day));
        }
    }

    #[test]
    fn one_day_above_a_limit_fails_and_so_does_a_missing_week() {
        assert!(passes(Measure::Sstables, 30, |_| 6.0));
        assert!(!passes(Measure::Sstables, 30, |day| if day == 17.0 { 7.0 } else { 1.0 }));
        assert!(!passes(Measure::Memory, 20, |_| 1.0));
    }
}
