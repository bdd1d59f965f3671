//! The takeover log: the latest takeovers and handovers that this node observed, with their sizes and the
//! duration of each phase. It serves only operators and metrics, and does not affect the protocol.

mod collected;
mod takeover;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use holdfast_ownership::{Epoch, Incarnation, Map, Reason, Shard};
use holdfast_runtime::Runtime;
use holdfast_store::journal;
use parking_lot::Mutex;

use self::collected::{ClockReading, Takeovers};
pub use self::takeover::{Phases, TakeoverEntry, TakeoverKind};

/// A node's recent takeovers and handovers.
pub struct TakeoverLog {
    runtime: Arc<dyn Runtime>,
    takeovers: Mutex<Takeovers>,
}

impl TakeoverLog {
    /// Creates an empty log.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        Arc::new(Self { runtime, takeovers: Mutex::default() })
    }

    /// All entries, oldest first.
    #[must_use]
    pub fn entries(&self) -> Vec<TakeoverEntry> {
        self.takeovers.lock().entries()
    }

    /// Records that this node suspects an incarnation. The takeover is timed from this call.
    pub fn record_suspicion(&self, incarnation: Incarnation) {
        self.takeovers.lock().record_suspicion(incarnation, self.now());
    }

    /// Drops a suspicion, because the incarnation is alive or already evicted.
    pub fn drop_suspicion(&self, incarnation: Incarnation) {
        self.takeovers.lock().drop_suspicion(incarnation);
    }

    /// Records the changes since the previous map, and reports finished entries. `me` is this node's
    /// incarnation.
    pub fn record_map(&self, map: &Arc<Map>, me: Option<Incarnation>) {
        let now = self.now();
        let mut takeovers = self.takeovers.lock();
        takeovers.record_map(map, me, now);
        let settled = takeovers.take_finished(now);
        drop(takeovers);
        settled.iter().for_each(report);
    }

    /// Records that a shard's fences are stored and its worker starts.
    pub fn record_fenced(&self, shard: Shard, epoch: Epoch) {
        self.takeovers.lock().record_fenced(shard, epoch, self.now());
    }

    /// Records that a worker has read its shard's active list, and the number of sessions on it.
    pub fn record_list_read(&self, shard: u16, epoch: journal::Epoch, sessions: usize) {
        self.takeovers.lock().record_list_read(Shard(shard), Epoch(epoch.0), sessions, self.now());
    }

    /// A worker has acknowledged its first change.
    pub fn record_first_ack(&self, shard: u16, epoch: journal::Epoch) {
        self.takeovers.lock().record_first_ack(Shard(shard), Epoch(epoch.0), self.now());
    }

    /// Reports the entries that have completed or timed out since the last report.
    pub fn report_finished(&self) {
        let settled = self.takeovers.lock().take_finished(self.now());
        settled.iter().for_each(report);
    }

    fn now(&self) -> ClockReading {
        ClockReading {
            time: self.runtime.now(),
            monotonic: Duration::from_nanos(self.runtime.monotonic_nanos()),
        }
    }
}

/// Records an entry's metrics, and logs it.
fn report(entry: &TakeoverEntry) {
    // Round to 0.1 ms, which is enough to compare phases.
    let millis = |phase: Option<Duration>| phase.map(|since| (since.as_secs_f64() * 1e4).round() / 10.0);
    let Phases { map_updated: deposed, fenced, lists_read: read, first_ack: acknowledged } = entry.phases;
    let peer = entry.former_owner.0.as_str();
    let incarnation = entry.incarnation.0;
    let shards = entry.moved_shards;
    let gained = entry.gained_shards;
    let sessions = entry.sessions;
    match entry.kind {
        TakeoverKind::Takeover => {
            // A drill's failovers must not spend the error budget.
            let is_drill =
                entry.began_at.0 / 1_000 < holdfast_metrics::cluster().drill_ends_at.get().unsigned_abs();
            let record = if is_drill {
                holdfast_metrics::record_drill_takeover
            } else {
                holdfast_metrics::record_takeover
            };
            for (phase, since) in entry.phases.completed() {
                record(phase, since.as_secs_f64());
            }
            tracing::info!(
                peer,
                incarnation,
                why = entry.reason.map(super::takeovers::reason_label),
                shards,
                gained,
                sessions,
                deposed_ms = millis(deposed),
                fenced_ms = millis(fenced),
                read_ms = millis(read),
                acknowledged_ms = millis(acknowledged),
                "a node was deposed and its shards were taken over",
            );
        }
        TakeoverKind::HandOver => {
            if let Some(since) = acknowledged {
                holdfast_metrics::record_takeover("handed_over", since.as_secs_f64());
            }
            tracing::info!(
                peer,
                incarnation,
                gained,
                sessions,
                read_ms = millis(read),
                acknowledged_ms = millis(acknowledged),
                "shards were handed over to this node",
            );
        }
    }
}

/// The label of an eviction reason, for logs and pages.
#[must_use]
pub const fn reason_label(reason: Reason) -> &'static str {
    match reason {
        Reason::PortRefuses => "port_refuses",
        Reason::Unreachable => "unreachable",
        Reason::Silent => "silent",
        Reason::Rejoined => "rejoined",
        Reason::GaveUp => "gave_up",
        Reason::Stopped => "stopped",
        Reason::Operator => "operator",
    }
}
