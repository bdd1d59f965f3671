//! Implements `Runtime` for one simulated process, with an adjustable clock offset, seeded randomness, and
//! tasks that end when it is killed.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::{Runtime, WallClock, oneshot, watch};
use parking_lot::Mutex;

use super::{Rng, TaskGroup, World};

/// The initial wall-clock time in milliseconds, which is in 2026.
const START_TIME_MS: u64 = 1_770_000_000_000;

/// A process, from its start until it is killed.
pub struct Process {
    world: World,
    group: TaskGroup,
    /// Its wall-clock time at virtual time zero, in milliseconds.
    clock_base_ms: AtomicU64,
    wall_clock: Mutex<WallClock>,
    rng: Rng,
    dead: watch::Sender<bool>,
}

impl Process {
    /// Creates a process in its own task group, with a clock that is `offset_ms` milliseconds fast.
    pub fn new(world: &World, group: TaskGroup, offset_ms: u64, rng: Rng) -> Arc<Self> {
        let dead = watch::channel(false).0;
        let system = START_TIME_MS + offset_ms + world.now() / 1_000_000;
        let wall_clock = Mutex::new(WallClock::new(Time(system), world.now()));
        let clock = AtomicU64::new(START_TIME_MS + offset_ms);
        Arc::new(Self { world: world.clone(), group, clock_base_ms: clock, wall_clock, rng, dead })
    }

    /// Sets the clock's offset, in milliseconds.
    pub fn set_clock_offset(&self, offset_ms: u64) {
        self.clock_base_ms.store(START_TIME_MS + offset_ms, Ordering::Relaxed);
    }

    /// Drops all its tasks.
    pub fn kill(&self) {
        self.dead.send_replace(true);
        self.world.kill(self.group);
    }

    /// Whether it was killed or has exited.
    pub fn is_dead(&self) -> bool {
        *self.dead.borrow()
    }

    /// Runs a future in this process. Returns `None` if the process dies first.
    pub async fn run_inside<T: Send + 'static>(
        &self,
        act: impl Future<Output = T> + Send + 'static,
    ) -> Option<T> {
        if self.is_dead() {
            return None;
        }
        let (done, result) = oneshot::channel();
        self.world.spawn(self.group, async move {
            // The caller may have been canceled.
            let _ = done.send(act.await);
        });
        result.await.ok()
    }
}

impl Runtime for Process {
    fn now(&self) -> Time {
        let ticks = self.world.now();
        let system = self.clock_base_ms.load(Ordering::Relaxed) + ticks / 1_000_000;
        self.wall_clock.lock().read(Time(system), ticks)
    }

    fn monotonic_nanos(&self) -> u64 {
        self.world.now()
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        if !self.is_dead() {
            self.world.spawn(self.group, task);
        }
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        Box::pin(self.world.sleep(wait))
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        self.spawn(Box::pin(async move { work() }));
    }

    fn terminate(&self, reason: &str) {
        self.world.trace_line(&format!("a process gives up: {reason}"));
        self.kill();
    }

    fn random(&self) -> u128 {
        (u128::from(self.rng.next_u64()) << 64) | u128::from(self.rng.next_u64())
    }
}
