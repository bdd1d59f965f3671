//! Guarantee P2: every reader receives the events that it may see in the same order, without gaps or
//! duplicates.

use std::sync::Arc;

use holdfast_base::types::{Audience, Seq};
use holdfast_domain::session::event::Event;

use super::{Level, Session};

/// Checks that a reader's seqs increase.
pub(super) fn shown(after: Seq, event: &Arc<Event>) -> Option<String> {
    (event.seq <= after).then(|| format!("P2: a reader at seq {after} received seq {}", event.seq))
}

/// Checks that the record has no gap, and that no reader skipped a visible event.
pub(super) fn audit(session: &Session, record: &[Event]) -> Vec<String> {
    let whole = (1..).zip(record).all(|(seq, event): (u64, _)| event.seq.0 == seq);
    let mut found: Vec<String> =
        (!whole).then(|| String::from("P2: the record has a gap")).into_iter().collect();
    if !record.is_sorted_by_key(|event| event.at) {
        found.push(String::from("P2: time runs backward in the record"));
    }
    for (level, after, seq) in &session.steps {
        let between = record.iter().filter(|event| event.seq.0 > *after && event.seq.0 < *seq);
        let missed = between.clone().find(|event| sees(*level, event));
        if let Some(missed) = missed {
            found.push(format!(
                "P2: a reader received seq {seq} after {after}, skipping {}: {:?}",
                missed.seq, missed.what
            ));
        }
    }
    found
}

/// Whether a reader of this level must receive the event.
fn sees(level: Level, event: &Event) -> bool {
    match event.audience {
        Audience::All => true,
        Audience::Staff => level == Level::Staff,
        Audience::Supervisors | Audience::Only(_) | Audience::Nobody => false,
    }
}
