//! Sends one write request through the driver. When it completes or is canceled, the writes that are queued
//! behind it may be sent. [`super::queues`] decides what is batched.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

use holdfast_store::rows::WriteError;
use scylla::errors::ExecutionError;
use scylla::serialize::SerializationError;
use scylla::serialize::row::{RowSerializationContext, SerializeRow};
use scylla::serialize::writers::RowWriter;
use scylla::statement::batch::{Batch, BatchStatement, BatchType};

use super::group::{Change, PartitionKey};
use super::queues::{Completion, WriteQueues, WriteRequest};
use super::{PendingWrite, with_queues};
use crate::connect::fault;
use crate::stats::RequestKind;
use crate::{PreparedSession, Shared};

pub(crate) struct InFlight {
    shared: Arc<Shared>,
    /// `None` once it has completed.
    request: Option<WriteRequest>,
    /// Whether it is so slow that other queues no longer wait for it.
    is_slow: AtomicBool,
}

pub(super) fn spawn_requests(shared: &Arc<Shared>, requests: Vec<WriteRequest>) {
    for request in requests {
        shared.runtime.spawn(Box::pin(InFlight::new(shared, request).run_chain()));
    }
}

impl InFlight {
    pub(super) fn new(shared: &Arc<Shared>, request: WriteRequest) -> Self {
        Self { shared: shared.clone(), request: Some(request), is_slow: AtomicBool::new(false) }
    }

    /// Sends the request. If its completion unblocks other requests, this task sends one of them too, which
    /// avoids spawning a task for it.
    async fn run_chain(mut self) {
        while self.request.is_some() {
            let result = self.run().await;
            let mut next = self.complete(&result);
            (self.request, self.is_slow) = (next.pop(), AtomicBool::new(false));
            spawn_requests(&self.shared, next);
        }
    }

    /// Sends the request in the caller's task. Each request that it unblocks is sent in a new task.
    pub(super) async fn run_inline(mut self) -> Result<(), WriteError> {
        let result = self.run().await;
        let next = self.complete(&result);
        spawn_requests(&self.shared, next);
        result
    }

    async fn run(&self) -> Result<(), WriteError> {
        let request = self.request.as_ref().expect("a completed request is not sent again");
        let Some(session) = self.shared.session.load_full() else {
            return Err(WriteError::Unknown("not connected to Cassandra".into()));
        };
        let mut sending = std::pin::pin!(send(&self.shared, &session, request));
        tokio::select! {
            biased;
            result = &mut sending => return result,
            () = self.shared.runtime.sleep(self.shared.stats.slow_threshold()) => {}
        }
        // A hung server must not delay the writes of other partitions.
        self.is_slow.store(true, Relaxed);
        spawn_requests(&self.shared, with_queues(&self.shared, WriteQueues::mark_slow));
        sending.await
    }

    /// Notifies the waiting callers and releases the queues. Returns the requests to send.
    fn complete(&mut self, result: &Result<(), WriteError>) -> Vec<WriteRequest> {
        let Some(request) = self.request.take() else { return Vec::new() };
        request
            .items
            .iter()
            .filter_map(|item| item.completion.as_ref())
            .for_each(|ticket| ticket.complete_group(result));
        let completion = Completion { was_slow: self.is_slow.load(Relaxed), is_stored: result.is_ok() };
        with_queues(&self.shared, |queues| queues.complete(&request, completion))
    }
}

impl Drop for InFlight {
    /// On cancellation the outcome is unknown. The request must still be completed, to unblock queued writes.
    fn drop(&mut self) {
        let next = self.complete(&Err(WriteError::Unknown("the request was canceled".into())));
        // Without a runtime the process is exiting, so no caller is waiting.
        if tokio::runtime::Handle::try_current().is_ok() {
            spawn_requests(&self.shared, next);
        }
    }
}

async fn send(shared: &Shared, session: &PreparedSession, request: &WriteRequest) -> Result<(), WriteError> {
    let stats = &shared.stats;
    stats.record_start(RequestKind::Write);
    let began = shared.runtime.monotonic_nanos();
    let result = execute(session, request).await;
    shared.record_completion(RequestKind::Write, began, result.as_ref().err().map(fault::classify));
    stats.rows_written.fetch_add(request.rows as u64, Relaxed);
    stats.bytes_written.fetch_add(request.bytes as u64, Relaxed);
    if request.rows > 1 {
        stats.multi_row_requests.fetch_add(1, Relaxed);
        stats.merged_groups.fetch_add(request.items.len() as u64 - 1, Relaxed);
    }
    result.map_err(|error| WriteError::Unknown(error.to_string()))
}

/// Sends a single row as a prepared statement, and several as an unlogged batch, which the server applies as
/// one mutation per partition.
async fn execute(session: &PreparedSession, request: &WriteRequest) -> Result<(), ExecutionError> {
    let statement = |BindValues { key, change }: &BindValues<'_>| {
        let statements = session.prepared.of(key.table);
        match change {
            Change::Put { .. } => &statements.put,
            Change::Delete { .. } => &statements.delete,
            Change::DeletePartition => &statements.delete_partition,
        }
    };
    let values: Vec<BindValues<'_>> = request.items.iter().flat_map(values).collect();
    if let [only] = &values[..] {
        session.session.execute_unpaged(statement(only), only).await?;
        return Ok(());
    }
    let texts = values.iter().map(|values| BatchStatement::from(statement(values).clone())).collect();
    let mut batch = Batch::new_with_statements(BatchType::Unlogged, texts);
    batch.set_is_idempotent(true);
    batch.set_history_listener(session.listener.clone());
    session.session.batch(&batch, values).await?;
    Ok(())
}

fn values(item: &PendingWrite) -> impl Iterator<Item = BindValues<'_>> {
    let key = &item.group.key;
    item.group.changes.iter().map(move |change| BindValues { key, change })
}

/// The bind values of one statement, in placeholder order. They are serialized directly from the borrowed
/// row.
struct BindValues<'a> {
    key: &'a PartitionKey,
    change: &'a Change,
}

impl SerializeRow for BindValues<'_> {
    fn serialize(
        &self,
        context: &RowSerializationContext<'_>,
        writer: &mut RowWriter<'_>,
    ) -> Result<(), SerializationError> {
        let partition = &self.key.partition;
        match self.change {
            Change::Put { clustering, value, timestamp } => {
                SerializeRow::serialize(&(partition, clustering, value, timestamp), context, writer)
            }
            Change::Delete { clustering, timestamp } => {
                SerializeRow::serialize(&(timestamp, partition, clustering), context, writer)
            }
            Change::DeletePartition => SerializeRow::serialize(&(partition,), context, writer),
        }
    }

    fn is_empty(&self) -> bool {
        false
    }
}
