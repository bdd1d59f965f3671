//! A customer's session: creating it, joining by invitation, its status and token renewal.

use std::borrow::Cow;
use std::collections::BTreeMap;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::bodies;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Entered;
use holdfast_api_types::responses::session::SessionStatus;
use holdfast_api_types::time::Moment;
use holdfast_base::types::{Audience, MessageId, PartyId, Role, Seq, SessionId};
use holdfast_config::center::{Center, Service, find_by_typed_name};
use holdfast_domain::contact::signed;
use holdfast_domain::session::event::{Actor, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_shard_api::request::FirstMessage;
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_text::normalize::{multiline, single_line};

use crate::auth::identity;
use crate::auth::token::Claim;
use crate::http::Body;
use crate::policy::ids::{self, Creator};
use crate::policy::{ApiState, ClientAddress, Customer, IdempotencyHeader, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![create, join, show, renew, reopen, continue_closed, follow_up]
}

/// Create a session and join it as the customer
///
/// With an `Idempotency-Key`, a retry returns the same session and a token. Without one, creation is not
/// idempotent. Anonymous callers need a key of 22 to 128 characters made from at least 16 random bytes.
#[utoipa::path(post, path = "/v1/sessions", tag = "sessions", security(()), request_body = bodies::Create,
    params(("Idempotency-Key" = Option<String>, Header, description = "Idempotency key for session creation")),
    responses((status = 201, body = Entered), (status = 409, description = "creation_key_reused"),
        (status = 429, description = "too_many_sessions")))]
async fn create(
    state: SharedState,
    ClientAddress(address): ClientAddress,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Create>,
) -> Result<Response, Problem> {
    let center = state.center();
    let (name, service) = find_by_typed_name(&center.services, &body.service).ok_or_else(unknown_service)?;
    let identity = read_identity(&state, service, body.identity.as_deref())?;
    let (subject, claims) = identity.map(|identity| (identity.subject, identity.identifiers)).unzip();
    let caller = subject.as_deref().map_or(Creator::Anonymous, Creator::Identity);
    let session = key.session_id(&state, name, &caller)?;
    if caller.is_anonymous() {
        state.creation_limiter.count(address)?;
    }
    let customer = body.nick.unwrap_or_else(|| "Customer".to_owned());
    let contact = body.contact.unwrap_or_default();
    let mut data = body.data.unwrap_or_default();
    let text = body.text.as_deref().map(multiline);
    let mut id = key.creation_id(&(single_line(&customer), normalized(&contact), normalized(&data), text));
    let mut claims = claims.filter(|claims| !claims.is_empty());
    if let Some(claims) = claims.take_if(|_| service.identity_claims == Some(true)) {
        if data.keys().any(|key| signed::is_signed_key(key)) {
            return Err(Rejection::WrongNamespace.into());
        }
        data.extend(claims);
        id = MessageId(format!("{}{}", signed::MESSAGE_ID_PREFIX, id.0));
    }
    let by = Actor::Party(PartyId(1));
    let init = SessionInit {
        service: name.clone(),
        unit: service.unit.clone(),
        config_version: center.version,
        contact_attributes: contact,
        signed_subject: subject,
        creator: by.clone(),
        data,
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let act = Act::Create { init: Box::new(init), customer_nick: Some(customer), first_message: body.text }
        .normalized();
    let principal = Principal::from_actor(by);
    let receipt = match claims {
        Some(claims) => Box::pin(create_with_claims(&state, &principal, session, id, act, claims)).await?,
        None => create_session(&state, &principal, session, id, act).await?,
    };
    Ok(entry_response(&state, session, &receipt, stays_open(&center, service)))
}

/// Like [`create_session`], and stores claims that the service does not trust, for the privacy search. An owner of
/// 0.6.0 rejects their keys, and a session that it has created lacks them.
async fn create_with_claims(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    id: MessageId,
    act: Act,
    claims: BTreeMap<String, String>,
) -> Result<Receipt, Problem> {
    let mut claiming = act.clone();
    if let Act::Create { init, .. } = &mut claiming {
        init.data.extend(claims.into_iter().map(|(key, value)| (signed::untrusted_key(&key), value)));
    }
    match create_session(state, principal, session, id.clone(), claiming).await {
        Err(problem) if matches!(problem.code, Code::WrongNamespace | Code::CreationKeyReused) => {
            create_session(state, principal, session, id, act).await
        }
        result => result,
    }
}

/// Values in the form from which the id of a creation is derived. It must not change between releases, or a
/// retry across an upgrade would be rejected.
#[must_use]
pub fn normalized(values: &BTreeMap<String, String>) -> BTreeMap<&str, Cow<'_, str>> {
    values.iter().map(|(key, value)| (key.as_str(), multiline(value))).collect()
}

/// Creates a session. `id` is derived from the normalized request.
pub async fn create_session(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
    id: MessageId,
    act: Act,
) -> Result<Receipt, Problem> {
    act.check_size()?;
    let request = ActRequest { by: principal.by.clone(), id, known_seq: None, act };
    state.sessions().act(principal.clone(), session, request).await.map_err(create_error)
}

