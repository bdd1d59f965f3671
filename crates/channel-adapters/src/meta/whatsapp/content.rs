//! Reads the content of a WhatsApp message.

use serde_json::Value;

use crate::json::{self, LenientJson, media_type};
use crate::render::payload;
use crate::render::readable::{self, OrderLine, join_lines};
use crate::{InboundMessage, MediaKind, MediaRef};

/// The message; `None` if its kind is unknown or its content is missing.
pub(super) fn parse_message(item: &Value) -> Option<InboundMessage> {
    let name = item["type"].text();
    let body = item.get(name)?;
    let message = match name {
        "text" => InboundMessage::text(body["body"].non_blank()?),
        "image" => media(body, MediaKind::Image)?,
        "video" => media(body, MediaKind::Video)?,
        "audio" if body["voice"] == true => media(body, MediaKind::Voice)?,
        "audio" => media(body, MediaKind::Audio)?,
        "voice" => media(body, MediaKind::Voice)?,
        "sticker" => media(body, MediaKind::Sticker)?,
        "document" => media(body, MediaKind::File)?,
        "location" => {
            let details = ["name", "address", "url"].map(|key| body[key].text());
            let text =
                readable::location(body["latitude"].decimal()?, body["longitude"].decimal()?, &details);
            InboundMessage::text(text)
        }
        "contacts" => {
            InboundMessage::text(body.list().iter().map(contact_text).collect::<Vec<_>>().join("\n\n"))
        }
        "order" => InboundMessage::text(order_text(body)),
        "button" => choice(&body["payload"], &body["text"])?,
        "interactive" => interactive(body)?,
        _ => return None,
    };
    let product = item["context"]["referred_product"]["product_retailer_id"].non_blank();
    let text = match product {
        Some(product) => join_lines([message.text, format!("Product: {product}")]),
        None => message.text,
    };
    let message = InboundMessage { text, reply_to: item["context"]["id"].non_blank(), ..message };
    (!message.text.is_empty() || !message.files.is_empty()).then_some(message)
}

/// The most specific name of a message's kind.
pub(super) fn kind_name(item: &Value) -> String {
    let name = item["type"].text();
    let specific = item[name]["type"].non_blank().or_else(|| item["type"].non_blank());
    specific.filter(|name| name != "unsupported").unwrap_or_else(|| "unknown".to_owned())
}

fn media(body: &Value, kind: MediaKind) -> Option<InboundMessage> {
    // Newer payloads also have a URL, but it expires in minutes, whereas the id lasts for days.
    let file = MediaRef {
        locator: body["id"].non_blank()?,
        kind,
        name: body["filename"].non_blank(),
        mime: media_type(&body["mime_type"]),
        size: body["file_size"].number(),
    };
    Some(InboundMessage { files: vec![file], ..InboundMessage::text(body["caption"].text()) })
}

fn choice(id: &Value, title: &Value) -> Option<InboundMessage> {
    let text = title.non_blank().or_else(|| id.non_blank())?;
    Some(InboundMessage { answer: payload::decode(id.text()), ..InboundMessage::text(text) })
}

fn interactive(body: &Value) -> Option<InboundMessage> {
    let name = body["type"].text();
    let reply = &body[name];
    match name {
        "button_reply" | "list_reply" => choice(&reply["id"], &reply["title"]),
        "nfm_reply" => Some(InboundMessage::text(form_reply_text(reply))),
        _ => None,
    }
}

/// The response to a WhatsApp Flow or an address request, one field a line.
fn form_reply_text(reply: &Value) -> String {
    let response = match &reply["response_json"] {
        Value::String(text) => json::parse(text.as_bytes()),
        other => other.clone(),
    };
    let fields = response.as_object().into_iter().flatten().filter(|(name, _)| *name != "flow_token");
    let text = join_lines(fields.map(|(name, value)| format!("{name}: {}", field_text(value))));
    if text.is_empty() { reply["body"].text().trim().to_owned() } else { text }
}

fn field_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(values) => values.iter().map(field_text).collect::<Vec<_>>().join(", "),
        // An uploaded file; its other fields are download details.
        Value::Object(file) if file.contains_key("file_name") => field_text(&value["file_name"]),
        Value::Object(fields) => fields
            .iter()
            .map(|(name, value)| format!("{name}: {}", field_text(value)))
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}

fn contact_text(card: &Value) -> String {
    let joined = |object: &Value, keys: &[&str], separator: &str| {
        keys.iter().filter_map(|key| object[*key].non_blank()).collect::<Vec<_>>().join(separator)
    };
    let from_vcard =
        || card["vcard"].text().lines().find_map(|line| line.strip_prefix("FN:")).map(str::to_owned);
    let name = card["name"]["formatted_name"].non_blank().or_else(from_vcard);
    let name = name.unwrap_or_else(|| joined(&card["name"], &["first_name", "last_name"], " "));

    let mut details = vec![joined(&card["org"], &["title", "department", "company"], ", ")];
    for (list, key) in [("phones", "phone"), ("emails", "email"), ("urls", "url")] {
        details.extend(card[list].list().iter().filter_map(|entry| entry[key].non_blank()));
    }
    let address = |entry| joined(entry, &["street", "city", "state", "zip", "country"], ", ");
    details.extend(card["addresses"].list().iter().map(address));
    details.extend(card["birthday"].non_blank().map(|date| format!("Birthday: {date}")));
    readable::contact(&name, &details)
}

fn order_text(body: &Value) -> String {
    let line = |item: &Value| OrderLine {
        product: item["product_retailer_id"].non_blank().unwrap_or_default(),
        quantity: item["quantity"].non_blank().unwrap_or_else(|| "1".to_owned()),
        unit_price: item["item_price"]
            .non_blank()
            .map(|it| format!("{it} {}", item["currency"].text()))
            .unwrap_or_default(),
    };
    readable::order(&body["product_items"].list().iter().map(line).collect::<Vec<_>>(), body["text"].text())
}
