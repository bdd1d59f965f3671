//! Messenger and Instagram, which differ in their limits, receipts and echoes.

use axum::response::Response;
use serde_json::{Value, json};

use super::{
    ApiReply, DeliveryStage, Input, InputMeta, Provider, Submission, media_class, meta, ok, show_typing,
    stored_file,
};
use crate::http::{Failure, Request, array_at, optional_text, require, required_text, respond, scalar_text};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{Choice, Kind, Message, Status, Webhook, crypto};

const URL_LENGTH_MAX: usize = 2_048;
const FILE_BYTES_MAX: usize = 25 << 20;
const WEBHOOK_FIELDS: [&str; 11] = [
    "messages",
    "messaging_postbacks",
    "messaging_referrals",
    "messaging_referral",
    "messaging_seen",
    "message_deliveries",
    "message_reads",
    "message_reactions",
    "message_echoes",
    "message_edits",
    "message_edit",
];

pub(super) struct Messenger {
    kind: Kind,
    object: &'static str,
    account_key: &'static str,
    account: &'static str,
}

pub(super) static MESSENGER: Messenger =
    Messenger { kind: Kind::Messenger, object: "page", account_key: "page_id", account: "106000000000000" };
pub(super) static INSTAGRAM: Messenger = Messenger {
    kind: Kind::Instagram,
    object: "instagram",
    account_key: "account_id",
    account: "17841400000000000",
};

