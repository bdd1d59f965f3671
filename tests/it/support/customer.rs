//! A test client of the public API.

use serde_json::{Value, json};

use super::http::{HttpRequest, HttpResponse, http_request};
use super::{Node, Socket};

#[derive(Clone, Debug)]
pub struct Customer {
    base_url: String,
    pub session: String,
    pub party: u64,
    pub token: String,
}

impl Customer {
    pub async fn create(node: &Node, service: &str) -> Self {
        Self::create_with(node, &json!({"service": service, "nick": "Cleo"})).await
    }

    pub async fn create_with(node: &Node, body: &Value) -> Self {
        let made = http_request("POST", &format!("{}/v1/sessions", node.public_url()))
            .json(body)
            .send()
            .await
            .ok_json();
        let session = made["session"].as_str().expect("a session").to_owned();
        Self {
            base_url: format!("{}/v1/sessions/{session}", node.public_url()),
            session,
            party: made["party"].as_u64().expect("a party"),
            token: made["token"].as_str().expect("a token").to_owned(),
        }
    }

    pub fn existing(node: &Node, session: &str, party: u64, token: &str) -> Self {
        let base_url = format!("{}/v1/sessions/{session}", node.public_url());
        Self { base_url, session: session.to_owned(), party, token: token.to_owned() }
    }

    pub fn request(&self, method: &str, subpath: &str) -> HttpRequest {
        http_request(method, &format!("{}{subpath}", self.base_url)).bearer(&self.token)
    }

    /// Sends a message over REST.
    pub async fn send(&self, id: &str, text: &str) -> HttpResponse {
        self.request("POST", "/messages").json(&json!({"id": id, "text": text})).send().await
    }

    pub async fn events(&self) -> Vec<Value> {
        let response = self.request("GET", "/transcript").send().await.ok_json();
        response["events"].as_array().cloned().unwrap_or_default()
    }

    /// Opens a socket that delivers the events whose seq is greater than `from`.
    pub async fn socket(&self, from: u64) -> Option<Socket> {
        Socket::open(&format!("{}/ws?from={from}", self.base_url), &self.token).await
    }
}

pub fn texts(events: &[Value]) -> Vec<String> {
    let messages = events.iter().filter(|event| event["type"] == "message");
    messages.filter_map(|event| event["text"].as_str().map(ToOwned::to_owned)).collect()
}
