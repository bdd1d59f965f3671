//! Splits a thread into parts, and turns each into the events of a conversation.
//!
//! A part depends on no later message, so it stays the same when its ticket is reopened and converted again.

use std::path::PathBuf;

use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, PartyId, Role, SessionId, Time};
use holdfast_domain::contact::{IdentifierKind, NAME_ATTRIBUTE};
use holdfast_domain::session::event::{
    Actor, AfterLeave, CloseReason, EventKind, LeaveReason, Notice, Party, Reopened,
};
use holdfast_spreadsheet::shorten;
use holdfast_text::normalize::fold_name;
use serde_json::Value;

use super::format::{Chat, Sender};
use super::messages::{File, Message};
use super::{Settings, Summary, session_id};
use crate::convert::hashed_id;
use crate::convert::journal::{Journal, split_text};
use crate::convert::userdata::{Items, clean_attribute, drop_secrets};
use crate::entry::Entry;
use crate::{ImportedRecord, InvalidJournal};

/// Milliseconds without a message after which agents have left, and a customer who has a reply starts a new part.
const SILENCE_MS: u64 = 86_400_000;
/// A longer gap always starts a new part.
const GAP_MS_MAX: u64 = 30 * SILENCE_MS;
const CUSTOMER: PartyId = PartyId(1);

/// A conversation that is ready for the archive.
pub(super) struct Part {
    pub conversation: ImportedRecord,
    pub entry: Entry,
    pub started: Time,
    pub files_to_copy: Vec<(FileId, PathBuf)>,
}

struct Builder<'a> {
    settings: &'a Settings,
    journal: Journal<'a>,
    id: SessionId,
    customer_nick: &'a str,
    /// The visible parties other than the customer, with their authors' ids or names; at most one of each role.
    other_parties: Vec<(Party, String)>,
    files: Vec<(FileId, PathBuf)>,
}

pub(super) fn build_parts(
    chat: &Chat,
    messages: &[Message<'_>],
    settings: &Settings,
    summary: &mut Summary,
) -> Result<Vec<Part>, InvalidJournal> {
    let contact = contact_attributes(chat, settings, summary);
    let data = userdata_groups(chat, settings, summary);
    let service = chat.service.as_deref().map(fold_name).filter(|service| !service.is_empty());
    let service = service.as_ref().unwrap_or(&settings.default_service);
    let id_of = |part| session_id(&settings.source, &chat.id.to_string(), part);
    let mut parts = Vec::new();
    for (messages, number) in split(messages).zip(1..) {
        let id = id_of(number);
        let first = &messages[0];
        let mut journal = Journal::new(id, first.at, summary);
        let creator = if first.from == Sender::Customer { Actor::Party(CUSTOMER) } else { Actor::System };
        let data = data.iter().flat_map(|items| journal.set_data(items.clone())).collect();
        let reopened = (number > 1).then(|| Reopened::new(id_of(1), id_of(number - 1)));
        journal.create(service, creator, contact.clone(), data, reopened);
        let named = messages.iter().filter(|message| message.from == Sender::Customer).find_map(author_name);
        let nick = contact.get(NAME_ATTRIBUTE).map(String::as_str).or(named).unwrap_or("Customer");
        journal.join(Role::Customer, Audience::All, nick, None);
        let mut builder = Builder {
            settings,
            journal,
            id,
            customer_nick: nick,
            other_parties: Vec::new(),
            files: Vec::new(),
        };
        for burst in messages.chunk_by(|earlier, later| later.at.since(earlier.at) < SILENCE_MS) {
            // Waiting for days is not handle time.
            builder.remove_parties(|_| true);
            burst.iter().for_each(|message| builder.add(message));
        }
        // It must count once, and not move to another part later.
        builder.add_outcome(chat.rating.filter(|_| number == 1), chat.disposition.as_deref());
        let conversation = builder.journal.finish(CloseReason::Requested);
        let entry = conversation.to_entry(builder.files.iter().map(|(id, _)| id.to_string()).collect())?;
        parts.push(Part { conversation, entry, started: first.at, files_to_copy: builder.files });
    }
    Ok(parts)
}

fn split<'a, 'b>(messages: &'a [Message<'b>]) -> impl Iterator<Item = &'a [Message<'b>]> {
    let mut has_reply = false;
    messages.chunk_by(move |earlier, later| {
        has_reply |= matches!(earlier.from, Sender::Agent | Sender::Bot) && !earlier.is_internal;
        let gap = later.at.since(earlier.at);
        let continues =
            gap <= GAP_MS_MAX && !(later.from == Sender::Customer && has_reply && gap >= SILENCE_MS);
        has_reply &= continues;
        continues
    })
}

