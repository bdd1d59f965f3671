//! Limits of the Cassandra store.

/// TCP connections to each Cassandra server. A single connection lets the server read and write in larger
/// chunks. In a benchmark, two connections raised the cost per message by 10% on a busy store.
pub const CASSANDRA_CONNECTIONS_PER_NODE: usize = 1;
/// Request timeout in milliseconds. A read that times out has failed. A write that times out has an unknown
/// outcome.
pub const CASSANDRA_REQUEST_TIMEOUT_MS: u64 = 2_000;
/// Timeout of a schema change, in milliseconds.
pub const CASSANDRA_SCHEMA_CHANGE_TIMEOUT_MS: u64 = 60_000;
/// TCP connect timeout, in milliseconds.
pub const CASSANDRA_CONNECT_TIMEOUT_MS: u64 = 2_000;
/// Idle milliseconds after which a connection gets a keepalive request, and also the timeout of that request.
pub const CASSANDRA_KEEPALIVE_MS: u64 = 1_010;
/// Minimum delay in milliseconds before a slow request is also sent to a second server (speculative
/// execution).
pub const CASSANDRA_SPECULATE_MIN_MS: u64 = 60;
/// The delay before speculative execution, as a multiple of the median latency. Under full load the p99 is
/// ten times the median, and each speculative request repeats the work of three replicas. A factor of 8
/// proved too low: the extra load of speculative requests caused even more speculation.
pub const CASSANDRA_SPECULATE_LATENCY_FACTOR: u32 = 16;
/// Maximum delay before speculative execution, in milliseconds.
pub const CASSANDRA_SPECULATE_MAX_MS: u64 = 500;
/// Statements that a new driver session prepares concurrently.
pub const CASSANDRA_CONCURRENT_PREPARES: usize = 16;
/// The maximum number of write requests in flight per partition. Additional writes are queued, and then sent
/// as one request.
pub const CASSANDRA_PARTITION_WRITES_MAX: usize = 2;
/// The maximum number of write requests in flight, not counting full batches or slow requests (see
/// [`CASSANDRA_SLOW_WRITE_MEDIANS`]). Additional writes are queued and batched. With `commitlog_sync: group`,
/// higher limits give about the same throughput.
pub const CASSANDRA_CONCURRENT_WRITES: usize = 4;
/// The maximum number of partitions that are tracked after a failed write. Such a partition is not batched
/// with others until a write to it succeeds.
pub const CASSANDRA_ISOLATED_PARTITIONS_MAX: usize = 4_096;
/// A write request counts as slow after this multiple of the median latency. Slow requests are exempt from
/// [`CASSANDRA_CONCURRENT_WRITES`], so that they do not delay writes to other partitions.
pub const CASSANDRA_SLOW_WRITE_MEDIANS: u32 = 3;
/// A write request never counts as slow before this many milliseconds have passed.
pub const CASSANDRA_SLOW_WRITE_MIN_MS: u64 = 5;
/// Rows per write request.
pub const CASSANDRA_BATCH_ROWS: usize = 500;
/// Bytes of keys and values per write request. This is far below Cassandra's limit of half a commit log
/// segment. A row above this size is sent in a separate request.
pub const CASSANDRA_BATCH_BYTES: usize = 512 << 10;
/// Partitions per write request. Cassandra logs a warning for a batch with more partitions.
pub const CASSANDRA_COMBINED_WRITE_PARTITIONS: usize = 10;
/// Rows per multi-partition write request.
pub const CASSANDRA_COMBINED_WRITE_ROWS: usize = 20;
/// Bytes of keys and values per multi-partition write request. Cassandra logs a warning above 5 KiB.
pub const CASSANDRA_COMBINED_WRITE_BYTES: usize = 4 << 10;
/// Batches that may be queued or in flight. New input is rejected once three quarters of this limit are in
/// use.
pub const CASSANDRA_PENDING_BATCHES_MAX: i64 = 16_384;
/// Total bytes of the batches that are queued or in flight.
pub const CASSANDRA_PENDING_BYTES_MAX: i64 = 64 << 20;
/// Maximum concurrent reads of slices. A slice is a range of rows in one partition.
pub const CASSANDRA_CONCURRENT_READS: usize = 1_024;
/// The maximum number of concurrent requests for loading journals. Additional reads are queued, and then
/// combined into one request.
pub const CASSANDRA_CONCURRENT_JOURNAL_LOADS: usize = 4;
/// Partitions per combined read.
pub const CASSANDRA_COMBINED_READ_PARTITIONS: usize = 16;
/// Rows per partition of a combined read. A larger partition is read separately, in pages. A response
/// therefore has at most 97 MB, even if every event has the maximum size. A typical response has a few
/// kilobytes.
pub const CASSANDRA_COMBINED_READ_ROWS: usize = 64;
/// Rows per page of a slice.
pub const CASSANDRA_PAGE_ROWS: usize = 5_000;
/// Estimated bytes per page of a slice.
pub const CASSANDRA_PAGE_BYTES: usize = 1 << 20;
/// The maximum number of requests that Cassandra may reject during the read of one slice. After each
/// rejection, the range is split and retried.
pub const CASSANDRA_READ_SPLITS_MAX: usize = 64;
/// Milliseconds that a request may wait for a driver session, or for the circuit breaker to close. The
/// request is then rejected.
pub const CASSANDRA_SESSION_WAIT_MS: u64 = 1_000;
/// Initial reconnect backoff in milliseconds. It doubles up to [`CASSANDRA_RECONNECT_MAX_MS`].
pub const CASSANDRA_RECONNECT_MIN_MS: u64 = 100;
/// Maximum reconnect backoff, in milliseconds.
pub const CASSANDRA_RECONNECT_MAX_MS: u64 = 2_000;
/// Milliseconds between checks of how long the driver session has been idle.
pub const CASSANDRA_IDLE_CHECK_MS: u64 = 200;
/// Milliseconds without a response after which a liveness probe is sent.
pub const CASSANDRA_PROBE_AFTER_MS: u64 = 1_000;
/// The driver session is replaced if the circuit breaker is open and no response has arrived for this many
/// milliseconds.
pub const CASSANDRA_REPLACE_SESSION_AFTER_MS: u64 = 5_000;
/// Consecutive failures that open the circuit breaker. The failures must also span [`CASSANDRA_CIRCUIT_OPEN_AFTER_MS`].
pub const CASSANDRA_CIRCUIT_OPEN_FAILURES: u32 = 4;
/// Milliseconds for which requests must keep failing before the circuit breaker opens.
pub const CASSANDRA_CIRCUIT_OPEN_AFTER_MS: u64 = 1_500;
