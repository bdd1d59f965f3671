//! Runs a command as a named and timed step of an xtask command, and locates the repository's folders.

use std::fs::File;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};

/// The root of the repository.
#[must_use]
pub fn repo_root() -> PathBuf {
    let testkit = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    testkit.ancestors().nth(2).map_or_else(|| testkit.clone(), ToOwned::to_owned)
}

/// Builds a Cargo command that runs in the repository's root. Uses the Cargo binary that started this
/// process.
#[must_use]
pub fn cargo(arguments: &[&str]) -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.args(arguments).current_dir(repo_root());
    command
}

/// Cargo's target folder.
#[must_use]
pub fn target_dir() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| repo_root().join("target"), PathBuf::from)
}

/// Runs a command, and returns how long it took. The error has the step's name and the exit status.
#[expect(clippy::disallowed_methods, reason = "xtask measures real time, and never runs in a simulation")]
pub fn run(name: &str, command: &mut Command) -> anyhow::Result<Duration> {
    eprintln!("--- {name}");
    let began = Instant::now();
    let status = command.status().with_context(|| format!("{name}: cannot run {command:?}"))?;
    if !status.success() {
        bail!("{name} failed ({status}): {command:?}");
    }
    Ok(began.elapsed())
}

/// Like [`run`], with a timeout. After `timeout`, kills the command and returns an error.
#[expect(clippy::disallowed_methods, reason = "xtask measures real time, and never runs in a simulation")]
pub fn run_within(name: &str, command: &mut Command, timeout: Duration) -> anyhow::Result<Duration> {
    eprintln!("--- {name}, {} min at most", timeout.as_secs() / 60);
    let began = Instant::now();
    let mut child = command.spawn().with_context(|| format!("{name}: cannot run {command:?}"))?;
    loop {
        match child.try_wait()? {
            Some(status) if status.success() => return Ok(began.elapsed()),
            Some(status) => bail!("{name} failed ({status}): {command:?}"),
            None => {}
        }
        if began.elapsed() > timeout {
            child.kill()?;
            child.wait()?;
            bail!("{name} timed out after {timeout:?}: {command:?}");
        }
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// Sends all of a command's output to a file in the target folder, and returns the file's path.
pub fn log_to(command: &mut Command, file_name: &str) -> anyhow::Result<PathBuf> {
    std::fs::create_dir_all(target_dir())?;
    let log = target_dir().join(file_name);
    let output = File::create(&log).with_context(|| format!("cannot write {}", log.display()))?;
    command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
    Ok(log)
}

/// Whether a program is on the `PATH`.
#[must_use]
pub fn is_installed(program: &str) -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).any(|folder| folder.join(program).is_file())
}
