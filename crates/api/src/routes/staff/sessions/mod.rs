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
use holdfast_api_types::enums::session_state;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::SessionStatus;
use holdfast_api_types::responses::{Invited, Written};
use holdfast_api_types::time::Moment;
use holdfast_base::types::SessionId;
use holdfast_config::center::meant;
use holdfast_domain::session::Phase;
use holdfast_domain::session::event::SessionInit;
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Receipt;
use holdfast_text::normalize::line;

use crate::acts::email::{EmailForm, OrEmail};
use crate::acts::{join_act, ops};
use crate::http::Body;
use crate::policy::{ApiState, Caller, Key, Permission, Session, ids};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::customer::sessions::{begin, no_service, normalized};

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
    key: Key,
    body: OrEmail<bodies::StaffCreate>,
) -> Result<Response, Problem> {
    let body = match body {
        OrEmail::Json(body) => body,
        OrEmail::Email(email) => {
            return Box::pin(start::on_channel(&state, caller, &key, email.as_start(), Some(*email))).await;
        }
    };
    if start::is_requested(&body) {
        return Box::pin(start::on_channel(&state, caller, &key, body, None)).await;
    }
    let center = state.center();
    let missing = || Problem::field(Code::MalformedJson, "service", "missing field `service`");
    let service = body.service.ok_or_else(missing)?;
    let (name, service) = meant(&center.services, &service).ok_or_else(no_service)?;
    if !caller.rights().covers(Permission::Create, &service.unit, true) {
        return Err(no_service());
    }
    let session = key.session(&state, name, &ids::Caller::Staff(&caller.name()))?;
    let contact = body.contact.unwrap_or_default();
    let data = body.data.unwrap_or_default();
    let nick = body.nick.map(|nick| line(&nick).into_owned());
    let id = key.create(&(&nick, normalized(&contact), normalized(&data)));
    let init = SessionInit {
        service: name.clone(),
        unit: service.unit.clone(),
        config: center.version,
        contact,
        identity: None,
        creator: caller.actor().clone(),
        data,
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let act = Act::Create { init: Box::new(init), customer: None, text: None }.normalized();
    let receipt = begin(&state, &caller.acting(Permission::Create)?, session, id, act).await?;
    let nick = body.invite.unwrap_or(true).then_some(nick);
    Ok(invited(&state, session, nick, Some(&receipt)))
}

fn invited(
    state: &ApiState,
    session: SessionId,
    nick: Option<Option<String>>,
    receipt: Option<&Receipt>,
) -> Response {
    let (repeated, masked) = receipt.map_or((false, 0), |receipt| (receipt.repeated, receipt.masked));
    let (invitation, expires) = nick.map(|nick| state.invitation(session, nick)).unzip();
    let session = session.to_string();
    let expires_at = expires.map(Moment);
    (StatusCode::CREATED, Json(Invited { session, invitation, expires_at, repeated, masked })).into_response()
}

/// Invite a customer into a session
#[utoipa::path(post, path = "/v1/sessions/{session}/invitations", tag = "sessions",
    responses((status = 201, body = Invited)))]
async fn invite(state: SharedState, caller: Caller, Session(session): Session) -> Result<Response, Problem> {
    caller.admit_invitation(session).await?;
    Ok(invited(&state, session, Some(None), None))
}

/// Join a session to handle, coach or monitor it
#[utoipa::path(post, path = "/v1/sessions/{session}/join", tag = "sessions", request_body = bodies::StaffJoin,
    responses((status = 200, body = Written), (status = 403, description = "not_allowed")))]
async fn join(
    state: SharedState,
    caller: Caller,
    Session(session): Session,
    key: Key,
    Body(body): Body<bodies::StaffJoin>,
) -> Result<Response, Problem> {
    let principal = caller.acting(Permission::Connect)?;
    let act = join_act(&principal, &state, &body.r#as, body.audience.as_deref())?;
    let id = key.id(&state, body.id.as_deref())?;
    state.audit_access(&caller.event("join").object(session), true);
    ops::write(&state, principal, session, (id, None), act).await
}

/// Get a session's status
#[utoipa::path(get, path = "/v1/sessions/{session}", tag = "sessions",
    responses((status = 200, body = SessionStatus)))]
async fn show(state: SharedState, caller: Caller, Session(session): Session) -> Result<Response, Problem> {
    let mut conversation = caller.conversation(session).await?;
    // An open session knows its contact, so its status does not depend on the store.
    if session_state(conversation.summary().head.state) == Phase::Stopped {
        conversation.link().await?;
    }
    Ok(Json(
        SessionStatus::new(session, conversation.summary(), true)
            .of_service_at(&state.center(), state.runtime.now()),
    )
    .into_response())
}
