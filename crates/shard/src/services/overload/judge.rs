//! Decides from waiting times which work a node accepts. It is pure: the caller supplies the time.
//!
//! An *operation* is a journal write, or a read that a client waits for. It lasts until its worker handles the
//! result. Requests that wait for a CPU are no operations yet, so a *probe* task queues behind them: its wait,
//! and the operations that begin meanwhile, are added.
//!
//! Operations that are slow do not prove an overload, because the store may be slow at any load. The node is
//! overloaded if they complete, take twice as long as when they became slow, and still pile up. It first lets
//! the queue drain, which shows the wait without one. It then compares each request's expected wait, which is
//! the backlog divided by the throughput, with a limit. Every admitted request raises that wait at once, so the
//! node does not alternate between all and nothing.

use std::time::Duration;

/// The shortest period over which waits are averaged. Only a completion ends it, so a stall is one sample.
const SAMPLE_PERIOD_MIN: Duration = Duration::from_millis(100);
/// A longer sample was mostly idle or stalled, and says little about the throughput.
const SAMPLE_PERIOD_MAX: Duration = Duration::from_millis(500);
const PROBE_INTERVAL_MIN: Duration = Duration::from_millis(20);
const QUEUE_WAIT_MIN: Duration = Duration::from_millis(40);
/// The slow samples that set the baseline. The first may include operations from before the slowdown.
const BASELINE_SAMPLES: u32 = 2;
/// Consecutive samples at twice the baseline that prove a queue.
const QUEUE_CONFIRMATIONS: u32 = 3;
/// So few operations do not delay each other, and nothing is rejected.
const BACKLOG_SMALL: u32 = 16;
/// The smallest backlog that pauses background jobs.
const BACKLOG_CROWDED: u32 = 64;
/// The smallest backlog that starts the rejections. A busy machine slows a few clients, but piles up nothing.
const BACKLOG_OVERLOADED: u32 = 256;
/// For how long that backlog may be a burst, which passes by itself.
const BURST_DURATION_MAX: Duration = Duration::from_secs(2);
/// With that backlog, a longer wait starts the rejections at once. It is half the objective for a send.
const BURST_WAIT_MAX: Duration = Duration::from_millis(250);
/// For how long a takeover has the room of new conversations.
const TAKEOVER_PRIORITY_FOR: Duration = Duration::from_secs(1);
/// How long a state lasts after its last evidence.
const STATE_HELD_FOR: Duration = Duration::from_secs(5);
/// How much longer than a new conversation a running one may have to wait.
const RUNNING_WAIT_MARGIN: Duration = Duration::from_secs(1);
/// How long rejecting new conversations gets to work before running ones are rejected.
const RUNNING_GRACE: Duration = Duration::from_secs(3);

/// What a request is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestClass {
    /// A new conversation, or a channel's event, which its provider or mailbox keeps.
    New,
    /// A change to a running conversation.
    Running,
}

/// The operations that completed since `began`.
#[derive(Debug, Default)]
struct Sample {
    began: Duration,
    count: u32,
    total_wait: Duration,
}

/// What a probe found in the queue for the CPU.
#[derive(Clone, Copy, Debug, Default)]
struct CpuQueue {
    wait: Duration,
    backlog: u32,
}

/// A node's backlog and recent waits. Times are durations since the process started.
#[derive(Debug, Default)]
pub struct LoadEstimator {
    backlog: u32,
    sample: Sample,
    probe_began: Duration,
    /// The operations that began since, while the probe is waiting.
    probe_backlog: Option<u32>,
    cpu: CpuQueue,
    cpu_known_until: Duration,
    /// Decaying sums of the completions and of the time that they took.
    completion_sum: u32,
    elapsed_sum: Duration,
    /// The wait that is not caused by a queue.
    baseline_wait: Duration,
    slow_samples: u32,
    queued_samples: u32,
    /// The smallest backlog of the queued samples.
    min_backlog: u32,
    /// For how long the backlog has been large enough for rejections.
    overloaded_for: Duration,
    crowded_until: Duration,
    overloaded_since: Duration,
    overloaded_until: Duration,
    draining_until: Duration,
    takeover_until: Duration,
}

impl LoadEstimator {
    /// Records the start of an operation.
    pub fn begin_operation(&mut self) {
        self.backlog += 1;
        self.probe_backlog = self.probe_backlog.map(|backlog| backlog.saturating_add(1));
    }

    /// Whether the caller must queue a task that calls [`Self::end_probe`].
    pub fn begin_probe(&mut self, now: Duration) -> bool {
        let is_due = self.probe_backlog.is_none() && now >= self.probe_began + PROBE_INTERVAL_MIN;
        if is_due {
            (self.probe_began, self.probe_backlog) = (now, Some(0));
        }
        is_due
    }