fn contact_attributes(chat: &Chat, settings: &Settings, summary: &mut Summary) -> Items {
    let Some(customer) = &chat.customer else { return Items::new() };
    let given = [
        (NAME_ATTRIBUTE, None, customer.name.clone()),
        ("email", Some(IdentifierKind::Email), customer.email.clone()),
        ("phone", Some(IdentifierKind::Phone), customer.phone.clone()),
        (
            "customer",
            Some(IdentifierKind::CustomerNumber),
            customer.customer.as_ref().map(ToString::to_string),
        ),
    ];
    let usable = given.into_iter().filter_map(|(key, kind, value)| {
        Some((
            key.to_owned(),
            clean_attribute(kind, value?.trim(), summary).filter(|value| !value.is_empty())?,
        ))
    });
    let mut contact = usable.collect();
    drop_secrets(&mut contact, &settings.dropped_key_parts, summary);
    contact
}

/// Groups of userdata. If a conversation's limits are reached, the earlier ones are kept.
fn userdata_groups(chat: &Chat, settings: &Settings, summary: &mut Summary) -> [Items; 3] {
    let origin = [("source".to_owned(), settings.source.clone()), ("id".to_owned(), chat.id.to_string())];
    let given = [("subject", chat.subject.clone()), ("tags", chat.tags.as_ref().map(|tags| tags.join(", ")))];
    let given = given.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?)));
    let mut labels = given.collect();
    let mut data = Items::new();
    chat.data.iter().flatten().for_each(|(key, value)| flatten(key.clone(), value, &mut data));
    drop_secrets(&mut labels, &settings.dropped_key_parts, summary);
    drop_secrets(&mut data, &settings.dropped_key_parts, summary);
    let below = |prefix: &str, items: Items| -> Items {
        let present = items.into_iter().filter(|(_, value)| !value.is_empty());
        present.map(|(key, value)| (format!("{prefix}{key}"), value)).collect()
    };
    [below("import.", origin.into()), below("import.", labels), below("import.data.", data)]
}

fn flatten(key: String, value: &Value, items: &mut Items) {
    // An overlong key is dropped later, and must not be copied for each value below it.
    let fits = key.len() <= limits::USERDATA_KEY_BYTES;
    match value {
        Value::Object(fields) if fits => {
            fields.iter().for_each(|(name, value)| flatten(format!("{key}.{name}"), value, items));
        }
        Value::Array(values) if fits => {
            values.iter().enumerate().for_each(|(at, value)| flatten(format!("{key}.{at}"), value, items));
        }
        _ => drop(items.insert(key, value.as_str().map_or_else(|| value.to_string(), str::to_owned))),
    }
}

fn author_name<'a>(message: &Message<'a>) -> Option<&'a str> {
    message.author?.name.as_deref().map(str::trim).filter(|name| !name.is_empty())
}

/// Masking reads each piece of a long text by itself, so a piece must not end within a card or account number.
fn split_before_number(text: &str) -> usize {
    match text.trim_end_matches(|c: char| !c.is_alphabetic() || c.is_uppercase()) {
        "" => text.len(),
        kept => kept.len(),
    }
}

