//! Conversations of many megabytes.

use futures_util::{StreamExt as _, stream};
use serde_json::json;

use super::http::HttpRequest;
use super::node::{KEY, Plan, center};
use super::{Agent, Customer, Node};

/// The bytes of each message.
pub const TEXT_BYTES: usize = 32_001;

/// A node whose service `bulk` has no rate limit.
pub async fn start() -> Node {
    let service = "[gms]\n[privacy]\n[service.bulk]\nunit = \"demo\"\nqueue = \"support\"\n\
        limits = { events_per_second = 0, burst = 0 }\nfiles = { with_agent = false }\n";
    Plan::new().center(&format!("{}\n{service}", center())).start().await
}

/// Sends this many messages of [`TEXT_BYTES`]. Multibyte characters take less time to mask.
pub async fn fill(customer: &Customer, messages: usize) {
    let body = format!(r#"{{"text":"{}"}}"#, "€".repeat(TEXT_BYTES / 3));
    let send = |_| async {
        let request = customer.request("POST", "/messages").header("content-type", "application/json");
        request.text(body.clone()).send().await.good();
    };
    stream::iter(0..messages).for_each_concurrent(4, send).await;
}

/// A supervisor's request about the customer's session.
pub fn as_staff(node: &Node, customer: &Customer, method: &str, below: &str) -> HttpRequest {
    Agent::with_token(node, KEY).request(method, &format!("/v1/sessions/{}{below}", customer.session))
}

/// Ends the conversation.
pub async fn close(customer: &Customer) {
    customer.request("POST", "/leave").json(&json!({})).send().await.good();
}
