//! The WhatsApp Cloud API.

use axum::response::Response;
use serde_json::{Value, json};

use super::{ApiReply, DeliveryStage, Input, InputMeta, Provider, Submission};
use super::{media_class, meta, ok, phone_number, show_typing, stored_file, whatsapp_content};
use crate::http::{Failure, Request, optional_text, require, required_text, respond, scalar_text};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{File, Kind, Message, Status, Webhook, crypto};

const ACCOUNT: &str = "102000000000000";
const NUMBER_ID: &str = "104000000000000";
const DISPLAY_NUMBER: &str = "12025550100";

pub(super) struct WhatsApp;

impl Provider for WhatsApp {
    fn settings_toml(&self, api_url: &str) -> String {
        let ids = format!("business_account_id = \"{ACCOUNT}\"\nphone_number_id = \"{NUMBER_ID}\"\n");
        ids + &meta::settings_toml(api_url)
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![phone_number(number), scoped_id(number)]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("wamid.{}", crypto::base64(format!("simulated/{serial}")))
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let thread = event.thread;
        let timestamp = (event.unix_ms / 1_000).to_string();
        let (kind, content) = content(input)?;
        let mut message = json!({"id": event.id, "timestamp": timestamp, "type": kind, kind: content});
        if let Input::Text { quoted: Some(quoted), .. } | Input::Tap { message: quoted, .. } = input {
            let from = if quoted.from_business { DISPLAY_NUMBER } else { &thread.address };
            message["context"] = json!({"from": from, "id": quoted.id});
        }
        if let Input::Echo { .. } = input {
            (message["from"], message["to"]) = (json!(DISPLAY_NUMBER), json!(thread.address));
            return Some(envelope("smb_message_echoes", json!({"message_echoes": [message]})));
        }
        set_customer_ids(&mut message, thread, "from", "from_user_id");
        Some(envelope("messages", json!({"contacts": [contact(thread)], "messages": [message]})))
    }

