//! The schema on Apache Cassandra: the steps that this binary carries, where a keyspace stands against them, and the one
//! runner that applies what is missing. Never touches a row of a conversation, and never changes how a keyspace is
//! replicated.

pub mod keyspace;
pub mod notes;
pub mod replication;
pub mod runner;
pub mod status;
pub mod steps;
#[cfg(test)]
mod tests;

use std::fmt::Display;

use scylla::client::session::Session;

pub use replication::Replication;
pub use status::SchemaStatus;

/// Why the schema could not be read or applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SchemaError {
    /// The server did not do what it was asked.
    #[error("Cassandra failed to {what}: {why}")]
    Server {
        /// What it was asked for.
        what: &'static str,
        /// What it or the driver said.
        why: String,
    },
    /// Nobody said how the keyspace is to be replicated.
    #[error(
        "keyspace {0} does not exist: create it with --replication \"DATACENTER:3\", using the datacenter \
         name from nodetool status"
    )]
    NoKeyspace(String),
    /// Quorums of such a keyspace are not those of one data centre.
    #[error(
        "keyspace {keyspace} uses {class}, but must use NetworkTopologyStrategy. Create another keyspace, \
         or stop all nodes, alter this one and repair it"
    )]
    Strategy {
        /// Which.
        keyspace: String,
        /// Its strategy.
        class: String,
    },
    /// It is not what was asked for, and a change needs more than a statement.
    #[error(
        "keyspace {keyspace} has replication {found}, not {wanted}, and this command never changes it: see \
         docs/runbook/cassandra.md#replication"
    )]
    Replication {
        /// Which.
        keyspace: String,
        /// As it is.
        found: String,
        /// As it was asked for.
        wanted: String,
    },
    /// Its writes go past the commit log.
    #[error(
        "keyspace {0} has durable_writes = false, so acknowledged writes would not survive a restart: set \
         it to true"
    )]
    NotDurable(String),
    /// The binary and the keyspace do not go together.
    #[error("{0}")]
    Incompatible(SchemaStatus),
    /// Somebody else took the lease while this run was at work.
    #[error("another schema run took over ({0}) and will apply the remaining steps")]
    Lost(String),
    /// Somebody else is at work for longer than this run wanted to wait.
    #[error("another schema run is in progress ({0}); retry when it has finished")]
    Busy(String),
    /// Only in tests: the run ends here as a killed one would.
    #[error("stopped after {0} statements")]
    Stopped(usize),
}

/// The outcome of a question to the server, with what was asked.
pub(super) fn asked<T, E: Display>(what: &'static str, result: Result<T, E>) -> Result<T, SchemaError> {
    result.map_err(|error| SchemaError::Server { what, why: error.to_string() })
}

/// Where a keyspace stands against the steps of this binary; a missing keyspace lacks all of them.
///
/// # Errors
/// When the server does not answer.
pub async fn status(session: &Session, keyspace: &str) -> Result<SchemaStatus, SchemaError> {
    let state = notes::Book::of(session, keyspace).read().await?;
    Ok(status::status_of(&state.notes, steps::STEPS))
}
