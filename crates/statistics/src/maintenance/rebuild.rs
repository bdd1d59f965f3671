//! Requests for a rebuild. Any node stores one, and the maintenance task deletes it when it is done. They are
//! in the partition `r`, in the order of their ids, which are never reused.

use bytes::Bytes;
use holdfast_runtime::Runtime;
use holdfast_store::rows::{Batch, Mutation, ReadError, Row, Rows, Table, WriteError};

use super::walk::{Days, WalkProgress, WalkPurpose};
use crate::progress::Progress;
use crate::reports::Day;
use crate::rows::Range;

const PARTITION: Bytes = Bytes::from_static(b"r");

const UNFINISHED_REBUILDS_MAX: usize = 8;

/// Random bits after the time in an id. The result stays exact in every JSON parser.
const ID_RANDOM_BITS: u32 = 10;

/// An unfinished rebuild.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rebuild {
    pub id: u64,
    pub days: Days,
    /// `None` while it waits for other work.
    pub progress: Option<WalkProgress>,
}

/// The work that the maintenance task has besides following the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backlog {
    pub backfill: Option<WalkProgress>,
    /// In the order in which they run.
    pub rebuilds: Vec<Rebuild>,
}

/// Why a rebuild was not requested.
#[derive(Debug, thiserror::Error)]
pub enum RebuildError {
    #[error("{UNFINISHED_REBUILDS_MAX} rebuilds are unfinished; wait until one has ended")]
    TooMany,
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Has the maintenance task recompute these days, and returns the id of the rebuild. A request for the same
/// days that has not started yet is reused.
pub async fn request_rebuild(
    rows: &dyn Rows,
    runtime: &dyn Runtime,
    days: Days,
) -> Result<u64, RebuildError> {
    let unfinished = backlog(rows).await?.rebuilds;
    if let Some(same) = unfinished.iter().find(|rebuild| rebuild.days == days && rebuild.progress.is_none()) {
        return Ok(same.id);
    }
    if unfinished.len() >= UNFINISHED_REBUILDS_MAX {
        return Err(RebuildError::TooMany);
    }
    let id = (runtime.now().0 << ID_RANDOM_BITS) | (runtime.random() % (1 << ID_RANDOM_BITS)) as u64;
    let value = [days.first.0.to_be_bytes(), days.last.0.to_be_bytes()].concat().into();
    let put = Mutation::Put {
        table: Table::Statistics,
        partition: PARTITION,
        clustering: key(id),
        value,
        timestamp: 1,
    };
    rows.write(Batch { mutations: vec![put] }).await?;
    Ok(id)
}

/// The backfill and the rebuilds that are unfinished.
pub async fn backlog(rows: &dyn Rows) -> Result<Backlog, ReadError> {
    // The task deletes a request before it records the end of the rebuild, so they are read in that order.
    let waiting =
        read_requests(rows).await?.into_iter().map(|(id, days)| Rebuild { id, days, progress: None });
    let mut backlog = Backlog { backfill: None, rebuilds: waiting.collect() };
    let Some(walk) = Progress::read(rows).await?.and_then(|progress| progress.walk) else {
        return Ok(backlog);
    };
    match walk.purpose {
        WalkPurpose::Backfill => backlog.backfill = Some(walk.progress()),
        WalkPurpose::Rebuild(id) => {
            backlog.rebuilds.retain(|rebuild| rebuild.id != id);
            backlog.rebuilds.insert(0, Rebuild { id, days: walk.days, progress: Some(walk.progress()) });
        }
        WalkPurpose::Nightly | WalkPurpose::Check => {}
    }
    Ok(backlog)
}

pub(super) async fn read_requests(rows: &dyn Rows) -> Result<Vec<(u64, Days)>, ReadError> {
    let decode = |row: &Row| {
        let (first, rest) = row.value.split_first_chunk()?;
        let days = Days {
            first: Day(u32::from_be_bytes(*first)),
            last: Day(u32::from_be_bytes(*rest.first_chunk()?)),
        };
        Some((u64::from_be_bytes(*row.clustering.first_chunk()?), days))
    };
    let found = Range { partition: PARTITION, from: Bytes::new(), to: None }.read_all(rows).await?;
    Ok(found.iter().filter_map(decode).collect())
}

pub(super) fn delete_mutation(id: u64) -> Mutation {
    Mutation::Delete { table: Table::Statistics, partition: PARTITION, clustering: key(id), timestamp: 2 }
}

fn key(id: u64) -> Bytes {
    Bytes::copy_from_slice(&id.to_be_bytes())
}
