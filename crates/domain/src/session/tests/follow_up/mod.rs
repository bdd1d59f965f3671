//! Which endings list a conversation as needing a follow-up.

mod bots;
mod property;

use holdfast_base::types::{Audience, Seq, SessionId};
use holdfast_config::center::{FieldKind, FormField};

use super::flows::with_flow;
use super::play::{Harness, StartState, session_init};
use crate::session::event::{
    Actor, AttachmentFailed, AttachmentFailure, ChannelEvent, ChannelEventKind, ChannelMessage,
    ChannelOrigin, ChannelReceipt, ContactIdentified, Correlation, DeliveryOutcome, DeliveryRecorded,
    EventKind, FollowUpResolved, MediaRef, Notice, ReceiptStatus, SessionInit,
};
use crate::session::input::{Act, BotAct};
use crate::session::{Effect, FollowUpReason, OutboundId, Phase};

const UNANSWERED: Option<FollowUpReason> = Some(FollowUpReason::Unanswered);
const UNDELIVERED: Option<FollowUpReason> = Some(FollowUpReason::Undelivered);
const SERVED: &str =
    "+0s customer creates my parcel is late\n+1s eve reserved\n+1s eve accepts\n+0s journals answer";

const BOT: &str = r#"
[bot.faq]
url = "https://example.com/faq"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[flow]
main = [
  { step = "robin", bot = "faq", on = { solved = "bye", failed = "bye" } },
  { step = "agent", queue = "support", within = "5m" },
  { step = "bye", close = "Bye" },
]
"#;
const MENU: &str = r#"
[flow]
main = [
  { step = "topic", ask = "Topic?", choices = ["Hours", "Agent", "Note"], on = { Hours = "hours", Note = "note" } },
  { step = "agent", queue = "support", within = "5m" },
  { step = "note", ask = "Your message?" },
  { step = "hours", close = "We are open from nine." },
  { step = "closed", ask = "How was it?", choices = ["1", "2"], save = "customer.stars" },
]
"#;

fn new() -> Harness {
    Harness::at(StartState::NotCreated)
}

fn reason(play: &Harness) -> Option<FollowUpReason> {
    play.session.head().open_follow_up().map(|entry| entry.reason)
}

/// The reason after the script and whatever timers follow it.
fn follow_up_reason_after(mut play: Harness, script: &str) -> Option<FollowUpReason> {
    play.script(script).script("+86400s clock");
    assert!(play.session.phase() >= Phase::Offline, "{}", play.transcript());
    reason(&play)
}

/// Returns whether the bot had a turn.
fn bot_turn(play: &mut Harness, say: Option<&str>, done: Option<&str>) -> bool {
    bot_acts(play, say.map(|text| BotAct::SendText(text.into())).into_iter().collect(), done)
}

fn bot_acts(play: &mut Harness, acts: Vec<BotAct>, done: Option<&str>) -> bool {
    let turn = play.session.effects().into_iter().find_map(|effect| match effect.effect {
        Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
        _ => None,
    });
    let Some((party, seq)) = turn else { return false };
    play.submit(Actor::System, Act::BotTurn { party, seq, acts, step_result: done.map(str::to_owned) });
    true
}

fn receive(play: &mut Harness, kind: ChannelEventKind) {
    let origin = ChannelOrigin { name: "chat".into(), address: "77".into(), ..ChannelOrigin::default() };
    let init = Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() }));
    let event = ChannelEvent { reply_address: "77".into(), init, ..ChannelEvent::new("chat", kind) };
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
    if let Some(covers) = play.session.pending_identification() {
        play.submit(
            Actor::System,
            Act::Identified(ContactIdentified::unlinked(play.session.id(), covers).into()),
        );
    }
}

fn text(text: &str) -> ChannelEventKind {
    ChannelEventKind::Message(ChannelMessage { text: text.into(), ..ChannelMessage::default() })
}

/// Records the outcome of every waiting message, and returns the last one.
fn finish_deliveries(play: &mut Harness, outcome: DeliveryOutcome) -> Option<Seq> {
    let mut last = None;
    while let Some(next) = play.session.next_send().filter(|next| last != Some(next.message_seq)) {
        last = Some(next.message_seq);
        let record = DeliveryRecorded {
            part: next.part,
            ..DeliveryRecorded::new(next.target, next.message_seq, outcome)
        };
        play.submit(Actor::System, Act::RecordDelivery(record));
    }
    last
}

