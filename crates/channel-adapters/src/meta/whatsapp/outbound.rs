//! Sends messages and typing indicators to WhatsApp, and downloads its media.

use std::time::Duration;

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use super::WhatsApp;
use crate::json::{LenientJson, media_type};
use crate::meta::{id_in_response, single_request, success_body};
use crate::render::readable::join_lines;
use crate::render::text::truncate;
use crate::{
    AddressScheme, Content, ContentKind, Context, ConversationInfo, Delivery, Download, ErrorClass,
    FailureReason, Item, LengthUnit, MediaRef, Outcome, OutgoingFile, PartBody, Request, Response, Step,
    Template,
};

/// WhatsApp processes media before delivering it, so text that is sent meanwhile arrives first.
const MEDIA_RECEIPT_WAIT: Duration = Duration::from_secs(3);
const LIST_BUTTON_MAX: usize = 20;
const FILE_NAME_MAX: usize = 240;

impl WhatsApp {
    pub(super) fn send(
        &self,
        cx: &Context,
        delivery: &Delivery,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        let body = &delivery.part.body;
        let (media_id, responses) = match (body, responses) {
            (PartBody::File { file, .. }, []) => return Ok(Step::Request(self.upload_request(cx, file))),
            (PartBody::File { .. }, [upload, rest @ ..]) => (id_in_response(upload, "/id")?, rest),
            _ => (String::new(), responses),
        };
        let Some(response) = responses.first() else {
            let request = self.post(&self.phone_number_id, "messages").json(&message(delivery, &media_id)?);
            return Ok(Step::Request(request.delivering()));
        };
        let has_media = match body {
            PartBody::File { .. } | PartBody::Image { .. } => true,
            PartBody::Content { content, .. } => content.kind == ContentKind::Cards,
            PartBody::Text(_) | PartBody::Template { .. } => false,
        };
        let provider_id = Some(id_in_response(response, "/messages/0/id")?);
        Ok(Step::Done(Outcome::Sent { provider_id, receipt_wait: has_media.then_some(MEDIA_RECEIPT_WAIT) }))
    }

    fn upload_request(&self, cx: &Context, file: &OutgoingFile) -> Request {
        let mime = match file.mime.split(';').next().unwrap_or_default().trim() {
            "audio/opus" => "audio/ogg",
            "audio/m4a" | "audio/x-m4a" => "audio/mp4",
            other => other,
        };
        let file = OutgoingFile { mime: mime.to_owned(), ..file.clone() };
        let fields = [("messaging_product", "whatsapp"), ("type", mime)];
        self.post(&self.phone_number_id, "media").multipart(&cx.random, &fields, "file", &file)
    }

    /// The indicator names the message being answered and marks it as read. It ends by itself.
    pub(super) fn send_typing(
        &self,
        is_typing: bool,
        conversation: &ConversationInfo,
        responses: &[Response],
    ) -> Result<Step, FailureReason> {
        // The id of an unsupported message has a suffix after a colon.
        let id = conversation.last_inbound_id.as_ref().and_then(|id| id.split(':').next());
        let Some(id) = id.filter(|_| is_typing) else { return Ok(Step::Done(Outcome::Finished)) };
        let body = json!({
            "messaging_product": "whatsapp",
            "status": "read",
            "message_id": id,
            "typing_indicator": {"type": "text"},
        });
        single_request(responses, || self.post(&self.phone_number_id, "messages").json(&body))
    }

    pub(super) fn download(&self, media: &MediaRef, responses: &[Response]) -> Result<Step, FailureReason> {
        match responses {
            [] => Ok(Step::Request(
                self.get(&utf8_percent_encode(&media.locator, NON_ALPHANUMERIC).to_string()),
            )),
            [lookup] => {
                let found = success_body(lookup)?;
                let request = Request::get(id_in_response(lookup, "/url")?).bearer(self.token.expose());
                Ok(Step::Download(Download {
                    mime: media_type(&found["mime_type"]).or_else(|| media.mime.clone()),
                    size: found["file_size"].number().or(media.size),
                    ..Download::new(request, media)
                }))
            }
            // The URL lasts five minutes, and the next attempt gets a new one.
            [.., failed] => Err(FailureReason {
                retry_after: failed.retry_after(),
                ..FailureReason::new(ErrorClass::Transient, "WhatsApp did not return the file.")
                    .with_code(format!("HTTP {}", failed.status.as_u16()))
            }),
        }
    }
}

