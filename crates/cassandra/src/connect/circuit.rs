//! The circuit breaker. It opens when, for a while, every request has failed with an error that suggests a
//! missing quorum. It has no I/O or clock.

use holdfast_base::limits;

/// The breaker's state. Times are monotonic milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Circuit {
    open: bool,
    /// Consecutive failures.
    faults: u32,
    /// The time of the first of those failures.
    since: u64,
    /// The time of the last response.
    last_response: u64,
}

impl Circuit {
    pub(crate) fn is_open(&self) -> bool {
        self.open
    }

    /// Milliseconds since the last response.
    pub(crate) fn silent(&self, now: u64) -> u64 {
        now.saturating_sub(self.last_response)
    }

    /// Records a response, which shows that a quorum is available. Returns true if that closes the circuit.
    pub(crate) fn answered(&mut self, now: u64) -> bool {
        let closes = self.open;
        *self = Self { open: false, faults: 0, since: 0, last_response: now };
        closes
    }

    /// Records a failure that suggests a missing quorum. Returns true if that opens the circuit, which
    /// requires both enough failures and enough time: one dead server also causes a burst of failures, but
    /// successes soon follow.
    pub(crate) fn failed(&mut self, now: u64) -> bool {
        if self.faults == 0 {
            self.since = now;
        }
        self.faults = self.faults.saturating_add(1);
        let opens = !self.open
            && self.faults >= limits::CASSANDRA_CIRCUIT_FAULTS
            && now.saturating_sub(self.since) >= limits::CASSANDRA_CIRCUIT_MS;
        self.open |= opens;
        opens
    }
}