/// The id of a creation is derived from its idempotency key, so a conflict means that the key was reused.
fn create_error(error: RequestError) -> Problem {
    match error {
        // The key belongs to a session that another request created, in whatever state it is now.
        RequestError::Rejected(
            Rejection::IdReused | Rejection::AlreadyCreated | Rejection::Closed | Rejection::Stopped,
        ) => Code::CreationKeyReused.into(),
        other => other.into(),
    }
}

/// The error for a service that is not configured.
pub fn unknown_service() -> Problem {
    Problem { field: Some("service".into()), ..Code::NoService.into() }
}

fn read_identity(
    state: &ApiState,
    service: &Service,
    jwt: Option<&str>,
) -> Result<Option<identity::Identity>, Problem> {
    match jwt {
        Some(jwt) => identity::verify_identity(service, jwt, state.runtime.now()).map(Some),
        None if service.anonymous => Ok(None),
        None => Err(Problem { field: Some("identity".into()), ..Code::IdentityRequired.into() }),
    }
}

pub(super) fn entry_response(
    state: &ApiState,
    session: SessionId,
    receipt: &Receipt,
    is_async: bool,
) -> Response {
    let party = receipt.added_party.unwrap_or(PartyId(1));
    let (token, expires) = state.customer_token(session, party, is_async);
    let entered = Entered {
        session: session.to_string(),
        party: party.0,
        token,
        seq: receipt.seq.0,
        expires_at: Moment(expires),
        repeated: receipt.is_duplicate,
        masked: receipt.masked_count,
    };
    (StatusCode::CREATED, Json(entered)).into_response()
}

/// Join a session as its customer, with an invitation
///
/// An invitation can be used once. A retry with the same `Idempotency-Key` returns the same party; other
/// requests are rejected.
#[utoipa::path(post, path = "/v1/sessions/{session}/join", tag = "sessions", security(()),
    request_body = bodies::Join, params(("Idempotency-Key" = Option<String>, Header)),
    responses((status = 201, body = Entered), (status = 401, description = "token_bad, token_expired"),
        (status = 410, description = "invitation_used")))]
async fn join(
    state: SharedState,
    SessionPath(addressed): SessionPath,
    key: IdempotencyHeader,
    Body(body): Body<bodies::Join>,
) -> Result<Response, Problem> {
    let (claim, _) = state.signer.verify(&body.invitation, state.runtime.now_without_jumps())?;
    let Claim::Invitation { session, nick } = claim else {
        return Err(Problem { field: Some("invitation".into()), ..Code::TokenInvalid.into() });
    };
    if session != addressed {
        return Err(Code::WrongSession.into());
    }
    let nick = body.nick.or(nick).unwrap_or_else(|| "Customer".to_owned());
    let id = ids::hashed_message_id("invited-", &body.invitation);
    let holder = ids::hashed_message_id(
        "join-",
        &format!("{} {}", body.invitation, key.0.as_deref().unwrap_or_default()),
    );
    let act = Act::Join {
        role: Role::Customer,
        nick: nick.clone(),
        agent: None,
        audience: Audience::All,
        invitation_holder: Some(holder),
    };
    // The customer has no party yet, so the system acts on the strength of the invitation.
    let principal = Principal::from_actor(Actor::System);
    // `known_seq` 0 finds the first use of the invitation, however many events followed it.
    let request = ActRequest { by: Actor::System, id, known_seq: Some(Seq(0)), act };
    let receipt = state.sessions().act(principal, session, request).await?;
    let party = receipt.added_party.ok_or(Code::Internal)?;
    if receipt.is_duplicate && key.0.is_none() && !has_nick(&state, session, party, &nick).await? {
        return Err(Code::InvitationUsed.into());
    }
    Ok(entry_response(&state, session, &receipt, is_joined_session_async(&state, session, party).await?))
}

/// Whether the session that a customer has joined is asynchronous. Asks its owner only if it can be.
async fn is_joined_session_async(
    state: &ApiState,
    session: SessionId,
    party: PartyId,
) -> Result<bool, Problem> {
    let center = state.center();
    if !center.services.values().any(|service| stays_open(&center, service)) {
        return Ok(false);
    }
    let principal = Principal::from_actor(Actor::Party(party));
    Ok(is_async(state, &state.sessions().summary(principal, session).await?.head.service))
}

fn is_async(state: &ApiState, service: &str) -> bool {
    let center = state.center();
    center.services.get(service).is_some_and(|service| stays_open(&center, service))
}

/// Whether a conversation of the service may wait for days, so that its token must last as long.
pub(super) fn stays_open(center: &Center, service: &Service) -> bool {
    service.asynchronous.enabled || center.features(service).leave_message
}

/// Whether the party has this nickname or has left. Without an idempotency key, only the nickname
/// distinguishes a retry from another person.
async fn has_nick(state: &ApiState, session: SessionId, party: PartyId, nick: &str) -> Result<bool, Problem> {
    let principal = Principal::from_actor(Actor::Party(party));
    let parties = state.sessions().summary(principal, session).await?.parties;
    Ok(parties.iter().find(|known| known.id == party).is_none_or(|known| known.nick == single_line(nick)))
}

