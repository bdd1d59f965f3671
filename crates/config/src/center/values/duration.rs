//! Durations: `30s`, `5 min`, `1h30m`, `1.5 hours`. A number without a unit is invalid.

use jiff::{Span, SpanRelativeTo, Unit};

/// Largest first.
const MILLIS_PER_UNIT: [(&str, u64); 5] =
    [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000), ("ms", 1)];

/// Parses a duration to milliseconds.
#[must_use]
pub fn parse_duration_ms(text: &str) -> Option<u64> {
    let span: Span = text.trim().to_lowercase().parse().ok()?;
    let millis = span.total((Unit::Millisecond, SpanRelativeTo::days_are_24_hours())).ok()?;
    let whole = (0.0..1e15).contains(&millis) && millis.fract() == 0.0;
    whole.then_some(millis as u64)
}

/// Whether the first release reads this spelling.
pub fn is_canonical_duration(text: &str) -> bool {
    let mut rest = text;
    while !rest.is_empty() {
        let number = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let unit = number.find(|c: char| c.is_ascii_digit()).unwrap_or(number.len());
        if number.len() == rest.len() || !MILLIS_PER_UNIT.iter().any(|(name, _)| *name == &number[..unit]) {
            return false;
        }
        rest = &number[unit..];
    }
    !text.is_empty()
}

/// The shortest form with one unit.
#[must_use]
pub fn format_duration_ms(millis: u64) -> String {
    let fits = MILLIS_PER_UNIT.iter().find(|(_, unit)| millis != 0 && millis.is_multiple_of(*unit));
    fits.map_or_else(|| "0s".to_owned(), |(name, unit)| format!("{}{name}", millis / unit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_spellings_are_accepted() {
        for (text, millis) in [
            ("45s", 45_000),
            ("45 s", 45_000),
            ("45sec", 45_000),
            ("2 min", 120_000),
            ("2 Minutes", 120_000),
            ("1h15m", 4_500_000),
            ("1 hour, 15 minutes", 4_500_000),
            ("1.5h", 5_400_000),
            ("1,5 h", 5_400_000),
            ("3 days", 259_200_000),
            ("250ms", 250),
            ("PT20M", 1_200_000),
            (" 7d ", 604_800_000),
            ("0s", 0),
        ] {
            assert_eq!(parse_duration_ms(text), Some(millis), "{text}");
        }
        for text in ["", "5", "m", "-5m", "5 x", "1 month", "99999999999999999999d", "soon"] {
            assert_eq!(parse_duration_ms(text), None, "{text}");
        }
    }

    #[test]
    fn the_canonical_form_is_recognized() {
        for (text, canonical) in
            [("90s", true), ("1h30m", true), ("5 m", false), ("5min", false), ("1.5h", false), ("", false)]
        {
            assert_eq!(is_canonical_duration(text), canonical, "{text}");
        }
    }
}
