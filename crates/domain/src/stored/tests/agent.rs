//! Agent events and checkpoints: round trips, damaged rows and golden lines.

use holdfast_base::codec::golden::assert_covers;
use holdfast_base::codec::{DecodeError, Store};
use holdfast_base::types::routing::MatchReasons;
use holdfast_base::types::*;
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;

use super::assert_golden;
use crate::agent::AgentDay;
use crate::agent::event::{AgentEvent, AgentEventKind, ExternalWork, HeldReservation, ReleaseReason, Stage};
use crate::session::event::UnknownEvent;
use crate::stored::{decode_agent, decode_agent_event, encode_agent, encode_agent_event};

fn event_bytes(event: &AgentEvent) -> Vec<u8> {
    let mut out = Vec::new();
    encode_agent_event(event, &mut out);
    out
}

fn state_bytes(day: &AgentDay) -> Vec<u8> {
    let mut out = Vec::new();
    encode_agent(day, &mut out);
    out
}

/// Often picks from only four ids, so that several events refer to the same reservation.
fn reservation() -> impl Strategy<Value = ReservationId> {
    prop_oneof![(0..4_u128), any::<u128>()].prop_map(ReservationId)
}

fn any_held() -> impl Strategy<Value = HeldReservation> {
    let purpose = prop::sample::select(vec![
        ReservationPurpose::Offer,
        ReservationPurpose::Consult(Seq(4)),
        ReservationPurpose::Pull,
    ]);
    let terms = (0..3_u32, purpose).prop_map(|(weight, purpose)| ReservationTerms::new(weight, purpose));
    let stage = prop::sample::select(vec![Stage::Reserved, Stage::Offered, Stage::Engaged]);
    (any::<[u8; 16]>(), "\\PC{0,8}", any::<u64>(), stage, terms).prop_map(
        |(session, queue, deadline, stage, terms)| HeldReservation {
            terms,
            session: SessionId(session),
            queue,
            offer_deadline: Time(deadline),
            stage,
        },
    )
}

fn any_kind() -> impl Strategy<Value = AgentEventKind> {
    let all = || btree_map(reservation(), any_held(), 0..3);
    let device = || "[a-c]|\\PC{0,8}";
    let why = prop::sample::select(vec![ReleaseReason::BySession, ReleaseReason::Denied]);
    prop_oneof![
        1 => ("[a-z]{1,4}", all()).prop_map(|(agent, held)| AgentEventKind::Opened { agent: AgentId(agent), held, work: Default::default() }),
        1 => (device(), any::<u32>(), vec("\\PC{0,8}", 0..3))
            .prop_map(|(device, capacity, queues)| AgentEventKind::SignedIn { device, capacity, queues }),
        1 => (device(), any::<bool>()).prop_map(|(device, absent)| AgentEventKind::SignedOut { device, absent }),
        1 => (any::<bool>(), option::of("\\PC{0,8}")).prop_map(|(ready, reason)| AgentEventKind::State { ready, reason, changed_by: None }),
        4 => (reservation(), any_held()).prop_map(|(reservation, held)| AgentEventKind::Reserved {
            reservation,
            session: held.session,
            queue: held.queue,
            deadline: held.offer_deadline,
            terms: held.terms,
        }),
        2 => reservation().prop_map(|reservation| AgentEventKind::Offered { reservation }),
        2 => reservation().prop_map(|reservation| AgentEventKind::Engaged { reservation }),
        3 => (reservation(), why, any::<bool>(), option::of(any::<u64>().prop_map(Time))).prop_map(
            |(reservation, why, missed, cooldown_until)| AgentEventKind::Released { reservation, reason: why, is_offer_missed: missed, cooldown_until }
        ),
        1 => (device(), any::<u32>(), any::<u64>()).prop_map(|(work, weight, until)| AgentEventKind::BusySet {
            work,
            details: ExternalWork { weight, expires_at: Time(until) },
        }),
        1 => (device(), any::<bool>()).prop_map(|(work, expired)| AgentEventKind::BusyEnded { work, expired }),
        1 => all().prop_map(|held| AgentEventKind::Ended { held }),
    ]
}

fn any_event() -> impl Strategy<Value = AgentEvent> {
    let id = option::of("[!-~]{1,64}".prop_map(MessageId));
    (any::<u64>(), any::<u64>(), id, any_kind()).prop_map(|(seq, at, id, kind)| AgentEvent {
        seq: Seq(seq),
        at: Time(at),
        request_id: id,
        kind,
    })
}

