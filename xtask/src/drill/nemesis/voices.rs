//! People of a nemesis who talk by themselves: a few threads speak for all of them, through whichever node answers. What they say
//! and how they judge is their own.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::anyhow;
use serde_json::Value;

use super::phases::Talk;
use crate::bench::machine::pause;
use crate::bench::server::http::Client;
use crate::cluster::plan::NodeSlot;
use crate::drill::scene::clock::{micros, unix};

/// A connection, and an answer; then another node is asked.
const PATIENCE: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(4));
/// What nobody takes for so long is a finding.
const HOPELESS: Duration = Duration::from_secs(120);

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
pub struct PublicEndpoints(Vec<SocketAddr>);

impl PublicEndpoints {
    pub fn of(nodes: &[NodeSlot]) -> Self {
        Self(nodes.iter().map(|node| node.public()).collect())
    }

    /// Asks one node after the other until somebody takes it; nothing when nobody does. Head fields come before the body.
    pub fn ask(
        &self,
        (method, path): (&str, &str),
        (fields, body): (&[(&str, &str)], Option<&Value>),
    ) -> Option<Value> {
        let (began, body) = (unix(), body.map(Value::to_string));
        for endpoint in self.0.iter().cycle() {
            let answer = Client::connect_within(*endpoint, PATIENCE)
                .and_then(|mut client| client.ask_with(method, path, (fields, body.as_deref())));
            if let Ok(answer) = answer
                && matches!(answer.status, 200 | 201)
            {
                return serde_json::from_str(&answer.body).ok();
            }
            if unix() > began + micros(HOPELESS) {
                return None;
            }
            pause(Duration::from_millis(50));
        }
        None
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
