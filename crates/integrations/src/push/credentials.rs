//! Caches the tokens for push services, which limit how often a sender may change them.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher as _};

use holdfast_channel_adapters::push::Credential;
use holdfast_shard_api::messaging::delivery::Outcome;
use tokio::sync::Mutex;

/// Web Push has one token per origin, and customers choose among the subdomains of an allowed host.
const CACHED_TOKENS_MAX: usize = 1_024;

/// A node's tokens, with one cache per service so that a slow token endpoint delays no other service.
#[derive(Default)]
pub(crate) struct Credentials {
    pub(super) web: TokenCache,
    pub(super) fcm: TokenCache,
    pub(super) apns: TokenCache,
}

/// Tokens by the hash of everything that they were made from, so a changed configuration gets new ones.
#[derive(Default)]
pub(super) struct TokenCache(Mutex<HashMap<u64, Credential>>);

impl TokenCache {
    /// The cached token, unless it is due for renewal or is the one that the service `rejected`. Concurrent
    /// senders wait for a single run of `create`.
    pub(super) async fn get(
        &self,
        source: impl Hash,
        now: u64,
        rejected: Option<&Credential>,
        create: impl Future<Output = Result<Credential, Outcome>>,
    ) -> Result<Credential, Outcome> {
        let mut hasher = DefaultHasher::new();
        source.hash(&mut hasher);
        let key = hasher.finish();
        let mut entries = self.0.lock().await;
        let is_usable = |cached: &&Credential| {
            now < cached.renew_at_secs && rejected.is_none_or(|old| old.authorization != cached.authorization)
        };
        if let Some(cached) = entries.get(&key).filter(is_usable) {
            return Ok(cached.clone());
        }
        let credential = create.await?;
        if entries.len() >= CACHED_TOKENS_MAX {
            entries.clear();
        }
        entries.insert(key, credential.clone());
        Ok(credential)
    }
}
