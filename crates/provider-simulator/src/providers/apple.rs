//! Apple Messages for Business: the gateway, and its store of encrypted attachments.

use std::io::Write as _;

use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use super::{ApiReply, Input, InputMeta, Provider, Submission, ok, show_typing, stored_file};
use crate::http::{
    Failure, Request, array_at, authorize, optional_text, require, required_text, respond, scalar_text,
};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{Choice, File, Kind, Message, Webhook, crypto};

const MSP_ID: &str = "5a000000-0000-4000-8000-000000000001";
const BUSINESS_ID: &str = "b1000000-0000-4000-8000-000000000001";
const SECRET: &[u8] = b"simulated-apple-messages-secret!";
const EXTENSION_BUNDLE_ID: &str = "com.apple.messages.MSMessageExtensionBalloonPlugin:0000000000:\
                   com.apple.icloud.apps.messages.business.extension";
const OWNER: &str = "simulated-owner";
const ATTACHMENT_PLACEHOLDER: char = '\u{fffc}';
/// Apple documents no limit for texts.
const TEXT_CHARS_MAX: usize = 100_000;

pub(super) struct Apple;

impl Provider for Apple {
    fn settings_toml(&self, api_url: &str) -> String {
        let secret = crypto::base64(SECRET);
        format!(
            "api_url = \"{api_url}\"\nmsp_id = \"{MSP_ID}\"\nbusiness_id = \"{BUSINESS_ID}\"\nsecret = \"{secret}\"\n"
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("urn:mbid:AQAAY/simulated+{number}=")]
    }

