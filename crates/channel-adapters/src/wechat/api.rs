//! Requests to WeChat's API: access tokens, customer service messages and temporary media.

use std::time::Duration;

use serde_json::{Value, json};

use super::WeChat;
use crate::ErrorClass::{
    AuthExpired, ConfigError, ContentRejected, OptedOut, QuotaExceeded, RateLimited, RecipientUnreachable,
    Unexpected, WindowClosed,
};
use crate::json::{LenientJson as _, without_nulls};
use crate::render::readable;
use crate::{
    Address, CheckReport, Content, ContentKind, Context, Delivery, Download, ErrorClass, FailureReason,
    Finding, Item, MediaRef, Outcome, OutgoingFile, PartBody, Request, Response, Secret, Step,
};

pub(super) struct FileFormat {
    pub(super) mime: &'static str,
    pub(super) max_bytes: u64,
    /// The media and message type.
    kind: &'static str,
    /// WeChat recognizes the format by the file name's extension.
    file_name: &'static str,
}

pub(super) const FORMATS: [FileFormat; 6] = [
    FileFormat { mime: "image/jpeg", max_bytes: 10 << 20, kind: "image", file_name: "image.jpg" },
    FileFormat { mime: "image/png", max_bytes: 10 << 20, kind: "image", file_name: "image.png" },
    FileFormat { mime: "image/gif", max_bytes: 10 << 20, kind: "image", file_name: "image.gif" },
    FileFormat { mime: "audio/mpeg", max_bytes: 2 << 20, kind: "voice", file_name: "voice.mp3" },
    FileFormat { mime: "audio/amr", max_bytes: 2 << 20, kind: "voice", file_name: "voice.amr" },
    FileFormat { mime: "video/mp4", max_bytes: 10 << 20, kind: "video", file_name: "video.mp4" },
];

/// WeChat sends errors and video links with status 200 and one of these types.
const JSON_MEDIA_TYPES: &[&str] = &["application/json", "text/plain"];

/// Fetches a stable token, which does not invalidate the tokens that other nodes hold.
pub(super) fn fetch_token(account: &WeChat, responses: &[Response]) -> Result<Step, FailureReason> {
    let Some(response) = responses.first() else {
        let body = json!({
            "grant_type": "client_credential",
            "appid": account.app_id,
            "secret": account.app_secret.expose(),
            "force_refresh": false,
        });
        return Ok(Step::Request(
            Request::post(format!("{}/cgi-bin/stable_token", account.api_url)).json(&body),
        ));
    };
    let body = success_body(response)?;
    let issued = body["access_token"].non_blank().zip(body["expires_in"].number());
    let (token, seconds) = issued.ok_or_else(|| FailureReason::from_status(response))?;
    Ok(Step::Done(Outcome::Token { token: Secret(token), expires_in: Duration::from_secs(seconds) }))
}

pub(super) fn check(account: &WeChat, responses: &[Response]) -> Result<Step, FailureReason> {
    Ok(match fetch_token(account, responses)? {
        Step::Done(_) => {
            let findings =
                vec![Finding::passed("WeChat accepted the credentials and this node's IP address.")];
            Step::Done(Outcome::Checked(CheckReport { findings, templates: Vec::new() }))
        }
        step => step,
    })
}

/// Builds the requests that need an access token.
pub(super) struct Client<'a> {
    api_url: &'a str,
    token: &'a str,
    random: &'a [u8; 32],
}

impl<'a> Client<'a> {
    pub(super) fn new(account: &'a WeChat, cx: &'a Context) -> Result<Self, FailureReason> {
        let missing = || FailureReason::new(ErrorClass::AuthExpired, "There is no access token for WeChat.");
        let token = cx.token.as_ref().ok_or_else(missing)?.expose();
        Ok(Self { api_url: &account.api_url, token, random: &cx.random })
    }

    pub(super) fn send(&self, delivery: &Delivery, responses: &[Response]) -> Result<Step, FailureReason> {
        let text_payload = |text: &str| ("text", json!({"content": text}));
        let ((kind, payload), response) = match &delivery.part.body {
            PartBody::Text(text) | PartBody::Template { text, .. } => (text_payload(text), responses.first()),
            PartBody::Image { url, caption } => {
                (text_payload(&readable::join_lines([caption, url])), responses.first())
            }
            PartBody::Content { text, content } => (structured_payload(text, content), responses.first()),
            PartBody::File { file, .. } => {
                let format = FORMATS.iter().find(|format| file.mime.starts_with(format.mime));
                let Some(format) = format else { return Ok(Step::unsupported("this file type")) };
                let Some(uploaded) = responses.first() else { return Ok(self.upload(file, format)) };
                let id = success_body(uploaded)?["media_id"]
                    .non_blank()
                    .ok_or_else(|| FailureReason::from_status(uploaded))?;
                ((format.kind, json!({"media_id": id})), responses.get(1))
            }
        };
        if let Some(response) = response {
            return success_body(response).map(|_| Step::sent(None));
        }
        let body = without_nulls(json!({"touser": delivery.to.value, "msgtype": kind, kind: payload}));
        Ok(Step::Request(Request::post(self.url("message/custom/send", &[])).json(&body).delivering()))
    }

