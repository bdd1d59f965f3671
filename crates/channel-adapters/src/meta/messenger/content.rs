//! Reads the text and attachments of a Messenger or Instagram message.

use serde_json::Value;

use super::MEDIA_HOSTS;
use crate::json::LenientJson;
use crate::render::payload;
use crate::render::readable::{self, join_lines};
use crate::{InboundMessage, MediaKind, MediaRef};

const THUMBS_UP_STICKER_IDS: [u64; 3] = [369_239_263_222_822, 369_239_343_222_814, 369_239_383_222_810];

/// What an attachment adds to its message. Neither field is set if it is unsupported.
#[derive(Default)]
struct Attachment {
    text: String,
    file: Option<MediaRef>,
}

/// The message, or the name of its kind if nothing in it can be shown.
pub(super) fn parse_message(body: &Value) -> Result<InboundMessage, String> {
    let mut message = InboundMessage {
        reply_to: body["reply_to"]["mid"].non_blank(),
        answer: payload::decode(body["quick_reply"]["payload"].text()),
        ..InboundMessage::text(body["text"].text())
    };
    let mut unsupported = Vec::new();
    for value in body["attachments"].list() {
        let Attachment { text, file } = attachment(value, &message.text);
        if text.is_empty() && file.is_none() {
            unsupported.push(value["type"].non_blank().unwrap_or_else(|| "unknown".to_owned()));
        }
        // A sticker can be listed twice, also as an image.
        if !message.text.contains(&text) {
            message.text = join_lines([&message.text, &text]);
        }
        let file = file.filter(|file| message.files.iter().all(|known| known.locator != file.locator));
        message.files.extend(file);
    }
    if message.text.trim().is_empty() && message.files.is_empty() {
        return Err(unsupported.into_iter().next().unwrap_or_else(|| "unknown".to_owned()));
    }
    let mut notes: Vec<String> = unsupported.iter().map(|kind| readable::unsupported(kind)).collect();
    if body["reply_to"]["story"].is_object() {
        notes.push("(Reply to your story)".to_owned());
    }
    if !notes.is_empty() {
        message.text = join_lines([message.text, join_lines(notes)]);
    }
    Ok(message)
}

fn attachment(value: &Value, message_text: &str) -> Attachment {
    let payload = &value["payload"];
    let text = |text: String| Attachment { text, file: None };
    let file = |kind| Attachment { text: String::new(), file: media(&payload["url"], kind) };
    let sticker = payload["sticker_id"].number();
    match value["type"].text() {
        _ if sticker.is_some_and(|id| THUMBS_UP_STICKER_IDS.contains(&id)) => text("👍".to_owned()),
        "like_heart" => text("❤️".to_owned()),
        "image" if sticker.is_none() => file(MediaKind::Image),
        "image" | "sticker" => file(MediaKind::Sticker),
        "video" => file(MediaKind::Video),
        "audio" => file(MediaKind::Audio),
        "file" => file(MediaKind::File),
        "location" => {
            let point = payload["coordinates"]["lat"].decimal().zip(payload["coordinates"]["long"].decimal());
            text(
                point
                    .map(|(lat, long)| readable::location(lat, long, &[value["title"].text()]))
                    .unwrap_or_default(),
            )
        }
        // Stories expire, and Meta does not allow keeping their media.
        "story_mention" => text("(Mentioned you in a story)".to_owned()),
        "story" | "ig_story" => text("(Shared a story)".to_owned()),
        "template" => text(template_text(payload)),
        "reel" | "ig_reel" => shared_attachment(value, MediaKind::Video, message_text),
        "fallback" | "share" | "post" | "ig_post" => shared_attachment(value, MediaKind::File, message_text),
        _ => Attachment::default(),
    }
}

fn media(url: &Value, kind: MediaKind) -> Option<MediaRef> {
    let locator = url.non_blank()?;
    // Only the URL of a document has the name that the customer gave it.
    let name = || {
        let url = url::Url::parse(&locator).ok()?;
        let name =
            percent_encoding::percent_decode_str(url.path_segments()?.next_back()?).decode_utf8().ok()?;
        (kind == MediaKind::File && name.contains('.')).then(|| name.into_owned())
    };
    Some(MediaRef { name: name(), locator, kind, ..MediaRef::default() })
}

/// A shared link, post or reel: a file if Meta serves its media, and otherwise its title and link.
fn shared_attachment(value: &Value, kind: MediaKind, message_text: &str) -> Attachment {
    let field = |key: &str| value["payload"].get(key).filter(|it| it.is_string()).unwrap_or(&value[key]);
    let title = field("title").text();
    let url = field("url");
    let host = url::Url::parse(url.text()).ok().and_then(|url| url.host_str().map(str::to_owned));
    if host.is_some_and(|host| MEDIA_HOSTS.iter().any(|known| host.ends_with(known.trim_start_matches('*'))))
    {
        return Attachment { text: title.to_owned(), file: media(url, kind) };
    }
    // The preview of a link that the customer typed adds nothing.
    let is_preview = value["type"] == "fallback" && message_text.contains("://");
    let text = if is_preview { message_text.to_owned() } else { join_lines([title, url.text()]) };
    Attachment { text, file: None }
}

fn template_text(payload: &Value) -> String {
    let elements = [payload, &payload["product"], &payload["generic"]].map(|it| it["elements"].list());
    let mut text = Vec::new();
    for element in std::iter::once(payload).chain(elements.into_iter().flatten()) {
        text.extend(["text", "intro_message", "title", "subtitle"].map(|key| element[key].text().to_owned()));
        text.extend(element["retailer_id"].non_blank().map(|id| format!("Product: {id}")));
        text.extend(element["buttons"].list().iter().map(|button| match button["url"].non_blank() {
            Some(url) => format!("{}: {url}", button["title"].text()),
            None => button["title"].text().to_owned(),
        }));
    }
    join_lines(text)
}
