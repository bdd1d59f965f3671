//! Reads slices and fences. A slice is read in pages, whose size is estimated from the requested bytes. If
//! the server rejects a range, usually because of tombstones, the range is split and read piece by piece. A
//! result is complete unless its `has_more` flag is set.

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_store::rows::{FenceKey, FenceState, Page, ReadError, Row, Slice, Table, fences};
use scylla::errors::ExecutionError;
use scylla::response::{PagingState, PagingStateResponse};
use scylla::statement::Consistency;
use tokio::sync::SemaphorePermit;

use self::combined::ReadPlan;
use crate::connect::fault;
use crate::stats::{Fault, RequestKind};
use crate::{PreparedSession, Shared};

pub(super) mod combined;
pub(super) mod smaller;

/// Which replicas must respond to a read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Replicas {
    Quorum,
    /// A quorum, even in a table whose reads are serial.
    NonSerialQuorum,
    All,
}

/// Reads a slice, by itself or combined with similar reads.
pub(super) async fn read_slice(
    shared: &Arc<Shared>,
    session: &PreparedSession,
    slice: Slice,
) -> Result<Page, ReadError> {
    let _permit = acquire_permit(shared).await?;
    match combined::plan_read(shared, &slice) {
        ReadPlan::Alone(None) => read_paged(shared, session, slice, Replicas::Quorum).await,
        ReadPlan::Alone(Some(permit)) => {
            combined::with_permit(permit, read_paged(shared, session, slice, Replicas::Quorum)).await
        }
        ReadPlan::Combined(response) => match combined::await_combined(&slice, response).await {
            Some(page) => Ok(page),
            None => read_paged(shared, session, slice, Replicas::Quorum).await,
        },
    }
}

/// Reads a slice from every replica. Read repair copies the rows to those that lack them.
pub(super) async fn read_all_replicas(
    shared: &Shared,
    session: &PreparedSession,
    slice: Slice,
) -> Result<Page, ReadError> {
    let _permit = acquire_permit(shared).await?;
    read_paged(shared, session, slice, Replicas::All).await
}

/// Reads a slice without Paxos.
pub(super) async fn read_committed(
    shared: &Shared,
    session: &PreparedSession,
    slice: Slice,
) -> Result<Page, ReadError> {
    let _permit = acquire_permit(shared).await?;
    read_paged(shared, session, slice, Replicas::NonSerialQuorum).await
}

/// Waits briefly if the node is at its limit of concurrent reads. A few list or report queries at once are
/// enough to reach that limit.
async fn acquire_permit(shared: &Shared) -> Result<SemaphorePermit<'_>, ReadError> {
    if let Ok(permit) = shared.read_permits.try_acquire() {
        return Ok(permit);
    }
    let permit = tokio::select! {
        permit = shared.read_permits.acquire() => permit.ok(),
        () = shared.runtime.sleep(Duration::from_millis(limits::CASSANDRA_SESSION_WAIT_MS)) => None,
    };
    permit.ok_or_else(|| ReadError("too many reads in flight".into()))
}

async fn read_paged(
    shared: &Shared,
    session: &PreparedSession,
    slice: Slice,
    replicas: Replicas,
) -> Result<Page, ReadError> {
    let mut collector = RowCollector::new(&slice);
    // A stack of the ranges that remain to be read.
    let mut ranges = vec![(slice.from.clone(), slice.to.clone())];
    let mut splits = 0;
    while let Some((from, to)) = ranges.pop() {
        if collector.is_full || to.as_ref().is_some_and(|to| *to <= from) {
            continue;
        }
        let range = Slice { from, to, ..slice.clone() };
        match read_range(shared, session, &range, replicas, &mut collector).await {
            Ok(()) => {}
            Err(RangeError { fault: Fault::ReplicaFailure, error }) => {
                splits += 1;
                let rest = collector.unread_range(&range);
                let pieces = smaller::split_range(rest);
                if pieces.len() < 2 || splits > limits::CASSANDRA_READ_SPLITS_MAX {
                    return Err(ReadError(error));
                }
                shared.stats.split_ranges.fetch_add(1, Relaxed);
                if slice.reverse { ranges.extend(pieces) } else { ranges.extend(pieces.into_iter().rev()) }
            }
            Err(failed) => return Err(ReadError(failed.error)),
        }
    }
    shared.stats.rows_read.fetch_add(collector.rows.len() as u64, Relaxed);
    Ok(Page { rows: collector.rows, has_more: collector.is_full })
}

struct RangeError {
    fault: Fault,
    error: String,
}

