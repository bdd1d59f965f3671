//! UTC quarter hours and days, the units in which statistics are stored.

/// A UTC quarter hour, counted from 1970-01-01.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Quarter(pub u32);

/// A UTC day, counted from 1970-01-01.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Day(pub u32);

impl Quarter {
    /// The length in milliseconds.
    pub const MILLIS: u64 = 15 * 60 * 1000;
    /// Quarter hours in a UTC day.
    pub const PER_DAY: u32 = 96;

    /// The quarter hour that contains a time, given in milliseconds since 1970.
    #[must_use]
    pub fn containing(millis: u64) -> Self {
        Self(u32::try_from(millis / Self::MILLIS).unwrap_or(u32::MAX))
    }

    /// The start, in milliseconds since 1970.
    #[must_use]
    pub const fn start_millis(self) -> u64 {
        self.0 as u64 * Self::MILLIS
    }

    /// The following quarter hour.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// The UTC day that contains it.
    #[must_use]
    pub const fn day(self) -> Day {
        Day(self.0 / Self::PER_DAY)
    }

    /// The position in its UTC day, from 0 to 95.
    #[must_use]
    pub const fn index_in_day(self) -> u8 {
        (self.0 % Self::PER_DAY) as u8
    }
}

impl Day {
    /// The quarter hour at a position from 0 to 95.
    #[must_use]
    pub const fn quarter(self, index: u8) -> Quarter {
        Quarter(self.0.saturating_mul(Quarter::PER_DAY).saturating_add(index as u32))
    }

    /// All 96 quarter hours, in order.
    pub fn quarters(self) -> impl DoubleEndedIterator<Item = Quarter> {
        (0..Quarter::PER_DAY as u8).map(move |index| self.quarter(index))
    }

    /// The number of its seven-day period, which is not a calendar week.
    #[must_use]
    pub const fn week(self) -> u32 {
        self.0 / 7
    }
}
