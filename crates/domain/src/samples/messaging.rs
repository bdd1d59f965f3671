//! Samples of the messaging acts and their parts.

use std::collections::BTreeMap;

use holdfast_base::types::*;

use crate::session::content::{Answer, RichPart, Template};
use crate::session::event::*;
use crate::session::input::Act;

pub(crate) const ADDRESS: &str = "4915112345678";
pub(crate) const TARGET: TargetId = TargetId(1);
pub(crate) const SEQ: Seq = Seq(5);

pub(crate) fn map(key: &str, value: &str) -> BTreeMap<String, String> {
    [(key.to_owned(), value.to_owned())].into()
}

pub(crate) fn session_init() -> SessionInit {
    let history = SendHistory {
        last_inbound_at: Some(Time(42)),
        sent_since_inbound: 2,
        automatic_since: Time(40),
        automatic_count: 3,
    };
    let channel = ChannelOrigin {
        name: "wa".into(),
        address: ADDRESS.into(),
        thread_position: 4,
        send_history: history,
        ..ChannelOrigin::default()
    };
    SessionInit { channel: Some(Box::new(channel)), ..super::session_init() }
}

pub(crate) fn media() -> MediaRef {
    MediaRef {
        location: "https://media.example.org/1".into(),
        details: map("key", "media-key"),
        name: Some("a.pdf".into()),
        mime: Some("application/pdf".into()),
        bytes: Some(9),
    }
}

pub(crate) fn template() -> Option<Box<RichPart>> {
    let key = "follow-up".into();
    let name = "follow_up".into();
    let language = "en".into();
    Some(Box::new(RichPart::Template(Template { key, values: vec!["Kim".into()], name, language })))
}

pub(crate) fn device() -> DeliveryTarget {
    DeliveryTarget {
        party: Some(PartyId(1)),
        device: Some("phone".into()),
        details: map("auth", "media-key"),
        ..DeliveryTarget::new(TargetKind::Push, "web", "https://push.example.org/1")
    }
}

pub(crate) fn sent() -> DeliveryRecorded {
    DeliveryRecorded {
        part: 1,
        has_more_parts: true,
        provider_id: Some("wamid.2".into()),
        used_fallback: true,
        possibly_duplicated: true,
        ..DeliveryRecorded::new(TARGET, SEQ, DeliveryOutcome::Sent)
    }
}

pub(crate) fn redaction() -> MessageRedacted {
    MessageRedacted::new(SEQ, vec![CharRange { start: 2, end: 9 }])
}

fn channel_events() -> Vec<(&'static str, ChannelEventKind)> {
    let of = || MessageId("c-1".into());
    let text = || "in words".to_owned();
    let message =
        || ChannelMessage { text: text(), files: vec![media()], reply_to: Some(of()), envelope: None };
    let correlation = Some(Correlation { seq: SEQ, part: 1 });
    let answer = Answer { question_seq: SEQ, picked_ids: vec!["y".into()], field_values: Vec::new() };
    let receipt = ChannelReceipt {
        status: ReceiptStatus::Failed,
        message_id: Some(of()),
        correlation,
        watermark: Some(Time(42)),
        reason: Some(UndeliveredReason::Unreachable),
        error_code: Some("131026".into()),
        retries_max: 0,
    };
    vec![
        ("channel-message", ChannelEventKind::Message(message())),
        ("channel-choice", ChannelEventKind::Choice { text: text(), answer }),
        ("channel-reaction", ChannelEventKind::Reaction { message_id: of(), emoji: Some("👍".into()) }),
        ("channel-edit", ChannelEventKind::Edit { message_id: of(), text: text() }),
        ("channel-unsend", ChannelEventKind::Unsend { message_id: of() }),
        ("channel-echo", ChannelEventKind::Echo { message: message(), correlation }),
        ("channel-receipt", ChannelEventKind::Receipt(receipt)),
        ("channel-typing", ChannelEventKind::Typing { is_typing: true }),
        ("channel-consent", ChannelEventKind::Consent),
        ("channel-look-up", ChannelEventKind::FindDuplicate),
        ("channel-probe", ChannelEventKind::CheckOpen),
        ("channel-supersede", ChannelEventKind::Supersede),
    ]
}

fn receive(kind: ChannelEventKind) -> Act {
    Act::ReceiveChannelEvent(Box::new(ChannelEvent {
        reply_address: ADDRESS.into(),
        provider_id: "wamid.1".into(),
        provider_sent_at: Some(Time(42)),
        nick: Some("Kim".into()),
        facts: map("capabilities", "LIST"),
        init: matches!(kind, ChannelEventKind::Message(_)).then(|| Box::new(session_init())),
        searches_stored_events: true,
        opted_out: matches!(kind, ChannelEventKind::Consent),
        ..ChannelEvent::new("wa", kind)
    }))
}

/// One act of each kind, by the name of its golden line.
pub fn acts() -> Vec<(&'static str, Act)> {
    let id = Some(TARGET);
    let reason = TargetRemoval::CustomerRequest;
    let removal = RemoveDeliveryTarget { kind: TargetKind::Push, id, device: Some("phone".into()), reason };
    let file_id = "f1".into();
    let name = "a.pdf".into();
    let mime = "application/pdf".into();
    let stored = AttachmentStored { attachment_seq: SEQ, file_id, name, bytes: 9, mime };
    let failed = AttachmentFailed {
        attachment_seq: SEQ,
        reason: AttachmentFailure::Infected,
        exceeded_limit_bytes: None,
    };
    let reservation = Some(PullReservation { id: ReservationId(7), deadline: Time(99) });
    let init = Box::new(session_init());
    let nick = "Kim".into();
    let start = StartOnChannel {
        init,
        customer_nick: nick,
        text: "x".into(),
        rich: template(),
        reservation,
        is_follow_up: false,
        email: None,
    };
    let text = String::new();
    let audience = Audience::All;
    let reply_to = Some(SEQ);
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
