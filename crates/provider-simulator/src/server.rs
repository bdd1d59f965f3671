//! Serves the providers' APIs: applies faults, delivers accepted messages and sends their receipts.

use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use serde_json::json;

use crate::http::{Failure, Request, disconnect, respond, with_header};
use crate::providers::{ApiReply, Submission};
use crate::world::{World, now_ms};
use crate::{Fault, File, Kind, Message, Simulator, Status, Target, Webhook, consumer, push};

/// The largest request: the providers' largest file, with its encoding.
pub(crate) const BODY_BYTES_MAX: usize = 140 << 20;
/// How long [`Fault::Timeout`] holds a connection; longer than any client waits.
const HANG_DURATION: Duration = Duration::from_secs(120);

/// Handles everything but the control API. The first path segment names the system.
pub(crate) async fn handle(State(simulator): State<Simulator>, head: Parts, body: Bytes) -> Response {
    let system = head.uri.path().split('/').nth(1).unwrap_or_default();
    let target = match (system, Kind::from_name(system)) {
        (_, Some(kind)) => Target::Channel(kind),
        ("push", None) => Target::Push,
        ("consumer", None) => Target::Consumer,
        (_, None) => return forward_to_node(&simulator, head, body).await,
    };
    let request = match Request::read(head, body).await {
        Ok(request) => request,
        Err(error) => return respond(400, json!({"error": format!("invalid multipart body: {error}")})),
    };
    let (response, accepted) = match target {
        Target::Channel(kind) => call_provider(&simulator, kind, &request).await,
        Target::Push => push::handle(&mut simulator.world(), &request),
        Target::Consumer => consumer::handle(&mut simulator.world(), &request),
    };
    let faults: &[Fault] =
        if accepted { &[Fault::Disconnect, Fault::Timeout, Fault::ErrorAfterDelivery] } else { &[] };
    let fault = simulator.world().faults.first_occurring(target, faults);
    if fault == Some(Fault::ErrorAfterDelivery) {
        let status = [500, 502, 504][(simulator.world().next_serial() % 3) as usize];
        return respond(status, json!({"message": "upstream error"}));
    }
    if fault == Some(Fault::Timeout) {
        tokio::time::sleep(HANG_DURATION).await;
    }
    if fault.is_some() { disconnect() } else { response }
}

pub(crate) fn injected_failure(world: &mut World, target: Target) -> Option<Failure> {
    let faults = [Fault::Throttle, Fault::ServerError, Fault::ExpiredToken, Fault::Undeliverable];
    Some(match world.faults.first_occurring(target, &faults)? {
        Fault::Throttle => Failure::Throttled,
        Fault::ServerError => Failure::Unavailable,
        Fault::ExpiredToken => {
            world.expire_token(target);
            Failure::Unauthorized
        }
        _ => Failure::Unreachable,
    })
}

fn injected_receipt_failure(world: &mut World, kind: Kind) -> Option<Failure> {
    if !matches!(kind, Kind::WhatsApp | Kind::Twilio) {
        return None;
    }
    let fault =
        world.faults.first_occurring(kind, &[Fault::ThrottleInReceipt, Fault::AccountErrorInReceipt])?;
    Some(if fault == Fault::ThrottleInReceipt { Failure::Throttled } else { Failure::Unauthorized })
}

/// The response, and whether a message was accepted.
async fn call_provider(simulator: &Simulator, kind: Kind, request: &Request) -> (Response, bool) {
    let provider = kind.provider();
    let reply = provider.handle_api(&mut simulator.world(), request);
    let result = match reply {
        Ok(ApiReply::Respond(response)) => Ok((response, false)),
        Ok(ApiReply::Download(file)) => Ok((download(&mut simulator.world(), kind, file), false)),
        Ok(ApiReply::Send(submission)) => send(simulator, kind, *submission).await,
        Err(failure) => Err(failure),
    };
    result.unwrap_or_else(|failure| {
        let resource = request.path.last().map_or("", String::as_str);
        let reason = format!("{} {resource}: {}", request.method, failure.detail());
        simulator.world().note_rejection(kind.name(), &reason);
        (provider.error(&failure), false)
    })
}

