//! How a customer who is away is notified: push devices, and the links in a resume email.

use axum::Json;
use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Redirect, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::push::{PushRegistration, ResumeLink};
use holdfast_api_types::responses::Entered;
use holdfast_api_types::time::Moment;
use holdfast_base::types::{PartyId, SessionId};
use holdfast_domain::session::event::{
    Actor, DeliveryTarget, RemoveDeliveryTarget, TargetKind, TargetRemoval,
};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::{PUSH_RECIPIENT_DETAIL, Rejection};
use holdfast_shard_api::{Principal, RequestError};

use crate::auth::token::{Claim, Purpose};
use crate::http::{Body, Params};
use crate::policy::recipient::{Recipient, check_recipient};
use crate::policy::{ApiState, Customer, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

const RESUMED_TOKEN_TTL_MS: u64 = 7 * 24 * 3_600_000;
const DEVICE_BYTES_MAX: usize = 64;

pub(super) fn routes() -> Routes {
    handlers![register_device, remove_device, resume, unsubscribe, unsubscribe_page]
}

/// Register a device for push notifications
///
/// The client names its device with up to 64 letters, digits, `-`, `_` and `.`. Repeating the request updates
/// the device. A fourth device replaces the oldest.
#[utoipa::path(put, path = "/v1/sessions/{session}/push/{device}", tag = "notifications",
    request_body = PushRegistration,
    responses((status = 204, description = "Registered"),
        (status = 409, description = "push_not_configured")))]
async fn register_device(
    state: SharedState,
    caller: Customer,
    DevicePath(device): DevicePath,
    Body(body): Body<PushRegistration>,
) -> Result<StatusCode, Problem> {
    let mut target = push_target(&state, caller.party, device, body)?;
    target
        .details
        .extend(caller.recipient.map(|it| (PUSH_RECIPIENT_DETAIL.to_owned(), it.address_hash.to_string())));
    submit_act(&state, caller.session, caller.party, Act::AddDeliveryTarget(Box::new(target))).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The delivery target for a registration, which must be for a configured push service.
pub(crate) fn push_target(
    state: &ApiState,
    party: PartyId,
    device: String,
    registration: PushRegistration,
) -> Result<DeliveryTarget, Problem> {
    let center = state.center();
    let push = center.public_push(|_| None);
    let name = registration.kind.name();
    if !push.services.iter().any(|service| service == name) {
        let detail = format!("The server has no usable `[push.{name}]` configuration.");
        return Err(Problem::field(Code::PushNotConfigured, "kind", detail));
    }
    let target =
        DeliveryTarget::new(TargetKind::Push, name, registration.into_address(&push.web_push_hosts)?);
    Ok(DeliveryTarget { party: Some(party), device: Some(device), ..target })
}

struct DevicePath(String);

impl<S: Send + Sync> FromRequestParts<S> for DevicePath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let params = RawPathParams::from_request_parts(parts, state).await.ok();
        let device = params.iter().flatten().find(|(key, _)| *key == "device").map(|(_, device)| device);
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
        let valid =
            device.filter(|device| device.len() <= DEVICE_BYTES_MAX && device.bytes().all(is_allowed));
        let detail = "The device name must be up to 64 letters, digits, `-`, `_` and `.`.";
        valid.map(|device| Self(device.to_owned())).ok_or_else(|| Problem::malformed("device", detail))
    }
}

/// Stop push notifications to a device
///
/// It also succeeds if the device is not registered.
#[utoipa::path(delete, path = "/v1/sessions/{session}/push/{device}", tag = "notifications",
    responses((status = 204, description = "Removed")))]
async fn remove_device(
    state: SharedState,
    caller: Customer,
    DevicePath(device): DevicePath,
) -> Result<StatusCode, Problem> {
    remove_target(&state, caller.session, caller.party, TargetKind::Push, Some(device)).await
}

/// Exchange the token of a resume link for a customer token
///
/// The link works any number of times until it expires. The new token belongs to the customer's existing
/// party, and cannot reopen the conversation.
#[utoipa::path(post, path = "/v1/sessions/{session}/resume", tag = "notifications", security(()),
    request_body = ResumeLink,
    responses((status = 201, body = Entered), (status = 401, description = "token_bad, token_expired"),
        (status = 403, description = "wrong_session")))]
async fn resume(
    state: SharedState,
    SessionPath(addressed): SessionPath,
    Body(body): Body<ResumeLink>,
) -> Result<Response, Problem> {
    let (claim, _) = state.signer.verify(&body.token, state.runtime.now_without_jumps())?;
    let (Claim::Resume { session, party } | Claim::Emailed { session, party, purpose: Purpose::Resume, .. }) =
        claim
    else {
        return Err(Code::TokenInvalid.into());
    };
    if session != addressed {
        return Err(Code::WrongSession.into());
    }
    resumed_token(&state, session, party, &claim).await
}

