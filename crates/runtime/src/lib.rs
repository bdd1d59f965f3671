//! Workers, journals and the API use only [`Runtime`] for time, randomness, tasks and sleeping, so that a
//! whole cluster can run in one deterministic simulation.

mod backoff;
#[cfg(any(test, feature = "test-util"))]
pub mod paused;

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::Time;
use parking_lot::Mutex;
pub use tokio::sync::{mpsc, oneshot, watch};

pub use self::backoff::Backoff;

/// The exit code after an unrecoverable internal failure.
pub const EXIT_UNRECOVERABLE: i32 = 71;

/// Provides tasks, clocks and random numbers.
pub trait Runtime: Send + Sync + 'static {
    /// The wall-clock time, which [`WallClock`] derives from the system clock. This time may jump forward or
    /// back, so use [`SteadyClock`] for timeouts and durations.
    fn now(&self) -> Time;

    /// Like [`Self::now`], minus any recent forward jumps of the system clock. Token expiry is checked
    /// against this time, so that such a jump does not expire valid tokens.
    fn now_without_jumps(&self) -> Time {
        self.now()
    }

    /// Nanoseconds since this runtime started. The value never decreases.
    fn monotonic_nanos(&self) -> u64;

    /// Starts a task. By default, a shutdown does not wait for the task.
    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>);

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>>;

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>);

    /// Terminates this node. Call this method when the node has lost in-memory state and cannot continue
    /// safely (see F7 in `docs/protocol.md`). Restarting the node is safe, because startup depends only on
    /// stored data.
    fn terminate(&self, why: &str);

    /// The number of CPUs that the process may use; 2 in a simulation.
    fn processors(&self) -> usize {
        2
    }

    /// 128 random bits: cryptographically secure in production, and reproducible in a simulation.
    fn random(&self) -> u128;
}

/// A wall clock that advances with the monotonic clock. A step is a jump of the system clock. This clock
/// adopts a step only after the step has persisted for a while. A brief glitch is therefore ignored, and a
/// lasting correction is followed.
#[derive(Debug)]
pub struct WallClock {
    /// Milliseconds by which the wall clock is ahead of the monotonic clock.
    offset_ms: i64,
    /// A step of the system clock that is not adopted yet: the new offset, and the monotonic time in
    /// milliseconds at which the step was first seen.
    pending_step: Option<(i64, u64)>,
    /// The sum of the recent forward steps, and the monotonic time of the last step, both in milliseconds.
    forward_steps: (i64, u64),
}

impl WallClock {
    /// Starts at the system clock's time. `monotonic_nanos` is the monotonic clock in nanoseconds.
    #[must_use]
    pub fn new(system: Time, monotonic_nanos: u64) -> Self {
        Self {
            offset_ms: system.ahead_of(Time(monotonic_nanos / NANOS_PER_MS)),
            pending_step: None,
            forward_steps: (0, 0),
        }
    }

    /// The wall-clock time, given the current readings of both clocks.
    pub fn read(&mut self, system: Time, monotonic_nanos: u64) -> Time {
        let millis = monotonic_nanos / NANOS_PER_MS;
        let offset_ms = system.ahead_of(Time(millis));
        let is_near = |other: i64| offset_ms.abs_diff(other) <= limits::CLOCK_TOLERANCE_MS;
        match self.pending_step {
            _ if is_near(self.offset_ms) => self.pending_step = None,
            Some((other, since)) if is_near(other) => {
                if millis.saturating_sub(since) >= limits::CLOCK_JUMP_CONFIRM_MS {
                    let earlier_steps = if self.stepped_recently(millis) { self.forward_steps.0 } else { 0 };
                    self.forward_steps = ((earlier_steps + offset_ms - self.offset_ms).max(0), millis);
                    self.offset_ms = offset_ms;
                    self.pending_step = None;
                }
            }
            _ => self.pending_step = Some((offset_ms, millis)),
        }
        Time(millis).shifted(self.offset_ms)
    }

    /// Like [`Self::read`], but subtracts the forward steps that were adopted within the last
    /// [`limits::CLOCK_JUMP_GRACE_MS`] milliseconds.
    pub fn now_without_jumps(&mut self, system: Time, monotonic_nanos: u64) -> Time {
        let now = self.read(system, monotonic_nanos);
        if self.stepped_recently(monotonic_nanos / NANOS_PER_MS) {
            now.shifted(-self.forward_steps.0)
        } else {
            now
        }
    }

    const fn stepped_recently(&self, millis: u64) -> bool {
        millis.saturating_sub(self.forward_steps.1) < limits::CLOCK_JUMP_GRACE_MS
    }
}

const NANOS_PER_MS: u64 = 1_000_000;

/// A clock that starts at the wall-clock time, and ignores all later steps of the system clock.
#[derive(Clone)]
pub struct SteadyClock {
    runtime: Arc<dyn Runtime>,
    offset_ms: i64,
}

