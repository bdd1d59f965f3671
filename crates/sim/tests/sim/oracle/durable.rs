//! Guarantee P1: an acknowledged message keeps its seq and text. Unacknowledged ones may or may not be
//! stored.

use std::sync::Arc;

use holdfast_base::types::MessageId;
use holdfast_domain::session::Rejection;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::{Receipt, RequestError};

use super::Session;

/// Checks that no reader saw a different event at the acknowledged seq.
pub(super) fn acknowledged(session: &Session, id: &MessageId, receipt: &Receipt) -> Option<String> {
    let shown = session.shown.get(&receipt.seq.0)?;
    (shown.id.as_ref() != Some(id)).then(|| {
        format!("P1: {} is acknowledged at {}, where readers were shown {:?}", id.0, receipt.seq, shown.what)
    })
}

/// Checks that no different message was acknowledged at this event's seq.
pub(super) fn shown(session: &Session, event: &Arc<Event>) -> Option<String> {
    let (id, _) = session.acked.iter().find(|(_, seq)| **seq == event.seq.0)?;
    (event.id.as_ref() != Some(id))
        .then(|| format!("P1: {} was acknowledged at {}, where {:?} is shown", id.0, event.seq, event.what))
}

/// Checks that a rejection does not imply lost data.
pub(super) fn rejected(ask: &ActRequest, error: &RequestError) -> Option<String> {
    let why = unsound(error)?;
    Some(format!("P1: published events are missing: request {} failed because the session {why}", ask.id.0))
}

/// Describes the errors that are impossible with a durable store and correct state machines.
pub(super) fn unsound(error: &RequestError) -> Option<&'static str> {
    match error {
        RequestError::Quarantined => Some("is quarantined"),
        RequestError::Rejected(Rejection::Rewound) => Some("lacks events that a client has seen"),
        _ => None,
    }
}

/// Every acknowledged message is in the record.
pub(super) fn audit(session: &Session, record: &[Event]) -> Vec<String> {
    let mut found = Vec::new();
    for (id, seq) in &session.acked {
        let event = usize::try_from(*seq).ok().and_then(|seq| record.get(seq.checked_sub(1)?));
        match event {
            Some(event) if event.id.as_ref() == Some(id) && says(session, id, event) => {}
            Some(event) => {
                found.push(format!("P1: {} was acknowledged at {seq}, which holds {:?}", id.0, event.what))
            }
            None => found.push(format!("P1: {} was acknowledged at {seq} and is lost", id.0)),
        }
    }
    found
}

/// Whether an event has the content that was requested.
fn says(session: &Session, id: &MessageId, event: &Event) -> bool {
    match (session.asked.get(id).map(|ask| &ask.act), &event.what) {
        (Some(Act::Send { text, .. }), EventKind::Message { text: said, .. }) => text == said,
        (Some(Act::Create { .. }), EventKind::Created(_)) => true,
        _ => false,
    }
}
