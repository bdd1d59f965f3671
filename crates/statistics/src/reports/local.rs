//! Local days, weeks and months in named time zones, as runs of UTC quarter hours.
//!
//! A quarter hour belongs to the local interval in which it starts. Every offset in use since 1979 is a
//! multiple of 15 minutes, so the boundaries are exact.

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::{Offset, TimeZone};

use crate::reports::{Day, Quarter};

/// The longest period.
pub const PERIOD_DAYS_MAX: u32 = 1_100;
/// Quarter hours by which a period of local days may be longer because the offset changed.
const OFFSET_CHANGE_QUARTERS_MAX: u32 = 12;
/// Characters of invalid input that an error repeats.
const SHOWN_CHARS_MAX: usize = 64;

/// An invalid zone or period.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeriodError {
    #[error("`zone` must be an IANA time zone name such as Europe/Berlin or UTC, not `{0}`")]
    UnknownZone(String),
    #[error(
        "`{parameter}` must be a date such as 2026-03-01 or a time with an offset such as \
         2026-03-01T08:15:00+01:00, from 1970 on, not `{text}`"
    )]
    InvalidTime { parameter: &'static str, text: String },
    #[error("`{0}` must be on a quarter hour: minute 00, 15, 30 or 45, with zero seconds")]
    NotOnQuarterHour(&'static str),
    #[error("`to` must be a date that is not before `from`, or a time after it")]
    Reversed,
    #[error("`to` must be at most {PERIOD_DAYS_MAX} days after `from`")]
    TooLong,
}

impl PeriodError {
    /// The parameter to correct: `zone`, `from` or `to`.
    #[must_use]
    pub const fn parameter(&self) -> &'static str {
        match self {
            Self::UnknownZone(_) => "zone",
            Self::InvalidTime { parameter, .. } | Self::NotOnQuarterHour(parameter) => parameter,
            Self::Reversed | Self::TooLong => "to",
        }
    }
}

fn truncate_input(text: &str) -> String {
    text.chars().take(SHOWN_CHARS_MAX).collect()
}

fn timestamp(quarter: Quarter) -> Timestamp {
    Timestamp::from_second(i64::from(quarter.0) * 900).unwrap_or(Timestamp::MAX)
}

/// A time zone of the bundled IANA database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Zone(TimeZone);

impl Zone {
    /// Finds a zone by its name, in any case. An offset is not a zone, because it has no daylight saving time.
    pub fn named(name: &str) -> Result<Self, PeriodError> {
        let found = TimeZone::get(name).ok().filter(|zone| zone.iana_name().is_some());
        found.map(Self).ok_or_else(|| PeriodError::UnknownZone(truncate_input(name)))
    }

    /// The name as the database spells it.
    #[must_use]
    pub fn name(&self) -> &str {
        self.0.iana_name().unwrap_or_default()
    }

    /// The zone's rules.
    #[must_use]
    pub const fn rules(&self) -> &TimeZone {
        &self.0
    }

    /// The local date on which a quarter hour starts.
    #[must_use]
    pub fn date(&self, quarter: Quarter) -> Date {
        self.0.to_datetime(timestamp(quarter)).date()
    }

    /// The start of a quarter hour in RFC 3339 format, with the offset that applied then.
    #[must_use]
    pub fn format(&self, quarter: Quarter) -> String {
        timestamp(quarter).display_with_offset(self.offset(quarter)).to_string()
    }

    fn offset(&self, quarter: Quarter) -> Offset {
        self.0.to_offset(timestamp(quarter))
    }

    /// The first quarter hour of a local date; `None` before 1970 or at the end of the year 9999.
    fn start_of(&self, date: Date) -> Option<Quarter> {
        let millis =
            u64::try_from(date.to_zoned_datetime(self.0.clone()).ok()?.timestamp().as_millisecond()).ok()?;
        Some(Quarter::containing(millis.next_multiple_of(Quarter::MILLIS)))
    }

