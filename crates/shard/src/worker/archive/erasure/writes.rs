//! Tracks the writes of a journal that are delayed or retried outside the worker's loop. The embedded store keeps
//! no tombstones, so one that arrived after an erasure would restore its row.

use std::collections::BTreeMap;

use holdfast_base::types::JournalId;
use holdfast_runtime::watch;

/// The number of unfinished background writers, by journal.
#[derive(Clone, Default)]
pub struct BackgroundWrites(watch::Sender<BTreeMap<JournalId, usize>>);

/// Delays the erasure of one journal until it is dropped.
pub struct WriteGuard {
    writes: BackgroundWrites,
    id: JournalId,
}

impl BackgroundWrites {
    /// Registers a writer. Its journal must be open or have just been loaded, so that it has no marker.
    pub fn begin(&self, id: &JournalId) -> WriteGuard {
        self.0.send_modify(|writers| *writers.entry(id.clone()).or_default() += 1);
        WriteGuard { writes: self.clone(), id: id.clone() }
    }

    /// Completes when the journal has no writer.
    pub async fn wait_until_idle(&self, id: &JournalId) {
        // The sender is `self`, so the channel cannot close.
        let _ = self.0.subscribe().wait_for(|writers| !writers.contains_key(id)).await;
    }
}

impl Drop for WriteGuard {
    fn drop(&mut self) {
        self.writes.0.send_modify(|writers| match writers.get_mut(&self.id) {
            Some(count) if *count > 1 => *count -= 1,
            Some(_) | None => drop(writers.remove(&self.id)),
        });
    }
}
