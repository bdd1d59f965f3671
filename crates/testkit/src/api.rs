//! A client of the public and staff APIs. It knows only their JSON, so checks that use it stay independent of
//! the server's code. The constructor selects the retry policy.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use crate::cluster::plan::Plan;
use crate::http::{Client, FailoverClient, HeadersAndBody, Response, Timeouts, is_timeout};
use crate::wait::Wait;

const RECORDED_ERRORS_MAX: usize = 10_000;
/// A request that an overloaded node rejects has stored nothing, and can be sent again.
const OVERLOAD_RETRY: Wait = Wait::within(Duration::from_secs(120)).every(500);

#[derive(Clone)]
enum Retry {
    Never(Client),
    WhileBusy(Client),
    AtNextNode(FailoverClient),
}

/// A conversation and its customer's token.
#[derive(Clone)]
pub struct Customer {
    pub session: String,
    pub token: String,
}

/// A client with one API key or token. With an empty one, it sends no `Authorization` header.
pub struct Api {
    retry: Retry,
    key: String,
    errors: Arc<Mutex<Vec<String>>>,
}

impl Api {
    /// Uses the nodes in turn, and retries at the next one after a timeout, a lost connection, 429 or 5xx.
    pub fn new(nodes: Vec<SocketAddr>, key: &str) -> Self {
        Self::with_retry(Retry::AtNextNode(FailoverClient::new(nodes, Timeouts::DEFAULT)), key)
    }

    /// [`Self::new`] for a cluster's public listeners, without a token.
    pub fn public(plan: &Plan) -> Self {
        Self::new(plan.nodes.iter().map(|node| node.public()).collect(), "")
    }

    /// [`Self::new`] for a cluster's staff listeners.
    pub fn staff(plan: &Plan, key: &str) -> Self {
        Self::new(plan.nodes.iter().map(|node| node.staff()).collect(), key)
    }

    /// Reuses one connection, and never retries.
    pub fn direct(listener: SocketAddr, key: &str) -> Self {
        Self::with_retry(Retry::Never(Client::new(listener)), key)
    }

    /// Reuses the connection of `client`, and retries only after the error `busy`.
    pub fn retrying_busy(client: Client, key: &str) -> Self {
        Self::with_retry(Retry::WhileBusy(client), key)
    }

    fn with_retry(retry: Retry, key: &str) -> Self {
        Self { retry, key: key.to_owned(), errors: Arc::default() }
    }

    /// A client with another key or token, which shares the list of [`Self::errors`]. It shares the
    /// connection too, or starts at the next node.
    pub fn with_key(&self, key: &str) -> Self {
        Self { retry: self.retry.clone(), key: key.to_owned(), errors: Arc::clone(&self.errors) }
    }

    /// The API key or token.
    pub fn key(&self) -> &str {
        &self.key
    }

