//! Conversations of many megabytes.

use futures_util::{StreamExt as _, stream};
use serde_json::json;

use super::http::HttpRequest;
use super::node::{API_KEY, NodePlan, center};
use super::{Agent, Customer, Node};

pub const MESSAGE_BYTES: usize = 32_001;

/// A node whose service `bulk` has no rate limit.
pub async fn start() -> Node {
    let service = "[gms]\n[privacy]\n[service.bulk]\nunit = \"demo\"\nqueue = \"support\"\n\
        limits = { events_per_second = 0, burst = 0 }\nfiles = { with_agent = false }\n";
    NodePlan::new().center(&format!("{}\n{service}", center())).start().await
}

/// Sends this many messages of [`MESSAGE_BYTES`]. Multibyte characters take less time to mask.
pub async fn send_large(customer: &Customer, messages: usize) {
    let body = format!(r#"{{"text":"{}"}}"#, "€".repeat(MESSAGE_BYTES / 3));
    let send = |_| async {
        let request = customer.request("POST", "/messages").header("content-type", "application/json");
        request.text(body.clone()).send().await.ok_json();
    };
    stream::iter(0..messages).for_each_concurrent(4, send).await;
}

/// A supervisor's request about the customer's session.
pub fn staff_request(node: &Node, customer: &Customer, method: &str, subpath: &str) -> HttpRequest {
    Agent::with_token(node, API_KEY).request(method, &format!("/v1/sessions/{}{subpath}", customer.session))
}

pub async fn close(customer: &Customer) {
    customer.request("POST", "/leave").json(&json!({})).send().await.ok_json();
}
