//! What a node knows about staff access beyond the configuration: revoked tokens and the identities that accounts
//! are bound to.

use std::collections::BTreeMap;

use holdfast_base::codec::{Decoded, Fields, Redacted, Row, Store, Writer};
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::sign_in::{IdentityBinding, Revocation};
use holdfast_runtime::watch;

use crate::{BoxFuture, RequestError, place};

/// Agents are hashed into this many groups, and a sign-out wakes only the streams of its agent's group.
const WAKE_GROUPS: u16 = 32;

/// The stored state of staff accounts, shared by all nodes.
pub trait Accounts {
    /// Stores a revocation. It applies on this node on return, and on the others at their next poll.
    fn revoke(&self, revocation: Revocation) -> BoxFuture<Result<(), RequestError>>;

    /// Reads the revocations that other nodes have stored since the last poll.
    fn refresh_revocations(&self) -> BoxFuture<Result<(), RequestError>>;

    /// Refreshes at least the revocations of this agent.
    fn refresh_revocations_of(&self, _agent: &AgentId) -> BoxFuture<Result<(), RequestError>> {
        self.refresh_revocations()
    }

    fn binding(&self, agent: AgentId) -> BoxFuture<Result<Option<IdentityBinding>, RequestError>>;

    fn bound_account(&self, binding: IdentityBinding) -> BoxFuture<Result<Option<AgentId>, RequestError>>;

    /// Replaces the account's binding `old` with `new`. Returns `false` if the current binding is neither.
    fn rebind(
        &self,
        agent: AgentId,
        old: Option<IdentityBinding>,
        new: Option<IdentityBinding>,
    ) -> BoxFuture<Result<bool, RequestError>>;

    /// Replaces an agent's effective password hash `old` with `new`. Returns `false` if the current hash is
    /// neither. The change applies on this node on return, and on the others at their next poll.
    fn change_password(
        &self,
        agent: AgentId,
        old: String,
        new: String,
    ) -> BoxFuture<Result<bool, RequestError>>;

    /// Sets an agent's own `away_until`, which is stored apart from the configuration. It applies on this
    /// node on return, and on the others at their next poll.
    fn set_away_until(&self, agent: AgentId, until: Option<String>) -> BoxFuture<Result<(), RequestError>>;

    /// The stored nickname and groups of a single sign-on user.
    fn sso_user(&self, agent: &AgentId) -> Option<holdfast_config::center::SsoUser>;
}

/// A password that an agent chose in place of the configured one.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct PasswordOverride {
    #[store(1)]
    pub agent: AgentId,
    /// Its Argon2id hash.
    #[store(2)]
    pub hash: String,
    /// A fingerprint of the password hash in the configuration. The override applies only while that hash is
    /// active.
    #[store(3)]
    pub configured_fingerprint: u64,
    #[store(4)]
    pub changed_at: Time,
}

impl PasswordOverride {
    const VERSION: u8 = 1;

    /// The stored form, which archives also use.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        Writer::<Store>::row(Self::VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// Reads the stored form.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(Self::VERSION, bytes)?.flatten()
    }
}

/// This node's copy of the stored revocations.
#[derive(Debug, Default)]
pub struct Access {
    state: watch::Sender<State>,
    wake_groups: [watch::Sender<()>; WAKE_GROUPS as usize],
    /// Serializes this node's writers, whose compare-and-set operations would otherwise conflict.
    pub write_lock: tokio::sync::Mutex<()>,
    /// The hash of each bucket that was added, so that an unchanged one is not decoded again.
    pub bucket_hashes: parking_lot::Mutex<BTreeMap<Vec<u8>, u64>>,
}

#[derive(Debug, Default)]
struct State {
    accounts_revision: u64,
    revocations: BTreeMap<AgentId, Vec<Revocation>>,
}

impl Access {
    /// Sign-ins of this device that end at or before the returned time are revoked.
    #[must_use]
    pub fn revocation_cutoff(&self, agent: &AgentId, device: &str) -> Option<Time> {
        let state = self.state.borrow();
        let all = state.revocations.get(agent)?.iter();
        all.filter(|revocation| revocation.device.as_deref().is_none_or(|own| own == device))
            .map(|revocation| revocation.cutoff)
            .max()
    }

    /// Completes at the next change of the revocations, of passwords, or of the groups of single sign-on users.
    pub fn changed(&self) -> BoxFuture<()> {
        next_change(self.state.subscribe())
    }

    /// Like [`Self::changed`], but ignores most revocations of other agents.
    pub fn changed_for(&self, agent: &AgentId) -> BoxFuture<()> {
        next_change(self.group(agent).subscribe())
    }

    fn group(&self, agent: &AgentId) -> &watch::Sender<()> {
        &self.wake_groups[usize::from(place::shard_of_agent(agent, WAKE_GROUPS))]
    }

    /// Adds revocations. An entry is dropped only if another entry covers it, so the result does not depend
    /// on the order in which store reads finish.
    pub fn add_revocations(&self, entries: Vec<Revocation>) {
        let covers = |revocation: &Revocation, other: &Revocation| {
            revocation.cutoff >= other.cutoff
                && (revocation.device.is_none() || revocation.device == other.device)
        };
        self.state.send_if_modified(|state| {
            let mut has_changed = false;
            for new in entries {
                let own = state.revocations.entry(new.agent.clone()).or_default();
                if !own.iter().any(|old| covers(old, &new)) {
                    own.retain(|old| !covers(&new, old));
                    // A woken stream waits for this lock, and so sees the entry.
                    self.group(&new.agent).send_replace(());
                    own.push(new);
                    has_changed = true;
                }
            }
            has_changed
        });
    }

    /// Wakes open streams if users' groups or passwords have changed, which happens without a new configuration version.
    pub fn set_accounts_revision(&self, revision: u64) {
        if self
            .state
            .send_if_modified(|state| std::mem::replace(&mut state.accounts_revision, revision) != revision)
        {
            self.wake_groups.iter().for_each(|group| group.send_replace(()));
        }
    }
}

fn next_change<T: Send + Sync + 'static>(mut receiver: watch::Receiver<T>) -> BoxFuture<()> {
    Box::pin(async move {
        if receiver.changed().await.is_err() {
            std::future::pending::<()>().await;
        }
    })
}