    /// The responses and timeouts that caused a retry at the next node. Refused and closed connections are
    /// not among them.
    pub fn errors(&self) -> Vec<String> {
        self.errors.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn record_retry(&self, request: &str, failure: &anyhow::Result<Response>) {
        let error = match failure {
            Ok(Response { status, body }) => format!("{request}: {status} {body}"),
            Err(error) if is_timeout(error) => format!("{request}: no response"),
            Err(_) => return,
        };
        let mut errors = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
        if errors.len() < RECORDED_ERRORS_MAX {
            errors.push(error);
        }
    }

    /// Any request. Returns the first response that is not retried, whatever its status.
    pub fn call(
        &self,
        method: &str,
        path: &str,
        (headers, body): HeadersAndBody<'_>,
    ) -> anyhow::Result<Response> {
        let bearer = format!("Bearer {}", self.key);
        let mut all = Vec::from_iter((!self.key.is_empty()).then_some(("authorization", bearer.as_str())));
        all.extend(headers.iter().copied());
        let content = (all.as_slice(), body);
        match &self.retry {
            Retry::Never(client) => client.send_with(method, path, content),
            Retry::WhileBusy(client) => OVERLOAD_RETRY.until("the node to accept a request", || {
                let response = client.send_with(method, path, content)?;
                let is_busy = response.status == 503 && response.body.contains(r#""code":"busy""#);
                Ok((!is_busy).then_some(response))
            }),
            Retry::AtNextNode(nodes) => nodes.send(
                (method, path, content),
                |status| status < 500 && status != 429,
                |node, failure| self.record_retry(&format!("{method} {path} at {node}"), failure),
            ),
        }
    }

    /// The status and JSON body of a `POST`, or of a `GET` if there is no body.
    pub fn request(&self, path: &str, body: Option<&Value>) -> anyhow::Result<(u16, Value)> {
        let method = if body.is_some() { "POST" } else { "GET" };
        let body = body.map(Value::to_string);
        let response = self.call(method, path, (&[], body.as_deref()))?;
        Ok((response.status, serde_json::from_str(&response.body).unwrap_or_default()))
    }

    /// A `GET` that must return 200.
    pub fn get(&self, path: &str) -> anyhow::Result<Value> {
        let (status, body) = self.request(path, None)?;
        ensure!(status == 200, "GET {path}: {status} {body}");
        Ok(body)
    }

    /// A `POST` that must succeed. A response without JSON is `null`.
    pub fn post(&self, path: &str, body: &Value) -> anyhow::Result<Value> {
        Ok(serde_json::from_str(&self.post_text(path, &[], &body.to_string())?).unwrap_or_default())
    }

    /// A `POST` with any headers and body, which must succeed. Returns the response's body.
    pub fn post_text(&self, path: &str, headers: &[(&str, &str)], body: &str) -> anyhow::Result<String> {
        let Response { status, body } = self.call("POST", path, (headers, Some(body)))?;
        ensure!(status < 300, "POST {path}: {status} {body}");
        Ok(body)
    }

    /// A `POST` that must succeed and return JSON. Its retries share the idempotency key, if there is one.
    pub fn post_idempotent(
        &self,
        path: &str,
        body: &Value,
        idempotency_key: Option<&str>,
    ) -> anyhow::Result<Value> {
        let header = idempotency_key.map(|key| ("idempotency-key", key));
        let response = self.post_text(path, header.as_slice(), &body.to_string())?;
        serde_json::from_str(&response).with_context(|| format!("POST {path}: the response is not JSON"))
    }

    /// Signs an agent in, and returns the token.
    pub fn sign_in(
        &self,
        agent: &str,
        password: &str,
        device: Option<&str>,
        idempotency_key: Option<&str>,
    ) -> anyhow::Result<String> {
        let mut body = json!({"agent": agent, "password": password});
        if let Some(device) = device {
            body["device"] = device.into();
        }
        field(&self.post_idempotent("/v1/sign-in", &body, idempotency_key)?, "token")
    }

    /// Accepts 401 too: if the sign-out was retried, the first attempt may have revoked the token.
    pub fn sign_out(&self) -> anyhow::Result<()> {
        let (status, body) = self.request("/v1/sign-out", Some(&json!({})))?;
        ensure!(matches!(status, 204 | 401), "cannot sign out: {status} {body}");
        Ok(())
    }

    /// Starts a conversation.
    pub fn create_session(&self, body: &Value, idempotency_key: Option<&str>) -> anyhow::Result<Customer> {
        let created = self.post_idempotent("/v1/sessions", body, idempotency_key)?;
        Ok(Customer { session: field(&created, "session")?, token: field(&created, "token")? })
    }

    /// Accepts an offer. Returns `false` if it has expired.
    pub fn accept(&self, session: &str, reservation: &str) -> anyhow::Result<bool> {
        let body = json!({"id": reservation, "session": session});
        let (status, body) = self.request(&format!("/v1/offers/{reservation}/accept"), Some(&body))?;
        ensure!(status < 300 || body["code"] == "offer_over", "cannot accept {session}: {status} {body}");
        Ok(status < 300)
    }

    /// Posts an act, such as `messages` or `close`, which must succeed.
    pub fn act(&self, session: &str, act: &str, body: &Value) -> anyhow::Result<()> {
        self.post(&format!("/v1/sessions/{session}/{act}"), body).map(drop)
    }

    /// All events of a conversation that this client may see.
    pub fn transcript(&self, session: &str) -> anyhow::Result<Vec<Value>> {
        Ok(items(&self.get(&format!("/v1/sessions/{session}/transcript"))?["events"]).to_vec())
    }

    /// The conversations that match a filter of the records list, newest first.
    pub fn sessions(&self, filter: &str) -> anyhow::Result<Vec<String>> {
        self.listed_sessions(&format!("/v1/records?limit=100{filter}"), "records")
    }

    /// The conversations in this field of all pages of a list.
    pub fn listed_sessions(&self, path: &str, field: &str) -> anyhow::Result<Vec<String>> {
        Ok(self.entries(path, field)?.iter().map(|entry| text(&entry["session"]).to_owned()).collect())
    }

    /// The entries in this field of all pages of a list. `path` must have a query.
    pub fn entries(&self, path: &str, field: &str) -> anyhow::Result<Vec<Value>> {
        let mut entries = Vec::new();
        let mut cursor = String::new();
        loop {
            let page = self.get(&format!("{path}{cursor}"))?;
            entries.extend_from_slice(items(&page[field]));
            let Some(next) = page["cursor"].as_str() else { return Ok(entries) };
            cursor = format!("&cursor={next}");
        }
    }
}

/// The elements of an array, or none.
pub fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A string, or the empty one.
pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// A string that an object must have.
pub fn field(value: &Value, name: &str) -> anyhow::Result<String> {
    value[name].as_str().map(str::to_owned).with_context(|| format!("the response has no `{name}`"))
}
