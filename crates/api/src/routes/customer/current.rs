//! Continues a signed-in customer's conversation on another device.

use axum::extract::Request;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Entered;
use holdfast_config::center::meant;
use holdfast_shard_api::Receipt;

use super::sessions::{entered, no_service, stays_open};
use crate::auth::identity;
use crate::http::Body;
use crate::policy::Address;
use crate::policy::files::relay;
use crate::resource::{Routes, SharedState, handlers};

/// A signed-in customer of a service.
#[derive(serde::Deserialize, serde::Serialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct FindCurrent {
    /// The service name.
    service: String,
    /// A signed JWT (HS256 or ES256) whose `sub` is the customer.
    identity: String,
}

/// A node also serves it to edges.
pub(crate) fn routes() -> Routes {
    handlers![current]
}

/// Continue a signed-in customer's open session on this device
///
/// Returns a token for their newest open session of the service, if it has `resume_by_identity`.
#[utoipa::path(post, path = "/v1/sessions/current", tag = "sessions", security(()), request_body = FindCurrent,
    responses((status = 201, body = Entered), (status = 204, description = "There is no session to continue"),
        (status = 429, description = "too_many_sessions")))]
async fn current(
    state: SharedState,
    Address(address): Address,
    Body(body): Body<FindCurrent>,
) -> Result<Response, Problem> {
    let center = state.center();
    let (name, service) = meant(&center.services, &body.service).ok_or_else(no_service)?;
    let subject = identity::verify(service, &body.identity, state.runtime.now())?;
    if !center.resumes_by_identity(service) {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    state.creations.count(address)?;
    // An edge is not trusted to name a customer, so a node verifies the identity again.
    if state.file_relay.get().is_some() {
        let json = serde_json::to_vec(&body).map_err(|_| Code::Internal)?;
        let request = Request::post("/v1/sessions/current").header(header::CONTENT_TYPE, "application/json");
        let request = request.body(axum::body::Body::from(json)).map_err(|_| Code::Internal)?;
        return relay::forward(&state, request).await.map_err(|_| Code::Unknown.into());
    }
    let Some((session, seq)) = state.current_session(name.as_str(), service, &subject).await? else {
        return Ok(StatusCode::NO_CONTENT.into_response());
    };
    let receipt = Receipt { seq, at: state.runtime.now(), repeated: true, party: None, masked: 0 };
    Ok(entered(&state, session, &receipt, stays_open(&center, service)))
}
