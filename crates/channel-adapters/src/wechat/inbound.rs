//! Reads the one message or event that each of WeChat's requests holds.

use super::xml::Fields;
use crate::render::{payload, readable};
use crate::{
    Address, EntryPoint, IgnoreReason, InboundEvent, InboundKind, InboundMessage, MediaKind, MediaRef,
    Profile, Time,
};

pub(super) fn parse_document(document: &[u8]) -> InboundEvent {
    let Some(fields) = Fields::parse(document) else {
        return InboundEvent::ignored("", IgnoreReason::Malformed);
    };
    let account = fields.text("ToUserName");
    let (Some(customer), Some(name)) = (fields.get("FromUserName"), fields.get("MsgType")) else {
        return InboundEvent::ignored(account, IgnoreReason::Malformed);
    };
    let name = name.to_ascii_lowercase();
    let time = fields.text("CreateTime");
    let kind = match name.as_str() {
        "event" => parse_event(&fields),
        // Connected hardware reports these.
        "device_event" | "device_text" | "device_status" => None,
        name => Some(match parse_message(name, &fields) {
            Some(message) => InboundKind::Message(message),
            None => InboundKind::Unsupported { kind: name.to_owned() },
        }),
    };
    let Some(kind) = kind else { return InboundEvent::ignored(account, IgnoreReason::Notice) };
    let provider_id = match fields.get("MsgId") {
        Some(id) => id.to_owned(),
        None => [name.as_str(), fields.text("Event"), customer, time, fields.text("EventKey")].join(":"),
    };
    InboundEvent {
        account: account.to_owned(),
        addresses: vec![Address::user(customer)],
        provider_id,
        sent_at: time.parse().ok().map(Time::from_seconds),
        profile: Profile { entry: entry_point(&fields), ..Profile::default() },
        kind,
    }
}

/// The scene of a QR code that the customer scanned.
fn entry_point(fields: &Fields) -> Option<Box<EntryPoint>> {
    let scene = fields.get("EventKey").filter(|_| fields.text("Event").eq_ignore_ascii_case("scan"))?;
    EntryPoint {
        kind: Some("qr_code".to_owned()),
        reference: Some(scene.to_owned()),
        ..EntryPoint::default()
    }
    .non_empty()
}

/// `None` for an event that has no meaning for a conversation, such as the location that WeChat reports every
/// few seconds, or a menu entry that opens a page or is followed by a message.
fn parse_event(fields: &Fields) -> Option<InboundKind> {
    match fields.text("Event").to_ascii_lowercase().as_str() {
        "subscribe" => Some(InboundKind::OptIn),
        "scan" => Some(InboundKind::Profile),
        "unsubscribe" => Some(InboundKind::OptOut),
        "click" => Some(InboundKind::Message(InboundMessage::text(fields.get("EventKey")?))),
        _ => None,
    }
}

fn parse_message(name: &str, fields: &Fields) -> Option<InboundMessage> {
    let file = |kind, mime: Option<String>| {
        let media =
            MediaRef { locator: fields.get("MediaId")?.to_owned(), kind, mime, ..MediaRef::default() };
        Some(InboundMessage { files: vec![media], ..InboundMessage::text(fields.text("Recognition")) })
    };
    let text = |text: String| (!text.is_empty()).then(|| InboundMessage::text(text));
    match name {
        "text" => {
            let answer = payload::decode(fields.text("bizmsgmenuid"));
            Some(InboundMessage { answer, ..InboundMessage::text(fields.get("Content")?) })
        }
        "image" => file(MediaKind::Image, None),
        "voice" => {
            let is_amr = fields.text("Format").eq_ignore_ascii_case("amr");
            file(MediaKind::Voice, is_amr.then(|| "audio/amr".to_owned()))
        }
        "video" | "shortvideo" => file(MediaKind::Video, Some("video/mp4".to_owned())),
        "location" => {
            let degrees = |name: &str| fields.get(name)?.parse::<f64>().ok().filter(|it| it.is_finite());
            text(readable::location(degrees("Location_X")?, degrees("Location_Y")?, &[fields.text("Label")]))
        }
        "link" => {
            let mut lines = ["Title", "Description", "Url"].map(|name| fields.text(name)).to_vec();
            lines.dedup();
            text(readable::join_lines(lines))
        }
        "miniprogrampage" => text(format!("Mini program: {}", fields.get("Title")?)),
        _ => None,
    }
}
