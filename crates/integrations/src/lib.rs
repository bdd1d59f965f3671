//! Requests to the bots, webhooks and SMTP server that the configuration names. Every request has a deadline,
//! every destination its own concurrency limit, and every failed request is logged once. This crate never
//! decides how to act on a response. A conversation never determines a request's host, except among the
//! allowed Web Push services and a channel's media hosts.
//!
//! It imports the layers up to `api-types` and the feature crates, but not `shard`.
//!
//! | Topic | Location |
//! |---|---|
//! | Retries; rate limits and circuit breakers | `retry.rs`; `delivery/` |
//! | A request to a provider | `adapters.rs`, `jobs.rs` and `transport.rs` in `channels/` |
//! | The consequences of a provider's error | `channels/send.rs` |
//! | Channel set-up | `channels/setup/` |
//! | Polling a mailbox; an email's author and thread | `channels/mailbox/` |
//! | Bots; what a model receives | `bots/`; `knowledge/`, `model/` |
//! | Who is notified of new work, and when | `digest/` |

pub mod actions;
pub mod bots;
pub mod channels;
mod circuit_breaker;
mod delivery;
pub mod digest;
mod email;
mod failure;
pub mod health;
mod http;
pub mod http_client;
pub mod knowledge;
pub mod link;
pub mod mcp;
pub mod model;
pub mod push;
mod retry;
mod signature;
mod transcript;
mod webhook;

use std::collections::HashMap;
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use holdfast_base::types::{MessageId, SessionId, Time};
use holdfast_decision_log::{Decision, DecisionLog};
use holdfast_domain::session::event::{CallOutcome, TargetId, TargetKind};
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_runtime::{Runtime, watch};
use holdfast_shard_api::messaging::delivery::{Attempt, Outcome, TypingIndicator};
use holdfast_shard_api::outbound::{ActionCall, Download, OutboundPort, OutboundResult, Request};
use holdfast_store::rows::{BoxFuture, Mutation};
use holdfast_store::status::StatusCell;
use parking_lot::Mutex;

pub use self::email::punycode_address;
pub use self::failure::Failure;
use self::health::{HealthLog, Kind};
use self::http_client::LazyClient;
use self::retry::Destination;

/// Maximum concurrent requests to one bot or webhook. There is no shared limit across destinations, because
/// stalled destinations could exhaust it.
const HTTP_CONCURRENCY: usize = 64;
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// A node's client for external systems.
#[derive(Clone)]
pub struct Outbound(Arc<Shared>);

struct Shared {
    runtime: Arc<dyn Runtime>,
    client: LazyClient,
    write_client: LazyClient,
    channels: channels::ChannelsSlot,
    destinations: Mutex<HashMap<DestinationKey, Arc<Destination>>>,
    deliveries: delivery::Destinations,
    model_destinations: Mutex<HashMap<(model::Feature, String), Arc<Destination>>>,
    knowledge: watch::Sender<Weak<knowledge::Knowledge>>,
    health: HealthLog,
    decisions: OnceLock<DecisionLog>,
    status: OnceLock<StatusCell>,
    aws_credentials: bots::lex::EnvironmentCredentials,
    smtp_tokens: email::oauth::TokenCache,
    push_credentials: push::Credentials,
    sign_link: link::SignLink,
}

#[derive(PartialEq, Eq, Hash)]
struct DestinationKey {
    kind: Kind,
    name: String,
    concurrency: usize,
}

struct RequestContext<'a> {
    shared: &'a Shared,
    destination: &'a Destination,
    request: &'a Request,
}

impl Outbound {
    /// Opens no connection yet.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>, sign_link: link::SignLink) -> Self {
        Self(Arc::new(Shared {
            health: HealthLog::new(runtime.clone()),
            runtime,
            client: LazyClient::new(|builder| builder.connect_timeout(CONNECT_TIMEOUT)),
            write_client: LazyClient::new(actions::configure_write_client),
            channels: channels::ChannelsSlot::default(),
            destinations: Mutex::default(),
            decisions: OnceLock::new(),
            status: OnceLock::new(),
            deliveries: delivery::Destinations::default(),
            model_destinations: Mutex::default(),
            knowledge: watch::Sender::default(),
            aws_credentials: bots::lex::EnvironmentCredentials::default(),
            smtp_tokens: email::oauth::TokenCache::default(),
            push_credentials: push::Credentials::default(),
            sign_link,
        }))
    }

    /// Sets the decision log that records the unsubscriptions and unsent messages that this node handles.
    pub fn set_decision_log(&self, log: &DecisionLog) {
        self.0.decisions.get_or_init(|| log.clone());
    }

    /// Keeps the ids of requests unique across restores.
    pub fn follow_restores(&self, status: StatusCell) {
        self.0.status.get_or_init(|| status);
    }

    /// The results of this node's requests.
    #[must_use]
    pub fn health(&self) -> &HealthLog {
        &self.0.health
    }

    /// Lets deliveries and downloads use the node's channels.
    pub fn attach_channels(&self, channels: &Arc<channels::Channels>) {
        channels.report_health_to(Arc::downgrade(&self.0));
        self.0.channels.fill(channels);
    }
}

