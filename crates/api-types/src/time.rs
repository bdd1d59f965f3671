//! Timestamps in the API: RFC 3339 in UTC, with milliseconds.

use holdfast_base::types::Time;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

const DAY_MS: u64 = 86_400_000;

/// A time in RFC 3339 format, in UTC with milliseconds.
#[derive(Clone, Copy, Debug, ToSchema)]
#[schema(as = Timestamp, value_type = String, format = DateTime)]
pub struct Moment(pub Time);

impl std::fmt::Display for Moment {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let time = i64::try_from(self.0.0).ok().and_then(|millis| Timestamp::from_millisecond(millis).ok());
        write!(f, "{:.3}", time.unwrap_or(Timestamp::MAX))
    }
}

impl Serialize for Moment {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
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
    let time = |stamp: Timestamp| u64::try_from(stamp.as_millisecond()).ok().map(Time);
    if let Ok(stamp) = text.parse() {
        return time(stamp);
    }
    let in_zone = |local| time(zone.to_timestamp(local).ok()?);
    let local: jiff::civil::DateTime = text.parse().ok()?;
    let start = in_zone(local)?;
    if is_end && !text.contains(':') && text.len() <= 10 {
        // The last representable day has no successor.
        return Some(local.tomorrow().ok().and_then(in_zone).unwrap_or(start.plus(DAY_MS)));
    }
    Some(start)
}
