//! The delivery backlog of each destination, summed over all shards of the process.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use prometheus::IntGauge;

#[derive(Debug)]
pub(super) struct Backlog {
    pending: IntGauge,
    oldest_since: IntGauge,
    /// The number of conversations by the Unix time since which they wait.
    counts_by_since: Mutex<BTreeMap<i64, usize>>,
}

/// One conversation in a backlog, until it is dropped.
#[derive(Debug)]
pub struct BacklogEntry {
    backlog: Arc<Backlog>,
    since: i64,
}

impl Backlog {
    pub(super) const fn new(pending: IntGauge, oldest_since: IntGauge) -> Self {
        Self { pending, oldest_since, counts_by_since: Mutex::new(BTreeMap::new()) }
    }

    pub(super) fn enter(self: Arc<Self>, since: i64) -> BacklogEntry {
        self.pending.inc();
        self.replace(None, Some(since));
        BacklogEntry { backlog: self, since }
    }

    fn replace(&self, removed: Option<i64>, added: Option<i64>) {
        let mut by_time = self.counts_by_since.lock();
        if let Some((time, count)) = removed.and_then(|time| by_time.remove_entry(&time))
            && count > 1
        {
            by_time.insert(time, count - 1);
        }
        if let Some(time) = added {
            *by_time.entry(time).or_default() += 1;
        }
        self.oldest_since.set(by_time.keys().next().copied().unwrap_or(0));
    }
}

impl BacklogEntry {
    /// Changes the Unix time since which the conversation waits.
    pub fn set_since(&mut self, since: i64) {
        if since != self.since {
            self.backlog.replace(Some(std::mem::replace(&mut self.since, since)), Some(since));
        }
    }
}

impl Drop for BacklogEntry {
    fn drop(&mut self) {
        self.backlog.pending.dec();
        self.backlog.replace(Some(self.since), None);
    }
}
