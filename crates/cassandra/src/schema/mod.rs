//! Schema migrations: the steps embedded in this binary, a keyspace's status, and the runner that applies the
//! missing steps. They change neither conversation data nor the keyspace's replication.

pub mod keyspace;
pub mod notes;
pub mod replication;
pub mod runner;
pub mod status;
pub mod steps;
#[cfg(test)]
mod tests;

use std::fmt::Display;

pub use replication::Replication;
use scylla::client::session::Session;
pub use status::SchemaStatus;

/// Why the schema could not be read or applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SchemaError {
    #[error("Cassandra failed to {operation}: {reason}")]
    RequestFailed {
        operation: &'static str,
        /// The server's or driver's error.
        reason: String,
    },
    /// The keyspace does not exist, and no replication was given to create it.
    #[error(
        "keyspace {0} does not exist: create it with --replication \"DATACENTER:3\", using the datacenter \
         name from nodetool status"
    )]
    NoKeyspace(String),
    /// The replication strategy does not provide quorums per data center.
    #[error(
        "keyspace {keyspace} uses {class}, but must use NetworkTopologyStrategy. Create another keyspace, \
         or stop all nodes, alter this one and repair it"
    )]
    UnsupportedStrategy {
        keyspace: String,
        /// Its strategy.
        class: String,
    },
    #[error(
        "keyspace {keyspace} has replication {found}, not {requested}, and this command never changes it: see \
         docs/runbook/cassandra.md#replication"
    )]
    ReplicationMismatch { keyspace: String, found: String, requested: String },
    /// The keyspace's writes bypass the commit log.
    #[error(
        "keyspace {0} has durable_writes = false, so acknowledged writes would not survive a restart: set \
         it to true"
    )]
    NotDurable(String),
    #[error("{0}")]
    Incompatible(SchemaStatus),
    #[error("another schema run took over ({0}) and will apply the remaining steps")]
    LeaseLost(String),
    #[error("another schema run is in progress ({0}); retry when it has finished")]
    LeaseWaitTimeout(String),
    #[error("stopped after {0} statements")]
    SimulatedKill(usize),
}

/// Converts a driver error, adding the name of the operation.
pub(super) fn with_context<T, E: Display>(
    operation: &'static str,
    result: Result<T, E>,
) -> Result<T, SchemaError> {
    result.map_err(|error| SchemaError::RequestFailed { operation, reason: error.to_string() })
}

/// Compares a keyspace with this binary's steps. A missing keyspace lacks all of them.
///
/// # Errors
/// The server does not respond.
pub async fn status(session: &Session, keyspace: &str) -> Result<SchemaStatus, SchemaError> {
    let state = notes::StepsTable::for_keyspace(session, keyspace).read().await?;
    Ok(status::status_of(&state.progress, steps::STEPS))
}