/// Get the session status
#[utoipa::path(get, path = "/v1/sessions/{session}", tag = "sessions",
    responses((status = 200, body = SessionStatus)))]
async fn show(state: SharedState, caller: Customer) -> Result<Response, Problem> {
    let summary = state.sessions().summary(caller.principal(), caller.session).await?;
    let mut status = SessionStatus::new(caller.session, &summary, false);
    status.identity_hash =
        summary.identity_hash().filter(|_| caller.party == PartyId(1) && !caller.is_resumed);
    Ok(Json(status.with_service_at(&state.center(), state.runtime.now())).into_response())
}

/// Renew the customer token
///
/// Conversations can last for weeks. Renew the token before it expires.
#[utoipa::path(post, path = "/v1/sessions/{session}/token", tag = "sessions",
    responses((status = 201, body = Entered)))]
async fn renew(
    state: SharedState,
    caller: Customer,
    headers: axum::http::HeaderMap,
) -> Result<Response, Problem> {
    if caller.is_resumed {
        let token = crate::auth::bearer::token(&headers).ok_or(Code::TokenMissing)?;
        let (claim, _) = state.signer.verify(token, state.runtime.now_without_jumps())?;
        return super::notifications::resumed_token(&state, caller.session, caller.party, &claim).await;
    }
    let summary = state.sessions().summary(caller.principal(), caller.session).await?;
    let receipt = Receipt {
        seq: summary.seq,
        at: state.runtime.now(),
        is_duplicate: true,
        added_party: Some(caller.party),
        masked_count: 0,
    };
    Ok(entry_response(&state, caller.session, &receipt, is_async(&state, &summary.head.service)))
}

/// Continue a closed conversation in a new session
///
/// For asynchronous services. The new session belongs to the same thread, and inherits the nickname, contact
/// attributes and identity. A retry, or a request from another device, returns the same session. Send the
/// message afterwards, with the new token.
#[utoipa::path(post, path = "/v1/sessions/{session}/reopen", tag = "sessions",
    responses((status = 201, body = Entered), (status = 403, description = "not_allowed"),
        (status = 409, description = "session_open, not_async"),
        (status = 410, description = "reopen_expired"), (status = 429, description = "too_many_sessions")))]
async fn reopen(
    state: SharedState,
    ClientAddress(address): ClientAddress,
    caller: Customer,
) -> Result<Response, Problem> {
    if caller.is_resumed {
        return Err(Code::NotAllowed.into());
    }
    state.creation_limiter.count(address)?;
    let (session, receipt) = state.sessions().reopen(&caller).await?;
    Ok(entry_response(&state, session, &receipt, true))
}

/// The first message of the new session.
#[derive(serde::Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
struct Continuation {
    text: String,
}

/// Answer a closed conversation in a new, unverified session
///
/// For the token of a resume link, if the service has `continue`. The new session gets the nickname, the
/// reply address and the agent, but no identity. With an `Idempotency-Key`, a retry returns the same session.
#[utoipa::path(post, path = "/v1/sessions/{session}/continue", tag = "sessions", request_body = Continuation,
    params(("Idempotency-Key" = Option<String>, Header)),
    responses((status = 201, body = Entered), (status = 403, description = "not_allowed"),
        (status = 409, description = "session_open"), (status = 429, description = "too_many_sessions")))]
async fn continue_closed(
    state: SharedState,
    ClientAddress(address): ClientAddress,
    caller: Customer,
    key: IdempotencyHeader,
    Body(body): Body<Continuation>,
) -> Result<Response, Problem> {
    state.creation_limiter.count(address)?;
    Act::message(&body.text, Audience::All).normalized().check_size()?;
    let first = FirstMessage {
        key: key.session_id(&state, "", &Creator::Anonymous)?,
        text: multiline(&body.text).into_owned(),
    };
    let (session, receipt) = state.sessions().continue_closed(&caller, first).await?;
    Ok(entry_response(&state, session, &receipt, true))
}

/// Get the conversation in which staff replied to a closed one
///
/// Call it when the customer returns to a chat that has ended. The response has a token for the later
/// conversation, which may have ended too. The token of a resume link never finds one.
#[utoipa::path(post, path = "/v1/sessions/{session}/follow-up", tag = "sessions",
    responses((status = 201, body = Entered), (status = 204, description = "Nobody has replied")))]
async fn follow_up(state: SharedState, caller: Customer) -> Result<Response, Problem> {
    let head = state.sessions().summary(caller.principal(), caller.session).await?.head;
    let own = head.follow_up.filter(|entry| entry.customer == Some(caller.party) && !caller.is_resumed);
    let Some(session) = own.and_then(|entry| entry.replied_in) else {
        return Ok(StatusCode::NO_CONTENT.into_response());
    };
    let receipt = Receipt {
        seq: Seq(1),
        at: state.runtime.now(),
        is_duplicate: true,
        added_party: None,
        masked_count: 0,
    };
    Ok(entry_response(&state, session, &receipt, true))
}
