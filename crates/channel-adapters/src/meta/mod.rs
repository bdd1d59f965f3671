//! What WhatsApp, Messenger and Instagram share: the webhooks and errors of Meta's Graph API.

mod errors;
pub mod messenger;
pub mod whatsapp;

use http::Method;
use serde_json::Value;

use crate::json::{self, LenientJson};
use crate::signature::{constant_time_eq, from_hex, hex, hmac_sha1, hmac_sha256};
use crate::{
    ErrorClass, FailureReason, Finding, Forward, IgnoreReason, InboundBatch, InboundEvent, InvalidSignature,
    Outcome, RawRequest, Request, Response, Secret, Step,
};

const SIGNATURE_HEADER: &str = "x-hub-signature-256";
const LEGACY_SIGNATURE_HEADER: &str = "x-hub-signature";

/// The token that Meta presents when it verifies the webhook URL. It does not reveal the secret.
fn verification_token(app_secret: &Secret) -> String {
    hex(&hmac_sha256(app_secret.expose().as_bytes(), b"holdfast verify token")[..16])
}

fn signing_secret<'a>(app_secrets: &'a [Secret], request: &RawRequest) -> Option<&'a Secret> {
    let signature = from_hex(request.header(SIGNATURE_HEADER)?.strip_prefix("sha256=")?)?;
    app_secrets
        .iter()
        .find(|secret| constant_time_eq(&hmac_sha256(secret.expose().as_bytes(), &request.body), &signature))
}

/// Answers the URL challenge, or verifies a post and reads its entries if it is about `object`.
fn parse_webhook(
    app_secrets: &[Secret],
    request: &RawRequest,
    object: &str,
    read_entry: impl Fn(&Value) -> Vec<InboundEvent>,
) -> Result<InboundBatch, InvalidSignature> {
    if request.method == Method::GET {
        let response = answer_challenge(app_secrets, request).ok_or(InvalidSignature)?;
        return Ok(InboundBatch { response, events: Vec::new() });
    }
    signing_secret(app_secrets, request).ok_or(InvalidSignature)?;
    let body = json::parse(&request.body);
    let events = match body["object"].as_str() {
        Some(name) if name == object => body["entry"].list().iter().flat_map(read_entry).collect(),
        Some(_) => vec![InboundEvent::ignored("", IgnoreReason::Notice)],
        None => vec![InboundEvent::ignored("", IgnoreReason::Malformed)],
    };
    Ok(InboundBatch { response: Response::default(), events })
}

fn answer_challenge(app_secrets: &[Secret], request: &RawRequest) -> Option<Response> {
    let token = request.parameter("hub.verify_token")?;
    let is_ours = app_secrets
        .iter()
        .any(|secret| constant_time_eq(verification_token(secret).as_bytes(), token.as_bytes()));
    let challenge = request.parameter("hub.challenge")?;
    (is_ours && request.parameter("hub.mode")? == "subscribe")
        .then(|| Response::ok("text/plain; charset=utf-8", challenge))
}

/// The request for the upstream. In a mixed batch, `prune` removes what is served here from an entry and
/// returns whether anything is left; the rest is signed with the secret that signed the original.
fn upstream_request(
    app_secrets: &[Secret],
    forward: &Forward,
    prune: impl Fn(&mut Value) -> bool,
) -> Request {
    let mut request = forward.unchanged_request();
    let Some(secret) =
        signing_secret(app_secrets, &forward.request).filter(|_| !forward.served_here.is_empty())
    else {
        return request;
    };
    let mut body = json::parse(&forward.request.body);
    retain_in_array(&mut body, "entry", prune);
    let key = secret.expose().as_bytes();
    let body = body.to_string();
    request.headers.retain(|(name, _)| {
        ![SIGNATURE_HEADER, LEGACY_SIGNATURE_HEADER, "content-type"].contains(&name.as_str())
    });
    request
        .header(SIGNATURE_HEADER, format!("sha256={}", hex(&hmac_sha256(key, body.as_bytes()))))
        .header(LEGACY_SIGNATURE_HEADER, format!("sha1={}", hex(&hmac_sha1(key, body.as_bytes()))))
        .bytes("application/json", body)
}

