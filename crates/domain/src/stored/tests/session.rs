//! Session events and checkpoints: round trips, damaged rows and rows of newer releases.

use holdfast_base::codec::DecodeError;
use holdfast_base::types::*;
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;

use super::samples::sample;
use crate::session::Session;
use crate::session::event::*;
use crate::stored::{decode_event, decode_session, encode_event, encode_session};

pub(super) fn event_bytes(event: &Event) -> Vec<u8> {
    let mut out = Vec::new();
    encode_event(event, &mut out);
    out
}

pub(super) fn state_bytes(session: &Session) -> Vec<u8> {
    let mut out = Vec::new();
    encode_session(session, &mut out);
    out
}

fn text() -> impl Strategy<Value = String> {
    prop_oneof![
        "[a-z.]{1,8}",
        "\\PC{0,20}",
        Just("\u{1F469}\u{200D}\u{1F680} \u{5E9}\u{5DC}\u{5D5}\u{5DD}".to_owned())
    ]
}

fn agent() -> impl Strategy<Value = AgentId> {
    "[a-z]{1,6}".prop_map(AgentId)
}

fn time() -> impl Strategy<Value = Time> {
    any::<u64>().prop_map(Time)
}

fn reservation() -> impl Strategy<Value = ReservationId> {
    any::<u128>().prop_map(ReservationId)
}

fn party_id() -> impl Strategy<Value = PartyId> {
    any::<u32>().prop_map(PartyId)
}

fn actor() -> impl Strategy<Value = Actor> {
    prop_oneof![
        party_id().prop_map(Actor::Party),
        agent().prop_map(Actor::Staff),
        text().prop_map(Actor::Integration),
        Just(Actor::System),
    ]
}

fn audience() -> impl Strategy<Value = Audience> {
    prop_oneof![
        Just(Audience::All),
        Just(Audience::Staff),
        Just(Audience::Supervisors),
        party_id().prop_map(Audience::Only),
        Just(Audience::Nobody),
    ]
}

fn session_init() -> impl Strategy<Value = SessionInit> {
    let maps = (btree_map(text(), text(), 0..4), btree_map(text(), text(), 0..4));
    (text(), text(), any::<u64>(), option::of(text()), actor(), maps).prop_map(
        |(service, unit, config_version, identity, creator, (contact, data))| SessionInit {
            service,
            unit,
            config_version,
            contact_attributes: contact,
            signed_subject: identity,
            creator,
            data,
            reopened: None,
            channel: None,
            has_excerpt: false,
        },
    )
}

fn party() -> impl Strategy<Value = Party> {
    use Role::{Agent, Bot, Customer, Flow, Supervisor, System};
    let role = prop::sample::select(vec![Customer, Agent, Supervisor, Bot, Flow, System]);
    let holder = option::of("[!-~]{1,64}".prop_map(MessageId));
    (party_id(), role, text(), option::of(agent()), audience(), holder).prop_map(
        |(id, role, nick, agent, audience, holder)| Party {
            id,
            role,
            nick,
            agent,
            audience,
            invitation_holder: holder,
        },
    )
}

fn notice() -> impl Strategy<Value = Notice> {
    prop_oneof![
        text().prop_map(Notice::Url),
        (text(), text()).prop_map(|(name, data)| Notice::Custom { name, data }),
        (text(), text(), any::<u64>(), text()).prop_map(|(file, name, bytes, mime)| Notice::File {
            file_id: file,
            name,
            bytes,
            mime,
            meta: None
        }),
        text().prop_map(Notice::NickChanged),
        any::<u64>().prop_map(|seq| Notice::Read(Seq(seq))),
    ]
}

