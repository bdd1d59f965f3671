//! The node under measurement: the release binary in a separate process, with a raised open file limit.

use std::ffi::OsStr;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::key;
use holdfast_testkit::config::Config;
use holdfast_testkit::http;
use holdfast_testkit::node::{Listeners, Node};
use holdfast_testkit::wait::now;
use serde_json::Value;

use super::{bench_dir, holdfast_binary};
use crate::load::center;
use crate::machine;

const START_STOP_TIMEOUT: Duration = Duration::from_secs(120);
/// An open file limit that is high enough for 20,000 connections.
const OPEN_FILES_MAX: u32 = 65_536;

/// A running node, which is killed on drop.
pub struct Server {
    node: Node,
    pid: u32,
    pub public: SocketAddr,
    pub staff: SocketAddr,
    pub ops: SocketAddr,
    pub startup_time: Duration,
}

/// A configuration for benchmarks: a service for load tests, and an API key.
pub struct Center {
    pub file: PathBuf,
    /// The API key of a supervisor.
    pub api_key: String,
}

impl Center {
    /// Writes a configuration with the given number of agents. Each agent takes up to `capacity`
    /// conversations at once.
    pub fn write(name: &str, agents: u32, capacity: u32) -> anyhow::Result<Self> {
        let mut config = Config::with_agents("load", &center::password_hash(&holdfast_binary())?);
        let (key, key_hash) = key::generate(&holdfast_binary())?;
        config.unit("Load").queue("load", "offer_timeout = '60s'\nlimit = 100000");
        config.table("service_defaults", "leave_message = false\nask_rating = false");
        config.service("default", "load", "");
        config.table("service.default.limits", "events_per_second = 1000000\nburst = 1000000");
        config.key("bench", &["supervisor", "admin"], &key_hash);
        for number in 1..=agents {
            config.agent(&format!("{}{number}", center::AGENT_PREFIX), "Agent", &["load"], capacity);
        }
        let file = bench_dir().join(format!("{name}.toml"));
        std::fs::write(&file, config.text()).with_context(|| format!("cannot write {}", file.display()))?;
        Ok(Self { file, api_key: key })
    }
}

impl Server {
    /// Starts a node on the store in `data`. If `fresh` is set, the store is emptied first.
    pub fn start(data: &Path, center: &Center, fresh: bool) -> anyhow::Result<Self> {
        Self::start_with(data, center, (fresh, &[]))
    }

    /// Like [`Self::start`], with settings passed as environment variables.
    pub fn start_with(
        data: &Path,
        center: &Center,
        options: (bool, &[(&str, &str)]),
    ) -> anyhow::Result<Self> {
        Self::start_binary(&holdfast_binary(), data, center, options)
    }

    /// Like [`Self::start_with`], with a given binary.
    pub fn start_binary(
        binary: &Path,
        data: &Path,
        center: &Center,
        (fresh, settings): (bool, &[(&str, &str)]),
    ) -> anyhow::Result<Self> {
        if fresh && data.exists() {
            std::fs::remove_dir_all(data).with_context(|| format!("cannot remove {}", data.display()))?;
        }
        let arguments = ["--center".as_ref(), center.file.as_os_str()];
        Self::launch_binary(binary, data, &arguments, settings, START_STOP_TIMEOUT, || {})
    }

    /// Starts a node with further arguments, and calls `on_wait` repeatedly until the node is ready.
    pub fn launch(
        data: &Path,
        arguments: &[&OsStr],
        settings: &[(&str, &str)],
        timeout: Duration,
        on_wait: impl FnMut(),
    ) -> anyhow::Result<Self> {
        Self::launch_binary(&holdfast_binary(), data, arguments, settings, timeout, on_wait)
    }

    pub fn launch_binary(
        binary: &Path,
        data: &Path,
        arguments: &[&OsStr],
        settings: &[(&str, &str)],
        timeout: Duration,
        on_wait: impl FnMut(),
    ) -> anyhow::Result<Self> {
        let mut command = Command::new("sh");
        // Raising the limit without unsafe code requires a shell.
        command
            .args(["-c", &format!("ulimit -n {OPEN_FILES_MAX} 2>/dev/null; exec \"$0\" \"$@\"")])
            .arg(binary);
        command.args(["serve", "--log-level", "warn", "--data"]).arg(data).args(arguments);
        // If the open file limit is too low, the node reduces both connection limits proportionally.
        command.env("HOLDFAST_LISTEN__STAFF__CONNECTIONS", "500");
        command.env("HOLDFAST_LISTEN__PUBLIC__CONNECTIONS", "40000").envs(settings.iter().copied());
        let began = now();
        let node = Node::start(command, data.with_extension("log"), timeout, on_wait)?;
        let (Listeners { public, staff, ops, .. }, pid) =
            (node.listeners, node.pid().context("the node has no process")?);
        Ok(Self { node, pid, public, staff, ops, startup_time: began.elapsed() })
    }

    pub fn pid(&self) -> u32 {
        self.pid
    }

    pub fn public_url(&self) -> String {
        format!("http://{}", self.public)
    }

    pub fn kill(mut self) -> anyhow::Result<()> {
        self.node.kill()
    }

    /// Whether the node uses less than a tenth of a core while `observe` runs.
    pub fn is_idle_during(&self, observe: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<bool> {
        let began = now();
        let before = machine::cpu_secs(self.pid)?;
        observe()?;
        Ok(machine::cpu_secs(self.pid)? - before < began.elapsed().as_secs_f64() / 10.0)
    }

    /// Whether the node is still computing statistics for the conversations that were already in the store.
    pub fn is_backfilling(&self, token: &str) -> anyhow::Result<bool> {
        // Request a report over a single day, so that this check adds almost no load to the node.
        let path = "/v1/statistics?from=2024-01-01&to=2024-01-01&metrics=closed";
        let report: Value = serde_json::from_str(&http::get(self.staff, path, Some(token))?.body)?;
        report["backfilling"].as_bool().context("the report has no `backfilling` field")
    }

    /// Sends SIGTERM, and waits for a clean exit.
    pub fn stop(mut self) -> anyhow::Result<()> {
        let status = self.node.stop(START_STOP_TIMEOUT)?;
        anyhow::ensure!(status.success(), "the node did not shut down cleanly ({status})");
        Ok(())
    }

    /// Reads the value of a counter or gauge that has no labels.
    pub fn metric(&self, name: &str) -> anyhow::Result<f64> {
        let page = http::get(self.ops, "/metrics", None)?;
        let line = page.body.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
        Ok(line.with_context(|| format!("no metric {name}"))?.trim().parse()?)
    }

    pub fn load_command(&self, agents: u32) -> Command {
        let mut load = Command::new(holdfast_binary());
        load.args(["load", "--url", &format!("http://{}", self.public)]);
        load.args([
            "--staff-url",
            &format!("http://{}", self.staff),
            "--agents-prefix",
            center::AGENT_PREFIX,
        ]);
        load.args(["--agents-count", &agents.to_string(), "--history"])
            .arg(bench_dir().join("history.jsonl"));
        load.env("HOLDFAST_LOAD_PASSWORD", center::PASSWORD);
        load
    }
}
