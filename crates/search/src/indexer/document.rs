//! The documents of conversations and items, and the keys by which they are filtered.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::Audience;
use holdfast_domain::contact::ExternalItem;
use holdfast_domain::session::event::{DeadlineKind, Event, EventKind};
use holdfast_domain::session::lookup::KnowledgeLookup;
use holdfast_domain::session::{Head, RecordState};
use holdfast_text::masking::Masks;
use holdfast_text::normalize::fold_name;
use serde::{Deserialize, Serialize};

use crate::indexer::text::{Passages, amendments, item_texts};
use crate::{Document, Filter};

/// Raise it with any change to the text or keys of documents. Each node then rebuilds its index.
pub(crate) const DOCUMENT_VERSION: u32 = 1;

/// What a document stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DocumentKind {
    /// Its id is the `SessionId`, and its time the start.
    Conversation,
    /// Its id is the `EntryId` in big-endian order.
    Item,
}

/// A property by which documents are filtered. Values must match exactly, except where noted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilterKey<'a> {
    Service,
    /// A channel's name, or `web`.
    Channel,
    /// The current or last queue.
    Queue,
    /// Any agent that was assigned.
    Agent,
    /// Ignores case.
    Disposition,
    Tag,
    /// `first`, `next`, `idle` or `none`.
    MissedDeadline,
    /// A channel or webhook to which a delivery has failed.
    Undelivered,
    /// One of the customer's attributes.
    Contact(&'a str),
    /// A userdata key, with the last value that all staff can see.
    Userdata(&'a str),
}

const KIND: &str = "kind";
const UNIT: &str = "unit";
const STATE: &str = "state";
const UNANSWERED: &str = "unanswered";

impl FilterKey<'_> {
    /// Matches the conversations that have this value.
    #[must_use]
    pub fn equals(self, value: &str) -> Filter {
        let (name, value) = self.entry(value);
        Filter { name, any_of: vec![value], granted: Vec::new() }
    }

    fn entry(self, value: &str) -> (String, String) {
        let name = match self {
            Self::Service => "service",
            Self::Channel => "channel",
            Self::Queue => "queue",
            Self::Agent => "agent",
            Self::Tag => "tag",
            Self::MissedDeadline => "missed_deadline",
            Self::Undelivered => "undelivered",
            Self::Disposition => return entry("disposition", &fold_name(value)),
            Self::Contact(key) => &format!("contact.{key}"),
            Self::Userdata(key) => &format!("data.{key}"),
        };
        entry(name, value)
    }
}

impl DocumentKind {
    /// Matches the documents of this kind in these units.
    pub(crate) fn filters(self, units: Vec<String>) -> [Filter; 2] {
        [
            Filter { name: KIND.to_owned(), any_of: vec![self.name().to_owned()], granted: Vec::new() },
            Filter { name: UNIT.to_owned(), any_of: units, granted: Vec::new() },
        ]
    }

    fn keys(self, unit: &str) -> Vec<(String, String)> {
        vec![entry(KIND, self.name()), entry(UNIT, unit)]
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Conversation => "conversation",
            Self::Item => "item",
        }
    }
}

/// Matches the conversations in one of these states.
#[must_use]
pub fn state_filter(states: &[RecordState]) -> Filter {
    Filter {
        name: STATE.to_owned(),
        any_of: states.iter().map(|state| state_name(*state).to_owned()).collect(),
        granted: Vec::new(),
    }
}

/// Matches the conversations with a question that a `knowledge` bot could not answer.
#[must_use]
pub fn unanswered_filter() -> Filter {
    Filter { name: UNANSWERED.to_owned(), any_of: vec![String::new()], granted: Vec::new() }
}

/// The document of a conversation, from all its events and the head that they produce.
#[must_use]
pub fn session_document(head: &Head, events: &[Event]) -> Document {
    let mut summary = EventSummary::new(Passages::new(amendments(events), Masks::default()));
    events.iter().for_each(|event| summary.add(event));
    summary_document(head, summary)
}

