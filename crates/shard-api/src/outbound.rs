//! The port to external systems. An implementation retries a request with the same id and content until it
//! gets a response or the deadline passes, and logs a failure. It never decides what follows.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{MessageId, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::ActionRequest;
use holdfast_domain::session::event::{
    Actor, CallOutcome, MediaRef, TargetId, TargetKind, UndeliveredReason,
};
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::OutboundRequest;
use holdfast_store::rows::{BoxFuture, Mutation};

use crate::messaging::delivery::{Attempt, Outcome, TypingIndicator};

/// Sends requests to external systems.
pub trait OutboundPort: Send + Sync + 'static {
    /// Downloads an attachment, with retries, and sends the session `Act::AttachmentStored` or
    /// `Act::AttachmentFailed`. A port without channels leaves it pending.
    fn download(&self, _download: Download) -> BoxFuture<()> {
        Box::pin(std::future::pending())
    }

    fn send(&self, request: Request) -> BoxFuture<OutboundResult>;

    /// Sends a started action, with the retries that its effect allows. Returns the outcome and the result.
    fn run_action(&self, _call: ActionCall) -> BoxFuture<(CallOutcome, String)> {
        Box::pin(std::future::ready((CallOutcome::NotSent, String::new())))
    }

    /// Makes one attempt for a delivery target, without retries. By default there is no such destination.
    fn deliver(&self, _attempt: Attempt) -> BoxFuture<Outcome> {
        Box::pin(std::future::ready(Outcome::failed(UndeliveredReason::Unconfigured)))
    }

    /// Notes outside the store that a customer has stopped a target's notifications. It must not block.
    fn record_unsubscribe(&self, _session: SessionId, _kind: TargetKind, _target: TargetId) {}

    /// Notes outside the store the rows that recognize an erased conversation's messages and content.
    fn record_erasure(&self, _traces: Vec<Mutation>) -> BoxFuture<()> {
        Box::pin(std::future::ready(()))
    }

    /// Notes outside the store that the channel event `id` has unsent the message `of`.
    fn record_unsend(
        &self,
        _session: SessionId,
        _channel: &str,
        _id: &MessageId,
        _of: &MessageId,
    ) -> BoxFuture<()> {
        Box::pin(std::future::ready(()))
    }

    /// Shows a customer on a channel that somebody is typing, if that is possible at once.
    fn show_typing(&self, _indicator: TypingIndicator) -> BoxFuture<()> {
        Box::pin(std::future::ready(()))
    }
}

/// Rejects every request.
#[derive(Clone, Copy, Debug)]
pub struct NoOutbound;

impl OutboundPort for NoOutbound {
    fn send(&self, _: Request) -> BoxFuture<OutboundResult> {
        Box::pin(std::future::ready(OutboundResult::Rejected))
    }
}

/// A request with its id and deadline.
#[derive(Clone, Debug)]
pub struct Request {
    /// The same in every retry, on every node.
    pub id: String,
    pub session: SessionId,
    pub service: String,
    pub timeout: Duration,
    pub payload: OutboundRequest,
}

/// The request of a started action.
#[derive(Clone)]
pub struct ActionCall {
    /// The same in every attempt, on every node.
    pub id: String,
    pub session: SessionId,
    pub service: String,
    /// The configuration that names its receiver.
    pub center: Arc<Center>,
    pub request: ActionRequest,
    /// Whether an earlier owner may have sent it. Never set for a `write`, which is not sent again.
    pub may_have_arrived: bool,
}

/// The outcome of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutboundResult {
    /// Done, with userdata to keep.
    Done(BTreeMap<String, String>),
    /// A bot's acts, and the result with which it ends its step.
    BotTurn(Vec<BotAct>, Option<String>),
    /// The bot will respond through the API.
    BotDeferred,
    /// It failed permanently.
    Rejected,
    /// No success before the deadline; the outcome is unknown.
    Timeout,
}

/// A file that is still at the provider of a channel.
#[derive(Clone, Debug)]
pub struct Download {
    pub session: SessionId,
    pub channel: String,
    /// Its `AttachmentPending` event.
    pub attachment: Seq,
    pub sender: Actor,
    pub media: MediaRef,
}