impl OutboundPort for Outbound {
    fn download(&self, download: Download) -> BoxFuture<()> {
        channels::spawn_download(self.0.clone(), download)
    }

    fn send(&self, request: Request) -> BoxFuture<OutboundResult> {
        let shared = self.0.clone();
        Box::pin(async move { shared.send(&request).await })
    }

    fn run_action(&self, call: ActionCall) -> BoxFuture<(CallOutcome, String)> {
        let shared = self.0.clone();
        Box::pin(async move { actions::run(&shared, &call).await })
    }

    fn deliver(&self, attempt: Attempt) -> BoxFuture<Outcome> {
        let shared = self.0.clone();
        Box::pin(async move { delivery::deliver(&shared, &attempt).await })
    }

    fn record_unsubscribe(&self, session: SessionId, kind: TargetKind, target: TargetId) {
        if let Some(log) = self.0.decisions.get() {
            log.record_in_background(&Decision::Unsubscribed { session, kind, target });
        }
    }

    fn record_erasure(&self, traces: Vec<Mutation>) -> BoxFuture<()> {
        let log = self.0.decisions.get().cloned();
        Box::pin(async move {
            if let Some(log) = log {
                log.record_erasure(traces).await;
            }
        })
    }

    fn record_unsend(
        &self,
        session: SessionId,
        channel: &str,
        id: &MessageId,
        of: &MessageId,
    ) -> BoxFuture<()> {
        let log = self.0.decisions.get().cloned();
        let decision =
            Decision::Unsent { session, channel: channel.to_owned(), id: id.clone(), target: of.clone() };
        Box::pin(async move {
            if let Some(log) = log {
                log.record(&decision).await;
            }
        })
    }

    fn show_typing(&self, indicator: TypingIndicator) -> BoxFuture<()> {
        let shared = self.0.clone();
        Box::pin(async move { delivery::send_typing(&shared, indicator).await })
    }
}

impl Shared {
    /// The id by which a receiver recognizes duplicates of an item that was written at `written_at`.
    fn unique_id(&self, id: &str, written_at: Time) -> String {
        self.status.get().map_or_else(|| id.to_owned(), |status| status.get().unique_id(id, written_at))
    }

    async fn send(&self, request: &Request) -> OutboundResult {
        let started = self.monotonic_now();
        let destination = self.destination(&request.payload);
        let context = RequestContext { shared: self, destination: &destination, request };
        let outcome = match &request.payload {
            OutboundRequest::WebhookCall { webhook, data, response_paths, .. } => {
                webhook::call(&context, webhook, data, response_paths).await
            }
            OutboundRequest::BotTurn(turn) => bots::take_turn(&context, turn).await,
            OutboundRequest::TranscriptEmail(email) => email::send(&context, email).await,
        };
        let (answer, result) = match outcome {
            Ok(answer) => (answer, "ok"),
            Err(failure) => {
                context.record_health(Err(&failure));
                tracing::warn!(
                    outside = destination.name,
                    session = %request.session,
                    status = failure.status(),
                    error = %failure,
                    "outbound request failed"
                );
                if failure.is_transient() {
                    (OutboundResult::Timeout, "timeout")
                } else {
                    (OutboundResult::Rejected, "refused")
                }
            }
        };
        let histogram = holdfast_metrics::shard()
            .external_request_seconds
            .with_label_values(&[destination.name.as_str(), result]);
        histogram.observe(self.monotonic_now().saturating_sub(started).as_secs_f64());
        answer
    }

    fn destination(&self, request: &OutboundRequest) -> Arc<Destination> {
        let (kind, name, concurrency) = match request {
            OutboundRequest::WebhookCall { name, .. } => (Kind::Webhook, name.as_str(), HTTP_CONCURRENCY),
            OutboundRequest::BotTurn(turn) => (Kind::Bot, turn.bot_name.as_str(), HTTP_CONCURRENCY),
            OutboundRequest::TranscriptEmail(email) => {
                (Kind::Mail, health::MAIL_SERVER_NAME, email.smtp.connections as usize)
            }
        };
        self.named_destination(kind, name, concurrency)
    }

    fn named_destination(&self, kind: Kind, name: &str, concurrency: usize) -> Arc<Destination> {
        let key = DestinationKey { kind, name: name.to_owned(), concurrency };
        let create = || Arc::new(Destination::new(kind, name, concurrency));
        self.destinations.lock().entry(key).or_insert_with(create).clone()
    }

    fn monotonic_now(&self) -> Duration {
        Duration::from_nanos(self.runtime.monotonic_nanos())
    }

    /// The future's output, or `None` if `duration` passes first.
    async fn timeout<T>(&self, duration: Duration, future: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            output = future => Some(output),
            () = self.runtime.sleep(duration) => None,
        }
    }
}
