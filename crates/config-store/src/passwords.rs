//! The passwords that agents chose themselves. They are not in the configuration, where the next `apply` would
//! revert them. Each change is a numbered row, so a node reads on from the newest that it knows. The same
//! rows hold their [absences](crate::absences).

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Center;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::access::PasswordOverride;
use holdfast_store::journal::keys::parse_number;
use holdfast_store::reading;
use holdfast_store::rows::{ReadError, Rows, Table};
use sha2::{Digest as _, Sha256};

use crate::absences::OwnAbsence;
use crate::accounts::{CONTENTION_ERROR, SWAP_ATTEMPTS_MAX, did_swap, unreadable_error};
use crate::centers::Centers;

/// The partition of all changes.
pub const PARTITION: Bytes = Bytes::from_static(b"passwords");

/// The newest rows of each agent.
#[derive(Clone, Debug, Default)]
pub(super) struct Overrides {
    passwords: BTreeMap<AgentId, PasswordOverride>,
    pub(super) absences: BTreeMap<AgentId, OwnAbsence>,
}

impl Overrides {
    pub(super) fn extend(&mut self, newer: Self) {
        self.passwords.extend(newer.passwords);
        self.absences.extend(newer.absences);
    }
}

/// A fingerprint of a password's hash. Tokens carry it, so that a new password ends those of the old one.
#[must_use]
pub fn password_fingerprint(hash: &str) -> u64 {
    Sha256::digest(hash.as_bytes())
        .iter()
        .take(8)
        .fold(0, |fingerprint, byte| fingerprint << 8 | u64::from(*byte))
}

/// Applies each override whose configured hash is still active.
pub(super) fn apply(center: &mut Center, overrides: &Overrides) {
    for (name, own) in &overrides.passwords {
        if let Some(agent) = center.agents.get_mut(name)
            && password_fingerprint(&agent.password) == own.configured_fingerprint
        {
            agent.own_password = Some(own.hash.clone());
        }
    }
}

/// Reads the changes that this node does not know yet.
///
/// # Errors
/// The store does not respond, or holds a row that this release cannot read.
pub async fn load(rows: &dyn Rows, centers: &Centers) -> Result<(), ReadError> {
    let seen = centers.last_password_change();
    let (last, changed) = read_after(rows, seen).await?;
    if last > seen {
        centers.add_passwords(last, changed);
    }
    Ok(())
}

/// Replaces an agent's effective hash `old` by `new`. Returns false if it is neither.
///
/// # Errors
/// The outcome is unknown, or the write was rejected.
pub async fn change(
    rows: &dyn Rows,
    centers: &Centers,
    agent: &AgentId,
    old: &str,
    new: &str,
    at: Time,
) -> Result<bool, RequestError> {
    for _ in 0..SWAP_ATTEMPTS_MAX {
        load(rows, centers).await.map_err(unreadable_error)?;
        // In this order, a concurrent load can only make the write lose.
        let last = centers.last_password_change();
        let center = centers.current();
        let Some(known) = center.agents.get(agent) else { return Ok(false) };
        if known.effective_password_hash() != old {
            return Ok(known.effective_password_hash() == new);
        }
        let configured = password_fingerprint(&known.password);
        let own = PasswordOverride {
            agent: agent.clone(),
            hash: new.to_owned(),
            configured_fingerprint: configured,
            changed_at: at,
        };
        // Whether this write or another node's wins, the next round reads the result.
        append(rows, last, own.to_bytes()).await?;
    }
    Err(CONTENTION_ERROR)
}

/// The newest override of each agent, for an export.
///
/// # Errors
/// The store does not respond, or holds a row that this release cannot read.
pub async fn password_overrides(rows: &dyn Rows) -> Result<Vec<PasswordOverride>, ReadError> {
    Ok(read_after(rows, 0).await?.1.passwords.into_values().collect())
}

/// Stores exported overrides, except where the agent has the same or a newer one. Returns how many it stored.
/// The caller then has the node read the configuration again.
///
/// # Errors
/// The outcome is unknown, or a write was rejected; a retry is safe.
pub async fn restore_password_overrides(
    rows: &dyn Rows,
    exported: &[PasswordOverride],
) -> Result<usize, RequestError> {
    let (mut last, mut known) = read_after(rows, 0).await.map_err(unreadable_error)?;
    let (mut stored, mut lost_swaps) = (0, 0);
    for new in exported {
        while known.passwords.get(&new.agent).is_none_or(|old| old.changed_at < new.changed_at) {
            if append(rows, last, new.to_bytes()).await? {
                (last, stored, lost_swaps) = (last + 1, stored + 1, 0);
                known.passwords.insert(new.agent.clone(), new.clone());
                continue;
            }
            lost_swaps += 1;
            if lost_swaps >= SWAP_ATTEMPTS_MAX {
                return Err(CONTENTION_ERROR);
            }
            let (newest, changed) = read_after(rows, last).await.map_err(unreadable_error)?;
            last = newest;
            known.extend(changed);
        }
    }
    Ok(stored)
}

/// The number of the last row, and the overrides after the row `seen`. An unreadable row is an error, because
/// skipping it would make the previous password valid again.
async fn read_after(rows: &dyn Rows, seen: u64) -> Result<(u64, Overrides), ReadError> {
    let mut last = seen;
    let mut overrides = Overrides::default();
    for row in reading::partition(rows, Table::Config, PARTITION, key(seen + 1)).await? {
        let damaged = |error| ReadError(format!("passwords: {error}"));
        if let Some(own) = OwnAbsence::from_bytes(&row.value).map_err(damaged)? {
            overrides.absences.insert(own.agent.clone(), own);
        } else {
            let own = PasswordOverride::from_bytes(&row.value).map_err(damaged)?;
            overrides.passwords.insert(own.agent.clone(), own);
        }
        last = parse_number(&row.clustering);
    }
    Ok((last, overrides))
}

/// Returns false if the row after `last` exists.
pub(super) async fn append(rows: &dyn Rows, last: u64, row: Vec<u8>) -> Result<bool, RequestError> {
    did_swap(rows.compare_and_set(Table::Config, (PARTITION, key(last + 1)), None, row.into()).await)
}

fn key(number: u64) -> Bytes {
    Bytes::copy_from_slice(&number.to_be_bytes())
}
