//! Simulates a future release for tests of upgrades and rollbacks: each decision gets an extra event of an
//! unknown kind. This module is built only with the feature `next`. No release enables that feature.

use crate::session::event::{EventKind, UnknownEvent};
use crate::session::{Decision, Draft, MaskedParts};

pub(super) fn append_unknown_event(mut decision: Decision) -> Decision {
    if let Some(first) = decision.drafts.first() {
        let kind = EventKind::Unknown(UnknownEvent(Vec::new()));
        let later = Draft {
            by: first.by.clone(),
            audience: first.audience,
            request_id: None,
            kind,
            masked_parts: MaskedParts::default(),
        };
        decision.drafts.push(later);
    }
    decision
}
