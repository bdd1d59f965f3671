//! Messaging channels, event webhooks and notifications.

use crate::dashboards::panel::{Board, Panel, Row, lines, number, stack};

/// Also on the overview.
pub const OLDEST_DELIVERY: Panel = number(
    ("Oldest delivery", "s"),
    "How long the oldest pending delivery to any channel, webhook or push service has been due.",
    &[("clamp_min(time() - min(holdfast_delivery_oldest_timestamp_seconds > 0), 0) or vector(0)", "")],
)
.red_from(600.0);

pub const BOARD: Board = Board {
    name: "messaging",
    title: "Messaging",
    description: "Messaging channels, event webhooks, push notifications and resume email.",
    has_node_selector: false,
    rows: &[
        Row {
            title: "Now",
            panels: &[
                number(
                    ("Pending deliveries", "none"),
                    "Conversations with events that a destination has not received yet.",
                    &[("sum(holdfast_deliveries_pending)", "")],
                ),
                OLDEST_DELIVERY,
                number(
                    ("Failed", "none"),
                    "Deliveries that failed permanently in the selected range.",
                    &[(
                        r#"sum(increase(holdfast_deliveries_total{outcome=~"failed|undelivered"}[$__range]))"#,
                        "",
                    )],
                ),
                number(
                    ("Possibly sent twice", "none"),
                    "Messages in the selected range that were sent again after an unknown outcome.",
                    &[(
                        r#"sum(increase(holdfast_deliveries_total{outcome="possibly_duplicated"}[$__range]))"#,
                        "",
                    )],
                ),
                number(
                    ("Billable messages", "none"),
                    "Messages and SMS segments that paid channels sent in the selected range.",
                    &[("sum(increase(holdfast_channel_billable_messages_total[$__range]))", "")],
                ),
            ],
        },
        Row {
            title: "Inbound",
            panels: &[
                stack(
                    ("Events", "cpm"),
                    "Events from providers per minute, by channel and outcome.",
                    &[(
                        "sum by (channel, outcome) (rate(holdfast_channel_inbound_events_total[$__rate_interval])) * 60",
                        "{{channel}} {{outcome}}",
                    )],
                ),
                stack(
                    ("Webhook requests", "cpm"),
                    "Requests from providers per minute. A steady `signature_bad` means a wrong secret or public URL.",
                    &[(
                        "sum by (channel, outcome) (rate(holdfast_channel_requests_total[$__rate_interval])) * 60",
                        "{{channel}} {{outcome}}",
                    )],
                ),
                lines(
                    ("Oldest waiting email", "s"),
                    "How long the oldest email has been in each email channel's inbox.",
                    &[(
                        "max by (channel) (clamp_min(time() - holdfast_email_oldest_timestamp_seconds, 0) * (holdfast_email_oldest_timestamp_seconds > bool 0))",
                        "{{channel}}",
                    )],
                )
                .empty_when_healthy("no email channel is configured"),
                stack(
                    ("Emails for review", "cpm"),
                    "Emails per minute that are moved to the review folder, by channel and reason.",
                    &[(
                        "sum by (channel, reason) (rate(holdfast_email_review_total[$__rate_interval])) * 60",
                        "{{channel}} {{reason}}",
                    )],
                )
                .empty_when_healthy("no email has needed a review"),
            ],
        },
        Row {
            title: "Backlog",
            panels: &[
                lines(
                    ("Pending", "none"),
                    "Conversations with undelivered events, by destination.",
                    &[("sum by (kind, name) (holdfast_deliveries_pending)", "{{kind}} {{name}}")],
                ),
                lines(
                    ("Age of the oldest", "s"),
                    "How long each destination's oldest pending delivery has been due. It fails after `retry_for`.",
                    &[(
                        "max by (kind, name) (clamp_min(time() - holdfast_delivery_oldest_timestamp_seconds, 0) * (holdfast_delivery_oldest_timestamp_seconds > bool 0))",
                        "{{kind}} {{name}}",
                    )],
                ),
            ],
        },
        Row {
            title: "Outbound",
            panels: &[
                stack(
                    ("Attempts", "cpm"),
                    "Delivery attempts per minute, by destination and outcome.",
                    &[(
                        "sum by (name, outcome) (rate(holdfast_deliveries_total[$__rate_interval])) * 60",
                        "{{name}} {{outcome}}",
                    )],
                ),
                lines(
                    ("Needs attention", "none"),
                    "1 while a destination is failing or its credentials are about to expire.",
                    &[("max by (name, reason) (holdfast_delivery_failing)", "{{name}} {{reason}}")],
                )
                .empty_when_healthy("no destination has needed attention"),
                stack(
                    ("Actions", "cpm"),
                    "Actions that ended per minute, by outcome. A person must resolve each `unknown` one.",
                    &[(
                        "sum by (action, outcome) (rate(holdfast_actions_total[$__rate_interval])) * 60",
                        "{{action}} {{outcome}}",
                    )],
                )
                .empty_when_healthy("no action has ended"),
            ],
        },
    ],
};
