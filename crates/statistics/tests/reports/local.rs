//! Local intervals in named zones.

use holdfast_statistics::reports::Quarter;
use holdfast_statistics::reports::local::{Interval, Intervals, Period, PeriodError, Step, Zone};
use jiff::civil::date;
use jiff::{Timestamp, ToSpan as _, ZonedDateTime};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

fn period(zone: &str, from: &str, to: &str) -> Result<Period, PeriodError> {
    Period::parse(Zone::named(zone)?, from, to)
}

/// The start and the number of quarter hours of each interval.
fn spans(zone: &str, from: &str, to: &str, step: Step) -> Vec<(String, u32)> {
    let period = period(zone, from, to).unwrap();
    let describe = |interval: &Interval| match *interval {
        Interval::Span { start, end } => (period.zone().format(start), end.0 - start.0),
        other => panic!("{other:?} is not a span"),
    };
    Intervals::new(&period, Some(step)).all().iter().map(describe).collect()
}

fn span(start: &str, quarters: u32) -> (String, u32) {
    (start.to_owned(), quarters)
}

#[test]
fn berlin_loses_an_hour_in_march_and_repeats_one_in_october() {
    let day = |date, step| spans("Europe/Berlin", date, date, step);
    assert_eq!(day("2026-03-29", Step::Day), [span("2026-03-29T00:00:00+01:00", 92)]);
    assert_eq!(day("2026-10-25", Step::Day), [span("2026-10-25T00:00:00+02:00", 100)]);
    let spring = day("2026-03-29", Step::Hour);
    let autumn = day("2026-10-25", Step::Hour);
    assert_eq!((spring.len(), autumn.len()), (23, 25));
    assert_eq!(spring[1..3], [span("2026-03-29T01:00:00+01:00", 4), span("2026-03-29T03:00:00+02:00", 4)]);
    assert_eq!(autumn[2..4], [span("2026-10-25T02:00:00+02:00", 4), span("2026-10-25T02:00:00+01:00", 4)]);
}

#[test]
fn a_day_in_kathmandu_starts_at_a_quarter_past_six_utc() {
    let day = period("Asia/Kathmandu", "2026-06-02", "2026-06-02").unwrap();
    let same = period("Asia/Kathmandu", "2026-06-01T18:15:00Z", "2026-06-02T18:15Z").unwrap();
    assert_eq!(day, same);
    let hours = spans("Asia/Kathmandu", "2026-06-02", "2026-06-02", Step::Hour);
    assert_eq!((hours.len(), &hours[23]), (24, &span("2026-06-02T23:00:00+05:45", 4)));
}

#[test]
fn weeks_start_on_monday_and_the_period_cuts_the_ends_short() {
    let weeks = [
        span("2026-03-21T00:00:00+01:00", 2 * 96),
        span("2026-03-23T00:00:00+01:00", 7 * 96 - 4),
        span("2026-03-30T00:00:00+02:00", 3 * 96),
    ];
    assert_eq!(spans("Europe/Berlin", "2026-03-21", "2026-04-01", Step::Week), weeks);
    let months = [span("2026-03-21T00:00:00+01:00", 11 * 96 - 4), span("2026-04-01T00:00:00+02:00", 96)];
    assert_eq!(spans("Europe/Berlin", "2026-03-21", "2026-04-01", Step::Month), months);
}

#[test]
fn clock_changes_at_midnight_leave_one_interval_per_date() {
    assert_eq!(
        spans("America/Havana", "2026-03-08", "2026-03-08", Step::Day),
        [span("2026-03-08T01:00:00-04:00", 92)]
    );
    // The clocks went from 00:01 back to 23:01.
    let days = spans("America/St_Johns", "2010-11-06", "2010-11-07", Step::Day);
    assert_eq!(days, [span("2010-11-06T00:00:00-02:30", 96), span("2010-11-07T00:00:00-02:30", 100)]);
    // Samoa skipped 30 December.
    assert_eq!(spans("Pacific/Apia", "2011-12-29", "2011-12-31", Step::Day).len(), 2);
}

