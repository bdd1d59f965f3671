//! Runs a node as a child process, with a temporary directory and reserved ports. A test can kill, stop and
//! restart the node. The node's log is printed if the test fails.

use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Output};

use holdfast::addresses::{self, Addresses};
use holdfast_testkit::cluster::key::LIVE_CHAT_DEFAULTS;
use holdfast_testkit::node::{self, Signal};

use super::http::{HttpRequest, http_request};
use super::wait::until;

/// The tests' API key, with the roles supervisor and admin.
pub const API_KEY: &str = "hk_0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

/// The default test configuration: the minimal center, a service with a flow, and [`API_KEY`].
pub fn center() -> String {
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, API_KEY.as_bytes());
    let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    format!(
        "{}{LIVE_CHAT_DEFAULTS}\n[key.tests]\nkey_sha256 = \"{hash}\"\nroles = [\"supervisor\", \"admin\"]\nunits = [\"demo\"]\n",
        concat!(include_str!("../../../config/demo.toml"), include_str!("flow.toml"))
    )
}

const SAMPLE_DATA: &str = "--sample-data";

pub struct NodePlan {
    directory: tempfile::TempDir,
    flags: Vec<String>,
    variables: Vec<(String, String)>,
    /// Whether to pass the configuration as `--center`.
    passes_center: bool,
    /// Whether to apply the configuration through the API after startup.
    applies_center: bool,
}

impl NodePlan {
    pub fn new() -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        std::fs::write(directory.path().join("center.toml"), center()).expect("the file must be writable");
        Self {
            directory,
            flags: Vec::new(),
            variables: Vec::new(),
            passes_center: true,
            applies_center: false,
        }
    }

    /// Replaces the default test configuration with `text`. [`LIVE_CHAT_DEFAULTS`] applies unless the text has its own
    /// `service_defaults`.
    pub fn center(self, text: &str) -> Self {
        let text = match text.matches("service_defaults").count() {
            0 => format!("{text}{LIVE_CHAT_DEFAULTS}"),
            1 => text.to_owned(),
            _ => text.replacen(LIVE_CHAT_DEFAULTS, "", 1),
        };
        std::fs::write(self.directory.path().join("center.toml"), text).expect("the file must be writable");
        self
    }

    /// Starts from a migrated store of release 0.2.0. Its configuration has the unit `demo`, the service
    /// `support`, the agents `ann`, `ben` and `sue`, and [`API_KEY`].
    pub fn migrated_from_level_2(self) -> Self {
        self.unpack("tests/released/format-2-fd73bb3/data.tar.gz").upgraded()
    }

    /// Runs `store upgrade` on the data directory.
    pub fn upgraded(self) -> Self {
        let output =
            holdfast().args(["store", "upgrade", "--data"]).arg(self.data_dir()).output().expect("a process");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        self
    }

    /// Starts from a store that release 0.3.0 created. The store has no conversations. The plan's
    /// configuration is applied after startup. The store is migrated to level 6, and stays there unless that
    /// configuration needs a higher one.
    pub fn at_level_6(mut self) -> Self {
        self.applies_center = true;
        self.unpack("tests/it/support/level-3.tar.gz")
    }

    /// Starts from the store in this archive, whose path is relative to the repository.
    pub fn unpack(self, archive: &str) -> Self {
        let archive = format!("{}/{archive}", env!("CARGO_MANIFEST_DIR"));
        std::fs::create_dir(self.data_dir()).expect("a directory");
        let tar = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(self.data_dir()).status();
        assert!(tar.expect("tar must start").success());
        self.without_center()
    }

    pub fn without_center(mut self) -> Self {
        self.passes_center = false;
        self
    }

    /// Starts with generated sample history. The sample's configuration replaces the default test
    /// configuration.
    pub fn with_sample(mut self, conversations: u32, days: u32) -> Self {
        self.flags.push(SAMPLE_DATA.to_owned());
        self.flags
            .extend([format!("--sample-conversations={conversations}"), format!("--sample-days={days}")]);
        self
    }

    pub fn env(mut self, variable: &str, value: &str) -> Self {
        self.variables.push((variable.to_owned(), value.to_owned()));
        self
    }

    pub fn data_dir(&self) -> PathBuf {
        self.directory.path().join("data")
    }

    fn command(&self) -> Command {
        let mut command = holdfast();
        command.arg("serve").arg("--data").arg(self.data_dir()).current_dir(self.directory.path());
        if self.passes_center && !self.flags.iter().any(|flag| flag == SAMPLE_DATA) {
            command.arg("--center").arg(self.directory.path().join("center.toml"));
        }
        command.args(&self.flags).envs(self.variables.iter().cloned());
        command
    }

    pub fn demo(mut self) -> Self {
        self.flags.push("--demo".to_owned());
        self.without_center()
    }

    /// The node, which is not started yet.
    pub fn build(self) -> Node {
        let process = node::Node::new(self.command(), self.directory.path().join("log"));
        Node { process, plan: self, addresses: None }
    }

    pub async fn start(self) -> Node {
        let mut node = self.build();
        node.start_and_wait().await;
        if node.plan.applies_center {
            let text =
                std::fs::read_to_string(node.scratch_dir().join("center.toml")).expect("a configuration");
            node.ops_request("PUT", "/v1/config").header("if-match", "2").text(text).send().await.ok_json();
        }
        node
    }
}

