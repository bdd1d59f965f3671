//! Sends messages and typing indicators to Apple's gateway.

use aws_lc_rs::digest;
use http::Method;
use serde_json::{Value, json};

use super::attachments::{self, REQUESTS_PER_UPLOAD, UploadState};
use super::inbound::ATTACHMENT_PLACEHOLDER;
use super::{Gateway, interactive, require_success};
use crate::json::without_nulls;
use crate::render::readable;
use crate::signature::{hex, hmac_sha256};
use crate::{Address, Context, Delivery, ErrorClass, FailureReason, PartBody, Request, Response, Step};

pub(super) fn send_step(
    gateway: &Gateway<'_>,
    cx: &Context,
    delivery: &Delivery,
    responses: &[Response],
) -> Result<Step, FailureReason> {
    // Every retry has the same id, so that Apple can recognize it.
    let id = uuid_from_seed(delivery.correlation_id.as_bytes());
    let text_body = |text: &str| json!({"type": "text", "body": text.replace(ATTACHMENT_PLACEHOLDER, "")});
    let (body, upload_responses) = match &delivery.part.body {
        PartBody::Text(text) | PartBody::Template { text, .. } => (text_body(text), 0),
        PartBody::Image { url, caption } => (text_body(&readable::join_lines([caption, url])), 0),
        PartBody::Content { text, content } => (
            interactive::message_body(delivery.part.seq, text, content).unwrap_or_else(|| text_body(text)),
            0,
        ),
        PartBody::File { file, caption } => {
            match attachments::upload(gateway, file, file_key(cx), responses)? {
                UploadState::Next(request) => return Ok(Step::Request(request)),
                UploadState::Done(attachment) => {
                    let text =
                        format!("{ATTACHMENT_PLACEHOLDER}{}", caption.replace(ATTACHMENT_PLACEHOLDER, ""));
                    (json!({"type": "text", "body": text, "attachments": [attachment]}), REQUESTS_PER_UPLOAD)
                }
            }
        }
    };
    let Some(response) = responses.get(upload_responses) else {
        let request = post(gateway, &id, &delivery.to, body);
        let request = if delivery.is_from_human { request } else { request.header("auto-reply", "true") };
        return Ok(Step::Request(request.delivering()));
    };
    let (class, text) = match response.status.as_u16() {
        400 => (ErrorClass::ContentRejected, "Apple rejected the message."),
        404 => (ErrorClass::RecipientUnreachable, "Apple does not know the customer."),
        410 => (ErrorClass::OptedOut, "The customer has left the conversation."),
        _ => return require_success(response).map(|()| Step::sent(Some(id))),
    };
    Err(FailureReason::new(class, text).with_code(format!("HTTP {}", response.status.as_u16())))
}

pub(super) fn typing_step(gateway: &Gateway<'_>, cx: &Context, to: &Address, is_typing: bool) -> Step {
    let body = json!({"type": if is_typing { "typing_start" } else { "typing_end" }});
    Step::Request(post(gateway, &uuid_from_seed(&cx.random), to, body))
}

fn post(gateway: &Gateway<'_>, id: &str, to: &Address, mut body: Value) -> Request {
    body["v"] = json!(1);
    body["id"] = json!(id);
    body["sourceId"] = json!(gateway.account.business_id);
    body["destinationId"] = json!(to.value);
    let request = gateway.request(Method::POST, "message");
    request.header("id", id).header("destination-id", &to.value).json(&without_nulls(body))
}

fn file_key(cx: &Context) -> [u8; 32] {
    let mut key = [0; 32];
    key.copy_from_slice(&hmac_sha256(&cx.random, b"attachment"));
    key
}

fn uuid_from_seed(seed: &[u8]) -> String {
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&digest::digest(&digest::SHA256, seed).as_ref()[..16]);
    bytes[6] = (bytes[6] & 0x0F) | 0x40;
    bytes[8] = (bytes[8] & 0x3F) | 0x80;
    [0..4, 4..6, 6..8, 8..10, 10..16].map(|group| hex(&bytes[group])).join("-")
}
