//! The built-in survey, and messages that only say thanks.

use super::Harness;
use super::leave_message::{taking_messages, with_hours_and_flow};
use super::questions::non_customer_messages;
use crate::session::Phase;
use crate::session::event::{
    Actor, ChannelEvent, ChannelEventKind, ChannelMessage, ChannelOrigin, SessionInit,
};
use crate::session::input::Act;
use crate::session::tests::play::session_init;

const STARS: &str = "How would you rate this conversation, from 1 (poor) to 5 (excellent)?\n1\n2\n3\n4\n5";
const COMMENT: &str = "Thank you. If you like, add a comment about your rating.";
const THANKS: &str = "Thank you for your feedback. If you need more help, please write to us again.";
const SERVE: &str =
    "+1s eve reserved\n+1s eve accepts\n+1s eve says Done\n+1s eve concludes solved\n+0s journals answer";

fn with_survey(mut play: Harness) -> Harness {
    (play.service.features.ask_rating, play.service.greeting) = (Some(true), None);
    play
}

fn saved_rating(play: &Harness) -> [Option<&str>; 2] {
    ["customer.stars", "customer.comment"].map(|key| play.session.data().get(key).map(String::as_str))
}

/// Whether this conversation takes a message from the channel.
fn accepts_message(play: &mut Harness, text: &str) -> bool {
    let origin = ChannelOrigin { name: "sms".into(), address: "+4915155501234".into(), ..Default::default() };
    let init = Some(Box::new(SessionInit { channel: Some(Box::new(origin)), ..session_init() }));
    let kind = ChannelEventKind::Message(ChannelMessage { text: text.into(), ..ChannelMessage::default() });
    let event =
        ChannelEvent { reply_address: "+4915155501234".into(), init, ..ChannelEvent::new("sms", kind) };
    let before = play.session.seq();
    play.submit(Actor::System, Act::ReceiveChannelEvent(Box::new(event)));
    play.session.seq() > before
}

#[test]
fn a_served_customer_gives_stars_and_a_comment_with_any_flow() {
    let flow = |after: &str| format!("[flow]\nmain = [{{ step = \"agent\", queue = \"support\" }}, {after}]");
    let waits = "{ step = \"closed\", wait = \"wrap-up\" }, { step = \"bye\", say = \"Bye\" }";
    for (flow, expected) in [
        (String::new(), vec!["Done", STARS, COMMENT, THANKS]),
        (flow(""), vec!["Done", STARS, COMMENT, THANKS]),
        (flow("{ step = \"closed\", say = \"Bye\" }"), vec!["Done", "Bye", STARS, COMMENT, THANKS]),
        (flow(waits), vec!["Done", STARS, COMMENT, THANKS, "Bye"]),
    ] {
        let mut play = with_survey(with_hours_and_flow(&flow));
        play.script("0:00 customer creates Hi").script(SERVE);
        play.take_over();
        play.script("+1s customer says Thanks, Eve!\n+1s customer says 4\n+1s customer says Quick help");
        assert_eq!(
            (non_customer_messages(&play), saved_rating(&play)),
            (expected, [Some("4"), Some("Quick help")]),
            "{flow}"
        );
        assert_eq!(play.session.phase(), Phase::Stopped);
    }
}

#[test]
fn nobody_is_surveyed_without_service_or_twice() {
    let silent = "+1s eve reserved\n+1s eve accepts\n+1s eve concludes solved\n+0s journals answer";
    for script in ["+1s customer closes", "30:00 clock", silent] {
        let mut play = with_survey(with_hours_and_flow(""));
        play.script("0:00 customer creates Hi").script(script);
        assert!(!non_customer_messages(&play).contains(&STARS) && play.session.phase() == Phase::Stopped);
    }
    let own = "[flow]\nmain = [{ step = \"closed\", ask = \"Good?\" }]";
    let mut play = with_survey(with_hours_and_flow(own));
    play.script("0:00 customer creates Hi").script(SERVE).script("+1s customer says Yes");
    assert_eq!((non_customer_messages(&play), play.session.phase()), (vec!["Done", "Good?"], Phase::Stopped));
}

#[test]
fn the_survey_waits_a_week_for_a_customer_who_left_a_message() {
    for (is_staffed, phase) in [(true, Phase::Stopped), (false, Phase::Offline)] {
        let mut play = with_survey(taking_messages(""));
        play.is_staffed = is_staffed;
        play.script("0:00 customer creates Hi").script(SERVE).script("160:00:00 clock");
        assert_eq!(play.session.phase(), phase);
        play.script("+1s customer says 5\n+600s clock");
        assert_eq!((saved_rating(&play)[0].is_some(), play.session.phase()), (!is_staffed, Phase::Stopped));
    }
}

#[test]
fn on_a_channel_thanks_keep_the_survey_open_and_a_request_goes_to_the_next_conversation() {
    let mut play = with_survey(with_hours_and_flow(""));
    accepts_message(&mut play, "Hi");
    play.script(SERVE).script("5:00:00 clock");
    assert!(accepts_message(&mut play, "Great, thank you") && accepts_message(&mut play, "👍"));
    assert!(!accepts_message(&mut play, "Thanks, and I need an invoice"));
    assert!(accepts_message(&mut play, "⭐⭐⭐⭐"));
    assert!(!accepts_message(&mut play, "Where is my other parcel?"));
    assert_eq!(
        (non_customer_messages(&play), saved_rating(&play)),
        (vec!["Done", STARS, COMMENT], [Some("4"), None])
    );
}

#[test]
fn a_goodbye_after_the_survey_stays_in_its_conversation_for_a_while() {
    let mut play = with_survey(with_hours_and_flow(""));
    (play.service.asynchronous.enabled, play.service.asynchronous.reopen_within) = (true, 86_400_000);
    play.script("0:00 customer creates Hi")
        .script(SERVE)
        .script("+1s customer says 5\n+1s customer says Quick");
    play.take_over();
    for (text, stored) in [("Thanks Eve, bye", 1), ("Thanks, and my refund", 0), ("ok?", 0)] {
        let before = play.session.seq().0;
        play.script(&format!("+60s customer says {text}"));
        assert_eq!(play.session.seq().0 - before, stored, "{text}");
    }
    play.script("+3600s clock");
    assert_eq!((play.session.phase(), play.session.open_follow_up()), (Phase::Stopped, None));
}
