//! The workload that every compared system gets, and the figures of one round of it.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::wait::{now, pause};

/// Unmeasured load before the round of a peer.
const WARM_UP: Duration = Duration::from_secs(2);
/// The longest wait for the first messages of a round.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// Intervals in which a round is sampled. They are few, because a sample costs the server some CPU time.
const INTERVALS: u32 = 6;

/// A closed-loop workload: each client sends a message, waits for its acknowledgement, and sends the next.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// Concurrent senders, each with its own connection and conversation.
    pub clients: u32,
    /// Bytes of text in a message.
    pub size: u32,
    /// How long the clients send.
    pub time: Duration,
}

impl Workload {
    /// The text of every message.
    pub fn text(self) -> String {
        "x".repeat(self.size as usize)
    }

    /// The same workload for the duration of a warm-up.
    pub fn warm_up(self) -> Self {
        Self { time: WARM_UP, ..self }
    }
}

/// The figures of one system in one round.
#[derive(Clone, Copy, Debug)]
pub struct Round {
    /// Acknowledged messages per second.
    pub rate: f64,
    /// Median time to the acknowledgement, in milliseconds.
    pub p50: f64,
    /// Its 99th percentile.
    pub p99: f64,
    /// CPU use.
    pub cost: Cost,
}

/// Running totals at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Sample {
    /// Messages that the server has accepted.
    pub messages: f64,
    /// CPU seconds of all server processes.
    pub server: f64,
    /// CPU seconds of the load client.
    pub client: f64,
}

/// CPU time per message, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cost {
    /// All server processes.
    pub server: f64,
    /// The load client.
    pub client: f64,
}

impl Cost {
    /// The cost of the messages between two samples.
    pub fn between(first: Sample, last: Sample) -> Self {
        let per_message = |seconds: f64| seconds * 1e6 / (last.messages - first.messages);
        Self {
            server: per_message(last.server - first.server),
            client: per_message(last.client - first.client),
        }
    }

    /// Samples a client that has just been started and sends for about `time`. Connecting, signing in and
    /// reading back are excluded.
    pub fn watch(time: Duration, sample: impl Fn() -> anyhow::Result<Sample>) -> anyhow::Result<Self> {
        let began = now();
        let before = sample()?.messages;
        let mut first = sample()?;
        while first.messages <= before {
            ensure!(began.elapsed() < START_TIMEOUT, "no message arrived within {START_TIMEOUT:?}");
            pause(Duration::from_millis(200));
            first = sample()?;
        }
        let mut samples = vec![first];
        for _ in 0..INTERVALS {
            pause(time / INTERVALS);
            samples.push(sample()?);
        }
        Self::while_sending(&samples).context("the round was too short to measure CPU time; raise --seconds")
    }

    /// The cost from the first sample to the last one after which messages still arrived.
    fn while_sending(samples: &[Sample]) -> Option<Self> {
        let first = samples.first()?;
        let end = samples.last()?;
        let last = samples.iter().rfind(|sample| sample.messages < end.messages)?;
        (last.messages > first.messages).then(|| Self::between(*first, *last))
    }
}

/// The median and the 99th percentile of latencies in microseconds, as milliseconds.
pub fn percentiles(mut micros: Vec<u64>) -> anyhow::Result<[f64; 2]> {
    ensure!(!micros.is_empty(), "no latency was recorded; raise --seconds");
    micros.sort_unstable();
    Ok([50, 99].map(|percent| micros[(micros.len() * percent).div_ceil(100) - 1] as f64 / 1e3))
}

/// Fails unless a system stored exactly what it acknowledged.
pub fn ensure_stored(what: &str, stored: u64, expected: u64) -> anyhow::Result<()> {
    ensure!(stored == expected, "found {stored} {what}, but the acknowledged messages make {expected}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cost(samples: &[(f64, f64)]) -> Option<Cost> {
        let sample = |&(messages, server): &(f64, f64)| Sample { messages, server, client: server / 2.0 };
        Cost::while_sending(&samples.iter().map(sample).collect::<Vec<_>>())
    }

    #[test]
    fn cpu_time_after_the_last_send_is_not_counted() {
        // Sending ends within the third interval, and the client then reads everything back.
        let samples = [(10.0, 1.0), (10_010.0, 1.5), (20_010.0, 2.0), (21_000.0, 7.0), (21_000.0, 9.0)];
        assert_eq!(cost(&samples), Some(Cost { server: 50.0, client: 25.0 }));
    }

    #[test]
    fn a_round_without_a_whole_interval_of_sending_has_no_cost() {
        assert_eq!(cost(&[(10.0, 1.0), (500.0, 2.0), (500.0, 3.0)]), None);
        assert_eq!(cost(&[(10.0, 1.0), (10.0, 2.0)]), None);
    }

    #[test]
    fn percentiles_use_the_nearest_rank() {
        assert_eq!(percentiles((1..=200).rev().map(|ms| ms * 1_000).collect()).unwrap(), [100.0, 198.0]);
        assert_eq!(percentiles(vec![500]).unwrap(), [0.5, 0.5]);
        assert!(percentiles(Vec::new()).is_err());
    }
}
