//! Declares every metric with its name, type, labels, unit and description. `docs/reference/metrics.md` is
//! generated from this table.

/// The type of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Counter,
    Gauge,
    /// A histogram with the buckets of [`LATENCY_BUCKETS_SECS`].
    Histogram,
    /// A histogram of customers' waits, with the buckets of [`WAIT_BUCKETS_SECS`].
    WaitHistogram,
}

/// One metric.
#[derive(Clone, Copy, Debug)]
pub struct Metric {
    pub name: &'static str,
    pub kind: Kind,
    /// Label names. Each label must have a bounded set of values.
    pub labels: &'static [&'static str],
    pub unit: &'static str,
    /// The description in the exported `HELP` line and on the reference page.
    pub help: &'static str,
}

/// The bucket bounds of latency histograms, in seconds. The bounds span the latency targets of the service
/// level objectives.
pub const LATENCY_BUCKETS_SECS: [f64; 14] =
    [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0];

/// The bucket bounds of the histograms of customers' waits, in seconds. The bounds include common targets for
/// answering a customer, such as 20 or 30 seconds.
pub const WAIT_BUCKETS_SECS: [f64; 11] =
    [1.0, 5.0, 10.0, 20.0, 30.0, 60.0, 120.0, 300.0, 600.0, 1200.0, 1800.0];

