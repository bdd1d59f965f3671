//! What a later release might say beside what people say: an event of a kind that no release has. Built with the feature `next` alone, so that
//! an upgrade and the way back can be tried; never part of a release.

use crate::session::event::{EventKind, UnknownEvent};
use crate::session::{Decision, Draft, Hidden};

/// The decision, with such an event behind what it says.
pub(super) fn beside(mut decision: Decision) -> Decision {
    if let Some(said) = decision.drafts.first() {
        let what = EventKind::Unknown(UnknownEvent(Vec::new()));
        let later =
            Draft { by: said.by.clone(), audience: said.audience, id: None, what, hidden: Hidden::default() };
        decision.drafts.push(later);
    }
    decision
}
