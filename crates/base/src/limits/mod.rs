//! Limits that are shared by several modules. If only one module uses a new limit, declare the limit in that
//! module.

mod cassandra;
mod content;
mod files;
mod listeners;
mod masking;
mod recovery;
mod tools;

pub use cassandra::*;
pub use content::*;
pub use files::*;
pub use listeners::*;
pub use masking::*;
pub use recovery::*;
pub use tools::*;

// Connections, request bodies, tokens and sign-in attempts.
/// Maximum bytes of a request body or WebSocket message. JSON escapes can triple the size of a 32 KiB text.
pub const REQUEST_BYTES_MAX: usize = 256 * 1024;
/// Initial size of a WebSocket's read buffer in bytes, enough for most messages. The library's default of 128
/// KiB would cost a gigabyte at 9,000 sockets.
pub const SOCKET_READ_BUFFER_BYTES: usize = 1024;
/// Bytes that a WebSocket buffers before it writes without a flush. The buffer is not allocated in advance.
pub const SOCKET_WRITE_BUFFER_BYTES: usize = 8 * 1024;
/// Maximum bytes of a WebSocket's unsent output.
pub const SOCKET_UNSENT_BYTES_MAX: usize = 1024 * 1024;
/// Deliveries (items for a client, such as events) that may be queued for one connection. If the queue
/// overflows, the client must reconnect and resume. This limit must exceed the number of deliveries that
/// `SessionRouter::attach` sends at once.
pub const MAILBOX_CAPACITY: usize = 1024;
/// The most deliveries that a socket renders between two flushes.
pub const DELIVERIES_PER_FLUSH: usize = 64;
/// Pending requests per WebSocket. At this limit the server stops reading from the socket.
pub const SOCKET_PENDING_REQUESTS_MAX: usize = 64;
/// Idle milliseconds after which a session counts as quiet. After a change of owner, WebSockets resume their
/// quiet sessions later, so that active sessions recover first.
pub const QUIET_AFTER_MS: u64 = 15_000;
/// Microseconds between the resumptions of two quiet sessions.
pub const QUIET_RESUME_GAP_US: u64 = 2_000;
/// Maximum delay before a quiet session is resumed, in milliseconds.
pub const QUIET_RESUME_DELAY_MAX_MS: u64 = 3_000;
/// The number of client frames per WebSocket that may wait for their sessions to catch up. At this limit the
/// server stops reading from the socket.
pub const WAITING_FRAMES_MAX: usize = 8;
/// Sessions that one staff socket may watch.
pub const SOCKET_WATCHES_MAX: usize = 256;
/// Milliseconds between the server's pings on a WebSocket.
pub const PING_INTERVAL_MS: u64 = 20_000;
/// Milliseconds without input after which a WebSocket is considered dead.
pub const SOCKET_IDLE_TIMEOUT_MS: u64 = 45_000;
/// Timeout of a socket write, in milliseconds. A client that exceeds it is considered too slow.
pub const SOCKET_WRITE_TIMEOUT_MS: u64 = 10_000;
/// Milliseconds that a closing WebSocket waits for the client's close frame.
pub const SOCKET_CLOSE_TIMEOUT_MS: u64 = 2_000;
/// Milliseconds for which a WebSocket is still served after its client was asked to resume on another node.
pub const GOODBYE_GRACE_MS: u64 = 2_000;
/// Microseconds between telling one client and the next to resume on another node, so that the clients do not
/// all reconnect at once.
pub const GOODBYE_GAP_US: u64 = 5_000;
/// Milliseconds within which all clients get their resume notice, regardless of their number.
pub const GOODBYE_SPREAD_MAX_MS: u64 = 4_000;
/// Milliseconds that a node waits for requests in transit after it has asked its clients to use another node.
pub const IN_TRANSIT_WAIT_MS: u64 = 200;
/// Malformed frames after which a WebSocket is closed.
pub const MALFORMED_FRAMES_MAX: u32 = 16;
/// Maximum duration of a long poll, in seconds. The default response timeout is 15 seconds in Envoy, 30 in
/// Google's load balancers, and 60 in nginx and in Amazon's load balancers.
pub const LONG_POLL_MAX_SECS: u64 = 14;
/// Maximum and default number of records per page.
pub const RECORDS_PAGE_MAX_AND_DEFAULT: (usize, usize) = (500, 50);
/// Lifetime of a customer token in milliseconds. A token can be renewed until it expires.
pub const CUSTOMER_TOKEN_TTL_MS: u64 = 7 * 24 * 3_600_000;
/// Lifetime of a staff token, in milliseconds.
pub const STAFF_TOKEN_TTL_MS: u64 = 12 * 3_600_000;
/// Lifetime of an invitation, in milliseconds.
pub const INVITATION_TTL_MS: u64 = 24 * 3_600_000;
/// Tolerated clock skew of a website that signs its customers' identities, in seconds.
pub const IDENTITY_LEEWAY_SECS: f64 = 60.0;
/// Maximum bytes of a token.
pub const TOKEN_BYTES: usize = 1280;
/// A rate limit for wrong passwords, as a token bucket.
#[derive(Clone, Copy, Debug)]
pub struct AttemptRate {
    pub burst: u64,
    pub refill_ms: u64,
}
/// The rate limit on wrong passwords for one account from one source. A source is an address or a known
/// device (a device that has signed in before).
pub const SIGN_IN_RATE_PER_SOURCE: AttemptRate = AttemptRate { burst: 10, refill_ms: 3_000 };
/// The rate limit on wrong passwords for one account from all addresses. Known devices are exempt.
pub const SIGN_IN_RATE_PER_ACCOUNT: AttemptRate = AttemptRate { burst: 300, refill_ms: 3_000 };
/// The rate limit on wrong passwords for all accounts from one address. Known devices are exempt.
pub const SIGN_IN_RATE_PER_ADDRESS: AttemptRate = AttemptRate { burst: 300, refill_ms: 200 };
/// The number of account names, devices and addresses whose sign-in attempts are tracked. Beyond that, idle
/// entries are dropped.
pub const SIGN_IN_RATE_KEYS_MAX: usize = 10_000;
/// Concurrent password verifications. Each takes 19 MiB for about 50 ms.
pub const CONCURRENT_PASSWORD_CHECKS: usize = 2;
/// Sign-ins that may wait for verification. This is enough for the start of a shift. Two cores verify this
/// many passwords in about 20 seconds.
pub const QUEUED_PASSWORD_CHECKS_MAX: usize = 2_000;
/// Maximum bytes of a staff device name.
pub const DEVICE_NAME_BYTES: usize = 64;
/// Minimum length of an anonymous customer's creation key, in characters: 128 bits in base64. A creation key
/// is the `Idempotency-Key` of a request that creates a session.
pub const CREATION_KEY_CHARS_MIN: usize = 22;
/// Maximum length of a creation key, in characters.
pub const CREATION_KEY_CHARS_MAX: usize = 128;
// The embedded store.

