//! Apple's quick replies, list pickers, time pickers and forms, and the replies to them.

use serde_json::{Value, json};

use super::TITLE_CHARS_MAX;
use crate::json::LenientJson as _;
use crate::render::text::truncate;
use crate::render::{payload, readable};
use crate::{Answer, Content, ContentKind, FieldInput, InboundKind, InboundMessage, Item, LengthUnit, Time};

/// The Messages extension that displays Apple's own interactive messages.
pub(super) const EXTENSION_BUNDLE_ID: &str = "com.apple.messages.MSMessageExtensionBalloonPlugin:0000000000:\
                              com.apple.icloud.apps.messages.business.extension";

/// The longest identifier of a form page, which is the id of its field.
const PAGE_ID_CHARS_MAX: usize = 19;
/// Without it, Apple limits a field to 30 characters.
const INPUT_CHARS_MAX: usize = 300;
/// Apple requires a duration.
const SLOT_MINUTES_DEFAULT: u32 = 30;

/// The body of a message with content; `None` if Apple cannot display it.
pub(super) fn message_body(seq: u64, text: &str, content: &Content) -> Option<Value> {
    let items = &content.items;
    items.first()?;
    let title = if text.is_empty() {
        items.iter().map(|item| item.title.as_str()).collect::<Vec<_>>().join(" / ")
    } else {
        text.to_owned()
    };
    let title = truncate(&title, TITLE_CHARS_MAX, LengthUnit::Chars);
    let (name, feature) = match content.kind {
        ContentKind::QuickReplies => {
            let choice = |item: &Item| json!({"identifier": item.id, "title": item.title});
            (
                "quick-reply",
                json!({"summaryText": title, "items": items.iter().map(choice).collect::<Value>()}),
            )
        }
        ContentKind::List => ("listPicker", json!({"sections": sections(content)})),
        ContentKind::Time => {
            let slots = items.iter().map(slot).collect::<Option<Value>>()?;
            ("event", json!({"identifier": seq.to_string(), "title": title, "timeslots": slots}))
        }
        ContentKind::Form => ("dynamic", form(text, content)?),
        ContentKind::Link | ContentKind::Cards | ContentKind::Media => return None,
    };
    // Apple documents `version`, and its own samples send `mspVersion`.
    let data = json!({
        "version": "1.0",
        "mspVersion": "1.0",
        "requestIdentifier": payload::encode_form(seq),
        name: feature,
    });
    let mut interactive = json!({"bid": EXTENSION_BUNDLE_ID, "data": data});
    if content.kind != ContentKind::QuickReplies {
        interactive["receivedMessage"] =
            json!({"title": title, "subtitle": content.button_label, "style": "icon"});
        interactive["replyMessage"] = json!({"title": title, "style": "icon"});
    }
    if content.kind == ContentKind::Form {
        interactive["useLiveLayout"] = json!(true);
    }
    Some(json!({"type": "interactive", "interactiveData": interactive}))
}

fn sections(content: &Content) -> Value {
    let row = |(order, item): (usize, &Item)| {
        json!({
            "identifier": item.id,
            "order": order,
            "title": item.title,
            "subtitle": item.text,
            "style": "default",
        })
    };
    let section = |(order, items): (usize, &[Item])| {
        json!({
            "order": order,
            "title": items.first().and_then(|item| item.section.as_deref()).unwrap_or_default(),
            "multipleSelection": content.is_multi_select,
            "items": items.iter().enumerate().map(row).collect::<Value>(),
        })
    };
    content.items.chunk_by(|a, b| a.section == b.section).enumerate().map(section).collect()
}

/// Without a time zone offset, the device shows the slot in its own zone.
fn slot(item: &Item) -> Option<Value> {
    let Time(milliseconds) = item.starts_at?;
    let start = jiff::Timestamp::from_millisecond(milliseconds.try_into().ok()?).ok()?;
    let seconds = u64::from(item.duration_minutes.unwrap_or(SLOT_MINUTES_DEFAULT)) * 60;
    let start = start.strftime("%Y-%m-%dT%H:%M+0000").to_string();
    Some(json!({"identifier": item.id, "startTime": start, "duration": seconds}))
}

