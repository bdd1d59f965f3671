//! Limits that several modules share, with their units. If only one module uses a new limit, declare the
//! limit in that module.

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
/// Bytes that a WebSocket buffers before it writes without a flush. They are not allocated in advance.
pub const SOCKET_GATHER_BYTES: usize = 8 * 1024;
/// Maximum bytes of a WebSocket's unsent output.
pub const SOCKET_WRITE_BYTES: usize = 1024 * 1024;
/// Deliveries that may be queued for one connection; beyond that, its client must resume. It must exceed the
/// number that `SessionRouter::attach` sends at once.
pub const MAILBOX_PLACES: usize = 1024;
/// The most deliveries that a socket renders between two flushes.
pub const FLUSH_EVERY: usize = 64;
/// Pending requests per WebSocket. At this limit the server stops reading from it.
pub const IN_FLIGHT: usize = 64;
/// Idle milliseconds after which a session counts as quiet. After a change of owner, WebSockets resume their
/// quiet sessions later, so that active ones recover first.
pub const QUIET_AFTER: u64 = 15_000;
/// Microseconds between the resumptions of two quiet sessions.
pub const QUIET_EACH_US: u64 = 2_000;
/// Maximum delay before a quiet session is resumed, in milliseconds.
pub const QUIET_LONGEST: u64 = 3_000;
/// Frames per WebSocket that may wait for their sessions to catch up. At this limit the server stops reading.
pub const HELD_FRAMES: usize = 8;
/// Sessions that one staff socket may watch.
pub const WATCHES: usize = 256;
/// Milliseconds between the server's pings on a WebSocket.
pub const PING_EVERY: u64 = 20_000;
/// Milliseconds without input after which a WebSocket is considered dead.
pub const SILENT_AFTER: u64 = 45_000;
/// Write timeout in milliseconds, after which the client is considered too slow.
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
/// Milliseconds allowed for requests that were already in transit when their client was redirected.
pub const ON_THE_WAY: u64 = 200;
/// Malformed frames after which a WebSocket is closed.
pub const MALFORMED_FRAMES: u32 = 16;
/// Maximum duration of a long poll, in seconds. The default response timeout is 15 seconds in Envoy, 30 in
/// Google's load balancers, and 60 in nginx and Amazon's.
pub const POLL_SECONDS: u64 = 14;
/// Maximum and default number of records per page.
pub const PAGE_RECORDS: (usize, usize) = (500, 50);
/// Lifetime of a customer token in milliseconds. It can be renewed until it expires.
pub const CUSTOMER_TOKEN: u64 = 7 * 24 * 3_600_000;
/// Lifetime of a staff token, in milliseconds.
pub const STAFF_TOKEN: u64 = 12 * 3_600_000;
/// Lifetime of an invitation, in milliseconds.
pub const INVITATION: u64 = 24 * 3_600_000;
/// Tolerated clock skew of a website that signs identities, in seconds.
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
/// The rate limit on wrong passwords for one account, from one address or from one device that has signed in
/// before.
pub const FAILURES_OF_SOURCE: Failures = Failures { at_once: 10, each_ms: 3_000 };
/// Wrong passwords for one account from all addresses, except from devices that have signed in before.
pub const FAILURES_OF_AGENT: Failures = Failures { at_once: 300, each_ms: 3_000 };
/// The rate limit on wrong passwords for all accounts from one address, except from devices that have signed
/// in before.
pub const FAILURES_OF_ADDRESS: Failures = Failures { at_once: 300, each_ms: 200 };
/// Names, devices and addresses whose sign-in attempts are tracked. Beyond that, idle entries are dropped.
pub const ATTEMPT_KEYS: usize = 10_000;
/// Concurrent password verifications. Each takes 19 MiB for about 50 ms.
pub const PASSWORDS_AT_ONCE: usize = 2;
/// Sign-ins that may wait for verification: enough for the start of a shift, about 20 seconds on two cores.
pub const PASSWORDS_WAITING: usize = 2_000;
/// Maximum bytes of a staff device name.
pub const DEVICE_BYTES: usize = 64;
/// Minimum length of an anonymous customer's creation key (the `Idempotency-Key` of a request that creates a
/// session), in characters. This is 128 bits in base64.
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
/// Rows that one commit removes for partition deletes, so that deleting a long journal delays no other write.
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

