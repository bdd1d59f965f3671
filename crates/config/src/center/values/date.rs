//! Dates.

/// The date in canonical form, `2026-12-25`.
///
/// # Errors
/// What to write instead.
pub fn read_date(text: &str) -> Result<String, String> {
    let date = text.trim().parse::<jiff::civil::Date>().map(|date| date.to_string());
    date.map_err(|_| format!("\"{text}\" is not a date: write year, month and day, such as \"2026-12-25\""))
}
