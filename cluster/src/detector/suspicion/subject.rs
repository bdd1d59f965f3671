//! The heartbeat and link history of one watched incarnation.

use std::collections::VecDeque;
use std::time::Duration;

use super::tokens::EvictionToken;
use super::{Finding, Moment, SuspicionReason};
use crate::detector::limits;
use crate::link::{LinkState, PeerId};

#[derive(Debug)]
pub(super) struct WatchedPeer {
    pub(super) peer: PeerId,
    pub(super) suspicion: Option<SuspicionReason>,
    pub(super) eviction_token: Option<EvictionToken>,
    pub(super) losses: Losses,
    watched_since: Moment,
    last_beat: Option<Moment>,
    gaps: Gaps,
    min_timeout: Duration,
    was_link_up: bool,
    /// When a connection attempt found the peer's port closed or its host unreachable.
    failed_at: Option<Moment>,
}

impl WatchedPeer {
    pub(super) fn new(peer: PeerId, watched_since: Moment, was_up: bool, min_timeout: Duration) -> Self {
        Self {
            peer,
            suspicion: None,
            eviction_token: None,
            losses: Losses::default(),
            watched_since,
            last_beat: None,
            gaps: Gaps::default(),
            min_timeout,
            was_link_up: was_up,
            failed_at: None,
        }
    }

    /// Records a heartbeat and returns the gap before it. A gap that caused a suspicion is left out of the
    /// gap statistics, because it already counts as a false alarm.
    pub(super) fn record_beat(&mut self, now: Moment) -> Duration {
        let gap = self.last_beat.map_or(Duration::ZERO, |last_beat| now.saturating_sub(last_beat));
        if self.last_beat.is_some() && self.suspicion.is_none() {
            self.gaps.record(gap);
            self.losses.record_gap(gap, now);
        }
        self.last_beat = Some(now);
        gap
    }

    /// Records a link change, and returns a reason if the change shows that the peer has failed. Before the
    /// first connection, a closed port does not count as a failure: the peer may be starting, or its address
    /// may be wrong.
    pub(super) fn on_link_change(&mut self, state: LinkState, now: Moment) -> Option<SuspicionReason> {
        let reason = match state {
            LinkState::PortClosed if self.was_link_up => SuspicionReason::PortClosed,
            LinkState::Unreachable if self.was_link_up => SuspicionReason::Unreachable,
            LinkState::Connected => {
                (self.was_link_up, self.failed_at) = (true, None);
                return None;
            }
            LinkState::PortClosed
            | LinkState::Unreachable
            | LinkState::Resetting
            | LinkState::TimedOut
            | LinkState::HelloRejected => return None,
        };
        self.failed_at = Some(now);
        Some(reason)
    }

    /// Whether its link has been up, and has shown no failure since.
    pub(super) fn is_linked(&self) -> bool {
        self.was_link_up && self.failed_at.is_none()
    }

    /// Whether a heartbeat that is read now may have been sent before the failure.
    pub(super) fn may_be_stale_beat(&self, now: Moment) -> bool {
        self.failed_at.is_some_and(|failed_at| now.saturating_sub(failed_at) < limits::STALE_HEARTBEAT_WINDOW)
    }

    /// The time since the last heartbeat; zero before the first.
    pub(super) fn silence(&self, now: Moment) -> Duration {
        self.last_beat.map_or(Duration::ZERO, |last_beat| now.saturating_sub(last_beat))
    }

    /// The time of the last heartbeat, or else when watching began.
    pub(super) fn silent_since(&self) -> Moment {
        self.last_beat.unwrap_or(self.watched_since)
    }

    pub(super) fn timeout(&self, false_alarms: u32) -> Duration {
        let base = (self.gaps.p99() * limits::TIMEOUT_GAP_FACTOR).max(self.min_timeout);
        (base * 2_u32.pow(false_alarms.min(limits::TIMEOUT_DOUBLINGS_MAX))).min(limits::HEARTBEAT_TIMEOUT_MAX)
    }