    fn message_id(&self, serial: u64, _: u64) -> String {
        format!("{:08x}-0000-4000-8000-{:012x}", serial >> 48, serial & 0xffff_ffff_ffff)
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let mut message = match input {
            Input::Text { text, .. } => json!({"type": "text", "body": text}),
            Input::File { file, caption, .. } => {
                let attachment = json!({
                    "name": file.name, "mimeType": file.mime, "size": file.data.len(), "owner": OWNER,
                    "url": format!("{}/mmcs/{}", event.api_url, file.id), "signature": crypto::hex(&file.id),
                    "key": format!("00{}", crypto::hex(crypto::sha256(&file.id))),
                });
                json!({"type": "text", "body": format!("{ATTACHMENT_PLACEHOLDER}{caption}"), "attachments": [attachment]})
            }
            Input::Reaction { message, emoji } => {
                json!({"type": "text", "body": format!("Reacted {emoji} to “{}”", message.text)})
            }
            Input::Tap { message, choice } => {
                json!({"type": "interactive", "interactiveData": {"bid": EXTENSION_BUNDLE_ID, "data": choice_reply(message, choice)}})
            }
            Input::Typing => json!({"type": "typing_start"}),
            Input::Unknown => json!({"type": "hologram"}),
            Input::OptOut => json!({"type": "close"}),
            Input::Location { .. } | Input::Edit { .. } | Input::Delete { .. } | Input::Echo { .. } => {
                return None;
            }
        };
        (message["v"], message["id"], message["locale"]) = (json!(1), json!(event.id), json!("en_US"));
        (message["sourceId"], message["destinationId"]) = (json!(event.thread.address), json!(BUSINESS_ID));
        Some(message.to_string())
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        let parts = [json!({"alg": "HS256", "typ": "JWT"}), json!({"aud": MSP_ID, "iat": now_ms() / 1_000})];
        let signed = parts.map(|part| crypto::base64url(part.to_string())).join(".");
        let signature = crypto::base64url(crypto::hmac_sha256(&webhook.signing_key(SECRET), &signed));
        let message: Value = serde_json::from_str(&webhook.body).unwrap_or_default();
        let mut request = webhook.json_with_header("authorization", format!("Bearer {signed}.{signature}"));
        request.headers.extend([
            ("id", webhook.message_id.clone()),
            ("source-id", scalar_text(&message["sourceId"])),
            ("destination-id", BUSINESS_ID.to_owned()),
            ("capability-list", "AUTH2,FORM,LIST,QUICK,TIME".to_owned()),
            ("device-agent", "iPhone OS".to_owned()),
            ("content-encoding", "gzip".to_owned()),
        ]);
        let mut gzip = GzEncoder::new(Vec::new(), flate2::Compression::fast());
        let body = gzip.write_all(&request.body).and_then(|()| gzip.finish()).expect("memory is writable");
        SignedWebhook { body, ..request }
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let segments = request.segments();
        let api_url = world.api_url(Kind::Apple);
        let path = segments.strip_prefix(&["v1"]).unwrap_or(&segments);
        if path.first() != Some(&"content") {
            authenticate(request)?;
        }
        match (request.method.as_str(), path) {
            ("POST", ["message"]) => send(world, request),
            ("GET", ["preUpload"]) => {
                let has_size =
                    ["size", "mmcs-size"].iter().any(|name| request.header(name).parse::<u64>().is_ok());
                require(has_size, "the size header is required")?;
                let id = world.store_file("", "", Bytes::new()).id;
                let upload = format!("{api_url}/content/{id}");
                let url = format!("{api_url}/mmcs/{id}");
                ok(json!({"upload-url": upload, "mmcs-url": url, "mmcs-owner": OWNER}))
            }
            ("POST", ["content", id]) => {
                world.file(id).ok_or(Failure::NotFound)?.data = request.body.clone();
                ok(json!({"singleFile": {"fileChecksum": crypto::base64(id), "size": request.body.len()}}))
            }
            ("GET", ["preDownload"]) => {
                let id = find_attachment(
                    world,
                    request.header("url"),
                    request.header("owner"),
                    request.header("signature"),
                )?
                .id;
                ok(json!({"download-url": format!("{api_url}/content/{id}")}))
            }
            ("GET", ["content", id]) => {
                let data = crypto::aes_ctr(&crypto::sha256(id), &stored_file(world, id)?.data)
                    .ok_or(Failure::Unavailable)?;
                Ok(ApiReply::Download(File {
                    mime: "application/octet-stream".into(),
                    data: data.into(),
                    ..File::default()
                }))
            }
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, _: &Thread, _: &Message) -> Response {
        ().into_response()
    }

    fn error(&self, failure: &Failure) -> Response {
        let status = match failure {
            Failure::Unauthorized => 403,
            Failure::NotFound | Failure::Unreachable => 404,
            Failure::OptedOut => 410,
            Failure::Throttled => 429,
            Failure::Unavailable => 500,
            Failure::Invalid(_) | Failure::WindowClosed | Failure::QuotaExceeded => 400,
        };
        respond(status, json!(failure.detail()))
    }
}

fn authenticate(request: &Request) -> Result<(), Failure> {
    let verify = |signed: &[u8], signature: &[u8]| crypto::hmac_sha256(SECRET, signed) == signature;
    let (_, claims) = crypto::verified_jwt(request.bearer(), "HS256", verify).ok_or(Failure::Unauthorized)?;
    authorize(claims["iss"] == MSP_ID && crypto::is_recent(claims["iat"].as_i64(), 3_600))?;
    require(request.header("source-id") == BUSINESS_ID, "source-id must be the business")
}

/// The file that an attachment's URL, owner and Base64 signature name.
fn find_attachment(world: &mut World, url: &str, owner: &str, signature: &str) -> Result<File, Failure> {
    let file = stored_file(world, url.rsplit('/').next().unwrap_or_default())?;
    require(owner == OWNER && signature == crypto::base64(&file.id), "the owner or signature is wrong")?;
    Ok(file)
}

/// The data that was sent, reduced to the chosen item.
fn choice_reply(message: &Message, choice: &Choice) -> Value {
    let mut data = message.request["interactiveData"]["data"].clone();
    let index = message.choices.iter().position(|own| own == choice).unwrap_or_default();
    let item = json!({"identifier": choice.payload, "title": choice.title, "order": index});
    if let Some(quick_reply) = data.get_mut("quick-reply") {
        (quick_reply["selectedIndex"], quick_reply["selectedIdentifier"]) =
            (json!(index), json!(choice.payload));
    } else if let Some(picker) = data.get_mut("listPicker") {
        picker["sections"] = json!([{"title": "Selected", "items": [item]}]);
    } else {
        data["event"]["timeslots"] = json!([data["event"]["timeslots"][index]]);
    }
    data["replyMessage"] = json!({"title": choice.title});
    data
}

fn send(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    let id = required_text(params, "/id", 36)?;
    let destination = required_text(params, "/destinationId", 512)?;
    require(id.split('-').map(str::len).eq([8, 4, 4, 4, 12]), "id must be a UUID")?;
    require(params["v"] == 1 && params["sourceId"] == BUSINESS_ID, "v must be 1, and sourceId the business")?;
    let agree = request.header("id") == id && request.header("destination-id") == destination;
    require(agree, "the headers id and destination-id must repeat the body")?;
    let thread = world.thread_at(Kind::Apple, destination).filter(|thread| thread.last_inbound_at.is_some());
    let thread = thread.ok_or(Failure::Unreachable)?;
    let mut submission = Submission::new(thread, request);
    let message = &mut submission.message;
    match required_text(params, "/type", 32)? {
        kind @ ("typing_start" | "typing_end") => {
            show_typing(thread, kind == "typing_start");
            return Ok(ApiReply::Respond(().into_response()));
        }
        "text" => {
            let body = required_text(params, "/body", TEXT_CHARS_MAX)?;
            let attachments = array_at(params, "/attachments", 0..=1)?;
            require(
                body.matches(ATTACHMENT_PLACEHOLDER).count() == attachments.len(),
                "body needs U+FFFC per attachment",
            )?;
            message.add_line(body.replace(ATTACHMENT_PLACEHOLDER, "").trim());
            message.file = attachments.first().map(|attachment| decrypt(world, attachment)).transpose()?;
        }
        "interactive" => read_interactive(&params["interactiveData"], message)?,
        "richLink" => {
            require(params["richLinkData"]["assets"]["image"].is_object(), "a rich link requires an image")?;
            message.add_line(required_text(params, "/richLinkData/title", TEXT_CHARS_MAX)?);
            message.add_line(required_text(params, "/richLinkData/url", TEXT_CHARS_MAX)?);
        }
        _ => return Err(Failure::Invalid("type is unknown".into())),
    }
    Ok(ApiReply::Send(submission))
}

fn decrypt(world: &mut World, attachment: &Value) -> Result<File, Failure> {
    let field = |pointer: &str| required_text(attachment, pointer, 2_048);
    let file = find_attachment(world, field("/url")?, field("/owner")?, field("/signature-base64")?)?;
    require(
        scalar_text(&attachment["size"]) == file.data.len().to_string(),
        "size must be that of the upload",
    )?;
    let key = field("/key")?.strip_prefix("00").and_then(crypto::from_hex);
    let data = key.and_then(|key| crypto::aes_ctr(&key, &file.data));
    let data = data.ok_or_else(|| Failure::Invalid("key must be 00 and 32 bytes in hex".into()))?;
    Ok(world.store_file(field("/name")?, field("/mimeType")?, data.into()))
}

fn read_interactive(interactive: &Value, message: &mut Message) -> Result<(), Failure> {
    let data = &interactive["data"];
    require(interactive["bid"] == EXTENSION_BUNDLE_ID, "bid must be that of the business extension")?;
    required_text(data, "/version", 8)?;
    required_text(data, "/requestIdentifier", 256)?;
    let choice = |item: &Value, title: &str| -> Result<Choice, Failure> {
        Ok(Choice::new(required_text(item, title, 512)?, required_text(item, "/identifier", 256)?))
    };
    if data.get("quick-reply").is_some() {
        // The summary appears only after the answer, so the question needs a message of its own.
        required_text(data, "/quick-reply/summaryText", TEXT_CHARS_MAX)?;
        for item in array_at(data, "/quick-reply/items", 2..=5)? {
            message.choices.push(choice(item, "/title")?);
        }
        return Ok(());
    }
    message.add_line(required_text(interactive, "/receivedMessage/title", 512)?);
    message.add_line(optional_text(interactive, "/receivedMessage/subtitle", 512)?);
    for section in array_at(data, "/listPicker/sections", 0..=100)? {
        for item in array_at(section, "/items", 1..=100)? {
            message.choices.push(choice(item, "/title")?);
        }
    }
    for slot in array_at(data, "/event/timeslots", 0..=100)? {
        message.choices.push(choice(slot, "/startTime")?);
    }
    require(!message.choices.is_empty() || data["dynamic"].is_object(), "data has no known content")
}
