//! A private server process in its own directory, and the client programs that are run against it.

use std::ffi::OsStr;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::wait::Wait;

use crate::bench::bench_dir;
use crate::machine;

const START_TIMEOUT: Duration = Duration::from_secs(120);

/// A server's directory, which is deleted on drop. Its log is beside it, and is kept.
pub struct ServerDir {
    path: PathBuf,
    /// The package's system account, under which the server runs if the benchmark runs as root.
    account: Option<&'static str>,
    stop_signal: &'static str,
}

impl ServerDir {
    pub fn create(account: &'static str, signal: &'static str) -> anyhow::Result<Self> {
        let path = std::path::absolute(bench_dir().join(account))?;
        if path.exists() {
            std::fs::remove_dir_all(&path).with_context(|| format!("cannot remove {}", path.display()))?;
        }
        std::fs::create_dir_all(&path).with_context(|| format!("cannot create {}", path.display()))?;
        let is_root = stdout_of(Command::new("id").arg("-u"))?.trim() == "0";
        let dir = Self { path, account: is_root.then_some(account), stop_signal: signal };
        if is_root {
            stdout_of(Command::new("chown").arg(account).arg(&dir.path))?;
        }
        stdout_of(Command::new("chmod").arg("700").arg(&dir.path))?;
        Ok(dir)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// A command that runs in the directory, never as root. It is stopped if the benchmark is killed.
    pub fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new("setpriv");
        if let Some(account) = self.account {
            command.args(["--reuid", account, "--regid", account, "--clear-groups"]);
        }
        command.args(["--pdeathsig", self.stop_signal]).arg(program);
        command.current_dir(&self.path).env("HOME", &self.path).stdin(Stdio::null());
        command
    }

    fn log_path(&self) -> PathBuf {
        self.path.with_extension("log")
    }
}

impl Drop for ServerDir {
    fn drop(&mut self) {
        // The next run removes whatever remains.
        let _ = std::fs::remove_dir_all(&self.path);
    }
}

/// A running server, which is stopped on drop.
pub struct Daemon {
    process: Child,
    pub dir: ServerDir,
}

impl Daemon {
    /// Starts a command from [`ServerDir::command`] that stays in the foreground, and waits until it is ready.
    pub fn start(dir: ServerDir, mut command: Command, is_ready: impl Fn() -> bool) -> anyhow::Result<Self> {
        let path = dir.log_path();
        let log = File::create(&path).with_context(|| format!("cannot write {}", path.display()))?;
        let process = command.stdout(log.try_clone()?).stderr(log).spawn().context("cannot run setpriv")?;
        let mut daemon = Self { process, dir };
        Wait::within(START_TIMEOUT).until(&format!("the server; see {}", path.display()), || {
            if let Some(status) = daemon.process.try_wait()? {
                bail!("the server exited ({status}); see {}", path.display());
            }
            Ok(is_ready().then_some(()))
        })?;
        Ok(daemon)
    }

    /// CPU seconds of the server and all its child processes.
    pub fn cpu_secs(&self) -> anyhow::Result<f64> {
        machine::tree_cpu_secs(self.process.id())
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        // Do not signal a process that has been reaped, because its pid may have been reused.
        if matches!(self.process.try_wait(), Ok(Some(_))) {
            return;
        }
        let kill = format!("kill -{} {}", self.dir.stop_signal, self.process.id());
        if stdout_of(Command::new("sh").args(["-c", &kill])).is_err() {
            let _ = self.process.kill();
        }
        let _ = self.process.wait();
    }
}

pub fn stdout_of(command: &mut Command) -> anyhow::Result<String> {
    Ok(output_while(command, |_| Ok(()))?.0)
}

/// Runs a command and calls `watch` with its process id meanwhile. The command is killed if `watch` fails.
pub fn output_while<T>(
    command: &mut Command,
    watch: impl FnOnce(u32) -> anyhow::Result<T>,
) -> anyhow::Result<(String, T)> {
    // The whole command is not shown, because its environment may hold a password.
    let name = command.get_program().display().to_string();
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().with_context(|| format!("cannot run {name}"))?;
    let watched = watch(child.id());
    if watched.is_err() {
        child.kill()?;
    }
    let output = child.wait_with_output()?;
    let errors = String::from_utf8_lossy(&output.stderr);
    let watched = watched.with_context(|| format!("cannot measure {name} {}", errors.trim()))?;
    ensure!(output.status.success(), "{name} failed ({}): {}", output.status, errors.trim());
    Ok((String::from_utf8(output.stdout)?, watched))
}

/// A random password, so that other local users cannot use a server.
pub fn random_password() -> anyhow::Result<String> {
    let mut bytes = [0; 16];
    aws_lc_rs::rand::fill(&mut bytes).ok().context("cannot generate a password")?;
    Ok(format!("{:032x}", u128::from_be_bytes(bytes)))
}
