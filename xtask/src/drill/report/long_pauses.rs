//! Breaks long pauses down by the causes visible from outside: a client that sent late, and CPU contention.
//! Pure.

use crate::drill::observe::cpu_pressure::CpuPressure;
use crate::drill::observe::window::{MessageTiming, Span};

/// The threshold above which a user notices a pause.
pub const NOTICEABLE_MS: f64 = 50.0;

/// Totals of the noticeable pauses in a window. Times are in milliseconds.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct LongPauses {
    pub count: usize,
    pub total_ms: f64,
    /// The part of `total_ms` before the client's first attempt.
    pub before_send_ms: f64,
    /// The part of `total_ms` during which some task on the machine waited for a CPU.
    pub cpu_wait_ms: f64,
}

impl LongPauses {
    /// Sums over the acknowledged messages that overlap `span`.
    pub fn sum_over(messages: &[MessageTiming], span: Span, pressure: &CpuPressure) -> Self {
        let mut long = Self::default();
        for message in messages.iter().filter(|message| message.overlaps(span)) {
            let (pause, Some(end)) = (message.pause_ms(), message.acknowledged_at) else { continue };
            if pause <= NOTICEABLE_MS {
                continue;
            }
            long.count += 1;
            long.total_ms += pause;
            long.before_send_ms += message.first_sent_at.saturating_sub(message.scheduled_at) as f64 / 1e3;
            let cpu_wait = pressure.stalled_share(Span { from: message.scheduled_at, to: end });
            long.cpu_wait_ms += cpu_wait.unwrap_or(0.0) * pause;
        }
        long
    }

    pub fn merge(self, other: Self) -> Self {
        Self {
            count: self.count + other.count,
            total_ms: self.total_ms + other.total_ms,
            before_send_ms: self.before_send_ms + other.before_send_ms,
            cpu_wait_ms: self.cpu_wait_ms + other.cpu_wait_ms,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_noticeable_pauses_in_the_window_count() {
        let message = |scheduled_at, first_sent_at, acknowledged| MessageTiming {
            session: 1,
            scheduled_at,
            first_sent_at,
            acknowledged_at: Some(acknowledged),
        };
        let span = Span { from: 1_000_000, to: 2_000_000 };
        let messages = [
            message(1_100_000, 1_100_000, 1_140_000),
            message(1_200_000, 1_220_000, 1_300_000),
            message(5_000_000, 5_000_000, 6_000_000),
        ];
        let long = LongPauses::sum_over(&messages, span, &CpuPressure::default());
        assert_eq!(long, LongPauses { count: 1, total_ms: 100.0, before_send_ms: 20.0, cpu_wait_ms: 0.0 });
        assert_eq!(long.merge(long).count, 2);
    }
}
