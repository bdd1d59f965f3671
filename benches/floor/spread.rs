//! A latency histogram, which is printed as JSON for the benchmark.

use std::time::Duration;

use hdrhistogram::Histogram;

/// The longest latency that the histogram can hold, in microseconds. Longer latencies are recorded as this
/// value.
const LATENCY_MICROS_MAX: u64 = 60_000_000;

/// Latencies in microseconds.
pub struct Latencies(Histogram<u64>);

impl Latencies {
    pub fn new() -> Self {
        Self(
            Histogram::new_with_bounds(1, LATENCY_MICROS_MAX, 3)
                .expect("the histogram's bounds must be valid"),
        )
    }

    pub fn record(&mut self, took: Duration) {
        self.0.saturating_record(u64::try_from(took.as_micros()).unwrap_or(u64::MAX));
    }

    pub fn merge(&mut self, other: &Self) {
        self.0.add(&other.0).expect("both histograms must have the same bounds");
    }

    /// The count, the rate per second, and the percentiles in milliseconds.
    pub fn to_json(&self, elapsed: Duration) -> serde_json::Value {
        let at = |quantile| self.0.value_at_quantile(quantile) as f64 / 1e3;
        serde_json::json!({
            "count": self.0.len(),
            "rate": self.0.len() as f64 / elapsed.as_secs_f64(),
            "p50": at(0.5), "p99": at(0.99), "p999": at(0.999), "max": self.0.max() as f64 / 1e3,
        })
    }
}