impl Provider for Messenger {
    fn settings_toml(&self, api_url: &str) -> String {
        format!("{} = \"{}\"\n{}", self.account_key, self.account, meta::settings_toml(api_url))
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("{}{number:010}", if self.is_instagram() { 570_000 } else { 560_000 })]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("m_{}", crypto::base64url(format!("simulated/{serial}")))
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let (field, mut content) = match input {
            Input::Text { text, quoted: None } => ("message", json!({"text": text})),
            Input::Text { text, quoted: Some(quoted) } => {
                ("message", json!({"text": text, "reply_to": {"mid": quoted.id}}))
            }
            Input::File { file, caption, voice } => {
                let kind = if *voice { "audio" } else { media_class(file, "file") };
                let url = format!("{}/cdn/{}?oh=signature", event.api_url, file.id);
                let mut message = json!({"attachments": [{"type": kind, "payload": {"url": url}}]});
                if !caption.is_empty() {
                    message["text"] = json!(caption);
                }
                ("message", message)
            }
            Input::Location { latitude, longitude, name } if !self.is_instagram() => {
                let payload = json!({"coordinates": {"lat": latitude, "long": longitude}});
                ("message", json!({"attachments": [{"type": "location", "title": name, "payload": payload}]}))
            }
            Input::Reaction { message, emoji: "" } => {
                ("reaction", json!({"mid": message.id, "action": "unreact"}))
            }
            Input::Reaction { message, emoji } => (
                "reaction",
                json!({"mid": message.id, "action": "react", "reaction": "other", "emoji": emoji}),
            ),
            Input::Edit { message, text } if !self.is_instagram() => {
                ("message_edit", json!({"mid": message.id, "text": text, "num_edit": message.edits + 1}))
            }
            Input::Delete { message } => ("message", json!({"mid": message.id, "is_deleted": true})),
            Input::Tap { message, choice } if message.request["message"]["quick_replies"].is_array() => {
                ("message", json!({"text": choice.title, "quick_reply": {"payload": choice.payload}}))
            }
            Input::Tap { choice, .. } => {
                ("postback", json!({"title": choice.title, "payload": choice.payload}))
            }
            Input::Unknown => ("message", json!({"attachments": [{"type": "hologram", "payload": {}}]})),
            Input::Echo { text } => ("message", json!({"is_echo": true, "text": text})),
            Input::Location { .. } | Input::Edit { .. } | Input::Typing | Input::OptOut => return None,
        };
        if content.get("mid").is_none() {
            content["mid"] = json!(event.id);
        }
        Some(self.envelope(event.thread, event.unix_ms, field, content))
    }

    fn receipt_webhook(
        &self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
    ) -> Option<String> {
        let (field, content) = match (stage.ok()?, self.is_instagram()) {
            (Status::Sent, _) => ("message", self.echo(message)),
            (Status::Delivered, false) => {
                ("delivery", json!({"mids": [message.id], "watermark": message.time}))
            }
            (Status::Read, false) => ("read", json!({"watermark": now_ms()})),
            (Status::Read, true) => ("read", json!({"mid": message.id})),
            (Status::Delivered, true) | (Status::Failed, _) => return None,
        };
        Some(self.envelope(thread, now_ms(), field, content))
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        meta::sign(webhook)
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let path = meta::unversioned_path(request);
        if let ["cdn", id] = path[..] {
            return stored_file(world, id).map(ApiReply::Download);
        }
        meta::authenticate(request)?;
        if path == ["refresh_access_token"] && self.is_instagram() {
            return ok(json!({"access_token": request.query("access_token"), "expires_in": 5_184_000}));
        }
        let (node, edge) = path.split_first().ok_or(Failure::NotFound)?;
        if ![self.account, "me"].contains(node) {
            let thread = world.thread_at(self.kind, node).ok_or(Failure::NotFound)?;
            return ok(json!({"id": node, "name": thread.name()}));
        }
        match (request.method.as_str(), edge) {
            ("POST", ["messages"]) => self.send(world, request),
            ("POST", ["message_attachments"]) => {
                let upload = request.upload("filedata")?;
                ok(
                    json!({"attachment_id": world.store_file(&upload.name, &upload.mime, upload.data.clone()).id}),
                )
            }
            ("GET", []) => ok(
                json!({"id": self.account, "user_id": self.account, "name": "Demo shop", "username": "demo"}),
            ),
            ("GET", ["subscribed_apps"]) => {
                ok(json!({"data": [{"id": meta::APP_ID.to_string(), "subscribed_fields": WEBHOOK_FIELDS}]}))
            }
            ("POST", ["subscribed_apps"]) => ok(json!({"success": true})),
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response {
        respond(200, json!({"recipient_id": thread.address, "message_id": message.id}))
    }

    fn error(&self, failure: &Failure) -> Response {
        let (code, subcode) = match failure {
            Failure::Unauthorized => (190, Some(463)),
            Failure::NotFound | Failure::Invalid(_) => (100, None),
            Failure::Unreachable | Failure::OptedOut => (551, Some(1_545_041)),
            Failure::WindowClosed if self.is_instagram() => (10, Some(2_534_022)),
            Failure::WindowClosed | Failure::QuotaExceeded => (10, Some(2_018_278)),
            Failure::Throttled => (613, None),
            Failure::Unavailable => (2, None),
        };
        meta::error(failure, code, subcode)
    }
}

impl Messenger {
    fn is_instagram(&self) -> bool {
        self.kind == Kind::Instagram
    }

    fn envelope(&self, thread: &Thread, time: i64, field: &str, content: Value) -> String {
        let customer = json!({"id": thread.address});
        let business = json!({"id": self.account});
        let (sender, recipient) =
            if content["is_echo"] == true { (business, customer) } else { (customer, business) };
        let event = json!({"sender": sender, "recipient": recipient, "timestamp": time, field: content});
        let entry = json!({"id": self.account, "time": now_ms(), "messaging": [event]});
        meta::encode(&json!({"object": self.object, "entry": [entry]}))
    }

    /// Instagram's echoes name neither the app nor the metadata.
    fn echo(&self, message: &Message) -> Value {
        let sent = &message.request["message"];
        let mut echo = json!({"mid": message.id, "is_echo": true});
        match sent.get("text") {
            Some(text) => echo["text"] = text.clone(),
            None => echo["attachments"] = json!([sent["attachment"]]),
        }
        if !self.is_instagram() {
            (echo["app_id"], echo["metadata"]) = (json!(meta::APP_ID), json!(scalar_text(&sent["metadata"])));
        }
        echo
    }

    fn send(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let params = &request.params;
        let sent = &request.params["message"];
        let thread = world
            .thread_at(self.kind, &scalar_text(&params["recipient"]["id"]))
            .ok_or(Failure::Unreachable)?;
        if let Some(action) = params["sender_action"].as_str() {
            require(sent.is_null(), "sender_action must be sent without a message")?;
            show_typing(thread, action == "typing_on");
            return ok(json!({"recipient_id": thread.address}));
        }
        let is_tagged = params["tag"] == "HUMAN_AGENT";
        let has_type = params["messaging_type"] == if is_tagged { "MESSAGE_TAG" } else { "RESPONSE" };
        require(
            has_type || self.is_instagram(),
            "messaging_type must be RESPONSE, or MESSAGE_TAG with a tag",
        )?;
        let mut submission = Submission::new(thread, request);
        if !thread.wrote_within(if is_tagged { 7 * 24 } else { 24 }) {
            submission.failure = Some(Failure::WindowClosed);
        }
        optional_text(sent, "/metadata", 1_000)?;
        submission.message.quoted = params["reply_to"]["mid"].as_str().map(str::to_owned);
        if sent.get("attachment").is_some() {
            require(sent.get("text").is_none(), "a message has either text or an attachment")?;
            read_attachment(world, request, &mut submission)?;
        } else {
            submission.message.add_line(required_text(sent, "/text", 2_000)?);
            require(
                !self.is_instagram() || submission.message.text.len() <= 1_000,
                "text exceeds 1,000 bytes",
            )?;
        }
        for reply in array_at(sent, "/quick_replies", 0..=13)? {
            require(reply["content_type"] == "text", "a quick reply's content_type must be text")?;
            submission.message.choices.push(read_choice(reply)?);
        }
        Ok(ApiReply::Send(submission))
    }
}

fn read_attachment(world: &mut World, request: &Request, submission: &mut Submission) -> Result<(), Failure> {
    let attachment = &request.params["message"]["attachment"];
    let kind = required_text(attachment, "/type", 16)?;
    let payload = &attachment["payload"];
    if kind == "template" {
        return read_template(payload, &mut submission.message);
    }
    require(["image", "audio", "video", "file"].contains(&kind), "the attachment's type is unknown")?;
    let file = if let Some(id) = payload.get("attachment_id") {
        stored_file(world, &scalar_text(id))?
    } else if let Ok(upload) = request.upload("filedata") {
        world.store_file(&upload.name, &upload.mime, upload.data.clone())
    } else {
        submission.linked_file =
            Some((required_text(payload, "/url", URL_LENGTH_MAX)?.to_owned(), String::new()));
        return Ok(());
    };
    require(file.data.len() <= FILE_BYTES_MAX, "the attachment exceeds 25 MB")?;
    submission.message.file = Some(file);
    Ok(())
}

fn read_template(payload: &Value, message: &mut Message) -> Result<(), Failure> {
    if payload["template_type"] == "button" {
        message.add_line(required_text(payload, "/text", 640)?);
        return read_buttons(array_at(payload, "/buttons", 1..=3)?, message);
    }
    require(payload["template_type"] == "generic", "template_type must be button or generic")?;
    for element in array_at(payload, "/elements", 1..=10)? {
        message.add_line(required_text(element, "/title", 80)?);
        message.add_line(optional_text(element, "/subtitle", 80)?);
        read_buttons(array_at(element, "/buttons", 0..=3)?, message)?;
    }
    Ok(())
}

fn read_buttons(buttons: &[Value], message: &mut Message) -> Result<(), Failure> {
    for button in buttons {
        if button["type"] == "web_url" {
            message.add_line(&format!(
                "{}: {}",
                required_text(button, "/title", 20)?,
                required_text(button, "/url", URL_LENGTH_MAX)?
            ));
        } else {
            require(button["type"] == "postback", "a button's type must be postback or web_url")?;
            message.choices.push(read_choice(button)?);
        }
    }
    Ok(())
}

fn read_choice(button: &Value) -> Result<Choice, Failure> {
    Ok(Choice::new(required_text(button, "/title", 20)?, required_text(button, "/payload", 1_000)?))
}
