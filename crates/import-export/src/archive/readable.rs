//! The readable copy of an entry's data, for people and other programs. An import ignores it.

use holdfast_base::types::Time;
use holdfast_domain::contact::{ExternalItem, Note, Profile};
use holdfast_domain::session::event::Event;
use holdfast_domain::stored::decode_event;
use serde_json::{Value, json};

use crate::body::{ContactBody, JournalBody};
use crate::conversation::decode_all;
use crate::entry::{Entry, Kind};

/// Writes an event as JSON on one line.
pub type Render = fn(&Event) -> serde_json::Result<String>;

/// Calls `write` with the JSON values of an entry. What this release cannot decode has no readable copy.
pub(super) fn with_content<T>(
    entry: &Entry,
    render: Option<Render>,
    write: impl FnOnce(&mut dyn Iterator<Item = String>) -> T,
) -> T {
    let values: Vec<Value> = match entry.kind {
        Kind::Conversation => {
            if let Some((render, body)) = render.zip(entry.body::<JournalBody>().ok()) {
                let events = decode_all(&body.events, body.first_seq(), decode_event);
                return write(&mut events.filter_map(|event| render(&event.ok()?).ok()));
            }
            Vec::new()
        }
        Kind::Contact => entry.body().map(|body| contact_json(&body)).unwrap_or_default(),
        Kind::Item => entry.body().iter().map(item_json).collect(),
        Kind::Hold | Kind::Erasure => serde_json::from_slice(&entry.data).into_iter().collect(),
        Kind::Person | Kind::Password | Kind::AgentDay | Kind::Erased | Kind::Audit => Vec::new(),
    };
    write(&mut values.iter().map(Value::to_string))
}

fn contact_json(body: &ContactBody) -> Vec<Value> {
    let Profile { identifiers, names, attributes, tags, merged_into, .. } = &body.profile;
    let identifiers: Vec<_> = identifiers
        .iter()
        .map(|known| json!({"kind": known.kind.name(), "value": known.value, "verified": known.verified}))
        .collect();
    let profile = json!({
        "type": "profile", "identifiers": identifiers, "names": names, "attributes": attributes,
        "tags": tags, "merged_into": merged_into.map(|survivor| survivor.to_string()),
    });
    let notes = body.notes.iter().map(|Note { author, unit, at, text, .. }| {
        json!({"type": "note", "author": author, "unit": unit, "at": format_time(*at), "text": text})
    });
    std::iter::once(profile).chain(notes).collect()
}

fn item_json(ExternalItem { contact, unit, kind, at, title, text, url, .. }: &ExternalItem) -> Value {
    json!({
        "type": "item", "contact": contact.to_string(), "unit": unit, "kind": kind, "at": format_time(*at),
        "title": title, "text": text, "url": url,
    })
}

fn format_time(at: Time) -> Option<String> {
    jiff::Timestamp::from_millisecond(at.0.cast_signed()).ok().map(|at| at.to_string())
}
