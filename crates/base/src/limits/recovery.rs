//! Limits of recovery: the background reads that open the journals of a shard after it changes its owner.

/// Concurrent recovery reads per CPU, across all shards of a node. A client's request opens its session
/// without waiting for these reads, and fewer concurrent reads make that request faster. On two CPUs, a total
/// of 16 instead of 4 finished recovery a sixth sooner but doubled the senders' wait. With three Cassandra
/// servers on the same CPUs, 4 instead of 2 made that wait 50% longer.
pub const RECOVERIES: usize = 1;
/// The minimum and maximum number of concurrent recovery reads on a node. The maximum is reached when the
/// store's latency is high, and is low enough to leave store capacity for other nodes.
pub const RECOVERIES_IN_ALL: std::ops::RangeInclusive<usize> = 2..=64;
/// The fewest concurrent recovery reads while the node has no client requests that they could delay. Combined
/// reads cost the store less: on three servers, this cut the worst delay of a dead node's alerts and offers
/// from 0.88 s to 0.43 s.
pub const RECOVERIES_UNASKED: usize = 16;
/// Milliseconds after a client request for which [`RECOVERIES_UNASKED`] does not apply.
pub const ASKED_WITHIN: u64 = 500;
/// A recovery read that takes this multiple of the fastest one indicates contention, and lowers the
/// concurrency.
pub const RECOVERY_SLOWED: u64 = 2;
/// Consecutive fast reads that raise the concurrency by one.
pub const RECOVERY_EARNED: u32 = 4;
/// The maximum delay, in milliseconds, before a slow recovery read releases its concurrency permit. The delay
/// frees the CPUs and the store for clients that are sending.
pub const RECOVERY_REST: u64 = 100;
/// Concurrent retries of failed journal reads, as many as fit in one request. The store may be overloaded, so
/// they must not all be retried at once.
pub const READ_AGAIN_AT_ONCE: usize = 16;
/// Concurrent reads of the marks of shards' lists, which tell where to start reading each list.
pub const MARKS_AT_ONCE: usize = 16;
/// Milliseconds from reading a shard's active list until the first check for due wake-ups.
pub const SLEEPERS_AFTER: u64 = 500;
