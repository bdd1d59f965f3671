//! Generates the reference page of all metrics from their table.

use std::fmt::Write as _;

use crate::table::{ALL, CANARY, Kind, LATENCY_BUCKETS_SECS, WAIT_BUCKETS_SECS};

/// The content of `docs/reference/metrics.md`.
#[must_use]
pub fn reference_page() -> String {
    let mut page = String::from(
        "# Metrics\n\n\
         Prometheus metrics are served at `/metrics` on the ops listener, together with the standard `process_*`\n\
         metrics. Labels have few values, and never contain chat text, userdata, tokens or names of people.\n\n\
         This page is generated from `crates/metrics/src/table.rs` by `HOLDFAST_BLESS=1 cargo test --test tidy`.\n\n\
         | Name | Type | Labels | Unit | Description |\n|---|---|---|---|---|\n",
    );
    for metric in ALL.iter().chain(CANARY) {
        let kind = match metric.kind {
            Kind::Counter => "counter",
            Kind::Gauge => "gauge",
            Kind::Histogram | Kind::WaitHistogram => "histogram",
        };
        let labels: Vec<String> = metric.labels.iter().map(|label| format!("`{label}`")).collect();
        let labels = if labels.is_empty() { "none".to_owned() } else { labels.join(", ") };
        let _ =
            writeln!(page, "| `{}` | {kind} | {labels} | {} | {} |", metric.name, metric.unit, metric.help);
    }
    let bounds = |bounds: &[f64]| bounds.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    let waits = ALL.iter().filter(|metric| metric.kind == Kind::WaitHistogram);
    let waits: Vec<String> = waits.map(|metric| format!("`{}`", metric.name)).collect();
    let latency_bounds = bounds(&LATENCY_BUCKETS_SECS);
    let wait_bounds = bounds(&WAIT_BUCKETS_SECS);
    let _ = write!(
        page,
        "\nHistogram buckets, in seconds: {latency_bounds}.\n\nBuckets of {}: {wait_bounds}.\n",
        waits.join(", ")
    );
    page
}
