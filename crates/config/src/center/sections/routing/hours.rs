//! `[hours.NAME]`: weekly opening hours. The time zone database is compiled in.

use holdfast_base::types::Time;
use holdfast_text::normalize::fold_name;
use jiff::civil::{Date, Weekday};
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _, ZonedDateTime};

use crate::center::reader::formats::{List, TITLE, Verbatim, sorted};
use crate::center::reader::{ExportedValue, Format, Input, Section, Shape, toml_string};
use crate::center::values::{OpeningRange, format_day_range, parse_opening_hours, read_date};

/// How many days ahead the next opening is searched for.
const LOOKAHEAD_DAYS: u32 = 400;

/// Weekly opening hours.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Hours {
    /// An IANA time zone, such as `Europe/Berlin`.
    #[key(TITLE.refine(check_zone), required)]
    pub zone: String,
    /// Ranges such as `mon-fri 08:00-17:30`. A day may have several, and `fri 22:00-02:00` ends on Saturday.
    ///
    /// Each entry is a day from 1 (Monday) to 7, and the start and exclusive end in minutes.
    #[key(OpenRangesFormat.refine(sorted), always)]
    pub open: Vec<(u8, u16, u16)>,
    /// Holidays and other dates that are closed all day, such as `2026-12-25`.
    #[key(List(Verbatim.refine(check_date)).refine(sorted), always)]
    pub closed: Vec<String>,
}

impl Hours {
    /// Whether it is open at `now`.
    #[must_use]
    pub fn is_open(&self, now: Time) -> bool {
        self.local_time(now).is_some_and(|local| self.is_open_at(&local))
    }

    /// The first moment at or after `now` at which it is open; `None` if there is none for more than a year.
    #[must_use]
    pub fn next_open(&self, now: Time) -> Option<Time> {
        let local = self.local_time(now)?;
        if self.is_open_at(&local) {
            return Some(now);
        }
        let mut date = local.date();
        for _ in 0..LOOKAHEAD_DAYS {
            if let Some(at) = self.first_opening(date, now) {
                return Some(at);
            }
            date = date.checked_add(1.day()).ok()?;
        }
        None
    }

    /// The next opening in local time, written out in a language.
    #[must_use]
    pub fn describe_next_open(&self, now: Time, language: &str) -> Option<String> {
        let local = self.local_time(self.next_open(now).filter(|at| *at > now)?)?;
        Some(holdfast_text::date::format_date(&local, language))
    }

    /// The moment at which it has been open for `millis` since `from`; `None` if that is over a year later.
    #[must_use]
    pub fn after_open_time(&self, from: Time, millis: u64) -> Option<Time> {
        let mut date = self.local_time(from)?.date();
        let mut counted_to = from;
        let mut remaining_ms = millis;
        for _ in 0..LOOKAHEAD_DAYS {
            for (start, end) in self.ranges_on(date) {
                // Ranges may overlap.
                let start = start.max(counted_to);
                if end.since(start) >= remaining_ms {
                    return Some(start.plus(remaining_ms));
                }
                remaining_ms -= end.since(start);
                counted_to = counted_to.max(end);
            }
            date = date.tomorrow().ok()?;
        }
        None
    }

    /// The milliseconds between `from` and `to` during which it is open.
    #[must_use]
    pub fn open_ms_between(&self, from: Time, to: Time) -> u64 {
        let (Some(first), Some(last)) = (self.local_time(from), self.local_time(to)) else { return 0 };
        let dates = first.date().series(1.day()).take_while(|date| *date <= last.date());
        let mut counted_to = from;
        let mut open = 0;
        for (start, end) in dates.flat_map(|date| self.ranges_on(date)) {
            // Ranges may overlap.
            open += end.min(to).since(start.max(counted_to));
            counted_to = counted_to.max(end);
        }
        open
    }

    /// The start and end of each range of this day, in the order of their starts.
    fn ranges_on(&self, date: Date) -> impl Iterator<Item = (Time, Time)> {
        let weekday = weekday_number(date.weekday());
        let is_closed = self.closed.contains(&date.to_string());
        let ranges = self.open.iter().filter(move |(day, _, _)| *day == weekday && !is_closed);
        ranges.filter_map(move |(_, from, to)| {
            let end =
                if *to < 24 * 60 { self.time_at(date, *to) } else { self.time_at(date.tomorrow().ok()?, 0) };
            Some((self.time_at(date, *from)?, end?))
        })
    }

