//! What the log records. Callers pass only ids, configured names, times and counts: never chat text, search
//! terms, contact attributes, secrets or a provider's message ids. Erasure therefore never changes the log.

use std::net::IpAddr;

use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{SessionId, Time};

const VERSION: u8 = 1;

/// Longer texts are truncated, so that an entry takes at most 1 KiB.
const TEXT_BYTES_MAX: usize = 160;
const NAME_BYTES_MAX: usize = 64;
const DETAIL_BYTES_MAX: usize = 320;

/// The most conversations and contacts under which one entry is copied.
const ENTRY_COPIES_MAX: usize = 3;

/// Decides how an entry is written, and in which partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum Class {
    /// An administrative change or an export.
    #[store(1)]
    Change,
    /// A sign-in, a read or a search.
    #[store(2)]
    Access,
}

/// How an action ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Row)]
pub enum Outcome {
    /// It is about to start. A second entry holds the result.
    #[store(1)]
    Requested,
    #[store(2)]
    Done,
    /// It was not permitted, or invalid.
    #[store(3)]
    Rejected,
    /// It was interrupted, and may have taken effect.
    #[store(4)]
    Unknown,
}

impl Outcome {
    /// `Done` or `Rejected`.
    #[must_use]
    pub const fn done_if(is_done: bool) -> Self {
        if is_done { Self::Done } else { Self::Rejected }
    }
}

/// An action, as its caller describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// `agent:NAME`, `key:NAME`, `system` or `anonymous`.
    pub actor: String,
    pub client_address: Option<IpAddr>,
    /// The id of the HTTP request; empty for background work.
    pub request_id: String,
    /// A noun and a verb, such as `hold_place`.
    pub action: &'static str,
    /// The id of a conversation or contact, or a name such as `agent:ann`; may be empty.
    pub object: String,
    /// Counts, versions, further ids; may be empty.
    pub detail: String,
}

impl Event {
    /// An action without a request or an object.
    #[must_use]
    pub fn new(actor: impl Into<String>, action: &'static str) -> Self {
        let (request_id, object, detail) = Default::default();
        Self { actor: actor.into(), client_address: None, request_id, action, object, detail }
    }

    /// Sets the object.
    #[must_use]
    pub fn object(self, object: impl ToString) -> Self {
        Self { object: object.to_string(), ..self }
    }

    /// Sets the detail.
    #[must_use]
    pub fn detail(self, detail: impl ToString) -> Self {
        Self { detail: detail.to_string(), ..self }
    }
}

/// A stored entry. The fields that it shares with [`Event`] have the same meaning.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Entry {
    #[store(1)]
    pub class: Class,
    #[store(2)]
    pub at: Time,
    /// Distinguishes entries of the same millisecond, and orders those of one node.
    #[store(3)]
    pub id: u64,
    #[store(4)]
    pub node: String,
    #[store(5)]
    pub actor: String,
    /// Empty if it is unknown.
    #[store(6, default)]
    pub client_address: String,
    #[store(7)]
    pub action: String,
    #[store(8, default)]
    pub object: String,
    #[store(9, default)]
    pub detail: String,
    #[store(10)]
    pub outcome: Outcome,
    #[store(11, default)]
    pub request_id: String,
    /// How many occurrences the entry stands for; in a `gap` entry, how many were lost, or 0 if that is
    /// unknown.
    #[store(12)]
    pub count: u64,
}

impl Entry {
    pub(crate) fn new(class: Class, at: Time, id: u64, node: &str, event: &Event, outcome: Outcome) -> Self {
        Self {
            class,
            at,
            id,
            node: clean_and_truncate(node, NAME_BYTES_MAX),
            actor: clean_and_truncate(&event.actor, TEXT_BYTES_MAX),
            client_address: event.client_address.map(|address| address.to_string()).unwrap_or_default(),
            action: clean_and_truncate(event.action, NAME_BYTES_MAX),
            object: clean_and_truncate(&event.object, TEXT_BYTES_MAX),
            detail: clean_and_truncate(&event.detail, DETAIL_BYTES_MAX),
            outcome,
            request_id: clean_and_truncate(&event.request_id, NAME_BYTES_MAX),
            count: 1,
        }
    }

    /// The stored form, which archives also use.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// Reads the stored form.
    ///
    /// # Errors
    /// The bytes are damaged, or from a newer release.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }

    /// The conversations and contacts that the object and the detail name.
    pub(crate) fn mentioned_ids(&self) -> impl Iterator<Item = SessionId> {
        self.object
            .split(' ')
            .chain(self.detail.split(' '))
            .filter_map(SessionId::parse)
            .take(ENTRY_COPIES_MAX)
    }
}

fn clean_and_truncate(text: &str, max_bytes: usize) -> String {
    let mut length = 0;
    let visible = text.chars().map(|character| if character.is_control() { ' ' } else { character });
    visible
        .take_while(|character| {
            length += character.len_utf8();
            length <= max_bytes
        })
        .collect()
}
