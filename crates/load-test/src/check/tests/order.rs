//! The ordering rules for one sender: after an acknowledgement, and on one WebSocket.

use super::{Kind, check_history, kinds};
use crate::history::{
    Actor, Event, Line, Outcome, Response, Send, Session, Side, StreamStart, Transcript, digest,
};

/// A sender's step: `("send", id, attempt, connection)`, or `"ack"` or `"again"` with connection 0.
type SenderStep = (&'static str, &'static str, u32, u32);

/// A history with these steps, whose messages are stored and delivered in the given order.
fn history(steps: &[SenderStep], stored_seqs: &[&'static str]) -> Vec<Line<'static>> {
    let mut lines = vec![
        Line::Session(Session { s: 1, id: "0198".into() }),
        Line::Actor(Actor { a: 1, name: "customer".into(), side: Side::Customer }),
        Line::Actor(Actor { a: 2, name: "agent".into(), side: Side::Agent }),
        Line::Listen(StreamStart { a: 2, s: 1, c: 9, from: 0, b: 0 }),
    ];
    let seq = |id: &str| stored_seqs.iter().position(|stand| *stand == id).expect("unknown id") as u64 + 1;
    for (t, &(action, id, n, c)) in (1..).zip(steps) {
        let a = 1;
        let s = 1;
        let m = id.into();
        lines.push(match action {
            "send" => {
                Line::Send(Send { a, s, m, n, c, i: t, b: t, h: digest(id), k: None, x: None, v: false })
            }
            "ack" => Line::Answer(Response { a, s, m, n, e: t, r: Outcome::Ack(seq(id)) }),
            _ => Line::Answer(Response { a, s, m, n, e: t, r: Outcome::Again("unknown".into()) }),
        });
    }
    let event = |id: &&'static str| Event {
        a: 2,
        s: 1,
        c: 9,
        q: seq(id),
        t: 99,
        y: "message".into(),
        by: 1,
        m: Some((*id).into()),
        h: digest(id),
        x: None,
        v: false,
        d: None,
    };
    lines.extend(stored_seqs.iter().map(|id| Line::Event(event(id))));
    lines.extend(stored_seqs.iter().map(|id| Line::Kept(event(id))));
    lines.push(Line::Transcript(Transcript { a: 2, s: 1, count: stored_seqs.len() as u64 }));
    lines
}

#[test]
fn a_send_after_an_acknowledgement_must_be_stored_later() {
    let steps = [("send", "a", 1, 0), ("ack", "a", 1, 0), ("send", "b", 1, 0), ("ack", "b", 1, 0)];
    assert!(check_history(&history(&steps, &["a", "b"])).verdict.is_ok());
    assert_eq!(kinds(&check_history(&history(&steps, &["b", "a"]))), [Kind::Reordered]);
}

#[test]
fn sends_on_one_socket_must_be_stored_in_order() {
    let steps = [("send", "a", 1, 4), ("send", "b", 1, 4), ("ack", "a", 1, 0), ("ack", "b", 1, 0)];
    assert!(check_history(&history(&steps, &["a", "b"])).verdict.is_ok());
    assert_eq!(kinds(&check_history(&history(&steps, &["b", "a"]))), [Kind::Reordered]);
}

#[test]
fn concurrent_http_requests_are_unordered() {
    let steps = [("send", "a", 1, 0), ("send", "b", 1, 0), ("ack", "a", 1, 0), ("ack", "b", 1, 0)];
    assert!(check_history(&history(&steps, &["b", "a"])).verdict.is_ok());
}

#[test]
fn a_temporarily_rejected_send_may_be_stored_later() {
    let steps = [
        ("send", "a", 1, 4),
        ("send", "b", 1, 4),
        ("again", "a", 1, 0),
        ("ack", "b", 1, 0),
        ("send", "a", 2, 4),
        ("ack", "a", 2, 0),
    ];
    assert!(check_history(&history(&steps, &["b", "a"])).verdict.is_ok());
}

#[test]
fn a_retry_is_not_ordered_after_intervening_sends() {
    // The socket fails after message `a` is sent, so `a` may have been stored. The next socket carries `b`
    // and then the retry of `a`.
    let steps = [
        ("send", "a", 1, 4),
        ("send", "b", 1, 5),
        ("ack", "b", 1, 0),
        ("send", "a", 2, 5),
        ("ack", "a", 2, 0),
    ];
    assert!(check_history(&history(&steps, &["a", "b"])).verdict.is_ok());
    assert!(check_history(&history(&steps, &["b", "a"])).verdict.is_ok());
}
