//! Reads the messages, receipts and events that a partner posts.

use serde_json::Value;

use crate::json::LenientJson as _;
use crate::render::{payload, readable};
use crate::{
    Address, Answer, BodyError, Echo, ErrorClass, FailureReason, IgnoreReason, InboundEvent, InboundKind,
    InboundMessage, MediaKind, MediaRef, Profile, Receipt, ReceiptStatus, ReceiptTarget, Time,
};

const ID_BYTES_MAX: usize = 256;

/// Why a body is rejected. The text goes to the partner.
#[derive(Debug, thiserror::Error)]
pub(super) enum InvalidBody {
    #[error(transparent)]
    Compression(#[from] BodyError),
    #[error("the body must be a JSON object or an array of objects")]
    Syntax,
    #[error("`{0}` must be a string of 1 to {ID_BYTES_MAX} bytes")]
    Id(&'static str),
    #[error("`{0}` must be {1}")]
    Field(&'static str, &'static str),
    #[error("a message must have `text` or `content`")]
    Empty,
}

type Parsed<T> = Result<T, InvalidBody>;

pub(super) fn parse_events(objects: &[Value]) -> Parsed<Vec<InboundEvent>> {
    let mut events = Vec::new();
    for object in objects {
        let template = InboundEvent {
            addresses: vec![customer_address(object)?],
            sent_at: parse_time(&object["channel"]["time"])?,
            profile: profile(object),
            ..InboundEvent::ignored("", IgnoreReason::Notice)
        };
        let kinds = match object["type"].text() {
            "Receipt" => vec![receipt(object)?],
            "Event" => parse_event_list(object)?,
            "" | "Text" | "Structured" => parse_message(object)?,
            kind => vec![(message_id(object)?, InboundKind::Unsupported { kind: kind.to_owned() })],
        };
        let event = |(provider_id, kind)| InboundEvent { provider_id, kind, ..template.clone() };
        events.extend(kinds.into_iter().map(event));
    }
    Ok(events)
}

pub(super) fn customer_address(object: &Value) -> Parsed<Address> {
    if !object.is_object() {
        return Err(InvalidBody::Syntax);
    }
    let to = &object["channel"]["to"]["id"];
    let from = &object["channel"]["from"]["id"];
    let is_recipient = if object["type"] == "Receipt" { !to.is_null() } else { is_outbound(object) };
    if is_recipient { parse_id(to, "channel.to.id") } else { parse_id(from, "channel.from.id") }
        .map(Address::user)
}

fn is_outbound(object: &Value) -> bool {
    object["direction"] == "Outbound"
}

fn parse_id(value: &Value, field: &'static str) -> Parsed<String> {
    value.non_blank().filter(|id| id.len() <= ID_BYTES_MAX).ok_or(InvalidBody::Id(field))
}

fn message_id(object: &Value) -> Parsed<String> {
    let nested = &object["channel"]["messageId"];
    parse_id(if nested.is_null() { &object["id"] } else { nested }, "channel.messageId")
}

fn parse_time(value: &Value) -> Parsed<Option<Time>> {
    let milliseconds = || value.text().parse::<jiff::Timestamp>().ok()?.as_millisecond().try_into().ok();
    match milliseconds() {
        None if !value.is_null() => Err(InvalidBody::Field("channel.time", "an RFC 3339 time")),
        milliseconds => Ok(milliseconds.map(Time)),
    }
}

fn profile(object: &Value) -> Profile {
    if object["type"] == "Receipt" || is_outbound(object) {
        return Profile::default();
    }
    let from = &object["channel"]["from"];
    let full_name = format!("{} {}", from["firstName"].text(), from["lastName"].text()).trim().to_owned();
    let name = from["nickname"].non_blank().or((!full_name.is_empty()).then_some(full_name));
    Profile { name, ..Profile::default() }
}

/// A message and its reactions, each with its provider id.
fn parse_message(object: &Value) -> Parsed<Vec<(String, InboundKind)>> {
    let id = message_id(object)?;
    if !(object["text"].is_string() || object["text"].is_null()) {
        return Err(InvalidBody::Field("text", "a string"));
    }
    let mut draft = ParsedContent::default();
    object["content"].list().iter().try_for_each(|item| draft.add(item))?;
    let ParsedContent { mut message, chosen_titles: choices, text_lines: lines, separate_events: others } =
        draft;
    let text = object["text"].non_blank().unwrap_or_else(|| choices.join(", "));
    message.text =
        if lines.is_empty() { text } else { readable::join_lines([text, readable::join_lines(lines)]) };
    message.reply_to = object["replyTo"].non_blank();
    let is_empty = message.text.trim().is_empty() && message.files.is_empty();
    if is_empty && others.is_empty() {
        return Err(InvalidBody::Empty);
    }
    let main = if is_outbound(object) {
        InboundKind::Echo(Echo { message, correlation: None })
    } else {
        InboundKind::Message(message)
    };
    // A reaction or placeholder would appear as the customer's.
    let others = others.into_iter().filter(|_| !is_outbound(object)).enumerate();
    let others = others.map(|(index, kind)| (format!("{id}:item:{index}"), kind));
    Ok((!is_empty).then(|| (id.clone(), main)).into_iter().chain(others).collect())
}

#[derive(Default)]
struct ParsedContent {
    message: InboundMessage,
    chosen_titles: Vec<String>,
    /// Locations and form values as text.
    text_lines: Vec<String>,
    separate_events: Vec<InboundKind>,
}

impl ParsedContent {
    fn add(&mut self, item: &Value) -> Parsed<()> {
        match item["contentType"].text() {
            "Attachment" => self.message.files.push(attachment(&item["attachment"])?),
            "ButtonResponse" => self.add_choice(&item["buttonResponse"])?,
            "FormResponse" => self.add_form(&item["formResponse"])?,
            "Location" => self.text_lines.push(location(&item["location"])?),
            "Reaction" => self.separate_events.push(InboundKind::Reaction {
                target: parse_id(&item["reaction"]["messageId"], "reaction.messageId")?,
                emoji: item["reaction"]["emoji"].non_blank(),
            }),
            "" => return Err(InvalidBody::Field("contentType", "the name of a content type")),
            kind => self.separate_events.push(InboundKind::Unsupported { kind: kind.to_owned() }),
        }
        Ok(())
    }

    fn add_choice(&mut self, button: &Value) -> Parsed<()> {
        let title = button["text"].non_blank();
        self.chosen_titles.push(title.ok_or(InvalidBody::Field("buttonResponse.text", "the chosen title"))?);
        match (&mut self.message.answer, payload::decode(button["payload"].text())) {
            (Some(answer), Some(next)) if answer.question == next.question => {
                answer.picked.extend(next.picked)
            }
            (answer @ None, first) => *answer = first,
            (Some(_), _) => {}
        }
        Ok(())
    }

    fn add_form(&mut self, form: &Value) -> Parsed<()> {
        let mut values = Vec::new();
        for field in form["fields"].list() {
            let id = parse_id(&field["id"], "formResponse.fields.id")?;
            let Some(value) = field["value"].non_blank() else { continue };
            self.text_lines.push(format!("{}: {value}", field["title"].as_str().unwrap_or(&id)));
            values.push((id, value));
        }
        let question = payload::decode_form(form["payload"].text());
        self.message.answer = question.map(|question| Answer { question, picked: Vec::new(), values });
        Ok(())
    }
}

fn attachment(file: &Value) -> Parsed<MediaRef> {
    let locator = file["url"].text().to_owned();
    if !url::Url::parse(&locator).is_ok_and(|url| matches!(url.scheme(), "http" | "https")) {
        return Err(InvalidBody::Field("attachment.url", "an HTTP or HTTPS URL"));
    }
    let media = MediaRef::from_media_type(locator, file["mime"].text());
    let kind = match file["mediaType"].text() {
        "Image" => MediaKind::Image,
        "Video" => MediaKind::Video,
        "Audio" => MediaKind::Audio,
        "Voice" => MediaKind::Voice,
        "Sticker" => MediaKind::Sticker,
        _ => media.kind,
    };
    Ok(MediaRef {
        kind,
        name: file["filename"].non_blank(),
        size: file["contentSizeBytes"].number(),
        ..media
    })
}

fn location(place: &Value) -> Parsed<String> {
    let degrees = |name: &str, limit: f64| place[name].as_f64().filter(|degrees| degrees.abs() <= limit);
    let position = degrees("latitude", 90.0).zip(degrees("longitude", 180.0));
    let (latitude, longitude) = position
        .ok_or(InvalidBody::Field("location", "an object with `latitude` and `longitude` in degrees"))?;
    Ok(readable::location(latitude, longitude, &[place["text"].text(), place["address"].text()]))
}

fn receipt(object: &Value) -> Parsed<(String, InboundKind)> {
    let target = if object["id"].is_null() { message_id(object)? } else { parse_id(&object["id"], "id")? };
    let name = object["status"].text();
    let status = match name {
        "Sent" => ReceiptStatus::Sent,
        "Delivered" => ReceiptStatus::Delivered,
        "Read" => ReceiptStatus::Read,
        "Failed" => ReceiptStatus::Failed(failure(object["reasons"][0]["code"].text())),
        _ => return Err(InvalidBody::Field("status", "`Sent`, `Delivered`, `Read` or `Failed`")),
    };
    let provider_id = format!("{target}:receipt:{name}");
    let receipt = Receipt { target: ReceiptTarget::Message(target), status, correlation: None };
    Ok((provider_id, InboundKind::Receipt(receipt)))
}

fn failure(code: &str) -> FailureReason {
    let (class, text) = match code {
        "RecipientOptedOut" => (ErrorClass::OptedOut, "The customer has opted out."),
        "RecipientUnreachable" => (ErrorClass::RecipientUnreachable, "The customer cannot be reached."),
        "MessageExpired" => (ErrorClass::WindowClosed, "The reply window is closed."),
        "RateLimited" => (ErrorClass::QuotaExceeded, "The messenger's rate limit was reached."),
        "MessageNotAllowed" | "UnsupportedMessage" => {
            (ErrorClass::ContentRejected, "The messenger rejected the message.")
        }
        // An unknown code is the partner's free text, which could hold personal data.
        _ => {
            return FailureReason::new(
                ErrorClass::Unexpected,
                "The middleware could not deliver the message.",
            );
        }
    };
    FailureReason::new(class, text).with_code(code)
}

fn parse_event_list(object: &Value) -> Parsed<Vec<(String, InboundKind)>> {
    let notice = |(index, event): (usize, &Value)| -> Parsed<(String, InboundKind)> {
        let kind = match event["eventType"].text() {
            "Typing" => {
                return Ok(("typing".to_owned(), InboundKind::Typing(event["typing"]["type"] != "Off")));
            }
            "Edit" => InboundKind::Edit {
                target: parse_id(&event["edit"]["messageId"], "edit.messageId")?,
                text: event["edit"]["text"]
                    .non_blank()
                    .ok_or(InvalidBody::Field("edit.text", "the new text"))?,
            },
            "Delete" => {
                InboundKind::Delete { target: parse_id(&event["delete"]["messageId"], "delete.messageId")? }
            }
            "OptOut" => InboundKind::OptOut,
            "OptIn" => InboundKind::OptIn,
            _ => return Ok((String::new(), InboundKind::Ignored(IgnoreReason::Notice))),
        };
        Ok((format!("{}:event:{index}", message_id(object)?), kind))
    };
    let events = object["events"].as_array().ok_or(InvalidBody::Field("events", "an array"))?;
    events.iter().enumerate().map(notice).collect()
}
