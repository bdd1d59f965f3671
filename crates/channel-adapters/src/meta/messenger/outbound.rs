//! Sends messages and typing indicators to Messenger and Instagram, and downloads their attachments.

use serde_json::{Value, json};

use super::{IMAGE_BYTES_MAX, Messenger, Network, USER_REF_PREFIX};
use crate::meta::id_in_response;
use crate::{
    Action, Address, Content, ContentKind, Context, Delivery, Download, ErrorClass, FailureReason, Item,
    MediaRef, OutgoingFile, PartBody, Request, Response, Step,
};

/// What Instagram carries besides images.
pub(super) const INSTAGRAM_FILE_TYPES: [&str; 10] = [
    "application/pdf",
    "video/mp4",
    "video/quicktime",
    "video/webm",
    "audio/aac",
    "audio/mp4",
    "audio/m4a",
    "audio/x-m4a",
    "audio/wav",
    "audio/x-wav",
];

/// The standard reply window in milliseconds, less a minute for the difference between clocks.
const REPLY_WINDOW_MS: u64 = (24 * 60 - 1) * 60_000;

impl Messenger {
    pub(super) fn send(
        &self,
        cx: &Context,
        delivery: &Delivery,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        let (attachment_id, responses) = match (&delivery.part.body, responses) {
            (PartBody::File { file, .. }, []) => return Ok(Step::Request(self.upload_request(cx, file))),
            (PartBody::File { .. }, [upload, rest @ ..]) => (id_in_response(upload, "/attachment_id")?, rest),
            _ => (String::new(), responses),
        };
        let quoted = delivery.part.reply_to.as_deref();
        let quoted = match responses.last().map(|response| id_in_response(response, "/message_id")) {
            None => quoted,
            Some(Ok(id)) => return Ok(Step::sent(Some(id))),
            // The quoted message may be gone, which must not cost the reply.
            Some(Err(reason))
                if reason.class == ErrorClass::ContentRejected
                    && quoted.is_some()
                    && responses.len() == 1 =>
            {
                None
            }
            Some(Err(reason)) => return Err(reason),
        };
        let mut body = json!({
            "recipient": recipient(&delivery.to),
            "messaging_type": "RESPONSE",
            "message": message(&delivery.part.body, &attachment_id)?,
        });
        if self.needs_human_agent_tag(cx, delivery) {
            body["messaging_type"] = json!("MESSAGE_TAG");
            body["tag"] = json!("HUMAN_AGENT");
        }
        if self.network == Network::Facebook {
            body["message"]["metadata"] = json!(delivery.correlation_id);
        }
        if let Some(mid) = quoted {
            body["reply_to"] = json!({"mid": mid});
        }
        Ok(Step::Request(self.post("messages").json(&body).delivering()))
    }

    fn needs_human_agent_tag(&self, cx: &Context, delivery: &Delivery) -> bool {
        let last = delivery.conversation.last_inbound_at;
        self.has_human_agent_tag
            && delivery.is_from_human
            && last.is_none_or(|at| cx.now.0.saturating_sub(at.0) >= REPLY_WINDOW_MS)
    }

    fn upload_request(&self, cx: &Context, file: &OutgoingFile) -> Request {
        let message = attachment(attachment_type(file), &json!({"is_reusable": true})).to_string();
        self.post("message_attachments").multipart(&cx.random, &[("message", &message)], "filedata", file)
    }

    pub(super) fn typing_request(&self, to: &Address, is_typing: bool) -> Request {
        let action = if is_typing { "typing_on" } else { "typing_off" };
        self.post("messages").json(&json!({"recipient": recipient(to), "sender_action": action}))
    }
}

/// Attachment URLs are signed, so the request has no token.
pub(super) fn download(media: &MediaRef, responses: &[Response]) -> Step {
    let Some(failed) = responses.first() else {
        return Step::Download(Download::new(Request::get(&media.locator), media));
    };
    let reason = FailureReason::from_status(failed);
    if matches!(reason.class, ErrorClass::RateLimited | ErrorClass::Transient) {
        return Step::Retry(reason);
    }
    Step::Fail(FailureReason {
        code: reason.code,
        ..FailureReason::new(ErrorClass::ContentRejected, "The file is no longer available.")
    })
}

fn recipient(to: &Address) -> Value {
    match to.value.strip_prefix(USER_REF_PREFIX) {
        Some(reference) => json!({"user_ref": reference}),
        None => json!({"id": to.value}),
    }
}

fn attachment_type(file: &OutgoingFile) -> &'static str {
    match file.mime.split_once('/') {
        Some(("image", "jpeg" | "png" | "gif")) if file.size <= IMAGE_BYTES_MAX => "image",
        Some(("video", _)) => "video",
        Some(("audio", _)) => "audio",
        _ => "file",
    }
}

fn attachment(kind: &str, payload: &Value) -> Value {
    json!({"attachment": {"type": kind, "payload": payload}})
}

fn message(body: &PartBody, attachment_id: &str) -> Result<Value, FailureReason> {
    Ok(match body {
        PartBody::Text(text) | PartBody::Template { text, .. } => json!({"text": text}),
        PartBody::File { file, .. } => {
            attachment(attachment_type(file), &json!({"attachment_id": attachment_id}))
        }
        PartBody::Image { url, .. } => attachment("image", &json!({"url": url})),
        PartBody::Content { text, content } => structured_message(text, content)?,
    })
}

fn structured_message(text: &str, content: &Content) -> Result<Value, FailureReason> {
    let items = content.items.iter();
    Ok(match content.kind {
        ContentKind::QuickReplies => {
            let reply =
                |item: &Item| json!({"content_type": "text", "title": item.title, "payload": item.id});
            json!({"text": text, "quick_replies": items.map(reply).collect::<Vec<_>>()})
        }
        ContentKind::Cards => {
            let elements: Vec<Value> = items.map(card).collect();
            attachment("template", &json!({"template_type": "generic", "elements": elements}))
        }
        ContentKind::Link => {
            let buttons: Vec<Value> =
                items.map(|it| json!({"type": "web_url", "title": it.title, "url": it.url})).collect();
            attachment("template", &json!({"template_type": "button", "text": text, "buttons": buttons}))
        }
        ContentKind::List | ContentKind::Form | ContentKind::Time | ContentKind::Media => {
            return Err(FailureReason::new(
                ErrorClass::ContentRejected,
                "This channel cannot display this content.",
            ));
        }
    })
}

fn card(item: &Item) -> Value {
    let button = |action: &Action| match &action.url {
        Some(url) => json!({"type": "web_url", "title": action.title, "url": url}),
        None => json!({"type": "postback", "title": action.title, "payload": action.id}),
    };
    let mut card = json!({"title": item.title});
    // Meta rejects a card that has nothing but a title.
    let is_bare = item.image_url.is_none() && item.actions.is_empty();
    if let Some(subtitle) = item.text.as_deref().or(is_bare.then_some("-")) {
        card["subtitle"] = json!(subtitle);
    }
    if let Some(image) = &item.image_url {
        card["image_url"] = json!(image);
    }
    if !item.actions.is_empty() {
        card["buttons"] = item.actions.iter().map(button).collect();
    }
    card
}
