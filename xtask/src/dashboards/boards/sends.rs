//! Client request rates, latency and rejections.

use crate::dashboards::panel::{Board, Row, lines, stack};

pub const BOARD: Board = Board {
    name: "sends",
    title: "Sessions and sends",
    description: "Client request rates, latency and rejections.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Sends",
            panels: &[
                stack(
                    ("Outcomes", "reqps"),
                    "Client changes over HTTP and WebSockets, by outcome.",
                    &[(
                        "sum by (outcome) (rate(holdfast_send_seconds_count[$__rate_interval]))",
                        "{{outcome}}",
                    )],
                ),
                lines(
                    ("Acknowledgement latency", "s"),
                    "Time from the arrival of a change to its response, including forwarding to the owner.",
                    &[
                        (
                            r#"histogram_quantile(0.5, sum by (le) (rate(holdfast_send_seconds_bucket{outcome="ok"}[$__rate_interval])))"#,
                            "half",
                        ),
                        (
                            r#"histogram_quantile(0.99, sum by (le) (rate(holdfast_send_seconds_bucket{outcome="ok"}[$__rate_interval])))"#,
                            "99 of 100",
                        ),
                        (
                            r#"histogram_quantile(0.999, sum by (le) (rate(holdfast_send_seconds_bucket{outcome="ok"}[$__rate_interval])))"#,
                            "999 of 1000",
                        ),
                    ],
                ),
                lines(
                    ("Overload", "reqps"),
                    "Requests rejected because work piles up, by node. New conversations are rejected first.",
                    &[(
                        r#"sum by (instance, reason) (rate(holdfast_shed_total{reason=~"overload_.*"}[$__rate_interval])) > 0"#,
                        "{{instance}} {{reason}}",
                    )],
                )
                .empty_when_healthy("no overload"),
                lines(
                    ("Changes stored", "wps"),
                    "Changes acknowledged by owners, by node, including those of agents and timers.",
                    &[(
                        "sum by (instance) (rate(holdfast_sends_acknowledged_total[$__rate_interval])) > 0",
                        "{{instance}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Sessions",
            panels: &[
                stack(
                    ("In memory", "none"),
                    "Sessions in memory, by node. Dormant sessions use no memory and are not counted.",
                    &[("sum by (instance) (holdfast_sessions_active) > 0", "{{instance}}")],
                ),
                lines(
                    ("Opened", "ops"),
                    "Sessions loaded into memory: created, woken, or recovered after a failover.",
                    &[(
                        "sum by (instance) (rate(holdfast_sessions_opened_total[$__rate_interval]))",
                        "{{instance}}",
                    )],
                ),
                lines(
                    ("Timers", "ops"),
                    "Timers that fired: expired offers, idle chats, disconnected participants.",
                    &[("sum(rate(holdfast_timers_fired_total[$__rate_interval]))", "fired")],
                ),
                lines(
                    ("Quarantined", "none"),
                    "Sessions whose state machine failed. Report any nonzero value as a bug.",
                    &[("sum(holdfast_sessions_quarantined)", "sessions")],
                )
                .red_from(1.0),
            ],
        },
        Row {
            title: "Listeners",
            panels: &[
                stack(
                    ("Open connections", "none"),
                    "TCP connections by listener, including WebSockets.",
                    &[("sum by (listener) (holdfast_connections)", "{{listener}}")],
                ),
                stack(
                    ("WebSockets", "none"),
                    "Open WebSockets of customers (public) and agents (staff).",
                    &[("sum by (surface) (holdfast_sockets)", "{{surface}}")],
                ),
                lines(
                    ("Load shedding", "reqps"),
                    "Requests rejected by a rate limit or capacity limit, by reason.",
                    &[("sum by (reason) (rate(holdfast_shed_total[$__rate_interval]))", "{{reason}}")],
                )
                .empty_when_healthy("no limit was reached"),
            ],
        },
        Row {
            title: "Files",
            panels: &[
                stack(
                    ("Files", "none"),
                    "File uploads in the last hour, by result: taken (accepted) or the error code.",
                    &[("sum by (result) (increase(holdfast_files_total[1h]))", "{{result}}")],
                ),
                lines(
                    ("Virus scan latency, p99", "s"),
                    "Time from the last byte of a file to the scanner's verdict.",
                    &[("histogram_quantile(0.99, sum by (le) (rate(holdfast_scan_seconds_bucket[$__rate_interval])))", "scan")],
                )
                .empty_when_healthy("no file was scanned"),
                lines(
                    ("Deleted and unscanned files", "none"),
                    "Files deleted in the last day because they were orphaned or expired, and scans that \
                     got no response.",
                    &[
                        ("sum by (why) (increase(holdfast_files_swept_total[1d]))", "{{why}}"),
                        ("sum(increase(holdfast_scanner_away_total[1d]))", "not scanned"),
                    ],
                )
                .empty_when_healthy("no file was deleted or left unscanned"),
            ],
        },
        Row {
            title: "HTTP requests",
            panels: &[
                stack(
                    ("Requests", "reqps"),
                    "Requests by surface and outcome, excluding WebSocket frames.",
                    &[(
                        "sum by (surface, outcome) (rate(holdfast_requests_total[$__rate_interval]))",
                        "{{surface}} {{outcome}}",
                    )],
                ),
                lines(
                    ("Request latency, p99", "s"),
                    "Request latency, excluding long polls and streams.",
                    &[(
                        r#"histogram_quantile(0.99, sum by (le, surface) (rate(holdfast_request_seconds_bucket{surface!="stream"}[$__rate_interval])))"#,
                        "{{surface}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Knowledge and models",
            panels: &[
                stack(
                    ("Article searches", "cpm"),
                    "Searches per minute by method. A fallback used keywords because embeddings were unavailable.",
                    &[("sum by (method) (rate(holdfast_article_searches_total[$__rate_interval])) * 60", "{{method}}")],
                ),
                stack(
                    ("Model requests", "cpm"),
                    "Requests to models per minute, by feature and outcome.",
                    &[(
                        "sum by (feature, outcome) (rate(holdfast_model_requests_total[$__rate_interval])) * 60",
                        "{{feature}} {{outcome}}",
                    )],
                ),
                stack(
                    ("Model tokens in the last hour", "none"),
                    "Input and output tokens that the model servers report, by feature.",
                    &[("sum by (feature, kind) (increase(holdfast_model_tokens_total[1h]))", "{{feature}} {{kind}}")],
                ),
            ],
        },
    ],
};
