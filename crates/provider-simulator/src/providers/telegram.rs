//! The Telegram Bot API.

use axum::response::Response;
use serde_json::{Value, json};

use super::{ApiReply, Input, InputMeta, Provider, Submission, media_class, ok, show_typing, stored_file};
use crate::http::{
    Failure, Request, array_at, authorize, optional_text, require, required_text, respond, scalar_text,
    with_header,
};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World};
use crate::{Choice, File, Kind, Message, Webhook, crypto};

const BOT_ID: u64 = 7_000_000_001;
const TOKEN: &str = "7000000001:simulated-bot-token";
const DOWNLOAD_BYTES_MAX: usize = 20 << 20;

pub(super) struct Telegram;

impl Provider for Telegram {
    fn settings_toml(&self, api_url: &str) -> String {
        format!("api_url = \"{api_url}\"\ntoken = \"{TOKEN}\"\n")
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![chat_id(number).to_string()]
    }

    fn message_id(&self, _: u64, position: u64) -> String {
        position.to_string()
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let thread = event.thread;
        let date = event.unix_ms / 1_000;
        let user = user(thread);
        let chat = chat(thread);
        let mut message = json!({"message_id": parse_id(event.id), "from": user, "chat": chat, "date": date});
        let update = |field: &str, content: Value| {
            Some(json!({"update_id": event.serial % 2_000_000_000, field: content}).to_string())
        };
        match input {
            Input::Text { text, quoted } => {
                message["text"] = json!(text);
                if let Some(quoted) = quoted {
                    message["reply_to_message"] = message_json(thread, quoted);
                }
            }
            Input::File { file, caption, voice } => attach(&mut message, file, caption, *voice),
            Input::Location { latitude, longitude, name } => {
                message["location"] = json!({"latitude": latitude, "longitude": longitude});
                message["venue"] = json!({"location": message["location"], "title": name, "address": ""});
            }
            Input::Unknown => message["hologram"] = json!({"file_id": "1"}),
            Input::Edit { message, text } => {
                let mut edited = message_json(thread, message);
                (edited["text"], edited["edit_date"]) = (json!(text), json!(date));
                return update("edited_message", edited);
            }
            Input::Reaction { message, emoji } => {
                let reactions = |emoji: &str| {
                    Vec::from_iter((!emoji.is_empty()).then(|| json!({"type": "emoji", "emoji": emoji})))
                };
                let old = reactions(message.reaction.as_deref().unwrap_or_default());
                return update(
                    "message_reaction",
                    json!({
                        "chat": chat, "message_id": parse_id(&message.id), "user": user, "date": date,
                        "old_reaction": old, "new_reaction": reactions(emoji),
                    }),
                );
            }
            Input::Tap { message, choice } => {
                return update(
                    "callback_query",
                    json!({
                        "id": event.serial.to_string(), "from": user, "message": message_json(thread, message),
                        "chat_instance": thread.address, "data": choice.payload,
                    }),
                );
            }
            Input::OptOut => {
                return update(
                    "my_chat_member",
                    json!({
                        "chat": chat, "from": user, "date": date,
                        "old_chat_member": {"user": bot(), "status": "member"},
                        "new_chat_member": {"user": bot(), "status": "kicked", "until_date": 0},
                    }),
                );
            }
            Input::Delete { .. } | Input::Typing | Input::Echo { .. } => return None,
        }
        update("message", message)
    }

