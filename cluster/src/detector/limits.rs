//! Limits and intervals of the failure detector.

use std::time::Duration;

/// The interval of heartbeats to each peer.
pub const HEARTBEAT_INTERVAL: Duration = Duration::from_millis(50);
/// The interval at which peers are checked for timeouts.
pub const TICK_INTERVAL: Duration = Duration::from_millis(20);
/// If the gap between two ticks exceeds this duration, this node itself was stalled.
pub const STALL_THRESHOLD: Duration = Duration::from_millis(40);
/// The minimum heartbeat timeout.
pub const HEARTBEAT_TIMEOUT_MIN: Duration = Duration::from_millis(500);
/// The maximum heartbeat timeout, after any irregular heartbeats and false alarms. A peer that is silent for
/// longer is suspected even if the eviction budget is empty.
pub const HEARTBEAT_TIMEOUT_MAX: Duration = Duration::from_secs(4);
/// A node stops its heartbeats when its worker threads have run no task for this long.
pub const WORKERS_STUCK_AFTER: Duration = Duration::from_secs(3);
/// The interval at which the worker threads show that they run.
pub const WORKER_PULSE_INTERVAL: Duration = Duration::from_millis(250);
/// The timeout as a multiple of the p99 of recent heartbeat gaps.
pub const TIMEOUT_GAP_FACTOR: u32 = 8;
/// The number of heartbeat gaps that are kept per peer. They span about 13 seconds.
pub const GAP_SAMPLES_MAX: usize = 256;
/// The timeout for a new peer's first heartbeat.
pub const FIRST_HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(3);
/// For this long after a link failure, heartbeats do not clear a suspicion, because they may have been
/// buffered.
pub const STALE_HEARTBEAT_WINDOW: Duration = Duration::from_millis(500);
/// How many times false alarms can double a node's timeout.
pub const TIMEOUT_DOUBLINGS_MAX: u32 = 3;
/// How long a false alarm affects the timeout.
pub const FALSE_ALARM_TTL: Duration = Duration::from_secs(600);
/// The size limit of each history, such as false alarms and evicted suspects.
pub const HISTORY_ENTRIES_MAX: usize = 512;
/// Evictions after a heartbeat timeout are rate-limited by a budget. This is its minimum size;
/// [`EVICTION_BUDGET_DIVISOR`] raises it in large clusters.
pub const EVICTION_BUDGET_MIN: usize = 2;
/// The number of peers is divided by this value to give the size of the eviction budget.
pub const EVICTION_BUDGET_DIVISOR: usize = 3;
/// The time in which an empty eviction budget refills.
pub const EVICTION_REFILL_PERIOD: Duration = Duration::from_secs(30);
/// The maximum number of monitored peers.
pub const WATCHED_PEERS_MAX: usize = 256;
/// The maximum number of incoming heartbeat connections. Each peer has one.
pub const INCOMING_CONNECTIONS_MAX: usize = 512;
/// The maximum number of connections that are queued for the detector's thread.
pub const QUEUED_CONNECTIONS_MAX: usize = 64;
/// The initial and maximum backoff for reopening a heartbeat connection.
pub const RECONNECT_BACKOFF_RANGE: (Duration, Duration) = (Duration::from_millis(20), Duration::from_secs(1));
