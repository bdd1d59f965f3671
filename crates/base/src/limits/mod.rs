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
pub const WIRE_BYTES: usize = 256 * 1024;
/// Initial size of a WebSocket's read buffer in bytes, enough for most messages. The library's default of 128
/// KiB would cost a gigabyte at 9,000 sockets.
pub const SOCKET_READ_BYTES: usize = 1024;
/// Bytes that a WebSocket buffers before it writes without a flush. The buffer is not allocated in advance.
pub const SOCKET_GATHER_BYTES: usize = 8 * 1024;
/// Maximum bytes of a WebSocket's unsent output.
pub const SOCKET_WRITE_BYTES: usize = 1024 * 1024;
/// Deliveries (items for a client, such as events) that may be queued for one connection. If the queue
/// overflows, the client must reconnect and resume. This limit must exceed the number of deliveries that
/// `SessionRouter::attach` sends at once.
pub const MAILBOX_PLACES: usize = 1024;
/// The most deliveries that a socket renders between two flushes.
pub const FLUSH_EVERY: usize = 64;
/// Pending requests per WebSocket. At this limit the server stops reading from the socket.
pub const IN_FLIGHT: usize = 64;
/// Idle milliseconds after which a session counts as quiet. After a change of owner, WebSockets resume their
/// quiet sessions later, so that active sessions recover first.
pub const QUIET_AFTER: u64 = 15_000;
/// Microseconds between the resumptions of two quiet sessions.
pub const QUIET_EACH_US: u64 = 2_000;
/// Maximum delay before a quiet session is resumed, in milliseconds.
pub const QUIET_LONGEST: u64 = 3_000;
/// The number of client frames per WebSocket that may wait for their sessions to catch up. At this limit the
/// server stops reading from the socket.
pub const HELD_FRAMES: usize = 8;
/// Sessions that one staff socket may watch.
pub const WATCHES: usize = 256;
/// Milliseconds between the server's pings on a WebSocket.
pub const PING_EVERY: u64 = 20_000;
/// Milliseconds without input after which a WebSocket is considered dead.
pub const SILENT_AFTER: u64 = 45_000;
/// Timeout of a socket write, in milliseconds. A client that exceeds it is considered too slow.
pub const WRITE_WITHIN: u64 = 10_000;
/// Milliseconds that a closing WebSocket waits for the client's close frame.
pub const CLOSE_WITHIN: u64 = 2_000;
/// Milliseconds for which a WebSocket is still served after its client was asked to resume on another node.
pub const GOODBYE_WITHIN: u64 = 2_000;
/// Microseconds between telling one client and the next to resume on another node, so that the clients do not
/// all reconnect at once.
pub const GOODBYE_APART: u64 = 5_000;
/// Milliseconds within which all clients get their resume notice, regardless of their number.
pub const GOODBYE_SPREAD_MAX: u64 = 4_000;
/// Milliseconds that a node waits for requests in transit after it has asked its clients to use another node.
pub const ON_THE_WAY: u64 = 200;
/// Malformed frames after which a WebSocket is closed.
pub const MALFORMED_FRAMES: u32 = 16;
/// Maximum duration of a long poll, in seconds. The default response timeout is 15 seconds in Envoy, 30 in
/// Google's load balancers, and 60 in nginx and in Amazon's load balancers.
pub const POLL_SECONDS: u64 = 14;
/// Maximum and default number of records per page.
pub const PAGE_RECORDS: (usize, usize) = (500, 50);
/// Lifetime of a customer token in milliseconds. A token can be renewed until it expires.
pub const CUSTOMER_TOKEN: u64 = 7 * 24 * 3_600_000;
/// Lifetime of a staff token, in milliseconds.
pub const STAFF_TOKEN: u64 = 12 * 3_600_000;
/// Lifetime of an invitation, in milliseconds.
pub const INVITATION: u64 = 24 * 3_600_000;
/// Tolerated clock skew of a website that signs its customers' identities, in seconds.
pub const IDENTITY_LEEWAY: f64 = 60.0;
/// Maximum bytes of a token.
pub const TOKEN_BYTES: usize = 1280;
/// A rate limit for wrong passwords, as a token bucket.
#[derive(Clone, Copy, Debug)]
pub struct Failures {
    /// The burst size.
    pub at_once: u64,
    /// Milliseconds after which one more attempt is allowed.
    pub each_ms: u64,
}
/// The rate limit on wrong passwords for one account from one source. A source is an address or a known
/// device (a device that has signed in before).
pub const FAILURES_OF_SOURCE: Failures = Failures { at_once: 10, each_ms: 3_000 };
/// The rate limit on wrong passwords for one account from all addresses. Known devices are exempt.
pub const FAILURES_OF_AGENT: Failures = Failures { at_once: 300, each_ms: 3_000 };
/// The rate limit on wrong passwords for all accounts from one address. Known devices are exempt.
pub const FAILURES_OF_ADDRESS: Failures = Failures { at_once: 300, each_ms: 200 };
/// The number of account names, devices and addresses whose sign-in attempts are tracked. Beyond that, idle
/// entries are dropped.
pub const ATTEMPT_KEYS: usize = 10_000;
/// Concurrent password verifications. Each takes 19 MiB for about 50 ms.
pub const PASSWORDS_AT_ONCE: usize = 2;
/// Sign-ins that may wait for verification. This is enough for the start of a shift. Two cores verify this
/// many passwords in about 20 seconds.
pub const PASSWORDS_WAITING: usize = 2_000;
/// Maximum bytes of a staff device name.
pub const DEVICE_BYTES: usize = 64;
/// Minimum length of an anonymous customer's creation key, in characters: 128 bits in base64. A creation key
/// is the `Idempotency-Key` of a request that creates a session.
pub const CREATION_KEY_MIN: usize = 22;
/// Maximum length of a creation key, in characters.
pub const CREATION_KEY_MAX: usize = 128;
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
pub const STORE_READ_QUEUE: usize = 16_384;
/// Reads that a reader thread serves from one snapshot.
pub const STORE_READS_PER_VIEW: usize = 64;
/// Reader threads.
pub const STORE_READ_THREADS: usize = 2;
/// Maximum rows per page of a read, even if the caller requests more.
pub const STORE_PAGE_ROWS: usize = 10_000;
/// Default size of the database's page cache, in bytes. The operating system caches the rest of the file.
pub const STORE_CACHE_BYTES: usize = 16 << 20;
// Agents.

