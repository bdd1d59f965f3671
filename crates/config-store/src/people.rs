//! Stores the single sign-on users who have no `[agent.NAME]` table. Each change is a numbered row that is
//! written by compare-and-set. Rows never change, so a node reads only the rows that it has not read yet. A
//! row holds the user's groups; the configuration defines what those groups may do.

use bytes::Bytes;
use holdfast_base::types::AgentId;
use holdfast_config::center::SsoUser;
use holdfast_domain::stored::{decode_sso_user, encode_sso_user};
use holdfast_shard_api::RequestError;
use holdfast_store::journal::keys::parse_number;
use holdfast_store::reading;
use holdfast_store::rows::{ReadError, Rows, Table, WriteError};

use crate::centers::Centers;

/// The partition key of the users' rows in the table `config`.
pub const PARTITION: &[u8] = b"people";
const SWAP_ATTEMPTS_MAX: usize = 20;

/// Reads the changes that this node does not know yet.
///
/// # Errors
/// The store does not respond.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let from = key(centers.last_sso_user_change() + 1);
    let found = reading::partition(rows, Table::Config, Bytes::from_static(PARTITION), from).await?;
    let Some(last) = found.last() else { return Ok(()) };
    let seen = parse_number(&last.clustering);
    // A row in a later release's format is skipped, so its user stays unknown to this node.
    let users = found.iter().filter_map(|row| decode_sso_user(&row.value).ok()).collect();
    centers.add_sso_users(seen, users);
    Ok(())
}

/// Stores a user, unless identical data is already stored for that user.
///
/// # Errors
/// The outcome is unknown or the write was rejected; a retry is safe.
pub async fn put(
    rows: &dyn Rows,
    centers: &Centers,
    agent: &AgentId,
    user: &SsoUser,
) -> Result<(), RequestError> {
    for _ in 0..SWAP_ATTEMPTS_MAX {
        load(rows, centers).await.map_err(|_| RequestError::Unknown)?;
        if centers.sso_user(agent).as_ref() == Some(user) {
            return Ok(());
        }
        let at = (Bytes::from_static(PARTITION), key(centers.last_sso_user_change() + 1));
        match rows.compare_and_set(Table::Config, at, None, encode_sso_user(agent, user).into()).await {
            // Either this write or another node's write took the row. The next iteration reads the row, and
            // retries if the user is still not stored.
            Ok(_) => {}
            Err(WriteError::Unknown(_)) => return Err(RequestError::Unknown),
            Err(WriteError::Rejected(_)) => return Err(RequestError::StoreFull),
        }
    }
    Err(RequestError::Busy { retry_ms: 1_000 })
}

fn key(number: u64) -> Bytes {
    number.to_be_bytes().to_vec().into()
}
