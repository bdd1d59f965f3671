//! Samples of the messaging events, fields and acts.

use std::collections::BTreeMap;

use super::samples::sample;
use crate::codec::Row as _;
use crate::session::content::{Answer, Rich, Template};
use crate::session::event::*;
use crate::session::input::Act;
use crate::types::*;

const ADDRESS: &str = "4915112345678";
const TARGET: TargetId = TargetId(1);
const SEQ: Seq = Seq(5);

fn map(key: &str, value: &str) -> BTreeMap<String, String> {
    [(key.to_owned(), value.to_owned())].into()
}

fn birth() -> SessionInit {
    let history =
        SendHistory { last_inbound: Some(Time(42)), sent: 2, automatic_since: Time(40), automatic: 3 };
    let channel = ChannelOrigin {
        name: "wa".into(),
        address: ADDRESS.into(),
        position: 4,
        history,
        ..ChannelOrigin::default()
    };
    SessionInit { channel: Some(Box::new(channel)), ..crate::session::tests::play::birth() }
}

fn meta() -> MessageMeta {
    MessageMeta {
        provider_id: Some("wamid.1".into()),
        sent_at: Some(Time(42)),
        reply_to: Some(SEQ),
        external: true,
        address: Some(ADDRESS.into()),
        facts: map("capabilities", "LIST"),
        ..MessageMeta::default()
    }
}

fn media() -> MediaRef {
    MediaRef {
        location: "https://media.example.org/1".into(),
        details: map("key", "media-key"),
        name: Some("a.pdf".into()),
        mime: Some("application/pdf".into()),
        bytes: Some(9),
    }
}

fn template() -> Option<Box<Rich>> {
    let (key, name, language) = ("follow-up".into(), "follow_up".into(), "en".into());
    Some(Box::new(Rich::Template(Template { key, values: vec!["Kim".into()], name, language })))
}

fn device() -> DeliveryTarget {
    DeliveryTarget {
        party: Some(PartyId(1)),
        device: Some("phone".into()),
        details: map("auth", "media-key"),
        ..DeliveryTarget::new(TargetKind::Push, "web", "https://push.example.org/1")
    }
}

fn sent() -> DeliveryRecorded {
    DeliveryRecorded {
        part: 1,
        more: true,
        provider_id: Some("wamid.2".into()),
        fallback: true,
        possibly_duplicated: true,
        ..DeliveryRecorded::new(TARGET, SEQ, DeliveryOutcome::Sent)
    }
}

/// Earlier kinds with new fields.
fn extended() -> Vec<(&'static str, EventKind)> {
    let message = |rich, meta: Option<MessageMeta>| EventKind::Message {
        text: "in words".into(),
        rich,
        meta: meta.map(Box::new),
    };
    let skipped = MessageMeta { skip: Some(DeliveryReason::ReplyWindowClosed), ..MessageMeta::default() };
    let (file, name, mime) = ("f1".into(), "a.pdf".into(), "application/pdf".into());
    let of_file = Some(Box::new(MessageMeta { attachment: Some(Seq(6)), ..meta() }));
    vec![
        ("created-on-channel", EventKind::Created(birth())),
        ("channel-message", message(None, Some(meta()))),
        ("channel-template", message(template(), None)),
        ("channel-skipped", message(None, Some(skipped))),
        ("channel-file", EventKind::Notice(Notice::File { file, name, bytes: 9, mime, meta: of_file })),
        ("away-with-seen-seq", EventKind::Away { party: PartyId(1), seen_seq: Some(SEQ) }),
        (
            "identified-blocked",
            EventKind::Identified(Identified { blocked: true, ..super::level_3::identified() }),
        ),
    ]
}

