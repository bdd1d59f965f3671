//! The erasure invariants hold with and without a record, and breaking any one rule violates them.

use super::{Break, COMPLETE, Erasure, FINAL, NEVER_EMPTY};
use crate::search::{assert_fails, assert_holds};

#[test]
fn an_erasure_is_final_and_complete() {
    assert_holds("erasure of a record", Erasure { has_record: true, broken: None });
    assert_holds("erasure of a quarantined journal", Erasure { has_record: false, broken: None });
}

#[test]
fn every_broken_rule_of_erasure_is_detected() {
    let cases = [
        (Break::MarkerNotRead, true, NEVER_EMPTY),
        (Break::MarkerLast, true, NEVER_EMPTY),
        (Break::FoundMarkerTrusted, true, NEVER_EMPTY),
        (Break::StubFirst, false, COMPLETE),
        (Break::EventsFirst, true, COMPLETE),
        (Break::LowTimestamp, true, COMPLETE),
    ];
    for (rule, has_record, property) in cases {
        assert_fails(
            &format!("erasure {rule:?}"),
            Erasure { has_record, broken: Some(rule) },
            &[property, FINAL],
        );
    }
}
