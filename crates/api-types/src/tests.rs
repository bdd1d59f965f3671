//! Timestamps, what customers may see of an event, and parsing of client frames.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Role, Seq, Time};
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, Party, SessionInit};

use crate::event::EventJson;
use crate::frames::{Frame, Op, Text};
use crate::time::{Moment, parse};

fn event(by: Actor, audience: Audience, kind: EventKind) -> Event {
    Event {
        seq: Seq(3),
        at: Time(1_795_525_200_123),
        by,
        audience,
        request_id: Some(MessageId("m1".into())),
        masked_count: 0,
        kind,
    }
}

fn json(event: &Event, is_staff: bool) -> serde_json::Value {
    serde_json::to_value(EventJson::new(event, is_staff)).unwrap()
}

#[test]
fn timestamps_are_formatted_like_jiff_and_parse_back() {
    for millis in
        [0, 1, 951_782_400_000, 951_868_799_999, 1_795_525_200_123, 4_102_444_800_000, 253_402_207_199_999]
    {
        let ours = Moment(Time(millis)).to_string();
        let theirs =
            format!("{:.3}", jiff::Timestamp::from_millisecond(i64::try_from(millis).unwrap()).unwrap());
        assert_eq!(ours, theirs);
        assert_eq!(parse(&ours), Some(Time(millis)));
    }
    assert_eq!(parse("yesterday"), None);
}

#[test]
fn a_message_has_the_documented_fields() {
    let message = event(Actor::Party(PartyId(1)), Audience::All, EventKind::message("line\nسلام 👩‍👩‍👧 \"q\""));
    assert_eq!(
        json(&message, false),
        serde_json::json!({"seq": 3, "at": "2026-11-24T13:00:00.123Z", "by": 1, "audience": "all",
            "type": "message", "id": "m1", "text": "line\nسلام 👩‍👩‍👧 \"q\""})
    );
}

#[test]
fn customers_see_no_sign_in_names_units_or_staff_data() {
    let init = SessionInit {
        service: "support".into(),
        unit: "north".into(),
        config_version: 1,
        contact_attributes: BTreeMap::from([("phone".into(), "1".into())]),
        signed_subject: Some("subject".into()),
        creator: Actor::Integration("crm".into()),
        data: BTreeMap::from([("customer.a".into(), "1".into()), ("staff.b".into(), "2".into())]),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    let created = event(Actor::Integration("crm".into()), Audience::All, EventKind::Created(init));
    let seen = json(&created, false).to_string();
    for hidden in ["north", "phone", "subject", "crm", "staff.b"] {
        assert!(!seen.contains(hidden), "{hidden} in {seen}");
    }
    assert!(seen.contains("customer.a"));
    assert!(json(&created, true).to_string().contains("staff.b"));

    let party = Party {
        id: PartyId(2),
        role: Role::Agent,
        nick: "Ann".into(),
        agent: Some(AgentId("ann@corp".into())),
        audience: Audience::All,
        invitation_holder: None,
    };
    let joined = event(Actor::Staff(AgentId("ann@corp".into())), Audience::All, EventKind::Joined(party));
    assert!(!json(&joined, false).to_string().contains("ann@corp"));
    assert_eq!(json(&joined, true)["party"]["agent"], "ann@corp");
}

#[test]
fn a_direct_message_names_its_party_and_a_read_mark_keeps_the_events_seq() {
    let direct =
        event(Actor::Party(PartyId(1)), Audience::Only(PartyId(4)), EventKind::Notice(Notice::Read(Seq(9))));
    let seen = json(&direct, true);
    assert_eq!(seen["audience"], serde_json::json!({"only": 4}));
    assert_eq!((&seen["seq"], &seen["read"]), (&3.into(), &9.into()));
}

#[test]
fn frames_borrow_strings_and_reject_unknown_fields() {
    let mut frame: Frame<'_> =
        serde_json::from_str(r#"{"op":"send","id":"m1","text":"hi","after":4}"#).unwrap();
    assert!(matches!(frame.text, Some(Text(std::borrow::Cow::Borrowed("hi")))));
    assert_eq!(frame.op, Op::Send);
    assert!(frame.take_act().is_ok());
    assert!(serde_json::from_str::<Frame<'_>>(r#"{"op":"send","aftr":4}"#).is_err());
    assert!(serde_json::from_str::<Frame<'_>>(r#"{"op":"fly"}"#).is_err());
}

#[test]
fn a_missing_frame_field_is_named_in_the_error() {
    let mut frame: Frame<'_> = serde_json::from_str(r#"{"op":"send","id":"m1"}"#).unwrap();
    assert_eq!(frame.take_act().unwrap_err().field.as_deref(), Some("text"));
    let mut frame: Frame<'_> = serde_json::from_str(r#"{"op":"notice","kind":"file","file":"f"}"#).unwrap();
    assert_eq!(frame.take_act().unwrap_err().field.as_deref(), Some("name"));
}
