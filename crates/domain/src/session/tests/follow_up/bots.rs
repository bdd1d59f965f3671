//! Customers who stop responding to a bot or a menu.

use super::{BOT, Harness, UNANSWERED, bot_turn, follow_up_reason_after, with_flow};
use crate::session::Phase;

/// Messages that leave the customer's question open.
pub(super) const BOT_MISS_TEXTS: [&str; 9] = [
    "Sorry, I did not get that.",
    "Please describe your question in a little more detail",
    "Let us find it. What is your order number?",
    "Reply with 1 for orders or 2 for returns",
    "Hello! I am faq.",
    "One moment",
    "Das habe ich nicht verstanden.",
    "请问您的订单号是多少？",
    "Anything else?",
];
const ANSWER: &str = "It arrives today, see https://example.com/track?id=1 for more. Anything else?";

fn after_bot_reply(mut play: Harness, reply: &str) -> Harness {
    play.script("+0s customer creates my parcel is late");
    assert!(bot_turn(&mut play, Some(reply), None));
    play
}

fn taking_messages(flow: &str) -> Harness {
    let mut play = with_flow(&flow.replace(", within = \"5m\"", ""));
    play.service.features.leave_message = Some(true);
    play
}

#[test]
fn a_fallback_a_menu_or_a_request_for_detail_is_no_answer() {
    for text in BOT_MISS_TEXTS {
        for script in ["", "+1s customer says ok thanks\n+1s customer closes"] {
            assert_eq!(
                follow_up_reason_after(after_bot_reply(with_flow(BOT), text), script),
                UNANSWERED,
                "{text}"
            );
        }
        let mut play = with_flow(BOT);
        bot_turn(play.script("+0s customer creates my parcel is late"), Some(text), Some("solved"));
        assert_eq!(follow_up_reason_after(play, ""), UNANSWERED, "{text}");
        let mut play = after_bot_reply(taking_messages(BOT), text);
        assert_eq!(play.script("+1s customer disconnects\n72:00:00 clock").session.queue(), Some("support"));
    }
    assert_eq!(follow_up_reason_after(after_bot_reply(taking_messages(BOT), ANSWER), ""), None);
}

#[test]
fn a_promised_reply_is_due_until_the_customer_confirms_the_bots_answer() {
    let promises: [fn(&mut Harness); 4] = [
        |play| play.is_open = false,
        |play| play.is_staffed = false,
        // The conversation starts outside these hours, and the service has opened since.
        |play| play.service.hours = Some("office".into()),
        |play| {
            (play.is_open, play.service.asynchronous.enabled) = (false, true);
            play.service.features.leave_message = None;
        },
    ];
    for (number, promise) in promises.into_iter().enumerate() {
        for words in ["", "ok", "No, thanks", "😡", "Great, thanks"] {
            let mut play = taking_messages(BOT);
            promise(&mut play);
            let mut play = after_bot_reply(play, ANSWER);
            if !words.is_empty() {
                bot_turn(play.script(&format!("+1s customer says {words}")), Some("My pleasure"), None);
            }
            let session = &play.script("+1s customer disconnects\n72:00:00 clock").session;
            let is_helped = words == "Great, thanks";
            assert_eq!(
                (session.queue().is_none(), session.is_solved_by_bot()),
                (is_helped, is_helped),
                "{number} {words}"
            );
            assert!(session.open_follow_up().is_none());
        }
    }
}

#[test]
fn an_external_bots_answer_needs_confirmation_if_the_customer_gave_an_address() {
    let play = after_bot_reply(taking_messages(BOT), ANSWER);
    assert_eq!(
        follow_up_reason_after(
            play,
            "+1s customer sets customer.email cleo@example.org\n+1s customer closes"
        ),
        UNANSWERED
    );
}

#[test]
fn a_statement_that_is_unrelated_to_the_question_needs_confirmation() {
    for (reply, expected) in [("My circuits are stumped.", UNANSWERED), ("Parcels arrive by noon.", None)] {
        assert_eq!(
            follow_up_reason_after(after_bot_reply(taking_messages(BOT), reply), "+1s customer closes"),
            expected,
            "{reply}"
        );
        let mut play = after_bot_reply(taking_messages(BOT), reply);
        bot_turn(play.script("+1s customer says Do you accept cards?"), Some(ANSWER), None);
        assert_eq!(follow_up_reason_after(play, "+1s customer closes"), expected, "{reply}");
    }
}

#[test]
fn a_choice_followed_by_silence_reaches_staff() {
    let flow = r#"[flow]
main = [
  { step = "topic", ask = "Topic?", choices = ["Order"] },
  { step = "agent", queue = "support", within = "1m" },
  { step = "more", ask = "Keep waiting?", choices = ["Yes"], next = "agent" },
]"#;
    let script = "+0s customer creates\n+1s customer says Order";
    let mut play = taking_messages(flow);
    play.script(script).script("72:00:00 clock");
    assert_eq!((play.session.phase(), play.session.queue()), (Phase::Online, Some("support")));
    for (script, expected) in [(script, UNANSWERED), ("+0s customer creates", None)] {
        let mut play = taking_messages(flow);
        play.is_open = false;
        assert_eq!(follow_up_reason_after(play, script), expected);
    }
}

#[test]
fn a_confirmation_covers_only_the_question_that_was_answered() {
    let other = "Which payment methods do you accept?";
    for (first, reply, second, expected) in [
        ("Please cancel order 91 and confirm.", BOT_MISS_TEXTS[0], other, UNANSWERED),
        ("Please cancel order 91", BOT_MISS_TEXTS[2], "Can I cancel order 92?", UNANSWERED),
        ("Kanne kaputt", BOT_MISS_TEXTS[6], "Zahlung", UNANSWERED),
        ("my parcel is late", BOT_MISS_TEXTS[0], "Why are parcels late?", None),
        ("my parcel is late", BOT_MISS_TEXTS[2], "It is order 91", None),
        ("my parcel is late", ANSWER, other, None),
        ("help", BOT_MISS_TEXTS[0], other, None),
        ("Hi, I have a question", BOT_MISS_TEXTS[1], other, None),
    ] {
        let mut play = with_flow(BOT);
        bot_turn(play.script(&format!("+0s customer creates {first}")), Some(reply), None);
        bot_turn(play.script(&format!("+1s customer says {second}")), Some(ANSWER), None);
        bot_turn(play.script("+1s customer says thanks"), None, Some("solved"));
        assert_eq!(play.session.is_solved_by_bot(), expected.is_none(), "{first} {second}");
        assert_eq!(follow_up_reason_after(play, ""), expected, "{first} {second}");
    }
}

#[test]
fn a_flow_that_promises_a_call_lists_the_customer() {
    for (text, expected) in
        [("We will call you.", UNANSWERED), ("Wir melden uns.", UNANSWERED), ("Call us on Monday.", None)]
    {
        let flow = format!(
            "[flow]\nmain = [{{ step = 'topic', ask = 'Topic?', choices = ['Order'] }}, \
             {{ step = 'end', close = '{text}' }}]"
        );
        let script = "+0s customer creates\n+1s customer says Order";
        assert_eq!(follow_up_reason_after(with_flow(&flow), script), expected, "{text}");
    }
}
