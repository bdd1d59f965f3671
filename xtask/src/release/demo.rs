//! Runs a binary's demo in an empty directory, and checks its pages, a sign-in and a chat.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::http::{self, Client};
use holdfast_testkit::node::{Listeners, Node};
use holdfast_testkit::wait::Wait;
use serde_json::{Value, json};

use super::{Scratch, VERSION};
use crate::k8s::image::program::stdout_of;

/// Longest wait for readiness and for an offer. A debug build generates the sample data slowly.
const TIMEOUT: Duration = Duration::from_secs(600);
const QUESTION: &str = "Where is my order?";
const REPLY: &str = "It arrives tomorrow.";

/// Checks that `binary` reports this version and that its demo works. The path must be absolute.
pub fn check(binary: &Path) -> anyhow::Result<()> {
    eprintln!("--- run the demo of {}", binary.display());
    let version = stdout_of(Command::new(binary).arg("--version"))?;
    ensure!(
        version.split_whitespace().take(2).eq(["holdfast", VERSION]),
        "the binary must be holdfast {VERSION}, but reports {version:?}"
    );
    let directory = Scratch::new("demo")?;
    let mut serve = Command::new(binary);
    serve.args(["serve", "--sample-data", "--log-format", "text", "--log-level", "warn"]);
    serve.env_clear().current_dir(&directory.0);
    let node = Node::start(serve, directory.0.join("log"), TIMEOUT, || {})?;
    let Listeners { public, staff, .. } = node.listeners;
    check_running(public, staff)
}

/// Waits until both listeners serve the demo, and fails unless it works.
pub fn check_running(public: SocketAddr, staff: SocketAddr) -> anyhow::Result<()> {
    for (listener, path) in [(public, "/chat.js"), (staff, "/")] {
        Wait::within(TIMEOUT).until("the demo's pages", || Ok(http::get(listener, path, None).ok()))?;
    }
    let pages = [(public, "/"), (public, "/docs"), (staff, "/"), (staff, "/admin"), (staff, "/reports")];
    for (listener, path) in pages {
        check_page(listener, path)?;
    }
    chat(public, staff)?;
    eprintln!("    pages, sign-in and chat: ok");
    Ok(())
}

/// Loads a page, and the scripts and style sheets that it references.
fn check_page(listener: SocketAddr, path: &str) -> anyhow::Result<()> {
    let page = http::get(listener, path, None)?.body;
    let assets: Vec<_> =
        page.split('"').filter(|value| value.ends_with(".js") || value.ends_with(".css")).collect();
    ensure!(!assets.is_empty(), "the page {path} references no script");
    for asset in assets {
        http::get(listener, &format!("/{}", asset.trim_start_matches(['.', '/'])), None)?;
    }
    Ok(())
}

/// A signed-in agent or a customer.
struct Party {
    listener: SocketAddr,
    token: String,
}

impl Party {
    fn get(&self, path: &str) -> anyhow::Result<String> {
        Ok(http::get(self.listener, path, Some(&self.token))?.body)
    }

    fn post(&self, path: &str, body: &Value) -> anyhow::Result<Value> {
        post(self.listener, path, Some(&self.token), body)
    }
}

fn post(listener: SocketAddr, path: &str, token: Option<&str>, body: &Value) -> anyhow::Result<Value> {
    let response = Client::new(listener).send("POST", path, (token, Some(&body.to_string())))?;
    ensure!((200..300).contains(&response.status), "POST {path}: {} {}", response.status, response.body);
    serde_json::from_str(&response.body).with_context(|| format!("POST {path}: the response is not JSON"))
}

fn text(value: &Value, key: &str) -> anyhow::Result<String> {
    value[key].as_str().map(str::to_owned).with_context(|| format!("the response has no {key}"))
}

fn chat(public: SocketAddr, staff: SocketAddr) -> anyhow::Result<()> {
    let credentials = json!({"agent": "ann", "password": "holdfast-demo", "device": "release-check"});
    let agent =
        Party { listener: staff, token: text(&post(staff, "/v1/sign-in", None, &credentials)?, "token")? };
    agent.post("/v1/agents/me/state", &json!({"state": "ready"}))?;
    let request = json!({"service": "support", "nick": "Customer", "text": QUESTION});
    let created = post(public, "/v1/sessions", None, &request)?;
    let session = text(&created, "session")?;
    let customer = Party { listener: public, token: text(&created, "token")? };
    let offer = Wait::within(TIMEOUT).until("an offer", || {
        let state: Value = serde_json::from_str(&agent.get("/v1/agents/me/events?from=0")?)?;
        Ok(state["offers"]
            .as_array()
            .into_iter()
            .flatten()
            .find(|offer| offer["session"] == session)
            .cloned())
    })?;
    let reservation = offer["reservation"].to_string();
    let accept = format!("/v1/offers/{}/accept", reservation.trim_matches('"'));
    agent.post(&accept, &json!({"session": session, "id": "accept"}))?;
    agent.post(&format!("/v1/sessions/{session}/messages"), &json!({"id": "reply", "text": REPLY}))?;
    let events = format!("/v1/sessions/{session}/events?from=0");
    ensure!(agent.get(&events)?.contains(QUESTION), "the agent did not receive the customer's message");
    ensure!(customer.get(&events)?.contains(REPLY), "the customer did not receive the agent's reply");
    Ok(())
}
