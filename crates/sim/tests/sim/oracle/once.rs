//! Guarantee P3: a message id is stored once, and every retry returns the first result, through any node.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::MessageId;
use holdfast_domain::session::event::Event;
use holdfast_shard_api::{Receipt, RequestError};

use super::ObservedSession;

/// Checks that a second acknowledgement has the seq of the first.
pub(super) fn check_ack(session: &ObservedSession, id: &MessageId, receipt: &Receipt) -> Option<String> {
    let first = *session.acked_seqs.get(id)?;
    (first != receipt.seq.0)
        .then(|| format!("P3: {} was acknowledged at {first} and again at {}", id.0, receipt.seq))
}

/// Checks that a duplicate is recognized, and gets the original seq.
pub(super) fn check_duplicate(
    id: &MessageId,
    first: &Receipt,
    retry: &Result<Receipt, RequestError>,
) -> Option<String> {
    match retry {
        Ok(receipt) if receipt.is_duplicate && receipt.seq == first.seq => None,
        Ok(receipt) => Some(format!(
            "P3: a duplicate of {} got seq {} (repeated: {}), but the original got seq {}",
            id.0, receipt.seq, receipt.is_duplicate, first.seq
        )),
        Err(error) => Some(format!("P3: a duplicate of {} was rejected: {error}", id.0)),
    }
}

/// Checks that readers see each id at only one seq.
pub(super) fn check_shown(session: &mut ObservedSession, event: &Arc<Event>) -> Option<String> {
    let id = event.request_id.clone()?;
    let place = *session.shown_seqs.entry(id.clone()).or_insert(event.seq.0);
    (place != event.seq.0).then(|| format!("P3: {} is shown at {place} and at {}", id.0, event.seq))
}

/// Checks that no id appears twice in the record.
pub(super) fn audit(record: &[Event]) -> Vec<String> {
    let mut places: BTreeMap<&MessageId, u64> = BTreeMap::new();
    let mut found = Vec::new();
    for event in record {
        let Some(id) = &event.request_id else { continue };
        if let Some(first) = places.insert(id, event.seq.0) {
            found.push(format!("P3: {} is stored at both {first} and {}", id.0, event.seq));
        }
    }
    found
}
