//! Measures Cassandra's latency for one insert and for one fence check. Calls the driver directly, without an
//! HTTP server.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Result;
use bytes::Bytes;
use tokio::task::JoinSet;

use crate::insert::Statements;
use crate::spread::Latencies;

#[derive(Clone)]
struct Request {
    statements: Arc<Statements>,
    /// The body to insert, or `None` for a fence check.
    body: Option<Bytes>,
}

/// Runs inserts for `seconds`, then runs fence checks for the same duration, and prints the results as JSON.
pub async fn run(contact_points: &str, concurrency: u64, seconds: u64, bytes: usize) -> Result<()> {
    let statements = Statements::open(contact_points).await?;
    let time = Duration::from_secs(seconds);
    let body = Some(Bytes::from(vec![b'x'; bytes + 60]));
    let write = Request { statements: Arc::clone(&statements), body };
    // Warm up Cassandra's JIT compiler and the driver's connections.
    write.measure(concurrency, Duration::from_secs(2)).await?;
    let writes = write.measure(concurrency, time).await?;
    let fence_checks = Request { statements, body: None }.measure(concurrency, time).await?;
    println!("{}", serde_json::json!({ "write": writes.to_json(time), "look": fence_checks.to_json(time) }));
    Ok(())
}

impl Request {
    async fn execute(&self, task: u64, number: u64) -> Result<()> {
        match &self.body {
            Some(body) => self.statements.insert_row(&task.to_be_bytes(), number, body).await,
            None => self.statements.check_fence().await,
        }
    }

    #[expect(clippy::disallowed_methods, reason = "a benchmark uses real time and tasks")]
    async fn measure(&self, concurrency: u64, time: Duration) -> Result<Latencies> {
        let began = Instant::now();
        let mut tasks = JoinSet::new();
        for task in 0..concurrency {
            let request = self.clone();
            tasks.spawn(async move { request.repeat(task, began, time).await });
        }
        let mut total = Latencies::new();
        while let Some(latencies) = tasks.join_next().await {
            total.merge(&latencies??);
        }
        Ok(total)
    }

    #[expect(clippy::disallowed_methods, reason = "a benchmark uses real time and tasks")]
    async fn repeat(&self, task: u64, began: Instant, time: Duration) -> Result<Latencies> {
        let mut latencies = Latencies::new();
        for number in 0.. {
            let sent = Instant::now();
            if sent > began + time {
                break;
            }
            self.execute(task, number).await?;
            latencies.record(sent.elapsed());
        }
        Ok(latencies)
    }
}