async fn send(
    simulator: &Simulator,
    kind: Kind,
    mut submission: Submission,
) -> Result<(Response, bool), Failure> {
    let provider = kind.provider();
    if simulator.world().faults.occurs(kind, Fault::AmbiguousError) {
        let error =
            json!({"error": {"message": "An unknown error occurred", "type": "OAuthException", "code": 1}});
        return Ok((respond(500, error), false));
    }
    let injected = injected_failure(&mut simulator.world(), kind.into());
    if let Some(failure) = injected.as_ref().filter(|failure| !provider.fails_in_receipt(failure)) {
        return Ok((provider.error(failure), false));
    }
    if let Some(failure) = submission.failure.as_ref().filter(|failure| !provider.fails_in_receipt(failure)) {
        return Err(failure.clone());
    }
    if let Some((url, name)) = &submission.linked_file {
        submission.message.file = Some(download_file(simulator, url, name).await?);
    }
    let failure =
        submission.failure.or(injected).or_else(|| injected_receipt_failure(&mut simulator.world(), kind));
    let (response, receipts) =
        accept(&mut simulator.world(), kind, submission.number, submission.message, failure);
    simulator.send_receipts(receipts);
    Ok((response, true))
}

/// Puts a message on the phone. Returns the API's response and the receipts.
fn accept(
    world: &mut World,
    kind: Kind,
    number: u32,
    message: Message,
    failure: Option<Failure>,
) -> (Response, Vec<Webhook>) {
    let id = world.next_message_id(kind, number);
    let url = world.webhook_url(kind);
    let fault = world.faults.first_occurring(kind, &[Fault::NoReceipts, Fault::ReorderReceipts]);
    let status = if failure.is_some() { Status::Failed } else { Status::Delivered };
    let message = Message { id, from_business: true, time: now_ms(), status, ..message };
    let thread = world.thread(kind, number);
    let stages = match (&failure, fault) {
        (Some(failure), _) => vec![Err(failure)],
        (None, Some(Fault::NoReceipts)) => Vec::new(),
        (None, Some(_)) => vec![Ok(Status::Delivered), Ok(Status::Sent)],
        (None, None) => vec![Ok(Status::Sent), Ok(Status::Delivered)],
    };
    let receipts =
        stages.into_iter().filter_map(|stage| kind.receipt_webhook(thread, &message, stage, &url)).collect();
    let response = kind.provider().accepted_response(thread, &message);
    (thread.replies_since_inbound, thread.typing_until) = (thread.replies_since_inbound + 1, 0);
    thread.messages.push(message);
    (response, receipts)
}

async fn download_file(simulator: &Simulator, url: &str, name: &str) -> Result<File, Failure> {
    let invalid = |reason: &str| Failure::Invalid(format!("cannot download the linked file: {reason}"));
    let url = simulator.world().route(url).ok_or_else(|| invalid("it is not on loopback"))?;
    let response = simulator.0.client.get(url).send().await.map_err(|_| Failure::Unavailable)?;
    if !response.status().is_success() {
        return Err(invalid(response.status().as_str()));
    }
    let mime = response.headers().get("content-type").and_then(|mime| mime.to_str().ok());
    let mime = mime.unwrap_or_default().to_owned();
    let data = response.bytes().await.map_err(|_| Failure::Unavailable)?;
    Ok(simulator.world().store_file(name, &mime, data))
}

fn download(world: &mut World, kind: Kind, file: File) -> Response {
    // Twilio always redirects to its content network.
    if world.faults.occurs(kind, Fault::Redirect) || kind == Kind::Twilio {
        let copy = world.store_file(&file.name, &file.mime, file.data);
        return with_header(StatusCode::FOUND.into_response(), "location", &format!("/files/{}", copy.id));
    }
    serve_file(file)
}

pub(crate) fn serve_file(file: File) -> Response {
    let response = with_header(file.data.into_response(), "content-type", &file.mime);
    with_header(response, "content-security-policy", "sandbox")
}

/// Stands in for the load balancer at the public URL, so that file links and URL checks work.
async fn forward_to_node(simulator: &Simulator, head: Parts, body: Bytes) -> Response {
    let path = head.uri.path_and_query().map_or("/", |path| path.as_str());
    let url = simulator.world().route(&format!("{}{path}", simulator.url()));
    let forwarded = async {
        let request = simulator.0.client.request(head.method, url?).headers(head.headers).body(body);
        let response = request.send().await.ok()?;
        let status = response.status();
        let mut headers = response.headers().clone();
        headers.remove("transfer-encoding");
        Some((status, headers, response.bytes().await.ok()?).into_response())
    };
    forwarded.await.unwrap_or_else(|| respond(502, json!({"error": "Holdfast did not respond"})))
}
