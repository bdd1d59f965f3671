//! The HTTP handlers that perform acts: one for the whole act table, and one for each act outside it.

use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequestParts, Path, RawPathParams, State};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::acts::{self, ActBody, ParsedAct};
use holdfast_api_types::bodies;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_base::types::{MessageId, PartyId, Seq, SessionId};
use holdfast_decision_log::Decision;
use holdfast_domain::session::event::Correction;
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::{Principal, RequestError};

use super::email::JsonOrEmail;
use super::lookup::resolve_target;
use super::ops;
use crate::http::Body;
use crate::policy::{ApiState, Caller, Customer, IdempotencyHeader, PartyPath, Permission, SessionPath};
use crate::resource::SharedState;

type Result<T = Response> = std::result::Result<T, Problem>;

/// A caller who may write to the session in the path: staff or an integration if `STAFF`, else its customer.
pub struct SessionWriter<const STAFF: bool> {
    principal: Principal,
    staff: Option<Caller>,
    session: SessionId,
}

impl<const STAFF: bool> FromRequestParts<Arc<ApiState>> for SessionWriter<STAFF> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self> {
        if !STAFF {
            let customer = Customer::from_request_parts(parts, state).await?;
            return Ok(Self { principal: customer.principal(), staff: None, session: customer.session });
        }
        let caller = Caller::from_request_parts(parts, state).await?;
        let SessionPath(session) = SessionPath::from_request_parts(parts, state).await?;
        let principal = caller.acting_principal(Permission::Write)?;
        Ok(Self { principal, staff: Some(caller), session })
    }
}

/// The attribute is the template for the OpenAPI entries of the act table.
#[utoipa::path(post, path = "",
    responses((status = 200, body = Written), (status = 409, description = "message_id_reused"),
        (status = 410, description = "session_closed or session_stopped"),
        (status = 503, description = "unknown: retry the request")))]
pub async fn perform<const STAFF: bool, B: ActBody>(
    State(state): SharedState,
    writer: SessionWriter<STAFF>,
    key: IdempotencyHeader,
    Body(body): Body<B>,
) -> Result {
    let ParsedAct { id, after, act } = body.into_act();
    let id = key.message_id(&state, id.as_deref())?;
    // The error for an unknown target suggests names, which a customer must not see.
    let act = if STAFF { resolve_target(&state.center(), &writer.principal, act?)? } else { act? };
    let late =
        writer.staff.zip(Correction::from_late_act(&act)).map(|(caller, late)| (caller, late, id.clone()));
    match (ops::submit_act(&state, writer.principal, writer.session, (id, after), act).await, late) {
        (Err(problem), Some((caller, late, id))) if problem.code == Code::SessionStopped => {
            let receipt = Box::pin(caller.amend(writer.session, id.clone(), late)).await?;
            Ok(Json(Written::new(&id, None, &receipt)).into_response())
        }
        (result, _) => result,
    }
}

/// Staff send a message as JSON, or a whole email as a form.
pub(super) async fn staff_send(
    state: SharedState,
    writer: SessionWriter<true>,
    key: IdempotencyHeader,
    body: JsonOrEmail<bodies::Send>,
) -> Result {
    match body {
        JsonOrEmail::Json(body) => perform::<true, bodies::Send>(state, writer, key, Body(body)).await,
        JsonOrEmail::Email(email) => {
            let caller = writer.staff.ok_or(Code::NotAllowed)?;
            Box::pin(email.reply(caller, writer.session, key)).await
        }
    }
}

/// Send a typing indicator
#[utoipa::path(post, path = "/v1/sessions/{session}/typing", operation_id = "typing", tag = "writing",
    request_body = bodies::Typing, responses((status = 204)))]
pub async fn customer_typing(
    State(state): SharedState,
    writer: SessionWriter<false>,
    body: Body<bodies::Typing>,
) -> Result {
    send_typing(&state, writer.principal, writer.session, body.0).await
}

/// Send a typing indicator
#[utoipa::path(post, path = "/v1/sessions/{session}/typing", operation_id = "typing", tag = "writing",
    request_body = bodies::Typing, responses((status = 204)))]
