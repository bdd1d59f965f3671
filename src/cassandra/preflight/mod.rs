//! What the protocol assumes of Cassandra, checked as far as it can be seen: [`gather`] reads facts from a cluster,
//! [`checks`] turns them into findings, each with its line of the runbook. Changes nothing anywhere.

pub mod checks;
pub mod expected;
pub mod facts;
pub mod finding;
pub mod gather;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use scylla::client::session::Session;

use crate::cassandra::schema::SchemaError;
use crate::runtime::Runtime;

pub use facts::{ClusterConfig, Facts};
pub use finding::{Finding, Severity, worst};

/// Gathers and judges.
///
/// # Errors
/// When the cluster does not answer.
pub async fn check(
    session: &Arc<Session>,
    runtime: &Arc<dyn Runtime>,
    config: ClusterConfig,
) -> Result<(Facts, Vec<Finding>), SchemaError> {
    let facts = gather::gather(session, runtime, config).await?;
    let findings = checks::run(&facts);
    Ok((facts, findings))
}
