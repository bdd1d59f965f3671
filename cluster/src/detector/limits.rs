//! Limits and intervals of the failure detector.

use std::time::Duration;

/// The interval of heartbeats to each peer.
pub const BEAT_EVERY: Duration = Duration::from_millis(50);
/// The interval at which peers are checked for timeouts.
pub const TICK: Duration = Duration::from_millis(20);
/// If the gap between two ticks exceeds this duration, this node itself was stalled.
pub const STALL: Duration = Duration::from_millis(40);
/// The minimum heartbeat timeout.
pub const SUSPECT_AFTER: Duration = Duration::from_millis(500);
/// The maximum heartbeat timeout, after any irregular heartbeats and false alarms. A peer that is silent for
/// longer is suspected even if the eviction budget is empty.
pub const SUSPECT_AT_MOST: Duration = Duration::from_secs(4);
/// A node stops its heartbeats when its worker threads have run no task for this long.
pub const STUCK_AFTER: Duration = Duration::from_secs(3);
/// The interval at which the worker threads show that they run.
pub const PULSE_EVERY: Duration = Duration::from_millis(250);
/// The timeout as a multiple of the p99 of recent heartbeat gaps.
pub const GAPS: u32 = 8;
/// The number of heartbeat gaps that are kept per peer. They span about 13 seconds.
pub const GAPS_KEPT: usize = 256;
/// The timeout for a new peer's first heartbeat.
pub const FIRST_BEAT: Duration = Duration::from_secs(3);
/// For this long after a link failure, heartbeats do not clear a suspicion, because they may have been
/// buffered.
pub const LAST_BEATS: Duration = Duration::from_millis(500);
/// How many times false alarms can double a node's timeout.
pub const WRONGS: u32 = 3;
/// How long a false alarm affects the timeout.
pub const WRONG_FOR: Duration = Duration::from_secs(600);
/// The size limit of each history, such as false alarms and evicted suspects.
pub const REMEMBERED: usize = 512;
/// Evictions after a heartbeat timeout are rate-limited by a budget. This is its minimum size;
/// [`SILENT_SHARE`] raises it in large clusters.
pub const SILENT_AT_ONCE: usize = 2;
/// The number of peers is divided by this value to give the size of the eviction budget.
pub const SILENT_SHARE: usize = 3;
/// The time in which an empty eviction budget refills.
pub const SILENT_PER: Duration = Duration::from_secs(30);
/// The maximum number of monitored peers.
pub const SUBJECTS: usize = 256;
/// The maximum number of incoming heartbeat connections. Each peer has one.
pub const LISTENERS: usize = 512;
/// The maximum number of connections that are queued for the detector's thread.
pub const INTAKE: usize = 64;
/// The initial and maximum backoff for reopening a heartbeat connection.
pub const RETRY: (Duration, Duration) = (Duration::from_millis(20), Duration::from_secs(1));