async fn read_range(
    shared: &Shared,
    session: &PreparedSession,
    range: &Slice,
    replicas: Replicas,
    collector: &mut RowCollector,
) -> Result<(), RangeError> {
    let statements = &session.prepared.of(range.table).slices;
    let statement = &statements[usize::from(range.to.is_some())][usize::from(range.reverse)];
    let mut state = PagingState::start();
    while !collector.is_full {
        let mut statement = statement.clone();
        statement.set_page_size(collector.page_size());
        match replicas {
            Replicas::Quorum => {}
            Replicas::NonSerialQuorum => statement.set_consistency(Consistency::LocalQuorum),
            Replicas::All => statement.set_consistency(Consistency::All),
        }
        shared.stats.record_start(RequestKind::Read);
        let began = shared.runtime.monotonic_nanos();
        let response = match &range.to {
            None => {
                let values = (&range.partition, &range.from);
                session.session.execute_single_page(&statement, values, state).await
            }
            Some(to) => {
                let values = (&range.partition, &range.from, to);
                session.session.execute_single_page(&statement, values, state).await
            }
        };
        let failed = response.as_ref().err().map(fault::classify);
        match replicas {
            Replicas::Quorum | Replicas::NonSerialQuorum => {
                shared.record_completion(RequestKind::Read, began, failed)
            }
            // One missing replica must not open the circuit breaker.
            Replicas::All => shared.record_metrics(RequestKind::Read, began, failed),
        }
        let (response, next) = response.map_err(|error| range_error(&error))?;
        let unreadable = |error: String| RangeError { fault: Fault::Other, error };
        let rows = response.into_rows_result().map_err(|e| unreadable(e.to_string()))?;
        for row in rows.rows::<(Bytes, Bytes)>().map_err(|e| unreadable(e.to_string()))? {
            let (clustering, value) = row.map_err(|e| unreadable(e.to_string()))?;
            collector.push(Row { clustering, value });
        }
        match next {
            PagingStateResponse::NoMorePages => return Ok(()),
            PagingStateResponse::HasMorePages { state: next } => state = next,
        }
    }
    Ok(())
}

fn range_error(error: &ExecutionError) -> RangeError {
    RangeError { fault: fault::classify(error), error: error.to_string() }
}

/// The rows that were read, up to the slice's limits.
pub(super) struct RowCollector {
    pub(super) rows: Vec<Row>,
    bytes: usize,
    max_rows: usize,
    max_bytes: usize,
    row_bytes_estimate: usize,
    reverse: bool,
    pub(super) is_full: bool,
}

impl RowCollector {
    pub(super) fn new(slice: &Slice) -> Self {
        let estimate = match slice.table {
            // Most records have two rows: a small part 0 and one other part. This lower estimate makes the
            // page larger than two rows, so that no second request is needed to find the end.
            Table::Records if slice.from.is_empty() => 1 << 19,
            Table::Records => 1 << 20,
            Table::Heads => 2 << 10,
            Table::Journal | Table::Config | Table::RecordHeads | Table::Contacts => 1 << 10,
            Table::Cluster
            | Table::Fences
            | Table::ActiveSessions
            | Table::Wakeups
            | Table::RecordIndex
            | Table::Workbins
            | Table::Changes => 128,
            Table::ChannelAddresses | Table::SmsParts | Table::Audit => 256,
            Table::Privacy => 4 << 10,
            Table::Statistics => 512,
        };
        Self {
            rows: Vec::new(),
            bytes: 0,
            max_rows: slice.limit.min(limits::STORE_PAGE_ROWS),
            max_bytes: slice.bytes_max,
            row_bytes_estimate: estimate,
            reverse: slice.reverse,
            is_full: false,
        }
    }

    /// The rows to request next, within the byte limits. One extra row shows whether more follow.
    pub(super) fn page_size(&self) -> i32 {
        let wanted = self.max_rows - self.rows.len() + 1;
        let average = self.bytes.checked_div(self.rows.len()).unwrap_or(self.row_bytes_estimate).max(1);
        let bytes = self.max_bytes.saturating_sub(self.bytes).min(limits::CASSANDRA_PAGE_BYTES);
        let rows = wanted.min(bytes / average + 1).min(limits::CASSANDRA_PAGE_ROWS);
        i32::try_from(rows.max(2)).unwrap_or(i32::MAX)
    }

    pub(super) fn push(&mut self, row: Row) {
        let weight = row.clustering.len() + row.value.len();
        let too_many = self.rows.len() >= self.max_rows;
        let too_large = !self.rows.is_empty() && self.bytes.saturating_add(weight) > self.max_bytes;
        if self.is_full || too_many || too_large {
            self.is_full = true;
            return;
        }
        self.bytes += weight;
        self.rows.push(row);
    }

    pub(super) fn unread_range(&self, range: &Slice) -> (Bytes, Option<Bytes>) {
        let (from, to) = (range.from.clone(), range.to.clone());
        let Some(last) = self.rows.last().map(|row| &row.clustering) else { return (from, to) };
        if *last < from || to.as_ref().is_some_and(|to| last >= to) {
            return (from, to);
        }
        if self.reverse { (from, Some(last.clone())) } else { (smaller::next_key(last), to) }
    }
}

/// Protocol rule 10: reads row 0 and the incarnation's own row in one request, and is clean only if neither
/// exists. The liveness probe makes the same read, but passes a different `kind` for the metrics.
pub(super) async fn check_fence(
    shared: &Shared,
    session: &PreparedSession,
    key: FenceKey,
    kind: RequestKind,
) -> Result<FenceState, ReadError> {
    let values = (fences::partition(key), fences::clustering(0), fences::clustering(key.number));
    shared.stats.record_start(kind);
    let began = shared.runtime.monotonic_nanos();
    let response = session.session.execute_unpaged(&session.prepared.fence_check, values).await;
    shared.record_completion(kind, began, response.as_ref().err().map(fault::classify));
    let response = response.map_err(|e| ReadError(e.to_string()))?;
    let rows = response.into_rows_result().map_err(|e| ReadError(e.to_string()))?;
    Ok(if rows.rows_num() == 0 { FenceState::Clean } else { FenceState::Fenced })
}
