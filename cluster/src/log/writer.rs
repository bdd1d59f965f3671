//! The log's writer thread, which commits all queued changes with one sync. It never writes again after an
//! error, because a failed sync leaves the file in an unknown state.

use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::Receiver;
use std::time::Duration;

use tokio::time::Instant;

use super::Op;
use super::segments::Segments;
use crate::limits;

/// A commit that takes this long is logged, because elections and failovers wait for several of them.
const SLOW_COMMIT: Duration = Duration::from_millis(100);

/// The delay that a drill adds to each commit. It is global because a process runs one node.
static DRILL_DELAY_MS: AtomicU64 = AtomicU64::new(0);

/// Simulates a slow disk under the Raft log, until it is called with zero.
pub fn slow_down_disk(delay_ms: u64) {
    DRILL_DELAY_MS.store(delay_ms, Ordering::Relaxed);
}

/// Changes, and a callback for when they are durable.
pub struct Job {
    pub ops: Vec<Op>,
    /// Called once, from the writer's thread.
    pub on_durable: Box<dyn FnOnce(io::Result<()>) + Send>,
}

impl std::fmt::Debug for Job {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Job").field("ops", &self.ops.len()).finish_non_exhaustive()
    }
}

/// Writes until all senders are dropped.
pub fn run(inbox: &Receiver<Job>, mut segments: Segments) {
    let mut failure: Option<io::Error> = None;
    while let Ok(first) = inbox.recv() {
        let (ops, callbacks) = take_batch(first, inbox);
        if failure.is_none() {
            let began = Instant::now();
            #[expect(clippy::disallowed_methods, reason = "blocking the thread is the fault")]
            std::thread::sleep(Duration::from_millis(DRILL_DELAY_MS.load(Ordering::Relaxed)));
            failure = segments.commit(&ops).err();
            if began.elapsed() >= SLOW_COMMIT {
                tracing::info!(millis = began.elapsed().as_millis(), "a Raft log sync was slow");
            }
        }
        for done in callbacks {
            done(
                failure.as_ref().map_or(Ok(()), |error| Err(io::Error::new(error.kind(), error.to_string()))),
            );
        }
    }
}

type Callbacks = Vec<Box<dyn FnOnce(io::Result<()>) + Send>>;

fn take_batch(first: Job, inbox: &Receiver<Job>) -> (Vec<Op>, Callbacks) {
    let (mut ops, mut callbacks) = (first.ops, vec![first.on_durable]);
    while ops.len() < limits::GROUP_COMMIT_OPS_MAX {
        let Ok(job) = inbox.try_recv() else { break };
        ops.extend(job.ops);
        callbacks.push(job.on_durable);
    }
    (ops, callbacks)
}
