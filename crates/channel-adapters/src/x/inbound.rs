//! Reads X's webhooks. The X Activity API wraps the Account Activity API's payload in `data.payload`.

use serde_json::Value;

use crate::json::{self, LenientJson as _};
use crate::render::{payload, readable};
use crate::{
    Address, Echo, EntryPoint, IgnoreReason, InboundEvent, InboundKind, InboundMessage, MediaKind, MediaRef,
    Profile, Receipt, ReceiptStatus, ReceiptTarget, Time,
};

const MESSAGES_KEY: &str = "direct_message_events";
const TYPING_KEY: &str = "direct_message_indicate_typing_events";
const READS_KEY: &str = "direct_message_mark_read_events";
const PAYLOAD_POINTER: &str = "/data/payload";

/// A webhook body.
struct Activity<'a> {
    account: String,
    payload: &'a Value,
}

/// The events of a verified body. `user_id` is the account if the body names none.
pub(super) fn parse_events(body: &[u8], user_id: &str) -> Vec<InboundEvent> {
    let body @ Value::Object(_) = json::parse(body) else {
        return vec![InboundEvent::ignored("", IgnoreReason::Malformed)];
    };
    let activity = Activity::new(&body, user_id);
    let entries = |list: &str| activity.payload[list].list().iter();
    let mut events: Vec<Option<InboundEvent>> = Vec::new();
    events.extend(entries(MESSAGES_KEY).map(|entry| activity.message(entry)));
    events.extend(
        entries(TYPING_KEY)
            .map(|entry| activity.typing_or_read_event(entry, "typing", |_| InboundKind::Typing(true))),
    );
    events.extend(entries(READS_KEY).map(|entry| activity.typing_or_read_event(entry, "read", read_receipt)));
    if body["data"]["event_type"] == "chat.received" {
        events.push(activity.encrypted_message(&body["data"]["event_uuid"]));
    }
    if events.is_empty() {
        return vec![activity.ignored(IgnoreReason::Notice)];
    }
    events
        .into_iter()
        .map(|event| event.unwrap_or_else(|| activity.ignored(IgnoreReason::Malformed)))
        .collect()
}

/// The body without the events and profiles of these customers; `None` if it has none of them.
pub(super) fn body_without_customers(body: &[u8], user_id: &str, customers: &[Address]) -> Option<String> {
    let original = json::parse(body);
    let activity = Activity::new(&original, user_id);
    let is_listed = |id: &str| customers.iter().any(|customer| customer.value == id);
    let mut body = original.clone();
    let payload =
        body.pointer_mut(if original.pointer(PAYLOAD_POINTER).is_some() { PAYLOAD_POINTER } else { "" })?;
    for list in [MESSAGES_KEY, TYPING_KEY, READS_KEY] {
        if let Some(Value::Array(entries)) = payload.get_mut(list) {
            entries.retain(|entry| !activity.other_party(entry).is_some_and(|(id, _)| is_listed(&id)));
        }
    }
    if let Some(Value::Object(users)) = payload.get_mut("users") {
        users.retain(|id, _| !is_listed(id));
    }
    (body != original).then(|| body.to_string())
}

impl<'a> Activity<'a> {
    fn new(body: &'a Value, user_id: &str) -> Self {
        let account =
            body["for_user_id"].non_blank().or_else(|| body["data"]["filter"]["user_id"].non_blank());
        let payload = body.pointer(PAYLOAD_POINTER).unwrap_or(body);
        Self { account: account.unwrap_or_else(|| user_id.to_owned()), payload }
    }

    fn ignored(&self, reason: IgnoreReason) -> InboundEvent {
        InboundEvent::ignored(&self.account, reason)
    }

    /// The other party of an entry, and whether that party sent it.
    fn other_party(&self, entry: &Value) -> Option<(String, bool)> {
        let entry = entry.get("message_create").unwrap_or(entry);
        let sender = entry["sender_id"].non_blank()?;
        if sender == self.account {
            Some((entry["target"]["recipient_id"].non_blank()?, false))
        } else {
            Some((sender, true))
        }
    }

    fn event(
        &self,
        customer: String,
        provider_id: String,
        time: Option<Time>,
        kind: InboundKind,
    ) -> InboundEvent {
        let user = &self.payload["users"][&customer];
        let user = user.get("data").unwrap_or(user);
        let username = user["username"].non_blank().or_else(|| user["screen_name"].non_blank());
        let profile = Profile { name: user["name"].non_blank(), username, ..Profile::default() };
        let (account, addresses) = (self.account.clone(), vec![Address::user(customer)]);
        InboundEvent { account, addresses, provider_id, sent_at: time, profile, kind }
    }

