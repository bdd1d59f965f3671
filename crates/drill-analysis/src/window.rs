//! Pause statistics for a time window: the longest pause of each session, and percentiles. Pure.

use std::collections::BTreeMap;
use std::fmt;

/// Microseconds since the Unix epoch.
pub type UnixMicros = u64;

/// A half-open time interval.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Span {
    pub from: UnixMicros,
    pub to: UnixMicros,
}

impl Span {
    /// Whether `from <= at < to`.
    #[must_use]
    pub fn contains(self, at: UnixMicros) -> bool {
        (self.from..self.to).contains(&at)
    }
}

/// The timing of one message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageTiming {
    pub session: u32,
    pub scheduled_at: UnixMicros,
    pub first_sent_at: UnixMicros,
    pub acknowledged_at: Option<UnixMicros>,
}

impl MessageTiming {
    /// Whether it was scheduled within the span, or was still unacknowledged when the span began.
    #[must_use]
    pub fn overlaps(&self, span: Span) -> bool {
        self.scheduled_at < span.to && self.acknowledged_at.is_none_or(|at| at >= span.from)
    }

    /// Milliseconds from the scheduled send to the acknowledgement; infinite if there was none.
    #[must_use]
    pub fn pause_ms(&self) -> f64 {
        self.acknowledged_at.map_or(f64::INFINITY, |at| at.saturating_sub(self.scheduled_at) as f64 / 1e3)
    }
}

/// The longest pause of each session in a span before a fault, in milliseconds. Only messages acknowledged
/// within the span count: those still in flight are attributed to the fault.
#[must_use]
pub fn baseline_pauses(messages: &[MessageTiming], span: Span) -> BTreeMap<u32, f64> {
    let within = |message: &&MessageTiming| message.acknowledged_at.is_some_and(|at| at < span.to);
    longest_per_session(messages.iter().filter(|message| span.contains(message.scheduled_at)).filter(within))
}

/// The longest pause of each session that a fault at the start of the span may have caused, in milliseconds.
#[must_use]
pub fn fault_pauses(messages: &[MessageTiming], span: Span) -> BTreeMap<u32, f64> {
    longest_per_session(messages.iter().filter(|message| message.overlaps(span)))
}

fn longest_per_session<'m>(messages: impl Iterator<Item = &'m MessageTiming>) -> BTreeMap<u32, f64> {
    let mut worst = BTreeMap::new();
    for message in messages {
        let longest = worst.entry(message.session).or_insert(0.0_f64);
        *longest = longest.max(message.pause_ms());
    }
    worst
}

/// Nearest-rank percentiles of a sample; NaN if it is empty.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Percentiles {
    pub count: usize,
    pub p50: f64,
    pub p99: f64,
    pub max: f64,
}

impl Percentiles {
    /// Computes the percentiles of `values`.
    #[must_use]
    pub fn of(values: impl IntoIterator<Item = f64>) -> Self {
        let mut values: Vec<f64> = values.into_iter().collect();
        values.sort_unstable_by(f64::total_cmp);
        let at = |quantile: f64| {
            nearest_rank_index(values.len(), quantile).map_or(f64::NAN, |index| values[index])
        };
        Self { count: values.len(), p50: at(0.5), p99: at(0.99), max: at(1.0) }
    }
}

/// Formats as `p50/p99/max` in whole numbers, or as a dash for an empty sample.
impl fmt::Display for Percentiles {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { count, p50, p99, max } = self;
        if *count == 0 { f.pad("-") } else { f.pad(&format!("{p50:.0}/{p99:.0}/{max:.0}")) }
    }
}

fn nearest_rank_index(count: usize, quantile: f64) -> Option<usize> {
    let needed = (count as f64 * quantile).ceil().max(1.0) as usize;
    (count > 0).then(|| needed.min(count) - 1)
}

/// The first and last acknowledgement of the messages that a fault delayed, in milliseconds after the start
/// of the span. A message is delayed if it overlaps the span and its pause exceeds `baseline_max`.
#[must_use]
pub fn delayed_ack_range_ms(messages: &[MessageTiming], span: Span, baseline_max: f64) -> Option<(f64, f64)> {
    let late: Vec<f64> = messages
        .iter()
        .filter(|message| message.overlaps(span) && message.pause_ms() > baseline_max)
        .map(|message| {
            message.acknowledged_at.map_or(f64::INFINITY, |at| at.saturating_sub(span.from) as f64 / 1e3)
        })
        .collect();
    let first = late.iter().copied().min_by(f64::total_cmp)?;
    Some((first, late.into_iter().fold(first, f64::max)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(session: u32, scheduled_at: UnixMicros, acknowledged: UnixMicros) -> MessageTiming {
        let acknowledged = (acknowledged > 0).then_some(acknowledged);
        MessageTiming { session, scheduled_at, first_sent_at: scheduled_at, acknowledged_at: acknowledged }
    }

    const SPAN: Span = Span { from: 10_000, to: 20_000 };

    #[test]
    fn a_session_counts_with_its_longest_pause() {
        let messages = [
            message(1, 9_999, 99_000),
            message(1, 10_000, 11_000),
            message(1, 12_000, 15_500),
            message(2, 19_999, 30_999),
            message(3, 20_000, 50_000),
        ];
        assert_eq!(fault_pauses(&messages, SPAN), BTreeMap::from([(1, 89.001), (2, 11.0)]));
        assert_eq!(baseline_pauses(&messages, SPAN), BTreeMap::from([(1, 3.5)]));
    }

    #[test]
    fn an_unacknowledged_message_has_an_infinite_pause() {
        let messages = [message(1, 10_000, 11_000), message(1, 11_000, 0)];
        assert_eq!(baseline_pauses(&messages, SPAN), BTreeMap::from([(1, 1.0)]));
        let found = fault_pauses(&messages, SPAN);
        assert!(found[&1].is_infinite());
        assert!(Percentiles::of(found.into_values()).max.is_infinite());
    }

    #[test]
    fn percentiles_are_measured_values() {
        let percentiles = Percentiles::of((1..=200).rev().map(f64::from));
        assert_eq!(percentiles, Percentiles { count: 200, p50: 100.0, p99: 198.0, max: 200.0 });
        assert_eq!(Percentiles::of([7.0]), Percentiles { count: 1, p50: 7.0, p99: 7.0, max: 7.0 });
        assert!(Percentiles::of([]).p50.is_nan());
        assert_eq!(format!("{:>12}|{:>2}", percentiles, Percentiles::of([])), " 100/198/200| -");
    }

    #[test]
    fn only_pauses_above_the_baseline_count_as_delayed() {
        let messages = [
            message(1, 9_000, 12_000),
            message(2, 9_000, 9_900),
            message(3, 11_000, 11_400),
            message(4, 11_000, 18_000),
            message(5, 30_000, 90_000),
        ];
        assert_eq!(delayed_ack_range_ms(&messages, SPAN, 0.5), Some((2.0, 8.0)));
        assert_eq!(delayed_ack_range_ms(&messages, SPAN, 1e6), None);
    }
}