    pub(super) fn download(&self, media: &MediaRef, responses: &[Response]) -> Result<Step, FailureReason> {
        let url = match responses {
            [] => self.url("media/get", &[("media_id", &media.locator)]),
            [first] => success_body(first)?["video_url"]
                .non_blank()
                .ok_or_else(|| FailureReason::from_status(first))?,
            [.., last] => return Err(FailureReason::from_status(last)),
        };
        Ok(Step::Download(Download {
            error_media_types: JSON_MEDIA_TYPES,
            allows_any_host: !responses.is_empty(),
            ..Download::new(Request::get(url), media)
        }))
    }

    /// WeChat rejects indicators that are redundant or late, which does not matter.
    pub(super) fn send_typing(&self, to: &Address, is_typing: bool, responses: &[Response]) -> Step {
        match responses.first().map(success_body) {
            None => {
                let body =
                    json!({"touser": to.value, "command": if is_typing { "Typing" } else { "CancelTyping" }});
                Step::Request(Request::post(self.url("message/custom/typing", &[])).json(&body))
            }
            Some(Err(reason)) if reason.class == ErrorClass::AuthExpired => reason.into(),
            Some(_) => Step::Done(Outcome::Finished),
        }
    }

    fn upload(&self, file: &OutgoingFile, format: &FileFormat) -> Step {
        let file = OutgoingFile { name: format.file_name.to_owned(), ..file.clone() };
        let request = Request::post(self.url("media/upload", &[("type", format.kind)]));
        Step::Request(request.multipart(self.random, &[], "media", &file))
    }

    fn url(&self, path: &str, parameters: &[(&str, &str)]) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        let query = query.append_pair("access_token", self.token).extend_pairs(parameters).finish();
        format!("{}/cgi-bin/{path}?{query}", self.api_url)
    }
}

/// The message type and payload of one article or a menu.
fn structured_payload(text: &str, content: &Content) -> (&'static str, Value) {
    if content.kind == ContentKind::Cards {
        let article = |card: &Item| {
            let url = card.actions.iter().find_map(|action| action.url.as_ref());
            json!({"title": card.title, "description": card.text, "url": url, "picurl": card.image_url})
        };
        return ("news", json!({"articles": content.items.iter().map(article).collect::<Value>()}));
    }
    let list: Value =
        content.items.iter().map(|item| json!({"id": item.id, "content": item.title})).collect();
    ("msgmenu", json!({"head_content": text, "list": list, "tail_content": ""}))
}

fn success_body(response: &Response) -> Result<Value, FailureReason> {
    let body = response.json();
    match body["errcode"].as_i64() {
        None | Some(0) if response.status.is_success() && body.is_object() => Ok(body),
        None | Some(0) => Err(FailureReason::from_status(response)),
        Some(code) => {
            Err(FailureReason { retry_after: response.retry_after(), ..classify(code).with_code(code) })
        }
    }
}

fn classify(code: i64) -> FailureReason {
    let reason = FailureReason::new;
    match code {
        -1 => FailureReason::ambiguous("WeChat is busy, or cannot process the request."),
        45009 | 45011 => reason(RateLimited, "WeChat's rate limit was reached."),
        40001 | 40013 | 40014 | 40125 | 41001 | 42001 => {
            reason(AuthExpired, "WeChat rejected the credentials.")
                .with_fix("Check `app_id` and `app_secret`.")
        }
        45015 => reason(WindowClosed, "The reply window is closed."),
        45047 => reason(QuotaExceeded, "WeChat accepts no more messages until the customer writes again."),
        43004 => reason(OptedOut, "The customer does not follow the account."),
        40003 | 43019 | 50002 => reason(RecipientUnreachable, "The customer is unknown or restricted."),
        40164 | 89503 => reason(ConfigError, "WeChat does not allow this node's IP address.")
            .with_fix("Add the public address of every node to the account's IP allowlist."),
        48001 | 48004 => reason(ConfigError, "The account may not use the customer service API.")
            .with_fix("Use a verified account, and check its API permissions."),
        40007 => reason(ContentRejected, "WeChat no longer has the file."),
        45001..=45008 => reason(ContentRejected, "The message or file is too large for WeChat."),
        40000..=40999 | 44001..=44004 => reason(ContentRejected, "WeChat rejected the content."),
        _ => reason(Unexpected, "WeChat rejected the request."),
    }
}
