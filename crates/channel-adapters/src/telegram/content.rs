//! Reads the content of a Telegram message.

use serde_json::Value;

use crate::json::{LenientJson, media_type};
use crate::render::readable::{self, join_lines};
use crate::{InboundMessage, MediaKind, MediaRef};

/// The fields that hold one file. An animation is also listed as a document, so it comes first.
const FILE_FIELDS: [(&str, MediaKind); 8] = [
    ("animation", MediaKind::Video),
    ("video", MediaKind::Video),
    ("video_note", MediaKind::Video),
    ("live_photo", MediaKind::Video),
    ("voice", MediaKind::Voice),
    ("audio", MediaKind::Audio),
    ("sticker", MediaKind::Sticker),
    ("document", MediaKind::File),
];

const NON_CONTENT_FIELDS: &str = "chat from sender_chat sender_business_bot via_bot forward_origin forward_from \
    forward_from_chat reply_to_message reply_to_story external_reply quote link_preview_options reply_markup \
    direct_messages_topic suggested_post_info receiver_user guest_bot_caller_user guest_bot_caller_chat";

/// How the names of service messages start. Telegram writes them, not the customer.
const SERVICE_MESSAGE_PREFIXES: &str = "new_chat_ left_chat_ chat_owner_ chat_background_ pinned_ message_auto_delete_ \
    write_access_ proximity_ boost_ forum_ general_forum_ video_chat_ giveaway_created giveaway_completed \
    checklist_tasks_ poll_option_ suggested_post_ paid_message direct_message_ managed_bot_ community_ \
    refunded_payment connected_website delete_chat_ group_chat_ supergroup_chat_ channel_chat_ migrate_";

/// The message; `None` if it has no content that can be shown.
pub(super) fn parse_message(body: &Value) -> Option<InboundMessage> {
    let sticker = &body["sticker"];
    // Browsers cannot display animated stickers.
    if let Some(emoji) = sticker["emoji"].non_blank().filter(|_| sticker["is_animated"] == true) {
        return Some(InboundMessage::text(emoji));
    }
    let mut files: Vec<MediaRef> = parse_file(body).into_iter().collect();
    let text = text_with_links(body).or_else(|| describe_non_text(body)).or_else(|| {
        let blocks = body["rich_message"]["blocks"].list();
        Some(rich_blocks(blocks, &mut files)).filter(|text| !text.is_empty())
    });
    (text.is_some() || !files.is_empty())
        .then(|| InboundMessage { files, ..InboundMessage::text(text.unwrap_or_default()) })
}

/// The name of content that [`parse_message`] does not know; `None` for a service message.
pub(super) fn kind_name(body: &Value) -> Option<String> {
    let mut names =
        body.as_object()?.keys().filter(|name| NON_CONTENT_FIELDS.split(' ').all(|known| known != *name));
    if names.clone().any(|name| SERVICE_MESSAGE_PREFIXES.split(' ').any(|prefix| name.starts_with(prefix))) {
        return None;
    }
    // Content that the Bot API cannot represent arrives as a message without any.
    let content = names.find(|name| body[name.as_str()].is_object());
    Some(content.map_or("unknown", String::as_str).to_owned())
}

pub(super) fn full_name(person: &Value) -> String {
    format!("{} {}", person["first_name"].text(), person["last_name"].text()).trim().to_owned()
}

/// The text or caption, followed by the targets of links that show other words.
fn text_with_links(body: &Value) -> Option<String> {
    let text = body["text"].non_blank().or_else(|| body["caption"].non_blank())?;
    let entities = body["entities"].list().iter().chain(body["caption_entities"].list());
    let hidden = entities.filter_map(|entity| entity["url"].as_str()).filter(|url| !text.contains(url));
    Some(std::iter::once(text.as_str()).chain(hidden).collect::<Vec<_>>().join("\n"))
}

fn parse_file(body: &Value) -> Option<MediaRef> {
    let area = |size: &&Value| {
        size["width"].number().unwrap_or(0).saturating_mul(size["height"].number().unwrap_or(0))
    };
    let photo = body["photo"].list().iter().max_by_key(area).map(|size| (size, MediaKind::Image));
    let other =
        || FILE_FIELDS.iter().map(|&(key, kind)| (&body[key], kind)).find(|(file, _)| file.is_object());
    let voice_block = || body.get("voice_note").map(|file| (file, MediaKind::Voice));
    let (file, kind) = photo.or_else(other).or_else(voice_block)?;
    Some(MediaRef {
        locator: file["file_id"].non_blank()?,
        kind,
        name: file["file_name"].non_blank(),
        mime: media_type(&file["mime_type"]).or_else(|| photo.map(|_| "image/jpeg".to_owned())),
        size: file["file_size"].number(),
    })
}

fn describe_non_text(body: &Value) -> Option<String> {
    let listed = |label: &str, title: &Value, items: &Value| {
        let items = items.list().iter().map(|item| format!("- {}", item["text"].text()));
        join_lines([format!("{label}: {}", title.text()), join_lines(items)])
    };
    let key = ["venue", "location", "contact", "dice", "poll", "checklist"]
        .into_iter()
        .find(|it| body[*it].is_object())?;
    let content = &body[key];
    match key {
        "venue" => location(&content["location"], &[content["title"].text(), content["address"].text()]),
        "location" => location(content, &[]),
        "contact" => {
            Some(readable::contact(&full_name(content), content["phone_number"].non_blank().as_slice()))
        }
        "dice" => Some(format!("{} {}", content["emoji"].text(), content["value"].non_blank()?)),
        "poll" => Some(listed("Poll", &content["question"], &content["options"])),
        _ => Some(listed("Checklist", &content["title"], &content["tasks"])),
    }
}

fn location(point: &Value, details: &[&str]) -> Option<String> {
    Some(readable::location(point["latitude"].decimal()?, point["longitude"].decimal()?, details))
}

/// The blocks of a rich message as plain lines. The JSON parser limits their depth.
fn rich_blocks(blocks: &[Value], files: &mut Vec<MediaRef>) -> String {
    let mut text = Vec::new();
    for block in blocks {
        files.extend(parse_file(block));
        text.extend([plain_text(&block["summary"]), plain_text(block)]);
        text.extend(location(&block["location"], &[]));
        let row = |row: &Value| row.list().iter().map(plain_text).collect::<Vec<_>>().join(" | ");
        text.extend(block["cells"].list().iter().map(row));
        for item in block["items"].list() {
            text.push(format!("{} {}", item["label"].text(), rich_blocks(item["blocks"].list(), files)));
        }
        text.push(rich_blocks(block["blocks"].list(), files));
        text.extend([plain_text(&block["caption"]), plain_text(&block["credit"])]);
    }
    join_lines(text)
}

fn plain_text(text: &Value) -> String {
    match text {
        Value::String(text) => text.clone(),
        Value::Array(pieces) => pieces.iter().map(plain_text).collect(),
        Value::Object(span) => {
            let words = ["text", "expression", "alternative_text"].into_iter().find_map(|key| span.get(key));
            let words = words.map(plain_text).unwrap_or_default();
            match text["url"].non_blank() {
                Some(url) if url != words => format!("{words} ({url})"),
                _ => words,
            }
        }
        _ => String::new(),
    }
}
