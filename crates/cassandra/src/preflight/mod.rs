//! Checks what the protocol assumes of Cassandra, as far as a client can observe it. [`gather`] reads facts
//! from the cluster, and [`checks`] turns them into findings that link to the runbook. Read-only.

pub mod checks;
pub mod expected;
pub mod facts;
pub mod finding;
pub mod gather;
pub mod racks;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use facts::{ClusterConfig, Facts};
pub use finding::{Finding, Severity, worst_severity};
use holdfast_encryption::rows::RowCipher;
use holdfast_runtime::Runtime;
use scylla::client::session::Session;

use crate::schema::SchemaError;

/// Gathers the facts and runs all checks.
///
/// # Errors
/// If the cluster does not respond.
pub async fn check(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    config: ClusterConfig,
    cipher: Option<&RowCipher>,
) -> Result<(Facts, Vec<Finding>), SchemaError> {
    let facts = gather::gather(session, runtime, config, cipher).await?;
    let findings = checks::run(&facts);
    Ok((facts, findings))
}

/// Checks only that the servers sync their commit logs.
pub async fn check_commitlog(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    config: ClusterConfig,
) -> Finding {
    checks::commitlog(&gather::gather_servers(session, runtime, config).await)
}