impl SteadyClock {
    /// Starts at the current wall-clock time.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Self {
        let offset_ms = runtime.now().ahead_of(Time(runtime.monotonic_nanos() / NANOS_PER_MS));
        Self { runtime, offset_ms }
    }

    /// The current time by this clock.
    #[must_use]
    pub fn now(&self) -> Time {
        Time(self.runtime.monotonic_nanos() / NANOS_PER_MS).shifted(self.offset_ms)
    }
}

/// Reads the system clock.
#[must_use]
#[expect(clippy::disallowed_methods, reason = "only the runtime may use the real clocks and tasks")]
pub fn system_clock() -> Time {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    Time(since.map_or(0, |d| u64::try_from(d.as_millis()).unwrap_or(u64::MAX)))
}

/// The production runtime: Tokio, the system clock and the operating system's random source.
#[derive(Debug)]
pub struct SystemRuntime {
    started_at: std::time::Instant,
    system_clock: fn() -> Time,
    wall_clock: Mutex<WallClock>,
}

impl SystemRuntime {
    /// Creates the runtime of this process. Call this function from within Tokio.
    #[must_use]
    pub fn start() -> Arc<dyn Runtime> {
        Self::with_clock(system_clock)
    }

    /// A runtime that reads `clock` instead of the system clock.
    #[must_use]
    #[expect(clippy::disallowed_methods, reason = "only the runtime may use the real clocks and tasks")]
    pub fn with_clock(clock: fn() -> Time) -> Arc<dyn Runtime> {
        let wall_clock = Mutex::new(WallClock::new(clock(), 0));
        Arc::new(Self { started_at: std::time::Instant::now(), system_clock: clock, wall_clock })
    }
}

#[expect(clippy::disallowed_methods, reason = "only the runtime may use the real clocks and tasks")]
impl Runtime for SystemRuntime {
    fn now(&self) -> Time {
        self.wall_clock.lock().read((self.system_clock)(), self.monotonic_nanos())
    }

    fn now_without_jumps(&self) -> Time {
        self.wall_clock.lock().now_without_jumps((self.system_clock)(), self.monotonic_nanos())
    }

    fn monotonic_nanos(&self) -> u64 {
        u64::try_from(self.started_at.elapsed().as_nanos()).unwrap_or(u64::MAX)
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        tokio::spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        Box::pin(tokio::time::sleep(wait))
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        tokio::task::spawn_blocking(work);
    }

    fn terminate(&self, why: &str) {
        tracing::error!(why, "unrecoverable internal failure; restart the node");
        std::process::exit(EXIT_UNRECOVERABLE);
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

    /// Reads the clock at each of these seconds, while the system clock is offset by the given milliseconds
    /// (`offset_ms`). Returns the last results of `read` and `now_without_jumps`.
    fn read_each_second(
        wall_clock: &mut WallClock,
        seconds: std::ops::Range<u64>,
        offset_ms: i64,
    ) -> (Time, Time) {
        let mut last = (Time(0), Time(0));
        for second in seconds {
            let system = Time(START + second * 1_000).shifted(offset_ms);
            let monotonic_nanos = second * 1_000 * NANOS_PER_MS;
            last = (
                wall_clock.read(system, monotonic_nanos),
                wall_clock.now_without_jumps(system, monotonic_nanos),
            );
        }
        last
    }

    #[test]
    fn a_brief_clock_step_is_ignored_and_a_lasting_one_is_adopted() {
        for by in [HOUR, -HOUR, 24 * HOUR] {
            let mut wall_clock = WallClock::new(Time(START), 0);
            assert_eq!(read_each_second(&mut wall_clock, 0..10, 0).0, Time(START + 9_000));
            assert_eq!(read_each_second(&mut wall_clock, 10..14, by).0, Time(START + 13_000));
            assert_eq!(read_each_second(&mut wall_clock, 14..20, 0).0, Time(START + 19_000));
            let (now, without_jumps) = read_each_second(&mut wall_clock, 20..40, by);
            assert_eq!(now, Time(START + 39_000).shifted(by), "a lasting step must be adopted");
            assert_eq!(
                without_jumps,
                Time(START + 39_000).shifted(by.min(0)),
                "`patient` must ignore a forward step"
            );
        }
    }

    #[test]
    fn clock_drift_is_followed_in_small_steps() {
        let mut wall_clock = WallClock::new(Time(START), 0);
        for second in 0..100_000 {
            let system = Time(START + second * 1_001);
            let apart = wall_clock.read(system, second * 1_000 * NANOS_PER_MS).0.abs_diff(system.0);
            assert!(apart <= 2 * limits::CLOCK_TOLERANCE_MS, "{apart} ms after {second} s");
        }
    }
}