pub async fn staff_typing(
    State(state): SharedState,
    writer: SessionWriter<true>,
    body: Body<bodies::Typing>,
) -> Result {
    send_typing(&state, writer.principal, writer.session, body.0).await
}

async fn send_typing(
    state: &ApiState,
    principal: Principal,
    session: SessionId,
    body: bodies::Typing,
) -> Result {
    let act = Act::Typing { is_typing: body.on.unwrap_or(true), preview: body.preview };
    let request =
        ActRequest { by: principal.by.clone(), id: MessageId("typing".into()), known_seq: None, act };
    match state.sessions().act(principal, session, request).await {
        // An indicator over the rate limit is dropped silently.
        Ok(_) | Err(RequestError::Rejected(Rejection::TooFast { .. })) => {
            Ok(StatusCode::NO_CONTENT.into_response())
        }
        Err(error) => Err(error.into()),
    }
}

/// Remove another party
#[utoipa::path(post, path = "/v1/sessions/{session}/parties/{party}/remove", tag = "writing",
    request_body = bodies::Bare, params(("party" = u32, Path)), responses((status = 200, body = Written)))]
pub async fn remove(
    State(state): SharedState,
    writer: SessionWriter<true>,
    PartyPath(party): PartyPath,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Bare>,
) -> Result {
    let id = key.message_id(&state, body.id.as_deref())?;
    let written =
        ops::submit_act(&state, writer.principal, writer.session, (id, None), Act::RemoveParty { party })
            .await?;
    if let Some(log) = state.decisions.get() {
        log.record(&Decision::PartyRemoved { session: writer.session, party }).await;
    }
    Ok(written)
}

/// Cancel or end a consult or conference
#[utoipa::path(delete, path = "/v1/sessions/{session}/consults/{consult}", tag = "work",
    params(("consult" = u64, Path, description = "The seq of the `consult_requested` event.")),
    responses((status = 200, body = Written), (status = 404, description = "no_consult")))]
pub async fn end_consult(
    State(state): SharedState,
    writer: SessionWriter<true>,
    params: RawPathParams,
    key: IdempotencyHeader,
) -> Result {
    let text = params.iter().find(|(name, _)| *name == "consult").map(|(_, text)| text);
    let consult = Seq(text.and_then(|text| text.parse().ok()).ok_or(Code::NoConsult)?);
    let id = key.message_id(&state, None)?;
    ops::submit_act(
        &state,
        writer.principal,
        writer.session,
        (id, None),
        Act::EndConsult { consult_seq: consult },
    )
    .await
}

/// Send a failed message to the channel again
///
/// The first event of a whole email stands for all of its parts.
#[utoipa::path(post, path = "/v1/sessions/{session}/messages/{seq}/resend", tag = "work",
    request_body = bodies::Bare, params(("seq" = u64, Path, description = "The seq of the message.")),
    responses((status = 200, body = Written), (status = 404, description = "no_message or no_channel"),
        (status = 409, description = "not_failed, reply_window_closed or opted_out")))]
pub async fn resend(
    State(state): SharedState,
    writer: SessionWriter<true>,
    params: RawPathParams,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Bare>,
) -> Result {
    let act = Act::Resend { seq: message_seq(&params)? };
    let id = key.message_id(&state, body.id.as_deref())?;
    ops::submit_act(&state, writer.principal, writer.session, (id, None), act).await
}

/// Retract one of your own messages, or undo a snooze
///
/// On a messaging channel, this cancels a message from any author that is still waiting to be sent. The first
/// event of a whole email stands for all of its parts, and for the completion or snooze that came with it.
///
/// In the team inbox, the `seq` that `park` returned undoes that snooze, until it ends or somebody replies.
/// The assignee, the wait and an earlier snooze return. Any agent of the team may undo it.
#[utoipa::path(post, path = "/v1/sessions/{session}/messages/{seq}/retract", tag = "work",
    request_body = bodies::Bare,
    params(("seq" = u64, Path, description = "The seq of the message or the snooze.")),
    responses((status = 200, body = Written), (status = 404, description = "no_message"),
        (status = 409, description = "already_sent"), (status = 410, description = "retract_expired")))]