/// An agent's device is signed out after this many milliseconds without an open stream or a request.
pub const AGENT_ABSENT_AFTER: u64 = 60_000;
/// Maximum length of an agent's working day, in milliseconds.
pub const AGENT_DAY_MAX: u64 = 86_400_000;
/// An offer reserves part of an agent's capacity. This many milliseconds after the offer's deadline, the
/// agent's journal asks the session whether it still needs the reservation. The delay exceeds the clock skew
/// between nodes, so that the deadline has passed for the session too.
pub const AGENT_HOLDS_GRACE: u64 = 5_000;
/// Milliseconds between checks of whether a session still uses an accepted reservation.
pub const AGENT_ENGAGED_CHECK: u64 = 600_000;
/// The number of finished reservations that an agent's journal remembers.
pub const AGENT_PAST_MAX: usize = 256;
/// The most devices on which one agent may be signed in at once.
pub const AGENT_DEVICES_MAX: usize = 8;
/// The time of the last activity is tracked for this many devices per agent.
pub const AGENT_SEEN_MAX: usize = 32;
/// Maximum length in characters of a device name, and of the reason that an agent gives for their state.
pub const AGENT_NAME_MAX: usize = 64;
/// Maximum number of queues that one agent may serve.
pub const AGENT_QUEUES_MAX: usize = 256;
/// The highest capacity of an agent.
pub const AGENT_CAPACITY_MAX: u32 = 1_000;
/// The largest `resume_allowance` of an agent.
pub const RESUME_ALLOWANCE_MAX: u32 = 100;
/// The longest offer timeout, in milliseconds.
pub const OFFER_TIMEOUT_MAX: u64 = 3_600_000;

