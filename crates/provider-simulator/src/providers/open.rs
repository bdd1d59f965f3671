//! A middleware for the `open` channel, with Standard Webhooks signatures.

use axum::response::Response;
use serde_json::{Value, json};

use super::{
    ApiReply, DeliveryStage, Input, InputMeta, Provider, Submission, media_class, ok, show_typing,
    stored_file,
};
use crate::consumer::generic_error;
use crate::http::{Failure, Request, array_at, authorize, optional_text, require, required_text, respond};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{Choice, Kind, Message, Status, Webhook, crypto};

const TEXT_CHARS_MAX: usize = 4_000;

pub(super) struct Open;

impl Provider for Open {
    fn settings_toml(&self, api_url: &str) -> String {
        format!(
            "url = \"{api_url}/messages\"\nsecret = \"{}\"\nreceipts = true\n\
             content = [\"files\", \"quick_replies\", \"list\", \"cards\", \"time\", \"link\", \"typing\"]\n",
            crypto::standard_secret()
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("visitor-{number}")]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("m-{serial}")
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let content = |kind: &str, field: &str, item: Value| json!({"type": "Structured", "content": [{"contentType": kind, field: item}]});
        let notice = |item: Value| json!({"type": "Event", "events": [item]});
        let mut body = match input {
            Input::Text { text, quoted: None } => json!({"type": "Text", "text": text}),
            Input::Text { text, quoted: Some(quoted) } => {
                json!({"type": "Text", "text": text, "replyTo": quoted.id})
            }
            Input::File { file, caption, voice } => {
                let kind = match media_class(file, "") {
                    _ if *voice => "Voice",
                    "image" => "Image",
                    "audio" => "Audio",
                    "video" => "Video",
                    _ => "File",
                };
                let url = format!("{}/files/{}", event.api_url, file.id);
                let attachment =
                    json!({"url": url, "mime": file.mime, "filename": file.name, "mediaType": kind});
                json!({"type": "Text", "text": caption, "content": [{"contentType": "Attachment", "attachment": attachment}]})
            }
            Input::Location { latitude, longitude, name } => content(
                "Location",
                "location",
                json!({"latitude": latitude, "longitude": longitude, "text": name}),
            ),
            Input::Reaction { message, emoji } => {
                content("Reaction", "reaction", json!({"messageId": message.id, "emoji": emoji}))
            }
            Input::Tap { choice, .. } => content(
                "ButtonResponse",
                "buttonResponse",
                json!({"payload": choice.payload, "text": choice.title}),
            ),
            Input::Unknown => content("Hologram", "hologram", json!({})),
            Input::Edit { message, text } => {
                notice(json!({"eventType": "Edit", "edit": {"messageId": message.id, "text": text}}))
            }
            Input::Delete { message } => {
                notice(json!({"eventType": "Delete", "delete": {"messageId": message.id}}))
            }
            Input::Typing => notice(json!({"eventType": "Typing", "typing": {"type": "On"}})),
            Input::OptOut => notice(json!({"eventType": "OptOut"})),
            Input::Echo { text } => json!({"type": "Text", "text": text, "direction": "Outbound"}),
        };
        let side = if matches!(input, Input::Echo { .. }) { "to" } else { "from" };
        let time = jiff::Timestamp::from_millisecond(event.unix_ms).ok()?.to_string();
        let customer = json!({"id": event.thread.address, "nickname": event.thread.name()});
        body["channel"] = json!({"messageId": event.id, "time": time, side: customer});
        Some(body.to_string())
    }

