//! The background work on records: reports, search, exports, erasure, retention and the audit log.

use crate::dashboards::panel::{Board, Panel, Row, lines, number};

/// Also on the overview.
pub const SEARCH_BEHIND: Panel = number(
    ("Search behind", "s"),
    "The lag of the slowest node's search index.",
    &[("max(holdfast_search_behind_seconds)", "")],
)
.red_from(900.0);

/// Also on the overview.
pub const FAILING_ERASURES: Panel = number(
    ("Failing erasures", "none"),
    "Running requests whose last attempt failed. The console's Privacy page shows the error.",
    &[("max(holdfast_erasures_failing)", "")],
)
.red_from(1.0);

pub const BOARD: Board = Board {
    name: "records",
    title: "Reports, search and privacy",
    description: "How current reports and search are, and the progress of erasure and retention.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Now",
            panels: &[
                number(
                    ("Reports behind", "s"),
                    "How far reports lag behind the conversations.",
                    &[("max(holdfast_statistics_behind_seconds)", "")],
                )
                .red_from(900.0),
                SEARCH_BEHIND,
                number(
                    ("Running erasures", "none"),
                    "Erasure requests that have not finished.",
                    &[("max(holdfast_erasures_open)", "")],
                ),
                FAILING_ERASURES,
            ],
        },
        Row {
            title: "Search",
            panels: &[
                lines(
                    ("Search lag", "s"),
                    "How far each node's search index is behind. Processes without an index show 0.",
                    &[("holdfast_search_behind_seconds", "{{instance}}")],
                ),
                lines(
                    ("Rebuilding", "none"),
                    "1 while a node builds its index. A peer with a complete index answers its searches.",
                    &[("holdfast_search_rebuilding", "{{instance}}")],
                ),
                lines(
                    ("Space for the index", "bytes"),
                    "Disk space that each index may still use. At 0, indexing pauses.",
                    &[("holdfast_search_free_bytes > 0", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Reports",
            panels: &[
                lines(
                    ("Statistics lag", "s"),
                    "How far reports are behind. One node runs the maintenance task; the others show 0.",
                    &[("holdfast_statistics_behind_seconds", "{{instance}}")],
                ),
                lines(
                    ("Export age", "s"),
                    "Time since the nightly export was last up to date; 0 without an export.",
                    &[("max(holdfast_export_age_seconds)", "age")],
                ),
                lines(
                    ("Repaired statistics", "none"),
                    "Rows that the nightly check rewrote in the last day. Repairs can point to a wrong clock.",
                    &[("sum(increase(holdfast_statistics_repairs_total[1d]))", "rows")],
                ),
            ],
        },
        Row {
            title: "Erasure, retention and audit",
            panels: &[
                lines(
                    ("Erasure requests", "none"),
                    "Unfinished requests. Failing ones also count as running; held ones wait for a legal hold.",
                    &[
                        ("max(holdfast_erasures_open)", "running"),
                        ("max(holdfast_erasures_failing)", "failing"),
                        ("max(holdfast_erasures_held)", "held"),
                    ],
                ),
                lines(
                    ("Erased in the last hour", "none"),
                    "Conversations, contacts and agents' days that were erased, on request or by retention.",
                    &[("sum by (kind, why) (increase(holdfast_erased_total[1h]))", "{{kind}}, {{why}}")],
                ),
                lines(
                    ("Retention paused", "none"),
                    "1 while retention waits for an admin to confirm the date.",
                    &[("max(holdfast_retention_paused)", "paused")],
                ),
                lines(
                    ("Dropped audit entries", "none"),
                    "Entries about access that did not fit into a node's queue in the last hour.",
                    &[("increase(holdfast_audit_dropped_total[1h])", "{{instance}}")],
                ),
            ],
        },
        Row {
            title: "Backups and restores",
            panels: &[
                lines(
                    ("Age of the last backup and repair", "s"),
                    "Time since `holdfast store record` was last run for each task.",
                    &[(
                        "time() - max by (task) (holdfast_store_maintenance_timestamp_seconds > 0)",
                        "{{task}}",
                    )],
                )
                .empty_when_healthy("no backup or repair has been recorded"),
                lines(
                    ("Unwritten decisions", "none"),
                    "Decisions that wait for the decision log. A restore would undo them.",
                    &[("holdfast_decisions_pending", "{{instance}}")],
                ),
                lines(
                    ("Dropped decisions", "none"),
                    "Decisions that a node gave up logging in the last hour. Take a new backup.",
                    &[("increase(holdfast_decisions_dropped_total[1h])", "{{instance}}")],
                ),
                lines(
                    ("Restore held", "none"),
                    "1 while a restored store waits for `holdfast store release`.",
                    &[("max(holdfast_restore_held)", "held")],
                ),
                lines(
                    ("Encryption at rest", "none"),
                    "Keys that open the store, and reads of rows or files that failed authentication.",
                    &[
                        ("min(holdfast_encryption_keys)", "keys"),
                        ("sum(increase(holdfast_decryption_failures_total[1h]))", "failures in an hour"),
                    ],
                ),
                lines(
                    ("Unusable encryption key", "none"),
                    "1 while a node's key file or Vault key does not open the store. Do not restart that node.",
                    &[("holdfast_encryption_key_failing", "{{instance}}")],
                ),
            ],
        },
    ],
};
