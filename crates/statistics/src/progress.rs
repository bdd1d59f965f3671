//! How far the maintenance jobs have come. Any node reads these rows.
//!
//! | Row | Partition key | Clustering key | Body |
//! |---|---|---|---|
//! | Progress | `p` | The job's name | Defined by the job |
//! | Revision | `v` | UTC day | The timestamp of the last pass that changed the day's rows |

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_store::changes::FeedCursor;
use holdfast_store::rows::{Mutation, ReadError, Rows, Table};

use crate::maintenance::walk::{Walk, WalkPurpose};
use crate::reports::Day;
use crate::reports::encoding::{DecodeError, Reader, put_bytes, put_integer};
use crate::rows::{Range, key_after};
use crate::stored::read_u32;

const PROGRESS: Bytes = Bytes::from_static(b"p");
const REVISIONS: Bytes = Bytes::from_static(b"v");
const JOB: &str = "statistics";
const VERSION: u8 = 1;

/// How current the statistics are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Status {
    /// The changes that were announced before this time are counted. `None` before the first pass.
    pub as_of: Option<Time>,
    /// Whether earlier conversations or agent time may still be missing.
    pub is_backfilling: bool,
}

/// The status after the last completed pass.
pub async fn status(rows: &dyn Rows) -> Result<Status, ReadError> {
    let progress = Progress::read(rows).await?;
    Ok(Status {
        as_of: progress.as_ref().map(|progress| progress.as_of),
        is_backfilling: progress.is_none_or(|progress| progress.purpose() == Some(WalkPurpose::Backfill)),
    })
}

/// For each UTC day from `first` to `last` that has rows, a number that changes whenever its interval rows or
/// their summaries change. A reader takes it before it reads the rows. It is negative while a pass is writing
/// them, and changes again when that pass completes.
pub async fn day_revisions(rows: &dyn Rows, first: Day, last: Day) -> Result<BTreeMap<Day, i64>, ReadError> {
    let completed = Progress::read(rows).await?.map_or(0, |progress| progress.stamp);
    let from = day_key(first);
    let to = Some(key_after(&day_key(last)));
    let found = Range { partition: REVISIONS, from, to }.read_all(rows).await?;
    let revisions = found.iter().filter_map(|row| {
        let day = Day(u32::from_be_bytes(*row.clustering.first_chunk()?));
        let stamp = i64::from_be_bytes(*row.value.first_chunk()?);
        Some((day, if stamp > completed { -stamp } else { stamp }))
    });
    Ok(revisions.collect())
}

pub(crate) fn revision_mutation(day: Day, timestamp: i64) -> Mutation {
    let value = Bytes::copy_from_slice(&timestamp.to_be_bytes());
    Mutation::Put {
        table: Table::Statistics,
        partition: REVISIONS,
        clustering: day_key(day),
        value,
        timestamp,
    }
}

fn day_key(day: Day) -> Bytes {
    Bytes::copy_from_slice(&day.0.to_be_bytes())
}

/// The body of a job's progress row.
pub async fn read_job_row(rows: &dyn Rows, job: &str) -> Result<Option<Bytes>, ReadError> {
    let from = Bytes::copy_from_slice(job.as_bytes());
    let to = Some(key_after(job.as_bytes()));
    Ok(Range { partition: PROGRESS, from, to }.read_all(rows).await?.pop().map(|row| row.value))
}

/// The write of a job's progress row, with a timestamp from its lease.
#[must_use]
pub fn job_row_mutation(job: &str, value: Bytes, timestamp: i64) -> Mutation {
    let clustering = Bytes::copy_from_slice(job.as_bytes());
    Mutation::Put { table: Table::Statistics, partition: PROGRESS, clustering, value, timestamp }
}

/// Everything that the maintenance task needs to continue on another node. It is the last write of a pass.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Progress {
    /// The timestamp of the pass that wrote it.
    pub stamp: i64,
    pub cursor: FeedCursor,
    pub as_of: Time,
    /// The first day that the nightly work has not started on.
    pub next_nightly_day: Day,
    /// The backfill, rebuild or nightly work that is under way.
    pub walk: Option<Walk>,
}

impl Progress {
    /// `None` also if the row cannot be decoded: the task then starts again with a backfill.
    pub async fn read(rows: &dyn Rows) -> Result<Option<Self>, ReadError> {
        Ok(read_job_row(rows, JOB).await?.and_then(|value| Self::decode(&value).ok()))
    }

    /// The purpose of the walk that is under way.
    pub fn purpose(&self) -> Option<WalkPurpose> {
        self.walk.as_ref().map(|walk| walk.purpose)
    }

    /// The write of this row.
    pub fn mutation(&self) -> Mutation {
        let mut value = vec![VERSION];
        // Release 0.6.0 reads two more times, of which 0 means none.
        for number in [self.stamp.cast_unsigned(), self.as_of.0, self.next_nightly_day.0.into(), 0, 0] {
            put_integer(&mut value, number);
        }
        put_bytes(&mut value, &self.cursor.to_bytes());
        put_bytes(&mut value, &self.walk.as_ref().map(Walk::encode).unwrap_or_default());
        job_row_mutation(JOB, value.into(), self.stamp)
    }

    fn decode(value: &[u8]) -> Result<Self, DecodeError> {
        let mut row = Reader::versioned(value, VERSION)?;
        let stamp = row.integer()?.cast_signed();
        let as_of = Time(row.integer()?);
        let next_nightly_day = Day(read_u32(&mut row)?);
        let _unused = (row.integer()?, row.integer()?);
        let cursor =
            FeedCursor::from_bytes(row.bytes()?).map_err(|_| DecodeError("the cursor is damaged"))?;
        let walk = Some(row.bytes()?).filter(|walk| !walk.is_empty()).map(Walk::decode).transpose()?;
        Ok(Self { stamp, cursor, as_of, next_nightly_day, walk })
    }
}
