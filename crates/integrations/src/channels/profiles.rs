//! What staff learn about a customer from the provider: the entry point, and a name that must be looked up.
//! A lookup runs after its message is stored, so it can neither delay nor lose one.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use holdfast_base::types::SessionId;
use holdfast_channel_adapters::{EntryPoint, InboundEvent, Job, Outcome};
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::{Account, Channels, incoming};

const CONCURRENT_LOOKUPS: usize = 8;
/// Lookups that run or wait. A further one is left to the conversation's next message.
const PENDING_LOOKUPS_MAX: usize = 1_000;
/// Conversations that a node remembers as looked up, before it forgets them all.
const KNOWN_SESSIONS_MAX: usize = 50_000;
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(10);

pub(super) struct Lookups {
    /// The conversations whose lookup is pending or final.
    known_sessions: Mutex<HashSet<SessionId>>,
    pending: Semaphore,
    running: Semaphore,
}

impl Default for Lookups {
    fn default() -> Self {
        let pending = Semaphore::new(PENDING_LOOKUPS_MAX);
        let running = Semaphore::new(CONCURRENT_LOOKUPS);
        Self { known_sessions: Mutex::default(), pending, running }
    }
}

impl Channels {
    /// Names the sender of a stored message in the background, once for each conversation. After a temporary
    /// error, the next message tries again.
    pub(super) fn look_up_profile(&self, account: &Account, session: SessionId, message: InboundEvent) {
        let mut known = self.lookups.known_sessions.lock();
        if known.len() >= KNOWN_SESSIONS_MAX {
            known.clear();
        }
        let Some(channels) = self.weak_self.upgrade().filter(|_| known.insert(session)) else { return };
        drop(known);
        let name = account.name.clone();
        self.runtime.spawn(Box::pin(async move {
            if channels.store_profile(&name, message).await.is_none() {
                channels.lookups.known_sessions.lock().remove(&session);
            }
        }));
    }

    /// `None` if another attempt may succeed.
    async fn store_profile(&self, name: &str, message: InboundEvent) -> Option<()> {
        let _pending = self.lookups.pending.try_acquire().ok()?;
        let _running = self.lookups.running.acquire().await.ok()?;
        let account = self.account(&self.router.center(), name).ok()?;
        let job = Job::Resolve(Box::new(message));
        match self.timeout(LOOKUP_TIMEOUT, self.run_job(&account, &job)).await? {
            Ok(Outcome::Resolved(profile)) => {
                self.router.receive(name, incoming::convert(*profile)?).await.ok().map(drop)
            }
            Ok(_) => Some(()),
            Err(error) => {
                tracing::warn!(outside = name, error = %error.reason, "cannot look up a customer's name");
                (!error.is_temporary).then_some(())
            }
        }
    }
}

/// The userdata of an entry point. It has every key, so that it replaces an earlier one completely.
pub(super) fn entry_point_userdata(entry: EntryPoint) -> BTreeMap<String, String> {
    let EntryPoint { kind, id, reference, title, text, url, intent, group } = entry;
    let values = [
        ("system.referral_type", kind),
        ("system.referral_id", id),
        ("system.referral_ref", reference),
        ("system.referral_title", title),
        ("system.referral_text", text),
        ("system.referral_url", url),
        ("system.intent", intent),
        ("system.group", group),
    ];
    values.into_iter().map(|(key, value)| (key.to_owned(), value.unwrap_or_default())).collect()
}
