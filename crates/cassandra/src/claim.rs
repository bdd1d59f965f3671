//! Compare-and-set as a lightweight transaction. A node sends one at a time, and never retries it.

use bytes::Bytes;
use holdfast_store::rows::{SwapOutcome, Table, WriteError};
use scylla::errors::ExecutionError;
use scylla::response::query_result::QueryResult;
use scylla::value::{CqlValue, Row};

use crate::connect::fault;
use crate::stats::RequestKind;
use crate::{PreparedSession, Shared};

pub(super) struct CompareAndSet {
    pub table: Table,
    pub key: (Bytes, Bytes),
    pub expected: Option<Bytes>,
    pub value: Bytes,
}

/// Executes a compare-and-set. After a timeout the outcome stays unknown: reading the row would not resolve
/// it, because another node may have written the same value.
pub(super) async fn claim(
    shared: &Shared,
    session: &PreparedSession,
    request: CompareAndSet,
) -> Result<SwapOutcome, WriteError> {
    // Concurrent transactions from one process would only cause Paxos contention.
    let _guard = shared.compare_and_set_lock.lock().await;
    let statements = session.prepared.of(request.table);
    let (partition, clustering) = &request.key;
    shared.stats.record_start(RequestKind::Claim);
    let began = shared.runtime.monotonic_nanos();
    let response = match &request.expected {
        None => {
            let values = (partition, clustering, &request.value);
            session.session.execute_unpaged(&statements.insert_if_absent, values).await
        }
        Some(expected) => {
            let values = (&request.value, partition, clustering, expected);
            session.session.execute_unpaged(&statements.compare_and_set, values).await
        }
    };
    shared.record_completion(RequestKind::Claim, began, response.as_ref().err().map(fault::classify));
    parse_swap(response).map_err(WriteError::Unknown)
}

/// Parses the response: `[applied]`, followed by the current row if the condition failed.
fn parse_swap(response: Result<QueryResult, ExecutionError>) -> Result<SwapOutcome, String> {
    let rows = response.map_err(|e| e.to_string())?.into_rows_result().map_err(|e| e.to_string())?;
    let body = rows.column_specs().get_by_name("body").map(|(at, _)| at);
    let row: Row = rows.first_row().map_err(|e| e.to_string())?;
    match row.columns.first() {
        Some(Some(CqlValue::Boolean(true))) => Ok(SwapOutcome::Won),
        Some(Some(CqlValue::Boolean(false))) => match body.and_then(|at| row.columns.into_iter().nth(at)) {
            None | Some(None) => Ok(SwapOutcome::Lost(None)),
            Some(Some(CqlValue::Blob(bytes))) => Ok(SwapOutcome::Lost(Some(bytes.into()))),
            Some(Some(_)) => Err("the body of a lost claim is not a blob".into()),
        },
        _ => Err("the response to a claim has no [applied] column".into()),
    }
}