    /// Records that the probe got a CPU.
    pub fn end_probe(&mut self, now: Duration) {
        let wait = now.saturating_sub(self.probe_began);
        self.cpu = CpuQueue { wait, backlog: self.probe_backlog.take().unwrap_or(0) };
        self.cpu_known_until = now + SAMPLE_PERIOD_MIN;
    }

    /// The last probe's result, unless the node has been idle since.
    fn cpu_queue(&self, now: Duration) -> CpuQueue {
        let is_current = now < self.cpu_known_until
            || (self.probe_backlog.is_some() && self.probe_began < self.cpu_known_until);
        if is_current { self.cpu } else { CpuQueue::default() }
    }

    /// Records the end of an operation.
    pub fn end_operation(&mut self, began: Duration, now: Duration) {
        self.backlog -= 1;
        self.sample.count += 1;
        self.sample.total_wait += now.saturating_sub(began);
        if now >= self.sample.began + SAMPLE_PERIOD_MIN {
            let sample = std::mem::replace(&mut self.sample, Sample { began: now, ..Sample::default() });
            self.completion_sum = self.completion_sum * 3 / 4 + sample.count;
            let lasted = (now - sample.began).min(SAMPLE_PERIOD_MAX);
            self.elapsed_sum = self.elapsed_sum * 3 / 4 + lasted;
            let cpu = self.cpu_queue(now);
            let backlog = self.backlog + cpu.backlog;
            self.overloaded_for =
                if backlog < BACKLOG_OVERLOADED { Duration::ZERO } else { self.overloaded_for + lasted };
            self.assess(sample.total_wait / sample.count + cpu.wait, backlog, now);
        }
    }

    fn assess(&mut self, wait: Duration, backlog: u32, now: Duration) {
        let is_overloaded = now < self.overloaded_until;
        self.slow_samples = if wait > QUEUE_WAIT_MIN { self.slow_samples.saturating_add(1) } else { 0 };
        let ceiling = match is_overloaded {
            false if self.slow_samples <= BASELINE_SAMPLES => wait,
            // The store itself has become slower.
            _ if backlog <= BACKLOG_SMALL => self.baseline_wait * 5 / 4,
            _ => self.baseline_wait,
        };
        self.baseline_wait = wait.min(ceiling).max(QUEUE_WAIT_MIN);
        if backlog <= BACKLOG_SMALL || wait <= QUEUE_WAIT_MIN {
            self.draining_until = now;
        }
        if wait < self.baseline_wait * 2 {
            self.queued_samples = 0;
            return;
        }
        let min_backlog = if self.queued_samples == 0 { u32::MAX } else { self.min_backlog };
        self.min_backlog = min_backlog.min(backlog);
        self.queued_samples = self.queued_samples.saturating_add(1);
        if self.queued_samples < QUEUE_CONFIRMATIONS || backlog < BACKLOG_CROWDED {
            return;
        }
        self.crowded_until = now + STATE_HELD_FOR;
        let is_burst = backlog < BACKLOG_OVERLOADED
            || (self.overloaded_for < BURST_DURATION_MAX && wait <= BURST_WAIT_MAX);
        if !is_overloaded && !is_burst && backlog >= self.min_backlog * 3 / 2 {
            (self.overloaded_since, self.overloaded_until) = (now, now + STATE_HELD_FOR);
            self.draining_until = now + STATE_HELD_FOR;
        }
    }

    /// Records that this node takes over a failed node's shards. Their conversations need many reads in sequence.
    pub fn begin_takeover(&mut self, now: Duration) {
        if now < self.overloaded_until {
            self.takeover_until = now + TAKEOVER_PRIORITY_FOR;
        }
    }

    /// Whether background jobs pause, and conversations take turns.
    #[must_use]
    pub fn is_crowded(&self, now: Duration) -> bool {
        now < self.crowded_until.max(self.overloaded_until)
    }

    /// Whether to accept a request. A rejection prolongs the overload.
    pub fn admits(&mut self, class: RequestClass, now: Duration) -> bool {
        if class == RequestClass::New && now < self.takeover_until {
            return false;
        }
        let mut cpu = self.cpu_queue(now);
        if let Some(backlog) = self.probe_backlog {
            cpu.wait = cpu.wait.max(now.saturating_sub(self.probe_began));
            cpu.backlog = cpu.backlog.max(backlog);
        }
        if now >= self.overloaded_until || self.backlog + cpu.backlog <= BACKLOG_SMALL {
            return true;
        }
        let limit = match class {
            RequestClass::New if now < self.draining_until => Duration::ZERO,
            RequestClass::New => self.baseline_wait * 3 / 2,
            RequestClass::Running if now < self.overloaded_since + RUNNING_GRACE => return true,
            RequestClass::Running => self.baseline_wait * 3 / 2 + RUNNING_WAIT_MARGIN,
        };
        let is_admitted = self.elapsed_sum * self.backlog / self.completion_sum.max(1) + cpu.wait <= limit;
        if !is_admitted {
            self.overloaded_until = now + STATE_HELD_FOR;
        }
        is_admitted
    }
}
