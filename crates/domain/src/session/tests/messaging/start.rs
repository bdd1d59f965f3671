//! Tests of conversations that agents and API keys start on a channel.

use holdfast_base::types::{PartyId, ReservationId};

use super::sending::{WINDOW_CLOSED, customer_writes, init_on, outgoing_messages, template, with_channels};
use crate::session::content::RichPart;
use crate::session::event::{Actor, PullReservation, SendHistory, StartOnChannel};
use crate::session::input::Act;
use crate::session::{Phase, Session};

const FLOW: &str = r#"{ step = "topic", ask = "What is it about?" }, { step = "queue", queue = "support" }"#;

fn start(channel: &str, text: &str, rich: Option<Box<RichPart>>) -> Act {
    let init = init_on(channel, SendHistory::default());
    let nick = "Ann".into();
    let text = text.into();
    Act::StartOnChannel(Box::new(StartOnChannel {
        init,
        customer_nick: nick,
        text,
        rich,
        reservation: None,
        is_follow_up: false,
        email: None,
    }))
}

fn assigned_agent(session: &Session) -> Option<&str> {
    session.assignment().map(|(agent, _)| agent.0.as_str())
}

#[test]
fn an_agent_needs_capacity_and_gets_the_conversation_without_a_greeting() {
    for flow in ["", FLOW] {
        let mut play = with_channels(flow);
        play.service.greeting = Some("Welcome".into());
        play.submit(play.by("eve"), start("sms", "Hello", None));
        assert!(play.output.contains("capacity must be reserved"), "{}", play.output);
        let reservation = |deadline| Some(PullReservation { id: ReservationId(9), deadline });
        play.submit(play.by("eve"), start("sms", "Hello", None).with_capacity(reservation(play.now)));
        assert_eq!(play.session.phase(), Phase::NotCreated, "the reservation has expired");
        play.submit(play.by("eve"), start("sms", "Hello", None).with_capacity(reservation(play.now.plus(1))));
        customer_writes(&mut play, "sms");
        assert_eq!(
            (assigned_agent(&play.session), outgoing_messages(&play)),
            (Some("eve"), vec![("Hello", None)])
        );
        assert!(play.session.next_send().is_some());
        play.script("0:05 eve leaves");
        assert_eq!(play.session.queue(), Some("support"));
    }
}

#[test]
fn an_api_keys_conversation_is_parked_and_a_reply_starts_its_flow() {
    for (flow, asks) in [("", false), (FLOW, true)] {
        let mut play = with_channels(flow);
        play.submit(play.by("crm"), start("wa", "", template("hello", &[])));
        assert_eq!(outgoing_messages(&play), [("Hello Ann", None)]);
        assert!(play.session.is_parked() && play.session.head().parking.unwrap().workbin.is_none());
        customer_writes(&mut play, "wa");
        assert_eq!((play.session.is_asking(&play.center), play.session.queue().is_some()), (asks, !asks));
    }
}

#[test]
fn an_unanswered_conversation_closes_at_its_due_time() {
    let mut play = with_channels(FLOW);
    play.submit(play.by("crm"), start("sms", "Hello", None));
    play.advance_to(play.now.plus(play.service.asynchronous.park_for - 1));
    assert_eq!(play.session.phase(), Phase::Online);
    play.script("+1ms clock");
    assert!(play.session.phase() > Phase::Online);
    assert_eq!(outgoing_messages(&play), [("Hello", None)]);
}

#[test]
fn an_invalid_start_creates_nothing_and_reserves_nothing() {
    let mut play = with_channels("");
    for (by, act, expected) in [
        (play.by("eve"), start("wa", "Hello", None), WINDOW_CLOSED),
        (play.by("eve"), start("sms", "", None), "is empty"),
        (play.by("eve"), start("sms", "", template("hello", &[])), "no such template"),
        (Actor::Party(PartyId(1)), start("sms", "Hello", None), "may not"),
    ] {
        play.submit(by, act);
        assert!(std::mem::take(&mut play.output).contains(expected), "{expected}");
    }
    assert_eq!(play.session.phase(), Phase::NotCreated);
    customer_writes(&mut play, "sms");
    play.submit(play.by("crm"), start("sms", "Hello", None));
    assert!(play.output.contains("still open"), "{}", play.output);
}