    /// Parses `from` or `to`. A date as `to` means the end of that day.
    fn parse_boundary(&self, parameter: &'static str, text: &str) -> Result<Quarter, PeriodError> {
        let invalid = || PeriodError::InvalidTime { parameter, text: truncate_input(text) };
        // The parser of dates would also accept a time, and drop it.
        if text.len() == "2026-03-01".len() {
            let date = text.parse::<Date>().map_err(|_| invalid())?;
            let date = if parameter == "to" { date.tomorrow().map_err(|_| invalid())? } else { date };
            return self.start_of(date).ok_or_else(invalid);
        }
        let instant = text.parse::<Timestamp>().map_err(|_| invalid())?;
        let quarter = Quarter::containing(u64::try_from(instant.as_millisecond()).map_err(|_| invalid())?);
        if timestamp(quarter) == instant {
            Ok(quarter)
        } else {
            Err(PeriodError::NotOnQuarterHour(parameter))
        }
    }
}

/// The time that a report covers: at least one quarter hour, and at most [`PERIOD_DAYS_MAX`] days.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Period {
    zone: Zone,
    start: Quarter,
    end: Quarter,
}

impl Period {
    /// Parses two bounds. Each is a local date, which is included, or an instant on a quarter hour.
    pub fn parse(zone: Zone, from: &str, to: &str) -> Result<Self, PeriodError> {
        let start = zone.parse_boundary("from", from)?;
        let end = zone.parse_boundary("to", to)?;
        if end <= start {
            return Err(PeriodError::Reversed);
        }
        if end.0 - start.0 > PERIOD_DAYS_MAX * Quarter::PER_DAY + OFFSET_CHANGE_QUARTERS_MAX {
            return Err(PeriodError::TooLong);
        }
        Ok(Self { zone, start, end })
    }

    /// One local day.
    pub fn day(zone: Zone, date: Date) -> Result<Self, PeriodError> {
        let date = date.to_string();
        Self::parse(zone, &date, &date)
    }

    /// A quarter hour and some before it, in UTC. The length is cut to [`PERIOD_DAYS_MAX`].
    #[must_use]
    pub fn recent(last: Quarter, past_quarters: u32) -> Self {
        let start = last.0.saturating_sub(past_quarters.min(PERIOD_DAYS_MAX * Quarter::PER_DAY - 1));
        Self { zone: Zone(TimeZone::UTC), start: Quarter(start), end: last.next() }
    }

    /// The zone of its local days.
    #[must_use]
    pub const fn zone(&self) -> &Zone {
        &self.zone
    }

    /// The first quarter hour.
    #[must_use]
    pub const fn start(&self) -> Quarter {
        self.start
    }

    /// The first quarter hour after the period.
    #[must_use]
    pub const fn end(&self) -> Quarter {
        self.end
    }

    /// The quarter hours, in order.
    pub fn quarters(&self) -> impl DoubleEndedIterator<Item = Quarter> + use<> {
        (self.start.0..self.end.0).map(Quarter)
    }

    /// The UTC days that the period touches, in order.
    pub fn days(&self) -> impl DoubleEndedIterator<Item = Day> + use<> {
        (self.start.day().0..=Quarter(self.end.0 - 1).day().0).map(Day)
    }
}

/// How a period is divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    QuarterHour,
    /// An hour that repeats when the clocks go back is two intervals.
    Hour,
    Day,
    /// From Monday.
    Week,
    Month,
    /// The 168 hours of the week, each summed over all weeks.
    WeekdayHour,
}

