//! Tests of the `leave_message` feature, and of how a service's settings apply when it has a custom flow.

use holdfast_config::center::{AtClosing, Source, TranslatedText, parse};

use super::questions::non_customer_messages;
use super::{Harness, with_flow};
use crate::session::event::{Actor, DeliveryOutcome, DeliveryRecorded, Event, EventKind, Park, TargetKind};
use crate::session::input::Act;
use crate::session::{Deferral, Phase, ReplyOutlook};

const CLOSED: &str = "We are closed at the moment. We will reply as soon as we open again.\n\
                      Next opening time: Thursday, January 1 at 9:00 AM (UTC)";
const UNAVAILABLE: &str = "No agent is available at the moment. We will reply as soon as we can.";
const QUEUE_FLOW: &str = "[flow]\nmain = [{ step = \"agent\", queue = \"support\" }]";
const MAIL: &str = "[mail]\nsmtp = \"smtp://127.0.0.1:25\"\nfrom = \"chat@example.com\"\n\
                    [messaging]\npublic_url = \"https://chat.example.com\"";

/// A service with opening hours and a greeting. It runs the flow `main`, unless `flow` is empty.
pub(super) fn with_hours_and_flow(flow: &str) -> Harness {
    let mut play = with_flow(flow);
    play.service.flow.take_if(|_| flow.is_empty());
    (play.service.hours, play.service.greeting) = (Some("office".into()), Some("Welcome".into()));
    play
}

pub(super) fn taking_messages(flow: &str) -> Harness {
    let mut play = with_hours_and_flow(flow);
    play.service.features.leave_message = Some(true);
    play
}

fn add_mail(play: &mut Harness) {
    let center = parse(&[Source { name: "mail.toml", text: MAIL }]).unwrap();
    (play.center.mail, play.center.messaging) = (center.mail, center.messaging);
}

fn outlook(play: &Harness) -> ReplyOutlook {
    let mut center = play.center.clone();
    center.services.insert("chat".into(), play.service.clone());
    play.session.reply_outlook(&center).expect("the chat is open")
}

#[test]
fn a_message_waits_over_a_weekend_for_every_reason_with_or_without_a_flow() {
    for flow in ["", QUEUE_FLOW] {
        for why in [Deferral::ServiceClosed, Deferral::Unstaffed, Deferral::QueueFull, Deferral::SlowWait] {
            let mut play = taking_messages(flow);
            (play.is_open, play.is_staffed) = (why != Deferral::ServiceClosed, why != Deferral::Unstaffed);
            play.others_waiting = if why == Deferral::QueueFull { 100 } else { 0 };
            play.center.queues.get_mut("support").unwrap().limit = 100;
            play.script(
                "0:00 customer creates Where is my parcel?\n6:00 customer disconnects\n30:00:00 clock",
            );
            play.take_over();
            play.script("72:00:00 clock");
            let expected =
                if why == Deferral::ServiceClosed { vec![CLOSED] } else { vec!["Welcome", UNAVAILABLE] };
            assert_eq!(non_customer_messages(&play), expected, "{why:?} {flow}");
            assert_eq!(outlook(&play), ReplyOutlook { deferral: Some(why), ..ReplyOutlook::default() });
            assert_eq!(play.session.queue(), Some("support"));
            play.script("+1s eve reserved\n+1s eve accepts\n+1s eve says Tomorrow\n+3600s clock");
            assert!(play.session.assignment().is_some() && play.session.phase() == Phase::Online);
            play.submit(play.by("eve"), Act::Park(Park::default()));
            assert!(outlook(&play).is_parked, "{}", play.output);
        }
    }
}