    fn sign(&self, world: &World, webhook: &Webhook) -> SignedWebhook {
        let secret =
            world.telegram_webhook.as_ref().map_or_else(default_secret, |(secret, _)| secret.clone());
        let secret = String::from_utf8_lossy(&webhook.signing_key(secret)).into_owned();
        webhook.json_with_header("x-telegram-bot-api-secret-token", secret)
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let is_bot = |segment: &str| segment.replace("%3A", ":").strip_prefix("bot") == Some(TOKEN);
        match request.segments()[..] {
            ["file", bot, "documents", id] => {
                authorize(is_bot(bot))?;
                stored_file(world, id).map(ApiReply::Download)
            }
            [bot, method] => {
                authorize(is_bot(bot))?;
                call_method(world, method, request)
            }
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, thread: &Thread, message: &Message) -> Response {
        respond(200, json!({"ok": true, "result": message_json(thread, message)}))
    }

    fn error(&self, failure: &Failure) -> Response {
        let (status, description) = match failure {
            Failure::Unauthorized => (401, "Unauthorized".to_owned()),
            Failure::NotFound => (404, "Not Found".to_owned()),
            Failure::Unreachable => (400, "Bad Request: chat not found".to_owned()),
            Failure::OptedOut => (403, "Forbidden: bot was blocked by the user".to_owned()),
            Failure::Throttled => (429, "Too Many Requests: retry after 1".to_owned()),
            Failure::Unavailable => (502, "Bad Gateway".to_owned()),
            other => (400, format!("Bad Request: {}", other.detail())),
        };
        let mut body = json!({"ok": false, "error_code": status, "description": description});
        if *failure != Failure::Throttled {
            return respond(status, body);
        }
        body["parameters"] = json!({"retry_after": 1});
        with_header(respond(status, body), "retry-after", "1")
    }
}

/// The secret that Holdfast registers for this token, so that a test needs no `setWebhook` call.
fn default_secret() -> String {
    crypto::hex(crypto::hmac_sha256(TOKEN.as_bytes(), "holdfast webhook secret"))
}

fn chat_id(number: u32) -> u64 {
    5_000_000_000 + u64::from(number)
}

fn parse_id(id: &str) -> u64 {
    id.parse().unwrap_or_default()
}

fn bot() -> Value {
    json!({"id": BOT_ID, "is_bot": true, "first_name": "Demo shop", "username": "demo_shop_bot"})
}

fn user(thread: &Thread) -> Value {
    json!({"id": chat_id(thread.number), "is_bot": false, "first_name": thread.name(), "language_code": "en"})
}

fn chat(thread: &Thread) -> Value {
    json!({"id": chat_id(thread.number), "first_name": thread.name(), "type": "private"})
}

fn message_json(thread: &Thread, message: &Message) -> Value {
    let from = if message.from_business { bot() } else { user(thread) };
    let mut described = json!({
        "message_id": parse_id(&message.id), "from": from, "chat": chat(thread), "date": message.time / 1_000,
        "text": message.text,
    });
    if let Some(markup) = message.request.get("reply_markup") {
        described["reply_markup"] = markup.clone();
    }
    described
}

fn attach(message: &mut Value, file: &File, caption: &str, voice: bool) {
    let mut media = json!({"file_id": file.id, "file_unique_id": file.id, "file_size": file.data.len()});
    if media_class(file, "document") == "image" {
        (media["width"], media["height"]) = (json!(800), json!(600));
        // Only the largest size can be downloaded, so an adapter that picks the thumbnail fails.
        let thumbnail =
            json!({"file_id": "0", "file_unique_id": "0", "file_size": 1, "width": 90, "height": 68});
        message["photo"] = json!([thumbnail, media]);
    } else if voice {
        (media["mime_type"], media["duration"]) = (json!(file.mime), json!(1));
        message["voice"] = media;
    } else {
        (media["mime_type"], media["file_name"]) = (json!(file.mime), json!(file.name));
        message["document"] = media;
    }
    if !caption.is_empty() {
        message["caption"] = json!(caption);
    }
}

fn call_method(world: &mut World, method: &str, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    let result = match method {
        "getMe" => bot(),
        "setWebhook" => {
            let secret = required_text(params, "/secret_token", 256)?;
            let url = required_text(params, "/url", 2_048)?;
            let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"_-".contains(&byte);
            require(secret.bytes().all(is_allowed), "secret token contains unallowed characters")?;
            world.telegram_webhook =
                Some((secret.to_owned(), json!({"url": url, "allowed_updates": params["allowed_updates"]})));
            json!(true)
        }
        "getWebhookInfo" => {
            let mut info =
                world.telegram_webhook.clone().map_or_else(|| json!({"url": ""}), |(_, info)| info);
            (info["has_custom_certificate"], info["pending_update_count"]) = (json!(false), json!(0));
            info
        }
        "getFile" => {
            let file = stored_file(world, params["file_id"].as_str().unwrap_or(request.query("file_id")))?;
            require(file.data.len() <= DOWNLOAD_BYTES_MAX, "file is too big")?;
            let path = format!("documents/{}", file.id);
            json!({"file_id": file.id, "file_unique_id": file.id, "file_size": file.data.len(), "file_path": path})
        }
        "sendChatAction" => {
            show_typing(recipient(world, params)?, true);
            json!(true)
        }
        "answerCallbackQuery" => json!(true),
        "sendMessage" | "sendPhoto" | "sendDocument" | "sendAudio" | "sendVideo" | "sendVoice"
        | "sendAnimation" => {
            return send(world, &method["send".len()..].to_lowercase(), request);
        }
        _ => return Err(Failure::NotFound),
    };
    ok(json!({"ok": true, "result": result}))
}

fn recipient<'a>(world: &'a mut World, params: &Value) -> Result<&'a mut Thread, Failure> {
    let thread = world.thread_at(Kind::Telegram, &scalar_text(&params["chat_id"]));
    thread.filter(|thread| thread.last_inbound_at.is_some()).ok_or(Failure::Unreachable)
}

/// `field` is `message`, or the name of the file's parameter.
fn send(world: &mut World, field: &str, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    let mut submission = Submission::new(recipient(world, params)?, request);
    let message = &mut submission.message;
    message.quoted = params.pointer("/reply_parameters/message_id").map(scalar_text);
    if field == "message" {
        message.add_line(required_text(params, "/text", 4_096)?);
    } else {
        message.add_line(optional_text(params, "/caption", 1_024)?);
    }
    for row in array_at(params, "/reply_markup/inline_keyboard", 0..=100)? {
        for button in array_at(row, "", 1..=8)? {
            read_button(button, message)?;
        }
    }
    if let Ok(upload) = request.upload(field) {
        require(upload.data.len() <= if field == "photo" { 10 << 20 } else { 50 << 20 }, "file is too big")?;
        message.file = Some(world.store_file(&upload.name, &upload.mime, upload.data.clone()));
    } else if field != "message" {
        submission.linked_file =
            Some((required_text(params, &format!("/{field}"), 2_048)?.to_owned(), String::new()));
    }
    Ok(ApiReply::Send(submission))
}

fn read_button(button: &Value, message: &mut Message) -> Result<(), Failure> {
    let title = required_text(button, "/text", 256)?;
    if let Some(url) = button["url"].as_str() {
        message.add_line(&format!("{title}: {url}"));
        return Ok(());
    }
    let data = required_text(button, "/callback_data", 64)?;
    message.choices.push(Choice::new(title, data));
    require(data.len() <= 64, "BUTTON_DATA_INVALID")
}