fn chat_kind() -> impl Strategy<Value = EventKind> {
    let left = prop::sample::select(vec![
        LeaveReason::Requested,
        LeaveReason::Absent,
        LeaveReason::Removed,
        LeaveReason::ChatClosed,
        LeaveReason::Idle,
        LeaveReason::Transferred,
    ]);
    let then = prop::sample::select(vec![AfterLeave::Keep, AfterLeave::CloseIfNoAgent, AfterLeave::Close]);
    let gone =
        prop::sample::select(vec![DeletionReason::Sender, DeletionReason::Staff, DeletionReason::Retention]);
    prop_oneof![
        session_init().prop_map(EventKind::Created),
        party().prop_map(EventKind::Joined),
        (party_id(), left, then).prop_map(|(party, reason, then)| EventKind::Left { party, reason, then }),
        party_id().prop_map(|party| EventKind::Away { party, seen_seq: None }),
        party_id().prop_map(EventKind::Returned),
        text().prop_map(EventKind::message),
        notice().prop_map(EventKind::Notice),
        (btree_map(text(), text(), 0..4), vec(text(), 0..3))
            .prop_map(|(set, removed)| EventKind::UserdataChanged { set, removed }),
        text().prop_map(|code| EventKind::Disposition { code }),
        text().prop_map(EventKind::note),
        (any::<u64>(), gone)
            .prop_map(|(file, why)| EventKind::FileDeleted { file_seq: Seq(file), reason: why }),
    ]
}

fn routing_kind() -> impl Strategy<Value = EventKind> {
    use ConcludeReason as C;
    use OfferEnd as O;
    let offer = prop::sample::select(vec![O::Declined, O::TimedOut, O::Withdrawn, O::AgentGone]);
    let conclude = prop::sample::select(vec![C::Done, C::Transferred, C::AgentLeft, C::TimedOut]);
    let command = prop::sample::select(vec![ReservationCommand::Engage, ReservationCommand::Release]);
    let entered = (
        text(),
        option::of(any::<u64>()),
        option::of(agent()),
        btree_map(text(), text(), 0..3),
        option::of(text()),
    );
    let entered = entered.prop_map(|(flow, idle, preferred_agent, request, bot)| {
        let idle_alert_after_ms = idle;
        let idle_close_after_ms = idle.filter(|idle| idle % 2 == 0);
        let entered = StepEntry {
            flow,
            idle_alert_after_ms,
            idle_close_after_ms,
            preferred_agent,
            outbound_request: request,
            bot,
        };
        StepState::CustomEntered(Box::new(entered))
    });
    // Boxed, because the nested value trees would overflow the test's stack.
    let entered = entered.boxed();
    let step = prop_oneof![Just(StepState::BuiltInEntered), text().prop_map(StepState::Done), entered];
    let target = prop_oneof![agent().prop_map(TransferTo::Agent), text().prop_map(TransferTo::Queue)];
    prop_oneof![
        (text(), step).prop_map(|(step, state)| EventKind::Step { step, state }),
        (text(), any::<i32>(), time()).prop_map(|(queue, priority, since)| EventKind::Queued {
            requirements: None,
            queue,
            priority,
            since
        }),
        (reservation(), agent(), text(), time()).prop_map(|(reservation, agent, queue, deadline)| {
            EventKind::Offered { reservation, agent, queue, deadline, reasons: None }
        }),
        (reservation(), offer)
            .prop_map(|(reservation, why)| EventKind::OfferEnded { reservation, reason: why }),
        (reservation(), agent()).prop_map(|(reservation, agent)| EventKind::Assigned {
            reservation,
            agent,
            via: Default::default()
        }),
        (reservation(), agent(), conclude).prop_map(|(reservation, agent, why)| EventKind::Concluded {
            reservation,
            agent,
            reason: why
        }),
        target.prop_map(EventKind::Transferred),
        (reservation(), command)
            .prop_map(|(reservation, command)| EventKind::CommandAcknowledged { reservation, command }),
    ]
}

fn ending_kind() -> impl Strategy<Value = EventKind> {
    use CloseReason as C;
    let close = vec![C::Requested, C::AfterLeave, C::NoPartiesLeft, C::LongestWait, C::Idle, C::Flow];
    prop_oneof![
        time().prop_map(|closes_at| EventKind::IdleAlert { closes_at }),
        prop::sample::select(close).prop_map(|why| EventKind::Closed { reason: why, verdict: None }),
        prop::sample::select(vec![StopReason::Done, StopReason::TimedOut])
            .prop_map(|why| EventKind::Stopped { reason: why }),
    ]
}

