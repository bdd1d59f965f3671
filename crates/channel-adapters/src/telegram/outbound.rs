//! Sends messages to Telegram and downloads its files.

use serde_json::{Value, json};

use super::{Telegram, call_result, message_id};
use crate::json::LenientJson;
use crate::render::readable::join_lines;
use crate::{
    Address, Content, ContentKind, Context, Delivery, Download, ErrorClass, FailureReason, Item, MediaRef,
    OutgoingFile, PartBody, Request, Response, Step,
};

const PHOTO_BYTES_MAX: u64 = 10_000_000;
const DOCUMENT_METHOD: (&str, &str) = ("sendDocument", "document");

impl Telegram {
    pub(super) fn send(
        &self,
        cx: &Context,
        delivery: &Delivery,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        let Some(response) = responses.last() else {
            return Ok(Step::Request(self.send_request(cx, delivery, false).delivering()));
        };
        let has_fallback = match &delivery.part.body {
            PartBody::File { file, .. } => upload_method(file) != DOCUMENT_METHOD,
            PartBody::Image { .. } => true,
            PartBody::Text(_) | PartBody::Content { .. } | PartBody::Template { .. } => false,
        };
        match call_result(response) {
            Ok(sent) => Ok(Step::sent(message_id(&delivery.to.value, &sent["message_id"]))),
            // For example, a photo with extreme dimensions, or an image URL that Telegram cannot fetch.
            Err(reason)
                if reason.class == ErrorClass::ContentRejected && has_fallback && responses.len() == 1 =>
            {
                Ok(Step::Request(self.send_request(cx, delivery, true).delivering()))
            }
            Err(reason) => Err(reason),
        }
    }

    /// With `is_fallback`, a file is sent as a document and an image as its link. Text has no `parse_mode`,
    /// so it is never read as markup.
    fn send_request(&self, cx: &Context, delivery: &Delivery, is_fallback: bool) -> Request {
        let mut parameters = json!({"chat_id": chat_id(&delivery.to)});
        let quoted = delivery.part.reply_to.as_ref().and_then(|id| id.split(':').nth(1)?.parse::<u64>().ok());
        if let Some(id) = quoted {
            parameters["reply_parameters"] = json!({"message_id": id, "allow_sending_without_reply": true});
        }
        let mut method = "sendMessage";
        match &delivery.part.body {
            PartBody::Text(text) | PartBody::Template { text, .. } => parameters["text"] = json!(text),
            PartBody::Content { text, content } => {
                parameters["text"] = json!(text);
                parameters["reply_markup"] = keyboard(content);
            }
            PartBody::Image { url, caption } if is_fallback => {
                parameters["text"] = json!(join_lines([caption, url]))
            }
            PartBody::Image { url, caption } => {
                method = "sendPhoto";
                parameters["photo"] = json!(url);
                parameters["caption"] = json!(caption);
            }
            PartBody::File { file, caption } => {
                parameters["caption"] = json!(caption);
                return self.upload_request(
                    cx,
                    if is_fallback { DOCUMENT_METHOD } else { upload_method(file) },
                    &parameters,
                    file,
                );
            }
        }
        self.api_request(method).json(&parameters)
    }

    fn upload_request(
        &self,
        cx: &Context,
        (method, field): (&str, &str),
        parameters: &Value,
        file: &OutgoingFile,
    ) -> Request {
        let as_text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let values: Vec<_> =
            parameters.as_object().into_iter().flatten().map(|(name, it)| (name, as_text(it))).collect();
        let fields: Vec<_> = values
            .iter()
            .filter(|(_, text)| !text.is_empty())
            .map(|(name, text)| (name.as_str(), text.as_str()))
            .collect();
        self.api_request(method).multipart(&cx.random, &fields, field, file)
    }

    pub(super) fn download(&self, media: &MediaRef, responses: &[Response]) -> Result<Step, FailureReason> {
        match responses {
            [] => Ok(Step::Request(self.api_request("getFile").json(&json!({"file_id": media.locator})))),
            [lookup] => {
                let found = call_result(lookup)?;
                let path =
                    found["file_path"].non_blank().ok_or_else(|| FailureReason::from_status(lookup))?;
                let request =
                    Request::get(format!("{}/file/bot{}/{path}", self.api_url, self.token.expose()));
                let stored_name =
                    || path.rsplit('/').next().filter(|name| name.contains('.')).map(str::to_owned);
                Ok(Step::Download(Download {
                    name: media.name.clone().or_else(stored_name),
                    size: found["file_size"].number().or(media.size),
                    ..Download::new(request, media)
                }))
            }
            // The path expires, and the next attempt gets a new one.
            [.., failed] => {
                Err(FailureReason::new(ErrorClass::Transient, "Telegram did not return the file.")
                    .with_code(format!("HTTP {}", failed.status.as_u16())))
            }
        }
    }
}

pub(super) fn chat_id(to: &Address) -> Value {
    to.value.parse::<i64>().map_or_else(|_| json!(to.value), Value::from)
}

/// The method that sends a file, and the name of its file field.
fn upload_method(file: &OutgoingFile) -> (&'static str, &'static str) {
    match file.mime.as_str() {
        "image/jpeg" | "image/png" if file.size <= PHOTO_BYTES_MAX => ("sendPhoto", "photo"),
        "video/mp4" => ("sendVideo", "video"),
        "audio/ogg" | "audio/opus" => ("sendVoice", "voice"),
        "audio/mpeg" | "audio/mp4" | "audio/m4a" | "audio/x-m4a" => ("sendAudio", "audio"),
        _ => DOCUMENT_METHOD,
    }
}

/// One button a row, so that long titles stay readable.
fn keyboard(content: &Content) -> Value {
    let row = |item: &Item| match content.kind {
        ContentKind::Link => json!([{"text": item.title, "url": item.url}]),
        _ => json!([{"text": item.title, "callback_data": item.id}]),
    };
    json!({"inline_keyboard": content.items.iter().map(row).collect::<Vec<_>>()})
}
