//! Limits of load tests (`holdfast load`) and of the checker (`holdfast check`). A load test records what its
//! clients send and receive in a *history*, and the checker searches that history for violations.

use super::{QUIET_AFTER_MS, QUIET_RESUME_DELAY_MAX_MS};

/// Bytes that a load client buffers before it passes them to the thread that writes the history.
pub const HISTORY_CLIENT_BUFFER_BYTES: usize = 16 * 1024;
/// Buffers that may be queued for the thread that writes the history. Beyond that, the clients wait.
pub const HISTORY_BUFFERS_IN_FLIGHT: usize = 1_024;
/// Maximum bytes of a line in a history or in a corpus of sample conversations. A 32 KiB text fits even if
/// every character is escaped.
pub const HISTORY_LINE_BYTES_MAX: u64 = 1024 * 1024;
/// The checker prints at most this many findings of each kind. Its counts include all findings.
pub const CHECK_FINDINGS_SHOWN_MAX: usize = 5;
/// The most conversations that are read from a corpus.
pub const CORPUS_CONVERSATIONS_MAX: usize = 1_000_000;
/// A load client's timeout for connecting and receiving the first response.
pub const LOAD_CONNECT_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(1);
/// A load client's response timeout. When it expires, the client reconnects and retries the request.
pub const LOAD_RESPONSE_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(15);
/// The delay before a load client retries after a temporary error. Jitter shortens the delay by up to half.
pub const LOAD_RETRY_DELAY: std::time::Duration = std::time::Duration::from_millis(200);
/// A load client's initial reconnect backoff. It doubles up to [`LOAD_RECONNECT_BACKOFF_MAX`].
pub const LOAD_RECONNECT_BACKOFF: std::time::Duration = std::time::Duration::from_millis(50);
/// A load client's maximum reconnect backoff.
pub const LOAD_RECONNECT_BACKOFF_MAX: std::time::Duration = std::time::Duration::from_millis(500);
/// A load client counts as idle after this long without activity. If an idle client loses its connection, it
/// delays its reconnect, so that active conversations resume first.
pub const LOAD_IDLE_AFTER: std::time::Duration = std::time::Duration::from_millis(QUIET_AFTER_MS);
/// The longest time for which an idle load client delays its reconnect.
pub const LOAD_IDLE_RECONNECT_DELAY_MAX: std::time::Duration =
    std::time::Duration::from_millis(QUIET_RESUME_DELAY_MAX_MS);
/// How often a load client polls for conditions that no frame announces.
pub const LOAD_POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(50);
/// A simulated customer sends a ping after this much idle time. This applies to customers without a WebSocket
/// and to customers in quiet conversations.
pub const LOAD_PING_AFTER: std::time::Duration = std::time::Duration::from_secs(5);
/// A load client's timeout for creating a session. When the timeout expires, the client tries the next node.
pub const LOAD_CREATE_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(3);
/// The timeout for the end of a conversation, and for reading back its transcript.
pub const LOAD_END_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(30);
/// Incoming frames that may be queued for a simulated customer that has no WebSocket.
pub const LOAD_INBOX_FRAMES: usize = 256;
/// In a load test, an agent sends a staff-only message in every Nth conversation.
pub const LOAD_SESSIONS_PER_STAFF_MESSAGE: usize = 3;
/// How often a load test polls the nodes for shard ownership.
pub const LOAD_OWNERS_POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(500);
/// The checker shrinks a history to a minimal example of a finding. The first value limits the input: if more
/// lines than this relate to the finding, the checker does not shrink them. The second value is the maximum
/// number of attempts to remove lines.
pub const CHECK_SHRINK_LINES_AND_ATTEMPTS: (usize, usize) = (20_000, 5_000);
/// Transcripts that are read back concurrently.
pub const LOAD_CONCURRENT_READ_BACKS: usize = 16;
/// An open-loop test sends messages on a fixed schedule. It skips any message that is overdue by more than
/// this duration.
pub const LOAD_SEND_OVERDUE_MAX: std::time::Duration = std::time::Duration::from_secs(1);
