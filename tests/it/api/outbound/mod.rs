//! Bots, webhooks and email, against mock servers on loopback.
#![expect(clippy::disallowed_methods, reason = "the mock servers run as tasks of the test")]

mod bots;
mod digests;
mod email;
mod mcp;
mod model_servers;
mod parsers;
mod redaction;
mod secrets;
pub mod smtp_server;
mod tools;
mod webhooks;

use std::sync::Arc;

use axum::extract::DefaultBodyLimit;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::support::customer::texts;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Customer, Node};

pub const SECRET: &str = "whsec_bmV2ZXIgdXNlIHRoaXMgb25lLCBtYWtlIGFub3RoZXI=";

#[derive(Clone)]
pub struct ReceivedRequest {
    pub uri: String,
    headers: HeaderMap,
    body: String,
}

impl ReceivedRequest {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).expect("a JSON body")
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().expect("ASCII"))
    }
}

pub struct Mock {
    pub url: String,
    received: Arc<Mutex<Vec<ReceivedRequest>>>,
}

impl Mock {
    pub async fn start(
        respond: impl Fn(&ReceivedRequest) -> Response + Clone + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let received = Arc::new(Mutex::new(Vec::new()));
        let log = received.clone();
        let handler = move |uri: Uri, headers: HeaderMap, body: String| {
            let request = ReceivedRequest { uri: uri.to_string(), headers, body };
            let response = respond(&request);
            log.lock().push(request);
            std::future::ready(response)
        };
        let router = axum::Router::new().fallback(handler).layer(DefaultBodyLimit::disable());
        tokio::spawn(axum::serve(listener, router).into_future());
        Self { url, received }
    }

    pub fn requests(&self, prefix: &str) -> Vec<ReceivedRequest> {
        self.received.lock().iter().filter(|request| request.uri.starts_with(prefix)).cloned().collect()
    }

    async fn wait_for_request(&self, prefix: &str, index: usize) -> ReceivedRequest {
        until("a request", || std::future::ready(self.requests(prefix).into_iter().nth(index))).await
    }
}

pub fn reply(status: u16, body: &Value) -> Response {
    (StatusCode::from_u16(status).expect("a status"), body.to_string()).into_response()
}

/// A service whose flow runs `steps`, says the last one's result, and queues the customer.
pub fn service_toml(name: &str, steps: &[&str]) -> String {
    let ending = ["say = \"result: {{ result }}\"", "queue = \"support\""];
    let table = |(index, step): (usize, &&str)| {
        format!("[[flow.{name}]]\nstep = \"s{index}\"\n{}\n", step.replace("; ", "\n"))
    };
    let flow: String = steps.iter().chain(&ending).enumerate().map(table).collect();
    let keys = "unit = \"demo\"\nqueue = \"support\"\nannounce_bots = false";
    format!("[service.{name}]\n{keys}\nflow = \"{name}\"\n{flow}")
}

fn plan(tables: &[String]) -> NodePlan {
    NodePlan::new().center(&format!("{}\n{}", center(), tables.join("\n")))
}

async fn chat(node: &Node, service: &str, text: &str) -> Customer {
    Customer::create_with(node, &json!({ "service": service, "nick": "Cleo", "text": text })).await
}

/// Waits for a message that starts with `prefix`, and returns the rest of it.
async fn wait_for_message(customer: &Customer, prefix: &str) -> String {
    until(prefix, || async {
        texts(&customer.events().await).iter().find_map(|text| text.strip_prefix(prefix).map(str::to_owned))
    })
    .await
}

async fn wait_for_result(customer: &Customer) -> String {
    wait_for_message(customer, "result: ").await
}

async fn post_as_key(node: &Node, customer: &Customer, resource: &str, body: &Value) {
    let url = format!("{}/v1/sessions/{}/{resource}", node.staff_url(), customer.session);
    http_request("POST", &url).bearer(API_KEY).json(body).send().await.ok_json();
}

async fn upload(customer: &Customer, name: &str) {
    let png = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec();
    customer.request("POST", &format!("/files?id=file&name={name}")).body(png).send().await.ok_json();
}

/// Waits for the session's failure to be logged, and checks that there is one line, which has all of `parts`.
async fn assert_logged_once(node: &Node, customer: &Customer, parts: &[&str]) {
    let failures = || {
        let is_failure =
            |line: &&str| line.contains("outbound request failed") && line.contains(&customer.session);
        let lines: Vec<String> = node.log().lines().filter(is_failure).map(str::to_owned).collect();
        std::future::ready((!lines.is_empty()).then_some(lines))
    };
    let lines = until("a logged failure", failures).await;
    assert!(lines.len() == 1 && parts.iter().all(|part| lines[0].contains(part)), "{parts:?} in {lines:?}");
}
