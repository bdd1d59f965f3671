//! Sends the request of a started action. Its effect decides which failures are retried: a `write` is retried
//! only while no attempt can have arrived (promise P15).

mod mcp;
mod webhook;

use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_config::center::Center;
use holdfast_config::center::integrations::Action;
use holdfast_domain::session::event::CallOutcome;
use holdfast_shard_api::outbound::ActionCall;
use reqwest::ClientBuilder;
use serde_json::{Value, json};

use crate::health::Kind;
use crate::http::{self, Post};
use crate::retry::Call;
use crate::{Failure, HTTP_CONCURRENCY, Outbound, Shared};

/// Shorter than the time that the default deadline leaves for a write's last attempt.
const WRITE_CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// A receiver's definite response, with the result's text.
pub enum ActionReply {
    Ok(String),
    /// The receiver did nothing.
    Rejected(String),
    /// The receiver reported an error, which may have followed its effect.
    Failed(String),
}

/// The attempts of one request.
pub(super) struct Attempt<'a> {
    pub(super) shared: &'a Shared,
    /// The same in every attempt, on every node.
    pub(super) id: &'a str,
    /// They include the bound arguments.
    pub(super) arguments: &'a Value,
    body: &'a Value,
    name: &'a str,
    action: &'a Action,
    center: &'a Center,
    /// Whether any attempt so far may have arrived.
    may_have_arrived: AtomicBool,
    /// On the monotonic clock. A write that is sent later would have too little time for its response.
    send_deadline: Duration,
}

/// Each write gets a new connection: a pooled one that the receiver has just closed would make the outcome
/// unknown.
pub(super) fn configure_write_client(builder: ClientBuilder) -> ClientBuilder {
    builder.connect_timeout(WRITE_CONNECT_TIMEOUT).pool_max_idle_per_host(0).retry(reqwest::retry::never())
}

/// The body of an `action.call` request. `arguments` include the bound ones.
#[must_use]
pub fn request_body(id: &str, name: &str, action: &Action, origin: (&str, &str), arguments: Value) -> Value {
    let (session, service) = origin;
    json!({
        "type": "action.call", "id": id, "action": name, "effect": action.effect.name(),
        "session": session, "service": service, "arguments": arguments,
    })
}

impl Attempt<'_> {
    /// Sends the request that performs the action, and returns a response of any status.
    pub(super) async fn send(&self, post: Post) -> Result<reqwest::Response, Failure> {
        if !self.may_send() {
            return Err(Failure::Unavailable(
                "no connection was made in time, or the write was already sent".to_owned(),
            ));
        }
        let client =
            if self.action.effect.may_resend() { &self.shared.client } else { &self.shared.write_client };
        // Set first, because the deadline may cancel this future.
        let before = self.may_have_arrived.swap(true, SeqCst);
        let response = http::send_with_client(client, &post).await;
        if matches!(response, Err(Failure::NotConnected(_) | Failure::InvalidRequest(_))) {
            self.may_have_arrived.store(before, SeqCst);
        }
        response
    }

    fn may_send(&self) -> bool {
        self.action.effect.may_resend()
            || (!self.may_have_arrived.load(SeqCst) && self.shared.monotonic_now() <= self.send_deadline)
    }

    /// Whether an HTTP status says that the receiver did nothing, and ends the action.
    fn is_rejection(&self, status: u16) -> bool {
        match status {
            425 | 429 => !self.action.effect.may_resend(),
            _ => matches!(status, 400..=499) && status != 408,
        }
    }

    async fn call_once(&self) -> Result<ActionReply, Failure> {
        let webhook = self.action.webhook.as_ref().and_then(|name| self.center.webhooks.get(name));
        match (webhook, self.action.mcp.as_ref().and_then(|name| self.center.mcp.get(name))) {
            (Some(webhook), _) => webhook::call(self, webhook).await,
            (None, Some(server)) => mcp::call(self, server).await,
            (None, None) => {
                Err(Failure::invalid_request("this node cannot read the receiver's secret files"))
            }
        }
    }

    /// Like [`Self::call_once`], and whether an earlier attempt may have arrived.
    async fn call_with_retry_flag(&self) -> Result<(ActionReply, bool), Failure> {
        let is_retry = self.may_have_arrived.load(SeqCst);
        Ok((self.call_once().await?, is_retry))
    }
}

