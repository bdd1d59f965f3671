//! Timestamps in the API: RFC 3339 in UTC, with milliseconds. Every event and response contains a timestamp,
//! so this module has its own fast formatter.

use holdfast_base::types::Time;
use jiff::tz::TimeZone;
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

const DAY: u64 = 86_400_000;
/// 9999-12-31T23:59:59.999Z, the latest time that the format can represent.
const LAST: u64 = 253_402_300_799_999;

/// A time in RFC 3339 format, in UTC with milliseconds.
#[derive(Clone, Copy, Debug, ToSchema)]
#[schema(as = Timestamp, value_type = String, format = DateTime)]
pub struct Moment(pub Time);

impl Moment {
    /// The timestamp as 24 ASCII characters.
    #[must_use]
    pub fn text(self) -> [u8; 24] {
        let millis = self.0.0.min(LAST);
        let (year, month, day) = civil(millis / DAY);
        let rest = millis % DAY;
        let mut out = *b"0000-00-00T00:00:00.000Z";
        digits(&mut out[0..4], year);
        digits(&mut out[5..7], month);
        digits(&mut out[8..10], day);
        digits(&mut out[11..13], rest / 3_600_000);
        digits(&mut out[14..16], rest / 60_000 % 60);
        digits(&mut out[17..19], rest / 1_000 % 60);
        digits(&mut out[20..23], rest % 1_000);
        out
    }
}

impl std::fmt::Display for Moment {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(std::str::from_utf8(&self.text()).unwrap_or_default())
    }
}

impl Serialize for Moment {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(std::str::from_utf8(&self.text()).unwrap_or_default())
    }
}

/// Parses RFC 3339 leniently: a space may replace the `T`, and the seconds and the offset are optional. The
/// default offset is UTC, and a date alone means the start of that day. Returns `None` for invalid input and
/// for times before 1970.
#[must_use]
pub fn parse(text: &str) -> Option<Time> {
    parse_in(text, &TimeZone::UTC, false)
}

/// Like [`parse`], but a date alone means the end of that day.
#[must_use]
pub fn parse_end(text: &str) -> Option<Time> {
    parse_in(text, &TimeZone::UTC, true)
}

/// Like [`parse`], but `zone` replaces UTC as the default time zone. If `is_end` is true, a date alone means
/// the end of that day.
#[must_use]
pub fn parse_in(text: &str, zone: &TimeZone, is_end: bool) -> Option<Time> {
    let text = text.trim().to_ascii_uppercase().replace(" UTC", "Z").replace(" GMT", "Z");
    let time = |stamp: jiff::Timestamp| u64::try_from(stamp.as_millisecond()).ok().map(Time);
    if let Ok(stamp) = text.parse() {
        return time(stamp);
    }
    let in_zone = |local| time(zone.to_timestamp(local).ok()?);
    let local: jiff::civil::DateTime = text.parse().ok()?;
    let start = in_zone(local)?;
    if is_end && !text.contains(':') && text.len() <= 10 {
        // The last representable day has no successor.
        return Some(local.tomorrow().ok().and_then(in_zone).unwrap_or(start.plus(DAY)));
    }
    Some(start)
}

fn digits(into: &mut [u8], mut number: u64) {
    for place in into.iter_mut().rev() {
        *place = b'0' + u8::try_from(number % 10).unwrap_or(0);
        number /= 10;
    }
}

/// Converts days since 1970 to a year, month and day (H. Hinnant's `civil_from_days`).
fn civil(days: u64) -> (u64, u64, u64) {
    let z = days + 719_468;
    let era = z / 146_097;
    let of_era = z % 146_097;
    let year_of_era = (of_era - of_era / 1_460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    let march = (5 * of_year + 2) / 153;
    let day = of_year - (153 * march + 2) / 5 + 1;
    let month = if march < 10 { march + 3 } else { march - 9 };
    let year = year_of_era + era * 400 + u64::from(month <= 2);
    (year, month, day)
}
