//! Recognizes what spreadsheets make of a string of digits that they take for a number.

/// The digits of `20577.0` or `20,577.00`, with any thousands separators still in place.
#[must_use]
pub fn without_zero_fraction(text: &str) -> Option<&str> {
    let (whole, fraction) = text.rsplit_once(['.', ','])?;
    let point = &text[whole.len()..=whole.len()];
    let is_number = is_whole_number(whole) || (ungrouped(whole).is_some() && !whole.contains(point));
    // `1.000` could be a thousand.
    (is_number && matches!(fraction, "0" | "00")).then_some(whole)
}

/// The digits of a number with thousands separators: `20,577`, `20.577`, `20 577`, `20'577` or `1,20,577`.
#[must_use]
pub fn ungrouped(text: &str) -> Option<String> {
    let separator = text.chars().find(|c| matches!(c, ',' | '.' | ' ' | '\'' | '’'))?;
    let lengths: Vec<usize> = text.split(separator).map(str::len).collect();
    let [1..=3, middle @ .., 3] = &lengths[..] else { return None };
    let has_groups_of = |size: usize| middle.iter().all(|length| *length == size);
    let is_grouped = has_groups_of(3) || (separator == ',' && has_groups_of(2));
    Some(text.replace(separator, "")).filter(|digits| is_grouped && is_whole_number(digits))
}

/// The digits of a whole number in any of these formats.
#[must_use]
pub fn digits(text: &str) -> Option<String> {
    let whole = without_zero_fraction(text).unwrap_or(text);
    if is_whole_number(whole) { Some(whole.to_owned()) } else { ungrouped(whole) }
}

/// The common formats of a whole number, starting with its plain digits; empty for any other text.
#[must_use]
pub fn formats(text: &str) -> Vec<String> {
    let Some(digits) = digits(text) else { return Vec::new() };
    let groups: Vec<_> = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
    let mut formats =
        vec![digits.clone(), groups.join(","), groups.join("."), groups.join(" "), format!("{digits}.0")];
    formats.dedup();
    formats
}

/// Whether a long number has lost digits, as in `4,91512E+11`.
#[must_use]
pub fn is_rounded(text: &str) -> bool {
    let Some((mantissa, exponent)) = text.split_once(['e', 'E']) else { return false };
    let signed = exponent.strip_prefix('+');
    match mantissa.split_once(['.', ',']) {
        Some((whole, fraction)) => [whole, fraction, signed.unwrap_or(exponent)].into_iter().all(is_digits),
        None => mantissa.len() == 1 && is_digits(mantissa) && signed.is_some_and(is_digits),
    }
}

/// Spreadsheets drop leading zeros, so a text that has one was never a number.
fn is_whole_number(text: &str) -> bool {
    is_digits(text) && !text.starts_with('0')
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