fn fail_by_receipt(play: &mut Harness, seq: Seq) {
    let receipt = ChannelReceipt {
        status: ReceiptStatus::Failed,
        message_id: None,
        correlation: Some(Correlation { seq, part: 0 }),
        watermark: None,
        reason: None,
        error_code: None,
        retries_max: 0,
    };
    receive(play, ChannelEventKind::Receipt(receipt));
}

fn served_on_channel(automatic: DeliveryOutcome) -> Harness {
    let mut play = new();
    play.service.greeting = Some("Welcome".into());
    receive(&mut play, text("My parcel is late"));
    assert!(finish_deliveries(&mut play, automatic).is_some());
    play.script("+1s eve reserved\n+1s eve accepts\n+0s journals answer");
    play
}

#[test]
fn a_customer_who_is_turned_away_or_gives_up_is_listed() {
    let mut closed = new();
    let mut full = new();
    (closed.is_open, full.others_waiting) = (false, 100);
    for play in [closed, full, new()] {
        assert_eq!(follow_up_reason_after(play, "+0s customer creates my parcel is late"), UNANSWERED);
    }
    for end in ["customer leaves", "customer closes", "customer disconnects", "sam closes", "crm closes"] {
        assert_eq!(
            follow_up_reason_after(new(), &format!("+0s customer creates hello\n+9s {end}")),
            UNANSWERED,
            "{end}"
        );
    }
    assert_eq!(
        follow_up_reason_after(new(), "+0s customer creates\n+9s customer leaves"),
        None,
        "nothing was asked"
    );
}

#[test]
fn only_a_reply_that_the_customer_can_read_answers_a_question() {
    for (script, expected) in [
        ("eve says it is on its way\n+1s eve concludes", None),
        ("eve whispers customer it is on its way", None),
        ("eve says it is on its way\n+1s eve signs out", None),
        ("eve concludes", UNANSWERED),
        ("eve tells staff no idea\n+1s eve concludes", UNANSWERED),
        ("eve signs out", UNANSWERED),
        ("customer leaves\n+1s eve says it is on its way\n+1s eve concludes", UNANSWERED),
        ("eve says I will transfer you\n+1s eve transfers billing", UNANSWERED),
        ("eve removes customer\n+1s eve concludes", None),
    ] {
        assert_eq!(follow_up_reason_after(new(), &format!("{SERVED}\n+1s {script}")), expected, "{script}");
    }
}

#[test]
fn a_goodbye_is_no_question() {
    for (last_words, end, expected) in [
        ("see you on Monday then", "eve concludes", None),
        ("see you on Monday then", "eve leaves closing", None),
        ("No, that's all. Thanks, Eve!", "eve concludes", None),
        ("Yes, change the address to Main Street 5", "eve concludes", UNANSWERED),
        ("ok cancel it", "eve concludes", UNANSWERED),
        ("I was charged twice. I have to go now, thanks", "customer closes", UNANSWERED),
        ("Thanks for nothing", "customer closes", UNANSWERED),
        ("and the invoice?", "eve concludes", UNANSWERED),
        ("Thanks Eve, enjoy the weekend", "customer closes", None),
        ("I also need the invoice", "customer closes", UNANSWERED),
        ("Vielen Dank! 👍", "clock", None),
        ("Thanks. I also need the invoice", "clock", UNANSWERED),
    ] {
        let script = format!("{SERVED}\n+1s eve says tomorrow\n+1s customer says {last_words}\n+1s {end}");
        assert_eq!(follow_up_reason_after(new(), &script), expected, "{last_words}, {end}");
    }
}

#[test]
fn a_promised_answer_is_due_until_a_person_gives_it() {
    for (script, expected) in [
        ("clock", UNANSWERED),
        ("customer says ok", UNANSWERED),
        ("customer closes", UNANSWERED),
        ("eve says it arrives tomorrow", None),
        ("eve concludes", UNANSWERED),
        ("customer leaves\n+1s eve concludes", UNANSWERED),
        ("eve says I will get back to you\n+1s eve says Bye\n+1s eve concludes", UNANSWERED),
    ] {
        let script = format!("{SERVED}\n+1s eve says One moment, let me check.\n+1s {script}");
        assert_eq!(follow_up_reason_after(new(), &script), expected, "{script}");
    }
}