fn deliveries() -> Vec<(&'static str, EventKind)> {
    let added = |target| EventKind::DeliveryTargetAdded(Box::new(DeliveryTargetAdded { id: TARGET, target }));
    let webhook = DeliveryTarget::new(TargetKind::Webhook, "crm", "");
    let (reason, code) = (Some(DeliveryReason::Unreachable), || Some("131026".to_owned()));
    let failed = DeliveryRecorded {
        reason,
        code: code(),
        ..DeliveryRecorded::new(TARGET, SEQ, DeliveryOutcome::Failed)
    };
    let status = DeliveryStatus {
        target: TARGET,
        seq: SEQ,
        up_to: true,
        status: ReceiptStatus::Failed,
        reason,
        code: code(),
    };
    let removed = DeliveryTargetRemoved { target: TARGET, why: TargetRemoval::Gone };
    vec![
        ("target-added-device", added(device())),
        (
            "target-added-webhook",
            added(DeliveryTarget { events: vec!["message".into()], staff: true, ..webhook }),
        ),
        ("target-removed", EventKind::DeliveryTargetRemoved(removed)),
        ("delivery-sent", EventKind::DeliveryRecorded(sent())),
        ("delivery-failed", EventKind::DeliveryRecorded(failed)),
        ("delivery-status", EventKind::DeliveryStatus(status)),
        ("resend-requested", EventKind::ResendRequested(ResendRequested { target: TARGET, seq: SEQ })),
    ]
}

fn redaction() -> MessageRedacted {
    MessageRedacted::new(SEQ, vec![CharRange { start: 2, end: 9 }])
}

pub(super) fn events() -> Vec<(&'static str, Event)> {
    let pending = Box::new(AttachmentPending { media: media(), meta: meta() });
    let failed = AttachmentFailed { attachment: SEQ, why: AttachmentFailure::TooLarge, largest: None };
    let others = [
        ("attachment-pending", EventKind::AttachmentPending(pending)),
        ("attachment-failed", EventKind::AttachmentFailed(failed)),
        ("reaction", EventKind::Reaction(Reaction { seq: SEQ, emoji: Some("👍".into()) })),
        ("edited", EventKind::MessageEdited(MessageEdited { seq: SEQ, text: "in words".into() })),
        ("deleted", EventKind::MessageDeleted(MessageDeleted { seq: SEQ, retracted: true })),
        ("redacted", EventKind::MessageRedacted(redaction())),
        ("superseded", EventKind::Superseded),
        ("opted-out", EventKind::OptOutChanged(OptOutChanged { opted_out: true, consent_at: Time(0) })),
    ];
    let all = extended().into_iter().chain(deliveries()).chain(others);
    all.map(|(name, what)| (name, sample(what))).collect()
}

fn channel_events() -> Vec<(&'static str, ChannelEventKind)> {
    let (of, text) = (|| MessageId("c-1".into()), || "in words".to_owned());
    let message = || ChannelMessage { text: text(), files: vec![media()], reply_to: Some(of()) };
    let correlation = Some(Correlation { seq: SEQ, part: 1 });
    let answer = Answer { to: SEQ, picked: vec!["y".into()], values: Vec::new() };
    let receipt = ChannelReceipt {
        status: ReceiptStatus::Failed,
        of: Some(of()),
        correlation,
        watermark: Some(Time(42)),
        reason: Some(DeliveryReason::Unreachable),
        code: Some("131026".into()),
        retries: 0,
    };
    vec![
        ("channel-message", ChannelEventKind::Message(message())),
        ("channel-choice", ChannelEventKind::Choice { text: text(), answer }),
        ("channel-reaction", ChannelEventKind::Reaction { of: of(), emoji: Some("👍".into()) }),
        ("channel-edit", ChannelEventKind::Edit { of: of(), text: text() }),
        ("channel-unsend", ChannelEventKind::Unsend { of: of() }),
        ("channel-echo", ChannelEventKind::Echo { message: message(), correlation }),
        ("channel-receipt", ChannelEventKind::Receipt(receipt)),
        ("channel-typing", ChannelEventKind::Typing { on: true }),
        ("channel-consent", ChannelEventKind::Consent),
        ("channel-look-up", ChannelEventKind::LookUp),
        ("channel-probe", ChannelEventKind::Probe),
        ("channel-supersede", ChannelEventKind::Supersede),
    ]
}