    /// The first opening of this day that is not before `now`.
    fn first_opening(&self, date: Date, now: Time) -> Option<Time> {
        let weekday = weekday_number(date.weekday());
        let starts = self.open.iter().filter(|(day, _, _)| *day == weekday);
        let times = starts.filter_map(|(_, from, _)| self.time_at(date, *from));
        // A start that daylight saving time skips moves to after the gap, where its range may have ended.
        times.filter(|at| *at >= now && self.is_open(*at)).min()
    }

    fn time_at(&self, date: Date, minute: u16) -> Option<Time> {
        let hour = i8::try_from(minute / 60).ok()?;
        let minute = i8::try_from(minute % 60).ok()?;
        let local = date.at(hour, minute, 0, 0).to_zoned_datetime(self.time_zone()).ok()?;
        u64::try_from(local.timestamp().as_millisecond()).ok().map(Time)
    }

    fn local_time(&self, now: Time) -> Option<ZonedDateTime> {
        let at = Timestamp::from_millisecond(i64::try_from(now.0).ok()?).ok()?;
        Some(at.to_zoned_datetime(self.time_zone()))
    }

    fn is_open_at(&self, local: &ZonedDateTime) -> bool {
        let date = local.date().to_string();
        let minute = u16::from(local.hour().unsigned_abs()) * 60 + u16::from(local.minute().unsigned_abs());
        let weekday = weekday_number(local.weekday());
        let mut ranges = self.open.iter();
        !self.closed.contains(&date)
            && ranges.any(|(day, from, to)| *day == weekday && (*from..*to).contains(&minute))
    }

    /// An unknown zone can only come from a newer release. UTC is then a better guess than being closed.
    fn time_zone(&self) -> TimeZone {
        TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC)
    }
}

/// The canonical name of a time zone. Case is ignored, a space means `_`, and a city stands for its zone.
fn find_zone(text: &str) -> Option<String> {
    let wanted = fold_name(text).replace(' ', "_");
    let names = || jiff::tz::db().available().map(|name| name.as_str().to_owned());
    if let Some(name) = names().find(|name| name.eq_ignore_ascii_case(&wanted)) {
        return Some(name);
    }
    // A city that exists in several regions is ambiguous.
    let city =
        |name: &String| name.rsplit_once('/').is_some_and(|(_, city)| city.eq_ignore_ascii_case(&wanted));
    let mut cities = names().filter(city);
    cities.next().filter(|_| cities.next().is_none())
}

fn weekday_number(weekday: Weekday) -> u8 {
    weekday.to_monday_one_offset().unsigned_abs()
}

pub(in crate::center) fn check_zone(written: String, input: &mut Input<'_>) -> Option<String> {
    let Some(zone) = find_zone(&written) else {
        let expected = "must be an IANA time zone such as \"Europe/Berlin\" or \"UTC\"";
        return input.invalid(format!("{expected}, not \"{written}\""));
    };
    if zone != written {
        input.replace_with(toml_string(&zone));
    }
    Some(zone)
}

fn check_date(written: String, input: &mut Input<'_>) -> Option<String> {
    let date = read_date(&written).map_err(|reason| input.error(reason)).ok()?;
    if date != written {
        input.replace_with(toml_string(&date));
    }
    Some(date)
}

/// The format of `open`. One string may hold several ranges.
struct OpenRangesFormat;

impl Format for OpenRangesFormat {
    type Value = Vec<(u8, u16, u16)>;

    fn read(&self, input: &mut Input<'_>) -> Option<Self::Value> {
        let ranges = input.list(|entry| {
            let written = entry.string()?;
            let expected = "expected ranges such as \"mon-fri 09:00-17:30\"";
            let ranges = parse_opening_hours(written)
                .map_err(|reason| entry.error(format!("\"{written}\" {reason}; {expected}")))
                .ok()?;
            let canonical: Vec<String> = ranges.iter().map(ToString::to_string).collect();
            if canonical != [written] {
                entry.replace_with(
                    canonical.iter().map(|range| toml_string(range)).collect::<Vec<_>>().join(", "),
                );
            }
            Some(ranges)
        });
        Some(ranges.into_iter().flatten().flat_map(OpeningRange::daily_ranges).collect())
    }

    fn write(&self, ranges: &Self::Value) -> ExportedValue {
        ExportedValue::list(ranges.iter().map(|range| ExportedValue::text(&format_day_range(*range))))
    }

    fn shape(&self) -> Shape {
        List(Verbatim).shape()
    }
}