    fn receipt_webhook(
        &self,
        thread: &Thread,
        message: &Message,
        stage: DeliveryStage<'_>,
    ) -> Option<String> {
        let status = match stage {
            Ok(Status::Sent) => return None,
            Ok(Status::Delivered) => "Delivered",
            Ok(Status::Read) => "Read",
            Ok(Status::Failed) | Err(_) => "Failed",
        };
        let reasons = Vec::from_iter(stage.err().map(|_| json!({"code": "RecipientUnreachable"})));
        let channel = json!({"to": {"id": thread.address}});
        let receipt = json!({"type": "Receipt", "id": message.id, "status": status, "channel": channel, "reasons": reasons});
        Some(receipt.to_string())
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        let key = webhook.signing_key(crypto::STANDARD_WEBHOOKS_KEY);
        let timestamp = (now_ms() / 1_000).to_string();
        let signature =
            crypto::standard_signature(&key, &webhook.message_id, &timestamp, webhook.body.as_bytes());
        let mut signed = webhook.json_with_header("webhook-signature", signature);
        signed.headers.extend([("webhook-id", webhook.message_id.clone()), ("webhook-timestamp", timestamp)]);
        signed
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        match (request.method.as_str(), &request.segments()[..]) {
            ("POST", ["messages"]) => send(world, request),
            ("GET", ["files", id]) => stored_file(world, id).map(ApiReply::Download),
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, _: &Thread, message: &Message) -> Response {
        respond(200, json!({"messageId": message.id}))
    }

    fn error(&self, failure: &Failure) -> Response {
        generic_error(failure)
    }

    fn fails_in_receipt(&self, failure: &Failure) -> bool {
        *failure == Failure::Unreachable
    }
}

fn send(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    authorize(crypto::has_standard_signature(request))?;
    let params = &request.params;
    let thread = world.thread_at(Kind::Open, optional_text(params, "/channel/to/id", 256)?);
    if params["type"] == "Event" {
        if let Some(thread) = thread {
            show_typing(thread, params["events"][0]["typing"]["type"] == "On");
        }
        return ok(json!({}));
    }
    let thread = thread.ok_or(Failure::Unreachable)?;
    require(params["id"] == request.header("webhook-id"), "id must equal the webhook-id header")?;
    if let Some(known) = thread.messages.iter().rfind(|message| message.request["id"] == params["id"]) {
        return Ok(ApiReply::Respond(respond(409, json!({"messageId": known.id}))));
    }
    let mut submission = Submission::new(thread, request);
    submission.message.add_line(optional_text(params, "/text", TEXT_CHARS_MAX)?);
    submission.message.quoted = params["replyTo"].as_str().map(str::to_owned);
    for item in array_at(params, "/content", 0..=100)? {
        read_item(item, &mut submission)?;
    }
    Ok(ApiReply::Send(submission))
}

fn read_item(item: &Value, submission: &mut Submission) -> Result<(), Failure> {
    let message = &mut submission.message;
    match required_text(item, "/contentType", 32)? {
        "Attachment" => {
            let url = required_text(item, "/attachment/url", TEXT_CHARS_MAX)?;
            let name = optional_text(item, "/attachment/filename", TEXT_CHARS_MAX)?;
            submission.linked_file = Some((url.to_owned(), name.to_owned()));
        }
        "QuickReply" => message.choices.push(read_choice(&item["quickReply"], "/text")?),
        "ListPicker" => {
            for section in array_at(item, "/listPicker/sections", 1..=100)? {
                add_choices(array_at(section, "/items", 1..=100)?, message)?;
            }
        }
        "DatePicker" => add_choices(array_at(item, "/datePicker/availableTimes", 1..=100)?, message)?,
        "Card" => read_card(&item["card"], message)?,
        "Carousel" => {
            for card in array_at(item, "/carousel/cards", 1..=100)? {
                read_card(card, message)?;
            }
        }
        _ => return Err(Failure::Invalid("contentType is not one that the channel declares".into())),
    }
    Ok(())
}

fn read_choice(item: &Value, title: &str) -> Result<Choice, Failure> {
    Ok(Choice::new(
        required_text(item, title, TEXT_CHARS_MAX)?,
        required_text(item, "/payload", TEXT_CHARS_MAX)?,
    ))
}

fn add_choices(items: &[Value], message: &mut Message) -> Result<(), Failure> {
    for item in items {
        message.choices.push(read_choice(item, "/title")?);
    }
    Ok(())
}

fn read_card(card: &Value, message: &mut Message) -> Result<(), Failure> {
    message.add_line(optional_text(card, "/title", TEXT_CHARS_MAX)?);
    message.add_line(optional_text(card, "/description", TEXT_CHARS_MAX)?);
    for action in array_at(card, "/actions", 0..=100)? {
        if action["type"] == "Link" {
            message.add_line(&format!(
                "{}: {}",
                required_text(action, "/text", TEXT_CHARS_MAX)?,
                required_text(action, "/url", TEXT_CHARS_MAX)?
            ));
        } else {
            message.choices.push(read_choice(action, "/text")?);
        }
    }
    Ok(())
}
