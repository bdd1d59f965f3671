//! A runtime on Tokio's paused clock, behind the feature `test-util`.

use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicU64, AtomicUsize};
use std::time::Duration;

use holdfast_base::types::Time;

use crate::Runtime;

type BoxFuture<T> = std::pin::Pin<Box<dyn Future<Output = T> + Send>>;

/// Its random numbers are the same in every run.
pub struct PausedClock {
    origin: tokio::time::Instant,
    /// The time of day at `origin`.
    origin_unix_ms: AtomicU64,
    is_fixed: bool,
    random_counter: AtomicU64,
    timer_count: AtomicUsize,
}

impl PausedClock {
    /// A clock that shows `start` now.
    pub fn starting_at(start: Time) -> Arc<Self> {
        Self::new(start, false)
    }

    /// A clock whose time of day stays at `start` while its timers run.
    pub fn fixed(start: Time) -> Arc<Self> {
        Self::new(start, true)
    }

    fn new(start: Time, is_fixed: bool) -> Arc<Self> {
        Arc::new(Self {
            origin: tokio::time::Instant::now(),
            origin_unix_ms: AtomicU64::new(start.0),
            is_fixed,
            random_counter: AtomicU64::new(1),
            timer_count: AtomicUsize::new(0),
        })
    }

    /// Sets the time of day, forward or back, without running any timer.
    pub fn set(&self, now: Time) {
        self.origin_unix_ms.store(now.0 - self.elapsed_millis(), SeqCst);
    }

    /// How many timers have been set.
    pub fn timer_count(&self) -> usize {
        self.timer_count.load(SeqCst)
    }

    fn elapsed_millis(&self) -> u64 {
        if self.is_fixed { 0 } else { self.monotonic_nanos() / 1_000_000 }
    }

    /// Sets the time of day forward without running the timers in between.
    pub fn skip_ms(&self, millis: u64) {
        self.origin_unix_ms.fetch_add(millis, SeqCst);
    }

    /// Lets simulated time pass until the condition holds, for at most ten minutes.
    pub async fn wait_until(&self, description: &str, mut condition: impl AsyncFnMut() -> bool) {
        assert!(!self.is_fixed, "a fixed clock never reaches the deadline");
        let deadline = self.now().plus(600_000);
        while !condition().await {
            assert!(self.now() < deadline, "timed out waiting for {description}");
            self.sleep(Duration::from_millis(500)).await;
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "this is the runtime")]
impl Runtime for PausedClock {
    fn now(&self) -> Time {
        Time(self.origin_unix_ms.load(SeqCst)).plus(self.elapsed_millis())
    }

    fn monotonic_nanos(&self) -> u64 {
        self.origin.elapsed().as_nanos() as u64
    }

    fn spawn(&self, task: BoxFuture<()>) {
        tokio::spawn(task);
    }

    fn sleep(&self, wait: Duration) -> BoxFuture<()> {
        self.timer_count.fetch_add(1, SeqCst);
        Box::pin(tokio::time::sleep(wait))
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        work();
    }

    fn terminate(&self, reason: &str) {
        panic!("the node gave up: {reason}");
    }

    fn random(&self) -> u128 {
        u128::from(self.random_counter.fetch_add(1, SeqCst))
            .wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
    }
}