/// Milliseconds after which a device that has no stream and sends nothing is signed out.
pub const AGENT_ABSENT_AFTER: u64 = 60_000;
/// Maximum length of an agent's working day, in milliseconds.
pub const AGENT_DAY_MAX: u64 = 86_400_000;
/// Milliseconds after an offer's deadline until the session is asked whether it still holds the reservation.
/// The delay exceeds the clock skew between nodes, so that the deadline has passed for the session too.
pub const AGENT_HOLDS_GRACE: u64 = 5_000;
/// Milliseconds between checks of whether a session still uses an accepted reservation.
pub const AGENT_ENGAGED_CHECK: u64 = 600_000;
/// The number of finished reservations that an agent's journal remembers.
pub const AGENT_PAST_MAX: usize = 256;
/// The most devices on which one agent may be signed in at once.
pub const AGENT_DEVICES_MAX: usize = 8;
/// Devices per agent whose last activity is tracked.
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

// The matchmaker.
/// Milliseconds for which an unanswered proposal (the matchmaker's request to reserve an agent) counts
/// against an agent's capacity.
pub const PROPOSAL_MAX: u64 = 5_000;
/// Milliseconds before a session may be offered again to an agent who just declined it. Other agents may get
/// the offer meanwhile.
pub const AVOID_PAUSE: u64 = 2_000;
/// Milliseconds for which an agent who rejected a proposal gets no further proposal, unless their
/// availability is announced again.
pub const REFUSED_PAUSE: u64 = 1_000;
/// Maximum number of routing requests that the matchmaker tracks.
pub const SEEKS_MAX: usize = 100_000;
/// Maximum number of agents that a session's routing request may ask the matchmaker to avoid.
pub const AVOID_MAX: usize = 16;
/// Proposals per matching round. The rest follow in the next round.
pub const PROPOSALS_MAX: usize = 256;
/// Maximum number of skipped agents that the explanation of an offer lists.
pub const SKIPPED_MAX: usize = 8;

// Configuration files.

/// Maximum bytes of one configuration file.
pub const CONFIG_FILE_MAX: usize = 16 * 1024 * 1024;
/// Errors and warnings that are reported for one configuration.
pub const PROBLEMS_MAX: usize = 100;
/// Maximum characters of a title, a nickname or a disposition code in the configuration.
pub const TITLE_MAX: usize = 128;
/// Maximum bytes of a message that a service sends.
pub const SAID_MAX: usize = 8 * 1024;
/// Maximum entries of one list in the configuration.
pub const CONFIG_LIST_MAX: usize = 1_000;
/// Sessions that may wait in one queue.
pub const QUEUE_LIMIT_MAX: u32 = 100_000;
/// The highest rate and burst of events that a service may allow one party.
pub const RATE_MAX: u32 = 1_000_000;
/// The longest duration that the configuration accepts, in milliseconds: 366 days.
pub const CONFIG_DURATION_MAX: u64 = 366 * 86_400_000;
// The shard's worker.

