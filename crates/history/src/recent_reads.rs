//! Shares the result of a store read among the callers of a short time, so that polling clients cause a
//! bounded number of reads.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_store::rows::ReadError;
use parking_lot::Mutex;
use tokio::sync::OnceCell;

/// A result, and the monotonic time at which it expires.
type CachedRead<V> = (u64, Arc<OnceCell<V>>);

/// The results by key.
pub struct RecentReads<K, V> {
    reads: Mutex<BTreeMap<K, CachedRead<V>>>,
}

impl<K, V> Default for RecentReads<K, V> {
    fn default() -> Self {
        Self { reads: Mutex::new(BTreeMap::new()) }
    }
}

impl<K: Ord, V: Clone> RecentReads<K, V> {
    /// The result of a read that began less than `max_age_ms` before the monotonic time `now`, or else that of
    /// `read`. A failure is not shared.
    pub async fn get(
        &self,
        key: K,
        (now, max_age_ms): (u64, u64),
        read: impl Future<Output = Result<V, ReadError>>,
    ) -> Result<V, ReadError> {
        let cell = {
            let mut reads = self.reads.lock();
            reads.retain(|_, (expires, _)| *expires > now);
            reads.entry(key).or_insert_with(|| (now + max_age_ms * 1_000_000, Arc::default())).1.clone()
        };
        cell.get_or_try_init(|| read).await.cloned()
    }

    /// Makes the next caller read again.
    pub fn invalidate(&self, is_outdated: impl Fn(&K) -> bool) {
        self.reads.lock().retain(|key, _| !is_outdated(key));
    }
}