/// Free disk space below which new input is rejected, so that conversations can still be closed and archived.
pub const STORE_RESERVE_BYTES: u64 = 256 << 20;
/// Minimum milliseconds between checks of the free disk space.
pub const STORE_SPACE_CHECK_MS: u64 = 100;
/// Milliseconds between retries of a failed file write.
pub const STORE_RETRY_MS: u64 = 100;
/// The most changes that may wait for a commit.
pub const STORE_QUEUE_OPS: usize = 65_536;
/// Bytes of changes that may wait for a commit: 64 MiB.
pub const STORE_QUEUE_BYTES: usize = 64 << 20;
/// Changes in one commit.
pub const STORE_COMMIT_OPS: usize = 4_096;
/// Bytes of changes in one commit: 4 MiB.
pub const STORE_COMMIT_BYTES: usize = 4 << 20;
/// Size of the write-ahead log in bytes. A checkpoint flushes one half of the log, and crash recovery replays
/// at most both halves.
pub const STORE_LOG_BYTES: usize = 16 << 20;
/// The maximum number of rows that one commit removes from deleted partitions. The limit keeps the deletion
/// of a long journal from delaying other writes.
pub const STORE_DELETE_ROWS_PER_COMMIT: usize = 2_000;
/// Reads that may wait for a reader thread.
pub const STORE_QUEUED_READS_MAX: usize = 16_384;
/// Reads that a reader thread serves from one snapshot.
pub const STORE_READS_PER_SNAPSHOT: usize = 64;
/// Reader threads.
pub const STORE_READ_THREADS: usize = 2;
/// Maximum rows per page of a read, even if the caller requests more.
pub const STORE_PAGE_ROWS: usize = 10_000;
/// Default size of the database's page cache, in bytes. The operating system caches the rest of the file.
pub const STORE_CACHE_BYTES: usize = 16 << 20;
// Agents.

