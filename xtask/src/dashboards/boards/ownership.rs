//! Shard ownership, the phases of takeovers, Raft and heartbeats.

use crate::dashboards::panel::{Board, Row, lines, number, stack, timeline};

const NO_DRILL: &str = "no drill has run";
const NO_CANARY: &str = "no canary runs";

pub const BOARD: Board = Board {
    name: "ownership",
    title: "Ownership and failover",
    description: "Shard ownership, failover (takeover) phases, Raft and heartbeats.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Ownership",
            panels: &[
                stack(
                    ("Shards", "none"),
                    "Shards owned by each node, out of 256.",
                    &[("sum by (instance) (holdfast_shards_owned) > 0", "{{instance}}")],
                ),
                timeline(
                    "Raft leader",
                    "The Raft leader. Without a leader, failover is not possible.",
                    &[("holdfast_raft_leads", "{{instance}}")],
                ),
                lines(
                    ("Nodes", "none"),
                    "Nodes up and voters down. A quorum (more than half of the voters) must be up.",
                    &[
                        ("max(holdfast_nodes_up)", "up"),
                        (r#"max(holdfast_raft_voters{state="up"})"#, "voters up"),
                        (r#"max(holdfast_raft_voters{state="down"})"#, "voters down"),
                    ],
                ),
            ],
        },
        Row {
            title: "Failover phases, measured from failure detection",
            panels: &[
                lines(
                    ("Phases, mean", "s"),
                    "Time until new owners were assigned (deposed), the failed node was fenced (fenced), \
                     the active lists were read (read), and the first change was acknowledged. Covers the \
                     last ten minutes.",
                    &[(
                        r#"sum by (phase) (increase(holdfast_takeover_seconds_sum{phase!="handed_over"}[10m])) / sum by (phase) (increase(holdfast_takeover_seconds_count{phase!="handed_over"}[10m]))"#,
                        "{{phase}}",
                    )],
                ),
                lines(
                    ("Phases, slowest", "s"),
                    "Histogram bucket of the slowest failover. All sessions are served from `read` on; its \
                     objective is one second.",
                    &[(
                        r#"histogram_quantile(1, sum by (le, phase) (increase(holdfast_takeover_seconds_bucket{phase!="handed_over"}[10m])))"#,
                        "{{phase}}",
                    )],
                ),
                stack(
                    ("Takeovers", "none"),
                    "Takeovers in the last ten minutes; each surviving node counts its own.",
                    &[(
                        r#"sum by (instance) (increase(holdfast_takeover_seconds_count{phase="read"}[10m]))"#,
                        "{{instance}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Drills and canary",
            panels: &[
                number(
                    ("Drill passed", "bool_yes_no"),
                    "Whether each scenario's last drill passed. An aborted or inconclusive drill did not.",
                    &[("min by (scenario) (holdfast_drill_passed)", "{{scenario}}")],
                )
                .green_from(1.0)
                .empty_when_healthy(NO_DRILL),
                number(
                    ("Drill pause, p99", "s"),
                    "The pause of the affected conversations in each scenario's last drill.",
                    &[("max by (scenario) (holdfast_drill_pause_seconds)", "{{scenario}}")],
                )
                .empty_when_healthy(NO_DRILL),
                number(
                    ("Age of the last drill", "s"),
                    "Time since the last drill of any scenario. After five weeks, a drill is overdue.",
                    &[("time() - max(holdfast_drill_finished_timestamp_seconds)", "")],
                )
                .red_from(3_024_000.0)
                .empty_when_healthy(NO_DRILL),
                lines(
                    ("Canary success", "percentunit"),
                    "Share of the conversations through the public address that succeeded in the last five \
                     minutes, for each canary in this namespace.",
                    &[(
                        r#"sum by (job) (rate(holdfast_canary_conversations_total{outcome="ok"}[5m])) / sum by (job) (rate(holdfast_canary_conversations_total[5m]))"#,
                        "{{job}}",
                    )],
                )
                .all_jobs()
                .empty_when_healthy(NO_CANARY),
                lines(
                    ("Canary delay, p99", "s"),
                    "The duration of the canary's successful conversations of the last five minutes.",
                    &[(
                        "histogram_quantile(0.99, sum by (le, job) (rate(holdfast_canary_delay_seconds_bucket[5m])))",
                        "{{job}}",
                    )],
                )
                .all_jobs()
                .empty_when_healthy(NO_CANARY),
            ],
        },
        Row {
            title: "Membership events",
            panels: &[
                stack(
                    ("Evictions", "none"),
                    "Evictions proposed in the last ten minutes, by reason.",
                    &[("sum by (why) (increase(holdfast_depositions_total[10m]))", "{{why}}")],
                ),
                stack(
                    ("Incarnations ended", "none"),
                    "Node incarnations that ended in the last ten minutes. stopped: graceful. A killed \
                     node cannot report.",
                    &[("sum by (why) (increase(holdfast_lives_ended_total[10m]))", "{{why}}")],
                ),
                stack(
                    ("Shards handed over", "none"),
                    "Shards handed over gracefully in the last ten minutes, such as for a drain or a new \
                     node.",
                    &[(
                        "sum by (instance) (increase(holdfast_shards_handed_over_total[10m]))",
                        "{{instance}}",
                    )],
                ),
                lines(
                    ("Sessions awaiting recovery", "none"),
                    "Sessions not yet loaded after their shard changed owner. Requested sessions are \
                     loaded first.",
                    &[("sum by (instance) (holdfast_sessions_recovering)", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Slow nodes",
            panels: &[
                lines(
                    ("Store latency by node", "s"),
                    "One high line means that the node's path to Cassandra is slow. If all are high, Cassandra is.",
                    &[("holdfast_probe_store_milliseconds / 1e3", "{{instance}}")],
                ),
                lines(
                    ("Wait for a thread by node", "s"),
                    "How long due work waits before it runs. It is high on an overloaded or stuttering machine.",
                    &[("holdfast_probe_stall_milliseconds / 1e3", "{{instance}}")],
                ),
                timeline(
                    "Slow nodes",
                    "Nodes that have given up their shards until they are as fast as their peers.",
                    &[("holdfast_slow", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Sites",
            panels: &[
                lines(
                    ("Nodes and voters by site", "none"),
                    "Nodes that are up, and Raft voters, in each site or zone. Each site should have one voter.",
                    &[
                        ("min by (node_zone) (holdfast_zone_nodes_up)", "{{node_zone}}: up"),
                        ("max by (node_zone) (holdfast_zone_voters)", "{{node_zone}}: voters"),
                    ],
                ).empty_when_healthy("the nodes have no zones"),
                lines(
                    ("Shards by site", "none"),
                    "Shards assigned to each site. A site that returns gets its share after a minute.",
                    &[("avg by (node_zone) (holdfast_zone_shards)", "{{node_zone}}")],
                ).empty_when_healthy("the nodes have no zones"),
                lines(
                    ("Round trip between sites", "s"),
                    "The measured round trip to each site, which should stay below cluster.round_trip.",
                    &[
                        ("max by (node_zone) (holdfast_zone_round_trip_microseconds) / 1e6", "to {{node_zone}}"),
                        ("max(holdfast_round_trip_limit_microseconds > 0) / 1e6", "cluster.round_trip"),
                    ],
                ).empty_when_healthy("the cluster has one site"),
                timeline(
                    "Isolated nodes",
                    "Nodes that are partitioned from the cluster and send their clients elsewhere.",
                    &[("holdfast_isolated", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Raft",
            panels: &[
                lines(
                    ("Term", "none"),
                    "Increases with each election. Increases without a node failure indicate machine or \
                     network stalls.",
                    &[("max(holdfast_raft_term)", "term")],
                ),
                lines(
                    ("Raft lag", "none"),
                    "Raft log entries that each node has not applied yet.",
                    &[("scalar(max(holdfast_map_applied)) - (holdfast_map_applied > 0)", "{{instance}}")],
                ),
                lines(
                    ("Raft proposals", "ops"),
                    "Proposed ownership changes, by outcome. A stable cluster proposes none.",
                    &[("sum by (outcome) (rate(holdfast_proposals[$__rate_interval]))", "{{outcome}}")],
                ),
            ],
        },
        Row {
            title: "Heartbeats and links",
            panels: &[
                lines(
                    ("Longest heartbeat gap", "s"),
                    "Longest gap between heartbeats from any peer, and the timeout after which a peer is \
                     evicted.",
                    &[
                        ("holdfast_beat_gap_microseconds / 1e6", "{{instance}}"),
                        ("max(holdfast_suspect_after_milliseconds) / 1e3", "eviction timeout"),
                    ],
                ),
                lines(
                    ("Longest stall", "s"),
                    "Longest stall of the node's own process: its machine is overloaded or was paused.",
                    &[("holdfast_stall_microseconds / 1e6", "{{instance}}")],
                ),
                stack(
                    ("Links", "none"),
                    "Links between nodes, by state.",
                    &[("sum by (state) (holdfast_links) > 0", "{{state}}")],
                ),
                lines(
                    ("Edges", "none"),
                    "Edges connected to each node, and nodes connected to each edge.",
                    &[
                        ("holdfast_edges", "edges of {{instance}}"),
                        ("holdfast_edge_nodes_heard > 0", "nodes of {{instance}}"),
                    ],
                ),
            ],
        },
    ],
};
