//! Overall health, and the likely causes of a problem.

use super::{messaging, records, routing};
use crate::dashboards::panel::{Board, Row, lines, number, stack, timeline};

const WITHOUT_CASSANDRA: &str = "count(holdfast_cassandra_circuit_open == 1 or (holdfast_cassandra_connected == 0 \
    and holdfast_cassandra_connect_failures_total > 0)) or 0 * max(holdfast_ready)";

pub const BOARD: Board = Board {
    name: "overview",
    title: "Overview",
    description: "Overall health. Each row has its own dashboard with more detail.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Now",
            panels: &[
                number(
                    ("Send error rate", "percentunit"),
                    "Share of changes in the last five minutes that had to be retried. They are not lost: \
                     clients retry them.",
                    &[(r#"holdfast:slo_errors:ratio_rate5m{slo="sends"}"#, "")],
                )
                .red_from(0.01),
                number(
                    ("Send, p99", "s"),
                    "Time from the arrival of a change to its acknowledgement, p99.",
                    &[(
                        r#"histogram_quantile(0.99, sum by (le) (rate(holdfast_send_seconds_bucket{outcome="ok"}[$__rate_interval])))"#,
                        "",
                    )],
                )
                .red_from(0.5),
                number(
                    ("Waiting customers", "none"),
                    "Sessions waiting for an agent, in all queues.",
                    &[("sum(holdfast_queue_waiting)", "")],
                ),
                number(
                    ("Open sessions", "none"),
                    "Sessions in memory, including waiting and active conversations.",
                    &[("sum(holdfast_sessions_active)", "")],
                ),
                number(
                    ("Nodes up", "none"),
                    "Scraped nodes in this namespace that own shards. A failover needs three in the cluster.",
                    &[("count(holdfast_shards_owned > 0) or vector(0)", "")],
                )
                .green_from(3.0)
                .shown_in_outage(),
                number(
                    ("Cassandra unavailable", "none"),
                    "Nodes that reach no Cassandra quorum.",
                    &[(WITHOUT_CASSANDRA, "")],
                )
                .red_from(1.0),
                number(
                    ("Alerts", "none"),
                    "Firing alerts. Each has a section in the runbook.",
                    &[(r#"count(ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"}) or 0 * max(holdfast_ready)"#, "")],
                )
                .red_from(1.0)
                .shown_in_outage(),
            ],
        },
        Row {
            title: "Causes",
            panels: &[
                stack(
                    ("Firing alerts", "none"),
                    "The firing alerts by name. Each has a section in the runbook.",
                    &[(
                        r#"count by (alertname) (ALERTS{alertstate="firing", alertname!="HoldfastWatchdog"})"#,
                        "{{alertname}}",
                    )],
                )
                .empty_when_healthy("no alert is firing"),
                lines(
                    ("Store problems", "none"),
                    "Nodes that cannot store messages or their Raft log, by cause.",
                    &[
                        (WITHOUT_CASSANDRA, "Cassandra unavailable"),
                        ("sum(holdfast_store_full)", "embedded store full"),
                        ("sum(holdfast_raft_disk_full)", "Raft disk full"),
                    ],
                ),
            ],
        },
        Row {
            title: "Queues, deliveries and background work",
            panels: &[
                routing::QUEUES_BELOW_TARGET,
                messaging::OLDEST_DELIVERY,
                records::SEARCH_BEHIND,
                records::FAILING_ERASURES,
            ],
        },
        Row {
            title: "Service level objectives",
            panels: &[
                lines(
                    ("Error budget burn rate", "none"),
                    "Burn rate of each SLO over the last hour. At 1 the budget lasts exactly 30 days; 14.4 \
                     pages the on-call engineer.",
                    &[("holdfast:slo_burn:rate1h", "{{slo}}")],
                )
                .red_from(14.4),
                lines(
                    ("Error budget remaining", "percentunit"),
                    "Remaining error budget of each SLO over the last 30 days. If none is left, deploy \
                     only fixes.",
                    &[("clamp_min(holdfast:slo_budget:left30d, 0)", "{{slo}}")],
                ),
            ],
        },
        Row {
            title: "Conversations",
            panels: &[
                stack(
                    ("Sends", "reqps"),
                    "Client changes by outcome. unknown: the client must retry with the same id.",
                    &[("sum by (outcome) (rate(holdfast_send_seconds_count[$__rate_interval]))", "{{outcome}}")],
                ),
                stack(
                    ("Waiting", "none"),
                    "Sessions waiting for an agent, by queue.",
                    &[("sum by (queue) (holdfast_queue_waiting)", "{{queue}}")],
                ),
            ],
        },
        Row {
            title: "Cluster",
            panels: &[
                stack(
                    ("Shards", "none"),
                    "Shards owned by each node, out of 256. A gap is a failover.",
                    &[("sum by (instance) (holdfast_shards_owned) > 0", "{{instance}}")],
                ),
                timeline(
                    "Readiness",
                    "Whether each node or edge reports ready.",
                    &[("holdfast_ready", "{{instance}}")],
                ),
            ],
        },
    ],
};