macro_rules! metrics {
    ($(#[$doc:meta])* $list:ident: $($id:ident = $kind:ident $name:literal [$($label:literal),*] $unit:literal $help:literal;)*) => {
        $(
            #[doc = $help]
            pub const $id: Metric = Metric {
                name: $name, kind: Kind::$kind, labels: &[$($label),*], unit: $unit, help: $help,
            };
        )*
        $(#[$doc])*
        pub const $list: &[Metric] = &[$($id),*];
    };
}

metrics! {
    /// The metrics of the continuous canary.
    CANARY:
    CANARY_CONVERSATIONS = Counter "holdfast_canary_conversations_total" ["outcome"] "conversations"
        "Conversations of the continuous canary, by outcome: `ok`, `failed`, `not_set_up` (its service is \
         missing). Only `holdfast drill --watch` exports it.";
    CANARY_DELAY = Histogram "holdfast_canary_delay_seconds" [] "seconds"
        "Duration of the canary's successful conversations. Only `holdfast drill --watch` exports it.";
}

metrics! {
    /// Every metric of nodes and edges, in the order of the documentation.
    ALL:
    REQUESTS = Counter "holdfast_requests_total" ["surface", "outcome"] "requests"
        "Completed requests, by surface and outcome: `ok`, `refused`, `busy` (overload), `unknown` (retry \
         with the same id), `failed`.";
    REQUEST_SECONDS = Histogram "holdfast_request_seconds" ["surface"] "seconds"
        "Request latency, excluding long polls and streams.";
    SHED = Counter "holdfast_shed_total" ["reason"] "requests"
        "Requests rejected by load shedding or a rate limit, by reason.";
    SOCKETS = Gauge "holdfast_sockets" ["surface"] "connections"
        "Open WebSocket connections.";
    CONNECTIONS = Gauge "holdfast_connections" ["listener"] "connections"
        "Open TCP connections, including WebSockets.";
    CONNECTIONS_TOTAL = Counter "holdfast_connections_total" ["listener"] "connections"
        "TCP connections accepted.";
    TLS_FAILURES = Counter "holdfast_tls_failures_total" ["listener"] "connections"
        "TLS handshakes that failed or timed out.";
    CERTIFICATE_ENDS = Gauge "holdfast_certificate_ends_timestamp_seconds" ["listener"] "unix time"
        "Earliest expiry time in the active certificate chain. Absent for listeners without TLS.";
    SENDS_ACKNOWLEDGED = Counter "holdfast_sends_acknowledged_total" [] "changes"
        "Changes that were stored durably, published and acknowledged to their sender.";
    SEND_SECONDS = Histogram "holdfast_send_seconds" ["outcome", "drill"] "seconds"
        "Send latency, including forwarding to the owner, by outcome: `ok`, `refused`, `busy`, `unknown` \
         (or client gone), `failed`. Only drills set `drill`.";
    DRILL_END = Gauge "holdfast_drill_end_timestamp_seconds" [] "unix time"
        "Time at which the last drill ended. While a drill runs, the time is in the future.";
    DRILL_PASSED = Gauge "holdfast_drill_passed" ["scenario"] "0 or 1"
        "1 if the scenario's last drill passed; 0 if it failed, was aborted or was inconclusive.";
    DRILL_PAUSE = Gauge "holdfast_drill_pause_seconds" ["scenario"] "seconds"
        "The p99 pause of the affected conversations in the scenario's last drill, or of all if none was \
         affected. Absent if it was not measured or never ended.";
    DRILL_FINISHED = Gauge "holdfast_drill_finished_timestamp_seconds" ["scenario"] "unix time"
        "Time at which the scenario's last drill reported its verdict.";
    SESSIONS_ACTIVE = Gauge "holdfast_sessions_active" [] "sessions"
        "Sessions loaded in memory.";
    SESSIONS_QUARANTINED = Gauge "holdfast_sessions_quarantined" [] "sessions"
        "Sessions whose state machine failed; their published events remain readable. Report any nonzero \
         value as a bug.";
    OPENED = Counter "holdfast_sessions_opened_total" [] "sessions"
        "Sessions loaded into memory: created, woken or recovered.";
    RECOVERING = Gauge "holdfast_sessions_recovering" [] "sessions"
        "Sessions waiting to be loaded after their shard changed owner. A session that a client requests is \
         loaded first.";
    RECOVERY_TURNS = Gauge "holdfast_recovery_turns" [] "sessions"
        "Adaptive concurrency limit for session recovery. The limit falls when the store or the node is \
         saturated.";
    EVENTS_LATER = Counter "holdfast_events_later_total" [] "events"
        "Events that were ignored because a newer release wrote them. Expected after a rollback, until the \
         sessions with such events end.";
    DEPOSITIONS = Counter "holdfast_depositions_total" ["why"] "evictions"
        "Node evictions (failovers) proposed by this node, by reason: `port_closed`, `unreachable`, \
         `silent`, `never_heard`.";
    PODS_UNREADY = Counter "holdfast_pods_unready_total" ["outcome"] "pods"
        "Attempts to remove the pod of an evicted node or unresponsive edge from Kubernetes Services, by \
         outcome: `told` (succeeded), `failed`.";
    RAFT_TERM = Gauge "holdfast_raft_term" [] "terms"
        "Current Raft term; it increases with each election.";
    RAFT_LEADS = Gauge "holdfast_raft_leads" [] "0 or 1"
        "1 if this node is the Raft leader.";
    RAFT_VOTES = Gauge "holdfast_raft_votes" [] "0 or 1"
        "1 if this node is a Raft voter.";
    RAFT_VOTERS = Gauge "holdfast_raft_voters" ["state"] "nodes"
        "Raft voters as seen by this node, by state: `up`, `down`. Failover requires that more than half of \
         the voters are up.";
    ZONE_NODES_UP = Gauge "holdfast_zone_nodes_up" ["node_zone"] "nodes"
        "Nodes that are up or draining in each zone or site, as seen by this node.";
    ZONE_VOTERS = Gauge "holdfast_zone_voters" ["node_zone"] "nodes"
        "Raft voters in each zone or site. Failover is impossible after the loss of a zone that has at least \
         half of all voters.";
    ZONE_SHARDS = Gauge "holdfast_zone_shards" ["node_zone"] "shards"
        "Shards that are assigned to the nodes of each zone or site.";
    ZONE_ROUND_TRIP = Gauge "holdfast_zone_round_trip_microseconds" ["node_zone"] "microseconds"
        "Round-trip time from this node to each site, as the minimum of ten probes. Requires \
         `cluster.round_trip`.";
    ROUND_TRIP_LIMIT = Gauge "holdfast_round_trip_limit_microseconds" [] "microseconds"
        "The value of `cluster.round_trip`; 0 if it is not set.";
    ISOLATED = Gauge "holdfast_isolated" [] "0 or 1"
        "1 while this node is partitioned from its cluster or slow, and sends its clients elsewhere.";
    SLOW = Gauge "holdfast_slow" [] "0 or 1"
        "1 while this node has given up its shards because it is much slower than its peers, or flaps.";
    PROBE_STORE = Gauge "holdfast_probe_store_milliseconds" [] "milliseconds"
        "Median time of this node's last seven periodic fence checks.";
    PROBE_STALL = Gauge "holdfast_probe_stall_milliseconds" [] "milliseconds"
        "Median time for which those checks waited for a worker thread.";
    MAP_APPLIED = Gauge "holdfast_map_applied" [] "entries"
        "Index of the last Raft log entry applied to this node's ownership map.";
    PROPOSALS = Gauge "holdfast_proposals" ["outcome"] "proposals"
        "Ownership map changes proposed by this node since it started, by outcome: `answered`, `refused`, \
         `unknown`, `unsent`, `busy`.";
    NODES_UP = Gauge "holdfast_nodes_up" [] "nodes"
        "Nodes that are up in this node's ownership map.";
    BEAT_GAP = Gauge "holdfast_beat_gap_microseconds" [] "microseconds"
        "Longest gap between heartbeats from any peer since the last scrape.";
    STALL = Gauge "holdfast_stall_microseconds" [] "microseconds"
        "Longest stall of this process since the last scrape.";
    SUSPECT_AFTER = Gauge "holdfast_suspect_after_milliseconds" [] "milliseconds"
        "Current heartbeat timeout. A peer that is silent for longer is evicted.";
    LINKS = Gauge "holdfast_links" ["state"] "links"
        "Links to other nodes, by state: `connected`, `resetting`, `refused`, `unreachable`, `silent`, \
         `turned_away`.";
    PEER_HELLOS = Gauge "holdfast_peer_hellos" ["outcome"] "handshakes"
        "Inbound handshakes: welcomed, broken, crowded_out, and the rejections secret, tls and named (wrong \
         identity). Outbound: dialed, refused_there, failed_there.";
    EDGES = Gauge "holdfast_edges" [] "edges"
        "Edges (`serve --role edge`) connected to this node.";
    EDGE_DENIED = Counter "holdfast_edge_denied_total" ["what"] "requests"
        "Denied requests from edges, by what was denied. Customers can cause `act` and `service`. Any \
         other value, such as `who`, suggests a compromised edge.";
    NODES_HEARD = Gauge "holdfast_edge_nodes_heard" [] "nodes"
        "Number of nodes from which this edge receives heartbeats. The value is 0 on a node, and on an edge \
         that is rejecting clients.";
    HANDED_OVER = Counter "holdfast_shards_handed_over_total" [] "shards"
        "Shards that this node handed over gracefully to another node.";
    TAKEOVER_SECONDS = Histogram "holdfast_takeover_seconds" ["phase", "drill"] "seconds"
        "Time until each phase of a failover: `deposed` (evicted), `fenced`, `read`, `acknowledged`. A \
         graceful handover records `handed_over`. Drills set `drill`.";
    RAFT_DISK_FULL = Gauge "holdfast_raft_disk_full" [] "0 or 1"
        "1 while the Raft log's file system has less than 16 MiB free.";
    SHARDS_OWNED = Gauge "holdfast_shards_owned" [] "shards"
        "Shards owned by this node.";
    INCARNATIONS_ENDED = Counter "holdfast_lives_ended_total" ["why"] "incarnations"
        "Ended incarnations of this node, by reason: `cut` (only this node lost the store), `deposed` \
         (evicted), `fenced`, `failed`, `stopped`.";
    QUEUE_WAITING = Gauge "holdfast_queue_waiting" ["queue"] "sessions"
        "Sessions waiting for an agent.";
    QUEUE_WAIT = WaitHistogram "holdfast_queue_wait_seconds" ["queue", "outcome"] "seconds"
        "Time that a live chat waited in a queue, by outcome: `answered` (an agent accepted), `abandoned` \
         (the chat ended), `deferred` (it became a left message).";
    QUEUE_MESSAGES = Gauge "holdfast_queue_messages" ["queue"] "sessions"
        "Queued emails and left messages (chats kept for a later reply). During opening hours, excludes \
         chats that became left messages because no agent was available.";
    MESSAGE_WAITS = Counter "holdfast_message_waits_total" ["queue", "outcome"] "waits"
        "Emails and left messages that have finished waiting, by outcome: `answered`, `abandoned`.";
    LIVE_WAITS = Counter "holdfast_live_waits_total" ["queue", "result"] "waits"
        "Live chats that have finished waiting, by result: `in_time` (within the queue's `service_level`), \
         `missed` (later, or the chat became a left message).";
    OUTSIDE_SECONDS = Histogram "holdfast_outside_seconds" ["to", "result"] "seconds"
        "Duration of outbound calls with their retries, by bot or webhook name (or `mail`, `mcp:NAME`) and \
         result: `ok`, `refused`, `timeout`.";
    FLOW_STEPS = Counter "holdfast_flow_steps_total" ["flow", "step"] "steps"
        "Steps entered in custom flows.";
    TEMPLATE_FAILURES = Counter "holdfast_template_failures_total" ["source"] "failures"
        "Templates and conditions that failed at run time, by source: `flow` (including service texts \
         and rules), `response`.";
    OFFERS = Counter "holdfast_offers_total" ["outcome"] "offers"
        "Offers to agents, by outcome: `accepted`, `declined`, `expired`, `withdrawn`.";
    CONSULTS = Counter "holdfast_consults_total" ["mode", "result"] "invitations"
        "Invitations of colleagues, by mode (`consult`, `conference`) and result: `accepted`, `declined`, \
         `expired`, `unavailable`, `withdrawn`.";
    TIMERS_FIRED = Counter "holdfast_timers_fired_total" [] "timers"
        "Timers that fired; each produces one event.";
    CONTACTS = Counter "holdfast_contacts_total" ["result"] "requests"
        "Contact lookups by result: `created`, `matched`, `repeated` (the conversation was already linked) \
         or `backfilled` (an earlier record).";
    BACKFILL_REACHED = Gauge "holdfast_contact_backfill_timestamp_seconds" [] "unix time"
        "Start time of the conversation that the contact backfill has reached. The backfill starts with the \
         oldest. 0 if no backfill is running on this node.";
    IDENTIFY_SECONDS = Histogram "holdfast_identify_seconds" [] "seconds"
        "Time that the contact directory took to identify a conversation, including the fence check.";
    CHANNEL_INBOUND = Counter "holdfast_channel_inbound_events_total" ["channel", "outcome"] "events"
        "Events from a messaging provider, by outcome: `stored`, `duplicate`, `ignored`, `blocked`, \
         `rejected`, `forwarded` (upstream), `failed` (to be redelivered).";
    CHANNEL_WEBHOOKS = Counter "holdfast_channel_requests_total" ["channel", "outcome"] "requests"
        "Webhook requests from a messaging provider, by outcome: `ok`, `signature_bad`, `too_large`, \
         `unavailable`.";
    CHANNEL_BILLABLE = Counter "holdfast_channel_billable_messages_total" ["channel"] "messages"
        "Messages that a `paid` channel's provider accepted. An SMS counts once per segment.";
    EMAIL_OLDEST = Gauge "holdfast_email_oldest_timestamp_seconds" ["channel"] "unix time"
        "Arrival time of the oldest email in a channel's inbox. 0 if no email is waiting, and on nodes that \
         do not run the maintenance task.";
    EMAIL_REVIEW = Counter "holdfast_email_review_total" ["channel", "reason"] "emails"
        "Emails for the review folder, by reason: `too_large`, `too_complex`, `malformed`, `no_sender`, \
         `own_address`, `unknown_bounce`, `rejected`, `spam`, `fatal`.";
    DELIVERIES = Counter "holdfast_deliveries_total" ["kind", "name", "outcome"] "attempts"
        "Delivery attempts by kind (channel, webhook, push, email), name and outcome: sent, \
         possibly_duplicated, retrying, unknown, failed, skipped, undelivered.";
    DELIVERIES_PENDING = Gauge "holdfast_deliveries_pending" ["kind", "name"] "targets"
        "Conversations on this node with events that are not yet delivered to this destination.";
    DELIVERY_OLDEST = Gauge "holdfast_delivery_oldest_timestamp_seconds" ["kind", "name"] "unix time"
        "Time at which the oldest pending delivery on this node became due. 0 if none is pending.";
    DELIVERY_FAILING = Gauge "holdfast_delivery_failing" ["kind", "name", "reason"] "0 or 1"
        "1 while a destination needs attention, by reason: `circuit_open`, `credentials_rejected`, \
         `credentials_expiring`, `disconnected` (an SMPP connection).";
    STATISTICS_BEHIND = Gauge "holdfast_statistics_behind_seconds" [] "seconds"
        "How far reports lag behind the change feed. 0 on nodes that do not run the maintenance task.";
    STATISTICS_REPAIRS = Counter "holdfast_statistics_repairs_total" [] "rows"
        "Incorrect statistics rows that the nightly check rewrote.";
    SERVICE_LEVEL_WAITS = Gauge "holdfast_service_level_waits" ["queue", "result"] "waits"
        "Waits in the current and the previous four quarter hours, as reports count them, by result: \
         `in_time`, `missed`. Only on the maintenance task's node.";
    SERVICE_LEVEL_TARGET = Gauge "holdfast_service_level_target_percent" ["queue"] "percent"
        "The queue's `service_level_target`. Only on the node that runs the maintenance task.";
    SEARCH_BEHIND = Gauge "holdfast_search_behind_seconds" [] "seconds"
        "How far this node's search index lags behind the change feed. 0 on nodes without an index.";
    SEARCH_REBUILDING = Gauge "holdfast_search_rebuilding" [] "0 or 1"
        "1 while this node's search index is being built and lacks older conversations.";
    SEARCH_FREE = Gauge "holdfast_search_free_bytes" [] "bytes"
        "Disk space that the search index may still use before indexing pauses. 0 on nodes without an index.";
    EXPORT_AGE = Gauge "holdfast_export_age_seconds" [] "seconds"
        "Time since the nightly export was last up to date. 0 on nodes that do not run the export.";
    ARTICLE_SEARCHES = Counter "holdfast_article_searches_total" ["method"] "searches"
        "Knowledge base searches, by method: `keywords`, `hybrid`, `fallback` (keywords only, because \
         embeddings are incomplete or the model did not respond).";
    MODEL_REQUESTS = Counter "holdfast_model_requests_total" ["feature", "outcome"] "requests"
        "Requests to models, by outcome (`ok`, `failed`) and feature: `lookup`, `answer`, `search`, `draft`, \
         `summary`, `translation`, `indexing`.";
    MODEL_TOKENS = Counter "holdfast_model_tokens_total" ["feature", "kind"] "tokens"
        "The `input` and `output` tokens that model servers report, by feature.";
    ERASURES_OPEN = Gauge "holdfast_erasures_open" [] "requests"
        "Erasure requests that are still running. 0 on nodes that do not run the maintenance task.";
    ERASURES_FAILING = Gauge "holdfast_erasures_failing" [] "requests"
        "Running erasure requests whose last attempt failed. 0 on nodes that do not run the maintenance task.";
    ERASURES_HELD = Gauge "holdfast_erasures_held" [] "requests"
        "Partly completed erasure requests that are waiting for a legal hold to be lifted. 0 on nodes that \
         do not run the maintenance task.";
    ERASED = Counter "holdfast_erased_total" ["kind", "why"] "objects"
        "Erased data, by kind (`conversation`, `contact`, `agent_day`) and reason (`request`, `retention`).";
    RETENTION_PAUSED = Gauge "holdfast_retention_paused" [] "0 or 1"
        "1 while retention waits for an admin to confirm the date after a clock jump.";
    DECISIONS_PENDING = Gauge "holdfast_decisions_pending" [] "entries"
        "Decisions that this node has not written to the decision log yet.";
    DECISIONS_DROPPED = Counter "holdfast_decisions_dropped_total" [] "entries"
        "Decisions that this node dropped without writing them to the decision log.";
    RESTORE_HELD = Gauge "holdfast_restore_held" [] "0 or 1"
        "1 while deliveries and retention are paused after a restore, until `holdfast store release` is run.";
    ENCRYPTION_KEYS = Gauge "holdfast_encryption_keys" [] "keys"
        "Keys that could open the store when this node started; 0 if the store is not encrypted.";
    ENCRYPTION_KEY_FAILING = Gauge "holdfast_encryption_key_failing" [] "0 or 1"
        "1 while this node's key file or Vault key does not open the store. A restart of the node would then \
         fail.";
    DECRYPTION_FAILURES = Counter "holdfast_decryption_failures_total" [] "reads"
        "Reads of an encrypted row or file that failed authentication.";
    STORE_MAINTAINED = Gauge "holdfast_store_maintenance_timestamp_seconds" ["task"] "seconds"
        "Unix time at which the last backup or repair was recorded; 0 if none has been recorded.";
    AUDIT_DROPPED = Counter "holdfast_audit_dropped_total" [] "entries"
        "Audit entries about access that were dropped because the queue was full.";
    ACTIONS = Counter "holdfast_actions_total" ["action", "outcome"] "actions"
        "Actions that ended, by name and outcome: `ok`, `refused`, `declined`, `expired`, `unknown`.";
    PARKED = Counter "holdfast_parked_total" [] "conversations"
        "Times that a conversation was parked.";
    UNPARKED = Counter "holdfast_unparked_total" ["why"] "conversations"
        "Parked conversations that woke, by cause: `message`, `due`, `pull`, `staff`.";
    FOLLOW_UPS = Gauge "holdfast_follow_ups" ["unit"] "conversations"
        "Conversations that need a follow-up, as of the previous scrape. Only the matchmaker's node reports \
         this metric.";
    FILES = Counter "holdfast_files_total" ["result"] "files"
        "File uploads, by result: `taken` (accepted), or the error code (docs/reference/errors.md).";
    FILES_SWEPT = Counter "holdfast_files_swept_total" ["why"] "files"
        "Deleted files, by reason: `orphaned` (nothing references the file), `over` (the retention period \
         ended).";
    SCAN_SECONDS = Histogram "holdfast_scan_seconds" [] "seconds"
        "Time from the last byte of a file to the virus scanner's verdict.";
    SCANNER_AWAY = Counter "holdfast_scanner_away_total" [] "files"
        "Files for which the virus scanner was unavailable. A service whose `scan` is `try` accepts such a \
         file unscanned; other services reject the file.";
    STORE_WRITE_SECONDS = Histogram "holdfast_store_write_seconds" [] "seconds"
        "Time from submitting a batch to the store until its outcome is definite.";
    STORE_UNKNOWN = Counter "holdfast_store_unknown_total" [] "writes"
        "Writes with an unknown outcome; they are retried until the outcome is definite.";
    FENCE_CHECKS = Counter "holdfast_looks_total" [] "checks"
        "Fence checks. Stored events are acknowledged and published only after a check finds no fence.";
    FENCE_CHECKS_FAILED = Counter "holdfast_looks_failed_total" [] "checks"
        "Fence checks that failed and were retried.";
    FENCE_CHECK_SECONDS = Histogram "holdfast_look_seconds" [] "seconds"
        "Latency of fence checks that found no fence; not recorded when the store responds synchronously.";
    FENCE_CHECKS_SHARED = Counter "holdfast_looks_shared_total" [] "publications"
        "After each fence check, increases by the number of sessions that publish their events. Divide by \
         `holdfast_looks_total` for the batching factor.";
    STORE_COMMITS = Counter "holdfast_store_commits_total" [] "commits"
        "Group commits of the embedded store, one sync each.";
    STORE_ROWS = Counter "holdfast_store_rows_total" [] "rows"
        "Rows written by embedded store commits.";
    STORE_BYTES = Counter "holdfast_store_bytes_total" [] "bytes"
        "Key and value bytes written by embedded store commits.";
    STORE_COMMIT_SECONDS = Counter "holdfast_store_commit_seconds_total" [] "seconds"
        "Total time spent in embedded store commits. Divide by the number of commits to get the mean.";
    STORE_CHECKPOINTS = Counter "holdfast_store_checkpoints_total" [] "checkpoints"
        "Checkpoints of the write-ahead log into the database.";
    STORE_CHECKPOINT_SECONDS = Counter "holdfast_store_checkpoint_seconds_total" [] "seconds"
        "Total time spent in checkpoints.";
    STORE_REFUSED = Counter "holdfast_store_refused_total" ["reason"] "batches"
        "Batches that were rejected before writing, by reason: `full` (no free space), `busy` (the queue is \
         full).";
    STORE_READS = Counter "holdfast_store_reads_total" [] "reads"
        "Reads from the embedded store, each of one partition.";
    STORE_REOPENED = Counter "holdfast_store_reopened_total" [] "times"
        "Times the database file was reopened after a write error.";
    STORE_QUEUE = Gauge "holdfast_store_queue_depth" [] "changes"
        "Changes waiting for a commit.";
    STORE_FREE = Gauge "holdfast_store_free_bytes" [] "bytes"
        "Free space on the store's file system.";
    STORE_FULL = Gauge "holdfast_store_full" [] "0 or 1"
        "1 while new messages are rejected because free space is below the reserve.";
    CASSANDRA_REQUESTS = Counter "holdfast_cassandra_requests_total" ["kind", "outcome"] "requests"
        "Requests by kind (write, read, look = fence check, claim, pulse = probe) and outcome (ok, \
         timeout, unavailable, overloaded, connection, failure, other).";
    CASSANDRA_SECONDS = Histogram "holdfast_cassandra_request_seconds" ["kind"] "seconds"
        "Latency of successful Cassandra requests.";
    CASSANDRA_IN_FLIGHT = Gauge "holdfast_cassandra_in_flight" ["kind"] "requests"
        "Cassandra requests in flight.";
    CASSANDRA_RETRIES = Counter "holdfast_cassandra_retries_total" [] "requests"
        "Requests retried on another server after an error.";
    CASSANDRA_SPECULATED = Counter "holdfast_cassandra_speculated_total" [] "requests"
        "Speculative executions: requests also sent to a second server because the first was slow.";
    CASSANDRA_BATCHES = Counter "holdfast_cassandra_batches_total" [] "requests"
        "Writes that contained more than one row.";
    CASSANDRA_ROWS = Counter "holdfast_cassandra_rows_total" [] "rows"
        "Rows written or deleted.";
    CASSANDRA_BYTES = Counter "holdfast_cassandra_bytes_total" [] "bytes"
        "Key and value bytes written.";
    CASSANDRA_MERGED = Counter "holdfast_cassandra_merged_total" [] "groups"
        "Row groups that were merged into another group's request. A row group is the part of a batch that \
         belongs to one partition.";
    CASSANDRA_READ_TOGETHER = Counter "holdfast_cassandra_read_together_total" [] "reads"
        "Reads that were merged into another read's request.";
    CASSANDRA_ROWS_READ = Counter "holdfast_cassandra_rows_read_total" [] "rows"
        "Rows returned by reads.";
    CASSANDRA_HALVED = Counter "holdfast_cassandra_halved_total" [] "reads"
        "Reads that Cassandra rejected, usually because of tombstones, and that were retried in two halves.";
    CASSANDRA_QUEUED = Gauge "holdfast_cassandra_queued" [] "groups"
        "Row groups waiting to be sent. A row group is the part of a batch that belongs to one partition.";
    CASSANDRA_HELD_BYTES = Gauge "holdfast_cassandra_held_bytes" [] "bytes"
        "Bytes queued or in flight.";
    CASSANDRA_REFUSED = Counter "holdfast_cassandra_refused_total" [] "batches"
        "Batches rejected because the queue was full or Cassandra was unavailable.";
    CASSANDRA_CONNECTIONS = Gauge "holdfast_cassandra_connections" [] "connections"
        "TCP connections to all Cassandra servers.";
    CASSANDRA_CONNECTED = Gauge "holdfast_cassandra_connected" [] "0 or 1"
        "1 while the driver has a Cassandra session.";
    CASSANDRA_CONNECTS = Counter "holdfast_cassandra_connects_total" [] "sessions"
        "Cassandra sessions established.";
    CASSANDRA_CONNECT_FAILURES = Counter "holdfast_cassandra_connect_failures_total" [] "attempts"
        "Failed attempts to establish a Cassandra session.";
    CASSANDRA_CIRCUIT_OPEN = Gauge "holdfast_cassandra_circuit_open" [] "0 or 1"
        "1 while the circuit breaker is open because no quorum responds.";
    CASSANDRA_CIRCUIT_OPENED = Counter "holdfast_cassandra_circuit_opened_total" [] "times"
        "Times the circuit breaker opened.";
    STORE_ASSUMPTION = Gauge "holdfast_store_assumption" ["code"] "0, 1 or 2"
        "Result of each store check: 0 ok, 1 warning, 2 error (a node will not start). The codes are \
         headings in docs/runbook/cassandra.md.";
    BUILD = Gauge "holdfast_build_info" ["version"] "1"
        "Always 1; the label gives the running version.";
    READY = Gauge "holdfast_ready" [] "0 or 1"
        "1 while the node accepts traffic, as reported by /readyz.";
    CONFIG_BEHIND = Gauge "holdfast_config_behind_seconds" [] "seconds"
        "How long this node has been unable to read token revocations and configuration changes. 0 outside a \
         cluster.";
    CONFIG_VERSION = Gauge "holdfast_config_version" [] "version"
        "Version of the active contact center configuration.";
}
