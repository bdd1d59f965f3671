//! Locks on 128-bit keys. Keys share a fixed number of fair mutexes, so memory is bounded, and a set of keys
//! is locked in ascending order, so two requests never deadlock.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;
use holdfast_base::types::ContactId;
use holdfast_domain::contact::{Contact, ContactError, Identifier};
use tokio::sync::{Mutex, MutexGuard};

use super::{Directory, DirectoryResult};

const STRIPES: u64 = 1_024;

pub(super) struct StripedLocks(Box<[Mutex<()>]>);

pub(super) struct LockGuard<'a>(#[expect(dead_code, reason = "held for its drop")] Vec<MutexGuard<'a, ()>>);

/// Which contacts a read finds.
#[derive(Clone, Copy)]
enum Lookup {
    /// Including a conversation's own contact.
    Any,
    Stored,
    /// The stored ones, including erased ones.
    IncludingErased,
}

impl StripedLocks {
    pub(super) fn new() -> Self {
        Self((0..STRIPES).map(|_| Mutex::new(())).collect())
    }

    async fn lock(&self, keys: &BTreeSet<[u8; 16]>) -> LockGuard<'_> {
        let stripe = |key: &[u8; 16]| (xxhash_rust::xxh3::xxh3_64(key) % STRIPES) as usize;
        let stripes: BTreeSet<usize> = keys.iter().map(stripe).collect();
        let mut guards = Vec::with_capacity(stripes.len());
        for stripe in stripes {
            guards.push(self.0[stripe].lock().await);
        }
        LockGuard(guards)
    }
}

impl Directory {
    /// Locks identifiers and the ids that a request names. A contact's id is among them because it may be a
    /// session's, whose link is written when its own contact gets rows.
    pub(super) async fn lock_subjects(&self, ids: &[[u8; 16]], identifiers: &[Identifier]) -> LockGuard<'_> {
        let terms = identifiers.iter().flat_map(|identifier| self.services.hasher.lookup_terms(identifier));
        let keys: BTreeSet<[u8; 16]> = terms.map(u128::to_be_bytes).chain(ids.iter().copied()).collect();
        self.subject_locks.lock(&keys).await
    }

    /// Locks and reads the contacts that these ids stand for, in their order. Survivors and members are known
    /// only after a read, so it reads again if it found any that were not locked.
    async fn lock_and_read(
        &self,
        ids: &[ContactId],
        lookup: Lookup,
    ) -> DirectoryResult<(LockGuard<'_>, Vec<Option<Contact>>)> {
        let reader = self.services.contact_reader();
        let read = |id: ContactId| {
            let reader = &reader;
            async move {
                match lookup {
                    Lookup::Any => reader.contact(id).await,
                    Lookup::Stored => reader.stored_contact(id).await,
                    Lookup::IncludingErased => reader.stored_or_erased(id).await,
                }
            }
        };
        let mut locked: BTreeSet<[u8; 16]> = ids.iter().map(|id| id.0).collect();
        loop {
            let guard = self.contact_locks.lock(&locked).await;
            let contacts = try_join_all(ids.iter().copied().map(&read)).await?;
            let count = locked.len();
            locked.extend(contacts.iter().flatten().flat_map(Contact::profiles).map(|profile| profile.id.0));
            if locked.len() == count {
                return Ok((guard, contacts));
            }
        }
    }

    /// Locks and reads a contact with its members, even if it is erased.
    pub(super) async fn lock_including_erased(
        &self,
        id: ContactId,
    ) -> DirectoryResult<(LockGuard<'_>, Option<Contact>)> {
        let (guard, mut contacts) = self.lock_and_read(&[id], Lookup::IncludingErased).await?;
        Ok((guard, contacts.pop().flatten()))
    }

    /// Locks and reads the stored contacts among these ids, each once.
    pub(super) async fn lock_candidates(
        &self,
        ids: &[ContactId],
    ) -> DirectoryResult<(LockGuard<'_>, Vec<Contact>)> {
        let (guard, contacts) = self.lock_and_read(ids, Lookup::Stored).await?;
        let mut seen = BTreeSet::new();
        Ok((guard, contacts.into_iter().flatten().filter(|contact| seen.insert(contact.id())).collect()))
    }

    /// Locks and reads contacts that must exist.
    pub(super) async fn lock_contacts<const N: usize>(
        &self,
        ids: [ContactId; N],
    ) -> DirectoryResult<(LockGuard<'_>, [Contact; N])> {
        let (guard, contacts) = self.lock_and_read(&ids, Lookup::Any).await?;
        let found: Vec<Contact> = contacts.into_iter().flatten().collect();
        Ok((guard, found.try_into().map_err(|_| ContactError::NoContact)?))
    }
}
