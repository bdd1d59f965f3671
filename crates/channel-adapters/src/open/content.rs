//! The text and `content` of an outbound message.

use serde_json::{Value, json};

use crate::render::payload;
use crate::{Content, ContentKind, FieldInput, Item, Part, PartBody, Time};

/// The fields `type`, `text` and `content`. Absent values are `null`.
pub(super) fn message_fields(part: &Part) -> Value {
    let attachment = |text: &str, attachment: Value| {
        json!({
            "type": "Text",
            "text": text,
            "content": [{"contentType": "Attachment", "attachment": attachment}],
        })
    };
    match &part.body {
        PartBody::Text(text) | PartBody::Template { text, .. } => json!({"type": "Text", "text": text}),
        PartBody::File { file, caption } => {
            let media_type = match file.mime.split('/').next() {
                Some("image") => "Image",
                Some("video") => "Video",
                Some("audio") => "Audio",
                _ => "File",
            };
            let file = json!({
                "url": file.url,
                "mime": file.mime,
                "filename": file.name,
                "mediaType": media_type,
                "contentSizeBytes": file.size,
            });
            attachment(caption, file)
        }
        PartBody::Image { url, caption } => attachment(caption, json!({"url": url, "mediaType": "Image"})),
        PartBody::Content { text, content } => {
            json!({"type": "Structured", "text": text, "content": structured_content(part.seq, content)})
        }
    }
}

pub(super) fn rfc3339(time: Time) -> Option<String> {
    Some(jiff::Timestamp::from_millisecond(time.0.try_into().ok()?).ok()?.to_string())
}

fn structured_content(seq: u64, content: &Content) -> Value {
    let each = |item: fn(&Item) -> Value| content.items.iter().map(item).collect::<Value>();
    let only = |kind: &str, field: &str, value: Value| json!([{"contentType": kind, field: value}]);
    match (content.kind, content.items.as_slice()) {
        (ContentKind::QuickReplies, _) => each(quick_reply),
        (ContentKind::List, _) => only("ListPicker", "listPicker", list(content)),
        (ContentKind::Cards | ContentKind::Link | ContentKind::Media, [item]) => {
            only("Card", "card", card(item, content.button_label.as_deref()))
        }
        (ContentKind::Cards | ContentKind::Link | ContentKind::Media, _) => {
            only("Carousel", "carousel", json!({"cards": each(|item| card(item, None))}))
        }
        (ContentKind::Time, _) => only("DatePicker", "datePicker", json!({"availableTimes": each(slot)})),
        (ContentKind::Form, _) => {
            let form = json!({"payload": payload::encode_form(seq), "button": content.button_label, "fields": each(form_field)});
            only("Form", "form", form)
        }
    }
}

fn quick_reply(item: &Item) -> Value {
    let reply = json!({"text": item.title, "payload": item.id, "action": "Message"});
    json!({"contentType": "QuickReply", "quickReply": reply})
}

fn list(content: &Content) -> Value {
    let row = |item: &Item| {
        json!({
            "payload": item.id,
            "title": item.title,
            "subtitle": item.text,
            "imageUrl": item.image_url,
        })
    };
    let section = |items: &[Item]| {
        json!({
            "title": items.first().map(|item| &item.section),
            "multipleSelection": content.is_multi_select,
            "items": items.iter().map(row).collect::<Value>(),
        })
    };
    let sections: Value = content.items.chunk_by(|a, b| a.section == b.section).map(section).collect();
    json!({"button": content.button_label, "sections": sections})
}

/// A card. The item's own URL becomes a link labeled `button`.
fn card(item: &Item, button: Option<&str>) -> Value {
    let link = |text: &str, url: &str| json!({"type": "Link", "text": text, "url": url});
    let buttons = item.actions.iter().map(|action| match &action.url {
        Some(url) => link(&action.title, url),
        None => json!({"type": "Postback", "text": action.title, "payload": action.id}),
    });
    let own = item.url.as_deref().map(|url| link(button.unwrap_or(&item.title), url));
    let actions: Value = buttons.chain(own).collect();
    json!({"title": item.title, "description": item.text, "image": item.image_url, "actions": actions})
}

fn slot(item: &Item) -> Value {
    json!({
        "payload": item.id,
        "title": item.title,
        "dateTime": item.starts_at.and_then(rfc3339),
        "duration": item.duration_minutes.map(|minutes| u64::from(minutes) * 60),
    })
}

fn form_field(item: &Item) -> Value {
    let input = match item.input.unwrap_or(FieldInput::Text) {
        FieldInput::Text => "Text",
        FieldInput::Email => "Email",
        FieldInput::Phone => "Phone",
        FieldInput::Number => "Number",
        FieldInput::Date => "Date",
        FieldInput::Choice => "Choice",
    };
    json!({
        "id": item.id,
        "title": item.title,
        "input": input,
        "required": item.required,
        "choices": item.choices,
    })
}
