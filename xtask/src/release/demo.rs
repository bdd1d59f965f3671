//! Runs a binary's demo in an empty directory, and checks its pages, a sign-in and a chat.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::ensure;
use holdfast_testkit::api::{Api, Customer, items};
use holdfast_testkit::http;
use holdfast_testkit::node::{Listeners, Node};
use holdfast_testkit::wait::Wait;
use serde_json::{Value, json};

use super::{ScratchDir, VERSION};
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
    let directory = ScratchDir::new("demo")?;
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

fn chat(public: SocketAddr, staff: SocketAddr) -> anyhow::Result<()> {
    let agent = Api::direct(staff, "").sign_in("ann", "holdfast-demo", Some("release-check"), None)?;
    let post = |path: &str, body: &Value| Api::direct(staff, &agent).post_idempotent(path, body, None);
    post("/v1/agents/me/state", &json!({"state": "ready"}))?;
    let request = json!({"service": "support", "nick": "Customer", "text": QUESTION});
    let Customer { session, token } = Api::direct(public, "").create_session(&request, None)?;
    let offer = Wait::within(TIMEOUT).until("an offer", || {
        let state = Api::direct(staff, &agent).get("/v1/agents/me/events?from=0")?;
        Ok(items(&state["offers"]).iter().find(|offer| offer["session"] == session).cloned())
    })?;
    let reservation = offer["reservation"].to_string();
    let accept = format!("/v1/offers/{}/accept", reservation.trim_matches('"'));
    post(&accept, &json!({"session": session, "id": "accept"}))?;
    post(&format!("/v1/sessions/{session}/messages"), &json!({"id": "reply", "text": REPLY}))?;
    let events = format!("/v1/sessions/{session}/events?from=0");
    let read = |listener, token: &str| http::get(listener, &events, Some(token)).map(|page| page.body);
    ensure!(read(staff, &agent)?.contains(QUESTION), "the agent did not receive the customer's message");
    ensure!(read(public, &token)?.contains(REPLY), "the customer did not receive the agent's reply");
    Ok(())
}
