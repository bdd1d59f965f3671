//! Files that are uploaded before and during an outage, and must be readable at the other sites.

use std::net::SocketAddr;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, Customer, text};
use serde_json::json;

use crate::drill::reports::traffic;

pub const CONFIGURATION: &str = r#"
[service.files]
unit = "side"
queue = "side"
async = true
files = { with_agent = false }
"#;

/// The side traffic's idempotency keys have lower numbers.
const FIRST_IDEMPOTENCY_KEY: u32 = 1_000_000;

pub struct Upload {
    token: String,
    path: String,
    content: String,
}

impl Upload {
    pub fn send(node: SocketAddr, number: u32) -> anyhow::Result<Self> {
        let body = json!({"service": "files", "nick": "Customer"});
        let Customer { session, token } =
            traffic::create_session(&Api::new(vec![node], ""), FIRST_IDEMPOTENCY_KEY + number, &body)?;
        let content = session.repeat(2_000);
        let files = format!("/v1/sessions/{session}/files");
        let path = format!("{files}?id=file&name=file.txt");
        let sent = Api::new(vec![node], &token).post_text(&path, &[], &content)?;
        let seq = serde_json::from_str::<serde_json::Value>(&sent)?["seq"].as_u64().context("no seq")?;
        Ok(Self { token, path: format!("{files}/{seq}"), content })
    }

    pub fn verify(&self, node: SocketAddr) -> anyhow::Result<()> {
        let link = Api::new(vec![node], &self.token).get(&self.path)?;
        let download = Api::new(vec![node], "").call("GET", text(&link["url"]), (&[], None))?;
        ensure!(download.body == self.content, "{} differs at {node}: status {}", self.path, download.status);
        Ok(())
    }
}
