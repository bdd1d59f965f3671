//! The keys of rollup rows.

use std::fmt;

use bytes::Bytes;

use super::Range;
use crate::reports::encoding::{DecodeError, Reader, put_bytes};
use crate::reports::{Day, Dimension};

/// Partitions per day for the agents' quarter-hour rollups. Part of the stored format.
const AGENT_BUCKETS: u8 = 8;

/// The two kinds of rollup row. Both cover one UTC day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Resolution {
    /// One vector for each quarter hour that has any figures.
    QuarterHour,
    /// The sum of those vectors.
    Daily,
}

/// What a rollup sums.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RollupKey {
    pub dimension: Dimension,
    /// In a multivalued dimension, the empty string counts everything that has any value once.
    pub value: String,
    /// The unit that controls access.
    pub unit: String,
}

impl fmt::Display for RollupKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {:?} in unit {:?}", self.dimension.name(), self.value, self.unit)
    }
}

impl RollupKey {
    pub(crate) fn partition(&self, resolution: Resolution, day: Day) -> Bytes {
        partition(resolution, self.dimension, day, bucket(resolution, self.dimension, &self.value))
    }

    pub(crate) fn clustering(&self, day: Day) -> Bytes {
        [&value_prefix(day, &self.value), self.unit.as_bytes()].concat().into()
    }
}

/// The day, value and unit of a rollup row.
pub(crate) fn parse_clustering(key: &[u8]) -> Result<(Day, &str, &str), DecodeError> {
    const INVALID: DecodeError = DecodeError("its key is malformed");
    let (day, rest) = key.split_first_chunk().ok_or(INVALID)?;
    let mut reader = Reader(rest);
    let value = reader.text()?;
    Ok((Day(u32::from_be_bytes(*day)), value, std::str::from_utf8(reader.0).map_err(|_| INVALID)?))
}

fn value_prefix(day: Day, value: &str) -> Vec<u8> {
    let mut key = day.0.to_be_bytes().to_vec();
    put_bytes(&mut key, value.as_bytes());
    key
}

fn bucket_count(resolution: Resolution, dimension: Dimension) -> u8 {
    if resolution == Resolution::QuarterHour && dimension == Dimension::Agent { AGENT_BUCKETS } else { 1 }
}

fn bucket(resolution: Resolution, dimension: Dimension, value: &str) -> u8 {
    (xxhash_rust::xxh3::xxh3_64(value.as_bytes()) % u64::from(bucket_count(resolution, dimension))) as u8
}

/// The number of the day or week whose rows share a partition.
pub(crate) fn partition_period(resolution: Resolution, dimension: Dimension, day: Day) -> u32 {
    if resolution == Resolution::Daily || dimension == Dimension::Unit { day.week() } else { day.0 }
}

fn partition(resolution: Resolution, dimension: Dimension, day: Day, bucket: u8) -> Bytes {
    let period = partition_period(resolution, dimension, day).to_be_bytes();
    match resolution {
        Resolution::QuarterHour => [&[b'q', dimension as u8][..], &period, &[bucket]].concat().into(),
        Resolution::Daily => [&[b'd', dimension as u8][..], &period].concat().into(),
    }
}

/// The rows of all values from `first` to `last` inclusive, which are in the same [`partition_period`].
pub(crate) fn days_ranges(
    resolution: Resolution,
    dimension: Dimension,
    first: Day,
    last: Day,
) -> impl Iterator<Item = Range> + use<> {
    (0..bucket_count(resolution, dimension)).map(move |bucket| Range {
        partition: partition(resolution, dimension, first, bucket),
        from: first.0.to_be_bytes().to_vec().into(),
        to: Some(last.0.saturating_add(1).to_be_bytes().to_vec().into()),
    })
}

/// The rows of one value on one day, in all units.
pub(crate) fn value_range(resolution: Resolution, dimension: Dimension, day: Day, value: &str) -> Range {
    let prefix = value_prefix(day, value);
    Range {
        partition: partition(resolution, dimension, day, bucket(resolution, dimension, value)),
        // UTF-8 never contains this byte, so it sorts after every unit.
        to: Some([&prefix[..], &[0xff]].concat().into()),
        from: prefix.into(),
    }
}
