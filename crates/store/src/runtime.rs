//! The one door to clocks, chance, tasks and waiting. Shard, journal and door reach the world only through [`Runtime`],
//! so that a whole cluster can run inside one deterministic simulation. Never decides anything.

#[cfg(any(test, feature = "test-util"))]
pub mod paused;

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
pub use tokio::sync::{mpsc, oneshot, watch};

use crate::limits;
use crate::types::Time;

/// The exit code of a node that gave up.
pub const EXIT_GAVE_UP: i32 = 71;

/// What runs tasks, tells the time and rolls dice.
pub trait Runtime: Send + Sync + 'static {
    /// The time of day, as [`TimeOfDay`] makes it from the system's clock. It may be set forward or back: for what lasts there is
    /// [`Steady`].
    fn now(&self) -> Time;

    /// The time of day without what it was set forward lately: what was good before is good still.
    fn patient(&self) -> Time {
        self.now()
    }

    /// A clock for durations only: nanoseconds since this runtime began, never backward.
    fn monotonic(&self) -> u64;

    /// Runs a task until it ends; a stop of the process does not wait for it unless its owner does.
    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>);

    /// Ends after `wait`.
    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>>;

    /// Runs work that blocks on a thread of its own.
    fn beside(&self, work: Box<dyn FnOnce() + Send + 'static>);

    /// Ends this node's life: it has lost something that it must not go on without (protocol trace F7). Its successor takes
    /// a new generation and knows nothing of the old one's memory.
    fn give_up(&self, why: &str);

    /// How many processors the process may use; two in a simulation.
    fn processors(&self) -> usize {
        2
    }

    /// 128 random bits; secret-grade on a real machine, reproducible in a simulation.
    fn random(&self) -> u128;
}

/// The time of day of a process, made from two clocks: it goes on with the one that nobody sets, and follows the system's clock when that says
/// something else for a while. So a clock that is set wrong for a moment is not heeded, and one that is set right is.
#[derive(Debug)]
pub struct TimeOfDay {
    /// By how much the time of day is ahead of the ticks.
    ahead: i64,
    /// What else the system's clock says, and since when, in milliseconds of the ticks.
    doubt: Option<(i64, u64)>,
    /// By how much it was set forward lately, and when.
    forward: (i64, u64),
}

impl TimeOfDay {
    /// Begins with what the system's clock says; nanoseconds for ticks.
    #[must_use]
    pub fn new(system: Time, ticks: u64) -> Self {
        Self { ahead: system.ahead_of(Time(ticks / NANOS)), doubt: None, forward: (0, 0) }
    }

    /// The time of day, when the system's clock says this.
    pub fn read(&mut self, system: Time, ticks: u64) -> Time {
        let millis = ticks / NANOS;
        let ahead = system.ahead_of(Time(millis));
        let is_near = |other: i64| ahead.abs_diff(other) <= limits::CLOCK_NEAR;
        match self.doubt {
            _ if is_near(self.ahead) => self.doubt = None,
            Some((other, since)) if is_near(other) => {
                if millis.saturating_sub(since) >= limits::CLOCK_BELIEVED {
                    let lately = if self.is_lately(millis) { self.forward.0 } else { 0 };
                    self.forward = ((lately + ahead - self.ahead).max(0), millis);
                    (self.ahead, self.doubt) = (ahead, None);
                }
            }
            _ => self.doubt = Some((ahead, millis)),
        }
        Time(millis).moved(self.ahead)
    }

    /// The same without what it was set forward in the last days.
    pub fn patient(&mut self, system: Time, ticks: u64) -> Time {
        let now = self.read(system, ticks);
        if self.is_lately(ticks / NANOS) { now.moved(-self.forward.0) } else { now }
    }

    const fn is_lately(&self, millis: u64) -> bool {
        millis.saturating_sub(self.forward.1) < limits::CLOCK_PATIENCE
    }
}

/// Nanoseconds of a millisecond.
const NANOS: u64 = 1_000_000;

/// Time for what lasts: it agreed with the time of day when it was made, and goes on at one pace whatever is set since.
#[derive(Clone)]
pub struct Steady {
    runtime: Arc<dyn Runtime>,
    ahead: i64,
}

