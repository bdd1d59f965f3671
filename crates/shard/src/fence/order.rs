//! Schedules fence checks, without I/O or a clock. Checks are numbered in the order in which they begin. A
//! request is satisfied only by a clean check that began after the request was made.

use std::collections::BTreeSet;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Backoff;

/// Limits the rate of fence checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckPace {
    /// The maximum number of checks in flight. Their starts are spread over the average latency.
    pub in_flight_max: usize,
    pub interval_min: Duration,
}

impl Default for CheckPace {
    fn default() -> Self {
        Self { in_flight_max: limits::FENCE_CHECKS_IN_FLIGHT, interval_min: Duration::ZERO }
    }
}

/// The scheduler's next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextAction {
    /// Send the check with this number now.
    Begin(u64),
    /// Wait until this time, or until a check completes.
    WaitUntil(u64),
    /// Wait for a request, or until a check completes.
    Idle,
}

/// The schedule of one incarnation's checks. Times are nanoseconds of the caller's monotonic clock.
#[derive(Debug)]
pub struct CheckSchedule {
    pace: CheckPace,
    last_begun: u64,
    highest_needed: u64,
    highest_clean: u64,
    pending_checks: BTreeSet<u64>,
    last_begun_at: Option<u64>,
    mean_latency_ns: u64,
    /// The number of consecutive failures, and the end of the backoff.
    backoff: (u32, u64),
}

impl CheckSchedule {
    /// An empty schedule.
    #[must_use]
    pub fn new(pace: CheckPace) -> Self {
        let pace = CheckPace {
            in_flight_max: pace.in_flight_max.clamp(1, limits::FENCE_CHECKS_IN_FLIGHT_MAX),
            ..pace
        };
        let pending_checks = BTreeSet::new();
        Self {
            pace,
            last_begun: 0,
            highest_needed: 0,
            highest_clean: 0,
            pending_checks,
            last_begun_at: None,
            mean_latency_ns: 0,
            backoff: (0, 0),
        }
    }

    /// The lowest check number that satisfies a request made after check `begun` started. A check that is
    /// already in flight cannot satisfy the request, because the store may have executed it before the
    /// requester's write (rule 10).
    #[must_use]
    pub const fn needed_after(begun: u64) -> u64 {
        begun + 1
    }

    /// The number of the latest check.
    #[must_use]
    pub fn last_begun(&self) -> u64 {
        self.last_begun
    }

    /// The highest clean check, which satisfies all requests up to its number.
    #[must_use]
    pub fn highest_clean(&self) -> u64 {
        self.highest_clean
    }

    /// Records a request for check `needed_check` or a later one.
    pub fn request(&mut self, needed_check: u64) {
        self.highest_needed = self.highest_needed.max(needed_check);
    }

    /// What to do now. After `Begin` it must be called again.
    pub fn next_action(&mut self, now: u64) -> NextAction {
        // A check in flight may already be recent enough for all requests.
        let served = self.highest_clean.max(self.pending_checks.last().copied().unwrap_or(0));
        if self.highest_needed <= served || self.pending_checks.len() >= self.pace.in_flight_max {
            return NextAction::Idle;
        }
        let at = self.earliest_start();
        if now < at {
            return NextAction::WaitUntil(at);
        }
        self.last_begun += 1;
        self.pending_checks.insert(self.last_begun);
        self.last_begun_at = Some(now);
        NextAction::Begin(self.last_begun)
    }

    /// The earliest start of the next check, given the backoff, the minimum interval and the even spacing of
    /// concurrent checks.
    fn earliest_start(&self) -> u64 {
        let Some(last) = self.last_begun_at else { return self.backoff.1 };
        let apart = u64::try_from(self.pace.interval_min.as_nanos()).unwrap_or(u64::MAX);
        let spread = if self.pending_checks.is_empty() {
            0
        } else {
            self.mean_latency_ns / self.pace.in_flight_max as u64
        };
        last.saturating_add(apart.max(spread)).max(self.backoff.1)
    }

    /// Records a clean check and its latency.
    pub fn record_clean(&mut self, number: u64, latency_ns: u64) {
        self.pending_checks.remove(&number);
        self.highest_clean = self.highest_clean.max(number);
        self.mean_latency_ns = if self.mean_latency_ns == 0 {
            latency_ns
        } else {
            self.mean_latency_ns - self.mean_latency_ns / 8 + latency_ns / 8
        };
        self.backoff = (0, 0);
    }

    /// Records a failed check and backs off. Its requests stay pending, because an error is not clean.
    pub fn record_failure(&mut self, number: u64, now: u64) {
        self.pending_checks.remove(&number);
        let (failed, _) = self.backoff;
        let pause = u64::try_from(Backoff::STORE.delay(failed).as_nanos()).unwrap_or(u64::MAX);
        self.backoff = (failed.saturating_add(1), now.saturating_add(pause));
    }
}
