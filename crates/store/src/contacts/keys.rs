//! The keys of contact rows. They hold no personal data: identifiers and names appear only as keyed hashes.
//! Everything here is part of the storage format.

use std::collections::BTreeSet;

use bytes::Bytes;
use hmac::{Hmac, KeyInit, Mac};
use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::{EntryId, Identifier, Profile, Year, names};
use sha2::Sha256;

use crate::journal::keys::parse_number;

/// The clustering key of the link row in `record_heads`. The head row has the empty key.
pub const LINK_KEY: Bytes = Bytes::from_static(b"contact");

/// The partition of the backfill's progress.
pub const BACKFILL_PARTITION: Bytes = Bytes::from_static(b"b");

/// The number of partitions per name search term. One is not enough, because millions of contacts may share a
/// common name.
pub const PARTITIONS_PER_NAME: u8 = 16;

/// HMAC-SHA256, cut to 16 bytes, with a key that is derived from the store's secret.
#[derive(Clone)]
pub struct Hasher(Hmac<Sha256>);

impl Hasher {
    /// The hasher of a store.
    #[must_use]
    pub fn new(secret: &[u8; 32]) -> Self {
        let keyed =
            |key: &[u8]| Hmac::<Sha256>::new_from_slice(key).expect("HMAC accepts keys of any length");
        let key = keyed(secret).chain_update(b"holdfast contacts").finalize().into_bytes();
        Self(keyed(&key))
    }

    /// Hashes `parts`. `purpose` provides domain separation.
    #[must_use]
    pub fn hash(&self, purpose: &str, parts: &[&[u8]]) -> u128 {
        let mut mac = self.0.clone();
        for part in std::iter::once(purpose.as_bytes()).chain(parts.iter().copied()) {
            mac.update(&(part.len() as u64).to_be_bytes());
            mac.update(part);
        }
        mac.finalize().into_bytes().iter().take(16).fold(0, |hash, byte| (hash << 8) | u128::from(*byte))
    }

    /// The search term of an identifier.
    #[must_use]
    pub fn identifier_term(&self, identifier: &Identifier) -> u128 {
        self.hash(identifier.kind.name(), &[identifier.scope.as_bytes(), identifier.value.as_bytes()])
    }

    /// The search terms of an identifier and of its other forms.
    #[must_use]
    pub fn lookup_terms(&self, identifier: &Identifier) -> Vec<u128> {
        std::iter::once(identifier)
            .chain(&identifier.other_forms())
            .map(|form| self.identifier_term(form))
            .collect()
    }

    /// The hashed search term for one of a name's [`names::index_terms`]. Its partition lists only the contacts
    /// whose id starts with the hexadecimal digit `digit`.
    #[must_use]
    pub fn name_term(&self, term: &str, digit: u8) -> u128 {
        self.hash("name", &[term.as_bytes()]) ^ u128::from(digit)
    }

    /// Every search term under which a profile is listed.
    #[must_use]
    pub fn terms(&self, profile: &Profile) -> BTreeSet<u128> {
        let digit = profile.id.0[0] / PARTITIONS_PER_NAME;
        let names = profile
            .names
            .iter()
            .flat_map(|name| names::index_terms(name))
            .map(|term| self.name_term(&term, digit));
        let replaced = profile.replaced_identifiers.iter().map(|it| &it.identifier);
        profile
            .identifiers
            .iter()
            .chain(replaced)
            .map(|identifier| self.identifier_term(identifier))
            .chain(names)
            .collect()
    }

    /// The id of a contact that is created from an identifier. `ordinal` is the number of contacts that were
    /// previously created from the same identifier.
    #[must_use]
    pub fn contact_id(&self, origin: &Identifier, ordinal: u128) -> ContactId {
        let parts = [self.identifier_term(origin).to_be_bytes(), ordinal.to_be_bytes()];
        ContactId(self.hash("contact", &[&parts[0], &parts[1]]).to_be_bytes())
    }

    /// The id of the request by which a conversation selects its contact.
    pub fn identify_request_id(&self, session: SessionId) -> u128 {
        self.hash("identify", &[&session.0, &0_u64.to_be_bytes()])
    }

    /// The id of the contact that a request without identifiers creates. It is derived from the request, so a
    /// retry finds the same contact.
    pub fn anonymous_contact_id(&self, request: u128) -> ContactId {
        ContactId(self.hash("unidentified", &[&request.to_be_bytes()]).to_be_bytes())
    }

    /// The name of the list in `record_index` that holds the records with this attribute value.
    #[must_use]
    pub fn record_list(&self, key: &str, value: &str) -> String {
        format!("contact#{:032x}", self.hash("attribute", &[key.as_bytes(), value.as_bytes()]))
    }
}

pub(super) fn partition(kind: u8, id: &[u8]) -> Bytes {
    [&[kind][..], id].concat().into()
}

/// The partition of a profile.
#[must_use]
pub fn profile(contact: ContactId) -> Bytes {
    partition(b'p', &contact.0)
}

/// The partition that lists the contacts with a search term.
#[must_use]
pub fn term(term: u128) -> Bytes {
    partition(b'k', &term.to_be_bytes())
}

/// The partition of a contact's history in one year.
#[must_use]
pub fn history(contact: ContactId, year: Year) -> Bytes {
    partition(b'h', &[&contact.0[..], &year.number.to_be_bytes()].concat())
}

/// The partition of a contact's notes.
#[must_use]
pub fn notes(contact: ContactId) -> Bytes {
    partition(b'n', &contact.0)
}

/// The partition of an item.
#[must_use]
pub fn item(item: EntryId) -> Bytes {
    partition(b'i', &item.0.to_be_bytes())
}

/// This contact's partition in the list of all contacts.
#[must_use]
pub fn list(contact: ContactId) -> Bytes {
    partition(b'a', &contact.0[..1])
}

/// What a history row refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Conversation(SessionId),
    Item(EntryId),
}

/// The clustering key of a history row: newest first.
#[must_use]
pub fn history_entry(at: Time, subject: Subject) -> Bytes {
    let (kind, id) = match subject {
        Subject::Conversation(session) => (b's', session.0),
        Subject::Item(item) => (b'i', item.0.to_be_bytes()),
    };
    [&(u64::MAX - at.0).to_be_bytes()[..], &[kind], &id].concat().into()
}

/// Reverses [`history_entry`]; `None` for a kind of entry that this release does not know.
#[must_use]
pub fn parse_history_entry(key: &[u8]) -> Option<(Time, Subject)> {
    let (time, rest) = key.split_at_checked(8)?;
    let subject = match rest {
        [b's', id @ ..] => Subject::Conversation(SessionId(id.try_into().ok()?)),
        [b'i', id @ ..] => Subject::Item(EntryId(u128::from_be_bytes(id.try_into().ok()?))),
        _ => return None,
    };
    Some((Time(u64::MAX - parse_number(time)), subject))
}
