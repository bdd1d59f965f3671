//! Limits and timeouts of the peer port.

use std::time::Duration;

// --- frames ---

/// The maximum size of a frame, including its header. Senders split larger data, such as snapshots.
pub const FRAME_BYTES_MAX: usize = 4 * 1024 * 1024;
/// The maximum size of a request, response or stream item, which leaves room for the header.
pub const BODY_BYTES_MAX: usize = FRAME_BYTES_MAX - 64;
/// Once this many bytes are buffered, a connection writes them without waiting for a flush.
pub const FLUSH_THRESHOLD_BYTES: usize = 64 * 1024;
/// The initial size of a connection's read buffer.
pub const READ_BUFFER_BYTES: usize = 16 * 1024;

// --- handshake ---

/// The maximum size of a frame before authentication.
pub const HELLO_BYTES_MAX: usize = 1024;
/// The maximum size of a node or cluster name. Three names must fit into a handshake frame.
pub const NAME_BYTES_MAX: usize = 200;
/// The timeout for the TLS and peer handshakes together.
pub const HELLO_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a TLS port waits for the first byte before it sends an alert. This is below the dialer's timeout,
/// so that a dialer without TLS learns the cause.
pub const FIRST_BYTE_TIMEOUT: Duration = Duration::from_millis(500);
/// How long name resolution and the TCP connect may take together.
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
/// The maximum number of unauthenticated connections. Further ones are closed immediately.
pub const UNAUTHENTICATED_MAX: usize = 64;
/// The maximum number of incoming connections: six for each of 256 peers, plus some that are being replaced.
pub const INCOMING_CONNECTIONS_MAX: usize = 2048;
/// The maximum number of connections from edges to one node.
pub const EDGE_CONNECTIONS_MAX: usize = 64;
/// The delay after a failed `accept`, for example when file descriptors run out.
pub const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(50);
/// The minimum interval between warnings about rejected handshakes. All rejections are counted.
pub const REJECTION_LOG_INTERVAL: Duration = Duration::from_secs(5);
/// The listen backlog.
pub const LISTEN_BACKLOG: u32 = 1024;

// --- sockets ---

/// The connection is closed if sent data stays unacknowledged for this long.
pub const TCP_USER_TIMEOUT: Duration = Duration::from_secs(5);
/// An idle connection is probed this often.
pub const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(2);
/// The connection is closed after this many unanswered probes.
pub const KEEP_ALIVE_PROBES: u32 = 3;
/// A write that makes no progress for this long ends the connection.
pub const WRITE_TIMEOUT: Duration = Duration::from_secs(10);

// --- calls ---

/// The maximum number of calls in flight to one peer. Further ones fail immediately.
pub const CALLS_IN_FLIGHT_MAX: usize = 1024;
/// The maximum number of concurrent calls from one peer.
pub const CALLS_PER_PEER: usize = 1024;
/// The maximum number of concurrent calls from all peers together.
pub const CONCURRENT_CALLS_MAX: usize = 4096;
/// The maximum number of concurrent calls from all edges together.
pub const CONCURRENT_EDGE_CALLS_MAX: usize = 2048;
/// The maximum number of frames in a connection's send queue.
pub const OUTBOX_FRAMES: usize = 4096;
/// The maximum total size of the frame bodies in a connection's send queue.
pub const OUTBOX_BYTES: usize = 8 * 1024 * 1024;
/// The longest deadline that a call may have.
pub const CALL_TIMEOUT_MAX: Duration = Duration::from_secs(60);

// --- streams ---

/// The maximum number of open streams per peer.
pub const STREAMS_PER_PEER: usize = 16 * 1024;
/// A stream's flow control window, in items.
pub const STREAM_WINDOW_ITEMS: u32 = 256;
/// A stream's flow control window, in bytes. One item may exceed it.
pub const STREAM_WINDOW_BYTES: u32 = 256 * 1024;

// --- tunnels ---

/// The maximum number of open tunnels from all edges to one node.
pub const TUNNELS_MAX: usize = 256;
/// The maximum number of concurrent tunnel handshakes per edge. Without this limit, the edge's clients could
/// exhaust a node's limit on unauthenticated connections ([`UNAUTHENTICATED_MAX`]), and other nodes could not
/// connect.
pub const CONCURRENT_TUNNEL_HELLOS: usize = 4;
/// How long a tunnel's reader may stall. It reads at the speed of a client, which may be a slow phone.
pub const TUNNEL_STALL_TIMEOUT: Duration = Duration::from_secs(120);

// --- pool ---

/// The maximum number of peers in the connection pool.
pub const PEERS_MAX: usize = 256;
/// The initial reconnection backoff, which doubles after each failure.
pub const RECONNECT_BACKOFF_MIN: Duration = Duration::from_millis(5);
/// A link that was up for this long is reopened without backoff.
pub const STABLE_LINK_UPTIME: Duration = Duration::from_millis(500);
/// The maximum reconnection backoff.
pub const RECONNECT_BACKOFF_MAX: Duration = Duration::from_secs(1);
/// The initial backoff after a rejected handshake, whose cause usually outlasts a network error.
pub const REJECTED_BACKOFF_MIN: Duration = Duration::from_secs(1);
/// The maximum backoff after a rejected handshake.
pub const REJECTED_BACKOFF_MAX: Duration = Duration::from_secs(10);
/// The maximum number of entries in the handshake backoff table, and in the table of known addresses.
pub const DIALER_TABLE_ENTRIES_MAX: usize = 1024;
/// How often a blocked connection checks whether a simulated network partition has ended.
pub const PARTITION_POLL_INTERVAL: Duration = Duration::from_millis(50);
