//! The stored form and the main text of an email. `tests/interop/email` tests the channel with real mail servers.

use std::collections::BTreeMap;

use holdfast_base::codec::{Fields, Row, Store, Writer};
use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq, SessionId, Time};
use holdfast_domain::session::event::{
    Actor, AttachmentPending, ChannelOrigin, DeliveryOutcome, DeliveryRecorded, DeliveryTarget,
    DeliveryTargetAdded, Event, EventKind, MediaRef, MessageMeta, Party, ResendRequested, SessionInit,
    StepState, TargetId, TargetKind, UndeliveredReason,
};
use holdfast_domain::session::{Session, email};
use holdfast_domain::stored::{decode_event, decode_session, encode_session};
use holdfast_mail::{ReplyToken, ServiceHash, Thread, TokenKey};
use holdfast_store::addresses::{AutomaticEmail, StoredFlags};

fn golden(name: &str) -> Vec<u8> {
    let lines = std::fs::read_to_string("tests/golden/email_v1.hex").expect("the golden file");
    let hex = lines.lines().find_map(|line| line.strip_prefix(name)).unwrap_or_default().trim();
    (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).expect("hex")).collect()
}

fn map(entries: &[(&str, &str)]) -> BTreeMap<String, String> {
    entries.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
}

fn message(text: &str, meta: MessageMeta) -> EventKind {
    EventKind::Message { text: text.to_owned(), rich: None, meta: Some(Box::new(meta)) }
}

#[test]
fn a_stored_email_keeps_its_fold_and_its_threading_headers() {
    let event = decode_event(Seq(1), &golden("folded-email")).unwrap();
    assert_eq!(event.kind.unfolded_text(), Some("New"));
    let facts: &BTreeMap<String, String> = &event.kind.meta().unwrap().facts;
    let stored =
        [email::KIND_FACT, email::MESSAGE_ID_FACT, email::REFERENCES_FACT].map(|key| facts[key].as_str());
    assert_eq!(stored, [email::KIND_UNATTENDED, "b@example.com", "a@example.com"]);
}

fn apply(session: &mut Session, audience: Audience, kind: EventKind) {
    let seq = Seq(session.seq().0 + 1);
    session.apply(&Event {
        seq,
        at: Time(1_000),
        by: Actor::System,
        audience,
        request_id: None,
        masked_count: 0,
        kind,
    });
}

/// A conversation whose messages 4 and 3 wait, after the send delay.
fn session_with_pending_sends() -> Session {
    let party = PartyId(1);
    let id = TargetId(1);
    let all = Audience::All;
    let customer = Party {
        id: party,
        role: Role::Customer,
        nick: "Ann".into(),
        agent: None,
        audience: all,
        invitation_holder: None,
    };
    let mut target = DeliveryTarget::new(TargetKind::Channel, "mail", "ann@example.com");
    (target.party, target.details) = (Some(party), map(&[("email.send_delay", "10000")]));
    let mut picture = AttachmentPending {
        media: MediaRef { details: map(&[(email::PICTURE_HASH_DETAIL, "hash")]), ..MediaRef::default() },
        meta: MessageMeta::default(),
    };
    picture.meta.facts = map(&[(email::KIND_FACT, email::KIND_UNATTENDED), ("email.other_thread", "900 3")]);
    let skipped =
        MessageMeta { skip_reason: Some(UndeliveredReason::AutomaticLimit), ..MessageMeta::default() };
    let started = DeliveryRecorded::new(id, Seq(4), DeliveryOutcome::Retrying);
    let events = [
        (all, EventKind::Joined(customer)),
        (all, EventKind::DeliveryTargetAdded(DeliveryTargetAdded { id, target }.into())),
        (all, EventKind::AttachmentPending(Box::new(picture))),
        (all, message("Hello", skipped)),
        (all, EventKind::Step { step: "ask".into(), state: StepState::Done("handed_over".into()) }),
        (all, EventKind::ResendRequested(ResendRequested { target: id, seq: Seq(4) })),
        (all, EventKind::ResendRequested(ResendRequested { target: id, seq: Seq(3) })),
        (Audience::Nobody, EventKind::DeliveryRecorded(started)),
    ];
    let mut session = Session::new(SessionId([1; 16]));
    for (audience, what) in events {
        apply(&mut session, audience, what);
    }
    session
}

#[test]
fn canceling_one_message_leaves_the_outcome_of_its_email_unknown() {
    let mut session = session_with_pending_sends();
    for outcome in [DeliveryOutcome::Unknown, DeliveryOutcome::Skipped] {
        let record = DeliveryRecorded::new(TargetId(1), Seq(4), outcome);
        apply(&mut session, Audience::Staff, EventKind::DeliveryRecorded(record));
    }
    assert!(session.next_send().is_some_and(|next| next.message_seq == Seq(3) && next.is_outcome_unknown));
}

