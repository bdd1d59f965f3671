//! One process: its resource usage, embedded store and certificates.

use crate::dashboards::panel::{Board, Row, lines, timeline};

pub const BOARD: Board = Board {
    name: "node",
    title: "Node",
    description: "Resource usage, embedded store and certificates of each process.",
    has_node_selector: true,
    rows: &[
        Row {
            title: "Process",
            panels: &[
                timeline("Readiness", "Whether the process reports ready.", &[("holdfast_ready", "{{instance}}")]),
                lines(
                    ("CPU", "none"),
                    "CPU cores in use.",
                    &[("rate(process_cpu_seconds_total[$__rate_interval])", "{{instance}}")],
                ),
                lines(
                    ("Memory", "bytes"),
                    "Resident memory.",
                    &[("process_resident_memory_bytes", "{{instance}}")],
                ),
                lines(
                    ("Open files", "percentunit"),
                    "Share of the file descriptor limit in use. Each connection uses one.",
                    &[("process_open_fds / process_max_fds", "{{instance}}")],
                )
                .red_from(0.8),
            ],
        },
        Row {
            title: "Release and configuration",
            panels: &[
                lines(
                    ("Processes by release", "none"),
                    "Two releases mean that an upgrade is in progress or stuck.",
                    &[("count by (version) (holdfast_build_info)", "{{version}}")],
                ),
                lines(
                    ("Configuration version", "none"),
                    "Active contact center configuration; all nodes converge shortly after an apply.",
                    &[("holdfast_config_version", "{{instance}}")],
                ),
                lines(
                    ("Stale revocations", "s"),
                    "How long a node has failed to read revocations and configuration changes.",
                    &[("holdfast_config_behind_seconds", "{{instance}}")],
                )
                .red_from(10.0),
                lines(
                    ("Certificate expiry", "s"),
                    "Time until the first certificate in each listener's chain expires.",
                    &[("holdfast_certificate_ends_timestamp_seconds - time()", "{{instance}} {{listener}}")],
                ),
                lines(
                    ("Failed handshakes", "ops"),
                    "TLS handshakes that failed or timed out, by listener.",
                    &[("sum by (listener) (rate(holdfast_tls_failures_total[$__rate_interval]))", "{{listener}}")],
                )
                .empty_when_healthy("no handshake has failed"),
            ],
        },
        Row {
            title: "Embedded store (unused with Cassandra)",
            panels: &[
                lines(
                    ("Commits", "wps"),
                    "Group commits, one sync each.",
                    &[("rate(holdfast_store_commits_total[$__rate_interval])", "{{instance}}")],
                ),
                lines(
                    ("Commit latency", "s"),
                    "Mean commit time, dominated by the disk sync.",
                    &[(
                        "rate(holdfast_store_commit_seconds_total[$__rate_interval]) / rate(holdfast_store_commits_total[$__rate_interval])",
                        "{{instance}}",
                    )],
                )
                .empty_when_healthy("nodes on Cassandra have no local commits"),
                lines(
                    ("Commit queue", "none"),
                    "Changes waiting for a commit.",
                    &[("holdfast_store_queue_depth", "{{instance}}")],
                ),
                lines(
                    ("Free space", "bytes"),
                    "Free space on the store's file system. Below the reserve, new messages are rejected.",
                    &[("holdfast_store_free_bytes > 0", "{{instance}}")],
                )
                .empty_when_healthy("nodes on Cassandra do not report free space"),
            ],
        },
    ],
};
