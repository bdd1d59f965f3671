//! Posts one event to an event webhook. The body depends only on the stored event, so every retry and replay
//! sends the same bytes under the same id.

use std::time::Duration;

use holdfast_api_types::event::EventJson;
use holdfast_api_types::time::Moment;
use holdfast_domain::session::event::UndeliveredReason;
use holdfast_shard_api::messaging::delivery::{Attempt, FailureCause, Outcome, Sent, WebhookEvent};
use serde::Serialize;

use crate::http::{self, Post};
use crate::{Failure, Shared, signature};

const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);

#[derive(Serialize)]
struct Envelope<'a> {
    r#type: String,
    timestamp: Moment,
    data: Data<'a>,
}

#[derive(Serialize)]
struct Data<'a> {
    session: String,
    service: &'a str,
    event: EventJson<'a>,
}

/// Everything but 2xx and 410 is retried, so that a faulty deployment of the consumer loses nothing.
pub(super) async fn post(shared: &Shared, attempt: &Attempt, event: &WebhookEvent) -> Outcome {
    let sent = shared.timeout(RESPONSE_TIMEOUT, send(shared, attempt, event)).await;
    let Err(failure) = sent.unwrap_or(Err(Failure::NoResponse)) else {
        return Outcome::Sent(Sent::default());
    };
    tracing::debug!(outside = attempt.target_name, session = %attempt.session, error = %failure, "a webhook did not accept an event");
    let reason = match failure.status() {
        Some(410) => return Outcome::Gone,
        Some(429) => UndeliveredReason::RateLimited,
        Some(401 | 403) => UndeliveredReason::BadCredentials,
        None if failure == Failure::NoResponse => UndeliveredReason::Timeout,
        Some(_) | None => UndeliveredReason::Unavailable,
    };
    let code = failure.status().map(|status| status.to_string());
    Outcome::Retry { cause: FailureCause { reason, code }, retry_after: failure.retry_after() }
}

async fn send(
    shared: &Shared,
    attempt: &Attempt,
    WebhookEvent { event, for_staff }: &WebhookEvent,
) -> Result<(), Failure> {
    let unreadable = || Failure::invalid_request("this node cannot read the webhook's secrets");
    let webhook = attempt.center.webhooks.get(&attempt.target_name).ok_or_else(unreadable)?;
    let session = attempt.session.to_string();
    let id = shared.unique_id(&format!("{session}.{}", event.seq), event.at);
    let envelope = Envelope {
        r#type: format!("session.{}", event.kind.type_name().unwrap_or_default()),
        timestamp: Moment(event.at),
        data: Data {
            session,
            service: &attempt.service,
            event: EventJson::new(event, *for_staff).without_envelope(),
        },
    };
    let body = serde_json::to_string(&envelope).map_err(|error| Failure::invalid_json(&error))?;
    let post = Post::new(http::parse_url(&webhook.url)?, "application/json", body);
    http::send(shared, signature::sign_with_id(&id, shared.runtime.now(), post, &webhook.secrets)?)
        .await
        .map(drop)
}