proptest! {
    #[test]
    fn an_event_round_trips(event in any_event()) {
        prop_assert_eq!(decode_agent_event(event.seq, &event_bytes(&event)), Ok(event));
    }

    /// `apply` accepts events in any order, and every resulting state round-trips.
    #[test]
    fn a_state_round_trips(run in any::<u32>(), events in vec(any_event(), 0..30)) {
        let mut day = AgentDay::new(AgentId("ann".into()), run);
        for event in &events {
            day.apply(event);
        }
        prop_assert_eq!(decode_agent(&state_bytes(&day)), Ok(day));
    }

    #[test]
    fn random_bytes_never_panic(mut noise in vec(any::<u8>(), 0..200), version in any::<bool>()) {
        if let (true, Some(first)) = (version, noise.first_mut()) {
            *first = 1;
        }
        let _ = decode_agent_event(Seq(1), &noise);
        let _ = decode_agent(&noise);
    }

    #[test]
    fn damage_never_panics(event in any_event(), at in any::<prop::sample::Index>(), byte in any::<u8>(), cut in any::<bool>()) {
        let mut out = event_bytes(&event);
        let at = at.index(out.len());
        if cut { out.truncate(at) } else { out[at] = byte }
        let _ = decode_agent_event(event.seq, &out);
        let _ = decode_agent(&out);
    }
}

#[test]
fn unknown_fields_are_ignored() {
    let event = sample(AgentEventKind::Offered { reservation: ReservationId(7) });
    let mut out = event_bytes(&event);
    assert_eq!(out.pop(), Some(0xff));
    out.extend([0x18, 99, 0xa1, 0x01, 0x82, 0x02, 0x9f, 0xff, 0xff]);
    assert_eq!(decode_agent_event(Seq(3), &out), Ok(event));
}

#[test]
fn errors_name_their_cause() {
    assert_eq!(decode_agent_event(Seq(1), &[]), Err(DecodeError::Empty));
    assert_eq!(decode_agent_event(Seq(1), &[9, 0xbf, 0xff]), Err(DecodeError::NewerVersion(9)));
    assert_eq!(decode_agent_event(Seq(1), &[1, 0xbf, 0xff]), Err(DecodeError::MissingField(2)));
    assert_eq!(decode_agent(&[1, 0x80]), Err(DecodeError::NotARow));
    assert_eq!(decode_agent(&[1, 0xbf, 0xff]), Err(DecodeError::MissingField(1)));
}

#[test]
fn unknown_kinds_are_kept_as_raw_bytes() {
    let row = [1, 0xbf, 0x01, 0x18, 77, 0x02, 0x05, 0x18, 99, 0x01, 0xff];
    let event = decode_agent_event(Seq(1), &row).unwrap();
    assert_eq!((event.at, &event.kind), (Time(5), &AgentEventKind::Unknown(UnknownEvent(row.to_vec()))));
    assert_eq!(event_bytes(&event), row);
}

fn sample(kind: AgentEventKind) -> AgentEvent {
    AgentEvent { seq: Seq(3), at: Time(1_700_000_000_123), request_id: Some(MessageId("m-1".into())), kind }
}

fn level_3_samples() -> Vec<(&'static str, AgentEventKind)> {
    let reservation = ReservationId(0xfeed_beef);
    let session = SessionId([9; 16]);
    let details = ExternalWork { weight: 2, expires_at: Time(77) };
    let reserved = |terms| AgentEventKind::Reserved {
        reservation,
        session,
        queue: "shop".into(),
        deadline: Time(42),
        terms,
    };
    let reasons = Some(Box::new(MatchReasons { tier: 1, eligible_agents: 2, ..MatchReasons::default() }));
    let released = |is_offer_missed, cooldown_until| AgentEventKind::Released {
        reservation,
        reason: ReleaseReason::BySession,
        is_offer_missed,
        cooldown_until,
    };
    let terms = ReservationTerms::new(2, ReservationPurpose::Pull);
    let pulled = HeldReservation {
        session,
        queue: "shop".into(),
        offer_deadline: Time(42),
        stage: Stage::Engaged,
        terms,
    };
    let work = [("call-1".to_owned(), details)].into();
    vec![
        (
            "opened-with-work",
            AgentEventKind::Opened { agent: AgentId("ann".into()), held: Default::default(), work },
        ),
        (
            "state-by",
            AgentEventKind::State { ready: false, reason: None, changed_by: Some("agent:sam".into()) },
        ),
        ("reserved-with-reasons", reserved(ReservationTerms { reasons, ..ReservationTerms::default() })),
        ("reserved-consult", reserved(ReservationTerms::new(0, ReservationPurpose::Consult(Seq(7))))),
        ("released-missed", released(true, None)),
        ("released-cooldown", released(false, Some(Time(88)))),
        ("busy-set", AgentEventKind::BusySet { work: "call-1".into(), details }),
        ("busy-ended", AgentEventKind::BusyEnded { work: "call-1".into(), expired: true }),
        ("ended-with-pull", AgentEventKind::Ended { held: [(reservation, pulled)].into() }),
    ]
}