/// A token that opens only this conversation, because a resume link may reach an unverified address.
pub(super) async fn resumed_token(
    state: &ApiState,
    session: SessionId,
    party: PartyId,
    presented: &Claim,
) -> Result<Response, Problem> {
    let summary = state.sessions().summary(customer_principal(party), session).await?;
    let claim = if let Claim::Emailed { address, .. } = *presented {
        check_recipient(&summary, address)?;
        Claim::Emailed { session, party, address, purpose: Purpose::Resumed }
    } else {
        Claim::Resumed { session, party }
    };
    let expires = state.runtime.now().plus(RESUMED_TOKEN_TTL_MS);
    let entered = Entered {
        session: session.to_string(),
        party: party.0,
        token: state.signer.sign(&claim, expires),
        seq: summary.seq.0,
        expires_at: Moment(expires),
        repeated: true,
        masked: 0,
    };
    Ok((StatusCode::CREATED, Json(entered)).into_response())
}

/// Stop a conversation's resume emails
///
/// Mail clients call this for `List-Unsubscribe` (RFC 8058). The body is ignored.
#[utoipa::path(post, path = "/v1/sessions/{session}/unsubscribe", tag = "notifications", security(()),
    params(("token" = String, Query, description = "The token of the email's unsubscribe link")),
    responses((status = 204, description = "Unsubscribed"),
        (status = 401, description = "token_missing, token_bad, token_expired"),
        (status = 403, description = "wrong_session")))]
async fn unsubscribe(
    state: SharedState,
    SessionPath(session): SessionPath,
    params: Params,
) -> Result<StatusCode, Problem> {
    let (party, _, address) = verify_unsubscribe_token(&state, session, &params)?;
    if let Some(address) = address {
        let recipient = Recipient { session, party, address_hash: address };
        match recipient.check(&state).await {
            // This address gets no more emails, and the corrected one has not unsubscribed.
            Err(problem) if problem.code == Code::TokenExpired => return Ok(StatusCode::NO_CONTENT),
            checked => checked?,
        }
    }
    remove_target(&state, session, party, TargetKind::Email, None).await
}

/// Open the page that stops resume emails
///
/// For mail clients that open `List-Unsubscribe` in a browser. It changes nothing, because mail scanners
/// follow links.
#[utoipa::path(get, path = "/v1/sessions/{session}/unsubscribe", tag = "notifications", security(()),
    params(("token" = String, Query, description = "The token of the email's unsubscribe link")),
    responses((status = 303, description = "Redirects to the page"),
        (status = 401, description = "token_missing, token_bad, token_expired"),
        (status = 403, description = "wrong_session")))]
async fn unsubscribe_page(
    state: SharedState,
    SessionPath(session): SessionPath,
    params: Params,
) -> Result<Redirect, Problem> {
    let (party, token, _) = verify_unsubscribe_token(&state, session, &params)?;
    let service = state.sessions().summary(customer_principal(party), session).await?.head.service;
    let service: String = form_urlencoded::byte_serialize(service.as_bytes()).collect();
    // Relative, so that it keeps a prefix that a proxy adds.
    Ok(Redirect::to(&format!("../../../chat?service={service}#session={session}&unsubscribe={token}")))
}

/// The party that a valid unsubscribe token names, the token, and the hash of its recipient's address.
fn verify_unsubscribe_token<'a>(
    state: &ApiState,
    path_session: SessionId,
    params: &'a Params,
) -> Result<(PartyId, &'a str, Option<u64>), Problem> {
    let token = params.text("token").ok_or(Code::TokenMissing)?;
    let (session, party, address) = match state.signer.verify(token, state.runtime.now_without_jumps())?.0 {
        Claim::Unsubscribe { session, party } => (session, party, None),
        Claim::Emailed { session, party, address, purpose: Purpose::Unsubscribe } => {
            (session, party, Some(address))
        }
        _ => return Err(Code::TokenInvalid.into()),
    };
    if session == path_session { Ok((party, token, address)) } else { Err(Code::WrongSession.into()) }
}

async fn remove_target(
    state: &ApiState,
    session: SessionId,
    party: PartyId,
    kind: TargetKind,
    device: Option<String>,
) -> Result<StatusCode, Problem> {
    let removal = RemoveDeliveryTarget { kind, id: None, device, reason: TargetRemoval::CustomerRequest };
    match submit_act(state, session, party, Act::RemoveDeliveryTarget(removal)).await {
        // A conversation that has ended notifies nobody.
        Ok(()) | Err(RequestError::Rejected(Rejection::Stopped)) => Ok(StatusCode::NO_CONTENT),
        Err(error) => Err(error.into()),
    }
}

/// These acts state a result, so a retry needs no id of its own.
pub(crate) async fn submit_act(
    state: &ApiState,
    session: SessionId,
    party: PartyId,
    act: Act,
) -> Result<(), RequestError> {
    let request = ActRequest { by: Actor::Party(party), id: state.random_id(), known_seq: None, act };
    state.sessions().act(customer_principal(party), session, request).await.map(drop)
}

pub(super) const fn customer_principal(party: PartyId) -> Principal {
    Principal::from_actor(Actor::Party(party))
}
