//! Tests of rule matching.

use bytes::Bytes;

use super::super::fault::Fault;
use super::super::frame::{Frame, opcode};
use super::super::order::Shuffle;
use super::super::rules::{Action, Matcher, Rules, normalize};

fn execute(id: &str, value: &str) -> Frame {
    let mut body = Vec::new();
    super::super::body::put_short_bytes(&mut body, id.as_bytes());
    body.extend_from_slice(value.as_bytes());
    Frame { version: 4, flags: 0, stream: 1, opcode: opcode::EXECUTE, body: body.into() }
}

/// An empty rule set with two prepared statements.
fn rules() -> Rules {
    let mut rules = Rules::default();
    rules.record_prepared(Bytes::from_static(b"w"), "INSERT  INTO ks.journal (a)\n VALUES (?)");
    rules.record_prepared(Bytes::from_static(b"s"), "SELECT a FROM system.local");
    rules
}

fn is_hit(rules: &mut Rules, request: &Frame) -> bool {
    !matches!(rules.decide(request), Action::CountOnly)
}

#[test]
fn normalizes_statement_text() {
    assert_eq!(normalize("INSERT INTO\n\t\"Ks\".Journal (a)"), "insert into journal (a)");
    assert_eq!(normalize("SELECT a FROM system.local"), "select a from system.local");
}

#[test]
fn matches_by_statement_text() {
    let mut rules = rules();
    rules.add(Matcher::statement("INSERT INTO journal"), 0, 9, Action::DropRequest);
    assert!(is_hit(&mut rules, &execute("w", "")), "a known prepared id matches");
    assert!(!is_hit(&mut rules, &execute("s", "")), "a different statement does not match");
    assert!(!is_hit(&mut rules, &execute("x", "")), "an unknown id does not match");
    let text = b"\x00\x00\x00\x19insert into ks.journal ()".to_vec();
    let query = Frame { opcode: opcode::QUERY, body: text.clone().into(), ..execute("", "") };
    assert!(is_hit(&mut rules, &query), "an unprepared query matches");
    let prepare = Frame { opcode: opcode::PREPARE, body: text.into(), ..execute("", "") };
    assert!(!is_hit(&mut rules, &prepare), "a statement rule does not match a PREPARE");
    rules.add(Matcher::prepare("INSERT INTO journal"), 0, 9, Action::DropRequest);
    assert!(is_hit(&mut rules, &prepare), "a prepare rule matches a PREPARE");
}

#[test]
fn respects_skip_and_times() {
    let mut rules = rules();
    let seen = rules.add(Matcher::opcodes(&[opcode::EXECUTE]), 1, 2, Action::Fail(Fault::Overloaded));
    let hits = (0..5).map(|_| is_hit(&mut rules, &execute("w", ""))).collect::<Vec<_>>();
    assert_eq!(hits, [false, true, true, false, false]);
    assert_eq!(*seen.hits.borrow(), 2);
}

#[test]
fn matches_values_and_ignores_system_queries() {
    let mut rules = rules();
    rules.add(Matcher::non_system_statements().carrying(b"row 7"), 0, 9, Action::DropRequest);
    assert!(is_hit(&mut rules, &execute("w", "..row 7..")));
    assert!(!is_hit(&mut rules, &execute("w", "..row 8..")));
    assert!(!is_hit(&mut rules, &execute("s", "..row 7..")), "the driver's system queries do not match");
}

#[test]
fn counting_rule_does_not_shadow_later_rules() {
    let mut rules = rules();
    let seen = rules.add(Matcher::non_system_statements(), 0, 9, Action::CountOnly);
    rules.add(Matcher::non_system_statements(), 1, 1, Action::DropRequest);
    let hits = (0..3).map(|_| is_hit(&mut rules, &execute("w", ""))).collect::<Vec<_>>();
    assert_eq!((hits, *seen.hits.borrow()), (vec![false, true, false], 3));
}

#[test]
fn removed_rule_is_not_applied() {
    let mut rules = rules();
    let given = rules.add(Matcher::non_system_statements(), 0, 9, Action::DropRequest);
    assert!(is_hit(&mut rules, &execute("w", "")));
    given.is_removed.store(true, std::sync::atomic::Ordering::Relaxed);
    assert!(!is_hit(&mut rules, &execute("w", "")));
}

#[test]
fn shuffle_reverses_responses_without_loss() {
    let (to, mut given) = tokio::sync::mpsc::unbounded_channel();
    let shuffle = Shuffle::with_group_size(3);
    (1..=4).for_each(|stream| shuffle.push(&to, Frame { stream, ..execute("w", "") }));
    shuffle.flush();
    let order = std::iter::from_fn(|| given.try_recv().ok()).map(|frame| frame.stream).collect::<Vec<_>>();
    assert_eq!(order, [3, 2, 1, 4]);
}
