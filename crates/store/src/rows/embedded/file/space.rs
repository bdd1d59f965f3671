//! Monitors free space. Below the reserve, the store rejects new input, so that open conversations can still
//! be closed and archived.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use holdfast_base::limits;

use super::StoreFiles;
use crate::rows::embedded::Stats;

#[derive(Debug)]
pub(in super::super) struct SpaceMonitor {
    reserve_bytes: u64,
    checked_at: Option<Instant>,
}

impl SpaceMonitor {
    pub(in super::super) fn new(reserve_bytes: u64) -> Self {
        Self { reserve_bytes, checked_at: None }
    }

    /// Updates the `full` flag, unless free space was checked recently.
    pub(in super::super) fn refresh(&mut self, files: &dyn StoreFiles, stats: &Stats, now: Instant) {
        let pause = Duration::from_millis(limits::STORE_SPACE_CHECK_MS);
        if self.checked_at.is_some_and(|checked_at| now.duration_since(checked_at) < pause) {
            return;
        }
        self.checked_at = Some(now);
        // If free space is unknown, assume that there is enough. A full disk then shows as a failed write.
        let free = files.free_bytes().unwrap_or(u64::MAX);
        stats.free_bytes.store(free, Ordering::Relaxed);
        let full = free < self.reserve_bytes;
        if stats.is_full.swap(full, Ordering::Relaxed) != full {
            tracing::warn!(
                free_bytes = free,
                reserve_bytes = self.reserve_bytes,
                full,
                "store.space changed"
            );
        }
    }
}
