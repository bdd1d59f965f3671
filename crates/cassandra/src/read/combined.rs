//! Combines small reads into multi-partition requests. A takeover opens thousands of journals with three
//! similar reads each, and for a busy server an extra request costs more than an extra partition in a
//! request.
//!
//! A few such reads are sent immediately; further ones wait, and then share a request. If a combined result
//! is truncated or fails, the read is repeated in its own request, so a caller never gets a partial result.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_runtime::oneshot;
use holdfast_store::rows::{Page, Row, Slice, Table};

use super::{RowCollector, fault};
use crate::stats::RequestKind;
use crate::{PreparedSession, Shared};

/// The table and key range, which must be equal for reads to be combined.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReadShape {
    table: Table,
    from: Bytes,
    to: Option<Bytes>,
}

impl ReadShape {
    /// Returns `None` unless this is a typical read of a takeover: a journal's `heads` partition or segment,
    /// the first row of a record, or the row that holds a list's start position.
    pub(crate) fn if_combinable(slice: &Slice) -> Option<Self> {
        let is_common = match slice.table {
            Table::Heads | Table::Journal => slice.from.is_empty() && slice.to.is_none(),
            Table::Records => slice.limit == 1,
            Table::ActiveSessions | Table::Wakeups => slice.limit == 1 && slice.to.is_some(),
            Table::Cluster
            | Table::Fences
            | Table::RecordHeads
            | Table::RecordIndex
            | Table::Config
            | Table::Contacts
            | Table::Workbins
            | Table::ChannelAddresses
            | Table::SmsParts
            | Table::Changes
            | Table::Statistics
            | Table::Privacy
            | Table::Audit => false,
        };
        let shape = || Self { table: slice.table, from: slice.from.clone(), to: slice.to.clone() };
        (is_common && !slice.reverse).then(shape)
    }
}

/// A waiting read. Dropping its sender makes the caller send its own request.
#[derive(Debug)]
pub(crate) struct WaitingRead {
    pub partition: Bytes,
    reply: oneshot::Sender<Vec<Row>>,
}

#[derive(Debug)]
pub(crate) struct CombinedRead {
    pub shape: ReadShape,
    pub reads: Vec<WaitingRead>,
}

/// The queue of combinable reads. It has no lock, clock or I/O.
#[derive(Debug, Default)]
pub(crate) struct ReadQueue {
    requests_in_flight: usize,
    by_shape: VecDeque<CombinedRead>,
}

impl ReadQueue {
    /// Queues a read. `None` means that the caller sends it now, and must call [`Self::complete_request`] afterwards.
    pub(crate) fn enqueue(
        &mut self,
        shape: ReadShape,
        partition: Bytes,
    ) -> Option<oneshot::Receiver<Vec<Row>>> {
        if self.requests_in_flight < limits::CASSANDRA_CONCURRENT_JOURNAL_LOADS {
            self.requests_in_flight += 1;
            return None;
        }
        let (reply, answered) = oneshot::channel();
        let read = WaitingRead { partition, reply };
        let has_room = |combined_read: &&mut CombinedRead| {
            let is_new = combined_read.reads.iter().all(|other| other.partition != read.partition);
            combined_read.shape == shape
                && combined_read.reads.len() < limits::CASSANDRA_COMBINED_READ_PARTITIONS
                && is_new
        };
        match self.by_shape.iter_mut().find(has_room) {
            Some(combined_read) => combined_read.reads.push(read),
            None => self.by_shape.push_back(CombinedRead { shape, reads: vec![read] }),
        }
        Some(answered)
    }

    /// Records the end of a request, and returns the reads to send next.
    pub(crate) fn complete_request(&mut self) -> Option<CombinedRead> {
        let next = self.by_shape.pop_front();
        self.requests_in_flight -= usize::from(next.is_none());
        next
    }
}

pub(super) enum ReadPlan {
    /// In its own request, with a permit if it is combinable.
    Alone(Option<Permit>),
    /// In a combined request, which another task sends.
    Combined(oneshot::Receiver<Vec<Row>>),
}