    fn message(&self, entry: &Value) -> Option<InboundEvent> {
        if !entry["message_create"].is_object() {
            return Some(self.ignored(IgnoreReason::Notice));
        }
        let (customer, is_inbound) = self.other_party(entry)?;
        let data = &entry["message_create"]["message_data"];
        let message = parse_message(data);
        let is_empty = message.text.is_empty() && message.files.is_empty();
        let kind = match (is_inbound, is_empty) {
            (true, false) => InboundKind::Message(message),
            (true, true) => InboundKind::Unsupported {
                kind: data["attachment"]["type"].as_str().unwrap_or("empty").to_owned(),
            },
            (false, false) if customer != self.account => {
                InboundKind::Echo(Echo { message, correlation: None })
            }
            (false, _) => return Some(self.ignored(IgnoreReason::Notice)),
        };
        let mut event = self.event(
            customer,
            entry["id"].non_blank()?,
            entry["created_timestamp"].number().map(Time),
            kind,
        );
        event.profile.entry =
            entry["initiated_via"]["tweet_id"].non_blank().filter(|_| is_inbound).and_then(post_entry_point);
        Some(event)
    }

    /// A typing or read event, which has no id. Those of the account itself are ignored.
    fn typing_or_read_event(
        &self,
        entry: &Value,
        name: &str,
        kind: fn(Time) -> InboundKind,
    ) -> Option<InboundEvent> {
        let (customer, true) = self.other_party(entry)? else {
            return Some(self.ignored(IgnoreReason::Notice));
        };
        let time = Time(entry["created_timestamp"].number()?);
        let provider_id = format!("{name}:{customer}:{}", time.0);
        Some(self.event(customer, provider_id, Some(time), kind(time)))
    }

    /// A message of X Chat, which only the participants' devices can decrypt.
    fn encrypted_message(&self, event_id: &Value) -> Option<InboundEvent> {
        let chat = self.payload;
        if chat["conversation_id"].text().starts_with('g') {
            return Some(self.ignored(IgnoreReason::Group));
        }
        let sender = chat["sender_id"].non_blank()?;
        if sender == self.account {
            return Some(self.ignored(IgnoreReason::Notice));
        }
        let kind = InboundKind::Unsupported { kind: "encrypted".to_owned() };
        let id = chat["id"].non_blank().or_else(|| event_id.non_blank())?;
        Some(self.event(sender, id, chat["created_at_msec"].number().map(Time), kind))
    }
}

/// The post whose message button the customer pressed.
fn post_entry_point(id: String) -> Option<Box<EntryPoint>> {
    let url = Some(format!("https://x.com/i/status/{id}"));
    EntryPoint { kind: Some("post".to_owned()), id: Some(id), url, ..EntryPoint::default() }.non_empty()
}

fn read_receipt(time: Time) -> InboundKind {
    let target = ReceiptTarget::Watermark(time);
    InboundKind::Receipt(Receipt { target, status: ReceiptStatus::Read, correlation: None })
}

/// Restores the text as it was typed: X escapes it, shortens its links, and appends a link to its attachment.
fn parse_message(data: &Value) -> InboundMessage {
    let attachment = &data["attachment"];
    let file = media(&attachment["media"]);
    let escaped = data["text"].text();
    let mut text = escaped.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
    if let (Some(_), Some(link)) = (&file, attachment["media"]["url"].non_blank()) {
        text = text.replace(&link, "");
    }
    let links = data["entities"]["urls"].list().iter();
    let mut links: Vec<(String, String)> =
        links.filter_map(|link| link["url"].non_blank().zip(link["expanded_url"].non_blank())).collect();
    links.sort_unstable();
    links.dedup();
    // In reverse order, a link comes before any other that is its prefix.
    for (short, expanded) in links.iter().rev() {
        text = text.replace(short, expanded);
    }
    InboundMessage {
        text: readable::join_lines([text, location(&attachment["location"]).unwrap_or_default()]),
        files: file.into_iter().collect(),
        reply_to: None,
        answer: payload::decode(data["quick_reply_response"]["metadata"].text()),
    }
}

/// An image, or the best MP4 variant of a video, animation or voice note.
fn media(media: &Value) -> Option<MediaRef> {
    let variants = media["video_info"]["variants"].list().iter();
    let videos = variants.filter(|variant| variant["content_type"] == "video/mp4");
    if let Some(best) = videos.max_by_key(|variant| variant["bitrate"].number()) {
        let video = MediaRef::from_media_type(best["url"].non_blank()?, "video/mp4");
        return Some(if media["audio_only"] == true {
            MediaRef { kind: MediaKind::Voice, ..video }
        } else {
            video
        });
    }
    let locator = media["media_url_https"].non_blank().or_else(|| media["media_url"].non_blank())?;
    Some(MediaRef { locator, kind: MediaKind::Image, ..MediaRef::default() })
}

fn location(location: &Value) -> Option<String> {
    let place = &location["shared_place"]["place"];
    let name = place["full_name"].as_str().unwrap_or(place["name"].text());
    let shared = &location["shared_coordinate"]["coordinates"]["coordinates"];
    let point = if shared.is_array() { shared } else { &place["centroid"] };
    // GeoJSON has the longitude first.
    match point[1].as_f64().zip(point[0].as_f64()) {
        Some((latitude, longitude)) => Some(readable::location(latitude, longitude, &[name])),
        None => (!name.is_empty()).then(|| format!("Location: {name}")),
    }
}
