//! The values of contact rows, and the mutations that write and delete them.

use bytes::Bytes;
use holdfast_base::codec::{Fields, Row, Store, Writer};
use holdfast_base::types::{ContactId, JournalId, SessionId, Time};
use holdfast_domain::contact::{EntryId, ExternalItem, Link, Note, Profile, SessionFacts, Year};

use super::keys::{self, Subject};
use crate::changes;
use crate::journal::keys::journal;
use crate::rows::{Mutation, ReadError, Table};

pub(super) const VERSION: u8 = 1;

/// A note's key is never reused, so its timestamps are constant and its deletion is final.
const NOTE_TIMESTAMP: u64 = 1;
const NOTE_DELETE_TIMESTAMP: u64 = 2;

/// The progress of the backfill, which links records from before feature level 3 to their contacts.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Backfill {
    #[store(1)]
    pub stamp: u64,
    /// Records of this configuration version or a later one were linked by their owners.
    #[store(2)]
    pub linked_since_config: u64,
    /// Records that began after this time are not read.
    #[store(3)]
    pub until: Time,
    #[store(4)]
    pub processed_until: Time,
    /// The last processed record, which began at `processed_until`.
    #[store(5)]
    pub last_record: Option<SessionId>,
    #[store(6)]
    pub records_done: u64,
    #[store(7)]
    pub is_finished: bool,
    /// The regions with which this pass parses the records' phone numbers, separated by commas; `None` below
    /// level 4.
    #[store(170, default)]
    pub phone_regions: Option<String>,
    /// Whether this is a later pass, for a new phone region. It only links records.
    #[store(171, default)]
    pub is_repeat: bool,
}

impl Backfill {
    /// Whether the first backfill pass has finished. Requests such as exports are rejected until then. The
    /// result stays true when a configuration change starts another pass, so those requests keep working.
    #[must_use]
    pub const fn has_linked_all(&self) -> bool {
        self.is_finished || self.is_repeat
    }
}

#[derive(Row)]
pub(super) struct HistoryValue {
    #[store(1)]
    pub(super) unit: String,
}

/// The value of a row in the list of all contacts.
#[derive(Row)]
pub(super) struct ListValue {
    #[store(1)]
    pub(super) changed_at: Time,
}

pub(super) fn encode(value: &impl Row<Store>) -> Bytes {
    let mut out = Vec::new();
    Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(value));
    out.into()
}

/// Decodes the value of a contact row.
pub fn decode<T: Row<Store>>(value: &[u8]) -> Result<T, ReadError> {
    let decoded = Fields::<Store>::read(VERSION, value).and_then(|row| row.flatten());
    decoded.map_err(|error| ReadError(format!("a contact row cannot be decoded: {error}")))
}

pub(super) fn put(partition: Bytes, clustering: Bytes, value: Bytes, stamp: u64) -> Mutation {
    Mutation::Put { table: Table::Contacts, partition, clustering, value, timestamp: stamp.cast_signed() }
}

pub(super) fn delete(partition: Bytes, clustering: Bytes, stamp: u64) -> Mutation {
    Mutation::Delete { table: Table::Contacts, partition, clustering, timestamp: stamp.cast_signed() }
}

pub(super) fn id_key(contact: ContactId) -> Bytes {
    Bytes::copy_from_slice(&contact.0)
}

fn note_key(note: EntryId) -> Bytes {
    Bytes::copy_from_slice(&note.0.to_be_bytes())
}

/// Writes a profile with its stamp.
#[must_use]
pub fn put_profile(profile: &Profile) -> Mutation {
    put(keys::profile(profile.id), Bytes::new(), encode(profile), profile.stamp)
}

/// Records the time of a profile's last change in the list of all contacts.
#[must_use]
pub fn put_list_row(profile: &Profile, changed_at: Time) -> Mutation {
    put(keys::list(profile.id), id_key(profile.id), encode(&ListValue { changed_at }), profile.stamp)
}

/// Lists a profile under a search term.
#[must_use]
pub fn put_term(term: u128, profile: &Profile) -> Mutation {
    put(keys::term(term), id_key(profile.id), Bytes::from_static(&[VERSION]), profile.stamp)
}

/// Reverses [`put_term`].
#[must_use]
pub fn delete_term(term: u128, profile: &Profile) -> Mutation {
    delete(keys::term(term), id_key(profile.id), profile.stamp)
}

/// Writes a conversation's link with its stamp.
#[must_use]
pub fn put_link(session: SessionId, link: &Link) -> Mutation {
    Mutation::Put {
        table: Table::RecordHeads,
        partition: journal(&JournalId::Session(session)).into(),
        clustering: keys::LINK_KEY,
        value: encode(link),
        timestamp: link.stamp.cast_signed(),
    }
}

fn put_history(contact: ContactId, (at, subject): (Time, Subject), unit: &str, stamp: u64) -> Mutation {
    let value = encode(&HistoryValue { unit: unit.to_owned() });
    put(keys::history(contact, Year::containing(at)), keys::history_entry(at, subject), value, stamp)
}

/// Adds a conversation to the history of the contact that it is linked to.
#[must_use]
pub fn put_session(facts: &SessionFacts, link: &Link) -> Mutation {
    let entry = (facts.started_at, Subject::Conversation(facts.session));
    put_history(link.contact, entry, &facts.unit, link.stamp)
}

/// Removes a conversation from the history of a contact that it was linked to.
#[must_use]
pub fn delete_session(facts: &SessionFacts, contact: ContactId, stamp: u64) -> Mutation {
    let entry = keys::history_entry(facts.started_at, Subject::Conversation(facts.session));
    delete(keys::history(contact, Year::containing(facts.started_at)), entry, stamp)
}

/// The history row of an item, its row in the list of all items, and the item. They are written in this order.
#[must_use]
pub fn put_item(item: &ExternalItem, stamp: u64) -> [Mutation; 3] {
    [
        put_history(item.contact, (item.at, Subject::Item(item.id)), &item.unit, stamp),
        changes::list_item(item.id, item.at),
        put(keys::item(item.id), Bytes::new(), encode(item), stamp),
    ]
}

/// Writes a note.
#[must_use]
pub fn put_note(contact: ContactId, note: &Note) -> Mutation {
    put(keys::notes(contact), note_key(note.id), encode(note), NOTE_TIMESTAMP)
}

/// Deletes a note.
#[must_use]
pub fn delete_note(contact: ContactId, note: EntryId) -> Mutation {
    delete(keys::notes(contact), note_key(note), NOTE_DELETE_TIMESTAMP)
}

/// Writes the backfill's progress with its stamp.
#[must_use]
pub fn put_backfill(backfill: &Backfill) -> Mutation {
    put(keys::BACKFILL_PARTITION, Bytes::new(), encode(backfill), backfill.stamp)
}
