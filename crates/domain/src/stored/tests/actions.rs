//! The stored forms of actions.

use holdfast_base::types::{Seq, SessionId};

use super::assert_golden;
use super::samples::sample;
use super::session::state_bytes;
use crate::session::Session;
use crate::session::event::*;
use crate::stored::decode_session;

pub(super) fn events() -> [(&'static str, Event); 6] {
    let proposal = Proposal {
        arguments: r#"{"order":"7"}"#.into(),
        bound_arguments: [("customer".into(), "sub-1".into())].into(),
        effect: ActionEffect::Idempotent,
        receiver: "shop".into(),
        config_fingerprint: 9,
        needs_confirmation: true,
        needs_approval: true,
        is_duplicate: true,
        model_data: "in words".into(),
        timeout_ms: 30_000,
    };
    let (outcome, reason) = (ActionOutcome::Unknown, ActionEnd::NoResponse);
    [
        ("action-proposed", ActionStep::Proposed(proposal)),
        ("action-confirmed", ActionStep::Confirmed),
        ("action-approved", ActionStep::Approved),
        ("action-started", ActionStep::Started),
        ("action-ended", ActionStep::Ended { outcome, reason, result: "total".into(), is_truncated: true }),
        ("action-resolved", ActionStep::Resolved { happened: true }),
    ]
    .map(|(name, step)| {
        let event = ActionEvent { proposal_seq: Seq(3), action: "refund".into(), step };
        (name, sample(EventKind::Action(Box::new(event))))
    })
}

#[test]
fn the_checkpoint_after_each_step_of_an_action_matches_its_golden_line() {
    let mut session = Session::new(SessionId([7; 16]));
    let states = events().map(|(name, event)| {
        session.apply(&event);
        (name, session.clone())
    });
    assert_golden("session_actions_v1.hex", &states, state_bytes, decode_session);
}
