//! The drill's temporary node, which is a child process, and the requests of its agent.

use std::fs;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use reqwest::{Method, RequestBuilder};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{CANARY_NAME, poll_until};
use crate::clock::random;

const NODE_TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Default, Deserialize)]
struct Addresses {
    public: String,
    staff: String,
    ops: String,
}

/// Dropping it kills the process and deletes its files.
pub(super) struct Node {
    directory: PathBuf,
    process: Option<Child>,
    addresses: Addresses,
    http: reqwest::Client,
    token: String,
}

fn center_config(password_hash: &str) -> String {
    format!(
        r#"unit.{CANARY_NAME} = {{ title = "Drill" }}
queue.{CANARY_NAME} = {{ unit = "{CANARY_NAME}" }}
[service.{CANARY_NAME}]
unit = "{CANARY_NAME}"
queue = "{CANARY_NAME}"
retract_within = "1h"
timers = {{ leave_after = "1h" }}
limits = {{ events_per_second = 0 }}
[agent.{CANARY_NAME}]
nick = "Drill"
units = ["{CANARY_NAME}"]
roles = ["agent", "supervisor", "admin"]
password_hash = "{password_hash}"
"#
    )
}

impl Node {
    /// Starts the temporary node. `hash_password` hashes its agent's password.
    pub async fn start(hash_password: fn(&str) -> Result<String>) -> Result<Self> {
        // It fails only if a provider is installed already.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        let http = reqwest::Client::builder().no_proxy().timeout(NODE_TIMEOUT).build()?;
        let directory = std::env::temp_dir().join(format!("holdfast-drill-{:032x}", random()));
        let created = fs::DirBuilder::new().mode(0o700).create(&directory);
        created.with_context(|| format!("cannot create {}", directory.display()))?;
        let mut node =
            Self { directory, process: None, addresses: Addresses::default(), http, token: String::new() };
        let password = format!("{:032x}", random());
        fs::write(node.directory.join("center.toml"), center_config(&hash_password(&password)?))?;
        node.restart().await?;
        let credentials = json!({"agent": CANARY_NAME, "password": password, "device": CANARY_NAME});
        let sign_in = node.http.post(format!("{}/v1/sign-in", node.addresses.staff)).json(&credentials);
        node.token = serde_json::from_value(send(sign_in).await?["token"].take())?;
        Ok(node)
    }

    /// Kills the process, if any, and starts another on new ports.
    pub async fn restart(&mut self) -> Result<()> {
        self.kill();
        let file = self.directory.join("data/addresses.json");
        let log = self.directory.join("log");
        let _ = fs::remove_file(&file);
        let mut command = Command::new(std::env::current_exe()?);
        // No variable and no holdfast.toml of an installation may reach it.
        command.current_dir(&self.directory).env_clear().env("HOLDFAST_STORE__RESERVE", "16MiB");
        command.args(["serve", "--center", "center.toml", "--data", "data", "--log-level", "error"]);
        for listener in ["--public", "--staff", "--ops", "--peer"] {
            command.args([listener, "127.0.0.1:0"]);
        }
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(fs::File::create(&log)?);
        let process = self.process.insert(command.spawn()?);
        poll_until(NODE_TIMEOUT, async || Ok(file.exists() || process.try_wait()?.is_some())).await?;
        ensure!(file.exists(), "the temporary node did not start: {}", fs::read_to_string(log)?);
        self.addresses = serde_json::from_slice(&fs::read(file)?)?;
        Ok(())
    }

    fn kill(&mut self) {
        if let Some(mut process) = self.process.take() {
            let _ = (process.kill(), process.wait());
        }
    }

    /// Where the proxy connects.
    pub fn public_address(&self) -> String {
        self.addresses.public.replace("http://", "")
    }

    /// A request to the staff API. `path` follows `/v1/`.
    pub async fn staff_request(&self, method: Method, path: &str, body: Option<Value>) -> Result<Value> {
        let url = format!("{}/v1/{path}", self.addresses.staff);
        let request = self.http.request(method, url).bearer_auth(&self.token);
        send(if let Some(body) = body { request.json(&body) } else { request }).await
    }

    /// Makes the store reject writes, or accept them again.
    pub async fn set_store_full(&self, is_full: bool) -> Result<()> {
        let url = format!("{}/v1/drill", self.addresses.ops);
        let fault = json!({"drill": CANARY_NAME, "harm": "full_store", "for_ms": holdfast_base::limits::DRILL_FAULT_MAX_MS});
        let request = if is_full { self.http.post(url).json(&fault) } else { self.http.delete(url) };
        send(request.bearer_auth(&self.token)).await.map(drop)
    }
}

async fn send(request: RequestBuilder) -> Result<Value> {
    let response = request.send().await?;
    let status = response.status();
    let path = response.url().path().to_owned();
    let text = response.text().await?;
    ensure!(status.is_success(), "the temporary node rejected {path}: {text}");
    Ok(if text.is_empty() { Value::Null } else { serde_json::from_str(&text)? })
}

impl Drop for Node {
    fn drop(&mut self) {
        self.kill();
        let _ = fs::remove_dir_all(&self.directory);
    }
}
