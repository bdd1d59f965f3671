//! A line of the act table becomes a socket operation that parses the REST body.

use std::collections::BTreeSet;

use holdfast_api_types::bodies;
use holdfast_api_types::errors::Code;
use holdfast_domain::session::input::Act;

use super::{ACTS, ActRoute, for_staff, parse_frame};
use crate::http::Surface;

const TABLE: &[ActRoute] = &[for_staff::<bodies::Note>("remark", "remarks", "Write a remark")];

#[test]
fn a_new_act_is_parsed_as_its_rest_body() {
    let text = r#"{"text":"a\nb","op":"remark","id":"r1","session":"s","after":4}"#;
    let (frame, act) = parse_frame(TABLE, Surface::Staff, text).unwrap();
    assert_eq!(
        (frame.id.as_deref(), frame.session.as_deref(), frame.after),
        (Some("r1"), Some("s"), Some(4))
    );
    assert_eq!(act, Ok(Act::Note { text: "a\nb".into() }));
}

#[test]
fn an_invalid_body_is_rejected_with_its_id_and_field() {
    for (fields, field) in [("", "text"), (r#","text":1"#, "text"), (r#","text":"a","txet":"a""#, "txet")] {
        let text = format!(r#"{{"op":"remark","id":"r1"{fields}}}"#);
        let (frame, act) = parse_frame(TABLE, Surface::Staff, &text).unwrap();
        let problem = act.unwrap_err();
        assert_eq!(frame.id.as_deref(), Some("r1"));
        assert_eq!((problem.code, problem.field.as_deref()), (Code::MalformedJson, Some(field)));
    }
}

#[test]
fn a_customer_cannot_use_a_staff_operation() {
    assert!(parse_frame(TABLE, Surface::Public, r#"{"op":"remark","text":"a"}"#).is_none());
}

#[test]
fn released_and_unknown_operations_keep_the_error_of_the_flat_frame() {
    for text in [r#"{"op":"note","txet":"a"}"#, r#"{"op":"fly"}"#, r#"{"op":"note","id":1,"text":"a"}"#, "["]
    {
        assert!(parse_frame(ACTS, Surface::Staff, text).is_none(), "{text}");
    }
}

#[test]
fn operations_and_paths_are_unique() {
    assert_eq!(ACTS.iter().map(|act| act.op).collect::<BTreeSet<_>>().len(), ACTS.len());
    assert_eq!(ACTS.iter().map(|act| act.path).collect::<BTreeSet<_>>().len(), ACTS.len());
}