/// Permission for one request. Dropping it sends the next waiting reads.
pub(super) struct Permit(Arc<Shared>);

impl Drop for Permit {
    fn drop(&mut self) {
        // Without a runtime the process is exiting, so no caller is waiting.
        if tokio::runtime::Handle::try_current().is_ok() {
            send_next(&self.0);
        }
    }
}

/// Decides how to read a slice, and queues it if it is to be combined.
pub(super) fn plan_read(shared: &Arc<Shared>, slice: &Slice) -> ReadPlan {
    let Some(shape) = ReadShape::if_combinable(slice) else { return ReadPlan::Alone(None) };
    match shared.read_queue.lock().enqueue(shape, slice.partition.clone()) {
        None => ReadPlan::Alone(Some(Permit(shared.clone()))),
        Some(answer) => ReadPlan::Combined(answer),
    }
}

/// Waits for a combined result, and applies the slice's limits. Returns `None` if the slice must be read in
/// its own request.
pub(super) async fn await_combined(slice: &Slice, answer: oneshot::Receiver<Vec<Row>>) -> Option<Page> {
    let rows = answer.await.ok()?;
    let mut collector = RowCollector::new(slice);
    rows.into_iter().for_each(|row| collector.push(row));
    Some(Page { rows: collector.rows, has_more: collector.is_full })
}

/// Sends the oldest waiting reads in a new task.
fn send_next(shared: &Arc<Shared>) {
    let Some(combined_read) = shared.read_queue.lock().complete_request() else { return };
    let (runtime, shared) = (shared.runtime.clone(), shared.clone());
    runtime.spawn(Box::pin(async move {
        let permit = Permit(shared.clone());
        if let Some(session) = shared.session.load_full() {
            with_permit(permit, send_combined(&shared, &session, combined_read)).await;
        }
    }));
}

/// Runs `work` under a permit. Releases the permit early if `work` is slow, so that a hung server does not
/// block other reads.
pub(super) async fn with_permit<T>(permit: Permit, work: impl Future<Output = T>) -> T {
    let mut work = std::pin::pin!(work);
    tokio::select! {
        biased;
        done = &mut work => return done,
        () = permit.0.runtime.sleep(permit.0.stats.slow_threshold()) => {}
    }
    drop(permit);
    work.await
}

async fn send_combined(
    shared: &Shared,
    session: &PreparedSession,
    CombinedRead { shape, reads }: CombinedRead,
) {
    let statement = &session.prepared.of(shape.table).combined_read[usize::from(shape.to.is_some())];
    let partitions: Vec<&Bytes> = reads.iter().map(|reads| &reads.partition).collect();
    shared.stats.record_start(RequestKind::Read);
    let began = shared.runtime.monotonic_nanos();
    let answer = match &shape.to {
        None => session.session.execute_unpaged(statement, (partitions, &shape.from)).await,
        Some(to) => session.session.execute_unpaged(statement, (partitions, &shape.from, to)).await,
    };
    shared.record_completion(RequestKind::Read, began, answer.as_ref().err().map(fault::classify));
    let rows = answer.ok().and_then(|answer| answer.into_rows_result().ok());
    let Some(mut found) = rows.and_then(|rows| group_by_partition(rows.rows().ok()?)) else { return };
    shared.stats.combined_reads.fetch_add(reads.len() as u64 - 1, Relaxed);
    for WaitingRead { partition, reply: answer } in reads {
        let rows = found.remove(&partition).unwrap_or_default();
        if rows.len() <= limits::CASSANDRA_COMBINED_READ_ROWS {
            // The caller may have been canceled.
            let _ = answer.send(rows);
        }
    }
}

fn group_by_partition<E>(
    rows: impl Iterator<Item = Result<(Bytes, Bytes, Bytes), E>>,
) -> Option<HashMap<Bytes, Vec<Row>>> {
    let mut found = HashMap::<Bytes, Vec<Row>>::new();
    for row in rows {
        let (partition, clustering, value) = row.ok()?;
        found.entry(partition).or_default().push(Row { clustering, value });
    }
    Some(found)
}
