//! Sizes: `10MiB`, `256 mb`, `1.5 GB`. A number without a unit is invalid.

/// Largest first. `MB` means `MiB`, as in many databases.
const BYTES_PER_UNIT: [(&str, u64); 5] =
    [("TiB", 1 << 40), ("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10), ("B", 1)];

/// Parses a size to bytes.
#[must_use]
pub fn parse_size(text: &str) -> Option<u64> {
    let text = text.trim().to_lowercase().replace(',', ".");
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit() && c != '.')?);
    let unit = unit.trim_start();
    let named = |(name, _): &&(&str, u64)| {
        let (name, short) = (name.to_lowercase(), &name[..1].to_lowercase());
        unit == name || (name.len() > 1 && (unit == short || unit == format!("{short}b")))
    };
    let (_, factor) = BYTES_PER_UNIT
        .iter()
        .find(named)
        .or(BYTES_PER_UNIT.last().filter(|_| matches!(unit, "byte" | "bytes")))?;
    if let Ok(number) = number.parse::<u64>() {
        return number.checked_mul(*factor);
    }
    let bytes = number.parse::<f64>().ok()? * *factor as f64;
    (bytes.fract() == 0.0 && bytes < 1e15).then_some(bytes as u64)
}

/// The shortest form with one unit.
#[must_use]
pub fn format_size(bytes: u64) -> String {
    let fits = BYTES_PER_UNIT.iter().find(|(_, unit)| bytes != 0 && bytes.is_multiple_of(*unit));
    fits.map_or_else(|| "0B".to_owned(), |(name, unit)| format!("{}{name}", bytes / unit))
}
