//! The text of a workbook's cell.

use std::borrow::Cow;

use calamine::{DataRef, ExcelDateTime};

/// A spreadsheet keeps 15 digits, so a number from here on has lost some.
const EXACT_BELOW: f64 = 1e15;
/// The serial number of the year 10000.
const DATE_SERIAL_MAX: f64 = 2_958_466.0;
const FORMAT_BYTES_MAX: usize = 64;

/// `format` is the cell's number format.
pub(super) fn cell_text<'a>(value: &'a DataRef<'_>, format: &str) -> Cow<'a, str> {
    match value {
        DataRef::Empty => "".into(),
        DataRef::SharedString(text) => Cow::Borrowed(text),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.into(),
        DataRef::Bool(is_set) => is_set.to_string().into(),
        DataRef::Int(whole) => whole.to_string().into(),
        DataRef::Float(value) => number_text(*value, format).into(),
        DataRef::DateTime(value) => time_text(value).into(),
        DataRef::Error(error) => error.to_string().into(),
    }
}

fn number_text(value: f64, format: &str) -> String {
    let rounded = format!("{value:.14E}");
    if value.abs() >= EXACT_BELOW {
        return rounded.replace('E', "E+");
    }
    let plain = rounded.parse().unwrap_or(value).to_string();
    apply_digit_format(&plain, format).unwrap_or(plain)
}

/// Applies a format such as `00000`, `+0` or `"K-"000`, whose zeros and signs belong to an identifier. Formats
/// of amounts, with separators or conditions, give `None`.
fn apply_digit_format(digits: &str, format: &str) -> Option<String> {
    if !crate::cell::is_digits(digits) || format.len() > FORMAT_BYTES_MAX {
        return None;
    }
    // Each symbol, and whether it stands for a digit.
    let mut symbols = Vec::new();
    let mut chars = format.chars();
    while let Some(c) = chars.next() {
        match c {
            '0' | '#' => symbols.push((c, true)),
            '+' | '-' | '(' | ')' | ' ' => symbols.push((c, false)),
            '\\' => symbols.push((chars.next()?, false)),
            '"' => symbols.extend(chars.by_ref().take_while(|c| *c != '"').map(|c| (c, false))),
            _ => return None,
        }
    }
    let first = symbols.iter().position(|(_, is_digit)| *is_digit)?;
    let mut digits = digits.chars().rev();
    let mut reversed = Vec::new();
    for (index, (symbol, is_digit)) in symbols.into_iter().enumerate().rev() {
        reversed.extend(if is_digit {
            digits.next().or((symbol == '0').then_some('0'))
        } else {
            Some(symbol)
        });
        if index == first {
            reversed.extend(digits.by_ref());
        }
    }
    Some(reversed.into_iter().rev().collect())
}

fn time_text(value: &ExcelDateTime) -> String {
    let days = value.as_f64();
    if !(0.0..DATE_SERIAL_MAX).contains(&days) {
        // As a spreadsheet shows it.
        return "#####".to_owned();
    }
    if value.is_duration() || days < 1.0 {
        let seconds = (days * 86_400.0).round() as u64;
        return format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60);
    }
    match value.to_ymd_hms_milli() {
        (year, month, day, 0, 0, 0, _) => format!("{year}-{month:02}-{day:02}"),
        (year, month, day, hour, minute, second, _) => {
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
        }
    }
}