#[test]
fn a_checkpoint_keeps_every_field_of_the_email_state() {
    let session = session_with_pending_sends();
    let mut row = Vec::new();
    encode_session(&session, &mut row);
    assert!(decode_session(&golden("checkpoint")).is_ok_and(|stored| stored == session), "{row:02x?}");
}

/// The line that the value would have, unless its golden line decodes to it.
fn golden_mismatch<T: Row<Store> + PartialEq>(name: &str, value: &T) -> Option<String> {
    let line = golden(name);
    let mut row = Vec::new();
    Writer::<Store>::row(1, &mut row, |row| row.flatten(value));
    let stored = Fields::<Store>::read(1, &line).and_then(|row| row.flatten::<T>());
    (stored.ok().as_ref() != Some(value)).then(|| format!("{name} {row:02x?}"))
}

#[test]
fn the_stored_fields_of_threads_stay_readable() {
    let topic = Some("topic".to_owned());
    let forwarded_from = Some(SessionId([2; 16]));
    let copy = SessionId([3; 16]).to_string();
    let origin = ChannelOrigin { topic: topic.clone(), forwarded_from, ..ChannelOrigin::default() };
    let meta = MessageMeta { cc: Some("max@example.com".into()), ..MessageMeta::default() };
    let init = SessionInit {
        service: "mail".into(),
        unit: "shop".into(),
        config_version: 1,
        contact_attributes: map(&[]),
        signed_subject: None,
        creator: Actor::System,
        data: map(&[]),
        reopened: None,
        channel: Some(Box::new(origin)),
        has_excerpt: false,
    };
    let mut session = session_with_pending_sends();
    let audience = Audience::All;
    apply(&mut session, audience, EventKind::Created(init));
    apply(
        &mut session,
        audience,
        EventKind::UserdataChanged {
            set: map(&[(email::FORWARDED_TO_KEY, copy.as_str())]),
            removed: Vec::new(),
        },
    );
    let by = Actor::Staff(AgentId("ann".into()));
    let kind = message("Hello", meta.clone());
    session.apply(&Event {
        seq: Seq(11),
        at: Time(1_000),
        by,
        audience,
        request_id: None,
        masked_count: 0,
        kind,
    });
    let mut row = Vec::new();
    encode_session(&session, &mut row);
    let automatic = vec![AutomaticEmail { id: 7, at: Time(1_000) }];
    let mismatches = [
        (decode_session(&golden("thread-checkpoint")).ok() != Some(session))
            .then(|| format!("thread-checkpoint {row:02x?}")),
        golden_mismatch("cc", &meta),
        golden_mismatch(
            "links",
            &email::EmailLinks { topic, forwarded_from, forwards: vec![copy], ..Default::default() },
        ),
        golden_mismatch("flags", &StoredFlags { automatic_emails: automatic, ..StoredFlags::default() }),
    ];
    assert_eq!(mismatches, [None, None, None, None]);
}

#[test]
fn sent_tokens_with_a_topic_stay_valid() {
    let key = TokenKey::new(&[7; 32], "mail");
    for (name, thread, service) in [
        ("topic-token", Thread::VerifiedWithCc, None),
        ("service-topic-token", Thread::UnverifiedWithCc, Some(ServiceHash::from_name("billing"))),
    ] {
        let topic = Some(key.topic("AW: [External] Booking 200"));
        let token =
            ReplyToken { thread, session: [1; 16], seq: 9, issued_unix_secs: 1_800_000_000, service, topic };
        assert_eq!(
            key.latest_authentic(&[String::from_utf8(golden(name)).unwrap()], Some("ann@example.com")),
            Some(token)
        );
    }
}

#[test]
fn the_main_text_omits_a_salutation_and_a_sign_off_but_no_request() {
    let meta =
        MessageMeta { facts: map(&[(email::KIND_FACT, email::KIND_PERSONAL)]), ..MessageMeta::default() };
    for text in [
        "Hi,\n\n2\n\nKind regards\nPaul de Vries\nHead of Sales | Acme Ltd.\n+44 20 7946 0000\nwww.acme.example",
        "Sehr geehrte Damen und Herren,\n2\n\nMit freundlichen Grüßen\n\nJörg Müller",
        "Bonjour Ann,\n2\nCordialement,\nÉlise",
        "2\n\nThanks,\nFay",
    ] {
        assert_eq!(message(text, meta.clone()).main_text(), Some("2"), "{text}");
        assert_eq!(message(text, MessageMeta::default()).main_text(), Some(text));
    }
    for text in [
        "Hello,",
        "Hi my order is late,\n5",
        "5\nThanks\nAnn\nThe lid is broken",
        "5\nRegards\nAnn\nPS: Refund",
        "5\nThanks\nCANCEL THE ORDER",
        "5\n谢谢\n请退款",
        "Ok,\n4711",
        "Thanks\nBlue",
    ] {
        assert_eq!(message(text, meta.clone()).main_text(), Some(text));
    }
}
