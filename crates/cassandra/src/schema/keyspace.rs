//! Reads and creates the keyspace. It never alters the replication, because that requires a repair (see the
//! runbook).

use std::collections::BTreeMap;

use scylla::client::session::Session;

use super::replication::Replication;
use super::{SchemaError, with_context};

/// The settings of an existing keyspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Keyspace {
    pub replication: Replication,
    pub durable_writes: bool,
}

/// Reads a keyspace's settings, or `None` if it does not exist.
pub async fn read(session: &Session, keyspace: &str) -> Result<Option<Keyspace>, SchemaError> {
    let query = "SELECT replication, durable_writes FROM system_schema.keyspaces WHERE keyspace_name = ?";
    let found = with_context("read the keyspace", session.query_unpaged(query, (keyspace,)).await)?;
    let found = with_context("read the keyspace", found.into_rows_result())?;
    let row = with_context(
        "read the keyspace",
        found.maybe_first_row::<(BTreeMap<String, String>, Option<bool>)>(),
    )?;
    Ok(row.map(|(replication, durable)| Keyspace {
        replication: Replication::from_column(&replication),
        durable_writes: durable.unwrap_or(true),
    }))
}

/// Returns the statement that creates the keyspace, or `None` if a suitable one exists.
///
/// # Errors
/// The existing keyspace is unsuitable or differs from `requested`, or there is none and no replication was
/// given.
pub fn create_statement_if_missing(
    keyspace: &str,
    found: Option<&Keyspace>,
    requested: Option<&Replication>,
) -> Result<Option<String>, SchemaError> {
    match (found, requested) {
        (None, None) => Err(SchemaError::NoKeyspace(keyspace.to_owned())),
        (None, Some(requested)) => Ok(Some(format!(
            "CREATE KEYSPACE IF NOT EXISTS {keyspace} WITH replication = {} AND durable_writes = true",
            requested.to_cql()
        ))),
        (Some(Keyspace { replication: Replication::Other(class), .. }), _) => {
            Err(SchemaError::UnsupportedStrategy { keyspace: keyspace.to_owned(), class: class.clone() })
        }
        (Some(found), Some(requested)) if found.replication != *requested => {
            Err(SchemaError::ReplicationMismatch {
                keyspace: keyspace.to_owned(),
                found: found.replication.to_string(),
                requested: requested.to_string(),
            })
        }
        (Some(found), _) if !found.durable_writes => Err(SchemaError::NotDurable(keyspace.to_owned())),
        (Some(_), _) => Ok(None),
    }
}
