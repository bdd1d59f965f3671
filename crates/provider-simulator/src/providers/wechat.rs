//! A WeChat service account in secure mode.

use axum::response::Response;
use serde_json::{Value, json};

use super::{ApiReply, Input, InputMeta, Provider, Submission, media_class, ok, show_typing, stored_file};
use crate::http::{
    Failure, Request, array_at, authorize, optional_text, require, required_text, respond, scalar_text,
};
use crate::webhook::SignedWebhook;
use crate::world::{Thread, World, now_ms};
use crate::{Choice, Kind, Message, Webhook, crypto};

const APP_ID: &str = "wx0000000000000001";
const ACCOUNT: &str = "gh_000000000001";
const APP_SECRET: &str = "simulated-wechat-app-secret";
const TOKEN: &str = "simulatedWechatToken";
const AES_KEY: &[u8; 32] = b"simulated-wechat-encoding-key-32";
const REPLY_QUOTA: u32 = 5;
const TEXT_BYTES_MAX: usize = 2_048;

pub(super) struct WeChat;

impl Provider for WeChat {
    fn settings_toml(&self, api_url: &str) -> String {
        format!(
            "api_url = \"{api_url}\"\napp_id = \"{APP_ID}\"\naccount_id = \"{ACCOUNT}\"\n\
             app_secret = \"{APP_SECRET}\"\ntoken = \"{TOKEN}\"\naes_key = \"{}\"\n",
            crypto::base64(AES_KEY).trim_end_matches('=')
        )
    }

    fn addresses(&self, number: u32) -> Vec<String> {
        vec![format!("oSimulated{number:018}")]
    }

    /// Above 2^53, which a parser must not read as a float.
    fn message_id(&self, serial: u64, _: u64) -> String {
        (24_000_000_000_000_000 + serial).to_string()
    }

    fn webhook_attempts_max(&self) -> u32 {
        4
    }

    fn inbound_webhook(&self, event: &InputMeta<'_>, input: &Input<'_>) -> Option<String> {
        let (kind, fields) = match input {
            Input::Text { text, .. } => ("text", element("Content", text)),
            Input::Tap { choice, .. } => {
                ("text", element("Content", &choice.title) + &element("bizmsgmenuid", &choice.payload))
            }
            Input::File { file, voice: true, .. } => {
                ("voice", element("MediaId", &file.id) + &element("Format", "amr"))
            }
            Input::File { file, .. } => {
                let kind = Some(media_class(file, "")).filter(|class| ["image", "video"].contains(class))?;
                (kind, element("MediaId", &file.id))
            }
            Input::Location { latitude, longitude, name } => {
                let place =
                    format!("<Location_X>{latitude}</Location_X><Location_Y>{longitude}</Location_Y>");
                ("location", place + "<Scale>15</Scale>" + &element("Label", name))
            }
            Input::Unknown => ("hologram", String::new()),
            Input::OptOut => ("event", element("Event", "unsubscribe")),
            _ => return None,
        };
        let id = if kind == "event" { String::new() } else { format!("<MsgId>{}</MsgId>", event.id) };
        let parties = element("ToUserName", ACCOUNT) + &element("FromUserName", &event.thread.address);
        let time = event.unix_ms / 1_000;
        let kind = element("MsgType", kind);
        Some(format!("<xml>{parties}\n<CreateTime>{time}</CreateTime>\n{kind}\n{fields}\n{id}\n</xml>"))
    }

    fn sign(&self, _: &World, webhook: &Webhook) -> SignedWebhook {
        let token = String::from_utf8_lossy(&webhook.signing_key(TOKEN)).into_owned();
        let timestamp = (now_ms() / 1_000).to_string();
        let nonce = (now_ms() % 1_000_000_007).to_string();
        let encrypted = crypto::base64(encrypt(&webhook.body));
        let signature = |extra: &str| {
            let mut parts = [token.as_str(), &timestamp, &nonce, extra];
            parts.sort_unstable();
            crypto::hex(crypto::sha1(parts.concat()))
        };
        let query = format!(
            "?signature={}&timestamp={timestamp}&nonce={nonce}&encrypt_type=aes&msg_signature={}",
            signature(""),
            signature(&encrypted)
        );
        let body = format!("<xml>{}{}</xml>", element("ToUserName", ACCOUNT), element("Encrypt", &encrypted));
        SignedWebhook {
            query,
            headers: vec![("content-type", "text/xml".to_owned())],
            body: body.into_bytes(),
        }
    }

