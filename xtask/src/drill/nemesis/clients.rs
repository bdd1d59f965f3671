//! Client threads that run beside `holdfast load`, and send their requests to any node that responds. The
//! caller supplies the function that sends and checks messages.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;

use anyhow::anyhow;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::{Nodes, Timeouts};
use serde_json::Value;

use super::phases::ConversationTimeline;

/// After a timeout, the request is retried on the next node.
const TIMEOUTS: Timeouts = Timeouts::seconds(1, 4);

/// The results of a group of clients.
#[derive(Debug, Default)]
pub struct ClientResults {
    /// The timelines of their conversations.
    pub talks: Vec<ConversationTimeline>,
    /// The number of acknowledged requests that were compared with the stored events.
    pub compared: usize,
    /// The violations found.
    pub findings: Vec<String>,
}

impl ClientResults {
    /// Merges another group's results into these.
    pub fn add(&mut self, other: Self) {
        self.talks.extend(other.talks);
        self.compared += other.compared;
        self.findings.extend(other.findings);
    }
}

/// The public listeners of the nodes.
#[derive(Debug, Clone)]
pub struct PublicEndpoints(Nodes);

impl PublicEndpoints {
    pub fn of(nodes: &[NodeSlot]) -> Self {
        Self(Nodes::new(nodes.iter().map(|node| node.public()).collect(), TIMEOUTS))
    }

    /// Tries the nodes in turn until one accepts the request, and returns its JSON response. `fields` are the
    /// request headers.
    pub fn ask(
        &self,
        (method, path): (&str, &str),
        (fields, body): (&[(&str, &str)], Option<&Value>),
    ) -> Option<Value> {
        let body = body.map(Value::to_string);
        let request = (method, path, (fields, body.as_deref()));
        let response = self.0.send(request, |status| matches!(status, 200 | 201), |_, _| {});
        serde_json::from_str(&response.ok()?.body).ok()
    }
}

/// The running client threads.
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
    pub fn begin<T: Send + 'static>(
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
    pub fn end(self) -> anyhow::Result<ClientResults> {
        self.is_over.store(true, Ordering::Relaxed);
        let mut outcome = ClientResults::default();
        for thread in self.threads {
            outcome.add(thread.join().map_err(|_| anyhow!("a client thread panicked"))?);
        }
        Ok(outcome)
    }
}