/// Makes the attempts that the action's effect and deadline allow.
pub(super) async fn run(shared: &Shared, call: &ActionCall) -> (CallOutcome, String) {
    let ActionCall { id, session, service, center, request, may_have_arrived } = call;
    let (name, action) = (request.name.as_str(), &request.action);
    let not_sent = if *may_have_arrived { CallOutcome::MaybeSent } else { CallOutcome::NotSent };
    let Ok(arguments) = serde_json::from_str(&request.arguments) else { return (not_sent, String::new()) };
    let body = request_body(id, name, action, (&session.to_string(), service), arguments);
    let (started, timeout) = (shared.monotonic_now(), Duration::from_millis(request.timeout_ms));
    let attempt = Attempt {
        shared,
        id,
        arguments: &body["arguments"],
        body: &body,
        name,
        action,
        center,
        may_have_arrived: AtomicBool::new(*may_have_arrived),
        send_deadline: started + timeout * 3 / 4,
    };
    let receiver = action.webhook.clone().or_else(|| Some(format!("mcp:{}", action.mcp.as_ref()?)));
    let receiver = receiver.unwrap_or_default();
    let destination = shared.named_destination(Kind::Webhook, &receiver, HTTP_CONCURRENCY);
    let retries = Call { shared, destination: &destination, timeout };
    // A stalled attempt leaves time for another, if there can be one.
    let attempt_timeout =
        if action.effect.may_resend() { Duration::from_millis(action.within / 2) } else { timeout };
    let (outcome, result) = match retries
        .retry_while(attempt_timeout, || attempt.may_send(), || attempt.call_with_retry_flag())
        .await
    {
        Ok((ActionReply::Ok(result), _)) => (CallOutcome::Ok, result),
        // A rejection may be due to the earlier attempt's success.
        Ok((ActionReply::Rejected(result), true) | (ActionReply::Failed(result), _))
            if action.effect.is_write() =>
        {
            (CallOutcome::MaybeSent, result)
        }
        Ok((ActionReply::Rejected(result) | ActionReply::Failed(result), _)) => {
            (CallOutcome::Rejected, result)
        }
        Err(failure) => {
            retries.record_health(Err(&failure));
            tracing::warn!(outside = receiver, %session, status = failure.status(), error = %failure, "an action's request failed");
            (
                if attempt.may_have_arrived.load(SeqCst) { CallOutcome::MaybeSent } else { not_sent },
                String::new(),
            )
        }
    };
    let label = match outcome {
        CallOutcome::Ok => "ok",
        CallOutcome::Rejected | CallOutcome::Withheld => "refused",
        CallOutcome::NotSent | CallOutcome::MaybeSent => "timeout",
    };
    let histogram =
        holdfast_metrics::shard().external_request_seconds.with_label_values(&[receiver.as_str(), label]);
    histogram.observe(shared.monotonic_now().saturating_sub(started).as_secs_f64());
    (outcome, result)
}

impl Outbound {
    /// Makes one attempt of a `read` with a [`request_body`]. The caller bounds its duration.
    pub async fn test_action(
        &self,
        center: &Center,
        name: &str,
        body: &Value,
    ) -> Result<ActionReply, Failure> {
        let action = center.actions.get(name).filter(|action| !action.effect.is_write());
        let attempt = Attempt {
            shared: &self.0,
            id: body["id"].as_str().unwrap_or_default(),
            arguments: &body["arguments"],
            body,
            name,
            action: action.ok_or_else(|| Failure::invalid_request("only a `read` can be tested"))?,
            center,
            may_have_arrived: AtomicBool::new(false),
            send_deadline: Duration::MAX,
        };
        attempt.call_once().await
    }
}
