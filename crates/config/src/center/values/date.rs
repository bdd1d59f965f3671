//! Dates: `2026-12-25`, and other common spellings. An ambiguous date is rejected.

use jiff::civil::Date;

const MONTHS: [&str; 12] = [
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
];

/// The date in canonical form, `2026-12-25`.
///
/// # Errors
/// Why it is invalid, and what to write.
pub fn read_date(text: &str) -> Result<String, String> {
    let text = text.trim();
    // Ignore a time of day, which a TOML date or a spreadsheet may add.
    let day = text.split_once(['T', 't']).filter(|(day, _)| day.len() == 10).map_or(text, |(day, _)| day);
    let parts: Vec<&str> =
        day.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty()).collect();
    let dates = match parts[..] {
        [year, month, day] if year.len() == 4 => vec![date(year, month, day)],
        [one, two, year] if one.starts_with(|c: char| c.is_alphabetic()) => vec![date(year, one, two)],
        // The day comes first with dots, and before the name of a month.
        [day, month, year] if text.contains('.') || month.starts_with(|c: char| c.is_alphabetic()) => {
            vec![date(year, month, day)]
        }
        [one, two, year] => vec![date(year, two, one), date(year, one, two)],
        _ => Vec::new(),
    };
    let mut dates: Vec<Date> = dates.into_iter().flatten().collect();
    dates.dedup();
    match dates[..] {
        [date] => Ok(date.to_string()),
        [one, two] => Err(format!("\"{text}\" is ambiguous: write {one} or {two}")),
        _ => Err(format!("\"{text}\" is not a date: write year, month and day, such as \"2026-12-25\"")),
    }
}

fn date(year: &str, month: &str, day: &str) -> Option<Date> {
    let year = match year.len() {
        2 => 2_000 + year.parse::<i16>().ok()?,
        4 => year.parse().ok()?,
        _ => return None,
    };
    let named = month.to_lowercase();
    let named = MONTHS.iter().position(|name| named.len() >= 3 && name.starts_with(&named));
    let month = named.map_or_else(|| month.parse().ok(), |at| i8::try_from(at + 1).ok())?;
    let day = day.trim_end_matches(|c: char| c.is_alphabetic()).parse().ok()?;
    Date::new(year, month, day).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_spellings_are_accepted() {
        for text in [
            "2027-05-17",
            "2027/5/17",
            "2027.05.17",
            "17.05.2027",
            "17.5.27",
            "17/05/2027",
            "05/17/2027",
            "17 May 2027",
            "May 17th, 2027",
            "2027-05-17T00:00:00Z",
        ] {
            assert_eq!(read_date(text).as_deref(), Ok("2027-05-17"), "{text}");
        }
        assert_eq!(read_date("04/04/2027").as_deref(), Ok("2027-04-04"), "both readings are the same");
    }

    #[test]
    fn ambiguous_and_invalid_dates_get_a_suggestion() {
        assert_eq!(
            read_date("03/04/2027").unwrap_err(),
            "\"03/04/2027\" is ambiguous: write 2027-04-03 or 2027-03-04"
        );
        for text in ["", "2027-02-30", "17.05.", "Whitsun", "2027"] {
            assert!(
                read_date(text).unwrap_err().contains("is not a date: write year, month and day"),
                "{text}"
            );
        }
    }
}
