//! Decides when a client pings a silent connection, opens a second one, or abandons the first. It does no
//! I/O, and the caller supplies the time. The rule is documented in `docs/integration/streaming.md`, and
//! `web/client/src/watchdog.ts` implements it for browsers.

use crate::history::Micros;

/// The shortest wait for a response before the client pings or opens a second connection. The cluster takes
/// about three times as long to reassign a hung node's shards.
const DELAY_MIN: Micros = 200_000;
/// The longest delay, before jitter.
const DELAY_MAX: Micros = 4_000_000;
/// The delay as a multiple of the average response time. It allows for the round trips of a new connection.
const RESPONSE_TIME_FACTOR: u64 = 4;
/// The maximum backoff exponent, which is enough to grow `DELAY_MIN` to `DELAY_MAX`.
const DOUBLINGS_MAX: u32 = 5;
/// After an unanswered ping, the client tries at most this many times to open a second connection. It then
/// treats the first connection as lost.
const SECOND_CONNECTION_TRIES_MAX: u32 = 4;
const CONNECTION_BURST_MAX: u64 = 4;
/// The interval at which one connection is added to the budget, which is a token bucket.
const BUDGET_REFILL_INTERVAL: Micros = 5_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum FrameKind {
    Pong,
    /// An acknowledgement or a rejection.
    Response,
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum Action {
    Ping,
    /// Open a second connection, in place of any earlier one that is still connecting.
    OpenSecond,
    GiveUp,
}

#[derive(Clone, Copy, Debug)]
struct PendingPing {
    sent_at: Micros,
    next_at: Micros,
    tries: u32,
}

/// The state of one client, across its connections.
#[derive(Debug)]
pub(in super::super) struct Watchdog {
    /// Lengthens every delay, by up to a quarter.
    jitter: f64,
    /// The moving average of the times to an acknowledgement, a pong or a completed handshake.
    response_time: Micros,
    /// The backoff exponent: attempts to open a second connection since the last pong or response.
    doublings: u32,
    budget_full_at: Micros,
    silent_since: Micros,
    /// The number of writes without a response. A pong resets the count, so that the client pings only once
    /// per write while the store is slow.
    unanswered_writes: u32,
    /// The send time of the write whose response time is being measured. A write is measured only if no
    /// earlier write is pending.
    timed_write_at: Option<Micros>,
    pending_ping: Option<PendingPing>,
}

impl Watchdog {
    /// `random` is between 0 and 1.
    pub fn new(random: f64) -> Self {
        Self {
            jitter: 1.0 + random / 4.0,
            response_time: 0,
            doublings: 0,
            budget_full_at: 0,
            silent_since: 0,
            unanswered_writes: 0,
            timed_write_at: None,
            pending_ping: None,
        }
    }

    /// Records that the client switched to a new connection, which it began to open at `began`.
    pub fn on_connected(&mut self, began: Micros, now: Micros) {
        self.record_response_time(began, now);
        (self.silent_since, self.unanswered_writes, self.timed_write_at, self.pending_ping) =
            (now, 0, None, None);
    }

    /// The client sent a frame that the server acknowledges.
    pub fn on_written(&mut self, now: Micros) {
        if self.unanswered_writes == 0 {
            (self.silent_since, self.timed_write_at) = (now, Some(now));
        }
        self.unanswered_writes = self.unanswered_writes.saturating_add(1);
    }

    /// A frame arrived, so the connection is alive and the client closes any second one.
    pub fn on_received(&mut self, frame: FrameKind, now: Micros) {
        self.silent_since = now;
        match (frame, self.pending_ping.take()) {
            (FrameKind::Pong, Some(probe)) => {
                self.record_response_time(probe.sent_at, now);
                (self.doublings, self.unanswered_writes, self.timed_write_at) = (0, 0, None);
            }
            (FrameKind::Response, _) => {
                if let Some(sent_at) = self.timed_write_at.take() {
                    self.record_response_time(sent_at, now);
                }
                (self.doublings, self.unanswered_writes) = (0, self.unanswered_writes.saturating_sub(1));
            }
            (FrameKind::Pong, None) | (FrameKind::Other, _) => {}
        }
    }

    /// When [`Self::poll`] is due. A client without pending requests sends a ping after receiving nothing for
    /// `idle`.
    pub fn due_at(&self, idle: Micros) -> Micros {
        match self.pending_ping {
            Some(probe) => probe.next_at,
            None if self.unanswered_writes > 0 => self.silent_since + self.delay(),
            None => self.silent_since.saturating_add(idle),
        }
    }

    /// The action that is due, if any.
    pub fn poll(&mut self, idle: Micros, now: Micros) -> Option<Action> {
        if now < self.due_at(idle) {
            return None;
        }
        let delay = self.delay();
        let Some(probe) = &mut self.pending_ping else {
            self.pending_ping = Some(PendingPing { sent_at: now, next_at: now + delay, tries: 0 });
            return Some(Action::Ping);
        };
        probe.next_at = now + delay;
        probe.tries += 1;
        self.doublings = (self.doublings + 1).min(DOUBLINGS_MAX);
        if probe.tries > SECOND_CONNECTION_TRIES_MAX {
            return Some(Action::GiveUp);
        }
        self.try_spend_budget(now).then_some(Action::OpenSecond)
    }

    /// Takes one connection from the budget; false if it is exhausted.
    pub fn try_spend_budget(&mut self, now: Micros) -> bool {
        let refilled_at = self.budget_full_at.max(now) + BUDGET_REFILL_INTERVAL;
        let is_allowed = refilled_at - now <= CONNECTION_BURST_MAX * BUDGET_REFILL_INTERVAL;
        if is_allowed {
            self.budget_full_at = refilled_at;
        }
        is_allowed
    }

    fn delay(&self) -> Micros {
        let base = (RESPONSE_TIME_FACTOR * self.response_time).max(DELAY_MIN);
        ((base << self.doublings).min(DELAY_MAX) as f64 * self.jitter) as Micros
    }

    fn record_response_time(&mut self, began: Micros, now: Micros) {
        self.response_time = (3 * self.response_time + now.saturating_sub(began).min(DELAY_MAX)) / 4;
    }
}
