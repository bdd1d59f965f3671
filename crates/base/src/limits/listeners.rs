//! Limits of the listeners: connections, request heads and shutdown.

/// The listen backlog: connections that the kernel queues until they are accepted.
pub const LISTEN_BACKLOG: i32 = 4_096;
/// TLS handshake timeout, in milliseconds.
pub const TLS_HANDSHAKE_TIMEOUT_MS: u64 = 10_000;
/// Milliseconds between checks of the certificate files for changes.
pub const TLS_RELOAD_MS: u64 = 10_000;
/// Timeout for a request head (the request line and headers), in milliseconds. This is also the idle timeout
/// when a listener is nearly full.
pub const REQUEST_HEAD_TIMEOUT_MS: u64 = 120_000;
/// Idle timeout of a connection, in milliseconds. It exceeds the idle timeouts of Google's load balancers (10
/// minutes) and Envoy (one hour), so that the proxy closes the connection first.
pub const KEEP_ALIVE_MS: u64 = 3_660_000;
/// Milliseconds between checks of a connection's idle timeout.
pub const KEEP_ALIVE_CHECK_MS: u64 = 30_000;
/// A listener is nearly full when less than `1 / KEEP_ALIVE_FREE` of its connection slots are free. Its idle
/// timeout then drops from [`KEEP_ALIVE_MS`] to [`REQUEST_HEAD_TIMEOUT_MS`].
pub const NEARLY_FULL_DIVISOR: usize = 10;
/// A full listener rejects new connections. It keeps up to this many of them open, so that their clients can
/// read the rejection. Any further connection is closed as soon as the rejection is written.
pub const REJECTED_CONNECTIONS_MAX: usize = 128;
/// Milliseconds for which a rejected connection is kept open.
pub const REJECTED_CONNECTION_LINGER_MS: u64 = 1_000;
/// Maximum bytes of a request head.
pub const REQUEST_HEAD_BYTES: usize = 64 * 1024;
/// Milliseconds that a listener pauses after it fails to accept a connection.
pub const ACCEPT_PAUSE_MS: u64 = 50;
/// Maximum bytes of a new contact center configuration.
pub const CENTER_CONFIG_BYTES: usize = 4 << 20;
/// Milliseconds from the shutdown of the shards until the remaining connections are closed. No request is
/// pending by then, and clients resume on other nodes.
pub const SHUTDOWN_CLOSE_DELAY_MS: u64 = 2_000;
