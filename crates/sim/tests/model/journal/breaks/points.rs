//! Mutations of rule 19: checkpoints.

use super::super::config::{Break, Journal};
use super::super::properties::{ALIKE, KEPT, ONCE};
use super::assert_violates;

#[test]
fn a_stale_owner_uses_a_newer_owners_checkpoint() {
    let model = Journal::of(3, 2).with(|m| (m.points, m.window) = (true, Some(1)));
    assert_violates(
        "newer checkpoint used by a stale owner",
        model,
        &[Break::NewerPointUsed],
        &[KEPT, ALIKE, ONCE],
    );
}

#[test]
fn a_checkpoint_includes_unpublished_events() {
    let model = Journal::of(3, 2).with(|m| (m.points, m.window) = (true, Some(1)));
    assert_violates(
        "checkpoint includes unpublished events",
        model,
        &[Break::UnpublishedPoint],
        &[KEPT, ALIKE, ONCE],
    );
}