pub async fn retract(
    State(state): SharedState,
    writer: SessionWriter<true>,
    params: RawPathParams,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Bare>,
) -> Result {
    let act = Act::Retract { seq: message_seq(&params)? };
    let id = key.message_id(&state, body.id.as_deref())?;
    ops::submit_act(&state, writer.principal, writer.session, (id, None), act).await
}

fn message_seq(params: &RawPathParams) -> Result<Seq> {
    let text = params.iter().find(|(name, _)| *name == "seq").map(|(_, text)| text);
    Ok(Seq(text.and_then(|text| text.parse().ok()).ok_or(Code::NoMessage)?))
}

/// Accept an offer
#[utoipa::path(post, path = "/v1/offers/{reservation}/accept", tag = "offers", request_body = bodies::Offer,
    responses((status = 200, body = Written), (status = 410, description = "offer_over")))]
pub async fn accept(
    State(state): SharedState,
    caller: Caller,
    Path(reservation): Path<String>,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Offer>,
) -> Result {
    let reservation = acts::parse_reservation(Some(&reservation))?;
    respond_to_offer(&state, caller, key, body, Act::Accept { reservation }).await
}

/// Decline an offer
#[utoipa::path(post, path = "/v1/offers/{reservation}/decline", tag = "offers", request_body = bodies::Offer,
    responses((status = 200, body = Written), (status = 410, description = "offer_over")))]
pub async fn decline(
    State(state): SharedState,
    caller: Caller,
    Path(reservation): Path<String>,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Offer>,
) -> Result {
    let reservation = acts::parse_reservation(Some(&reservation))?;
    respond_to_offer(&state, caller, key, body, Act::Decline { reservation }).await
}

async fn respond_to_offer(
    state: &Arc<ApiState>,
    caller: Caller,
    key: IdempotencyHeader,
    body: bodies::Offer,
    act: Act,
) -> Result {
    caller.agent()?;
    let session = SessionId::parse(&body.session)
        .ok_or_else(|| Problem { field: Some("session".into()), ..Code::NoSession.into() })?;
    let id = key.message_id(state, body.id.as_deref())?;
    ops::submit_act(state, caller.acting_principal(Permission::Connect)?, session, (id, None), act).await
}

/// Send the deferred response to a bot turn that was accepted with `202`
///
/// The ID is the turn's `webhook-id`. A response to a finished turn is ignored and returns the same result.
#[utoipa::path(post, path = "/v1/turns/{turn}", tag = "work", request_body = bodies::BotTurn,
    responses((status = 200, body = Written)))]
pub async fn turn(
    State(state): SharedState,
    Path(turn): Path<String>,
    caller: Caller,
    key: IdempotencyHeader,
    Body(body): Body<bodies::BotTurn>,
) -> Result {
    let principal = caller.acting_principal(Permission::Write)?;
    let invalid = || Problem::malformed("turn", "`turn` must be the `webhook-id` of the original request.");
    let (session, party, seq) = parse_turn(&turn).ok_or_else(invalid)?;
    let id = key.message_id(&state, None)?;
    let (acts, done) = body.into_acts()?;
    ops::submit_act(
        &state,
        principal,
        session,
        (id, None),
        Act::BotTurn { party, seq, acts, step_result: done },
    )
    .await
}

/// Parses `SESSION.PARTY.SEQ[.RESTORE]`.
fn parse_turn(turn: &str) -> Option<(SessionId, PartyId, Seq)> {
    let (session, rest) = turn.split_once('.')?;
    let (party, rest) = rest.split_once('.')?;
    let restored = rest.split_once('.').filter(|(_, restore)| restore.parse::<u64>().is_ok());
    let seq = restored.map_or(rest, |(seq, _)| seq);
    Some((SessionId::parse(session)?, PartyId(party.parse().ok()?), Seq(seq.parse().ok()?)))
}
