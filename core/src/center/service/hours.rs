//! Opening hours: how they stand in the file, and whether the contact center is open. Pure: the time zones are compiled in. Never asks a clock.

use jiff::civil::{Date, Weekday};
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _, Zoned};

use crate::center::Hours;
use crate::center::export::string;
use crate::center::fields::Fields;
use crate::center::values::{Range, read_date, read_open};
use crate::limits;
use crate::text::normalize::fold;
use crate::types::Time;

/// Days ahead that are searched for the next opening: a closed year is never ending.
const SEARCH_DAYS: u32 = 400;

impl Hours {
    /// Whether it is open at `now`.
    #[must_use]
    pub fn is_open(&self, now: Time) -> bool {
        self.local(now).is_some_and(|local| self.opens_at(&local))
    }

    /// The first moment at or after `now` at which it is open; `None` if there is none for more than a year.
    #[must_use]
    pub fn next_open(&self, now: Time) -> Option<Time> {
        let local = self.local(now)?;
        if self.opens_at(&local) {
            return Some(now);
        }
        let mut date = local.date();
        for _ in 0..SEARCH_DAYS {
            if let Some(at) = self.first_opening(date, now) {
                return Some(at);
            }
            date = date.checked_add(1.day()).ok()?;
        }
        None
    }

    /// The first opening of this day that is not before `now`.
    fn first_opening(&self, date: Date, now: Time) -> Option<Time> {
        let weekday = number(date.weekday());
        let starts = self.open.iter().filter(|(day, _, _)| *day == weekday);
        let times = starts.filter_map(|(_, from, _)| self.moment(date, *from));
        // A start that the clock skips in spring is moved behind the gap; if its range ended there, it is not open then.
        times.filter(|at| *at >= now && self.is_open(*at)).min()
    }

    fn moment(&self, date: Date, minute: u16) -> Option<Time> {
        let (hour, minute) = (i8::try_from(minute / 60).ok()?, i8::try_from(minute % 60).ok()?);
        let local = date.at(hour, minute, 0, 0).to_zoned(self.time_zone()).ok()?;
        u64::try_from(local.timestamp().as_millisecond()).ok().map(Time)
    }

    fn local(&self, now: Time) -> Option<Zoned> {
        let at = Timestamp::from_millisecond(i64::try_from(now.0).ok()?).ok()?;
        Some(at.to_zoned(self.time_zone()))
    }

    fn opens_at(&self, local: &Zoned) -> bool {
        let date = local.date().to_string();
        let minute = u16::from(local.hour().unsigned_abs()) * 60 + u16::from(local.minute().unsigned_abs());
        let weekday = number(local.weekday());
        let mut ranges = self.open.iter();
        !self.closed.contains(&date)
            && ranges.any(|(day, from, to)| *day == weekday && (*from..*to).contains(&minute))
    }

    /// A zone that this release does not know can only come from a newer one; UTC is then nearer than closing the doors.
    fn time_zone(&self) -> TimeZone {
        TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC)
    }
}

/// The time zone that is meant, by its own name: case does not count, a space is a `_`, and a city stands for its zone.
fn read_zone(text: &str) -> Option<String> {
    let wanted = fold(text).replace(' ', "_");
    let names = || jiff::tz::db().available().map(|name| name.as_str().to_owned());
    if let Some(name) = names().find(|name| name.eq_ignore_ascii_case(&wanted)) {
        return Some(name);
    }
    // `Berlin`; what stands in several continents is not guessed.
    let city =
        |name: &String| name.rsplit_once('/').is_some_and(|(_, city)| city.eq_ignore_ascii_case(&wanted));
    let mut cities = names().filter(city);
    cities.next().filter(|_| cities.next().is_none())
}

fn number(weekday: Weekday) -> u8 {
    weekday.to_monday_one_offset().unsigned_abs()
}

/// Reads `[hours.NAME]`.
pub(in crate::center) fn hours(fields: &mut Fields<'_, '_, '_>) -> Hours {
    let mut open = Vec::new();
    for (written, place) in fields.list("open") {
        match read_open(&written) {
            Ok(ranges) => {
                let plain: Vec<String> = ranges.iter().map(ToString::to_string).collect();
                if plain != [written] {
                    let plain: Vec<String> = plain.iter().map(|range| string(range)).collect();
                    fields.instead(&place, plain.join(", "));
                }
                open.extend(ranges.into_iter().flat_map(Range::open));
            }
            Err(why) => {
                let wants = "expected ranges such as \"mon-fri 09:00-17:30\"";
                fields.refuse(&place, format!("\"{written}\" {why}; {wants}"));
            }
        }
    }
    open.sort_unstable();
    open.dedup();
    Hours { zone: zone(fields), open, closed: closed(fields) }
}

fn zone(fields: &mut Fields<'_, '_, '_>) -> String {
    let Some((written, place)) = fields.needed("zone", limits::TITLE_MAX) else { return String::new() };
    let Some(zone) = read_zone(&written) else {
        let wants = "must be an IANA time zone such as \"Europe/Berlin\" or \"UTC\"";
        fields.refuse(&place, format!("{wants}, not \"{written}\""));
        return written;
    };
    if zone != written {
        fields.instead(&place, string(&zone));
    }
    zone
}

fn closed(fields: &mut Fields<'_, '_, '_>) -> Vec<String> {
    let mut closed = Vec::new();
    for (written, place) in fields.list("closed") {
        match read_date(&written) {
            Ok(date) => {
                if date != written {
                    fields.instead(&place, string(&date));
                }
                closed.push(date);
            }
            Err(why) => fields.refuse(&place, why),
        }
    }
    closed.sort_unstable();
    closed.dedup();
    closed
}
