//! Queue wait times and the outcomes of offers.

use crate::dashboards::panel::{Board, Panel, Row, lines, number, stack};

/// This panel also appears on the overview dashboard.
pub const QUEUES_BELOW_TARGET: Panel = number(
    ("Queues below target", "none"),
    "Queues whose service level in about the last hour is below their `service_level_target`.",
    &[(
        r#"count(100 * sum by (queue) (holdfast_service_level_waits{result="in_time"}) / sum by (queue) (holdfast_service_level_waits) < max by (queue) (holdfast_service_level_target_percent)) or vector(0)"#,
        "",
    )],
)
.red_from(1.0);

pub const BOARD: Board = Board {
    name: "routing",
    title: "Routing",
    description: "Queue wait times and offer outcomes. Also useful for workforce planning.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Now",
            panels: &[
                number(
                    ("Waiting customers", "none"),
                    "Sessions waiting for an agent.",
                    &[("sum(holdfast_queue_waiting)", "")],
                ),
                QUEUES_BELOW_TARGET,
                number(
                    ("Answered within a minute", "percentunit"),
                    "Share of live waits in the selected range, including abandoned ones.",
                    &[(
                        r#"sum(increase(holdfast_queue_wait_seconds_bucket{outcome="answered", le=~"60|60.0"}[$__range])) / sum(increase(holdfast_queue_wait_seconds_count[$__range]))"#,
                        "",
                    )],
                ),
                number(
                    ("Abandoned", "percentunit"),
                    "Share of live waits in the selected range that ended before an agent joined.",
                    &[(
                        r#"sum(increase(holdfast_queue_wait_seconds_count{outcome="abandoned"}[$__range])) / sum(increase(holdfast_queue_wait_seconds_count[$__range]))"#,
                        "",
                    )],
                ),
                number(
                    ("Offers accepted", "percentunit"),
                    "Share of all offers that ended in the selected range.",
                    &[(
                        r#"sum(increase(holdfast_offers_total{outcome="accepted"}[$__range])) / sum(increase(holdfast_offers_total[$__range]))"#,
                        "",
                    )],
                ),
            ],
        },
        Row {
            title: "Service level",
            panels: &[
                lines(
                    ("Service level and target", "percentunit"),
                    "Share of waits that were answered within the queue's `service_level`, as in a report on \
                     the current quarter hour and the hour before it.",
                    &[
                        (
                            r#"sum by (queue) (holdfast_service_level_waits{result="in_time"}) / sum by (queue) (holdfast_service_level_waits)"#,
                            "{{queue}}",
                        ),
                        ("max by (queue) (holdfast_service_level_target_percent) / 100", "{{queue}} target"),
                    ],
                ),
                stack(
                    ("Waits that missed it", "none"),
                    "Waits in the same period that were answered late, abandoned or timed out, by queue.",
                    &[(r#"max by (queue) (holdfast_service_level_waits{result="missed"})"#, "{{queue}}")],
                ),
            ],
        },
        Row {
            title: "Queues",
            panels: &[
                stack(
                    ("Waiting", "none"),
                    "Sessions waiting for an agent, by queue.",
                    &[("sum by (queue) (holdfast_queue_waiting)", "{{queue}}")],
                ),
                lines(
                    ("Time in queue, median", "s"),
                    "Wait time of answered conversations, by queue.",
                    &[(
                        r#"histogram_quantile(0.5, sum by (le, queue) (rate(holdfast_queue_wait_seconds_bucket{outcome="answered"}[$__rate_interval])))"#,
                        "{{queue}}",
                    )],
                ),
                lines(
                    ("Time in queue, p90", "s"),
                    "90th percentile of the wait time of answered conversations, by queue.",
                    &[(
                        r#"histogram_quantile(0.9, sum by (le, queue) (rate(holdfast_queue_wait_seconds_bucket{outcome="answered"}[$__rate_interval])))"#,
                        "{{queue}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Outcomes",
            panels: &[
                stack(
                    ("Answered and abandoned", "cpm"),
                    "Live waits that ended per minute, by outcome.",
                    &[(
                        "sum by (outcome) (rate(holdfast_queue_wait_seconds_count[$__rate_interval])) * 60",
                        "{{outcome}}",
                    )],
                ),
                stack(
                    ("Offers", "cpm"),
                    "Offers per minute, by outcome. Many expired offers mean that agents are signed in but \
                     away.",
                    &[(
                        "sum by (outcome) (rate(holdfast_offers_total[$__rate_interval])) * 60",
                        "{{outcome}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Consults and parked conversations",
            panels: &[
                stack(
                    ("Invitations", "cpm"),
                    "Invitations to consults and conferences per minute, by result.",
                    &[(
                        "sum by (mode, result) (rate(holdfast_consults_total[$__rate_interval])) * 60",
                        "{{mode}} {{result}}",
                    )],
                )
                .empty_when_healthy("no agent has invited a colleague"),
                lines(
                    ("Needs follow-up", "short"),
                    "Closed conversations with an unanswered question or an undelivered reply, by unit.",
                    &[("max by (unit) (holdfast_follow_ups)", "{{unit}}")],
                ),
                lines(
                    ("Parked and woken", "cpm"),
                    "Conversations parked per minute, and those that woke, by cause.",
                    &[
                        ("sum(rate(holdfast_parked_total[$__rate_interval])) * 60", "parked"),
                        (
                            "sum by (why) (rate(holdfast_unparked_total[$__rate_interval])) * 60",
                            "woken by {{why}}",
                        ),
                    ],
                ),
            ],
        },
        Row {
            title: "Contacts",
            panels: &[
                stack(
                    ("Contact directory", "cpm"),
                    "Requests per minute, by result. `matched` counts returning customers.",
                    &[(
                        "sum by (result) (rate(holdfast_contacts_total[$__rate_interval])) * 60",
                        "{{result}}",
                    )],
                ),
                lines(
                    ("Time to identify, p99", "s"),
                    "Above 500 ms, conversations are routed without their previous agent.",
                    &[(
                        "histogram_quantile(0.99, sum by (le) (rate(holdfast_identify_seconds_bucket[$__rate_interval])))",
                        "p99",
                    )],
                ),
            ],
        },
    ],
};