#[test]
fn invalid_zones_and_periods_name_their_parameter() {
    for zone in
        ["", "+01:00", "UTC+1", "Berlin", "Etc/Unknown", "../etc/passwd", "CET-1CEST,M3.5.0,M10.5.0/3"]
    {
        assert_eq!(Zone::named(zone), Err(PeriodError::UnknownZone(zone.to_owned())));
    }
    assert_eq!(Zone::named("europe/BERLIN").unwrap().name(), "Europe/Berlin");
    assert_eq!(Zone::named("utc").unwrap().name(), "UTC");
    let invalid = [
        ("1969-12-31", "1970-01-05", "from"),
        ("yesterday", "2026-01-01", "from"),
        ("2026-01-01T10:00", "2026-01-02", "from"),
        ("2026-01-01T10:00:00.001Z", "2026-01-02", "from"),
        ("2026-01-01", "2026-01-01T10:10Z", "to"),
        ("9999-12-01", "9999-12-31", "to"),
        ("2026-01-02", "2026-01-01", "to"),
        ("2026-01-01T10:00Z", "2026-01-01T10:00Z", "to"),
        ("2023-07-01", "2026-07-05", "to"),
    ];
    for (from, to, parameter) in invalid {
        assert_eq!(period("Europe/Berlin", from, to).unwrap_err().parameter(), parameter, "{from} to {to}");
    }
    assert!(period("Europe/Berlin", "2023-10-25", "2026-10-28").is_ok(), "1,100 days and one more hour");
}

const ZONES: &[&str] = &[
    "UTC",
    "Europe/Berlin",
    "Asia/Kathmandu",
    "America/St_Johns",
    "America/Santiago",
    "Australia/Lord_Howe",
    "Pacific/Chatham",
    "Pacific/Kiritimati",
];

/// What the quarter hours of one interval have in common, according to the calendar.
fn calendar_key(time: &ZonedDateTime, step: Step) -> (i32, i32, i32) {
    let year = i32::from(time.year());
    let week = time.date().iso_week_date();
    let hour_of_year = i32::from(time.day_of_year()) * 24 + i32::from(time.hour());
    match step {
        Step::QuarterHour => (hour_of_year, time.minute().into(), time.offset().seconds()),
        Step::Hour => (year, hour_of_year, time.offset().seconds()),
        Step::Day => (year, time.day_of_year().into(), 0),
        Step::Week => (week.year().into(), week.week().into(), 0),
        Step::Month => (year, time.month().into(), 0),
        Step::WeekdayHour => (time.weekday().to_monday_one_offset().into(), time.hour().into(), 0),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn intervals_agree_with_the_calendar(
        zone in proptest::sample::select(ZONES),
        (_, step) in proptest::sample::select(&Step::NAMES[..]),
        (first, length) in (0..1_500i32, 0..40i32),
    ) {
        let from = date(2024, 1, 1) + first.days();
        let to = from + length.days();
        let period = period(zone, &from.to_string(), &to.to_string()).unwrap();
        let local = |quarter: Quarter| {
            Timestamp::from_millisecond(quarter.start_millis().cast_signed()).unwrap().in_tz(zone).unwrap()
        };
        prop_assert!(local(Quarter(period.start().0 - 1)).date() < from && local(period.start()).date() == from);
        prop_assert!(local(Quarter(period.end().0 - 1)).date() == to && local(period.end()).date() > to);

        let intervals = Intervals::new(&period, Some(step));
        let mut previous = None;
        for quarter in period.quarters() {
            let (position, key) = (intervals.position(quarter).unwrap(), calendar_key(&local(quarter), step));
            match intervals.all()[position] {
                Interval::Span { start, end } => prop_assert!((start..end).contains(&quarter)),
                Interval::WeekdayHour { weekday, hour } => prop_assert_eq!(key, (weekday.into(), hour.into(), 0)),
                Interval::Whole => prop_assert!(false),
            }
            if let Some((previous_position, previous_key)) = previous.replace((position, key)) {
                prop_assert_eq!(position == previous_position, key == previous_key);
            }
        }
        prop_assert_eq!(intervals.position(period.end()), None);
        for day in period.days() {
            let first = intervals.position(day.quarter(0));
            let is_whole = day.quarters().all(|quarter| intervals.position(quarter) == first);
            prop_assert_eq!(intervals.position_of_day(day), first.filter(|_| is_whole));
        }
    }
}
