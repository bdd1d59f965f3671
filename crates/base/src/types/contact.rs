//! The id of a contact, and what a conversation learns about the contact's history.

use std::fmt;

use super::{AgentId, SessionId, Time};
use crate::codec::{Decoded, Field, Fields, Row, Writer, not_redacted};

/// A customer across conversations. A conversation without a link is its own contact, with its session's id.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ContactId(pub [u8; 16]);

impl ContactId {
    /// Parses a hyphenated UUID of 36 characters, the form that clients see.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        SessionId::parse(text).map(Self::from)
    }
}

impl From<SessionId> for ContactId {
    fn from(session: SessionId) -> Self {
        Self(session.0)
    }
}

impl fmt::Display for ContactId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&SessionId(self.0), f)
    }
}

impl fmt::Debug for ContactId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl<F> Field<F> for ContactId {
    fn put(&self, row: &mut Writer<'_, F>, key: u64) {
        row.put(key, &SessionId(self.0));
    }

    fn get(row: &Fields<'_, F>, key: u64) -> Decoded<Self> {
        row.get::<SessionId>(key).map(Self::from)
    }
}

/// The contact's newest earlier conversation that a human agent served in the same unit.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct PreviousSession {
    #[row(1)]
    pub session: SessionId,
    #[row(2)]
    pub agent: AgentId,
    #[row(3)]
    pub at: Time,
}

impl PreviousSession {
    /// The `session` of a conversation that only routing may know of.
    pub const WITHHELD: SessionId = SessionId([0; 16]);
}

/// The part of a contact that one conversation's flow may see.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct DisclosedContact {
    #[row(1)]
    pub previous: Option<PreviousSession>,
    #[row(2)]
    pub tags: Vec<String>,
}

not_redacted!(ContactId, PreviousSession);
