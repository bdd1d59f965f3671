//! Booleans, integers, durations and sizes.

use std::ops::RangeInclusive;

use holdfast_text::normalize::fold_name;
use toml::de::DeValue;

use crate::center::reader::format::Format;
use crate::center::reader::input::Input;
use crate::center::reader::shape::Shape;
use crate::center::reader::written::{ExportedValue, toml_string};
use crate::center::values::{
    format_duration_ms, format_size, is_canonical_duration, parse_duration_ms, parse_size,
};

/// In milliseconds.
pub const SECOND_MS: u64 = 1_000;
/// In milliseconds.
pub const MINUTE_MS: u64 = 60 * SECOND_MS;
/// In milliseconds.
pub const HOUR_MS: u64 = 60 * MINUTE_MS;

/// A Boolean, or a word such as `"yes"`.
pub struct Flag;

impl Format for Flag {
    type Value = bool;

    fn read(&self, input: &mut Input<'_>) -> Option<bool> {
        let flag = match input.value.as_str().map(fold_name).as_deref() {
            Some("true" | "yes") => true,
            Some("false" | "no") => false,
            _ => return input.value.as_bool().or_else(|| input.wrong_type("true or false")),
        };
        input.replace_with(flag.to_string());
        Some(flag)
    }

    fn write(&self, value: &bool) -> ExportedValue {
        ExportedValue::plain(value)
    }

    fn shape(&self) -> Shape {
        Shape::Flag
    }
}

/// An integer, with or without quotes.
pub struct Integer<T>(pub RangeInclusive<T>);

impl<T: Copy + Into<i64>> Integer<T> {
    fn range(&self) -> RangeInclusive<i64> {
        (*self.0.start()).into()..=(*self.0.end()).into()
    }
}

impl<T: Copy + Into<i64> + TryFrom<i64>> Format for Integer<T> {
    type Value = T;

    fn read(&self, input: &mut Input<'_>) -> Option<T> {
        let number = match input.value {
            DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix()).ok(),
            DeValue::String(text) => text.trim().parse().ok(),
            _ => None,
        };
        let Some(number) = number.filter(|number| self.range().contains(number)) else {
            let (from, to) = self.range().into_inner();
            return input.invalid(format!("must be an integer from {from} to {to}, not {}", input.excerpt()));
        };
        if input.value.is_str() {
            input.replace_with(number.to_string());
        }
        T::try_from(number).ok()
    }

    fn write(&self, value: &T) -> ExportedValue {
        ExportedValue::plain(Into::<i64>::into(*value))
    }

    fn shape(&self) -> Shape {
        Shape::Integer(self.range())
    }
}

/// A duration, as milliseconds.
pub struct Duration(pub RangeInclusive<u64>);

impl Format for Duration {
    type Value = u64;

    fn read(&self, input: &mut Input<'_>) -> Option<u64> {
        let text = input.value.as_str().unwrap_or_default();
        let Some(millis) = parse_duration_ms(text).filter(|millis| self.0.contains(millis)) else {
            let from = format_duration_ms(*self.0.start());
            let to = format_duration_ms(*self.0.end());
            let found = input.excerpt();
            let examples = "\"30s\", \"5m\", \"24h\" or \"1h30m\"";
            return input
                .invalid(format!("must be a duration from {from} to {to}, such as {examples}, not {found}"));
        };
        if !is_canonical_duration(text) {
            input.replace_with(toml_string(&format_duration_ms(millis)));
        }
        Some(millis)
    }

    fn write(&self, millis: &u64) -> ExportedValue {
        ExportedValue::text(&format_duration_ms(*millis))
    }

    fn shape(&self) -> Shape {
        Shape::Duration(self.0.clone())
    }
}

/// A size, as bytes.
pub struct Size(pub RangeInclusive<u64>);

impl Format for Size {
    type Value = u64;

    fn read(&self, input: &mut Input<'_>) -> Option<u64> {
        input.value.as_str().and_then(parse_size).filter(|bytes| self.0.contains(bytes)).or_else(|| {
            let from = format_size(*self.0.start());
            let to = format_size(*self.0.end());
            let found = input.excerpt();
            input.invalid(format!("must be a size from {from} to {to}, such as \"10MiB\", not {found}"))
        })
    }

    fn write(&self, bytes: &u64) -> ExportedValue {
        ExportedValue::text(&format_size(*bytes))
    }

    fn shape(&self) -> Shape {
        Shape::Size(self.0.clone())
    }
}

/// A duration, or a word such as `"off"` that stands for a special value.
pub struct DurationOrWord(pub Duration, pub &'static str, pub u64);

impl Format for DurationOrWord {
    type Value = u64;

    fn read(&self, input: &mut Input<'_>) -> Option<u64> {
        let is_word = input.value.as_str().is_some_and(|text| text.trim().eq_ignore_ascii_case(self.1));
        if is_word { Some(self.2) } else { self.0.read(input) }
    }

    fn write(&self, value: &u64) -> ExportedValue {
        if *value == self.2 { ExportedValue::text(self.1) } else { self.0.write(value) }
    }

    fn shape(&self) -> Shape {
        Shape::OrWord(Box::new(self.0.shape()), self.1)
    }
}
