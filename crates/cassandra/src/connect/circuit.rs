//! The circuit breaker. It opens when, for a while, every request has failed with an error that suggests a
//! missing quorum. It has no I/O or clock.

use holdfast_base::limits;

/// The breaker's state. Times are monotonic milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Circuit {
    is_open: bool,
    consecutive_failures: u32,
    first_failure_at: u64,
    last_response_at: u64,
}

impl Circuit {
    pub(crate) fn is_open(&self) -> bool {
        self.is_open
    }

    pub(crate) fn silence_ms(&self, now: u64) -> u64 {
        now.saturating_sub(self.last_response_at)
    }

    /// Records a response, which shows that a quorum is available. Returns true if that closes the circuit.
    pub(crate) fn record_response(&mut self, now: u64) -> bool {
        let closes = self.is_open;
        *self = Self { is_open: false, consecutive_failures: 0, first_failure_at: 0, last_response_at: now };
        closes
    }

    /// Records a failure that suggests a missing quorum. Returns true if that opens the circuit, which
    /// requires both enough failures and enough time: one dead server also causes a burst of failures, but
    /// successes soon follow.
    pub(crate) fn record_failure(&mut self, now: u64) -> bool {
        if self.consecutive_failures == 0 {
            self.first_failure_at = now;
        }
        self.consecutive_failures = self.consecutive_failures.saturating_add(1);
        let opens = !self.is_open
            && self.consecutive_failures >= limits::CASSANDRA_CIRCUIT_OPEN_FAILURES
            && now.saturating_sub(self.first_failure_at) >= limits::CASSANDRA_CIRCUIT_OPEN_AFTER_MS;
        self.is_open |= opens;
        opens
    }
}