#[test]
fn a_greeting_does_not_answer_a_question() {
    for (first, reply, expected) in [
        ("my parcel is late", "Hello, I am Eve. How can I help you today?", UNANSWERED),
        ("Wo ist mein Paket?", "Guten Tag!\n+1s customer closes", UNANSWERED),
        ("my parcel is late", "Hello, it arrives today", None),
        ("my parcel is late", "Hello\n+1s eve says It arrives today", None),
        ("Hi there", "Hello, how can I help?", None),
    ] {
        let served = SERVED.replace("my parcel is late", first);
        assert_eq!(
            follow_up_reason_after(new(), &format!("{served}\n+1s eve says {reply}")),
            expected,
            "{reply}"
        );
    }
}

#[test]
fn an_answer_that_an_absent_customer_never_saw_is_listed() {
    for (before, after, expected) in [
        ("clock", "clock", UNDELIVERED),
        ("customer sets customer.email ann@example.com", "eve concludes", UNDELIVERED),
        ("customer sets customer.email ann@example.com", "customer connects\n+1s eve concludes", None),
        ("eve says tomorrow\n+1s customer says thanks", "clock", None),
    ] {
        let mut play = new();
        let timers = &mut play.service.timers;
        (timers.absent_after, timers.leave_after) = (10_000, 60_000);
        let script =
            format!("+1s {before}\n+1s customer disconnects\n+20s eve says it is on its way\n+1s {after}");
        assert_eq!(follow_up_reason_after(play, &format!("{SERVED}\n{script}")), expected, "{script}");
    }
}

#[test]
fn a_complaint_or_a_request_in_the_survey_is_listed() {
    for (stars, comment, expected) in [
        (1, "The parcel is lost", UNANSWERED),
        (5, "Also I need to change the address", UNANSWERED),
        (5, "Friendly and competent", None),
        (1, "Thanks", None),
    ] {
        let mut play = new();
        play.service.features.ask_rating = Some(true);
        play.script(SERVED).script("+1s eve says tomorrow\n+1s eve concludes\n+0s journals answer");
        let script = format!("+1s customer says {stars}\n+1s customer says {comment}");
        assert_eq!(follow_up_reason_after(play, &script), expected, "{script}");
    }
}

#[test]
fn a_bot_cannot_answer_a_file_that_was_not_downloaded() {
    for (reason, expected) in
        [(AttachmentFailure::Unavailable, UNANSWERED), (AttachmentFailure::TooLarge, None)]
    {
        let mut play = with_flow(BOT);
        let message = ChannelMessage { files: vec![MediaRef::default()], ..ChannelMessage::default() };
        receive(&mut play, ChannelEventKind::Message(message));
        let pending = play.events.iter().find(|event| matches!(event.kind, EventKind::AttachmentPending(_)));
        let failed =
            AttachmentFailed { attachment_seq: pending.unwrap().seq, reason, exceeded_limit_bytes: None };
        play.submit(Actor::System, Act::AttachmentFailed(failed));
        assert!(bot_turn(&mut play, Some("We have your file"), None));
        finish_deliveries(&mut play, DeliveryOutcome::Sent);
        assert_eq!(follow_up_reason_after(play, ""), expected, "{reason:?}");
    }
}

#[test]
fn a_retracted_reply_answers_nothing() {
    let mut play = new();
    play.service.retract_within = 60_000;
    play.script(SERVED).script("+1s eve says wrong chat");
    play.submit(play.by("eve"), Act::Retract { seq: play.session.seq() });
    assert_eq!(follow_up_reason_after(play, "+1s eve concludes"), UNANSWERED);
}

#[test]
fn a_file_or_a_form_can_be_the_question() {
    let mut play = new();
    play.script("+0s customer creates");
    let file_id = "f".into();
    let name = "a.pdf".into();
    let mime = "application/pdf".into();
    let notice = Notice::File { file_id, name, bytes: 1, mime, meta: None };
    play.submit(play.by("customer"), Act::Notice { notice, audience: Audience::All });
    assert_eq!(follow_up_reason_after(play, ""), UNANSWERED);
    for (key, expected) in [("details", UNANSWERED), ("subject", UNANSWERED), ("language", None)] {
        let mut play = new();
        let name = "details".into();
        let label = "Details".into();
        play.service.fields.push(FormField {
            name,
            label,
            kind: FieldKind::Multiline,
            required: false,
            choices: vec![],
        });
        let init = Box::new(SessionInit {
            data: [(format!("customer.{key}"), "late".into())].into(),
            ..session_init()
        });
        play.submit(
            play.by("customer"),
            Act::Create { init, customer_nick: Some("Ann".into()), first_message: None },
        );
        assert_eq!(follow_up_reason_after(play, ""), expected, "{key}");
    }
}