/// An agent's device is signed out after this many milliseconds without an open stream or a request.
pub const AGENT_ABSENT_AFTER_MS: u64 = 60_000;
/// Maximum length of an agent's working day, in milliseconds.
pub const AGENT_DAY_MAX_MS: u64 = 86_400_000;
/// An offer reserves part of an agent's capacity. This many milliseconds after the offer's deadline, the
/// agent's journal asks the session whether it still needs the reservation. The delay exceeds the clock skew
/// between nodes, so that the deadline has passed for the session too.
pub const RESERVATION_GRACE_MS: u64 = 5_000;
/// Milliseconds between checks of whether a session still uses an accepted reservation.
pub const RESERVATION_CHECK_INTERVAL_MS: u64 = 600_000;
/// The number of finished reservations that an agent's journal remembers.
pub const AGENT_PAST_RESERVATIONS_MAX: usize = 256;
/// The most devices on which one agent may be signed in at once.
pub const AGENT_DEVICES_MAX: usize = 8;
/// The time of the last activity is tracked for this many devices per agent.
pub const AGENT_TRACKED_DEVICES_MAX: usize = 32;
/// Maximum length in characters of a device name, and of the reason that an agent gives for their state.
pub const AGENT_LABEL_CHARS_MAX: usize = 64;
/// Maximum number of queues that one agent may serve.
pub const AGENT_QUEUES_MAX: usize = 256;
/// The highest capacity of an agent.
pub const AGENT_CAPACITY_MAX: u32 = 1_000;
/// The largest `resume_allowance` of an agent.
pub const RESUME_ALLOWANCE_MAX: u32 = 100;
/// The longest offer timeout, in milliseconds.
pub const OFFER_TIMEOUT_MAX_MS: u64 = 3_600_000;

// The matchmaker, which assigns waiting sessions to agents.
/// Milliseconds for which an unanswered proposal counts against an agent's capacity. A proposal is the
/// matchmaker's request to reserve an agent.
pub const PROPOSAL_TIMEOUT_MS: u64 = 5_000;
/// Milliseconds before a session may be offered again to an agent who just declined it. Other agents may get
/// the offer meanwhile.
pub const REOFFER_DELAY_MS: u64 = 2_000;
/// Milliseconds for which an agent who rejected a proposal gets no further proposal. The pause ends early if
/// the agent's availability is announced again.
pub const REJECTED_PROPOSAL_PAUSE_MS: u64 = 1_000;
/// Maximum number of routing requests that the matchmaker tracks.
pub const ROUTING_REQUESTS_MAX: usize = 100_000;
/// Maximum number of agents that a session's routing request may ask the matchmaker to avoid.
pub const REQUEST_AVOIDED_AGENTS_MAX: usize = 16;
/// Proposals per matching round. The rest follow in the next round.
pub const PROPOSALS_PER_ROUND: usize = 256;
/// Maximum number of skipped agents in the explanation of an offer.
pub const SKIPPED_AGENTS_MAX: usize = 8;

// Configuration files.

