//! Runs independent test scripts two at a time. A script waits for its browser or node half of the time, so
//! one alone leaves a core idle.

use std::collections::VecDeque;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};

use crate::step;

/// Tells a script where its range of ports starts; see `freePorts` in `tests/browser/support/node.mjs`.
const FIRST_PORT: &str = "TEST_FIRST_PORT";

/// The first port of each worker. A script releases a port before its node binds it, so ranges must not overlap.
const WORKERS: [u16; 2] = [20_000, 25_000];

/// A command and its name.
pub type Job = (&'static str, Command);

/// Starts the jobs in order and prints the output of each when it ends. After a failure, no further job starts.
#[expect(clippy::disallowed_methods, reason = "a developer task measures itself; no simulation runs it")]
pub fn run(jobs: Vec<Job>) -> anyhow::Result<Duration> {
    let began = Instant::now();
    let queue = Mutex::new(VecDeque::from(jobs));
    let queue = || queue.lock().unwrap_or_else(PoisonError::into_inner);
    let next = || queue().pop_front();
    let work = |port| {
        while let Some(job) = next() {
            run_one(job, port).inspect_err(|_| queue().clear())?;
        }
        anyhow::Ok(())
    };
    std::thread::scope(|scope| {
        let workers = WORKERS.map(|port| scope.spawn(move || work(port)));
        workers.into_iter().try_for_each(|worker| worker.join().expect("a worker returns its errors"))
    })?;
    Ok(began.elapsed())
}

#[expect(clippy::disallowed_methods, reason = "a developer task measures itself; no simulation runs it")]
fn run_one((name, mut command): Job, port: u16) -> anyhow::Result<()> {
    eprintln!("--- {name}: started");
    let began = Instant::now();
    // A file rather than a pipe, which a process left behind by a failed script would hold open.
    let log = step::log_to(&mut command, &format!("script-{}-{port}.log", std::process::id()))?;
    command.env(FIRST_PORT, port.to_string());
    let status = command.status().with_context(|| format!("{name}: cannot run {command:?}"))?;
    let output = std::fs::read(&log)?;
    std::fs::remove_file(&log)?;
    eprint!("--- {name}: ended after {:.0?}\n{}", began.elapsed(), String::from_utf8_lossy(&output));
    ensure!(status.success(), "{name} failed ({status}): {command:?}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shell(name: &'static str, script: &str) -> Job {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        (name, command)
    }

    #[test]
    fn a_failure_of_any_job_fails_the_run_and_is_named() {
        for failing in 0..3 {
            let job = |at| if at == failing { shell("broken", "exit 3") } else { shell("good", "true") };
            let error = run((0..3).map(job).collect()).unwrap_err().to_string();
            assert!(error.starts_with("broken failed"), "{error}");
        }
        run(vec![shell("port", "test $TEST_FIRST_PORT -ge 20000")]).unwrap();
    }
}
