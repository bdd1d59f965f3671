//! Finds and deletes contact rows for erasure and retention. All deletes have the timestamp [`ERASURE_TIMESTAMP`].

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use holdfast_base::types::{ContactId, JournalId, SessionId, Time};
use holdfast_domain::contact::{Contact, EntryId, Member, Profile, Year};

use super::ContactReader;
use super::keys::{self, Subject};
use super::rows::{HistoryValue, ListValue, decode, id_key};
use crate::erasure::ERASURE_TIMESTAMP;
use crate::journal::keys::journal;
use crate::rows::{Mutation, ReadError, Table};

const LIST_ROWS_PER_CALL: usize = 500;

/// A row of a contact's history. It may be stale: it has not been checked against the conversation's link or
/// the item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryRow {
    pub profile: ContactId,
    pub at: Time,
    pub subject: Subject,
    pub unit: String,
}

impl HistoryRow {
    /// The id of the conversation or item.
    #[must_use]
    pub const fn id(&self) -> [u8; 16] {
        match self.subject {
            Subject::Conversation(session) => session.0,
            Subject::Item(item) => item.0.to_be_bytes(),
        }
    }

    /// The conversation's id, or `None` if the row refers to an item.
    #[must_use]
    pub const fn session(&self) -> Option<SessionId> {
        match self.subject {
            Subject::Conversation(session) => Some(session),
            Subject::Item(_) => None,
        }
    }
}

impl ContactReader {
    /// All history rows of a contact and its members, except those of the conversations in `except`.
    pub async fn whole_history(
        &self,
        contact: &Contact,
        except: &[SessionId],
    ) -> Result<Vec<HistoryRow>, ReadError> {
        let except = except.iter().collect::<BTreeSet<_>>();
        let mut found = Vec::new();
        let mut partitions = Vec::new();
        for profile in contact.profiles() {
            partitions.extend(profile.history_years.iter().map(|year| (profile.id, *year)));
        }
        for (profile, year) in partitions {
            for row in self.partition(keys::history(profile, year)).await? {
                let Some((at, subject)) = keys::parse_history_entry(&row.clustering) else { continue };
                let HistoryValue { unit } = decode(&row.value)?;
                found.push(HistoryRow { profile, at, subject, unit });
            }
        }
        found.retain(|row| row.session().is_none_or(|session| !except.contains(&session)));
        Ok(found)
    }

    /// The deletes of all notes of one profile.
    pub async fn note_deletes(&self, profile: ContactId) -> Result<Vec<Mutation>, ReadError> {
        let notes = self.partition(keys::notes(profile)).await?;
        Ok(notes.into_iter().map(|note| delete(keys::notes(profile), note.clustering)).collect())
    }

    /// When a profile last changed; `None` if it is not in the list of all contacts.
    pub async fn changed_at(&self, profile: ContactId) -> Result<Option<Time>, ReadError> {
        let page = self.page(Table::Contacts, keys::list(profile), id_key(profile), 1).await?;
        let row = page.rows.first().filter(|row| row.clustering == id_key(profile));
        row.map(|row| decode(&row.value).map(|ListValue { changed_at: changed }| changed)).transpose()
    }

    /// One page of the profiles whose id starts with the byte `bucket` and whose last change precedes
    /// `before`. Also returns the `after` cursor for the next page, if there is one.
    pub async fn changed_before(
        &self,
        bucket: u8,
        after: Option<ContactId>,
        before: Time,
    ) -> Result<(Vec<ContactId>, Option<ContactId>), ReadError> {
        let from = after.map(|after| Bytes::from([&after.0[..], &[0]].concat())).unwrap_or_default();
        let page =
            self.page(Table::Contacts, keys::list(ContactId([bucket; 16])), from, LIST_ROWS_PER_CALL).await?;
        let mut found = Vec::new();
        let mut last = None;
        for row in &page.rows {
            let Ok(id) = row.clustering[..].try_into().map(ContactId) else { continue };
            let ListValue { changed_at } = decode(&row.value)?;
            found.extend((changed_at < before).then_some(id));
            last = Some(id);
        }
        Ok((found, last.filter(|_| page.has_more)))
    }

    /// Whether a contact still has rows to erase. Emptied profiles do not count, nor do the history rows of
    /// the conversations in `except`.
    pub async fn has_remnants(&self, id: ContactId, except: &[SessionId]) -> Result<bool, ReadError> {
        let Some(contact) = self.stored_or_erased(id).await? else { return Ok(false) };
        for profile in contact.profiles() {
            let is_listed = self.changed_at(profile.id).await?.is_some();
            if *profile != erased_profile(profile)
                || is_listed
                || !self.note_deletes(profile.id).await?.is_empty()
            {
                return Ok(true);
            }
        }
        Ok(!self.whole_history(&contact, except).await?.is_empty())
    }
}

/// What remains of an erased profile.
#[must_use]
pub fn erased_profile(profile: &Profile) -> Profile {
    let members = profile
        .members
        .iter()
        .map(|member| Member { contact: member.contact, chosen_attributes: BTreeMap::new() });
    Profile {
        stamp: ERASURE_TIMESTAMP.cast_unsigned(),
        history_years: profile.history_years.clone(),
        members: members.collect(),
        merged_into: profile.merged_into,
        erased: true,
        ..Profile::new(profile.id)
    }
}

fn delete(partition: Bytes, clustering: Bytes) -> Mutation {
    Mutation::Delete { table: Table::Contacts, partition, clustering, timestamp: ERASURE_TIMESTAMP }
}

/// Deletes a history row.
#[must_use]
pub fn delete_history(profile: ContactId, (at, subject): (Time, Subject)) -> Mutation {
    delete(keys::history(profile, Year::containing(at)), keys::history_entry(at, subject))
}

/// Deletes an erased conversation's link.
#[must_use]
pub fn delete_link(session: SessionId) -> Mutation {
    let partition = journal(&JournalId::Session(session)).into();
    Mutation::Delete {
        table: Table::RecordHeads,
        partition,
        clustering: keys::LINK_KEY,
        timestamp: ERASURE_TIMESTAMP,
    }
}

/// Deletes an item.
#[must_use]
pub fn delete_item(item: EntryId) -> Mutation {
    delete(keys::item(item), Bytes::new())
}

/// Deletes a profile's row under a search term.
#[must_use]
pub fn delete_term(term: u128, profile: ContactId) -> Mutation {
    delete(keys::term(term), id_key(profile))
}

/// Deletes a profile's row in the list of all contacts.
#[must_use]
pub fn delete_list_row(profile: ContactId) -> Mutation {
    delete(keys::list(profile), id_key(profile))
}