/// At least one of each kind. Samples are added but never changed.
fn samples() -> Vec<(&'static str, AgentEvent)> {
    let reservation = ReservationId(0xfeed_beef);
    let held_at = |stage| HeldReservation {
        session: SessionId([7; 16]),
        queue: "support".into(),
        offer_deadline: Time(99),
        stage,
        terms: ReservationTerms::default(),
    };
    let held = [
        (ReservationId(1), held_at(Stage::Reserved)),
        (ReservationId(2), held_at(Stage::Offered)),
        (ReservationId(3), held_at(Stage::Engaged)),
    ];
    let signed_in = AgentEventKind::SignedIn {
        device: "desk Zoë".into(),
        capacity: 3,
        queues: vec!["support".into(), "shop".into()],
    };
    let reserved = AgentEventKind::Reserved {
        reservation,
        session: SessionId([9; 16]),
        queue: "shop".into(),
        deadline: Time(42),
        terms: ReservationTerms::default(),
    };
    let kinds = vec![
        (
            "opened",
            AgentEventKind::Opened {
                agent: AgentId("ann".into()),
                held: held.clone().into(),
                work: Default::default(),
            },
        ),
        ("signed-in", signed_in),
        ("signed-out", AgentEventKind::SignedOut { device: "desk Zoë".into(), absent: false }),
        ("signed-out-absent", AgentEventKind::SignedOut { device: "phone".into(), absent: true }),
        ("ready", AgentEventKind::State { ready: true, reason: None, changed_by: None }),
        ("not-ready", AgentEventKind::State { ready: false, reason: Some("lunch".into()), changed_by: None }),
        ("reserved", reserved),
        ("offered", AgentEventKind::Offered { reservation }),
        ("engaged", AgentEventKind::Engaged { reservation }),
        ("released", AgentEventKind::released(reservation, ReleaseReason::BySession)),
        ("released-denied", AgentEventKind::released(reservation, ReleaseReason::Denied)),
        ("ended", AgentEventKind::Ended { held: held.into() }),
    ];
    let mut events: Vec<_> =
        kinds.into_iter().chain(level_3_samples()).map(|(name, what)| (name, sample(what))).collect();
    let bare = AgentEventKind::State { ready: true, reason: None, changed_by: None };
    events.push(("without-id", AgentEvent { request_id: None, ..sample(bare) }));
    events
}

fn full_day() -> AgentDay {
    let mut day = AgentDay::new(AgentId("ann".into()), 5);
    let mut seq = Seq(0);
    let mut put = |what| {
        seq = seq.next();
        day.apply(&AgentEvent { seq, ..sample(what) });
    };
    let all = samples();
    let what = |name: &str| {
        all.iter().find(|(known, _)| *known == name).map(|(_, event)| event.kind.clone()).unwrap()
    };
    put(what("opened"));
    put(what("signed-in"));
    put(what("not-ready"));
    put(AgentEventKind::released(ReservationId(1), ReleaseReason::Denied));
    put(AgentEventKind::released(ReservationId(2), ReleaseReason::BySession));
    put(what("ended"));
    day
}

fn level_3_day() -> AgentDay {
    let mut day = AgentDay::new(AgentId("ann".into()), 5);
    for (seq, (_, what)) in (1..).zip(level_3_samples()).take(7) {
        day.apply(&AgentEvent { seq: Seq(seq), ..sample(what) });
    }
    day
}

#[test]
fn every_kind_of_event_matches_its_golden_line() {
    let samples = samples();
    let unknown = AgentEventKind::Unknown(UnknownEvent(Vec::new()));
    assert_covers::<Store, _>(samples.iter().map(|(_, event)| &event.kind).chain([&unknown]));
    assert_golden("agent_event_v1.hex", &samples, event_bytes, |row| decode_agent_event(Seq(3), row));
}

#[test]
fn the_checkpoint_matches_its_golden_line() {
    assert_golden(
        "agent_state_v1.hex",
        &[("full", full_day()), ("level-3", level_3_day())],
        state_bytes,
        decode_agent,
    );
}
