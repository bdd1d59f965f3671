//! The staff API as a client sees it: a request is retried at the next node until one responds.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::ensure;
use holdfast_testkit::http::{Nodes, Response, Timeouts, is_timeout};
use serde_json::Value;

use super::{items, text};

/// The most error responses that are remembered.
const ERRORS_MAX: usize = 10_000;

pub struct Staff {
    nodes: Nodes,
    key: String,
    errors: Arc<Mutex<Vec<String>>>,
}

impl Staff {
    pub fn new(nodes: Vec<SocketAddr>, key: String) -> Self {
        Self { nodes: Nodes::new(nodes, Timeouts::DEFAULT), key, errors: Arc::default() }
    }

    /// A client with another key or token, which shares the list of [`Self::errors`] and starts at the next
    /// node.
    pub fn with_key(&self, key: &str) -> Self {
        Self { nodes: self.nodes.clone(), key: key.to_owned(), errors: Arc::clone(&self.errors) }
    }

    /// The responses and timeouts that caused a retry. Refused and closed connections are not among them.
    pub fn errors(&self) -> Vec<String> {
        self.errors.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn note_error(&self, error: String) {
        let mut errors = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
        if errors.len() < ERRORS_MAX {
            errors.push(error);
        }
    }

    /// The status and body of the first response that is not a temporary error.
    pub fn request(&self, path: &str, body: Option<&Value>) -> anyhow::Result<(u16, Value)> {
        let answer = self.send(path, ("authorization", &self.bearer()), body)?;
        Ok((answer.status, serde_json::from_str(&answer.body).unwrap_or_default()))
    }

    /// The same with this header in place of the key, and with the body as text.
    pub fn send(&self, path: &str, header: (&str, &str), body: Option<&Value>) -> anyhow::Result<Response> {
        let method = if body.is_some() { "POST" } else { "GET" };
        let body = body.map(Value::to_string);
        self.call(method, path, &[header], body.as_deref())
    }

    pub fn has_key(&self) -> bool {
        !self.key.is_empty()
    }

    /// The value of the `Authorization` header.
    pub fn bearer(&self) -> String {
        format!("Bearer {}", self.key)
    }

    /// Any request, with these headers only.
    pub fn call(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<&str>,
    ) -> anyhow::Result<Response> {
        let on_retry = |node, failure: &anyhow::Result<Response>| match failure {
            Ok(Response { status, body }) => {
                self.note_error(format!("{method} {path} at {node}: {status} {body}"))
            }
            Err(error) if is_timeout(error) => {
                self.note_error(format!("{method} {path} at {node}: no response"))
            }
            Err(_) => {}
        };
        self.nodes.send((method, path, (headers, body)), |status| status < 500 && status != 429, on_retry)
    }

    pub fn get(&self, path: &str) -> anyhow::Result<Value> {
        let (status, body) = self.request(path, None)?;
        ensure!(status == 200, "GET {path}: {status} {body}");
        Ok(body)
    }

    pub fn post(&self, path: &str, body: &Value) -> anyhow::Result<Value> {
        let (status, body) = self.request(path, Some(body))?;
        ensure!(status < 300, "POST {path}: {status} {body}");
        Ok(body)
    }

    /// The conversations that match a filter of the records list, newest first.
    pub fn sessions(&self, filter: &str) -> anyhow::Result<Vec<String>> {
        self.listed(&format!("/v1/records?limit=100{filter}"), "records")
    }

    /// The conversations in this field of all pages of a list.
    pub fn listed(&self, path: &str, field: &str) -> anyhow::Result<Vec<String>> {
        let mut sessions = Vec::new();
        let mut cursor = String::new();
        loop {
            let page = self.get(&format!("{path}{cursor}"))?;
            sessions.extend(items(&page[field]).iter().map(|record| text(&record["session"]).to_owned()));
            let Some(next) = page["cursor"].as_str() else { return Ok(sessions) };
            cursor = format!("&cursor={next}");
        }
    }
}
