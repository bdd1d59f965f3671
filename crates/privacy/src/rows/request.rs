//! The rows of an erasure request.

use bytes::Bytes;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::EntryId;

use super::{Key, get_ids, get_sessions, put_ids, put_sessions};

/// What a request names.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum RequestTarget {
    #[store(1)] Session { #[store(2)] session: SessionId },
    #[store(2)] Contact { #[store(3)] contact: ContactId },
}

/// The stored form of [`crate::api::ErasureStatus`].
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum Status {
    #[store(1)] Running,
    #[store(2)] Partial,
    #[store(3)] Complete,
}

/// An erasure request. The fields before `status` never change.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Request {
    #[store(1)]
    pub id: EntryId,
    #[store(2)]
    pub target: RequestTarget,
    #[store(3)]
    pub reference: String,
    #[store(4)]
    pub requested_by: String,
    #[store(5)]
    pub requested_at: Time,
    /// A hash of the request's body, to recognize a reused idempotency key.
    #[store(6)]
    pub body_hash: u128,
    /// The contacts that the preview showed.
    #[store(7, put = put_contacts, get = get_contacts)]
    pub contacts: Vec<ContactId>,
    /// The SHA-256 of its [`SessionList`], and the key of that row.
    #[store(8)]
    pub session_list_digest: String,
    #[store(9)]
    pub session_count: u64,
    #[store(10)]
    pub excluded_count: u64,
    /// The integrations that may have received the conversations.
    #[store(11)]
    pub integrations: Vec<String>,
    #[store(12)]
    pub status: Status,
    #[store(13)]
    pub erased_count: u64,
    /// As the latest certificate states.
    #[store(14)]
    pub held_count: u64,
    /// As the latest certificate states.
    #[store(15)]
    pub is_contact_held: bool,
    /// Whether the contacts were erased. A profile that has one of their ids after that is a new one.
    #[store(16)]
    pub are_contacts_erased: bool,
    /// Whether data was erased after the latest certificate.
    #[store(17)]
    pub needs_certificate: bool,
    /// Whether the latest certificate still lacks its audit entry and its recheck.
    #[store(18)]
    pub needs_audit: bool,
    /// Oldest first.
    #[store(19)]
    pub certificates: Vec<String>,
    #[store(20)]
    pub finished_at: Option<Time>,
    #[store(21)]
    pub rechecked_at: Option<Time>,
    #[store(22)]
    pub last_error: Option<String>,
}

fn put_contacts(contacts: &[ContactId], row: &mut Writer<'_, Store>, key: u64) {
    put_ids(row, key, contacts, |contact| contact.0);
}

fn get_contacts(row: &Fields<'_, Store>, key: u64) -> Decoded<Vec<ContactId>> {
    get_ids(row, key, ContactId)
}

impl Request {
    /// The key of the request with this id.
    pub fn key(id: EntryId) -> Key {
        ([&b"request"[..], &id.0.to_be_bytes()].concat().into(), Bytes::new())
    }

    /// The key of its list. Concurrent attempts with one idempotency key cannot overwrite each other's list.
    pub fn list_key(&self) -> Key {
        (Self::key(self.id).0, Bytes::copy_from_slice(self.session_list_digest.as_bytes()))
    }

    /// Its place in the list of all requests.
    pub const fn list_position(&self) -> ListPosition {
        ListPosition { order: u64::MAX - self.requested_at.0, id: self.id }
    }
}

/// The conversations of a request, sorted.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct SessionList {
    #[store(1, put = put_sessions, get = get_sessions)]
    pub sessions: Vec<SessionId>,
}

/// A clustering key of `requests` or `rechecks`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct ListPosition {
    #[store(1)]
    pub order: u64,
    #[store(2)]
    pub id: EntryId,
}

impl ListPosition {
    /// The clustering key.
    pub fn to_bytes(self) -> Bytes {
        [&self.order.to_be_bytes()[..], &self.id.0.to_be_bytes()].concat().into()
    }

    /// Reverses [`Self::to_bytes`].
    pub fn from_bytes(key: &[u8]) -> Option<Self> {
        let (order, id) = key.split_first_chunk()?;
        Some(Self {
            order: u64::from_be_bytes(*order),
            id: EntryId(u128::from_be_bytes(id.try_into().ok()?)),
        })
    }

    /// The form in which a client keeps it.
    pub fn to_cursor(self) -> String {
        format!("{}.{}", self.order, self.id)
    }

    /// Reverses [`Self::to_cursor`].
    pub fn from_cursor(text: &str) -> Option<Self> {
        let (order, id) = text.split_once('.')?;
        Some(Self { order: order.parse().ok()?, id: EntryId::parse(id)? })
    }
}
