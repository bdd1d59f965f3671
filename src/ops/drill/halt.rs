//! Freezes this process temporarily, to simulate a hung machine. A helper process of the same binary stops
//! all threads with ptrace. The kernel resumes the threads when the helper exits for any reason, so a drill
//! cannot leave a node frozen. SIGSTOP is unsuitable for two reasons. The node would stay frozen if the
//! signal's sender died before sending SIGCONT. Also, PID 1 of a container ignores SIGSTOP.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use holdfast_base::limits::DRILL_ACTION_DELAY_MS;
use holdfast_runtime::{Runtime, oneshot};
use nix::errno::Errno;
use nix::sys::ptrace;
use nix::unistd::Pid;
use rustix::process::{PTracer, set_ptracer};

const ATTACHED_LINE: &str = "ready";
/// How many times the helper retries attaching. An attempt fails if the node has not permitted tracing yet.
const ATTACH_RETRIES: u32 = 50;
const ATTACH_PAUSE: Duration = Duration::from_millis(20);

/// Starts the helper. Returns `Ok` once the helper has attached and is about to freeze this process. The
/// error says why the helper failed.
pub(super) async fn start_freeze(runtime: &Arc<dyn Runtime>, duration: Duration) -> Result<(), String> {
    let (sender, receiver) = oneshot::channel();
    runtime.spawn_blocking(Box::new(move || {
        let mut helper = match spawn_helper(duration) {
            Ok(helper) => helper,
            // Ignore a failed send, because the caller may have been canceled.
            Err(reason) => return drop(sender.send(Err(reason))),
        };
        let _ = sender.send(Ok(()));
        let _ = helper.wait();
    }));
    receiver.await.unwrap_or_else(|_| Err("the node is shutting down".to_owned()))
}

/// When the repeated freezes end, in monotonic nanoseconds.
static STUTTER_ENDS_AT_NANOS: AtomicU64 = AtomicU64::new(0);

/// Freezes this process for `stall` and lets it run for `run`, until `duration` has passed. Returns as
/// [`start_freeze`] does for the first freeze.
pub(super) async fn stutter(
    runtime: &Arc<dyn Runtime>,
    stall: Duration,
    run: Duration,
    duration: Duration,
) -> Result<(), String> {
    let ends = Duration::from_nanos(runtime.monotonic_nanos()) + duration;
    STUTTER_ENDS_AT_NANOS.store(u64::try_from(ends.as_nanos()).unwrap_or(u64::MAX), Ordering::Release);
    start_freeze(runtime, stall).await?;
    let task = runtime.clone();
    runtime.spawn(Box::pin(async move {
        loop {
            // The process also runs for `DRILL_ACTION_DELAY_MS` after each helper has attached.
            task.sleep(stall + run.max(Duration::from_millis(DRILL_ACTION_DELAY_MS) + ATTACH_PAUSE)).await;
            if task.monotonic_nanos() >= STUTTER_ENDS_AT_NANOS.load(Ordering::Acquire)
                || start_freeze(&task, stall).await.is_err()
            {
                return;
            }
        }
    }));
    Ok(())
}

/// Starts no further freeze of [`stutter`].
pub(super) fn end_stutter() {
    STUTTER_ENDS_AT_NANOS.store(0, Ordering::Release);
}

/// Blocks every worker thread for the duration `duration`, as a deadlock would.
#[expect(clippy::disallowed_methods, reason = "blocking the threads is the fault")]
pub(super) fn block_workers(runtime: &Arc<dyn Runtime>, duration: Duration) {
    let soon = Duration::from_millis(DRILL_ACTION_DELAY_MS);
    let ends = Instant::now() + soon + duration;
    let task = runtime.clone();
    runtime.spawn(Box::pin(async move {
        task.sleep(soon).await;
        // One more than the workers, because the last task stays with this thread.
        for _ in 0..=tokio::runtime::Handle::current().metrics().num_workers() {
            task.spawn(Box::pin(async move {
                std::thread::sleep(ends.saturating_duration_since(Instant::now()))
            }));
        }
    }));
}

/// Spawns the helper, and waits until it has attached.
fn spawn_helper(duration: Duration) -> Result<Child, String> {
    let mut helper = Command::new("/proc/self/exe")
        .args(["hold", &std::process::id().to_string(), &duration.as_millis().to_string()])
        .env_clear()
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .map_err(|error| format!("cannot start the helper process: {error}"))?;
    // The Yama security module may allow only ancestors to trace a process, so explicitly allow the helper to
    // trace this process. Without Yama, this call fails harmlessly.
    let _ = set_ptracer(PTracer::ProcessID(rustix::process::Pid::from_child(&helper)));
    let mut line = String::new();
    if let Some(out) = helper.stdout.take() {
        let _ = BufReader::new(out).read_line(&mut line);
    }
    if line.trim() == ATTACHED_LINE {
        return Ok(helper);
    }
    let _ = helper.wait();
    Err(format!("the system does not allow another process to freeze this one: {}", line.trim()))
}

/// The helper's main function: stops every thread of `node` for the duration `duration`. The threads resume
/// when the helper exits.
///
/// # Errors
/// The system does not allow tracing the node.
#[expect(clippy::disallowed_methods, reason = "the helper is a separate process that only waits")]
pub fn freeze_threads(node: i32, duration: Duration) -> Result<(), Errno> {
    let node = Pid::from_raw(node);
    let mut frozen = BTreeSet::new();
    let mut tries = 0..ATTACH_RETRIES;
    while let Err(error) = ptrace::seize(node, ptrace::Options::empty()) {
        if error != Errno::EPERM || tries.next().is_none() {
            println!("{error}");
            return Err(error);
        }
        std::thread::sleep(ATTACH_PAUSE);
    }
    println!("{ATTACHED_LINE}");
    let _ = std::io::stdout().flush();
    std::thread::sleep(Duration::from_millis(DRILL_ACTION_DELAY_MS));
    let began = Instant::now();
    ptrace::interrupt(node)?;
    frozen.insert(node.as_raw());
    // Repeat until no new thread appears, because a thread that is still running may spawn more threads.
    while freeze_new_threads(node, &mut frozen) {}
    std::thread::sleep(duration.saturating_sub(began.elapsed()));
    Ok(())
}

/// Stops the threads that are not in `frozen` yet, and returns whether there were any.
fn freeze_new_threads(node: Pid, frozen: &mut BTreeSet<i32>) -> bool {
    let threads = std::fs::read_dir(format!("/proc/{node}/task")).into_iter().flatten().flatten();
    let threads = threads.filter_map(|entry| entry.file_name().to_str()?.parse::<i32>().ok());
    let new: Vec<i32> = threads.filter(|thread| frozen.insert(*thread)).collect();
    for thread in new.iter().copied().map(Pid::from_raw) {
        // The thread may have exited meanwhile.
        let _ = ptrace::seize(thread, ptrace::Options::empty()).and_then(|()| ptrace::interrupt(thread));
    }
    !new.is_empty()
}
