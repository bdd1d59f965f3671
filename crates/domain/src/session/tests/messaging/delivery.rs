//! Tests of delivery targets and their progress. `shard/src/tests/delivery` covers sending.

use holdfast_base::types::{Seq, Time, WorkbinId};
use holdfast_config::center::{Source, Workbin, parse};

use super::super::play::{Harness, replay, session_init};
use crate::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, ChannelReceipt, ContactIdentified,
    Correlation, DeliveryOutcome, DeliveryRecorded, EventKind, Park, ReceiptStatus, SessionInit, TargetId,
};
use crate::session::input::Act;
use crate::session::{Effect, Phase};
use crate::stored::{decode_session, encode_session};

const TABLES: &str = r#"
[unit.main]
title = "Main"
[queue.support]
unit = "main"
[service.chat]
unit = "main"
queue = "support"
[service.other]
unit = "main"
queue = "support"
[messaging]
public_url = "https://chat.example.com"
[channel.bot]
kind = "telegram"
service = "chat"
token = "1:key"
[webhook.crm]
url = "https://crm.example.com"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
events = ["message"]
[webhook.foreign]
url = "https://crm.example.com"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
events = ["message"]
services = ["other"]
"#;
const HOUR_MS: u64 = 3_600_000;

fn configured() -> Harness {
    let center = parse(&[Source { name: "center.toml", text: TABLES }]).unwrap();
    let mut play = Harness::new();
    (play.center.channels, play.center.webhooks) = (center.channels, center.webhooks);
    play
}

fn receive(play: &mut Harness, kind: ChannelEventKind) {
    let origin = ChannelOrigin { name: "bot".into(), address: "77".into(), ..ChannelOrigin::default() };
    let init = Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() }));
    let event = ChannelEvent { reply_address: "77".into(), init, ..ChannelEvent::new("bot", kind) };
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
}

/// A conversation on the channel, which eve serves. It has no webhook.
fn on_channel() -> Harness {
    let mut play = configured();
    play.center.webhooks.clear();
    play.service.asynchronous.enabled = true;
    receive(
        &mut play,
        ChannelEventKind::Message(ChannelMessage { text: "Hi".into(), ..ChannelMessage::default() }),
    );
    let covers = play.session.pending_identification().unwrap();
    play.submit(
        Actor::System,
        Act::Identified(ContactIdentified::unlinked(play.session.id(), covers).into()),
    );
    play.script("0:01 eve reserved\n0:02 eve accepts\n0:02 journals answer");
    play
}

fn say(play: &mut Harness, text: &str) -> Seq {
    play.script(&format!("+1s eve says {text}"));
    play.session.seq()
}

fn record_delivery(play: &mut Harness, seq: Seq, outcome: DeliveryOutcome) {
    play.submit(Actor::System, Act::RecordDelivery(DeliveryRecorded::new(TargetId(1), seq, outcome)));
}

/// Submits a receipt, and returns the message and status of the event that it causes.
fn submit_receipt(
    play: &mut Harness,
    status: ReceiptStatus,
    subject: Result<Seq, Time>,
) -> Option<(Seq, ReceiptStatus)> {
    let correlation = subject.ok().map(|seq| Correlation { seq, part: 0 });
    let watermark = subject.err();
    let before = play.events.len();
    let receipt = ChannelReceipt {
        status,
        message_id: None,
        correlation,
        watermark,
        reason: None,
        error_code: None,
        retries_max: 0,
    };
    receive(play, ChannelEventKind::Receipt(receipt));
    play.events[before..].iter().find_map(|event| {
        let EventKind::DeliveryStatus(status) = &event.kind else { return None };
        Some((status.seq, status.status))
    })
}

fn assert_restorable(play: &Harness) {
    let mut bytes = Vec::new();
    encode_session(&play.session, &mut bytes);
    assert_eq!(decode_session(&bytes).unwrap(), play.session);
    assert_eq!(replay(&play.events), play.session);
}