impl Builder<'_> {
    fn add(&mut self, message: &Message<'_>) {
        self.journal.advance_to(message.at);
        let audience = if message.is_internal { Audience::Staff } else { Audience::All };
        let by = self.join_author(message, audience);
        for text in split_text(&message.text, split_before_number) {
            let what = if message.is_internal { EventKind::note(text) } else { EventKind::message(text) };
            self.journal.push(by.clone(), audience, what);
        }
        message.files.iter().for_each(|file| self.add_file(file, by.clone(), audience));
        self.remove_parties(|party| party.audience != Audience::All);
    }

    /// An author who is not present joins: invisibly for a note, or else in place of the party with their role.
    fn join_author(&mut self, message: &Message<'_>, audience: Audience) -> Actor {
        let name = author_name(message);
        let (role, unnamed) = match message.from {
            Sender::System => return Actor::System,
            Sender::Customer if name.is_none_or(|name| name == self.customer_nick) => {
                return Actor::Party(CUSTOMER);
            }
            Sender::Customer => (Role::Customer, "Customer"),
            Sender::Agent => (Role::Agent, "Agent"),
            Sender::Bot => (Role::Bot, "Bot"),
        };
        let id = message.author.and_then(|author| author.id.as_ref()).map(ToString::to_string);
        let key = id.as_deref().or(name).unwrap_or_default();
        if let Some((party, _)) =
            self.other_parties.iter().find(|(party, known)| party.role == role && known == key)
        {
            return Actor::Party(party.id);
        }
        let agent =
            self.settings.agents_by_author_id.get(key).filter(|_| role == Role::Agent && id.is_some());
        if role == Role::Agent && agent.is_none() && id.is_some() {
            let name = name.map(|name| format!(" ({})", shorten(name))).unwrap_or_default();
            self.journal.summary.unmapped_agents.insert(shorten(key) + &name);
        }
        self.remove_parties(|party| party.role == role && audience == Audience::All);
        let nick = name.or(agent.map(|agent| agent.0.as_str())).unwrap_or(unnamed);
        let party = self.journal.join(role, audience, nick, agent.cloned());
        self.other_parties.push((party.clone(), key.to_owned()));
        Actor::Party(party.id)
    }

    fn remove_parties(&mut self, leaves: impl Fn(&Party) -> bool) {
        for (party, _) in self.other_parties.extract_if(.., |(party, _)| leaves(party)) {
            self.journal.leave(party.id, Actor::Party(party.id), LeaveReason::Requested, AfterLeave::Keep);
        }
    }

    fn add_file(&mut self, file: &File<'_>, by: Actor, audience: Audience) {
        let copy = file.content.as_ref().map(|content| {
            let key = hashed_id(&[b"file", &self.id.0, self.files.len().to_string().as_bytes()]);
            (
                FileId { key: u128::from_be_bytes(key), sha256: content.sha256, is_scanned: false },
                content.path.clone(),
            )
        });
        let notice = Notice::File {
            file_id: copy.as_ref().map_or_else(|| "import".to_owned(), |(id, _)| id.to_string()),
            name: self.journal.one_line_name(file.name, limits::NAME_CHARS),
            bytes: file.bytes,
            mime: self.journal.one_line_name(file.mime, limits::NAME_CHARS),
            meta: None,
        };
        let shared = self.journal.push(by, audience, EventKind::Notice(notice));
        match copy {
            Some(copy) => self.files.push(copy),
            None => self.journal.mark_file_deleted(shared, audience),
        }
    }

    fn add_outcome(&mut self, rating: Option<i64>, disposition: Option<&str>) {
        if let Some(rating) = rating {
            // Reports count only a rating that the customer set after the start.
            let set = [("customer.stars".to_owned(), rating.to_string())].into();
            self.journal.push(
                Actor::Party(CUSTOMER),
                Audience::All,
                EventKind::UserdataChanged { set, removed: Vec::new() },
            );
        }
        let code = self.journal.one_line_name(disposition.unwrap_or_default(), limits::NAME_CHARS);
        if !code.is_empty() {
            self.journal.push(Actor::System, Audience::Staff, EventKind::Disposition { code });
        }
    }
}
