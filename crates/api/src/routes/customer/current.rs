//! A signed-in customer's conversations on any device: the current one, and a list of earlier ones.

use std::sync::Arc;

use axum::Json;
use axum::extract::Request;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Entered;
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_config::center::find_by_typed_name;
use holdfast_shard_api::Receipt;

use super::sessions::{entry_response, stays_open, unknown_service};
use crate::auth::identity;
use crate::http::Body;
use crate::policy::files::relay;
use crate::policy::{ApiState, ClientAddress};
use crate::resource::{Routes, SharedState, handlers};

/// A signed-in customer of a service.
#[derive(serde::Deserialize, serde::Serialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct FindCurrent {
    /// The service name.
    service: String,
    /// A signed JWT (HS256 or ES256) whose `sub` is the customer.
    identity: String,
    /// One of the customer's earlier chats, to open instead of the current one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    session: Option<String>,
}

/// The customer whose chats are listed.
#[derive(serde::Deserialize, serde::Serialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct FindEarlier {
    /// The service name.
    service: String,
    /// A signed JWT (HS256 or ES256) whose `sub` is the customer.
    identity: String,
}

/// The newest chats first.
#[derive(Default, serde::Serialize, utoipa::ToSchema)]
struct EarlierChats {
    chats: Vec<EarlierChat>,
}

/// One of a customer's chats.
#[derive(serde::Serialize, utoipa::ToSchema)]
struct EarlierChat {
    session: String,
    started_at: Moment,
    /// Whether it has not ended.
    open: bool,
    /// The start of the customer's first message.
    #[schema(required)]
    preview: Option<String>,
}

/// A node also serves it to edges.
pub(crate) fn routes() -> Routes {
    handlers![current, earlier]
}

/// Continue a signed-in customer's open session on this device
///
/// Returns a token for their newest open session of the service, if it has `resume_by_identity`.
#[utoipa::path(post, path = "/v1/sessions/current", tag = "sessions", security(()), request_body = FindCurrent,
    responses((status = 201, body = Entered), (status = 204, description = "There is no session to continue"),
        (status = 429, description = "too_many_sessions")))]
async fn current(
    state: SharedState,
    ClientAddress(address): ClientAddress,
    Body(body): Body<FindCurrent>,
) -> Result<Response, Problem> {
    let center = state.center();
    let (name, service) = find_by_typed_name(&center.services, &body.service).ok_or_else(unknown_service)?;
    let subject = identity::verify(service, &body.identity, state.runtime.now())?;
    if !center.resumes_by_identity(service) {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    state.creation_limiter.count(address)?;
    if state.file_relay.get().is_some() {
        return relay_to_node(&state, "/v1/sessions/current", &body).await;
    }
    let found = if let Some(session) = &body.session {
        let session = SessionId::parse(session)
            .ok_or_else(|| Problem::malformed("session", "`session` must be a session id."))?;
        let chats = state.earlier_chats(name, service, &subject, Some(session)).await?;
        chats.first().map(|chat| (session, chat.last_seq))
    } else {
        state.current_session(name, service, &subject).await?
    };
    let Some((session, seq)) = found else { return Ok(StatusCode::NO_CONTENT.into_response()) };
    let receipt =
        Receipt { seq, at: state.runtime.now(), is_duplicate: true, added_party: None, masked_count: 0 };
    Ok(entry_response(&state, session, &receipt, stays_open(&center, service)))
}

/// List a signed-in customer's chats
///
/// Returns their ten newest chats of the service, and none unless it has `resume_by_identity`. To open one, pass
/// its `session` to `POST /v1/sessions/current`.
#[utoipa::path(post, path = "/v1/sessions/earlier", tag = "sessions", security(()), request_body = FindEarlier,
    responses((status = 200, body = EarlierChats), (status = 429, description = "too_fast")))]
async fn earlier(
    state: SharedState,
    ClientAddress(address): ClientAddress,
    Body(body): Body<FindEarlier>,
) -> Result<Response, Problem> {
    let center = state.center();
    let (name, service) = find_by_typed_name(&center.services, &body.service).ok_or_else(unknown_service)?;
    let subject = identity::verify(service, &body.identity, state.runtime.now())?;
    if !center.resumes_by_identity(service) {
        return Ok(Json(EarlierChats::default()).into_response());
    }
    state.creation_limiter.count_lookup(address)?;
    if state.file_relay.get().is_some() {
        return relay_to_node(&state, "/v1/sessions/earlier", &body).await;
    }
    let chats =
        state.earlier_chats(name, service, &subject, None).await?.into_iter().map(|chat| EarlierChat {
            session: chat.head.id.to_string(),
            started_at: Moment(chat.head.started_at),
            open: chat.head.closed_at.is_none(),
            preview: chat.preview,
        });
    Ok(Json(EarlierChats { chats: chats.collect() }).into_response())
}

/// An edge is not trusted to name a customer, so a node verifies the identity again.
async fn relay_to_node(
    state: &Arc<ApiState>,
    path: &str,
    body: &(impl serde::Serialize + Sync),
) -> Result<Response, Problem> {
    let json = serde_json::to_vec(body).map_err(|_| Code::Internal)?;
    let request = Request::post(path).header(header::CONTENT_TYPE, "application/json");
    let request = request.body(axum::body::Body::from(json)).map_err(|_| Code::Internal)?;
    relay::forward(state, request).await.map_err(|_| Code::Unknown.into())
}