#[test]
fn a_visitor_of_a_closed_service_is_queued_only_with_a_message() {
    let menu = "[flow]\nmain = [{ step = \"topic\", ask = \"Topic?\", choices = [\"Order\"] }, \
                { step = \"agent\", queue = \"support\" }]";
    for (flow, script) in [("", ""), (QUEUE_FLOW, ""), (menu, "+1s customer says order")] {
        let silent = || {
            let mut play = taking_messages(flow);
            add_mail(&mut play);
            play.is_open = false;
            play.script("0:00 customer creates").script(script).script("+1s customer says ann@example.com");
            assert_eq!(play.session.queue(), None, "{flow}");
            assert_eq!((outlook(&play).needs_message, outlook(&play).leave_after_ms), (true, Some(300_000)));
            play
        };
        let mut play = silent();
        play.script("+1s customer disconnects\n10:00 clock");
        assert!(play.session.phase() > Phase::Online, "{flow}");
        let mut play = silent();
        play.script("+1s customer says Call me");
        assert!(play.session.queue().is_some() && outlook(&play).emails_unread, "{flow}");
    }
}

#[test]
fn a_visitor_of_an_unstaffed_queue_is_queued_at_once_and_kept_only_with_a_message() {
    for (flow, is_async) in [("", false), ("", true), (QUEUE_FLOW, false), (QUEUE_FLOW, true)] {
        for script in ["", "+1s customer says ann@example.com"] {
            let silent = || {
                let mut play = taking_messages(flow);
                add_mail(&mut play);
                (play.is_staffed, play.service.asynchronous.enabled) = (false, is_async);
                (play.service.features.inbox, play.service.deadlines.first_reply) =
                    (Some(true), Some(30_000));
                play.script("0:00 customer creates").script(script);
                assert!(
                    non_customer_messages(&play)[1].contains("Please leave us a message."),
                    "{}",
                    play.output
                );
                assert_eq!(play.session.queue(), Some("support"), "{}", play.output);
                assert_eq!(
                    (outlook(&play).needs_message, outlook(&play).leave_after_ms),
                    (true, Some(300_000))
                );
                play
            };
            let mut play = silent();
            play.is_staffed = true;
            play.script("+60s eve reserved\n+1s eve accepts");
            assert!(play.session.assignment().is_some(), "{}", play.output);

            let mut play = silent();
            play.script("+1s customer disconnects\n10:00 clock");
            assert!(play.session.phase() > Phase::Online, "{}", play.output);
            let is_kept_or_late = |event: &Event| {
                matches!(event.kind, EventKind::InboxChanged(_) | EventKind::ReplyDeadlineMissed(_))
            };
            assert!(!play.events.iter().any(is_kept_or_late), "{}", play.output);
            // As at a closed service, an address alone is a request to be contacted.
            assert_eq!(play.session.open_follow_up().is_some(), !script.is_empty(), "{}", play.output);

            let mut play = silent();
            play.script("+1s customer says Call me\n+1s customer disconnects\n10:00 clock");
            assert!(play.session.is_left_message() && play.session.inbox().is_some(), "{}", play.output);
        }
    }
}

const MENU: &str = r#"[flow]
main = [
  { step = "topic", ask = "Topic?", choices = ["Bill", "Order"], on = { Bill = "bill", Order = "order" } },
  { step = "bill", queue = "billing" },
  { step = "order", queue = "support", on = { full = "topic" } },
]"#;

#[test]
fn a_message_is_queued_when_the_menu_is_ignored() {
    let away = "0:00 customer disconnects";
    for (is_open, script) in [(true, ""), (false, ""), (true, away), (false, away)] {
        let mut play = taking_messages(MENU);
        play.is_open = is_open;
        play.script("0:00 customer creates Where is my parcel?").script(script).script("4:59 clock");
        assert_eq!((play.session.queue(), outlook(&play).leave_after_ms), (None, None));
        play.script("5:00 clock");
        assert_eq!(play.session.queue(), Some("support"), "{}", play.output);
        play.take_over();
        play.script("72:00:00 clock");
        assert_eq!(play.session.queue(), Some("support"));
        assert_eq!(non_customer_messages(&play)[2..], [if is_open { UNAVAILABLE } else { CLOSED }]);
    }
}

#[test]
fn an_ignored_menu_keeps_waiting_without_a_message_or_the_setting_or_with_its_own_limit() {
    let limited = MENU.replace("ask =", "within = \"1h\", ask =");
    let cases = [
        (taking_messages(MENU), ""),
        (with_hours_and_flow(MENU), " Help?"),
        (taking_messages(&limited), " Help?"),
    ];
    for (mut play, text) in cases {
        play.script(&format!("0:00 customer creates{text}\n9:00 clock"));
        assert_eq!((play.session.queue(), play.session.phase()), (None, Phase::Online));
    }
}

