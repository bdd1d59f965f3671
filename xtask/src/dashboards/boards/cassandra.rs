//! Cassandra as the nodes see it: requests, retries and fence checks.

use crate::dashboards::panel::{Board, Row, lines, number, stack};

pub const BOARD: Board = Board {
    name: "cassandra",
    title: "Cassandra",
    description: "Cassandra as seen by the nodes. Monitor the Cassandra servers themselves separately.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Now",
            panels: &[
                number(
                    ("Nodes without a quorum", "none"),
                    "Nodes whose circuit breaker is open because no quorum responds. They reject new \
                     messages.",
                    &[("sum(holdfast_cassandra_circuit_open)", "")],
                )
                .red_from(1.0),
                number(
                    ("Failed store checks", "none"),
                    "Store checks with a warning or error. Run `holdfast doctor` for details.",
                    &[("count(max by (code) (holdfast_store_assumption) > 0) or vector(0)", "")],
                )
                .red_from(1.0),
                number(
                    ("Write, p99", "s"),
                    "Time until a change is durably stored.",
                    &[("histogram_quantile(0.99, sum by (le) (rate(holdfast_store_write_seconds_bucket[$__rate_interval])))", "")],
                )
                .red_from(0.5),
                number(
                    ("Connections", "none"),
                    "TCP connections from all nodes to all servers.",
                    &[("sum(holdfast_cassandra_connections)", "")],
                ),
            ],
        },
        Row {
            title: "Requests",
            panels: &[
                stack(
                    ("Requests", "reqps"),
                    "Successful requests, by kind.",
                    &[(
                        r#"sum by (kind) (rate(holdfast_cassandra_requests_total{outcome="ok"}[$__rate_interval]))"#,
                        "{{kind}}",
                    )],
                ),
                lines(
                    ("Errors", "reqps"),
                    "Failed requests, by driver error. Writes are retried until their outcome is definite.",
                    &[(
                        r#"sum by (outcome) (rate(holdfast_cassandra_requests_total{outcome!="ok"}[$__rate_interval]))"#,
                        "{{outcome}}",
                    )],
                ),
                lines(
                    ("Request latency, p99", "s"),
                    "Successful requests only, by kind.",
                    &[(
                        "histogram_quantile(0.99, sum by (le, kind) (rate(holdfast_cassandra_request_seconds_bucket[$__rate_interval])))",
                        "{{kind}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Backlog and retries",
            panels: &[
                lines(
                    ("In flight", "none"),
                    "Requests awaiting a response, by kind.",
                    &[("sum by (kind) (holdfast_cassandra_in_flight)", "{{kind}}")],
                ),
                lines(
                    ("Buffered bytes", "bytes"),
                    "Bytes queued or in flight, by node. At the limit, new messages are rejected.",
                    &[("holdfast_cassandra_held_bytes", "{{instance}}")],
                ),
                lines(
                    ("Retries", "reqps"),
                    "Retries after an error, and speculative executions because the first server was slow.",
                    &[
                        ("sum(rate(holdfast_cassandra_retries_total[$__rate_interval]))", "retry"),
                        ("sum(rate(holdfast_cassandra_speculated_total[$__rate_interval]))", "speculative"),
                    ],
                ),
                lines(
                    ("Unknown write outcomes", "wps"),
                    "Writes with an unknown outcome; they are retried until it is definite.",
                    &[("sum(rate(holdfast_store_unknown_total[$__rate_interval]))", "writes")],
                ),
            ],
        },
        Row {
            title: "Fence checks, required before each acknowledgement",
            panels: &[
                lines(
                    ("Fence checks", "reqps"),
                    "Fence checks, and failed ones, which are retried.",
                    &[
                        ("sum(rate(holdfast_looks_total[$__rate_interval]))", "checks"),
                        ("sum(rate(holdfast_looks_failed_total[$__rate_interval]))", "failed"),
                    ],
                ),
                lines(
                    ("Fence check latency, p99", "s"),
                    "Each acknowledgement waits for one check, shared with other sessions.",
                    &[("histogram_quantile(0.99, sum by (le) (rate(holdfast_look_seconds_bucket[$__rate_interval])))", "check")],
                ),
                lines(
                    ("Sessions per fence check", "none"),
                    "Batching increases with load.",
                    &[(
                        "sum(rate(holdfast_looks_shared_total[$__rate_interval])) / sum(rate(holdfast_looks_total[$__rate_interval]))",
                        "sessions",
                    )],
                ),
            ],
        },
    ],
};
