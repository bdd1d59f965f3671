//! Posts signed webhooks at a fixed rate and measures their latency, for benchmarks.

use std::time::Duration;

use anyhow::ensure;
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::{Action, Kind, Simulator};

const WEBHOOKS_MAX: u32 = 2_000_000;
/// The most requests in flight. Later ones wait, and the wait counts as latency.
const IN_FLIGHT_MAX: usize = 512;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Load {
    channel: Kind,
    /// Webhooks per second.
    rate: u32,
    count: u32,
    /// The number of customers, who write in turn.
    phones: u32,
}

/// Latencies count from the intended start, so a slow server cannot hide behind a lower rate.
#[derive(Serialize)]
pub(crate) struct LoadReport {
    acknowledged: usize,
    failed: usize,
    seconds: f64,
    median_ms: f64,
    p99_ms: f64,
    max_ms: f64,
}

pub(crate) async fn run(simulator: &Simulator, load: &Load) -> anyhow::Result<LoadReport> {
    ensure!(load.rate > 0 && load.phones > 0, "rate and phones must be at least 1");
    ensure!((1..=WEBHOOKS_MAX).contains(&load.count), "count must be 1 to {WEBHOOKS_MAX}");
    let start = Instant::now();
    let mut posts = JoinSet::new();
    let mut results = Vec::new();
    for index in 0..load.count {
        let due = start + Duration::from_secs(index.into()) / load.rate;
        tokio::time::sleep_until(due).await;
        while posts.len() >= IN_FLIGHT_MAX {
            results.extend(posts.join_next().await.transpose()?);
        }
        let phone = simulator.phone(load.channel, 1 + index % load.phones);
        let webhook = phone.webhook(Action::text("Hello, is there any news about my order?"));
        let simulator = simulator.clone();
        posts.spawn(async move { (simulator.post(&webhook).await == Some(200), due.elapsed()) });
    }
    results.extend(posts.join_all().await);
    results.sort_unstable_by_key(|(_, latency)| *latency);
    let percentile = |percent: usize| results[(results.len() - 1) * percent / 100].1.as_secs_f64() * 1e3;
    let acknowledged = results.iter().filter(|(acknowledged, _)| *acknowledged).count();
    Ok(LoadReport {
        acknowledged,
        failed: results.len() - acknowledged,
        seconds: start.elapsed().as_secs_f64(),
        median_ms: percentile(50),
        p99_ms: percentile(99),
        max_ms: percentile(100),
    })
}
