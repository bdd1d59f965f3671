//! Guarantee P4: every event that a reader saw is in the final transcript, unchanged.

use std::sync::Arc;

use holdfast_domain::session::event::Event;

use super::ObservedSession;

/// Checks that all readers see the same event at a seq.
pub(super) fn check_shown(session: &ObservedSession, event: &Arc<Event>) -> Option<String> {
    let before = session.shown_events.get(&event.seq.0)?;
    (before != event)
        .then(|| format!("P4: {} is shown as {:?} and was shown as {:?}", event.seq, event.kind, before.kind))
}

/// Checks that the record has every event that was shown, and no rejected request.
pub(super) fn audit(session: &ObservedSession, record: &[Event]) -> Vec<String> {
    let mut found = Vec::new();
    for (seq, event) in &session.shown_events {
        let stored = usize::try_from(*seq).ok().and_then(|seq| record.get(seq.checked_sub(1)?));
        if stored != Some(&**event) {
            found.push(format!("P4: {:?} was shown at {seq}, which holds {:?}", event.kind, stored));
        }
    }
    for (id, reason) in session.rejected.iter().filter(|(id, _)| !session.acked_seqs.contains_key(*id)) {
        if let Some(event) = record.iter().find(|event| event.request_id.as_ref() == Some(id)) {
            found.push(format!("P4: {} was rejected ({reason}) but is stored at {}", id.0, event.seq));
        }
    }
    found
}
