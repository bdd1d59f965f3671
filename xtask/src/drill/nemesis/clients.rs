//! Client threads that run beside `holdfast load`, and send their requests to any node that responds. The
//! caller supplies the function that sends and checks messages.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;

use anyhow::anyhow;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::{FailoverClient, Timeouts};
use serde_json::Value;

use super::phases::ConversationTimeline;

/// After a timeout, the request is retried on the next node.
const TIMEOUTS: Timeouts = Timeouts::seconds(1, 4);

#[derive(Debug, Default)]
pub struct ClientResults {
    pub timelines: Vec<ConversationTimeline>,
    /// The number of acknowledged requests that were compared with the stored events.
    pub compared_requests: usize,
    pub findings: Vec<String>,
}

impl ClientResults {
    pub fn merge(&mut self, other: Self) {
        self.timelines.extend(other.timelines);
        self.compared_requests += other.compared_requests;
        self.findings.extend(other.findings);
    }
}

#[derive(Debug, Clone)]
pub struct PublicEndpoints(FailoverClient);

impl PublicEndpoints {
    pub fn new(nodes: &[NodeSlot]) -> Self {
        Self(FailoverClient::new(nodes.iter().map(|node| node.public()).collect(), TIMEOUTS))
    }

    /// Tries the nodes in turn until one accepts the request, and returns its JSON response. `headers` are
    /// the request headers.
    pub fn request_any(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: Option<&Value>,
    ) -> Option<Value> {
        let body = body.map(Value::to_string);
        let request = (method, path, (headers, body.as_deref()));
        let response = self.0.send(request, |status| matches!(status, 200 | 201), |_, _| {});
        serde_json::from_str(&response.ok()?.body).ok()
    }
}

pub struct ClientThreads {
    is_over: Arc<AtomicBool>,
    threads: Vec<JoinHandle<ClientResults>>,
}

impl ClientThreads {
    /// Starts a thread for each share. `run_client` must return its results once the flag is set.
    #[expect(
        clippy::disallowed_methods,
        reason = "the clients run concurrently with the drill, and never in a simulation"
    )]
    pub fn start<T: Send + 'static>(
        shares: impl IntoIterator<Item = T>,
        endpoints: &PublicEndpoints,
        run_client: fn(T, &PublicEndpoints, &AtomicBool) -> ClientResults,
    ) -> Self {
        let is_over = Arc::new(AtomicBool::new(false));
        let thread = |share| {
            let endpoints = endpoints.clone();
            let is_over = is_over.clone();
            std::thread::spawn(move || run_client(share, &endpoints, &is_over))
        };
        let threads = shares.into_iter().map(thread).collect();
        Self { is_over, threads }
    }

    /// Stops the threads, waits for their final checks, and merges the results.
    pub fn finish(self) -> anyhow::Result<ClientResults> {
        self.is_over.store(true, Ordering::Relaxed);
        let mut outcome = ClientResults::default();
        for thread in self.threads {
            outcome.merge(thread.join().map_err(|_| anyhow!("a client thread panicked"))?);
        }
        Ok(outcome)
    }
}
