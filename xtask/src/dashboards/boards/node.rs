//! One process: what it uses of its machine, its embedded store if it has one, its certificates.

use crate::dashboards::panel::{Board, Row, lines, times};

pub const BOARD: Board = Board {
    name: "node",
    title: "Node",
    about: "Resource usage, embedded store and certificates of each process.",
    by_node: true,
    rows: &[
        Row {
            title: "Process",
            panels: &[
                times("Readiness", "Whether the process reports ready.", &[("holdfast_ready", "{{instance}}")]),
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
                    ("Certificate expiry", "s"),
                    "Time until the first certificate in each listener's chain expires.",
                    &[("holdfast_certificate_ends_timestamp_seconds - time()", "{{instance}} {{listener}}")],
                ),
                lines(
                    ("Failed handshakes", "ops"),
                    "TLS handshakes that failed or timed out, by listener.",
                    &[("sum by (listener) (rate(holdfast_tls_failures_total[$__rate_interval]))", "{{listener}}")],
                )
                .quiet("no handshake has failed"),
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
                .quiet("nodes on Cassandra have no local commits"),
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
                .quiet("nodes on Cassandra do not report free space"),
            ],
        },
        Row {
            title: "Reports and search",
            panels: &[
                lines(
                    ("Statistics lag", "s"),
                    "How far reports are behind. One node runs the maintenance task; the others show 0.",
                    &[("holdfast_statistics_behind_seconds", "{{instance}}")],
                ),
                lines(
                    ("Search lag", "s"),
                    "How far each node's search index is behind.",
                    &[("holdfast_search_behind_seconds", "{{instance}}")],
                ),
                lines(
                    ("Export age", "s"),
                    "Time since the nightly export was last up to date; 0 without an export.",
                    &[("holdfast_export_age_seconds", "{{instance}}")],
                ),
                lines(
                    ("Repaired statistics", "none"),
                    "Rows that the nightly check rewrote in the last day. Repairs can point to a wrong clock.",
                    &[("increase(holdfast_statistics_repairs_total[1d])", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Erasure, retention and audit",
            panels: &[
                lines(
                    ("Open erasure requests", "none"),
                    "Requests that are still running, on the node that runs the maintenance task.",
                    &[("holdfast_erasures_open", "{{instance}}")],
                ),
                lines(
                    ("Erased in the last hour", "none"),
                    "Conversations, contacts and agents' days that were erased, on request or by retention.",
                    &[("sum by (kind, why) (increase(holdfast_erased_total[1h]))", "{{kind}}, {{why}}")],
                ),
                lines(
                    ("Retention paused", "none"),
                    "1 while retention waits for an admin to confirm the date.",
                    &[("holdfast_retention_paused", "{{instance}}")],
                ),
                lines(
                    ("Dropped audit entries", "none"),
                    "Entries about access that did not fit into a node's queue in the last hour.",
                    &[("increase(holdfast_audit_dropped_total[1h])", "{{instance}}")],
                ),
            ],
        },
    ],
};