#[test]
fn a_bot_answers_unless_it_fails_or_hands_over() {
    for (say, done, expected) in [
        (Some("It arrives today"), None, None),
        (Some("It arrives today"), Some("solved"), None),
        (None, Some("failed"), UNANSWERED),
        (Some("I will get an agent"), Some("agent"), UNANSWERED),
    ] {
        let mut play = with_flow(BOT);
        play.script("+0s customer creates my parcel is late");
        assert!(bot_turn(&mut play, say, done));
        assert_eq!(follow_up_reason_after(play, ""), expected, "{done:?}");
    }
}

#[test]
fn a_choice_and_a_survey_answer_are_no_questions() {
    for (script, expected) in [
        ("customer creates\n+1s customer says Hours\n+1s customer says 2", None),
        ("customer creates my parcel is late\n+1s customer says Hours", UNANSWERED),
        ("customer creates\n+1s customer says Hours\n+1s customer says and on Sundays?", UNANSWERED),
        ("customer creates\n+1s customer says Note\n+1s customer says call me back", UNANSWERED),
        ("customer creates\n+1s customer says Agent\n+1s customer leaves", UNANSWERED),
    ] {
        assert_eq!(follow_up_reason_after(with_flow(MENU), &format!("+0s {script}")), expected, "{script}");
    }
}

#[test]
fn a_blocked_customer_is_not_listed() {
    let mut play = new();
    play.is_open = false;
    let init = Box::new(SessionInit {
        contact_attributes: [("email".into(), "a@example.com".into())].into(),
        ..session_init()
    });
    play.submit(
        play.by("customer"),
        Act::Create { init, customer_nick: Some("Ann".into()), first_message: Some("Hi".into()) },
    );
    let link =
        ContactIdentified { is_blocked: true, ..ContactIdentified::unlinked(play.session.id(), Seq(1)) };
    play.submit(Actor::System, Act::Identified(link.into()));
    assert_eq!(follow_up_reason_after(play, ""), None);
}

#[test]
fn an_undelivered_reply_is_listed_until_the_agent_resends_it() {
    for repair in ["", "resend", "write"] {
        let mut play = served_on_channel(DeliveryOutcome::Sent);
        play.script("+1s eve says tomorrow");
        let seq = finish_deliveries(&mut play, DeliveryOutcome::Failed).unwrap();
        match repair {
            "resend" => play.submit(play.by("eve"), Act::Resend { seq }),
            "write" => drop(play.script("+1s eve says have a nice day")),
            _ => {}
        }
        finish_deliveries(&mut play, DeliveryOutcome::Sent);
        assert_eq!(
            follow_up_reason_after(play, "+1s eve concludes"),
            UNDELIVERED.filter(|_| repair != "resend"),
            "{repair}"
        );
    }
}

#[test]
fn a_failed_greeting_is_ignored_and_a_late_failure_of_a_reply_is_not() {
    let mut play = served_on_channel(DeliveryOutcome::Failed);
    play.script("+1s eve says tomorrow");
    let seq = finish_deliveries(&mut play, DeliveryOutcome::Sent).unwrap();
    play.script("+1s eve closes");
    assert_eq!(reason(&play), None);
    fail_by_receipt(&mut play, seq);
    assert_eq!(reason(&play), UNDELIVERED);
}

#[test]
fn staff_resolve_a_follow_up_once_even_after_the_stop() {
    let mut play = new();
    play.is_open = false;
    play.script("+0s customer creates hello");
    assert_eq!((play.session.phase(), reason(&play)), (Phase::Stopped, UNANSWERED));
    let end = play.session.seq();
    let dismiss = Act::ResolveFollowUp(FollowUpResolved { replied_in: None, is_other_thread: false });
    play.submit(play.by("customer"), dismiss.clone());
    assert_eq!(reason(&play), UNANSWERED);
    play.submit(play.by("eve"), dismiss.clone());
    play.submit(play.by("adam"), dismiss);
    assert_eq!((reason(&play), play.session.seq()), (None, end.next()));
    // A concurrent reply is still stored, so that the customer finds it.
    let replied_in = Some(SessionId([8; 16]));
    play.submit(
        play.by("adam"),
        Act::ResolveFollowUp(FollowUpResolved { replied_in, is_other_thread: false }),
    );
    assert_eq!(play.session.head().follow_up.unwrap().replied_in, replied_in);
}
