//! Declares every log field with its description. `tracing` requires a literal field name at each call site,
//! so a test checks the names at the call sites against this list. `docs/reference/logs.md` is generated from
//! the list.

/// The log target of audit lines. These lines record actions such as signing in, changing the configuration,
/// reading a transcript and draining a node.
pub const AUDIT_TARGET: &str = "audit";

/// The declaration of one log field.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    pub name: &'static str,
    pub help: &'static str,
}

const fn field(name: &'static str, help: &'static str) -> Field {
    Field { name, help }
}

/// Every field that Holdfast writes.
pub const FIELDS: &[Field] = &[
    field("request_id", "Request id, also returned in the `x-request-id` response header."),
    field("surface", "API: public, staff, ops."),
    field("listener", "Listener: public, staff, ops, peer."),
    field("method", "HTTP method."),
    field("route", "Route pattern, without the ids in the path."),
    field("status", "HTTP status of the response."),
    field("session", "Session id."),
    field("agent", "Sign-in name of an agent."),
    field("contact", "Contact id."),
    field("queue", "Name of a queue."),
    field("skill", "Name of a skill."),
    field("shard", "Shard number."),
    field("error", "Error message."),
    field("who", "Audit: the person, key or node that acted."),
    field("what", "Audit: the action."),
    field("whom", "Audit: the target of the action."),
    field("outcome", "Audit: `done` or `refused`."),
    field("version", "Configuration version; in the startup message, the Holdfast version."),
    field("node", "Name of this node."),
    field("voters", "Raft: the proposed set of voters."),
    field("told", "Raft: the result of a failed change of voters."),
    field("phase", "Phase of the process (starting, ready, draining, stopped), or state of a peer link."),
    field("address", "Address of a listener or of the connecting client."),
    field("seconds", "Duration in seconds."),
    field("millis", "Duration in milliseconds."),
    field(
        "generation",
        "Cluster generation; increases with each cluster bootstrap and each single-node start.",
    ),
    field("incarnation", "Incarnation of a node: the index of the Raft log entry that added the node."),
    field("map_level", "Storage and protocol level that every node in the cluster supports."),
    field("peer", "Name of another node."),
    field("shards", "Number of shards in the cluster; in a takeover, how many shards changed owner."),
    field("gained", "Number of shards that this node acquired in a takeover or handover."),
    field("sessions", "Number of open sessions in the shards that this node acquired."),
    field("deposed_ms", "Takeover (failover): milliseconds until the shard map showed the new owners."),
    field("fenced_ms", "Takeover: milliseconds until the fences that this node needed were stored."),
    field("read_ms", "Takeover: milliseconds until this node had read the active lists of its new shards."),
    field("acknowledged_ms", "Takeover: milliseconds until the first acknowledgement in a new shard."),
    field("count", "Number of items."),
    field("journal", "Journal id: a session id, or `agent NAME day N` for an agent's Nth working day."),
    field("why", "Reason for an eviction or a state machine failure; never chat text."),
    field("last", "Number of the journal's last stored event."),
    field("promised", "Number of the journal's last published event."),
    field("tries", "Number of write attempts."),
    field("free_bytes", "Free space on the store's file system."),
    field("reserve_bytes", "Free space below which new messages are rejected."),
    field("code", "Code of a store check, as listed in docs/runbook/cassandra.md."),
    field("runbook", "Runbook page and heading for this message."),
    field("template", "Where a template is configured, such as `flow.shop.hello` or `response.refund`."),
    field("keyspace", "Cassandra keyspace."),
    field("outside", "Configured name of a bot or webhook."),
    field("full", "Whether new messages are rejected for lack of disk space."),
];
