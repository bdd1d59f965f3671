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
    pub in_flight: usize,
    /// The minimum interval between the starts of two checks.
    pub apart: Duration,
}

impl Default for CheckPace {
    fn default() -> Self {
        Self { in_flight: limits::FENCE_CHECKS_IN_FLIGHT, apart: Duration::ZERO }
    }
}

/// The scheduler's next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Send the check with this number now.
    Begin(u64),
    /// Wait until this time, or until a check completes.
    Wait(u64),
    /// Wait for a request, or until a check completes.
    Rest,
}

/// The schedule of one incarnation's checks. Times are nanoseconds of the caller's monotonic clock.
#[derive(Debug)]
pub struct CheckOrder {
    pace: CheckPace,
    begun: u64,
    /// The highest requested number.
    wanted: u64,
    clean: u64,
    pending_checks: BTreeSet<u64>,
    /// When the latest check began.
    last: Option<u64>,
    /// The moving average of the latency.
    latency: u64,
    /// The number of consecutive failures, and the end of the backoff.
    failed: (u32, u64),
}

impl CheckOrder {
    /// An empty schedule.
    #[must_use]
    pub fn new(pace: CheckPace) -> Self {
        let pace =
            CheckPace { in_flight: pace.in_flight.clamp(1, limits::FENCE_CHECKS_IN_FLIGHT_MAX), ..pace };
        let pending_checks = BTreeSet::new();
        Self { pace, begun: 0, wanted: 0, clean: 0, pending_checks, last: None, latency: 0, failed: (0, 0) }
    }

    /// The lowest check number that satisfies a request made after check `begun` started. A check that is
    /// already in flight cannot satisfy the request, because the store may have executed it before the
    /// requester's write (rule 10).
    #[must_use]
    pub const fn need(begun: u64) -> u64 {
        begun + 1
    }

    /// The number of the latest check.
    #[must_use]
    pub fn begun(&self) -> u64 {
        self.begun
    }

    /// The highest clean check, which satisfies all requests up to its number.
    #[must_use]
    pub fn clean(&self) -> u64 {
        self.clean
    }

    /// Records a request for check `need` or a later one.
    pub fn want(&mut self, need: u64) {
        self.wanted = self.wanted.max(need);
    }

    /// What to do now. After `Begin` it must be called again.
    pub fn next(&mut self, now: u64) -> Next {
        // A check in flight may already be recent enough for all requests.
        let served = self.clean.max(self.pending_checks.last().copied().unwrap_or(0));
        if self.wanted <= served || self.pending_checks.len() >= self.pace.in_flight {
            return Next::Rest;
        }
        let at = self.earliest();
        if now < at {
            return Next::Wait(at);
        }
        self.begun += 1;
        self.pending_checks.insert(self.begun);
        self.last = Some(now);
        Next::Begin(self.begun)
    }

    /// The earliest start of the next check, given the backoff, the minimum interval and the even spacing of
    /// concurrent checks.
    fn earliest(&self) -> u64 {
        let Some(last) = self.last else { return self.failed.1 };
        let apart = u64::try_from(self.pace.apart.as_nanos()).unwrap_or(u64::MAX);
        let spread =
            if self.pending_checks.is_empty() { 0 } else { self.latency / self.pace.in_flight as u64 };
        last.saturating_add(apart.max(spread)).max(self.failed.1)
    }

    /// Records a clean check and its latency.
    pub fn record_clean(&mut self, number: u64, took: u64) {
        self.pending_checks.remove(&number);
        self.clean = self.clean.max(number);
        self.latency = if self.latency == 0 { took } else { self.latency - self.latency / 8 + took / 8 };
        self.failed = (0, 0);
    }

    /// Records a failed check and backs off. Its requests stay pending, because an error is not clean.
    pub fn record_failure(&mut self, number: u64, now: u64) {
        self.pending_checks.remove(&number);
        let (failed, _) = self.failed;
        let pause = u64::try_from(Backoff::STORE.delay(failed).as_nanos()).unwrap_or(u64::MAX);
        self.failed = (failed.saturating_add(1), now.saturating_add(pause));
    }
}
