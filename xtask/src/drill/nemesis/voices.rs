//! People of a nemesis who talk by themselves: a few threads speak for all of them, through whichever node answers. What they say
//! and how they judge is their own.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;

use anyhow::anyhow;
use holdfast_testkit::cluster::plan::NodeSlot;
use holdfast_testkit::http::{Nodes, Timeouts};
use serde_json::Value;

use super::phases::Talk;

/// After these, the next node gets the request.
const TIMEOUTS: Timeouts = Timeouts::seconds(1, 4);

/// What they were through.
#[derive(Debug, Default)]
pub struct Told {
    /// Their conversations, with when they were in which phase.
    pub talks: Vec<Talk>,
    /// Requests that were acknowledged and compared with what the cluster has.
    pub said: usize,
    /// What is wrong.
    pub findings: Vec<String>,
}

impl Told {
    /// Adds what others tell.
    pub fn add(&mut self, other: Self) {
        self.talks.extend(other.talks);
        self.said += other.said;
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

    /// Asks one node after the other until somebody takes it; nothing when nobody does. Head fields come before the body.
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

/// Those under way.
pub struct Voices {
    is_over: Arc<AtomicBool>,
    threads: Vec<JoinHandle<Told>>,
}

impl Voices {
    /// Each thread speaks for its share until it is told that all is over, and then tells what it was through.
    #[expect(
        clippy::disallowed_methods,
        reason = "they talk while the drill does something else; no simulation runs it"
    )]
    pub fn begin<T: Send + 'static>(
        shares: impl IntoIterator<Item = T>,
        endpoints: &PublicEndpoints,
        speak: fn(T, &PublicEndpoints, &AtomicBool) -> Told,
    ) -> Self {
        let is_over = Arc::new(AtomicBool::new(false));
        let thread = |share| {
            let (endpoints, is_over) = (endpoints.clone(), is_over.clone());
            std::thread::spawn(move || speak(share, &endpoints, &is_over))
        };
        let threads = shares.into_iter().map(thread).collect();
        Self { is_over, threads }
    }

    /// They say nothing more, and compare what they kept with what the cluster has.
    pub fn end(self) -> anyhow::Result<Told> {
        self.is_over.store(true, Ordering::Relaxed);
        let mut told = Told::default();
        for thread in self.threads {
            told.add(thread.join().map_err(|_| anyhow!("a client thread panicked"))?);
        }
        Ok(told)
    }
}
