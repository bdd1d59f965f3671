//! Sessions for staff: creating one, inviting a customer, joining, and the status.

mod actions;
pub(super) mod channel;
pub(super) mod compose;
mod email;
mod events;
mod files;
mod html;
mod merge;
pub(crate) mod redact;
mod routing;
pub(super) mod start;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::bodies;
use holdfast_api_types::enums::session_phase;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::SessionStatus;
use holdfast_api_types::responses::{Invited, Written};
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_config::center::find_by_typed_name;
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::SessionInit;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Receipt;
use holdfast_text::normalize::single_line;

use crate::acts::email::{EmailForm, JsonOrEmail};
use crate::acts::{join_act, ops};
use crate::http::Body;
use crate::policy::{ApiState, Caller, IdempotencyHeader, Permission, SessionPath, ids};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::customer::sessions::{create_session, normalized, unknown_service};

pub(super) fn routes() -> Routes {
    handlers![create, invite, join, show]
        .merge(actions::routes())
        .merge(channel::routes())
        .merge(email::routes())
        .merge(events::routes())
        .merge(files::routes())
        .merge(html::routes())
        .merge(merge::routes())
        .merge(redact::routes())
        .merge(routing::routes())
}

/// Create a session for a customer who joins later, or start a conversation on a channel
///
/// A web chat returns an invitation unless `invite` is false. With an `Idempotency-Key`, a retry returns the
/// same session.
#[utoipa::path(post, path = "/v1/sessions", tag = "sessions",
    request_body(content((bodies::StaffCreate = "application/json"), (EmailForm = "multipart/form-data"))),
    params(("Idempotency-Key" = Option<String>, Header)), responses((status = 201, body = Invited),
        (status = 409, description = "session_open (`Location` names the session), reply_window_closed or opted_out")))]
async fn create(
    state: SharedState,

    caller: Caller,
    key: IdempotencyHeader,
    body: JsonOrEmail<bodies::StaffCreate>,
) -> Result<Response, Problem> {
    let body = match body {
        JsonOrEmail::Json(body) => body,
        JsonOrEmail::Email(email) => {
            return Box::pin(start::create_on_channel(
                &state,
                caller,
                &key,
                email.to_create_body(),
                Some(*email),
            ))
            .await;
        }
    };
    if start::is_for_channel(&body) {
        return Box::pin(start::create_on_channel(&state, caller, &key, body, None)).await;
    }
    let center = state.center();
    let missing = || Problem::field(Code::MalformedJson, "service", "missing field `service`");
    let service = body.service.ok_or_else(missing)?;
    let (name, service) = find_by_typed_name(&center.services, &service).ok_or_else(unknown_service)?;
    if !caller.rights().covers(Permission::Create, &service.unit, true) {
        return Err(unknown_service());
    }
    let session = key.session_id(&state, name, &ids::Creator::Staff(&caller.audit_name()))?;
    let contact = body.contact.unwrap_or_default();
    let data = body.data.unwrap_or_default();
    let nick = body.nick.map(|nick| single_line(&nick).into_owned());
    let id = key.creation_id(&(&nick, normalized(&contact), normalized(&data)));
    let init = SessionInit {
        service: name.clone(),
        unit: service.unit.clone(),
        config_version: center.version,
        contact_attributes: contact,
        signed_subject: None,
        creator: caller.actor().clone(),
        data,
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let act = Act::Create { init: Box::new(init), customer_nick: None, first_message: None }.normalized();
    let receipt =
        create_session(&state, &caller.acting_principal(Permission::Create)?, session, id, act).await?;
    let nick = body.invite.unwrap_or(true).then_some(nick);
    Ok(invitation_response(&state, session, nick, Some(&receipt)))
}

fn invitation_response(
    state: &ApiState,
    session: SessionId,
    nick: Option<Option<String>>,
    receipt: Option<&Receipt>,
) -> Response {
    let (repeated, masked) =
        receipt.map_or((false, 0), |receipt| (receipt.is_duplicate, receipt.masked_count));
    let (invitation, expires) = nick.map(|nick| state.invitation_token(session, nick)).unzip();
    let session = session.to_string();
    let expires_at = expires.map(Moment);
    (StatusCode::CREATED, Json(Invited { session, invitation, expires_at, repeated, masked })).into_response()
}

/// Invite a customer into a session
#[utoipa::path(post, path = "/v1/sessions/{session}/invitations", tag = "sessions",
    responses((status = 201, body = Invited)))]
async fn invite(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    caller.admit_invitation(session).await?;
    Ok(invitation_response(&state, session, Some(None), None))
}

/// Join a session to handle, coach or monitor it
#[utoipa::path(post, path = "/v1/sessions/{session}/join", tag = "sessions", request_body = bodies::StaffJoin,
    responses((status = 200, body = Written), (status = 403, description = "not_allowed")))]
async fn join(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    Body(body): Body<bodies::StaffJoin>,
) -> Result<Response, Problem> {
    let principal = caller.acting_principal(Permission::Connect)?;
    let act = join_act(&principal, &state, &body.r#as, body.audience.as_deref())?;
    let id = key.message_id(&state, body.id.as_deref())?;
    state.audit_access(&caller.audit_event("join").object(session), true);
    ops::submit_act(&state, principal, session, (id, None), act).await
}

/// Get a session's status
#[utoipa::path(get, path = "/v1/sessions/{session}", tag = "sessions",
    responses((status = 200, body = SessionStatus)))]
async fn show(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let mut conversation = caller.session_permit(session).await?;
    // An open session knows its contact, so its status does not depend on the store.
    if session_phase(conversation.summary().head.state) == Phase::Stopped {
        conversation.apply_contact_link().await?;
    }
    Ok(Json(
        SessionStatus::new(session, conversation.summary(), true)
            .with_service_at(&state.center(), state.runtime.now()),
    )
    .into_response())
}
