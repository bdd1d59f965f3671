//! Stores contact rows. Profiles and links hold their own write timestamp, the *stamp*: the epoch, and a
//! count of that row's writes in the epoch. Rows that depend on a profile or a link take its stamp.

use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::{Contact, Link, Profile, SessionFacts};
use holdfast_runtime::Backoff;
use holdfast_store::contacts::rows;
use holdfast_store::journal::lists::{COUNTER_MAX, stamp};
use holdfast_store::rows::{Batch, Mutation};

use super::{Directory, DirectoryResult, Failure};

impl Directory {
    /// Whether a stamp is of an earlier epoch, so that an evicted directory could still overwrite its row.
    pub(super) fn is_earlier_epoch(&self, stored_stamp: u64) -> bool {
        stored_stamp < stamp(self.epoch, 0).cast_unsigned()
    }

    /// The stamp of the next write of a row; `stored_stamp` is 0 for a new one.
    pub(super) fn next_stamp(&self, stored_stamp: u64) -> DirectoryResult<u64> {
        let next = stored_stamp.max(stamp(self.epoch, 0).cast_unsigned()) + 1;
        if next > stamp(self.epoch, COUNTER_MAX).cast_unsigned() {
            Err(Failure::Superseded)
        } else {
            Ok(next)
        }
    }

    /// Stores the mutations, retrying with the same bytes. The caller keeps its locks meanwhile, so no write
    /// of this epoch with an unknown outcome is ever overtaken by a different one.
    pub(super) async fn write(&self, mutations: Vec<Mutation>) {
        if mutations.is_empty() {
            return;
        }
        let mut backoff = Backoff::STORE;
        while self.services.rows.write(Batch { mutations: mutations.clone() }).await.is_err() {
            self.services.runtime.sleep(backoff.next_delay()).await;
        }
    }

    /// Stores the profiles of `after` that differ from `before`, or that are of an earlier epoch. The
    /// survivor goes last, because it remembers the request.
    pub(super) async fn store(
        &self,
        before: Option<&Contact>,
        mut after: Contact,
    ) -> DirectoryResult<Contact> {
        for profile in after.profiles().to_vec().into_iter().rev() {
            let known = before.and_then(|before| before.profile(profile.id));
            let stored = self.store_profile(known, profile).await?;
            after.update_profile(stored.id, |profile| *profile = stored);
        }
        Ok(after)
    }

    /// Stores a contact's profiles again if they are of an earlier epoch.
    pub(super) async fn restamp(&self, contact: &Contact) -> DirectoryResult<Contact> {
        self.store(Some(contact), contact.clone()).await
    }

    /// Stores one profile that has changed now.
    pub(super) async fn store_profile(
        &self,
        before: Option<&Profile>,
        after: Profile,
    ) -> DirectoryResult<Profile> {
        self.store_profile_as_of(before, after, self.services.runtime.now()).await
    }

    /// Stores one profile: its new search terms first, and the deletion of old ones last. A profile is thus
    /// listed under every term that it holds, wherever the writes stop.
    pub(super) async fn store_profile_as_of(
        &self,
        before: Option<&Profile>,
        mut after: Profile,
        changed_at: Time,
    ) -> DirectoryResult<Profile> {
        let stored = before.filter(|before| before.is_stored());
        let is_earlier = stored.is_some_and(|stored| self.is_earlier_epoch(stored.stamp));
        after.stamp = stored.map_or(0, |stored| stored.stamp);
        after.prune_sources();
        if let Some(stored) = stored.filter(|stored| **stored != after) {
            after.infer_sources_from(stored);
        }
        let is_changed = before != Some(&after);
        if !is_changed && !is_earlier {
            return Ok(after);
        }
        after.stamp = self.next_stamp(after.stamp)?;
        if before.is_some() && stored.is_none() {
            self.link_to_itself(SessionId(after.id.0)).await?;
        }
        let hasher = &self.services.hasher;
        let old = stored.map(|stored| hasher.terms(stored)).unwrap_or_default();
        let new = hasher.terms(&after);
        let added = new.iter().filter(|term| is_earlier || !old.contains(term));
        let added: Vec<Mutation> = added.map(|term| rows::put_term(*term, &after)).collect();
        let removed: Vec<Mutation> =
            old.difference(&new).map(|term| rows::delete_term(*term, &after)).collect();
        let listed = is_changed.then(|| rows::put_list_row(&after, changed_at));
        let (new_prefixes, old_prefixes) = self.prefix_changes(stored, &after);
        self.write(added.into_iter().chain(new_prefixes).chain(listed).collect()).await;
        self.write(vec![rows::put_profile(&after)]).await;
        self.write([removed, old_prefixes].concat()).await;
        Ok(after)
    }

    /// Links a conversation to its own contact, before that contact's profile is first stored.
    async fn link_to_itself(&self, session: SessionId) -> DirectoryResult<()> {
        let reader = self.services.contact_reader();
        if let (Some(head), link) = reader.head_and_link(session).await? {
            let own = || Link::new(session.into(), false, self.next_decision_position());
            self.store_link(&reader.session_facts(&head), link.unwrap_or_else(own)).await?;
        }
        Ok(())
    }

    /// Like [`Self::store_link`], and then removes the conversation from the history of the profile that it left.
    pub(super) async fn store_moved_link(
        &self,
        conversation: &SessionFacts,
        link: Link,
        previous: Option<ContactId>,
    ) -> DirectoryResult<Link> {
        let link = self.store_link(conversation, link).await?;
        if let Some(left) = previous.filter(|previous| *previous != link.contact) {
            self.write(vec![rows::delete_session(conversation, left, link.stamp)]).await;
        }
        Ok(link)
    }

    /// Stores a conversation's history row and then its link. `link.stamp` is that of the row that it
    /// replaces.
    pub(super) async fn store_link(
        &self,
        conversation: &SessionFacts,
        mut link: Link,
    ) -> DirectoryResult<Link> {
        link.stamp = self.next_stamp(link.stamp)?;
        self.write(vec![rows::put_session(conversation, &link)]).await;
        self.write(vec![rows::put_link(conversation.session, &link)]).await;
        Ok(link)
    }
}