fn any_event() -> impl Strategy<Value = Event> {
    let what = prop_oneof![5 => chat_kind(), 5 => routing_kind(), 1 => ending_kind()];
    let id = option::of("[!-~]{1,64}".prop_map(MessageId));
    let masked = prop_oneof![Just(0), any::<u32>()];
    (any::<u64>(), time(), actor(), audience(), id, masked, what).prop_map(
        |(seq, at, by, audience, id, masked, what)| Event {
            seq: Seq(seq),
            at,
            by,
            audience,
            request_id: id,
            masked_count: masked,
            kind: what,
        },
    )
}

proptest! {
    #[test]
    fn an_event_round_trips(event in any_event()) {
        prop_assert_eq!(decode_event(event.seq, &event_bytes(&event)), Ok(event));
    }

    /// `apply` accepts events in any order, and every resulting state round-trips.
    #[test]
    fn a_state_round_trips(id in any::<[u8; 16]>(), events in vec(any_event(), 0..20)) {
        let mut session = Session::new(SessionId(id));
        for event in &events {
            session.apply(event);
        }
        prop_assert_eq!(decode_session(&state_bytes(&session)), Ok(session));
    }

    #[test]
    fn random_bytes_never_panic(mut noise in vec(any::<u8>(), 0..200), version in any::<bool>()) {
        if let (true, Some(first)) = (version, noise.first_mut()) {
            *first = 1;
        }
        let _ = decode_event(Seq(1), &noise);
        let _ = decode_session(&noise);
    }

    #[test]
    fn damage_never_panics(event in any_event(), at in any::<prop::sample::Index>(), byte in any::<u8>(), cut in any::<bool>()) {
        let mut out = event_bytes(&event);
        let at = at.index(out.len());
        if cut { out.truncate(at) } else { out[at] = byte }
        let _ = decode_event(event.seq, &out);
    }
}

#[test]
fn unknown_fields_are_ignored() {
    let event = sample(EventKind::message("hi"));
    let mut out = event_bytes(&event);
    // Inserts a nested field 99, as a newer release might write it, before the end of the map.
    assert_eq!(out.pop(), Some(0xff));
    out.extend([0x18, 99, 0xa1, 0x01, 0x82, 0x02, 0x9f, 0xff, 0xff]);
    assert_eq!(decode_event(Seq(3), &out), Ok(event));
}

#[test]
fn errors_name_their_cause() {
    assert_eq!(decode_event(Seq(1), &[]), Err(DecodeError::Empty));
    assert_eq!(decode_event(Seq(1), &[9, 0xbf, 0xff]), Err(DecodeError::NewerVersion(9)));
    assert_eq!(decode_event(Seq(1), &[1, 0xbf, 0xff]), Err(DecodeError::MissingField(2)));
    assert_eq!(decode_event(Seq(1), &[1, 0x80]), Err(DecodeError::NotARow));
    let audience = [1, 0xbf, 0x01, 0x06, 0x02, 0x00, 0x06, 0x09, 0x0e, 0x61, 0x61, 0xff];
    assert_eq!(decode_event(Seq(1), &audience), Err(DecodeError::Unknown { field: 6, value: 9 }));
}

#[test]
fn unknown_kinds_are_kept_as_raw_bytes() {
    let of_later_kind = [1, 0xbf, 0x01, 0x18, 254, 0x02, 0x05, 0x18, 99, 0x01, 0xff];
    let later_notice = [1, 0xbf, 0x01, 0x07, 0x02, 0x05, 0x0f, 0x18, 77, 0xff];
    for row in [&of_later_kind[..], &later_notice] {
        let event = decode_event(Seq(1), row).unwrap();
        assert_eq!((event.at, &event.kind), (Time(5), &EventKind::Unknown(UnknownEvent(row.to_vec()))));
        assert_eq!(event_bytes(&event), row);
    }
    // An unknown enum value in an event of a known kind is an error.
    let mut closed =
        event_bytes(&sample(EventKind::Closed { reason: CloseReason::Requested, verdict: None }));
    let why = closed.len() - 2;
    closed[why] = 0x17;
    assert!(matches!(decode_event(Seq(1), &closed), Err(DecodeError::Unknown { value: 0x17, .. })));
}