impl Step {
    /// The steps by their names in the API.
    pub const NAMES: [(&'static str, Self); 6] = [
        ("15m", Self::QuarterHour),
        ("hour", Self::Hour),
        ("day", Self::Day),
        ("week", Self::Week),
        ("month", Self::Month),
        ("weekday_hour", Self::WeekdayHour),
    ];

    /// For [`Self::WeekdayHour`], the hour of the week. Otherwise a number that grows when an interval starts.
    fn ordinal(self, quarter: Quarter, offset: Offset) -> i64 {
        const HOUR: i64 = 3_600;
        const DAY: i64 = 24 * HOUR;
        // 1 January 1970 was a Thursday.
        const SINCE_MONDAY: i64 = 3 * DAY;
        let utc = i64::from(quarter.0) * 900;
        let local = utc + i64::from(offset.seconds());
        match self {
            Self::QuarterHour => utc,
            Self::Hour => utc - local.rem_euclid(HOUR),
            Self::Day => local.div_euclid(DAY),
            Self::Week => (local + SINCE_MONDAY).div_euclid(7 * DAY),
            Self::Month => {
                let time = offset.to_datetime(timestamp(quarter));
                i64::from(time.year()) * 12 + i64::from(time.month())
            }
            Self::WeekdayHour => (local + SINCE_MONDAY).rem_euclid(7 * DAY) / HOUR,
        }
    }
}

/// The time that one row of a report covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interval {
    /// The whole period, because there is no step.
    Whole,
    /// Consecutive quarter hours; `end` is exclusive. The period may cut the first and last span short.
    Span { start: Quarter, end: Quarter },
    /// `weekday` counts from 1 for Monday.
    WeekdayHour { weekday: u8, hour: u8 },
}

/// A period that is divided into intervals.
#[derive(Clone, Debug)]
pub struct Intervals {
    start: Quarter,
    /// For each quarter hour of the period, the position of its interval.
    positions: Vec<usize>,
    intervals: Vec<Interval>,
}

impl Intervals {
    /// Without a step, the period is one interval.
    #[must_use]
    pub fn new(period: &Period, step: Option<Step>) -> Self {
        let ordinal = |step: Step, quarter| step.ordinal(quarter, period.zone.offset(quarter));
        let (positions, intervals) = match step {
            None => (vec![0; (period.end.0 - period.start.0) as usize], vec![Interval::Whole]),
            Some(step @ Step::WeekdayHour) => (
                period.quarters().map(|quarter| ordinal(step, quarter) as usize).collect(),
                (0..168).map(|at| Interval::WeekdayHour { weekday: at / 24 + 1, hour: at % 24 }).collect(),
            ),
            Some(step) => spans(period.quarters().map(|quarter| (quarter, ordinal(step, quarter)))),
        };
        Self { start: period.start, positions, intervals }
    }

    /// The intervals, in order.
    #[must_use]
    pub fn all(&self) -> &[Interval] {
        &self.intervals
    }

    /// The position of the interval that contains a quarter hour; `None` outside the period.
    #[must_use]
    pub fn position(&self, quarter: Quarter) -> Option<usize> {
        self.positions.get(quarter.0.checked_sub(self.start.0)? as usize).copied()
    }

    /// The position of the interval that contains all of a UTC day, if there is one.
    #[must_use]
    pub fn position_of_day(&self, day: Day) -> Option<usize> {
        let first = self.position(day.quarter(0))?;
        // The quarter hours of a span are consecutive, and one hour of the week cannot hold both ends of a day.
        (self.position(day.quarter(95)) == Some(first)).then_some(first)
    }
}

/// Starts a span wherever the ordinal reaches a new maximum. It can fall when the clocks go back across
/// midnight; the new day has begun all the same.
fn spans(quarters: impl Iterator<Item = (Quarter, i64)>) -> (Vec<usize>, Vec<Interval>) {
    let mut positions = Vec::new();
    let mut spans = Vec::new();
    let mut highest = i64::MIN;
    for (quarter, ordinal) in quarters {
        match spans.last_mut() {
            Some(Interval::Span { end, .. }) if ordinal <= highest => *end = quarter.next(),
            _ => spans.push(Interval::Span { start: quarter, end: quarter.next() }),
        }
        highest = highest.max(ordinal);
        positions.push(spans.len() - 1);
    }
    (positions, spans)
}
