//! Limits of a process's listeners: connections, heads of requests, and the end.

/// Connections that the system may hold before they are accepted.
pub const LISTEN_BACKLOG: i32 = 4_096;
/// Longest TLS handshake, milliseconds.
pub const TLS_HANDSHAKE_MS: u64 = 10_000;
/// How often certificate files are looked at, milliseconds.
pub const TLS_RELOAD_MS: u64 = 10_000;
/// Longest wait for the head of a request, milliseconds; and for the next request where few places are left.
pub const REQUEST_HEAD_MS: u64 = 120_000;
/// Longest wait for the next request on a connection, milliseconds. Longer than Google's balancers (10 minutes) and Envoy (an hour) keep
/// one, so that it is theirs to close it.
pub const KEEP_ALIVE_MS: u64 = 3_660_000;
/// How often a connection is looked at for that, milliseconds.
pub const KEEP_ALIVE_LOOK_MS: u64 = 30_000;
/// One place in so many must be free for idle connections to be kept for longer than [`REQUEST_HEAD_MS`].
pub const KEEP_ALIVE_FREE: usize = 10;
/// Connections past a listener's bound that are told so at once, and waited for until they have heard it; others are told and closed.
pub const TURNED_AWAY: usize = 128;
/// How long one of them may take to hear it, milliseconds.
pub const TURNED_AWAY_MS: u64 = 1_000;
/// Largest head of a request, bytes.
pub const REQUEST_HEAD_BYTES: usize = 64 * 1024;
/// Pause of a listener after an accept failed, milliseconds.
pub const ACCEPT_PAUSE_MS: u64 = 50;
/// Largest contact center configuration that is applied, bytes.
pub const CENTER_BYTES: usize = 4 << 20;
/// From the end of the shards to the cut of the connections that are still open, milliseconds: nothing is left to be
/// answered, and clients resume elsewhere.
pub const STOP_CUT_MS: u64 = 2_000;
