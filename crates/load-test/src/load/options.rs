//! The validated settings of a load run.

use std::path::PathBuf;
use std::time::Duration;

use crate::check::RunThresholds;
use crate::corpus::Conversation;

/// How customers reach the server; agents always use a WebSocket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Transport {
    /// One WebSocket for both directions
    Ws,
    /// HTTP requests to send, server-sent events to receive
    Sse,
    /// HTTP requests to send, long polling to receive
    Poll,
    /// Each transport for a third of the customers
    Mixed,
}

impl Transport {
    pub(super) const fn for_customer(self, number: usize) -> Self {
        match (self, number % 3) {
            (Self::Mixed, 0) => Self::Ws,
            (Self::Mixed, 1) => Self::Sse,
            (Self::Mixed, _) => Self::Poll,
            (one, _) => one,
        }
    }
}

/// When turns are sent. Each also waits until its sender has received the preceding turns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// As fast as acknowledged.
    Fast,
    /// An open loop with this many sends per second over all sessions.
    Rate(f64),
    /// At the recorded times, sped up by this factor.
    Recorded(f64),
}

/// The source of messages.
#[derive(Clone, Debug)]
pub enum Content {
    /// A corpus of conversations, repeated as needed.
    Corpus(Vec<Conversation>),
    /// Fixed-size texts from customers only, for measuring throughput.
    Synthetic {
        text_bytes: usize,
        /// Sends in flight per customer.
        sends_in_flight: usize,
        /// The number of conversations whose customers send. The others are idle.
        active_sessions: usize,
    },
}

/// An agent's credentials.
#[derive(Clone)]
pub struct Credential {
    /// Sign-in name.
    pub agent: String,
    pub password: String,
}

impl std::fmt::Debug for Credential {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Credential").field("agent", &self.agent).finish_non_exhaustive()
    }
}

/// The settings of a run.
#[derive(Clone, Debug)]
pub struct Options {
    /// Each node's public listener.
    pub urls: Vec<String>,
    /// Each node's staff listener.
    pub staff_urls: Vec<String>,
    /// The ops listeners to poll for shard owners; may be empty.
    pub ops_urls: Vec<String>,
    /// The admin key for those listeners.
    pub ops_key: Option<String>,
    pub agents: Vec<Credential>,
    /// The service that customers ask for.
    pub service: String,
    /// The disposition that agents set at wrap-up.
    pub disposition: String,
    /// Every nth conversation is transferred; 0 for none.
    pub transfer_every: usize,
    /// Whether to insert sensitive values that the server must mask.
    pub plants_canaries: bool,
    /// The maximum delay before an agent accepts an offer or wraps up.
    pub agent_delay_max: Duration,
    pub transport: Transport,
    pub pace: Pace,
    pub content: Content,
    pub concurrent_sessions: usize,
    pub total_sessions: usize,
    /// The time after which no new session or message is started.
    pub duration: Option<Duration>,
    pub ramp_up: Duration,
    pub stall_timeout: Duration,
    pub history_path: PathBuf,
    pub thresholds: RunThresholds,
    pub shows_progress: bool,
}