/// Filters the array under `key` and removes it if that empties it. Returns whether it was removed.
fn retain_in_array(object: &mut Value, key: &str, keep: impl FnMut(&mut Value) -> bool) -> bool {
    let Some(array) = object.get_mut(key).and_then(Value::as_array_mut).filter(|it| !it.is_empty()) else {
        return false;
    };
    array.retain_mut(keep);
    array.is_empty() && object.as_object_mut().and_then(|object| object.remove(key)).is_some()
}

fn is_served_here(forward: &Forward, event: &InboundEvent) -> bool {
    event.known_addresses().any(|address| forward.served_here.contains(address))
}

fn own_correlation_id(data: &Value) -> Option<String> {
    let pieces: Vec<&str> = data.text().split('.').collect();
    let is_number = |text: &str| text.parse::<u64>().is_ok();
    (matches!(pieces.len(), 3 | 4) && pieces[1..].iter().copied().all(is_number))
        .then(|| data.text().to_owned())
}

fn success_body(response: &Response) -> Result<Value, FailureReason> {
    let body = response.json();
    if response.status.is_success() && body.is_object() && body["error"].is_null() {
        return Ok(body);
    }
    let reason = errors::classify(&body["error"]);
    let by_status = FailureReason::from_status(response);
    Err(match reason {
        Some(reason) if reason.class == ErrorClass::Unexpected && by_status.class.is_temporary() => {
            FailureReason { code: reason.code, ..by_status }
        }
        Some(reason) => FailureReason { retry_after: by_status.retry_after, ..reason },
        None => by_status,
    })
}

fn id_in_response(response: &Response, pointer: &str) -> Result<String, FailureReason> {
    success_body(response)?
        .pointer(pointer)
        .and_then(Value::non_blank)
        .ok_or_else(|| FailureReason::from_status(response))
}

/// A job of one request that has no result.
fn single_request(responses: &[Response], request: impl FnOnce() -> Request) -> Result<Step, FailureReason> {
    match responses.first() {
        None => Ok(Step::Request(request())),
        Some(response) => success_body(response).map(|_| Step::Done(Outcome::Finished)),
    }
}

/// Gives a failed lookup of an id the right fix: Meta reports an unknown id as an invalid parameter.
fn with_wrong_id_fix(reason: FailureReason, key: &str) -> FailureReason {
    if !matches!(reason.class, ErrorClass::ContentRejected | ErrorClass::Unexpected) {
        return reason;
    }
    let text = format!("Meta does not know this `{key}`, or the token has no access to it.");
    let fix = format!("Copy `{key}` again, and give the token access to that account.");
    FailureReason { code: reason.code, ..FailureReason::new(ErrorClass::ConfigError, text).with_fix(fix) }
}

fn failed_finding(reason: &FailureReason) -> Finding {
    Finding::failed(reason.to_string(), reason.fix.as_deref().unwrap_or("Run the check again later."))
}

/// A query parameter that Meta rejects unless the first app secret belongs to the token's app.
fn secret_proof(app_secrets: &[Secret], token: &Secret) -> String {
    let secret = app_secrets.first().map_or("", Secret::expose);
    format!("appsecret_proof={}", hex(&hmac_sha256(secret.as_bytes(), token.expose().as_bytes())))
}

/// Interprets the response to a request with [`secret_proof`].
fn secret_finding(response: &Response) -> Finding {
    match success_body(response) {
        Ok(_) => Finding::passed("The app secret belongs to the token's app."),
        Err(reason) if reason.class.is_temporary() => failed_finding(&reason),
        Err(_) => Finding::failed(
            "The app secret does not belong to the token's app, so webhooks would be rejected.",
            "Copy `app_secret` from App settings > Basic of the app that issued the token.",
        ),
    }
}
