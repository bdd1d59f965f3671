//! Reads contacts, links and notes on any node. Rows that an unfinished write left behind are ignored.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::future::{try_join, try_join_all};
use holdfast_base::codec::{self, Store};
use holdfast_base::types::{ContactId, JournalId, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::contact::{
    Contact, EntryId, ExternalItem, IdentifierPolicy, Link, Note, Profile, SessionFacts, limits,
};
use holdfast_domain::session::Head;
use holdfast_domain::stored::decode_head;

use super::rows::{Backfill, decode};
use super::{Hasher, keys};
use crate::journal::keys::journal;
use crate::reading;
use crate::rows::{Page, ReadError, Row, Rows, Slice, Table};

/// The limit on notes per profile in the first round of reads, which covers all profiles concurrently.
/// Profiles with more notes are then read one at a time, to limit memory use.
const FIRST_ROUND_NOTES_MAX: usize = 100;

type ProfileCache = BTreeMap<ContactId, Option<Profile>>;

/// Reads contacts from the store. It checks no access rights.
#[derive(Clone)]
pub struct ContactReader {
    pub(super) rows: Arc<dyn Rows>,
    pub(super) center: Arc<Center>,
    pub(super) hasher: Hasher,
}

impl ContactReader {
    /// Creates a reader that uses this version of the configuration.
    #[must_use]
    pub fn new(rows: Arc<dyn Rows>, center: Arc<Center>, hasher: Hasher) -> Self {
        Self { rows, center, hasher }
    }

    /// Resolves an id to its contact. The id of a merged contact resolves to the survivor. A conversation's
    /// id resolves to a contact built from that conversation, unless the conversation is linked to a
    /// different contact.
    pub async fn contact(&self, id: ContactId) -> Result<Option<Contact>, ReadError> {
        if let Some(contact) = self.stored_or_erased(id).await? {
            return Ok(Some(contact).filter(|contact| !contact.survivor().erased));
        }
        let (head, link) = self.head_and_link(SessionId(id.0)).await?;
        let head = head.filter(|_| link.is_none_or(|link| link.contact == id));
        Ok(head.map(|head| Contact::single(Profile::for_session(&self.session_facts(&head)))))
    }

    /// Like [`Self::contact`], but only for an id that has a profile.
    pub async fn stored_contact(&self, id: ContactId) -> Result<Option<Contact>, ReadError> {
        Ok(self.stored_or_erased(id).await?.filter(|contact| !contact.survivor().erased))
    }

    /// Like [`Self::stored_contact`], but also for an erased contact.
    pub async fn stored_or_erased(&self, id: ContactId) -> Result<Option<Contact>, ReadError> {
        let Some(first) = self.profile(id).await? else { return Ok(None) };
        if first.merged_into.is_none() && first.members.is_empty() {
            return Ok(Some(Contact::single(first)));
        }
        let mut fetched = ProfileCache::from([(id, Some(first.clone()))]);
        let hinted = &first.merged_ids_hint[..first.merged_ids_hint.len().min(limits::MERGED_MEMBERS_MAX)];
        self.fetch(hinted, &mut fetched).await?;
        let mut contact = Contact::single(self.survivor(first, &mut fetched).await?);
        let mut next = 0;
        while let Some(parent) = contact.profiles().get(next) {
            let ids: Vec<ContactId> = parent.members.iter().map(|member| member.contact).collect();
            let members = self.fetch(&ids, &mut fetched).await?;
            members.into_iter().for_each(|member| contact.add_confirmed_member(member));
            next += 1;
        }
        Ok(Some(contact))
    }

    /// Returns the profiles with these ids, omitting any that do not exist. Profiles that are already in
    /// `fetched` are not read again.
    async fn fetch(&self, ids: &[ContactId], fetched: &mut ProfileCache) -> Result<Vec<Profile>, ReadError> {
        let missing: Vec<ContactId> = ids.iter().copied().filter(|id| !fetched.contains_key(id)).collect();
        let reads: Vec<_> = missing.iter().map(|id| self.profile(*id)).collect();
        let profiles = try_join_all(reads).await?;
        fetched.extend(missing.into_iter().zip(profiles));
        Ok(ids.iter().filter_map(|id| fetched.get(id)?.clone()).collect())
    }

    /// Follows `merged_into` to the surviving profile. Stops early if the target does not list the profile as
    /// a member.
    async fn survivor(&self, mut profile: Profile, fetched: &mut ProfileCache) -> Result<Profile, ReadError> {
        for _ in 0..2 * limits::MERGED_MEMBERS_MAX {
            let Some(parent_id) = profile.merged_into else { break };
            match self.fetch(&[parent_id], fetched).await?.pop() {
                Some(parent) if parent.has_member(profile.id) => profile = parent,
                Some(_) | None => break,
            }
        }
        Ok(profile)
    }

    /// One profile row.
    pub async fn profile(&self, id: ContactId) -> Result<Option<Profile>, ReadError> {
        self.read_single_row(keys::profile(id)).await
    }

    /// A conversation's link row, which names the profile that was selected.
    pub async fn link(&self, session: SessionId) -> Result<Option<Link>, ReadError> {
        Ok(self.head_and_link(session).await?.1)
    }

    /// A conversation's link. If its contact was merged, the result names the surviving profile.
    pub async fn resolved_link(&self, session: SessionId) -> Result<Option<Link>, ReadError> {
        self.resolved_link_with_hint(session, None).await
    }

    /// Like [`Self::resolved_link`], but saves a round trip if `hint` is the linked contact.
    pub async fn resolved_link_with_hint(
        &self,
        session: SessionId,
        hint: Option<ContactId>,
    ) -> Result<Option<Link>, ReadError> {
        let mut fetched = ProfileCache::new();
        let (link, _) = try_join(self.link(session), self.fetch(hint.as_slice(), &mut fetched)).await?;
        self.resolve_with(link, fetched).await
    }

    /// Like [`Self::resolved_link`], for a link row that was already read.
    pub async fn resolve(&self, link: Option<Link>) -> Result<Option<Link>, ReadError> {
        self.resolve_with(link, ProfileCache::new()).await
    }

    async fn resolve_with(
        &self,
        link: Option<Link>,
        mut fetched: ProfileCache,
    ) -> Result<Option<Link>, ReadError> {
        let Some(link) = link else { return Ok(None) };
        let profile = match fetched.remove(&link.contact) {
            Some(profile) => profile,
            None => self.profile(link.contact).await?,
        };
        let Some(profile) = profile else { return Ok(Some(link)) };
        let contact = self.survivor(profile, &mut fetched).await?.id;
        Ok(Some(Link { contact, ..link }))
    }

    /// A record's head, or `None` if it is missing or erased.
    pub async fn head(&self, session: SessionId) -> Result<Option<Head>, ReadError> {
        Ok(self.head_and_link(session).await?.0)
    }

    /// The stub of an erased conversation.
    pub async fn stub(&self, session: SessionId) -> Result<Option<Head>, ReadError> {
        Ok(self.stored_head_and_link(session).await?.0.filter(|head| head.erased))
    }

    /// A record's head and its link row, in one read. Either may be stored before the other, and an erased
    /// conversation has neither.
    pub async fn head_and_link(&self, session: SessionId) -> Result<(Option<Head>, Option<Link>), ReadError> {
        let (head, link) = self.stored_head_and_link(session).await?;
        Ok(if head.as_ref().is_some_and(|head| head.erased) { (None, None) } else { (head, link) })
    }

    /// Like [`Self::head_and_link`], but the head may be a stub.
    pub async fn stored_head_and_link(
        &self,
        session: SessionId,
    ) -> Result<(Option<Head>, Option<Link>), ReadError> {
        let partition = journal(&JournalId::Session(session)).into();
        let page = self.page(Table::RecordHeads, partition, Bytes::new(), 2).await?;
        let value = |key: &[u8]| page.rows.iter().find(|row| row.clustering == key).map(|row| &row.value[..]);
        let head = value(b"").map(|value| decode_head(session, value)).transpose();
        Ok((
            head.map_err(|error| ReadError(error.to_string()))?,
            value(&keys::LINK_KEY).map(decode).transpose()?,
        ))
    }

    /// Extracts the details that the contact directory needs from a conversation's head.
    #[must_use]
    pub fn session_facts(&self, head: &Head) -> SessionFacts {
        let policy = IdentifierPolicy::new(&self.center, Some(&head.service));
        policy.session_facts(
            head.id,
            &head.unit,
            head.started_at,
            &head.contact_attributes,
            head.signed_subject.as_deref(),
        )
    }

    /// The newest [`limits::NOTES_MAX`] notes of a contact and its members, newest first.
    pub async fn notes(&self, contact: &Contact) -> Result<Vec<Note>, ReadError> {
        let mut notes: Vec<Note> = Vec::new();
        let partitions: Vec<Bytes> =
            contact.profiles().iter().map(|profile| keys::notes(profile.id)).collect();
        let reads: Vec<_> = partitions
            .iter()
            .map(|it| self.page(Table::Contacts, it.clone(), Bytes::new(), FIRST_ROUND_NOTES_MAX))
            .collect();
        let pages = try_join_all(reads).await?;
        for (partition, page) in partitions.into_iter().zip(pages) {
            let rows = if page.has_more { self.partition(partition).await? } else { page.rows };
            for row in rows {
                notes.push(decode(&row.value)?);
            }
            notes.sort_by_key(|note| Reverse((note.at, note.id)));
            notes.dedup_by_key(|note| note.id);
            notes.truncate(limits::NOTES_MAX);
        }
        Ok(notes)
    }

    /// An item.
    pub async fn item(&self, id: EntryId) -> Result<Option<ExternalItem>, ReadError> {
        self.read_single_row(keys::item(id)).await
    }

    /// The backfill's progress; `None` before it has begun.
    pub async fn backfill(&self) -> Result<Option<Backfill>, ReadError> {
        self.read_single_row(keys::BACKFILL_PARTITION).await
    }

    /// The two lists in `record_index` that hold the records with an attribute value. The backfill moves rows
    /// from the first list to the second, so the lists must be read in that order.
    pub async fn record_lists(
        &self,
        unhashed_list: String,
        key: &str,
        value: &str,
    ) -> Result<Vec<String>, ReadError> {
        let is_running = self.backfill().await?.is_none_or(|backfill| !backfill.has_linked_all());
        Ok(is_running
            .then_some(unhashed_list)
            .into_iter()
            .chain([self.hasher.record_list(key, value)])
            .collect())
    }

    /// The first `limit` contacts that are listed under a search term. A listed profile does not necessarily
    /// contain the term.
    pub async fn ids_under_term(&self, term: u128, limit: usize) -> Result<Vec<ContactId>, ReadError> {
        let page = self.page(Table::Contacts, keys::term(term), Bytes::new(), limit).await?;
        Ok(page.rows.iter().filter_map(|row| row.clustering[..].try_into().ok()).map(ContactId).collect())
    }

    pub(super) async fn read_single_row<T: codec::Row<Store>>(
        &self,
        partition: Bytes,
    ) -> Result<Option<T>, ReadError> {
        let page = self.page(Table::Contacts, partition, Bytes::new(), 1).await?;
        page.rows.first().map(|row| decode(&row.value)).transpose()
    }

    pub(super) async fn partition(&self, partition: Bytes) -> Result<Vec<Row>, ReadError> {
        reading::partition(&*self.rows, Table::Contacts, partition, Bytes::new()).await
    }

    pub(super) async fn page(
        &self,
        table: Table,
        partition: Bytes,
        from: Bytes,
        limit: usize,
    ) -> Result<Page, ReadError> {
        let bytes = holdfast_base::limits::PAGE_BYTES;
        self.rows
            .read(Slice { table, partition, from, to: None, limit, bytes_max: bytes, reverse: false })
            .await
    }
}
