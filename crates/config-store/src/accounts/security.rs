//! An account's second factor, link state and preferences, in one row. It is never cached and changes only by
//! compare-and-set, so a code is used once and guesses are counted across all nodes.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Center;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::access::Access;
use holdfast_store::rows::Rows;

use super::{
    CONCURRENT_ACCOUNTS_MAX, CONTENTION_ERROR, ConfigRow, SWAP_ATTEMPTS_MAX, bindings, revocations,
    unreadable_error,
};
use crate::passwords::password_fingerprint;

const VERSION: u8 = 1;

/// The row of one account. It has no `Debug`, because it holds a secret.
#[derive(Clone, Default, PartialEq, Eq, Row)]
pub struct AccountSecurity {
    /// When the second factor or its recovery codes last changed; 0 if never.
    #[store(1)]
    pub factor_changed_at: Time,
    /// The authenticator app's secret, in Base32 or encrypted, if the account has a second factor.
    #[store(2)]
    pub totp_secret: Option<String>,
    #[store(3)]
    pub last_totp_step: u64,
    /// The SHA-256 of each unused recovery code.
    #[store(4)]
    pub recovery_code_hashes: Vec<String>,
    /// When the wrong codes so far stop counting against the rate limit.
    #[store(5)]
    pub guess_limit_clears_at: Time,
    /// The same for password reset emails.
    #[store(6)]
    pub email_limit_clears_at: Time,
    /// Part of the key of each invitation and reset link. Raising it ends them all.
    #[store(7)]
    pub link_generation: u64,
    #[store(8)]
    pub language: Option<String>,
    /// While the agent is removed: the fingerprint of the password hash that was last configured.
    #[store(9)]
    pub removed_password_fingerprint: Option<u64>,
    /// The Markdown below the agent's whole emails, while their units have only one mailbox.
    #[store(10)]
    pub signature: Option<String>,
    /// The same for one mailbox, by channel.
    #[store(11, level = 7)]
    pub mailbox_signatures: BTreeMap<String, String>,
}

impl AccountSecurity {
    /// The stored form, which archives also use.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// Reads the stored form.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }

    /// Takes an exported row's second factor if it is newer, and the preferences that this row lacks. Returns
    /// whether anything changed.
    pub fn merge(&mut self, exported: &Self) -> bool {
        let old = self.clone();
        if exported.factor_changed_at > old.factor_changed_at {
            *self = Self { link_generation: old.link_generation, ..exported.clone() };
        }
        self.language = old.language.clone().or_else(|| exported.language.clone());
        self.signature = old.signature.clone().or_else(|| exported.signature.clone());
        self.mailbox_signatures =
            exported.mailbox_signatures.clone().into_iter().chain(old.mailbox_signatures.clone()).collect();
        *self != old
    }

    /// Advances `changed_at`, even if this node's clock is behind.
    pub fn mark_factor_changed(&mut self, now: Time) {
        self.factor_changed_at = now.max(self.factor_changed_at.plus(1));
    }

    /// Returns whether the name now belongs to a new account.
    fn apply_name_change(&mut self, change: NameChange, is_bound: bool, now: Time) -> bool {
        match change {
            NameChange::Removed(_) if !is_bound && *self == Self::default() => {}
            NameChange::Removed(fingerprint) => self.removed_password_fingerprint = Some(fingerprint),
            NameChange::Added(fingerprint) => {
                if self.removed_password_fingerprint.take().is_some_and(|old| old != fingerprint) {
                    let changed_at = self.factor_changed_at;
                    let link_generation = self.link_generation;
                    *self = Self { factor_changed_at: changed_at, link_generation, ..Self::default() };
                    self.mark_factor_changed(now);
                    return true;
                }
            }
        }
        false
    }
}

/// What a new configuration did to a sign-in name, with the fingerprint of its password hash.
#[derive(Clone, Copy)]
enum NameChange {
    Removed(u64),
    Added(u64),
}

fn config_row(agent: &AgentId) -> ConfigRow {
    ConfigRow::single(format!("security\0{}", agent.0))
}

/// An account's row, or the default if it has none.
///
/// # Errors
/// The store does not respond, or holds a row that this release cannot read.
pub async fn read(rows: &dyn Rows, agent: &AgentId) -> Result<AccountSecurity, RequestError> {
    update(rows, agent, |row| row.clone()).await
}