#[test]
fn a_question_ignored_after_a_full_or_slow_queue_leaves_a_message() {
    let slow = MENU.replace("on = { full", "within = \"1m\", on = { timeout");
    for (flow, limit) in [(MENU, 0), (slow.as_str(), 10)] {
        for script in ["", "0:00 customer disconnects", "0:00 customer says Order"] {
            let mut play = taking_messages(flow);
            play.center.queues.get_mut("support").unwrap().limit = limit;
            play.script("0:00 customer creates Where is my parcel?").script(script);
            assert_eq!(
                play.script("11:00 clock").session.deferral(),
                Some(Deferral::SlowWait),
                "{limit} {script}"
            );
            assert_eq!(play.script("72:00:00 clock").session.queue(), Some("support"));
            assert_eq!(non_customer_messages(&play).iter().filter(|text| **text == UNAVAILABLE).count(), 1);
        }
    }
}

#[test]
fn a_removed_queue_that_leads_back_to_an_ignored_menu_ends_in_a_follow_up() {
    let mut play = taking_messages(MENU);
    play.center.queues.remove("support");
    play.script("0:00 customer creates Where is my parcel?\n0:00 customer disconnects\n240:00:00 clock");
    assert_eq!(non_customer_messages(&play).iter().filter(|text| text.starts_with("Topic?")).count(), 2);
    assert!(play.session.open_follow_up().is_some());
}

#[test]
fn a_queued_question_is_kept_when_the_page_closes() {
    let mut play = taking_messages("");
    play.service.timers.leave_after = 60_000;
    play.script("0:00 customer creates Hi");
    assert_eq!(outlook(&play), ReplyOutlook::default());
    play.script("0:01 customer disconnects\n2:00 clock");
    assert_eq!((outlook(&play).deferral, play.session.queue()), (Some(Deferral::SlowWait), Some("support")));
}

#[test]
fn a_silent_visitor_in_a_slow_queue_is_released() {
    let mut play = taking_messages("");
    play.script("0:00 customer creates\n34:00 clock");
    assert_eq!(
        non_customer_messages(&play),
        ["Welcome", &format!("{UNAVAILABLE}\nPlease leave us a message.")]
    );
    play.script("35:00 clock");
    assert_eq!(play.session.phase(), Phase::Stopped);
}

#[test]
fn an_address_is_asked_for_only_if_the_reply_can_be_emailed() {
    let mut play = taking_messages("");
    add_mail(&mut play);
    play.is_staffed = false;
    play.script("0:00 customer creates Hi\n+1s customer says My order went to bob@example.com by mistake");
    assert!(
        outlook(&play).needs_email_address
            && non_customer_messages(&play)[1].ends_with("please enter your email address.")
    );
    play.script("+1s customer says It is ann@example.com");
    assert!(!outlook(&play).needs_email_address && outlook(&play).emails_unread);
    assert!(non_customer_messages(&play)[2].ends_with("please enter your email address."));
    assert_eq!(non_customer_messages(&play)[3], "Thank you. We will also send our reply by email.");
    play.script("+1s customer disconnects\n+60s eve reserved\n+1s eve accepts\n+1s eve says Hello");
    let target = play.session.targets().find(|state| state.target.kind == TargetKind::Email).unwrap();
    assert_eq!(target.target.address, "ann@example.com");
    assert!(play.session.notification_due_at(target).is_some());
}

#[test]
fn a_reply_to_a_customer_who_closed_the_page_is_emailed() {
    for (takes_messages, is_async) in [(true, false), (true, true), (false, false), (false, true)] {
        let mut play = with_hours_and_flow("");
        add_mail(&mut play);
        play.service.features.leave_message = Some(takes_messages);
        play.service.asynchronous.enabled = is_async;
        play.script("0:00 customer creates Hi\n+1s customer sets customer.email ann@example.com");
        play.script("+1s eve reserved\n+1s eve accepts\n+1s customer disconnects\n+120s eve says Hello");
        let target = play.session.targets().find(|state| state.target.kind == TargetKind::Email);
        let is_due = target.is_some_and(|target| play.session.notification_due_at(target).is_some());
        assert_eq!(is_due, takes_messages, "{is_async}");
    }
}

