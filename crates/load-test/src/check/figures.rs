//! Computes a run's latencies and throughput from its history.

use std::collections::{BTreeMap, HashMap};
use std::fmt;

use hdrhistogram::Histogram;

use super::model::Run;
use super::silence::Silence;
use crate::history::Micros;

/// A run's performance. Latencies are in microseconds from the intended send time.
#[derive(Debug)]
pub struct Figures {
    pub ack_latency: Histogram<u64>,
    pub delivery_latency: Histogram<u64>,
    /// Each session's longest wait for an acknowledgement.
    pub session_pauses: Histogram<u64>,
    /// Acknowledged messages per second between the first send and the last acknowledgement.
    pub sends_per_second: f64,
    /// Sessions with at least one message.
    pub sessions: u64,
    /// The longest time without any acknowledgement.
    pub longest_silence: Silence,
    /// The number of temporary and permanent rejections, by error code.
    pub rejections: BTreeMap<Box<str>, u64>,
}

impl Figures {
    pub(super) fn of(run: &Run) -> Self {
        let mut longest: HashMap<u32, Micros> = HashMap::new();
        let mut ack = histogram();
        let mut delivery = histogram();
        let mut pause = histogram();
        let (mut first, mut last, mut count) = (Micros::MAX, 0, 0_u64);
        for message in &run.messages {
            let Some((_, at)) = message.first_ack else { continue };
            let wait = at.saturating_sub(message.intended_at);
            ack.saturating_record(wait);
            if let Some(shown) = message.delivered_at {
                delivery.saturating_record(shown.saturating_sub(message.intended_at));
            }
            let longest_wait = longest.entry(message.session).or_default();
            *longest_wait = wait.max(*longest_wait);
            first = first.min(message.begun_at);
            last = last.max(at);
            count += 1;
        }
        longest.values().for_each(|&wait| pause.saturating_record(wait));
        let seconds = last.saturating_sub(first).max(1) as f64 / 1e6;
        let sends_per_second = count as f64 / seconds;
        let sessions = longest.len() as u64;
        let silence = Silence::measure(run);
        let rejections = run.rejections.clone();
        Self {
            ack_latency: ack,
            delivery_latency: delivery,
            session_pauses: pause,
            sends_per_second,
            sessions,
            longest_silence: silence,
            rejections,
        }
    }

    /// The 99th percentile of the sessions' longest waits, rounded up to milliseconds.
    #[must_use]
    pub fn pause_p99_ms(&self) -> u64 {
        self.session_pauses.value_at_quantile(0.99).div_ceil(1_000)
    }
}

fn histogram() -> Histogram<u64> {
    Histogram::new_with_bounds(1, 3_600_000_000, 3).expect("the constant bounds are valid")
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "sessions {}, acknowledged sends per second {:.0}",
            self.sessions, self.sends_per_second
        )?;
        write_percentiles(f, "send to acknowledgement", &self.ack_latency)?;
        writeln!(f)?;
        write_percentiles(f, "send to delivery", &self.delivery_latency)?;
        let ms = self.longest_silence.ms();
        let began = self.longest_silence.began_at as f64 / 1e6;
        write!(f, "\nlongest gap between acknowledgements, ms: {ms}, starting at second {began:.1}")?;
        write!(f, "\nrefusals:{}", if self.rejections.is_empty() { " none" } else { "" })?;
        self.rejections.iter().try_for_each(|(code, count)| write!(f, " {code} {count}"))
    }
}

fn write_percentiles(f: &mut fmt::Formatter<'_>, name: &str, values: &Histogram<u64>) -> fmt::Result {
    write!(f, "{name}, ms:")?;
    for (label, quantile) in [("p50", 0.5), ("p99", 0.99), ("p99.9", 0.999), ("max", 1.0)] {
        write!(f, " {label} {:.2}", values.value_at_quantile(quantile) as f64 / 1e3)?;
    }
    Ok(())
}
