//! Limits and timeouts of the Raft layer. Those of the peer port are in `link::limits`.

use std::time::Duration;

pub use crate::ownership::limits::*;

/// The size of a log segment, in bytes.
pub const SEGMENT_BYTES: u64 = 1 << 20;
/// The maximum number of writes queued for the log's writer thread.
pub const WAL_QUEUED_WRITES_MAX: usize = 4096;
/// The maximum number of operations per group commit.
pub const GROUP_COMMIT_OPS_MAX: usize = 8192;
/// The maximum size of a Raft frame, which the transport must support.
pub const FRAME_BYTES_MAX: usize = 1 << 20;
/// The maximum number of frames in flight in an in-process pipe.
pub const LOCAL_PIPE_FRAMES: usize = 64;
/// The maximum number of entries per frame. They always fit, because the largest entry (a join) is 5 KiB.
pub const ENTRIES_PER_APPEND: u64 = 128;
/// The maximum number of requests in flight per append stream.
pub const APPENDS_IN_FLIGHT_MAX: usize = 16;
/// The maximum number of replies that may be outstanding for dropped streams. With more, the pipe is
/// replaced.
pub const ABANDONED_REPLIES_MAX: usize = 8;
/// The timeout for an append's reply, after which the pipe is replaced. Heartbeats use a separate pipe.
pub const APPEND_REPLY_TIMEOUT: Duration = Duration::from_millis(1000);
/// The timeout for sending a frame.
pub const SEND_TIMEOUT: Duration = Duration::from_millis(1000);
/// How long connecting may take.
pub const CONNECT_TIMEOUT: Duration = Duration::from_millis(1000);
/// The timeout for the greeting on an accepted pipe.
pub const GREETING_TIMEOUT: Duration = Duration::from_secs(2);
/// The timeout for transferring a whole snapshot.
pub const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(10);
/// The maximum number of snapshot bytes per frame.
pub const SNAPSHOT_CHUNK_BYTES: usize = 256 << 10;
/// The maximum size of a snapshot.
pub const SNAPSHOT_BYTES_MAX: usize = 16 << 20;
/// The maximum number of queued calls per member.
pub const QUEUED_CALLS_MAX: usize = 256;
/// The maximum number of calls handled concurrently per pipe.
pub const CONCURRENT_CALLS_MAX: usize = 256;
/// The task that sends calls to a member exits after it has been idle and disconnected for this long.
pub const CALLER_IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long the leader works on a request before it reports an unknown outcome.
pub const LEADER_REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum number of pending proposals per node.
pub const PENDING_PROPOSALS_MAX: usize = 256;
/// The maximum number of open incoming pipes.
pub const INCOMING_PIPES_MAX: usize = 1024;
/// The delay before a proposal is retried, unless the leader changes first.
pub const PROPOSAL_RETRY_DELAY: Duration = Duration::from_millis(10);
/// The delay between rounds of join attempts.
pub const JOIN_RETRY_DELAY: Duration = Duration::from_millis(100);
/// How many consecutive redirects are followed without a delay.
pub const IMMEDIATE_REDIRECTS_MAX: usize = 3;
/// How long to wait for a stopped member to unlock its directory.
pub const UNLOCK_TIMEOUT: Duration = Duration::from_secs(5);
/// How often the leader reviews the set of voters.
pub const VOTER_REVIEW_INTERVAL: Duration = Duration::from_millis(500);
/// A learner is promoted only if it lags by at most this many entries.
pub const PROMOTION_LAG_MAX: u64 = 100;
/// The capacity of openraft's internal channels.
pub const RAFT_CHANNEL_CAPACITY: u64 = 4096;
/// The exponential backoff of replication to an unreachable member, in openraft's syntax.
pub const RECONNECT_BACKOFF: &str = "50ms ...400ms";
