//! Guarantee P2: every reader receives the events that it may see in the same order, without gaps or
//! duplicates.

use std::sync::Arc;

use holdfast_base::types::{Audience, Seq};
use holdfast_domain::session::event::Event;

use super::{AccessLevel, ObservedSession};

/// Checks that a reader's seqs increase.
pub(super) fn check_shown(after: Seq, event: &Arc<Event>) -> Option<String> {
    (event.seq <= after).then(|| format!("P2: a reader at seq {after} received seq {}", event.seq))
}

/// Checks that the record has no gap, and that no reader skipped a visible event.
pub(super) fn audit(session: &ObservedSession, record: &[Event]) -> Vec<String> {
    let whole = (1..).zip(record).all(|(seq, event): (u64, _)| event.seq.0 == seq);
    let mut found: Vec<String> =
        (!whole).then(|| String::from("P2: the record has a gap")).into_iter().collect();
    if !record.is_sorted_by_key(|event| event.at) {
        found.push(String::from("P2: time runs backward in the record"));
    }
    for (level, after, seq) in &session.successive_seqs {
        let between = record.iter().filter(|event| event.seq.0 > *after && event.seq.0 < *seq);
        let missed = between.clone().find(|event| must_receive(*level, event));
        if let Some(missed) = missed {
            found.push(format!(
                "P2: a reader received seq {seq} after {after}, skipping {}: {:?}",
                missed.seq, missed.kind
            ));
        }
    }
    found
}

fn must_receive(level: AccessLevel, event: &Event) -> bool {
    match event.audience {
        Audience::All => true,
        Audience::Staff => level == AccessLevel::Staff,
        Audience::Supervisors | Audience::Only(_) | Audience::Nobody => false,
    }
}
