//! Files that are uploaded before and during an outage, and must be readable at the other sites.

use std::net::SocketAddr;

use anyhow::{Context as _, ensure};
use serde_json::json;

use crate::drill::Staff;
use crate::drill::channels::text;
use crate::drill::reports::traffic::without_token;

pub const CONFIGURATION: &str = r#"
[service.files]
unit = "side"
queue = "side"
async = true
files = { with_agent = false }
"#;

/// The side traffic's idempotency keys have lower numbers.
const FIRST_KEY: u32 = 1_000_000;

/// A conversation with one file.
pub struct Upload {
    token: String,
    path: String,
    content: String,
}

impl Upload {
    pub fn send(node: SocketAddr, number: u32) -> anyhow::Result<Self> {
        let body = json!({"service": "files", "nick": "Customer"});
        let created = without_token(&[node], "/v1/sessions", FIRST_KEY + number, &body)?;
        let token = text(&created["token"]).to_owned();
        let session = text(&created["session"]);
        let customer = Staff::new(vec![node], token.clone());
        let content = session.repeat(2_000);
        let files = format!("/v1/sessions/{session}/files");
        let bearer = customer.bearer();
        let path = format!("{files}?id=file&name=file.txt");
        let sent = customer.call("POST", &path, &[("authorization", &bearer)], Some(&content))?;
        ensure!(sent.status < 300, "cannot upload a file: {} {}", sent.status, sent.body);
        let seq = serde_json::from_str::<serde_json::Value>(&sent.body)?["seq"].as_u64().context("no seq")?;
        Ok(Self { token, path: format!("{files}/{seq}"), content })
    }

    pub fn verify(&self, node: SocketAddr) -> anyhow::Result<()> {
        let customer = Staff::new(vec![node], self.token.clone());
        let link = customer.get(&self.path)?;
        let download = customer.call("GET", text(&link["url"]), &[], None)?;
        ensure!(download.body == self.content, "{} differs at {node}: status {}", self.path, download.status);
        Ok(())
    }
}