impl Steady {
    /// Begins now.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Self {
        let ahead = runtime.now().ahead_of(Time(runtime.monotonic() / NANOS));
        Self { runtime, ahead }
    }

    /// Its time.
    #[must_use]
    pub fn now(&self) -> Time {
        Time(self.runtime.monotonic() / NANOS).moved(self.ahead)
    }
}

/// Reads the system clock.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "only the runtime may call this")]
pub fn system_clock() -> Time {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    Time(since.map_or(0, |d| u64::try_from(d.as_millis()).unwrap_or(u64::MAX)))
}

/// The runtime of a real process: tokio, the system clock, the system's random source.
#[derive(Debug)]
pub struct Real {
    began: std::time::Instant,
    clock: fn() -> Time,
    day: Mutex<TimeOfDay>,
}

impl Real {
    /// The runtime of this process; call from within tokio.
    #[must_use]
    pub fn start() -> Arc<dyn Runtime> {
        Self::with_clock(system_clock)
    }

    /// A runtime that reads `clock` instead of the system clock.
    #[must_use]
    #[expect(clippy::disallowed_methods, reason = "only the runtime may call this")]
    pub fn with_clock(clock: fn() -> Time) -> Arc<dyn Runtime> {
        let day = Mutex::new(TimeOfDay::new(clock(), 0));
        Arc::new(Self { began: std::time::Instant::now(), clock, day })
    }
}

#[expect(clippy::disallowed_methods, reason = "only the runtime may call this")]
impl Runtime for Real {
    fn now(&self) -> Time {
        self.day.lock().read((self.clock)(), self.monotonic())
    }

    fn patient(&self) -> Time {
        self.day.lock().patient((self.clock)(), self.monotonic())
    }

    fn monotonic(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_nanos()).unwrap_or(u64::MAX)
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        tokio::spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        Box::pin(tokio::time::sleep(wait))
    }

    fn beside(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        tokio::task::spawn_blocking(work);
    }

    fn give_up(&self, why: &str) {
        tracing::error!(why, "unrecoverable internal failure; restart the node");
        std::process::exit(EXIT_GAVE_UP);
    }

    fn processors(&self) -> usize {
        std::thread::available_parallelism().map_or(1, usize::from)
    }

    fn random(&self) -> u128 {
        let mut bytes = [0; 16];
        getrandom::fill(&mut bytes).expect("the system's random source answers");
        u128::from_be_bytes(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: u64 = 1_770_000_000_000;
    const HOUR: i64 = 3_600_000;

    /// Reads the clock once a second while the system's clock is so much ahead, from one second to another.
    fn passes(day: &mut TimeOfDay, (from, to): (u64, u64), ahead: i64) -> (Time, Time) {
        let mut last = (Time(0), Time(0));
        for second in from..to {
            let (system, ticks) = (Time(START + second * 1_000).moved(ahead), second * 1_000 * NANOS);
            last = (day.read(system, ticks), day.patient(system, ticks));
        }
        last
    }

    #[test]
    fn a_clock_that_is_wrong_for_a_moment_is_not_heeded_and_one_that_is_set_right_is() {
        for by in [HOUR, -HOUR, 24 * HOUR] {
            let mut day = TimeOfDay::new(Time(START), 0);
            assert_eq!(passes(&mut day, (0, 10), 0).0, Time(START + 9_000));
            assert_eq!(passes(&mut day, (10, 14), by).0, Time(START + 13_000));
            assert_eq!(passes(&mut day, (14, 20), 0).0, Time(START + 19_000));
            let (now, patient) = passes(&mut day, (20, 40), by);
            assert_eq!(now, Time(START + 39_000).moved(by), "it has stayed so");
            assert_eq!(patient, Time(START + 39_000).moved(by.min(0)), "tokens are good as long as before");
        }
    }

    #[test]
    fn a_drift_is_followed_without_a_leap() {
        let mut day = TimeOfDay::new(Time(START), 0);
        for second in 0..100_000 {
            let system = Time(START + second * 1_001);
            let apart = day.read(system, second * 1_000 * NANOS).0.abs_diff(system.0);
            assert!(apart <= 2 * limits::CLOCK_NEAR, "{apart} ms after {second} s");
        }
    }
}
