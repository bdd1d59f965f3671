//! Guarantee P15: the receiver's log agrees with the records. A write arrives only as it was confirmed and
//! approved, at most once unless it is idempotent, and its outcome is then `ok` or `unknown`.

use std::collections::BTreeSet;

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::{ActionEnd, ActionEvent, ActionOutcome, ActionStep, Event, EventKind};

use super::{Oracle, replay};
use crate::cluster::shop::ActionArrival;
use crate::coverage::Coverage;
use crate::store::Store;

fn action(event: &Event) -> Option<&ActionEvent> {
    if let EventKind::Action(action) = &event.kind { Some(action) } else { None }
}

impl Oracle {
    /// The latest proposal that a reader has seen.
    pub fn latest_proposal(&self, id: SessionId) -> Option<Seq> {
        self.with_session(id, |session| {
            session.shown_events.values().rev().find_map(|event| Some(action(event)?.proposal_seq))
        })
    }

    /// Compares the receiver's log with the records, after all sessions are archived.
    pub fn audit_actions(&self, store: &Store, arrivals: &[ActionArrival], coverage: &Coverage) {
        let sessions: Vec<SessionId> = self.0.sessions.lock().keys().copied().collect();
        for id in sessions {
            let record = replay::read_record(store, id).unwrap_or_default();
            let own: Vec<&ActionArrival> = arrivals.iter().filter(|arrival| arrival.session == id).collect();
            let found = audit(&record, &own, coverage);
            self.record_failures(found.into_iter().map(|what| format!("{id}: P15: {what}")));
        }
    }
}

/// Each proposal of a conversation has its own arguments.
fn audit(record: &[Event], arrivals: &[&ActionArrival], coverage: &Coverage) -> Vec<String> {
    let mut found = Vec::new();
    let mut unexplained = arrivals.to_vec();
    for first in record.iter().filter_map(action) {
        let ActionStep::Proposed(proposal) = &first.step else { continue };
        let steps = record.iter().filter_map(action).filter(|it| it.proposal_seq == first.proposal_seq);
        let steps: Vec<&ActionStep> = steps.map(|it| &it.step).collect();
        let own: Vec<_> = unexplained.extract_if(.., |it| it.arguments == proposal.arguments).collect();
        let ids: BTreeSet<_> = own.iter().map(|arrival| &arrival.id).collect();
        let has = |step: ActionStep| steps.contains(&&step);
        let is_agreed =
            has(ActionStep::Confirmed) && (has(ActionStep::Approved) || !proposal.arguments.contains("80"));
        let Some(ActionStep::Ended { outcome, reason, .. }) = steps.last() else {
            found.push(format!("the action {} never ended", first.proposal_seq));
            continue;
        };
        let problem = match (own.len(), outcome) {
            (0, ActionOutcome::Ok) => "is ok, but never arrived",
            (0, _) => "",
            _ if !is_agreed || !has(ActionStep::Started) => "arrived without consent",
            (2.., _) if first.action == "refund" || ids.len() > 1 => "arrived twice",
            (_, ActionOutcome::Ok | ActionOutcome::Unknown) => "",
            _ => "arrived, but is neither ok nor unknown",
        };
        found.extend((!problem.is_empty()).then(|| format!("the action {} {problem}", first.proposal_seq)));
        for (is_seen, what) in [
            (has(ActionStep::Approved) && *outcome == ActionOutcome::Ok, "an approved action succeeded"),
            (
                !own.is_empty() && *reason == ActionEnd::NoResponse,
                "an action arrived, and its outcome was unknown",
            ),
            (own.len() > 1, "an idempotent action was sent again after a takeover"),
        ] {
            if is_seen {
                coverage.count(what);
            }
        }
    }
    found.extend(unexplained.iter().map(|arrival| format!("{} arrived, but was never proposed", arrival.id)));
    found
}
