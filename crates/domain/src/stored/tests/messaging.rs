//! Samples of the messaging events, fields and acts.

use holdfast_base::types::*;

use super::samples::sample;
use crate::samples::messaging::*;
use crate::session::event::*;

fn meta() -> MessageMeta {
    MessageMeta {
        provider_id: Some("wamid.1".into()),
        provider_sent_at: Some(Time(42)),
        reply_to: Some(SEQ),
        is_sent_externally: true,
        reply_address: Some(ADDRESS.into()),
        facts: map("capabilities", "LIST"),
        ..MessageMeta::default()
    }
}

fn extended_kinds() -> Vec<(&'static str, EventKind)> {
    let message = |rich, meta: Option<MessageMeta>| EventKind::Message {
        text: "in words".into(),
        rich,
        meta: meta.map(Box::new),
    };
    let skipped =
        MessageMeta { skip_reason: Some(UndeliveredReason::ReplyWindowClosed), ..MessageMeta::default() };
    let file_id = "f1".into();
    let name = "a.pdf".into();
    let mime = "application/pdf".into();
    let of_file = Some(Box::new(MessageMeta { attachment_seq: Some(Seq(6)), ..meta() }));
    vec![
        ("created-on-channel", EventKind::Created(session_init())),
        ("channel-message", message(None, Some(meta()))),
        ("channel-template", message(template(), None)),
        ("channel-skipped", message(None, Some(skipped))),
        ("channel-file", EventKind::Notice(Notice::File { file_id, name, bytes: 9, mime, meta: of_file })),
        ("away-with-seen-seq", EventKind::Away { party: PartyId(1), seen_seq: Some(SEQ) }),
        (
            "identified-blocked",
            EventKind::Identified(ContactIdentified { is_blocked: true, ..crate::samples::identified() }),
        ),
    ]
}

fn deliveries() -> Vec<(&'static str, EventKind)> {
    let added = |target| EventKind::DeliveryTargetAdded(Box::new(DeliveryTargetAdded { id: TARGET, target }));
    let webhook = DeliveryTarget::new(TargetKind::Webhook, "crm", "");
    let reason = Some(UndeliveredReason::Unreachable);
    let code = || Some("131026".to_owned());
    let failed = DeliveryRecorded {
        reason,
        error_code: code(),
        ..DeliveryRecorded::new(TARGET, SEQ, DeliveryOutcome::Failed)
    };
    let status = DeliveryStatus {
        target: TARGET,
        seq: SEQ,
        covers_earlier: true,
        status: ReceiptStatus::Failed,
        reason,
        error_code: code(),
    };
    let removed = DeliveryTargetRemoved { target: TARGET, reason: TargetRemoval::Gone };
    vec![
        ("target-added-device", added(device())),
        (
            "target-added-webhook",
            added(DeliveryTarget { event_types: vec!["message".into()], sees_staff_events: true, ..webhook }),
        ),
        ("target-removed", EventKind::DeliveryTargetRemoved(removed)),
        ("delivery-sent", EventKind::DeliveryRecorded(sent())),
        ("delivery-failed", EventKind::DeliveryRecorded(failed)),
        ("delivery-status", EventKind::DeliveryStatus(status)),
        ("resend-requested", EventKind::ResendRequested(ResendRequested { target: TARGET, seq: SEQ })),
    ]
}

pub(super) fn events() -> Vec<(&'static str, Event)> {
    let pending = Box::new(AttachmentPending { media: media(), meta: meta() });
    let failed = AttachmentFailed {
        attachment_seq: SEQ,
        reason: AttachmentFailure::TooLarge,
        exceeded_limit_bytes: None,
    };
    let others = [
        ("attachment-pending", EventKind::AttachmentPending(pending)),
        ("attachment-failed", EventKind::AttachmentFailed(failed)),
        ("reaction", EventKind::Reaction(Reaction { seq: SEQ, emoji: Some("👍".into()) })),
        ("edited", EventKind::MessageEdited(MessageEdited { seq: SEQ, text: "in words".into() })),
        ("deleted", EventKind::MessageDeleted(MessageDeleted { seq: SEQ, retracted: true })),
        ("redacted", EventKind::MessageRedacted(redaction())),
        ("superseded", EventKind::Superseded),
        (
            "opted-out",
            EventKind::OptOutChanged(OptOutChanged { opted_out: true, consent_changed_at: Time(0) }),
        ),
    ];
    let all = extended_kinds().into_iter().chain(deliveries()).chain(others);
    all.map(|(name, what)| (name, sample(what))).collect()
}

pub(super) fn envelopes() -> [(&'static str, Event); 2] {
    let envelope = Envelope {
        from: "f".into(),
        from_name: "n".into(),
        to: "t".into(),
        cc: "c".into(),
        bcc: "b".into(),
        subject: "s".into(),
        signature: "g".into(),
        quotes_history: true,
        part_count: 2,
        html: Some(vec![1, 2].into()),
        html_omitted: Some(HtmlOmitted::Redacted),
        ..Envelope::default()
    };
    let [mut email, mut note] = [EventKind::message("in words"), EventKind::note("x")];
    email.set_envelope(envelope.clone());
    note.set_envelope(envelope);
    [("email-with-envelope", sample(email)), ("note-with-envelope", sample(note))]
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
    let event =
        sample(EventKind::MessageRedacted(MessageRedacted { field, state_fields: state, ..redaction() }));
    let encode = |event: &Event| {
        let mut bytes = Vec::new();
        crate::stored::encode_event(event, &mut bytes);
        bytes
    };
    let seq = event.seq;
    let decode = |bytes: &[u8]| crate::stored::decode_event(seq, bytes);
    let samples = [("redacted-field", event)];
    holdfast_base::codec::golden::assert_golden(
        "tests/golden/redaction_v1.hex",
        &samples,
        encode,
        decode,
        |line| line,
    );
}
