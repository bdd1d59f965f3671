//! The customer transport without a WebSocket: HTTP requests, and server-sent events or long polling.
//! Responses and events are converted to the equivalent WebSocket frames.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::time::timeout;
use tokio_util::sync::{CancellationToken, DropGuard};

use super::super::run::Run;
use super::wire::Page;
use super::{Connection, ReadOutcome};
use crate::clock::Clock;
use holdfast_base::limits::{LOAD_CONNECT_TIMEOUT, LOAD_INBOX_FRAMES};

/// How long the server may hold a poll. It is below the client's timeout.
const POLL_HOLD_SECS: u64 = 5;
/// The client's timeout for a poll: the server's wait plus the time to connect.
const POLL_TIMEOUT: Duration = Duration::from_secs(POLL_HOLD_SECS).saturating_add(LOAD_CONNECT_TIMEOUT);

pub(in super::super) struct HttpLink {
    shared: Arc<Shared>,
    inbox: Receiver<ReadOutcome>,
    /// The number that identifies this connection in the history file.
    pub connection_number: u32,
    write_count: u32,
    /// Ends the tasks of this link when it is dropped.
    _stop: DropGuard,
}

struct Shared {
    run: Arc<Run>,
    node_url: String,
    session_url: String,
    token: String,
    frames: Sender<ReadOutcome>,
    stop: CancellationToken,
}

impl HttpLink {
    /// Starts receiving a session's events after seq `from`, by long polling or server-sent events.
    pub fn open(run: &Arc<Run>, base: &str, id: &str, token: &str, is_polled: bool, from: u64) -> Self {
        let (frames, inbox) = channel(LOAD_INBOX_FRAMES);
        let stop = CancellationToken::new();
        let shared = Arc::new(Shared {
            run: Arc::clone(run),
            node_url: base.to_owned(),
            session_url: format!("{base}/v1/sessions/{id}"),
            token: token.to_owned(),
            frames,
            stop: stop.clone(),
        });
        let listener = Arc::clone(&shared);
        shared.spawn(async move {
            let end = if is_polled { listener.poll(from).await } else { listener.stream(from).await };
            let _ = listener.frames.send(end).await;
        });
        Self {
            shared,
            inbox,
            connection_number: run.next_connection(),
            write_count: 0,
            _stop: stop.drop_guard(),
        }
    }

    /// Whether the node at `base` responds to a request that does not use its store.
    async fn is_responsive(run: &Run, base: &str) -> bool {
        Self::succeeds(run.http.get(format!("{base}/v1/services/{}", run.options.service))).await
    }

    /// Probes `base`, and returns whether a new connection to it should replace the unresponsive one.
    ///
    /// With several URLs, the probe is a ping. A single URL may be a load balancer, where any node may
    /// respond to a ping, so pings cannot distinguish a hung node from a slow store. In that case the probe
    /// reads the session's state. This read waits for pending writes, so it succeeds only if the store
    /// responds.
    pub async fn should_take_over(run: &Run, base: &str, session: &str, token: &str) -> bool {
        if run.options.urls.len() > 1 {
            return Self::is_responsive(run, base).await;
        }
        Self::succeeds(run.http.get(format!("{base}/v1/sessions/{session}")).bearer_auth(token)).await
    }

    async fn succeeds(request: reqwest::RequestBuilder) -> bool {
        let Ok(response) = request.send().await else { return false };
        // A server error may come from a proxy. Reading the body returns the connection to the pool.
        !response.status().is_server_error() && response.bytes().await.is_ok()
    }

    /// Whether a ping reaches the same node as the other requests. If only one URL is configured, it may be a
    /// load balancer.
    pub fn can_ping(&self) -> bool {
        self.shared.run.options.urls.len() > 1
    }

    /// Sends a request in the background. Its response arrives as a frame.
    pub fn post(&mut self, route: &'static str, body: String) {
        self.write_count += 1;
        let shared = Arc::clone(&self.shared);
        self.shared.spawn(async move {
            let got = shared.request(route, body).await.unwrap_or(ReadOutcome::Lost);
            let _ = shared.frames.send(got).await;
        });
    }
}

impl Connection for HttpLink {
    async fn next(&mut self) -> ReadOutcome {
        self.inbox.recv().await.unwrap_or(ReadOutcome::Lost)
    }

    fn ping(&mut self) {
        if !self.can_ping() {
            return;
        }
        let shared = Arc::clone(&self.shared);
        self.shared.spawn(async move {
            if Self::is_responsive(&shared.run, &shared.node_url).await {
                let _ = shared.frames.send(ReadOutcome::Frame("{\"pong\":true}".into())).await;
            }
        });
    }