// The matchmaker, which assigns waiting sessions to agents.
/// Milliseconds for which an unanswered proposal counts against an agent's capacity. A proposal is the
/// matchmaker's request to reserve an agent.
pub const PROPOSAL_MAX: u64 = 5_000;
/// Milliseconds before a session may be offered again to an agent who just declined it. Other agents may get
/// the offer meanwhile.
pub const AVOID_PAUSE: u64 = 2_000;
/// Milliseconds for which an agent who rejected a proposal gets no further proposal. The pause ends early if
/// the agent's availability is announced again.
pub const REJECTED_PROPOSAL_PAUSE: u64 = 1_000;
/// Maximum number of routing requests that the matchmaker tracks.
pub const SEEKS_MAX: usize = 100_000;
/// Maximum number of agents that a session's routing request may ask the matchmaker to avoid.
pub const AVOID_MAX: usize = 16;
/// Proposals per matching round. The rest follow in the next round.
pub const PROPOSALS_MAX: usize = 256;
/// Maximum number of skipped agents in the explanation of an offer.
pub const SKIPPED_MAX: usize = 8;

// Configuration files.

/// Maximum bytes of one configuration file.
pub const CONFIG_FILE_MAX: usize = 16 * 1024 * 1024;
/// The maximum number of errors and warnings that are reported for one configuration.
pub const PROBLEMS_MAX: usize = 100;
/// Maximum characters of a title, a nickname or a disposition code in the configuration.
pub const TITLE_MAX: usize = 128;
/// Maximum bytes of a message that a service sends.
pub const SERVICE_TEXT_BYTES: usize = 8 * 1024;
/// Maximum entries of one list in the configuration.
pub const CONFIG_LIST_MAX: usize = 1_000;
/// Sessions that may wait in one queue.
pub const QUEUE_LIMIT_MAX: u32 = 100_000;
/// The highest event rate and burst size that a service may set for one party (participant).
pub const RATE_MAX: u32 = 1_000_000;
/// The longest duration that the configuration accepts, in milliseconds: 366 days.
pub const CONFIG_DURATION_MAX: u64 = 366 * 86_400_000;
// The shard's worker.

