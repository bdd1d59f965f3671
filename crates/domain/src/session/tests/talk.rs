//! Tests of messages, notices, userdata and their rate limits.

use holdfast_base::types::{Audience, MessageId, Seq, Time};
use holdfast_config::center::Rate;

use super::{Harness, StartState, check};
use crate::session::event::{EventKind, Notice};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::{Presence, Rejection};

#[test]
fn messages_notices_and_userdata_become_events() {
    check(
        StartState::Served,
        "0:10 customer says hello
         0:11 eve tells staff is this the one?
         0:12 customer sets customer.order 17
         0:13 customer sets customer.order 17
         0:14 eve sets staff.vip yes
         0:15 customer reads 6
         0:16 customer reads 6
         0:17 customer types hel
         0:18 eve whispers customer only you
         0:19 eve notes angry",
        r#"0:10 1 : hello
         0:11 2 : is this the one? [Staff]
         0:12 1 data {"customer.order": "17"} []
         0:14 2 data {"staff.vip": "yes"} [] [Staff]
         0:15 1 Read(Seq(6))
         0:18 2 : only you [only 1]
         0:19 2 note angry [Staff]
         0:17 typing 1 All true Some("hel")"#,
    );
}

#[test]
fn a_userdata_change_in_two_namespaces_causes_two_events() {
    let mut play = Harness::at(StartState::Served);
    let set = [("customer.a", "1"), ("staff.b", "2")].map(|(key, value)| (key.to_owned(), value.to_owned()));
    play.submit(play.by("eve"), Act::ChangeUserdata { set: set.into(), remove: Vec::new() });
    play.submit(
        play.by("eve"),
        Act::ChangeUserdata { set: [].into(), remove: vec!["staff.b".into(), "staff.c".into()] },
    );
    play.assert(
        r#"0:02 2 data {"customer.a": "1"} []
           0:02 2 data {"staff.b": "2"} [] [Staff]
           0:02 2 data {} ["staff.b"] [Staff]"#,
    );
    assert_eq!(play.session.data().len(), 1);
}

#[test]
fn a_nickname_notice_renames_the_party() {
    let mut play = Harness::at(StartState::Served);
    play.submit(
        play.by("customer"),
        Act::Notice { notice: Notice::NickChanged("Annie".into()), audience: Audience::All },
    );
    assert_eq!(play.session.parties().next().map(|(party, _)| party.nick.as_str()), Some("Annie"));
}

/// Only the first event that a request causes carries the request's id.
#[test]
fn the_id_is_on_the_first_event() {
    let mut play = Harness::at(StartState::Waiting);
    let ids: Vec<_> =
        play.events.iter().filter_map(|event| event.request_id.clone().map(|id| (event.seq, id))).collect();
    assert_eq!(ids, [(Seq(1), MessageId("m1".into()))]);
    play.script("0:10 customer says x");
    assert_eq!(play.events.last().and_then(|event| event.request_id.clone()), Some(MessageId("m2".into())));
}

/// Text in any writing system and direction is stored unchanged.
#[test]
fn text_is_kept_byte_for_byte() {
    let text = "Zoë \u{202B}שלום\u{202C} \u{1F469}\u{200D}\u{1F680}\r\n\tनमस्ते \u{FEFF}e\u{301}";
    let mut play = Harness::at(StartState::Served);
    play.submit(play.by("customer"), Act::message(text, Audience::All));
    assert_eq!(play.events.last().map(|event| &event.kind), Some(&EventKind::message(text)));
}

fn send_at(play: &Harness, presence: &mut Presence, at: u64) -> Result<usize, Rejection> {
    let act = Act::message("x", Audience::All);
    let request = ActRequest { by: play.by("customer"), id: MessageId("x".into()), known_seq: None, act };
    let now = Time(2_000_000 + at);
    play.session
        .decide(presence, &Input::Request(request), &play.context(), now)
        .map(|decision| decision.drafts.len())
}

#[test]
fn a_party_is_rate_limited_after_a_burst() {
    let play = Harness::at(StartState::Served);
    let mut presence = Presence::starting_at(Time(0));
    for _ in 0..60 {
        assert_eq!(send_at(&play, &mut presence, 0), Ok(1));
    }
    assert_eq!(send_at(&play, &mut presence, 0), Err(Rejection::TooFast { retry_ms: 50 }));
    assert_eq!(send_at(&play, &mut presence, 49), Err(Rejection::TooFast { retry_ms: 1 }));
    assert_eq!(send_at(&play, &mut presence, 50), Ok(1));
    assert_eq!(send_at(&play, &mut presence, 50), Err(Rejection::TooFast { retry_ms: 50 }));
    // A minute later, the bucket has refilled to its capacity and no further.
    let later = (0..100).take_while(|_| send_at(&play, &mut presence, 60_000).is_ok()).count();
    assert_eq!(later, 60);
}

#[test]
fn a_service_can_set_a_custom_rate_limit() {
    for (events_per_second, burst, expected) in
        [(1_000, 2_000, 2_000), (1_000_000, 1_000_000, 3_000), (1, 1, 1), (0, 5, 3_000), (5, 0, 3_000)]
    {
        let mut play = Harness::at(StartState::Served);
        play.service.rate = Rate { events_per_second, burst };
        let mut presence = Presence::starting_at(Time(0));
        let count = (0..3_000).take_while(|_| send_at(&play, &mut presence, 0).is_ok()).count();
        assert_eq!(count, expected, "{events_per_second} per second, burst of {burst}");
    }
}

/// For speed, text validation scans bytes instead of characters. The validation must reject exactly the
/// characters for which `char::is_control` is true, apart from newline, tab and carriage return.
#[test]
fn exactly_the_control_characters_are_rejected() {
    let play = Harness::at(StartState::Served);
    for c in (0..=0xFFFF_u32).filter_map(char::from_u32) {
        let act = Act::message(format!("a{c}b"), Audience::All);
        let request = ActRequest { by: play.by("crm"), id: MessageId("x".into()), known_seq: None, act };
        let decided = play.session.decide(
            &mut Presence::default(),
            &Input::Request(request),
            &play.context(),
            play.now,
        );
        let allowed = !c.is_control() || matches!(c, '\n' | '\t' | '\r');
        assert_eq!(decided.is_ok(), allowed, "{c:?}");
    }
}

#[test]
fn typing_delays_the_closing_of_an_idle_chat_by_a_limited_time() {
    let closes_after_typing = |who: &str, seconds: u64| {
        let mut play = Harness::at(StartState::Served);
        play.script("0:02 eve says hello\n0:02 sam joins supervisors");
        let start = play.now;
        while play.now.since(start) < seconds * 1000 && play.session.closed.is_none() {
            play.script(&format!("+10s {who} types more"));
        }
        play.script("+3600s clock");
        play.session.closed.map(|closed| closed.at.since(start) / 1000)
    };
    assert_eq!(closes_after_typing("customer", 0), Some(720));
    assert_eq!(closes_after_typing("customer", 900), Some(900 + 60 + 120));
    assert_eq!(closes_after_typing("eve", 900), Some(900 + 60 + 120));
    assert_eq!(closes_after_typing("customer", 9000), Some(600 + 600 + 120 + 600));
    assert_eq!(closes_after_typing("sam", 900), Some(720), "silent monitoring must not delay the close");
}
