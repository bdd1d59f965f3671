//! A sparse list of measures and their values.
//!
//! The encoding is the number of entries, the entries in key order, and then the labeled entries up to the
//! end. An entry is a header, the clock value and, if it differs, the business value. The header is twice the
//! distance from the previous key, plus 1 if a business value follows. A key is twice the measure's number,
//! plus 1 for a maximum, so a release can also sum measures that it does not know. A labeled entry is the
//! measure's number, the label and the value.

use crate::reports::Measure;
use crate::reports::encoding::{DecodeError, Reader, put_bytes, put_integer};

/// Which time a duration counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimeBasis {
    /// All elapsed time.
    #[default]
    Clock,
    /// Only the service's opening hours.
    Business,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Entry {
    key: u32,
    clock: u64,
    business: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LabeledEntry {
    number: u16,
    label: Box<str>,
    value: u64,
}

/// Counts, milliseconds and maxima by measure. Zeros are omitted, and sums saturate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Vector {
    /// Sorted by key.
    entries: Vec<Entry>,
    /// Sorted by number and label.
    labeled: Vec<LabeledEntry>,
}

fn key(measure: Measure) -> u32 {
    u32::from(measure.number()) << 1 | u32::from(measure.is_maximum())
}

impl Vector {
    /// Adds a value that is the same in clock and business time. A maximum keeps the larger value.
    pub fn add(&mut self, measure: Measure, value: u64) {
        self.add_timed(measure, value, value);
    }

    /// Adds a duration, or a count that depends on one, in clock time and in business time.
    pub fn add_timed(&mut self, measure: Measure, clock: u64, business: u64) {
        if clock != 0 || business != 0 {
            self.merge_entry(0, Entry { key: key(measure), clock, business });
        }
    }

    /// Adds to the part of a measure that has this label, such as one disposition code.
    pub fn add_labeled(&mut self, measure: Measure, label: &str, value: u64) {
        self.merge_labeled(measure.number(), label, value);
    }

    /// Adds all values of another vector.
    pub fn merge(&mut self, other: &Self) {
        let mut position = 0;
        for entry in &other.entries {
            position = self.merge_entry(position, *entry);
        }
        for labeled in &other.labeled {
            self.merge_labeled(labeled.number, &labeled.label, labeled.value);
        }
    }

    /// Adds an encoded vector without building it first. After an error, a part of it has been added.
    pub fn merge_encoded(&mut self, encoded: &[u8]) -> Result<(), DecodeError> {
        const UNKNOWN: DecodeError = DecodeError("a measure number is out of range");
        let mut reader = Reader(encoded);
        let mut key = 0u32;
        let mut position = 0;
        for _ in 0..reader.integer()? {
            let header = reader.integer()?;
            key = u32::try_from(u64::from(key) + (header >> 1)).map_err(|_| UNKNOWN)?;
            let clock = reader.integer()?;
            let business = if header & 1 == 1 { reader.integer()? } else { clock };
            position = self.merge_entry(position, Entry { key, clock, business });
        }
        while !reader.is_empty() {
            let number = u16::try_from(reader.integer()?).map_err(|_| UNKNOWN)?;
            self.merge_labeled(number, reader.text()?, reader.integer()?);
        }
        Ok(())
    }

    /// Searches from `position` on, and returns the entry's position.
    #[inline]
    fn merge_entry(&mut self, mut position: usize, entry: Entry) -> usize {
        while position < self.entries.len() && self.entries[position].key < entry.key {
            position += 1;
        }
        match self.entries.get_mut(position) {
            Some(existing) if existing.key == entry.key && entry.key & 1 == 1 => {
                existing.clock = existing.clock.max(entry.clock);
                existing.business = existing.business.max(entry.business);
            }
            Some(existing) if existing.key == entry.key => {
                existing.clock = existing.clock.saturating_add(entry.clock);
                existing.business = existing.business.saturating_add(entry.business);
            }
            _ => self.entries.insert(position, entry),
        }
        position
    }

    fn merge_labeled(&mut self, number: u16, label: &str, value: u64) {
        if value == 0 {
            return;
        }
        match self
            .labeled
            .binary_search_by(|existing| (existing.number, &*existing.label).cmp(&(number, label)))
        {
            Ok(position) => self.labeled[position].value = self.labeled[position].value.saturating_add(value),
            Err(position) => {
                self.labeled.insert(position, LabeledEntry { number, label: label.into(), value })
            }
        }
    }

    /// The measure's value, including all of its labeled parts.
    #[must_use]
    pub fn get(&self, measure: Measure, basis: TimeBasis) -> u64 {
        let unlabeled = match (self.entries.binary_search_by_key(&key(measure), |entry| entry.key), basis) {
            (Ok(position), TimeBasis::Clock) => self.entries[position].clock,
            (Ok(position), TimeBasis::Business) => self.entries[position].business,
            (Err(_), _) => 0,
        };
        self.labeled(measure).fold(unlabeled, |sum, (_, value)| sum.saturating_add(value))
    }

    /// The measure's labeled parts, sorted by label.
    pub fn labeled(&self, measure: Measure) -> impl Iterator<Item = (&str, u64)> {
        let number = measure.number();
        self.labeled
            .iter()
            .filter(move |existing| existing.number == number)
            .map(|existing| (&*existing.label, existing.value))
    }

    /// Whether every value is zero.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.labeled.is_empty()
    }

    /// The stored form. Equal vectors have equal bytes.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(1 + 4 * self.entries.len());
        put_integer(&mut out, self.entries.len() as u64);
        let mut previous = 0;
        for entry in &self.entries {
            let differs = entry.business != entry.clock;
            put_integer(&mut out, u64::from(entry.key - previous) << 1 | u64::from(differs));
            put_integer(&mut out, entry.clock);
            if differs {
                put_integer(&mut out, entry.business);
            }
            previous = entry.key;
        }
        for labeled in &self.labeled {
            put_integer(&mut out, u64::from(labeled.number));
            put_bytes(&mut out, labeled.label.as_bytes());
            put_integer(&mut out, labeled.value);
        }
        out
    }

    /// Reads what [`Self::encode`] wrote.
    pub fn decode(encoded: &[u8]) -> Result<Self, DecodeError> {
        let mut vector = Self::default();
        vector.merge_encoded(encoded)?;
        Ok(vector)
    }
}
