//! Which identity an account is bound to. The account's row decides; the identity's row is only an index, valid
//! while the account points back to it. Read at sign-in and never cached.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;
use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use holdfast_config::center::sign_in::IdentityBinding;
use holdfast_domain::stored::access::{decode_binding, encode_binding};
use holdfast_shard_api::RequestError;
use holdfast_store::rows::Rows;

use super::{CONCURRENT_ACCOUNTS_MAX, ConfigRow, unreadable_error};

fn account_row(agent: &AgentId) -> ConfigRow {
    ConfigRow::single(format!("account\0{}", agent.0))
}

fn index_row(binding: &IdentityBinding) -> ConfigRow {
    ConfigRow::single(format!("subject\0{}\0{}", binding.issuer, binding.subject))
}

/// The identity that an account is bound to.
///
/// # Errors
/// The store does not respond.
pub async fn get(rows: &dyn Rows, agent: &AgentId) -> Result<Option<IdentityBinding>, RequestError> {
    let stored = account_row(agent).read(rows).await.map_err(unreadable_error)?;
    stored.map_or(Ok(None), |bytes| decode_binding(&bytes).map_err(unreadable_error))
}

/// The bound accounts that `old` has and `new` lacks.
pub(crate) async fn removed_accounts(
    rows: &dyn Rows,
    old: &Center,
    new: &Center,
) -> Result<BTreeSet<AgentId>, RequestError> {
    let removed: Vec<&AgentId> = old.agents.keys().filter(|name| !new.agents.contains_key(*name)).collect();
    let mut bound = BTreeSet::new();
    for chunk in removed.chunks(CONCURRENT_ACCOUNTS_MAX) {
        let mut reads = Vec::new();
        for agent in chunk {
            reads.push(get(rows, agent));
        }
        let found = try_join_all(reads).await?;
        for (agent, binding) in chunk.iter().zip(found) {
            if binding.is_some() {
                bound.insert(AgentId::clone(agent));
            }
        }
    }
    Ok(bound)
}

/// The account that an identity was bound to last.
///
/// # Errors
/// The store does not respond.
pub async fn bound_account(
    rows: &dyn Rows,
    binding: &IdentityBinding,
) -> Result<Option<AgentId>, RequestError> {
    let Some(name) = index_row(binding).read(rows).await.map_err(unreadable_error)? else { return Ok(None) };
    let agent = AgentId(std::str::from_utf8(&name).map_err(unreadable_error)?.to_owned());
    Ok((get(rows, &agent).await?.as_ref() == Some(binding)).then_some(agent))
}

/// Replaces the binding `old` by `new`; `false` if the account has neither.
///
/// # Errors
/// The outcome is unknown or the write was rejected; a retry is safe.
pub async fn replace(
    rows: &dyn Rows,
    agent: &AgentId,
    old: Option<&IdentityBinding>,
    new: Option<&IdentityBinding>,
) -> Result<bool, RequestError> {
    let row = account_row(agent);
    let stored = row.read(rows).await.map_err(unreadable_error)?;
    let current = stored.as_deref().map_or(Ok(None), decode_binding).map_err(unreadable_error)?;
    if current.as_ref() == old && old != new {
        row.swap(rows, stored, encode_binding(new)).await?;
    }
    if get(rows, agent).await?.as_ref() != new {
        return Ok(false);
    }
    if let Some(index) = new.map(index_row) {
        let stored = index.read(rows).await.map_err(unreadable_error)?;
        index.swap(rows, stored, agent.0.clone().into_bytes()).await?;
    }
    Ok(true)
}
