//! Event webhooks: posting a conversation's events again after their delivery has failed.

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::enums::DeliveryReasonJson;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_shard_api::Summary;
use holdfast_shard_api::messaging::replay::ReplayProgress;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{Caller, Permission};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![replay_webhook]
}

/// The conversation to replay.
#[derive(Deserialize, ToSchema)]
struct ReplayWebhook {
    session: String,
    /// The `seq` of the first event to consider. By default 1.
    from: Option<u64>,
}

/// How far a replay got.
#[derive(Serialize, ToSchema)]
struct WebhookReplayed {
    /// The number of events that the webhook accepted.
    sent: u32,
    /// The `from` with which to continue; null if the replay is complete.
    #[schema(required)]
    next: Option<u64>,
    /// Present if the webhook did not accept the event `next`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reason: Option<DeliveryReasonJson>,
    /// The HTTP status with which it responded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    code: Option<String>,
}

/// Post a conversation's events to a webhook again
///
/// Admins only. The events keep their `webhook-id`, so repeating the call is harmless. One call posts for
/// about five seconds and stops at the first error; repeat it with `from` set to `next` until that is null.
/// The conversation is then no longer listed under `GET /v1/records?undelivered=NAME`.
#[utoipa::path(post, path = "/v1/webhooks/{name}/replay", tag = "records", request_body = ReplayWebhook,
    responses((status = 200, body = WebhookReplayed), (status = 404, description = "no_webhook, no_session")))]
async fn replay_webhook(
    state: SharedState,

    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<ReplayWebhook>,
) -> Result<Json<WebhookReplayed>, Problem> {
    let invalid = || Problem::malformed("session", "`session` must be a session ID.");
    let session = SessionId::parse(&body.session).ok_or_else(invalid)?;
    let replayed = replay(&state.center(), &caller, name, session, Seq(body.from.unwrap_or(1))).await;
    state.audit_access(&caller.audit_event("webhook_replay").object(session), replayed.is_ok());
    let ReplayProgress { sent_count: sent, next_seq, error } = replayed?;
    let (reason, code) = error.map_or((None, None), |error| (Some(error.reason.into()), error.code));
    Ok(Json(WebhookReplayed { sent, next: next_seq.map(|seq| seq.0), reason, code }))
}

async fn replay(
    center: &Center,
    caller: &Caller,
    name: String,
    session: SessionId,
    from: Seq,
) -> Result<ReplayProgress, Problem> {
    caller.rights().require(Permission::ReplayWebhook)?;
    let subscription = center.subscription(&name).ok_or(Code::NoWebhook)?;
    let check = |summary: &Summary| {
        if !subscription.covers(&summary.head.service, &summary.head.unit) {
            return Err(Problem::malformed(
                "session",
                "`session` must belong to one of the webhook's `services`.",
            ));
        }
        if from > summary.seq.next() {
            return Err(Problem::malformed(
                "from",
                "`from` must not be beyond the conversation's last event.",
            ));
        }
        Ok(())
    };
    caller.replay_to_webhook(name.clone(), session, from, check).await
}
