//! Counts the results of invitations to consults and conferences.

use holdfast_base::types::ConsultMode;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{ConsultEnd, EventKind};

/// Counts an event that settles an invitation. Call it before the event is applied.
pub(super) fn record(session: &Session, event: &EventKind) {
    let (seq, result) = if let EventKind::ConsultAccepted(accepted) = event {
        (accepted.consult, "accepted")
    } else if let EventKind::ConsultEnded(ended) = event {
        (ended.consult, result(ended.why))
    } else {
        return;
    };
    let Some(consult) = session.find_consult(seq).filter(|consult| consult.active().is_none()) else {
        return;
    };
    let mode = match consult.mode {
        ConsultMode::Consult => "consult",
        ConsultMode::Conference => "conference",
    };
    holdfast_metrics::shard().consults_total.with_label_values(&[mode, result]).inc();
}

const fn result(why: ConsultEnd) -> &'static str {
    match why {
        ConsultEnd::Declined => "declined",
        ConsultEnd::TimedOut => "expired",
        ConsultEnd::Unavailable => "unavailable",
        ConsultEnd::Cancelled
        | ConsultEnd::Left
        | ConsultEnd::Withdrawn
        | ConsultEnd::Replaced
        | ConsultEnd::Assigned => "withdrawn",
    }
}
