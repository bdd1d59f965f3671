//! Direct messages on X: the X Activity API, and the v2 API with OAuth 1.0a.

use axum::response::Response;
use bytes::Bytes;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde_json::{Value, json};

use super::{ApiReply, DeliveryStage, Input, InputMeta, Provider, Submission, media_class, ok, stored_file};
use crate::http::{
    Failure, Request, array_at, authorize, optional_text, parse_form, require, required_text, respond,
    with_header,
};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{File, Kind, Message, Status, Webhook, crypto};

const USER_ID: &str = "1700000000000000000";
const CONSUMER_KEY: &str = "simulated-consumer-key";
const CONSUMER_SECRET: &str = "simulated-consumer-secret";
const TOKEN: &str = "1700000000000000000-simulated";
const TOKEN_SECRET: &str = "simulated-token-secret";
/// X appends a short link to the text of a message with media.
const MEDIA_LINK: &str = "https://t.example/media";
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

pub(super) struct X;

impl Provider for X {
    /// The default rate of one message a second would make the demo sluggish.
    fn settings_toml(&self, api_url: &str) -> String {
        format!(
            "api_url = \"{api_url}\"\nuser_id = \"{USER_ID}\"\nconsumer_key = \"{CONSUMER_KEY}\"\n\
             consumer_secret = \"{CONSUMER_SECRET}\"\ntoken = \"{TOKEN}\"\ntoken_secret = \"{TOKEN_SECRET}\"\n\
             rate = 100\n"
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("180000000{number:010}")]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        (1_900_000_000_000_000_000 + serial).to_string()
    }

    fn webhook_attempts_max(&self) -> u32 {
        4
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let (kind, data) = match input {
            Input::Text { text, .. } => ("dm.received", json!({"text": text})),
            Input::Echo { text } => ("dm.sent", json!({"text": text})),
            Input::File { file, caption, voice: false } if media_class(file, "") == "image" => {
                ("dm.received", with_photo(caption, file, &format!("{}/ton/{}", event.api_url, file.id)))
            }
            Input::Unknown => {
                let payload = json!({
                    "id": event.id, "sender_id": event.thread.address, "encoded_event": "c2ltdWxhdGVk",
                    "conversation_id": format!("{USER_ID}:{}", event.thread.address),
                    "created_at_msec": event.unix_ms.to_string(),
                });
                return Some(envelope("chat.received", event.id, payload));
            }
            _ => return None,
        };
        Some(direct_message(kind, event.thread, event.id, event.unix_ms, data))
    }

