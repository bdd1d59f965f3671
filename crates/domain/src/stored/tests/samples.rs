//! Samples of session events and checkpoints, and their golden lines.

use holdfast_base::codec::Store;
use holdfast_base::codec::golden::assert_covers;
use holdfast_base::types::file::FileId;
use holdfast_base::types::*;

use super::assert_golden;
use super::session::{event_bytes, state_bytes};
use crate::samples::content;
use crate::session::content::Question;
use crate::session::event::*;
use crate::session::{
    AcceptedOffer, BotState, ChatEnd, CustomStep, FlowState, IdleTimes, Offer, PastParty, PendingCommand,
    Phase, Session,
};
use crate::stored::{decode_event, decode_head, decode_session, encode_head};

pub(super) fn sample(kind: EventKind) -> Event {
    Event {
        seq: Seq(3),
        at: Time(1_700_000_000_123),
        by: Actor::Party(PartyId(2)),
        audience: Audience::Staff,
        request_id: Some(MessageId("m-1".into())),
        masked_count: 0,
        kind,
    }
}

fn supervisor() -> Party {
    Party {
        id: PartyId(4),
        role: Role::Supervisor,
        nick: "Sam".into(),
        agent: Some(AgentId("sam".into())),
        audience: Audience::Supervisors,
        invitation_holder: None,
    }
}