    fn handle_api(&self, world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
        let params = &request.params;
        let path = request.path.join("/");
        if path == "cgi-bin/stable_token" {
            authorize(params["appid"] == APP_ID && params["secret"] == APP_SECRET)?;
            require(params["grant_type"] == "client_credential", "grant_type must be client_credential")?;
            return ok(json!({"access_token": world.access_token(Kind::WeChat), "expires_in": 7_200}));
        }
        authorize(request.query("access_token") == world.access_token(Kind::WeChat))?;
        match (request.method.as_str(), path.as_str()) {
            ("POST", "cgi-bin/message/custom/send") => send(world, request),
            ("POST", "cgi-bin/message/custom/typing") => {
                show_typing(recipient(world, params)?, params["command"] == "Typing");
                ok(json!({"errcode": 0, "errmsg": "ok"}))
            }
            ("POST", "cgi-bin/media/upload") => {
                let upload = request.upload("media")?;
                let kind = request.query("type");
                require(["image", "voice", "video", "thumb"].contains(&kind), "invalid media type")?;
                require(
                    upload.data.len() <= if kind == "voice" { 2 << 20 } else { 10 << 20 },
                    "invalid media size",
                )?;
                let id = world.store_file(&upload.name, &upload.mime, upload.data.clone()).id;
                ok(json!({"type": kind, "media_id": id, "created_at": now_ms() / 1_000}))
            }
            ("GET", "cgi-bin/media/get") => {
                stored_file(world, request.query("media_id")).map(ApiReply::Download)
            }
            _ => Err(Failure::NotFound),
        }
    }

    fn accepted_response(&self, _: &Thread, _: &Message) -> Response {
        respond(200, json!({"errcode": 0, "errmsg": "ok"}))
    }

    /// Errors have the status 200 too.
    fn error(&self, failure: &Failure) -> Response {
        let code = match failure {
            Failure::Unauthorized => 42_001,
            Failure::NotFound => 40_066,
            Failure::Invalid(_) => 40_035,
            Failure::Unreachable => 40_003,
            Failure::OptedOut => 43_004,
            Failure::WindowClosed => 45_015,
            Failure::QuotaExceeded => 45_047,
            Failure::Throttled => 45_009,
            Failure::Unavailable => -1,
        };
        respond(200, json!({"errcode": code, "errmsg": failure.detail()}))
    }
}

fn element(name: &str, text: &str) -> String {
    format!("<{name}><![CDATA[{}]]></{name}>", text.replace("]]>", "]]]]><![CDATA[>"))
}

/// The padding fills blocks of 32 bytes, not AES's 16.
fn encrypt(xml: &str) -> Vec<u8> {
    let length = u32::try_from(xml.len()).unwrap_or(u32::MAX).to_be_bytes();
    let mut plain = [&crypto::sha256(xml)[..16], &length, xml.as_bytes(), APP_ID.as_bytes()].concat();
    let padding = 32 - plain.len() % 32;
    plain.resize(plain.len() + padding, padding as u8);
    crypto::aes_cbc(AES_KEY, std::array::from_fn(|index| AES_KEY[index]), plain).expect("whole blocks")
}

fn recipient<'a>(world: &'a mut World, params: &Value) -> Result<&'a mut Thread, Failure> {
    world.thread_at(Kind::WeChat, &scalar_text(&params["touser"])).ok_or(Failure::Unreachable)
}

fn send(world: &mut World, request: &Request) -> Result<ApiReply, Failure> {
    let params = &request.params;
    let thread = recipient(world, params)?;
    let mut submission = Submission::new(thread, request);
    if !thread.wrote_within(48) {
        submission.failure = Some(Failure::WindowClosed);
    } else if thread.replies_since_inbound >= REPLY_QUOTA {
        submission.failure = Some(Failure::QuotaExceeded);
    }
    let message = &mut submission.message;
    match required_text(params, "/msgtype", 32)? {
        "text" => message.add_line(required_text(params, "/text/content", TEXT_BYTES_MAX)?),
        kind @ ("image" | "voice" | "video") => {
            message.file = Some(stored_file(world, required_text(&params[kind], "/media_id", 128)?)?);
        }
        "msgmenu" => {
            message.add_line(optional_text(params, "/msgmenu/head_content", TEXT_BYTES_MAX)?);
            message.add_line(optional_text(params, "/msgmenu/tail_content", TEXT_BYTES_MAX)?);
            for item in array_at(params, "/msgmenu/list", 1..=50)? {
                message.choices.push(Choice::new(
                    required_text(item, "/content", TEXT_BYTES_MAX)?,
                    required_text(item, "/id", 200)?,
                ));
            }
        }
        "news" => {
            let article = &array_at(params, "/news/articles", 1..=1)?[0];
            for field in ["/title", "/description", "/url"] {
                message.add_line(optional_text(article, field, TEXT_BYTES_MAX)?);
            }
        }
        _ => return Err(Failure::Invalid("invalid message type".into())),
    }
    require(message.text.len() <= TEXT_BYTES_MAX, "content size out of limit")?;
    Ok(ApiReply::Send(submission))
}
