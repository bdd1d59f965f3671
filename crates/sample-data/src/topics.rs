//! What customers ask about.

/// A reason for a conversation. Each language has a dialogue under its name, or does not use it.
pub(crate) struct Topic {
    pub(crate) name: &'static str,
    pub(crate) weight: u64,
    pub(crate) service: &'static str,
    /// The queue whose agents can resolve it.
    pub(crate) queue: &'static str,
    pub(crate) disposition: &'static str,
    pub(crate) tags: &'static [&'static str],
    pub(crate) bot_success_rate: f64,
}

const fn topic(
    name: &'static str,
    weight: u64,
    (service, queue): (&'static str, &'static str),
    disposition: &'static str,
    tags: &'static [&'static str],
    bot_success_rate: f64,
) -> Topic {
    Topic { name, weight, service, queue, disposition, tags, bot_success_rate }
}

const HELP: (&str, &str) = ("support", "support");
const SHOP: (&str, &str) = ("sales", "sales");
const BILLING: (&str, &str) = ("support", "billing");
const SUBSCRIPTIONS: (&str, &str) = ("support", "contracts");

pub(crate) static TOPICS: [Topic; 10] = [
    topic("delivery", 22, HELP, "solved", &["delivery"], 0.45),
    topic("return", 13, HELP, "refunded", &["refund"], 0.4),
    topic("password", 9, HELP, "solved", &[], 0.7),
    topic("damaged", 8, HELP, "replaced", &["delivery", "complaint"], 0.0),
    topic("advice", 11, SHOP, "advised", &["lead"], 0.0),
    topic("voucher", 8, SHOP, "ordered", &[], 0.0),
    topic("invoice", 9, BILLING, "solved", &[], 0.0),
    topic("charged_twice", 7, BILLING, "refunded", &["refund", "complaint"], 0.0),
    topic("cancel", 6, SUBSCRIPTIONS, "cancelled", &["cancellation"], 0.0),
    topic("pause", 7, SUBSCRIPTIONS, "retained", &[], 0.0),
];
