//! The JSON of every event, as customers and staff receive it.

use holdfast_api_types::event::EventJson;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{AgentId, Audience, PartyId, ReservationId, Role, Seq, Time};
use holdfast_domain::session::event::{
    Actor, AfterLeave, CloseReason, ConcludeReason, DeletionReason, Event, EventKind, LeaveReason, Notice,
    OfferEnd, Party, SessionInit, StopReason, UnknownEvent,
};
use holdfast_domain::stored::decode_event;

/// Every stored form of an event. A new kind gets a golden line there, and then needs snapshot lines here.
fn golden_events() -> impl Iterator<Item = (String, Event)> {
    include_str!("../../../golden/session_event_v1.hex").lines().map(|line| {
        let (name, hex) = line.split_once(' ').expect("a name and bytes");
        let byte = |at: usize| u8::from_str_radix(&hex[at..at + 2], 16).expect("hexadecimal");
        let bytes: Vec<u8> = (0..hex.len()).step_by(2).map(byte).collect();
        (name.to_owned(), decode_event(Seq(7), &bytes).expect("a golden event"))
    })
}

/// Every role and reason.
fn enum_values() -> Vec<(String, EventKind)> {
    fn each<T: Copy + std::fmt::Debug>(
        name: &str,
        values: &[T],
        kind: impl Fn(T) -> EventKind,
    ) -> Vec<(String, EventKind)> {
        values.iter().map(|value| (format!("{name}-{value:?}").to_lowercase(), kind(*value))).collect()
    }
    use CloseReason as C;
    use LeaveReason as L;
    use OfferEnd as O;
    let party = PartyId(2);
    let reservation = ReservationId(9);
    let agent = || AgentId("ann".into());
    let joined = |role| {
        let nick = "Ann".into();
        let audience = Audience::Supervisors;
        EventKind::Joined(Party { id: party, role, nick, agent: None, audience, invitation_holder: None })
    };
    let roles = [Role::Customer, Role::Agent, Role::Supervisor, Role::Bot, Role::Flow, Role::System];
    let leaves = [L::Requested, L::Absent, L::Removed, L::ChatClosed, L::Idle, L::Transferred];
    let thens = [AfterLeave::Keep, AfterLeave::CloseIfNoAgent, AfterLeave::Close];
    let offers = [O::Declined, O::TimedOut, O::Withdrawn, O::AgentGone];
    let concludes = [
        ConcludeReason::Done,
        ConcludeReason::Transferred,
        ConcludeReason::AgentLeft,
        ConcludeReason::TimedOut,
    ];
    let closes = [C::Requested, C::AfterLeave, C::NoPartiesLeft, C::LongestWait, C::Idle, C::Flow];
    let deletions = [DeletionReason::Sender, DeletionReason::Staff, DeletionReason::Retention];
    [
        each("role", &roles, joined),
        each("left", &leaves, |reason| EventKind::Left { party, reason, then: AfterLeave::Keep }),
        each("then", &thens, |then| EventKind::Left { party, reason: L::Requested, then }),
        each("offer-ended", &offers, |why| EventKind::OfferEnded { reservation, reason: why }),
        each("concluded", &concludes, |why| EventKind::Concluded {
            reservation,
            agent: agent(),
            reason: why,
        }),
        each("closed", &closes, |why| EventKind::Closed { reason: why, verdict: None }),
        each("stopped", &[StopReason::Done, StopReason::TimedOut], |why| EventKind::Stopped { reason: why }),
        each("file-gone", &deletions, |why| EventKind::FileDeleted { file_seq: Seq(4), reason: why }),
    ]
    .concat()
}

/// Cases that are stored like a golden event but rendered differently.
fn special_cases() -> Vec<(String, EventKind)> {
    let file_id = FileId { key: 1, sha256: [2; 32], is_scanned: false }.to_string();
    let uploaded =
        Notice::File { file_id, name: "a.png".into(), bytes: 3, mime: "image/png".into(), meta: None };
    let init = SessionInit {
        service: "support".into(),
        unit: "north".into(),
        config_version: 1,
        contact_attributes: [].into(),
        signed_subject: None,
        creator: Actor::System,
        data: [("customer.a".into(), "1".into()), ("staff.b".into(), "2".into())].into(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    vec![
        ("notice-file-uploaded".into(), EventKind::Notice(uploaded)),
        ("created-anonymous".into(), EventKind::Created(init)),
        ("unknown".into(), EventKind::Unknown(UnknownEvent(vec![1]))),
    ]
}

#[test]
fn every_event_matches_its_snapshot_for_both_readers() {
    let seq = Seq(7);
    let at = Time(1_700_000_000_123);
    let audience = Audience::Supervisors;
    let event =
        |what| Event { seq, at, by: Actor::System, audience, request_id: None, masked_count: 0, kind: what };
    let built = enum_values().into_iter().chain(special_cases()).map(|(name, kind)| (name, event(kind)));
    let mut values = Vec::new();
    for (name, event) in golden_events().chain(built) {
        for (reader, staff) in [("customer", false), ("staff", true)] {
            let json = serde_json::to_value(EventJson::new(&event, staff)).expect("JSON");
            values.push((format!("{reader}/{name}"), json));
        }
    }
    super::assert_snapshot("events.txt", include_str!("events.txt"), &values);
}
