//! Reads the one message that each of Apple's requests holds.

use percent_encoding::percent_decode_str;
use serde_json::Value;

use super::interactive;
use crate::json::{self, LenientJson as _};
use crate::render::readable;
use crate::{
    Address, EntryPoint, IgnoreReason, InboundEvent, InboundKind, InboundMessage, MediaKind, MediaRef,
    Profile, RawRequest,
};

pub(super) const ATTACHMENT_PLACEHOLDER: char = '\u{FFFC}';

/// The capabilities that decide how content is sent.
const CAPABILITIES: [&str; 4] = ["QUICK", "LIST", "TIME", "FORM"];

pub(super) fn parse_event(request: &RawRequest, body_limit: usize) -> InboundEvent {
    let body = request.decoded_body(body_limit).map(|body| json::parse(&body)).unwrap_or_default();
    let field = |name: &str, header: &str| {
        body[name]
            .non_blank()
            .or_else(|| request.header(header).filter(|it| !it.is_empty()).map(str::to_owned))
    };
    let account = field("destinationId", "destination-id").unwrap_or_default();
    let account = account.trim_start_matches("urn:biz:").to_owned();
    let (true, Some(provider_id), Some(customer)) =
        (body.is_object(), field("id", "id"), field("sourceId", "source-id"))
    else {
        return InboundEvent::ignored(&account, IgnoreReason::Malformed);
    };
    let locale = body["locale"].text().split('@').next().filter(|locale| !locale.is_empty());
    let profile = Profile {
        locale: locale.map(|it| it.replace('_', "-")),
        device: device_capabilities(request),
        entry: EntryPoint {
            intent: body["intent"].non_blank(),
            group: body["group"].non_blank(),
            ..EntryPoint::default()
        }
        .non_empty(),
        ..Profile::default()
    };
    let addresses = vec![Address::user(customer)];
    InboundEvent { account, addresses, provider_id, sent_at: None, profile, kind: parse_kind(&body) }
}

/// The known capabilities of the device, in upper case and separated by commas.
fn device_capabilities(request: &RawRequest) -> Option<String> {
    let list = request.header("capability-list").or_else(|| request.header("capabilities"))?;
    let list = percent_decode_str(list).decode_utf8_lossy();
    let is_listed = |known: &&str| list.split(',').any(|name| name.trim().eq_ignore_ascii_case(known));
    Some(CAPABILITIES.into_iter().filter(is_listed).collect::<Vec<_>>().join(","))
}

fn parse_kind(body: &Value) -> InboundKind {
    let name = body["type"].text();
    match name {
        "typing_start" => return InboundKind::Typing(true),
        "typing_end" => return InboundKind::Typing(false),
        "close" => return InboundKind::OptOut,
        "interactive" if body["interactiveDataRef"].is_object() => {
            return InboundKind::Deferred { locator: body["interactiveDataRef"].to_string() };
        }
        "interactive" => return interactive::parse_reply(&body["interactiveData"]),
        _ => {}
    }
    let mut text = body["body"].text().replace(ATTACHMENT_PLACEHOLDER, "");
    let link = &body["richLinkData"];
    if !text.contains(link["url"].text()) {
        text = readable::join_lines([&text, link["title"].text(), link["url"].text()]);
    }
    let files: Vec<MediaRef> = body["attachments"].list().iter().map(attachment).collect();
    if text.trim().is_empty() && files.is_empty() {
        return InboundKind::Unsupported { kind: if name.is_empty() { "unknown" } else { name }.to_owned() };
    }
    InboundKind::Message(InboundMessage { text, files, ..InboundMessage::default() })
}

fn attachment(file: &Value) -> MediaRef {
    let mime = file["mimeType"].as_str().unwrap_or(file["mime-type"].text());
    let media = MediaRef::from_media_type(file.to_string(), mime);
    // Messages records voice notes in the Core Audio Format.
    let kind = if file["name"].text().ends_with(".caf") { MediaKind::Voice } else { media.kind };
    MediaRef { kind, name: file["name"].non_blank(), size: file["size"].number(), ..media }
}
