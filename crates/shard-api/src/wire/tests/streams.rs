//! Generators and samples of stream openings and of messages to an owner.

use holdfast_base::types::Seq;
use proptest::prelude::*;

use super::asks::{act_request, act_requests};
use super::leaves::*;
use super::{assert_covers_kinds, kinds, round_trips};
use crate::wire::{StreamRequest, ToOwner};

kinds!(open_kind, OPENS, StreamRequest, {
    StreamRequest::Session { .. } => "open-session",
    StreamRequest::Agent { .. } => "open-agent",
});

kinds!(up_kind, UPS, ToOwner, {
    ToOwner::Submit { .. } => "submit",
    ToOwner::Detach => "detach",
    ToOwner::Attach { .. } => "attach",
});

fn open() -> impl Strategy<Value = StreamRequest> {
    prop_oneof![
        (principal(), session())
            .prop_map(|(principal, session)| StreamRequest::Session { principal, session }),
        (agent(), text()).prop_map(|(agent, device)| StreamRequest::Agent { agent, device }),
    ]
}

fn to_owner() -> impl Strategy<Value = ToOwner> {
    prop_oneof![
        4 => (any::<u64>(), act_request()).prop_map(|(tag, request)| ToOwner::Submit { tag, request }),
        1 => Just(ToOwner::Detach),
        1 => seq().prop_map(|from| ToOwner::Attach { from }),
    ]
}

pub(super) fn open_samples() -> Vec<(String, StreamRequest)> {
    let opens = [
        StreamRequest::Session { principal: a_supervisor(), session: SESSION },
        StreamRequest::Agent { agent: ann(), device: "desk".into() },
    ];
    opens.map(|open| (open_kind(&open).to_owned(), open)).into()
}

pub(super) fn to_owner_samples() -> Vec<(String, ToOwner)> {
    let asks = act_requests()
        .into_iter()
        .map(|(name, request)| (format!("submit-{name}"), ToOwner::Submit { tag: 300, request }));
    let others = [("detach", ToOwner::Detach), ("attach", ToOwner::Attach { from: Seq(40) })];
    asks.chain(others.map(|(name, up)| (name.to_owned(), up))).collect()
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers_kinds(OPENS, open_samples().iter().map(|(_, open)| open_kind(open)));
    assert_covers_kinds(UPS, to_owner_samples().iter().map(|(_, up)| up_kind(up)));
}

proptest! {
    #[test]
    fn an_opening_round_trips(open in open()) {
        round_trips(&open)?;
    }

    #[test]
    fn a_message_up_round_trips(up in to_owner()) {
        round_trips(&up)?;
    }
}
