//! Sums interval rows into rollups.
//!
//! A rollup's body is a version byte followed by pairs of a position and a length-prefixed vector. The
//! position is the quarter hour's index in its day; a daily rollup has at most one pair, at position 0.

use std::collections::BTreeMap;
use std::pin::pin;

use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use holdfast_base::types::JournalId;
use holdfast_store::rows::{Mutation, ReadError, Row, Rows, Table};

use super::entry_or_default;
use super::intervals::read_intervals;
use super::keys::{self, Resolution, RollupKey};
use crate::reports::encoding::{DecodeError, Reader, put_bytes};
use crate::reports::{Day, Dimension, IntervalRow, Quarter, Vector};

const VERSION: u8 = 1;
const EMPTY_BODY: Bytes = Bytes::from_static(&[VERSION]);

/// Reads in flight while a day is read or summed.
const CONCURRENT_READS: usize = 4;

/// The positions and encoded vectors in a rollup's body.
pub(crate) fn decode(body: &[u8]) -> Result<Vec<(u8, &[u8])>, DecodeError> {
    let mut reader = Reader::versioned(body, VERSION)?;
    let mut vectors = Vec::new();
    while !reader.is_empty() {
        let position = reader.byte()?;
        if u32::from(position) >= Quarter::PER_DAY {
            return Err(DecodeError("a quarter hour is outside its day"));
        }
        vectors.push((position, reader.bytes()?));
    }
    Ok(vectors)
}

fn encode<'a>(vectors: impl Iterator<Item = (u8, &'a [u8])>) -> Bytes {
    let mut body = vec![VERSION];
    for (position, vector) in vectors {
        body.push(position);
        put_bytes(&mut body, vector);
    }
    body.into()
}

/// The sums of one quarter hour's interval rows.
#[derive(Clone, Debug, Default)]
struct QuarterSums {
    /// By unit, dimension and value. The nesting allows lookups without allocating a key.
    units: BTreeMap<String, BTreeMap<Dimension, BTreeMap<String, Vector>>>,
}

impl QuarterSums {
    /// Adds each vector of the row under each of its dimension values.
    fn add(&mut self, row: &IntervalRow) {
        for (dimensions, vector) in row.cells() {
            let unit = entry_or_default(&mut self.units, &dimensions.unit);
            let applies = |each: &Dimension| each.is_multivalued() == dimensions.is_conversation_total();
            for dimension in Dimension::ALL.into_iter().filter(applies) {
                let values = dimensions.values(dimension);
                let any = (dimension.is_multivalued() && !values.is_empty()).then_some("");
                for value in values.iter().map(String::as_str).chain(any) {
                    entry_or_default(unit.entry(dimension).or_default(), value).merge(vector);
                }
            }
        }
    }

    fn into_rollups(self) -> Vec<(RollupKey, Vector)> {
        let mut rollups = Vec::new();
        for (unit, dimensions) in self.units {
            for (dimension, values) in dimensions {
                let keyed = |(value, vector)| (RollupKey { dimension, value, unit: unit.clone() }, vector);
                rollups.extend(values.into_iter().map(keyed));
            }
        }
        rollups
    }
}

/// A rollup row whose stored body differs from the sum of its interval rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RollupChange {
    pub key: RollupKey,
    pub resolution: Resolution,
    pub day: Day,
    body: Bytes,
}

impl RollupChange {
    /// The write that corrects the row.
    #[must_use]
    pub fn mutation(&self, timestamp: i64) -> Mutation {
        Mutation::Put {
            table: Table::Statistics,
            partition: self.key.partition(self.resolution, self.day),
            clustering: self.key.clustering(self.day),
            value: self.body.clone(),
            timestamp,
        }
    }
}

/// One key's two rows.
#[derive(Clone, Debug)]
struct Series {
    /// The encoded vectors that the quarter-hour row should hold.
    vectors: BTreeMap<u8, Bytes>,
    stored_quarters: Bytes,
    stored_daily: Bytes,
    /// Whether the stored bodies are known to match `vectors`.
    is_verified: bool,
}

impl Default for Series {
    fn default() -> Self {
        Self {
            vectors: BTreeMap::new(),
            stored_quarters: EMPTY_BODY,
            stored_daily: EMPTY_BODY,
            is_verified: false,
        }
    }
}

impl Series {
    fn load(&mut self, body: Bytes) -> Result<(), DecodeError> {
        self.stored_quarters = body.clone();
        let mut sum = Vector::default();
        for (position, vector) in decode(&body)? {
            sum.merge_encoded(vector)?;
            self.vectors.insert(position, body.slice_ref(vector));
        }
        Ok(())
    }

    fn daily_body(&self) -> Bytes {
        let mut sum = Vector::default();
        for vector in self.vectors.values() {
            sum.merge_encoded(vector).expect("the vector was encoded here, or decoded when it was read");
        }
        if sum.is_empty() { EMPTY_BODY } else { encode([(0, &sum.encode()[..])].into_iter()) }
    }
}

/// The encoded interval rows of one quarter hour.
type EncodedRows = BTreeMap<JournalId, Bytes>;

/// The only writer's copy of the interval rows of the newest quarter hours. Nearly every pass sums them, and
/// reading them each time would cost the store the square of the traffic.
#[derive(Default)]
pub(crate) struct RecentIntervals {
    quarters: BTreeMap<Quarter, EncodedRows>,
}

impl RecentIntervals {
    const QUARTERS_MAX: usize = 4;

    /// Must be called for every interval row that is written.
    pub(crate) fn record_write(&mut self, quarter: Quarter, journal: &JournalId, row: &Bytes) {
        if let Some(rows) = self.quarters.get_mut(&quarter) {
            rows.insert(journal.clone(), row.clone());
        }
    }