    fn take_write_count(&mut self) -> u32 {
        std::mem::take(&mut self.write_count)
    }
}

impl Shared {
    /// Runs a task that ends with the link.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let stop = self.stop.clone();
        Clock::spawn(async move {
            stop.run_until_cancelled(task).await;
        });
    }

    async fn request(&self, route: &str, body: String) -> Option<ReadOutcome> {
        let id = serde_json::from_str::<Id<'_>>(&body).map(|body| body.id.to_owned()).ok()?;
        let request = self.run.http.post(format!("{}/{route}", self.session_url)).bearer_auth(&self.token);
        let response = request.header("content-type", "application/json").body(body).send().await.ok()?;
        let is_success = response.status().is_success();
        let status = response.status().as_u16();
        let text = response.text().await.ok()?;
        let fields = text.trim().strip_prefix('{').unwrap_or("}");
        let comma = if fields.trim_start().starts_with('}') { "" } else { "," };
        Some(ReadOutcome::Frame(match is_success {
            true if fields.contains("\"id\":") => format!("{{\"ack\":{{{fields}}}").into(),
            true => format!("{{\"ack\":{{\"id\":\"{id}\"{comma}{fields}}}").into(),
            false if fields.contains("\"status\":") => {
                format!("{{\"refused\":{{\"id\":\"{id}\"{comma}{fields}}}").into()
            }
            // The error has no API body, so it comes from a proxy or a stopping node.
            false => format!("{{\"refused\":{{\"id\":\"{id}\",\"status\":{status}}}}}").into(),
        }))
    }

    async fn poll(&self, mut from: u64) -> ReadOutcome {
        loop {
            let url = format!("{}/events?from={from}&wait={POLL_HOLD_SECS}&limit=500", self.session_url);
            let request = self.run.http.get(url).bearer_auth(&self.token).timeout(POLL_TIMEOUT);
            let Ok(response) = request.send().await else { return ReadOutcome::Lost };
            if let Some(end) = outcome_of_status(response.status().as_u16()) {
                return end;
            }
            let Ok(text) = response.text().await else { return ReadOutcome::Lost };
            let Ok(page) = serde_json::from_str::<Page<'_>>(&text) else { return ReadOutcome::Lost };
            for event in &page.events {
                self.emit_event(event.get()).await;
            }
            from = page.next.max(from);
            if page.resume.is_some() {
                self.report_shutdown().await;
                return std::future::pending().await;
            }
        }
    }

    async fn stream(&self, from: u64) -> ReadOutcome {
        let url = format!("{}/events?from={from}", self.session_url);
        let request = self.run.http.get(url).bearer_auth(&self.token).timeout(Duration::MAX);
        let asked = request.header("accept", "text/event-stream").send();
        let Ok(Ok(mut response)) = timeout(LOAD_CONNECT_TIMEOUT, asked).await else {
            return ReadOutcome::Lost;
        };
        if let Some(end) = outcome_of_status(response.status().as_u16()) {
            return end;
        }
        let mut buffer = Vec::new();
        let mut name = String::new();
        while let Ok(Some(chunk)) = response.chunk().await {
            buffer.extend_from_slice(&chunk);
            let whole = buffer.iter().rposition(|&byte| byte == b'\n').map_or(0, |at| at + 1);
            for line in String::from_utf8_lossy(&buffer[..whole]).lines() {
                if let Some(of) = line.strip_prefix("event:") {
                    of.trim().clone_into(&mut name);
                } else if let Some(data) = line.strip_prefix("data:") {
                    match name.as_str() {
                        "resume" => self.report_shutdown().await,
                        _ => self.emit_event(data.trim_start()).await,
                    }
                }
            }
            buffer.drain(..whole);
        }
        ReadOutcome::Lost
    }

    /// Reports that the node is stopping, with the frame that a WebSocket would get.
    async fn report_shutdown(&self) {
        let _ = self.frames.send(ReadOutcome::Frame("{\"resume\":{}}".into())).await;
    }

    async fn emit_event(&self, json: &str) {
        let _ = self.frames.send(ReadOutcome::Frame(format!("{{\"event\":{json}}}").into())).await;
    }
}

#[derive(serde::Deserialize)]
struct Id<'a> {
    id: &'a str,
}

/// How an HTTP status ends the stream, or `None` if it continues.
fn outcome_of_status(status: u16) -> Option<ReadOutcome> {
    match status {
        200..=299 => None,
        401 | 403 => Some(ReadOutcome::TokenRejected),
        404 | 410 => Some(ReadOutcome::SessionEnded),
        _ => Some(ReadOutcome::Lost),
    }
}
