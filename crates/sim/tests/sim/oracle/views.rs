//! Guarantee P7: readers receive only events for their audience, in streams and pages alike.

use std::sync::Arc;

use holdfast_base::types::{Audience, PartyId};
use holdfast_domain::session::event::Event;

use super::AccessLevel;

/// Checks that a reader of this level may see the event.
pub(super) fn check_shown(level: AccessLevel, event: &Arc<Event>) -> Option<String> {
    let may = match event.audience {
        Audience::All => true,
        Audience::Only(party) => level == AccessLevel::Staff || party == PartyId(1),
        Audience::Staff => level == AccessLevel::Staff,
        Audience::Supervisors => level == AccessLevel::Staff,
        Audience::Nobody => false,
    };
    (!may).then(|| format!("P7: {} for {:?} is shown to a {level:?}", event.seq, event.audience))
}