/// The number of shards of a new cluster. It is stored during the bootstrap and never changes.
pub const SHARDS: u16 = 256;
/// Messages that may wait for one shard's worker; beyond that, the router responds with `busy`.
pub const SHARD_QUEUE: usize = 4_096;
/// Messages that a worker handles in one turn, before it checks its fence and publishes the stored events.
pub const SHARD_TURN: usize = 256;
/// Inputs per session that may wait for the journal to be opened or claimed, or for earlier events to be
/// published.
pub const SESSION_HELD: usize = 1_024;
/// The number of a session's latest events that are kept in memory, for readers who are nearly up to date.
pub const RECENT_EVENTS: usize = 64;
/// Maximum total size of the recent events that a session keeps in memory: 64 KiB.
pub const RECENT_BYTES: usize = 64 * 1024;
/// Maximum number of subscribers to one session.
pub const SESSION_FOLLOWERS: usize = 256;
/// Events between two checkpoints. A checkpoint is a stored snapshot of a journal's state.
pub const CHECKPOINT_EVENTS: u64 = 128;
/// Maximum bytes of a stored event. The largest events either create a session with maximum userdata and
/// contact data, or replace all userdata. A journal segment of 1,024 such events fits in a partition of 100
/// MB.
pub const EVENT_BYTES: usize = 95 * 1024;
/// Maximum tombstones in a shard's list of active journals (the active list). A takeover scans this list from
/// a stored position called the mark. The mark cannot advance past a live row. If the tombstones exceed both
/// this number and twice the number of live rows, the owner relists the oldest journals: it moves their rows
/// to the end of the list. The mark can then advance past the tombstones. Scanning 700 tombstones takes a few
/// milliseconds; Cassandra warns at 1,000.
pub const LIST_TOMBSTONES: usize = 700;
/// The active list's mark is updated only if it can advance past at least this many tombstones.
pub const LIST_MARK_EVERY: usize = 200;
/// The number of candidates for relisting. They are taken from the start of the active list.
pub const LIST_AHEAD: usize = 16;
/// The number of journals that are relisted each time a row of the active list is deleted.
pub const LIST_ANEW: usize = 2;
/// The wake-up list records when dormant journals must be loaded again. Its mark is updated only if the mark
/// can advance past at least this many handled wake-ups.
pub const WAKEUPS_MARK_EVERY: usize = 200;
/// When a service closes, its queued customers are notified. A customer is skipped if the flow's last message
/// was sent after closing time, or at most this many milliseconds before it.
pub const CLOSING_NOTICE_GAP: u64 = 2_000;
/// Milliseconds by which two clocks may differ and still count as equal.
pub const CLOCK_NEAR: u64 = 100;
/// Milliseconds for which a jump of the system clock must persist before the node adopts the new time.
pub const CLOCK_BELIEVED: u64 = 5_000;
/// Milliseconds for which the expiry check of tokens ignores a forward jump of the system clock.
pub const CLOCK_JUMP_GRACE: u64 = 7 * 86_400_000;
/// Each journal measures deadlines on its own monotonic clock, but dormant journals are woken by the wall
/// clock. If the two clocks differ by more than this many milliseconds, a journal with a pending deadline
/// stays in memory. Otherwise the journal would wake at the wrong time.
pub const CLOCK_ASLEEP: u64 = 10_000;
/// Idle milliseconds after which a session becomes dormant (is unloaded from memory).
pub const DORMANT_AFTER: u64 = 30_000;
/// A session becomes dormant only if its next deadline is at least this many milliseconds away.
pub const DORMANT_AHEAD: u64 = 60_000;
/// Milliseconds between retries of an unanswered message to another journal.
pub const REPEAT_AFTER: u64 = 1_000;
/// Initial backoff in milliseconds before a write with an unknown outcome is retried. The backoff doubles
/// each time.
pub const REWRITE_AFTER: u64 = 50;
/// Maximum backoff before a write with an unknown outcome is retried, in milliseconds.
pub const REWRITE_MAX: u64 = 2_000;
/// The default number of concurrent fence checks. An acknowledgement has to wait for the next check to start.
/// With eight checks, that wait averages a sixteenth of a check's latency, and one slow check delays no
/// others. With ten senders on three busy servers, latency was 8.4 to 9.5 ms with eight checks and 11.0 to
/// 13.5 ms with four.
pub const FENCE_CHECKS_IN_FLIGHT: usize = 8;
/// The highest configurable number of concurrent fence checks.
pub const FENCE_CHECKS_IN_FLIGHT_MAX: usize = 16;
/// Maximum and default number of events per page.
pub const PAGE_EVENTS: usize = 500;
/// Bytes in one page of a read: 1 MiB.
pub const PAGE_BYTES: usize = 1 << 20;
/// Milliseconds that the router waits for a response before it reports an unknown outcome.
pub const REQUEST_WAIT: u64 = 10_000;
/// Initial backoff in milliseconds before an unreachable owner is retried. A change of owner ends the wait.
pub const OWNER_AGAIN: u64 = 20;
/// How many times the backoff of [`OWNER_AGAIN`] doubles. Without backoff, the retries for all sessions of a
/// dead owner would use up the CPU time that is needed to assign a new owner.
pub const OWNER_AGAIN_DOUBLES: u32 = 4;
/// How long a call from another node waits for a worker that is about to start, in milliseconds.
pub const OWNER_WAIT: u64 = 500;
/// The maximum number of retries when the owner has fewer events than the caller. Such an owner may have been
/// evicted.
pub const STALE_TRIES: u32 = 50;
/// Frames that may be queued on a stream to an owner. This number exceeds a connection's limit of pending
/// requests.
pub const STREAM_FRAMES: usize = 256;
/// Milliseconds that an evicted node may spend trying to rejoin before it sends its clients to other nodes.
pub const ADRIFT_AFTER: u64 = 1_000;
/// While an evicted node tries to rejoin (see [`ADRIFT_AFTER`]), it checks at this interval whether it still
/// reaches a quorum. In milliseconds.
pub const ADRIFT_GLANCE: u64 = 50;
/// Milliseconds between heartbeats from a node to an edge.
pub const EDGE_BEAT: u64 = 250;
/// Milliseconds without a heartbeat after which an edge stops using a node: three missed heartbeats.
pub const EDGE_SILENT: u64 = 800;
/// An edge's pod is marked as not ready after this many [`EDGE_BEAT`] intervals without a heartbeat.
pub const EDGE_GONE: u32 = 6;
/// A silent edge is no longer tracked after this many [`EDGE_BEAT`] intervals. By then, Kubernetes itself has
/// noticed the failure.
pub const EDGE_FORGOTTEN: u32 = 240;
/// Milliseconds before an edge retries its seed addresses, or reconnects to a node whose feed of cluster
/// updates ended immediately.
pub const EDGE_AGAIN: u64 = 200;
/// Minimum seconds between log lines about denied edge requests. The metric counts every denied request.
pub const EDGE_DENIED_LOG_INTERVAL: u64 = 5;
/// An incarnation (one period of a node's cluster membership) that ends within this many milliseconds is
/// short-lived. After two such incarnations in a row, a node backs off before it rejoins.
pub const SHORT_INCARNATION: u64 = 10_000;
/// Initial backoff in milliseconds before a node rejoins after short-lived incarnations. The backoff doubles
/// each time.
pub const REST: u64 = 250;
/// Maximum backoff before a rejoin, in milliseconds.
pub const REJOIN_BACKOFF_MAX: u64 = 10_000;
/// Timeout of a request to the Kubernetes API server, in milliseconds.
pub const KUBERNETES_WITHIN: u64 = 2_000;
/// Milliseconds between retries of a Raft proposal to join the cluster or to end an incarnation.
pub const JOIN_AGAIN: u64 = 200;
/// This many milliseconds after a change of owners, pending messages are sent once more to reach the newly
/// started workers.
pub const MOVED_AGAIN: u64 = 300;
/// Shards that a node hands over concurrently. The next shard waits until the new owner has read the journals
/// of the previous shard.
pub const HANDED_OVER_AT_ONCE: usize = 1;
/// Milliseconds that a handover waits for the new owner to read the shard's journals.
pub const RECOVERED_WITHIN: u64 = 1_000;
/// The largest clock shift that a drill (a fault-injection exercise) may inject, in milliseconds in either
/// direction.
pub const DRILL_AHEAD_MS: u64 = 60_000;
/// The longest fault that a drill may inject, in milliseconds.
pub const DRILL_MS: u64 = 60_000;
/// The longest delay that a drill may add to each store request, in milliseconds.
pub const DRILL_SLOW_MS: u64 = 5_000;
/// Milliseconds after which a store request fails while a drill simulates an unresponsive store.
pub const DRILL_SILENCE_MS: u64 = 2_000;
/// When a drill asks a node to exit or freeze, the node responds first and then waits this many milliseconds.
pub const DRILL_SOON_MS: u64 = 100;
/// Attempts to undrain a node after a drill. They are [`DRILL_SOON_MS`] apart.
pub const DRILL_UNDRAIN_TRIES: usize = 600;
/// The duration of a temporary fault of `holdfast drill`.
pub const DRILL_LASTS: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of a drill's request to a node.
pub const DRILL_ANSWER_WAIT: std::time::Duration = std::time::Duration::from_secs(3);
/// How often a drill renews its lock on the nodes. The lock keeps other drills out.
pub const DRILL_HOLD_EVERY: std::time::Duration = std::time::Duration::from_secs(20);
/// The time within which a drill's canary (test) conversations must start.
pub const DRILL_WARM_UP: std::time::Duration = std::time::Duration::from_secs(60);
/// The number of connections with which a drill floods a node.
pub const DRILL_FLOOD: usize = 1_000;
/// Seconds of recent traffic from which a drill decides whether it is affecting real customers.
pub const DRILL_GUARD_SECONDS: usize = 10;
/// The minimum number of sends within [`DRILL_GUARD_SECONDS`] that a drill needs to decide whether it is
/// affecting real customers.
pub const DRILL_GUARD_LEAST: f64 = 50.0;
/// Milliseconds that a worker is given to finish its pending writes before its shard is handed over.
pub const HAND_OVER: u64 = 1_000;
/// Milliseconds that a node without shards waits for each step of leaving the cluster.
pub const FAREWELL: u64 = 2_000;
/// Timeout of a Raft proposal in milliseconds. After a timeout, the outcome is unknown and the proposal is
/// retried.
pub const PROPOSE_WITHIN: u64 = 5_000;
/// Milliseconds before a Raft connection to an unreachable node is retried.
pub const PIPE_AGAIN: u64 = 40;
/// Timeout of a join attempt, in milliseconds.
pub const JOIN_WITHIN: u64 = 10_000;
/// The largest factor by which [`JOIN_WITHIN`] grows after failed bootstraps.
pub const FOUNDERS_WAITED_FOR: u32 = 6;
/// Timeout of a cluster's bootstrap, in milliseconds.
pub const FOUND_WITHIN: u64 = 30_000;
/// Takeovers and handovers that a node keeps for the cluster report.
pub const CHRONICLE: usize = 64;
/// Shards that move within this many milliseconds of each other are reported as one handover.
pub const CHRONICLE_QUIET: u64 = 2_000;
/// Milliseconds after which a takeover is logged even if the new owner has acknowledged no write yet, for
/// example because the cluster is idle.
pub const CHRONICLE_WAIT: u64 = 10_000;
/// Timeout of an operator's change to the cluster, in milliseconds. After a timeout, the outcome is reported
/// as unknown.
pub const OPERATE_WITHIN: u64 = 15_000;
/// How often `cluster drain` checks whether the node still has shards.
pub const DRAIN_GLANCE: std::time::Duration = std::time::Duration::from_millis(250);
/// The maximum number of messages per stream that an owner queues for sending to another node.
pub const LANE_DOWNS: usize = 64;
/// Milliseconds between requests for queue statistics when the matchmaker runs on another node.
pub const BOARD_EVERY: u64 = 500;
/// Milliseconds between polls for a newer configuration.
pub const CENTER_EVERY: u64 = 500;
/// Milliseconds after which a journal repeats its announcements to the matchmaker.
pub const ANNOUNCE_AFTER: u64 = 5_000;
/// The number of sent messages that a journal tracks for retries. Beyond that, the journal drops entries
/// older than [`ANNOUNCE_AFTER`].
pub const ASKED_MAX: usize = 512;
/// Bytes per page when a whole partition is read.
pub const STORE_PAGE_BYTES: usize = 4 << 20;
/// Records in one page of a list.
pub const RECORDS_PAGE: usize = 500;
/// Months that a list of conversation records covers if the query has no start time.
pub const RECORDS_MONTHS: usize = 120;
/// Index rows that may be scanned for one page of a record list.
pub const RECORDS_SCANNED_MAX: usize = 5_000;
/// Milliseconds that a shutdown waits for the workers to stop.
pub const STOP_MAX: u64 = 60_000;
/// Milliseconds before an overdue timer is retried.
pub const OVERDUE_AGAIN: u64 = 10;
/// The number of wake-ups that are read from the store at once.
pub const WAKEUPS_PAGE: usize = 64;
// Session.

