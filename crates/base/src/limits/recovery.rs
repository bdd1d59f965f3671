//! Limits of recovery: the background reads that open the journals of a shard after it changes its owner.

/// Concurrent recovery reads per CPU, across all shards of a node. A client's request opens its session
/// without waiting for these reads, and fewer concurrent reads make that request faster. On two CPUs, running
/// 16 reads instead of 4 finished recovery a sixth sooner, but senders waited twice as long. With three
/// Cassandra servers on the same CPUs, running 4 reads instead of 2 made senders wait 50% longer.
pub const RECOVERIES: usize = 1;
/// The minimum and maximum number of concurrent recovery reads on a node. The maximum is reached when the
/// store's latency is high, and is low enough to leave store capacity for other nodes.
pub const RECOVERIES_IN_ALL: std::ops::RangeInclusive<usize> = 2..=64;
/// A higher minimum of concurrent recovery reads, for a node without recent client requests. There the reads
/// delay no client, and they cost the store less because concurrent reads are combined. On three servers,
/// this minimum cut the worst delay of alerts and offers after a node failure from 0.88 s to 0.43 s.
pub const RECOVERIES_UNASKED: usize = 16;
/// Milliseconds after a client request for which [`RECOVERIES_UNASKED`] does not apply.
pub const ASKED_WITHIN: u64 = 500;
/// If a recovery read takes this many times as long as the fastest read, the node assumes contention and
/// lowers the concurrency.
pub const RECOVERY_SLOWED: u64 = 2;
/// Consecutive fast reads that raise the concurrency by one.
pub const RECOVERY_EARNED: u32 = 4;
/// The maximum pause after a slow recovery read, in milliseconds. The finished read keeps its concurrency
/// permit during the pause, which leaves the CPUs and the store to clients that are sending.
pub const RECOVERY_REST: u64 = 100;
/// Maximum number of concurrent retries of failed journal reads. Retrying all at once could overload the
/// store. This many reads can be combined into one Cassandra request.
pub const READ_AGAIN_AT_ONCE: usize = 16;
/// Concurrent reads of list marks. A mark is the stored start position of a shard's active list or wake-up
/// list. Readers skip the obsolete rows before it.
pub const MARKS_AT_ONCE: usize = 16;
/// Milliseconds that a new owner waits after reading a shard's active list, before it checks for dormant
/// journals that are due to wake up.
pub const SLEEPERS_AFTER: u64 = 500;