pub struct Node {
    /// Declared before `plan` so that the process is dropped first. Dropping the plan deletes the directory
    /// that holds the process's log.
    process: node::Node,
    plan: NodePlan,
    addresses: Option<Addresses>,
}

impl Node {
    pub async fn start() -> Self {
        NodePlan::new().start().await
    }

    pub fn data_dir(&self) -> PathBuf {
        self.plan.data_dir()
    }

    pub fn scratch_dir(&self) -> &Path {
        self.plan.directory.path()
    }

    pub fn addresses(&self) -> &Addresses {
        self.addresses.as_ref().expect("the node must have become ready")
    }

    pub fn public_url(&self) -> String {
        self.addresses().public.clone()
    }

    pub fn staff_url(&self) -> String {
        self.addresses().staff.clone()
    }

    pub fn ops_url(&self) -> String {
        self.addresses().ops.clone()
    }

    /// Starts a request to the ops listener with [`API_KEY`].
    pub fn ops_request(&self, method: &str, path: &str) -> HttpRequest {
        http_request(method, &format!("{}{path}", self.ops_url())).bearer(API_KEY)
    }

    /// Starts the process and waits until it is ready. A restart uses the same ports.
    pub async fn start_and_wait(&mut self) {
        self.spawn();
        let pid = self.process.pid();
        let data = self.data_dir();
        let found = until("the node to be ready", || {
            let ended = self.process.exit_status().expect("the process must have been started");
            assert!(ended.is_none(), "the node exited during startup: {ended:?}");
            // A killed process leaves its addresses file behind. Ignore a file that has another pid.
            std::future::ready(addresses::read(&data).filter(|found| Some(found.pid) == pid))
        });
        let found = found.await;
        self.addresses = Some(found);
    }

    /// Starts the process without waiting until it is ready.
    pub fn spawn(&mut self) {
        self.process.spawn().expect("the binary must start");
    }

    /// Sends SIGKILL, and waits until the process is gone.
    pub fn kill(&mut self) {
        self.process.kill().expect("the process must have been started");
    }

    pub fn signal(&self, signal: Signal) {
        self.process.signal(signal).expect("the process must have been started");
    }

    pub async fn wait_for_exit(&mut self) -> ExitStatus {
        until("the node to end", || {
            std::future::ready(self.process.exit_status().expect("the process must have been started"))
        })
        .await
    }

    /// Sends SIGTERM, and waits for the exit.
    pub async fn stop(&mut self) -> ExitStatus {
        self.signal(Signal::TERM);
        self.wait_for_exit().await
    }

    pub fn log(&self) -> String {
        self.process.log()
    }

    /// Runs a `holdfast` subcommand against this node, as an admin.
    pub async fn run_cli(&self, arguments: &[&str]) -> Output {
        let mut command = holdfast();
        command.args(arguments).env("HOLDFAST_OPS_URL", self.ops_url()).env("HOLDFAST_KEY", API_KEY);
        command.current_dir(self.scratch_dir());
        run(command).await
    }
}

/// Creates a command for the binary under test. The command does not inherit Holdfast settings from the
/// test's environment.
pub fn holdfast() -> Command {
    node::command(super::binary())
}

/// Runs a command to its end without blocking the test's runtime.
pub async fn run(command: Command) -> Output {
    tokio::process::Command::from(command).output().await.expect("the command must start")
}
