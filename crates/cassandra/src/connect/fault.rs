//! Classifies driver errors for the metrics and the circuit breaker.

use scylla::errors::{DbError, ExecutionError, RequestAttemptError};

use crate::stats::Fault;

pub(crate) fn classify(error: &ExecutionError) -> Fault {
    match error {
        ExecutionError::RequestTimeout(_) => Fault::Timeout,
        ExecutionError::EmptyPlan | ExecutionError::ConnectionPoolError(_) => Fault::Connection,
        ExecutionError::LastAttemptError(attempt) => classify_attempt(attempt),
        _ => Fault::Other,
    }
}

fn classify_attempt(error: &RequestAttemptError) -> Fault {
    match error {
        RequestAttemptError::BrokenConnectionError(_) => Fault::Connection,
        RequestAttemptError::UnableToAllocStreamId => Fault::Overloaded,
        RequestAttemptError::DbError(error, _) => match error {
            DbError::WriteTimeout { .. } | DbError::ReadTimeout { .. } => Fault::Timeout,
            DbError::Unavailable { .. } | DbError::IsBootstrapping => Fault::Unavailable,
            DbError::Overloaded | DbError::RateLimitReached { .. } => Fault::Overloaded,
            DbError::ReadFailure { .. } | DbError::WriteFailure { .. } => Fault::ReplicaFailure,
            _ => Fault::Other,
        },
        _ => Fault::Other,
    }
}