#[test]
fn a_channel_receives_only_what_its_customer_sees_and_did_not_write() {
    let mut play = on_channel();
    play.script("+1s eve tells staff aside\n+1s eve notes later\n+1s eve sets customer.a 1");
    assert_eq!(play.session.next_send(), None);
    play.script("+1s eve whispers customer private");
    let first = play.session.seq();
    let second = say(&mut play, "public");
    record_delivery(&mut play, second, DeliveryOutcome::Sent);
    assert_eq!(play.session.next_send().unwrap().message_seq, first, "a record out of turn changes nothing");
    record_delivery(&mut play, first, DeliveryOutcome::Sent);
    let target = play.session.channel_target().unwrap();
    assert_eq!((target.sent_seq, target.pending_seq), (first, second));
    play.submit(
        play.by("eve"),
        Act::RecordDelivery(DeliveryRecorded::new(TargetId(1), second, DeliveryOutcome::Sent)),
    );
    assert_eq!(play.session.next_send().unwrap().message_seq, second, "only the worker records");
    assert_restorable(&play);
}

#[test]
fn a_status_only_advances_and_a_watermark_covers_what_was_sent_before_it() {
    use ReceiptStatus::{Delivered, Failed, Read, Sent};
    let mut play = on_channel();
    let [(one, _), (two, watermark), (three, _)] = ["one", "two", "three"].map(|text| {
        let seq = say(&mut play, text);
        record_delivery(&mut play, seq, DeliveryOutcome::Sent);
        (seq, play.now)
    });
    assert_eq!(submit_receipt(&mut play, Sent, Ok(one)), None);
    assert_eq!(submit_receipt(&mut play, Read, Err(watermark)), Some((two, Read)));
    for (status, subject) in
        [(Read, Err(watermark)), (Delivered, Ok(one)), (Read, Ok(one)), (Read, Ok(Seq(1)))]
    {
        assert_eq!(submit_receipt(&mut play, status, subject), None);
    }
    assert_eq!(submit_receipt(&mut play, Delivered, Ok(three)), Some((three, Delivered)));
    assert_eq!(submit_receipt(&mut play, Failed, Ok(three)), Some((three, Failed)));
    assert_eq!(submit_receipt(&mut play, Failed, Ok(three)), None);
    assert_eq!(play.session.head().undelivered[0].name, "bot");
    assert_restorable(&play);
}

#[test]
fn only_staff_resend_and_only_a_failed_message() {
    let mut play = on_channel();
    let sent = say(&mut play, "sent");
    let failed = say(&mut play, "failed");
    record_delivery(&mut play, sent, DeliveryOutcome::Sent);
    record_delivery(&mut play, failed, DeliveryOutcome::Failed);
    let before = play.session.seq();
    for (who, seq) in [("customer", failed), ("adam", failed), ("eve", sent), ("eve", Seq(1))] {
        play.submit(play.by(who), Act::Resend { seq });
        assert_eq!(play.session.seq(), before, "{who} {seq}");
    }
    for _ in 0..2 {
        play.submit(play.by("eve"), Act::Resend { seq: failed });
    }
    let next = play.session.next_send().unwrap();
    assert_eq!(
        (next.message_seq, next.send_position, play.session.seq()),
        (failed, before.next(), before.next())
    );
    assert_eq!(play.session.head().undelivered, []);
    assert_restorable(&play);
}

#[test]
fn a_failure_marks_a_conversation_in_a_group_workbin_as_unread_without_waking_it() {
    let mut play = on_channel();
    play.center.workbins.insert("returns".into(), Workbin { unit: "main".into(), title: None });
    let seq = say(&mut play, "bye");
    let workbin = Some(WorkbinId::Group("returns".into()));
    play.submit(play.by("eve"), Act::Park(Park { workbin, ..Park::default() }));
    let before = play.session.paused_parking().unwrap().clone();
    record_delivery(&mut play, seq, DeliveryOutcome::Failed);
    let after = play.session.paused_parking().unwrap();
    assert!(
        play.session.is_parked()
            && !before.is_woken_by_customer
            && after.is_woken_by_customer
            && after.seq > before.seq
    );
}