/// Shards of a new cluster. The number is stored at the bootstrap, and never changes.
pub const SHARDS: u16 = 256;
/// Messages that may wait for one shard's worker; beyond that, the router responds with `busy`.
pub const SHARD_QUEUE: usize = 4_096;
/// Messages that a worker handles in one turn, before it checks its fence and publishes.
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
/// Events between two checkpoints (stored snapshots of a journal's state).
pub const CHECKPOINT_EVENTS: u64 = 128;
/// Maximum bytes of a stored event. The largest events are a creation with full userdata and contact data,
/// and a change of all userdata. A journal segment of 1,024 such events fits in a partition of 100 MB.
pub const EVENT_BYTES: usize = 95 * 1024;
/// Maximum tombstones in a shard's list of active journals (the active list). A takeover scans this list from
/// a stored position, the mark, which cannot advance past a live row. If the tombstones exceed both this
/// number and twice the number of live rows, the owner relists the oldest journals: it moves their rows to
/// the end of the list. The mark can then advance past the tombstones. Scanning 700 tombstones takes a few
/// milliseconds; Cassandra warns at 1,000.
pub const LIST_TOMBSTONES: usize = 700;
/// A new mark of the active list is written only if it skips at least this many tombstones.
pub const LIST_MARK_EVERY: usize = 200;
/// Rows at the start of the active list that are considered for relisting.
pub const LIST_AHEAD: usize = 16;
/// The number of journals that are relisted each time a row of the active list is deleted.
pub const LIST_ANEW: usize = 2;
/// A new mark of the wake-up list is written only if it skips at least this many handled wake-ups.
pub const WAKEUPS_MARK_EVERY: usize = 200;
/// Queued customers are notified when their service closes, unless their flow has recently sent them a
/// message. A message counts as recent from this many milliseconds before closing time.
pub const CLOSING_TOLD: u64 = 2_000;
/// Milliseconds by which two clocks may differ and still count as equal.
pub const CLOCK_NEAR: u64 = 100;
/// Milliseconds for which a jump of the system clock must persist before the node adopts the new time.
pub const CLOCK_BELIEVED: u64 = 5_000;
/// Milliseconds for which token expiry ignores a forward jump of the system clock.
pub const CLOCK_PATIENCE: u64 = 7 * 86_400_000;
/// Each journal measures deadlines on its own monotonic clock, but dormant journals are woken by the wall
/// clock. If the two clocks differ by more than this many milliseconds, a journal with a pending deadline
/// stays in memory, because it would otherwise wake at the wrong time.
pub const CLOCK_ASLEEP: u64 = 10_000;
/// Idle milliseconds after which a session becomes dormant, which unloads it from memory.
pub const DORMANT_AFTER: u64 = 30_000;
/// A session becomes dormant only if its next deadline is at least this many milliseconds away.
pub const DORMANT_AHEAD: u64 = 60_000;
/// Milliseconds between retries of an unanswered message to another journal.
pub const REPEAT_AFTER: u64 = 1_000;
/// Initial backoff in milliseconds before a write with an unknown outcome is retried. It doubles each time.
pub const REWRITE_AFTER: u64 = 50;
/// Maximum backoff before a write with an unknown outcome is retried, in milliseconds.
pub const REWRITE_MAX: u64 = 2_000;
/// The default number of concurrent fence checks. An acknowledgement has to wait for the next check to start.
/// With eight checks, that wait averages a sixteenth of a check's latency, and one slow check delays no
/// others. With ten senders on three busy servers, latency was 8.4 to 9.5 ms with eight checks and 11.0 to
/// 13.5 ms with four.
pub const LOOKS_IN_FLIGHT: usize = 8;
/// The highest configurable number of concurrent fence checks.
pub const LOOKS_IN_FLIGHT_MAX: usize = 16;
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
/// Milliseconds that a call from another node waits for a worker that is about to start.
pub const OWNER_WAIT: u64 = 500;
/// Retries of a request to an owner that has fewer events than the caller, and so may have been evicted.
pub const STALE_TRIES: u32 = 50;
/// Frames that may be queued on a stream to an owner. It exceeds a connection's limit of pending requests.
pub const STREAM_FRAMES: usize = 256;
/// Milliseconds that an evicted node may spend trying to rejoin before it sends its clients to other nodes.
pub const ADRIFT_AFTER: u64 = 1_000;
/// Milliseconds between checks, during [`ADRIFT_AFTER`], of whether the evicted node still reaches a quorum.
pub const ADRIFT_GLANCE: u64 = 50;
/// Milliseconds between heartbeats from a node to an edge.
pub const EDGE_BEAT: u64 = 250;
/// Milliseconds without a heartbeat after which an edge stops using a node: three missed heartbeats.
pub const EDGE_SILENT: u64 = 800;
/// Ticks of [`EDGE_BEAT`] without a heartbeat after which an edge's pod is marked as not ready.
pub const EDGE_GONE: u32 = 6;
/// Ticks of [`EDGE_BEAT`] after which a silent edge is no longer tracked. By then, Kubernetes has noticed the
/// failure itself.
pub const EDGE_FORGOTTEN: u32 = 240;
/// Milliseconds before an edge retries its seed addresses, or reconnects to a node whose feed ended
/// immediately.
pub const EDGE_AGAIN: u64 = 200;
/// Minimum seconds between log lines about denied edge requests. The metric counts all of them.
pub const EDGE_DENIED_TOLD: u64 = 5;
/// An incarnation (one period of a node's cluster membership) that ends within this many milliseconds is
/// short-lived. After two such incarnations in a row, a node backs off before it rejoins.
pub const SHORT_LIFE: u64 = 10_000;
/// Initial backoff in milliseconds before a node rejoins after short-lived incarnations. It doubles each
/// time.
pub const REST: u64 = 250;
/// Maximum backoff before a rejoin, in milliseconds.
pub const REST_MAX: u64 = 10_000;
/// Timeout of a request to the Kubernetes API server, in milliseconds.
pub const KUBERNETES_WITHIN: u64 = 2_000;
/// Milliseconds before a Raft proposal to join the cluster, or to end an incarnation, is retried.
pub const JOIN_AGAIN: u64 = 200;
/// Milliseconds after a change of owners until pending messages are sent once more, to reach workers that
/// have started meanwhile.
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
/// Milliseconds from a node's response to a drill until it exits or freezes.
pub const DRILL_SOON_MS: u64 = 100;
/// Attempts, [`DRILL_SOON_MS`] apart, to undrain a node that a drill has drained.
pub const DRILL_UNDRAIN_TRIES: usize = 600;
/// The duration of a temporary fault of `holdfast drill`.
pub const DRILL_LASTS: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of a drill's request to a node.
pub const DRILL_ANSWER_WAIT: std::time::Duration = std::time::Duration::from_secs(3);
/// How often a drill renews its lock on the nodes, which keeps other drills out.
pub const DRILL_HOLD_EVERY: std::time::Duration = std::time::Duration::from_secs(20);
/// The time within which a drill's canary conversations must start.
pub const DRILL_WARM_UP: std::time::Duration = std::time::Duration::from_secs(60);
/// Connections that a drill's flood opens.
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
/// Timeout of a Raft proposal in milliseconds. Its outcome is then unknown, and it is retried.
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
/// Milliseconds after which a takeover is logged even if the new owner has acknowledged no write yet, as
/// happens on an idle cluster.
pub const CHRONICLE_WAIT: u64 = 10_000;
/// Timeout of an operator's change to the cluster, in milliseconds. Its outcome is then reported as unknown.
pub const OPERATE_WITHIN: u64 = 15_000;
/// How often `cluster drain` checks whether the node still has shards.
pub const DRAIN_GLANCE: std::time::Duration = std::time::Duration::from_millis(250);
/// How many of an owner's messages may be queued on one stream while they wait to be sent over the peer link.
pub const LANE_DOWNS: usize = 64;
/// Milliseconds between polls of the queue figures from a matchmaker on another node.
pub const BOARD_EVERY: u64 = 500;
/// Milliseconds between polls for a newer configuration.
pub const CENTER_EVERY: u64 = 500;
/// Milliseconds after which a journal repeats its announcements to the matchmaker.
pub const ANNOUNCE_AFTER: u64 = 5_000;
/// The number of sent messages that a journal tracks for retries. Beyond that, it drops entries older than
/// [`ANNOUNCE_AFTER`].
pub const ASKED_MAX: usize = 512;
/// Bytes per page when a whole partition is read.
pub const STORE_PAGE_BYTES: usize = 4 << 20;
/// Records in one page of a list.
pub const RECORDS_PAGE: usize = 500;
/// Months that a record list covers if the query has no start time.
pub const RECORDS_MONTHS: usize = 120;
/// Index rows that may be scanned for one page of a record list.
pub const RECORDS_LOOKED: usize = 5_000;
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
/// The number of former parties that a session remembers so that they keep their read access. It also limits
/// the number of agents that the conversation's record lists.
pub const PAST_PARTIES: usize = 64;
/// Ended reservations that a session keeps, so that a delayed duplicate is rejected instead of offered again.
pub const ENDED_RESERVATIONS: usize = 16;
/// The number of declining agents that a session remembers. While the session waits, it is offered to those
/// agents last.
pub const AVOIDED_AGENTS: usize = 4;
/// The default sustained rate of events of one customer or staff member in a session.
pub const PARTY_EVENTS_PER_SECOND: u32 = 20;
/// The default burst of events of one customer or staff member in a session.
pub const PARTY_EVENTS_BURST: u32 = 60;
/// Maximum bytes of a pushed URL.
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
/// that applies migrations. Its lease must be longer than [`SCHEMA_STATEMENT`].
pub const SCHEMA_LEASE_SECONDS: u32 = 90;
/// How long a schema runner waits for another runner's lease.
pub const SCHEMA_PATIENCE: std::time::Duration = std::time::Duration::from_secs(300);
/// Milliseconds between polls of another runner's lease.
pub const SCHEMA_PAUSE_MS: u64 = 500;
/// How long errors are retried after a table is created, because other servers may not know it yet.
pub const SCHEMA_HEARD: std::time::Duration = std::time::Duration::from_secs(10);
/// The timeout of one schema change.
pub const SCHEMA_STATEMENT: std::time::Duration = std::time::Duration::from_secs(60);
const _: () =
    assert!(SCHEMA_STATEMENT.as_secs() < SCHEMA_LEASE_SECONDS as u64, "a lease outlives a statement");
/// Milliseconds between the fence checks of an idle node on Cassandra, so that it soon notices an eviction.
pub const IDLE_LOOK_MS: u64 = 250;
/// Milliseconds without a response from the store after which a node asks its peers whether they reach it.
pub const STORE_SILENT: u64 = 400;
/// Milliseconds that a peer waits for the store when it tests its own connection. Another node requests this
/// test after [`STORE_SILENT`].
pub const STORE_ASKED: u64 = 300;
/// Milliseconds that a node keeps waiting for the store after a peer has reported reaching it.
pub const STORE_TURN: u64 = 200;
/// Milliseconds that a node is given to reconnect once the store recovers from a cluster-wide outage. It
/// exceeds the maximum reconnect backoff.
pub const STORE_RETURNS: u64 = 3_000;
/// Initial and maximum backoff in milliseconds while startup waits for the store.
pub const START_AGAIN_MS: (u64, u64) = (250, 5_000);