    fn keep(&mut self, quarter: Quarter, rows: EncodedRows) {
        self.quarters.insert(quarter, rows);
        if self.quarters.len() > Self::QUARTERS_MAX {
            self.quarters.pop_first();
        }
    }
}

async fn cached_or_read(
    rows: &dyn Rows,
    quarter: Quarter,
    cached: Option<EncodedRows>,
) -> Result<(Quarter, EncodedRows), ReadError> {
    match cached {
        Some(cached) => Ok((quarter, cached)),
        None => Ok((quarter, read_intervals(rows, quarter).await?.into_iter().collect())),
    }
}

/// All rollups of one UTC day. A pass reads them once, refreshes the affected quarter hours, and then writes
/// each changed row once. The only writer may keep the value for its next pass if all changes were stored.
#[derive(Clone, Debug)]
pub struct DayRollups {
    day: Day,
    series: BTreeMap<RollupKey, Series>,
    /// A stored row cannot be decoded, so the whole day must be summed again.
    is_damaged: bool,
}

impl DayRollups {
    /// A day without stored rollups.
    #[must_use]
    pub const fn empty(day: Day) -> Self {
        Self { day, series: BTreeMap::new(), is_damaged: false }
    }

    /// Reads the stored rollups, in 23 range reads.
    pub async fn read(rows: &dyn Rows, day: Day) -> Result<Self, ReadError> {
        let mut reads = Vec::new();
        for resolution in [Resolution::QuarterHour, Resolution::Daily] {
            for dimension in Dimension::ALL {
                reads.extend(keys::days_ranges(resolution, dimension, day, day).map(|range| async move {
                    range.read_all(rows).await.map(|found| (resolution, dimension, found))
                }));
            }
        }
        let mut reads = pin!(stream::iter(reads).buffered(CONCURRENT_READS));
        let mut rollups = Self::empty(day);
        while let Some((resolution, dimension, found)) = reads.try_next().await? {
            for row in found {
                rollups.load(resolution, dimension, row)?;
            }
        }
        Ok(rollups)
    }

    fn load(&mut self, resolution: Resolution, dimension: Dimension, row: Row) -> Result<(), ReadError> {
        let (_, value, unit) =
            keys::parse_clustering(&row.clustering).map_err(|error| ReadError(error.to_string()))?;
        let key = RollupKey { dimension, value: value.to_owned(), unit: unit.to_owned() };
        let series = self.series.entry(key).or_default();
        match resolution {
            Resolution::QuarterHour => self.is_damaged |= series.load(row.value).is_err(),
            Resolution::Daily => series.stored_daily = row.value,
        }
        Ok(())
    }

    /// Sums quarter hours of this day again from their stored interval rows, or the whole day if one of its
    /// rollups is damaged. Returns the interval rows that cannot be decoded, which count as empty.
    pub async fn refresh(
        &mut self,
        rows: &dyn Rows,
        quarters: &[Quarter],
    ) -> Result<Vec<(Quarter, JournalId)>, ReadError> {
        self.refresh_with(rows, quarters, &mut RecentIntervals::default()).await
    }

    /// Like [`Self::refresh`], but reads only the quarter hours that `recent` lacks.
    pub(crate) async fn refresh_with(
        &mut self,
        rows: &dyn Rows,
        quarters: &[Quarter],
        recent: &mut RecentIntervals,
    ) -> Result<Vec<(Quarter, JournalId)>, ReadError> {
        let mut reads = Vec::new();
        for quarter in self.day.quarters().filter(|quarter| self.is_damaged || quarters.contains(quarter)) {
            reads.push(cached_or_read(rows, quarter, recent.quarters.remove(&quarter)));
        }
        let mut reads = pin!(stream::iter(reads).buffered(CONCURRENT_READS));
        let mut undecodable = Vec::new();
        while let Some((quarter, found)) = reads.try_next().await? {
            let mut sums = QuarterSums::default();
            for (journal, body) in &found {
                match IntervalRow::decode(body) {
                    Ok(row) => sums.add(&row),
                    Err(_) => undecodable.push((quarter, journal.clone())),
                }
                tokio::task::consume_budget().await;
            }
            self.replace(quarter, sums);
            recent.keep(quarter, found);
        }
        self.is_damaged = false;
        Ok(undecodable)
    }

    /// Replaces everything in one quarter hour of this day.
    ///
    /// # Panics
    /// If the quarter hour is in another day.
    fn replace(&mut self, quarter: Quarter, sums: QuarterSums) {
        assert_eq!(quarter.day(), self.day, "the quarter hour must be in this day");
        let position = quarter.index_in_day();
        for series in self.series.values_mut() {
            series.is_verified &= series.vectors.remove(&position).is_none();
        }
        for (key, vector) in sums.into_rollups() {
            let series = self.series.entry(key).or_default();
            series.vectors.insert(position, vector.encode().into());
            series.is_verified = false;
        }
    }

    /// The rows that differ from the stored ones, which from now on count as stored. This includes a daily
    /// row that an interrupted pass left behind its quarter-hour row.
    pub fn take_changes(&mut self) -> Vec<RollupChange> {
        let mut changes = Vec::new();
        for (key, series) in self.series.iter_mut().filter(|(_, series)| !series.is_verified) {
            let quarters = encode(series.vectors.iter().map(|(position, vector)| (*position, &vector[..])));
            let daily = series.daily_body();
            for (resolution, body, stored) in [
                (Resolution::QuarterHour, quarters, &mut series.stored_quarters),
                (Resolution::Daily, daily, &mut series.stored_daily),
            ] {
                if body != *stored {
                    stored.clone_from(&body);
                    changes.push(RollupChange { key: key.clone(), resolution, day: self.day, body });
                }
            }
            series.is_verified = true;
        }
        changes
    }
}