fn message(delivery: &Delivery, media_id: &str) -> Result<Value, FailureReason> {
    let (kind, content) = match &delivery.part.body {
        PartBody::Text(text) => ("text", json!({"body": text, "preview_url": false})),
        PartBody::File { file, caption } => uploaded_media(file, media_id, caption),
        PartBody::Image { url, caption } => ("image", captioned(json!({"link": url}), caption)),
        PartBody::Content { text, content } => ("interactive", interactive(text, content)?),
        PartBody::Template { template: approved, .. } => ("template", template(approved)),
    };
    let mut message = json!({
        "messaging_product": "whatsapp",
        "recipient_type": "individual",
        "biz_opaque_callback_data": delivery.correlation_id,
        "type": kind,
        kind: content,
    });
    // WhatsApp accepts a business-scoped id in `to` with a 200, and never delivers the message.
    let field = if delivery.to.scheme == AddressScheme::Phone { "to" } else { "recipient" };
    message[field] = json!(delivery.to.value);
    if let Some(id) = delivery.part.reply_to.as_ref().and_then(|id| id.split(':').next()) {
        message["context"] = json!({"message_id": id});
    }
    Ok(message)
}

fn captioned(mut media: Value, caption: &str) -> Value {
    if !caption.is_empty() {
        media["caption"] = json!(caption);
    }
    media
}

fn uploaded_media(file: &OutgoingFile, id: &str, caption: &str) -> (&'static str, Value) {
    let kind = ["image", "video", "audio"].into_iter().find(|kind| file.mime.starts_with(kind));
    let media = match kind {
        Some(_) => json!({"id": id}),
        None => json!({"id": id, "filename": truncate(&file.name, FILE_NAME_MAX, LengthUnit::Utf16)}),
    };
    (kind.unwrap_or("document"), captioned(media, caption))
}

fn template(template: &Template) -> Value {
    let mut value = json!({"name": template.name, "language": {"code": template.language}});
    let mut components = Vec::new();
    if let Some((kind, url)) = &template.header {
        components.push(json!({"type": "header", "parameters": [{"type": kind, kind: {"link": url}}]}));
    }
    let parameter = |(index, text): (usize, &String)| match template.parameter_names.get(index) {
        Some(name) => json!({"type": "text", "parameter_name": name, "text": text}),
        None => json!({"type": "text", "text": text}),
    };
    if !template.values.is_empty() {
        let parameters: Value = template.values.iter().enumerate().map(parameter).collect();
        components.push(json!({"type": "body", "parameters": parameters}));
    }
    if !components.is_empty() {
        value["components"] = components.into();
    }
    value
}

fn interactive(text: &str, content: &Content) -> Result<Value, FailureReason> {
    let items = &content.items;
    let (kind, action) = match (content.kind, items.first()) {
        (ContentKind::QuickReplies, _) => {
            let buttons: Vec<Value> =
                items.iter().map(|item| button("reply", &item.id, &item.title)).collect();
            ("button", json!({"buttons": buttons}))
        }
        (ContentKind::List, _) => {
            let label = truncate(
                content.button_label.as_deref().unwrap_or("Choose"),
                LIST_BUTTON_MAX,
                LengthUnit::Utf16,
            );
            ("list", json!({"button": label, "sections": sections(items)}))
        }
        (ContentKind::Cards, _) => {
            ("carousel", json!({"cards": items.iter().enumerate().map(card).collect::<Vec<_>>()}))
        }
        (ContentKind::Link, Some(Item { title, url: Some(url), .. })) => ("cta_url", link(title, url)),
        _ => {
            return Err(FailureReason::new(
                ErrorClass::ContentRejected,
                "WhatsApp cannot display this content.",
            ));
        }
    };
    Ok(json!({"type": kind, "body": {"text": text}, "action": action}))
}

fn button(kind: &str, id: &str, title: &str) -> Value {
    json!({"type": kind, kind: {"id": id, "title": title}})
}

fn link(title: &str, url: &str) -> Value {
    json!({"name": "cta_url", "parameters": {"display_text": title, "url": url}})
}

fn sections(items: &[Item]) -> Vec<Value> {
    let row = |item: &Item| match &item.text {
        Some(text) => json!({"id": item.id, "title": item.title, "description": text}),
        None => json!({"id": item.id, "title": item.title}),
    };
    let groups: Vec<&[Item]> = items.chunk_by(|left, right| left.section == right.section).collect();
    let section = |group: &&[Item]| {
        let rows: Vec<Value> = group.iter().map(row).collect();
        // With several sections, each must have a title.
        let title =
            group.first().and_then(|item| item.section.as_deref()).or((groups.len() > 1).then_some("-"));
        title.map_or_else(|| json!({"rows": rows}), |title| json!({"title": title, "rows": rows}))
    };
    groups.iter().map(section).collect()
}

fn card((index, item): (usize, &Item)) -> Value {
    let first_link = item.actions.first().and_then(|action| Some(link(&action.title, action.url.as_ref()?)));
    let action = first_link.unwrap_or_else(|| {
        let buttons: Vec<Value> =
            item.actions.iter().map(|it| button("quick_reply", &it.id, &it.title)).collect();
        json!({"buttons": buttons})
    });
    json!({
        "card_index": index,
        "type": "cta_url",
        "header": {"type": "image", "image": {"link": item.image_url}},
        "body": {"text": join_lines([&item.title, item.text.as_deref().unwrap_or_default()])},
        "action": action,
    })
}