/// Maximum bytes of one configuration file.
pub const CONFIG_FILE_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The maximum number of errors and warnings that are reported for one configuration.
pub const CONFIG_PROBLEMS_MAX: usize = 100;
/// Maximum characters of a title, a nickname or a disposition code in the configuration.
pub const TITLE_CHARS_MAX: usize = 128;
/// Maximum bytes of a message that a service sends.
pub const SERVICE_TEXT_BYTES: usize = 8 * 1024;
/// Maximum entries of one list in the configuration.
pub const CONFIG_LIST_MAX: usize = 1_000;
/// Sessions that may wait in one queue.
pub const QUEUED_SESSIONS_MAX: u32 = 100_000;
/// The highest event rate and burst size that a service may set for one party (participant).
pub const PARTY_EVENT_RATE_MAX: u32 = 1_000_000;
/// The longest duration that the configuration accepts, in milliseconds: 366 days.
pub const CONFIG_DURATION_MAX_MS: u64 = 366 * 86_400_000;
// The shard's worker.

/// The number of shards of a new cluster. It is stored during the bootstrap and never changes.
pub const DEFAULT_SHARD_COUNT: u16 = 256;
/// Messages that may wait for one shard's worker; beyond that, the router responds with `busy`.
pub const SHARD_QUEUE_CAPACITY: usize = 4_096;
/// Messages that a worker handles in one turn, before it checks its fence and publishes the stored events.
pub const SHARD_MESSAGES_PER_TURN: usize = 256;
/// Inputs per session that may wait for the journal to be opened or claimed, or for earlier events to be
/// published.
pub const SESSION_WAITING_INPUTS_MAX: usize = 1_024;
/// The number of a session's latest events that are kept in memory, for readers who are nearly up to date.
pub const RECENT_EVENTS_MAX: usize = 64;
/// Maximum total size of the recent events that a session keeps in memory: 64 KiB.
pub const RECENT_EVENTS_BYTES_MAX: usize = 64 * 1024;
/// Maximum number of subscribers to one session.
pub const SESSION_SUBSCRIBERS_MAX: usize = 256;
/// Events between two checkpoints. A checkpoint is a stored snapshot of a journal's state.
pub const EVENTS_PER_CHECKPOINT: u64 = 128;
/// Maximum bytes of a stored event. The largest events either create a session with maximum userdata and
/// contact data, or replace all userdata. A journal segment of 1,024 such events fits in a partition of 100
/// MB.
pub const EVENT_BYTES: usize = 95 * 1024;
/// Maximum tombstones in a shard's list of active journals (the active list). A takeover scans this list from
/// a stored position called the mark. The mark cannot advance past a live row. If the tombstones exceed both
/// this number and twice the number of live rows, the owner relists the oldest journals: it moves their rows
/// to the end of the list. The mark can then advance past the tombstones. Scanning 700 tombstones takes a few
/// milliseconds; Cassandra warns at 1,000.
pub const ACTIVE_LIST_TOMBSTONES_MAX: usize = 700;
/// The active list's mark is updated only if it can advance past at least this many tombstones.
pub const ACTIVE_LIST_MARK_STEP_MIN: usize = 200;
/// The number of candidates for relisting. They are taken from the start of the active list.
pub const RELIST_CANDIDATES: usize = 16;
/// The number of journals that are relisted each time a row of the active list is deleted.
pub const RELISTS_PER_DELETE: usize = 2;
/// The wake-up list records when dormant journals must be loaded again. Its mark is updated only if the mark
/// can advance past at least this many handled wake-ups.
pub const WAKEUPS_MARK_STEP_MIN: usize = 200;
/// When a service closes, its queued customers are notified. A customer is skipped if the flow's last message
/// was sent after closing time, or at most this many milliseconds before it.
pub const CLOSING_NOTICE_GAP_MS: u64 = 2_000;
/// Milliseconds by which two clocks may differ and still count as equal.
pub const CLOCK_TOLERANCE_MS: u64 = 100;
/// Milliseconds for which a jump of the system clock must persist before the node adopts the new time.
pub const CLOCK_JUMP_CONFIRM_MS: u64 = 5_000;
/// Milliseconds for which the expiry check of tokens ignores a forward jump of the system clock.
pub const CLOCK_JUMP_GRACE_MS: u64 = 7 * 86_400_000;
/// Each journal measures deadlines on its own monotonic clock, but dormant journals are woken by the wall
/// clock. If the two clocks differ by more than this many milliseconds, a journal with a pending deadline
/// stays in memory. Otherwise the journal would wake at the wrong time.
pub const DORMANT_CLOCK_SKEW_MAX_MS: u64 = 10_000;
/// Idle milliseconds after which a session becomes dormant (is unloaded from memory).
pub const DORMANT_AFTER_MS: u64 = 30_000;
/// A session becomes dormant only if its next deadline is at least this many milliseconds away.
pub const DORMANT_DURATION_MIN_MS: u64 = 60_000;
/// Milliseconds between retries of an unanswered message to another journal.
pub const RESEND_INTERVAL_MS: u64 = 1_000;
/// Initial backoff in milliseconds before a write with an unknown outcome is retried. The backoff doubles
/// each time.
pub const WRITE_BACKOFF_MS: u64 = 50;
/// Maximum backoff before a write with an unknown outcome is retried, in milliseconds.
pub const WRITE_BACKOFF_MAX_MS: u64 = 2_000;
/// The default number of concurrent fence checks. An acknowledgement has to wait for the next check to start.
/// With eight checks, that wait averages a sixteenth of a check's latency, and one slow check delays no
/// others. With ten senders on three busy servers, latency was 8.4 to 9.5 ms with eight checks and 11.0 to
/// 13.5 ms with four.
pub const FENCE_CHECKS_IN_FLIGHT: usize = 8;
/// The highest configurable number of concurrent fence checks.
pub const FENCE_CHECKS_IN_FLIGHT_MAX: usize = 16;
/// Maximum and default number of events per page.
pub const EVENTS_PER_PAGE: usize = 500;
/// Bytes in one page of a read: 1 MiB.
pub const PAGE_BYTES: usize = 1 << 20;
/// Milliseconds that the router waits for a response before it reports an unknown outcome.
pub const ROUTER_TIMEOUT_MS: u64 = 10_000;
/// Initial backoff in milliseconds before an unreachable owner is retried. A change of owner ends the wait.
pub const OWNER_BACKOFF_MS: u64 = 20;
/// How many times the backoff of [`OWNER_BACKOFF_MS`] doubles. Without backoff, the retries for all sessions of a
/// dead owner would use up the CPU time that is needed to assign a new owner.
pub const OWNER_BACKOFF_DOUBLINGS: u32 = 4;
/// How long a call from another node waits for a worker that is about to start, in milliseconds.
pub const WORKER_START_WAIT_MS: u64 = 500;
/// The maximum number of retries when the owner has fewer events than the caller. Such an owner may have been
/// evicted.
pub const STALE_OWNER_RETRIES_MAX: u32 = 50;
/// Frames that may be queued on a stream to an owner. This number exceeds a connection's limit of pending
/// requests.
pub const STREAM_QUEUED_FRAMES_MAX: usize = 256;
/// Milliseconds that an evicted node may spend trying to rejoin before it sends its clients to other nodes.
pub const REJOIN_GRACE_MS: u64 = 1_000;
/// While an evicted node tries to rejoin (see [`REJOIN_GRACE_MS`]), it checks at this interval whether it still
/// reaches a quorum. In milliseconds.
pub const REJOIN_QUORUM_CHECK_MS: u64 = 50;
/// Milliseconds between heartbeats from a node to an edge.
pub const EDGE_HEARTBEAT_MS: u64 = 250;
/// Milliseconds without a heartbeat after which an edge stops using a node: three missed heartbeats.
pub const EDGE_HEARTBEAT_TIMEOUT_MS: u64 = 800;
/// An edge's pod is marked as not ready after this many [`EDGE_HEARTBEAT_MS`] intervals without a heartbeat.
pub const EDGE_UNREADY_AFTER_BEATS: u32 = 6;
/// A silent edge is no longer tracked after this many [`EDGE_HEARTBEAT_MS`] intervals. By then, Kubernetes itself has
/// noticed the failure.
pub const EDGE_FORGET_AFTER_BEATS: u32 = 240;
/// Milliseconds before an edge retries its seed addresses, or reconnects to a node whose feed of cluster
/// updates ended immediately.
pub const EDGE_RECONNECT_MS: u64 = 200;
/// Minimum seconds between log lines about denied edge requests. The metric counts every denied request.
pub const EDGE_DENIED_LOG_INTERVAL_SECS: u64 = 5;
/// An incarnation (one period of a node's cluster membership) that ends within this many milliseconds is
/// short-lived. After two such incarnations in a row, a node backs off before it rejoins.
pub const SHORT_INCARNATION_MS: u64 = 10_000;
/// Initial backoff in milliseconds before a node rejoins after short-lived incarnations. The backoff doubles
/// each time.
pub const REJOIN_BACKOFF_MS: u64 = 250;
/// Maximum backoff before a rejoin, in milliseconds.
pub const REJOIN_BACKOFF_MAX_MS: u64 = 10_000;
/// Timeout of a request to the Kubernetes API server, in milliseconds.
pub const KUBERNETES_TIMEOUT_MS: u64 = 2_000;
/// Milliseconds between retries of a Raft proposal to join the cluster or to end an incarnation.
pub const JOIN_RETRY_MS: u64 = 200;
/// This many milliseconds after a change of owners, pending messages are sent once more to reach the newly
/// started workers.
pub const RESEND_AFTER_MOVE_MS: u64 = 300;
/// Shards that a node hands over concurrently. The next shard waits until the new owner has read the journals
/// of the previous shard.
pub const CONCURRENT_HANDOVERS: usize = 1;
/// Milliseconds that a handover waits for the new owner to read the shard's journals.
pub const HANDOVER_RECOVERY_WAIT_MS: u64 = 1_000;
/// The largest clock shift that a drill (a fault-injection exercise) may inject, in milliseconds in either
/// direction.
pub const DRILL_CLOCK_SHIFT_MAX_MS: u64 = 60_000;
/// The longest fault that a drill may inject, in milliseconds.
pub const DRILL_FAULT_MAX_MS: u64 = 60_000;
/// The longest delay that a drill may add to each store request, in milliseconds.
pub const DRILL_STORE_DELAY_MAX_MS: u64 = 5_000;
/// Milliseconds after which a store request fails while a drill simulates an unresponsive store.
pub const DRILL_STORE_TIMEOUT_MS: u64 = 2_000;
/// When a drill asks a node to exit or freeze, the node responds first and then waits this many milliseconds.
pub const DRILL_ACTION_DELAY_MS: u64 = 100;
/// Attempts to undrain a node after a drill. They are [`DRILL_ACTION_DELAY_MS`] apart.
pub const DRILL_UNDRAIN_ATTEMPTS: usize = 600;
/// The duration of a temporary fault of `holdfast drill`.
pub const DRILL_FAULT_DURATION: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of a drill's request to a node.
pub const DRILL_REQUEST_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(3);
/// How often a drill renews its lock on the nodes. The lock keeps other drills out.
pub const DRILL_LOCK_RENEW_INTERVAL: std::time::Duration = std::time::Duration::from_secs(20);
/// The time within which a drill's canary (test) conversations must start.
pub const DRILL_WARM_UP_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(60);
/// The number of connections with which a drill floods a node.
pub const DRILL_FLOOD_CONNECTIONS: usize = 1_000;
/// Seconds of recent traffic from which a drill decides whether it is affecting real customers.
pub const DRILL_GUARD_WINDOW_SECS: usize = 10;
/// The minimum number of sends within [`DRILL_GUARD_WINDOW_SECS`] that a drill needs to decide whether it is
/// affecting real customers.
pub const DRILL_GUARD_SENDS_MIN: f64 = 50.0;
/// Milliseconds that a worker is given to finish its pending writes before its shard is handed over.
pub const HANDOVER_FLUSH_TIMEOUT_MS: u64 = 1_000;
/// Milliseconds that a node without shards waits for each step of leaving the cluster.
pub const LEAVE_STEP_TIMEOUT_MS: u64 = 2_000;
/// Timeout of a Raft proposal in milliseconds. After a timeout, the outcome is unknown and the proposal is
/// retried.
pub const RAFT_PROPOSAL_TIMEOUT_MS: u64 = 5_000;
/// Milliseconds before a Raft connection to an unreachable node is retried.
pub const RAFT_RECONNECT_MS: u64 = 40;
/// Timeout of a join attempt, in milliseconds.
pub const JOIN_TIMEOUT_MS: u64 = 10_000;
/// The largest factor by which [`JOIN_TIMEOUT_MS`] grows after failed bootstraps.
pub const JOIN_TIMEOUT_FACTOR_MAX: u32 = 6;
/// Timeout of a cluster's bootstrap, in milliseconds.
pub const BOOTSTRAP_TIMEOUT_MS: u64 = 30_000;
/// Takeovers and handovers that a node keeps for the cluster report.
pub const OWNER_CHANGES_KEPT_MAX: usize = 64;
/// Shards that move within this many milliseconds of each other are reported as one handover.
pub const HANDOVER_GROUPING_MS: u64 = 2_000;
/// Milliseconds after which a takeover is logged even if the new owner has acknowledged no write yet, for
/// example because the cluster is idle.
pub const TAKEOVER_LOG_WAIT_MS: u64 = 10_000;
/// Timeout of an operator's change to the cluster, in milliseconds. After a timeout, the outcome is reported
/// as unknown.
pub const CLUSTER_CHANGE_TIMEOUT_MS: u64 = 15_000;
/// How often `cluster drain` checks whether the node still has shards.
pub const DRAIN_POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(250);
/// The maximum number of messages per stream that an owner queues for sending to another node.
pub const OWNER_STREAM_QUEUE_CAPACITY: usize = 64;
/// Milliseconds between requests for queue statistics when the matchmaker runs on another node.
pub const QUEUE_STATS_POLL_MS: u64 = 500;
/// Milliseconds between polls for a newer configuration.
pub const CONFIG_POLL_MS: u64 = 500;
/// Milliseconds after which a journal repeats its announcements to the matchmaker.
pub const ANNOUNCE_INTERVAL_MS: u64 = 5_000;
/// The number of sent messages that a journal tracks for retries. Beyond that, the journal drops entries
/// older than [`ANNOUNCE_INTERVAL_MS`].
pub const TRACKED_SENDS_MAX: usize = 512;
/// Bytes per page when a whole partition is read.
pub const STORE_PAGE_BYTES: usize = 4 << 20;
/// Records in one page of a list.
pub const RECORDS_PER_PAGE: usize = 500;
/// Months that a list of conversation records covers if the query has no start time.
pub const RECORDS_LOOKBACK_MONTHS: usize = 120;
/// Index rows that may be scanned for one page of a record list.
pub const RECORDS_SCANNED_MAX: usize = 5_000;
/// Milliseconds that a shutdown waits for the workers to stop.
pub const WORKER_STOP_TIMEOUT_MS: u64 = 60_000;
/// Milliseconds before an overdue timer is retried.
pub const OVERDUE_TIMER_RETRY_MS: u64 = 10;
/// The number of wake-ups that are read from the store at once.
pub const WAKEUPS_PER_PAGE: usize = 64;
// Session.