/// Maximum bytes of a message's text, a note or a typing preview. The limit also applies to a custom notice's
/// name and data together.
pub const TEXT_BYTES: usize = 32 * 1024;
/// Milliseconds after which a typing indicator expires.
pub const TYPING_LASTS: u64 = 10_000;
/// Milliseconds for which a polling customer counts as connected after a poll. Background tabs poll every 30
/// seconds.
pub const BETWEEN_POLLS: u64 = 30_000;
/// Maximum characters of a nickname.
pub const NICK_CHARS: usize = 128;
/// Maximum bytes of all userdata keys and values together.
pub const DATA_BYTES: usize = 64 * 1024;
/// Maximum number of userdata keys.
pub const DATA_KEYS: usize = 100;
/// Maximum bytes of one userdata or contact key.
pub const DATA_KEY_BYTES: usize = 128;
/// Maximum number of contact attributes.
pub const CONTACT_KEYS: usize = 32;
/// Maximum bytes of all contact keys and values together.
pub const CONTACT_BYTES: usize = 8 * 1024;
/// Parties that may be in a session at once. Further joins are rejected, but the flow and an agent who
/// accepts an offer may always join.
pub const PARTIES: usize = 32;
/// A session remembers this many former parties, so that they keep their read access. This is also the
/// maximum number of agents in the conversation's record.
pub const PAST_PARTIES: usize = 64;
/// A session remembers this many ended reservations, so that a delayed duplicate is rejected and causes no
/// second offer.
pub const ENDED_RESERVATIONS: usize = 16;
/// A session remembers this many agents who declined its offer. While the session waits, it is offered to
/// those agents last.
pub const AVOIDED_AGENTS: usize = 4;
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
pub const STOP_GRACE: u64 = 60_000;
/// Maximum events of one decision. More would mean that the state machine is looping.
pub const DECISION_EVENTS: usize = 256;
// Schema migrations and Cassandra.
/// Seconds after which a schema runner's lease expires unless it is renewed. A schema runner is a process
/// that applies migrations. The lease must be longer than [`SCHEMA_STATEMENT`].
pub const SCHEMA_LEASE_SECONDS: u32 = 90;
/// How long a schema runner waits for another runner's lease.
pub const SCHEMA_PATIENCE: std::time::Duration = std::time::Duration::from_secs(300);
/// Milliseconds between polls of another runner's lease.
pub const SCHEMA_PAUSE_MS: u64 = 500;
/// How long failed requests are retried after a table is created. Other Cassandra servers may not know the
/// table yet.
pub const SCHEMA_PROPAGATION: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of one schema change.
pub const SCHEMA_STATEMENT: std::time::Duration = std::time::Duration::from_secs(60);
const _: () =
    assert!(SCHEMA_STATEMENT.as_secs() < SCHEMA_LEASE_SECONDS as u64, "a lease must outlive a statement");
/// Milliseconds between the fence checks of an idle node on Cassandra, so that the node soon notices an
/// eviction.
pub const IDLE_FENCE_CHECK_MS: u64 = 250;
/// After this many milliseconds without a response from the store, a node asks its peers to test their own
/// connections to the store.
pub const STORE_SILENT: u64 = 400;
/// Timeout of a peer's connection test (see [`STORE_SILENT`]), in milliseconds.
pub const STORE_ASKED: u64 = 300;
/// Milliseconds that a node keeps waiting for the store after a peer's connection test has succeeded.
pub const STORE_TURN: u64 = 200;
/// Milliseconds that a node is given to reconnect once the store recovers from a cluster-wide outage. This
/// period exceeds the maximum reconnect backoff.
pub const STORE_RETURNS: u64 = 3_000;
/// Initial and maximum backoff in milliseconds while startup waits for the store.
pub const START_AGAIN_MS: (u64, u64) = (250, 5_000);
