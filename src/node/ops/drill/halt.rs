//! Makes this process stand still for a while, as a machine does that is out of breath: a second process of the same program takes
//! hold of all of its threads, as a debugger would. The kernel lets go of them when that one ends, however it ends, so that no
//! drill leaves a node standing still. SIGSTOP would need somebody to end it, and the first process of a container does not heed it.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

use nix::errno::Errno;
use nix::sys::ptrace;
use nix::unistd::Pid;
use rustix::process::{PTracer, set_ptracer};

use crate::limits::DRILL_SOON_MS;
use crate::runtime::{Runtime, oneshot};

/// What the second process says when it may take hold.
const READY: &str = "ready";
/// How often, and with which pause, it tries to: this process has to allow it first.
const TRIES: (u32, Duration) = (50, Duration::from_millis(20));

/// Ends when it is certain that this process is about to stand still, or with the reason why it will not.
pub(super) async fn begin(runtime: &Arc<dyn Runtime>, within: Duration) -> Result<(), String> {
    let (said, hears) = oneshot::channel();
    runtime.beside(Box::new(move || {
        let mut helper = match helper(within) {
            Ok(helper) => helper,
            // Whoever asked may be gone by now.
            Err(why) => return drop(said.send(Err(why))),
        };
        let _ = said.send(Ok(()));
        let _ = helper.wait();
    }));
    hears.await.unwrap_or_else(|_| Err("the node is shutting down".to_owned()))
}

/// The second process, once it is ready.
fn helper(within: Duration) -> Result<Child, String> {
    let mut helper = Command::new("/proc/self/exe")
        .args(["hold", &std::process::id().to_string(), &within.as_millis().to_string()])
        .env_clear()
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .map_err(|error| format!("cannot start the helper process: {error}"))?;
    // Where only a parent may take hold of a process, this one is allowed to by name; elsewhere that is not needed.
    let _ = set_ptracer(PTracer::ProcessID(rustix::process::Pid::from_child(&helper)));
    let mut said = String::new();
    if let Some(out) = helper.stdout.take() {
        let _ = BufReader::new(out).read_line(&mut said);
    }
    if said.trim() == READY {
        return Ok(helper);
    }
    let _ = helper.wait();
    Err(format!("the system does not allow another process to freeze this one: {}", said.trim()))
}

/// The second process: holds every thread of `node` for a while and ends, which sets them free.
///
/// # Errors
/// If the system does not let it.
#[expect(clippy::disallowed_methods, reason = "a process of its own, which does nothing but wait")]
pub fn hold(node: i32, within: Duration) -> Result<(), Errno> {
    let node = Pid::from_raw(node);
    let mut held = BTreeSet::new();
    let mut tries = 0..TRIES.0;
    while let Err(error) = ptrace::seize(node, ptrace::Options::empty()) {
        if error != Errno::EPERM || tries.next().is_none() {
            println!("{error}");
            return Err(error);
        }
        std::thread::sleep(TRIES.1);
    }
    println!("{READY}");
    let _ = std::io::stdout().flush();
    std::thread::sleep(Duration::from_millis(DRILL_SOON_MS));
    let began = Instant::now();
    ptrace::interrupt(node)?;
    held.insert(node.as_raw());
    // Threads that still run may start others.
    while hold_more(node, &mut held) {}
    std::thread::sleep(within.saturating_sub(began.elapsed()));
    Ok(())
}

/// Takes hold of threads that are not held yet; whether there were any.
fn hold_more(node: Pid, held: &mut BTreeSet<i32>) -> bool {
    let threads = std::fs::read_dir(format!("/proc/{node}/task")).into_iter().flatten().flatten();
    let threads = threads.filter_map(|entry| entry.file_name().to_str()?.parse::<i32>().ok());
    let new: Vec<i32> = threads.filter(|thread| held.insert(*thread)).collect();
    for thread in new.iter().copied().map(Pid::from_raw) {
        // One that has ended meanwhile stands still, too.
        let _ = ptrace::seize(thread, ptrace::Options::empty()).and_then(|()| ptrace::interrupt(thread));
    }
    !new.is_empty()
}
