//! Limits of recovery: the background reads that open the journals of a shard after the shard gets a new
//! owner.

/// Concurrent recovery reads per CPU, across all shards of a node. A client's request opens its session
/// without waiting for these reads, but competes with them for resources. On two CPUs, running 16 reads
/// instead of 4 finished recovery a sixth sooner, but senders waited twice as long. With three Cassandra
/// servers on the same CPUs, running 4 reads instead of 2 made senders wait 50% longer.
pub const RECOVERY_READS_PER_CPU: usize = 1;
/// The minimum and maximum number of concurrent recovery reads on a node. A node reaches the maximum when the
/// store's latency is high. The maximum is low enough to leave store capacity for other nodes.
pub const RECOVERY_READS_PER_NODE: std::ops::RangeInclusive<usize> = 2..=64;
/// A higher minimum of concurrent recovery reads, for a node without recent client requests. On such a node,
/// the reads delay no client. Concurrent reads are also combined, which reduces the store's load. On three
/// servers, this minimum cut the worst delay of alerts and offers after a node failure from 0.88 s to 0.43 s.
pub const IDLE_RECOVERY_READS_MIN: usize = 16;
/// Milliseconds for which a client request counts as recent. See [`IDLE_RECOVERY_READS_MIN`].
pub const RECENT_REQUEST_WINDOW_MS: u64 = 500;
/// If a recovery read takes this many times as long as the fastest read, the node assumes contention and
/// lowers the concurrency.
pub const RECOVERY_SLOW_READ_FACTOR: u64 = 2;
/// The concurrency rises by one after this many consecutive fast reads.
pub const RECOVERY_FAST_READS_PER_STEP: u32 = 4;
/// The maximum pause after a slow recovery read, in milliseconds. The finished read keeps its concurrency
/// permit during the pause, so that the CPUs and the store are free for client requests.
pub const RECOVERY_PAUSE_MAX_MS: u64 = 100;
/// Maximum number of concurrent retries of failed journal reads. Retrying all at once could overload the
/// store. The limit is small enough for the retries to be combined into one Cassandra request.
pub const CONCURRENT_READ_RETRIES: usize = 16;
/// The maximum number of marks that are read concurrently. A mark is the stored start position of a shard's
/// active list or wake-up list. Readers skip the obsolete rows before the mark.
pub const CONCURRENT_MARK_READS: usize = 16;
/// Milliseconds that a new owner waits after reading a shard's active list, before it checks for dormant
/// journals that are due to wake up.
pub const DORMANT_SCAN_DELAY_MS: u64 = 500;