#[test]
fn replies_go_only_to_the_customers_own_address() {
    let ann = Some("ann@example.com");
    for (messages, expected) in [
        ("Sure, my email address is ann@example.com thanks", ann),
        ("The lid is broken, you can reach me at ann@example.com", ann),
        ("Meine E-Mail-Adresse lautet ann@example.com", ann),
        ("我的邮箱是ann@example.com", ann),
        ("ann＠example.com", ann),
        ("I already emailed shop@example.com", None),
        ("Nobody answered my email to shop@example.com", None),
        ("ann@exmple.org|ann@example.com", ann),
        ("nan@example.com|ann@example.com", ann),
        ("office@example.org|Sorry, it's ann@example.com", ann),
        ("ann@example.com|The voucher is for|bob@example.com", ann),
        ("ann@example.com|My email old@example.com no longer works", ann),
        (
            "ann@example.com\n+1s eve reserved\n+1s eve accepts\n+1s eve says Who ordered?|anna@example.com",
            ann,
        ),
    ] {
        let mut play = taking_messages("");
        add_mail(&mut play);
        play.is_staffed = false;
        play.script("0:00 customer creates Hi");
        for message in messages.split('|') {
            play.script(&format!("+1s customer says {message}"));
        }
        let target = play.session.targets().find(|state| state.target.kind == TargetKind::Email);
        assert_eq!(target.map(|state| state.target.address.as_str()), expected, "{messages}");
    }
}

#[test]
fn a_short_request_with_an_address_is_queued() {
    for script in ["creates Cancel order 123", "creates\n+1s customer says refund please"] {
        let mut play = taking_messages("");
        add_mail(&mut play);
        play.is_open = false;
        play.script(&format!("0:00 customer {script} ann@example.com"));
        assert_eq!(play.session.queue(), Some("support"), "{script}");
    }
}

#[test]
fn a_failed_email_sends_a_parked_chat_to_an_agent_and_not_to_the_wake_step() {
    let flow =
        "[flow]\nmain = [{ step = 'agent', queue = 'support' }, { step = 'remind', say = 'Any news?' }]";
    let mut play = taking_messages(flow);
    add_mail(&mut play);
    (play.service.asynchronous.enabled, play.service.asynchronous.wake_step) = (true, Some("remind".into()));
    play.script("0:00 customer creates Hi\n+1s customer sets customer.email ann@example.com");
    play.script("+1s eve reserved\n+1s eve accepts\n+1s customer disconnects\n+120s eve says Hello");
    play.submit(play.by("eve"), Act::Park(Park::default()));
    assert!(play.session.is_parked());
    let target = play.session.targets().find(|state| state.target.kind == TargetKind::Email).unwrap();
    let failed = DeliveryRecorded::new(target.id, target.pending_seq, DeliveryOutcome::Failed);
    play.submit(Actor::System, Act::RecordDelivery(failed));
    assert_eq!(
        (non_customer_messages(&play), play.session.queue()),
        (vec!["Welcome", "Hello"], Some("support"))
    );
}

#[test]
fn a_closed_asynchronous_service_promises_a_reply_without_leave_message() {
    let mut play = with_hours_and_flow("");
    (play.is_open, play.service.asynchronous.enabled) = (false, true);
    play.script("0:00 customer creates Hi");
    assert_eq!((non_customer_messages(&play), play.session.queue()), (vec![CLOSED], Some("support")));
}

#[test]
fn closing_time_keeps_a_queued_message() {
    for flow in ["", QUEUE_FLOW] {
        let mut play = taking_messages(flow);
        play.service.at_closing = AtClosing::Close;
        play.script("0:00 customer creates Hi\n1:00 clock");
        (play.is_open, play.closed_at) = (false, play.now);
        play.script("8:00:00 clock");
        assert_eq!(
            (non_customer_messages(&play), play.session.queue()),
            (vec!["Welcome", CLOSED], Some("support"))
        );
    }
}

