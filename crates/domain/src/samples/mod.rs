//! Sample values that the golden tests of stored rows and of peer messages share.

pub mod content;
pub mod messaging;

use std::collections::BTreeMap;

use holdfast_base::types::*;

use crate::session::event::*;

/// The start of a web chat.
pub fn session_init() -> SessionInit {
    SessionInit {
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: BTreeMap::new(),
        signed_subject: None,
        creator: Actor::System,
        data: BTreeMap::new(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    }
}

pub(crate) fn eve() -> AgentId {
    AgentId("eve".into())
}

/// A verified returning customer.
pub fn identified() -> ContactIdentified {
    let previous = Some(PreviousSession { session: SessionId([6; 16]), agent: eve(), at: Time(42) });
    let (contact_id, tags) = (ContactId([5; 16]), vec!["pro".into()]);
    ContactIdentified {
        contact_id,
        verified: true,
        previous,
        tags,
        covered_seq: Seq(2),
        stamp: 77,
        is_blocked: false,
        disclosure: None,
        is_manually_chosen: false,
        language: None,
    }
}

/// The link to an earlier conversation.
pub fn reopened() -> Box<Reopened> {
    Box::new(Reopened { last_agent: Some(eve()), ..Reopened::new(SessionId([1; 16]), SessionId([2; 16])) })
}

/// A change of a contact's tags.
pub fn tag_change() -> TagChange {
    TagChange { scope: TagScope::Contact, add: vec!["pro".into()], remove: vec!["new".into()] }
}
