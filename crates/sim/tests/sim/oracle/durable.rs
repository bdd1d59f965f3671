//! Guarantee P1: an acknowledged message keeps its seq and text. Unacknowledged ones may or may not be
//! stored.

use std::sync::Arc;

use holdfast_base::types::MessageId;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::{Receipt, RequestError};

use super::ObservedSession;

/// Checks that no reader saw a different event at the acknowledged seq.
pub(super) fn check_ack(session: &ObservedSession, id: &MessageId, receipt: &Receipt) -> Option<String> {
    let shown = session.shown_events.get(&receipt.seq.0)?;
    (shown.request_id.as_ref() != Some(id)).then(|| {
        format!("P1: {} is acknowledged at {}, where readers were shown {:?}", id.0, receipt.seq, shown.kind)
    })
}

/// Checks that no different message was acknowledged at this event's seq.
pub(super) fn check_shown(session: &ObservedSession, event: &Arc<Event>) -> Option<String> {
    let (id, _) = session.acked_seqs.iter().find(|(_, seq)| **seq == event.seq.0)?;
    (event.request_id.as_ref() != Some(id))
        .then(|| format!("P1: {} was acknowledged at {}, where {:?} is shown", id.0, event.seq, event.kind))
}

/// Checks that a rejection does not imply lost data.
pub(super) fn check_rejection(request: &ActRequest, error: &RequestError) -> Option<String> {
    let reason = describe_impossible(error)?;
    Some(format!(
        "P1: published events are missing: request {} failed because the session {reason}",
        request.id.0
    ))
}

/// Describes the errors that are impossible with a durable store and correct state machines.
pub(super) fn describe_impossible(error: &RequestError) -> Option<&'static str> {
    match error {
        RequestError::Quarantined => Some("is quarantined"),
        RequestError::Rejected(Rejection::LostInRestore) => Some("lacks events that a client has seen"),
        _ => None,
    }
}

/// Every acknowledged message is in the record.
pub(super) fn audit(session: &ObservedSession, record: &[Event]) -> Vec<String> {
    let mut found = Vec::new();
    for (id, seq) in &session.acked_seqs {
        let event = usize::try_from(*seq).ok().and_then(|seq| record.get(seq.checked_sub(1)?));
        match event {
            Some(event)
                if event.request_id.as_ref() == Some(id) && has_requested_content(session, id, event) => {}
            Some(event) => {
                found.push(format!("P1: {} was acknowledged at {seq}, which holds {:?}", id.0, event.kind))
            }
            None => found.push(format!("P1: {} was acknowledged at {seq} and is lost", id.0)),
        }
    }
    found
}

fn has_requested_content(session: &ObservedSession, id: &MessageId, event: &Event) -> bool {
    match (session.requests.get(id).map(|request| &request.act), &event.kind) {
        (Some(Act::Send { text, .. }), EventKind::Message { text: said, .. }) => text == said,
        (Some(Act::Create { .. }), EventKind::Created(_)) => true,
        _ => false,
    }
}