#[test]
fn each_failed_reply_wakes_a_conversation_in_a_personal_workbin_once() {
    let mut play = on_channel();
    for is_in_receipt in [false, true] {
        let seq = say(&mut play, "bye");
        play.submit(play.by("eve"), Act::Park(Park::default()));
        play.script("+1s journals answer");
        assert!(play.session.is_parked(), "the agent has seen the earlier failure");
        if is_in_receipt {
            record_delivery(&mut play, seq, DeliveryOutcome::Sent);
            submit_receipt(&mut play, ReceiptStatus::Failed, Ok(seq));
        } else {
            record_delivery(&mut play, seq, DeliveryOutcome::Failed);
        }
        assert_eq!((play.session.paused_parking(), play.session.queue()), (None, Some("support")));
        assert!(play.session.next_send().is_none(), "the customer gets no notice");
        assert_restorable(&play);
        play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer");
    }
}

#[test]
fn stopped_waits_briefly_for_a_receipt_that_may_report_a_failure() {
    let keys = "'twilio'\naccount_sid = 'AC1'\nauth_token = 't'\nfrom = '+15550100123'";
    let tables = TABLES.replace("\"telegram\"", keys).replace("token = \"1:key\"", "");
    for is_reported in [true, false] {
        let mut play = on_channel();
        play.center.channels = parse(&[Source { name: "center.toml", text: &tables }]).unwrap().channels;
        let seq = say(&mut play, "bye");
        record_delivery(&mut play, seq, DeliveryOutcome::Sent);
        play.script("+1s eve concludes solved\n+1s journals answer");
        play.advance_to(play.now.plus(20_000));
        assert_eq!(play.session.phase(), Phase::Offline);
        if is_reported {
            assert_eq!(
                submit_receipt(&mut play, ReceiptStatus::Failed, Ok(seq)),
                Some((seq, ReceiptStatus::Failed))
            );
        } else {
            play.advance_to(play.now.plus(10_000));
        }
        assert_eq!(play.session.phase(), Phase::Stopped);
    }
}

#[test]
fn stopped_waits_for_the_channel() {
    let mut play = on_channel();
    let seq = say(&mut play, "bye");
    play.script("+1s eve concludes solved\n+1s journals answer");
    assert_eq!(play.session.phase(), Phase::Offline);
    record_delivery(&mut play, seq, DeliveryOutcome::Sent);
    assert_eq!(play.session.phase(), Phase::Stopped);
}

#[test]
fn post_max_fails_the_remaining_deliveries() {
    let mut play = on_channel();
    let one = say(&mut play, "one");
    let two = say(&mut play, "two");
    play.script("+1s eve concludes solved\n+1s journals answer");
    play.advance_to(play.now.plus(24 * HOUR_MS));
    let ending = format!(
        "24:00:05 - target 1 Failed {one}.0 Expired [Staff]\n24:00:05 - target 1 Failed {two}.0 Expired [Staff]\n"
    );
    assert!(play.transcript().contains(&ending), "{}", play.transcript());
    let stopped = play.session.seq();
    record_delivery(&mut play, one, DeliveryOutcome::Sent);
    assert_eq!((play.session.stopped_seq(), play.session.seq()), (Some(stopped), stopped));
}

#[test]
fn the_messages_that_wait_for_a_channel_are_bounded() {
    let mut play = on_channel();
    let first = say(&mut play, "first");
    for _ in 0..1_000 {
        play.script("+0s crm says more");
    }
    let last = play.session.seq();
    play.advance_to(play.now);
    assert!(play.transcript().ends_with(&format!("Failed {last}.0 RateLimited [Staff]\n")));
    assert_eq!(play.session.next_send().unwrap().message_seq, first);
}

#[test]
fn archiving_waits_for_webhooks_whose_records_alone_follow_stopped() {
    let mut play = configured();
    play.script("0:00 customer creates hi\n0:01 customer says more");
    let last = play.session.seq();
    play.script("0:02 crm tells staff aside\n0:03 customer closes");
    let targets: Vec<_> =
        play.session.targets().map(|state| (state.target.name.as_str(), state.pending_seq)).collect();
    assert_eq!((targets, play.session.phase()), (vec![("crm", last)], Phase::Stopped));
    assert_eq!(play.session.effects(), []);
    record_delivery(&mut play, last, DeliveryOutcome::Sent);
    assert_eq!(play.session.effects()[0].effect, Effect::Archive);
    assert!(!play.transcript_for("sam").contains("target"), "{}", play.transcript_for("sam"));
    assert_restorable(&play);
}
