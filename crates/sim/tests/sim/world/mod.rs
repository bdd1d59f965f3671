//! A deterministic single-threaded executor with virtual time. The seed decides the order of ready tasks, so
//! a given seed always produces the same run and the same trace hash.

mod gate;
pub mod process;
pub mod rng;
mod sleep;
mod trace;

use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;

use parking_lot::Mutex;

pub use self::gate::Gate;
pub use self::rng::Rng;
pub use self::sleep::Sleep;
use self::trace::Trace;

/// The nanoseconds that each poll takes, so that time advances even while tasks keep waking each other.
const POLL_NANOS: u64 = 1_000;

const LIVELOCK_POLLS: u64 = 5_000_000;

type Task = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Tasks that are killed together, such as those of one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TaskGroup(pub u64);

/// The group that is never killed: clients, the network and the store.
pub const PERMANENT_GROUP: TaskGroup = TaskGroup(0);

/// A shared handle to the executor.
#[derive(Clone)]
pub struct World(Arc<Inner>);

struct Inner {
    state: Mutex<State>,
    ready: Arc<ReadyTasks>,
    rng: Rng,
}

#[derive(Default)]
struct State {
    now: u64,
    last_id: u64,
    /// Each task with its group. A task is `None` while it is being polled.
    tasks: BTreeMap<u64, (TaskGroup, Option<Task>)>,
    timers: BTreeMap<(u64, u64), Timer>,
    trace: Trace,
}

enum Timer {
    Wake(Waker),
    Callback(Box<dyn FnOnce() + Send>),
}

/// The woken tasks. It is a set, so that the order of wake-ups within one poll does not matter.
#[derive(Default)]
struct ReadyTasks(Mutex<BTreeSet<u64>>);

struct TaskWaker {
    ready: Arc<ReadyTasks>,
    task: u64,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        self.ready.0.lock().insert(self.task);
    }
}

impl World {
    /// Creates an executor whose scheduling is derived from `rng`.
    pub fn new(rng: &Rng) -> Self {
        let state = Mutex::default();
        let ready = Arc::default();
        Self(Arc::new(Inner { state, ready, rng: rng.fork() }))
    }

    /// The virtual time, in nanoseconds.
    pub fn now(&self) -> u64 {
        self.0.state.lock().now
    }

    /// Runs a task until it ends or its group is killed.
    pub fn spawn(&self, group: TaskGroup, task: impl Future<Output = ()> + Send + 'static) {
        let mut state = self.0.state.lock();
        state.last_id += 1;
        let number = state.last_id;
        state.tasks.insert(number, (group, Some(Box::pin(task))));
        drop(state);
        self.0.ready.0.lock().insert(number);
    }

    pub fn kill(&self, group: TaskGroup) {
        let mut state = self.0.state.lock();
        let dead: Vec<u64> =
            state.tasks.iter().filter(|(_, (of, _))| *of == group).map(|(task, _)| *task).collect();
        let dead: Vec<_> = dead.into_iter().filter_map(|task| state.tasks.remove(&task)).collect();
        drop(state);
        // Drop them outside the lock, because their destructors may use the executor.
        drop(dead);
    }

    /// Drops all tasks and timers, which breaks their reference cycles with the executor.
    pub fn shut_down(&self) {
        loop {
            let mut state = self.0.state.lock();
            let left = (std::mem::take(&mut state.tasks), std::mem::take(&mut state.timers));
            drop(state);
            // A destructor may have spawned further tasks.
            if left.0.is_empty() && left.1.is_empty() {
                return;
            }
        }
    }

    pub fn sleep(&self, wait: Duration) -> Sleep {
        Sleep::new(self.clone(), nanos(wait))
    }

    /// Runs a callback after `wait`, even if its caller has been killed.
    pub fn run_after(&self, wait: Duration, act: impl FnOnce() + Send + 'static) {
        let mut state = self.0.state.lock();
        state.last_id += 1;
        let at = (state.now + nanos(wait), state.last_id);
        state.timers.insert(at, Timer::Callback(Box::new(act)));
    }

    /// Adds a line to the trace and its hash.
    pub fn trace_line(&self, line: &str) {
        let mut state = self.0.state.lock();
        let now = state.now;
        state.trace.record_line(now, line);
    }

    /// The trace's hash, and the number of polls.
    pub fn trace_hash(&self) -> (u64, u64) {
        self.0.state.lock().trace.hash()
    }

    /// The latest lines of the trace, oldest first.
    pub fn trace_lines(&self) -> Vec<String> {
        self.0.state.lock().trace.lines()
    }

    /// Runs until the condition holds or `limit` of virtual time has passed. Returns whether it holds.
    pub fn run_until(&self, limit: Duration, condition: impl Fn() -> bool) -> bool {
        let end = self.now() + nanos(limit);
        while !condition() {
            if self.now() >= end || self.is_livelocked() || !self.step() {
                return condition();
            }
        }
        true
    }

    pub fn is_livelocked(&self) -> bool {
        self.trace_hash().1 > LIVELOCK_POLLS
    }

    /// Polls one task or fires the next timer. Returns false if there is neither.
    fn step(&self) -> bool {
        if self.is_timer_due() {
            return self.jump_to_timer();
        }
        match self.pick_ready_task() {
            Some(task) => {
                self.poll_task(task);
                true
            }
            None => self.jump_to_timer(),
        }
    }

    fn is_timer_due(&self) -> bool {
        let state = self.0.state.lock();
        state.timers.first_key_value().is_some_and(|((at, _), _)| *at <= state.now)
    }

    /// Picks a random ready task.
    fn pick_ready_task(&self) -> Option<u64> {
        let mut ready = self.0.ready.0.lock();
        let place = self.0.rng.index(ready.len());
        let task = ready.iter().nth(place).copied()?;
        ready.remove(&task);
        Some(task)
    }

    fn poll_task(&self, number: u64) {
        let mut state = self.0.state.lock();
        let Some(mut task) = state.tasks.get_mut(&number).and_then(|(_, task)| task.take()) else { return };
        state.now += POLL_NANOS;
        let now = state.now;
        state.trace.record_poll(now, number);
        drop(state);
        let waker = Waker::from(Arc::new(TaskWaker { ready: self.0.ready.clone(), task: number }));
        let done = task.as_mut().poll(&mut Context::from_waker(&waker));
        let mut state = self.0.state.lock();
        let gone = match (done, state.tasks.get_mut(&number)) {
            (Poll::Pending, Some((_, place))) => {
                *place = Some(task);
                None
            }
            // The task has finished, or has killed its own group.
            (Poll::Ready(()) | Poll::Pending, _) => Some((state.tasks.remove(&number), task)),
        };
        drop(state);
        drop(gone);
    }

    fn jump_to_timer(&self) -> bool {
        let mut state = self.0.state.lock();
        let Some(((at, _), timer)) = state.timers.pop_first() else { return false };
        state.now = state.now.max(at);
        drop(state);
        match timer {
            Timer::Wake(waker) => waker.wake(),
            Timer::Callback(act) => act(),
        }
        true
    }
}

fn nanos(wait: Duration) -> u64 {
    u64::try_from(wait.as_nanos()).unwrap_or(u64::MAX / 4).min(u64::MAX / 4)
}