/// One page per field.
fn form(text: &str, content: &Content) -> Option<Value> {
    let fields = &content.items;
    if fields.iter().any(|field| field.id.chars().count() > PAGE_ID_CHARS_MAX) {
        return None;
    }
    let pages = fields.iter().enumerate().map(|(index, field)| form_page(field, fields.get(index + 1)));
    let data = json!({
        "startPageIdentifier": fields.first()?.id,
        "showSummary": true,
        "splash": {"splashtext": text, "buttonTitle": content.button_label.as_deref().unwrap_or("OK")},
        "pages": pages.collect::<Value>(),
    });
    Some(json!({"template": "messageForms", "version": "1.2", "data": data}))
}

fn form_page(field: &Item, next: Option<&Item>) -> Value {
    let next = next.map(|next| &next.id);
    let input = |keyboard: &str| {
        let options = json!({
            "required": field.required,
            "keyboardType": keyboard,
            "maximumCharacterCount": INPUT_CHARS_MAX,
        });
        json!({"type": "input", "options": options})
    };
    let mut page = match field.input.unwrap_or(FieldInput::Text) {
        FieldInput::Text => input("default"),
        FieldInput::Email => input("emailAddress"),
        FieldInput::Phone => input("phonePad"),
        FieldInput::Number => input("decimalPad"),
        // The latest date defaults to today.
        FieldInput::Date => {
            json!({
                "type": "datePicker",
                "options": {"dateFormat": "yyyy-MM-dd", "maximumDate": "2100-01-01"},
            })
        }
        FieldInput::Choice => {
            let option = |(index, choice): (usize, &String)| {
                json!({
                    "identifier": index.to_string(),
                    "title": choice,
                    "value": choice,
                    "nextPageIdentifier": next,
                })
            };
            let items: Value = field.choices.iter().enumerate().map(option).collect();
            json!({"type": "select", "multipleSelection": false, "items": items})
        }
    };
    page["pageIdentifier"] = json!(field.id);
    page["title"] = json!(field.title);
    page["subtitle"] = json!(field.text.as_ref().unwrap_or(&field.title));
    page["nextPageIdentifier"] = json!(next);
    page["submitForm"] = json!(next.is_none());
    page
}

pub(super) fn parse_reply(interactive: &Value) -> InboundKind {
    let data = &interactive["data"];
    let mut message = if data["dynamic"].is_object() { form_reply(data) } else { choice_reply(data) };
    if message.text.is_empty() {
        let bubble = data.get("replyMessage").unwrap_or(&interactive["replyMessage"]);
        message.text = bubble["title"].text().trim().to_owned();
    }
    if message.text.is_empty() {
        return InboundKind::Unsupported { kind: "interactive".to_owned() };
    }
    InboundKind::Message(message)
}

fn choice_reply(data: &Value) -> InboundMessage {
    let quick = &data["quick-reply"];
    let offered = quick["items"].list();
    let by_id =
        quick.get("selectedIdentifier").and_then(|id| offered.iter().find(|it| it["identifier"] == *id));
    let by_index = || offered.get(usize::try_from(quick["selectedIndex"].number()?).ok()?);
    // A picker's reply holds only the chosen items.
    let listed = data["listPicker"]["sections"].list().iter().flat_map(|section| section["items"].list());
    let chosen: Vec<&Value> =
        by_id.or_else(by_index).into_iter().chain(listed).chain(data["event"]["timeslots"].list()).collect();
    let titles =
        chosen.iter().filter_map(|item| item["title"].non_blank().or_else(|| item["startTime"].non_blank()));
    let answers = chosen.iter().filter_map(|item| payload::decode(item["identifier"].text()));
    let answer = answers.reduce(|mut answer, next| {
        answer.picked.extend(next.picked);
        answer
    });
    InboundMessage { answer, ..InboundMessage::text(titles.collect::<Vec<_>>().join(", ")) }
}

fn form_reply(data: &Value) -> InboundMessage {
    let mut lines = Vec::new();
    let mut values = Vec::new();
    for page in data["dynamic"]["selections"].list() {
        let entries = page["items"]
            .list()
            .iter()
            .filter_map(|it| it["value"].non_blank().or_else(|| it["title"].non_blank()));
        let value = entries.collect::<Vec<_>>().join(", ");
        let id = page["pageIdentifier"].text();
        if !value.is_empty() {
            let label = page["title"].non_blank().or_else(|| page["subtitle"].non_blank());
            lines.push(format!("{}: {value}", label.as_deref().unwrap_or(id)));
            values.push((id.to_owned(), value));
        }
    }
    let question = payload::decode_form(data["requestIdentifier"].text()).filter(|_| !values.is_empty());
    let answer = question.map(|question| Answer { question, picked: Vec::new(), values });
    InboundMessage { answer, ..InboundMessage::text(readable::join_lines(lines)) }
}
