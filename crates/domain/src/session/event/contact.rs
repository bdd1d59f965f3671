//! The link between a conversation and its contact.

use holdfast_base::codec::{Row, not_redacted};
use holdfast_base::types::{ContactId, DisclosedContact, PreviousSession, Seq, SessionId};

use super::{Actor, Event, EventKind, SessionInit};

/// The contact directory's result for a conversation. A later one replaces an earlier one.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ContactIdentified {
    #[row(1)]
    pub contact_id: ContactId,
    /// Whether a verified identifier or a staff member established the link.
    #[row(2)]
    pub verified: bool,
    #[row(3)]
    pub previous: Option<PreviousSession>,
    #[row(4)]
    pub tags: Vec<String>,
    /// The last event of the conversation that the request to the directory reflected.
    #[row(5, default)]
    pub covered_seq: Seq,
    /// The stamp of the link, which grows when staff change it; 0 without a link.
    #[row(6, default)]
    pub stamp: u64,
    #[row(70)]
    pub is_blocked: bool,
    /// What the flow sees. Without it, a flow sees everything through a verified link, and otherwise nothing.
    #[store(7, default)]
    #[peer(7)]
    pub disclosure: Option<Box<DisclosedContact>>,
    /// Whether a person chose the contact, which is then not bound to actions.
    #[row(8, default)]
    pub is_manually_chosen: bool,
    /// The contact's language, for a verified or recognized customer. It is stored as userdata instead.
    #[store(skip)]
    #[peer(9)]
    pub language: Option<String>,
}

not_redacted!(ContactIdentified);

impl ContactIdentified {
    /// The result for a conversation whose values identify nobody. It is its own contact.
    #[must_use]
    pub fn unlinked(session: SessionId, covered_seq: Seq) -> Self {
        Self {
            contact_id: session.into(),
            verified: false,
            previous: None,
            tags: Vec::new(),
            covered_seq,
            stamp: 0,
            is_blocked: false,
            disclosure: None,
            is_manually_chosen: false,
            language: None,
        }
    }

    /// Tells a linked conversation which tags its flow may now see. No other result has a disclosure without a
    /// stamp.
    #[must_use]
    pub fn retagged(session: SessionId, tags: Vec<String>) -> Self {
        let disclosure = Some(Box::new(DisclosedContact { previous: None, tags }));
        Self { disclosure, ..Self::unlinked(session, Seq(0)) }
    }

    /// The tags, if this is from [`Self::retagged`].
    pub(crate) fn new_tags(&self) -> Option<&[String]> {
        self.disclosure.as_ref().filter(|_| !self.is_linked()).map(|part| &part.tags[..])
    }

    /// The link with these tags for its flow; `None` if it has them already, or discloses nothing.
    pub(crate) fn with_tags(&self, tags: &[String]) -> Option<Self> {
        self.disclosed_data().filter(|(_, known)| *known != tags)?;
        let mut link = self.clone();
        match &mut link.disclosure {
            Some(part) => part.tags = tags.to_vec(),
            None => link.tags = tags.to_vec(),
        }
        Some(link)
    }

    /// Whether the customer is verified for their own conversations, but not as the contact.
    #[must_use]
    pub const fn is_recognized(&self) -> bool {
        !self.verified && self.disclosure.is_some()
    }

    /// The previous conversation and the tags that the flow may see; `None` for an unverified customer.
    pub(crate) fn disclosed_data(&self) -> Option<(Option<&PreviousSession>, &[String])> {
        match &self.disclosure {
            Some(part) => Some((part.previous.as_ref(), &part.tags[..])),
            None => self.verified.then_some((self.previous.as_ref(), &self.tags[..])),
        }
    }

    /// Whether the directory has stored a link.
    #[must_use]
    pub const fn is_linked(&self) -> bool {
        self.stamp > 0
    }
}

impl SessionInit {
    /// Whether an agent may have chosen the customer, in this conversation or earlier in its thread.
    pub const fn may_have_initiator(&self) -> bool {
        self.reopened.is_some() || matches!(self.creator, Actor::Staff(_) | Actor::System)
    }
}

impl Event {
    /// An `identified` event without its copy of the contact's data; `None` for any other event.
    pub fn without_contact_data(&self) -> Option<Self> {
        let EventKind::Identified(link) = &self.kind else { return None };
        let link = ContactIdentified { previous: None, tags: Vec::new(), ..link.clone() };
        Some(Self { kind: EventKind::Identified(link), ..self.clone() })
    }

    /// Whether it is an `identified` event with the contact's tags or previous conversation.
    pub fn shows_contact_data(&self) -> bool {
        let EventKind::Identified(link) = &self.kind else { return false };
        !link.tags.is_empty()
            || link.previous.as_ref().is_some_and(|it| it.session != PreviousSession::WITHHELD)
    }
}