/// The events of the golden checkpoint, in order.
fn samples() -> Vec<(&'static str, Event)> {
    let map = |key: &str, value: &str| [(key.to_owned(), value.to_owned())].into();
    let reservation = ReservationId(0xfeed_beef);
    let agent = AgentId("eve".into());
    let init = SessionInit {
        service: "chat".into(),
        unit: "main".into(),
        config_version: 7,
        contact_attributes: map("email", "ann@example.org"),
        signed_subject: Some("sub-1".into()),
        creator: Actor::Integration("crm".into()),
        data: map("customer.topic", "billing"),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let party = supervisor();
    let file = Notice::File {
        file_id: "f1".into(),
        name: "a.pdf".into(),
        bytes: 1_234_567,
        mime: "application/pdf".into(),
        meta: None,
    };
    let custom = Notice::Custom { name: "cart".into(), data: "{\"total\":3}".into() };
    let left =
        EventKind::Left { party: PartyId(1), reason: LeaveReason::Absent, then: AfterLeave::CloseIfNoAgent };
    let offered = EventKind::Offered {
        reservation,
        agent: agent.clone(),
        queue: "support".into(),
        deadline: Time(99),
        reasons: None,
    };
    let queued =
        EventKind::Queued { queue: "support".into(), priority: -3, since: Time(42), requirements: None };
    let concluded =
        EventKind::Concluded { reservation, agent: agent.clone(), reason: ConcludeReason::TimedOut };
    let userdata =
        EventKind::UserdataChanged { set: map("staff.vip", "yes"), removed: vec!["customer.topic".into()] };
    let kinds = vec![
        ("created", EventKind::Created(init)),
        ("joined", EventKind::Joined(party)),
        ("left", left),
        ("away", EventKind::Away { party: PartyId(1), seen_seq: None }),
        ("back", EventKind::Returned(PartyId(1))),
        ("message", EventKind::message("Zoë: \u{1F469}\u{200D}\u{1F680}\nשלום")),
        ("notice-url", EventKind::Notice(Notice::Url("https://example.org/a".into()))),
        ("notice-custom", EventKind::Notice(custom)),
        ("notice-file", EventKind::Notice(file)),
        ("notice-nick", EventKind::Notice(Notice::NickChanged("Annie".into()))),
        ("notice-read", EventKind::Notice(Notice::Read(Seq(12)))),
        ("data", userdata),
        ("step-begun", EventKind::Step { step: "queue".into(), state: StepState::BuiltInEntered }),
        ("step-done", EventKind::Step { step: "queue".into(), state: StepState::Done("served".into()) }),
        ("queued", queued),
        ("offered", offered),
        ("offer-ended", EventKind::OfferEnded { reservation, reason: OfferEnd::TimedOut }),
        ("assigned", EventKind::Assigned { reservation, agent: agent.clone(), via: Default::default() }),
        ("concluded", concluded),
        ("transferred-agent", EventKind::Transferred(TransferTo::Agent(agent))),
        ("transferred-queue", EventKind::Transferred(TransferTo::Queue("billing".into()))),
        ("disposition", EventKind::Disposition { code: "solved".into() }),
        ("note", EventKind::note("called back")),
        ("idle-alert", EventKind::IdleAlert { closes_at: Time(77) }),
        ("closed", EventKind::Closed { reason: CloseReason::LongestWait, verdict: None }),
        ("stopped", EventKind::Stopped { reason: StopReason::TimedOut }),
        ("settled", EventKind::CommandAcknowledged { reservation, command: ReservationCommand::Release }),
    ];
    kinds.into_iter().map(|(name, what)| (name, sample(what))).chain(authors_and_audiences()).collect()
}

fn authors_and_audiences() -> Vec<(&'static str, Event)> {
    let message = || EventKind::message("x");
    let bare = Event { by: Actor::System, audience: Audience::All, request_id: None, ..sample(message()) };
    vec![
        ("by-system-for-all", bare),
        ("by-staff", Event { by: Actor::Staff(AgentId("eve".into())), ..sample(message()) }),
        ("by-integration", Event { by: Actor::Integration("crm".into()), ..sample(message()) }),
        ("for-one", Event { audience: Audience::Only(PartyId(9)), ..sample(message()) }),
        ("for-nobody", Event { audience: Audience::Nobody, ..sample(message()) }),
    ]
}

/// The join event of an invited customer, whose `holder` field is set.
fn invited_join_sample() -> (&'static str, Event) {
    let holder = Some(MessageId("join-1".into()));
    let id = PartyId(1);
    let role = Role::Customer;
    let audience = Audience::All;
    let party = Party { id, role, nick: "Kim".into(), agent: None, audience, invitation_holder: holder };
    ("joined-by-invitation", sample(EventKind::Joined(party)))
}

fn rich_message_samples() -> Vec<(String, Event)> {
    let say =
        |rich| sample(EventKind::Message { text: "in words".into(), rich: Some(Box::new(rich)), meta: None });
    content::samples().into_iter().map(|(name, rich)| (format!("message-{name}"), say(rich))).collect()
}

fn flow_step_sample() -> (&'static str, Event) {
    let entered = StepEntry {
        flow: "main".into(),
        idle_alert_after_ms: Some(60_000),
        idle_close_after_ms: Some(30_000),
        preferred_agent: Some(AgentId("eve".into())),
        outbound_request: [("call".to_owned(), "crm".to_owned())].into(),
        bot: Some("faq".into()),
    };
    let state = StepState::CustomEntered(Box::new(entered));
    ("step-entered", sample(EventKind::Step { step: "queue".into(), state }))
}

fn masked_message_sample() -> (&'static str, Event) {
    ("masked", Event { masked_count: 2, ..sample(EventKind::message("x")) })
}

fn deleted_file_sample() -> (&'static str, Event) {
    ("file-gone", sample(EventKind::FileDeleted { file_seq: Seq(4), reason: DeletionReason::Staff }))
}

fn full_session() -> Session {
    let mut session = Session::new(SessionId([7; 16]));
    for (at, (_, event)) in samples().into_iter().enumerate() {
        let is_end = matches!(event.kind, EventKind::Stopped { .. } | EventKind::Closed { .. });
        if !is_end {
            session.apply(&Event { seq: Seq(at as u64 + 1), ..event });
        }
    }
    assert_eq!(session.phase(), Phase::Online);
    // The golden lines predate reply deadlines, parking and follow-ups.
    session.deadlines = Default::default();
    session.park = Default::default();
    session.waits = Default::default();
    session.follow_up = Default::default();
    session
}

fn follow_up() -> [(&'static str, Event); 2] {
    let closed = EventKind::Closed { reason: CloseReason::Idle, verdict: Some(CloseVerdict::Unanswered) };
    let resolved = FollowUpResolved { replied_in: Some(SessionId([8; 16])), is_other_thread: false };
    [
        ("closed-unanswered", sample(closed)),
        ("follow-up-resolved", sample(EventKind::FollowUpResolved(resolved))),
    ]
}

#[test]
fn a_listed_conversation_matches_its_golden_lines() {
    let mut session = full_session();
    let message = Event { by: Actor::System, ..sample(EventKind::message("Hello")) };
    for event in [message].into_iter().chain(follow_up().map(|(_, event)| event)) {
        session.apply(&event);
    }
    let head = [("resolved", session.head())];
    // Key 7 is no longer written, but the golden line still contains it between the seq and `replied_in`.
    let without_retired_key = |mut line: Vec<u8>| {
        let at = line.windows(4).position(|bytes| bytes == [4, 3, 7, 1]).expect("key 7 should be present");
        line.drain(at + 2..at + 4);
        line
    };
    holdfast_base::codec::golden::assert_golden(
        "tests/golden/record_head_follow_up_v1.hex",
        &head,
        encode_head,
        |row| decode_head(session.id(), row),
        without_retired_key,
    );
}

fn inbox() -> [(&'static str, Event); 3] {
    let eve = || AgentId("eve".into());
    let wait =
        InboxWait { since: Time(1), unattended_at: Time(2), due_at: Time(3), is_customer_waiting: true };
    let changed = InboxChanged {
        reason: InboxReason::CustomerMessage,
        is_open: true,
        assignee: Some(eve()),
        is_unread: true,
        is_unattended: true,
        wait: Some(wait),
        urgency: None,
    };
    [
        ("inbox-changed", sample(EventKind::InboxChanged(Box::new(changed)))),
        (
            "note-with-mention",
            sample(EventKind::Note { text: "x".into(), mentions: vec![eve()], envelope: None }),
        ),
        ("seen", sample(EventKind::Seen(Seen { agent: eve(), through_seq: Seq(2) }))),
    ]
}

fn corrections() -> [(&'static str, Event); 3] {
    let link = SessionLinked {
        session: SessionId([2; 16]),
        kind: LinkKind::MergedFrom,
        waiting_since: Some(Time(5)),
    };
    let completing = CompletionStarted {
        closes_at: Time(99),
        outcome: CompleteAs::Spam,
        reply_after: None,
        rating_message: None,
    };
    [
        ("completing", sample(EventKind::Completing(completing))),
        ("completion-canceled", sample(EventKind::CompletionCanceled)),
        ("linked", sample(EventKind::Linked(link))),
    ]
}

fn rule_applied() -> (&'static str, Event) {
    let (rule, title) = ("refunds".into(), "Tag refunds".into());
    let applied = RuleApplied {
        rule,
        title,
        skipped_effects: vec!["assign".into()],
        has_replied: true,
        is_deferred: true,
        language_queue: None,
        guessed_assignee: None,
    };
    ("rule-applied", sample(EventKind::RuleApplied(Box::new(applied))))
}

/// Every sample. Add new ones here: `samples` also builds the golden checkpoint, and must not change.
fn all_samples() -> Vec<(String, Event)> {
    let plain = samples()
        .into_iter()
        .chain([invited_join_sample(), deleted_file_sample(), flow_step_sample(), masked_message_sample()])
        .chain(super::level_3::events())
        .chain(follow_up())
        .chain(inbox())
        .chain(corrections())
        .chain([rule_applied()])
        .chain(super::actions::events())
        .chain(super::messaging::events())
        .chain(super::messaging::envelopes());
    plain.map(|(name, event)| (name.to_owned(), event)).chain(rich_message_samples()).collect()
}

#[test]
fn every_kind_of_event_and_notice_matches_its_golden_line() {
    let samples = all_samples();
    let unknown = EventKind::Unknown(UnknownEvent(Vec::new()));
    let kinds = || samples.iter().map(|(_, event)| &event.kind);
    assert_covers::<Store, _>(kinds().chain([&unknown]));
    let notices =
        kinds().filter_map(|kind| if let EventKind::Notice(notice) = kind { Some(notice) } else { None });
    assert_covers::<Store, Notice>(notices);
    assert_golden("session_event_v1.hex", &samples, event_bytes, |row| decode_event(Seq(3), row));
}

#[test]
fn a_checkpoint_keeps_the_open_question() {
    for (name, event) in rich_message_samples() {
        let mut session = full_session();
        session.apply(&Event { seq: Seq(99), audience: Audience::All, ..event });
        assert_eq!(decode_session(&state_bytes(&session)), Ok(session), "{name}");
    }
}

/// A state that sets every optional field that `full_session` leaves empty.
fn session_with_optional_fields() -> Session {
    let mut session = full_session();
    let agent = AgentId("eve".into());
    let bot = BotState {
        name: "faq".into(),
        party: PartyId(5),
        pending_turns: [Seq(8), Seq(9)].into(),
        turn_started_at: Time(11),
    };
    let custom_step = CustomStep {
        flow: "main".into(),
        entered_seq: Seq(7),
        entered_at: Time(10),
        result: "ok".into(),
        customer_nick: "Kim".into(),
        outbound_request: [("call".to_owned(), "crm".to_owned())].into(),
        bot: Some(bot),
        repeated_messages: 2,
    };
    let custom_step = Some(Box::new(custom_step));
    session.flow = Some(FlowState {
        step: "ask".into(),
        is_in_step: true,
        has_sent_message: true,
        last_sent_at: Time(12),
        custom_step,
    });
    session.idle_times =
        IdleTimes { alert_after_ms: Some(13), close_after_ms: Some(14), has_alerted_twice: true };
    session.idle_close_at = Some(Time(15));
    session.closed = Some(ChatEnd { at: Time(16), reason: CloseReason::Idle });
    session.stopped = Some((Time(17), Seq(18)));
    let (choices, fields) = (vec![("y".into(), "Yes".into())], vec![("mail".into(), true)]);
    session.question = Some(Box::new(Question { seq: Seq(19), choices, is_multi_select: true, fields }));
    session.present[0].away_since = Some(Time(20));
    let id = PartyId(6);
    let role = Role::Agent;
    let audience = Audience::Only(PartyId(4));
    session.past_parties.push_back(PastParty {
        id,
        role,
        agent: Some(agent.clone()),
        audience,
        readable_until: Some(Seq(21)),
        late_read_seq: Seq(0),
        late_receipts: 0,
    });
    let reservation = ReservationId(22);
    let command = ReservationCommand::Engage;
    session.routing.outbox.push(PendingCommand {
        reservation,
        agent: agent.clone(),
        command,
        seq: Seq(23),
        is_offer_missed: false,
    });
    session.routing.offer = Some(Offer { reservation, agent: agent.clone(), deadline: Time(24) });
    session.routing.assignment =
        Some(AcceptedOffer { reservation: ReservationId(25), agent: AgentId("sam".into()) });
    (session.routing.preferred_agent, session.routing.avoided_agents) =
        (Some(agent), vec![AgentId("ann".into())]);
    session
}

fn session_with_files() -> Session {
    let id = FileId { key: 9, sha256: [3; 32], is_scanned: true }.to_string();
    let mut session = full_session();
    for (seq, audience) in [(101, Audience::All), (102, Audience::Only(PartyId(9)))] {
        let name = "a.pdf".into();
        let mime = "application/pdf".into();
        let what =
            EventKind::Notice(Notice::File { file_id: id.clone(), name, bytes: 1_234_567, mime, meta: None });
        session.apply(&Event { seq: Seq(seq), audience, ..sample(what) });
    }
    session
}

fn session_at_level_3() -> Session {
    let mut session = Session::new(SessionId([7; 16]));
    let tags = TagChange { scope: TagScope::Conversation, ..crate::samples::tag_change() };
    let events = super::level_3::events().into_iter().map(|(_, event)| event);
    for (seq, event) in (1..).zip(events.chain([sample(EventKind::TagsChanged(tags))])) {
        session.apply(&Event { seq: Seq(seq), ..event });
    }
    session.follow_up = Default::default();
    session.waits = Default::default();
    session
}

#[test]
fn the_checkpoint_and_head_of_level_3_match_their_golden_lines() {
    let session = session_at_level_3();
    let head = [("level-3", session.head())];
    assert_golden("record_head_level_3_v1.hex", &head, encode_head, |row| decode_head(session.id(), row));
    assert_golden("session_level_3_v1.hex", &[("level-3", session)], state_bytes, decode_session);
}

#[test]
fn checkpoints_match_their_golden_lines() {
    // Older checkpoints lack the fields that were added since.
    let mut older = full_session();
    older.routing.is_transferred = false;
    older.flow.iter_mut().for_each(|at| at.last_sent_at = Time(0));
    let mut oldest = older.clone();
    oldest.routing.ended_reservations.clear();
    for (file, samples) in [
        (
            "session_state_v1.hex",
            vec![("full", oldest), ("full_with_ended", older), ("full_with_sent", full_session())],
        ),
        ("session_files_v1.hex", vec![("with_files", session_with_files())]),
        ("session_optional_v1.hex", vec![("with_optional_fields", session_with_optional_fields())]),
    ] {
        assert_golden(file, &samples, state_bytes, decode_session);
    }
}

#[test]
fn debug_output_contains_no_user_text() {
    let states = [full_session(), session_with_files(), session_with_optional_fields()];
    let printed = format!("{:?} {states:?} {:?}", all_samples(), full_session().head());
    let printed = printed.replace(" totals: ", " ");
    let texts = "Zoë|Sam|Kim|Annie|example.org|sub-1|customer.topic|total|a.pdf|called back|in words|Yes|order|4915|wamid|media-key";
    for text in texts.split('|') {
        assert!(!printed.contains(text), "`{text}` is printed");
    }
}
