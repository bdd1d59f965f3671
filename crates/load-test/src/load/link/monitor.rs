//! Applies the [`Watchdog`] to a client's connection: waits for frames, pings, and races a second connection
//! against a silent first one. After switching connections, the caller resends its unacknowledged writes.

use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{BoxFuture, OptionFuture};
use tokio::time::Sleep;

use super::super::part::micros;
use super::super::run::{Counts, Run};
use super::watchdog::{Action, FrameKind, Watchdog};
use super::wire::Frame;
use super::{ConnectFailure, Connection, ReadOutcome};
use crate::clock::Clock;
use crate::history::Micros;

pub(in super::super) type Connecting<C> = BoxFuture<'static, Result<C, ConnectFailure>>;

/// Why [`Monitor::next`] returned.
pub(in super::super) enum MonitorEvent<C> {
    Read(ReadOutcome),
    /// The caller should check its timers.
    Timer,
    /// Connect to the address at this offset from the current one, and pass the attempt to [`Monitor::race`].
    OpenSecond(usize),
    /// The second connection opened while the first was still unresponsive. Holds the second connection and
    /// the offset of its address.
    Moved(C, usize),
}

struct SecondConnection<C> {
    connecting: Connecting<C>,
    offset: usize,
    began: Micros,
}

/// Watches the connections of one client.
pub(in super::super) struct Monitor<C> {
    run: Arc<Run>,
    watchdog: Watchdog,
    address_count: usize,
    second: Option<SecondConnection<C>>,
    /// The number of attempts to open a second connection since the current connection opened.
    second_attempts: usize,
    /// A running timer is never postponed, only moved earlier. This avoids resetting it for every received
    /// frame.
    timer: Pin<Box<Sleep>>,
    timer_at: Option<Micros>,
}

impl<C: Connection> Monitor<C> {
    /// Creates a monitor for a client that knows the given number of addresses.
    pub fn new(run: &Arc<Run>, address_count: usize) -> Self {
        Self {
            run: Arc::clone(run),
            watchdog: Watchdog::new(run.random_up_to(Duration::from_secs(1)).as_secs_f64()),
            address_count,
            second: None,
            second_attempts: 0,
            timer: Box::pin(Clock::timer(Duration::ZERO)),
            timer_at: None,
        }
    }

    /// Records that the client switched to a new connection, which it began to open at `began`.
    pub fn on_connected(&mut self, began: Micros) {
        (self.second, self.second_attempts) = (None, 0);
        self.watchdog.on_connected(began, self.run.now());
    }

    /// The connection is lost. Returns whether the rate limit on new connections allows a reconnect without
    /// backoff.
    pub fn on_lost(&mut self) -> bool {
        self.second = None;
        self.watchdog.try_spend_budget(self.run.now())
    }

    /// A frame arrived on the first connection, so a second one is not needed.
    pub fn on_frame(&mut self, frame: &Frame<'_>) {
        let kind = if frame.ack.is_some() || frame.refused.is_some() {
            FrameKind::Response
        } else if frame.pong.is_some() {
            FrameKind::Pong
        } else {
            FrameKind::Other
        };
        self.second = None;
        self.watchdog.on_received(kind, self.run.now());
    }

    /// Registers the connection attempt that [`MonitorEvent::OpenSecond`] requested.
    pub fn race(&mut self, connecting: Connecting<C>, offset: usize) {
        Counts::increment(&self.run.counts.second_opened);
        self.second = Some(SecondConnection { connecting, offset, began: self.run.now() });
    }

    /// Waits for a frame, for at most `wait`. A client without pending requests sends a ping after receiving
    /// nothing for `idle`.
    pub async fn next(&mut self, link: &mut C, wait: Duration, idle: Duration) -> MonitorEvent<C> {
        let now = self.run.now();
        let idle = micros(idle);
        for _ in 0..link.take_write_count() {
            self.watchdog.on_written(now);
        }
        let at = self.watchdog.due_at(idle).min(now + micros(wait));
        if self.timer_at.is_none_or(|running| at < running) {
            self.timer.set(Clock::timer(Duration::from_micros(at.saturating_sub(now))));
            self.timer_at = Some(at);
        }
        let is_racing = self.second.is_some();
        let second = OptionFuture::from(self.second.as_mut().map(|second| &mut second.connecting));
        // Check for frames first. After this process stalls, the timer and the response may both be ready.
        tokio::select! {
            biased;
            got = link.next() => MonitorEvent::Read(got),
            Some(opened) = second, if is_racing => self.on_second_opened(opened),
            () = &mut self.timer => self.on_timer(link, idle),
        }
    }

    /// Handles the result of opening a second connection. After a failure, the watchdog decides when to try
    /// again.
    fn on_second_opened(&mut self, opened: Result<C, ConnectFailure>) -> MonitorEvent<C> {
        let (Some(second), Ok(link)) = (self.second.take(), opened) else { return MonitorEvent::Timer };
        Counts::increment(&self.run.counts.second_used);
        self.on_connected(second.began);
        MonitorEvent::Moved(link, second.offset)
    }

    fn on_timer(&mut self, link: &mut C, idle: Micros) -> MonitorEvent<C> {
        self.timer_at = None;
        match self.watchdog.poll(idle, self.run.now()) {
            None => MonitorEvent::Timer,
            Some(Action::Ping) => {
                link.ping();
                MonitorEvent::Timer
            }
            Some(Action::OpenSecond) => {
                // Rotate through the other addresses. If there is only one address, use it again.
                let offset = 1 + self.second_attempts % self.address_count.saturating_sub(1).max(1);
                self.second_attempts += 1;
                MonitorEvent::OpenSecond(offset)
            }
            Some(Action::GiveUp) => MonitorEvent::Read(ReadOutcome::Lost),
        }
    }
}
