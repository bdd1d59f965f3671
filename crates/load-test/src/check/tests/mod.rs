//! Tests that the checker accepts valid histories and detects corrupted ones.

mod corruptions;
mod order;
mod property;
mod shrinking;
mod silence;
mod staff;
mod world;

use super::{Kind, Report, RunThresholds, check};
use crate::history::{Line, to_history_bytes};
use world::HistoryBuilder;

fn check_history(lines: &[Line<'static>]) -> Report {
    check(&to_history_bytes(lines)[..], 1).expect("the history is well formed")
}

fn kinds(report: &Report) -> Vec<Kind> {
    let mut kinds: Vec<Kind> = report.findings.iter().map(|finding| finding.kind).collect();
    kinds.dedup();
    kinds
}

#[test]
fn a_valid_history_gets_the_documented_verdict_line() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    for turn in 0..6 {
        world.send_and_deliver(talk, turn % 2 == 0);
    }
    let report = check_history(&world.finish());
    assert_eq!(
        report.verdict.to_string(),
        "verdict: ok typed=6 acknowledged=6 delivered=6 refused=0 retried=0 lost=0 duplicated=0 reordered=0 \
         changed=0 ghosts=0 unknown=0 exposed=0 overloaded=0 late=0 two_owners=0 pause_p99_ms=1"
    );
    assert!(report.findings.is_empty());
}

#[test]
fn retries_reconnections_and_rejections_are_not_violations() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    world.send_and_deliver(talk, true);
    world.send_with_retry(talk, true);
    world.reconnect(talk, false);
    world.send_and_deliver(talk, false);
    world.send_rejected(talk, true);
    let report = check_history(&world.finish());
    assert!(report.verdict.is_ok(), "{} {:?}", report.verdict, report.findings);
    assert_eq!((report.verdict.retried, report.verdict.rejected_messages, report.verdict.sent), (1, 1, 4));
}

#[test]
fn a_run_with_too_few_messages_fails() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    world.send_and_deliver(talk, true);
    let lines = world.finish();
    assert!(check(&to_history_bytes(&lines)[..], 1).unwrap().verdict.is_ok());
    assert!(!check(&to_history_bytes(&lines)[..], 2).unwrap().verdict.is_ok());
    assert!(!check(&to_history_bytes(&[])[..], 1).unwrap().verdict.is_ok());
}

#[test]
fn gap_and_rejection_thresholds_are_enforced() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    world.send_and_deliver(talk, true);
    world.send_rejected(talk, true);
    let lines = world.finish();
    let judged = |expect: RunThresholds| check(&to_history_bytes(&lines)[..], expect).unwrap().verdict;
    let most = judged(1.into()).longest_silence_ms;
    let gap = |longest_gap| judged(RunThresholds { longest_gap: Some(longest_gap), ..1.into() });
    assert!(gap(most).is_ok());
    assert!(!gap(most - 1).is_ok());
    let refused = judged(RunThresholds { no_refusals: true, ..1.into() });
    assert_eq!((refused.is_ok(), refused.missed_thresholds().len()), (false, 1));
}

#[test]
fn examples_are_bounded_and_counts_are_exact() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    for _ in 0..50 {
        world.send_and_deliver(talk, true);
    }
    let lines: Vec<_> =
        world.finish().into_iter().filter(|line| !matches!(line, Line::Transcript(_))).collect();
    let report = check_history(&lines);
    assert_eq!(report.verdict.lost, 50);
    assert_eq!(report.findings.len(), holdfast_base::limits::CHECK_FINDINGS_SHOWN_MAX + 1);
    assert!(report.findings.iter().any(|finding| finding.to_string() == "lost: and 45 more"));
}

#[test]
fn two_texts_under_one_id_make_a_history_invalid() {
    let mut world = HistoryBuilder::new(1);
    let talk = world.add_session();
    world.send_and_deliver(talk, true);
    let mut lines = world.finish();
    let mut second = world::first_send(&lines);
    second.n = 2;
    second.h = crate::history::digest("other");
    second.x = Some("other".into());
    lines.push(Line::Send(second));
    assert!(check(&to_history_bytes(&lines)[..], 1).unwrap_err().to_string().contains("two messages"));
}