#[test]
fn a_step_that_handles_its_timeout_keeps_it() {
    let flow = "[flow]\nmain = [{ step = \"first\", queue = \"support\", within = \"10m\" }, \
                { step = \"second\", queue = \"billing\" }]";
    let mut play = taking_messages(flow);
    play.script("0:00 customer creates Hi\n10:00 clock");
    assert_eq!((outlook(&play).deferral, play.session.queue()), (None, Some("billing")));
    play.script("15:00 clock");
    assert_eq!(outlook(&play).deferral, Some(Deferral::SlowWait));
}

#[test]
fn hours_greeting_and_the_no_agent_text_apply_with_a_flow() {
    let only_after = "[flow]\nmain = [{ step = \"closed\", say = \"Bye\" }]";
    for flow in [QUEUE_FLOW, only_after] {
        let mut play = with_hours_and_flow(flow);
        play.is_staffed = false;
        play.script("0:00 customer creates Hi");
        assert!(
            matches!(non_customer_messages(&play)[..], ["Welcome", nobody] if nobody.starts_with("No agent is signed in"))
        );
        play.script("1:00 clock");
        (play.is_open, play.closed_at) = (false, play.now);
        play.script("+1s clock");
        assert!(non_customer_messages(&play)[2].starts_with("We are closing now."), "{flow}");
        play.script("+1s customer closes");
        assert_eq!(non_customer_messages(&play).last() == Some(&"Bye"), flow == only_after);

        let mut play = with_hours_and_flow(flow);
        play.is_open = false;
        play.script("0:00 customer creates Hi");
        assert!(
            non_customer_messages(&play)[0].contains("Please come back")
                && play.session.phase() == Phase::Stopped
        );
    }
}

#[test]
fn a_bot_and_a_flow_that_checks_the_hours_work_outside_them() {
    let bot = "[bot.faq]\nurl = \"https://example.com\"\nsecret = \"whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\"\n\
               [flow]\nmain = [{ step = \"faq\", bot = \"faq\" }, { step = \"agent\", queue = \"support\" }]";
    let mut play = taking_messages(bot);
    play.is_open = false;
    play.script("0:00 customer creates Hi");
    assert_eq!(non_customer_messages(&play), ["Welcome"]);
    let party = play.session.flow_bot_party().unwrap();
    let seq = play.session.seq();
    play.submit(
        Actor::System,
        Act::BotTurn { party, seq, acts: Vec::new(), step_result: Some("agent".into()) },
    );
    assert_eq!(
        (non_customer_messages(&play), play.session.queue()),
        (vec!["Welcome", CLOSED], Some("support"))
    );

    let on_call = "[flow]\nmain = [{ step = \"night\", if = \"not open('office')\", queue = \"billing\" }]";
    let mut play = taking_messages(on_call);
    play.is_open = false;
    play.script("0:00 customer creates Hi");
    assert_eq!((non_customer_messages(&play), play.session.queue()), (vec!["Welcome"], Some("billing")));
}

#[test]
fn built_in_texts_follow_the_customer_and_configured_ones_win() {
    for (language, own, expected) in [
        ("fr-CA", None, "Nous sommes actuellement fermés. Nous vous répondrons dès notre réouverture."),
        ("he", None, "We are closed at the moment. We will reply"),
        ("fr", Some("Back soon"), "Back soon"),
    ] {
        let mut play = with_hours_and_flow("");
        (play.is_open, play.service.asynchronous.enabled) = (true, true);
        if let Some(own) = own {
            play.service.texts.closed = TranslatedText::from(own);
        }
        play.script(&format!(
            "0:00 customer creates Hi\n0:01 customer sets customer.language {language}\n1:00 clock"
        ));
        (play.is_open, play.closed_at) = (false, play.now);
        play.script("+1s clock");
        assert!(non_customer_messages(&play)[1].starts_with(expected), "{:?}", non_customer_messages(&play));
    }
}
