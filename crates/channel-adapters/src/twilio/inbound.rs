//! Reads Twilio's incoming messages and status callbacks.

use std::borrow::Cow;
use std::collections::BTreeMap;

use http::Method;

use super::{CORRELATION_PARAMETER, bare_number, errors};
use crate::render::readable;
use crate::sms::{self, Keyword};
use crate::{
    Address, EntryPoint, IgnoreReason, InboundEvent, InboundKind, InboundMessage, MediaRef, Profile,
    RawRequest, Receipt, ReceiptStatus, ReceiptTarget,
};

struct WebhookFields<'a>(BTreeMap<Cow<'a, str>, Cow<'a, str>>);

impl WebhookFields<'_> {
    /// The value of a parameter, unless it is absent or empty.
    fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(|value| &**value).filter(|value| !value.is_empty())
    }

    fn text(&self, name: &str) -> &str {
        self.get(name).unwrap_or_default()
    }
}

/// The events of a verified request. A message names the number that it was sent to, because the numbers of
/// a Messaging Service share one webhook. A status callback has the URL of its own channel.
pub(super) fn parse_events(request: &RawRequest) -> Vec<InboundEvent> {
    let form = if request.method == Method::GET { request.query.as_bytes() } else { &request.body[..] };
    let fields = WebhookFields(form_urlencoded::parse(form).collect());
    let ignored = |reason| vec![InboundEvent::ignored("", reason)];
    let Some(sid) = fields.get("MessageSid").or(fields.get("SmsMessageSid")).or(fields.get("SmsSid")) else {
        return ignored(IgnoreReason::Notice);
    };
    let events = match fields.get("MessageStatus").or(fields.get("SmsStatus")) {
        None | Some("received" | "receiving") if fields.get("OtherRecipients0").is_some() => {
            Some(ignored(IgnoreReason::Group))
        }
        None | Some("received" | "receiving") => message_events(sid, &fields),
        Some(status) => {
            receipt(sid, status, &fields, request.parameter(CORRELATION_PARAMETER)).map(|event| vec![event])
        }
    };
    events.unwrap_or_else(|| ignored(IgnoreReason::Malformed))
}

fn event(customer: &str, provider_id: String, kind: InboundKind) -> InboundEvent {
    let is_number = customer.trim_start_matches('+').bytes().all(|byte| byte.is_ascii_digit());
    let address = if is_number { Address::phone(customer) } else { Address::user(customer) };
    let account = String::new();
    let profile = Profile::default();
    InboundEvent { account, addresses: vec![address], provider_id, sent_at: None, profile, kind }
}

fn message_events(sid: &str, fields: &WebhookFields<'_>) -> Option<Vec<InboundEvent>> {
    let from = fields.get("From")?;
    let file = |index: usize| {
        let url = fields.get(&format!("MediaUrl{index}"))?;
        Some(MediaRef::from_media_type(url.to_owned(), fields.text(&format!("MediaContentType{index}"))))
    };
    let message = InboundMessage {
        text: text(fields),
        files: (0..).map_while(file).collect(),
        reply_to: fields.get("OriginalRepliedMessageSid").map(str::to_owned),
        answer: None,
    };
    // The server recognizes the standard keywords. Twilio's Advanced Opt-Out reports custom ones.
    let consent = match (fields.text("OptOutType"), sms::parse_keyword(&message.text)) {
        ("STOP", None | Some(Keyword::Start)) => Some(InboundKind::OptOut),
        ("START", None | Some(Keyword::Stop)) => Some(InboundKind::OptIn),
        _ => None,
    };
    let kind = if message.text.trim().is_empty() && message.files.is_empty() {
        InboundKind::Unsupported { kind: fields.get("MessageType").unwrap_or("empty").to_owned() }
    } else {
        InboundKind::Message(message)
    };
    let name = fields.get("ProfileName").map(str::to_owned);
    let profile = Profile { name, entry: entry_point(fields), ..Profile::default() };
    let consent = consent.map(|kind| event(from, format!("{sid}:consent"), kind));
    let events = consent.into_iter().chain([InboundEvent { profile, ..event(from, sid.to_owned(), kind) }]);
    Some(
        events
            .map(|event| InboundEvent { account: bare_number(fields.text("To")).to_owned(), ..event })
            .collect(),
    )
}

/// The advertisement that a message on WhatsApp refers to.
fn entry_point(fields: &WebhookFields<'_>) -> Option<Box<EntryPoint>> {
    let field = |name| fields.get(name).map(str::to_owned);
    let entry = EntryPoint {
        kind: field("ReferralSourceType"),
        id: field("ReferralSourceId"),
        title: field("ReferralHeadline"),
        text: field("ReferralBody"),
        url: field("ReferralSourceUrl"),
        ..EntryPoint::default()
    };
    entry.non_empty()
}

fn text(fields: &WebhookFields<'_>) -> String {
    let body = fields.get("Body").or(fields.get("ButtonText")).unwrap_or_default();
    let degrees = |name: &str| fields.get(name)?.parse::<f64>().ok().filter(|degrees| degrees.is_finite());
    match degrees("Latitude").zip(degrees("Longitude")) {
        Some((latitude, longitude)) => {
            let place =
                readable::location(latitude, longitude, &[fields.text("Label"), fields.text("Address")]);
            readable::join_lines([body, &place])
        }
        None => body.to_owned(),
    }
}

fn receipt(
    sid: &str,
    status_name: &str,
    fields: &WebhookFields<'_>,
    correlation: Option<String>,
) -> Option<InboundEvent> {
    let status = match status_name {
        _ if fields.text("EventType") == "READ" => ReceiptStatus::Read,
        "accepted" | "scheduled" | "queued" | "sending" | "sent" => ReceiptStatus::Sent,
        "delivered" | "partially_delivered" => ReceiptStatus::Delivered,
        "read" => ReceiptStatus::Read,
        "failed" | "undelivered" | "canceled" => {
            ReceiptStatus::Failed(errors::from_delivery(fields.text("ErrorCode").parse().ok()))
        }
        _ => return Some(InboundEvent::ignored("", IgnoreReason::Notice)),
    };
    let receipt = Receipt { target: ReceiptTarget::Message(sid.to_owned()), status, correlation };
    Some(event(fields.get("To")?, format!("{sid}:{status_name}"), InboundKind::Receipt(receipt)))
}