/// Applies `change` atomically, and returns its result only after the row is stored. It may run several
/// times. An unchanged row is not written.
///
/// # Errors
/// The outcome is unknown, or the write was rejected.
pub async fn update<T>(
    rows: &dyn Rows,
    agent: &AgentId,
    change: impl Fn(&mut AccountSecurity) -> T,
) -> Result<T, RequestError> {
    let security_row = config_row(agent);
    for _ in 0..SWAP_ATTEMPTS_MAX {
        let stored = security_row.read(rows).await.map_err(unreadable_error)?;
        let old = stored.as_deref().map(AccountSecurity::from_bytes).transpose().map_err(unreadable_error)?;
        let old = old.unwrap_or_default();
        let mut new = old.clone();
        let result = change(&mut new);
        if new == old || security_row.swap(rows, stored, new.to_bytes()).await? {
            return Ok(result);
        }
    }
    Err(CONTENTION_ERROR)
}

/// Merges an exported row into the stored one, and returns whether that changed.
///
/// # Errors
/// The outcome is unknown, or the write was rejected; a retry is safe.
pub async fn restore(
    rows: &dyn Rows,
    agent: &AgentId,
    exported: &AccountSecurity,
) -> Result<bool, RequestError> {
    update(rows, agent, |row| row.merge(exported)).await
}

/// Ends the links of each account that `new` removes, disables, or gives another address or way to sign in.
/// Otherwise they would work again when that is reversed.
pub(crate) async fn revoke_links(rows: &dyn Rows, old: &Center, new: &Center) -> Result<(), RequestError> {
    let state = |center: &Center, name: &AgentId| {
        center.agents.get(name).map(|agent| (center.allows_password(agent), agent.email.clone()))
    };
    let changed: Vec<&AgentId> =
        old.agents.keys().filter(|name| state(old, name) != state(new, name)).collect();
    // Creating a link stores the account's row, so most accounts need no write.
    let end = |row: &mut AccountSecurity| {
        if *row != AccountSecurity::default() {
            row.link_generation += 1;
        }
    };
    for chunk in changed.chunks(CONCURRENT_ACCOUNTS_MAX) {
        let mut updates = Vec::new();
        for agent in chunk {
            updates.push(update(rows, agent, end));
        }
        try_join_all(updates).await?;
    }
    Ok(())
}

/// A name that is added again with another password hash is a new account, which inherits nothing. With the same
/// hash, as after a rollback, the old password works again, so the second factor must stay.
///
/// Call it after `new` is stored, so that an interruption can only leave a second factor or binding in place.
pub(crate) async fn reset_reused_names(
    rows: &dyn Rows,
    access: &Access,
    old: &Center,
    new: &Center,
    removed_bound: &BTreeSet<AgentId>,
    now: Time,
) -> Result<(), RequestError> {
    if old.version == 0 {
        return Ok(());
    }
    let mut changes = missing_agents(old, new, NameChange::Removed);
    changes.extend(missing_agents(new, old, NameChange::Added));
    for chunk in changes.chunks(CONCURRENT_ACCOUNTS_MAX) {
        let mut updates = Vec::new();
        for (agent, change) in chunk {
            updates.push(handle_name_change(
                rows,
                access,
                agent,
                *change,
                removed_bound.contains(agent),
                now,
            ));
        }
        try_join_all(updates).await?;
    }
    Ok(())
}

async fn handle_name_change(
    rows: &dyn Rows,
    access: &Access,
    agent: &AgentId,
    change: NameChange,
    is_bound: bool,
    now: Time,
) -> Result<(), RequestError> {
    let is_reused =
        update(rows, agent, move |row: &mut AccountSecurity| row.apply_name_change(change, is_bound, now))
            .await?;
    if is_reused && let Some(former) = bindings::get(rows, agent).await? {
        bindings::replace(rows, agent, Some(&former), None).await?;
        // The former holder may have signed in through a group since the removal.
        revocations::revoke_all_devices(rows, access, agent, now).await?;
    }
    Ok(())
}

/// The agents of `center` that `other` lacks.
fn missing_agents(
    center: &Center,
    other: &Center,
    change: fn(u64) -> NameChange,
) -> Vec<(AgentId, NameChange)> {
    center
        .agents
        .iter()
        .filter(|(name, _)| !other.agents.contains_key(*name))
        .map(|(name, agent)| (name.clone(), change(password_fingerprint(&agent.password))))
        .collect()
}
