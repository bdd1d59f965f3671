//! Checks of staff-only messages, capacity, timers and shard ownership.

use super::world::HistoryBuilder;
use super::{Kind, RunThresholds, check, check_history, kinds, to_history_bytes};
use crate::history::{Assignment, Event, Line, Owner, Send};

/// A history with one staff-only message, which the customer receives if `is_leaked` is set.
fn staff_only_history(is_leaked: bool) -> Vec<Line<'static>> {
    let mut builder = HistoryBuilder::new(1);
    let session = builder.add_session();
    (0..4).for_each(|turn| builder.send_and_deliver(session, turn % 2 == 0));
    let is_it = |id: &Option<std::borrow::Cow<'_, str>>| id.as_deref() == Some("t1");
    let lines = builder.finish().into_iter().filter_map(|line| match line {
        Line::Send(send) if send.m == "t1" => Some(Line::Send(Send { v: true, ..send })),
        Line::Event(event) | Line::Kept(event) if is_it(&event.m) && event.a == 1 && !is_leaked => None,
        Line::Event(event) if is_it(&event.m) => Some(Line::Event(Event { v: true, ..event })),
        Line::Kept(event) if is_it(&event.m) => Some(Line::Kept(Event { v: true, ..event })),
        other => Some(other),
    });
    let mut lines: Vec<_> = lines.collect();
    super::corruptions::recount(&mut lines);
    lines
}

#[test]
fn a_staff_only_message_must_not_reach_the_customer() {
    let report = check_history(&staff_only_history(false));
    assert!(report.verdict.is_ok(), "{} {:?}", report.verdict, report.findings);
    let report = check_history(&staff_only_history(true));
    assert_eq!(kinds(&report), [Kind::Exposed]);
    assert_eq!(report.verdict.exposed, 2, "the message is exposed both live and in the transcript");
}

#[test]
fn an_agent_must_stay_within_capacity() {
    let mut builder = HistoryBuilder::new(1);
    for _ in 0..3 {
        let session = builder.add_session();
        builder.send_and_deliver(session, true);
    }
    let lines = builder.finish();
    let with = |assignments: [(u64, u64); 3]| {
        let assignment = |(s, (from, until)): (u32, (u64, u64))| {
            Line::Assignment(Assignment { a: 2, s, from, until, k: 2 })
        };
        let assignments = (1..).zip(assignments).map(assignment);
        check_history(&lines.iter().cloned().chain(assignments).collect::<Vec<_>>())
    };
    assert!(
        with([(0, 10), (5, 20), (10, 30)]).verdict.is_ok(),
        "the third assignment starts when the first ends"
    );
    assert_eq!(kinds(&with([(0, 11), (5, 20), (10, 30)])), [Kind::OverCapacity]);
}

#[test]
fn timers_must_fire_on_time() {
    let mut builder = HistoryBuilder::new(1);
    let session = builder.add_session();
    builder.send_and_deliver(session, true);
    let good = builder.finish();
    let event = |q: u64, t: u64, y: &'static str, d: Option<u64>| {
        let Some(Line::Kept(last)) = good.iter().rfind(|line| matches!(line, Line::Kept(_))) else {
            unreachable!()
        };
        Line::Kept(Event {
            q,
            t,
            y: y.into(),
            d,
            m: None,
            x: None,
            h: crate::history::digest(""),
            ..last.clone()
        })
    };
    let judged = |ended: u64, latest: Option<u64>| {
        let mut lines = good.clone();
        lines.push(event(90, 1_000_000, "offered", Some(5_000_000)));
        lines.push(event(91, ended, "offer_ended", None));
        super::corruptions::recount(&mut lines);
        check(&to_history_bytes(&lines)[..], RunThresholds { latest, ..1.into() }).unwrap()
    };
    assert!(judged(5_900_000, Some(1_000)).verdict.is_ok());
    assert_eq!(kinds(&judged(6_100_000, Some(1_000))), [Kind::LateTimer]);
    assert!(judged(6_100_000, None).verdict.is_ok(), "timers are not checked without --latest");
}

#[test]
fn a_shard_has_one_owner_in_an_epoch() {
    let mut builder = HistoryBuilder::new(1);
    let session = builder.add_session();
    builder.send_and_deliver(session, true);
    let mut lines = builder.finish();
    let owner = |e: u64, n: &'static str| Line::Owner(Owner { g: 7, e: 1 << 32 | e, n: n.into(), t: e });
    lines.extend([owner(1, "n1"), owner(2, "n2"), owner(2, "n2")]);
    assert!(check_history(&lines).verdict.is_ok());
    lines.push(owner(2, "n3"));
    let report = check_history(&lines);
    assert_eq!(kinds(&report), [Kind::TwoOwners]);
    assert_eq!(report.findings[0].to_string(), "two owners: shard 7 in epoch 1.2: n2 and n3");
}
