//! The background task that maintains the session. It connects with backoff, probes the cluster while there
//! is no traffic, and replaces a session that stays unresponsive.

use std::sync::Arc;
use std::sync::atomic::Ordering::{Acquire, Relaxed};
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Backoff;
use holdfast_store::rows::FenceKey;
use scylla::observability::history::HistoryListener;

use super::listener::SpeculationListener;
use super::{ConnectError, store_session};
use crate::statements::PreparedStatements;
use crate::stats::RequestKind;
use crate::{PreparedSession, Shared, read};

/// The fence that the liveness probe reads. It never exists, because generations start at 1.
const PROBE_KEY: FenceKey = FenceKey { generation: 0, number: 0 };

/// Runs until the store is closed.
pub(crate) async fn maintain_session(shared: Arc<Shared>) {
    let mut backoff =
        Backoff::from_millis(limits::CASSANDRA_RECONNECT_MIN_MS, limits::CASSANDRA_RECONNECT_MAX_MS);
    while !shared.is_closing.load(Acquire) {
        if try_connect(&shared).await {
            backoff.reset();
        } else {
            shared.runtime.sleep(backoff.next_delay()).await;
        }
        if let Some(prepared_session) = shared.session.load_full() {
            // The driver reconnects by itself, which is usually faster than a new session.
            monitor(&shared, &prepared_session).await;
        }
    }
    shared.is_available.send_replace(false);
    shared.stats.is_connected.store(false, Relaxed);
    shared.session.store(None);
}

/// Makes one attempt to open a session and replace the current one.
async fn try_connect(shared: &Arc<Shared>) -> bool {
    match establish(shared).await {
        Ok(prepared_session) => {
            shared.install(prepared_session);
            tracing::info!(keyspace = shared.options.keyspace, "connected to Cassandra");
            true
        }
        Err(error) => {
            shared.stats.connect_failures.fetch_add(1, Relaxed);
            let error = error.to_string();
            let last_error = shared.unavailable_reason.lock().replace(error.clone());
            // Warn only when the error changes.
            if last_error.as_deref() == Some(&error) {
                tracing::debug!(error, "cannot connect to Cassandra; retrying with backoff");
            } else {
                tracing::warn!(error, "cannot connect to Cassandra; retrying with backoff");
            }
            false
        }
    }
}

async fn establish(shared: &Arc<Shared>) -> Result<PreparedSession, ConnectError> {
    let session = Arc::new(store_session(&shared.options, &shared.stats).await?);
    (shared.session_check)(session.clone()).await.map_err(ConnectError::SchemaMismatch)?;
    let listener: Arc<dyn HistoryListener> = Arc::new(SpeculationListener::new(shared.stats.clone()));
    let prepared = PreparedStatements::new(&session, &shared.options, &listener).await?;
    let prepared_session = PreparedSession { session, prepared, listener };
    // Installing the session closes the circuit breaker, so first verify that a quorum responds.
    let fence_check = read::check_fence(shared, &prepared_session, PROBE_KEY, RequestKind::Probe).await;
    fence_check.map_err(|error| ConnectError::NoQuorum(error.0))?;
    Ok(prepared_session)
}

/// Probes an idle session. Returns when the store is closed, or has been unresponsive for so long that the
/// servers' addresses may have changed.
async fn monitor(shared: &Arc<Shared>, prepared_session: &PreparedSession) {
    while !shared.is_closing.load(Acquire) {
        shared.runtime.sleep(Duration::from_millis(limits::CASSANDRA_IDLE_CHECK_MS)).await;
        let connections = prepared_session.session.get_metrics().get_total_connections();
        shared.stats.connections.store(i64::try_from(connections).unwrap_or(i64::MAX), Relaxed);
        let (open, silence_ms) = {
            let circuit = shared.circuit.lock();
            (circuit.is_open(), circuit.silence_ms(shared.now_ms()))
        };
        if silence_ms < limits::CASSANDRA_PROBE_AFTER_MS {
            continue;
        }
        // This updates the circuit breaker, like any other request.
        let fence_state = read::check_fence(shared, prepared_session, PROBE_KEY, RequestKind::Probe).await;
        if fence_state.is_err() && open && silence_ms > limits::CASSANDRA_REPLACE_SESSION_AFTER_MS {
            return;
        }
    }
}
