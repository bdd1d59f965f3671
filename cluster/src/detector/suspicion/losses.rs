//! Recognizes lost packets. TCP delivers a retransmitted heartbeat together with the next one, whereas a
//! sender that was merely late still pauses before its next one.

use std::collections::VecDeque;
use std::time::Duration;

use super::Moment;
use crate::detector::limits;

/// The time of a hundred heartbeats.
const WINDOW: Duration = limits::BEAT_EVERY.saturating_mul(100);
/// A gap of this length lacks a heartbeat.
const LONG_GAP: Duration = Duration::from_millis(90);
/// Heartbeats this close together were delivered at once.
const NO_GAP: Duration = Duration::from_millis(10);

/// The recent retransmissions of one peer's heartbeats.
#[derive(Clone, Debug, Default)]
pub(super) struct Losses {
    last_gap: Duration,
    times: VecDeque<Moment>,
}

impl Losses {
    pub(super) fn record_gap(&mut self, gap: Duration, now: Moment) {
        if std::mem::replace(&mut self.last_gap, gap) >= LONG_GAP && gap < NO_GAP {
            self.times.retain(|at| now < *at + WINDOW);
            self.times.push_back(now);
        }
    }

    pub(super) fn percent(&self, now: Moment) -> u32 {
        self.times.iter().map(|at| u32::from(now < *at + WINDOW)).sum()
    }
}
