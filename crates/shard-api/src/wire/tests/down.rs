//! Generators and samples of messages from an owner, and their conversion to and from deliveries.

use std::sync::Arc;

use holdfast_base::types::{PartyId, Seq, Time};
use holdfast_store::journal::Epoch;
use proptest::option;
use proptest::prelude::*;

use super::leaves::*;
use super::rejections::peer_error;
use super::{assert_covers_kinds, kinds, round_trips};
use crate::wire::{FromOwner, PeerError};
use crate::{Delivery, RequestError, UnmaskedText};

kinds!(kind, KINDS, FromOwner, {
    FromOwner::Attached(_) => "attached",
    FromOwner::ActResult { result: Ok(_), .. } => "answer",
    FromOwner::ActResult { result: Err(_), .. } => "answer-refused",
    FromOwner::Event(_) => "event",
    FromOwner::Typing { .. } => "typing",
    FromOwner::Ended { .. } => "ended",
    FromOwner::AgentEvent(_) => "agent",
    FromOwner::Opened => "opened",
    FromOwner::AgentEnded => "agent-ended",
    FromOwner::Rejected(_) => "refused",
    FromOwner::Unmasked(_) => "original",
    FromOwner::WorkbinAlert(_) => "alert",
});

kinds!(delivery_kind, DELIVERIES, Delivery, {
    Delivery::ActResult { result: Ok(_), .. } => "answer",
    Delivery::ActResult { result: Err(_), .. } => "answer-refused",
    Delivery::Event { .. } => "event",
    Delivery::Typing { .. } => "typing",
    Delivery::Ended { .. } => "ended",
    Delivery::AgentEvent(_) => "agent",
    Delivery::AgentEnded => "agent-ended",
    Delivery::Unmasked { .. } => "original",
    Delivery::WorkbinAlert(_) => "alert",
});

fn from_owner() -> impl Strategy<Value = FromOwner> {
    let result = prop_oneof![receipt().prop_map(Ok), peer_error().boxed().prop_map(Err)];
    let preview = option::of(text().prop_map(Into::into));
    prop_oneof![
        seq().prop_map(FromOwner::Attached),
        (any::<u64>(), result).prop_map(|(tag, result)| FromOwner::ActResult { tag, result }),
        event().boxed().prop_map(|event| FromOwner::event(&event)),
        (party_id(), any::<bool>(), preview).prop_map(|(party, on, preview)| FromOwner::Typing {
            party,
            agent: None,
            is_typing: on,
            preview
        }),
        any::<bool>().prop_map(|resume| FromOwner::Ended { resume }),
        agent_event().boxed().prop_map(FromOwner::AgentEvent),
        Just(FromOwner::Opened),
        Just(FromOwner::AgentEnded),
        peer_error().boxed().prop_map(FromOwner::Rejected),
        (seq(), time(), text()).prop_map(|(seq, until, text)| FromOwner::Unmasked(UnmaskedText {
            seq,
            expires_at: until,
            text: text.into()
        })),
    ]
}

fn an_unmasked_text() -> UnmaskedText {
    UnmaskedText { seq: Seq(3), expires_at: Time(1_700_000_000_123), text: "hel".into() }
}

pub(super) fn samples() -> Vec<(String, FromOwner)> {
    let rejected = || PeerError::NotOwner { epoch: Epoch::new(2, 9) };
    let samples = [
        FromOwner::Attached(Seq(41)),
        FromOwner::ActResult { tag: 300, result: Ok(a_receipt()) },
        FromOwner::ActResult { tag: 301, result: Err(rejected()) },
        FromOwner::event(&an_event()),
        FromOwner::Typing { party: PartyId(2), agent: None, is_typing: true, preview: Some("hel".into()) },
        FromOwner::Ended { resume: true },
        FromOwner::AgentEvent(an_agent_event()),
        FromOwner::Opened,
        FromOwner::AgentEnded,
        FromOwner::Rejected(rejected()),
        FromOwner::Unmasked(an_unmasked_text()),
        FromOwner::WorkbinAlert(an_alert().into()),
    ];
    samples.map(|down| (kind(&down).to_owned(), down)).into()
}

fn deliveries() -> Vec<Delivery> {
    vec![
        Delivery::ActResult { tag: 300, result: Ok(a_receipt()) },
        Delivery::ActResult { tag: 301, result: Err(RequestError::ReaderBehind) },
        Delivery::Event { session: SESSION, event: Arc::new(an_event()) },
        Delivery::Typing {
            session: SESSION,
            party: PartyId(2),
            agent: None,
            is_typing: false,
            preview: None,
        },
        Delivery::Ended { session: SESSION, resume: false },
        Delivery::AgentEvent(Arc::new(an_agent_event())),
        Delivery::AgentEnded,
        Delivery::WorkbinAlert(an_alert().into()),
        Delivery::Unmasked { session: SESSION, original: an_unmasked_text() },
    ]
}

#[test]
fn every_variant_has_a_sample() {
    assert_covers_kinds(KINDS, samples().iter().map(|(_, down)| kind(down)));
    assert_covers_kinds(DELIVERIES, deliveries().iter().map(delivery_kind));
}

#[test]
fn a_delivery_round_trips() {
    for delivery in deliveries() {
        // `Delivery` has no `PartialEq`, and its `Debug` output omits text, so compare the encodings too.
        let printed = format!("{delivery:?}");
        let encoded = FromOwner::from(delivery).encode();
        let after = FromOwner::decode(&encoded).unwrap().into_delivery(SESSION).unwrap().expect("a delivery");
        assert_eq!(format!("{after:?}"), printed);
        assert_eq!(FromOwner::from(after).encode(), encoded);
    }
}

#[test]
fn the_response_to_an_opening_is_not_a_delivery() {
    assert!(FromOwner::Attached(Seq(1)).into_delivery(SESSION).unwrap().is_none());
    assert!(FromOwner::Rejected(PeerError::Stale { seq: Seq(1) }).into_delivery(SESSION).unwrap().is_none());
}

#[test]
fn a_damaged_event_is_an_error_and_is_not_delivered() {
    let FromOwner::Event(body) = FromOwner::event(&an_event()) else { panic!("an event") };
    let cut = FromOwner::decode(&FromOwner::Event(body.slice(..body.len() - 1)).encode()).unwrap();
    assert!(cut.into_delivery(SESSION).is_err());
    assert!(FromOwner::Event(body.slice(..7)).into_delivery(SESSION).is_err());
}

proptest! {
    #[test]
    fn a_message_down_round_trips(down in from_owner()) {
        round_trips(&down)?;
    }

    #[test]
    fn an_event_round_trips(event in event()) {
        let delivery = FromOwner::event(&event).into_delivery(SESSION).unwrap();
        let Some(Delivery::Event { event: after, .. }) = delivery else { panic!("an event") };
        prop_assert_eq!(&*after, &event);
    }
}