/// Maximum bytes of a message's text, a note or a typing preview. The limit also applies to a custom notice's
/// name and data together.
pub const TEXT_BYTES: usize = 32 * 1024;
/// Milliseconds after which a typing indicator expires.
pub const TYPING_TTL_MS: u64 = 10_000;
/// Milliseconds for which a polling customer counts as connected after a poll. Background tabs poll every 30
/// seconds.
pub const POLL_PRESENCE_TTL_MS: u64 = 30_000;
/// Maximum characters of a nickname.
pub const NICK_CHARS: usize = 128;
/// Maximum bytes of all userdata keys and values together.
pub const USERDATA_BYTES: usize = 64 * 1024;
/// Maximum number of userdata keys.
pub const USERDATA_KEYS_MAX: usize = 100;
/// Maximum bytes of one userdata or contact key.
pub const USERDATA_KEY_BYTES: usize = 128;
/// Maximum number of contact attributes.
pub const CONTACT_KEYS_MAX: usize = 32;
/// Maximum bytes of all contact keys and values together.
pub const CONTACT_BYTES: usize = 8 * 1024;
/// Parties that may be in a session at once. Further joins are rejected, but the flow and an agent who
/// accepts an offer may always join.
pub const PARTIES_MAX: usize = 32;
/// A session remembers this many former parties, so that they keep their read access. This is also the
/// maximum number of agents in the conversation's record.
pub const PAST_PARTIES_MAX: usize = 64;
/// A session remembers this many ended reservations, so that a delayed duplicate is rejected and causes no
/// second offer.
pub const ENDED_RESERVATIONS_MAX: usize = 16;
/// A session remembers this many agents who declined its offer. While the session waits, it is offered to
/// those agents last.
pub const AVOIDED_AGENTS_MAX: usize = 4;
/// The default sustained rate of events of one customer or staff member in a session.
pub const PARTY_EVENTS_PER_SECOND: u32 = 20;
/// The default burst of events of one customer or staff member in a session.
pub const PARTY_EVENTS_BURST: u32 = 60;
/// Maximum bytes of a URL that one party pushes to the others.
pub const URL_BYTES: usize = 2 * 1024;
/// Maximum characters of a file name, a custom notice's name, a media type, a disposition or a reason.
pub const NAME_CHARS: usize = 255;
/// Milliseconds that a stopping session keeps waiting for responses from agents' journals after the timer
/// `post_max` has expired.
pub const SESSION_STOP_GRACE_MS: u64 = 60_000;
/// Maximum events of one decision. More would mean that the state machine is looping.
pub const DECISION_EVENTS_MAX: usize = 256;
// Schema migrations and Cassandra.
/// Seconds after which a schema runner's lease expires unless it is renewed. A schema runner is a process
/// that applies migrations. The lease must be longer than [`SCHEMA_STATEMENT_TIMEOUT`].
pub const SCHEMA_LEASE_SECONDS: u32 = 90;
/// How long a schema runner waits for another runner's lease.
pub const SCHEMA_LEASE_WAIT: std::time::Duration = std::time::Duration::from_secs(300);
/// Milliseconds between polls of another runner's lease.
pub const SCHEMA_LEASE_POLL_MS: u64 = 500;
/// How long failed requests are retried after a table is created. Other Cassandra servers may not know the
/// table yet.
pub const SCHEMA_PROPAGATION_WAIT: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of one schema change.
pub const SCHEMA_STATEMENT_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(60);
const _: () = assert!(
    SCHEMA_STATEMENT_TIMEOUT.as_secs() < SCHEMA_LEASE_SECONDS as u64,
    "a lease must outlive a statement"
);
/// Milliseconds between the fence checks of an idle node on Cassandra, so that the node soon notices an
/// eviction.
pub const IDLE_FENCE_CHECK_MS: u64 = 250;
/// After this many milliseconds without a response from the store, a node asks its peers to test their own
/// connections to the store.
pub const STORE_PEER_PROBE_AFTER_MS: u64 = 400;
/// Timeout of a peer's connection test (see [`STORE_PEER_PROBE_AFTER_MS`]), in milliseconds.
pub const STORE_PEER_PROBE_TIMEOUT_MS: u64 = 300;
/// Milliseconds that a node keeps waiting for the store after a peer's connection test has succeeded.
pub const STORE_PEER_PROBE_GRACE_MS: u64 = 200;
/// Milliseconds that a node is given to reconnect once the store recovers from a cluster-wide outage. This
/// period exceeds the maximum reconnect backoff.
pub const STORE_RECONNECT_GRACE_MS: u64 = 3_000;
/// Initial and maximum backoff in milliseconds while startup waits for the store.
pub const STARTUP_BACKOFF_RANGE_MS: (u64, u64) = (250, 5_000);
