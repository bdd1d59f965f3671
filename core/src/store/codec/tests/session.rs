//! What was written is read, by this release and from the golden rows of every release; nothing else ever panics.

use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;

use crate::session::content::Question;
use crate::session::event::*;
use crate::session::tests::content;
use crate::session::{BotAt, Ended, Entry, FlowAt, IdleTimes, Offer, OwnStep, Past, Phase, Session, Work};
use crate::store::codec::fields::DecodeError;
use crate::store::codec::session_event::{decode_event, encode_event};
use crate::store::codec::session_state::{decode_session, encode_session};
use crate::types::file::FileId;
use crate::types::*;

use super::{golden, hex};

fn bytes(event: &Event) -> Vec<u8> {
    let mut out = Vec::new();
    encode_event(event, &mut out);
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

fn by() -> impl Strategy<Value = Actor> {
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

fn birth() -> impl Strategy<Value = SessionInit> {
    let maps = (btree_map(text(), text(), 0..4), btree_map(text(), text(), 0..4));
    (text(), text(), any::<u64>(), option::of(text()), by(), maps).prop_map(
        |(service, unit, config, identity, creator, (contact, data))| SessionInit {
            service,
            unit,
            config,
            contact,
            identity,
            creator,
            data,
        },
    )
}

fn party() -> impl Strategy<Value = Party> {
    use Role::{Agent, Bot, Customer, Flow, Supervisor, System};
    let role = prop::sample::select(vec![Customer, Agent, Supervisor, Bot, Flow, System]);
    let holder = option::of("[!-~]{1,64}".prop_map(MessageId));
    (party_id(), role, text(), option::of(agent()), audience(), holder).prop_map(
        |(id, role, nick, agent, audience, holder)| Party { id, role, nick, agent, audience, holder },
    )
}

fn notice() -> impl Strategy<Value = Notice> {
    prop_oneof![
        text().prop_map(Notice::Url),
        (text(), text()).prop_map(|(name, data)| Notice::Custom { name, data }),
        (text(), text(), any::<u64>(), text()).prop_map(|(file, name, bytes, mime)| Notice::File {
            file,
            name,
            bytes,
            mime
        }),
        text().prop_map(Notice::Nick),
        any::<u64>().prop_map(|seq| Notice::Read(Seq(seq))),
    ]
}

fn talk() -> impl Strategy<Value = EventKind> {
    let left = prop::sample::select(vec![
        LeaveReason::Own,
        LeaveReason::Absent,
        LeaveReason::Removed,
        LeaveReason::Closed,
        LeaveReason::Idle,
        LeaveReason::Transferred,
    ]);
    let then = prop::sample::select(vec![AfterLeave::Keep, AfterLeave::CloseIfNoAgent, AfterLeave::Close]);
    let gone = prop::sample::select(vec![GoneWhy::Sender, GoneWhy::Staff, GoneWhy::Rule]);
    prop_oneof![
        birth().prop_map(EventKind::Created),
        party().prop_map(EventKind::Joined),
        (party_id(), left, then).prop_map(|(party, reason, then)| EventKind::Left { party, reason, then }),
        party_id().prop_map(EventKind::Away),
        party_id().prop_map(EventKind::Back),
        text().prop_map(EventKind::said),
        notice().prop_map(EventKind::Notice),
        (btree_map(text(), text(), 0..4), vec(text(), 0..3))
            .prop_map(|(set, removed)| EventKind::Data { set, removed }),
        text().prop_map(|code| EventKind::Disposition { code }),
        text().prop_map(|text| EventKind::Note { text }),
        (any::<u64>(), gone).prop_map(|(file, why)| EventKind::FileGone { file: Seq(file), why }),
    ]
}

fn line() -> impl Strategy<Value = EventKind> {
    use ConcludeWhy as C;
    use OfferEnd as O;
    let offer = prop::sample::select(vec![O::Declined, O::TimedOut, O::Withdrawn, O::AgentGone]);
    let conclude = prop::sample::select(vec![C::Done, C::Transferred, C::Left, C::TooLong]);
    let errand = prop::sample::select(vec![ReservationCommand::Engage, ReservationCommand::Release]);
    let entered = (
        text(),
        option::of(any::<u64>()),
        option::of(agent()),
        btree_map(text(), text(), 0..3),
        option::of(text()),
    );
    let entered = entered.prop_map(|(flow, idle, prefer, request, bot)| {
        let (idle_alert_after, idle_close_after) = (idle, idle.filter(|idle| idle % 2 == 0));
        let entered = Entered { flow, idle_alert_after, idle_close_after, prefer, request, bot };
        StepState::Entered(Box::new(entered))
    });
    // Boxed: the value trees of all events in one another are too large for a test's stack.
    let entered = entered.boxed();
    let step = prop_oneof![Just(StepState::Begun), text().prop_map(StepState::Done), entered];
    let target = prop_oneof![agent().prop_map(Target::Agent), text().prop_map(Target::Queue)];
    prop_oneof![
        (text(), step).prop_map(|(step, state)| EventKind::Step { step, state }),
        (text(), any::<i32>(), time()).prop_map(|(queue, priority, since)| EventKind::Queued {
            queue,
            priority,
            since
        }),
        (reservation(), agent(), text(), time()).prop_map(|(reservation, agent, queue, deadline)| {
            EventKind::Offered { reservation, agent, queue, deadline }
        }),
        (reservation(), offer).prop_map(|(reservation, why)| EventKind::OfferEnded { reservation, why }),
        (reservation(), agent()).prop_map(|(reservation, agent)| EventKind::Assigned { reservation, agent }),
        (reservation(), agent(), conclude).prop_map(|(reservation, agent, why)| EventKind::Concluded {
            reservation,
            agent,
            why
        }),
        target.prop_map(EventKind::Transferred),
        (reservation(), errand).prop_map(|(reservation, errand)| EventKind::Settled { reservation, errand }),
    ]
}

fn ending() -> impl Strategy<Value = EventKind> {
    use CloseWhy as C;
    let close = vec![C::Asked, C::AfterLeave, C::Empty, C::LongestWait, C::Idle, C::Flow];
    prop_oneof![
        time().prop_map(|closes_at| EventKind::IdleAlert { closes_at }),
        prop::sample::select(close).prop_map(|why| EventKind::Closed { why }),
        prop::sample::select(vec![StopWhy::Done, StopWhy::TooLong])
            .prop_map(|why| EventKind::Stopped { why }),
    ]
}

/// Any event, in any order: what `apply` and the codec must take.
fn event() -> impl Strategy<Value = Event> {
    let what = prop_oneof![5 => talk(), 5 => line(), 1 => ending()];
    let id = option::of("[!-~]{1,64}".prop_map(MessageId));
    let masked = prop_oneof![Just(0), any::<u32>()];
    (any::<u64>(), time(), by(), audience(), id, masked, what).prop_map(
        |(seq, at, by, audience, id, masked, what)| Event {
            seq: Seq(seq),
            at,
            by,
            audience,
            id,
            masked,
            what,
        },
    )
}

proptest! {
    #[test]
    fn an_event_comes_back(event in event()) {
        prop_assert_eq!(decode_event(event.seq, &bytes(&event)), Ok(event));
    }

    /// `apply` takes every event in every order, and whatever state that gives comes back from its bytes.
    #[test]
    fn a_state_comes_back(id in any::<[u8; 16]>(), events in vec(event(), 0..20)) {
        let mut session = Session::new(SessionId(id));
        for event in &events {
            session.apply(event);
        }
        let mut out = Vec::new();
        encode_session(&session, &mut out);
        prop_assert_eq!(decode_session(&out), Ok(session));
    }

    #[test]
    fn chance_never_panics(mut noise in vec(any::<u8>(), 0..200), version in any::<bool>()) {
        if let (true, Some(first)) = (version, noise.first_mut()) {
            *first = 1;
        }
        let _ = decode_event(Seq(1), &noise);
        let _ = decode_session(&noise);
    }

    #[test]
    fn damage_never_panics(event in event(), at in any::<prop::sample::Index>(), byte in any::<u8>(), cut in any::<bool>()) {
        let mut out = bytes(&event);
        let at = at.index(out.len());
        if cut { out.truncate(at) } else { out[at] = byte }
        let _ = decode_event(event.seq, &out);
    }
}

#[test]
fn fields_of_a_later_release_are_passed_over() {
    let event = sample(EventKind::said("hi"));
    let mut out = bytes(&event);
    // Before the break that ends the map: field 99 with a map of a list, as some later release may write it.
    assert_eq!(out.pop(), Some(0xff));
    out.extend([0x18, 99, 0xa1, 0x01, 0x82, 0x02, 0x9f, 0xff, 0xff]);
    assert_eq!(decode_event(Seq(3), &out), Ok(event));
}

#[test]
fn what_cannot_be_read_says_why() {
    assert_eq!(decode_event(Seq(1), &[]), Err(DecodeError::Empty));
    assert_eq!(decode_event(Seq(1), &[9, 0xbf, 0xff]), Err(DecodeError::Version(9)));
    assert_eq!(decode_event(Seq(1), &[1, 0xbf, 0xff]), Err(DecodeError::Missing(2)));
    assert_eq!(decode_event(Seq(1), &[1, 0x80]), Err(DecodeError::Row));
    let audience = [1, 0xbf, 0x01, 0x06, 0x02, 0x00, 0x06, 0x09, 0x0e, 0x61, 0x61, 0xff];
    assert_eq!(decode_event(Seq(1), &audience), Err(DecodeError::Unknown { field: 6, value: 9 }));
}

#[test]
fn what_a_later_release_wrote_is_passed_over_and_kept() {
    let of_later_kind = [1, 0xbf, 0x01, 0x18, 77, 0x02, 0x05, 0x18, 99, 0x01, 0xff];
    let later_notice = [1, 0xbf, 0x01, 0x07, 0x02, 0x05, 0x0f, 0x18, 77, 0xff];
    for row in [&of_later_kind[..], &later_notice] {
        let event = decode_event(Seq(1), row).unwrap();
        assert_eq!((event.at, &event.what), (Time(5), &EventKind::Unknown(UnknownEvent(row.to_vec()))));
        assert_eq!(bytes(&event), row);
    }
    // What a known kind means for the session is not guessed.
    let mut closed = bytes(&sample(EventKind::Closed { why: CloseWhy::Asked }));
    let why = closed.len() - 2;
    closed[why] = 0x17;
    assert!(matches!(decode_event(Seq(1), &closed), Err(DecodeError::Unknown { value: 0x17, .. })));
}

fn sample(what: EventKind) -> Event {
    Event {
        seq: Seq(3),
        at: Time(1_700_000_000_123),
        by: Actor::Party(PartyId(2)),
        audience: Audience::Staff,
        id: Some(MessageId("m-1".into())),
        masked: 0,
        what,
    }
}

/// One of each kind. Lines are added when kinds are; none is ever changed.
fn samples() -> Vec<(&'static str, Event)> {
    let map = |key: &str, value: &str| [(key.to_owned(), value.to_owned())].into();
    let (reservation, agent) = (ReservationId(0xfeed_beef), AgentId("eve".into()));
    let birth = SessionInit {
        service: "chat".into(),
        unit: "main".into(),
        config: 7,
        contact: map("email", "ann@example.org"),
        identity: Some("sub-1".into()),
        creator: Actor::Integration("crm".into()),
        data: map("customer.topic", "billing"),
    };
    let party = Party {
        id: PartyId(4),
        role: Role::Supervisor,
        nick: "Sam".into(),
        agent: Some(AgentId("sam".into())),
        audience: Audience::Supervisors,
        holder: None,
    };
    let file = Notice::File {
        file: "f1".into(),
        name: "a.pdf".into(),
        bytes: 1_234_567,
        mime: "application/pdf".into(),
    };
    let custom = Notice::Custom { name: "cart".into(), data: "{\"total\":3}".into() };
    let left =
        EventKind::Left { party: PartyId(1), reason: LeaveReason::Absent, then: AfterLeave::CloseIfNoAgent };
    let offered =
        EventKind::Offered { reservation, agent: agent.clone(), queue: "support".into(), deadline: Time(99) };
    let queued = EventKind::Queued { queue: "support".into(), priority: -3, since: Time(42) };
    let concluded = EventKind::Concluded { reservation, agent: agent.clone(), why: ConcludeWhy::TooLong };
    let whats = vec![
        ("created", EventKind::Created(birth)),
        ("joined", EventKind::Joined(party)),
        ("left", left),
        ("away", EventKind::Away(PartyId(1))),
        ("back", EventKind::Back(PartyId(1))),
        ("message", EventKind::said("Zoë: \u{1F469}\u{200D}\u{1F680}\nשלום")),
        ("notice-url", EventKind::Notice(Notice::Url("https://example.org/a".into()))),
        ("notice-custom", EventKind::Notice(custom)),
        ("notice-file", EventKind::Notice(file)),
        ("notice-nick", EventKind::Notice(Notice::Nick("Annie".into()))),
        ("notice-read", EventKind::Notice(Notice::Read(Seq(12)))),
        ("data", EventKind::Data { set: map("staff.vip", "yes"), removed: vec!["customer.topic".into()] }),
        ("step-begun", EventKind::Step { step: "queue".into(), state: StepState::Begun }),
        ("step-done", EventKind::Step { step: "queue".into(), state: StepState::Done("served".into()) }),
        ("queued", queued),
        ("offered", offered),
        ("offer-ended", EventKind::OfferEnded { reservation, why: OfferEnd::TimedOut }),
        ("assigned", EventKind::Assigned { reservation, agent: agent.clone() }),
        ("concluded", concluded),
        ("transferred-agent", EventKind::Transferred(Target::Agent(agent))),
        ("transferred-queue", EventKind::Transferred(Target::Queue("billing".into()))),
        ("disposition", EventKind::Disposition { code: "solved".into() }),
        ("note", EventKind::Note { text: "called back".into() }),
        ("idle-alert", EventKind::IdleAlert { closes_at: Time(77) }),
        ("closed", EventKind::Closed { why: CloseWhy::LongestWait }),
        ("stopped", EventKind::Stopped { why: StopWhy::TooLong }),
        ("settled", EventKind::Settled { reservation, errand: ReservationCommand::Release }),
    ];
    let mut events: Vec<_> = whats.into_iter().map(|(name, what)| (name, sample(what))).collect();
    let message = || EventKind::said("x");
    let bare = Event { by: Actor::System, audience: Audience::All, id: None, ..sample(message()) };
    events.push(("by-system-for-all", bare));
    events.push(("by-staff", Event { by: Actor::Staff(AgentId("eve".into())), ..sample(message()) }));
    events.push(("by-integration", Event { by: Actor::Integration("crm".into()), ..sample(message()) }));
    events.push(("for-one", Event { audience: Audience::Only(PartyId(9)), ..sample(message()) }));
    events.push(("for-nobody", Event { audience: Audience::Nobody, ..sample(message()) }));
    events
}

/// A customer who came by an invitation, which has a holder.
fn invited() -> (&'static str, Event) {
    let holder = Some(MessageId("join-1".into()));
    let (id, role, audience) = (PartyId(1), Role::Customer, Audience::All);
    let party = Party { id, role, nick: "Kim".into(), agent: None, audience, holder };
    ("joined-by-invitation", sample(EventKind::Joined(party)))
}

/// What messages have beside their text.
fn rich() -> Vec<(String, Event)> {
    let say = |rich| sample(EventKind::Message { text: "in words".into(), rich: Some(Box::new(rich)) });
    content::samples().into_iter().map(|(name, rich)| (format!("message-{name}"), say(rich))).collect()
}

/// A step of a flow of one's own.
fn entered() -> (&'static str, Event) {
    let entered = Entered {
        flow: "main".into(),
        idle_alert_after: Some(60_000),
        idle_close_after: Some(30_000),
        prefer: Some(AgentId("eve".into())),
        request: [("call".to_owned(), "crm".to_owned())].into(),
        bot: Some("faq".into()),
    };
    let state = StepState::Entered(Box::new(entered));
    ("step-entered", sample(EventKind::Step { step: "queue".into(), state }))
}

/// A message in which two numbers were hidden.
fn masked() -> (&'static str, Event) {
    ("masked", Event { masked: 2, ..sample(EventKind::said("x")) })
}

/// A file that was shared and taken back.
fn gone() -> (&'static str, Event) {
    ("file-gone", sample(EventKind::FileGone { file: Seq(4), why: GoneWhy::Staff }))
}

fn full_session() -> Session {
    let mut session = Session::new(SessionId([7; 16]));
    for (at, (_, event)) in samples().into_iter().enumerate() {
        let over = matches!(event.what, EventKind::Stopped { .. } | EventKind::Closed { .. });
        if !over {
            session.apply(&Event { seq: Seq(at as u64 + 1), ..event });
        }
    }
    assert_eq!(session.phase(), Phase::Online);
    session
}

#[test]
fn golden_events_are_read_for_ever() {
    let rows = golden("session_event_v1.hex");
    let mut samples: Vec<_> = samples()
        .into_iter()
        .chain([invited(), gone()])
        .map(|(name, event)| (name.to_owned(), event))
        .collect();
    samples.extend(rich());
    samples.extend([entered(), masked()].map(|(name, event)| (name.to_owned(), event)));
    let written: String =
        samples.iter().map(|(name, event)| format!("{name} {}\n", hex(&bytes(event)))).collect();
    assert_eq!(rows.len(), samples.len(), "add the lines of the new kinds; all lines are now:\n{written}");
    for ((name, row), (sample, event)) in rows.iter().zip(&samples) {
        assert_eq!(name, sample);
        assert_eq!(decode_event(event.seq, row).as_ref(), Ok(event), "{name}");
        assert_eq!(hex(&bytes(event)), hex(row), "{name}");
    }
}

#[test]
fn a_checkpoint_knows_the_open_question() {
    for (name, event) in rich() {
        let mut session = full_session();
        session.apply(&Event { seq: Seq(99), audience: Audience::All, ..event });
        let mut out = Vec::new();
        encode_session(&session, &mut out);
        assert_eq!(decode_session(&out), Ok(session), "{name}");
    }
}

#[track_caller]
fn assert_checkpoint(row: &[u8], session: &Session) {
    let mut out = Vec::new();
    encode_session(session, &mut out);
    assert_eq!(hex(&out), hex(row));
    assert_eq!(decode_session(row).as_ref(), Ok(session));
}

#[test]
fn golden_checkpoint_is_read_for_ever() {
    let rows = golden("session_state_v1.hex");
    let [(_, first), (_, with_ended), (_, with_sent)] = &rows[..] else { panic!("expected three rows") };
    let mut session = full_session();
    assert_checkpoint(with_sent, &session);
    // Older checkpoints lack the fields that were added since.
    session.line.sent = false;
    session.flow.iter_mut().for_each(|at| at.said_at = Time(0));
    assert_checkpoint(with_ended, &session);
    session.line.ended.clear();
    assert_checkpoint(first, &session);
}

/// A state with every optional field that `full_session` leaves empty.
fn session_with_optional_fields() -> Session {
    let (mut session, agent) = (full_session(), AgentId("eve".into()));
    let bot =
        BotAt { name: "faq".into(), party: PartyId(5), turns: [Seq(8), Seq(9)].into(), since: Time(11) };
    let own = OwnStep {
        flow: "main".into(),
        seq: Seq(7),
        since: Time(10),
        result: "ok".into(),
        nick: "Kim".into(),
        request: [("call".to_owned(), "crm".to_owned())].into(),
        bot: Some(bot),
        repeats: 2,
    };
    let own = Some(Box::new(own));
    session.flow = Some(FlowAt { step: "ask".into(), begun: true, said: true, said_at: Time(12), own });
    session.idle = IdleTimes { alert_after: Some(13), close_after: Some(14), alerted_twice: true };
    session.idle_closes = Some(Time(15));
    session.closed = Some(Ended { at: Time(16), why: CloseWhy::Idle });
    session.stopped = Some((Time(17), Seq(18)));
    let (choices, fields) = (vec![("y".into(), "Yes".into())], vec![("mail".into(), true)]);
    session.question = Some(Box::new(Question { seq: Seq(19), choices, multiple: true, fields }));
    session.present[0].away = Some(Time(20));
    let (id, role, audience) = (PartyId(6), Role::Agent, Audience::Only(PartyId(4)));
    session.past.push_back(Past { id, role, agent: Some(agent.clone()), audience, until: Some(Seq(21)) });
    let (reservation, errand) = (ReservationId(22), ReservationCommand::Engage);
    session.line.outbox.push(Entry { reservation, agent: agent.clone(), errand, seq: Seq(23) });
    session.line.offer = Some(Offer { reservation, agent: agent.clone(), deadline: Time(24) });
    session.line.work = Some(Work { reservation: ReservationId(25), agent: AgentId("sam".into()) });
    (session.line.prefer, session.line.avoid) = (Some(agent), vec![AgentId("ann".into())]);
    session
}

#[test]
fn golden_checkpoint_with_optional_fields_is_read_for_ever() {
    assert_checkpoint(&golden("session_optional_v1.hex")[0].1, &session_with_optional_fields());
}

#[test]
fn golden_checkpoint_with_files_is_read_for_ever() {
    let id = FileId { key: 9, sha256: [3; 32], scanned: true }.to_string();
    let mut session = full_session();
    for (seq, audience) in [(101, Audience::All), (102, Audience::Only(PartyId(9)))] {
        let (name, mime) = ("a.pdf".into(), "application/pdf".into());
        let what = EventKind::Notice(Notice::File { file: id.clone(), name, bytes: 1_234_567, mime });
        session.apply(&Event { seq: Seq(seq), audience, ..sample(what) });
    }
    assert_checkpoint(&golden("session_files_v1.hex")[0].1, &session);
}
