//! The workload that every compared system gets, and the figures of one round of it.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::wait::{now, pause};

/// Unmeasured load before the round of a peer.
const WARM_UP: Duration = Duration::from_secs(2);
/// The longest wait for the first messages of a round.
const START_TIMEOUT: Duration = Duration::from_secs(60);
/// Intervals in which a round is sampled. They are few, because a sample costs the server some CPU time.
const SAMPLE_INTERVALS: u32 = 6;

/// A closed-loop workload: each client sends a message, waits for its acknowledgement, and sends the next.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// Concurrent senders, each with its own connection and conversation.
    pub clients: u32,
    pub message_bytes: u32,
    pub duration: Duration,
}

impl Workload {
    pub fn message_text(self) -> String {
        "x".repeat(self.message_bytes as usize)
    }

    pub fn warm_up(self) -> Self {
        Self { duration: WARM_UP, ..self }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Round {
    pub messages_per_sec: f64,
    /// Median time to the acknowledgement, in milliseconds.
    pub p50_ms: f64,
    pub p99_ms: f64,
    pub cpu_cost: CpuCost,
}

/// Running totals at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Sample {
    /// Messages that the server has accepted.
    pub messages: f64,
    pub server_cpu_secs: f64,
    pub client_cpu_secs: f64,
}

/// CPU time per message, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CpuCost {
    pub server_us: f64,
    pub client_us: f64,
}

impl CpuCost {
    pub fn between(first: Sample, last: Sample) -> Self {
        let per_message = |seconds: f64| seconds * 1e6 / (last.messages - first.messages);
        Self {
            server_us: per_message(last.server_cpu_secs - first.server_cpu_secs),
            client_us: per_message(last.client_cpu_secs - first.client_cpu_secs),
        }
    }

    /// Samples a client that has just been started and sends for about `time`. Connecting, signing in and
    /// reading back are excluded.
    pub fn measure(time: Duration, sample: impl Fn() -> anyhow::Result<Sample>) -> anyhow::Result<Self> {
        let began = now();
        let before = sample()?.messages;
        let mut first = sample()?;
        while first.messages <= before {
            ensure!(began.elapsed() < START_TIMEOUT, "no message arrived within {START_TIMEOUT:?}");
            pause(Duration::from_millis(200));
            first = sample()?;
        }
        let mut samples = vec![first];
        for _ in 0..SAMPLE_INTERVALS {
            pause(time / SAMPLE_INTERVALS);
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

pub fn p50_and_p99_ms(mut micros: Vec<u64>) -> anyhow::Result<[f64; 2]> {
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

    fn cost(samples: &[(f64, f64)]) -> Option<CpuCost> {
        let sample = |&(messages, server): &(f64, f64)| Sample {
            messages,
            server_cpu_secs: server,
            client_cpu_secs: server / 2.0,
        };
        CpuCost::while_sending(&samples.iter().map(sample).collect::<Vec<_>>())
    }

    #[test]
    fn cpu_time_after_the_last_send_is_not_counted() {
        // Sending ends within the third interval, and the client then reads everything back.
        let samples = [(10.0, 1.0), (10_010.0, 1.5), (20_010.0, 2.0), (21_000.0, 7.0), (21_000.0, 9.0)];
        assert_eq!(cost(&samples), Some(CpuCost { server_us: 50.0, client_us: 25.0 }));
    }

    #[test]
    fn a_round_without_a_whole_interval_of_sending_has_no_cost() {
        assert_eq!(cost(&[(10.0, 1.0), (500.0, 2.0), (500.0, 3.0)]), None);
        assert_eq!(cost(&[(10.0, 1.0), (10.0, 2.0)]), None);
    }

    #[test]
    fn percentiles_use_the_nearest_rank() {
        assert_eq!(p50_and_p99_ms((1..=200).rev().map(|ms| ms * 1_000).collect()).unwrap(), [100.0, 198.0]);
        assert_eq!(p50_and_p99_ms(vec![500]).unwrap(), [0.5, 0.5]);
        assert!(p50_and_p99_ms(Vec::new()).is_err());
    }
}