    fn receipt_webhook(
        &self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
    ) -> Option<String> {
        let timestamp = (now_ms() / 1_000).to_string();
        let mut status =
            json!({"id": message.id, "status": stage.unwrap_or(Status::Failed), "timestamp": timestamp});
        set_customer_ids(&mut status, thread, "recipient_id", "recipient_user_id");
        if let Some(data) = message.request.get("biz_opaque_callback_data") {
            status["biz_opaque_callback_data"] = data.clone();
        }
        if let Err(failure) = stage {
            let detail = failure.detail();
            // A token is checked at once, but the payment method only later.
            let code = if *failure == Failure::Unauthorized { 131_042 } else { error_code(failure) };
            status["errors"] = json!([{"code": code, "title": detail, "error_data": {"details": detail}}]);
        }
        Some(envelope("messages", json!({"contacts": [contact(thread)], "statuses": [status]})))
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        meta::sign(webhook)
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        meta::authenticate(request)?;
        match (request.method.as_str(), &meta::unversioned_path(request)[..]) {
            ("POST", [NUMBER_ID, "messages"]) if request.params["status"] == "read" => {
                mark_read(world, request)
            }
            ("POST", [NUMBER_ID, "messages"]) => send(world, request),
            ("POST", [NUMBER_ID, "media"]) => upload(world, request),
            ("GET", [NUMBER_ID]) => ok(
                json!({"id": NUMBER_ID, "display_phone_number": DISPLAY_NUMBER, "verified_name": "Demo shop"}),
            ),
            ("GET", [ACCOUNT, "message_templates"]) => ok(json!({"data": [{
                "id": "1", "name": "follow_up", "language": "en", "status": "APPROVED", "category": "UTILITY",
                "components": [{"type": "BODY", "text": "Hello {{1}}, we have news about your request."}],
            }]})),
            ("GET", [ACCOUNT, "subscribed_apps"]) => ok(
                json!({"data": [{"whatsapp_business_api_data": {"id": meta::APP_ID.to_string(), "name": "Simulator"}}]}),
            ),
            ("POST", [ACCOUNT, "subscribed_apps"]) => ok(json!({"success": true})),
            ("GET", ["attachments", id]) => stored_file(world, id).map(ApiReply::Download),
            ("GET", [id] | [id, ""]) => {
                let file = stored_file(world, id)?;
                ok(json!({
                    "messaging_product": "whatsapp", "id": id, "mime_type": file.mime, "file_size": file.data.len(),
                    "url": format!("{}/attachments/{id}", world.api_url(Kind::WhatsApp)),
                    "sha256": crypto::hex(crypto::sha256(&file.data)),
                }))
            }
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response {
        acceptance(&thread.address, &message.id)
    }

    fn error(&self, failure: &Failure) -> Response {
        meta::error(failure, error_code(failure), None)
    }

    fn fails_in_receipt(&self, failure: &Failure) -> bool {
        matches!(failure, Failure::Unreachable | Failure::WindowClosed)
    }
}

fn scoped_id(number: u32) -> String {
    format!("US.1349120865{number:010}")
}

fn set_customer_ids(object: &mut Value, thread: &Thread, number_field: &str, id_field: &str) {
    object[id_field] = json!(scoped_id(thread.number));
    if !thread.hides_number {
        object[number_field] = json!(thread.address);
    }
}

fn contact(thread: &Thread) -> Value {
    let mut contact = json!({"profile": {"name": thread.name()}});
    set_customer_ids(&mut contact, thread, "wa_id", "user_id");
    contact
}

fn envelope(field: &str, mut value: Value) -> String {
    value["messaging_product"] = json!("whatsapp");
    value["metadata"] = json!({"display_phone_number": DISPLAY_NUMBER, "phone_number_id": NUMBER_ID});
    let entry = json!({"id": ACCOUNT, "changes": [{"field": field, "value": value}]});
    meta::encode(&json!({"object": "whatsapp_business_account", "entry": [entry]}))
}

/// A message's `type`, and the object of that name.
fn content(input: &Input<'_>) -> Option<(&'static str, Value)> {
    Some(match input {
        Input::Text { text, .. } => ("text", json!({"body": text})),
        Input::Echo { text } => ("text", json!({"body": text})),
        Input::File { file, caption, voice } => media(file, caption, *voice),
        Input::Location { latitude, longitude, name } => {
            ("location", json!({"latitude": latitude, "longitude": longitude, "name": name}))
        }
        Input::Reaction { message, emoji: "" } => ("reaction", json!({"message_id": message.id})),
        Input::Reaction { message, emoji } => ("reaction", json!({"message_id": message.id, "emoji": emoji})),
        Input::Edit { message, text } => {
            let edited = json!({"type": "text", "text": {"body": text}});
            ("edit", json!({"original_message_id": message.id, "message": edited}))
        }
        Input::Delete { message } => ("revoke", json!({"original_message_id": message.id})),
        Input::Tap { message, choice } => {
            let kind =
                if message.request["interactive"]["type"] == "list" { "list_reply" } else { "button_reply" };
            ("interactive", json!({"type": kind, kind: {"id": choice.payload, "title": choice.title}}))
        }
        Input::Unknown => ("hologram", json!({"id": "1"})),
        Input::Typing | Input::OptOut => return None,
    })
}

fn media(file: &File, caption: &str, voice: bool) -> (&'static str, Value) {
    let kind = media_class(file, "document");
    let mime = if voice { "audio/ogg; codecs=opus" } else { &file.mime };
    let mut media =
        json!({"id": file.id, "mime_type": mime, "sha256": crypto::base64(crypto::sha256(&file.data))});
    match kind {
        "audio" => media["voice"] = json!(voice),
        "document" => media["filename"] = json!(file.name),
        _ => {}
    }
    if !caption.is_empty() {
        media["caption"] = json!(caption);
    }
    (kind, media)
}

fn error_code(failure: &Failure) -> u32 {
    match failure {
        Failure::Unauthorized => 190,
        Failure::NotFound | Failure::Invalid(_) => 100,
        Failure::Unreachable => 131_026,
        Failure::OptedOut => 131_050,
        Failure::WindowClosed => 131_047,
        Failure::QuotaExceeded => 131_048,
        Failure::Throttled => 130_429,
        Failure::Unavailable => 131_016,
    }
}

fn acceptance(address: &str, id: &str) -> Response {
    let contacts = json!([{"input": address, "wa_id": address}]);
    respond(200, json!({"messaging_product": "whatsapp", "contacts": contacts, "messages": [{"id": id}]}))
}

fn require_product(request: &Request) -> Result<(), Failure> {
    require(request.params["messaging_product"] == "whatsapp", "messaging_product must be whatsapp")
}

fn mark_read(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    require_product(request)?;
    let id = required_text(&request.params, "/message_id", 256)?;
    let thread = world.threads(Kind::WhatsApp).find(|thread| thread.message(id).is_some());
    let thread = thread.ok_or_else(|| Failure::Invalid("message_id is unknown".into()))?;
    show_typing(thread, request.params["typing_indicator"]["type"] == "text");
    if let Some(message) = thread.message_mut(id) {
        message.status = Status::Read;
    }
    ok(json!({"success": true}))
}

fn upload(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    require_product(request)?;
    let upload = request.upload("file")?;
    require(upload.mime.contains('/'), "the file must have a content type")?;
    ok(json!({"id": world.store_file(&upload.name, &upload.mime, upload.data.clone()).id}))
}

fn send(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    require_product(request)?;
    let params = &request.params;
    optional_text(params, "/biz_opaque_callback_data", 512)?;
    let to = scalar_text(&params["to"]);
    if to.contains('.') {
        world.note_rejection("whatsapp", "a business-scoped id in `to` is accepted and lost");
        return Ok(ApiReply::Respond(acceptance(&to, &WhatsApp.message_id(world.next_serial(), 0))));
    }
    let address =
        if to.is_empty() { required_text(params, "/recipient", 140)? } else { to.trim_start_matches('+') };
    require(!to.is_empty() || address.contains('.'), "recipient must be a business-scoped id")?;
    let thread = world.thread_at(Kind::WhatsApp, address).ok_or(Failure::Unreachable)?;
    let mut submission = Submission::new(thread, request);
    if params["type"] != "template" && !thread.wrote_within(24) {
        submission.failure = Some(Failure::WindowClosed);
    }
    submission.message.quoted = params["context"]["message_id"].as_str().map(str::to_owned);
    whatsapp_content::read(world, params, &mut submission)?;
    Ok(ApiReply::Send(submission))
}
