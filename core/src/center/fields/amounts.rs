//! Keys whose values have a unit: durations and sizes. Never knows what they are for.

use std::ops::RangeInclusive;

use super::{Fields, string};
use crate::center::values::{is_plain_duration, read_duration, read_size, write_duration, write_size};

impl Fields<'_, '_, '_> {
    /// Milliseconds of a duration within `range`.
    pub(in crate::center) fn duration(
        &mut self,
        key: &'static str,
        range: RangeInclusive<u64>,
        otherwise: u64,
    ) -> u64 {
        let Some((value, place)) = self.take(key) else { return otherwise };
        let text = value.get_ref().as_str().unwrap_or_default();
        let Some(millis) = read_duration(text).filter(|millis| range.contains(millis)) else {
            let (from, to) = (write_duration(*range.start()), write_duration(*range.end()));
            let shown = self.shown(&place);
            let message = format!(
                "must be a duration from {from} to {to}, such as \"30s\", \"5m\", \"24h\" or \"1h30m\", not {shown}"
            );
            self.reading.note(&place, message);
            return otherwise;
        };
        if !is_plain_duration(text) {
            self.instead(&place, string(&write_duration(millis)));
        }
        millis
    }

    /// The same of a duration that may be left out.
    pub(in crate::center) fn optional_duration(
        &mut self,
        key: &'static str,
        range: RangeInclusive<u64>,
    ) -> Option<u64> {
        self.taken.insert(key);
        self.table.get(key)?;
        let least = *range.start();
        Some(self.duration(key, range, least))
    }

    /// Bytes of a size within `range`.
    pub(in crate::center) fn size(
        &mut self,
        key: &'static str,
        range: RangeInclusive<u64>,
        otherwise: u64,
    ) -> u64 {
        let Some((value, place)) = self.take(key) else { return otherwise };
        let text = value.get_ref().as_str().unwrap_or_default();
        let Some(bytes) = read_size(text).filter(|bytes| range.contains(bytes)) else {
            let (from, to) = (write_size(*range.start()), write_size(*range.end()));
            let shown = self.shown(&place);
            let message = format!("must be a size from {from} to {to}, such as \"10MiB\", not {shown}");
            self.reading.note(&place, message);
            return otherwise;
        };
        bytes
    }
}