fn receive(kind: ChannelEventKind) -> Act {
    Act::ReceiveChannelEvent(Box::new(ChannelEvent {
        address: ADDRESS.into(),
        provider_id: "wamid.1".into(),
        sent_at: Some(Time(42)),
        nick: Some("Kim".into()),
        facts: map("capabilities", "LIST"),
        birth: matches!(kind, ChannelEventKind::Message(_)).then(|| Box::new(birth())),
        search_all: true,
        opted_out: matches!(kind, ChannelEventKind::Consent),
        ..ChannelEvent::new("wa", kind)
    }))
}

pub(crate) fn acts() -> Vec<(&'static str, Act)> {
    let (id, why) = (Some(TARGET), TargetRemoval::Requested);
    let removal = RemoveDeliveryTarget { kind: TargetKind::Push, id, device: Some("phone".into()), why };
    let (file, name, mime) = ("f1".into(), "a.pdf".into(), "application/pdf".into());
    let stored = AttachmentStored { attachment: SEQ, file, name, bytes: 9, mime };
    let failed = AttachmentFailed { attachment: SEQ, why: AttachmentFailure::Infected, largest: None };
    let reservation = Some(PullReservation { id: ReservationId(7), deadline: Time(99) });
    let (birth, nick) = (Box::new(birth()), "Kim".into());
    let start =
        StartOnChannel { birth, nick, text: "x".into(), rich: template(), reservation, is_follow_up: false };
    let (text, audience, reply_to) = (String::new(), Audience::All, Some(SEQ));
    let acts = [
        ("send-template", Act::Send { text, rich: template(), audience, reply_to }),
        ("add-target", Act::AddDeliveryTarget(Box::new(device()))),
        ("remove-target", Act::RemoveDeliveryTarget(removal)),
        ("record-delivery", Act::RecordDelivery(sent())),
        ("resend", Act::Resend { seq: SEQ }),
        ("attachment-stored", Act::AttachmentStored(Box::new(stored))),
        ("attachment-failed", Act::AttachmentFailed(failed)),
        ("retract", Act::Retract { seq: SEQ }),
        ("redact", Act::Redact { redaction: redaction(), audience }),
        ("start-on-channel", Act::StartOnChannel(Box::new(start))),
    ];
    acts.into_iter().chain(channel_events().into_iter().map(|(name, kind)| (name, receive(kind)))).collect()
}

#[test]
fn every_messaging_kind_and_field_requires_level_3() {
    for (name, event) in events() {
        assert_eq!(event.what.level(), MESSAGING_LEVEL, "{name}");
    }
}

#[test]
fn the_debug_output_of_acts_contains_no_addresses_ids_or_keys() {
    let printed = format!("{:?}", acts());
    for secret in [ADDRESS, "wamid", "example.org", "media-key", "Kim", "in words"] {
        assert!(!printed.contains(secret), "`{secret}` is printed");
    }
}

#[test]
fn the_redaction_of_a_field_matches_its_golden_line() {
    let (field, state) = (Some("nick".into()), vec!["nick.1".into()]);
    let event = sample(EventKind::MessageRedacted(MessageRedacted { field, state, ..redaction() }));
    assert_eq!(event.what.level(), 4);
    let encode = |event: &Event| {
        let mut bytes = Vec::new();
        crate::store::codec::encode_event(event, &mut bytes);
        bytes
    };
    let seq = event.seq;
    let decode = |bytes: &[u8]| crate::store::codec::decode_event(seq, bytes);
    let samples = [("redacted-field", event)];
    crate::codec::tests::assert_golden("tests/golden/redaction_v1.hex", &samples, encode, decode, |line| {
        line
    });
}
