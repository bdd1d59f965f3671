//! The limits of the store on Cassandra, each with its unit.

/// TCP connections to each Cassandra node. What travels on one is read and written by the server in larger pieces: with two, each
/// send cost a busy store a tenth more.
pub const CASSANDRA_CONNECTIONS_PER_NODE: usize = 1;
/// Longest wait for an answer, milliseconds; then a write is unknown and a read has failed.
pub const CASSANDRA_REQUEST_MS: u64 = 2_000;
/// Longest wait for an answer to a change of the schema, milliseconds.
pub const CASSANDRA_UPKEEP_MS: u64 = 60_000;
/// Longest wait for a TCP connection, milliseconds.
pub const CASSANDRA_CONNECT_MS: u64 = 2_000;
/// A connection that is silent for this long is asked for a sign of life, and given up after as long again, milliseconds.
pub const CASSANDRA_KEEPALIVE_MS: u64 = 1_010;
/// Soonest moment at which a second node is asked the same, milliseconds.
pub const CASSANDRA_SPECULATE_MS: u64 = 60;
/// A second node is asked after this many medians, if that is later. A store under full load answers one request in a hundred
/// after ten medians, and each that is asked twice costs three replicas their work again: with eight, the load fed on itself.
pub const CASSANDRA_SPECULATE_MEDIANS: u32 = 16;
/// Latest moment at which a second node is asked the same, milliseconds.
pub const CASSANDRA_SPECULATE_MAX_MS: u64 = 500;
/// Statements that are prepared at once when a session begins.
pub const CASSANDRA_PREPARES_AT_ONCE: usize = 16;
/// Requests under way for one partition; what comes meanwhile waits and travels as one request.
pub const CASSANDRA_LANE_REQUESTS: usize = 2;
/// Write requests under way for all partitions, besides those that are full or late; what comes meanwhile fills the next. With
/// four, a hundred senders get a third more out of a store that is busy with them than if each row travelled alone.
pub const CASSANDRA_WRITE_REQUESTS: usize = 4;
/// Partitions that are remembered for a write that failed, and whose rows travel alone until one is stored.
pub const CASSANDRA_APART: usize = 4_096;
/// A write request is late after this many medians: nothing waits for it any more.
pub const CASSANDRA_LATE_MEDIANS: u32 = 3;
/// Soonest moment at which it is late, milliseconds.
pub const CASSANDRA_LATE_MS: u64 = 5;
/// Rows of one request.
pub const CASSANDRA_BATCH_ROWS: usize = 500;
/// Bytes of keys and values of one request: 512 KiB, far below half of a segment of the commit log. A larger row goes alone.
pub const CASSANDRA_BATCH_BYTES: usize = 512 << 10;
/// Partitions whose rows travel in one request: where a request holds more, the server warns of it.
pub const CASSANDRA_TOGETHER_LANES: usize = 10;
/// Rows of a request for several partitions.
pub const CASSANDRA_TOGETHER_ROWS: usize = 20;
/// Bytes of keys and values of a request for several partitions: 4 KiB, for the server warns above 5 KiB.
pub const CASSANDRA_TOGETHER_BYTES: usize = 4 << 10;
/// Batches that wait or are under way; past that they are refused, and new input past three quarters of it.
pub const CASSANDRA_HELD_BATCHES: i64 = 16_384;
/// Bytes of such batches: 64 MiB.
pub const CASSANDRA_HELD_BYTES: i64 = 64 << 20;
/// Slices that are read at once.
pub const CASSANDRA_READS: usize = 1_024;
/// Requests under way for what an opening journal reads; what comes meanwhile travels in company.
pub const CASSANDRA_OPENING_REQUESTS: usize = 4;
/// Partitions that are read in one request.
pub const CASSANDRA_COMPANY: usize = 16;
/// Rows of each of them: a partition with more is read alone, in pages. So an answer has 97 MB at most, if every event is as large
/// as can be, and some kilobytes where people talk.
pub const CASSANDRA_COMPANY_ROWS: usize = 64;
/// Rows of one page of a slice.
pub const CASSANDRA_PAGE_ROWS: usize = 5_000;
/// Bytes of one page of a slice, as far as they can be guessed: 1 MiB.
pub const CASSANDRA_PAGE_BYTES: usize = 1 << 20;
/// Refusals of one slice, each followed by smaller ranges, until it is given up.
pub const CASSANDRA_HALVES: usize = 64;
/// How long a request waits for a session, or for the circuit to close, before it is refused, milliseconds.
pub const CASSANDRA_PATIENCE_MS: u64 = 1_000;
/// First wait before a session is tried again, milliseconds; doubles up to the maximum.
pub const CASSANDRA_RECONNECT_MS: u64 = 100;
/// Longest such wait, milliseconds.
pub const CASSANDRA_RECONNECT_MAX_MS: u64 = 2_000;
/// How often the connection's silence is looked at, milliseconds.
pub const CASSANDRA_PULSE_MS: u64 = 200;
/// After this long without an answer a sign of life is asked for, milliseconds.
pub const CASSANDRA_SILENCE_MS: u64 = 1_000;
/// After this long without an answer, with the circuit open, a new session is made, milliseconds.
pub const CASSANDRA_RENEW_MS: u64 = 5_000;
/// Faults in a row, without an answer between them, that open the circuit ...
pub const CASSANDRA_CIRCUIT_FAULTS: u32 = 4;
/// ... when the first of them is this old, milliseconds.
pub const CASSANDRA_CIRCUIT_MS: u64 = 1_500;