    fn receipt_webhook(
        &self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
    ) -> Option<String> {
        let data = match &message.file {
            Some(file) => with_photo(&message.text, file, MEDIA_LINK),
            None => json!({"text": message.text}),
        };
        (stage == Ok(Status::Sent))
            .then(|| direct_message("dm.sent", thread, &message.id, message.time, data))
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        let signature =
            crypto::base64(crypto::hmac_sha256(&webhook.signing_key(CONSUMER_SECRET), &webhook.body));
        webhook.json_with_header("x-twitter-webhooks-signature", format!("sha256={signature}"))
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        authorize(has_oauth_signature(request).unwrap_or(false))?;
        match (request.method.as_str(), &request.segments()[..]) {
            ("POST", ["2", "dm_conversations", "with", user, "messages"]) => send(world, user, request),
            ("POST", ["2", "media", "upload"]) => {
                require_category(request)?;
                let upload = request.upload("media")?;
                ok(
                    json!({"data": {"id": world.store_file(&upload.name, &upload.mime, upload.data.clone()).id}}),
                )
            }
            ("POST", ["2", "media", "upload", "initialize"]) => {
                require_category(request)?;
                let file =
                    world.store_file("", required_text(&request.params, "/media_type", 64)?, Bytes::new());
                ok(json!({"data": {"id": file.id}}))
            }
            ("POST", ["2", "media", "upload", id, "append"]) => {
                let file = world.file(id).ok_or(Failure::NotFound)?;
                file.data = [&file.data[..], &request.upload("media")?.data].concat().into();
                ok(json!({"data": {}}))
            }
            ("POST", ["2", "media", "upload", id, "finalize"]) => {
                ok(json!({"data": {"id": stored_file(world, id)?.id}}))
            }
            ("GET", ["2", "users", "me"]) => {
                ok(json!({"data": {"id": USER_ID, "name": "Demo shop", "username": "demo"}}))
            }
            ("GET", ["ton", id]) => stored_file(world, id).map(ApiReply::Download),
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response {
        let conversation = format!("{USER_ID}-{}", thread.address);
        respond(201, json!({"data": {"dm_conversation_id": conversation, "dm_event_id": message.id}}))
    }

    fn error(&self, failure: &Failure) -> Response {
        let (status, title) = match failure {
            Failure::Unauthorized => (401, "Unauthorized"),
            Failure::Unreachable | Failure::OptedOut => (403, "Forbidden"),
            Failure::NotFound => (404, "Not Found Error"),
            Failure::Throttled => (429, "Too Many Requests"),
            Failure::Unavailable => (503, "Service Unavailable"),
            Failure::Invalid(_) | Failure::WindowClosed | Failure::QuotaExceeded => (400, "Invalid Request"),
        };
        let problem =
            json!({"title": title, "detail": failure.detail(), "status": status, "type": "about:blank"});
        with_header(respond(status, problem), "x-rate-limit-reset", &(now_ms() / 1_000 + 1).to_string())
    }
}

fn with_photo(caption: &str, file: &File, url: &str) -> Value {
    let media = json!({"id_str": file.id, "type": "photo", "media_url_https": url, "url": MEDIA_LINK});
    json!({"text": format!("{caption} {MEDIA_LINK}"), "attachment": {"type": "media", "media": media}})
}

fn direct_message(kind: &str, thread: &Thread, id: &str, time: i64, mut data: Value) -> String {
    let customer = thread.address.as_str();
    let (sender, recipient) = if kind == "dm.sent" { (USER_ID, customer) } else { (customer, USER_ID) };
    // X escapes these three characters as HTML does.
    let escaped = data["text"].as_str().unwrap_or_default().replace('&', "&amp;");
    data["text"] = json!(escaped.replace('<', "&lt;").replace('>', "&gt;"));
    data["entities"] = json!({"hashtags": [], "symbols": [], "user_mentions": [], "urls": []});
    let event = json!({
        "type": "message_create", "id": id, "created_timestamp": time.to_string(),
        "message_create": {"target": {"recipient_id": recipient}, "sender_id": sender, "message_data": data},
    });
    let user = json!({"data": {"id": customer, "name": thread.name(), "username": format!("customer{}", thread.number)}});
    envelope(kind, id, json!({"direct_message_events": [event], "users": {customer: user}}))
}

fn envelope(kind: &str, id: &str, payload: Value) -> String {
    let data = json!({"event_uuid": format!("-{id}"), "filter": {"user_id": USER_ID}, "event_type": kind, "payload": payload});
    json!({"data": data}).to_string()
}

/// RFC 5849, section 3.4.
fn has_oauth_signature(request: &Request) -> Option<bool> {
    let encode = |text: &str| utf8_percent_encode(text, RESERVED).to_string();
    let fields = request.header("authorization").strip_prefix("OAuth ")?.split(',');
    let decode = |value: &str| percent_decode_str(value.trim_matches('"')).decode_utf8_lossy().into_owned();
    let fields = fields.filter_map(|field| field.trim().split_once('='));
    let mut params: Vec<_> = fields.map(|(name, value)| (name.to_owned(), decode(value))).collect();
    let (_, signature) = params.remove(params.iter().position(|(name, _)| name == "oauth_signature")?);
    let field = |name: &str| params.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str());
    let valid = field("oauth_consumer_key")? == CONSUMER_KEY
        && field("oauth_token")? == TOKEN
        && field("oauth_signature_method")? == "HMAC-SHA1"
        && !field("oauth_nonce")?.is_empty()
        && crypto::is_recent(field("oauth_timestamp")?.parse().ok(), crypto::CLOCK_TOLERANCE_SECS);
    params.extend(request.query.iter().cloned());
    if request.header("content-type").starts_with("application/x-www-form-urlencoded") {
        params.extend(parse_form(&request.body));
    }
    let mut pairs: Vec<_> = params.iter().map(|(name, value)| [encode(name), encode(value)]).collect();
    pairs.sort();
    let pairs: Vec<_> = pairs.iter().map(|pair| pair.join("=")).collect();
    let base = format!("{}&{}&{}", request.method, encode(&request.url), encode(&pairs.join("&")));
    let key = format!("{CONSUMER_SECRET}&{TOKEN_SECRET}");
    Some(valid && signature == crypto::base64(crypto::hmac_sha1(key.as_bytes(), base)))
}

fn require_category(request: &Request) -> Result<(), Failure> {
    let category = required_text(&request.params, "/media_category", 32)?;
    require(category.starts_with("dm_"), "a direct message needs a dm_ media category")
}

fn send(world: &mut World, user: &str, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    let mut submission =
        Submission::new(world.thread_at(Kind::X, user).ok_or(Failure::Unreachable)?, request);
    let message = &mut submission.message;
    message.add_line(optional_text(params, "/text", 10_000)?);
    if let [attachment] = array_at(params, "/attachments", 0..=1)? {
        message.file = Some(stored_file(world, required_text(attachment, "/media_id", 19)?)?);
    }
    require(message.file.is_some() || !message.text.is_empty(), "text or attachments is required")?;
    Ok(ApiReply::Send(submission))
}