pub(crate) fn summary_document(head: &Head, summary: EventSummary) -> Document {
    let EventSummary { passages, staff_data, mut missed_deadlines, has_unanswered } = summary;
    if missed_deadlines.is_empty() {
        missed_deadlines.insert("none");
    }
    let mut keys = DocumentKind::Conversation.keys(&head.unit);
    keys.push(entry(STATE, state_name(head.state)));
    keys.extend(has_unanswered.then(|| entry(UNANSWERED, "")));
    keys.push(FilterKey::Service.entry(&head.service));
    keys.push(FilterKey::Channel.entry(head.channel.as_deref().unwrap_or("web")));
    keys.extend(head.queue.iter().map(|queue| FilterKey::Queue.entry(queue)));
    keys.extend(head.agents.iter().map(|agent| FilterKey::Agent.entry(&agent.0)));
    keys.extend(head.disposition.iter().map(|code| FilterKey::Disposition.entry(code)));
    keys.extend(head.tags.iter().map(|tag| FilterKey::Tag.entry(tag)));
    keys.extend(head.undelivered.iter().map(|failure| FilterKey::Undelivered.entry(&failure.name)));
    let masked = |key: &str, value: &str| passages.missing_masks.mask_value(key, value).text.into_owned();
    keys.extend(
        head.contact_attributes.iter().map(|(key, value)| FilterKey::Contact(key).entry(&masked(key, value))),
    );
    keys.extend(staff_data.iter().map(|(key, value)| FilterKey::Userdata(key).entry(&masked(key, value))));
    keys.extend(missed_deadlines.into_iter().map(|kind| FilterKey::MissedDeadline.entry(kind)));
    let mut document =
        Document { id: head.id.0, time: head.started_at.0, version: head.seq.0, keys, ..Document::default() };
    for passage in passages.finish() {
        let field =
            if passage.is_for_supervisors { &mut document.restricted_text } else { &mut document.text };
        field.push(passage.text);
    }
    document
}

pub(crate) fn item_document(item: &ExternalItem) -> Document {
    Document {
        id: item.id.0.to_be_bytes(),
        time: item.at.0,
        version: item.content_hash,
        text: item_texts(item).map(str::to_owned).collect(),
        restricted_text: Vec::new(),
        keys: DocumentKind::Item.keys(&item.unit),
    }
}

fn entry(name: &str, value: &str) -> (String, String) {
    (name.to_owned(), value.to_owned())
}

const fn state_name(state: RecordState) -> &'static str {
    match state {
        RecordState::New => "new",
        RecordState::Open => "open",
        RecordState::Offline => "offline",
        RecordState::Closed => "closed",
    }
}

pub(crate) struct EventSummary {
    passages: Passages,
    /// The userdata without the changes that only supervisors can see.
    staff_data: BTreeMap<String, String>,
    missed_deadlines: BTreeSet<&'static str>,
    has_unanswered: bool,
}

impl EventSummary {
    pub(crate) fn new(passages: Passages) -> Self {
        Self {
            passages,
            staff_data: BTreeMap::new(),
            missed_deadlines: BTreeSet::new(),
            has_unanswered: false,
        }
    }

    pub(crate) fn add(&mut self, event: &Event) {
        self.passages.add(event);
        self.has_unanswered |=
            KnowledgeLookup::from_event(event).is_some_and(|lookup| lookup.outcome.is_unanswered());
        let is_for_staff = matches!(event.audience, Audience::All | Audience::Staff);
        match &event.kind {
            EventKind::Created(init) if is_for_staff => self.staff_data.extend(init.data.clone()),
            EventKind::UserdataChanged { set, removed } if is_for_staff => {
                self.staff_data.extend(set.clone());
                self.staff_data.retain(|key, _| !removed.contains(key));
            }
            EventKind::ReplyDeadlineMissed(missed) => {
                self.missed_deadlines.insert(match missed.kind {
                    DeadlineKind::FirstReply => "first",
                    DeadlineKind::NextReply => "next",
                    DeadlineKind::Idle => "idle",
                });
            }
            _ => {}
        }
    }
}