    /// When the longest possible timeout would expire. A heartbeat that arrives by then shows that a longer
    /// timeout would have prevented the peer's eviction.
    pub(super) fn latest_deadline(&self) -> Moment {
        self.silent_since() + self.timeout(limits::TIMEOUT_DOUBLINGS_MAX)
    }

    pub(super) fn timeout_reason(&self, now: Moment, false_alarms: u32) -> Option<SuspicionReason> {
        if self.last_beat.is_none() {
            return (now.saturating_sub(self.watched_since) > limits::FIRST_HEARTBEAT_TIMEOUT)
                .then_some(SuspicionReason::NoHeartbeat);
        }
        let silence = self.silence(now);
        // Most checks end here, without sorting the gaps.
        let long = silence > self.min_timeout && silence > self.timeout(false_alarms);
        long.then_some(SuspicionReason::TimedOut)
    }

    pub(super) fn mark_suspected(&mut self, reason: SuspicionReason) -> Finding {
        self.suspicion = Some(reason);
        Finding::Evict { peer: self.peer.clone(), reason }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Gaps(VecDeque<Duration>);

impl Gaps {
    pub(super) fn record(&mut self, gap: Duration) {
        if self.0.len() == limits::GAP_SAMPLES_MAX {
            self.0.pop_front();
        }
        self.0.push_back(gap);
    }

    /// The 99th percentile of the gaps. With fewer than 100 samples this is the largest gap, and with no
    /// samples it is zero.
    pub(super) fn p99(&self) -> Duration {
        let mut sorted: Vec<Duration> = self.0.iter().copied().collect();
        sorted.sort_unstable();
        let above = sorted.len() / 100;
        sorted.len().checked_sub(1 + above).map_or(Duration::ZERO, |at| sorted[at])
    }
}

/// The time of a hundred heartbeats.
const LOSS_WINDOW: Duration = limits::HEARTBEAT_INTERVAL.saturating_mul(100);
const MISSED_BEAT_GAP: Duration = Duration::from_millis(90);
const SAME_DELIVERY_GAP: Duration = Duration::from_millis(10);

/// The recent retransmissions of one peer's heartbeats. TCP delivers a retransmitted heartbeat together with
/// the next one, whereas a sender that was merely late still pauses before its next one.
#[derive(Clone, Debug, Default)]
pub(super) struct Losses {
    last_gap: Duration,
    times: VecDeque<Moment>,
}

impl Losses {
    pub(super) fn record_gap(&mut self, gap: Duration, now: Moment) {
        if std::mem::replace(&mut self.last_gap, gap) >= MISSED_BEAT_GAP && gap < SAME_DELIVERY_GAP {
            self.times.retain(|at| now < *at + LOSS_WINDOW);
            self.times.push_back(now);
        }
    }

    pub(super) fn percent(&self, now: Moment) -> u32 {
        self.times.iter().map(|at| u32::from(now < *at + LOSS_WINDOW)).sum()
    }
}

#[cfg(test)]
mod tests {
    //! The percentile of small and large samples.

    use super::*;

    #[test]
    fn the_p99_ignores_one_outlier_per_hundred_samples() {
        let millis = Duration::from_millis;
        let mut gaps = Gaps::default();
        assert_eq!(gaps.p99(), Duration::ZERO);
        gaps.record(millis(900));
        gaps.record(millis(50));
        assert_eq!(gaps.p99(), millis(900));
        (0..200).for_each(|_| gaps.record(millis(50)));
        assert_eq!(gaps.p99(), millis(50), "one long gap in two hundred does not count");
        (0..3).for_each(|_| gaps.record(millis(300)));
        assert_eq!(gaps.p99(), millis(300));
        (0..limits::GAP_SAMPLES_MAX).for_each(|_| gaps.record(millis(40)));
        assert_eq!(gaps.p99(), millis(40), "old gaps leave the window");
    }
}
